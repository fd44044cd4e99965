# shellcheck shell=sh disable=SC2034,SC2154
# What ./run and ./test share: the packages they need, how these are installed, how a preset is built.
# Sourced with $root set to the top of the source tree. Everything said goes to stderr: stdout belongs to the program started.
# HIGHWATER_INSTALL=no: install nothing. HIGHWATER_WARNINGS=error: a compiler warning fails the build; =allow: ./test passes all the same.

# Debian's name ("a|b|c": the first of these that exists), then what it is, for systems with other names.
build_packages='
ninja-build                    Ninja
g++                            GCC 16, or only its C++ library if there is Clang
clang-22|clang-19|g++          Clang 22 or 19, which builds Highwater faster (optional)
mold                           mold, a faster linker (optional)
pkg-config                     pkg-config
ccache                         ccache (optional)
qt6-base-dev                   Qt 6.4 or newer: Core, Gui, Widgets, Test
qt6-svg-dev|libqt6svg6-dev     Qt 6 Svg
qt6-tools-dev                  Qt 6 Linguist tools (CMake files)
qt6-tools-dev-tools            Qt 6 Linguist tools
qt6-l10n-tools                 Qt 6 lrelease and lupdate
libgl1-mesa-dev                OpenGL headers, which Qt asks for
libboost1.81-dev|libboost-dev  Boost 1.81 or newer (headers, Asio)
libcli11-dev                   CLI11
libfmt-dev                     fmt 9 or newer
libfast-float-dev              fast_float
nlohmann-json3-dev             nlohmann-json 3.11 or newer
libicu-dev                     ICU (text encodings)
libisal-dev                    Intel ISA-L (CRC32C)
liblz4-dev                     LZ4
libzstd-dev                    Zstandard
libsnappy-dev                  Snappy
zlib1g-dev                     zlib
libre2-dev                     RE2
libyaml-cpp-dev                yaml-cpp
libarchive-dev                 libarchive
libssl-dev                     OpenSSL 3
ca-certificates                trusted certificates, for attach
libgif-dev                     giflib
fonts-dejavu-core              DejaVu fonts, or any other
'
test_packages='
libgtest-dev                   GoogleTest
libgmock-dev                   GoogleMock
libbenchmark-dev               Google Benchmark
librdkafka-dev                 librdkafka
kcat                           kcat
python3-confluent-kafka        librdkafka for Python
xvfb                           Xvfb
libxdamage1                    the X DAMAGE library
xauth                          xauth
openbox                        a window manager, for the end-to-end test
xdotool                        xdotool, which clicks in it
python3-pyatspi                AT-SPI for Python, which reads the window
at-spi2-core                   the AT-SPI bus
dbus-daemon                    dbus-run-session
fonts-noto-core                Noto Sans
fonts-noto-cjk                 Noto Sans CJK
python3                        Python 3.14 or newer
patch                          patch
zsh                            zsh, whose completion is tested
fish                           fish, whose completion is tested
'

proof_packages='
spin                           SPIN
tshark                         tshark
'

packing_packages='
clang-22                       Clang 22
dpkg-dev                       dpkg-shlibdeps
file                           file
fonts-wqy-microhei             a Chinese font for the portable folder
qt6-translations-l10n          the translations of Qt, for the portable folder
fcitx5-frontend-qt6            the input method plugin of Fcitx, for the portable folder
lintian                        lintian
mmdebstrap                     mmdebstrap
appstream                      appstreamcli
desktop-file-utils             desktop-file-validate
imagemagick                    ImageMagick
'

windows_packages='
g++-mingw-w64-x86-64-posix     MinGW
lld-22                         the linker of LLVM
llvm-22                        its archiver
dpkg-dev                       dpkg-source, which unpacks the libraries
libwine-dev                    the headers of Wine, of which Qt needs two
make                           Make, which builds OpenSSL
qt6-translations-l10n          the translations of Qt
'

sanitizer_packages='
libclang-rt-22-dev|libclang-rt-19-dev|g++  the runtime of the sanitizers
llvm-22|llvm-19|g++            llvm-symbolizer, which names the functions in their reports
'

fuzz_packages='
clang-22                       Clang 22
libclang-rt-22-dev             the runtime of its fuzzer, sanitizers and coverage
'

lint_packages='
clang-format-16|clang-format   clang-format 16
clang-tidy-22|clang-tidy       clang-tidy 22
shellcheck                     ShellCheck
eslint                         ESLint 6 to 8
checkstyle                     Checkstyle
python3-venv                   the venv module of Python, for ruff and mypy
'

# Without this ccache gives up on every file that uses a precompiled header.
export CCACHE_SLOPPINESS="${CCACHE_SLOPPINESS-pch_defines,time_macros}"

# Ninja's default of two more jobs than cores only makes the compilers compete for memory and caches.
export CMAKE_BUILD_PARALLEL_LEVEL="${CMAKE_BUILD_PARALLEL_LEVEL:-$(nproc 2>/dev/null || getconf _NPROCESSORS_ONLN)}"

say() { printf '%s\n' "$*" >&2; }

fail() {
  say "$@"
  exit 1
}

# The specifications ("a" or "a|b") of a list, one a line.
specs_of() { printf '%s\n' "$1" | awk 'NF { print $1 }'; }

# Those of the specifications given whose package is not installed. A later name counts only where apt does not know an
# earlier one: Debian 12 has a libboost-dev too, and it is too old.
missing_of() {
  # shellcheck disable=SC2046,SC2086  # names hold no blanks
  installed=" $(dpkg-query -W -f '${Package} ${db:Status-Status}\n' $(printf '%s ' $1 | tr '|' ' ') 2>/dev/null |
    awk '$2 == "installed" { printf "%s ", $1 }')"
  for spec in $1; do
    for name in $(printf '%s' "$spec" | tr '|' ' '); do
      case $installed in *" $name "*) continue 2 ;; esac
      ! is_known "$name" || break
    done
    printf '%s\n' "$spec"
  done
}

# The names in the specifications that apt could install, as far as its lists say now. One call asks for all of them, because in a
# container each call takes a second.
known_of() {
  # shellcheck disable=SC2046,SC2086  # names hold no blanks
  LC_ALL=C apt-cache policy $(printf '%s ' $1 | tr '|' ' ') 2>/dev/null |
    awk '/^[^ ]+:$/ { name = substr($1, 1, length($1) - 1) } $1 == "Candidate:" && $2 != "(none)" { printf "%s ", name }'
}

is_known() { case " $known " in *" $1 "*) ;; *) return 1 ;; esac }

# One name for each specification: the first that apt knows.
names_of() {
  names=
  for spec in $1; do
    chosen=${spec%%|*}
    for name in $(printf '%s' "$spec" | tr '|' ' '); do
      [ "$name" = "$spec" ] || is_known "$name" || continue
      chosen=$name
      break
    done
    names="$names${names:+ }$chosen"
  done
  printf '%s' "$names"
}

print_packages() {
  printf '%s\n' "$1" | awk 'NF { name = $1; sub(/\|.*/, "", name); $1 = ""; printf "  %-22s%s\n", name, $0 }' >&2
}

# The version of apt tells the age of its packages: Debian 12 has 2.6 and Qt 6.4, and Ubuntu 22.04 has 2.4 and Qt 6.2.
apt_can_supply() {
  command -v apt-get >/dev/null 2>&1 && command -v dpkg-query >/dev/null 2>&1 || return 1
  case $(apt-get --version) in 'apt '[01].* | 'apt 2.'[0-5].*) return 1 ;; esac
}

# Debian's own CMake is too old, so apt cannot supply it.
cmake_is_recent() { cmake --version 2>/dev/null | awk -F'[ .]' 'NR == 1 { recent = $3 * 100 + $4 >= 404 } END { exit !recent }'; }

# Many users always have conda's base environment active. resources/cmake/toolchain.cmake makes the same test.
in_environment() { [ -n "${CONDA_PREFIX-}" ] && [ -d "$CONDA_PREFIX/include/fast_float" ]; }

conda_program() { command -v micromamba || command -v mamba || command -v conda; }

# use_environment: activates build/environment, which is first created from environment.yml if that file has changed.
use_environment() {
  environment=$root/build/environment
  if ! cmp -s "$root/environment.yml" "$environment/installed.yml"; then
    conda=$(conda_program) || return 1
    [ "${HIGHWATER_INSTALL-}" != no ] || return 1
    say "Installing the tools and libraries of environment.yml into build/environment with ${conda##*/}. They take about 3 GB."
    rm -rf "$environment"
    CONDA_ALWAYS_YES=true MAMBA_ALWAYS_YES=true "$conda" env create --quiet --prefix "$environment" \
      --file "$root/environment.yml" >&2 || fail "${conda##*/} could not create the environment; see its message above."
    cp "$root/environment.yml" "$environment/installed.yml"
  fi
  export CONDA_PREFIX="$environment" PATH="$environment/bin:$PATH"
}

# need_packages LIST [quiet]: installs what is missing of the list. Without apt or conda it names the packages and goes on: the
# build may still work. `quiet` leaves the names out, for a tree that has been built here before.
need_packages() {
  in_environment && return 0
  if ! cmake_is_recent || ! apt_can_supply; then
    [ "$(uname -s)" = Linux ] && use_environment && return 0
    cmake_is_recent || fail 'Highwater needs CMake 4.4 or newer. Install it. On Linux, you can install micromamba, mamba or conda' \
      'instead, and run this again: it then installs everything without root.'
    if [ "${2-}" != quiet ]; then
      say "This system has no apt, or its packages are too old. On Linux, install micromamba, mamba or conda and run this again:" \
        "it then installs everything without root. Otherwise install these (Debian's names first):"
      print_packages "$1"
    fi
    check_tools
    return 0
  fi
  # Where every first choice is installed, apt need not be asked.
  known=$(specs_of "$1" | tr '|\n' '  ')
  wanted=$(missing_of "$(specs_of "$1")")
  [ -n "$wanted" ] || return 0
  known=$(known_of "$wanted")
  missing=$(missing_of "$wanted")
  [ -n "$missing" ] || return 0
  if [ "${HIGHWATER_INSTALL-}" = no ]; then
    say "These Debian packages are missing and not installed, since HIGHWATER_INSTALL is no: $(names_of "$missing")"
    check_tools
    return 0
  fi
  stale=
  for spec in $missing; do
    is_known "${spec%%|*}" || stale=yes
  done

  if [ "$(id -u)" = 0 ]; then
    sudo='' how='with apt-get'
  elif command -v sudo >/dev/null 2>&1 &&
    sudo -p 'Missing Debian packages will be installed. Password of %p: ' apt-get --version >/dev/null; then
    sudo=sudo how='with apt-get, through sudo'
  else
    use_environment && return 0
    fail "Debian packages are missing, and you are not root and cannot use sudo. Install micromamba, mamba or conda and run this" \
      "again, or have root run \`apt-get install --no-install-recommends $(names_of "$missing")\`."
  fi
  say "These Debian packages are missing and will be installed $how:"
  say "  $(names_of "$missing")"

  if [ -n "$stale" ]; then
    say 'The package lists here do not know all of them; fetching the lists first (apt-get update).'
    apt_get update || fail 'apt-get update failed; see its message above.'
    # Without lists, an installed second choice passed for the only one there is.
    known=$(known_of "$wanted")
    missing=$(missing_of "$wanted")
    say "With these lists, the missing packages are: $(names_of "$missing")"
  fi
  install_names "$(names_of "$missing")" && return 0
  if [ -z "$stale" ]; then
    say 'Trying once more with fresh package lists (apt-get update).'
    apt_get update && known=$(known_of "$wanted") && install_names "$(names_of "$missing")" && return 0
  fi
  fail "apt-get could not install what is missing; see its message above."
}

# apt's own words go to stderr. $sudo is empty for root. Steps of CI install at the same time, and `apt-get update` waits for no lock.
apt_get() { flock --close /etc/apt $sudo env DEBIAN_FRONTEND=noninteractive apt-get -q -o DPkg::Lock::Timeout=300 -o Dpkg::Use-Pty=0 "$@" >&2; }

install_names() {
  yes=--yes
  # shellcheck disable=SC2086
  removed=$(LC_ALL=C apt-get --simulate install --no-install-recommends $1 2>/dev/null |
    awk '$1 == "Remv" { printf "%s ", $2 }')
  if [ -n "$removed" ]; then
    say "They cannot be installed beside these, which apt will remove: $removed"
    # With a person there, apt asks before it removes anything.
    [ ! -t 0 ] || yes=
  fi
  # shellcheck disable=SC2086
  apt_get install $yes --no-install-recommends $1
}

# Ends with a sentence when a tool is missing without which no build can work.
check_tools() {
  for tool in ninja "${CXX:-c++}"; do
    command -v "${tool%% *}" >/dev/null 2>&1 || fail "There is no ${tool%% *} here, so Highwater cannot be built."
  done
}

# The folder of a preset. ./run and ./test share one, so the tests run the program that users run, and it is compiled only once.
build_folder() {
  if [ "$1" = test ]; then echo build/release; else echo "build/$1"; fi
}

# build PRESET [TARGET...]: configures when needed and builds into its folder. Quiet unless it fails: a progress line on a
# terminal, a line every 30 s elsewhere, nothing when all is up to date. The whole output is kept in build.log there.
build() {
  preset=$1
  shift
  folder=$(build_folder "$preset")
  dir=$root/$folder
  log=$dir/build.log
  mkdir -p "$dir" || fail "Cannot write to $folder."
  : >"$log" || fail "Cannot write to $folder."
  [ -f "$dir/build.ninja" ] || say "Building Highwater ($folder). The first build takes several minutes, and its first steps take longest."
  configure || return 1
  [ $# -gt 0 ] || set -- all
  compile "$@" && return 0
  # An upgraded package gives its headers the date of its release, so Ninja keeps a precompiled header that Clang then refuses.
  if grep -q 'has been modified since the precompiled header' "$log"; then
    say 'Headers of the system have changed. Compiling again with the new ones.'
    find "$dir" -name 'cmake_pch.*.pch' -delete
    : >"$log"
    compile "$@" && return 0
  fi
  # From the first failed command on; what ninja says before it is only progress.
  awk '/^FAILED:|CMake Error|^ninja: error/ { on = 1 } on { print; if (++n == 80) { print "..."; exit } }' "$log" >&2
  say "The build failed; all of its output is in $folder/build.log."
  return 1
}

compile() {
  rm -f "$dir/.status"
  report_periodically &
  reporter=$!
  {
    # With huge pages for its heap, a compiler spends less time on page faults.
    GLIBC_TUNABLES=${GLIBC_TUNABLES:-glibc.malloc.hugetlb=1} cmake --build "$dir" --target "$@" 2>&1
    echo $? >"$dir/.status"
  } | show_progress
  kill "$reporter" 2>/dev/null
  [ "$(cat "$dir/.status")" = 0 ]
}

# Whether CMake's cache is of this place and this conda environment, and its tools are still there.
cache_fits() {
  grep -qxF "CMAKE_HOME_DIRECTORY:INTERNAL=$root" "$dir/CMakeCache.txt" || return 1
  environment=
  ! in_environment || environment=$CONDA_PREFIX
  [ "$(sed -n 's/^HW_ENVIRONMENT:PATH=//p' "$dir/CMakeCache.txt")" = "$environment" ] || return 1
  for variable in CMAKE_MAKE_PROGRAM CMAKE_CXX_COMPILER; do
    [ -x "$(sed -n "s/^$variable:[A-Z]*=//p" "$dir/CMakeCache.txt")" ] || return 1
  done
}

# Whether the folder is configured for $preset. The configuration with tests serves ./run as well.
is_configured() {
  [ -f "$dir/build.ninja" ] || return 1
  case $preset:$(cat "$dir/.configured" 2>/dev/null) in
    "$preset:$preset ${HIGHWATER_WARNINGS-}" | release:test\ *) ;;
    *) return 1 ;;
  esac
}

configure() {
  fresh=
  # A preset that has changed may want another compiler, which CMake chooses only for an empty cache.
  if [ -f "$dir/CMakeCache.txt" ] && { ! cache_fits || [ -n "$(find "$root/CMakePresets.json" -newer "$dir/.configured" 2>&1)" ]; }; then
    fresh=--fresh
  elif is_configured; then
    return 0
  fi
  werror=OFF
  [ "${HIGHWATER_WARNINGS-}" != error ] || werror=ON
  # The mark is made before: a preset changed meanwhile is seen at the next start.
  printf '%s\n' "$preset ${HIGHWATER_WARNINGS-}" >"$dir/.configuring"
  # shellcheck disable=SC2086
  if (cd "$root" && cmake --preset "$preset" -DCMAKE_COMPILE_WARNING_AS_ERROR=$werror $fresh) >"$log" 2>&1; then
    mv "$dir/.configuring" "$dir/.configured"
    return 0
  fi
  awk '/CMake Error/ { on = 1 } on { print; if (++n == 40) exit }' "$log" >&2
  say "CMake could not set up the build; all of its output is in $folder/build.log."
  return 1
}

# Prints the progress every 30 s when stderr is not a terminal. It keeps its own time, because one step can take longer than that.
report_periodically() {
  [ ! -t 2 ] || return 0
  began=$(date +%s)
  due=$((began + 30))
  while sleep 1 >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do
    [ "$(date +%s)" -ge $due ] || continue
    steps=$(sed -n 's|^\[\([0-9]*\)/\([0-9]*\)\] [BLG].*|\1 of \2|p' "$log" | tail -n 1)
    say "Building Highwater ($folder): ${steps:-0} steps done after $((due - began)) s"
    due=$((due + 30))
  done
}

# Reads ninja's output, keeps it in the log, and shows how far it is.
show_progress() {
  began=$(date +%s)
  shown=
  while IFS= read -r line; do
    printf '%s\n' "$line" >>"$log"
    # Only "[12/80] Building ...": the checks that ninja makes first are not worth a word.
    case $line in
      '['[1-9]*/*'] '[BLG]*) ;;
      *) continue ;;
    esac
    if [ -t 2 ]; then
      counts=${line%%]*}
      counts=${counts#?}
      # The steps differ too much in size for an estimate of the remaining time.
      printf '\rBuilding Highwater (%s): %s   ' "$folder" "$counts" >&2
    fi
    shown=yes
  done
  [ -n "$shown" ] || return 0
  [ ! -t 2 ] || printf '\r\033[K' >&2
  say "Build of $folder took $(($(date +%s) - began)) s."
}
