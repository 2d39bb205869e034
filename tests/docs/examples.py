#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs each example of the pages, and compares its output with the lines below it.

    tests/docs/examples.py [--write] NINES PAGE...

An example is an indented line "$ nines ...". The shell runs it, so "| head -4" shows a
part. It runs in the root of the repository, or where the page's last "$ cd" has led.
--write replaces the lines with the output.

On x86-64 the text must be equal. Another processor may round differently, and so draw
another history. There the words must be equal, and numbers may differ by a fifth.
"""
import functools
import math
import os
import pathlib
import platform
import re
import subprocess
import sys
import textwrap

ROOT = pathlib.Path(__file__).resolve().parents[2]
NUMBER = r"\d+(?:\.\d+)?"
TIME = rf"(?:{NUMBER} (?:ms|s|min|h|d)\b ?)+"
SECONDS = {"ms": 0.001, "s": 1, "min": 60, "h": 3600, "d": 86400}
EXAMPLE = re.compile(r"^    \$ (.*)\n((?:\n*    (?!\$ ).*\n)*)", re.M)
ANSWERS = (0, 3, 4, 141)  # exit codes; 141: head has closed the pipe


def in_seconds(time: re.Match[str]) -> str:
    parts = re.findall(rf"({NUMBER}) (\w+)", time.group())
    return f"{sum(float(value) * SECONDS[unit] for value, unit in parts):f} s "


def split(text: str) -> tuple[list[str], list[float]]:
    """The words of a text without its numbers, and these numbers."""
    text = re.sub(TIME, in_seconds, text)
    return re.sub(NUMBER, "N", text).split(), list(map(float, re.findall(NUMBER, text)))


def is_like(shown: str, printed: str) -> bool:
    if platform.machine() == "x86_64":
        return shown == printed
    (words, numbers), (other_words, other_numbers) = split(shown), split(printed)
    return words == other_words and all(math.isclose(a, b, rel_tol=0.2)
                                        for a, b in zip(numbers, other_numbers))


@functools.cache
def output(program: str, folder: pathlib.Path, command: str) -> str:
    """Standard output and standard error, indented as on a page."""
    script = 'nines() { "$0" "$@"; }; ' + command.removeprefix("build/")
    answer = subprocess.run(["bash", "-o", "pipefail", "-c", script, program], cwd=folder,
                            stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                            stdin=subprocess.DEVNULL, encoding="utf-8", check=False)
    lines = [line.rstrip() for line in answer.stdout.strip("\n").splitlines()]
    if answer.returncode not in ANSWERS or not lines:
        sys.exit(f"{command}\nexit code {answer.returncode}\n{answer.stdout}")
    return textwrap.indent("\n".join(lines) + "\n", "    ")


def renewed(program: str, page: str, text: str) -> tuple[str, list[str]]:
    """The page with today's output, and a message for each example that differs."""
    folder, faults = ROOT, []

    def renew(example: re.Match[str]) -> str:
        nonlocal folder
        command, shown = example.groups()
        if command.startswith("cd "):
            folder = folder / command.removeprefix("cd ")
            return example.group()
        printed = output(program, folder, command)
        if not is_like(shown, printed):
            faults.append(f"{page}: $ {command}\nshows\n{shown}but prints\n{printed}")
        return f"    $ {command}\n{printed}"

    return EXAMPLE.sub(renew, text), faults


def main() -> None:
    writes = sys.argv[1] == "--write"
    program, *pages = sys.argv[1 + writes:]
    faults = []
    for page in map(pathlib.Path, pages):
        text, found = renewed(os.path.abspath(program), str(page),
                              page.read_text(encoding="utf-8"))
        if found and writes:
            page.write_text(text, encoding="utf-8")
        faults += found
    if output.cache_info().currsize == 0:
        sys.exit("no example found")
    if faults and not writes:
        sys.exit("\n".join(faults) + "\nmake reference rewrites the examples")


if __name__ == "__main__":
    main()
