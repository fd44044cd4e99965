"""`highwater verify` outlasts a librdkafka application's timeouts, waits for its backoff, and says where it hangs."""

import concurrent.futures
import unittest

import harness


def run(options, name, *arguments, status):
    outcome = harness.verify(options.split(), [harness.PYTHON, "-B", str(harness.APPS / f"{name}.py"), *arguments])
    outcome.require(outcome.status == status, f"The exit status is {outcome.status}, not {status}.")
    return outcome.report


class Outage(unittest.TestCase):
    def test_the_default_outage_outlasts_a_delivery_timeout(self):
        with concurrent.futures.ThreadPoolExecutor() as pool:
            bug = pool.submit(run, "--only long-outage", "confirms_timeout", status=1)
            twin = pool.submit(run, "--only long-outage", "confirms_timeout", "--fixed", status=0)
        self.assertEqual([finding["check"] for finding in bug.result()["runs"][1]["findings"]], ["dropped"])
        self.assertGreater(twin.result()["longest_outage"]["seconds"], 30)

    def test_a_backoff_that_exceeds_the_timeout_is_no_stall(self):
        # Each wakes about 12 s after the recovery.
        options = "--only long-outage --outage 14 --timeout 8"
        with concurrent.futures.ThreadPoolExecutor() as pool:
            producer = pool.submit(run, options, "long_backoff", "27", status=0)
            transform = pool.submit(run, f"{options} --feed orders --records 30", "long_backoff", "27", "--forward", status=0)
        for report in (producer.result(), transform.result()):
            self.assertGreater(report["runs"][1]["seconds"], 27)

    def test_a_hang_in_a_transaction_names_the_producers_request(self):
        report = run("--only baseline --feed orders --timeout 10", "open_transaction", status=1)
        (explanation,) = [each["explanation"] for each in report["runs"][0]["findings"] if each["check"] == "no-progress"]
        self.assertIn("A transaction of billing-1 is open. The last request of producer billing was TxnOffsetCommit", explanation)
        self.assertNotIn("Fetch", explanation)


if __name__ == "__main__":
    unittest.main()
