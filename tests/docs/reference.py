#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the reference of the manual from the program's tables (make reference).

    tests/docs/reference.py NINES FOLDER

A test compares the result with docs/reference/, so these pages cannot go stale.
"""
import collections
import json
import pathlib
import re
import subprocess
import sys
import textwrap
from typing import Any, Iterable, Sequence

import yaml

ROOT = pathlib.Path(__file__).resolve().parents[2]
STRING = r'"(?:[^"\\]|\\.)*"'
TYPES = {
    "TEXT": "", "BOOL": "boolean", "TIME": "time", "PRICE": "price",
    "WORDS": "list of names", "TEXTS": "map of texts", "AMOUNTS": "map of quantities",
    "ZONES": "list of names, or map",
    "USAGE": "share, or map", "ITEMS": "", "GROUP": "", "TREE": "map",
}
FAILURES = "models/infra/failures"
USUAL_EXIT_CODE = r"1 could not finish|2 invalid usage or (design|input)|130 interrupted"
# The rows of coverage.def that behaviour.md or failure-modes.md describes more fully.
COVERED_ELSEWHERE = {"R1", "R4", "R7", "R8", "R10", "R11", "R12", "R14", "R15", "R16",
                     "E1", "E4", "E5", "E6", "E8", "E9", "E10", "E11", "E12"}


def rows(path: str, macro: str) -> list[list[str]]:
    """The arguments of each row of a .def table, with string literals joined."""
    text = re.sub(rf"({STRING})|/\*.*?\*/", lambda found: found.group(1) or "",
                  (ROOT / path).read_text(encoding="utf-8"), flags=re.S)
    table = []
    for row in re.findall(rf'^{macro}\(((?:{STRING}|[^")])*)\)', text, re.M):
        cells = re.findall(rf'(?:{STRING}|[^",])+', row)
        table.append(["".join(map(json.loads, re.findall(STRING, cell)))
                      if '"' in cell else cell.strip() for cell in cells])
    if not table:
        sys.exit(f"{path} has no row {macro}")
    return table


def nines(*words: str) -> str:
    return subprocess.run([sys.argv[1], *words], capture_output=True, text=True,
                          check=True).stdout


def code(text: str) -> str:
    return f"`{text}`" if text else ""


def table(head: Sequence[str], body: Iterable[Sequence[str]]) -> str:
    lines = [head, ["---"] * len(head), *body]
    return "\n".join("| " + " | ".join(cell.replace("|", r"\|") for cell in line) + " |"
                     for line in lines)


def block(text: str) -> str:
    return f"```text\n{text}\n```"


def split_flags(part: str) -> list[str]:
    """The title of a part of a help text, and then each flag with its further lines."""
    return re.split(r"\n(?= {2,6}-)", part)


def flag_name(flag: str) -> str:
    return re.findall(r"--[\w-]+", flag)[0]


def shared_flags(helps: Iterable[Sequence[str]]) -> dict[str, str]:
    """The usual text of each flag that several commands have, with its group's title."""
    flags = [(flag, title) for parts in helps
             for title, *group in map(split_flags, parts) for flag in group]
    counts = collections.Counter(flag for flag, _ in flags)
    usual: dict[str, str] = {}
    for flag, count in counts.most_common():
        if count > 1:
            usual.setdefault(flag_name(flag), flag)
    shared: dict[str, str] = {}
    for flag, title in flags:
        if flag in usual.values():
            shared.setdefault(flag, title)
    return shared


def own_part(flag: str, shared: Iterable[str]) -> str:
    """A flag that differs from the shared one only in its choices shows only those."""
    line, _, choices = flag.partition("\n")
    if choices and any(other.startswith(f"{line}\n") for other in shared):
        return line[:len(choices) - len(choices.lstrip())] + choices.lstrip()
    return flag


def without_usual_exit_codes(text: str) -> str:
    def shortened(found: re.Match[str]) -> str:
        own = [case for case in " ".join(found[1].split()).split("; ")
               if not re.fullmatch(USUAL_EXIT_CODE, case)]
        if len(own) == 1:  # only success
            return ""
        return textwrap.fill(f"Exit codes: {'; '.join(own)}.", 88) + "\n"

    return re.sub(r"Exit codes: ([^.]*)\.\s*", shortened, text).strip()


def command(name: str, parts: Sequence[str], shared: dict[str, str]) -> list[str]:
    """Its help without examples, and with its own flags in one list below the usage."""
    prose, own = [], []
    for title, *flags in map(split_flags, parts):
        own += [own_part(flag, shared) for flag in flags if flag not in shared]
        if title.startswith("Usage") or not (flags or title.startswith("Examples")):
            prose.append(title.removeprefix("Usage\n"))
    text = "\n\n".join(filter(None, [*prose[:2], "\n".join(own), *prose[2:]]))
    return [f"## {name}", block(without_usual_exit_codes(text))]


def commands() -> list[str]:
    helps = {name: nines("help", name).strip().split("\n\n")
             for _, name, _ in rows("cli/commands/commands.def", "CLI_COMMAND")}
    shared = shared_flags(helps.values())
    groups = ["\n".join([title, *(flag for flag in shared if shared[flag] == title)])
              for title in sorted(dict.fromkeys(shared.values()),
                                  key=lambda title: title == "Advanced")]
    page = ["# Commands",
            "`nines help COMMAND` and `man nines` print these texts, with examples. Flags "
            "and arguments may be in any order, and `--` ends the flags. This page "
            "omits the [usual exit codes](output.md#exit-codes).",
            "## Shared flags",
            "These flags mean the same in several commands. The help of each command "
            "says which of them it takes.",
            block("\n\n".join(groups))]
    for name, parts in helps.items():
        page += command(name, parts, shared)
    return page


def failure_modes() -> list[str]:
    entries = rows("models/design/params.def", "HA_PARAM")
    keys = {name: code(key) + f" ({shape})" * (shape not in ("exponential", "lognormal"))
            for name, key, _, shape, _ in entries}
    texts = {row[0]: row[1:] for row in rows(f"{FAILURES}/failure_texts.def", "HA_FM_TEXT")}
    modes = rows(f"{FAILURES}/failures.def", "HA_FM")
    page = ["# Failure modes",
            "Each is a root cause in answers, and can be ordered in a [drill](drills.md). "
            "Its entries in the [catalogue](../failure-data.md) give its rate and its duration, "
            'and `nines explain "zone outage"` adds their values, units and sources. Unless '
            "noted, the time between failures is exponential, and their duration is lognormal. "
            "A failure without a duration lasts until the system has recovered."]
    for name, _, title, _, _, _, rate, duration, *_ in modes:
        if name not in texts:
            sys.exit(f"{FAILURES}/failure_texts.def needs a row for {name}")
        happens, left_out, _ = texts[name]
        own = ", ".join(keys[entry] for entry in (rate, duration) if entry in keys)
        page += [f"## {title[0].upper()}{title[1:]}", *happens.split("\n")]
        page += [f"**{label}:** {text}" for label, text
                 in (("Entries", own), ("Not modelled", left_out)) if text]
    return page


def form_of(kind: str, choices: str, default: str) -> str:
    """What a key takes, unless that is text or further keys, and its default."""
    value = choices.replace("|", ", ").replace("..", " to ") or TYPES[kind]
    form = "; ".join(filter(None, [value, f"default {code(default)}" * bool(default)]))
    return f" ({form})" if form else ""


def fields(keys: Iterable[Sequence[str]]) -> str:
    return table(["key", "meaning"], [(code(key) + form_of(*form), meaning)
                                      for key, *form, meaning in keys])


def outer_keys(keys: Iterable[str]) -> str:
    return ", ".join(code(key) for key in keys if "[]" not in key)


def host_and_control_plane() -> list[str]:
    """Their keys. One that a node shares with a pool, or the two kinds share, stands once."""
    host = rows("models/host/host_fields.def", "HA_HOST_FIELD")
    plane = rows("models/host/control_plane_fields.def", "HA_[A-Z_]*FIELD")
    forms = [row[:4] for row in host]
    like_pool = [key for key, *form in forms if key.startswith("nodes[].")
                 and [key.replace("nodes", "nodePools", 1), *form] in forms]
    like_host = [row[0] for row in plane if row in host]
    return ["## Host", fields(row for row in host if row[0] not in like_pool),
            "An item of `nodes` also takes these keys of a pool: "
            f"{outer_keys(key.removeprefix('nodes[].') for key in like_pool)}.",
            "## ControlPlane", fields(row for row in plane if row[0] not in like_host),
            f"It also takes these keys of a [host file](#host): {outer_keys(like_host)}."]


def keys_page() -> list[str]:
    return [
        "# Keys",
        "`nines explain KEY` explains any of these, and the keys of `vcluster.yaml`. "
        "`nines schema` has them for editors. The keys of `kind: Scenario` are in "
        "[drills](drills.md#scenario-files), those of `kind: Workloads` in "
        "[applications](applications.md), those of `kind: Review` in [reviews](reviews.md), "
        "and the short names for `--vary` under "
        "[sweep](commands.md#sweep).",
        "Times are written `90s`, `1h30m`, `30d` or `5y`; rates `2/y` or `1/5y`; prices "
        "`0.192/h` or `140/month`. A key without a type takes text, or the keys below it; "
        "`[]` marks a list. Without a default, the provider or the Kubernetes "
        "version decides.",
        *host_and_control_plane(),
        "## Catalogue",
        "`nines explain catalog` lists the entries with their values, units and meanings. "
        "Their ranges and sources are in [configs/catalog](../../configs/catalog).",
    ]


def findings() -> list[str]:
    groups = collections.defaultdict(list)
    for _, name, severity, _, title, *_ in rows("models/lint/rules/rules.def", "HA_LINT"):
        groups[f"### {severity.capitalize()}s"].append(f"- {code(name)}: {title}")
    return [f"{heading}\n\n" + "\n".join(lines) for heading, lines in groups.items()]


def rules() -> list[str]:
    return [
        "# Rules",
        "## Mistakes that lint finds",
        *findings(),
        "## Rules that the model follows",
        "These add to the [simulated behaviour](behaviour.md) and the "
        "[failure modes](failure-modes.md).",
        table(["subject", "what is simulated"],
              [(title, " Not modelled: ".join(texts)) for key, _, title, *texts
               in rows("models/vcluster/coverage.def", "HA_(?:COVERAGE|WITH_GAP)")
               if key not in COVERED_ELSEWHERE]),
    ]


def reasons(used: set[str]) -> list[str]:
    """The bearings that the tables use, under the state that each gives an entry."""
    questions = {"HA_ON_ALL": "every requirement", "HA_ON_AVAILABILITY": "`--survive` and `--slo`",
                 "HA_ON_DRAIN": "`--survive drain`", "HA_ON_DOWNTIME": "`--slo`",
                 "HA_ON_CAPACITY": "`fleet`"}
    groups = collections.defaultdict(list)
    for name, bits, words in rows("models/account/bearings.def", "HA_BEARING"):
        asked = " and ".join(question for bit, question in questions.items() if bit in bits)
        state = (f"is unread for {asked}" if asked
                 else "acts" if "HA_IS_READ" in bits else "is harmless")
        if name in used:
            groups[state].append(f"- *{name}*: {words}")
    return [f"An entry {state} if it:\n\n" + "\n".join(lines) for state, lines in groups.items()]


def listed(words: str) -> str:
    """The fields of a cell of field_tables.def, grouped by their reasons."""
    groups = collections.defaultdict(list)
    for word in words.split():
        field, _, reason = word.partition("@")
        field = re.sub(r"`(.*):(.*)`", r"`\1` (as \2)", code(field))
        groups[reason].append(re.sub(r"`(.*)=(.*)`", r"`\1` unless `\2`", field))
    return "; ".join(f"*{reason}*: " * bool(reason) + ", ".join(groups[reason])
                     for reason in sorted(groups))


def field_tables() -> list[str]:
    def names(words: str) -> str:
        return ", ".join(map(code, words.split("|")))

    fields = str(next(ROOT.glob("models/**/field_tables.def")))
    tables = rows(fields, "HA_FIELDS")
    kinds = rows(str(next(ROOT.glob("models/**/object_kinds.def"))), "HA_KINDS")
    used = {*re.findall(r"@(\w+)", str(tables)), *(word for row in kinds for word in row[1:])}
    return [
        "# Objects and fields",
        "These tables decide what [the account](../inputs.md#what-nines-does-not-read) says "
        "about each object and field. The words in italics are [reasons](#reasons).",
        "## Fields",
        "A field that its table lacks is unread, unless it is empty. A table with the name of "
        "a kind describes its `spec`. `*` stands for all other keys.",
        table(["table", "acts", "cannot change availability", "not simulated"],
              [(name.replace("|", ", "), *map(listed, columns)) for name, *columns in tables]),
        f"Below these keys, any other key is harmless: {names(rows(fields, 'HA_OPEN')[0][0])}.",
        "## Objects",
        "A row also stands for the fields of its objects that no table above decides. Any "
        "other kind, and one marked *policy*, is harmless unless it has [a word that moves, "
        "rejects or resizes pods or nodes](../../models/account/risky_words.def), and can "
        "reach the evaluated service. A *stranger* is harmless in a dump, and only load if it "
        "comes with the design's own workloads.",
        table(["kinds", "in an application", "beside a control plane in pods",
               "beside one on its own machines"],
              [(names(row[0]), *(f"*{word}*" for word in row[1:])) for row in kinds]),
        "## Reasons",
        *reasons(used),
    ]


def amount(value: Any) -> str:
    if not isinstance(value, dict):
        return str(value)
    plus = f" + {value['plus']}" if "plus" in value else ""
    default = f", default {value['default']}" if "default" in value else ""
    return f"`{value['setting'][0].strip(' =:')}`{plus}{default}"


def signs(tests: Any) -> str:
    """The first images and marks of a product's first test."""
    test = tests[0] if isinstance(tests, list) else tests
    parts = []
    for key in "images", "mainImages", "marks":
        if key in test:
            words = [code(word.strip()) for word in test[key]]
            parts.append(", ".join(words[:2] + ["..."] * (len(words) > 2)))
    return " with ".join(parts)


def product_row(product: dict[str, Any]) -> list[str]:
    if "source" not in product:
        sys.exit(f"configs/products/{product['name']}.yaml needs a source")
    copies = product.get("copies", {})
    rule = [product.get("behaviour", "")]
    rule += [f"{word} {amount(where[key])}" for word, where, key in (
        ("keeps", copies, "count"), ("needs", copies, "needs"),
        ("needs", product, "needs"), ("voters", product, "voters")) if key in where]
    rule += [trait for trait in product.get("traits", [])
             if trait in ("singleton", "optional")
             or (trait == "holdsState" and "behaviour" not in product)]
    failover = product.get("failover", {})
    time = " to ".join(failover.get("range", []))
    return [signs(product["recognise"]), "; ".join(filter(None, rule)),
            time + " (an estimate)" * failover.get("guess", False)]


def product_link(name: str) -> str:
    return f"[{name}](../../configs/products/{name}.yaml)"


def joined(named_rows: Iterable[tuple[str, Sequence[str]]]) -> list[list[str]]:
    """The rows of a table, of which those that differ only in their name become one."""
    names = collections.defaultdict(list)
    for name, cells in named_rows:
        names[tuple(cells)].append(name)
    return [[", ".join(same), *cells] for cells, same in names.items()]


def products() -> list[str]:
    files = {path.stem: yaml.safe_load(path.read_text(encoding="utf-8"))
             for path in sorted((ROOT / "configs/products").glob("*.yaml"))}
    whole = [{**files.get(own.get("like"), {}), **own} for own in files.values()]
    return [
        "# Built-in products",
        "[Products and operators](stores.md) explains them. The failover is the "
        "time without a leader, or the pause, after a node falls silent; settings "
        "change it. Each product's file names its sources.",
        table(["product", "recognised by", "behaviour", "failover"],
              joined((product_link(product["name"]), product_row(product))
                     for product in whole if "recognise" in product)),
        "## Operators",
        table(["resource", "group", "file"],
              joined((code(rule["kind"]), (rule["group"], product_link(name)))
                     for name, own in files.items() for rule in own.get("operator", []))),
    ]


def main() -> None:
    pages = {"commands": commands(), "failure-modes": failure_modes(),
             "fields": field_tables(), "keys": keys_page(), "rules": rules(),
             "products": products()}
    for name, parts in pages.items():
        parts.insert(1, "<!-- Written by `make reference`. Do not edit. -->")
        path = pathlib.Path(sys.argv[2], f"{name}.md")
        path.write_text("\n\n".join(parts) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main()
