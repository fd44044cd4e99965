"""The console's shell lines against bash, and what tutorials paste around them."""

import json
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from capped_program import PROGRAM, capped
from shell_lines import SETUP, Lines

LINES = int(os.environ.get("HIGHWATER_SHELL_LINES", "3000" if os.environ.get("HIGHWATER_SEEDS") == "all" else "400"))
CLUSTER = "cluster ids=1,2,3 offsets.topic.num.partitions=1\ntopic create t assignment=1:2:3\n"
READ = "\nkafka-console-consumer --topic t --partition 0 --from-beginning 2>/dev/null"
# After `||`, a line succeeds although a part of it was refused.
DECLARED = re.compile("Skipped|not simulated|files on disk are not read|needs its input|argument is expected")
# Generated lines must find no other program, so that a damaged one can do no harm.
TOOLS = ["awk", "bash", "cat", "grep", "head", "seq", "sort", "tail", "uniq", "wc"]


def shortest(differences):
    rows = sorted(differences, key=lambda each: len(each[0]))[:20]
    return "".join(f"\n{line!r}\n  bash: {theirs[:150]!r}\n  ours: {ours[:150]!r}" for line, theirs, ours in rows)


class Played(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def play(self, text, program=(PROGRAM,)):
        (self.folder / "lab.hw").write_text(CLUSTER + text + "\n", encoding="utf-8")
        return subprocess.run([*program, "play", "lab.hw"], cwd=self.folder, capture_output=True, text=True, check=False)

    def output(self, text):
        done = self.play(text)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout.removeprefix("Created topic t.\n").removesuffix("\n")

    def refusal(self, text, program=(PROGRAM,)):
        done = self.play(text, program)
        self.assertEqual(done.returncode, 2, done.stdout + done.stderr)
        return done.stdout.removeprefix("Created topic t.\n")


class AgainstBash(Played):
    def in_bash(self, number, line):
        folder = self.folder / f"{number}.d"
        folder.mkdir()
        done = subprocess.run(
            [self.folder / "bin/bash", "--norc", "-c", f"{SETUP}\n{line}"],
            cwd=folder,
            env={"PATH": str(self.folder / "bin"), "LC_ALL": "C.UTF-8", "HOME": str(folder)},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            check=False,
            timeout=20,
        )
        return done.stdout.decode(errors="replace")

    def results(self, lines):
        """Yields each line, bash's output, ours, and whether we refused or skipped a part of it."""
        (self.folder / "bin").mkdir()
        for tool in TOOLS:
            (self.folder / "bin" / tool).symlink_to(shutil.which(tool))
        # No line may write outside its folder, or into a subfolder, which only bash would need to create first.
        lines = [line for line in lines if not re.search(r"> *(?:\.\.|(?!/dev/null(?:[\s;|&)]|$))[^\s;|&]*/)", line)]
        for number, line in enumerate(lines):
            (self.folder / f"{number}.hw").write_text(f"cluster brokers=1\n{SETUP}\n{line}\n", encoding="utf-8")
        names = [f"{number}.hw" for number in range(len(lines))]
        done = subprocess.run([PROGRAM, "play", "--json", *names], cwd=self.folder, capture_output=True, check=False)
        self.assertIn(done.returncode, (0, 2), done.stderr[-500:])
        steps = {name: [] for name in names}
        for step in map(json.loads, done.stdout.splitlines()):
            steps[step["file"]].append(step)
        warned = re.findall(r"(?m)^(\d+\.hw):\d+: warning", done.stderr.decode(errors="replace"))
        for number, line in enumerate(lines):
            own = steps[f"{number}.hw"][2:]
            output = "\n".join(step["output"] for step in own)
            is_declared = not own or not all(step["ok"] for step in own) or DECLARED.search(output) or f"{number}.hw" in warned
            yield line, self.in_bash(number, line).removesuffix("\n"), output, is_declared

    def test_what_the_manual_lists_gives_the_result_of_bash(self):
        lines = Lines(1)
        texts = [lines.listed() for _ in range(LINES)]
        # Every second line also shows its exit status, and whether its output ends with a newline.
        texts[::2] = [f'{{ {text}\n}}; echo "[$?]"' for text in texts[::2]]
        wrong = [(line, theirs, ours) for line, theirs, ours, _ in self.results(texts) if theirs != ours]
        self.assertFalse(len(wrong), shortest(wrong))

    def test_any_other_line_does_too_or_is_refused(self):
        lines = Lines(2)
        texts = [lines.damaged() for _ in range(LINES * 2)]
        # Unlike POSIX shells, bash does not split a word whose last $ is literal.
        results = list(self.results([text for text in texts if not re.search(r"\$[bw]\S*\$(?![\w{(])", text)]))
        silent = [(line, theirs, ours) for line, theirs, ours, is_declared in results if theirs != ours and not is_declared]
        self.assertFalse(len(silent), shortest(silent))
        # A console that refuses everything must not pass. Bash itself reports an error for most of these lines.
        valid = [theirs == ours for _, theirs, ours, _ in results if not re.search(rf"(?m)^\S*(?:{'|'.join(TOOLS)}): ", theirs)]
        self.assertGreater(sum(valid), max(len(valid) // 2, len(results) // 8))


class Values(Played):
    def test_an_unset_variable_is_refused_where_it_matters(self):
        self.assertIn("$TOPIC is not set", self.refusal("kafka-topics.sh --describe --topic $TOPIC"))
        self.assertIn("`set TOPIC=VALUE`", self.refusal("kafka-topics.bat --describe --topic %TOPIC%"))
        self.assertIn("$(hostname) has no value", self.refusal('H=$(hostname)\necho "$H" | kafka-console-producer --topic t'))
        self.assertIn("placeholder <name>", self.refusal("kafka-topics.sh --describe --topic <name> | cat"))

    def test_an_unknown_address_or_folder_does_not_matter(self):
        for line in (
            "$KAFKA_HOME/bin/kafka-topics.sh --bootstrap-server $BROKERS --list",
            "~/kafka/bin/kafka-topics.sh --bootstrap-server `broker-list.sh` --list",
            "kafka-topics.sh --bootstrap-server=$(hostname):9092 --list | cat",
            "export PATH=$PATH:${KAFKA_HOME}/bin; kafka-topics.sh --bootstrap-server <host>:9092 --list",
            'docker exec $CONTAINER bash -c "$KAFKA_HOME/bin/kafka-topics.sh --list"',
            "%KAFKA_HOME%\\bin\\windows\\kafka-topics.bat --bootstrap-server %BROKERS% --list",
        ):
            self.assertEqual("t", self.output(line), line)

    def test_kill_finds_the_node_in_a_substitution(self):
        self.assertIn("kill broker 2", self.output("PID=$(ps aux | grep server-2.properties | awk '{print $2}')\nkill -9 $PID"))

    def test_a_substitution_may_ask_the_cluster(self):
        line = "seq 4 | kafka-console-producer --topic t; "
        line += "n=$(kafka-get-offsets --topic t | awk -F: '{s += $3} END {print s}'); echo $n"
        self.assertEqual("4", self.output(line))
        self.assertNotIn("after", self.refusal("echo $(kafka-topics --describe --topic absent) after"))

    def test_a_comment_in_a_substitution_reaches_to_the_end_of_the_line(self):
        self.assertEqual("a#b c", self.output("echo $(echo a#b # it's a comment)\n  echo c)"))

    def test_an_open_subscript_refuses_the_whole_line(self):
        self.assertNotIn("first\n", self.refusal("echo first; false && awk[ x") + "\n")

    def test_date_shows_the_virtual_clock(self):
        self.assertEqual(
            "90 2026-01-01 00:01:30", self.output("s=$(date +%s); sleep 90; echo $(($(date +%s) - s)) $(date '+%F %T')")
        )

    def test_a_folder_is_not_read_as_the_file_of_its_name(self):
        for name in ("f/", "'f\\'"):
            self.assertIn("files on disk are not read", self.refusal(f"echo a > f; cat {name}"))

    def test_files_of_one_name_in_two_folders_stay_apart(self):
        self.assertEqual("1\n2\n1", self.output("echo 1 > a/f; echo 2 > b/f; docker cp a/f broker-1:/tmp; cat a/f b/f /tmp/f"))

    def test_a_block_that_is_refused_does_not_run_in_part(self):
        for block in ("if [ -f x ]; then\n{}\nfi", "clean() {{\n{}\n}}", "while true\ndo\n{}\ndone", "case $a in\nx) {} ;;\nesac"):
            self.assertTrue(self.refusal(block.format("kafka-topics --delete --topic t") + "\ntopics").endswith("\nt\n"), block)

    def test_a_skipped_program_gives_no_answer(self):
        self.assertRegex(self.output("jps | grep -c Kafka\ncls\ntopics"), r"^Skipped[^\n]*\nSkipped[^\n]*\nt$")
        self.assertNotRegex(self.refusal("docker logs kafka-1 | grep -q started && echo up || echo down"), r"(?m)^(up|down)$")


class Pasted(Played):
    def test_fullwidth_syntax_is_read_and_text_is_kept(self):
        self.assertEqual("你好，世界｜甲", self.output("echo 你好，世界｜甲 ｜ kafka-console-producer.sh --topic t" + READ))
        typed = "kafka-console-producer.sh --topic t --reader-property parse.key=true --reader-property key.separator=："
        typed += "\n>甲：乙，丙\n^C"
        self.assertEqual("乙，丙", self.output(typed + READ))

    def test_the_second_prompt_is_no_text(self):
        for prompt in ("$ ", ""):
            self.assertEqual("one\n> two", self.output(f"{prompt}cat <<EOF\n> one\n> > two\n> EOF"))
        self.assertEqual("> one", self.output("cat <<EOF\n> one\nEOF"))

    def test_an_indented_prompt_is_no_text(self):
        self.assertEqual("one\n\t>two", self.output("\tkafka-console-producer.sh --topic t\n\t>one\n\t>\t>two\n\t^C" + READ))

    def test_an_echoed_interrupt_ends_the_producer(self):
        for end in (">^C[root@node1 kafka]# echo next", ">^C%\necho next", "^D\necho next", ">unsent^Cme@box:~$ echo next"):
            self.assertEqual("next\none", self.output(f"kafka-console-producer.sh --topic t\n>one\n{end}" + READ), end)

    def test_a_line_with_a_prompt_is_no_record(self):
        for prompt in (
            "[me@box ~]# ",
            "[me@box ~]#",
            "me@box:~$ ",
            "kafka-1:/$ ",
            "I have no name!@4f2:/$ ",
            "PS C:\\k> ",
            "C:\\k>",
            "$ ",
        ):
            self.assertEqual("run\n$ 5", self.output(f"kafka-console-producer.sh --topic t\n{prompt}echo run\n>$ 5" + READ), prompt)

    def test_a_suggested_command_is_no_record(self):
        output = self.refusal("kafka-console-producer.sh --topic t\nkill -9 4711\n>kill the lights\n>kill broker 3\nbrokers" + READ)
        self.assertRegex(output, r"(?m)^3 +- +killed.*\nkill the lights\n\Z")

    def test_a_root_prompt_is_reported(self):
        done = self.play("# kafka-topics.sh --bootstrap-server b:9092 --delete --topic t\n# kafka-topics prints a list\ntopics")
        self.assertRegex(done.stderr, r"^lab.hw:3: warning: This line was skipped[^\n]*\n$")
        self.assertTrue(done.stdout.endswith("\nt\n"))

    def test_incomplete_input_says_what_is_awaited(self):
        for text, awaited in (
            ("echo it's fine", "closing '"),
            ("cat <<END\na", "only END"),
            ("for i in 1; do echo", "closing done"),
        ):
            self.assertIn(awaited, self.refusal(text))

    def test_cmd_exe(self):
        batch = [
            *["@echo off", "REM it's a remark", ":: another", 'set "Name=t"', "set BIN=C:\\kafka\\bin\\windows"],
            "for /L %i in (1,1,2) do echo m%i| CALL %BIN%\\kafka-console-producer.bat --topic %NAME%",
            'start "load" cmd /k kafka-producer-perf-test.bat --topic t --num-records 3 --record-size 9 --throughput 9 >nul 2>&1',
            "timeout /t 5 /nobreak >nul",
            'kafka-topics.bat --describe --topic %name% | findstr /i "LEADER: nothing" | find /c /v ""',
            'kafka-get-offsets.bat --topic %Name% | findstr /c:"t:0"',
        ]
        self.assertEqual("1\nt:0:5", self.output("\r\n".join(batch)))

    def test_the_echo_of_cmd_exe_prints_its_quotes(self):
        write = " | kafka-console-producer.bat --topic t"
        self.assertEqual('{"id": 2}\nplain', self.output(f'echo {{"id": 2}}{write}\necho "plain"{write}' + READ))
        self.assertEqual('"quoted"', self.output('set A=1\n@echo "quoted"'))
        self.assertEqual('"1"', self.output('set AB=1\necho "%AB%"'))

    def test_set_does_not_silently_change_an_echo_of_bash(self):
        self.assertEqual("x", self.output('set A=1\necho "x"'))
        done = self.play('set A=1\necho {"id": 2}')
        self.assertIn('{"id": 2}', done.stdout)
        self.assertIn("warning: echo keeps its quotes as in cmd.exe", done.stderr)

    def test_powershell(self):
        script = [
            *['$topic = "t"', '$env:BIN = "C:\\kafka\\bin"', "Start-Sleep -Seconds 1"],
            '"a","b`nc" | docker exec -i kafka-1 kafka-console-producer --topic $topic',
            '1..2 | ForEach-Object { "m$_" } | $env:BIN\\kafka-console-producer.bat --topic $topic 2>$null',
            READ.strip() + " | Select-String -NotMatch B",
        ]
        self.assertEqual("a\nc\nm1\nm2", self.output("\n".join(script)))

    def test_a_backslash_is_no_escape_in_a_string_of_powershell(self):
        script = ['$n = "x"', r'$share = "\\host\$n"', r'"$share","C:\logs\","`"a`" `$n``" | cat']
        self.assertEqual([r"\\host\x", "C:\\logs\\", '"a" $n`'], self.output("\n".join(script)).split("\n"))


class Limits(Played):
    def test_a_long_here_document_is_whole_or_refused_whole(self):
        def document(lines):
            return "cat > f <<EOF\n" + f"{'x' * 99}\n" * lines + "kafka-topics --delete --topic t\nEOF\nwc -l < f\ntopics"

        self.assertEqual("1001\nt", self.output(document(1000)))
        self.assertRegex(self.play(document(11000)).stderr, r"^lab.hw:3: the line has \d+ bytes, but the maximum is 1048576\n$")

    def test_files_and_variables_are_bounded_in_total(self):
        for line in (
            "seq -f '%099g' 100000 > f; for i in {1..1000}; do cat f > f$i; done",
            "a=$(seq -f '%099g' 10000); for i in {1..1000}; do export \"v$i=$a\"; done",
        ):
            self.assertIn("64 MiB in all files and variables", self.refusal(line, program=capped(1500 << 20, 300)))

    def test_removing_a_file_frees_its_room(self):
        self.assertEqual("done", self.output("seq -f '%099g' 100000 > f; for i in {1..9}; do cat f > g$i; rm g$i; done; echo done"))


if __name__ == "__main__":
    unittest.main()
