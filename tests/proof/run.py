"""Checks of Highwater by judges that share no code with it: SPIN, real clients' histories, tshark. See README.md."""

import argparse
import importlib
import importlib.util
import os
import pathlib
import shutil
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "clients"))

import report  # pylint: disable=wrong-import-position
from spin import WORK  # pylint: disable=wrong-import-position

# Each part, and the programs that it needs.
PARTS = {"model": ("spin", "gcc"), "traces": ("spin", "gcc"), "histories": (), "tshark": ("tshark",)}
SYSTEM_PYTHON = "/usr/bin/python3"


def run_part(name, deep):
    print(name, flush=True)
    suite = report.Suite(name, "", "deep" if deep else "default")
    missing = [program for program in PARTS[name] if not shutil.which(program)]
    if name in ("histories", "tshark") and not importlib.util.find_spec("confluent_kafka"):
        missing.append("python3-confluent-kafka")
    if missing:
        suite.add("its tools are there", "skipped", f"install {', '.join(missing)}")
    else:
        importlib.import_module(name).run(suite, deep)
    return suite


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("parts", nargs="*", metavar="|".join(PARTS), help="all, if none is named")
    parser.add_argument("--deep", action="store_true", help="wider bounds and more seeds")
    options = parser.parse_args()
    if set(options.parts) - set(PARTS):
        parser.error(f"the parts are {', '.join(PARTS)}")
    # Debian's client is seen by Debian's Python alone.
    if sys.executable != SYSTEM_PYTHON and os.path.exists(SYSTEM_PYTHON):
        os.execv(SYSTEM_PYTHON, [SYSTEM_PYTHON, "-B", *sys.argv])
    WORK.mkdir(parents=True, exist_ok=True)
    suites = [run_part(name, options.deep) for name in options.parts or PARTS]
    report.write(WORK, suites)
    return report.conclude(suites)


if __name__ == "__main__":
    sys.exit(main())
