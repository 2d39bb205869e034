#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What dividing a sweep costs. 1,000 designs run in 4 shards; one is killed half way and
# started again. The merge must print the bytes of one run. Fails if all of that together
# takes more than 1.2 times the CPU time of one run. Arguments replace the flags of effort.
set -euo pipefail
cd "$(dirname "$0")/../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

[ $# -gt 0 ] || set -- --precision 20%
python3 - "$work" "${NINES:-build/nines}" sweep configs/designs/guide-corrected.yaml \
    replicas=1..5 zones=2,3 nodes=3,4 lease=20,30,40,50,60 \
    catalog.node.drain.rate="$(seq -s , -f %g/y 2 2 20)" -j 1 -o csv "$@" <<'PY'
import os, sqlite3, subprocess, sys, time

work, *sweep = sys.argv[1:]

def start(name, *flags):
    with open(f"{work}/{name}.out", "w") as out, open(f"{work}/{name}.err", "w") as err:
        return subprocess.Popen([*sweep, *flags], stdout=out, stderr=err)

def start_shard(i):
    return start(i, "--shard", f"{i}/4", "--store", work + "/{shard}.db")

def cpu_s(process, expected_code=0):
    _, status, used = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    assert process.returncode == expected_code, process
    return used.ru_utime + used.ru_stime

def rows(i):
    try:
        store = sqlite3.connect(f"file:{work}/{i}.db?mode=ro", uri=True)
        return store.execute("select count(*) from cell").fetchone()[0]
    except sqlite3.Error:
        return 0

def read(name):
    return open(f"{work}/{name}").read()

# One shard at a time runs beside the single run, so both meet the same load.
one = start("one")
killed = start_shard(0)
while rows(0) < 125:
    assert killed.poll() is None, read("0.err")
    time.sleep(0.2)
killed.kill()
lost_s = cpu_s(killed, -9)
shard_s = [cpu_s(start_shard(i)) for i in range(4)]
shard_s[0] += lost_s
merge_s = cpu_s(start("merge", "--merge", work + "/*.db"))
one_s = cpu_s(one)

assert "1000 of 1000 designs found" in read("merge.err"), read("merge.err")
assert read("merge.out") == read("one.out"), "the merge differs from one run"
print(f"1,000 designs: one run {one_s:.1f} CPU s; shards",
      ", ".join(f"{s:.1f}" for s in shard_s), f"s; merge {merge_s:.1f} s, equal bytes")
print(f"4 shards, one killed, and merge: {(sum(shard_s) + merge_s) / one_s:.2f} times one run")
sys.exit(sum(shard_s) + merge_s > 1.2 * one_s)
PY
