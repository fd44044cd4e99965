"""Real clients, as their authors ship them, against `highwater serve`. Called by `./test clients`.

run.py [SUITE[:PART] ...]   suites: java, shares, streams, schema, kgo, lab, both, java-old, sarama, kafkajs, kafka-python, aiokafka, confluent, helpers; all when none is
                            named. PART: only cases whose name has it (of java: topics, configs, broken, elections, reassign, empty,
                            classic, consumer, offsets, console, perf, verifiable, transactions, cluster).
run.py compare [NAME ...]   the same scenarios on Apache Kafka and on Highwater, answers compared (compare.py)
run.py ages VERSION ...     the same steps on several versions of Apache Kafka, and what differs (ages.py)

HIGHWATER_SERVE: another server to test (tests/clients/kafka_serve.py is Apache Kafka itself). Results: build/clients/results.json, .xml.
A suite whose client cannot be fetched is left out, with one line that says why, and counts as skipped. The exit status is 77 if no case ran.
"""

import json
import os
import pathlib
import re
import subprocess
import sys
import time

import answers
import cards
import helpers
import install
import kafka_go
import kgo
import librdkafka
import report
import serve
import versions

ROOT = pathlib.Path(__file__).resolve().parents[2]
BUILD = ROOT / "build" / "clients"
HERE = pathlib.Path(__file__).resolve().parent
LIMIT = 1800
NEWER = "4.4.0"  # which has share groups
# Of two brokers that are told to stop at once either may be the last in the ISR; what shows it is another on each run.
BY_CHANCE = ("article-10-min-insync.hw",)
# Real brokers are not told to throttle from here: who does that has to see to its end, also where the window is closed before.
THROTTLED = ("golden-k-reassign.hw",)
# The unit tests that ./test skips, because they need Apache Kafka.
NEED_KAFKA = "AttachKafka.*:LabKafka.*:LabSettingsKafka.*:RemoteKafka.*"


def run_java(suite):
    import java_clients  # pylint: disable=import-outside-toplevel
    import java_groups  # pylint: disable=import-outside-toplevel
    import java_topics  # pylint: disable=import-outside-toplevel
    libs = install.kafka(BUILD / "kafka")
    os.environ.setdefault("KAFKA_LIBS", str(libs))
    for part in (java_topics, java_groups, java_clients):
        part.run(suite, libs, BUILD / "java")


def run_streams(suite):
    import java_streams  # pylint: disable=import-outside-toplevel
    java_streams.run(suite, BUILD / "streams")


def run_shares(suite):
    import java_shares  # pylint: disable=import-outside-toplevel
    java_shares.run(suite, install.kafka(BUILD / "kafka-newer", NEWER), BUILD / "shares")


def run_schema(suite):
    """What our protocol says, beside what the message definitions and classes of Kafka's own client library say."""
    libs = install.kafka(BUILD / "kafka-newer", NEWER)
    protocol = HERE.parent / "protocol"
    jars = [libs / f"kafka-{name}-{NEWER}.jar" for name in ("clients", "transaction-coordinator", "share-coordinator", "metadata")]

    def passes(words):
        result = subprocess.run([str(word) for word in words], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                text=True, timeout=LIMIT, check=False)
        assert result.returncode == 0, result.stdout[-2000:]
        print(f"  {result.stdout.splitlines()[-1]}", flush=True)

    with suite.case("the schema says what Kafka's message definitions say"):
        passes([sys.executable, "-B", protocol / "compare_with_kafka.py", *jars])
    with suite.case("Kafka's classes read our messages and batches and write the same bytes"):
        program = pathlib.Path(serve.program()).with_name("test_protocol")
        if not program.exists():
            raise report.Skip(f"{program} is not built")
        samples = BUILD / "samples.txt"
        subprocess.run([program, "--write-samples", samples], stdout=subprocess.DEVNULL, timeout=LIMIT, check=True)
        passes(["java", "-cp", f"{libs}/*", protocol / "KafkaReadsOurs.java", samples])


def run_lab(suite):
    """Real brokers, looked at and broken as `highwater attach` and `highwater lab` do it."""
    libs = install.kafka(BUILD / "kafka")
    program = pathlib.Path(serve.program()).with_name("test_unit")
    if not program.exists():
        raise report.Skip(f"{program} is not built")
    result = subprocess.run([program, f"--gtest_filter={NEED_KAFKA}"], env={**os.environ, "HIGHWATER_KAFKA": str(libs)}, stdin=subprocess.DEVNULL,
                            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=LIMIT, check=False)
    names = re.findall(r"^\[ +(OK|FAILED|SKIPPED) +\] \w+\.(\w+) \(", result.stdout, re.M)
    for how, name in names:
        suite.add(re.sub(r"(?<=[a-z])(?=[A-Z])", " ", name), "passed" if how == "OK" else "failed", "" if how == "OK" else result.stdout[-2000:])
    assert names, result.stdout[-2000:]
    assert result.returncode == 0 or suite.count("failed"), f"exit status {result.returncode}\n{result.stdout[-2000:]}"
    window = program.with_name("test_window")
    if window.exists():
        with suite.case("a lesson runs on real brokers, in the window"):
            seen = subprocess.run([window, "ui.live.lab"], env={**os.environ, "HIGHWATER_KAFKA": str(libs), "QT_QPA_PLATFORM": "offscreen"}, stdin=subprocess.DEVNULL,
                                  stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=LIMIT, check=False)
            assert seen.returncode == 0 and " 0 skipped" in seen.stdout, seen.stdout[-2000:]
    with suite.case("a stop, an election and a reassignment are answered as by a simulation"):
        assert "t:0:25" in on_both("play", "--both", HERE / "both.hw")
    with suite.case("eligible leader replicas can be turned off"):
        assert re.search(r"Leader: none\s.*Isr: 1\s", on_both("play", "--both", HERE / "both-without-elr.hw"))


def on_both(*words, libs=None):
    """What a command prints that runs on Apache Kafka and on a simulation, and finds no difference."""
    done = subprocess.run([serve.program(), *words, "--on", f"kafka:{libs or install.kafka(BUILD / 'kafka')}"], stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=LIMIT, check=False)
    assert done.returncode == 0 and "gives different output on real brokers" not in done.stdout and "with the simulation only" not in done.stdout, done.stdout[-3000:]
    return done.stdout


def run_combined(suite):
    with suite.case("groups and slow links are answered as by a simulation"):
        on_both("play", "--both", HERE / "both-groups.hw")


def run_quorum(suite):
    with suite.case("random acts, a lost majority among them, are answered as by a simulation"):
        said = on_both("check", "--controllers", "3", "--runs", "1", "--acts", "6", "--verbose", libs=install.kafka(BUILD / "kafka-newer", NEWER))
        assert "enable.idempotence=false" in said, "this seed loses no majority any more"


def run_stretched(suite):
    for file in sorted(HERE.glob("stretched-*.hw")):
        with suite.case(file.stem.replace("-", " ")):
            on_both("play", "--both", file, libs=install.kafka(BUILD / "kafka-newer", NEWER))


def run_both(suite):
    """The scenarios of tests/scenarios that real brokers can follow, on them and on a simulation at once."""
    older, newer = install.kafka(BUILD / "kafka"), install.kafka(BUILD / "kafka-newer", NEWER)
    for file in sorted((HERE.parent / "scenarios").glob("*.hw")):
        if not file.name.startswith(("article-", "golden-")) or file.name in BY_CHANCE + THROTTLED:
            continue
        # The two versions order an ISR differently.
        libs = older if file.name.startswith("golden-") or "preset=" in file.read_text() else newer
        with suite.case(file.stem.replace("-", " ")):
            played = subprocess.run([serve.program(), "play", "--on", f"kafka:{libs}", "--both", file], stdin=subprocess.DEVNULL,
                                    stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True, timeout=LIMIT, check=False)
            assert played.returncode == 0 and "gives different output on real brokers" not in played.stderr, played.stderr[-3000:]


def run_kgo(suite):
    folder = install.go(BUILD / "franz-go", kgo.MODULE)
    kgo.run(suite, folder)


def run_script(suite, words, environment):
    """A program that prints `version: V` and `result: passed|failed NAME` with indented lines of why."""
    began = time.monotonic()
    # pylint: disable=consider-using-with
    process = subprocess.Popen([str(word) for word in words], env={**os.environ, **environment}, stdin=subprocess.DEVNULL,
                               stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, start_new_session=True)
    try:
        text, _ = process.communicate(timeout=LIMIT)
    except subprocess.TimeoutExpired:
        os.killpg(process.pid, 9)
        text, _ = process.communicate()
        suite.add("the whole", "failed", f"no end within {LIMIT} s\n{text[-1000:]}", LIMIT)
    (BUILD / f"{suite.client}.log").write_text(text)
    if version := re.search(r"^version: (.*)$", text, re.MULTILINE):
        suite.version = version.group(1)
    for result, name, why in re.findall(r"^result: (passed|failed|skipped) (.*)\n((?:  .*\n)*)", text, re.MULTILINE):
        now = time.monotonic()
        suite.add(name, result, "\n".join(line[2:] for line in why.splitlines()))
        began = now
    if not suite.cases:
        suite.add("the whole", "failed", f"nothing ran (exit code {process.returncode}) after {time.monotonic() - began:.0f} s\n{text[-1500:]}")
    elif process.returncode != 0 and not suite.count("failed"):
        suite.add("the whole", "failed", f"exit status {process.returncode} after {len(suite.cases)} cases\n{text[-1500:]}")


def run_python(script):
    def run(suite):
        interpreter = install.python(BUILD / "python")
        run_script(suite, [interpreter, "-B", HERE / script, *([suite.only] if suite.only else [])], {"PYTHONWARNINGS": "ignore"})

    return run


def run_kafkajs(suite):
    modules = install.node(BUILD / "node")
    port, lock = serve.take_slot()
    with lock:
        words = serve.command_line(None, serve.QUICK, 3, port, "4.4")
        run_script(suite, ["node", HERE / "client_kafkajs.js", *([suite.only] if suite.only else [])],
                   {"SERVE_COMMAND": json.dumps(words), "KAFKAJS": str(modules)})


def run_verify(suite):
    sys.path.insert(0, str(HERE.parent / "verify"))
    import repeat  # pylint: disable=import-outside-toplevel
    repeat.run_suite(suite)


def run_verify_fixes(suite):
    sys.path.insert(0, str(HERE.parent / "verify"))
    import library_fixes  # pylint: disable=import-outside-toplevel
    library_fixes.run_suite(suite)


PLAN = "produce, consume, groups, admin, transactions, brokers stopped and killed"
SUITES = {
    "java": ("Kafka's own tools", "4.1.2", "kafka-topics, -configs, -consumer-groups, -reassign-partitions and 16 more", run_java),
    "streams": ("Kafka Streams", "4.4.0", "applications with group.protocol=streams, kafka-streams-groups, consumers that change their protocol", run_streams),
    "shares": ("Kafka's tools and client of share groups", NEWER, "kafka-console-share-consumer, kafka-share-groups, KafkaShareConsumer, a broker killed", run_shares),
    "schema": ("Kafka's message definitions", NEWER, "our schema field by field, our bytes read and written by Kafka's classes", run_schema),
    "kgo": ("franz-go", kgo.VERSION, f"its own tests of package kgo, {kgo.RECORDS} records", run_kgo),
    "lab": ("Apache Kafka, in the lab", "4.1.2", "seen by attach, also over TLS with SCRAM; stopped, killed, paused, slow, cut, and of two minds", run_lab),
    "combined": ("Apache Kafka, brokers that are controllers", "4.1.2", "groups and slow links beside a simulation", run_combined),
    "quorum": ("Apache Kafka, three controllers", NEWER, "random acts beside a simulation", run_quorum),
    "stretched": ("Apache Kafka in racks", NEWER, "an isolated site, a killed zone and a lost site beside a simulation", run_stretched),
    "both": ("Apache Kafka beside a simulation", f"4.1.2, {NEWER}", "the article's scenarios and what was recorded of topics, failures and min ISR", run_both),
    "answers": ("Kafka's answers", "4.1.2, 4.4.0", "whole answers of every API in every version, field by field", answers.run),
    "kafka-go": ("kafka-go", kafka_go.VERSION, "its own tests of package kafka",
                 lambda suite: kafka_go.run(suite, install.go(BUILD / "kafka-go", kafka_go.MODULE))),
    "librdkafka": ("librdkafka", "", "its own tests that need brokers",
                   lambda suite: librdkafka.run(suite, BUILD / "librdkafka", lambda: install.kafka(BUILD / "kafka"))),
    "java-old": ("Kafka's Java client", ", ".join(versions.JAVA), "codecs, groups, admin, transactions, brokers stopped and killed",
                 lambda suite: versions.run_java(suite, BUILD / "java-old")),
    "sarama": ("Sarama", versions.SARAMA, f"set to Kafka {', '.join(versions.SARAMA_VERSIONS)}: codecs, groups, admin, brokers stopped and killed",
               lambda suite: versions.run_sarama(suite, BUILD / "sarama")),
    "kafkajs": ("kafkajs", "", PLAN, run_kafkajs),
    "kafka-python": ("kafka-python", "", PLAN, run_python("client_kafka_python.py")),
    "aiokafka": ("aiokafka", "", PLAN, run_python("client_aiokafka.py")),
    "confluent": ("confluent-kafka", "", PLAN + ", KIP-848", run_python("client_confluent.py")),
    "cards": ("the cards of real clients", "",
              "each figure against the log of librdkafka and of the Java client, under seeded faults",
              lambda suite: cards.run(suite, BUILD, NEWER)),
    "helpers": ("our test helpers", "", "pytest, go, junit: their own tests; each example green, and red when careless",
                lambda suite: helpers.run(suite, BUILD / "helpers")),
    "verify": ("highwater verify", "", "planted bugs and their fixed twins in librdkafka, Java and KafkaJS, 10 times each", run_verify),
    "verify-fixes": ("highwater verify's fixes", "", "each recommended fix, applied in nine client libraries", run_verify_fixes),
}

# Suites that take long: run when they are named, or with `all`.
LONG = ("kafka-go", "librdkafka", "both", "combined", "quorum", "stretched", "verify", "verify-fixes", "cards")


def main():
    wanted = sys.argv[1:]
    if wanted[:1] == ["compare"]:
        import compare  # pylint: disable=import-outside-toplevel
        return compare.main(wanted[1:], install.kafka(BUILD / "kafka"), BUILD / "compare")
    if wanted[:1] == ["ages"]:
        import ages  # pylint: disable=import-outside-toplevel
        return ages.main(wanted[1:], install.kafka(BUILD / "kafka"), BUILD / "ages")
    unknown = [word for word in wanted if word.split(":")[0] not in SUITES and wanted != ["all"]]
    if unknown:
        print(f"There is no suite {', '.join(unknown)}; there are {', '.join(SUITES)}, and compare.", file=sys.stderr)
        return 2
    BUILD.mkdir(parents=True, exist_ok=True)
    done, left_out = [], []
    for name in list(SUITES) if wanted == ["all"] else wanted or [name for name in SUITES if name not in LONG]:
        key, _, only = name.partition(":")
        client, version, what, run = SUITES[key]
        suite = report.Suite(client, version, what, only=only)
        print(f"\n== {client} {version}: {what}", flush=True)
        try:
            run(suite)
        except install.Unreachable as reason:
            left_out.append(f"{client} was left out: {reason}.")
            suite.add("the whole", "skipped", left_out[-1])
        except Exception as error:  # pylint: disable=broad-except
            suite.add("the whole", "failed", f"{type(error).__name__}: {error}")
        if not suite.cases:
            suite.add("the whole", "failed", f"no case matches {name}")
        done.append(suite)
    report.write(BUILD, done)
    print()
    print(*report.table(done), *left_out, sep="\n")
    return report.conclude(done)


if __name__ == "__main__":
    sys.exit(main())
