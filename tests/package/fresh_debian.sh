#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# fresh_debian.sh PACKAGE: both ways to install nines, tried in a minimal Debian 12 that
# debootstrap makes in a temporary folder. Needs root, and the Debian mirror that apt
# uses (or MIRROR).
#
#   1. lintian finds no error and no warning in the package.
#   2. The package installs with its dependencies alone, and is removed without a rest.
#   3. `make install` works in a clone of the last commit, which is then deleted.
#
# After 2 and 3, a user without root runs the main job. Both answers must be equal.
set -euo pipefail
package=$(realpath "${1:?name the package}")
cd "$(dirname "$0")/../.."

# Mounts and processes end with their namespaces, however this script ends.
if [ $$ != 1 ]; then
    exec unshare --mount --pid --fork --kill-child --mount-proc \
        tests/package/fresh_debian.sh "$package"
fi

# shellcheck disable=SC2016 # apt expands the format
mirror=${MIRROR:-$(apt-get indextargets --format '$(REPO_URI)' \
    'Origin: Debian' 'Codename: bookworm' | sort -u | sed -n 1p)}
: "${mirror:?apt knows no mirror of Debian 12; set MIRROR}"
root=$(mktemp -d)
trap 'umount -q "$root/proc" || true; rm -rf --one-file-system "$root"' EXIT
trap 'exit 130' INT TERM
chmod 755 "$root"

# quietly COMMAND...: prints the output only after a failure.
quietly() {
    "$@" >"$root/log" 2>&1 || { tail -n 40 "$root/log"; return 1; }
}

inside() {
    chroot "$root" env -i PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
        DEBIAN_FRONTEND=noninteractive "$@"
}

# main_job FOLDER: the comparison of `make demo` with an SLO, in a new folder of the user's home.
main_job() {
    inside runuser -u tester -- bash -euo pipefail -s "$1" <<'JOB'
cd ~tester
mkdir "$1"
cd "$1"
nines doctor --no-coverage | tee doctor.txt
if grep -qE 'warning|FAILED' doctor.txt; then exit 1; fi
samples=$(nines version | sed -n 's/^samples  *//p')
cp "$samples/designs/guide.yaml" .
nines compare -f guide.yaml --replicas 3,5,7 --slo 99.95 --fail-on never --reproducible \
    --export json=result.json --charts charts --report report.html >answer.txt
head -n 3 answer.txt
grep -q '<svg' report.html
ls charts/*.svg
JOB
}

echo "== lintian"
lintian --fail-on error,warning "$package"

echo "== a fresh Debian 12"
quietly debootstrap --variant=minbase bookworm "$root" "$mirror"
mount -t proc proc "$root/proc"
cp /etc/hosts "$root/etc/"
apt-config dump | sed -n -E '/^Acquire::(Check-|https?::Proxy)/Ip' \
    >"$root/etc/apt/apt.conf.d/99host"
# An installed Debian also has the security updates, and clang-22 is among them.
echo "deb ${mirror%/}-security bookworm-security main" >>"$root/etc/apt/sources.list"
inside useradd --create-home tester
quietly inside apt-get update

echo "== the package"
cp "$package" "$root/tmp/nines.deb"
quietly inside apt-get install -y --no-install-recommends /tmp/nines.deb
main_job package
quietly inside apt-get purge -y --autoremove nines
if find "$root/usr" -name '*nines*' | grep .; then
    echo "These files are left after the removal of the package."
    exit 1
fi

echo "== make install"
quietly inside apt-get install -y --no-install-recommends make
git clone -q "file://$PWD" "$root/tmp/clone"
quietly inside make -C /tmp/clone install
rm -rf "$root/tmp/clone"
main_job source

inside bash -c 'cd ~tester && diff {package,source}/result.json'
echo "Both installations work, and give the same answer."
