"""The command line of `highwater verify`, with kcat and shell scripts as applications. HIGHWATER_PROGRAM names the program."""

import json
import os
import pathlib
import shlex
import signal
import subprocess
import tempfile
import time
import unittest
import xml.etree.ElementTree as ET

PROGRAM = os.path.abspath(os.environ["HIGHWATER_PROGRAM"])
PRODUCE = 'kcat -P -b "$KAFKA_BROKERS" -t orders -p 0'
CONSUME = "kcat -b \"$KAFKA_BROKERS\" -G readers -u -q -X auto.commit.interval.ms=100 -f 'processed %s\\n' orders"

CONSUME_KEYS = CONSUME.replace("%s", "%k")


def has_ended(pid):
    try:
        return pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2].startswith("Z")
    except FileNotFoundError, ProcessLookupError:
        return True


class VerifyTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def run_program(self, *words, status):
        done = subprocess.run([PROGRAM, *words], cwd=self.folder, capture_output=True, text=True, timeout=120, check=False)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stdout + done.stderr if status == 2 else done.stdout

    def verify(self, options, script, status):
        return self.run_program("verify", *options.split(), "--", "sh", "-c", script, status=status)

    def runs(self, options, script, status):
        return {run["fault"]: run for run in json.loads(self.verify(f"--json {options}", script, status))["runs"]}

    def wait_until(self, condition):
        deadline = time.monotonic() + 60
        while not condition():
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.01)


class Command(VerifyTest):
    def test_a_finding_has_its_evidence_fix_session_and_reports(self):
        text = self.verify("--only lost-response,rebalance --expect exactly-once --junit j.xml", f"echo a | {PRODUCE}", status=1)
        self.assertRegex(text, r"FAIL +lost-response +3 extra copies of 1 record in orders-0 \(offsets 1\.\.3\)")
        self.assertIn("The producer retried without idempotence. Set enable.idempotence=true.", text)
        self.assertRegex(text, r"SKIP +rebalance +not exercised: the application uses no consumer group")
        self.assertIn("Print `confirmed ID`", text)
        self.assertIn("timeouts were shortened", text)
        self.assertIn("No outage was measured", text)
        self.assertIn("3 extra copies of 1 record", (self.folder / "verify-out/report.html").read_text())
        page = (self.folder / "verify-out/report.html").read_text()
        self.assertIn("Highwater verify: failed</h1>", page)
        self.assertIn('href="lost-response.err"', page)
        self.assertGreater(float(ET.parse(self.folder / "j.xml").find(".//testcase").get("time")), 0)
        cases = {case.get("name"): [child.tag for child in case] for case in ET.parse(self.folder / "j.xml").iter("testcase")}
        self.assertEqual(cases, {"baseline": [], "lost-response": ["failure"], "rebalance": ["skipped"]})
        session = self.folder / "verify-out/lost-response.hwsession"
        header = json.loads(session.read_bytes().partition(b"\n")[0])
        self.assertGreater(header["open_at"], 0)
        self.assertIn("3 extra copies of 1 record", header["caption"]["headline"])
        # `link` replays a session, and warns if the result differs.
        link = subprocess.run([PROGRAM, "link", session], capture_output=True, text=True, check=True)
        self.assertEqual(link.stderr, "")
        repeat = shlex.split(text.partition("Repeat: ")[2].partition("\n")[0])
        self.assertIn("3 extra copies of 1 record", self.run_program(*repeat[1:], status=1))

    def test_the_longest_outage_is_in_each_summary(self):
        script = f"echo a | {PRODUCE} && echo confirmed a"
        text = self.verify("--only long-outage --outage 2", script, status=0)
        for summary in (text, (self.folder / "verify-out/report.html").read_text()):
            self.assertRegex(summary, r"The longest outage in a judged run lasted [\d.]+ s \(long-outage\)")
        report = json.loads(self.verify("--json --only long-outage --outage 2", script, status=0))
        self.assertEqual(report["longest_outage"]["fault"], "long-outage")
        self.assertTrue(1.9 < report["longest_outage"]["seconds"] < report["runs"][1]["seconds"], report)
        self.assertIn("--outage 2", report["runs"][1]["repeat"])

    def test_the_long_outage_starts_first_and_ends_with_the_command(self):
        options = "--json --only leader-killed,lost-response,long-outage --outage 3600 --jobs 2"
        words = [PROGRAM, "verify", *options.split(), "--", "sh", "-c", f"echo a | {PRODUCE} -X acks=1"]
        done = subprocess.run(words, cwd=self.folder, capture_output=True, text=True, timeout=120, check=False)
        self.assertEqual(json.loads(done.stdout)["runs"][-1]["result"], "passed")
        self.assertRegex(json.loads(done.stdout)["runs"][-1]["notes"][0], r"The outage lasted only [\d.]+ s")
        self.assertLess(done.stderr.index("running long-outage"), done.stderr.index("running lost-response"))

    def test_an_id_beyond_the_searched_bytes_is_not_called_dropped(self):
        values = [{"text": "x" * (3000 if number == 3 else number), "id": f"o{number}"} for number in range(1, 6)]
        (self.folder / "values").write_text("".join(json.dumps(value) + "\n" for value in values))
        text = self.verify("--only baseline", f"{PRODUCE} < values && seq -f 'confirmed o%g' 5", status=2)
        self.assertIn("the first 2048 bytes of the values lack 1 confirmed id (id o3)", text)

    def test_the_guarantee_decides_what_fails(self):
        twice = self.runs("--only lost-response", f"echo a | {PRODUCE}", status=0)["lost-response"]
        self.assertEqual([(each["check"], each["severity"]) for each in twice["findings"]], [("duplicated", "warn")])
        self.assertEqual((twice["counts"]["sent"], twice["counts"]["stored"], twice["counts"]["confirmed"]), (1, 4, None))
        weak = f"seq 5 | {PRODUCE} -X acks=1 -X linger.ms=100"
        lost = self.runs("--only leader-killed-lagging", weak, status=1)["leader-killed-lagging"]
        self.assertEqual([(each["check"], each["cause"], each["count"]) for each in lost["findings"]], [("lost", "weak-acks", 5)])
        self.assertEqual(lost["counts"]["stored"], 0)
        self.assertIn("uses acks=1", self.verify("--only leader-killed-lagging --expect at-most-once", weak, status=0))

    def test_an_idempotent_command_passes_and_leaves_no_old_session(self):
        self.verify("--only lost-response --junit j.xml", f"echo a | {PRODUCE}", status=0)
        self.assertIn("extra copies", ET.parse(self.folder / "j.xml").findtext(".//system-out"))
        self.assertTrue((self.folder / "verify-out/lost-response.hwsession").exists())
        script = f"echo a | {PRODUCE} -X enable.idempotence=true && echo confirmed a"
        runs = self.runs("--only lost-response,leader-killed --expect exactly-once", script, status=0)
        self.assertEqual({(run["result"], run["counts"]["stored"]) for run in runs.values()}, {("passed", 1)})
        self.assertFalse((self.folder / "verify-out/lost-response.hwsession").exists())

    def test_a_fault_that_never_hits_is_not_passed(self):
        text = self.verify("--only lost-response", f"echo a | {PRODUCE} -X acks=0", status=2)
        self.assertRegex(text, r"SKIP +lost-response +not exercised: the application uses acks=0")
        self.assertIn("No fault could be judged", text)
        (self.folder / "late.hw").write_text("@await produce count=2\nkill broker $leader\n")
        text = self.verify("--fault late.hw --only late,leader-killed", f"echo a | {PRODUCE}", status=2)
        self.assertRegex(text, r"ERROR +late +not judged: the command ended while the fault waited for a write")

    def test_a_fault_of_the_users_finds_dropped_records(self):
        (self.folder / "rejected.hw").write_text(
            "# Every write is rejected.\n@await produce\ninject Produce error=POLICY_VIOLATION client=$client\n@await failure\n"
        )
        self.assertIn("Every write is rejected.", self.run_program("verify", "--list", "--fault", "rejected.hw", status=0))
        text = self.verify("--fault rejected.hw --only rejected", f"seq 3 | {PRODUCE} -X linger.ms=100; true", status=1)
        self.assertIn("3 records rejected and never sent again", text)
        self.assertIn("POLICY_VIOLATION", text)

    def test_a_consumer_gets_the_lines_of_a_file(self):
        (self.folder / "lines").write_bytes(b"\xef\xbb\xbffirst order\r\n\r\nsecond order\r\nsecond order\r\nthird")
        baseline = self.runs("--only baseline --expect exactly-once --feed orders=lines", CONSUME, status=0)["baseline"]
        self.assertEqual((baseline["counts"]["fed"], baseline["counts"]["processed"], baseline["findings"]), (4, 4, []))

    def test_several_copies_of_a_record_are_not_called_several_records(self):
        # The count needs all five records in one batch, and kcat sometimes sends the first alone.
        for _ in range(3):
            text = self.verify("--only lost-response", f"seq 5 | {PRODUCE} -X linger.ms=200", status=0)
            if "(offsets 5.." in text:
                break
        self.assertIn("15 extra copies of 5 records in orders-0", text)

    def test_a_fed_line_may_end_in_a_blank(self):
        (self.folder / "lines").write_text("first order \nsecond order\t\n third order\n")
        baseline = self.runs("--only baseline --feed orders=lines", f"{CONSUME} -c 3", status=0)["baseline"]
        self.assertEqual((baseline["counts"]["processed"], baseline["findings"]), (3, []))

    def test_passwords_on_the_command_line_stay_out_of_the_reports(self):
        words = ["--password", "MARKER one", "sasl.password=MARKER", "--url=https://svc:MARKER@db.invalid/", "-u", "svc:MARKER"]
        options = ["--only", "leader-killed-lagging", "--junit", "verify-out/junit.xml"]
        script = f"seq 5 | {PRODUCE} -X acks=1"
        text = self.run_program("verify", *options, "--", "sh", "-c", script, "sh", *words, status=1)
        self.assertIn("--password '[hidden]'", text)
        for content in (text.encode(), *(path.read_bytes() for path in (self.folder / "verify-out").iterdir())):
            self.assertNotIn(b"MARKER", content)

    def test_a_reset_to_the_latest_offset_is_the_only_cause_of_what_it_skips(self):
        run = self.runs("--only app-killed-before-commit --feed orders", CONSUME_KEYS, status=1)["app-killed-before-commit"]
        self.assertEqual([(each["check"], each["cause"]) for each in run["findings"]], [("skipped", "offset-reset")])
        self.assertEqual(run["findings"][0]["count"], 200 - run["counts"]["processed"])

    def test_buffered_output_is_not_called_skipped(self):
        script = "exec " + CONSUME_KEYS.replace(" -u ", " -X auto.offset.reset=earliest ")
        run = self.runs("--only app-killed-after-commit --feed orders --allow-unjudged", script, status=0)[
            "app-killed-after-commit"
        ]
        self.assertEqual((run["result"], run["findings"], run["counts"]["processed"]), ("not_judged", [], None))
        self.assertIn("Flush each line", run["not_checked"][0])

    def test_a_fault_does_not_explain_what_the_baseline_had_too(self):
        script = CONSUME.replace("%s", "%o").replace(" -u ", " -u -X auto.offset.reset=earliest ")
        runs = self.runs("--only app-killed-after-commit --feed orders", script, status=1)
        self.assertEqual({each["cause"] for run in runs.values() for each in run["findings"]}, {"unknown"})

    def test_ids_that_match_no_record_are_not_called_lost(self):
        baseline = self.runs("--only baseline --allow-unjudged", f"echo a | {PRODUCE}; echo confirmed z", status=0)["baseline"]
        self.assertEqual((baseline["result"], baseline["findings"]), ("not_judged", []))
        self.assertIn("The confirmed ids were not found", baseline["not_checked"][0])

    def test_a_command_that_does_not_work_gets_a_clear_message(self):
        for script, timeout, message in (
            ("echo no settings >&2; exit 3", 20, "exited with status 3 (no settings) and never connected"),
            ("kill -SEGV $$", 20, "was ended by signal 11"),
            ("sleep 600", 1, "ran for 1 s and never connected. It must read the brokers' addresses from KAFKA_BROKERS"),
            ('kcat -L -b "$KAFKA_BROKERS"', 20, "connected, but wrote no record"),
            (CONSUME, 4, "found no records in orders. Add --feed orders"),
            (f"echo a | {PRODUCE}; exit 4", 20, "exited with status 4, although there was no fault"),
            ("yes", 60, "wrote more than 64 MiB of output"),
        ):
            with self.subTest(script):
                self.assertIn(message, self.verify(f"--timeout {timeout} --topic orders:1", script, status=2))
        self.assertLess((self.folder / "verify-out/baseline.out").stat().st_size, 1 << 20)

    def test_invalid_options_are_refused_and_lose_nothing(self):
        (self.folder / "mine").mkdir()
        (self.folder / "mine/report.html").write_text("mine")
        (self.folder / "typo.hw").write_text("@await traffic\nkill broker $laeder\n")
        for words, message in (
            ("", "no command was given"),
            ("python3 app.py", "write `--` before it"),
            ("-- ./missing", "the command './missing' was not found"),
            ("--only everything -- true", "there is no fault named 'everything'"),
            ("--fault typo.hw -- true", "typo.hw:2: unknown variable $laeder"),
            ("--feed orders=missing -- true", "--feed missing"),
            ("--topic orders:1:9 -- true", "orders"),
            ("--out mine -- true", "has files that `verify` did not write"),
            ("--junit typo.hw -- true", "--junit"),
            ("--outage 0 -- true", "--outage"),
            ("--preset 9 -- true", "available presets"),
            ("--confirmed ( -- true", "--confirmed: Regular expression"),
            ("--confirmed sent -- true", "exactly one group"),
            ("--processed (a) -- true", "--processed needs --feed"),
            ("--feed-first -- true", "--feed-first needs --feed"),
            ("--set min.insync.replicas=many -- true", "min.insync.replicas"),
        ):
            with self.subTest(words):
                self.assertIn(message, self.run_program("verify", *words.split(), status=2))
        self.assertEqual((self.folder / "mine/report.html").read_text(), "mine")

    def test_a_fault_that_cannot_run_prevents_a_pass(self):
        (self.folder / "absent.hw").write_text("@await produce\nkill broker 0\n")
        options = "--fault absent.hw --only absent,lost-response"
        text = self.verify(options, f"echo a | {PRODUCE}", status=2)
        self.assertRegex(text, r"ERROR +absent +not judged")
        self.assertIn("--allow-unjudged", text)
        self.verify(f"{options} --allow-unjudged", f"echo a | {PRODUCE}", status=0)

    def test_a_run_that_times_out_at_its_start_is_repeated(self):
        # Only the second start hangs.
        script = f'echo >> starts; [ "$(wc -l < starts)" = 2 ] && sleep 600; echo a | {PRODUCE}; echo confirmed a'
        self.assertEqual(self.runs("--only lost-response --timeout 5", script, status=0)["lost-response"]["result"], "passed")
        self.assertEqual((self.folder / "starts").read_text(), "\n" * 3)

    def test_an_own_fault_replaces_the_built_in_one_of_its_name(self):
        for name in ("leader-killed", "write-failed", "baseline"):
            (self.folder / f"{name}.hw").write_text("# Mine.\nadvance 1s\n")
        for name in ("leader-killed", "write-failed"):
            listed = self.run_program("verify", "--list", "--fault", f"{name}.hw", status=0)
            self.assertEqual([line.split() for line in listed.splitlines() if line.startswith(f"{name} ")], [[name, "Mine."]])
        for files in (["baseline.hw"], ["leader-killed.hw"] * 2):
            options = [word for file in files for word in ("--fault", file)]
            self.assertIn("there is already a fault named", self.run_program("verify", "--list", *options, status=2))

    def test_the_child_of_a_start_script_gets_time_to_shut_down(self):
        service = f"trap 'sleep 0.5; echo done > flushed; exit' TERM; echo a | {PRODUCE}; while :; do sleep 0.1; done"
        self.verify("--only baseline", f"sh -c {shlex.quote(service)}; true", status=0)
        self.assertEqual((self.folder / "flushed").read_text(), "done\n")

    def test_existing_log_lines_report_ids_on_either_stream(self):
        consumer = CONSUME.replace("processed %s", "INFO handled:%k, fine").replace(" -u ", " -u -X auto.offset.reset=earliest ")
        options = r"--only baseline --feed orders --records 20 --processed handled:(\d+)"
        run = self.runs(options, f"{consumer} | grep --line-buffered -v :7, >&2", status=1)["baseline"]
        self.assertEqual([(each["check"], each["count"]) for each in run["findings"]], [("skipped", 1)])
        producer = f"printf 'a\\nb\\n' | {PRODUCE}; for id in a b c; do echo INFO saved:$id; done"
        self.assertIn("confirmed but never stored (id c)", self.verify("--only baseline --confirmed saved:(.)", producer, status=1))
        self.assertIn("--confirmed matched no line", self.verify("--only baseline --confirmed sent:(.)", producer, status=2))

    def test_before_runs_first_in_each_run_and_must_succeed(self):
        script = f"echo app $HIGHWATER_VERIFY_RUN >> order; echo a | {PRODUCE}; echo confirmed a"
        words = ["verify", "--only", "lost-response", "--before"]
        self.run_program(*words, "echo reset $HIGHWATER_VERIFY_RUN >> order", "--", "sh", "-c", script, status=0)
        kinds, runs = zip(*map(str.split, (self.folder / "order").read_text().splitlines()), strict=True)
        self.assertEqual(kinds, ("reset", "app", "reset", "app"))
        self.assertTrue(runs[0] == runs[1] != runs[2] == runs[3], runs)
        text = self.run_program(*words, "echo no database >&2; exit 3", "--", "sh", "-c", script, status=2)
        self.assertIn("--before exited with status 3 (no database)", text)

    def test_drive_calls_a_service_and_confirms_its_records(self):
        # The service takes requests from a pipe. It ignores the third, which the caller confirms anyway.
        os.mkfifo(self.folder / "requests")
        service = f'exec 3<> requests; while read -r id <&3; do [ "$id" = 3 ] || echo "$id" | {PRODUCE}; touch "done-$id"; done'
        call = "n=$HIGHWATER_VERIFY_CALL; echo $n > requests; until [ -e done-$n ]; do sleep 0.01; done; echo confirmed $n"
        words = ["verify", "--only", "baseline", "--drive"]
        self.assertIn(
            "1 record confirmed but never stored (id 3)", self.run_program(*words, call, "--", "sh", "-c", service, status=1)
        )
        text = self.run_program(*words, "echo refused >&2; exit 7", "--timeout", "2", "--", "sleep", "600", status=2)
        self.assertIn("The last call of --drive exited with status 7 (refused)", text)

    def test_the_preset_and_settings_reach_the_cluster(self):
        options = "--only leader-killed-lagging --preset 3.9 --set num.partitions=5 --set highwater.startup.ms=300"
        text = self.verify(options, f'seq 5 | {PRODUCE} -X acks=1; kcat -L -b "$KAFKA_BROKERS" -t orders', status=1)
        self.assertIn("with 5 partitions", (self.folder / "verify-out/baseline.out").read_text())
        self.assertNotIn("highwater.startup.ms=200", text)
        self.assertIn("--preset 3.9 --set num.partitions=5", text)
        self.assertIn(b"preset=3.9", (self.folder / "verify-out/leader-killed-lagging.hwsession").read_bytes())

    def test_a_rebalance_is_judged_on_a_preset_without_kip_848(self):
        script = CONSUME_KEYS.replace(" -u ", " -u -X auto.offset.reset=earliest ")
        runs = self.runs("--preset 2.8 --only rebalance --feed orders", script, status=0)
        self.assertEqual(runs["rebalance"]["result"], "passed")

    def test_no_output_replaces_an_input_or_another_output(self):
        self.verify("--only baseline", f"echo a | {PRODUCE}; echo line", status=0)
        for options, message in (
            ("--feed orders=verify-out/baseline.out", "--out verify-out/baseline.out"),
            ("--junit verify-out/rebalance.err", "--junit verify-out/rebalance.err"),
            ("--junit missing/j.xml", "missing/j.xml"),
        ):
            with self.subTest(options):
                self.assertIn(message, self.verify(options, "touch ran", status=2))
                self.assertFalse((self.folder / "ran").exists())
        self.assertEqual((self.folder / "verify-out/baseline.out").read_text(), "line\n")

    def test_the_commands_arguments_are_passed_unchanged(self):
        arguments = ["--json", "-style", "[a,b]", "--", ""]
        self.run_program("verify", "--", "sh", "-c", 'printf "%s|" "$@" > seen', "sh", *arguments, status=2)
        self.assertEqual((self.folder / "seen").read_text(), "|".join(arguments) + "|")

    def test_no_process_survives(self):
        # One child leaves the process group, and all ignore SIGTERM.
        script = "trap '' TERM; sleep 600 & a=$!; setsid sleep 600 & echo $$ $a $! > new; mv new pids; "
        for ending, status in (("exit", 2), (signal.SIGINT, 130), (signal.SIGTERM, 130), (signal.SIGHUP, 130)):
            with self.subTest(ending):
                pids = self.folder / "pids"
                pids.unlink(missing_ok=True)
                words = [PROGRAM, "verify", "--timeout", "600", "--", "sh", "-c", script + ("exit" if ending == "exit" else "wait")]
                quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
                # The tests themselves may run under nohup.
                signal.signal(signal.SIGHUP, signal.SIG_DFL)
                with subprocess.Popen(words, cwd=self.folder, **quiet) as process:
                    self.wait_until(pids.exists)
                    if ending != "exit":
                        process.send_signal(ending)
                    self.assertEqual(process.wait(60), status)
                self.wait_until(lambda file=pids: all(has_ended(pid) for pid in file.read_text().split()))


if __name__ == "__main__":
    unittest.main()
