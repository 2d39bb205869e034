#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chooses the tests that `make test` runs, and prints them as a filter of their runner:

    choose.py FILE.bats     a regular expression for `bats --filter`
    choose.py FOLDER        a pattern for Criterion's --filter

It prints nothing if no test is chosen. With ONLY=PART, it takes all tests of the files whose
path has PART, and the command-line tests that have PART as a word, such as a command's name.
Otherwise SLOW_TESTS decides:

    unset    the quick tests, which are in neither slow.txt nor long.txt
    1        the tests of CI, which are all but those of long.txt
    long     only the tests of long.txt

    choose.py --slow LOG.tap...       prints slow.txt, from the logs of all tests
    choose.py --order FILE.bats...    prints the files, those with the longest tests first"""
import functools
import os
import pathlib
import re
import sys

SLOW = pathlib.Path(__file__).with_name("slow.txt")
LONG = SLOW.with_name("long.txt")
SLOW_S = 0.4
USUAL_QUICK_S = 0.2
USUAL_SLOW_S = 3
NEVER_SLOW = "three_uses.bats"


def names_in(path):
    text = path.read_text(encoding="utf-8")
    if path.suffix == ".bats":
        return re.findall(r'^@test "(.*)" \{$', text, re.M)
    return ["/".join(pair) for pair in re.findall(r"\bTest\(\s*(\w+),\s*(\w+)", text)]


def names_about(path, part):
    if part in str(path):
        return names_in(path)
    tests = re.findall(r'^@test "([^\n]*)" \{$(.*?)^\}$', path.read_text(encoding="utf-8"),
                       re.M | re.S)
    return [name for name, body in tests if part in re.findall(r"[\w./-]+", body)]


@functools.cache
def read_list(path):
    """Maps each listed test's place and name to its seconds. A line may leave the seconds out."""
    lines = re.findall(r"^(?: *(\d+\.\d) )?([^#\s]+) (.+)$", path.read_text("utf-8"), re.M)
    return {(place, name): float(seconds or USUAL_SLOW_S) for seconds, place, name in lines}


def is_chosen(test):
    tier = os.environ.get("SLOW_TESTS")
    if os.environ.get("ONLY"):
        return True
    if test in read_list(LONG):
        return tier == "long"
    if tier:
        return tier != "long"
    return test not in read_list(SLOW)


def print_order(files):
    """A long file that started last would leave the other cores idle."""
    def seconds_of(path):
        tests = ((path.name, name) for name in names_in(path))
        return sum(read_list(SLOW).get(test, USUAL_QUICK_S) for test in tests if is_chosen(test))

    print(*sorted(map(pathlib.Path, files), key=seconds_of, reverse=True), sep="\n")


def print_slow(logs):
    print(f"# Written by `make slow-list`: tests of over {SLOW_S} s. `make test` leaves them out.")
    print("# Each line has a test's seconds, its file or folder, and its name.")
    for log in sorted(map(pathlib.Path, logs)):
        if log.stem == NEVER_SLOW:
            continue
        text = log.read_text(encoding="utf-8", errors="replace")
        times = [(name, int(ms) / 1000)
                 for name, ms in re.findall(r"^ok \d+ (.*) in (\d+)ms$", text, re.M)]
        times += [(f"{suite}/{name}", float(s)) for suite, name, s in
                  re.findall(r"^ok - (\w+)::(\w+) .*\(([\d.]+)s\)$", text, re.M)]
        for name, seconds in sorted(times):
            if seconds > SLOW_S:
                print(f"{seconds:5.1f} {log.stem} {name}")


def main():
    if sys.argv[1] == "--slow":
        return print_slow(sys.argv[2:])
    if sys.argv[1] == "--order":
        return print_order(sys.argv[2:])
    path = pathlib.Path(sys.argv[1])
    only = os.environ.get("ONLY", "")
    files = sorted(path.rglob("*.c")) if path.is_dir() else [path]
    names = [name for file in files for name in names_about(file, only)]
    left_out = [name for name in names if not is_chosen((path.name, name))]
    if len(left_out) == len(names):
        return
    if not path.is_dir():
        chosen = (re.sub(r"[][\\.*+?(){}|^$]", r"\\\g<0>", n) for n in names if n not in left_out)
        print(f"^({'|'.join(chosen)})$" if left_out or only else ".")
    elif only:
        print(f"@({'|'.join(sorted({name.partition('/')[0] for name in names}))})/*")
    else:
        print(f"!({'|'.join(left_out)})" if left_out else "*")


main()
