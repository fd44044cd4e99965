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


def play(text):
    with tempfile.TemporaryDirectory() as folder:
        scenario = Path(folder) / "lab.hw"
        scenario.write_text(CLUSTER + text + "\n")
        return subprocess.run([PROGRAM, "play", scenario], capture_output=True, text=True, check=False)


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

    def test_the_file_is_read_as_kafka_reads_it(self):
        files = r"printf 'node.id=1\n  node.id : 3\n#node.id=2\n' > server-1.properties"
        self.assertIn("start broker 3 ", self.started(files, "server-1.properties"))

    def test_the_file_of_an_unknown_node_starts_no_other(self):
        answer = self.started("echo node.id=7 > server.properties", "server.properties", "stop broker 2")
        self.assertIn("holds the id 7, which is not a node", answer)

    def test_docker_cp_gives_the_file_its_new_name(self):
        self.assertTrue(
            play("echo text > a.json\ndocker cp a.json node-1:/tmp/b.json\ncat /tmp/b.json").stdout.endswith("\ntext\n")
        )


if __name__ == "__main__":
    unittest.main()
