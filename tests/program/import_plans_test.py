"""`import` plans for all goals together, and judges a plan by its result and by the way there."""

import json
import tempfile
import unittest
from collections import Counter
from pathlib import Path

from import_sources_test import Case, describe, run


def racks(*names):
    return "".join(f"b{i}:9092 (id: {i} rack: {name}) -> (\n)\n" for i, name in enumerate(names))


def plan(*assignments):
    rows = [{"topic": "t", "partition": i, "replicas": list(ids)} for i, ids in enumerate(assignments)]
    return json.dumps({"version": 1, "partitions": rows})


def with_min_isr(text, count):
    return text.replace("Configs: ", f"Configs: min.insync.replicas={count}")


class Plans(Case):
    SINGLE = with_min_isr(describe(*[(i % 3,) for i in range(12)]), 2)

    def planned(self, texts, options):
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder, "plan.json")
            done = run(texts, f"{options} --plan-out {path}")
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
            return {row["partition"]: row["replicas"] for row in json.loads(path.read_text())["partitions"]}

    def test_the_order_of_goals_does_not_matter(self):
        texts = describe(*[(i % 3, (i + 1) % 3) for i in range(12)]), racks("a", "b", "c", "a", "b", "c")
        first = self.planned(texts, "--goal balance --goal rf=3 --goal racks")
        self.assertEqual(first, self.planned(texts, "--goal racks --goal rf=3 --goal balance"))
        self.assertEqual(Counter(broker for ids in first.values() for broker in ids), dict.fromkeys(range(6), 6))
        self.assertEqual({len({broker % 3 for broker in ids}) for ids in first.values()}, {3})

    def test_a_higher_replication_factor_rejects_writes_during_the_copy(self):
        warning = "acks=all writes are rejected from the start of the plan"
        self.assertIn(warning, run([self.SINGLE], "--goal rf=3").stdout)
        self.assertNotIn(warning, run([self.SINGLE.replace("replicas=2", "replicas=1")], "--goal rf=3").stdout)

    def test_advice_after_a_plan_describes_its_result(self):
        self.assertIn("exceeds the replication factor", run([self.SINGLE], "").stdout)
        self.assertNotIn("exceeds the replication factor", run([self.SINGLE], "--goal rf=3").stdout)

    def test_a_plan_that_gives_every_leader_to_one_broker_is_named(self):
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder, "plan.json")
            path.write_text(plan(*[(0, 1, 2)] * 12))
            done = run([self.SINGLE], f"--plan {path}")
        self.assertIn("broker 0 is the preferred leader of 12 partitions", done.stdout)

    def test_a_saved_scenario_keeps_the_plan(self):
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder, "cluster.hw")
            done = run([self.SINGLE], f"--goal rf=3 --out {path}")
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertIn("reassign", path.read_text())

    def test_one_rack_that_satisfies_min_isr_is_named(self):
        topic, sites = describe((0, 2, 1, 3)), racks("east", "east", "west", "west")
        self.assertIn("alone", run([with_min_isr(topic, 2), sites], "").stdout)
        self.assertNotIn("alone", run([with_min_isr(topic, 3), sites], "").stdout)


if __name__ == "__main__":
    unittest.main()
