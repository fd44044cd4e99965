#!/bin/sh
# Cross-builds Highwater's libraries for Windows from Debian 13's source packages: libraries.sh FOLDER [PACKAGE ...]
# They are installed in FOLDER/prefix, with their licences. A later run builds only those that are missing there.
# Qt is built as DLLs, which its licence lets users replace. The other libraries are static.
set -eu
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd -P)
mkdir -p "$1"
work=$(CDPATH='' cd -- "$1" && pwd -P)
prefix=$work/prefix
jobs=${CMAKE_BUILD_PARALLEL_LEVEL:-$(nproc)}
mkdir -p "$work/apt/lists/partial" "$work/apt/archives/partial" "$work/sources" "$prefix/licences" "$prefix/include" "$prefix/lib"

# apt keeps these lists apart from the system's, so it needs no root.
apt_of_debian13() {
  apt-get -qq -o Dir::Etc::SourceList="$work/apt/sources.list" -o Dir::Etc::SourceParts=/dev/null -o Dir::Cache="$work/apt" \
    -o Dir::State::Lists="$work/apt/lists" -o Dir::State::status=/dev/null -o APT::Sandbox::User="$(id -un)" "$@"
}

# The sources have Debian's patches, which include its security fixes.
unpack() {
  [ ! -d "$work/sources/$1" ] || return 0
  echo 'deb-src [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://deb.debian.org/debian trixie main' \
    >"$work/apt/sources.list"
  rm -rf "$work/download/$1" && mkdir -p "$work/download/$1"
  [ -n "${has_lists-}" ] || apt_of_debian13 update || exit 77
  has_lists=yes
  (cd "$work/download/$1" && apt_of_debian13 source "$1") || exit 77
  mv "$work/download/$1"/*/ "$work/sources/$1"
}

with_cmake() {
  folder=$1
  shift
  # libarchive and yaml-cpp name a version of CMake that CMake 4 no longer imitates.
  cmake -S "$folder" -B "$build" -G Ninja --toolchain "$here/toolchain.cmake" -DCMAKE_STAGING_PREFIX="$prefix" \
    -DCMAKE_POLICY_VERSION_MINIMUM=3.5 \
    -DCMAKE_INSTALL_PREFIX="$prefix" -DCMAKE_BUILD_TYPE=Release -DCMAKE_CXX_FLAGS_RELEASE='-O1 -DNDEBUG' -DCMAKE_CXX_STANDARD=17 \
    -DCMAKE_C_FLAGS_RELEASE='-O2 -DNDEBUG' -DBUILD_SHARED_LIBS=OFF -DBUILD_TESTING=OFF "$@"
  cmake --build "$build" -j "$jobs" --target install
}

# from_files NAME HEADER SOURCE...: for a library whose own build cannot cross-compile.
from_files() {
  name=$1
  cp "$2" "$prefix/include"
  shift 2
  x86_64-w64-mingw32-gcc-posix -O2 -I. -c "$@"
  x86_64-w64-mingw32-ar rcs "$prefix/lib/lib$name.a" ./*.o
}

qt_with_cmake() {
  # Qt compiles with the stack protector, and this GCC links its library only if it is told so again.
  for kind in EXE MODULE SHARED; do set -- "$@" "-DCMAKE_${kind}_LINKER_FLAGS=-fstack-protector"; done
  with_cmake . -DBUILD_SHARED_LIBS=ON -DQT_HOST_PATH="$work/qt-tools" -DQT_UNITY_BUILD=ON -DFEATURE_optimize_full=OFF \
    -DQT_USE_DEFAULT_CMAKE_OPTIMIZATION_FLAGS=ON -DQT_GENERATE_SBOM=OFF "$@"
}

recipe() {
  case $1 in
    qt6-base)
      set -- -DINPUT_opengl=no -DQT_UNITY_BUILD=ON -DQT_GENERATE_SBOM=OFF
      for unused in concurrent dbus icu glib network printsupport sql vulkan xml zstd; do set -- "$@" "-DFEATURE_$unused=OFF"; done
      # moc and rcc run on this machine, and must have the version of the libraries.
      cmake -S . -B "$work/qt-tools" -G Ninja -DCMAKE_INSTALL_PREFIX="$work/qt-tools" -DCMAKE_BUILD_TYPE=Release \
        -DCMAKE_CXX_FLAGS_RELEASE=-O0 -DQT_USE_DEFAULT_CMAKE_OPTIMIZATION_FLAGS=ON -DFEATURE_xcb=OFF "$@"
      cmake --build "$work/qt-tools" -j "$jobs" --target host_tools
      # MinGW's GCC 12 crashes on -fstack-clash-protection.
      for unused in direct2d1_1 freetype jpeg stack_clash_protection system_zlib; do set -- "$@" "-DFEATURE_$unused=OFF"; done
      # Qt's accessibility needs newer headers of UI Automation than Debian 12's MinGW has.
      unpack mingw-w64
      mkdir -p "$work/newer-headers"
      cp "$work"/sources/mingw-w64/mingw-w64-headers/include/uiautomation*.h "$work/newer-headers"
      # Debian removes the tablet API's headers from Qt, and Wine has free ones.
      cp /usr/include/wine/wine/windows/pktdef.h "$work/newer-headers"
      { printf '#define API WINAPI\n#define DECL_WINELIB_TYPE_AW(type) typedef type##W type;\n' &&
        cat /usr/include/wine/wine/windows/wintab.h; } >"$work/newer-headers/wintab.h"
      (export CPLUS_INCLUDE_PATH="$work/newer-headers" && qt_with_cmake "$@")
      ;;
    qt6-svg) qt_with_cmake ;;
    zlib) from_files z zlib.h adler32.c compress.c crc32.c deflate.c gz*.c inf*.c trees.c uncompr.c zutil.c
      cp zconf.h "$prefix/include" ;;
    bzip2) from_files bz2 bzlib.h blocksort.c bzlib.c compress.c crctable.c decompress.c huffman.c randtable.c ;;
    giflib) from_files gif gif_lib.h dgif_lib.c egif_lib.c gif_err.c gif_hash.c gifalloc.c openbsd-reallocarray.c ;;
    libisal) from_files isal include/crc.h -Iinclude crc/crc_base.c crc/crc64_base.c crc/crc_base_aliases.c
      mkdir -p "$prefix/include/isa-l" && mv "$prefix/include/crc.h" "$prefix/include/isa-l" ;;
    xxhash) cp xxhash.h "$prefix/include" ;;
    lz4) from_files lz4 lib/lz4frame.h -DXXH_INLINE_ALL -I"$prefix/include" lib/lz4.c lib/lz4hc.c lib/lz4frame.c
      cp lib/lz4.h lib/lz4hc.h "$prefix/include" ;;
    libzstd) with_cmake build/cmake -DZSTD_BUILD_SHARED=OFF -DZSTD_BUILD_PROGRAMS=OFF -DZSTD_LEGACY_SUPPORT=OFF ;;
    snappy)
      # Debian's patch always adds the static library.
      with_cmake . -DSNAPPY_BUILD_TESTS=OFF -DSNAPPY_BUILD_BENCHMARKS=OFF -DBUILD_SHARED_LIBS=ON
      rm "$prefix/lib/libsnappy.dll.a"
      ;;
    xz-utils) with_cmake . -DXZ_NLS=OFF -DXZ_DOC=OFF -DXZ_TOOL_XZ=OFF \
      -DXZ_TOOL_XZDEC=OFF -DXZ_TOOL_LZMADEC=OFF -DXZ_TOOL_LZMAINFO=OFF ;;
    libarchive)
      set --
      for unused in TEST TAR CPIO CAT UNZIP OPENSSL CNG ICONV WERROR; do set -- "$@" "-DENABLE_$unused=OFF"; done
      with_cmake . "$@" -DCMAKE_C_FLAGS=-DLZMA_API_STATIC
      ;;
    fmtlib) with_cmake . -DFMT_TEST=OFF -DFMT_DOC=OFF ;;
    yaml-cpp) with_cmake . -DYAML_CPP_BUILD_TOOLS=OFF -DYAML_CPP_BUILD_TESTS=OFF -DCMAKE_UNITY_BUILD=ON ;;
    abseil)
      with_cmake . -DABSL_PROPAGATE_CXX_STD=ON
      # Debian's patch asks for libatomic with options that only ELF linkers know. This processor does not need it.
      sed -i 's/;*-Wl,--push-state[^"]*--pop-state//' "$prefix/lib/cmake/absl/abslTargets.cmake"
      ;;
    re2) with_cmake . ;;
    icu)
      # ICU's own build needs a native build first, for its data. The converters that Highwater uses are algorithms without data.
      cd source
      set -- -DU_STATIC_IMPLEMENTATION -DU_COMMON_IMPLEMENTATION
      for unused in BREAK_ITERATION COLLATION FILE_IO IDNA LEGACY_CONVERSION SERVICE; do set -- "$@" "-DUCONFIG_NO_$unused=1"; done
      printf '%s\n' common/*.cpp stubdata/stubdata.cpp |
        xargs -P "$jobs" -n 10 x86_64-w64-mingw32-g++-posix -std=c++17 -O2 -Icommon "$@" -c
      x86_64-w64-mingw32-ar rcs "$prefix/lib/libicuuc.a" ./*.o
      cp -R common/unicode "$prefix/include"
      cd ..
      ;;
    googletest)
      cp "$here/../../../tests/platforms/regex.h" "$prefix/include"
      with_cmake . -DCMAKE_CXX_FLAGS=-DGTEST_HAS_POSIX_RE=1 -DCMAKE_CXX_STANDARD_INCLUDE_DIRECTORIES="$prefix/include"
      ;;
    openssl)
      ./Configure mingw64 --cross-compile-prefix=x86_64-w64-mingw32- --prefix="$prefix" --libdir=lib \
        --openssldir='C:/Program Files/SSL' -O1 no-apps no-docs no-engine no-module no-quic no-shared no-tests
      make -j "$jobs" install_dev
      ;;
  esac
}

# These libraries are only headers, so this machine's serve. MinGW must not see the headers of glibc beside them.
mkdir -p "$prefix/share/cmake"
for headers in boost CLI fast_float nlohmann; do ln -sfn "/usr/include/$headers" "$prefix/include/$headers"; done
cp -R /usr/share/cmake/CLI11 /usr/share/cmake/nlohmann_json "$prefix/share/cmake"

# This release of libstdc++ reads the name of a std::filesystem::path as Latin-1, but writes it as UTF-8 (GCC bug 98723).
mkdir -p "$prefix/include/bits"
sed 's/struct _UCvt : std::codecvt<wchar_t, char, std::mbstate_t>/struct _UCvt : std::codecvt_utf8_utf16<wchar_t>/' \
  /usr/lib/gcc/x86_64-w64-mingw32/12-posix/include/c++/bits/fs_path.h >"$work/fs_path.h"
cmake -E copy_if_different "$work/fs_path.h" "$prefix/include/bits"

# Qt has a zlib of its own, so it comes before ours.
shift
[ $# -gt 0 ] || set -- qt6-base qt6-svg zlib bzip2 giflib libisal xxhash lz4 libzstd snappy xz-utils libarchive fmtlib yaml-cpp \
  abseil re2 icu openssl googletest
for package in "$@"; do
  [ ! -f "$prefix/licences/$package.txt" ] || continue
  echo "Building $package for Windows. Its log is $package.log." >&2
  build=$work/objects/$package
  unpack "$package" >"$work/$package.log"
  cd "$work/sources/$package"
  trap 'tail -n 30 "$work/$package.log" >&3' EXIT
  exec 3>&2
  recipe "$package" >>"$work/$package.log" 2>&1
  trap - EXIT
  { head -n 1 debian/changelog && cat debian/copyright; } >"$prefix/licences/$package.txt"
  rm -rf "$build"
done
