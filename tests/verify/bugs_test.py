"""`highwater verify` finds each planted bug in a librdkafka application, and passes its fixed twin under the same fault."""

import concurrent.futures
import unittest

import harness


class Bugs(unittest.TestCase):
    def check(self, name):
        bug, app = harness.BUGS[name], harness.librdkafka_apps()[name]
        # The two runs mostly wait, so they run side by side.
        with concurrent.futures.ThreadPoolExecutor() as pool:
            runs = {"bug": pool.submit(harness.assert_found, bug, app), "twin": pool.submit(harness.assert_twin_passes, bug, app)}
        for version, run in runs.items():
            with self.subTest(version):
                run.result()

    def test_acks_one(self):
        self.check("acks_one")

    def test_ignored_errors(self):
        self.check("ignored_errors")

    def test_no_idempotence(self):
        self.check("no_idempotence")

    def test_commit_first(self):
        self.check("commit_first")

    def test_rare_writes(self):
        self.check("rare_writes")

    def test_one_replica(self):
        self.check("one_replica")

    def test_worker_queue(self):
        self.check("worker_queue")

    def test_silent_filter(self):
        self.check("silent_filter")

    def test_new_group(self):
        self.check("new_group")

    def test_buffered_output(self):
        self.check("buffered_output")

    def test_logged_errors(self):
        self.check("logged_errors")

    def test_stopping_after_a_failed_write_is_right(self):
        app = [*harness.librdkafka_apps()["logged_errors"], "--linger"]
        outcome = harness.verify(["--only", "write-failed", "--timeout", "8", *harness.FEED], app)
        outcome.require(outcome.status == 0 and "stopped its work" in outcome.output, "It did not pass after a restart.")

    def test_slow_batch(self):
        self.check("slow_batch")

    def test_no_transactions(self):
        self.check("no_transactions")


if __name__ == "__main__":
    unittest.main()
