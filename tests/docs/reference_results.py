#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""reference_results.py NINES: the table of docs/accuracy.md holds to within 5%."""
import json
import pathlib
import re
import subprocess
import sys

CATALOGS = ["aws", "gcp", "azure", "on-prem"]
ROW = re.compile(r"^\| `([\w-]+)` \| `([\w-]+)` \|" + r" (\d+) \|" * len(CATALOGS), re.M)


def minutes(design, host, catalog):
    answer = subprocess.run(
        [sys.argv[1], "run", f"configs/designs/{design}.yaml", "-f", f"configs/hosts/{host}.yaml",
         "--catalog", catalog, "-o", "json"], capture_output=True, check=True).stdout
    return json.loads(answer)["services"][0]["downtime_min_per_year"]["estimate"]


def main():
    rows = ROW.findall(pathlib.Path("docs/accuracy.md").read_text())
    is_wrong = not rows
    for design, host, *figures in rows:
        for catalog, figure in zip(CATALOGS, figures):
            found = minutes(design, host, catalog)
            print(f"{design}, {host}, {catalog}: {found:.1f} min, the page says {figure}")
            is_wrong = is_wrong or abs(int(figure) - found) > 0.05 * found
    return is_wrong


if __name__ == "__main__":
    sys.exit(main())
