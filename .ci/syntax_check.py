"""Compiles every unit of a CMake preset with -fsyntax-only: syntax_check.py PRESET

This shows that the sources fit a standard library for which Debian has no Qt or other libraries to link with.
"""

import concurrent.futures
import json
import os
import shlex
import subprocess
import sys
from pathlib import Path

from tidy import cmake

ROOT = Path(__file__).resolve().parents[1]


def is_precompiled_header(entry: dict[str, str]) -> bool:
    return "cmake_pch" in Path(entry["file"]).name


def is_resource(entry: dict[str, str]) -> bool:
    """These units are generated, and hold only data."""
    return Path(entry["file"]).name.startswith(("qrc_", "embedded_"))


def check(entry: dict[str, str]) -> str:
    """Returns the compiler's output if it failed. A precompiled header is really built, because other units read it."""
    command = shlex.split(entry["command"]) + ([] if is_precompiled_header(entry) else ["-fsyntax-only"])
    done = subprocess.run(command, cwd=entry["directory"], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    return "" if done.returncode == 0 else f"FAILED {entry['file']}\n{done.stdout}"


def main() -> int:
    preset = sys.argv[1]
    build = ROOT / "build" / preset
    cmake(ROOT, "--preset", preset)
    # Qt's generated sources are part of some units.
    cmake(ROOT, "--build", str(build), "--target", "mocs")
    for info in build.rglob("AutoRcc_*_Info.json"):
        cmake(ROOT, "-E", "cmake_autorcc", str(info), "Release")
    entries = json.loads((build / "compile_commands.json").read_text(encoding="utf-8"))
    headers = [entry for entry in entries if is_precompiled_header(entry)]
    units = [entry for entry in entries if not is_precompiled_header(entry) and not is_resource(entry)]
    failed = 0
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        for group in (headers, units):
            for output in filter(None, pool.map(check, group)):
                print(output, flush=True)
                failed += 1
    print(f"{len(headers) + len(units) - failed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
