"""A line that the console cannot run stops no file, and changes the meaning of no later line."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

PROGRAM = os.environ["HIGHWATER_PROGRAM"]
CLUSTER = "cluster ids=1,2,3 names=node-1:1,node-2:2,node-3:3 offsets.topic.num.partitions=1\ntopic create t assignment=1:2:3\n"
LATER_LINES = """TEXT="first-1"
cat > more.txt <<EOF
second
EOF
for n in 1 2; do
  echo "$TEXT" | kafka-console-producer.sh --topic t
done
kafka-console-producer.sh --topic t < more.txt
kafka-console-consumer.sh --topic t --partition 0 --from-beginning --max-messages 3 2>/dev/null
"""
LATER_OUTPUT = "first-1\nfirst-1\nsecond\n"


def play(text, command=("play",)):
    with tempfile.TemporaryDirectory() as folder:
        scenario = Path(folder) / "lab.hw"
        scenario.write_text(CLUSTER + text + "\n")
        return subprocess.run([PROGRAM, command[0], scenario, *command[1:]], capture_output=True, text=True, check=False)


class RefusedLines(unittest.TestCase):
    def test_later_lines_run_as_without_the_line(self):
        for line in (
            "python3 - <<'PY'\nimport sys\nfor n in range(3):\n    print(n)\nPY",
            'python3 -c "\nfor n in range(3):\n    print(n)\n"',
            "psql lab <<SQL\nstop broker 1;\nSQL",
            "kafka-topics.sh --help",
            "kafka-topics.sh --create",
            "kafka-unheard-of.sh --list",
            "uname -a",
            "make coffee",
            "ssh node1 kafka-topics.sh --list",
            "kafka-console-producer.sh --help",
            "kafka-console-producer.sh --topic t --no-such-option",
            "kafka-console-producer.sh --topic t --producer.config absent.properties",
            "kafka-console-producer.sh",
        ):
            with self.subTest(line):
                done = play(f"{line}\n{LATER_LINES}")
                self.assertTrue(done.stdout.endswith(LATER_OUTPUT), done.stdout + done.stderr)
                self.assertEqual((done.returncode, done.stderr.count("was rejected")), (2, 1), done.stderr)

    def test_the_records_of_a_refused_producer_are_refused_too(self):
        done = play("kafka-console-producer.sh --topic t --no-such-option\n>one\ntwo\n^C\noffsets t")
        self.assertEqual(done.stdout.count("No console producer is running"), 2, done.stdout)
        self.assertTrue(done.stdout.endswith("t:0:0\n"), done.stdout)

    def test_a_block_after_a_refused_producer_runs_as_without_it(self):
        for block in (
            "for n in 1 2; do\n  kafka-topics.sh --list\n  offsets t\n  sleep 1\n  echo $n\ndone",
            "for n in 1 2\ndo kafka-topics.sh --list\n  kafka-topics.sh --create \\\n    --topic u$n\ndone",
            "cat > notes.txt <<EOF\nstop broker 1\ndocker stop node-2\nEOF\ncat notes.txt",
        ):
            with self.subTest(block):
                alone = play(f"{block}\nbrokers")
                done = play(f"kafka-console-producer.sh --topic t --no-such-option\n{block}\nbrokers")
                self.assertEqual((alone.returncode, done.stderr.count("was rejected")), (0, 1), done.stderr)
                self.assertTrue(done.stdout.endswith(alone.stdout.removeprefix("Created topic t.")), done.stdout)

    def test_commands_run_after_a_record_that_looks_like_a_block(self):
        done = play("kafka-console-producer.sh --topic t\nfor n in 1 2; do\ntopic create u\nkafka-topics.sh --list\n^C\noffsets t")
        self.assertEqual((done.returncode, done.stdout), (0, "Created topic t.\nCreated topic u.\nt\nu\nt:0:1\n"), done.stderr)

    def test_compare_goes_on_and_fails(self):
        options = ["compare", "--vary", "acks=1,all"]
        whole = play("produce t count=7", options)
        done = play("make coffee\npython3 - <<PY\nprint(1)\nPY\nproduce t count=7", options)
        self.assertEqual((whole.returncode, done.returncode, done.stdout), (0, 2, whole.stdout))
        self.assertRegex(done.stderr, r"lab.hw:3: make is not simulated.*\n.*lab.hw:4: No program is run")

    def test_a_mistake_in_an_own_command_is_found_before_the_file_runs(self):
        for line in "stpo broker 1", "stop broker --all":
            done = play(line)
            self.assertEqual((done.returncode, done.stdout), (2, ""))

    def test_version(self):
        done = play(
            "cluster ids=1,2,3 preset=3.9 tools=3.7.1 offsets.topic.num.partitions=1\ntopic create t assignment=1:2:3\n"
            f"docker --version\nkafka-topics.sh --version\nkafka-console-producer.sh --version || true\n{LATER_LINES}"
        )
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertTrue(done.stdout.endswith("3.7.1\n3.7.1\n" + LATER_OUTPUT), done.stdout)

    def test_no_broker_is_offered_for_another_container_or_a_job(self):
        for line, answer in (
            ("docker rm -f metrics-sidecar", "metrics-sidecar is not a node"),
            ("kill %1", "Job numbers"),
            ("docker run -d exporter --kafka.server=node-1:9092", "No container is started"),
        ):
            output = play(line).stdout
            self.assertIn(answer, output)
            self.assertNotRegex(output, "(stop|kill) broker")
        self.assertIn("stop broker 1 (node-1)", play("docker stop node1").stdout)


class Files(unittest.TestCase):
    def started(self, files, path, down="stop all"):
        return play(f"{files}\n{down}\nsettle\nkafka-server-start.sh {path}").stdout.splitlines()[-1]

    def test_a_properties_file_starts_the_node_whose_id_it_holds(self):
        files = "echo node.id=1 > a/server.properties\necho node.id=2 > b/server.properties"
        for path, node in (
            ("a/server.properties", 1),
            ("./a/server.properties", 1),
            ("/opt/kafka/a/server.properties", 1),
            ("../b/server.properties", 2),
        ):
            self.assertIn(f"start broker {node} ", self.started(files, path), path)
        self.assertIn("Several files fit", self.started(files, "server.properties"))
        self.assertIn("does not name one node", self.started(files, "c/server.properties"))

    def test_a_path_starts_from_the_current_folder(self):
        files = "cd a\necho node.id=1 > server.properties\ncd ../b\necho node.id=2 >> ./server.properties\n"
        for moves, path, node in (
            ("", "server.properties", 2),
            ("", "../a/server.properties", 1),
            ("cd -", "server.properties", 1),
            ("cd ..", "a/server.properties", 1),
            ("(cd ../a)", "server.properties", 2),
            ("pushd ../a", "server.properties", 1),
            ("pushd ../a\ncd /tmp\npopd", "server.properties", 2),
        ):
            self.assertIn(f"start broker {node} ", self.started(files + moves, path), (moves, path))
        self.assertIn("does not name one node", self.started(files + "cd ../c", "server.properties"))

    def test_files_of_one_name_stay_apart(self):
        files = "echo node.id=1 > server.properties\necho node.id=2 >> b/server.properties\n"
        self.assertIn("start broker 1 ", self.started(files, "server.properties"))
        self.assertIn("does not name one node", self.started(files, "c/server.properties"))
        self.assertIn("Several files fit", play("echo 1 > a/f; echo 2 > b/f; cat /tmp/f").stdout)
        self.assertTrue(play(files + "rm b/server.properties\ncat server.properties").stdout.endswith("\nnode.id=1\n"))

    def test_an_imported_file_is_found_from_its_folder(self):
        cluster = "cluster ids=1,2 files=a/server.properties:2,b/server.properties:1\ncd /srv/a"
        self.assertIn("start broker 2", self.started(cluster, "server.properties"))

    def test_a_guess_prefers_the_name_of_the_file_to_its_folder(self):
        self.assertIn("start broker 2 ", self.started("cd kafka1", "config/server-2.properties"))

    def test_the_file_is_read_as_kafka_reads_it(self):
        files = r"printf 'node.id=1\n  node.id : 3\n#node.id=2\n' > server-1.properties"
        self.assertIn("start broker 3 ", self.started(files, "server-1.properties"))

    def test_the_file_of_an_unknown_node_starts_no_other(self):
        answer = self.started("echo node.id=7 > server.properties", "server.properties", "stop broker 2")
        self.assertIn("holds the id 7, which is not a node", answer)

    def test_the_settings_of_a_file_that_differ_from_its_node_are_named(self):
        def warnings(settings):
            return play(f"stop broker 3\nsettle\ncat > s <<EOF\nbroker.id=3\n{settings}\nEOF\nkafka-server-start.sh s").stderr

        same = "offsets.topic.num.partitions=1\ndelete.topic.enable=TRUE\nlisteners=PLAINTEXT://:9094\nlog.dirs=/tmp/3"
        self.assertEqual(warnings(same), "")
        self.assertIn(
            "those of node 3, and were not applied: auto.create.topics.enable, broker.rack, num.partitions.",
            warnings(same + "\nbroker.rack=z\nnum.partitions=7\nauto.create.topics.enable=false"),
        )

    def test_a_client_takes_security_settings_and_shows_no_value(self):
        lines = (
            "cat > p <<EOF\nsecurity.protocol=SASL_SSL\nssl.truststore.password=MARKER\n"
            'sasl.jaas.config=PlainLoginModule required username="a" password="MARKER";\nEOF\n'
            "echo one | kafka-console-producer.sh --topic t --producer.config p --producer-property ssl.key.password=MARKER\n"
            "kafka-producer-perf-test.sh --topic t --num-records 1 --record-size 1 --throughput -1 --producer.config p\n"
            "kafka-console-consumer.sh --topic t --from-beginning --max-messages 1 --consumer.config p"
        )
        for command in ("play",), ("play", "--json"):
            done = play(lines, command)
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertRegex(done.stdout, r'(?m)(^|"output":")one')
            self.assertIn("sasl.jaas.config has no effect here", done.stderr)
            self.assertNotIn("MARKER", done.stdout + done.stderr)

    def test_docker_cp_gives_the_file_its_new_name(self):
        self.assertTrue(
            play("echo text > a.json\ndocker cp a.json node-1:/tmp/b.json\ncat /tmp/b.json").stdout.endswith("\ntext\n")
        )


if __name__ == "__main__":
    unittest.main()
