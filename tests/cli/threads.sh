#!/usr/bin/env bash
# Runs the program built with the thread sanitizer on several threads; a race makes
# it exit with 66. NINES names the program.
set -euo pipefail
export TSAN_OPTIONS="exitcode=66 halt_on_error=1"
for method in crude biased; do
    "$NINES" run -f tests/data/systems/stress.json --method $method \
        --years 50 -j 4 -o json >/dev/null
    echo "threads: $method clean"
done
store=$(mktemp -u)
"$NINES" sweep configs/designs/guide-corrected.yaml replicas=1..4 lease=20,30 --years 2 \
    --method crude -j 4 --store "$store" >/dev/null
rm -f "$store"
echo "threads: sweep clean"
"$NINES" audit configs/reviews/shop.yaml --years 1 --method crude -j 4 >/dev/null
echo "threads: audit clean"
