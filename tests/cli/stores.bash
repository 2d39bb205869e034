# SPDX-License-Identifier: GPL-3.0-or-later
# Looks into the stores of sweeps.
# shellcheck shell=bash

# rows FILE: how many cells the store holds; a file that is not a store yet has none
rows() {
    /usr/bin/python3 - "$1" <<'PY'
import sqlite3, sys
try:
    print(sqlite3.connect(f"file:{sys.argv[1]}?mode=rw", uri=True)
          .execute("select count(*) from cell").fetchone()[0])
except sqlite3.Error:
    print(0)
PY
}

# sql FILE STATEMENTS: prints the rows of the last statement
sql() {
    /usr/bin/python3 -c 'import sqlite3, sys
*first, last = sys.argv[2].rstrip(";\n").split(";\n")
with sqlite3.connect(sys.argv[1]) as c:
    c.executescript(";".join(first))
    print(*c.execute(last), sep="\n")' "$1" "$2"
}
