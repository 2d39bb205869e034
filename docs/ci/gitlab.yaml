# SPDX-License-Identifier: GPL-3.0-or-later
# For GitLab: add this job to .gitlab-ci.yml.
nines:
  image: debian:12
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
      changes: [vcluster.yaml, host.yaml, .nines.yaml]
  variables:
    GIT_DEPTH: 0
    NINES_REPOSITORY: https://git.example.com/nines.git # where you keep nines
  before_script:
    - apt-get update
    - apt-get install -y ca-certificates git make
    - git clone --depth 1 "$NINES_REPOSITORY" /opt/nines
    - make -C /opt/nines install
  script:
    - nines lint vcluster.yaml -f host.yaml -o junit > nines.xml || mistakes=$?
    - base=$CI_MERGE_REQUEST_DIFF_BASE_SHA
    - found=$(git ls-tree "$base" vcluster.yaml)
    - |
      [ -n "$found" ] || { echo "vcluster.yaml is new: nothing to compare." > comparison.md; exit "${mistakes:-0}"; }
    - git show "$base:vcluster.yaml" > old.yaml
    - git show "$base:host.yaml" > old-host.yaml || cp host.yaml old-host.yaml
    - nines compare old.yaml vcluster.yaml --file-for old:old-host.yaml --file-for vcluster:host.yaml
      --fail-on worse -o markdown > comparison.md
    - exit "${mistakes:-0}" # 3: lint found errors
  artifacts:
    when: always
    expose_as: availability
    paths: [comparison.md]
    reports:
      junit: nines.xml
