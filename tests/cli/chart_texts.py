# SPDX-License-Identifier: GPL-3.0-or-later
"""Fails if words of the given PDF charts overlap or leave the page. Needs pdftotext."""
import itertools
import re
import subprocess
import sys

WORD = re.compile(r'<word xMin="(.*?)" yMin="(.*?)" xMax="(.*?)" yMax="(.*?)">(.*?)</word>')
LEADING = 2  # points above and below the letters that the box of a word includes


def pages(path):
    text = subprocess.run(["pdftotext", "-bbox", path, "-"], check=True,
                          capture_output=True, text=True).stdout
    return text.split("</page>")[:-1]


def faults(page):
    width, height = map(float, re.search(r'<page width="(.*?)" height="(.*?)"', page).groups())
    words = [(float(left), float(top) + LEADING, float(right), float(bottom) - LEADING, text)
             for left, top, right, bottom, text in WORD.findall(page)]
    if not words:
        yield "no text"
    for left, top, right, bottom, text in words:
        if left < 0 or top < 0 or right > width or bottom > height:
            yield f"{text} leaves the page"
    for a, b in itertools.combinations(words, 2):
        if a[0] < b[2] - 0.5 and b[0] < a[2] - 0.5 and a[1] < b[3] and b[1] < a[3]:
            yield f"{a[4]} overlaps {b[4]}"


def faults_of(paths):
    return [f"{path}: {fault}" for path in paths for page in pages(path) for fault in faults(page)]


if __name__ == "__main__":
    sys.exit("\n".join(faults_of(sys.argv[1:])) or None)
