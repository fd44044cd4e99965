#!/bin/sh
# Cross-builds build/windows/highwater-VERSION-windows-x86_64.zip on Debian 12, installing what that needs.
set -u
root=$(CDPATH='' cd -- "$(dirname -- "$0")/../../.." && pwd -P) || exit 1
# shellcheck source=.ci/setup.sh
. "$root/.ci/setup.sh"
need_packages "$build_packages$windows_packages"
"$root/resources/packaging/windows/libraries.sh" "$root/build/windows-libraries" || exit
build windows highwater highwater-cli || exit 1
set -e

prefix=$root/build/windows-libraries/prefix
name=highwater-$(sed -n 's/^CMAKE_PROJECT_VERSION:STATIC=//p' "$dir/CMakeCache.txt")-windows-x86_64
cd "$dir"
rm -rf "$name" "$name.zip"
mkdir -p "$name/licences" "$name/translations"
cp highwater.exe highwater-cli.exe "$root/resources/packaging/windows/README.txt" "$name"
for module in Core Gui Widgets Svg; do cp "$prefix/bin/Qt6$module.dll" "$name"; done
for runtime in libstdc++-6 libgcc_s_seh-1 libssp-0 libwinpthread-1; do
  cp "$(x86_64-w64-mingw32-g++-posix -print-file-name=$runtime.dll)" "$name"
done
mkdir -p "$name/plugins/platforms"
cp "$prefix/plugins/platforms/qwindows.dll" "$name/plugins/platforms"
find "$name" \( -name '*.exe' -o -name '*.dll' \) -exec x86_64-w64-mingw32-strip {} +
cp /usr/share/qt6/translations/qtbase_zh_TW.qm /usr/share/qt6/translations/qtbase_zh_CN.qm "$name/translations"
printf '[Paths]\r\nPrefix=.\r\n' >"$name/qt.conf"

cp "$prefix"/licences/*.txt "$name/licences"
# Only the tests use GoogleTest.
rm "$name/licences/googletest.txt"
for package in gcc-mingw-w64-base mingw-w64-common libboost1.81-dev libcli11-dev libfast-float-dev nlohmann-json3-dev \
  qt6-translations-l10n; do
  cp "/usr/share/doc/$package/copyright" "$name/licences/$package.txt"
done
cp -RL /usr/share/common-licenses "$name/licences"
cp "$root/resources/packaging/copyright" "$name/licences/highwater.txt"
cmake -E tar cf "$name.zip" --format=zip "$name"
say "Built build/windows/$name.zip"
