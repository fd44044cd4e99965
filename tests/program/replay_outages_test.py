"""The story of an incident begins with what clients lost. Recordings of Apache Kafka have what its producers saw."""

import json
import re
import unittest

from replay_coverage_test import said
from replay_test import TESTS, ReplayCase, events, run, texts

OUTAGES = sorted(path.parent for path in (TESTS / "data" / "outages").glob("*/expected.json"))
LOGS = TESTS / "data" / "logs"
# A producer needs a timeout and a metadata refresh to find a new leader.
CLIENT_DELAY_MS = 2500
VERBS = {"stop": "was shut down", "kill": "crashed"}


def input_sets(folder):
    return {"all": [folder / "logs"], "broker logs": sorted(folder.glob("logs/*/*.gz"))}


def story_of(replay):
    return [each for each in replay["summary"] if each["section"] == "story"]


def names(partition, text):
    return partition in text or f"{partition.rpartition('-')[0]} (" in text


def words(statements):
    return sum(len(each["text"].split()) for each in statements)


class RecordedOutages(ReplayCase):
    # Several tests read the same replays, and none changes them.
    replays = {}

    def each_replay(self):
        self.assertEqual(len(OUTAGES), 4)
        for folder in OUTAGES:
            for name, paths in input_sets(folder).items():
                title = f"{folder.name}, {name}"
                if title not in self.replays:
                    self.replays[title] = self.replay(*paths)
                yield title, json.loads((folder / "expected.json").read_text()), self.replays[title]

    def test_failures_are_told_in_their_order_and_at_their_time(self):
        for name, expected, replay in self.each_replay():
            with self.subTest(name):
                done = [step for step in expected["actions"] if step["action"].split()[0] in VERBS]
                told = [each for each in story_of(replay) if re.match(r"Broker \d (was shut down|crashed)", each["text"])]
                self.assertEqual(len(told), len(done))
                for step, statement in zip(done, told, strict=True):
                    how, _, broker = step["action"].split()
                    self.assertTrue(statement["text"].startswith(f"Broker {broker} {VERBS[how]}"), statement)
                    # The last heartbeat came at most 500 ms before a crash.
                    most = 30000 if "between this time" in statement["text"] else 600
                    self.assertTrue(-600 < step["ms"] - statement["ms"] < most, (step, statement))

    def test_each_stall_of_a_producer_is_named_and_bounded(self):
        stalls = 0
        for name, expected, replay in self.each_replay():
            blocked = re.search(
                r"Writes to (.*?), and with acks=all to (.*?), were blocked for up to ([\d.]+) s", said(replay, "story")
            )
            for stall in (each for each in expected["stalls"] if each["to_ms"] - each["from_ms"] > CLIENT_DELAY_MS):
                with self.subTest(name, stall=stall):
                    stalls += 1
                    self.assertTrue(names(stall["partition"], blocked[1] + (blocked[2] if stall["acks"] == "all" else "")))
                    self.assertLess(stall["to_ms"] - stall["from_ms"], float(blocked[3]) * 1000 + CLIENT_DELAY_MS)
        self.assertGreater(stalls, 20)

    def test_no_write_with_acks_all_succeeded_without_a_controller(self):
        found = []
        for name, expected, replay in self.each_replay():
            changes = [event for event in replay["events"] if event["kind"] == "controller"]
            for lost, back in zip(changes, changes[1:], strict=False):
                if lost["text"] == "No controller is active":
                    found.append(name)
                    stalls = [each for each in expected["stalls"] if each["acks"] == "all"]
                    self.assertEqual(len(stalls), 3)
                    self.assertLess(max(each["from_ms"] for each in stalls), lost["ms"] + 600, name)
                    self.assertGreater(min(each["to_ms"] for each in stalls), back["ms"], name)
                    self.assertRegex(said(replay, "story"), r"no active controller for (19|2\d)\.\d s")
        self.assertEqual(found, [name for name, _, _ in self.each_replay() if "crash-during-restart" in name])

    def test_each_acknowledged_record_that_was_lost_is_in_the_first_sentence(self):
        losses = 0
        for name, expected, replay in self.each_replay():
            for key, offsets in expected["lost"].items():
                with self.subTest(name):
                    losses += 1
                    pattern = rf"\d+ uncommitted records? w\w+ discarded in {key.split()[0]}, at offsets? (\d+)(?: to (\d+))?\."
                    told = re.match(pattern, story_of(replay)[0]["text"])
                    self.assertEqual((int(told[1]), int(told[2] or told[1])), (offsets[0], offsets[-1]))
        self.assertEqual(losses, 4)

    def test_a_short_incident_has_a_short_summary_without_reservations(self):
        for name, _, replay in self.each_replay():
            with self.subTest(name):
                self.assertLess(words(story_of(replay)), 150)
                self.assertLess(words(replay["summary"]), 350)
                self.assertNotIn("has no INFO lines", json.dumps(replay["summary"]))

    def test_a_simulation_repeats_each_stop_as_a_stop_and_the_lost_quorum(self):
        scenario = self.folder / "a.hw"
        for folder in OUTAGES:
            actions = [step["action"] for step in json.loads((folder / "expected.json").read_text())["actions"]]
            for name, paths in input_sets(folder).items():
                with self.subTest(folder.name, inputs=name):
                    self.assertEqual(run("replay", *paths, "--simulate", scenario)[0], 0)
                    commands = re.findall(r"^(?:stop|kill|start) broker \d", scenario.read_text(), re.MULTILINE)
                    self.assertEqual(commands, [action for action in actions if not action.startswith(("pause", "resume"))])
                    scenario.write_text(scenario.read_text() + "events kind=controller\n")
                    code, out, errors = run("play", scenario)
                    self.assertEqual((code, "quorum leader" in out), (0, "crash-during-restart" in folder.name), errors)

    def test_a_simulation_leaves_the_election_of_the_last_known_leader_to_the_controller(self):
        scenario = self.folder / "a.hw"
        logs = next(folder for folder in OUTAGES if folder.name == "crash-during-restart") / "logs"
        self.assertIn("the controller chose the last known leader", said(self.replay(logs), "story"))
        self.assertEqual(run("replay", logs, "--simulate", scenario)[0], 0)
        self.assertNotIn("unclean", scenario.read_text())
        scenario.write_text(scenario.read_text() + "events kind=leader_unclean\n")
        self.assertRegex(run("play", scenario)[1], r"leader_unclean +clicks-1")

    def test_a_log_whose_cluster_id_is_only_in_vote_requests_is_not_merged_into_another_cluster(self):
        ours, theirs = OUTAGES[0] / "logs", OUTAGES[1] / "logs" / "node-2" / "server.log.gz"
        replay = self.replay(ours, theirs, status=2)
        self.assertIn("is from another cluster and was left out", said(replay, "damage"))
        self.assertEqual(events(replay), events(self.replay(ours)))


class WrittenIncidents(ReplayCase):
    def test_a_lost_quorum_is_told_with_the_crash_that_caused_it(self):
        replay = self.replay(LOGS / "quorum-lost")
        self.assertRegex(
            said(replay, "story"),
            r"^There was no active controller for 3.0 min.* "
            r"Writes to parcels-0 were blocked for up to 3.2 min before broker 3's fencing\..* "
            r"Broker 2 was shut down\. Broker 3 crashed between this time and 09:05:00.500 while broker 2 was down\. "
            r"Broker 2 was up again\.",
        )
        self.assertNotIn("No partition was offline from", said(replay, "availability"))

    def test_a_follower_that_is_cut_off_shows_no_lost_quorum(self):
        logs = {path.relative_to(LOGS): path.read_text() for path in (LOGS / "acks1").glob("*/*.log")}
        doubt = "[2024-03-04 09:01:30,000] INFO [RaftManager id=3] Transitioning to Prospective state due to fetch timeout (x.Y)\n"
        logs = {name: re.sub(r"(?=\[2024-03-04 09:02:00)", doubt * ("node-3" in name.parts), text) for name, text in logs.items()}
        self.assertNotIn("controller for", said(self.replay(*self.write_logs(logs)), "story"))

    def test_a_frozen_leader_blocks_writes_for_longer_than_the_session_timeout(self):
        setting = "KafkaConfig values: \n\tbroker.session.timeout.ms = 9000\n"
        logs = {path.relative_to(LOGS): path.read_text() for path in (LOGS / "acks1").glob("*/*.log")}
        logs = {name: text.replace("KafkaConfig values: \n", setting) for name, text in logs.items()}
        self.assertIn(
            "blocked for up to 25.2 s, because clients of a frozen leader", said(self.replay(*self.write_logs(logs)), "story")
        )

    def test_an_outage_of_every_broker_is_the_headline(self):
        self.assertRegex(texts(self.replay(LOGS / "only-broker"), "story")[0], "^The only broker in the logs was down for")
        self.assertNotIn("were down", said(self.replay(OUTAGES[0] / "logs"), "story"))

    def test_partitions_share_a_clause(self):
        story = said(self.replay(OUTAGES[1] / "logs"), "story")
        self.assertEqual(story.count("under min ISR for"), 1, story)
        self.assertIn("orders-0, orders-1 and orders-2 were under min ISR", story)

    def test_a_level_in_lower_case_is_read(self):
        self.assertGreater(len(self.replay(LOGS / "json-lower-level.log")["events"]), 10)

    def test_credentials_in_a_url_or_header_are_hidden(self):
        replay = json.dumps(self.replay(LOGS / "secret-in-url.log"))
        self.assertIn("https://svc:[hidden]@", replay)
        self.assertNotIn("Madeup", replay)

    def test_records_above_the_high_watermark_are_no_loss_for_acks_all(self):
        story = said(self.replay(LOGS / "acks1"), "story")
        self.assertRegex(
            story, "^24 uncommitted records were discarded in parcels-0, at offsets 119 to 142. That is no loss for acks=all"
        )
        self.assertNotIn("No replica truncated", story)

    def test_an_idle_broker_is_no_gap(self):
        self.assertEqual([each["limits"] for each in self.replay(LOGS / "quiet-cluster")["summary"] if each["limits"]], [])

    def test_each_reservation_is_stated_once(self):
        summary = self.replay(LOGS / "only-broker")["summary"]
        limits = {limit for each in summary for limit in each["limits"]}
        self.assertGreater(len(limits), 1)
        for limit in limits:
            self.assertEqual(sum(limit in each["text"] for each in summary), 1, limit)

    def test_the_log_of_the_only_controller_shows_the_length_of_an_outage(self):
        self.assertIn("parcels-0 was offline for 40 min.", texts(self.replay(LOGS / "only-broker"), "story"))

    def test_hours_offline_outrank_a_fencing(self):
        self.assertIn("parcels-0 was offline for 4.0 h.", texts(self.replay(LOGS / "most-serious.log"), "story"))

    def test_a_stalled_reassignment_is_named(self):
        self.assertIn("The reassignment of parcels-0 had to wait for broker 3.", texts(self.replay(LOGS / "reassignment"), "story"))

    def test_a_finished_reassignment_has_its_new_replicas(self):
        self.assertIn('reassignment ended, replicas 1,3"', json.dumps(self.replay(LOGS / "reassignment")))

    def test_a_crash_that_is_known_only_by_its_fencing_says_so(self):
        self.assertIn("Broker 3 crashed, and was fenced.", texts(self.replay(LOGS / "reassignment"), "story"))

    def test_a_time_without_a_controller_needs_no_topic(self):
        change = {"type": "broker_change", "status": "unknown", "source": None}
        rows = [
            {"format": "highwater-replay", "version": 3},
            *({"type": "broker", "id": node, "rack": ""} for node in (1, 2)),
            change | {"ms": 1700000000000, "node": 1, "happening": "no_controller"},
            change | {"ms": 1700000030000, "node": 2, "happening": "became_controller"},
            {"type": "end"},
        ]
        saved = self.write("gap.hwreplay", "".join(json.dumps(row) + "\n" for row in rows))
        self.assertIn("controller", said(self.replay(saved), "availability"))

    def test_a_new_leader_epoch_is_no_error_of_the_fetcher(self):
        self.assertNotIn("error", json.dumps(self.replay(LOGS / "routine-epoch.log")))


if __name__ == "__main__":
    unittest.main()
