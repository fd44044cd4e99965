"""Records what Kafka's Java clients experience in seeded sequences, on `highwater serve` or on Apache Kafka. See README.md."""

import argparse
import collections
import concurrent.futures
import contextlib
import json
import pathlib
import queue
import re
import subprocess
import tempfile
import threading
import time

import plans

HERE = pathlib.Path(__file__).resolve().parent


@contextlib.contextmanager
def started(command, on_line, stderr=subprocess.STDOUT):
    """Yields a function that writes a line to the process."""
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=stderr, text=True, bufsize=1) as process:
        reader = threading.Thread(target=lambda: [on_line(line) for line in process.stdout])
        reader.start()
        try:
            yield lambda line: process.stdin.write(line + "\n")
        finally:
            process.terminate()
            reader.join()


@contextlib.contextmanager
def java_clients(kafka):
    answers = collections.defaultdict(queue.Queue)
    command = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", f"{kafka}/libs/*", HERE / "SteadyClients.java"]
    with started(command, lambda line: answers[line.partition(" ")[0]].put(line.partition(" ")[2]), None) as write:

        def ask(verb, topic, rest=""):
            answer = answers[topic]
            write(f"{verb} {topic} {rest}".strip())
            return json.loads(answer.get(timeout=120))

        yield ask


class Cluster:
    def __init__(self):
        self.lines = []
        self.write = None
        self.servers = ""

    def wait_for(self, pattern):
        deadline = time.monotonic() + 240
        while not (found := re.search(pattern, "".join(line for _, line in self.lines))):
            if time.monotonic() > deadline:
                raise TimeoutError(f"no line matches {pattern}: {self.lines[-5:]}")
            time.sleep(0.05)
        return found[0]


@contextlib.contextmanager
def running(command):
    cluster = Cluster()
    with started(command, lambda line: cluster.lines.append((time.monotonic(), line))) as cluster.write:
        cluster.servers = cluster.wait_for(r"127\.0\.0\.1:\d+(,127\.0\.0\.1:\d+)+")
        cluster.write(plans.OFFSETS_TOPIC)
        yield cluster


def await_timer_phase(cluster, topic):
    """Lets the first record meet the timers of `serve` in the phase that they have in the simulation."""
    cluster.write("events kind=topic_created")
    created = float(cluster.wait_for(rf"[\d.]+(?=s +topic_created +Topic {topic} )"))
    seen = next(at for at, line in cluster.lines if f"Created topic {topic}" in line)
    time.sleep((seen - created - time.monotonic()) % plans.SETUP_S)


def record(seed, cluster, ask, options):
    plan = plans.plan_of(seed)
    cluster.write("elect preferred __consumer_offsets")
    cluster.write(plan["create"])
    cluster.wait_for(f"Created topic {plan['topic']}")
    ask("open", plan["topic"], f"{cluster.servers} {plan['producer']}")
    if options.on == "serve":
        await_timer_phase(cluster, plan["topic"])
    ask("send", plan["topic"], plan["records"])
    start = time.monotonic()
    cluster.lines.clear()
    for at, line in [*plan["actions"], [plan["end"], "brokers"]]:
        time.sleep(max(0, start + at - time.monotonic()))
        cluster.write(line)
    plan.update(ask("close", plan["topic"]))
    plan["output"] = [[round(at - start, 2), line.strip()] for at, line in cluster.lines]
    (options.folder / f"{seed}.json").write_text(json.dumps(plan, separators=(",", ":")) + "\n", encoding="utf-8")
    cluster.write(f"topic delete {plan['topic']}")
    print("recorded", seed, flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("kafka", help="a folder with Kafka's libs")
    parser.add_argument("on", choices=("serve", "kafka"))
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("seeds", type=int, nargs="+")
    options = parser.parse_args()
    options.folder.mkdir(parents=True, exist_ok=True)
    with java_clients(options.kafka) as ask, tempfile.TemporaryDirectory() as work:

        def on_serve(seed):
            # The links of `serve` are faster than those of a scenario by default.
            settings = [f"--set={setting}" for setting in [*plans.BROKER_SETTINGS, "highwater.link.delay.us=1000"]]
            with running([options.program, "serve", "--port", "0", "--no-control", *settings]) as cluster:
                record(seed, cluster, ask, options)

        if options.on == "serve":
            with concurrent.futures.ThreadPoolExecutor(10) as pool:
                list(pool.map(on_serve, options.seeds))
            return
        scenario = pathlib.Path(work, "cluster.hw")
        scenario.write_text(plans.CLUSTER + "\n")
        with running([options.program, "lab", scenario, "--kafka", options.kafka, "--text", "--port", "0"]) as cluster:
            for seed in options.seeds:
                record(seed, cluster, ask, options)


if __name__ == "__main__":
    main()
