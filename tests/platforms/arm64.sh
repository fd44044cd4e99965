#!/bin/sh
# ./test arm64: cross-builds the command line program, and compares its results under qemu with those of this machine.
set -u
root=$(CDPATH='' cd -- "$(dirname -- "$0")/../.." && pwd -P) || exit 1
# shellcheck source=.ci/setup.sh
. "$root/.ci/setup.sh"
(need_packages 'qemu-user qemu') || exit 77
work=$root/build/arm64-libraries

# apt keeps these lists apart from the system's, and takes nothing for installed.
apt_of_arm64() {
  apt-get -qq -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o Dir::Cache="$work" -o Dir::State::Lists="$work/lists" \
    -o Dir::State::status="$work/status" -o APT::Sandbox::User="$(id -un)" "$@" >&2
}

if [ ! -d "$work/root" ]; then
  mkdir -p "$work/lists/partial" "$work/archives/partial" "$work/unpacked"
  : >"$work/status"
  apt_of_arm64 update && apt_of_arm64 install --download-only --no-install-recommends libstdc++-12-dev libboost1.81-dev \
    libcli11-dev libfmt-dev libfast-float-dev nlohmann-json3-dev libisal-dev liblz4-dev libzstd-dev libsnappy-dev zlib1g-dev \
    libicu-dev libre2-dev libyaml-cpp-dev libarchive-dev libssl-dev libgmock-dev || exit 77
  for package in "$work"/archives/*.deb; do dpkg-deb --extract "$package" "$work/unpacked" || exit 1; done
  # An absolute link would lead to this machine's library.
  find "$work/unpacked" -type l -lname '/*' -exec sh -c 'ln -sfnr "$0$(readlink "$1")" "$1"' "$work/unpacked" {} \;
  mv "$work/unpacked" "$work/root"
fi
build arm64 highwater-cli print_session || exit 1
exec python3 -B "$root/tests/platforms/same_results.py" "$root/build/release" "$dir" -- qemu-aarch64 -L "$work/root"
