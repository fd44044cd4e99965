"""kafka-reassign-partitions in `play`, against the recordings of Kafka's tool."""

import json
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

PROGRAM = os.environ["HIGHWATER_PROGRAM"]
RECORDINGS = Path(__file__).resolve().parents[1] / "data/recorded-rules/reassignment-tool"
SERVER = "B='--bootstrap-server localhost:9092'"
TOOL = "kafka-reassign-partitions --reassignment-json-file"
# Highwater prints no stack traces.
STACK_TRACE = re.compile(r"(?m)^(org\.apache\.kafka\.|java\.util\.|Caused by: ).*\n")


def plan(*replicas):
    return json.dumps({"version": 1, "partitions": [{"topic": "t", "partition": 0, "replicas": replicas}]})


def recorded(version):
    text = STACK_TRACE.sub("", (RECORDINGS / f"{version}.txt").read_text())
    return [part.split("\n", 1) for part in re.split(r"(?m)^\$ ", text)[1:]]


class ReassignmentTool(unittest.TestCase):
    maxDiff = None

    def play(self, *lines):
        with tempfile.TemporaryDirectory() as folder:
            scenario = Path(folder) / "lab.hw"
            scenario.write_text("\n".join(lines) + "\n")
            done = subprocess.run([PROGRAM, "play", "--json", scenario], capture_output=True, text=True, check=False)
        outputs = [json.loads(line)["output"] for line in done.stdout.splitlines()]
        self.assertEqual(len(outputs), len(lines), done.stderr)
        return outputs

    def compare(self, setup, steps):
        outputs = self.play(*setup, SERVER, *(line for line, _ in steps))
        for (line, expected), output in zip(steps, outputs[len(setup) + 1 :], strict=True):
            with self.subTest(line=line):
                self.assertEqual(expected.rstrip("\n"), output.rstrip("\n"))

    def test_4_1(self):
        setup = ["cluster ids=1,2,3 preset=4.1", "topic create reas assignment=1:2,2:1,1:2"]
        setup += [f"produce reas-{partition} count=200 record.size=100000" for partition in range(3)]
        steps = recorded("4.1.2")
        completed = next(at for at, (_, output) in enumerate(steps) if "is completed" in output)
        steps.insert(completed, ["advance 60s", ""])
        self.compare(setup, steps)

    def test_4_4(self):
        self.compare(["cluster ids=1 preset=4.4 log.dirs=/var/lib/kafka"], recorded("4.4.0"))

    def test_the_rollback_plan_restores_the_replicas(self):
        outputs = self.play(
            "cluster ids=1,2,3",
            "topic create t assignment=1:2",
            "advance 1s",
            f"{TOOL} <(echo '{plan(2, 3)}') --execute | grep version > rollback.json",
            "advance 5s",
            "describe t",
            f"{TOOL} rollback.json --execute",
            "advance 5s",
            "describe t",
        )
        self.assertIn("Replicas: 2,3\t", outputs[5])
        self.assertIn("Replicas: 1,2\t", outputs[8])

    def test_an_inline_plan_prints_the_same(self):
        start = ["cluster ids=1,2,3", "topic create t assignment=1:2", f"echo '{plan(2, 3)}' > plan.json"]
        from_file = self.play(*start, f"{TOOL} plan.json --execute")[-1]
        self.assertIn("during rollback", from_file)
        self.assertEqual(
            from_file, self.play(*start, f"kafka-reassign-partitions --reassignment-json '{plan(2, 3)}' --execute")[-1]
        )

    def test_the_throttle_lasts_until_verify(self):
        start = ["cluster ids=1,2,3", "topic create t assignment=1:2", f"echo '{plan(2, 3)}' > plan.json"]
        start += [f"{TOOL} plan.json --execute --throttle 10000", "advance 20s"]
        outage = ["stop broker 3", "settle", "produce t count=200 record.size=100000", "start broker 3", "advance 30s"]
        topic, broker, *_, described = self.play(*start, "configs topic t", "configs broker 3", *outage, "describe t")[len(start) :]
        self.assertIn("leader.replication.throttled.replicas=0:1,0:2 ", topic)
        self.assertIn("follower.replication.throttled.replicas=0:3 ", topic)
        self.assertIn("follower.replication.throttled.rate=10000 ", broker)
        self.assertIn("Isr: 2\t", described)
        self.assertIn("Isr: 2,3\t", self.play(*start, f"{TOOL} plan.json --verify", *outage, "describe t")[-1])

    def test_every_preset_throttles_the_copy(self):
        for preset in "0.8", "0.11", "2.8", "3.9", "4.4":
            start = [
                f"cluster ids=1,2,3 preset={preset}",
                "topic create t assignment=1:2",
                "produce t count=200 record.size=100000",
            ]
            start += [f"echo '{plan(2, 3)}' > plan.json", f"{TOOL} plan.json --execute --throttle 10000", "advance 20s"]
            self.assertIn("still in progress", self.play(*start, f"{TOOL} plan.json --verify")[-1], preset)

    def test_verify_removes_a_throttle_that_was_set_by_hand(self):
        start = ["cluster ids=1,2", "topic create t assignment=1:2", f"echo '{plan(1, 2)}' > plan.json"]
        start += ["set broker 1 leader.replication.throttled.rate=5", "set topic t follower.replication.throttled.replicas=0:2"]
        for option, remains in ("", False), (" --preserve-throttles", True):
            outputs = self.play(*start, f"{TOOL} plan.json --verify{option}", "configs broker 1", "configs topic t")
            self.assertEqual(["throttled" in output for output in outputs[-2:]], [remains, remains])


if __name__ == "__main__":
    unittest.main()
