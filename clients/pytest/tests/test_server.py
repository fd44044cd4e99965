"""A program that is missing, dies or hangs; and that none is left behind."""

import os
import select
import signal
import subprocess
import sys

import pytest

from pytest_highwater import Cluster, HighwaterError, find_program, server


def script(path, body=""):
    path.write_text(f"#!/bin/sh\n{body}\n")
    path.chmod(0o755)
    return str(path)


def assert_gone(pid):
    with pytest.raises(ProcessLookupError):
        os.kill(pid, 0)


def test_where_the_program_is_looked_for(tmp_path, monkeypatch):
    monkeypatch.delenv("HIGHWATER_BIN", raising=False)
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr(server, "BUNDLED", tmp_path / "bundled")
    with pytest.raises(HighwaterError, match="PATH.*HIGHWATER_BIN"):
        find_program()
    for better in ("highwater", "highwater-cli", "bundled"):
        assert script(tmp_path / better) == find_program()
    monkeypatch.setenv("HIGHWATER_BIN", str(tmp_path / "named"))
    with pytest.raises(HighwaterError, match="named, which is not a program"):
        find_program()
    assert script(tmp_path / "named") == find_program()


def test_refused_options():
    with pytest.raises(HighwaterError, match=r"(?s)at its start \(exit code 2\).*nonsense"):
        Cluster(args=["--nonsense"])


@pytest.mark.parametrize("body, timeout, error", [("sleep 600", 0.2, "did not answer"), ("echo hi; sleep 600", 60, "said 'hi'")])
def test_a_program_that_never_gets_ready(tmp_path, monkeypatch, body, timeout, error):
    monkeypatch.setenv("HIGHWATER_BIN", script(tmp_path / "other", body))
    with pytest.raises(HighwaterError, match=error):
        Cluster(timeout=timeout)


def test_a_death_is_told_to_all_who_ask():
    with Cluster() as cluster:
        os.kill(cluster.pid, signal.SIGKILL)
        for line in ("topics", "brokers"):
            with pytest.raises(HighwaterError, match=r"has ended at 'topics' \(signal 9\)"):
                cluster.run(line)


def test_a_death_that_nobody_noticed_is_told_at_the_end():
    with pytest.raises(HighwaterError, match="signal 9"), Cluster() as cluster:
        os.kill(cluster.pid, signal.SIGKILL)


@pytest.mark.parametrize("act, error", [(Cluster.settle, "did not answer within 2 s at 'settle'"), (Cluster.close, "signal 9")])
def test_a_program_that_hangs_is_killed(act, error):
    with Cluster(timeout=2) as cluster:
        os.kill(cluster.pid, signal.SIGSTOP)
        os.waitpid(cluster.pid, os.WUNTRACED)
        with pytest.raises(HighwaterError, match=error):
            act(cluster)
        assert_gone(cluster.pid)


def test_close_ends_the_program():
    cluster = Cluster()
    cluster.close()
    assert_gone(cluster.pid)
    with pytest.raises(HighwaterError, match="closed"):
        cluster.run("topics")


def test_the_program_ends_with_a_killed_test_process():
    code = "import pytest_highwater; cluster = pytest_highwater.Cluster(); print(cluster.pid, flush=True); input()"
    with subprocess.Popen([sys.executable, "-c", code], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as test:
        # The pipe of the program's output hangs up when the program ends.
        with open(f"/proc/{int(test.stdout.readline())}/fd/1", "rb") as output:
            ended = select.poll()
            ended.register(output, select.POLLHUP)
            assert not ended.poll(0)
            test.kill()
            assert ended.poll(30_000)
