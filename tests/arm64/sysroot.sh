#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# sysroot.sh FOLDER PACKAGE...: unpacks the arm64 builds of these Debian packages, and all
# that they need, into FOLDER. apt works on lists of its own, so the system does not change.
set -euo pipefail

root=$(realpath -m "$1")
shift
state=$root.apt
rm -rf "$root" "$state"
mkdir -p "$root" "$state/lists/partial" "$state/cache/archives/partial"
touch "$state/status"
apt=(apt-get -qq -o APT::Architecture=arm64 -o APT::Architectures=arm64
    -o "Dir::State=$state" -o "Dir::State::status=$state/status"
    -o "Dir::Cache=$state/cache" -o "APT::Sandbox::User=$(id -un)" -o Debug::NoLocking=1)

# A source without arm64 may fail. A package that is then missing stops the next command.
"${apt[@]}" update || true
"${apt[@]}" install -y --download-only --no-install-recommends "$@"
for package in "$state"/cache/archives/*.deb; do
    dpkg-deb -x "$package" "$root"
done
find "$root" -type l -lname '/*' | while read -r link; do
    ln -sfn "$root$(readlink "$link")" "$link"
done
rm -rf "$state"
