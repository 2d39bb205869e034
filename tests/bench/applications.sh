#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What an answer for an application costs, beside the guide's design. The cost of a run
# depends on its seed, so each row is the mean of SEEDS (8) seeds.
#
#   gate    one workload costs no more than the guide's design; else this script fails
#   target  12 services in chains take 5 runs of the guide
#   target  30 workloads with 150 pods take 10 CPU seconds and 300 MB
#   gate    more workloads than the limit are refused in less time than the guide takes
set -euo pipefail
cd "$(dirname "$0")/../.."
seeds=${SEEDS:-8}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# cost SEEDS EXIT_CODE ARG...: mean CPU seconds, and the most MB, of `nines run ARG...`.
cost() {
    python3 - "$1" "$2" "${NINES:-build/nines}" run -j 1 "${@:3}" <<'PY'
import resource, subprocess, sys
seeds, code = int(sys.argv[1]), int(sys.argv[2])
for seed in range(1, seeds + 1):
    done = subprocess.run(sys.argv[3:] + ["--seed", str(seed)], capture_output=True, text=True)
    if done.returncode != code:
        sys.exit(f"{' '.join(done.args)}: exit code {done.returncode}\n{done.stderr}")
used = resource.getrusage(resource.RUSAGE_CHILDREN)
print((used.ru_utime + used.ru_stime) / seeds, used.ru_maxrss // 1024)
PY
}

# many N: N workloads of 5 pods, made from the samples. Every third is a quorum.
many() {
    local i
    for ((i = 1; i <= $1; i++)); do
        echo ---
        if ((i % 3 == 0)); then
            sed "s/\bzk\b/zk$i/g" configs/applications/zookeeper.yaml
        else
            sed "s/\bweb\b/web$i/g" configs/applications/web.yaml
        fi
    done | sed 's/replicas: 3/replicas: 5/' >"$work/$1.yaml"
    echo "$work/$1.yaml"
}

failed=0
# row TITLE gate|target SEEDS EXIT_CODE ARG...
row() {
    local measured
    measured=$(cost "${@:3}")
    guide=${guide:-${measured% *}}
    awk -v title="$1" -v kind="$2" -v guide="$guide" '{
        is_over = kind == "gate" && $1 > guide
        printf "%-46s %8.2f %6d %8.2f%s\n", title, $1, $2, $1 / guide, is_over ? "  TOO DEAR" : ""
        exit is_over
    }' <<<"$measured" || failed=1
}

guide=
printf '%-46s %8s %6s %8s\n' "run, one thread" "CPU s" MB "of guide"
row "the guide's design" target "$seeds" 0 configs/designs/guide.yaml
for sample in configs/applications/*.yaml; do
    row "$(basename "$sample")" gate "$seeds" 0 "$sample"
done
row "zookeeper.yaml, 3 of 5, --method exact" target 1 0 configs/applications/zookeeper.yaml \
    -f configs/hosts/only-node-crashes.yaml --replicas 5 --method exact
for replicas in 1 2; do
    awk -v n=12 -v replicas=$replicas -f tests/bench/chains.awk >"$work/chains.yaml"
    row "12 services in chains, replicas: $replicas" target 2 0 "$work/chains.yaml"
done
thirty=("$(many 30)" --set 'host.nodePools[0].count=10' -o json)
row "30 workloads, 150 pods: a Deployment judged" target 1 0 "${thirty[@]}" --service web1
row "  a quorum judged" target 1 0 "${thirty[@]}" --service zk3
row "100 workloads: a Deployment judged" target 1 0 "$(many 100)" --service web1
exit $failed
