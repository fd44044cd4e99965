"""Kafka Streams 4.4.0 with group.protocol=streams (KIP-1071), kafka-streams-groups, and consumers that change their protocol one by one."""

import collections
import pathlib
import re
import shutil

import install
from java import Tools, columns, expect, expect_equal, expect_lines, expect_match
from serve import QUICK, Serve, wait_until

HERE = pathlib.Path(__file__).resolve().parent
WORDS = ("apple", "pear", "plum", "fig", "quince", "cherry", "lemon")
HEAD = ("GROUP", "TOPIC", "PARTITION")
PROGRAMS = ("WordCount", "Rolling")


def counted(lines):
    """What WordCount is to have counted of that many lines."""
    words = collections.Counter(word for i in range(lines) for word in (WORDS[i % 7], WORDS[i * 3 % 7], WORDS[i * 5 % 7 // 2]))
    return "\n".join(f"{word} {n}" for word, n in sorted(words.items()))


def state(tools, group="words"):
    """The row of --describe --state --verbose: coordinator, state, epochs, members."""
    text = tools("streams-groups", "--describe", "--group", group, "--state", "--verbose")
    row = re.search(rf"^{group} +\S+ \((\d+)\) +sticky +(\w+) +(\d+) +(\d+) +(\d+)$", text, re.MULTILINE)
    assert row, text
    return {"coordinator": int(row[1]), "state": row[2], "epoch": int(row[3]), "members": int(row[5])}


def count_words(tools, guarantee, folder):
    """Two instances count while the coordinator of their group is killed, and comes back."""
    def instance(name):
        return tools.background("word-count", "run", tools.bootstrap, "words", folder / name, guarantee, 2)

    def settled():
        now = state(tools)
        return now if now["state"] == "Stable" and now["members"] == 4 else None

    with instance("one") as one, instance("two") as two:
        assert wait_until(lambda: "state RUNNING" in one.lines and "state RUNNING" in two.lines, 120), one.lines + two.lines
        now = wait_until(settled, 120, 2)
        assert now, state(tools)
        tools("word-count", "send", tools.bootstrap, 0, 500)
        tools.server.kill(now["coordinator"])
        tools("word-count", "send", tools.bootstrap, 500, 1500)
        tools.server.start(now["coordinator"])
        wanted = counted(2000)
        found = wait_until(lambda: (text := tools("word-count", "counts", tools.bootstrap)) == wanted and text, 180, 2)
        assert found, f"counted\n{tools('word-count', 'counts', tools.bootstrap)}\nwanted\n{wanted}"
        yield
        for each in (one, two):
            each.process.stdin.close()
            each.process.wait(60)
        expect_equal(state(tools)["members"], 0)


def describe_group(tools):
    expect_equal(tools("streams-groups", "--list"), "words")
    expect_match(tools("streams-groups", "--list", "--state"), r"^words +Stable$")
    members = tools("streams-groups", "--describe", "--group", "words", "--members", "--verbose")
    tasks = re.findall(r"(?<!-)ACTIVE: ((?:\d:\[[\d,]+\]; )+)", members)
    expect_equal(sorted(part + partition for row in tasks for part, partitions in re.findall(r"(\d):\[([\d,]+)\]", row) for partition in partitions.split(",")),
                 ["00", "01", "02", "10", "11", "12"])
    rows = columns(tools("streams-groups", "--describe", "--group", "words", "--offsets", "--verbose"), *HEAD)
    expect_equal({(row["TOPIC"], row["PARTITION"]) for row in rows},
                 {(topic, str(n)) for topic in ("lines", "words-counted-repartition") for n in range(3)})
    expect(tools("streams-groups", "--describe", "--group", "words", "--topology", code=1), "No topology description is stored for streams group 'words'.")
    expect(tools("streams-groups", "--describe", "--group", "nosuch", code=1), "Group nosuch not found.")


def change_group(tools):
    """Of an application that has ended: its offsets are set, and it goes."""
    rows = columns(tools("streams-groups", "--reset-offsets", "--group", "words", "--all-input-topics", "--to-earliest", "--execute"), *HEAD)
    expect_equal({(row["TOPIC"], row["NEW-OFFSET"]) for row in rows}, {("lines", "0")})
    expect_equal(tools("streams-groups", "--delete", "--group", "words"), "Deletion of requested streams groups ('words') was successful.")
    expect_equal(tools("streams-groups", "--list"), "")


def run(suite, folder):
    libs = install.streams(folder, [HERE / f"{name}.java" for name in PROGRAMS])
    shutil.rmtree(folder / "state", ignore_errors=True)
    for guarantee in ("exactly_once_v2", "at_least_once"):
        with Serve(topics=("lines:3:3", "counts:2:3"), settings=QUICK, preset="4.4") as server:
            tools = Tools(libs, server, folder / "run")
            work = count_words(tools, guarantee, folder / "state" / guarantee)
            with suite.case(f"two instances count right through the death of their coordinator, {guarantee}"):
                next(work)
            with suite.case(f"kafka-streams-groups describes them, {guarantee}"):
                describe_group(tools)
            with suite.case(f"kafka-streams-groups of an application that has ended, {guarantee}"):
                next(work, None)
                change_group(tools)
    assignors = ("CooperativeStickyAssignor", "RangeAssignor")
    with Serve(topics=[f"{name}:6:3" for name in assignors], settings=QUICK, preset="4.4") as server, \
            suite.case("consumers change group.protocol one by one, there and back"):
        tools = Tools(libs, server, folder / "run")
        for assignor in assignors:
            text = tools("rolling", server.bootstrap, f"group-of-{assignor}", assignor, assignor)
            expect_lines(text, "begin: Classic group, classic:2 classic:2 classic:2", "member 1 to consumer: Consumer group, classic:2 classic:2 consumer:2",
                         "member 3 to consumer: Consumer group, consumer:2 consumer:2 consumer:2",
                         "member 2 to classic: Consumer group, classic:2 classic:2 consumer:2", "member 3 to classic: Classic group, classic:2 classic:2 classic:2")
            expect(text, "all records were read")
