#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# check_files.sh FILE...: runs the linters that fit each file. Call it through
# `make check-new` or `make check-changed`, which set TIDY_FLAGS and JOBS.
#
#   C sources and headers   clang-format, clang-tidy
#   Python                  flake8; outside tests/ also mypy, which demands annotations
#   shell and bats          shellcheck
#
# C and Python files that exempt.txt names are left out. The rule needs no Git history:
# names of C files are unique in the tree (layers.sh).
set -u
cd "$(dirname "$0")/../.." || exit 1
: "${TIDY_FLAGS:?call it through make check-changed}"
exempt_list=tests/style/exempt.txt

declare -A is_exempt
while read -r name; do
    is_exempt[$name]=1
done < <(grep -v '^#' $exempt_list)

c_files=() python_files=() typed_files=() shell_files=()
n_exempt=0
for file in "$@"; do
    file=${file#./}
    [ -f "$file" ] || continue # deleted
    if [ -n "${is_exempt[${file##*/}]:-}" ]; then
        n_exempt=$((n_exempt + 1))
        continue
    fi
    case $file in
    *.[ch]) c_files+=("$file") ;;
    tests/*.py) python_files+=("$file") ;;
    *.py) python_files+=("$file") typed_files+=("$file") ;;
    *.sh | *.bash | *.bats | .ci/run | */gnuplot) shell_files+=("$file") ;;
    esac
done

# check NAME N COMMAND...: runs the command, unless it has no files.
failed=0
check() {
    if [ "$2" = 0 ]; then
        return
    elif "${@:3}"; then
        echo "$1: clean ($2 files)"
    else
        echo "$1: FAILED"
        failed=1
    fi
}

check clang-format ${#c_files[@]} clang-format --dry-run -Werror "${c_files[@]}"
check clang-tidy ${#c_files[@]} tests/style/tidy.sh "${c_files[@]}"
check flake8 ${#python_files[@]} flake8 --max-line-length 100 "${python_files[@]}"
check mypy ${#typed_files[@]} mypy --disallow-untyped-defs --ignore-missing-imports \
    --scripts-are-modules --no-error-summary --cache-dir build/mypy "${typed_files[@]}"
check shellcheck ${#shell_files[@]} shellcheck "${shell_files[@]}"
echo "left out: $n_exempt files that $exempt_list names"
exit $failed
