"""librdkafka's own tests, as its authors build them, against `highwater serve`.

No package has them. LIBRDKAFKA_TESTS names the folder with their program, test-runner, where somebody has built it.
"""

import concurrent.futures
import contextlib
import json
import os
import pathlib
import re
import subprocess

from install import Unreachable
from serve import Serve

LIMIT, AT_ONCE = 1200, 10  # most of them wait
# As in the clusters that its authors test with.
SETTINGS = ("num.partitions=4", "offsets.topic.num.partitions=3",
            "transaction.state.log.num.partitions=3", "share.coordinator.state.topic.num.partitions=3", "group.share.min.record.lock.duration.ms=1000")
RESULTS = {"PASSED": "passed", "SKIPPED": "skipped"}  # any other: it failed, or its run ended before it did
RIGHTS = "it needs an authorizer: fails against Apache Kafka 4.1.2 without one as well"
APART = {"0081_admin": RIGHTS, "0109_auto_create_topics": RIGHTS, "0115_producer_auth": RIGHTS, "0119_consumer_auth": RIGHTS}
TOOLS = {"kafka-run-class": "", "kafka-topics": "org.apache.kafka.tools.TopicCommand", "kafka-acls": "org.apache.kafka.tools.AclCommand"}


def write_tools(folder, libs):
    """Some tests call Kafka's scripts."""
    (folder / "bin").mkdir(parents=True, exist_ok=True)
    for name, program in TOOLS.items():
        script = folder / "bin" / f"{name}.sh"
        script.write_text(f'#!/bin/sh\nexec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "{libs}/*" {program} "$@"\n')
        script.chmod(0o755)


def reasons(text):
    """What the output says of tests that did not pass."""
    plain = re.sub(r"\x1b\[[0-9;]*m", "", text)
    return dict(re.findall(r"^\[(\w+) */.*SKIPPING TEST: (.*)", plain, re.MULTILINE) + re.findall(r'### Test "(\w+).*###\n(.*)', plain))


def run_one(program, number, folder, server):
    """The cases of one file of tests. Each has a process of its own: one that fails may take the whole process along."""
    report, log = folder / f"{number}.json", folder / f"{number}.txt"
    report.unlink(missing_ok=True)
    environment = dict(os.environ, RDKAFKA_TEST_CONF=str(folder / "test.conf"), TEST_REPORT=str(report), TESTS=number, BROKERS=server.bootstrap,
                       KAFKA_PATH=str(folder / "kafka"))
    # The tests need the library that was built with them, not the system's older one.
    environment["LD_LIBRARY_PATH"] = os.pathsep.join(str(program.resolve().parents[1] / name) for name in ("src", "src-cpp"))
    with open(log, "w", encoding="utf-8") as out, contextlib.suppress(subprocess.TimeoutExpired):
        # Those that need no broker (-L) test the client alone. Quick mode (-Q) would pass many tests without running a case.
        subprocess.run([program, "-V", "4.4.0", "-L", "-p1"], cwd=program.parent, env=environment, stdout=out,
                       stderr=subprocess.STDOUT, stdin=subprocess.DEVNULL, timeout=LIMIT, check=False)
    text = log.read_text(encoding="utf-8", errors="replace")
    if not report.exists():
        return [((re.findall(rf"Running test ({number}\w+)", text) or [number])[-1], "failed", "no report: " + text[-500:])]
    why = reasons(text)
    return [(name, RESULTS.get(test["state"], "failed"), why.get(name, "").strip(), test["duration"])
            for name, test in json.loads(report.read_text())["tests"].items() if name.startswith(number) and "negative test flags" not in why.get(name, "")]


def run(suite, folder, kafka):
    """kafka: brings Kafka's jars and says where they are."""
    program = pathlib.Path(os.environ.get("LIBRDKAFKA_TESTS", "/nowhere")) / "test-runner"
    if not program.exists():
        raise Unreachable("its tests are in no package, and LIBRDKAFKA_TESTS names no folder with their test-runner")
    suite.apart = APART
    write_tools(folder / "kafka", kafka())
    # Those from 1000 on are for hands.
    numbers = sorted({file.name[:4] for file in program.parent.glob("0[0-9][0-9][0-9]-*.c*") if not suite.only or suite.only in file.name})
    with Serve(settings=SETTINGS, preset="4.4") as server, concurrent.futures.ThreadPoolExecutor(AT_ONCE) as pool:
        # The machine may be busy.
        (folder / "test.conf").write_text(f"bootstrap.servers={server.bootstrap}\ntest.topic.random=true\ntest.timeout.multiplier=10\n")
        for cases in pool.map(lambda number: run_one(program, number, folder, server), numbers):
            for case in cases:
                suite.add(*case)
