"""The generated parts of docs/ are current, a stale part is detected, and the settings catalog is read correctly."""

import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import generate_docs
from setting_catalog import Setting, read_catalogs, read_row

DOCS = generate_docs.ROOT / "docs"


def run_generator(*arguments: str) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-B", generate_docs.__file__, *arguments]
    return subprocess.run(command, capture_output=True, encoding="utf-8", check=False)


class Pages(unittest.TestCase):
    def test_pages_are_current(self) -> None:
        result = run_generator("--check")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)

    def test_stale_pages_are_reported_and_repaired(self) -> None:
        damage = {
            "apis.md": "| Produce |",
            "cli.md": "`--ready-file VALUE`",
            "language.md": "heal 1->2",
            "lessons.md": "27. Share groups",
            "settings.md": "| `acks` |",
        }
        with tempfile.TemporaryDirectory() as folder:
            for name, text in damage.items():
                page = (DOCS / name).read_text(encoding="utf-8")
                Path(folder, name).write_text(page.replace(text, "damaged"), encoding="utf-8")
            result = run_generator("--docs", folder, "--check")
            self.assertEqual(result.returncode, 1)
            for name in damage:
                self.assertIn(f"docs/{name} is stale", result.stdout)
            self.assertEqual(run_generator("--docs", folder).returncode, 0)
            for name, text in damage.items():
                self.assertIn(text, Path(folder, name).read_text(encoding="utf-8"))

    def test_examples_survive_a_new_description(self) -> None:
        page = "# Title\n\n### a\n\n```\na\n```\n\nOld.\n\n```hw\na\n```\n"
        self.assertEqual(
            generate_docs.with_commands(page, {"b": "b\nAdded.", "a": "a N\nNew."}),
            "# Title\n\n### b\n\n```\nb\n```\n\nAdded.\n\n### a\n\n```\na N\n```\n\nNew.\n\n```hw\na\n```\n",
        )

    def test_a_missing_marker_is_an_error(self) -> None:
        with self.assertRaises(ValueError):
            generate_docs.fill("# Title\n", "options", "text")


class Catalog(unittest.TestCase):
    def test_row_forms(self) -> None:
        rows = {
            'live("a", T::int32, nullptr, "w", 1)': Setting("a", None, "w", True, "", False),
            'came_with({4, 2}, {.name = setting::kB, .standard = "1", .about = "x, " "(y", HW_INT(b)})': Setting(
                "b", "1", "x, (y", False, "4.2", True
            ),
            'does(ConfigDef{"c", T::int64, "2", 0, kNoMax, nullptr, "z", true}, [](TopicConfig& c, int n) { c.c = n; })': Setting(
                "c", "2", "z", True, "", True
            ),
        }
        for row, expected in rows.items():
            self.assertEqual(read_row(row, {"kB": "b"}), expected)

    def test_effects(self) -> None:
        catalogs = read_catalogs(generate_docs.ROOT)
        effects = {(title, setting.name): setting.has_effect for title, settings in catalogs.items() for setting in settings}
        expected = {
            ("Broker", "replica.lag.time.max.ms"): True,
            ("Broker", "cordoned.log.dirs"): True,
            ("Broker", "leader.replication.throttled.rate"): True,
            ("Broker", "group.share.min.session.timeout.ms"): True,
            ("Broker", "follower.replication.throttled.rate"): True,
            ("Broker", "num.io.threads"): False,
            ("Topic", "min.insync.replicas"): True,
            ("Topic", "compression.type"): False,
            ("Group", "share.assignment.interval.ms"): True,
            ("Group", "streams.rack.aware.assignment.tags"): False,
        }
        self.assertEqual({key: effects[key] for key in expected}, expected)
        # The page has no Effect column for clients.
        self.assertTrue(all(setting.has_effect for setting in catalogs["Producer"] + catalogs["Consumer"]))


if __name__ == "__main__":
    unittest.main()
