#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs each example "$ nines ..." of the pages, and looks for its lines in the answer.

    tests/docs/examples.py NINES PAGE...

The words must be equal. Numbers may differ by a fifth, because another processor may
round differently and so draw another history.
"""
import math
import pathlib
import re
import shlex
import subprocess
import sys

NUMBER = r"\d+(?:\.\d+)?"
TIME = rf"(?:{NUMBER} (?:ms|s|min|h|d)\b ?)+"
SECONDS = {"ms": 0.001, "s": 1, "min": 60, "h": 3600, "d": 86400}
EXAMPLE = r"^    \$ (?:build/)?nines (.*)\n((?:    (?!\$ ).*\n|\n)*)"


def in_seconds(time: re.Match[str]) -> str:
    parts = re.findall(rf"({NUMBER}) (\w+)", time.group())
    return f"{sum(float(value) * SECONDS[unit] for value, unit in parts):f} s "


def split(line: str) -> tuple[list[str], list[float]]:
    """The words of a line without its numbers and bars, and these numbers."""
    line = re.sub(TIME, in_seconds, re.sub("[\u2588-\u258f]", "", line))
    return re.sub(NUMBER, "N", line).split(), list(map(float, re.findall(NUMBER, line)))


def is_like(shown: str, printed: str) -> bool:
    (words, numbers), (other_words, other_numbers) = split(shown), split(printed)
    return words == other_words and all(math.isclose(a, b, rel_tol=0.2)
                                        for a, b in zip(numbers, other_numbers))


def main() -> None:
    n_lines = 0
    for page in sys.argv[2:]:
        text = pathlib.Path(page).read_text(encoding="utf-8")
        for command, lines in re.findall(EXAMPLE, text, re.M):
            answer = subprocess.run([sys.argv[1], *shlex.split(command)], check=False,
                                    capture_output=True, text=True)
            if answer.returncode not in (0, 3):
                sys.exit(f"{page}: nines {command}\n{answer.stderr}")
            for line in lines.splitlines():
                if line.strip() in ("", "[...]"):
                    continue
                if not any(is_like(line, other) for other in answer.stdout.splitlines()):
                    sys.exit(f"{page}: not in the answer:\n{line}\n\n{answer.stdout}")
                n_lines += 1
    if n_lines == 0:
        sys.exit("no example found")


if __name__ == "__main__":
    main()
