#!/usr/bin/env -S python3 -B
# SPDX-License-Identifier: GPL-3.0-or-later
"""A comparison is a controlled experiment, for random questions (fair_rows.py).

    one_setup.py PROGRAM FIRST_SEED LAST_SEED [FLAG...]

The rows are the current design, and one row for each requested value, named by that value. A
current value that was not requested has a second row only if it wins. Any two rows in the setup
differ only in the varied value, and in the nodes and fixes that this value forces.
"""
import collections
import itertools
import random
import sys

from fair_rows import nines, random_question
from followed_advice import main

# The setup, apart from the rules for a lease and CoreDNS, which these questions do not evaluate.
FOR_ANY_SIZE = {"temporary-data", "no-readiness-probe", "no-budget", "spot-members",
                "fixed-address", "low-memory-limit", "short-liveness", "failing-probe",
                "cluster-wide-probe", "no-selector", "wrong-selector", "wrong-key",
                "single-replica", "single-member", "single-copy", "empty-service", "broken-link",
                "removed-api", "webhook-blocks-itself"}
# Lint finds these only for some numbers of pods, nodes or zones.
FORCED = {"shared-zone", "shared-node", "shared-domain", "rollout-skew", "failed-zone-counts",
          "blocked-drains", "quorum-budget", "uncounted-members", "pinned-zone",
          "zone-blind-copies"}
# These repair the spread across zones that the random designs have.
SELECTORS = {"no-selector", "wrong-selector"}


def check_rows(question, answer):
    rows = answer["advice"]["summary"]["rows"]
    names = [row["name"] for row in rows]
    current, = (row for row in rows if row["current"])
    others = collections.Counter(row["design"] for row in rows if not row["current"])
    asked = [design["design"]["name"] for design in answer["designs"]]

    assert len(set(names)) == len(names), f"two rows share a name: {names}"
    assert not current["fixes"] and not current["proposed"], "the current design has changes"
    assert max(others.values(), default=1) == 1, f"a value has two rows: {names}"
    assert set(asked) <= {current["design"], *others}, f"{names} lack one of {asked}"
    assert all(row["name"] in (row["design"], row["title"]) for row in rows if row is not current)
    assert not any("fix" in row["title"] for row in rows), "a name says more than its value"
    twins = [row for row in rows if row is not current and row["title"] == current["title"]]
    for twin in twins:
        assert twin["fixes"] or twin["proposed"], "the setup does not change the current value"
        assert question.current in question.values or twin["recommended"], "a row is unasked"
    is_asked = question.current in question.values
    assert len(rows) - len(twins) - (not is_asked) <= len(question.values), f"too many: {names}"


def members_of(row):
    return row["quorum"]["members"] if row["quorum"] else 0


def check_fixes(rows):
    """A quorum is not spread across two zones. So beside other numbers of zones, only such a row
    may keep a broken spread."""
    in_two = [row for row in rows if row["zones"] == 2 and row["quorum"]]
    fewer = {frozenset(row["fixes"]) - FORCED for row in in_two}
    full = {frozenset(row["fixes"]) - FORCED for row in rows if row not in in_two}

    assert len(fewer) <= 1 and len(full) <= 1, f"the fixes differ: {fewer | full}"
    for some, every in itertools.product(fewer, full):
        assert every - SELECTORS <= some <= every, f"two zones get {some}, and others {every}"


def check_setup(question, advice):
    rows = advice["summary"]["rows"]
    now = next(row for row in rows if row["current"])
    inside = [row for row in rows if not row["current"]]
    if question.parameter == "replicas":
        inside = [row for row in inside if int(row["title"].split()[0]) >= 3]
    rules = set(advice["setup"]["rules"])

    assert rules <= FOR_ANY_SIZE | FORCED, f"the setup has {rules - FOR_ANY_SIZE - FORCED}"
    assert rules == {rule for row in rows for rule in row["fixes"]}, "a row has other fixes"
    if question.parameter != "store":  # Each store has findings of its own.
        check_fixes(inside)
    if question.parameter != "zones":
        assert {row["zones"] for row in inside} <= {advice["setup"]["zones"] or now["zones"]}, \
            "the zones differ"
    if question.parameter != "replicas" and "--survive" not in question.requirement:
        assert {members_of(row) for row in inside} <= {members_of(now)}, "the members differ"
    if question.parameter != "nodes" and "--control-plane" not in question.given:
        by_size = sorted(inside, key=members_of)
        nodes = [now["nodes"], *(row["nodes"] for row in by_size)]
        assert nodes == sorted(nodes) or question.parameter == "zones", f"the nodes are {nodes}"
        assert all(row["nodes"] >= members_of(row) for row in inside), "members share a node"


def check(program, seed):
    question = random_question(random.Random(seed))
    words = [*question.words(question.values), *(sys.argv[4:] or ["--precision", "50%"])]
    print(seed, *words, flush=True)
    answer = nines(program, *words)[2]
    check_rows(question, answer)
    check_setup(question, answer["advice"])


if __name__ == "__main__":
    sys.exit(main(check))
