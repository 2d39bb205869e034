#!/usr/bin/env bats
# SPDX-License-Identifier: GPL-3.0-or-later
# The sample jobs of docs/ci/: their shell lines run in a repository with two commits. They
# install an archive that this file makes, whose program simulates only a few years.
# shellcheck disable=SC2016 # a script that a test writes has its own variables

load helpers
load application_helpers

setup() {
    root=$PWD work=$BATS_TEST_TMPDIR/work
    mkdir -p "$work/manifests" "$BATS_TEST_TMPDIR/nines-0.19.0/bin"
    cat >"$BATS_TEST_TMPDIR/nines-0.19.0/bin/nines" <<EOF
#!/bin/bash
exec "$(realpath "$NINES")" "\$@" --years 20 --method crude -j 1
EOF
    chmod +x "$BATS_TEST_TMPDIR/nines-0.19.0/bin/nines"
    tar -czf "$BATS_TEST_TMPDIR/archive.tar.gz" -C "$BATS_TEST_TMPDIR" nines-0.19.0
    NINES_SHA256=$(sha256sum <"$BATS_TEST_TMPDIR/archive.tar.gz" | cut -d ' ' -f 1)
    export NINES_SHA256 NINES_URL=file://$BATS_TEST_TMPDIR/archive.tar.gz
    export HOME=$BATS_TEST_TMPDIR TMPDIR=$BATS_TEST_TMPDIR
    cp configs/hosts/three-zones.yaml "$work/host.yaml"
    git init -q -b main "$work"
    cd "$work" || return
}

commit() {
    git add .
    git -c user.name=a -c user.email=a@example.com commit -qm change --allow-empty
}

# app NAME REPLICAS
app() {
    pods Deployment "$1" "$2" "containers: [{name: a, image: '$1:1', env: [{name: TOKEN, value: secret-$2}]}]"
}

# job github|gitlab: its steps, in a fresh clone. Sets code and report.
job() {
    local run=$BATS_TEST_TMPDIR/run-$1
    rm -rf "$run"
    mkdir -p "$run/temp"
    git clone -q "$work" "$run/clone"
    /usr/bin/python3 - "$root/docs/ci/$1.yaml" >"$run/job.sh" <<'PY'
import sys, yaml
job = yaml.safe_load(open(sys.argv[1]))
job = job.get("nines") or job["jobs"]["availability"]
for name, value in (job.get("variables") or job["env"]).items():
    if name in ("DESIGN", "RENDER", "NINES_URL", "NINES_SHA256"):  # a test may have set them
        print('export %s="${%s:-%s}"' % (name, name, value))
    else:
        print('export %s="%s"' % (name, value))
print("\n".join(job.get("before_script", []) + job.get("script", [])))
for step in job.get("steps", []):
    if "run" in step:
        print(step["run"] + 'PATH=$(cat "$GITHUB_PATH"):$PATH')
PY
    [ "$(grep -c '^nines ' "$run/job.sh")" = 1 ]
    code=0 report=$run/clone/comparison.md
    (cd "$run/clone" && RUNNER_TEMP=$run/temp GITHUB_PATH=$run/path GITHUB_STEP_SUMMARY=$run/summary \
        CI_MERGE_REQUEST_DIFF_BASE_SHA=$(git rev-parse HEAD^) bash -eo pipefail "$run/job.sh") || code=$?
}

# both CODE PATTERN: each job ends with this code, and its report has the pattern.
both() {
    for name in github gitlab; do
        job $name
        cat "$report"
        [ "$code" = "$1" ]
        grep -E "$2" "$report"
    done
}

@test "both jobs judge every service of a folder, in at most 15 lines and without a secret" {
    { app a 3; app b 3; } >manifests/app.yaml
    commit
    { app a 3; app b 1; } >manifests/app.yaml
    commit
    both 3 '^\*\*Worse:\*\* 1 of 2 services'
    (($(sed '/^<details>/,$d' "$report" | wc -l) <= 15))
    refute grep secret "$report"
    grep -A 1 '^accept:' "$report" | sed 's/WHY/we mean it/' >.nines.yaml
    git reset -q --soft HEAD^
    commit
    both 0 '^\*\*Accepted:'
}

@test "both jobs pass over old findings, and in the change that adds the design and the host" {
    git -c user.name=a -c user.email=a@example.com commit -qm first --allow-empty
    app a 1 >manifests/app.yaml
    commit
    both 0 '1 added'
    sed -i 's/a:1/a:2/' manifests/app.yaml
    commit
    both 0 '^\*\*Not worse:'
}

@test "both jobs follow a renamed file of values" {
    cp "$root/configs/designs/embedded-etcd.yaml" first.yaml
    commit
    git mv first.yaml second.yaml
    sed -i 's/replicas: 3/replicas: 1/' second.yaml
    commit
    DESIGN=second.yaml both 3 'single-replica'
}

@test "both jobs follow a moved folder, and read one that archives leave out" {
    mkdir manifests/shop
    app a 3 >manifests/shop/a.yaml
    app b 3 >manifests/b.yaml
    echo '* export-ignore' >.gitattributes
    commit
    app b 1 >manifests/b.yaml
    commit
    both 3 '1 of 2 services gets worse'
    mkdir deploy
    git mv manifests deploy/prod
    app a 1 >deploy/prod/shop/a.yaml
    commit
    DESIGN=deploy/prod both 3 '1 of 2 services gets worse'
    git mv deploy/prod live
    commit
    DESIGN=live/ both 0 '^\*\*Not worse:\*\* 0 of 2 services get worse, 0 better\.$'
}

@test "neither job passes if the old design is lost in a move" {
    { seq -f '# note %g' 100; app a 3; } >manifests/app.yaml
    commit
    git rm -q manifests/app.yaml
    mkdir deploy
    app a 1 >deploy/app.yaml
    commit
    DESIGN=deploy both 4 '^\*\*Undecided:'
}

@test "both jobs pass the repair of a revision that does not render, and stop its cause" {
    printf '#!/bin/sh\ncat "$1"/app.txt\n' >"$BATS_TEST_TMPDIR/render"
    chmod +x "$BATS_TEST_TMPDIR/render"
    export RENDER=$BATS_TEST_TMPDIR/render
    app a 3 >manifests/app.txt
    commit
    git mv manifests/app.txt manifests/ap.txt
    commit
    for name in github gitlab; do
        job $name
        [ "$code" = 1 ]
    done
    git mv manifests/ap.txt manifests/app.txt
    commit
    both 0 '1 added'
    grep 'does not render' "$BATS_TEST_TMPDIR/run-github/summary"
}

@test "each revision has its own host" {
    cp "$root/configs/designs/embedded-etcd.yaml" vcluster.yaml
    commit
    printf 'overrides:\n  change.outage.rate: 10/y\n' >>host.yaml
    commit
    DESIGN=vcluster.yaml both 3 'more downtime per year'
}

@test "both jobs render each revision" {
    cat >"$BATS_TEST_TMPDIR/render" <<'EOF'
#!/bin/sh
cat "$1"/*.txt
EOF
    chmod +x "$BATS_TEST_TMPDIR/render"
    app a 3 >manifests/app.txt
    commit
    app a 1 >manifests/app.txt
    commit
    RENDER=$BATS_TEST_TMPDIR/render both 3 'new.yaml:5.*single-replica'
}

# stops_and_passes FILE: its number goes from 3 to 1, and back.
stops_and_passes() {
    commit
    sed -i 's/: 3/: 1/' "$1"
    commit
    both 3 'single-replica'
    sed -i 's/: 1$/: 3/' "$1"
    commit
    both 0 '1 better'
}

@test "both jobs render each revision with its own values file" {
    command -v helm || skip "helm is not installed"
    mkdir -p chart/templates
    echo '{apiVersion: v2, name: a, version: 1.0.0}' >chart/Chart.yaml
    app a 3 | sed 's/replicas: 3/replicas: {{ .Values.replicas }}/' >chart/templates/app.yaml
    echo 'replicas: 2' >chart/values.yaml
    echo 'replicas: 3' >prod.yaml
    export DESIGN=chart RENDER='helm template -f prod.yaml'
    stops_and_passes prod.yaml
    git mv prod.yaml live.yaml
    echo 'replicas: 1' >live.yaml
    commit
    RENDER='helm template -f live.yaml' both 4 '^\*\*Undecided:'
}

@test "both jobs render each revision of an overlay" {
    command -v kustomize || skip "kustomize is not installed"
    mkdir prod
    app a 2 >manifests/app.yaml
    echo 'resources: [app.yaml]' >manifests/kustomization.yaml
    printf 'resources: [../manifests]\nreplicas:\n- name: a\n  count: 3\n' >prod/kustomization.yaml
    DESIGN=prod RENDER='kustomize build' stops_and_passes prod/kustomization.yaml
}

@test "both jobs give a script the files of its own revision" {
    app a 3 >manifests/app.txt
    printf '#!/bin/sh\nsed "s/replicas: 3/$(cat "$1")/" "$2"/app.txt\n' >render
    chmod +x render
    echo 'replicas: 3' >prod.yaml
    RENDER='./render prod.yaml' stops_and_passes prod.yaml
}

@test "an archive with another checksum is not run" {
    commit
    commit
    for name in github gitlab; do
        NINES_SHA256=$(sha256sum </dev/null | cut -d ' ' -f 1) job $name
        [ "$code" = 1 ]
        [ ! -e "$report" ]
    done
}

@test "the comment of compare has minutes, dollars, the lost tolerance and the line" {
    cd "$root" || return
    nines compare configs/designs/{embedded-etcd,single-replica}.yaml --fail-on worse \
        --set-for single-replica:controlPlane.backingStore.etcd.embedded.enabled=true \
        --years 100 --method crude -o markdown
    expect_code 3
    sed '/^<details>/,$d' <<<"$out" | file first.md
    first=$BATS_TEST_TMPDIR/first.md
    (($(wc -l <"$first") <= 15))
    sed -n 1p "$first" | grep -E '^\*\*Worse: downtime [+][0-9].*, [$][0-9]+ a month less'
    grep -E '^- \*\*Before\*\* .*: [0-9].* of downtime per year' "$first"
    grep -E '^- \*\*No longer tolerates\*\*: the loss of a node .* a zone' "$first"
    grep -E '^- \*\*Cause\*\*: .*yaml:[0-9]+: controlPlane.*replicas' "$first"
    grep -E '^- \*\*New error\*\*: .*yaml:[0-9]+: .*single-replica' "$first"
}

@test "among many changed values the comment finds the one that costs the downtime" {
    cd "$root" || return
    nines compare configs/designs/guide-corrected.yaml configs/designs/guide.yaml \
        --precision 20% -o markdown
    expect_code 0
    grep -F '**Cause**' <<<"$out" | head -n 1 | grep -E 'etcd.*labelSelector.* is removed'
}
