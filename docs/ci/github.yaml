# SPDX-License-Identifier: GPL-3.0-or-later
# For GitHub Actions: copy this file to .github/workflows/nines.yaml, and fill in `env`.
# The answer stands in the job's summary.
name: nines
on: pull_request # no `paths`: a required check that is skipped blocks the merge
permissions:
  contents: read
jobs:
  availability:
    runs-on: ubuntu-24.04
    env:
      DESIGN: manifests # a file or a folder
      HOST: host.yaml
      RENDER: "" # a chart: helm template -f chart/values-prod.yaml; an overlay: kubectl kustomize
      NINES_VERSION: 0.19.0
      # Write these here: a pull request from a fork gets no variables of the repository.
      NINES_URL: "" # the address of your copy of nines-0.19.0-linux-x86_64.tar.gz
      NINES_SHA256: "" # its checksum
    steps:
      - uses: actions/checkout@v4
        with: {fetch-depth: 2} # the merge, and the target branch as its first parent
      - name: Install nines
        run: |
          curl -fsSL "${NINES_URL:?}" -o "$RUNNER_TEMP/nines.tar.gz"
          echo "${NINES_SHA256:?}  $RUNNER_TEMP/nines.tar.gz" | sha256sum --check --strict
          tar -xzf "$RUNNER_TEMP/nines.tar.gz" -C "$RUNNER_TEMP" "nines-$NINES_VERSION"
          echo "$RUNNER_TEMP/nines-$NINES_VERSION/bin" >> "$GITHUB_PATH"
      - name: Judge the change
        shell: bash
        run: |
          base=HEAD^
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
            echo "**Undecided:** $DESIGN is new, and files were deleted. If the design moves, move it unchanged in a change of its own." | tee comparison.md >> "$GITHUB_STEP_SUMMARY"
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
              echo "**Undecided:** RENDER names a new file, and files were deleted. If a values file moves, first copy it in a change of its own." | tee comparison.md >> "$GITHUB_STEP_SUMMARY"
              exit 4
            else
              old=.none
            fi
            new=new.yaml
          fi
          if [ ! -e "$old" ]; then
            printf 'The old revision lacks %s or does not render, so all services count as new.\n\n' "$DESIGN" >> "$GITHUB_STEP_SUMMARY"
            mkdir -p "$old"
          fi
          nines audit "$old" "$new" --file-for "old:.base/$HOST" --file-for "new:$HOST" \
            --fail-on worse -o markdown | tee comparison.md >> "$GITHUB_STEP_SUMMARY"
