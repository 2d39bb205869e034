#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Builds the Debian package with dpkg-buildpackage; with --name, only prints its path.
#
# Debian's tools want the folder debian/ in the root of the sources, so they work on a
# copy in build/deb/. Its objects stay for the next call. They are not those of
# build/release/, since the package is compiled with Debian's hardening flags.
set -euo pipefail
cd "$(dirname "$0")/../.."
umask 022

version=$(sed -n 's/^#define HA_VERSION "\(.*\)"$/\1/p' models/text/version.h)
package=nines_${version}_$(dpkg --print-architecture).deb
copy=build/deb/nines
if [ "${1:-}" = --name ]; then
    echo "build/$package"
    exit
fi

mkdir -p $copy
find $copy -mindepth 1 -maxdepth 1 ! -name build -exec rm -rf {} +
cp -R --preserve=mode,timestamps Makefile COPYING ./*.md cli configs docs models plots sim \
    configs/package/debian $copy

# The date of the last commit: a package of the same sources then has the same bytes.
seconds=${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct 2>/dev/null || date +%s)}
cat >$copy/debian/changelog <<EOF
nines ($version) unstable; urgency=medium

  * See CHANGELOG.md in this folder for the changes and the steps to upgrade.

 -- $(sed -n 's/^Maintainer: //p' $copy/debian/control)  $(date -Ru -d "@$seconds")
EOF

# The caller's flags are added to Debian's, and do not replace them.
for flags in CPPFLAGS CFLAGS LDFLAGS; do
    [ -z "${!flags:-}" ] || export "DEB_${flags}_APPEND=${!flags}"
done
unset CPPFLAGS CFLAGS LDFLAGS MAKEFLAGS MAKELEVEL PREFIX DESTDIR VARIANT
(cd $copy && dpkg-buildpackage --build=binary --no-sign --no-pre-clean --check-builddeps \
    --jobs="${JOBS:-auto}")
mv "build/deb/$package" build/
echo "build/$package; install it with: sudo apt install ./build/$package"
