#!/bin/sh
# Runs the README's two commands on the committed sources, in a root that has only apt, CMake and Python:
#   readme_in_clean_root.sh RELEASE FOLDER
# It needs root and micromamba. The folder is kept if a command fails.
set -eu
sources=$(CDPATH='' cd -- "$(dirname -- "$0")/../.." && pwd -P)
clean=$2
rm -rf --one-file-system "$clean"
mkdir -p "$clean"
mmdebstrap --variant=apt "$1" "$clean" || exit 77
# Only these programs are put on the PATH, so that the compiler and the libraries are Debian's.
micromamba create --quiet --yes --channel conda-forge --prefix "$clean/opt/tools" --relocate-prefix /opt/tools \
  'cmake>=4.4' "python=$(cat "$sources/.python-version")" || exit 77
ln -s /opt/tools/bin/cmake /opt/tools/bin/ctest /opt/tools/bin/python3 "$clean/usr/local/bin"
cp /etc/hosts /etc/resolv.conf "$clean/etc"
git -C "$sources" archive --prefix=highwater/ HEAD | tar -C "$clean" -x
# The mounts end with their namespace.
# shellcheck disable=SC2016
unshare --pid --kill-child --mount-proc="$clean/proc" sh -ec 'mount --rbind /dev "$1/dev"; exec chroot "$@"' sh "$clean" \
  env -i PATH=/usr/local/bin:/usr/bin:/usr/sbin HOME=/var/tmp LANG=C.UTF-8 ${http_proxy:+"http_proxy=$http_proxy"} \
  sh -ec 'cd /highwater; ./run shot --out build/window.png; test -s build/window.png; ./test all'
rm -rf --one-file-system "$clean"
