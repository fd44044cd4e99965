"""What a user of pytest sees."""

import os

import pytest


def test_events_stand_under_failed_tests_only(pytester):
    pytester.makepyfile("""
        import pytest, pytest_highwater

        @pytest.fixture(scope="module")
        def shared():
            with pytest_highwater.Cluster("of-the-module:1:1") as cluster:
                yield cluster

        @pytest.mark.highwater("of-the-red:1:1")
        def test_red(highwater): assert False

        def test_shared(shared): assert False

        def test_green(highwater): pass
    """)
    result = pytester.runpytest("--strict-markers", "--tb=short", "-rA")
    result.assert_outcomes(passed=1, failed=2)
    result.stdout.fnmatch_lines(["*Highwater events*", "*of-the-red*", "*Highwater events*", "*of-the-module*"])
    assert result.stdout.str().count("Highwater events") == 2


def test_the_program_ends_with_a_failed_test(pytester):
    pytester.makepyfile("""
        import pathlib

        def test_red(highwater):
            pathlib.Path("pid").write_text(str(highwater.pid))
            assert False
    """)
    pytester.runpytest().assert_outcomes(failed=1)
    with pytest.raises(ProcessLookupError):
        os.kill(int((pytester.path / "pid").read_text()), 0)


def test_a_missing_program_is_one_sentence(pytester, monkeypatch):
    monkeypatch.setenv("HIGHWATER_BIN", "nowhere")
    pytester.makepyfile("def test_with(highwater): pass\ndef test_without(): pass")
    result = pytester.runpytest()
    result.assert_outcomes(passed=1, errors=1)
    result.stdout.fnmatch_lines(["*setup of test_with *", "HIGHWATER_BIN is nowhere, which is not a program", "=*"], consecutive=True)
