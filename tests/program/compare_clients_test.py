"""`compare` reports what the clients experienced."""

import json
import pathlib
import subprocess
import tempfile
import unittest

from ignored_settings_test import PROGRAM, ROOT, run
from output_test import HAS_WINDOW

START = "cluster brokers=3; topic create t assignment=0:1:2 min.insync.replicas=2; consumer start c group=g topic=t; advance 5s"


def rows(actions, rate="50/s"):
    """The rows of acks=0, 1 and all."""
    result = run("compare", f"{START}; producer start p topic=t rate={rate}; {actions}", "--vary", "acks=0,1,all", "--json")
    return [row["mean"] | {"latency_known": row["latency_known"]} for row in json.loads(result.stdout)["rows"]]


class Grid(unittest.TestCase):
    def test_json_has_a_scenario_that_repeats_each_cell(self):
        grid = json.loads(run("compare", START, "--grid", "--budget", "2s", "--json").stdout)
        self.assertEqual([row["lost_nothing"] for row in grid["rows"]], [False, False, False, True, True])
        self.assertEqual([grid["rows"][0]["latency_ms"], grid["rows"][0]["bytes_per_s_between_racks"]], [None, None])
        cell = grid["rows"][1]["cells"]["lagging_followers"]
        self.assertEqual(cell["outcome"], "lost")
        self.assertIn(f"acknowledged and then lost {cell['lost']},", run("play", cell["scenario"] + "ledger").stdout)

    @unittest.skipUnless(HAS_WINDOW, "`export` needs the window")
    def test_the_player_of_the_acks_demo_ends_on_the_grid(self):
        for demo, has_grid in (("acks.hw", True), ("leader-failover.hw", False)):
            with tempfile.TemporaryDirectory() as folder:
                page = pathlib.Path(folder, "player.html")
                subprocess.run([PROGRAM, "export", ROOT / "resources/demos" / demo, "--out", page], capture_output=True, check=True)
                self.assertEqual("min ISR 2 or 3 lost nothing" in page.read_text(encoding="utf-8"), has_grid, demo)

    def test_a_rejected_row_has_no_figures(self):
        row = json.loads(run("compare", START, "--grid", "--vary", "replication=4", "--json").stdout)["rows"][0]
        self.assertEqual(set(row), {"settings", "current", "rejected"})

    def test_wrong_options_are_refused(self):
        for options in ([], ["--grid", "--budget", "soon"], ["--grid", "--seeds", "2"], ["--vary", "acks=1", "--budget", "1s"]):
            result = run("compare", START, *options)
            self.assertEqual((result.returncode, result.stdout), (2, ""), options)


class Compare(unittest.TestCase):
    def test_cut_off_followers_stall_acks_all_and_every_consumer(self):
        found = rows("advance 5s; cut 0<->1; cut 0<->2; advance 25s; heal; advance 10s")
        self.assertEqual([round(row["no_writes_s"]) for row in found], [0, 0, 25])
        self.assertEqual([round(row["no_reads_s"]) for row in found], [25, 25, 25])

    def test_settle_counts_like_advance(self):
        settled, advanced = (rows(f"advance 5s; kill leader t-0; {wait}; advance 5s")[1] for wait in ("settle", "advance 10s"))
        self.assertGreater(settled["no_writes_s"], 7)
        self.assertEqual(settled["no_writes_s"], advanced["no_writes_s"])

    def test_waiting_records_include_the_buffer(self):
        row = rows("advance 5s; stop broker 1,2; advance 60s")[2]
        self.assertEqual(row["acknowledged"] + row["waiting"], 65 * 50 + 1)
        self.assertAlmostEqual(row["waiting"], 3000, delta=2)

    def test_slow_is_not_stalled(self):
        found = rows("delay 0<->1 10ms; advance 10s", "2000/s record.size=1000")
        self.assertEqual([row["no_writes_s"] for row in found], [0, 0, 0])
        self.assertEqual([round(row["records_per_s"], -2) for row in found], [2000, 2000, 700])
        self.assertEqual([row["latency_known"] for row in found], [False, True, True])


if __name__ == "__main__":
    unittest.main()
