"""The program does what an option or a command asks for, or says that it did not."""

import json
import os
import pathlib
import signal
import subprocess
import tempfile
import unittest
import urllib.request

PROGRAM = os.path.abspath(os.environ["HIGHWATER_PROGRAM"])
DESCRIBE = "Topic: t\tPartitionCount: 1\tConfigs: \nTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n"


class UnmetRequests(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def run_program(self, *words, given=""):
        return subprocess.run(
            [PROGRAM, *words], input=given, cwd=self.folder, capture_output=True, text=True, timeout=100, check=False
        )

    def file(self, name, text):
        (self.folder / name).write_text(text.replace("; ", "\n") + "\n", encoding="utf-8")
        return name

    def serve(self, *options, before=()):
        command = [*before, PROGRAM, "serve", "--port", "0", "--json", "--ready-file", "ready", *options]
        process = subprocess.Popen(command, cwd=self.folder, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        for end in (process.stdin.close, process.stdout.close, process.wait, process.kill):
            self.addCleanup(end)
        return process, json.loads(process.stdout.readline())

    def test_controller_racks_need_controllers(self):
        for option, warns in (("", True), (" controllers=3", False)):
            done = self.run_program("play", self.file("s.hw", f"cluster brokers=3 racks=a,b,c controller-racks=a,a,b{option}"))
            self.assertEqual((done.returncode, "no effect without controllers=" in done.stderr), (0, warns), done.stderr)

    def test_play_checks_the_goals_of_a_lesson(self):
        setup = "@lesson;   en: T; @step;   en: S; cluster brokers=3; topic create t replication=2; advance 1s"
        for goals, solution, fault in (
            ("@goal replicas 3", "topic alter t replication=3; advance 2s", ""),
            ("@goal replicas 3", "advance 2s", "is not met at the end"),
            ("@goal replicas 2", "advance 2s", "met before"),
            ("@goal replicas 3; @goal no-offline", "stop broker 0; stop broker 1; stop broker 2; advance 20s", "breaks this one"),
            ("@goal writing wbe", "advance 2s", "the producer wbe"),
            ("@goal retired 99", "advance 2s", "broker 99"),
        ):
            with self.subTest(goals=goals, solution=solution):
                done = self.run_program("play", self.file("l.hw", f"{setup}; {goals}; {solution}"))
                self.assertEqual(done.returncode, 1 if fault else 0, done.stderr)
                self.assertIn(fault, done.stderr)

    def test_import_does_not_replace_a_lesson(self):
        lesson = self.file("l.hw", "@lesson;   en: T; @step;   en: S; cluster brokers=3")
        done = self.run_program("import", self.file("describe.txt", DESCRIBE), "--out", lesson)
        self.assertEqual(done.returncode, 2, done.stderr)
        self.assertTrue((self.folder / lesson).read_text().startswith("@lesson"))

    def test_a_scrape_after_settle_shows_the_settled_state(self):
        short_sessions = ("--set", "broker.session.timeout.ms=1000", "--set", "broker.heartbeat.interval.ms=250")
        _, ready = self.serve("--metrics", "0", "--topic", "orders:1:3", *short_sessions)
        for command, active in (("stop broker 1", 2), ("bring-back", 3)) * 3:
            self.assertEqual(self.run_program("ctl", "--control", ready["control"], command, "settle").returncode, 0)
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(ready["metrics"], timeout=60) as page:
                self.assertIn(f"activebrokercount {active}\n", page.read().decode())

    def test_check_warns_of_controllers_with_zookeeper(self):
        for preset, warns in (("2.8", True), ("3.9", False)):
            done = self.run_program("check", "--runs", "1", "--seconds", "1", "--preset", preset, "--controllers", "3")
            self.assertEqual((done.returncode, "--controllers has no effect" in done.stderr), (0, warns))

    def test_check_on_real_brokers_warns_of_the_options_that_it_ignores(self):
        done = self.run_program("check", "--runs", "1", "--on", "kafka:missing", "--seconds", "60", "--flaws")
        self.assertIn("--seconds has no effect", done.stderr)
        self.assertIn("--flaws has no effect", done.stderr)
        self.assertNotIn("--preset", done.stderr)

    def test_compare_warns_of_an_assignment_that_it_cannot_extend(self):
        scenario = self.file("s.hw", "cluster brokers=3; topic create t assignment=1:2; produce t")
        for values, warns in (("1,2", False), ("2,3", True)):
            done = self.run_program("compare", scenario, "--vary", f"replication={values}")
            self.assertEqual((done.returncode, "cannot extend" in done.stderr), (0, warns))

    def test_import_warns_of_unused_options(self):
        describe = self.file("describe.txt", DESCRIBE)
        self.assertEqual(self.run_program("import", describe, "--take", "1").stderr, "")
        for option in ("--take", "--batch", "--config", "--token-command"):
            self.assertIn(f"{option} has no effect", self.run_program("import", describe, option, "2").stderr)

    def test_import_warns_of_too_few_racks(self):
        for rack, warns in (("b", True), ("c", False)):
            files = self.file("describe.txt", DESCRIBE), self.file("racks.txt", f"1 a; 2 b; 3 {rack}")
            done = self.run_program("import", *files, "--goal", "racks")
            self.assertEqual((done.returncode, "too few racks" in done.stderr), (0, warns))

    def test_import_warns_of_a_cordon(self):
        files = self.file("describe.txt", DESCRIBE), self.file("1.properties", "node.id=1; cordoned.log.dirs=*")
        self.assertIn("broker 1 has cordoned log directories", self.run_program("import", *files).stdout)

    def cordon(self, broker, settings):
        racks = self.file("racks.txt", "1 a; 2 a; 3 a; 4 a; 5 a")
        return self.file("describe.txt", DESCRIBE), racks, self.file("server.properties", f"node.id={broker}; {settings}")

    def test_a_plan_avoids_a_broker_with_only_cordoned_directories(self):
        for settings, target in (("*", 5), ("/a", 5), ("/b, /a; log.dirs=/a,/b", 5), ("/a; log.dirs=/a,/b", 4), ("", 4)):
            files = self.cordon(4, f"cordoned.log.dirs={settings}")
            done = self.run_program("import", *files, "--goal", "drain=3", "--as", "reassignment")
            self.assertEqual(json.loads(done.stdout)["partitions"][0]["replicas"], [1, 2, target], settings)

    def test_a_plan_cannot_keep_a_replica_on_a_cordoned_broker(self):
        files = self.cordon(2, "cordoned.log.dirs=*")
        plan = self.file("plan.json", '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,2,4]}]}')
        for option, value, reason in (("--goal", "drain=3", "stay on a cordoned"), ("--plan", plan, "broker 2 is cordoned")):
            done = self.run_program("import", *files, option, value)
            self.assertNotEqual(done.returncode, 0)
            self.assertIn(reason, done.stdout + done.stderr)
        self.assertEqual(self.run_program("import", *files, "--goal", "drain=2,3").returncode, 0)

    def test_the_order_of_properties_files_does_not_matter(self):
        files = [self.file(f"{value}.properties", f"min.insync.replicas={value}") for value in (2, 3)]
        for ordered in (files, files[::-1]):
            done = self.run_program("import", self.file("describe.txt", DESCRIBE), *ordered, "--out", "out.hw")
            self.assertIn("different values of min.insync.replicas: using 3", done.stdout)
            self.assertIn("min.insync.replicas=3", (self.folder / "out.hw").read_text(encoding="utf-8"))

    def test_a_hangup_removes_the_ready_file(self):
        self.addCleanup(signal.signal, signal.SIGHUP, signal.signal(signal.SIGHUP, signal.SIG_DFL))
        process, _ = self.serve()
        process.send_signal(signal.SIGHUP)
        self.assertEqual((process.wait(60), (self.folder / "ready").exists()), (0, False))

    def test_a_hangup_stays_ignored_under_nohup(self):
        process, _ = self.serve(before=["nohup"])
        process.send_signal(signal.SIGHUP)
        print("advance 100ms\nhealth", file=process.stdin, flush=True)
        self.assertTrue(all(process.stdout.readline() for _ in range(2)))

    def attach(self, ready, lines):
        given = f"unlock it; {lines}; quit; ".replace("; ", "\n")
        return self.run_program("attach", "--text", "--forget", "--name", "it", ready["bootstrap_servers"], given=given)

    def test_attach_warns_that_it_ignores_a_state(self):
        done = self.attach(self.serve()[1], "topic create t assignment=1:2 state=2/2")
        self.assertIn("state= has no effect", done.stderr)

    def test_attach_does_not_blame_the_cluster_for_its_own_refusal(self):
        done = self.attach(self.serve("--topic", "t:1:1")[1], "reassign t-0 replicas=9; topic create t; events")
        self.assertRegex(done.stdout, "reassign t-0 replicas=9: not sent: ")
        self.assertRegex(done.stdout, "topic create t: rejected by the cluster: ")

    def test_attach_shows_a_replica_in_a_failed_directory_as_offline(self):
        process, ready = self.serve("--set", "log.dirs=/a,/b")
        for line in ("topic create t assignment=1:2:3", "settle", "fail-disk broker 2 dir=/a", "advance 3s", "settle"):
            print(line, file=process.stdin, flush=True)
            self.assertTrue(json.loads(process.stdout.readline())["ok"], line)
        self.assertEqual(self.attach(ready, "log t-0").stdout.count("offline"), 1)


if __name__ == "__main__":
    unittest.main()
