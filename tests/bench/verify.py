"""Compares the wall time of `highwater verify` with that of the same faults on Apache Kafka, started with `highwater lab`.

Both sides run the same correct producer on a new cluster of three brokers per fault, with shortened timeouts. Confirmed records
trigger the fault, and a run ends when the cluster has recovered, the producer has made progress and its records are counted.
The lab cannot fail a single request, and a producer has no coordinator, so only the broker faults are compared.
Compare only figures from one run, because machines differ.
"""

import argparse
import concurrent.futures
import json
import os
import subprocess
import sys
import threading
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "verify"))
import harness  # noqa: E402

# Real brokers get short timeouts too, so that the ratio does not just measure Kafka's defaults.
SETTINGS = ("broker.session.timeout.ms=2000", "broker.heartbeat.interval.ms=500")
BROKERS = (1, 2, 3)
# The confirmed records before a fault, and after the recovery.
RECORDS = 50
# A broker's JVM starts slowly on a busy machine.
PATIENCE_SECONDS = 180


def wait_for(what, condition, between=0.2):
    if not harness.serve.wait_until(condition, PATIENCE_SECONDS, between):
        raise RuntimeError(f"Waited {PATIENCE_SECONDS} s for {what}.")


class LabRun:
    """The producer on one cluster of real brokers."""

    def __init__(self, lab):
        self.lab = lab
        self.confirmed = []

    def kcat(self, *words):
        command = ["kcat", "-b", self.lab.bootstrap, "-t", "orders", *words]
        return subprocess.run(command, capture_output=True, text=True, timeout=PATIENCE_SECONDS, check=False).stdout

    def state(self):
        """The leader and the ISR, as a client sees them. The leader is -1 if there is none or no broker responds."""
        try:
            partition = json.loads(self.kcat("-L", "-J", "-m", "2"))["topics"][0]["partitions"][0]
        except json.JSONDecodeError, LookupError:
            return -1, set()
        return partition["leader"], {replica["id"] for replica in partition["isrs"]}

    def leader(self):
        return harness.serve.wait_until(lambda: max(self.state()[0], 0), PATIENCE_SECONDS)

    def followers(self):
        return sorted(set(BROKERS) - {self.leader()})

    def wait_for_isr(self, brokers):
        wait_for(f"the ISR {sorted(brokers)}", lambda: self.state()[1] == set(brokers))

    def wait_for_records(self):
        goal = len(self.confirmed) + RECORDS
        wait_for(f"{RECORDS} confirmed records", lambda: len(self.confirmed) >= goal, 0.01)

    def do(self, command):
        # An accepted action prints nothing, but the lab warns at any time about a broker that it cannot reach.
        if refusal := [line for line in self.lab.ask(command).splitlines() if not line.startswith("warning: ")]:
            raise RuntimeError(f"The lab rejected `{command}`: {' '.join(refusal)}")

    def lag(self, brokers, delay):
        for broker in brokers:
            self.do(f"lag broker {broker} {delay}")

    def restart(self, verb, broker, meanwhile=lambda: None):
        self.do(f"{verb} broker {broker}")
        meanwhile()
        self.wait_for_isr(set(BROKERS) - {broker})
        self.do(f"start broker {broker}")
        self.wait_for_isr(BROKERS)

    def baseline(self):
        pass

    def controlled_shutdown(self):
        self.restart("stop", self.leader())

    def leader_killed(self):
        self.restart("kill", self.leader())

    def leader_killed_lagging(self):
        leader, followers = self.leader(), self.followers()
        self.lag(followers, "1s")
        # This pause is part of the fault: the leader takes records that its followers do not get.
        time.sleep(0.5)
        self.restart("kill", leader, lambda: self.lag(followers, "0s"))

    def under_min_isr(self):
        leader, followers = self.leader(), self.followers()
        for broker in followers:
            self.do(f"stop broker {broker}")
        self.wait_for_isr([leader])
        for broker in followers:
            self.do(f"start broker {broker}")
        self.wait_for_isr(BROKERS)

    def rolling_restart(self):
        for broker in BROKERS:
            self.restart("stop", broker)

    def read_confirmations(self, lines):
        for line in lines:
            self.confirmed.append(line.split()[1])

    def play(self, fault, app):
        self.lab.ask("topic create orders partitions=1 replication=3 min.insync.replicas=2")
        self.wait_for_isr(BROKERS)
        environment = {**os.environ, "KAFKA_BROKERS": self.lab.bootstrap}
        with subprocess.Popen(app, env=environment, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as process:
            reader = threading.Thread(target=self.read_confirmations, args=(process.stdout,))
            reader.start()
            try:
                self.wait_for_records()
                fault(self)
                self.wait_for_records()
            finally:
                process.terminate()
                reader.join()
        if lost := set(self.confirmed) - set(self.kcat("-C", "-e", "-q", "-f", "%k\n").split()):
            raise RuntimeError(f"{len(lost)} confirmed records are not in the topic.")


FAULTS = {
    "baseline": LabRun.baseline,
    "controlled-shutdown": LabRun.controlled_shutdown,
    "leader-killed": LabRun.leader_killed,
    "leader-killed-lagging": LabRun.leader_killed_lagging,
    "under-min-isr": LabRun.under_min_isr,
    "rolling-restart": LabRun.rolling_restart,
}


def time_lab(faults, app, jobs):
    def run(fault):
        began = time.monotonic()
        with harness.serve.Serve(settings=SETTINGS, command=harness.serve.LAB) as lab:
            LabRun(lab).play(FAULTS[fault], app)
        print(f"  {fault:24}{time.monotonic() - began:7.1f} s on Apache Kafka", flush=True)

    began = time.monotonic()
    with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
        list(pool.map(run, faults))
    return time.monotonic() - began


def time_verify(faults, app):
    began = time.monotonic()
    outcome = harness.verify(["--only", ",".join(faults), "--topic", "orders:1"], app)
    seconds = time.monotonic() - began
    # A run whose fault did not hit would make the ratio look better than it is.
    passed = all([run["result"] for run in outcome.runs(fault)] == ["passed"] for fault in faults)
    outcome.require(passed, "Not every fault was exercised and passed.")
    return seconds


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", help="the highwater executable")
    parser.add_argument("faults", nargs="*", metavar="FAULT", help=f"any of {', '.join(FAULTS)} (default: all)")
    parser.add_argument("--kafka", help="a Kafka release, or a folder with its jars (default: downloaded into build/clients)")
    parser.add_argument("--lab-jobs", type=int, default=1, help="real clusters at the same time, of four JVMs each (default: 1)")
    options = parser.parse_args()
    if unknown := [fault for fault in options.faults if fault not in FAULTS]:
        parser.error(f"unknown fault {', '.join(unknown)}; choose from {', '.join(FAULTS)}")
    # `highwater verify` starts with a baseline, so the lab gets one too.
    faults = list(dict.fromkeys(["baseline", *(options.faults or FAULTS)]))
    try:
        app = [*harness.librdkafka_apps()["acks_one"], "--fixed"]
        os.environ["KAFKA_LIBS"] = options.kafka or str(harness.install.kafka(harness.CLIENTS / "kafka"))
    except harness.install.Unreachable as reason:
        print(f"Skipped: {reason}.")
        return 77
    os.environ.pop("HIGHWATER_SERVE", None)
    os.environ["HIGHWATER_PROGRAM"] = options.program
    simulated = time_verify(faults, app)
    real = time_lab(faults, app, options.lab_jobs)
    print(f"{'highwater verify':26}{simulated:7.1f} s, with its default --jobs")
    print(f"{'Apache Kafka':26}{real:7.1f} s, with --lab-jobs {options.lab_jobs}")
    print(f"{'Ratio':26}{real / simulated:7.1f}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
