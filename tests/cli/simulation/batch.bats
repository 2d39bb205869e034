#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# nines sweep --shard auto under batch systems: a real mpirun, and the environments of
# Slurm and Kubernetes with the examples of configs/jobs.

load ../helpers

short=(--years 1 --method crude)

setup() {
    root=$PWD
    NINES=$(realpath "$NINES")
    # The tests themselves may run in a batch job.
    unset "${!SLURM_@}" "${!OMPI_@}" "${!PMI@}" JOB_COMPLETION_INDEX
    cp configs/designs/guide-corrected.yaml "$BATS_TEST_TMPDIR/vcluster.yaml"
    cd "$BATS_TEST_TMPDIR" || return 1
}

# task SHARD VARIABLE=VALUE...: runs a task in this environment. A_ stands for
# SLURM_ARRAY_TASK_, and O_ for OMPI_COMM_WORLD_.
task() {
    local set=("${@:2}")
    set=("${set[@]/#A_/SLURM_ARRAY_TASK_}")
    local program=$NINES
    NINES="env" nines "${set[@]/#O_/OMPI_COMM_WORLD_}" "$program" sweep vcluster.yaml \
        replicas=3 "${short[@]}" --shard "$1" --store 's-{shard}.db'
}

@test "auto finds the shard in each kind of environment" {
    while read -r expected shard variables; do
        # shellcheck disable=SC2086 # several words
        task "$shard" $variables
        expect_code 0
        err_has "shard $expected,"
        rm "s-${expected%/*}.db"
    done <<'END'
2/4 auto/4 JOB_COMPLETION_INDEX=2
2/4 auto A_ID=2 A_MIN=0 A_MAX=3 A_STEP=1 A_COUNT=4 SLURM_PROCID=0 SLURM_NTASKS=8
3/4 auto A_ID=4 A_MIN=1 A_MAX=4 A_STEP=1 A_COUNT=4
2/4 auto/4 A_ID=5 A_MIN=1 A_MAX=7 A_STEP=2 A_COUNT=4
2/4 auto A_ID=5 A_MIN=1 A_MAX=7 A_STEP=1 A_COUNT=4
1/3 auto A_ID=11 A_MIN=10 A_MAX=12
0/1 auto A_ID=7 A_MIN=7 A_MAX=7 A_STEP=1 A_COUNT=1
1/3 auto SLURM_PROCID=1 SLURM_STEP_NUM_TASKS=3
1/3 auto PMI_RANK=1 PMI_SIZE=3
1/3 auto/3 PMIX_RANK=1
5/8 auto O_RANK=5 O_SIZE=8 PMIX_RANK=5 SLURM_PROCID=1 SLURM_STEP_NUM_TASKS=2
5/8 auto O_RANK=5 O_SIZE=8 JOB_COMPLETION_INDEX=1
9/12 auto/3 O_RANK=1 O_SIZE=4 JOB_COMPLETION_INDEX=2
9/12 auto A_ID=3 A_MIN=1 A_MAX=3 A_COUNT=3 SLURM_PROCID=1 SLURM_STEP_NUM_TASKS=4
END
}

@test "auto never guesses, and says what to type" {
    while IFS='|' read -r shard variables message; do
        # shellcheck disable=SC2086
        task "$shard" $variables
        expect_code 2
        err_has "$message"
    done <<'END'
auto||--shard 0/4 is the first of four
auto/4|JOB_COMPLETION_INDEX=|completionMode: Indexed
auto|SLURM_PROCID=0 SLURM_NTASKS=4|this is not a task
auto|JOB_COMPLETION_INDEX=2|--shard auto/4 for a Job with completions: 4
auto/2|JOB_COMPLETION_INDEX=2|JOB_COMPLETION_INDEX is 2, which is too high for 2 tasks
auto/4|JOB_COMPLETION_INDEX=two|JOB_COMPLETION_INDEX is "two"
auto|A_ID=2|SLURM_ARRAY_TASK_ID gives the index of this task, but not the number
auto|A_ID=2 A_MIN=1 A_MAX=7 A_STEP=1 A_COUNT=3|not evenly spaced
auto/4|A_ID=2 A_MIN=2 A_MAX=2 A_STEP=1 A_COUNT=1|to repeat one task, write --shard I/4
auto/4|O_RANK=0 O_SIZE=2|has started 2 tasks
auto|O_RANK=0 O_SIZE=0|too high
auto|O_RANK=0 O_SIZE=2000000|at most 100000 tasks
END
    refute compgen -G '*.db'
}

# mpirun listens on all addresses, whatever its flags say. So it gets a network of its own
# that has only loopback. In there the caller is root, also if it is a plain user outside.
on_loopback() {
    PATH=$PATH:/usr/sbin unshare --net --map-root-user \
        sh -c 'ip link set lo up && exec "$@"' - "$@"
}

@test "mpirun: all ranks write to one store, or each to its own" {
    command -v mpirun.openmpi >/dev/null || skip "openmpi-bin is not installed"
    on_loopback true || skip "no network namespace can be made here"
    line=(sweep vcluster.yaml replicas=1..3 zones=1..3 "${short[@]}")
    nines "${line[@]}"
    alone=$out
    for store in one.db 'own-{shard}.db'; do
        TMPDIR=$PWD on_loopback timeout 120 mpirun.openmpi --allow-run-as-root -n 3 \
            --host localhost:3 --bind-to none --mca plm isolated \
            "$NINES" "${line[@]}" --shard auto --store "$store" 2>log </dev/null
        [ "$(grep -c '^shard [012]/3, 3 of 9 designs: 3 computed' log)" = 3 ]
        nines "${line[@]}" --merge "$store"
        err_has "9 of 9 designs found"
        [ "$out" = "$alone" ]
    done
    [ "$(echo ./*.db)" = "./one.db ./own-0.db ./own-1.db ./own-2.db" ]
}

# The examples find nines on the PATH; this one cuts the simulation short.
put_on_path() {
    mkdir bin
    printf '#!/bin/sh\nexec "%s" "$@" %s\n' "$NINES" "${short[*]}" >bin/nines
    chmod +x bin/nines
    PATH=$PWD/bin:$PATH
}

# has_merged FILE: the merge in the files out and err had nothing to compute, and its table
# and the CSV in FILE are those of one run.
has_merged() {
    err_has "12 of 12 designs found"
    env nines sweep vcluster.yaml replicas=1,3,5 zones=2,3 lease=30,60 --export csv=one.csv |
        cmp - out
    cmp one.csv "$1"
}

@test "the Job manifests: each pod's command in its environment, then the merge" {
    put_on_path
    mkdir stores
    /usr/bin/python3 - "$root"/configs/jobs/{sweep,merge}-job.yaml >out 2>err <<'PY'
import os, subprocess, sys, yaml

images = set()
for path in sys.argv[1:]:
    job, = (o["spec"] for o in yaml.safe_load_all(open(path)) if o["kind"] == "Job")
    container, = job["template"]["spec"]["containers"]
    images.add(container["image"])
    assert {"/design", "/stores"} <= {m["mountPath"] for m in container["volumeMounts"]}
    command = [word.replace("/design/", "").replace("/stores/", "stores/")
               for word in container["command"] + container["args"]]
    for index in range(job.get("completions", 1)):
        is_indexed = job.get("completionMode") == "Indexed"
        given = {"JOB_COMPLETION_INDEX": str(index)} if is_indexed else {}
        subprocess.run(command, env=os.environ | given, check=True)
assert len(images) == 1
PY
    has_merged stores/result.csv
}

@test "the Slurm script: each task of an array, then the merge" {
    put_on_path
    for id in 1 2 3; do
        env SLURM_ARRAY_TASK_{ID=$id,MIN=1,MAX=3,STEP=1,COUNT=3} \
            bash "$root/configs/jobs/sweep-slurm.sh"
    done
    bash "$root/configs/jobs/sweep-slurm.sh" >out 2>err
    has_merged result.csv
}

@test "tasks that share a store on NFS are warned" {
    "$("$root/configs/package/compiler.sh")" -shared -fPIC -x c -o nfs.so - <<'END'
#include <sys/vfs.h>
int statfs(const char *path, struct statfs *system) { system->f_type = 0x6969; return 0; }
END
    on_nfs() {
        LD_PRELOAD=$PWD/nfs.so ASAN_OPTIONS=verify_asan_link_order=0 JOB_COMPLETION_INDEX=0 \
            "$NINES" sweep vcluster.yaml replicas=3 "${short[@]}" --shard auto/2 "$@" 2>err
    }
    on_nfs --store one.db
    err_has "warning: one.db is on NFS"
    on_nfs --store 'own-{shard}.db'
    refute err_has warning
}
