"""What the tests of released versions share."""

import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
MANUAL = HERE / "manual"
PROGRAM = pathlib.Path(os.environ["HIGHWATER_PROGRAM"]).resolve()
TIMEOUT_S = 120


def lines_of(file):
    """The lines of a file, without comments and empty lines."""
    return [line for line in file.read_text(encoding="utf-8").splitlines() if line and not line.startswith("#")]


def json_of(file):
    return json.loads(file.read_text(encoding="utf-8"))


def frozen(pattern):
    """The matching files of all releases. There must be one, so that a wrong pattern cannot disable a test."""
    found = sorted(HERE.glob(f"[0-9]*/{pattern}"))
    if not found:
        raise FileNotFoundError(f"no release has {pattern}")
    return found


def scenarios():
    """The frozen scenarios and lessons, except those of the former rules."""
    return [file for file in frozen("**/*.hw") if file.parent.name not in ("faults", "rules")]


def name_of(file):
    return file.relative_to(HERE).as_posix()


def interface():
    """The lines of each section of interface.txt."""
    _, *parts = re.split(r"(?m)^\[(.*)\]$", "\n".join(lines_of(MANUAL / "interface.txt")))
    return {name: text.strip().splitlines() for name, text in zip(parts[::2], parts[1::2], strict=True)}


def shape(value, path="$"):
    """Every path in a JSON value with its type, such as "$.brokers[].id: integer"."""
    kinds = {dict: "object", list: "array", str: "string", bool: "boolean", int: "integer", float: "float", type(None): "null"}
    found = {f"{path}: {kinds[type(value)]}"}
    if isinstance(value, dict):
        found.update(*(shape(item, f"{path}.{key}") for key, item in value.items()))
    elif isinstance(value, list):
        found.update(*(shape(item, f"{path}[]") for item in value))
    return found


class ReleasedTest(unittest.TestCase):
    """Runs in a folder of its own, with no access to the user's settings or display."""

    maxDiff = None

    def setUp(self):
        self.enter_folder()

    def enter_folder(self):
        """Starts in a new folder, which holds a copy of manual/inputs and of each release's folder."""
        self.folder = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder, ignore_errors=True)
        shutil.copytree(MANUAL / "inputs", self.folder, dirs_exist_ok=True)
        for release in HERE.glob("[0-9]*"):
            shutil.copytree(release, self.folder / release.name, ignore=shutil.ignore_patterns("rules"))
        self.folder.chmod(0o700)
        self.environment = {
            **{key: value for key, value in os.environ.items() if not key.startswith(("HIGHWATER_", "QT_", "XDG_"))},
            "PATH": f"{PROGRAM.parent}{os.pathsep}{os.environ['PATH']}",
            "QT_QPA_PLATFORM": "offscreen",
            "LC_ALL": "C.UTF-8",
            "XDG_CONFIG_HOME": str(self.folder / "config"),
            "XDG_DATA_HOME": str(self.folder / "data"),
            "XDG_RUNTIME_DIR": str(self.folder),
        }

    def call(self, *words, given=""):
        options = {"cwd": self.folder, "env": self.environment, "timeout": TIMEOUT_S}
        return subprocess.run(words, input=given, capture_output=True, text=True, check=False, **options)

    def output(self, *words, given=""):
        done = self.call(*words, given=given)
        self.assertEqual(done.returncode, 0, f"{words}\n{done.stdout}{done.stderr}")
        return done.stdout

    def start(self, *words):
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
        process = subprocess.Popen(words, cwd=self.folder, env=self.environment, text=True, **pipes)
        for cleanup in (process.stdin.close, process.stdout.close, process.wait, process.kill):
            self.addCleanup(cleanup)
        return process

    def serve(self, *options):
        """Returns the process and its ready line, once clients can connect."""
        process = self.start("highwater", "serve", "--port", "0", "--json", *options)
        return process, json.loads(process.stdout.readline())

    def assert_includes(self, listed, found):
        """A later version may add to what is listed."""
        self.assertTrue(listed, "the list is empty")
        self.assertEqual(sorted(set(listed) - set(found)), [], "listed, and now missing or changed")
