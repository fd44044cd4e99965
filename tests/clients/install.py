"""Brings the clients here, each through its registry's ordinary client, into build/clients; what is there already is left alone."""

import json
import pathlib
import shutil
import subprocess
import sys

POM = pathlib.Path(__file__).parent / "pom.xml"
# The versions are fixed, so that a new release of a client cannot fail CI by itself.
PYTHON = ("kafka-python==3.0.13", "aiokafka==0.15.0", "confluent-kafka==2.16.2")
PYTHON_CODECS = ("python-snappy", "lz4", "zstandard", "cramjam")
NODE = ("kafkajs@2.2.4", "kafkajs-snappy", "lz4js", "@bokuweb/zstd-wasm")
SETUP = pathlib.Path(__file__).resolve().parents[2] / ".ci" / "setup.sh"
# The Debian packages of each program, in the format of setup.sh. Debian 12's Go is too old for the Go clients.
JDK, NPM = "default-jdk-headless Java 17 or newer", "npm Node.js and npm"
PACKAGES = {"java": JDK, "javac": JDK, "mvn": f"{JDK}\nmaven Maven", "node": NPM, "npm": NPM}


class Unreachable(Exception):
    """The text says what cannot be had, in one line."""


def need(program):
    if not shutil.which(program) and program in PACKAGES:
        subprocess.run(["/bin/sh", "-c", '. "$0"; need_packages "$1"', SETUP, PACKAGES[program]], check=False)
    if not shutil.which(program):
        raise Unreachable(f"{program} is not installed")


def quick(words, registry, seconds=40):
    """One short request to the registry: whether it is within reach."""
    need(words[0])
    try:
        result = subprocess.run(words, capture_output=True, text=True, timeout=seconds, stdin=subprocess.DEVNULL, check=False, cwd="/")
    except subprocess.TimeoutExpired:
        raise Unreachable(f"{registry} did not answer within {seconds} s") from None
    if result.returncode != 0:
        raise Unreachable(f"{registry} is out of reach")


def command(words, folder, seconds=600):
    result = subprocess.run([str(word) for word in words], cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                            timeout=seconds, stdin=subprocess.DEVNULL, check=False)
    if result.returncode != 0:
        raise RuntimeError(f"{' '.join(map(str, words))}: exit code {result.returncode}\n{result.stdout[-2000:]}")


def fetch(words, folder):
    """Runs a command that only downloads. If it fails, the suite is skipped, because nothing is known about Highwater yet."""
    try:
        command(words, folder)
    except (RuntimeError, subprocess.TimeoutExpired) as error:
        raise Unreachable(f"its download failed ({' '.join(str(error).split())[:300]})") from None


def once(folder, make):
    """Runs make() unless it was done before; a half-made folder is made anew."""
    mark = folder / ".complete"
    if not mark.exists():
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)
        make()
        mark.write_text("")


def kafka(folder, version="4.1.2"):
    """Kafka's jars with the tools'; a class archive makes each of the many Java programs start sooner."""
    def make():
        quick(["mvn", "-q", "-B", "dependency:get", f"-Dartifact=org.apache.kafka:kafka-clients:{version}:pom", "-Dtransitive=false"],
              "the Maven repository", 90)
        shutil.copy(POM, folder / "pom.xml")
        fetch(["mvn", "-q", "-B", "dependency:copy-dependencies", "-DoutputDirectory=libs", f"-Dkafka.version={version}"], folder)
        subprocess.run(["java", "-XX:ArchiveClassesAtExit=tools.jsa", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED",
                        "-cp", f"{folder}/libs/*",
                        "org.apache.kafka.tools.TopicCommand", "--bootstrap-server", "127.0.0.1:1", "--command-config", "/dev/null", "--version"],
                       cwd=folder, capture_output=True, stdin=subprocess.DEVNULL, timeout=120, check=False)

    need("java")
    once(folder, make)
    return folder / "libs"


def streams(folder, programs=()):
    """Kafka Streams with the tools of its version, and these programs compiled beside them."""
    def make():
        quick(["mvn", "-q", "-B", "dependency:get", "-Dartifact=org.apache.kafka:kafka-streams:4.4.0:pom", "-Dtransitive=false"],
              "the Maven repository", 90)
        shutil.copy(POM.with_name("pom-streams.xml"), folder / "pom.xml")
        fetch(["mvn", "-q", "-B", "dependency:copy-dependencies", "-DoutputDirectory=libs"], folder)

    need("javac")
    once(folder, make)
    if programs:
        command(["javac", "-nowarn", "-Xlint:none", "-cp", f"{folder}/libs/*", "-d", folder / "classes", *programs], folder)
    return folder / "libs"


def python(folder):
    """A virtual environment with the Python clients; its interpreter."""
    def make():
        quick([sys.executable, "-m", "pip", "--disable-pip-version-check", "--retries", "0", "--timeout", "15", "download", "--no-deps", "-q",
               "-d", str(folder), "aiokafka"], "the Python package index")
        try:
            command([sys.executable, "-m", "venv", folder / "venv"], folder)
        except RuntimeError:
            raise Unreachable("Python's venv is not installed (Debian: python3-venv)") from None
        fetch([folder / "venv/bin/pip", "install", "-q", "--disable-pip-version-check", *PYTHON, *PYTHON_CODECS], folder)

    once(folder, make)
    return folder / "venv/bin/python"


def node(folder):
    """A folder with node_modules."""
    def make():
        quick(["npm", "view", "kafkajs", "version", "--fetch-retries=0", "--fetch-timeout=20000"], "the npm registry")
        (folder / "package.json").write_text(json.dumps({"name": "clients", "private": True}))
        fetch(["npm", "install", "--silent", "--ignore-scripts", "--no-audit", "--no-fund", *NODE], folder)

    need("node")
    once(folder, make)
    return folder / "node_modules"


def go(folder, module):
    def make():
        quick(["go", "list", "-m", module], "the Go module proxy", 60)

    once(folder, make)
    return folder
