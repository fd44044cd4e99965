"""The packages of build/package, as somebody gets them who has nothing else. See README.md."""

import hashlib
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests" / "clients"))
import helpers  # pylint: disable=wrong-import-position
import report  # pylint: disable=wrong-import-position

BUILD = ROOT / "build" / "package"
ROOTS = BUILD / "roots"
MADE = {"highwater": "highwater_*.deb", "highwater-cli": "highwater-cli_*.deb", "portable": "highwater-*-linux-*.tar.gz", "source": "highwater-*.*.[0-9].tar.gz"}
SCENARIO = "cluster brokers=2\ntopic create clicked partitions=1 replication=2\n"


def run(*words, codes=(0,), **options):
    done = subprocess.run([str(word) for word in words], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          check=False, timeout=3000, **options)
    assert done.returncode in codes, f"{words}: exit code {done.returncode}\n{done.stdout[-3000:]}"
    return done.stdout


def made(what, build=BUILD):
    (file,) = build.glob(MADE[what])
    return file


def pack(build):
    for target in ("package", "portable", "package_source"):
        run("cmake", "--build", build, "--target", target)


def clean_root(release):
    root, kept = ROOTS / release, ROOTS / f"{release}.tar"
    shutil.rmtree(root, ignore_errors=True)
    root.mkdir(parents=True)
    if not kept.exists():
        run("mmdebstrap", "--variant=apt", "--format=tar", release, f"{kept}.new")
        os.rename(f"{kept}.new", kept)
    run("tar", "-C", root, "-xf", kept)
    for name in ("etc/hosts", "etc/resolv.conf"):
        shutil.copy(f"/{name}", root / name)
    return root


def inside(root, line, user="65534:65534"):
    """The words that run a line there, as nobody, with nothing of this environment but the display and the way to packages."""
    kept = [f"{name}={value}" for name, value in os.environ.items() if name in ("DISPLAY", "http_proxy")]
    return ["unshare", "--pid", "--kill-child", f"--mount-proc={root}/proc", "chroot", f"--userspec={user}", root, "env", "-i", "PATH=/usr/bin:/bin:/usr/sbin:/sbin",
            "HOME=/tmp", "LANG=C.UTF-8", "DEBIAN_FRONTEND=noninteractive", *kept, "sh", "-ec", f"cd /tmp; {line}"]


def install(root, what):
    run(*inside(root, f"apt-get update; apt-get install --yes --no-install-recommends {what}", "0:0"))


def opens(root, line, topic, picture):
    """A window comes, and a real client finds that topic in its cluster."""
    listed = lambda: run("kcat", "-L", "-m", "1", "-b", "127.0.0.1:9092", codes=(0, 1))
    assert "topics:" not in listed(), "another cluster has port 9092"
    with open(ROOTS / "window.log", "w+") as log, subprocess.Popen(inside(root, line), stdout=log, stderr=log, start_new_session=True) as process:
        try:
            until = time.monotonic() + 90
            while topic not in listed() or colours(picture) < 100:
                assert process.poll() is None and time.monotonic() < until, (ROOTS / "window.log").read_text()
                time.sleep(0.2)
        finally:
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGKILL)


def colours(picture):
    """Of the screen: a window that is not painted has few."""
    run("import", "-window", "root", ROOTS / picture)
    return int(run("identify", "-format", "%k", ROOTS / picture))


def try_debs(suite):
    with suite.case("lintian has neither an error nor a warning"):
        run("lintian", "--allow-root", "--fail-on", "error,warning", made("highwater"), made("highwater-cli"))
    root = clean_root("bookworm")
    (root / "tmp/a run.hw").write_text(SCENARIO)
    with suite.case("highwater-cli is installed without Qt, serves, plays, checks, compares and imports"):
        shutil.copy(made("highwater-cli"), root / "tmp/highwater-cli.deb")
        install(root, "./highwater-cli.deb")
        assert not list(root.glob("usr/lib/*/libQt*"))
        run(*inside(root, "highwater-cli serve --port 0 --topic t:1:3 --exec 'highwater-cli ctl describe' >topics.txt; highwater-cli import topics.txt --lose broker=1;"
                          "highwater-cli play 'a run.hw'; highwater-cli check --runs 3;"
                          "highwater-cli compare /usr/share/doc/highwater-cli/resources/accidents/slow-follower.hw --vary acks=1,all"))
    with suite.case("apt install ./highwater.deb opens the article's cluster"):
        shutil.copy(made("highwater"), root / "tmp/highwater.deb")
        install(root, "./highwater.deb")
        opens(root, "highwater --fresh", '"test_repli" with 6 partitions', "bookworm.png")
    with suite.case("desktop entry and AppStream are valid, and the pictures are there"):
        assert not run("desktop-file-validate", root / "usr/share/applications/org.highwater.Highwater.desktop")
        metainfo = root / "usr/share/metainfo/org.highwater.Highwater.metainfo.xml"
        faults = set(re.findall(r"^[EW]: \S+ (\S+)", run("appstreamcli", "validate", "--no-net", "--no-color", metainfo, codes=(0, 3)), re.MULTILINE))
        assert faults <= {"web-url-expected", "url-homepage-missing"}, faults  # the project has no address on the web
        assert all((root / path).is_file() for path in re.findall(r"<image>file:///(.*)</image>", metainfo.read_text()))
    with suite.case("the desktop opens a scenario and a link with it, and knows sessions"):
        install(root, "libglib2.0-bin shared-mime-info desktop-file-utils")
        for what in ("'a run.hw'", "$(highwater link 'a run.hw')"):
            opens(root, f"rm -rf .local; gio open {what}; sleep 100", '"clicked"', "clicked.png")
        assert "x-highwater-session" in run(*inside(root, "echo {} >s.hwsession; gio info s.hwsession"))
        assert "org.highwater.Highwater.desktop" in run(*inside(root, "gio mime application/x-highwater-session"))


def try_program(suite):
    """The packages are optimized and hardened unlike the program of ./test, and may have another C++ library."""
    program = BUILD / "highwater"
    environment = {**os.environ, "HIGHWATER_PROGRAM": str(program), "QT_QPA_PLATFORM": "offscreen", "LC_ALL": "C.UTF-8", "TZ": "UTC"}
    with suite.case("the packaged program plays every scenario and lesson"):
        files = [*ROOT.glob("tests/scenarios/**/*.hw"), *(file for file in ROOT.glob("resources/*/*.hw") if file.parent.name not in ("faults", "failures"))]
        assert len(files) > 100, files
        for file in sorted(files):
            run(program, "play", file.relative_to(ROOT), cwd=ROOT, env=environment)
    for what, test in (("the frozen scenarios", "released/test_scenarios.py"), ("the frozen sessions", "program/sessions_test.py"),
                       ("the recorded sequences", "sequences/test_recordings.py"), ("the recorded incidents and frozen replays", "program/replay_test.py"),
                       ("the recorded outages", "program/replay_outages_test.py")):
        with suite.case(f"the packaged program passes {what}"):
            run(sys.executable, "-B", ROOT / "tests" / test, env=environment)


def build_again():
    again = BUILD / "again"
    shutil.rmtree(again, ignore_errors=True)
    again.mkdir()
    run("tar", "-C", again, "--strip-components=1", "-xf", made("source"))
    assert not (again / ".git").exists() and not (again / "build").exists()
    os.environ.update(CCACHE_DISABLE="1", TZ="Asia/Taipei")
    run("cmake", "--preset", "package", cwd=again)
    pack(again / "build/package")
    return again / "build/package"


def main():
    if os.geteuid() != 0:
        sys.exit("Clean roots are made and entered as root.")
    suite = report.Suite("packages", "", "")
    pack(BUILD)
    try_program(suite)
    os.environ["HIGHWATER_PROGRAM"] = str(BUILD / "highwater")
    helpers.run_wheel(suite, BUILD / "helpers")
    try_debs(suite)
    for release in ("bullseye", "trixie"):
        with suite.case(f"the portable folder opens its window in a bare {release}"):
            root = clean_root(release)
            (root / "opt/any folder").mkdir()
            run("tar", "-C", root / "opt/any folder", "--strip-components=1", "-xf", made("portable"))
            opens(root, "'/opt/any folder/highwater' --language zh_TW", '"test_repli"', f"{release}.png")
    if sys.argv[1:] == ["twice"]:
        again = build_again()
        for what in MADE:
            with suite.case(f"built again from the source tarball, {made(what).name} has the same bytes"):
                sums = {hashlib.sha256(made(what, build).read_bytes()).hexdigest() for build in (BUILD, again)}
                assert len(sums) == 1, sums
    print(f"{suite.count('passed')} passed, {suite.count('failed')} failed")
    return 1 if suite.count("failed") else 0


if __name__ == "__main__":
    sys.exit(main())
