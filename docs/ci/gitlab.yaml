# SPDX-License-Identifier: GPL-3.0-or-later
# For GitLab: add this job to .gitlab-ci.yml.
nines:
  image: debian:12
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
      changes: [vcluster.yaml, host.yaml, .nines.yaml]
  variables:
    GIT_DEPTH: 0
    DESIGN: vcluster.yaml # or the folder of a chart or overlay; add FOLDER/**/* to `changes`
    RENDER: helm template # for a folder; or: kubectl kustomize. Install that tool below
    NINES_REPOSITORY: https://git.example.com/nines.git # where you keep nines
  before_script:
    - apt-get update
    - apt-get install -y ca-certificates git make
    - git clone --depth 1 "$NINES_REPOSITORY" /opt/nines
    - make -C /opt/nines install
  script:
    - new=$DESIGN
    - |
      [ -f "$new" ] || { $RENDER "$DESIGN" > new.yaml; new=new.yaml; }
    - nines lint "$new" -f host.yaml -o junit > nines.xml || mistakes=$?
    - base=$CI_MERGE_REQUEST_DIFF_BASE_SHA
    - found=$(git ls-tree "$base" "$DESIGN")
    - |
      [ -n "$found" ] || { echo "$DESIGN is new: nothing to compare." > comparison.md; exit "${mistakes:-0}"; }
    - old=$(mktemp -d)
    - git archive "$base" | tar -x -C "$old"
    - cp "$old/host.yaml" old-host.yaml || cp host.yaml old-host.yaml
    - if [ -f "$DESIGN" ]; then cp "$old/$DESIGN" old.yaml; else (cd "$old" && $RENDER "$DESIGN") > old.yaml; fi
    - name=$(basename "$new")
    - nines compare old.yaml "$new" --file-for old:old-host.yaml --file-for "${name%%.*}:host.yaml"
      --fail-on worse -o markdown > comparison.md
    - |
      [ -f "$DESIGN" ] || nines audit old.yaml new.yaml -f host.yaml --top 0 --fail-on worse -o markdown >> comparison.md
    - exit "${mistakes:-0}" # 3: lint found errors
  artifacts:
    when: always
    expose_as: availability
    paths: [comparison.md]
    reports:
      junit: nines.xml
