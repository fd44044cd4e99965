"""Prepares the clang-tidy runs for new C++ files.

clang-tidy spends most of its time in library headers. So the new files of one CMake target are checked together, as one
translation unit.
"""

import json
import re
import shlex
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Compilation:
    """How the build compiles one source file."""

    source: Path
    target: str
    # Include folders, definitions and the language standard. GCC's other options mean nothing to clang-tidy.
    flags: tuple[str, ...]


def cmake(root: Path, *arguments: str) -> None:
    done = subprocess.run(["cmake", *arguments], cwd=root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if done.returncode != 0:
        sys.exit(f"{done.stdout}\ncmake {' '.join(arguments)} failed, so clang-tidy cannot run.")


def read_compilations(build: Path) -> list[Compilation]:
    compilations = []
    for entry in json.loads((build / "compile_commands.json").read_text(encoding="utf-8")):
        words = shlex.split(entry["command"])
        flags = []
        for before, word in zip(words, words[1:], strict=False):
            if before == "-isystem":
                flags += [before, word]
            elif word.startswith(("-I", "-D", "-std=", "-fPI")):
                flags.append(word)
        target = words[words.index("-o") + 1].split("CMakeFiles/")[1].split(".dir/")[0]
        # The components of the core read the same headers, so they share two runs.
        if words[words.index("-o") + 1].startswith("core/"):
            target = "core_" + target.rpartition("_")[2]
        compilations.append(Compilation(Path(entry["file"]), target, tuple(flags)))
    return compilations


def compilation_for(file: Path, compilations: list[Compilation]) -> Compilation:
    """The file's own compilation. A header takes that of the nearest source file, one with its own name if there is one."""
    for folder in file.parents:
        if near := [one for one in compilations if one.source.is_relative_to(folder)]:
            return min(near, key=lambda one: (one.source != file, one.source.stem != file.stem, len(one.source.parts), one.source))
    sys.exit(f"{file}: the build has no C++ source whose options could be used for it.")


def runs(root: Path, names: list[str]) -> list[tuple[str, list[str]]]:
    """Returns a name and the arguments for each run of clang-tidy that the files need."""
    build = root / "build/lint"
    cmake(root, "--preset", "lint")
    # Tests of the window include what moc generates.
    if any('.moc"' in (root / name).read_text(encoding="utf-8") for name in names):
        cmake(root, "--build", str(build), "--target", "mocs")
    compilations = [one for one in read_compilations(build) if not one.source.is_relative_to(build)]
    groups: dict[tuple[str, tuple[str, ...]], list[Path]] = {}
    for name in names:
        compilation = compilation_for(root / name, compilations)
        groups.setdefault((compilation.target, compilation.flags), []).append(root / name)
    found = []
    for number, ((target, flags), files) in enumerate(groups.items()):
        unit = build / f"unit_{number}.cpp"
        unit.write_text("".join(f'#include "{file}"  // NOLINT(bugprone-suspicious-include)\n' for file in files), encoding="utf-8")
        only_new = "|".join(re.sub(r"[][.*+?(){}|^$\\]", r"\\\g<0>", str(file)) for file in files)
        options = ["--quiet", f"--config-file={root / '.clang-tidy'}", f"--header-filter=^({only_new})$"]
        found.append((target, [*options, str(unit), "--", *flags, "-w"]))
    return found
