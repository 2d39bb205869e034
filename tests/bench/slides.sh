#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What the report and the slides for a design review cost, against the last release.
# shellcheck disable=SC2154 # rows.sh sets the variables
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck disable=SC1091 # it is checked by itself
. tests/bench/rows.sh

heading "A design review"
SEEDS=${SEEDS:-3} row "the demo with its deck" compare configs/designs/guide.yaml --replicas 3,5,7 \
    --charts "$work/deck"
SEEDS=${SEEDS:-3} row "report with charts" report configs/designs/guide.yaml --replicas 3,5,7 \
    --slo 99.95 -O "$work/review.html" --charts "$work/charts"
