"""Runs the usual linters on every file that is not listed in older-files.txt. `./test lint` installs them and calls this."""

import argparse
import concurrent.futures
import functools
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

import tidy

NOT_FETCHED = 77
UNLISTED_FOLDERS = {".git", ".cache", ".venv", "__pycache__", "build", "node_modules", "target"}
SHELL_SCRIPT = re.compile(rb"#!\s*\S*(/|/env\s+)(ba|da)?sh\b")


@dataclass(frozen=True)
class Check:
    """One run of one tool."""

    # The name under which the result is reported.
    name: str
    # The command line. Its first word is the tool.
    command: Sequence[str]
    # The working directory, relative to the source tree.
    folder: str = "."
    # Whether any output is a finding, for a tool that exits with status 0 after it found something.
    must_be_silent: bool = False
    # Environment variables that the tool needs in addition to the inherited ones.
    variables: Mapping[str, str] = field(default_factory=dict)


def all_files(root: Path) -> Iterator[str]:
    for folder, subfolders, names in os.walk(root):
        subfolders[:] = [name for name in subfolders if name not in UNLISTED_FOLDERS]
        yield from ((Path(folder) / name).relative_to(root).as_posix() for name in names)


def new_files(root: Path) -> list[str]:
    older = set((root / ".ci/older-files.txt").read_text(encoding="utf-8").splitlines())
    return sorted(name for name in all_files(root) if name not in older and (root / name).is_file())


def is_test(name: str) -> bool:
    path = Path(name)
    return "tests" in path.parts or path.name.startswith("test_") or path.name == "conftest.py"


def is_shell_script(path: Path) -> bool:
    with path.open("rb") as file:
        return path.suffix == ".sh" or SHELL_SCRIPT.match(file.read(80)) is not None


def clang_tool(name: str, version: int) -> str:
    """This version if it is there, because findings and formatting change between versions."""
    return f"{name}-{version}" if shutil.which(f"{name}-{version}") else name


def cpp_checks(root: Path, files: list[str]) -> Iterator[Check]:
    if sources := [name for name in files if name.endswith((".cpp", ".h", ".hpp"))]:
        # The layout of generated files is their generator's.
        if written := [name for name in sources if "generated" not in Path(name).parts]:
            yield Check("clang-format", [clang_tool("clang-format", 16), "--dry-run", "--Werror", *written])
        # Version 22 skips the declarations of system headers, which take half of the time of version 16.
        for name, arguments in tidy.runs(root, sources):
            yield Check(f"clang-tidy {name}", [clang_tool("clang-tidy", 22), *arguments])


def python_checks(_: Path, files: list[str]) -> Iterator[Check]:
    if scripts := [name for name in files if name.endswith(".py")]:
        yield Check("ruff check", ["ruff", "check", "--no-cache", *scripts])
        yield Check("ruff format", ["ruff", "format", "--no-cache", "--diff", *scripts])
    typed = [name for name in scripts if not is_test(name)]
    # One run per folder, because scripts in different folders may have the same module name. Older modules are read for their
    # types, but are not checked, and calls to their untyped functions are allowed.
    for folder in sorted({Path(name).parent for name in typed}):
        options = ["--strict", "--follow-imports=silent", "--allow-untyped-calls", f"--cache-dir={os.devnull}"]
        yield Check(f"mypy {folder}", ["mypy", *options, *(name for name in typed if Path(name).parent == folder)])


def go_checks(_: Path, files: list[str]) -> Iterator[Check]:
    if sources := [name for name in files if name.endswith(".go")]:
        yield Check("gofmt", ["gofmt", "-d", *sources], must_be_silent=True)
    # go vet works on whole packages.
    for folder in sorted({Path(name).parent.as_posix() for name in sources}):
        yield Check(f"go vet {folder}", ["go", "vet", "."], folder)


def javascript_checks(_: Path, files: list[str]) -> Iterator[Check]:
    if scripts := [name for name in files if name.endswith((".js", ".cjs"))]:
        # Debian's ESLint has its modules in a folder that only Debian's own Node.js searches.
        # Its default format needs a package that Debian only recommends.
        yield Check(
            "eslint", ["eslint", "--format=unix", "--max-warnings=0", *scripts], variables={"NODE_PATH": "/usr/share/nodejs"}
        )


def java_checks(_: Path, files: list[str]) -> Iterator[Check]:
    if sources := [name for name in files if name.endswith(".java")]:
        yield Check("checkstyle", ["checkstyle", "-c", ".checkstyle.xml", *sources])


def shell_checks(root: Path, files: list[str]) -> Iterator[Check]:
    if scripts := [name for name in files if is_shell_script(root / name)]:
        yield Check("shellcheck", ["shellcheck", "--external-sources", *scripts])


LANGUAGES: dict[str, Callable[[Path, list[str]], Iterator[Check]]] = {
    "cpp": cpp_checks,
    "python": python_checks,
    "go": go_checks,
    "javascript": javascript_checks,
    "java": java_checks,
    "shell": shell_checks,
}


def run_check(root: Path, check: Check) -> tuple[str, str]:
    """Returns passed, failed or skipped, and the text that explains it."""
    if not shutil.which(check.command[0]):
        return "skipped", f"{check.command[0]} is not installed.\n"
    done = subprocess.run(
        check.command,
        cwd=root / check.folder,
        env={**os.environ, **check.variables},
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
    )
    return ("failed", done.stdout) if done.returncode != 0 or (check.must_be_silent and done.stdout) else ("passed", "")


def main() -> int:
    parser = argparse.ArgumentParser(prog="./test lint", description=__doc__)
    parser.add_argument("languages", nargs="*", metavar="|".join(LANGUAGES), help="the languages to check (default: all)")
    parser.add_argument("--root", type=Path, default=Path(__file__).parents[1], help="the source tree (default: this one)")
    options = parser.parse_args()
    if unknown := [name for name in options.languages if name not in LANGUAGES]:
        parser.error(f"unknown language {', '.join(unknown)}; choose from {', '.join(LANGUAGES)}")
    root = options.root.resolve()
    files = new_files(root)
    checks = []
    for language in options.languages or LANGUAGES:
        found = list(LANGUAGES[language](root, files))
        if not found:
            print(f"There are no new {language} files.")
        checks += found
    results = []
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        for check, (result, text) in zip(checks, pool.map(functools.partial(run_check, root), checks), strict=True):
            print(f"  {result:8}{check.name}\n{text}", end="", flush=True)
            results.append(result)
    print(", ".join(f"{results.count(word)} {word}" for word in ("passed", "failed", "skipped")))
    if "failed" in results:
        return 1
    return NOT_FETCHED if "skipped" in results else 0


if __name__ == "__main__":
    sys.exit(main())
