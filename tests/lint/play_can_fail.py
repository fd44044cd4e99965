"""Whether `highwater play` fails when it must: a suite of scenarios is worth as much as that.

play_can_fail.py BINARY. Exit 0: the output is as expected; 1: it differs, with a diff and file:line; 2: the file is faulty, with
file:line. --record writes the output back.
"""

import pathlib
import subprocess
import sys
import tempfile

RIGHT = """# Two brokers, one topic.
cluster brokers=2 seed=1
topic create t partitions=1 assignment=1:0
advance 5s
describe t
"""


def main():
    binary = sys.argv[1]
    problems = []

    def play(name, *options):
        return subprocess.run([binary, "play", name, *options], capture_output=True, text=True, cwd=folder, timeout=60)

    def expect(sentence, result, code, *parts):
        output = result.stdout + result.stderr
        for missing in [part for part in parts if part not in output]:
            problems.append(f"{sentence}: does not say {missing!r}\n{output}")
        if result.returncode != code:
            problems.append(f"{sentence}: exit {result.returncode}, not {code}\n{output}")

    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder)

        (path / "plain.hw").write_text(RIGHT)
        expect("without an expectation", play("plain.hw"), 0, "Topic: t")

        (path / "recorded.hw").write_text(RIGHT + "----\nnot this\n\n")
        expect("recording", play("recorded.hw", "--record"), 0)
        recorded = (path / "recorded.hw").read_text()
        if "Isr: 1,0" not in recorded or "not this" in recorded:
            problems.append(f"--record did not write the output back:\n{recorded}")
        expect("as recorded", play("recorded.hw"), 0)

        (path / "differs.hw").write_text(recorded.replace("Isr: 1,0", "Isr: 0,1"))
        expect("a differing line", play("differs.hw"), 1, "differs.hw:", "Isr: 0,1", "Isr: 1,0", "play --record")

        rejected = RIGHT.replace("advance", "start broker 1\nadvance") + "----\nkept\n"
        (path / "rejected.hw").write_text(rejected)
        expect("recording after a rejected command", play("rejected.hw", "--record"), 2, "rejected.hw:4", "nothing was recorded")
        if (path / "rejected.hw").read_text() != rejected:
            problems.append("--record changed a file with a rejected command")

        for following in ("kill broker 1\n", "echo a\n----\n"):
            (path / "joined.hw").write_text(RIGHT + "----\n" + following)
            expect("recording over commands", play("joined.hw", "--record"), 2, "joined.hw:5", "blank line")
            if following not in (path / "joined.hw").read_text():
                problems.append("--record deleted the commands that follow a block without a blank line")

        (path / "missing.hw").write_text(RIGHT + "----\n\n")
        expect("output where none is expected", play("missing.hw"), 1, "missing.hw:")

        (path / "causes.hw").write_text(RIGHT + "kill broker 1\nadvance 12s\nwhy event 4\n----\n")
        expect("causes where no output is expected", play("causes.hw"), 1, "causes.hw:")
        expect("recording the causes", play("causes.hw", "--record"), 0)
        expect("all causes", play("causes.hw"), 0)
        lines = (path / "causes.hw").read_text().splitlines(keepends=True)
        (path / "fewer.hw").write_text("".join(line for line in lines if "SIGKILL" not in line))
        expect("a cause that is not expected", play("fewer.hw"), 1, "SIGKILL")

        (path / "former.hw").write_text("cluster brokers=1\ntopic create t\nkill all\nkafka-topics --list\n----\nt\n")
        expect("output that only an earlier release printed", play("former.hw"), 1, "former.hw:4")

        (path / "faulty.hw").write_text(RIGHT + "\nmake coffee\n")
        expect("a command that does not exist", play("faulty.hw"), 2, f"faulty.hw:{RIGHT.count(chr(10)) + 2}")

        expect("no such file", play("absent.hw"), 2, "absent.hw")

    print("\n\n".join(problems) or "play fails when it must.")
    return 1 if problems else 0


sys.exit(main())
