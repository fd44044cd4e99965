"""`highwater verify` passes only what it has checked, and blames the application only for what it did."""

import json
import sys
import unittest

import command_test
from command_test import CONSUME_KEYS, PRODUCE

EARLIEST = CONSUME_KEYS.replace(" -u ", " -u -X auto.offset.reset=earliest ")
SILENT = EARLIEST.replace("processed %k", "%k")
IDEMPOTENT = f"{PRODUCE} -X enable.idempotence=true"
WRITE_BILLS = IDEMPOTENT.replace("orders", "bills")

# It sends one ShareFetch request of version 1 without topics, and waits for the response.
SHARE_FETCH = """
import os, socket, struct
host, port = os.environ["KAFKA_BROKERS"].split(",")[0].rsplit(":", 1)
request = struct.pack(">hhih2s", 78, 1, 1, 1, b"c") + b"\\2g\\2m" + struct.pack(">6i", 0, 0, 1, 1000, 10, 10) + b"\\1\\1\\0"
with socket.create_connection((host, int(port))) as broker:
    broker.sendall(struct.pack(">i", len(request)) + request)
    assert broker.recv(4)
"""


def findings(run):
    return [(each["check"], each["cause"], each["count"]) for each in run["findings"]]


class Verdict(command_test.VerifyTest):
    def unjudged(self, options, script):
        """Returns the reason of the last run, which must not be judged."""
        done = self.run_program("verify", "--json", *options.split(), "--", "sh", "-c", script, status=2)
        run = json.JSONDecoder().raw_decode(done)[0]["runs"][-1]
        self.assertEqual(run["result"], "not_judged", run)
        return run["reason"]

    def test_a_consumer_that_reports_nothing_is_not_passed(self):
        reason = self.unjudged("--only baseline --feed orders --feed-first", f"{SILENT} -e")
        self.assertIn("Print `processed ID`", reason)

    def test_a_consumer_that_leaves_half_of_the_feed_is_not_passed(self):
        reason = self.unjudged("--only baseline --feed orders --feed-first", f"{EARLIEST} -c 100 -X enable.auto.commit=false")
        self.assertIn("100 of 200 fed records neither processed nor committed", reason)

    def test_a_consumer_that_stops_at_the_end_of_the_topic_gets_the_feed_first(self):
        runs = self.runs("--only leader-killed --feed orders --feed-first", f"{EARLIEST} -e", status=0)
        self.assertEqual({(run["result"], run["counts"]["processed"]) for run in runs.values()}, {("passed", 200)})

    def test_a_consumer_that_ends_after_its_first_fetch_is_seen(self):
        script = 'kcat -C -b "$KAFKA_BROKERS" -t orders -c 5 -f "processed %k\\n"'
        for _ in range(5):
            runs = self.runs("--only baseline --expect at-most-once --feed orders --feed-first", script, status=0)
            self.assertEqual({run["counts"]["processed"] for run in runs.values()}, {5})

    def test_a_kill_that_finds_the_consumer_idle_is_not_passed(self):
        # It has read everything long before its timer commits.
        script = "exec " + EARLIEST.replace("interval.ms=100", "interval.ms=8000")
        options = "--only app-killed-after-commit --feed orders --feed-first"
        done = self.run_program("verify", "--json", *options.split(), "--", "sh", "-c", script, status=2)
        run = json.JSONDecoder().raw_decode(done)[0]["runs"][-1]
        self.assertEqual(run["result"], "not_exercised", run)
        self.assertRegex(run["reason"], "no record was waiting for the consumer.* without --feed-first")

    def test_a_kill_in_a_burst_passes_and_says_what_it_did_not_try(self):
        text = self.verify("--only app-killed-after-commit --feed orders", f"exec {EARLIEST}", status=0)
        self.assertRegex(text, "(PASS|WARN) +app-killed-after-commit")
        self.assertRegex(text, "Limit: .* a crash between two steps of processing one record was not tested")

    def test_a_share_group_is_not_passed(self):
        (self.folder / "share.py").write_text(SHARE_FETCH)
        share = f"{sys.executable} share.py"
        for options, script in (("", f"{share} && echo 1 | {PRODUCE} && echo confirmed 1"), ("--feed orders", share)):
            with self.subTest(options):
                self.assertIn("uses a share group", self.unjudged(f"--only baseline {options}", script))

    def test_a_password_in_the_last_words_stays_in_the_private_log(self):
        (self.folder / "fails.sh").write_text("echo cannot log in with sasl.password=sesame >&2; exit 3")
        text = self.verify("--only baseline --junit j.xml", "sh fails.sh", status=2)
        for shared in (text, (self.folder / "j.xml").read_text(), (self.folder / "verify-out/report.html").read_text()):
            self.assertIn("cannot log in with sasl.password=[hidden]", shared)
            self.assertNotIn("sesame", shared)
        self.assertEqual((self.folder / "verify-out/baseline.err").stat().st_mode & 0o077, 0)

    def test_a_commit_never_wins_the_race_with_the_kill(self):
        options = "--only app-killed-before-commit --feed orders --expect exactly-once"
        run = self.runs(options, f"exec {EARLIEST}", status=1)["app-killed-before-commit"]
        self.assertEqual([each[:2] for each in findings(run)], [("processed-twice", "uncommitted-offsets")])

    def test_the_first_commit_is_held_however_soon_it_comes(self):
        script = "exec " + CONSUME_KEYS.replace("interval.ms=100", "interval.ms=10")
        run = self.runs("--only app-killed-before-commit --feed orders", script, status=1)["app-killed-before-commit"]
        self.assertEqual([each[:2] for each in findings(run)], [("skipped", "offset-reset")])

    def test_a_late_burst_is_hit_whatever_its_client_id(self):
        for client in ("job-$$", ""):
            with self.subTest(client):
                script = f"(sleep 2; seq 5) | {PRODUCE} -X acks=1 -X client.id={client} && echo confirmed 1"
                runs = self.runs("--only leader-killed-lagging,lost-response", script, status=1)
                self.assertIn(("lost", "weak-acks", 5), findings(runs["leader-killed-lagging"]))
                self.assertEqual(findings(runs["lost-response"])[0][0], "duplicated")

    def test_a_restarted_job_may_finish_before_it_is_judged(self):
        script = f"(sleep 2; seq 5) | {IDEMPOTENT}"
        run = self.runs("--only app-killed-after-produce --expect exactly-once", script, status=1)["app-killed-after-produce"]
        self.assertEqual(findings(run), [("duplicated", "resent-after-restart", 5)])

    def test_a_count_that_grows_beyond_the_baselines_fails_exactly_once(self):
        # The counts from 1 to 20 look like the ids of the feed. After the restart, the counter goes on from its file.
        count = f'while read -r _; do echo >> "n$HIGHWATER_VERIFY_RUN"; wc -l < "n$HIGHWATER_VERIFY_RUN" | {WRITE_BILLS}; done'
        slow_commits = SILENT.replace("interval.ms=100", "interval.ms=2000")
        options = "--only app-killed-before-commit --feed orders --records 20 --expect exactly-once"
        run = self.runs(options, f"{slow_commits} | {count}", status=1)["app-killed-before-commit"]
        self.assertRegex(run["findings"][0]["evidence"], r"too many: \d+ against 20 in the baseline")

    def test_two_baselines_that_differ_are_no_reference(self):
        script = f"{SILENT} -e | sed s/.*/x$$/ | {WRITE_BILLS}"
        reason = self.unjudged("--only baseline --feed orders --feed-first --records 5", script)
        self.assertIn("two baselines wrote different keys or values", reason)

    def test_a_rejected_record_is_unknown_without_a_report(self):
        (self.folder / "rejected.hw").write_text("@await produce\ninject Produce error=POLICY_VIOLATION count=1\n@await failure\n")
        service = f"while :; do date +%N | {PRODUCE}; sleep 0.1; done"
        self.assertIn("1 record rejected and never sent again", self.unjudged("--fault rejected.hw --only rejected", service))

    def test_a_topic_that_is_named_like_a_changelog_is_read(self):
        script = f'seq 5 | {PRODUCE.replace("orders", "orders-changelog")} && seq 5 | sed "s/^/confirmed /"'
        done = self.run_program("verify", "--json", "--only", "baseline", "--", "sh", "-c", script, status=0)
        self.assertEqual([findings(run) for run in json.JSONDecoder().raw_decode(done)[0]["runs"]], [[]])

    def test_the_ids_of_one_topic_do_not_vouch_for_another(self):
        fault = "@await produce\ninject Produce error=POLICY_VIOLATION topic=bills count=1\n@await failure\n"
        (self.folder / "rejected.hw").write_text(fault)
        service = (
            f"n=0; while :; do n=$((n + 1)); echo $n | {PRODUCE} && echo confirmed $n; echo x | {WRITE_BILLS}; sleep 0.1; done"
        )
        self.assertIn("their topic has none of the ids", self.unjudged("--fault rejected.hw --only rejected", service))

    def test_the_producer_with_the_weakest_acks_is_hit(self):
        weak = PRODUCE.replace("orders", "bills") + " -X acks=1"
        service = f"while :; do date +%N | {PRODUCE}; sleep 0.1; done & while sleep 1; do date +%N | {weak}; done"
        text = self.verify("--only leader-killed-lagging", service, status=1)
        self.assertRegex(text, "acknowledged but lost in bills-0")
        self.assertIn("uses acks=1", text)

    def test_the_final_signal_is_not_the_applications_fault(self):
        # Each record is confirmed a moment before it is sent, so the signal always finds one on its way.
        service = f"n=0; while :; do n=$((n + 1)); echo confirmed $n; sleep 0.5; echo $n | {PRODUCE}; done"
        self.assertEqual(self.runs("--only baseline", service, status=0)["baseline"]["findings"], [])

    def test_a_restart_that_has_not_connected_is_not_a_stall(self):
        script = f'[ -e "ran$HIGHWATER_VERIFY_RUN" ] && sleep 600; touch "ran$HIGHWATER_VERIFY_RUN"; exec {EARLIEST}'
        reason = self.unjudged("--only app-killed-before-commit --feed orders --timeout 5 --jobs 1", script)
        self.assertIn("the restarted command did not connect within 5 s", reason)

    def test_a_stall_names_the_last_request_and_its_response(self):
        (self.folder / "rejected.hw").write_text("@await produce\ninject Produce error=POLICY_VIOLATION count=1\n@await failure\n")
        service = f"while date +%N | {PRODUCE}; do sleep 0.1; done; sleep 600"
        run = self.runs("--fault rejected.hw --only rejected --timeout 5", service, status=1)["rejected"]
        self.assertRegex(
            run["findings"][0]["explanation"], r"was Produce to broker \d, .* earlier, which returned POLICY_VIOLATION"
        )

    def test_an_open_transaction_that_blocks_readers_is_mentioned(self):
        script = f"seq 3 | {PRODUCE} -X transactional.id=job-$$"
        run = self.runs("--only app-killed-after-produce", script, status=0)["app-killed-after-produce"]
        self.assertIn("An open transaction blocks read_committed consumers of orders-0 at offset 0", " ".join(run["notes"]))


if __name__ == "__main__":
    unittest.main()
