"""What the tests of released versions share."""

import functools
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
# The folder of each release, oldest first. It holds only what that release added or changed.
RELEASES = sorted((path for path in HERE.glob("[0-9]*") if path.is_dir()), key=lambda path: [*map(int, path.name.split("."))])
PROGRAM = pathlib.Path(os.environ["HIGHWATER_PROGRAM"]).resolve()
TIMEOUT_S = 120


def lines_of(file):
    """The lines of a frozen file, without comments and empty lines."""
    return [line for line in file.read_text(encoding="utf-8").splitlines() if line and not line.startswith("#")]


def json_of(file):
    return json.loads(file.read_text(encoding="utf-8"))


def releases_with(pattern):
    """The releases that have a matching file. There must be one, so that a wrong pattern cannot disable a test."""
    found = [release for release in RELEASES if any(release.glob(pattern))]
    if not found:
        raise FileNotFoundError(f"no release has {pattern}")
    return found


def for_each_release(pattern):
    """Runs `test(self, release)` in a new working folder for each release that has a matching file."""

    def decorate(test):
        @functools.wraps(test)
        def run(self):
            for release in releases_with(pattern):
                with self.subTest(release=release.name):
                    self.enter_folder(release)
                    test(self, release)

        return run

    return decorate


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

    def enter_folder(self, release=None):
        """Starts in a new folder. For a release, it holds the inputs and data of that release on top of those of earlier ones."""
        self.folder = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder, ignore_errors=True)
        for layer in RELEASES[: RELEASES.index(release) + 1] if release else []:
            for source in (layer / "inputs", layer / "data"):
                if source.is_dir():
                    shutil.copytree(source, self.folder, dirs_exist_ok=True)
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

    def assert_still_offered(self, frozen, offered):
        """A later version may add to what was released, and may take nothing away."""
        self.assertTrue(frozen, "the frozen list is empty")
        self.assertEqual(sorted(set(frozen) - set(offered)), [], "released, and now missing or changed")

    def assert_lists_still_offered(self, name, offered):
        """Checks the list with this file name in every release."""
        for release in releases_with(name):
            with self.subTest(name, release=release.name):
                self.assert_still_offered(lines_of(release / name), offered)
