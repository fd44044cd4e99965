"""Plays every scenario and frozen session with two builds, and compares the bytes that they print.

same_results.py OUR_BUILD OTHER_BUILD [-- EMULATOR...]
"""

import argparse
import concurrent.futures
import difflib
import os
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
QUESTIONS = ("describe", "ledger", "log-dirs", "groups", "events")
FILES_PER_RUN = 40


def files(pattern, *folders):
    return sorted(str(path.relative_to(ROOT)) for folder in folders for path in (ROOT / folder).rglob(pattern))


def cases():
    scenarios = files("*.hw", "tests/scenarios", "resources/accidents", "resources/demos", "resources/lessons")
    for start in range(0, len(scenarios), FILES_PER_RUN):
        yield "highwater-cli", "play", "--json", *scenarios[start : start + FILES_PER_RUN]
    for session in files("*.hwsession", "tests/released", "tests/data/sessions"):
        yield "print_session", session, *QUESTIONS


def result(emulator, build, program, *arguments):
    path = next(each for each in (build / program, build / f"{program}.exe") if each.exists())
    done = subprocess.run([*emulator, path, *arguments], cwd=ROOT, stdin=subprocess.DEVNULL, capture_output=True, check=False)
    return [f"status {done.returncode}", *(done.stdout + done.stderr).decode(errors="backslashreplace").split("\n")]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ours", type=Path)
    parser.add_argument("other", type=Path)
    parser.add_argument("emulator", nargs="*")
    options = parser.parse_args()

    def compare(case):
        ours = result([], options.ours.resolve(), *case)
        other = result(options.emulator, options.other.resolve(), *case)
        # Two programs that both print nothing prove nothing.
        if ours == other and len(ours) > 2:
            return ""
        lines = list(difflib.unified_diff(ours, other, "ours", "other", n=0, lineterm=""))[:12] or ours
        return "\n".join([f"FAILED {' '.join(case[:6])}", *(line[:400] for line in lines)])

    all_cases = list(cases())
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        failures = [failure for failure in pool.map(compare, all_cases) if failure]
    print(*failures, sep="\n")
    counts = [sum(word.endswith(kind) for case in all_cases for word in case) for kind in (".hw", ".hwsession")]
    print(f"Compared {counts[0]} scenarios and {counts[1]} sessions.")
    print(f"{len(all_cases) - len(failures)} passed, {len(failures)} failed")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
