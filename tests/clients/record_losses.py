"""Records what Apache Kafka does when it loses brokers, for tests/unit/import_recorded_test.cpp.

    python3 tests/clients/record_losses.py PROGRAM KAFKA_JARS tests/data/imports/recorded

It starts three combined nodes with `highwater lab`. Every file is the unedited output of one of Kafka's tools, except that the
lab's folder is removed from it.
"""

import pathlib
import re
import subprocess
import sys
import tempfile
import time

TOOLS = {
    "topics": "org.apache.kafka.tools.TopicCommand",
    "configs": "kafka.admin.ConfigCommand",
    "quorum": "org.apache.kafka.tools.MetadataQuorumCommand",
}
# Unclean election is the brokers' default here, and the topic `strict` turns it off.
SCENARIO = """cluster ids=1,2,3 combined=3 racks=a,a,b unclean.leader.election.enable=true replica.lag.time.max.ms=6000
topic create orders assignment=1:2:3,2:3:1,3:1:2 min.insync.replicas=2
topic create uploads assignment=3:2
topic create strict assignment=3:2 unclean.leader.election.enable=false
"""


class Lab:
    def __init__(self, program, jars, folder):
        self.jars = jars
        self.folder = folder
        (folder / "cluster.hw").write_text(SCENARIO)
        words = [program, "lab", "--text", "--port", "0", "--kafka", jars, "--folder", folder / "lab", folder / "cluster.hw"]
        self.process = subprocess.Popen(words, stdin=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        self.addresses = (
            next(line for line in self.process.stderr if line.startswith("bootstrap.servers=")).strip().split("=")[1].split(",")
        )

    def say(self, *lines):
        self.process.stdin.write("".join(line + "\n" for line in lines))
        self.process.stdin.flush()

    def tool(self, name, *arguments):
        java = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", f"{self.jars}/*", TOOLS[name]]
        done = subprocess.run(
            [*java, "--bootstrap-server", self.addresses[0], *arguments], capture_output=True, text=True, check=True
        )
        return done.stdout.replace(str(self.folder), "")

    def kcat(self, *arguments, records=""):
        return subprocess.run(
            ["kcat", "-b", self.addresses[0], *arguments], input=records, capture_output=True, text=True, timeout=120, check=False
        )

    def wait_for(self, *patterns):
        limit = time.monotonic() + 300
        while time.monotonic() < limit:
            listing = self.kcat("-L").stdout
            if all(re.search(pattern, listing) for pattern in patterns):
                return
            time.sleep(1)
        raise TimeoutError(f"{patterns} not in\n{listing}")


def record(lab, out):
    lab.wait_for('"strict" with 1')
    (out / "healthy-describe.txt").write_text(lab.tool("topics", "--describe"))
    (out / "healthy-quorum-status.txt").write_text(lab.tool("quorum", "describe", "--status"))
    (out / "healthy-configs-brokers.txt").write_text(lab.tool("configs", "--describe", "--all", "--entity-type", "brokers"))

    # Broker 2 keeps running, but falls out of the ISR of what broker 3 leads.
    lab.say("lag broker 2 600s", "advance 2s")
    for topic in ("uploads", "strict"):
        lab.kcat("-P", "-t", topic, "-X", "acks=1", records="1\n2\n3\n4\n5\n")
    lab.wait_for(r'"uploads".*\n.*isrs: 3\n', r'"strict".*\n.*isrs: 3\n')
    (out / "lagging-describe.txt").write_text(lab.tool("topics", "--describe"))
    (out / "lagging-quorum-replication.txt").write_text(lab.tool("quorum", "describe", "--replication"))

    lab.say("kill broker 3", "lag broker 2 0")
    lab.wait_for(
        r'"uploads".*\n.*leader 2',
        r'"strict".*\n.*leader -1',
        r"partition 1, leader 2, replicas: 2,3,1, isrs: \d,\d\n",
        r"leader 1, replicas: 1,2,3, isrs: \d,\d\n",
    )
    (out / "without-3-describe.txt").write_text(lab.tool("topics", "--describe"))
    (out / "without-3-unavailable.txt").write_text(lab.tool("topics", "--describe", "--unavailable-partitions"))
    (out / "without-3-quorum-replication.txt").write_text(lab.tool("quorum", "describe", "--replication"))

    # No state marks that nothing happens, so this waits for more than three session timeouts.
    lab.say("kill broker 2")
    time.sleep(30)
    (out / "without-2-and-3-kcat.txt").write_text(lab.kcat("-L").stdout)
    write = lab.kcat("-P", "-t", "orders", "-p", "0", "-X", "acks=all", "-X", "message.timeout.ms=15000", records="1\n")
    (out / "without-2-and-3-write.txt").write_text("".join(line for line in write.stderr.splitlines(True) if "Delivery" in line))


def main():
    program, jars, out = sys.argv[1], sys.argv[2], pathlib.Path(sys.argv[3])
    out.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as folder:
        lab = Lab(program, jars, pathlib.Path(folder))
        try:
            record(lab, out)
        finally:
            lab.process.terminate()
            lab.process.wait()


if __name__ == "__main__":
    main()
