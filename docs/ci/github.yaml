# SPDX-License-Identifier: GPL-3.0-or-later
# For GitHub Actions: copy this file to .github/workflows/nines.yaml.
name: nines
on:
  pull_request:
    paths: [vcluster.yaml, host.yaml, .nines.yaml]
permissions:
  actions: read # the upload needs it in a private repository
  contents: read
  security-events: write # shows mistakes beside the changed lines
jobs:
  availability:
    runs-on: ubuntu-latest
    container: debian:12
    env:
      DESIGN: vcluster.yaml # or the folder of a chart or overlay; add FOLDER/** to `paths`
      RENDER: helm template # for a folder; or: kubectl kustomize. Install that tool below
      NINES_REPOSITORY: https://git.example.com/nines.git # where you keep nines
    steps:
      - name: Install nines
        run: |
          apt-get update
          apt-get install -y ca-certificates git make
          git clone --depth 1 "$NINES_REPOSITORY" /opt/nines
          make -C /opt/nines install
      - uses: actions/checkout@v4
        with: {fetch-depth: 0}
      - name: Look for mistakes
        run: |
          [ -f "$DESIGN" ] || { $RENDER "$DESIGN" > new.yaml; DESIGN=new.yaml; }
          nines lint "$DESIGN" -f host.yaml -o sarif > nines.sarif # fails on errors
      - uses: github/codeql-action/upload-sarif@v4
        if: always()
        with: {sarif_file: nines.sarif}
      - name: Compare with the target branch
        if: always()
        run: |
          git config --global --add safe.directory "$PWD"
          base=origin/$GITHUB_BASE_REF
          found=$(git ls-tree "$base" "$DESIGN")
          [ -n "$found" ] || { echo "$DESIGN is new: nothing to compare." >> "$GITHUB_STEP_SUMMARY"; exit 0; }
          old=$(mktemp -d)
          git archive "$base" | tar -x -C "$old"
          cp "$old/host.yaml" old-host.yaml || cp host.yaml old-host.yaml
          if [ -f "$DESIGN" ]; then cp "$old/$DESIGN" old.yaml; else (cd "$old" && $RENDER "$DESIGN") > old.yaml; DESIGN=new.yaml; rendered=1; fi
          name=$(basename "$DESIGN")
          nines compare old.yaml "$DESIGN" --file-for old:old-host.yaml --file-for "${name%%.*}:host.yaml" \
            --fail-on worse -o markdown >> "$GITHUB_STEP_SUMMARY"
          [ -z "${rendered:-}" ] || nines audit old.yaml new.yaml -f host.yaml --top 0 \
            --fail-on worse -o markdown >> "$GITHUB_STEP_SUMMARY"
