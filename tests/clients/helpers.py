"""The helpers of clients/: their own tests, and each example green as it is and red when careless. tests/packages calls run_wheel."""

import concurrent.futures
import dataclasses
import hashlib
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import threading
import xml.etree.ElementTree as ElementTree
import zipfile

import install
import report
import serve

CLIENTS = pathlib.Path(__file__).resolve().parents[2] / "clients"
LIMIT = 600
CAREFUL = re.compile(r".*A careless shop lacks this line\.\n")
LOST = "order-2 was confirmed, but is not in Kafka"
# What the shop was told, as any of the three clients spells it.
TOLD = re.compile(r"order-2 was not written: .*not.?enough.?replicas", re.IGNORECASE)
# Builds helper and example together, so that nothing of ours goes into the user's Maven repository.
BOTH_MODULES = """<project><modelVersion>4.0.0</modelVersion><groupId>example</groupId><artifactId>both</artifactId><version>1</version>
<packaging>pom</packaging><modules><module>pom.xml</module><module>example</module></modules></project>"""
SHORT_JVM = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"
MAKING_TOOLS = threading.Lock()


@dataclasses.dataclass
class Ran:
    """One run of a test framework."""
    code: int
    text: str
    cases: list

    def results(self):
        return sorted(case.result for case in self.cases)


def program():
    return pathlib.Path(serve.program()).absolute().with_name("highwater-cli")


def call(words, folder, **environment):
    """Exit code and output. A variable that is None is taken away."""
    given = {**os.environ, "HIGHWATER_BIN": program(), **environment}
    result = subprocess.run([str(word) for word in words], env={key: str(value) for key, value in given.items() if value is not None},
                            cwd=folder, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                            timeout=LIMIT, check=False)
    return result.returncode, result.stdout


def copy(name, folder):
    shutil.rmtree(folder, ignore_errors=True)
    return shutil.copytree(CLIENTS / name, folder, ignore=shutil.ignore_patterns("build", "target", "*.egg-info", "__pycache__"))


def take_reports(folder):
    """The cases of JUnit's files. They are deleted, so that no later run is judged by them."""
    cases = []
    for file in sorted(folder.glob("TEST-*.xml")):
        for node in ElementTree.parse(file).iter("testcase"):
            faults = [child.text or "" for child in node if child.tag in ("failure", "error")]
            result = "failed" if faults else "passed" if node.find("skipped") is None else "skipped"
            cases.append(report.Case(node.get("name"), result, "\n".join(faults), float(node.get("time", 0))))
        file.unlink()
    return cases


def own_tests(suite, part, ran):
    for case in ran.cases:
        suite.add(f"{part}: {case.name}", case.result, case.text, case.seconds)
    if "failed" not in ran.results() and (ran.code != 0 or not ran.cases):
        suite.add(f"{part}: its own tests", "failed", f"exit code {ran.code}\n{ran.text[-2000:]}")


def example(suite, part, shop, test):
    with suite.case(f"{part}: the example is green"):
        ran = test()
        assert ran.code == 0 and ran.results() == ["passed", "passed"] and TOLD.search(ran.text), ran.text[-3000:]
    with suite.case(f"{part}: the example is red when the shop ignores NOT_ENOUGH_REPLICAS"):
        careless, lines = CAREFUL.subn("", shop.read_text())
        assert lines == 1, f"{shop.name} has {lines} marked lines"
        shop.write_text(careless)
        ran = test()
        assert ran.code == 1 and ran.results() == ["failed", "passed"], ran.text[-3000:]
        (red,) = [case for case in ran.cases if case.result == "failed"]
        assert "below" in red.name.lower() and LOST in red.text, f"{red.name}: {red.text}"
        assert TOLD.search(ran.text), f"the shop was told something else\n{ran.text[-3000:]}"
        assert "isr_shrunk" in ran.text.partition("Highwater events")[2], f"the events are not shown\n{ran.text[-3000:]}"


def pip_install(python, tools, *what):
    install.command([tools / "venv/bin/pip", "--python", python, "install", "-q", "--no-index", "--find-links", tools / "wheels",
                     "--no-compile", *what], tools)


def python_tools(build):
    """A folder with the wheels of all that is needed, and a venv that can make ours. Other pins give another folder."""
    lists = [CLIENTS / "pytest/wheel-tools.txt", CLIENTS / "pytest/example/requirements.txt"]
    folder = build / f"python-{hashlib.sha256(b''.join(file.read_bytes() for file in lists)).hexdigest()[:8]}"

    def make():
        try:
            install.command([sys.executable, "-m", "venv", "venv"], folder)
        except RuntimeError:
            raise install.Unreachable("Python's venv is not installed (Debian: python3-venv)") from None
        download = [str(folder / "venv/bin/pip"), "download", "-q", "--disable-pip-version-check", "-d", str(folder / "wheels"), "pytest"]
        install.quick([*download, "--no-deps", "--retries", "0"], "the Python package index")
        install.fetch([*download, "-r", lists[0], "-r", lists[1]], folder)
        pip_install(folder / "venv/bin/python", folder, "-r", lists[0])

    with MAKING_TOOLS:
        install.once(folder, make)
    return folder


def fresh_venv(source, tools, helper):
    """An interpreter that has the helper and the example's client, and no more."""
    install.command([sys.executable, "-m", "venv", "--without-pip", ".venv"], source)
    pip_install(source / ".venv/bin/python", tools, helper, "-r", source / "example/requirements.txt")
    return source / ".venv/bin/python"


def pytest(python, folder, **environment):
    ended = call([python, "-m", "pytest", "-rA", "--tb=short", "-W", "error", "--junitxml=TEST-all.xml"], folder, **environment)
    return Ran(*ended, take_reports(folder))


def run_pytest(suite, build):
    source = copy("pytest", build / "pytest")
    python = fresh_venv(source, python_tools(build), source)
    own_tests(suite, "pytest", pytest(python, source / "tests"))
    example(suite, "pytest", source / "example/shop.py", lambda: pytest(python, source / "example"))


def go_test(folder, *options):
    code, text = call(["go", "test", "-json", "-count=1", "-vet=all", *options], folder)
    events = [json.loads(line) if line.startswith("{") else {"Output": line} for line in text.splitlines(keepends=True)]
    results = {"pass": "passed", "fail": "failed", "skip": "skipped"}
    cases = []
    for event in events:
        if event.get("Action") in results and "Test" in event and "/" not in event["Test"]:
            said = "".join(other.get("Output", "") for other in events if other.get("Test") == event["Test"])
            cases.append(report.Case(event["Test"], results[event["Action"]], said, event["Elapsed"]))
    return Ran(code, "".join(event.get("Output", "") for event in events), cases)


def run_go(suite, build):
    source = copy("go", build / "go")
    install.go(build / "go-reached", "@".join(re.search(r"(\S+/kafka-go) (\S+)", (source / "example/go.mod").read_text()).groups()))
    own_tests(suite, "go", go_test(source, "-race"))
    example(suite, "go", source / "example/shop.go", lambda: go_test(source / "example"))


def run_junit(suite, build):
    if not shutil.which("javac"):
        raise install.Unreachable("javac is not installed")
    probe = ["mvn", "-q", "-B", "dependency:get", "-Dartifact=org.junit:junit-bom:6.1.3:pom", "-Dtransitive=false"]
    install.once(build / "maven-reached", lambda: install.quick(probe, "the Maven repository", 90))
    source = copy("junit", build / "junit")
    (source / "both.xml").write_text(BOTH_MODULES)

    def maven(module, *options):
        ended = call(["mvn", "-q", "-B", "test", f"-DargLine={SHORT_JVM}", *options], source,
                     MAVEN_OPTS=os.environ.get("MAVEN_OPTS", SHORT_JVM))
        return Ran(*ended, take_reports(module / "target/surefire-reports"))

    own_tests(suite, "junit", maven(source))
    example(suite, "junit", source / "example/src/main/java/shop/Shop.java",
            lambda: maven(source / "example", "-f", "both.xml", "-Dtest=ShopTest", "-Dsurefire.failIfNoSpecifiedTests=false"))


def make_wheel(tools, source):
    code, text = call([tools / "venv/bin/python", "make_wheel.py", program(), "dist"], source, SOURCE_DATE_EPOCH=1700000000, HIGHWATER_SOURCES=CLIENTS.parent)
    assert code == 0, text[-2000:]
    return source / text.splitlines()[-1]


def run_wheel(suite, build):
    if not shutil.which("dpkg"):
        raise install.Unreachable("the wheel is made of Debian's libraries")
    tools, source = python_tools(build), copy("pytest", build / "wheel")
    wheel = make_wheel(tools, source)
    python = fresh_venv(source, tools, wheel)
    with suite.case("wheel: the example is green with neither HIGHWATER_BIN nor the program on PATH"):
        ran = pytest(python, source / "example", HIGHWATER_BIN=None, PATH=python.parent)
        assert ran.code == 0 and ran.results() == ["passed", "passed"], ran.text[-3000:]
    with suite.case("wheel: its program takes from the system only what every Linux has"):
        assert "-py3-none-manylinux_" in wheel.name, wheel.name
        code, text = call(["ldd", *source.glob(".venv/lib/*/site-packages/pytest_highwater/bin/highwater-cli")], source)
        outside = {name for name, path in re.findall(r"(lib\S+?)\.so\S* => (.*)", text) if "pytest_highwater.libs" not in path}
        assert code == 0 and {"libc"} <= outside <= {"libc", "libdl", "libm", "libgcc_s", "libstdc++", "libz"}, text
    with suite.case("wheel: each library has its copyright file"), zipfile.ZipFile(wheel) as packed:
        names = "\n".join(packed.namelist())
        libraries = re.findall(r"\.libs/(lib[^-]+)", re.sub("libicu[a-z]+", "libicu", names.replace("libcrypto", "libssl")))  # a package can have two
        assert libraries and "/Apache-2.0" in names, names
        assert all(re.search(rf"/licenses/{re.escape(name)}[^/]*/copyright", names) for name in libraries), names
    with suite.case("wheel: made again, later and elsewhere, it has the same bytes"):
        again = make_wheel(tools, copy("pytest", build / "wheel-again"))
        assert again.read_bytes() == wheel.read_bytes(), f"{wheel} and {again} differ"


PARTS = {"pytest": run_pytest, "go": run_go, "junit": run_junit}


def run_part(suite, build, part):
    try:
        PARTS[part](suite, build)
    except install.Unreachable as reason:
        suite.add(part, "skipped", str(reason))
    except (AssertionError, RuntimeError, subprocess.TimeoutExpired) as error:
        suite.add(part, "failed", str(error))


def run(suite, build):
    assert program().exists(), f"{program()} is not built"
    wanted = [part for part in PARTS if suite.wanted(part)]
    assert wanted, f"there is no part {suite.only}; there are {', '.join(PARTS)}"
    # Two at a time, since they mostly wait for the cluster's clock.
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        list(pool.map(lambda part: run_part(suite, build, part), wanted))
