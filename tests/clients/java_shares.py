"""Share groups (KIP-932) with Kafka 4.4.0's own programs: kafka-console-share-consumer, kafka-share-groups and KafkaShareConsumer."""

import os
import pathlib
import re

import install
from java import Tools, columns, expect_equal, expect_lines, expect_match
from serve import QUICK, Serve, wait_until
from versions import run_case

HERE = pathlib.Path(__file__).resolve().parent
HEAD = ("GROUP", "TOPIC", "PARTITION")


def places(text):
    """{partition: (start offset, lag)} of a describe."""
    return {int(row["PARTITION"]): (row["START-OFFSET"], row["LAG"]) for row in columns(text, *HEAD)}


def groups(tools, suite):
    def describe(*words, code=0):
        return tools("share-groups", "--describe", "--group", "sh", *words, code=code)

    with suite.case("console-share-consumer"):
        tools("topics", "--create", "--topic", "t", "--partitions", 2, "--replication-factor", 3)
        tools("configs-4.4", "--alter", "--entity-type", "groups", "--entity-name", "sh", "--add-config", "share.auto.offset.reset=earliest")
        tools("console-producer", "--topic", "t", text="".join(f"{i}\n" for i in range(20)))
        text = tools("console-share-consumer", "--topic", "t", "--group", "sh", "--max-messages", 20, "--timeout-ms", 60000)
        expect_equal(sorted(int(line) for line in text.splitlines() if line.isdigit()), list(range(20)))
    with suite.case("share-groups: list and describe of an empty group"):
        expect_equal(tools("share-groups", "--list"), "sh")
        expect_match(tools("share-groups", "--list", "--state"), r"^sh +Empty$")
        # Of a partition without records nothing is known; where the others begin is written down with the next answer.
        assert wait_until(lambda: {lag for _, lag in places(describe()).values()} in ({"0"}, {"0", "-"}), 20), describe()
        text = describe("--state")
        expect_lines(text, "Share group 'sh' has no active members.")
        expect_match(text, r"^sh +127\.0\.0\.1:\d+ +\([123]\) +Empty +0$")
        expect_match(describe("--offsets", "--verbose"), r"^sh +t +[01] +\d+ +\d+ +0$")
    with suite.case("share-groups: describe of a group with two members"):
        words = ("console-share-consumer", "--topic", "t", "--group", "sh")
        with tools.background(*words), tools.background(*words):
            found = wait_until(lambda: (lambda text: "t:0\n" in text + "\n" and "t:1\n" in text + "\n" and text)(describe("--members", "--verbose")), 40)
            assert found, describe("--members", "--verbose")
            expect_match(found, r"^sh +[\w-]{22} +/127\.0\.0\.1 +\S+ +1 +\d+ +t:0$")
            expect_match(describe("--state", "--verbose"), r"^sh +127\.0\.0\.1:\d+ +\([123]\) +Stable +\d+ +\d+ +2$")
            expect_match(tools("share-groups", "--delete", "--group", "sh", code=None), r"Share group 'sh' is not EMPTY")
    with suite.case("share-groups: reset-offsets, delete-offsets and delete"):
        wait_until(lambda: "Empty" in describe("--state"), 40)
        tools("share-groups", "--reset-offsets", "--group", "sh", "--topic", "t", "--to-earliest", "--execute")
        expect_equal({start for start, _ in places(describe()).values()}, {"0"})
        text = tools("console-share-consumer", "--topic", "t", "--group", "sh", "--max-messages", 20, "--timeout-ms", 60000)
        expect_equal(len([line for line in text.splitlines() if line.isdigit()]), 20)
        tools("share-groups", "--delete-offsets", "--group", "sh", "--topic", "t")
        assert not re.search(r"^sh +t +0 +\d", describe(code=None), re.MULTILINE)
        expect_lines(tools("share-groups", "--delete", "--group", "sh"), "Deletion of requested share groups ('sh') was successful.")
        expect_equal(tools("share-groups", "--list"), "")


def java_client(server, suite, libs, folder):
    classes = folder / "classes"
    install.command(["javac", "-nowarn", "-Xlint:none", "-cp", f"{libs}/*", "-d", classes, HERE / "ShareClient.java"], folder)
    for name in ("answers", "both", "broken"):
        with suite.case(f"KafkaShareConsumer: {name}"):
            run_case(["java", "-Xmx256m", "-XX:+UseSerialGC", "-cp", f"{classes}:{libs}/*", "ShareClient", server.bootstrap, name], server, name == "broken")


def run(suite, libs, folder):
    folder = pathlib.Path(folder)
    os.environ.setdefault("KAFKA_LIBS", str(libs))
    for name, part in (("groups", lambda server: groups(Tools(libs, server, folder), suite)), ("client", lambda server: java_client(server, suite, libs, folder))):
        if suite.wanted(name):
            folder.mkdir(parents=True, exist_ok=True)
            with Serve(settings=QUICK, preset="4.4") as server:
                part(server)
