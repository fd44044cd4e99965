#!/bin/sh
# ./test windows: builds the zip, and tests it and the core under Wine, in a fresh prefix.
set -u
root=$(CDPATH='' cd -- "$(dirname -- "$0")/../.." && pwd -P) || exit 1
# shellcheck source=.ci/setup.sh
. "$root/.ci/setup.sh"
# Wine keeps the display that it had when its first program started.
[ "${1-}" = --has-display ] || exec xvfb-run --auto-servernum --server-args='-noreset -screen 0 1366x768x24' "$0" --has-display
(need_packages 'wine Wine
wine64 its 64-bit loader') || exit 77
"$root/resources/packaging/windows/build.sh" || exit
build windows print_session test_unit test_sim test_protocol || exit 1

zip=$(ls "$dir"/highwater-*-windows-x86_64.zip) || exit 1
export WINEPREFIX="$dir/wine" WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml=' LC_ALL=C.UTF-8
rm -rf "$WINEPREFIX"
mkdir "$WINEPREFIX"
wineserver --persistent
trap 'wineserver --kill' EXIT
wineboot --init >/dev/null 2>&1 || fail 'Wine could not create its prefix.'

failed=0
python3 -B "$root/tests/platforms/windows_test.py" "$zip" || failed=$((failed + 1))
# The test programs find their DLLs in the unpacked folder.
export WINEPATH="Z:${zip%.zip}"
python3 -B "$root/tests/platforms/same_results.py" "$root/build/release" "$dir" -- wine || failed=$((failed + 1))
for program in test_protocol test_unit test_sim; do
  wine "$dir/$program.exe" --gtest_brief=1 </dev/null || failed=$((failed + 1))
done
echo "$((5 - failed)) passed, $failed failed"
[ $failed -eq 0 ]
