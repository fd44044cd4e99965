"""Runs the tests of a unittest script, except the named ones: run_except.py SCRIPT [CLASS[.METHOD] ...]"""

import importlib
import sys
import unittest
from pathlib import Path


def tests_in(suite):
    for test in suite:
        if isinstance(test, unittest.TestSuite):
            yield from tests_in(test)
        else:
            yield test


def main():
    script, names = Path(sys.argv[1]).resolve(), sys.argv[2:]
    sys.path[0] = str(script.parent)
    module = importlib.import_module(script.stem)
    loader = unittest.TestLoader()
    excluded = set(tests_in(loader.loadTestsFromNames(names, module)))
    tests = [test for test in tests_in(loader.loadTestsFromModule(module)) if test not in excluded]
    if loader.errors:
        sys.exit("\n".join(loader.errors))
    if not tests:
        sys.exit(f"{script.name} has no other tests.")
    sys.exit(not unittest.TextTestRunner().run(unittest.TestSuite(tests)).wasSuccessful())


if __name__ == "__main__":
    main()
