"""run.py [NAME ...]: breaks a copy of the sources by each patch here (or those named) and sees that the named test notices.

The copy is built once, without optimising; the files that patches touch are compiled by themselves, so that each fault costs one file
and a link. The tests have to pass there before anything is broken. The last line counts: passed are the faults that were caught. Ends
with 1 where one was not, or its patch does not apply."""

import os
import pathlib
import re
import shutil
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
WORK = ROOT / "build" / "mutants"
SOURCES, BUILD = WORK / "source", WORK / "build"
FLAGS = ["-G", "Ninja", "-DCMAKE_BUILD_TYPE=RelWithDebInfo", "-DCMAKE_CXX_FLAGS_RELWITHDEBINFO=-O0 -D_GLIBCXX_ASSERTIONS",
         "-DHIGHWATER_PREFER_CLANG=ON", "-DHIGHWATER_QUICK_BUILD=ON",
         "-DCMAKE_UNITY_BUILD=ON", "-DCMAKE_UNITY_BUILD_BATCH_SIZE=10", "-DHIGHWATER_UI=OFF"]
TESTS = {"unit", "sim", "protocol"}
PATIENCE_S = 300
# A header whose table one file reads for all others: of a fault in the table that file alone is compiled anew, not all that include it. It has
# the table under another name, or the linker might take the one of a test.
READERS = {"core/cluster/settings/rules.h": ("core/cluster/settings/rules.cpp", "kRules")}


def run(*command, **options):
    return subprocess.run([str(word) for word in command], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace",
                          check=False, **options)


class Fault:
    """One patch: what it changes, and the test that has to notice."""

    def __init__(self, path):
        self.name, self.path = path.stem, path
        text = path.read_text()
        match = re.match(r"# caught by: (\S+)", text)
        self.test = match[1] if match else ""
        # Files that have moved since are found by their names.
        self.files = [self.present(name) for name in re.findall(r"^\+\+\+ b/(\S+)", text, re.MULTILINE)]
        pieces = re.split(r"^--- a/\S+\n\+\+\+ b/\S+\n", text, flags=re.MULTILINE)[1:]
        self.text = "".join(f"--- a/{file}\n+++ b/{file}\n{piece}" for file, piece in zip(self.files, pieces))

    @staticmethod
    def present(name):
        if (ROOT / name).exists():
            return name
        found = list((ROOT / "core").rglob(pathlib.Path(name).name))
        return found[0].relative_to(ROOT).as_posix() if len(found) == 1 else name

    def apply(self):
        applied = run("patch", "-p1", "--force", "--fuzz=3", "--no-backup-if-mismatch", cwd=SOURCES, input=self.text)
        self.touch_readers()
        return applied

    def touch_readers(self):
        for file in filter(READERS.get, self.files):
            shutil.copystat(ROOT / file, SOURCES / file)
            (SOURCES / READERS[file][0]).touch()

    def undo(self):
        for file in self.files:
            if (ROOT / file).is_file():
                shutil.copy(ROOT / file, SOURCES / file)
        self.touch_readers()


def command_of(test):
    """The program to build for a test as ctest names it, and the command that runs it alone."""
    kind, _, name = test.partition(".")
    if kind in TESTS:
        return f"test_{kind}", [BUILD / f"test_{kind}", f"--gtest_filter={name}"]
    if kind == "scenario":
        for folder in ("tests/scenarios", "resources"):
            file = SOURCES / folder / f"{name}.hw"
            if file.is_file():
                return "highwater", [BUILD / "highwater", "play", file.relative_to(SOURCES)]
    return None, None


def passes(command):
    """Whether the test passes, and what it said. One that never ends does not."""
    try:
        out = run(*command, cwd=SOURCES, timeout=PATIENCE_S)
    except subprocess.TimeoutExpired:
        return False, f"it did not end in {PATIENCE_S} s"
    if "0 tests from 0 test suites ran" in out.stdout:
        return None, "there is no such test"
    return out.returncode == 0, out.stdout


def build(*targets):
    """Why it could not be built, or nothing."""
    built = run("cmake", "--build", BUILD, "--target", *targets)
    return "" if built.returncode == 0 else "\n".join(line for line in built.stdout.split("\n") if "error:" in line)[:2000] or built.stdout[-2000:]


def prepare(faults):
    """The copy, built as it is; ends where that fails. Tests that fail before anything is broken: {name: what they said}."""
    SOURCES.mkdir(parents=True, exist_ok=True)
    # A run that was ended in the middle of a fault has left objects that have it.
    broken = [file for file in SOURCES.rglob("*") if file.is_file() and (ROOT / file.relative_to(SOURCES)).is_file()
              and file.read_bytes() != (ROOT / file.relative_to(SOURCES)).read_bytes()]
    # So has one that ended well, of its last fault: the file that was put back has to stay newer than they are.
    times = {file: file.stat().st_mtime_ns for file in SOURCES.rglob("*") if file.is_file()}
    for name in ("CMakeLists.txt", "app", "core", "tests", "resources", "docs", "CHANGELOG.md"):
        # Times of files that are as they were stay, so that a second run builds little.
        if (ROOT / name).is_dir():
            shutil.rmtree(SOURCES / name, ignore_errors=True)
            shutil.copytree(ROOT / name, SOURCES / name, copy_function=shutil.copy2)
        else:
            shutil.copy2(ROOT / name, SOURCES / name)
    for file, time in times.items():
        if file.is_file() and file.stat().st_mtime_ns < time:
            os.utime(file, ns=(time, time))
    for file in broken:
        file.touch()
    alone = sorted({SOURCES / file for fault in faults for file in fault.files if file.endswith(".cpp")})
    with (SOURCES / "core" / "CMakeLists.txt").open("a") as file:
        file.write(f"set_source_files_properties({' '.join(map(str, alone))} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)\n")
        # A precompiled header would have the table as it was.
        for reader, table in READERS.values():
            file.write(f"set_source_files_properties({SOURCES / reader} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON "
                       f"COMPILE_DEFINITIONS {table}={table}Here)\n")
    configured = run("cmake", "-S", SOURCES, "-B", BUILD, *FLAGS)
    if configured.returncode != 0:
        sys.exit(configured.stdout)
    targets = sorted({target for target, _ in map(command_of, (fault.test for fault in faults)) if target})
    print(f"Building {', '.join(targets)} as they are", flush=True)
    if why := build(*targets):
        sys.exit(why)
    failing = {}
    for test in sorted({fault.test for fault in faults}):
        _, command = command_of(test)
        fine, said = passes(command) if command else (False, "it is none that can be run alone")
        if not fine:
            failing[test] = said
    return failing


def missed(fault, failing):
    """Why the fault was not caught, or nothing."""
    if fault.test in failing:
        return f"{fault.test} does not pass without it either: {failing[fault.test][-2000:]}"
    target, command = command_of(fault.test)
    # The file of the fault before is compiled first: Clang refuses a precompiled header while a header in it is patched.
    if any(file in READERS for file in fault.files) and (why := build(target)):
        return "does not compile before it is applied:\n" + why
    applied = fault.apply()
    try:
        if applied.returncode != 0:
            return "does not apply:\n" + applied.stdout.strip()
        if why := build(target):
            return "does not compile:\n" + why
        return f"{fault.test} passes all the same" if passes(command)[0] else ""
    finally:
        fault.undo()


def main():
    faults = [Fault(path) for path in sorted(HERE.glob("*.patch")) if not sys.argv[1:] or path.stem in sys.argv[1:]]
    if not faults:
        sys.exit("There is no such patch.")
    failing = prepare(faults)
    failed = 0
    for fault in faults:
        why = missed(fault, failing)
        if not why and "\n# rule: " not in fault.path.read_text():
            why = "caught, but the patch does not state its rule"
        failed += bool(why)
        print(f"MISSED  {fault.name}: {why}" if why else f"caught  {fault.name}  by {fault.test}", flush=True)
    print(f"{len(faults) - failed} passed, {failed} failed")
    return 1 if failed else 0


sys.exit(main())
