"""`compare` reports what the clients experienced."""

import json
import unittest

from ignored_settings_test import run

START = "cluster brokers=3; topic create t assignment=0:1:2 min.insync.replicas=2; consumer start c group=g topic=t; advance 5s"


def rows(actions, rate="50/s"):
    """The rows of acks=0, 1 and all."""
    result = run("compare", f"{START}; producer start p topic=t rate={rate}; {actions}", "--vary", "acks=0,1,all", "--json")
    return [row["mean"] | {"latency_known": row["latency_known"]} for row in json.loads(result.stdout)["rows"]]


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
