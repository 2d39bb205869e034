# Runs .ci/run on each change, and the demo on macOS. For a tag such as v0.19.0, it then attaches
# the archives of `make dist` to a release. actionlint accepts this file; it has not yet run on GitHub.
# The image debian:12 lacks GCC 16, so its jobs build with clang 22.
name: ci

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      options: --init --privileged # some tests make namespaces
    timeout-minutes: 90
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends git ca-certificates
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # The tests open the files of every release.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Get micromamba, with which .ci/run installs Helm, Kustomize and etcd
        uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: .ci/run
      - name: Only the test that needs the SARIF schema was skipped
        run: tests/release/skips.sh build/release/logs SARIF_SCHEMA

  macos:
    runs-on: macos-15
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - run: make demo
      - name: The demo compared three designs, and drew its slide
        run: |
          jq -e '.designs | length == 3' build/demo/result.json
          test -s build/demo/summary.svg
      - name: An installed program finds its samples
        run: |
          make install PREFIX="$RUNNER_TEMP/nines"
          cd "$RUNNER_TEMP"
          nines/bin/nines version | grep -F share/nines
          nines/bin/nines doctor

  release:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: test
    runs-on: ubuntu-24.04
    container: debian:12
    timeout-minutes: 45
    permissions:
      contents: write
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends git ca-certificates make gh
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: The tag names the version of the program
        run: grep -F "HA_VERSION \"${GITHUB_REF_NAME#v}\"" models/text/version.h
      - run: make dist
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file CHANGELOG.md build/nines-*.tar.gz*
        env:
          GH_TOKEN: ${{ github.token }}
