"""Each linter reports a planted fault in a new file, and none in an older file. `./test lint` runs this first."""

import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
PROJECT = {
    "CMakeLists.txt": "cmake_minimum_required(VERSION 4.4)\nproject(Planted CXX)\nadd_library(planted core/a.cpp)\n",
    "CMakePresets.json": '{"version": 6, "configurePresets": [{"name": "lint", "generator": "Ninja", "binaryDir": "build/lint",'
    ' "cacheVariables": {"CMAKE_EXPORT_COMPILE_COMMANDS": "ON"}}]}',
    "go/go.mod": "module planted\n\ngo 1.27\n",
}
FAULTS = {
    "core/a.cpp": "double half(int n) {return n / 2 * 1.0;}\n",
    "tool/a.py": "import os\ndef untyped(a): return a\n",
    "go/a.go": 'package a\nimport "fmt"\nfunc A() { fmt.Printf("%d", "text") }\n',
    "tool/a.js": "const unused = 1;\n",
    "tool/A.java": "import java.util.List;\n\nclass A {}\n",
    "script": "#!/bin/sh\nrm $1\n",
}


def lint(files, older=()):
    """The exit status and the names of the failed checks."""
    with tempfile.TemporaryDirectory() as folder:
        root = pathlib.Path(folder)
        for name, text in {**PROJECT, **files, ".ci/older-files.txt": "\n".join(older)}.items():
            (root / name).parent.mkdir(exist_ok=True)
            (root / name).write_text(text)
        for name in (".clang-format", ".clang-tidy", ".ruff.toml", ".eslintrc.json", ".checkstyle.xml"):
            shutil.copy(ROOT / name, root)
        words = [sys.executable, "-B", ROOT / ".ci/linters.py", "--root", root]
        done = subprocess.run(words, stdout=subprocess.PIPE, text=True, check=False)
    if done.returncode == 77 or "\n  skipped " in done.stdout:
        raise unittest.SkipTest("a linter is not installed")
    return done.returncode, [line.removeprefix("  failed  ") for line in done.stdout.splitlines() if line.startswith("  failed  ")]


class Linters(unittest.TestCase):
    def test_each_linter_finds_its_fault(self):
        cpp = ["clang-format", "clang-tidy planted"]
        python = ["ruff check", "ruff format", "mypy tool"]
        self.assertEqual(lint(FAULTS), (1, [*cpp, *python, "gofmt", "go vet go", "eslint", "checkstyle", "shellcheck"]))

    def test_clean_javascript_and_java_pass(self):
        self.assertEqual(lint({"tool/a.js": "console.log('a');\n", "tool/A.java": "class A {}\n"}), (0, []))

    def test_older_files_are_exempt(self):
        self.assertEqual(lint(FAULTS, older=FAULTS), (0, []))

    def test_tests_are_linted_but_need_no_types(self):
        self.assertEqual(lint({"tests/a.py": "def untyped(a):\n    return a\n"}), (0, []))
        self.assertEqual(lint({"tests/a.py": "import os\n"}), (1, ["ruff check"]))


if __name__ == "__main__":
    unittest.main()
