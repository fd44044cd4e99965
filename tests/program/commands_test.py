"""`serve` as other people's tests use it, `ctl`, JUnit XML, links and completion: the built program, by its command line."""

import json
import os
import pathlib
import shutil
import socket
import subprocess
import tempfile
import unittest
from xml.etree import ElementTree

PROGRAM = str(pathlib.Path(os.environ["HIGHWATER_PROGRAM"]).resolve())


def run(*words, given=""):
    return subprocess.run([PROGRAM, *words], input=given, capture_output=True, text=True, errors="replace", timeout=100, check=False)


class InAFolder(unittest.TestCase):
    def setUp(self):
        folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, folder)
        os.chdir(folder)

    def start(self, *words):
        process = subprocess.Popen([PROGRAM, *words], stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        for end in (process.stdin.close, process.stdout.close, process.wait, process.kill):
            self.addCleanup(end)
        return process

    def serve(self, *more):
        process = self.start("serve", "--port", "0", "--json", *more)
        return process, json.loads(process.stdout.readline())


class Serve(InAFolder):
    def test_racks_are_values_and_hide_no_setting(self):
        process, ready = self.serve("--racks", "a, b, c #x", "--set", "num.partitions=7")
        self.assertEqual([b["rack"] for b in ready["brokers"]], ["a", "b", "c #x"])
        print("topic create t\ndescribe t", file=process.stdin, flush=True)
        self.assertIn("PartitionCount: 7", process.stdout.readline() + process.stdout.readline())

    def test_find_names_the_transaction_of_each_record(self):
        process, _ = self.serve("--topic", "t:1:3")
        start = "producer start p topic=t rate=0.001/s transactional.id=p commit.every.ms=0 value=order"
        for line in (start, "wait offset t-0 1", "producer abort p", "wait offset t-0 2", "find order"):
            print(line, file=process.stdin, flush=True)
            response = json.loads(process.stdout.readline())
        self.assertEqual(response["records"], [{"partition": "t-0", "offset": 0, "key": "", "value": "order", "transaction": "aborted"}])

    def test_json_tells_ports_ids_and_racks_and_answers_each_line(self):
        process, ready = self.serve("--racks", "a,b,c", "--seed", "7", "--metrics", "0", "--end-with-stdin")
        self.assertEqual([(b["id"], b["rack"]) for b in ready["brokers"]], [(1, "a"), (2, "b"), (3, "c")])
        self.assertEqual(ready["bootstrap_servers"], ",".join(f"{b['host']}:{b['port']}" for b in ready["brokers"]))
        self.assertEqual((ready["pid"], ready["seed"], ready["control"]), (process.pid, 7, None))
        print("health\r\n\n# none\nkill broker 2\nhealth", file=process.stdin, flush=True)
        self.assertEqual([json.loads(process.stdout.readline())["ok"] for _ in range(3)], [True, True, False])
        process.stdin.close()
        self.assertEqual(process.wait(60), 2)

    def test_exec_gives_its_exit_code_and_keeps_its_input_and_output(self):
        done = run("serve", "--port", "0", "--exec", f"cat; echo $KAFKA_BROKERS; '{PROGRAM}' ctl health; exit 7", given="quit\n")
        self.assertRegex(done.stdout, r"\Aquit\n(127.0.0.1:\d+,?){3}\nhealthy: ")
        self.assertEqual(done.returncode, 7)
        self.assertEqual(run("serve", "--port", "0", "--exec", "kill -9 $$").returncode, 137)
        self.assertEqual(run("serve", "--port", "0", "--exec", "no-such-program").returncode, 127)
        self.assertEqual(run("serve", "--port", "0", "--exec", "").returncode, 2)

    def test_a_command_that_is_told_to_end_still_has_its_cluster(self):
        process = self.start("serve", "--port", "0", "--exec", f"trap \"'{PROGRAM}' ctl health; exit 5\" TERM; sh -c 'echo there; exec sleep 1000'")
        process.stdout.readline()
        process.terminate()
        self.assertRegex(process.communicate(timeout=60)[0], "^healthy")
        self.assertEqual(process.returncode, 5)

    def test_the_ready_file_is_there_while_the_cluster_is(self):
        for form in ((), ("--json",)):
            killed, _ = self.serve("--ready-file", "ready")
            killed.kill()  # and leaves it behind
            killed.wait()
            asker = self.start("ctl", "--ready-file", "ready", "--wait", "60", "health", "quit")
            self.assertEqual(run("serve", "--port", "0", "--ready-file", "ready", *form).returncode, 0)
            self.assertEqual(asker.wait(60), 0)
            self.assertEqual(os.listdir(), [])
        os.symlink("/dev/null", "link")
        pathlib.Path("mine").write_text("bootstrap.servers=a:1\nacks=all\n")
        for path in ("link", "mine", "no/folder"):
            self.assertIn("--ready-file", run("serve", "--port", "0", "--ready-file", path).stderr)

    def test_a_cluster_with_logins_has_no_open_door_beside_them(self):
        self.assertIsNone(self.serve("--sasl", "a:b", "--ready-file", "ready")[1]["control"])
        self.assertIn("lists no control port", run("ctl", "--ready-file", "ready", "health").stderr)
        self.assertIn("has no control port", run("serve", "--port", "0", "--sasl", "a:b", "--exec", f"'{PROGRAM}' ctl health").stderr)

    def test_a_cluster_without_a_majority_can_be_looked_at(self):
        _, ready = self.serve("--control", "0", "--controllers", "3", "--topic", "orders:1:3")
        done = run("ctl", "--control", ready["control"], "settle", "kill controller 101", "kill controller 102", "health")
        self.assertIn("no controller decides", done.stderr)
        self.assertIn("Topic: orders", run("attach", "--text", "--forget", ready["bootstrap_servers"], given="describe orders\nquit\n").stdout)


class Control(InAFolder):
    def setUp(self):
        super().setUp()
        self.process, ready = self.serve("--control", "0")
        self.port = ready["control"].split(":")[1]

    def ctl(self, *words, given=""):
        return run("ctl", "--control", self.port, *words, given=given)

    def test_nothing_is_sent_behind_a_line_that_was_refused(self):
        done = self.ctl("kill broker 9", "kill broker 1")
        self.assertEqual((done.returncode, done.stderr), (1, "there is no broker 9 (valid ids: 1,2,3)\n"))
        self.assertTrue(json.loads(self.ctl("--json", given="# how is it?\nhealth").stdout)["ok"])
        self.assertEqual(self.ctl("kill broker 1", "health").returncode, 1)

    def test_who_waits_or_leaves_holds_nobody_up(self):
        self.assertEqual(self.ctl("--timeout", "0.5", "advance 1h").returncode, 2)
        self.assertEqual(self.ctl("health", "quit").returncode, 0)
        self.assertEqual(self.process.wait(60), 0)
        self.assertIn("cannot connect to a control port", self.ctl("health").stderr)

    def test_neither_a_web_page_nor_noise_reaches_the_cluster(self):
        for begin in (b"POST / HTTP/1.1\r\nHost: x\r\n\r\n", b"\0\0\0\x20\xff\n", b"x" * (17 << 20) + b"\n"):
            with socket.create_connection(("127.0.0.1", self.port), timeout=30) as door:
                try:
                    door.sendall(begin + b"kill broker 1\n")
                    door.shutdown(socket.SHUT_WR)
                    while door.recv(4096):
                        pass
                except OSError:
                    pass
            self.assertEqual(self.ctl("health").returncode, 0)

    def test_a_port_that_is_taken_is_named(self):
        self.assertIn(f"--control {self.port}", run("serve", "--port", "0", "--control", self.port).stderr)


class Operators(InAFolder):
    def test_a_running_cluster_is_imported_planned_for_and_kept(self):
        _, ready = self.serve("--brokers", "4", "--racks", "a,a,b,c", "--topic", "t:4:2:min.insync.replicas=2")
        asked = ("import", "--from", ready["bootstrap_servers"])
        self.assertEqual(run(*asked, "--lose", "any=2", "--out", "kept.hw").returncode, 1)
        self.assertEqual(run("play", "kept.hw").returncode, 0)
        self.assertTrue(json.loads(run(*asked, "--lose", "rack=a", "--lose", "broker=3,4", "--json").stdout))
        self.assertEqual(run(*asked, "--goal", "rf=3", "--plan-out", "plan.json", "--batch", "3", "--lose", "any=1").returncode, 0)
        plans = [json.loads(file.read_text())["partitions"] for file in sorted(pathlib.Path().glob("plan*.json"))]
        self.assertEqual([[len(one["replicas"]) for one in plan] for plan in plans], [[3, 3, 3], [3]])
        for faulty in (("--lose", "broker=9"), ("--lose", "rack=z"), ("--lose", "disk"), ("--goal", "peace"), ("--plan", "none.json"),
                       ("--out", "no/folder.hw"), ("--config", "none"), ("--goal", "rf=3", "--plan-out", "no/folder.json")):
            self.assertEqual(run(*asked, *faulty).returncode, 2, faulty)

    def test_a_group_of_an_attached_cluster_reads_anew_once_it_is_empty(self):
        _, ready = self.serve("--control", "0", "--topic", "t:1:3", "--set", "group.initial.rebalance.delay.ms=0")
        ctl = lambda *lines: run("ctl", "--control", ready["control"], *lines).stdout
        ctl("produce t-0 count=5", "consumer start c group=g topic=t auto.offset.reset=earliest", "consumer start d group=h topic=t", "settle", "advance 1s",
            "consumer stop c", "advance 1s")
        self.assertRegex(ctl("groups g"), r"t +0 +5 +5 +0")
        lines = "offsets t\nlog t-0\ngroups\ngroups h members\ngroups * state\nunlock it\nreset-offsets h topic=t\nreset-offsets none topic=t\nreset-offsets g topic=t\nquit\n"
        # Groups are known a moment after the offsets are.
        for _ in range(20):
            done = run("attach", "--text", "--forget", "--name", "it", ready["bootstrap_servers"], given=lines)
            if "Stable" in done.stdout and "Empty" in done.stdout:
                break
        self.assertEqual(len(done.stderr.splitlines()), 2, done.stderr)
        self.assertRegex(ctl("groups g"), r"t +0 +0 +5 +5")


class Files(InAFolder):
    def test_junit_of_play_has_a_case_for_each_file(self):
        pathlib.Path("good.hw").write_text("cluster brokers=1\n")
        pathlib.Path("bad.hw").write_text('cluster brokers=1\ntopics\n----\n<a> & "\x01"\n')
        self.assertEqual(run("play", "good.hw", "bad.hw", b"n\xffne.hw", "--junit", "out.xml").returncode, 2)
        suite = ElementTree.parse("out.xml").find("testsuite")
        self.assertEqual([suite.get(name) for name in ("tests", "failures", "errors")], ["3", "1", "1"])
        self.assertEqual([[part.tag for part in case] for case in suite], [[], ["failure"], ["error"]])
        self.assertIn('- <a> & "', suite[1][0].text)
        self.assertEqual(run("play", "good.hw", "--junit", "no/folder.xml").returncode, 2)

    def test_junit_of_check_says_how_to_repeat_a_finding(self):
        self.assertEqual(run("check", "--runs", "200", "--preset", "0.8", "--flaws", "--compacted", "--junit", "out.xml").returncode, 1)
        found, repeat, *_ = ElementTree.parse("out.xml").find(".//failure").text.splitlines()
        self.assertIn("--compacted", repeat)
        self.assertIn(found, run(*repeat.split()[3:]).stdout)

    def test_check_does_not_agree_with_a_kafka_that_never_ran(self):
        done = run("check", "--runs", "1", "--on", "kafka:nowhere", "--controllers", "3")
        self.assertEqual(done.returncode, 2)
        self.assertIn("Apache Kafka not found", done.stdout)
        pathlib.Path("a.hw").write_text("cluster brokers=1\ntopics\n")
        self.assertEqual(run("play", "--on", "kafka:nowhere", "--both", "a.hw").returncode, 2)

    def test_a_link_plays_as_its_file_does(self):
        text = "cluster brokers=3\ntopic create t\nkill broker 1\nsettle\nbrokers\n"
        pathlib.Path("a.hw").write_text(text)
        link = run("link", "a.hw").stdout.strip()
        self.assertEqual(run("link", link).stdout, text)
        self.assertIn("killed", run("play", link).stdout)
        self.assertIn("link is damaged", run("play", link[:-5]).stderr)
        self.assertEqual(run("play", "--record", link).returncode, 2)

    def test_shells_complete_commands_options_and_choices(self):
        name = run("manual", "zsh").stdout.split()[1]
        for shell in ("bash", "fish", "zsh"):
            pathlib.Path(shell if shell != "zsh" else f"_{name}").write_text(run("manual", shell).stdout)
        for typed, offered in (("se", "serve"), ("serve --ready", "--ready-file"), ("check --preset 3", "3.9")):
            words = [name, *typed.split()]
            lines = {"bash": f". ./bash; COMP_WORDS=({name} {typed}) COMP_CWORD={len(words) - 1}; _{name.replace('-', '_')} {name} {words[-1]} {words[-2]}; echo $COMPREPLY",
                     "fish": f"source fish; complete -C '{name} {typed}'",
                     "zsh": f"zmodload zsh/zpty; zpty z zsh -f; zpty -w z 'fpath+=($PWD); autoload compinit; compinit -u -D; {name}() {{ echo got:${{@[-1]}}:end; }}; echo rea\"\"dy';"
                            f"zpty -r z out '*ready*'; zpty -w z '{name} {typed}\t'; zpty -r z out '*got:*:end*'; echo ${{${{out##*got:}}%%:end*}}"}
            for shell, line in lines.items():
                with self.subTest(shell=shell, typed=typed):
                    self.assertEqual(subprocess.check_output([shell, "-c", line], text=True, timeout=60).split()[0], offered)


if __name__ == "__main__":
    unittest.main()
