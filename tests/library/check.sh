#!/usr/bin/env bash
# The engine as a library. $1: the program two_of_three, linked with libsim.a alone.
# Its estimate must be within three standard errors of the exact answer, and the manual in
# sim/sim.h must show exactly this program. tests/oracle checks how often intervals cover.
set -euo pipefail
cd "$(dirname "$0")/../.."

# A machine is down with probability q; the plant when two or three of them are.
"$1" | awk '{ print } {
    q = 4 / (4 + 365.25 * 24)
    truth = 3 * q ^ 2 - 2 * q ^ 3
    error = ($9 - $7) / (2 * 1.96)
    if (error > 0.03 * truth || (truth - $2) ^ 2 > (3 * error) ^ 2) { print "but exactly", truth; exit 1 }
}'
diff <(tail -n +2 tests/library/two_of_three.c) \
    <(sed '1,/^#if 0/d; /^#endif.*program/,$d' sim/sim.h)
