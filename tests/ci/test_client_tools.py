"""The client suites do not depend on the machine: its installed languages, or the ports that a server gets."""

import pathlib
import sys
import tempfile
import unittest
from unittest import mock

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "clients"))
import answers
import install


class MissingTools(unittest.TestCase):
    def test_a_suite_asks_for_its_package_before_it_is_skipped(self):
        for prepare, package in ((install.kafka, "default-jdk"), (install.streams, "default-jdk"), (install.node, "npm")):
            with (
                self.subTest(prepare.__name__),
                tempfile.TemporaryDirectory() as folder,
                mock.patch("shutil.which", return_value=None),
                mock.patch("subprocess.run") as run,
            ):
                self.assertRaises(install.Unreachable, prepare, pathlib.Path(folder))
                self.assertIn(package, run.call_args.args[0][-1])


class Ports(unittest.TestCase):
    def test_a_number_that_equals_a_port_is_not_taken_for_one(self):
        asker = answers.Asker(mock.Mock(ports={1: 20000}))
        self.assertEqual(asker.render("", {"Value": 20000, "Port": 20000}, list), ["  Value=20000 Port=<port of 1>"])
        self.assertEqual(asker.normal("{Value: 20000}"), "{Value: 20000}")


if __name__ == "__main__":
    unittest.main()
