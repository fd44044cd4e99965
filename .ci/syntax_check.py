"""Compiles every unit for macOS on arm64 with -fsyntax-only: syntax_check.py ZIG_LIBRARY_FOLDER

The C headers of macOS come from Zig, and the other headers from Debian. Nothing can be linked.
"""

import concurrent.futures
import json
import os
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

from tidy import cmake

ROOT = Path(__file__).resolve().parents[1]
# The compiler must not see glibc's headers, which are in the same folders as these.
LIBRARY_HEADERS = (
    "boost",
    "fast_float",
    "fmt",
    "nlohmann",
    "re2",
    "unicode",
    "yaml-cpp",
    "openssl",
    "CLI",
    "isa-l*",
    "lz4*",
    "zstd*",
    "snappy*",
    "zlib.h",
    "zconf.h",
    "archive*",
    "gif_lib.h",
    "absl",
    "benchmark",
    "gmock",
    "gtest",
    "librdkafka",
)


def is_precompiled_header(entry: dict[str, str]) -> bool:
    return "cmake_pch" in Path(entry["file"]).name


def is_resource(entry: dict[str, str]) -> bool:
    """These units are generated, and hold only data."""
    return Path(entry["file"]).name.startswith(("qrc_", "embedded_"))


def for_macos(entries: list[dict[str, str]], build: Path, zig: Path) -> list[dict[str, str]]:
    folder = build / "libraries"
    shutil.rmtree(folder, ignore_errors=True)
    for number, system in enumerate((Path("/usr/include"), *Path("/usr/include").glob("*-linux-gnu"))):
        (folder / str(number)).mkdir(parents=True)
        for path in (path for pattern in LIBRARY_HEADERS for path in system.glob(pattern)):
            (folder / str(number) / path.name).symlink_to(path)
    headers = (Path("/usr/lib/llvm-19/include/c++/v1"), *sorted(folder.iterdir()))
    compiler = ["clang++-19", "--target=arm64-apple-macos14", "-nostdlibinc", *(f"-isystem{each}" for each in headers)]
    # Zig has no frameworks, and Highwater uses no OpenGL.
    compiler += [f"-idirafter{zig / 'libc/include/any-macos-any'}", "-DQT_NO_OPENGL"]

    def converted(command: str) -> str:
        words = shlex.split(command)
        first = next(number for number, word in enumerate(words) if word.startswith("-"))
        return shlex.join([*compiler, *(word for word in words[first:] if word != "-stdlib=libc++")])

    return [entry | {"command": converted(entry["command"])} for entry in entries]


def check(entry: dict[str, str]) -> str:
    """Returns the compiler's output if it failed. A precompiled header is really built, because other units read it."""
    command = shlex.split(entry["command"]) + ([] if is_precompiled_header(entry) else ["-fsyntax-only"])
    done = subprocess.run(command, cwd=entry["directory"], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    return "" if done.returncode == 0 else f"FAILED {entry['file']}\n{done.stdout}"


def check_all(*groups: list[dict[str, str]]) -> int:
    """Finishes each group before the next, and returns the exit status."""
    failed = 0
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        for group in groups:
            for output in filter(None, pool.map(check, group)):
                print(output, flush=True)
                failed += 1
    print(f"{sum(map(len, groups)) - failed} passed, {failed} failed")
    return 1 if failed else 0


def main() -> int:
    preset = "libcxx"
    build = ROOT / "build" / preset
    cmake(ROOT, "--preset", preset)
    # Qt's generated sources are part of some units.
    cmake(ROOT, "--build", str(build), "--target", "mocs")
    for info in build.rglob("AutoRcc_*_Info.json"):
        cmake(ROOT, "-E", "cmake_autorcc", str(info), "Release")
    entries = json.loads((build / "compile_commands.json").read_text(encoding="utf-8"))
    entries = for_macos(entries, build, Path(sys.argv[1]))
    headers = [entry for entry in entries if is_precompiled_header(entry)]
    units = [entry for entry in entries if not is_precompiled_header(entry) and not is_resource(entry)]
    return check_all(headers, units)


if __name__ == "__main__":
    sys.exit(main())
