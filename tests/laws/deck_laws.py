#!/usr/bin/env -S python3 -B
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that the decks of random designs can be shown as they are. It reads the PDF itself.

    deck_laws.py PROGRAM FIRST_SEED LAST_SEED

The seeds go through hosts with one, two and three zones. These laws hold on every page:

- Text has at least 16 points, and 12 in the foot. So no page is scaled.
- A title has at most two lines. No text overlaps another, leaves the page, or is cut short.
- Outside its table or picture, a slide has at most 50 words. A page of `changes` or `basis`
  has at most 140 in all, and `summary` at most 70 plus 12 for each row, not counting numbers.
- The first slide has a subject, and the deck ends with `basis`.
- Only its command names a flag of nines, a line of a file, a seed or a method.
- The common part and the part that depends on the design add up to each row's downtime.
- Each figure in a title or a row is a rounded value of the JSON. In a cell with two lengths,
  each risk is a sum of its ways.
- No page of `changes` consists of one warning.

The backup slides `survival`, `topology` and `inputs` keep the first three laws, and their titles
agree with the JSON or with their own pictures.
"""
import collections
import json
import math
import pathlib
import random
import re
import shutil
import subprocess
import sys
import xml.etree.ElementTree as ET
from comparison_rows import key_of
from itertools import product, takewhile

from followed_advice import block_yaml, main, random_application, random_host, random_vcluster
from slide_titles import CHARTS, SECONDS, TIME, as_printed, block, times
from independent_rows import lent_cell, one_digit, shared_cell

sys.path.append(str(pathlib.Path(__file__).parents[1] / "cli"))
import chart_texts  # noqa: E402

QUIET = "#5b6470"
FAILURES = ["none", "node", "zone", "region"]
JARGON = r"--[a-z]|" \
    r"(?<!\S)-[a-zA-Z]\b|\.ya?ml:\d|\(line \d|\bseed\b|sampling|crude|biased|…"
FIGURE = rf"(?P<s>{TIME})|\$(?P<usd>[\d,.]*\d)|(?P<percent>[\d.]+)%|(?<![\w.-])(?P<n>\d[\d,.]*)\b"
LOSSES = r"(?<!down )(less than once every )?(?<![\d.,])(\d[\d,.]*)(\+?) (yr|d|years?|days?)\b"

Text = collections.namedtuple("Text", "text size colour left middle")
Page = collections.namedtuple("Page", "name title subtitle body foot subject remark")


def read_page(name, page, fonts):
    """Sorts the lines of a page into its parts, by their fonts and places."""
    texts = [Text("".join(line.itertext()).strip(), *fonts[line.get("font")],
                  int(line.get("left")), int(line.get("top")) + int(line.get("height")) / 2)
             for line in page.iter("text")]
    title = [text for text in texts if text.size >= 20 and text.middle < 100]
    subject = [text for text in texts if text.middle < title[0].middle]
    subtitle = [text for text in texts if (text.size, text.colour) == (18, QUIET)
                and text.left == title[0].left]
    remark = [text for text in texts if text.size == 18 and text.left == title[0].left
              and text not in subtitle and text.text != "■"
              and name in ("summary", "capacity", "causes")
              and (name != "causes" or text.text.endswith("."))]
    lowest = max(text.middle for text in texts if text.size >= 16)
    foot = [text for text in texts if text.size < 16 and text.middle > lowest]
    body = [text for text in texts if text not in title + subtitle + foot + subject + remark]
    return Page(name, title, subtitle, body, foot, subject, remark)


def read_deck(names, folder=CHARTS, file="slides"):
    xml = subprocess.run(["pdftohtml", "-xml", "-stdout", "-i", "-zoom", "1",
                          f"{folder}/{file}.pdf"], check=True, capture_output=True).stdout
    root = ET.fromstring(xml)
    fonts = {font.get("id"): (int(font.get("size")), font.get("color"))
             for font in root.iter("fontspec")}
    assert len(root.findall("page")) == len(names), names
    return [read_page(name, page, fonts) for name, page in zip(names, root.findall("page"))]


def words(*parts):
    return " ".join(text.text for part in parts for text in part)


def check_form(page):
    around = words(page.subject, page.title, page.subtitle, page.remark, page.foot)
    everything = f"{around} {words(page.body)}"
    assert all(text.size >= 16 for text in page.subject + page.body), f"small text: {page}"
    assert all(text.size >= 12 for text in page.foot), f"a small foot: {page}"
    assert 1 <= len(page.title) <= 2, f"a long title: {words(page.title)}"
    assert not re.search(JARGON, everything.split("To reproduce")[0]), \
        f"{page.name} is not for an audience: {everything}"
    if page.name.startswith(("changes", "basis")):
        assert len(everything.split()) <= 140, f"too many words: {everything}"
    elif not page.name.startswith("summary"):
        assert len(around.split()) <= 50, f"too many words: {around}"


def check_deck(names, folder=CHARTS):
    """Checks the laws that need no JSON, and returns the pages."""
    pages = read_deck(names, folder)
    found = chart_texts.faults_of([f"{folder}/slides.pdf"])
    assert not found, found
    assert pages[0].subject and names[-1].startswith("basis"), names
    if names[0] == "summary":
        n_rows = len(re.findall(r"(?m)^\S+ \S+ \S+ \S+ \S+ rule ",
                                pathlib.Path(f"{folder}/summary.dat").read_text("utf-8")))
        said = re.findall(r"\S*[A-Za-z]\S*", words(*pages[0][1:]))
        assert len(said) <= 70 + 12 * n_rows, f"too many words: {said}"
    for page in pages:
        check_form(page)
        for label in ("Warning", "Option"):
            assert words(page.body) != f"{label} {words(page.title)}.", f"a lone line: {page}"
    return pages


def joined_risks(cell):
    """Returns the two risks in a cell's text, if the longer ways add up to the first and the
    shorter ones to the second. A way below 5% may count for the likeliest one instead."""
    risks = [int(risk) for risk in re.findall(r"(\d+)% risk", cell.get("text", ""))]
    shares = [100 * way["share"] for way in cell["ways"]]
    if len(risks) != 2 or abs(sum(risks) - sum(shares)) > 1:
        return []
    likeliest = shares.index(max(shares))
    choices = [{i, likeliest} if share < 5 else {i} for i, share in enumerate(shares)]
    longer = (sum(share for share, place in zip(shares, places) if place < cut)
              for places in product(*choices) for cut in range(1, len(shares)))
    return risks if any(abs(share - risks[0]) <= 1 for share in longer) else []


def values(tree, path=""):
    """Yields the numbers of a JSON tree, each with the unit that its key gives it."""
    if isinstance(tree, dict):
        if "ways" in tree:
            yield from (("percent", risk) for risk in joined_risks(tree))
        for key, item in tree.items():
            if key not in ("low", "confidence"):
                yield from values(item, f"{path}/{key}/")
    elif isinstance(tree, list):
        for item in tree:
            yield from values(item, path)
    elif isinstance(tree, str):
        if "title" in path:  # A name may have figures, as in "3 replicas, 15 s lease".
            yield from (("n", float(n)) for n in re.findall(r"\d+", tree))
            yield from (("s", time) for time in times(tree))
    elif tree is not None and not isinstance(tree, bool):
        if "min_per_year" in path or "_s/" in path:
            yield "s", abs(tree) * (60 if "min_per_year" in path else 1)
        elif "usd" in path:
            yield "usd", abs(tree)
        elif re.search("share|availability|target|sure", path):
            yield "percent", 100 * tree
        else:
            yield "n", tree


def check_figures(text, *trees):
    """A figure may differ from its value by its last digit, and a time by a rounding to two."""
    known = [value for tree in trees for value in values(tree)]
    for figure in re.finditer(FIGURE, re.sub(r"±\d+%", "", text)):
        unit, digits = figure.lastgroup, figure[figure.lastgroup].replace(",", "")
        if unit == "s":
            shown = times(digits)[0]
            number, name = digits.split()[-2:]
            room = max(0.5 * SECONDS[name] / 10 ** len(number.partition(".")[2]),
                       0.05 * shown * (number.endswith("0") or len(digits.split()) > 2))
        else:
            shown = float(digits)
            room = (1 if unit == "percent" else 0.5) / 10 ** len(digits.partition(".")[2])
        assert any(own == unit and abs(exact - shown) <= room * 1.0001 for own, exact in known), \
            f"the JSON lacks {figure[0]}, of: {text}"


def check_losses(text, row, rows):
    """A time between losses has one digit. It follows from the row's estimate, or from that of a
    size that may lose no more members. Returns the text without it."""
    found = re.search(LOSSES, text)
    if not found or (row["quorum"] or {}).get("losses_per_year") is None:
        return text
    years = float(found[2].replace(",", "")) / (1 if found[4].startswith("y") else 365.25)
    lenders = [other["quorum"] for other in rows if other is row or (
        other["quorum"] and other["quorum"]["may_lose"] < row["quorum"]["may_lose"])]
    known = [other["quorum"] for other in rows if (other["quorum"] or {}).get("losses_per_year")]
    cells = [lent_cell(shared_cell(quorum, [twin]), shared_cell(row["quorum"], [own_twin]))
             for quorum in lenders if quorum in known for twin in known
             for own_twin in ([twin] if quorum is row["quorum"] else known)]
    rate = row["quorum"]["losses_per_year"]
    if max(cells)[0] > one_digit(rate["low"], math.ceil):  # Such a cell cannot be lent.
        cells.append((one_digit(rate["high"], math.floor), True))
    is_bound = bool(found[1] or found[3])
    assert (round(years, 6), is_bound) in cells, f"{text}, but {row['quorum']}"
    return text.replace(found[0], "")


def check_quorum(page, rows, n_zones):
    """Each row has its own figure, and the title has the figure of the recommended row.
    The last row has the outages that the others leave out."""
    names = [box["name"] for box in block("quorum", "boxes") if box["kind"] == "rule"]
    assert names.pop().endswith(" outages"), names
    shown = [next(row for row in rows if key_of(row, rows) == name) for name in names]
    *figures, common = sorted((text for text in page.body if text.left > 800
                               and re.fullmatch(f"{LOSSES}|-", text.text)),
                              key=lambda text: text.middle)
    assert len(figures) == len(shown) >= 2, page
    for text, row in zip(figures, shown):
        assert check_losses(text.text, row, rows) in ("", "-"), text
    least = min(filter(None, (row["quorum"]["left_out_per_year"] for row in shown)))
    exact = {"quorum": {"losses_per_year": {"estimate": least, "low": least, "high": least},
                        "may_lose": 0}}
    assert check_losses(common.text, exact, [exact]) == "", common
    titled = next((row for row in shown if row["recommended"]), shown[0])
    check_figures(check_losses(words(page.title), titled, rows), titled, n_zones)
    check_figures(words(page.subtitle), rows)


def check_members(row, rows, places):
    """A row's dots are its members. A box is orange only if it holds more than the row may lose,
    and a zone is orange exactly if the row has that risk."""
    kinds = [box["kind"] for box in places if box["name"] == key_of(row, rows)]
    assert kinds.count("member") in (0, row["quorum"]["members"]), f"{kinds} for {row['title']}"
    for place in " ".join(kinds).split("fatal-place")[1:]:
        assert place.split("place")[0].count("member") > row["quorum"]["may_lose"], kinds
    if kinds.count("member") > 0 and "by zone" in words_of_summary():
        risk = row["if_a_zone_fails"]
        assert ("fatal-place" in kinds) == (risk["down_share"] > 0
                                            or risk["text"] == "not guaranteed"), row["title"]


def words_of_summary():
    return " ".join(label["text"] for label in block("summary", "labels"))


def is_data_cell(text, row):
    """The time between two losses of data has one digit, as that of a quorum has."""
    found, rate = re.fullmatch(LOSSES, text), row["data_losses_per_year"]
    if not found or rate is None:
        return False
    years = float(found[2]) / (1 if found[4] == "yr" else 365.25)
    return round(years, 6) == one_digit(max(rate, 0.001), round)


def check_summary(page, summary, screen, n_zones):
    """The slide has the rows of the screen, and each has the figures of its own JSON."""
    boxes = block("summary", "boxes")
    rules = [box for box in boxes if box["kind"] == "rule"]
    table = screen.split("\n\n")[1]
    assert len(rules) == len(re.findall(r"(?m)^[> ] \S.*  \S", table)) - 1, table  # the heading
    first_step = re.findall(r"(?m)^Steps +1\. .*", screen)
    check_figures(words(page.title), summary, {"title": first_step})
    for rule, end in zip(rules, [float(rule["y"]) for rule in rules[1:]] + [540]):
        row = next(row for row in summary["rows"]
                   if key_of(row, summary["rows"]) == rule["name"])
        for text in page.body:
            if not float(rule["y"]) < text.middle < end:
                continue
            if text.text.endswith(" on one node") and text.colour == QUIET:
                assert text.text == f"{row['quorum']['may_lose'] + 1} on one node", text
            elif sites := re.fullmatch(r"\+ (\d+) sites?", text.text):
                assert n_zones + int(sites[1]) == row["zones"], text
            elif "Common to all designs" in text.text:
                check_figures(text.text, {"min_per_year": [other["common_min_per_year"]
                                                           for other in summary["rows"]]})
            elif not is_data_cell(text.text, row):
                check_figures(check_losses(text.text, row, summary["rows"]),
                              as_printed(row, summary["rows"]))
        if row["quorum"] is not None:
            check_members(row, summary["rows"], boxes)


def without_bounds(text):
    """An imprecise cause has a bound in place of its figure, and the JSON only its estimate."""
    return re.sub(r"under \d+(?:\.\d+)? (?:d|h|min|ms|s)\b", "", text)


def check_split(page, summary):
    """Each bar is as long as its row's downtime, and each figure is a part or a total."""
    bars = block("causes", "parts")
    totals = [as_printed(row, summary["rows"])["downtime_min_per_year"]["estimate"]
              for row in summary["rows"]]
    for number in {bar["row"] for bar in bars}:
        length = sum(float(bar["downtime_s"]) for bar in bars if bar["row"] == number) / 60
        assert any(abs(length / total - 1) <= 0.05 for total in totals), f"a bar of {length}"
    own = [row["design_dependent_min_per_year"] for row in summary["rows"]]
    causes = [cause["downtime_min_per_year"] for cause in summary["common_causes"]]
    known = {"min_per_year": [own, causes, sum(causes), sum(causes[3:]), totals],
             "title": [row["title"] for row in summary["rows"]]}
    for text in page.title + page.subtitle + page.body:
        check_figures(without_bounds(text.text), known)


def check_causes(page, row, rows):
    """The title and the bars are those of the row which the summary shows as recommended."""
    bars = block("causes", "parts")
    named = [float(bar["downtime_s"]) for bar in bars if bar["cause"] != "all others"]
    assert named == sorted(named, reverse=True)
    labels = [text.text for text in sorted(page.body, key=lambda text: text.middle)
              if re.match(r"(under )?\d", text.text) and times(text.text)]
    assert len(labels) == len(bars), labels
    looks = {(label.startswith("under"), bar["colour"]) for label, bar in zip(labels, bars)}
    assert len(looks) == len(dict(looks)) == len({colour for _, colour in looks}), looks
    for label, bar in zip(labels, bars):
        assert not label.startswith("under") or times(label)[0] >= float(bar["downtime_s"]), label
    total = sum(float(bar["downtime_s"]) for bar in bars) / 60
    assert abs(total / row["downtime_min_per_year"]["estimate"] - 1) < 0.02, f"a total of {total}"
    own = {"main_causes": row["main_causes"],
           "downtime_min_per_year": as_printed(row, rows)["downtime_min_per_year"]}
    for text in page.title + page.body:
        check_figures(without_bounds(text.text), own)


def check_failover(page, rows):
    """The lowest texts are the tics of the axis."""
    assert len({bar["colour"] for bar in block("failover", "parts")}) <= 2
    assert len({bar["row"] for bar in block("failover", "parts")}) > 1 or "no pause" in words(
        page.body), "a single bar"
    axis = max(text.middle for text in page.body)
    for text in page.title + [text for text in page.body if text.middle < axis - 2]:
        check_figures(text.text, [row["outcomes"] for row in rows])


def check_survival(title, row):
    tolerated = re.split("does not tolerate|, but not", title)[0]
    if "region outage" not in title:
        for failure, size in (("a node failure(?! during)", "node"), ("a zone outage", "zone")):
            is_claimed = bool(re.search(failure, tolerated))
            assert is_claimed == (FAILURES.index(row["survives"]) >= FAILURES.index(size)), title
        assert "drain" not in tolerated or row["if_a_node_fails_in_a_drain"]["stays_up"], title


def check_backups(recommended):
    for name in ("survival", "topology", "inputs"):
        if not (CHARTS / f"{name}.pdf").exists():
            continue
        page, = read_deck([name], file=name)
        title = words(page.title)
        check_form(page)
        assert not (found := chart_texts.faults_of([f"{CHARTS}/{name}.pdf"])), found
        if name == "survival":
            check_survival(title, recommended)
        elif name == "topology":
            has_fatal_zone = any(box["kind"] == "fatal-zone" for box in block(name, "boxes"))
            assert has_fatal_zone == (" down" in title), title
        else:
            _, *bars = block(name, "inputs")
            widest = max(bars, key=lambda bar: float(bar["most_s"]) - float(bar["least_s"]))
            assert title.endswith(widest["input"]), title


def check_outage(page, screen):
    """The title and the first design's lane have the outage of a cell of the table.
    In at most six lanes, only the first design goes down."""
    boxes = block("outage", "boxes")
    assert 2 <= sum(box["kind"] == "lane" for box in boxes) <= 6, boxes
    failure, subject, length = re.match(
        r"(.*?) (?:can take|takes) (.*) down (?:for )?(.*);", words(page.title)).groups()
    lanes = [(box["name"], boxes[i + 1:]) for i, box in enumerate(boxes) if box["kind"] == "lane"]
    before, after = [[box["name"] for box in takewhile(lambda box: box["kind"] != "lane", rest)]
                     for name, rest in lanes if name == subject.removeprefix("the ")]
    assert any(text.startswith("down ") for text in before), before
    assert not any(text.startswith("down ") for text in after), after
    risk = re.search(r"\d+%", words(page.subtitle))
    cell = f"down {length}" + (f" ({risk[0]} risk)" if risk else "")
    assert cell in screen, f"the table lacks {cell}"
    if failure == "A zone outage":
        assert any(length.removeprefix("up to ") in text for text in before), before


def check_design_deck(names, answer, screen, n_zones=None):
    """The JSON does not count the host's zones, which a title may name."""
    advice = answer["advice"]
    summary = advice["summary"]
    recommended = next(row for row in summary["rows"] if row["recommended"])
    order = ["summary", "quorum", "years", "causes", "rates", "outage", "failover", "changes",
             *(f"changes_{n}" for n in range(2, 11)), "basis", "basis_2"]
    assert names[0] == "summary" and names == [name for name in order if name in names], names
    assert "changes" in names or not re.search("^(Steps|Migration) ", screen, re.MULTILINE)
    check_backups(recommended)
    for row in summary["rows"]:
        if row["common_min_per_year"] is not None:
            parts = row["common_min_per_year"], row["design_dependent_min_per_year"]
            assert math.isclose(sum(part["estimate"] for part in parts),
                                row["downtime_min_per_year"]["estimate"], rel_tol=1e-6), row
    for page in check_deck(names):
        if page.name == "summary":
            check_summary(page, summary, screen, n_zones)
        elif page.name == "quorum":
            check_quorum(page, summary["rows"], n_zones)
        elif page.name == "causes" and "common to all" in words(page.subtitle):
            check_split(page, summary)
        elif page.name == "causes":
            is_merged = "current, recommended" in words_of_summary()
            current = next(row for row in summary["rows"] if row["current"])
            check_causes(page, current if is_merged else recommended, summary["rows"])
        elif page.name == "outage":
            check_outage(page, screen)
        elif page.name == "failover":
            check_failover(page, summary["rows"])
        elif page.name == "years":
            for text in page.title + page.body:
                check_figures(text.text, summary, answer["designs"][0]["slo"])
        elif page.name.startswith("changes"):
            gains = [text for text in page.body if text.left > 400]
            check_figures(words(page.title, gains), summary, advice["steps"])


def write(name, documents):
    pathlib.Path(name).write_text("---\n".join("".join(block_yaml(tree)) for tree in documents),
                                  encoding="utf-8")


def draw(program, *question):
    """Returns the names of the deck's pages, the JSON and the first screen."""
    shutil.rmtree(CHARTS, ignore_errors=True)
    print(*question, flush=True)
    done = subprocess.run([program, *question, "-j", "1", "--charts", CHARTS,
                           "--export", "json=answer.json"],
                          capture_output=True, text=True, check=False)
    assert done.returncode in (0, 3, 4), done.stderr
    names = re.search(r"Slides: charts/slides.pdf \((.*)\)", done.stderr)[1].split(", ")
    return names, json.loads(pathlib.Path("answer.json").read_text(encoding="utf-8")), done.stdout


def check_design(program, seed):
    rng = random.Random(seed)
    host = {**random_host(rng)[0], "zones": ["a", "b", "c"][:1 + seed % 3], "usage": "0%"}
    host["nodePools"][0]["count"] = 6 // len(host["zones"])
    write("design.yaml", random_application(rng) if seed % 4 == 0 else random_vcluster(rng))
    write("host.yaml", [host])
    names, answer, screen = draw(
        program, "compare", "design.yaml", "-f", "host.yaml", "--seed", str(seed),
        "--precision", "20%", "--replicas", rng.choice(["1,3", "3,5", "1,3,5"]),
        *rng.choice([[], ["--slo", "99.9"], ["--slo", "99.999"], ["--survive", "zone"],
                     ["--survive", "drain", "--slo", "99.95"]]))
    check_design_deck(names, answer, screen, len(host["zones"]))


if __name__ == "__main__":
    sys.exit(main(check_design))
