"""No command loses a file or hides a failed write: the built program, with a full disk, a kill, and paths of every kind."""

import ctypes
import json
import os
import pathlib
import resource
import shutil
import signal
import socket
import stat
import subprocess
import tempfile
import time
import unittest

PROGRAM = str(pathlib.Path(os.environ["HIGHWATER_PROGRAM"]).resolve())
HAS_WINDOW = "--full-screen" in subprocess.run([PROGRAM, "--help"], capture_output=True, text=True, check=True).stdout
IS_ROOT = os.geteuid() == 0
TIMEOUT_S = 120

SCENARIO = "cluster brokers=3\ntopic create t partitions=1 replication=3\nproducer start p topic=t rate=1/s\nadvance 1s\n"
SESSION = '{"cluster":"cluster brokers=3","current":0,"format":"hwsession","program":"0.1.0","version":1}\n'
OLD = "cluster brokers=1\n# An earlier run\n"
LOG = "[2026-01-01 10:00:00,000] INFO [BrokerServer id=1] shutting down (kafka.server.BrokerServer)\n"
CERTIFICATE = b"-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"
KEY = b"-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n"
# For each end of a file name, outputs that begin as those of releases 0.1.0 and 0.2.0 do.
EARLIER = {
    ".hw": [OLD.encode(), b"# Incomplete\ncluster ids=1,2 racks=a,b,c\n", b"topic create t\n"],
    ".hwreplay": [b'{"format":"highwater-replay","version":1}\n'],
    ".json": [
        b'{"version":1,"partitions":[]}\n',
        b'{"version":1,"partitions":[{"topic":"a","partition":0,"replicas":[1],"log_dirs":["any"]}]}\n',
    ],
    ".xml": [b'<?xml version="1.0" encoding="UTF-8"?>\n<testsuites>\n</testsuites>\n'],
    "ca.pem": [CERTIFICATE],
    "client.pem": [KEY + CERTIFICATE],
    ".properties": [b"bootstrap.servers=127.0.0.1:9092\nsecurity.protocol=PLAINTEXT\n"],
    ".html": [b'<!DOCTYPE html>\n<html lang="en"></html>', b"<!doctype html>\n<html lang=en>\n</html>\n"],
    ".png": [b"\x89PNG\r\n\x1a\n"],
    ".svg": [b'<?xml version="1.0" encoding="UTF-8" standalone="no"?>\n<svg width="1mm"/>\n'],
    "ready": [b"bootstrap.servers=127.0.0.1:9092\ncontrol=127.0.0.1:9089\n", b'{"bootstrap_servers":"127.0.0.1:9092"}\n'],
}
INCIDENT = pathlib.Path(__file__).resolve().parents[1] / "released/manual/inputs/logs"
IMPORT = "import describe.txt"
PLAN = f"{IMPORT} --goal rf=3"
SERVE = "serve --port 0 --exec true"
COMPARE = "compare a.hw --vary acks=1"

# Each command that writes a file: its line, the file, and a size at which the disk is full.
# The window needs room for its own icons.
WRITERS = [
    (f"{IMPORT} --out out.hw", "out.hw", 20),
    (f"{PLAN} --plan-out plan.json", "plan.json", 20),
    (f"{PLAN} --plan-out plan.json --batch 1", "plan-1.json", 20),
    ("play a.hw --junit play.xml", "play.xml", 20),
    ("check --runs 1 --seconds 1 --junit check.xml", "check.xml", 20),
    (f"{SERVE} --tls --tls-ca-out ca.pem", "ca.pem", 20),
    (f"{SERVE} --tls --tls-client-out client.pem", "client.pem", 20),
    (f"{SERVE} --client-properties client.properties", "client.properties", 20),
    ("replay --example --report replay.html", "replay.html", 20),
    ("replay --example --save out.hwreplay", "out.hwreplay", 20),
    ("replay --example --simulate simulated.hw", "simulated.hw", 20),
]
if HAS_WINDOW:
    WRITERS += [
        (f"{COMPARE} --html compare.html", "compare.html", 2000),
        ("shot a.hw --size 320x240 --out shot.png", "shot.png", 2000),
        ("shot a.hw --size 320x240 --out shot.svg", "shot.svg", 2000),
        ("report a.hw --out report.html", "report.html", 8000),
    ]


def earlier_outputs(name):
    return next(contents for end, contents in EARLIER.items() if name.endswith(end))


def describe(*topics):
    """The output of kafka-topics --describe for topics with one partition on two of three brokers."""
    text = ""
    for number, name in enumerate(topics):
        leader, follower = number % 3 + 1, (number + 1) % 3 + 1
        text += f"Topic: {name}\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: \n"
        text += f"\tTopic: {name}\tPartition: 0\tLeader: {leader}\tReplicas: {leader},{follower}\tIsr: {leader},{follower}\n"
    return text


def file_size_limit(size, action=signal.SIG_IGN):
    """A write past the size fails. With SIG_DFL, it kills the process in the middle of the file instead."""

    def prepare():
        signal.signal(signal.SIGXFSZ, action)
        resource.setrlimit(resource.RLIMIT_FSIZE, (size, size))
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))

    return prepare


def obey_permissions():
    """Takes from root the capabilities that override modes and owners: CAP_CHOWN, CAP_DAC_OVERRIDE and CAP_FOWNER."""
    pr_capbset_drop = 24
    for capability in (0, 1, 3) if IS_ROOT else ():
        if ctypes.CDLL(None).prctl(pr_capbset_drop, capability, 0, 0, 0) != 0:
            raise PermissionError


class InAFolder(unittest.TestCase):
    def setUp(self):
        self.home = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.home)
        self.folder = self.home / "work"
        self.folder.mkdir()
        self.addCleanup(self.folder.chmod, 0o700)
        self.environment = {**os.environ, "QT_QPA_PLATFORM": "offscreen", "LC_ALL": "C.UTF-8"}
        self.environment |= dict.fromkeys(("XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_RUNTIME_DIR", "TMPDIR"), str(self.home))
        self.write("a.hw", SCENARIO)
        self.write("describe.txt", describe("a", "b", "c-with-a-much-longer-name"))

    def write(self, name, text):
        (self.folder / name).write_text(text)
        return self.folder / name

    def write_earlier(self, name):
        (self.folder / name).write_bytes(earlier_outputs(name)[0])
        return self.folder / name

    def read(self, name):
        return (self.folder / name).read_text()

    def files(self):
        return {path.name: path.read_bytes() for path in self.folder.iterdir() if path.is_file()}

    def call(self, line, **options):
        words = line.split() if isinstance(line, str) else line
        options = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True, **options}
        if "input" not in options:
            options.setdefault("stdin", subprocess.DEVNULL)
        return subprocess.run([PROGRAM, *words], cwd=self.folder, env=self.environment, timeout=TIMEOUT_S, check=False, **options)

    def succeeds(self, line, **options):
        done = self.call(line, **options)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def fails(self, line, message, **options):
        """The command must fail with the message, and leave every file as it was."""
        before = self.files()
        done = self.call(line, **options)
        self.assertEqual(self.files(), before)
        self.assertEqual(done.returncode, 2, done.stderr)
        self.assertRegex(done.stderr, message)
        return done

    def start(self, line, **options):
        options = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True, **options}
        process = subprocess.Popen([PROGRAM, *line.split()], cwd=self.folder, env=self.environment, **options)
        self.addCleanup(process.__exit__, None, None, None)
        self.addCleanup(process.kill)
        return process

    def serve(self, options=""):
        return json.loads(self.start(f"serve --port 0 --json --control 0 {options}").stdout.readline())


@unittest.skipUnless(HAS_WINDOW, "needs the window")
class Window(InAFolder):
    def test_a_file_goes_on_after_a_refused_shell_line(self):
        with socket.create_server(("127.0.0.1", 0)) as probe:
            port = probe.getsockname()[1]
        self.write("lab.hw", f"cluster brokers=1\npython3 --no-such-option\nlisten {port}\n")
        window = self.start("lab.hw --fresh --no-ports", stderr=subprocess.DEVNULL)
        deadline = time.monotonic() + TIMEOUT_S
        while window.poll() is None and time.monotonic() < deadline:
            with socket.socket() as client:
                if client.connect_ex(("127.0.0.1", port)) == 0:
                    return
            time.sleep(0.05)
        self.fail("the last line did not open its port")


class FailedWrites(InAFolder):
    def assert_kill_keeps_files(self, line, size):
        before = self.files()
        self.assertEqual(self.call(line, preexec_fn=file_size_limit(size, signal.SIG_DFL)).returncode, -signal.SIGXFSZ)
        after = self.files()
        try:
            os.close(os.open(self.folder, os.O_TMPFILE | os.O_WRONLY))
        except OSError:
            # On this file system, a temporary file needs a name.
            after = {name: content for name, content in after.items() if not name.startswith(".highwater-")}
        self.assertEqual(after, before)

    def test_a_full_disk_keeps_the_old_file(self):
        for line, name, size in WRITERS:
            with self.subTest(line):
                self.write_earlier(name)
                self.fails(line, f"{name}: cannot write the file: File too large", preexec_fn=file_size_limit(size))

    def test_a_kill_in_mid_write_keeps_the_old_file_and_leaves_no_other(self):
        for line, name, size in WRITERS:
            with self.subTest(line):
                self.write_earlier(name)
                self.assert_kill_keeps_files(line, size)

    def test_a_full_device_is_reported(self):
        for line, name, _ in WRITERS:
            with self.subTest(line):
                (self.folder / name).symlink_to("/dev/full")
                self.fails(line, f"{name}: cannot write the file: No space left on device")

    def test_the_ready_file_is_whole_or_absent(self):
        self.fails(f"{SERVE} --ready-file ready", "ready: cannot write the file", preexec_fn=file_size_limit(20))
        self.assert_kill_keeps_files(f"{SERVE} --ready-file ready", 20)

    def test_record_keeps_the_scenario_and_its_neighbours(self):
        self.write("a.hw", SCENARIO + "topics\n----\noutdated\n")
        self.write("a.hw.new", OLD)
        self.fails("play --record a.hw", "a.hw: cannot write the file", preexec_fn=file_size_limit(20))
        self.assert_kill_keeps_files("play --record a.hw", 20)
        self.succeeds("play --record a.hw")
        self.assertNotIn("outdated", self.read("a.hw"))
        self.assertEqual(self.read("a.hw.new"), OLD)

    def test_batches_are_replaced_together_or_not_at_all(self):
        line = f"{PLAN} --plan-out plan.json --batch 1"
        self.succeeds(line)
        size = len(self.read("plan-1.json"))
        self.write_earlier("plan-1.json")
        self.fails(line, "plan-3.json: cannot write the file", preexec_fn=file_size_limit(size))

    def test_there_can_be_more_batches_than_descriptors(self):
        self.write("describe.txt", describe(*(f"t{number}" for number in range(160))))
        self.succeeds(
            f"{PLAN} --plan-out p.json --batch 1", preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (150, 150))
        )
        self.assertEqual(self.files().keys(), {"a.hw", "describe.txt", *(f"p-{number + 1}.json" for number in range(160))})

    def test_a_failed_command_keeps_the_old_result(self):
        for name in ("out.hw", "plan.json", "check.xml"):
            self.write_earlier(name)
        self.fails(f"{IMPORT} missing.txt --out out.hw", "out.hw was not replaced")
        self.fails("import missing.txt --out out.hw", "missing.txt")
        self.assertEqual(self.call("check --runs 1 --on kafka:missing --junit check.xml").returncode, 2)
        self.assertEqual(self.files()["check.xml"], EARLIER[".xml"][0])
        self.write("describe.txt", describe("a"))
        self.assertIn("plan.json was not replaced", self.call(f"{IMPORT} --goal drain=1 --plan-out plan.json").stderr)
        self.assertEqual(self.files()["plan.json"], EARLIER[".json"][0])

    def test_a_server_that_cannot_start_keeps_the_certificates_of_one_that_runs(self):
        port = self.serve("--tls --tls-ca-out ca.pem")["control"].split(":")[1]
        self.fails(f"{SERVE} --control {port} --tls --tls-ca-out ca.pem", port)


class Destinations(InAFolder):
    def setUp(self):
        super().setUp()
        self.succeeds(f"{IMPORT} --out expected.hw")
        self.expected = self.read("expected.hw")
        self.assertIn("cluster ", self.expected)

    def test_links_are_followed_and_stay_links(self):
        (self.folder / "sub").mkdir()
        self.write("target", OLD)
        for link, target in {"first": "sub/second", "sub/second": "../target", "dangling": "sub/new"}.items():
            (self.folder / link).symlink_to(target)
        for link, target in (("first", "target"), ("dangling", "sub/new")):
            self.succeeds(f"{IMPORT} --out {link}")
            self.assertEqual(self.read(target), self.expected)
            self.assertTrue((self.folder / link).is_symlink())

    def test_an_unusable_path_names_its_cause(self):
        (self.folder / "loop").symlink_to("loop")
        causes = {"loop": "Too many levels", ".": "Is a directory", "no/folder": "No such file", "new/": "No such file"}
        for path, cause in {
            **causes,
            "a.hw/x": "Not a directory",
            "n" * 300: "File name too long",
            "/dev/fd/99": "Bad file",
        }.items():
            with self.subTest(path):
                self.fails(f"{IMPORT} --out {path}", f"{path}: cannot write the file: {cause}")

    def test_an_old_file_keeps_its_mode_and_a_new_one_follows_the_umask(self):
        self.write("old", OLD).chmod(0o664)
        self.write_earlier("a.properties").chmod(0o664)
        self.succeeds(f"{PLAN} --out old --plan-out new", umask=0o027)
        self.succeeds(f"{SERVE} --client-properties a.properties")
        modes = [stat.S_IMODE((self.folder / name).stat().st_mode) for name in ("old", "new", "a.properties")]
        self.assertEqual(modes, [0o664, 0o640, 0o600])

    @unittest.skipUnless(IS_ROOT, "only root can give a file away")
    def test_an_old_file_keeps_its_owner(self):
        old = self.write("old", OLD)
        os.chown(old, 1234, 2345)
        self.succeeds(f"{IMPORT} --out old")
        self.assertEqual((old.stat().st_uid, old.stat().st_gid, old.read_text()), (1234, 2345, self.expected))

    def test_a_read_only_file_is_not_replaced(self):
        self.write("old", OLD).chmod(0o444)
        self.fails(f"{IMPORT} --out old", "old: cannot write the file: Permission denied", preexec_fn=obey_permissions)

    def test_a_writable_file_in_a_read_only_folder_is_overwritten(self):
        self.write("short", OLD)
        self.write("long", OLD * 100)
        self.folder.chmod(0o555)
        for name in ("short", "long"):
            full = file_size_limit(len(OLD) + 10)
            self.fails(f"{IMPORT} --out {name}", "File too large", preexec_fn=lambda full=full: (obey_permissions(), full()))
            self.succeeds(f"{IMPORT} --out {name}", preexec_fn=obey_permissions)
            self.assertEqual(self.read(name), self.expected)
        self.fails(f"{IMPORT} --out new", "Permission denied", preexec_fn=obey_permissions)

    @unittest.skipUnless(IS_ROOT, "only root can give a file away")
    def test_a_writable_file_that_cannot_be_renamed_over_is_overwritten(self):
        # Another user's file in a sticky folder refuses the rename, as a bind mount does.
        shared = self.folder / "shared"
        shared.mkdir()
        self.write("shared/old", OLD).chmod(0o666)
        shared.chmod(0o1777)
        for path in (shared, shared / "old"):
            os.chown(path, 1234, 1234)
        self.succeeds(f"{IMPORT} --out shared/old", preexec_fn=obey_permissions)
        self.assertEqual((os.listdir(shared), self.read("shared/old")), (["old"], self.expected))

    def test_standard_output_gets_the_file_in_order_whatever_it_is(self):
        line = f"{IMPORT} --out /dev/stdout"
        piped = self.succeeds(line)
        self.assertEqual(piped, self.succeeds(IMPORT) + self.expected)
        for mode, kept in (("w", ""), ("a", OLD)):
            with self.write("log", OLD).open(mode) as log:
                self.succeeds(line, stdout=log)
            self.assertEqual(self.read("log"), kept + piped)
        ours, theirs = socket.socketpair()
        with ours, ours.makefile() as received:
            with theirs:
                self.succeeds(line, stdout=theirs)
            self.assertEqual(received.read(), piped)

    def test_a_named_pipe_stays_a_pipe(self):
        os.mkfifo(self.folder / "pipe")
        with open(os.open(self.folder / "pipe", os.O_RDONLY | os.O_NONBLOCK)) as reader:
            self.succeeds(f"{IMPORT} --out pipe")
            self.assertEqual(reader.read(), self.expected)


class Overwriting(InAFolder):
    def refuses(self, line, message, **options):
        with self.subTest(line):
            self.assertEqual(self.fails(line, message, **options).stdout, "", "it began to work")

    def test_an_input_is_refused_under_every_name(self):
        (self.folder / "soft").symlink_to("describe.txt")
        os.link(self.folder / "describe.txt", self.folder / "hard")
        for name in ("describe.txt", "./describe.txt", "../work/describe.txt", "soft", "hard"):
            self.refuses(f"{IMPORT} --out {name}", "overwrite the input file describe.txt")
        with (self.folder / "describe.txt").open() as given:
            self.refuses("import - --out describe.txt", "overwrite the input file", stdin=given)

    def test_each_command_refuses_its_inputs(self):
        self.write("in", OLD)
        lines = [f"{PLAN} --plan-out describe.txt", f"{IMPORT} --plan in --plan-out in", f"{IMPORT} --config in --out in"]
        lines += ["play a.hw --junit a.hw", f"{SERVE} --tls --tls-client-ca in --tls-ca-out in"]
        lines += [
            f"{SERVE} --tls --tls-cert a.hw --tls-key in {option} in" for option in ("--client-properties", "--tls-client-out")
        ]
        if HAS_WINDOW:
            self.write("a.svg", SCENARIO)
            self.write("a.html", SCENARIO)
            lines += [f"{COMPARE} --html a.hw", "shot a.svg --out a.svg", "report a.hw --out a.hw", "report a.html"]
        for line in lines:
            self.refuses(line, "overwrite the input file")

    def test_a_numbered_batch_file_is_refused_before_any_is_written(self):
        self.write("plan-2.json", self.read("describe.txt"))
        self.fails("import plan-2.json --goal rf=3 --plan-out plan.json --batch 1", "plan-2.json: this would overwrite the input")
        self.fails(f"{PLAN} --plan-out p.json --batch 1 --out p-3.json", "writes the same file")

    def test_two_outputs_cannot_share_a_file(self):
        (self.folder / "link").symlink_to("x")
        self.refuses(f"{PLAN} --out x --plan-out ./x", "writes the same file")
        self.refuses(f"{SERVE} --tls --tls-ca-out x --tls-client-out link", "writes the same file")
        self.refuses(f"{SERVE} --client-properties x --ready-file x", "writes the same file")
        self.succeeds(f"{PLAN} --out /dev/null --plan-out /dev/null")

    def test_a_wildcard_after_a_replay_option_keeps_the_first_log(self):
        shutil.copytree(INCIDENT, self.folder / "logs")
        logs = {path.relative_to(self.folder): path.read_bytes() for path in sorted(self.folder.rglob("*.log*"))}
        self.assertGreater(len(logs), 1)
        for option in ("--report", "--save", "--simulate"):
            self.refuses(["replay", option, *map(str, logs)], f"{option} {next(iter(logs))}: .*Choose another output file")
        self.assertEqual({path: (self.folder / path).read_bytes() for path in logs}, logs)

    def test_no_command_replaces_a_log_whatever_its_name(self):
        others = [(f"{SERVE} --ready-file ready", "ready", 0), ("verify --junit verify.xml -- true", "verify.xml", 0)]
        if HAS_WINDOW:
            others += [("report a.hw", "a.html", 0), (f"report {INCIDENT} --out incident.html", "incident.html", 0)]
        for line, name, _ in WRITERS + others:
            with self.subTest(line):
                self.write(name, LOG)
                self.fails(line, f"{name}: this would overwrite a file that is not ")

    def test_no_command_replaces_an_output_of_another_kind(self):
        for line, name, _ in [*WRITERS, (f"{SERVE} --ready-file ready", "ready", 0)]:
            for end, contents in EARLIER.items():
                if not name.endswith(end):
                    with self.subTest(line=line, over=end):
                        (self.folder / name).write_bytes(contents[0])
                        self.fails(line, f"{name}: this would overwrite a file that is not ")

    def test_a_file_that_only_resembles_the_output_is_kept(self):
        for line, content in (
            (f"{IMPORT} --out", SESSION),
            (f"{IMPORT} --out", describe("d")),
            (f"{IMPORT} --out", "$ kafka-topics.sh --bootstrap-server localhost:9092 --describe\n" + describe("d")),
            (f"{IMPORT} --out", "# Only a note\n"),
            (f"{IMPORT} --out", "\0" * 100_000 + LOG),
            (f"{PLAN} --plan-out", '{"version":1,"brokers":[]}\n'),
            (f"{PLAN} --plan-out", '{"partitions":[{"topic":"a","partition":0,"offset":5}],"version":1}\n'),
            ("replay --example --save", json.dumps({"log": LOG, "stream": "stdout"})),
            ("replay --example --report", LOG + "<html>\n"),
            ("play a.hw --junit", '<?xml version="1.0"?>\n<project/>\n'),
            (f"{SERVE} --tls --tls-ca-out", CERTIFICATE.decode() * 2),
            (f"{SERVE} --tls --tls-client-out", KEY.decode()),
            (f"{SERVE} --client-properties", "node.id=1\nlog.dirs=/data\n"),
        ):
            self.write("mine", content)
            self.refuses(f"{line} mine", "mine: this would overwrite a file that is not ")

    def test_a_command_replaces_an_empty_file_and_its_own_earlier_output(self):
        for line, name, _ in WRITERS:
            with self.subTest(line):
                self.write(name, "")
                self.succeeds(line)
                self.assertTrue(self.files()[name])
                self.succeeds(line)

    def test_a_command_replaces_the_output_of_an_earlier_release(self):
        for line, name, _ in [*WRITERS, (f"{SERVE} --ready-file ready", "ready", 0)]:
            for content in earlier_outputs(name):
                with self.subTest(line=line, content=content):
                    (self.folder / name).write_bytes(content)
                    self.succeeds(line)
                    self.assertNotEqual(self.files().get(name), content)


class WithoutDisplay(InAFolder):
    @unittest.skipUnless(HAS_WINDOW, "the program has no window")
    def test_a_missing_platform_falls_back_to_offscreen(self):
        self.environment["QT_QPA_PLATFORM"] = "absent"
        for command in "shot", "export":
            self.succeeds(f"{command} a.hw --out {command}.png")
            self.assertTrue(self.files()[f"{command}.png"].startswith(b"\x89PNG"))


class StandardOutput(InAFolder):
    def test_every_command_reports_a_full_disk(self):
        self.write("a.hw", SCENARIO + "topics\n")
        ready = self.serve()
        lines = ["--help", "--version", "manual man", "play a.hw", "link a.hw", IMPORT, f"{IMPORT} --json", COMPARE]
        lines += ["check --runs 1 --seconds 1", "serve --port 0", f"ctl --control {ready['control']} health"]
        lines += [f"attach --text --forget {ready['bootstrap_servers']}"] + (["report a.hw"] if HAS_WINDOW else [])
        for line in lines:
            with self.subTest(line), open("/dev/full", "w") as full:
                done = self.call(line, stdout=full, input="topics\nquit\n")
                self.assertEqual(done.stderr.count("highwater: cannot write to standard output: No space left on device\n"), 1)
                self.assertEqual(done.returncode, 2)

    def closed_pipe(self):
        reader, writer = os.pipe()
        os.close(reader)
        self.addCleanup(os.close, writer)
        return writer

    def test_a_closed_pipe_is_quiet(self):
        # Python ignores SIGPIPE, and a child inherits that unless the signals are restored.
        for restore, status in ((True, -signal.SIGPIPE), (False, 128 + signal.SIGPIPE)):
            done = self.call(IMPORT, stdout=self.closed_pipe(), restore_signals=restore)
            self.assertEqual((done.returncode, done.stderr), (status, ""))

    def test_serve_outlives_its_reader(self):
        server = self.start("serve --port 0 --ready-file ready", stdout=self.closed_pipe(), stderr=subprocess.PIPE)
        self.succeeds("ctl --ready-file ready --wait 60 health quit")
        self.assertEqual((server.wait(TIMEOUT_S), server.stderr.read()), (0, ""))


@unittest.skipUnless(HAS_WINDOW, "this program has no window")
class KilledWindow(InAFolder):
    def test_the_next_start_deletes_its_temporary_files(self):
        temporary = self.home / "temporary"
        temporary.mkdir()
        self.environment["TMPDIR"] = str(temporary)
        with subprocess.Popen([PROGRAM, "--fresh", "--no-ports"], env=self.environment, stderr=subprocess.DEVNULL) as window:
            try:
                deadline = time.monotonic() + TIMEOUT_S
                while not (marks := list(temporary.rglob("*.png"))):
                    self.assertLess(time.monotonic(), deadline)
                    time.sleep(0.05)
                self.succeeds("shot a.hw --size 320x240 --out shot.png")
                self.assertTrue(marks[0].exists())
            finally:
                window.kill()
        self.succeeds("shot a.hw --size 320x240 --out shot.png")
        self.assertEqual(list(temporary.iterdir()), [])


class AttachHistory(InAFolder):
    HEADER = '{"format":"hwhistory","version":2}\n'
    COMMAND = '{"answer":"","asked":"an earlier command","ms":1000}\n'

    def setUp(self):
        super().setUp()
        self.file = self.home / "Highwater/Highwater/clusters/shop.jsonl"
        self.file.parent.mkdir(parents=True)
        self.bootstrap = self.serve("--topic orders:2:3")["bootstrap_servers"]

    def attach(self, **options):
        printed = self.succeeds(f"attach --text --name shop {self.bootstrap}", input="topics\nquit\n", **options)
        self.assertIn("orders", printed)
        return printed

    def test_a_new_file_has_one_header(self):
        self.attach()
        self.assertNotIn("not being saved", self.attach())
        self.assertTrue(self.file.read_text().startswith(self.HEADER))
        self.assertEqual(self.file.read_text().count(self.HEADER), 1)

    def test_appdata_comes_before_home_as_on_windows(self):
        del self.environment["XDG_DATA_HOME"]
        self.environment |= {"APPDATA": str(self.home), "HOME": str(self.folder)}
        self.attach()
        self.assertTrue(self.file.read_text().startswith(self.HEADER))

    def test_a_newer_file_is_neither_read_nor_changed(self):
        newer = self.HEADER.replace("2", "3") + self.COMMAND
        too_long = " " * (33 << 20)
        for content in (newer, self.COMMAND + newer, newer + too_long):
            self.file.write_text(content)
            printed = self.attach()
            self.assertRegex(printed, "not being saved: .*shop.jsonl has format version 3")
            self.assertNotIn("an earlier command", printed)
            self.assertTrue(self.file.read_text() == content, "the file has changed")

    def test_a_torn_last_line_does_not_damage_the_next(self):
        self.file.write_text(self.HEADER + self.COMMAND + '{"alive":tr')
        self.assertIn("an earlier command", self.attach())
        appended = [json.loads(line) for line in self.file.read_text().splitlines()[3:]]
        self.assertEqual([line["broker"] for line in appended if "broker" in line], [1, 2, 3])

    def test_a_failed_append_is_reported_once_and_the_next_run_continues(self):
        self.file.write_text(self.HEADER + self.COMMAND)
        printed = self.attach(preexec_fn=file_size_limit(self.file.stat().st_size + 20))
        self.assertEqual(printed.count("The history of this cluster is not being saved: File too large"), 1)
        self.assertIn("an earlier command", self.attach())
        self.assertIn('"topic":"orders"', self.file.read_text())

    def test_a_file_that_cannot_be_opened_is_not_blamed_on_the_cluster(self):
        self.file.mkdir()
        printed = self.attach()
        self.assertRegex(printed, "not being saved: .*shop.jsonl: cannot write the file: Is a directory")
        self.assertNotIn("unreachable", printed)

    def test_control_characters_in_events_are_escaped(self):
        self.file.write_text(self.HEADER + json.dumps({"ms": 1000, "trouble": "group \x1b[31mred\nline"}) + "\n")
        self.assertIn(r"group \x1b[31mred\x0aline", self.attach().lower())


if __name__ == "__main__":
    unittest.main()
