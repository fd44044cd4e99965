"""CI fails on every finding, and never counts a step that did not run as passed."""

import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
CLANG = shutil.which("clang++-22") or shutil.which("clang++-19")
GREEN = "required echo 5 passed, 0 failed\n"


def run(*words, given="", **options):
    done = subprocess.run([sys.executable, "-B", *words], input=given, capture_output=True, text=True, check=False, **options)
    return done.returncode, (done.stdout.splitlines() or [done.stderr])[-1]


def run_plan(plan, minutes="10"):
    with tempfile.TemporaryDirectory() as folder:
        return run(ROOT / ".ci/steps.py", "--minutes", minutes, given=plan, cwd=folder)


class Steps(unittest.TestCase):
    def test_the_last_line_adds_up_all_steps(self):
        self.assertEqual(run_plan(GREEN + "check echo 2 passed, 0 failed, 1 skipped"), (0, "7 passed, 0 failed, 1 skipped"))

    def test_any_failed_step_fails_the_run_and_later_steps_still_run(self):
        for command in ("exit 3", "kill -SEGV $$", "echo 0 passed, 1 failed", "echo 0 passed, 0 failed"):
            self.assertEqual(run_plan(f"check {command}\n{GREEN}"), (1, "5 passed, 1 failed, 0 skipped"), command)

    def test_a_step_without_its_tools_is_skipped_unless_it_is_required(self):
        self.assertEqual(run_plan(GREEN + "check exit 77"), (0, "5 passed, 0 failed, 1 skipped"))
        self.assertEqual(run_plan(GREEN + "required exit 77"), (1, "5 passed, 1 failed, 0 skipped"))

    def test_running_out_of_time_fails_the_step_and_those_after_it(self):
        for kind in ("required", "check", "external"):
            self.assertEqual(run_plan(f"{kind} sleep 1000\n{GREEN}", "0.01"), (1, "0 passed, 2 failed, 0 skipped"), kind)

    def test_the_summary_file_has_each_step_with_its_time(self):
        with tempfile.TemporaryDirectory() as folder:
            run(ROOT / ".ci/steps.py", "--summary", "build/summary.txt", given=GREEN + "check exit 3", cwd=folder)
            lines = pathlib.Path(folder, "build/summary.txt").read_text().splitlines()
        self.assertRegex(lines[0], r"^passed +\d+ s +\d+ CPU s  echo 5 passed")
        self.assertRegex(lines[1], r"^FAILED +\d+ s +\d+ CPU s  exit 3")
        self.assertEqual(lines[2:], ["5 passed, 1 failed, 0 skipped"])

    def test_words_select_steps_and_an_unknown_word_fails(self):
        self.assertEqual(run(ROOT / ".ci/steps.py", "echo", given=GREEN + "check exit 3"), (0, "5 passed, 0 failed, 0 skipped"))
        self.assertEqual(run(ROOT / ".ci/steps.py", "echo", "ehco", given=GREEN)[0], 1)

    def test_ci_requires_the_tests_the_linters_and_the_sanitizers(self):
        plan = (ROOT / ".ci/run").read_text().split("nightly)")[0]
        self.assertEqual(
            re.findall(r"^(?:required|background) +(.*)", plan, re.MULTILINE),
            ["./test", "./test full", "./test alone", ".ci/sanitize", "./test lint"],
        )

    def test_a_background_step_runs_beside_earlier_steps_at_the_lowest_priority(self):
        plan = "required until test -s priority; do sleep 0.05; done; grep -x 19 priority\nbackground nice >priority"
        self.assertEqual(run_plan(plan, "1"), (0, "2 passed, 0 failed, 0 skipped"))

    def test_a_background_step_that_prints_more_than_a_pipe_holds_does_not_block_earlier_steps(self):
        plan = "required until test -e printed; do sleep 0.05; done\nbackground seq 200000; touch printed; echo 7 passed, 0 failed"
        self.assertEqual(run_plan(plan, "0.5"), (0, "8 passed, 0 failed, 0 skipped"))

    def test_a_background_step_must_pass_before_the_deadline(self):
        for command in ("exit 3", "exit 77", "echo 0 passed, 1 failed", "sleep 1000"):
            self.assertEqual(run_plan(f"{GREEN}background {command}", "0.05"), (1, "5 passed, 1 failed, 0 skipped"), command)

    def test_only_an_external_suite_is_retried_and_only_once(self):
        passes_at = "echo >> attempts; test $(wc -l < attempts) -eq {}"
        self.assertEqual(run_plan("external " + passes_at.format(2))[0], 0)
        self.assertEqual(run_plan("external " + passes_at.format(3))[0], 1)
        self.assertEqual(run_plan("check " + passes_at.format(2))[0], 1)

    def test_a_skipped_retry_does_not_clear_the_failure(self):
        self.assertEqual(run_plan(GREEN + "external test -e tried && exit 77; touch tried; exit 1")[0], 1)

    def test_a_plan_that_is_not_understood_fails(self):
        for plan in ("", GREEN + "chekc true"):
            self.assertEqual(run_plan(plan)[0], 1)


class Packages(unittest.TestCase):
    # A machine that has g++ and no package lists. After an update, apt knows the packages in $KNOWN.
    MACHINE = r"""
        exec 3>&2
        id() { echo 0; }
        dpkg-query() { echo g++ installed; }
        apt-get() { :; }
        apt_get() { lists=$KNOWN; }
        install_names() { echo "$1"; }
        apt-cache() {
          echo apt-cache was asked >&3
          for name in "${@:2}"; do
            [[ " $lists " = *" $name "* ]] && version=1.0 || version='(none)'
            printf '%s:\n  Installed: (none)\n  Candidate: %s\n  Version table:\n' "$name" "$version"
          done
        }
    """

    def need(self, packages, known):
        words = ["bash", "-c", f'. "$0"; {self.MACHINE} need_packages "$1"', ROOT / ".ci/setup.sh", packages]
        return subprocess.run(words, env={"PATH": os.environ["PATH"], "KNOWN": known}, capture_output=True, text=True, check=True)

    def installed_for(self, known):
        return self.need("cmake\nclang-22|clang-19|g++", known).stdout

    def test_apt_is_asked_once_before_and_once_after_an_update(self):
        self.assertEqual(self.need("a\nb|c\nd\ne", "a c d e").stderr.count("apt-cache was asked"), 2)

    def test_apt_is_not_asked_when_nothing_is_missing(self):
        self.assertEqual(self.need("g++|clang-19", "").stderr, "")

    def test_the_first_choice_is_installed_on_a_machine_without_package_lists(self):
        self.assertEqual(self.installed_for("cmake clang-22 clang-19 g++"), "cmake clang-22\n")

    def test_a_later_choice_serves_where_an_earlier_one_does_not_exist(self):
        self.assertEqual(self.installed_for("cmake clang-19 g++"), "cmake clang-19\n")
        self.assertEqual(self.installed_for("cmake g++"), "cmake\n")


class Environments(unittest.TestCase):
    # $APT is the version of apt, and micromamba exists if $CONDA is set.
    MACHINE = r"""
        apt-get() { echo "apt $APT (amd64)"; }
        dpkg-query() { echo a installed; }
        conda_program() { [ -n "$CONDA" ] && echo micromamba; }
        micromamba() { mkdir -p "$5/include/fast_float"; echo created >&2; }
        cmake() { echo "cmake version ${CMAKE:-4.4.0}"; }
        check_tools() { :; }
    """

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = pathlib.Path(folder.name)
        (self.root / "environment.yml").write_text("name: a")

    def need(self, **machine):
        script = f'root=$1; . "$0"; {self.MACHINE} need_packages a; echo "${{CONDA_PREFIX#$root}}"'
        words = ["bash", "-c", script, ROOT / ".ci/setup.sh", self.root]
        done = subprocess.run(words, env={"PATH": os.environ["PATH"], **machine}, capture_output=True, text=True, check=True)
        return done.stdout.strip(), done.stderr

    def test_a_recent_apt_is_preferred(self):
        self.assertEqual(self.need(APT="2.6.1", CONDA="yes"), ("", ""))

    def test_an_old_apt_gets_an_environment_once(self):
        prefix, said = self.need(APT="2.4.13", CONDA="yes")
        self.assertEqual((prefix, said.count("created")), ("/build/environment", 1))
        self.assertEqual(self.need(APT="2.4.13", CONDA="yes"), ("/build/environment", ""))

    def test_an_old_cmake_gets_an_environment_or_a_clear_error(self):
        self.assertEqual(self.need(APT="2.6.1", CMAKE="4.10.1", CONDA="yes"), ("", ""))
        with self.assertRaises(subprocess.CalledProcessError) as refused:
            self.need(APT="2.6.1", CMAKE="3.31.6")
        self.assertIn("needs CMake 4.4 or newer", refused.exception.stderr)
        self.assertEqual(self.need(APT="2.6.1", CMAKE="4.3.9", CONDA="yes")[0], "/build/environment")

    def test_without_conda_it_says_what_to_install(self):
        self.assertIn("install micromamba, mamba or conda", self.need(APT="2.4.13")[1])

    def test_only_an_active_environment_with_the_libraries_is_used(self):
        (self.root / "own/include/fast_float").mkdir(parents=True)
        self.assertEqual(self.need(APT="2.4.13", CONDA="yes", CONDA_PREFIX=str(self.root / "own")), ("/own", ""))
        self.assertEqual(self.need(APT="2.4.13", CONDA="yes", CONDA_PREFIX=str(self.root / "base"))[0], "/build/environment")


class Build(unittest.TestCase):
    @unittest.skipUnless(CLANG, "only Clang checks the headers of a precompiled header")
    def test_an_upgraded_system_header_does_not_break_the_next_build(self):
        preset = {"name": "scratch", "generator": "Ninja", "binaryDir": "build/scratch"}
        files = {
            "CMakePresets.json": json.dumps({"version": 6, "configurePresets": [preset]}),
            "CMakeLists.txt": "cmake_minimum_required(VERSION 4.4)\nproject(a CXX)\nadd_executable(a a.cpp)\n"
            "target_precompile_headers(a PRIVATE library.h)\n",
            "library.h": "#pragma once\ninline int version() { return 10; }\n",
            "a.cpp": '#include "library.h"\nint main() { return version(); }\n',
        }
        with tempfile.TemporaryDirectory() as folder:
            root = pathlib.Path(folder).resolve()

            def build_and_run():
                words = ["sh", "-c", 'root=$1; . "$0"; build scratch && "$dir/a"', ROOT / ".ci/setup.sh", root]
                return subprocess.run(words, env={**os.environ, "CXX": CLANG}, capture_output=True, text=True, check=False)

            for name, text in files.items():
                (root / name).write_text(text)
            done = build_and_run()
            self.assertEqual(done.returncode, 10, done.stderr)
            (root / "library.h").write_text("#pragma once\ninline int version() { return 20; }\n")
            os.utime(root / "library.h", (1, 1))
            (root / "build/scratch/CMakeFiles/a.dir/a.cpp.o").unlink()
            done = build_and_run()
            self.assertEqual(done.returncode, 20, done.stderr)


class WithoutRoot(unittest.TestCase):
    def test_conda_supplies_them_if_sudo_refuses(self):
        script = """root=/nowhere; . "$0"
            id() { echo 1000; }; sudo() { return 1; }; use_environment() { echo conda; }
            in_environment() { return 1; }; apt_can_supply() { return 0; }; known_of() { :; }; missing_of() { echo absent; }
            apt_get() { echo apt; }
            need_packages 'absent a package'"""
        environment = {**os.environ, "HIGHWATER_INSTALL": "yes"}
        done = subprocess.run(["sh", "-c", script, ROOT / ".ci/setup.sh"], env=environment, capture_output=True, check=False)
        self.assertEqual((done.returncode, done.stdout), (0, b"conda\n"), done.stderr)


class ClientSuites(unittest.TestCase):
    def test_a_run_whose_suites_were_all_left_out_does_not_pass(self):
        without_node = {**os.environ, "PATH": ""}
        self.assertEqual(run(ROOT / "tests/clients/run.py", "kafkajs", env=without_node), (77, "0 passed, 0 failed, 1 skipped"))

    def test_the_lab_suite_runs_every_unit_test_that_needs_kafka(self):
        skipped = set()
        for file in (ROOT / "tests/unit").glob("*.cpp"):
            for before in file.read_text().split('GTEST_SKIP() << "HIGHWATER_KAFKA')[:-1]:
                skipped.add(re.findall(r"^class (\w+)", before, re.MULTILINE)[-1] + ".*")
        selected = re.search(r'^NEED_KAFKA = "(.*)"', (ROOT / "tests/clients/run.py").read_text(), re.MULTILINE)[1]
        self.assertEqual(set(selected.split(":")), skipped)
        self.assertIn(f"set(need_kafka {selected})", (ROOT / "tests/suites.cmake").read_text())

    def test_the_nightly_plan_names_every_suite(self):
        suites = re.findall(r'^    "([\w-]+)": \(', (ROOT / "tests/clients/run.py").read_text(), re.MULTILINE)
        nightly = (ROOT / ".ci/run").read_text().split("nightly)")[1]
        self.assertIn("kgo", suites)
        self.assertEqual(sorted(" ".join(re.findall(r"\./test clients (.*)", nightly)).split()), sorted(suites))


if __name__ == "__main__":
    unittest.main()
