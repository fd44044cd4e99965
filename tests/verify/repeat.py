"""Runs `highwater verify` N times on each planted bug and on its fixed twin, and prints how often the verdict was right.

`./test clients verify` runs it with the defaults. The exit status is 1 after a wrong verdict, and 77 if nothing ran.
"""

import argparse
import concurrent.futures
import functools
import sys
import time
from dataclasses import dataclass

import harness

RUNS = 10
# A run mostly waits, so a few can share a core.
JOBS = 3


@dataclass(frozen=True)
class Row:
    client: str
    name: str
    # One text for each wrong verdict.
    problems: list[str]
    runs: int
    # The mean wall time of one run.
    seconds: float


def attempt(check):
    """Returns the problem, which is empty for a right verdict, and the wall time."""
    began = time.monotonic()
    try:
        check()
    except AssertionError as error:
        return str(error), time.monotonic() - began
    return "", time.monotonic() - began


def measure(client, wanted, runs=RUNS, all_faults=False, jobs=JOBS):
    """Yields a row for each bug and twin of the client whose name `wanted` accepts."""
    for name, app in harness.APPS_BY_CLIENT[client]().items():
        bug = harness.BUGS[name]
        found = functools.partial(harness.assert_found, bug, app)
        passes = functools.partial(harness.assert_twin_passes, bug, app, all_faults)
        # With all faults, `highwater verify` already runs clusters side by side.
        for label, check, workers in ((name, found, jobs), (f"{name} --fixed", passes, 1 if all_faults else jobs)):
            if wanted(f"{client} {label}"):
                with concurrent.futures.ThreadPoolExecutor(workers) as pool:
                    problems, seconds = zip(*pool.map(attempt, [check] * runs), strict=True)
                yield Row(client, label, [problem for problem in problems if problem], runs, sum(seconds) / runs)


def run_suite(suite):
    """The suite `verify` of tests/clients/run.py."""
    for client in harness.APPS_BY_CLIENT:
        try:
            for row in measure(client, suite.wanted):
                text = f"{len(row.problems)} of {row.runs} verdicts were wrong. {row.problems[0]}" if row.problems else ""
                suite.add(f"{client} {row.name}", "failed" if row.problems else "passed", text, row.seconds * row.runs)
        except harness.install.Unreachable as reason:
            suite.add(client, "skipped", str(reason))


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("words", nargs="*", metavar="WORD", help="run only the rows that contain all these words: java slow_batch")
    parser.add_argument("--runs", type=int, default=RUNS, help="runs of each bug and of each twin (default: %(default)s)")
    parser.add_argument("--all-faults", action="store_true", help="run the twins under all faults, not only the one of their bug")
    parser.add_argument("--jobs", type=int, default=JOBS, help="runs at the same time (default: %(default)s)")
    options = parser.parse_args()
    if options.runs < 1 or options.jobs < 1:
        parser.error("--runs and --jobs must be at least 1")

    def wanted(name):
        return all(word in name for word in options.words)

    rows, skipped = [], 0
    print(f"{'CLIENT':12}{'APPLICATION':26}{'RIGHT':>8}{'SECONDS/RUN':>13}", flush=True)
    for client in harness.APPS_BY_CLIENT:
        # A client is installed only if one of its rows can be wanted.
        if not any(wanted(f"{client} {name} --fixed") for name in harness.BUGS):
            continue
        try:
            for row in measure(client, wanted, options.runs, options.all_faults, options.jobs):
                right = f"{row.runs - len(row.problems)}/{row.runs}"
                print(f"{client:12}{row.name:26}{right:>8}{row.seconds:13.1f}", flush=True)
                rows.append(row)
        except harness.install.Unreachable as reason:
            print(f"{client:12}skipped: {reason}", flush=True)
            skipped += 1
    failed = [row for row in rows if row.problems]
    for row in failed:
        print(f"\nThe first wrong verdict on {row.client} {row.name}: {row.problems[0]}")
    print(f"{len(rows) - len(failed)} passed, {len(failed)} failed, {skipped} skipped")
    return 1 if failed else 0 if rows else 77


if __name__ == "__main__":
    sys.exit(main())
