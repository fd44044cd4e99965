"""Injected faults and `wait`, as a real client meets them under `highwater serve`."""

import os
import pathlib
import re
import subprocess
import tempfile
import unittest
import urllib.request

PROGRAM = os.environ["HIGHWATER_PROGRAM"]
KCAT = os.environ.get("KCAT", "kcat")


class Injection(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.ready = pathlib.Path(folder.name) / "ready"
        quick = ["--set", "group.initial.rebalance.delay.ms=0", "--set", "offsets.topic.num.partitions=1"]
        words = ["serve", "--port", "0", "--metrics", "0", "--topic", "t:2:3", "--ready-file", self.ready, *quick]
        self.start(PROGRAM, *words)
        self.ctl("wait leader t-1")
        self.addresses = dict(line.split("=", 1) for line in self.ready.read_text().splitlines())

    def start(self, *words):
        process = subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)

    def ctl(self, *commands, status=0):
        words = [PROGRAM, "ctl", "--ready-file", self.ready, "--wait", "60", *commands]
        done = subprocess.run(words, capture_output=True, text=True, timeout=120, check=False)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def kcat_words(self, *words, client="app"):
        return [KCAT, "-b", self.addresses["bootstrap.servers"], "-X", f"client.id={client}", *words]

    def kcat(self, *words, text="", status=0, client="app"):
        words = self.kcat_words(*words, client=client)
        done = subprocess.run(words, input=text, capture_output=True, text=True, timeout=60, check=False)
        self.assertEqual(done.returncode, status, done.stderr)
        return done.stdout + done.stderr

    def produce(self, value, *words, partition=0, **how):
        return self.kcat("-P", "-t", "t", "-p", str(partition), *words, text=value + "\n", **how)

    def read(self):
        return self.kcat("-C", "-t", "t", "-p", "0", "-e", "-q", "-X", "fetch.wait.max.ms=20").split()

    def test_a_client_gets_the_error_so_many_times_and_then_succeeds(self):
        self.ctl("inject Produce error=NOT_LEADER_OR_FOLLOWER topic=t count=3")
        self.produce("a")
        self.assertEqual(self.ctl("transcript app").count("NOT_LEADER_OR_FOLLOWER (injected)"), 3)
        self.assertIn("Injected into the Produce request of app", self.ctl("why error app"))
        self.assertEqual(self.read(), ["a"])

    def test_the_ledger_counts_a_retry_as_the_topic_has_it(self):
        self.ctl("inject Produce error=REQUEST_TIMED_OUT count=1 when=after")
        self.produce("a")
        self.produce("a\na")
        self.assertEqual(self.read(), ["a"] * 4)
        self.assertRegex(self.ctl("ledger app"), r"sent 3, in flight 0, acknowledged 3, failed 0, .* duplicated 1,")

    def test_the_ledger_counts_the_failures_that_the_client_reports(self):
        self.ctl("set topic t min.insync.replicas=2", "drop-below-min-isr t-0", "settle")
        told = self.produce("\n".join("0123456789"), "-X", "retries=0", status=1)
        self.assertEqual(told.count("Not enough in-sync replicas"), 10)
        self.assertIn("sent 10, in flight 0, acknowledged 0, failed 10,", self.ctl("ledger app"))

    def test_the_ledger_counts_the_records_that_a_retry_has_reordered(self):
        # The first batch waits for the frozen followers, so kcat has sent later batches before it gets an error.
        leader = re.search(r"partition 0, leader (\d)", self.kcat("-L", "-t", "t")).group(1)
        followers = [broker for broker in "123" if broker != leader]
        self.ctl(*(f"freeze replica t-0 {broker}" for broker in followers))
        words = self.kcat_words("-P", "-t", "t", "-p", "0", "-X", "batch.num.messages=50", "-d", "protocol")
        with subprocess.Popen(words, stdin=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as producer:
            producer.stdin.write("".join(f"{number}\n" for number in range(1000)))
            producer.stdin.close()
            sent = (line for line in producer.stderr if "Sent ProduceRequest" in line)
            for _ in range(5):
                next(sent)
            self.ctl("inject Produce error=NOT_ENOUGH_REPLICAS count=3", *(f"thaw replica t-0 {broker}" for broker in followers))
            log = producer.stderr.read()
        self.assertEqual(producer.returncode, 0, log)
        numbers = list(map(int, self.read()))
        late = sum(number < max(numbers[: index + 1]) for index, number in enumerate(numbers))
        self.assertGreater(late, 0)
        self.assertIn(f"duplicated 0, out of order {late}\n", self.ctl("ledger app"))

    def test_filters_spare_other_partitions_and_clients(self):
        self.ctl("inject Produce error=POLICY_VIOLATION topic=t partition=1 client=app")
        self.produce("a")
        self.produce("b", partition=1, client="other")
        self.assertIn("Policy violation", self.produce("c", partition=1, status=1))
        self.assertEqual(self.ctl("offsets t").split(), ["t:0:1", "t:1:1"])

    def test_a_failure_after_the_append_duplicates_without_idempotence(self):
        self.ctl("inject Produce error=NOT_ENOUGH_REPLICAS_AFTER_APPEND count=1 when=after")
        self.produce("twice")
        self.ctl("inject Produce disconnect count=1 when=after")
        self.produce("once", "-X", "enable.idempotence=true")
        self.ctl("wait injection 2")
        self.assertEqual(self.read(), ["twice", "twice", "once"])

    def test_a_delay_makes_the_response_late(self):
        self.ctl("inject Produce delay=700ms count=1")
        self.produce("a")
        self.ctl(*(f"delay {broker}->slow 300ms" for broker in (1, 2, 3)))
        self.produce("b", client="slow")
        for client, least in (("app", 700), ("slow", 300)):
            amount, unit = re.search(r"Produce v\d+ +\d+ +(\d+)(us|ms|s)", self.ctl(f"transcript {client}")).groups()
            self.assertGreaterEqual(int(amount) * {"us": 0.001, "ms": 1, "s": 1000}[unit], least)

    def test_a_consumer_survives_errors_in_each_of_its_apis(self):
        self.produce("a")
        rules = {
            "FindCoordinator": "COORDINATOR_NOT_AVAILABLE group=g",
            "JoinGroup": "COORDINATOR_LOAD_IN_PROGRESS group=g",
            "SyncGroup": "REBALANCE_IN_PROGRESS",
            "OffsetFetch": "UNSTABLE_OFFSET_COMMIT topic=t",
            "ListOffsets": "NOT_LEADER_OR_FOLLOWER topic=t partition=0",
            "Fetch": "NOT_LEADER_OR_FOLLOWER topic=t partition=0",
            "OffsetCommit": "COORDINATOR_LOAD_IN_PROGRESS group=g",
        }
        self.ctl(*(f"inject {api} error={rule} client=reader count=1" for api, rule in rules.items()))
        settings = ["-X", "auto.offset.reset=earliest", "-X", "auto.commit.interval.ms=100"]
        self.start(*self.kcat_words(*settings, "-G", "g", "t", client="reader"))
        self.ctl("wait group g members=1 timeout=100s", "wait offset t-0 1 group=g timeout=100s")
        self.assertEqual(self.ctl("injections").count(" done "), len(rules))
        transcript = self.ctl("transcript reader")
        for api, rule in rules.items():
            self.assertRegex(transcript, rf" {api} v.* {rule.split()[0]} \(injected\)")

    def test_a_metadata_error_is_set_on_the_topic_and_keeps_the_brokers(self):
        self.ctl("inject Metadata error=LEADER_NOT_AVAILABLE topic=t")
        listing = self.kcat("-L", "-t", "t")
        self.assertIn(" 3 brokers:", listing)
        self.assertRegex(listing, r'topic "t" with 0 partitions: .*Leader not available')

    def test_a_wait_that_times_out_names_the_state(self):
        self.assertIn("the high watermark of t-0 is 0", self.ctl("wait offset t-0 1 timeout=100ms", status=1))

    def test_metrics_count_isr_changes_and_lag_by_partition(self):
        self.ctl("consumer start c group=g topic=t auto.commit.interval.ms=100", "wait offset t-0 0 group=g", "consumer stop c")
        self.ctl("settle", "produce t-0 count=4", "stop broker 3", "settle", "start broker 3", "settle")
        with urllib.request.urlopen(self.addresses["metrics"], timeout=60) as response:
            page = response.read().decode()
        # Two partitions of t and one of __consumer_offsets.
        self.assertIn('isrshrinks_total{broker="3"} 3\n', page)
        self.assertIn('isrexpands_total{broker="3"} 3\n', page)
        self.assertIn('isrshrinks_total{broker="1"} 0\n', page)
        self.assertIn("activecontrollercount 1\n", page)
        self.assertIn('kafka_consumergroup_group_lag{group="g",topic="t",partition="0"} 4\n', page)


if __name__ == "__main__":
    unittest.main()
