"""Plays scenarios on Apache Kafka with `highwater play --both`, and stores what the real brokers did.

record.py PROGRAM KAFKA OUT [--jobs N] NAME...   NAME is a seed, a range such as 1-100, or a scenario file.
"""

import argparse
import concurrent.futures
import json
import os
import pathlib
import re
import subprocess
import tempfile
import threading
import time
import zipfile

from generate import scenario_of

# Four JVMs that start together would delay the brokers of the other runs.
STARTING = threading.Lock()
PARTITION_FIELDS = {"leader": "leader", "isr": "isr", "eligibleLeaderReplicas": "elr", "replicas": "replicas"}


def play(program, kafka, scenario, folder):
    """Returns each command with its real result and the Unix time at which it ended, and keeps the metadata log."""
    (folder / "scenario.hw").write_text(scenario)
    command = [program, "play", "--on", f"kafka:{kafka}", "--both", "--json", folder / "scenario.hw"]
    options = {"env": {**os.environ, "TMPDIR": str(folder)}, "stdout": subprocess.PIPE, "stderr": subprocess.DEVNULL, "text": True}
    with STARTING:
        process = subprocess.Popen(command, **options)
        steps = [(time.time(), json.loads(process.stdout.readline()))]
    with process:
        if not steps[0][1]["ok"]:
            raise RuntimeError(steps[0][1]["error"]["text"])
        # The lab deletes its folder when it ends.
        os.link(next(folder.glob("*/101/data/__cluster_metadata-0/*.log")), folder / "00000000000000000000.log")
        steps[0] = time.time(), steps[0][1]
        steps += [(time.time(), json.loads(line)) for line in process.stdout]
    return steps


def decisions(kafka, log):
    """Yields the Unix time and content of the controller's records, as Kafka's own tool decodes them."""
    has_moved = (
        "org/apache/kafka/tools/DumpLogSegments.class" in zipfile.ZipFile(next(kafka.glob("libs/kafka-tools-[0-9]*"))).namelist()
    )
    name = "org.apache.kafka.tools.DumpLogSegments" if has_moved else "kafka.tools.DumpLogSegments"
    tool = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", f"{kafka}/libs/*", name]
    dump = subprocess.run([*tool, "--cluster-metadata-decoder", "--files", log], capture_output=True, text=True, check=True)
    partitions = []
    for ms, payload in re.findall(r"^\| offset: \d+ CreateTime: (\d+) .* payload: (\{.*)$", dump.stdout, re.MULTILINE):
        record = json.loads(payload)
        kind, data, at = record["type"], record["data"], int(ms) / 1000
        if kind == "REGISTER_BROKER_RECORD":
            yield at, {"broker": data["brokerId"], "is": "registered"}
        elif kind == "BROKER_REGISTRATION_CHANGE_RECORD" and data.get("fenced"):
            yield at, {"broker": data["brokerId"], "is": "fenced" if data["fenced"] == 1 else "unfenced"}
        elif kind == "CLEAR_ELR_RECORD":
            yield from ((at, {"partition": partition, "elr": []}) for partition in partitions)
        elif kind == "PARTITION_RECORD":
            partitions.append(data["partitionId"])
        elif kind == "PARTITION_CHANGE_RECORD":
            changed = {name: data[key] for key, name in PARTITION_FIELDS.items() if key in data}
            if changed:
                yield at, {"partition": data["partitionId"], **changed}


def record(options, name):
    is_seed = name.isdigit()
    scenario = scenario_of(int(name)) if is_seed else pathlib.Path(name).read_text()
    with tempfile.TemporaryDirectory() as temporary:
        folder = pathlib.Path(temporary)
        steps = play(options.program, options.kafka, scenario, folder)
        began, ended = steps[0][0], steps[-1][0]
        rows = [(at, row) for at, row in decisions(options.kafka, folder / "00000000000000000000.log") if began < at < ended]
    for at, step in steps:
        output = step["output"] if step["ok"] else step["output"] or step["error"]["text"]
        rows.append((at, {"command": step["command"], "ok": step["ok"], **({"output": output} if output else {})}))
    stem = f"seed-{int(name):03}" if is_seed else pathlib.Path(name).stem
    # A second recording of a scenario is a repetition, and does not replace the first.
    path = options.out / f"{stem}.{len(list(options.out.glob(f'{stem}.*.jsonl'))) + 1}.jsonl"
    rows.sort(key=lambda row: row[0])
    path.write_text("".join(json.dumps({"at": round(at - began, 2), **row}) + "\n" for at, row in rows))
    return f"{path}: {ended - began:.0f} s"


def expand(name):
    first, _, last = name.partition("-")
    return map(str, range(int(first), int(last) + 1)) if first.isdigit() and last.isdigit() else [name]


def main():
    parser = argparse.ArgumentParser(usage=__doc__)
    for name in ("program", "kafka", "out"):
        parser.add_argument(name, type=lambda text: pathlib.Path(text).resolve())
    parser.add_argument("names", nargs="+")
    parser.add_argument("--jobs", type=int, default=1)
    options = parser.parse_args()
    options.out.mkdir(parents=True, exist_ok=True)
    failed = False
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        runs = {pool.submit(record, options, name): name for given in options.names for name in expand(given)}
        for run in concurrent.futures.as_completed(runs):
            failed = failed or run.exception() is not None
            print(f"{runs[run]}: {run.exception()!r}" if run.exception() else run.result(), flush=True)
    raise SystemExit(failed)


if __name__ == "__main__":
    main()
