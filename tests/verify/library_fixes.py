"""Checks that the fixes that `highwater verify` recommends work in each client library.

For each library and bug, the finding must have the right cause, its fix must name the settings that the program in libraries/
applies with --fixed, and that variant must pass. `./test clients verify-fixes` runs all pairs, and `verify-fixes:sarama` some.
"""

import concurrent.futures
import dataclasses
import functools
import os
import re
from collections.abc import Callable
from pathlib import Path

import harness
import repeat
from harness import CLIENTS, install

PROGRAMS = Path(__file__).resolve().parent / "libraries"
BUGS = {
    **harness.BUGS,
    # A library that commits some batches after all is not stuck, but repeats the others.
    "slow_batch": harness.Bug(
        "slow_batch", "baseline", ("no-progress", "processed-twice"), "poll-interval-exceeded", harness.FEED + harness.EXACTLY_ONCE
    ),
    "starts_at_latest": harness.Bug("starts_at_latest", "app-killed-before-commit", ("skipped",), "offset-reset", harness.FEED),
}


def python_command(source):
    return [str(install.python(CLIENTS / "python")), "-B", str(source)]


def node_command(source):
    return ["env", f"NODE_PATH={install.node(CLIENTS / 'node')}", "node", str(source)]


def go_command(source):
    install.quick(["go", "-C", str(PROGRAMS), "mod", "download"], "the Go module proxy", 300)
    program = CLIENTS / "verify-go" / source.parent.name
    install.command(["go", "build", "-o", program, "."], source.parent)
    return [str(program)]


def jvm_command(source, libs):
    classes = CLIENTS / "verify-library-classes"
    # The JVM starts sooner without the jars of the broker.
    jars = [
        jar for name in ("kafka-clients", "kafka-streams", "slf4j-api", "jackson", "rocksdbjni") for jar in libs.glob(f"{name}-*")
    ]
    path = os.pathsep.join(map(str, [classes, *jars]))
    install.command(["javac", "-cp", path, "-d", classes, source], CLIENTS)
    return ["java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", path, source.stem]


@dataclasses.dataclass(frozen=True)
class Library:
    # The program's source file in libraries/.
    source: str
    # Builds the source and returns its command, or raises install.Unreachable.
    command: Callable[[Path], list[str]]
    # For each bug, the settings that the fix must name, separated by "; ".
    fixes: dict[str, str]
    # The options of `highwater verify` that the program needs for the bugs of a producer.
    options: tuple[str, ...] = ()


PYTHON_FIXES = {
    "acks_one": 'acks="all"',
    "no_idempotence": "enable_idempotence=True",
    "commit_first": "enable_auto_commit=False",
    "starts_at_latest": 'auto_offset_reset="earliest"',
    "slow_batch": "max_poll_records",
    "no_transactions": "transactional_id",
}
SARAMA_IDEMPOTENCE = "Producer.Idempotent = true; Producer.RequiredAcks = sarama.WaitForAll; Net.MaxOpenRequests = 1"
LIBRARIES = {
    "librdkafka": Library("with_librdkafka.py", python_command, {"starts_at_latest": "auto.offset.reset=earliest"}),
    "java": Library(
        "WithJava.java",
        lambda source: jvm_command(source, install.kafka(CLIENTS / "kafka")),
        {
            "no_idempotence": "enable.idempotence=true",
            "ignored_errors": "Future",
            "commit_first": "enable.auto.commit=false",
            "starts_at_latest": "auto.offset.reset=earliest",
            "no_transactions": "transactional.id",
        },
    ),
    "streams": Library(
        "WithStreams.java",
        lambda source: jvm_command(source, install.streams(CLIENTS / "streams")),
        {
            "acks_one": "acks=all",
            "no_idempotence": "enable.idempotence=true",
            "ignored_errors": "retries; ProductionExceptionHandler",
            "starts_at_latest": "auto.offset.reset=earliest",
            "slow_batch": "max.poll.interval.ms",
            "no_transactions": "processing.guarantee=exactly_once_v2",
        },
        harness.FEED,
    ),
    "sarama": Library(
        "sarama/main.go",
        go_command,
        {
            "acks_one": "Producer.RequiredAcks = sarama.WaitForAll",
            "no_idempotence": SARAMA_IDEMPOTENCE,
            "ignored_errors": "SendMessage",
            "commit_first": "MarkMessage",
            "starts_at_latest": "Consumer.Offsets.Initial = sarama.OffsetOldest",
            "no_transactions": f"Producer.Transaction.ID; {SARAMA_IDEMPOTENCE}",
        },
    ),
    "franz-go": Library(
        "franz-go/main.go",
        go_command,
        {
            "acks_one": "kgo.RequiredAcks(kgo.AllISRAcks())",
            "no_idempotence": "kgo.DisableIdempotentWrite(); kgo.AllISRAcks()",
            "ignored_errors": "Produce",
            "commit_first": "kgo.DisableAutoCommit()",
            "starts_at_latest": "kgo.ConsumeStartOffset(kgo.NewOffset().AtStart())",
            "no_transactions": "kgo.TransactionalID",
        },
    ),
    "kafka-go": Library(
        "kafka-go/main.go",
        go_command,
        {
            "acks_one": "RequiredAcks: kafka.RequireAll",
            "ignored_errors": "WriteMessages",
            "commit_first": "FetchMessage; CommitMessages",
            "starts_at_latest": "StartOffset: kafka.FirstOffset",
        },
        # Its Writer does not create topics by default.
        ("--topic", "orders"),
    ),
    "aiokafka": Library("with_aiokafka.py", python_command, {**PYTHON_FIXES, "ignored_errors": "send_and_wait"}),
    "kafka-python": Library("with_kafka_python.py", python_command, {**PYTHON_FIXES, "ignored_errors": "future; send("}),
    "kafkajs": Library(
        "with_kafkajs.js",
        node_command,
        {
            "acks_one": "acks: -1",
            "no_idempotence": "idempotent: true",
            "commit_first": "autoCommit: false; commitOffsets",
            "starts_at_latest": "fromBeginning: true",
            "slow_batch": "heartbeat()",
            "no_transactions": "transactionalId",
        },
    ),
}


def options_for(library, bug):
    """The bug with the library's options, unless it feeds the topic itself."""
    return bug if "--feed" in bug.options else dataclasses.replace(bug, options=(*bug.options, *library.options))


def assert_advice(library, bug, app):
    """The bug's fault must fail the program with the right cause, and with a fix that names the program's settings."""
    outcome = harness.verify(["--only", bug.fault, *bug.options], app)
    outcome.require(outcome.status == 1, f"The exit status is {outcome.status}, not 1.")
    failures = [finding for run in outcome.runs(bug.fault) for finding in run["findings"] if finding["severity"] == "fail"]
    fixes = [finding["fix"] for finding in failures if finding["check"] in bug.checks and finding["cause"] == bug.cause]
    outcome.require(fixes, f"{bug.fault} has no failure with the cause {bug.cause}.")
    source = (PROGRAMS / library.source).read_text(encoding="utf-8")
    for setting in library.fixes[bug.name].split("; "):
        outcome.require(all(setting in fix for fix in fixes), f"The fix does not name {setting}: {fixes[0]}")
        name = re.match(r"[\w.]+", setting).group()
        assert name in source, f"{library.source} does not use {name}."


def run_suite(suite):
    """The suite `verify-fixes` of tests/clients/run.py."""
    checks = {}
    for client, library in LIBRARIES.items():
        names = [name for name in library.fixes if suite.wanted(f"{client} {name}")]
        if not names:
            continue
        try:
            command = library.command(PROGRAMS / library.source)
        except install.Unreachable as reason:
            suite.add(client, "skipped", str(reason))
            continue
        for name in names:
            bug, app = options_for(library, BUGS[name]), [*command, name]
            checks[f"{client} {name}"] = functools.partial(assert_advice, library, bug, app)
            checks[f"{client} {name} --fixed"] = functools.partial(harness.assert_twin_passes, bug, app)
    with concurrent.futures.ThreadPoolExecutor(repeat.JOBS) as pool:
        for label, (problem, seconds) in zip(checks, pool.map(repeat.attempt, checks.values()), strict=True):
            suite.add(label, "failed" if problem else "passed", problem, seconds)
