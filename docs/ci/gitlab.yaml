# SPDX-License-Identifier: GPL-3.0-or-later
# For GitLab: add this to .gitlab-ci.yml, and fill in `variables`.
# Without `workflow`, a merge request's pipeline would lack your jobs that have no `rules`, and
# their failures would not block the merge. If you have such a section, add the first rule to it.
# Jobs with `if: $CI_COMMIT_BRANCH` or `only: [branches]` need that rule too, or they do not run
# while a merge request is open.
workflow:
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_PIPELINE_SOURCE == "push" && $CI_COMMIT_BRANCH && $CI_OPEN_MERGE_REQUESTS
      when: never # the merge request's pipeline runs instead
    - when: always
nines:
  image: buildpack-deps:bookworm-scm # has curl and git; RENDER needs an image with its tool
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  variables:
    GIT_DEPTH: 0
    DESIGN: manifests # a file or a folder
    HOST: host.yaml
    RENDER: "" # a chart: helm template -f chart/values-prod.yaml; an overlay: kubectl kustomize
    NINES_VERSION: 0.19.0
    NINES_URL: "" # the address of your copy of nines-0.19.0-linux-x86_64.tar.gz
    NINES_SHA256: "" # its checksum
  before_script:
    - tools=$(mktemp -d)
    - curl -fsSL "${NINES_URL:?}" -o "$tools/nines.tar.gz"
    - echo "${NINES_SHA256:?}  $tools/nines.tar.gz" | sha256sum --check --strict
    - tar -xzf "$tools/nines.tar.gz" -C "$tools" "nines-$NINES_VERSION"
    - PATH=$tools/nines-$NINES_VERSION/bin:$PATH
  script:
    - |
      base=${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}
      git worktree add -q -f --detach .base "$base"
      old=.base/$DESIGN new=$DESIGN
      # A design that was moved: the place from which its files came.
      if [ ! -e "$old" ]; then
        moved=$(git -c core.quotePath=false diff -M --name-status "$base" HEAD |
          awk -F '\t' -v to="${DESIGN%/}/" 'index($3 "/", to) == 1 {
            for (n = split($3, a, "/") - split(to, a, "/"); n >= 0; n--) sub("/?[^/]*$", "", $2)
            print ".base/" $2 }' | sort -u)
        old=${moved:-$old}
      fi
      deletes_files() { ! git diff --quiet --no-renames --diff-filter=D "$base" HEAD -- '*.y*ml' '*.json'; }
      if [ ! -e "$old" ] && deletes_files; then
        echo "**Undecided:** $DESIGN is new, and files were deleted. If the design moves, move it unchanged in a change of its own." | tee comparison.md
        exit 4
      fi
      [ -e ".base/$HOST" ] || cp --parents "$HOST" .base
      if [ -n "$RENDER" ]; then
        # Each inside its own clean checkout, so that the files which RENDER names are its own too.
        git worktree add -q -f --detach .head HEAD
        (cd .head && $RENDER "./$new") > new.yaml
        if [ -e "$old" ] && (cd .base && $RENDER "./${old#.base/}") > old.yaml; then
          old=old.yaml
        elif deletes_files && (cd .head && $RENDER "../$old") > /dev/null; then
          echo "**Undecided:** RENDER names a new file, and files were deleted. If a values file moves, first copy it in a change of its own." | tee comparison.md
          exit 4
        else
          old=.none
        fi
        new=new.yaml
      fi
      if [ ! -e "$old" ]; then
        echo "The old revision lacks $DESIGN or does not render, so all services count as new."
        mkdir -p "$old"
      fi
    - nines audit "$old" "$new" --file-for "old:.base/$HOST" --file-for "new:$HOST"
      --fail-on worse --export markdown=comparison.md
  artifacts:
    when: always
    expose_as: availability
    paths: [comparison.md]
