"""`highwater replay` on processes that start, fail and return: beside a running broker, in shared logs, and with lines missing."""

import re
import unittest

from replay_coverage_test import LogCase, cluster, course, created, dump, fencing, follows, leads, line, periods, said, start, stop
from replay_test import run, texts

FIRST_LINE = "Registered kafka:type=kafka.Log4jController MBean"
LOCKED = "org.apache.kafka.common.KafkaException: Failed to acquire lock on file .lock in /d."
ID_TAKEN = "org.apache.zookeeper.KeeperException$NodeExistsException: KeeperErrorCode = NodeExists"
NO_CONTROLLER = (
    "java.lang.RuntimeException: Received a fatal error while waiting for the controller to acknowledge that we are caught up"
)


def launch(second, broker=0):
    return (
        line(second, FIRST_LINE) + line(second + 1, "KafkaConfig values: ") + f"\tbroker.id = {broker}\n\tmin.insync.replicas = 1\n"
    )


def started(second, broker):
    return launch(second, broker) + line(second + 2, f"[KafkaServer id={broker}] started")


def failed(second, exception, broker=0):
    tag = f"[KafkaServer id={broker}]"
    return (
        launch(second, broker)
        + line(second + 2, f"{tag} Fatal error during KafkaServer startup. Prepare to shutdown", "ERROR")
        + f"{exception}\n\tat kafka.Kafka.main(Kafka.scala)\n"
        + line(second + 2.01, f"{tag} shutting down")
        + line(second + 5, f"{tag} shut down completed")
        + line(second + 5.01, "Exiting Kafka due to fatal exception during startup.", "ERROR")
        + line(second + 5.02, f"{tag} shutting down")
    )


def kraft_launch(second):
    return line(second, FIRST_LINE) + line(second + 1, "[BrokerServer id=1] Transition from SHUTDOWN to STARTING")


def kraft_started(second):
    return kraft_launch(second) + line(second + 2, "[BrokerLifecycleManager id=1] The broker has been unfenced.")


def kraft_failed(second):
    return (
        kraft_launch(second)
        + line(second + 2, "[BrokerServer id=1] Transition from STARTING to STARTED")
        + line(second + 2, "[BrokerServer id=1] Fatal error during broker startup. Prepare to shutdown", "ERROR")
        + f"{NO_CONTROLLER}\n"
        + line(second + 2.1, "[BrokerServer id=1] shutting down")
        + line(second + 3, "[BrokerServer id=1] shut down completed")
        + line(second + 3, "Exiting Kafka due to fatal exception during startup.", "ERROR")
        + line(second + 9, "[RaftManager id=1] Completed graceful shutdown")
    )


def fatal_fault(second):
    return line(second, "Encountered fatal fault: caught exception", "ERROR")


class FailedStarts(LogCase):
    def test_a_second_process_is_no_outage_of_the_running_broker(self):
        typo = line(200, FIRST_LINE) + line(200.3, "Exiting Kafka due to fatal exception", "ERROR")
        replay = self.of(start(0) + created(10) + typo + failed(400, LOCKED) + stop(1000))
        self.assertEqual(texts(replay, "first_failure")[0], "Broker 0 began a controlled shutdown.")
        self.assertEqual((periods(replay, "unknown"), periods(replay, "offline")), ([], [(1001, 1001)]))
        self.assertIn("Not counted as a failure of broker 0: 2 failed starts", said(replay, "inputs"))

    def test_a_failed_start_does_not_prove_that_the_earlier_process_ended(self):
        replay = self.of(start(0) + created(10) + failed(400, ID_TAKEN) + start(900, clean=False) + leads(903))
        self.assertEqual((periods(replay, "unknown"), periods(replay, "offline")), ([(10, 900)], [(900, 903)]))
        self.assertIn(
            f'Broker 0 failed to start, because its id was still registered in ZooKeeper. Cause: "{ID_TAKEN}"',
            texts(replay, "story"),
        )

    def test_a_locked_log_directory_shows_that_the_broker_ran_unless_it_was_shutting_down(self):
        self.assertRegex(said(self.of(start(0) + created(10) + failed(400, LOCKED)), "first_failure"), "^No broker failed")
        hung = self.of(start(0) + line(390, "[KafkaServer id=0] shutting down") + failed(400, LOCKED))
        self.assertIn(
            f'Broker 0 failed to start, because another process had locked its log directory. Cause: "{LOCKED}"',
            texts(hung, "story"),
        )

    def test_failed_starts_after_a_shutdown_are_part_of_the_outage(self):
        replay = self.of(
            start(0) + created(10) + stop(100) + failed(200, ID_TAKEN) + failed(300, ID_TAKEN) + start(400) + leads(403)
        )
        self.assertEqual(periods(replay, "offline"), [(101, 403)])
        self.assertEqual(said(replay, "story").count("failed to start, because its id was still registered in ZooKeeper"), 2)

    def test_a_failed_start_in_a_shared_log_is_no_shutdown(self):
        replay = self.of(started(0, 0) + started(5, 1) + failed(300, ID_TAKEN, 0) + failed(310, ID_TAKEN, 1) + started(900, 1))
        self.assertNotIn("shut down", said(replay, "story"))
        self.assertRegex(said(replay, "story"), "Broker 0 failed to start.*Broker 1 failed to start.*Broker 1 was up again")

    def test_a_failure_without_a_node_id_is_mentioned(self):
        typo = line(200, FIRST_LINE) + line(201, "Exiting Kafka due to fatal exception", "ERROR")
        replay = self.of(started(0, 0) + started(5, 1) + typo)
        self.assertIn("A process ended with a fatal error at 2024-03-04 09:03:21.000", said(replay, "first_failure"))

    def test_an_error_during_a_shutdown_is_no_failed_start(self):
        error = line(101, "[KafkaServer id=0] Fatal error during KafkaServer shutdown.", "ERROR")
        self.assertNotIn("failed to start", said(self.of(line(0, "[GroupCoordinator 0]: Stabilized") + error + stop(200)), "story"))

    def test_a_kraft_broker_logs_started_although_it_fails(self):
        replay = self.of(kraft_failed(0) + kraft_started(100))
        self.assertEqual(
            course(replay)[:2],
            [
                f'Broker 1 failed to start, because no controller acknowledged that it had caught up. Cause: "{NO_CONTROLLER}"',
                "Broker 1 was up again.",
            ],
        )

    def test_failed_starts_are_told_beside_a_metadata_log(self):
        idle = [(10 + tick / 2, "NO_OP", {}) for tick in range(200)]
        replay = self.of(dump(*cluster([1]), fencing(9, 1), *idle), kraft_failed(20) + kraft_failed(50))
        self.assertEqual(said(replay, "story").count("Broker 1 failed to start"), 2)

    def test_a_fatal_fault_is_a_failed_start_or_a_halt(self):
        bind = "org.apache.kafka.common.KafkaException: Socket server failed to bind to 0.0.0.0:9093: in use."
        replay = self.of(kraft_launch(0) + fatal_fault(2) + f"Caused by: {bind}\n" + kraft_started(30) + fatal_fault(100))
        self.assertEqual(
            course(replay)[:3],
            [
                f'Broker 1 failed to start, because it could not bind the port of a listener. Cause: "{bind}"',
                "Broker 1 was up again.",
                'Broker 1 halted because of a fatal fault. Cause: "caught exception"',
            ],
        )

    def test_a_fatal_fault_in_a_shared_log_is_from_the_node_that_was_starting(self):
        other = line(5, "[BrokerLifecycleManager id=2] The broker has been unfenced.")
        replay = self.of(kraft_started(0) + other + kraft_launch(200) + fatal_fault(202) + line(230, "[RaftManager id=1] Idle"))
        self.assertIn("Not counted as a failure of broker 1: 1 failed start", said(replay, "inputs"))

    def test_the_cause_is_saved_without_the_invalid_value(self):
        exception = "org.apache.kafka.common.config.ConfigException: Invalid value opensesame for configuration ssl.key.password"
        log = self.write("a.log", failed(0, exception))
        saved = log.with_name("a.hwreplay")
        self.assertEqual(run("replay", log, "--save", saved)[0], 0)
        self.assertNotIn("opensesame", saved.read_text())
        cause = exception.replace("opensesame", "[hidden]")
        self.assertEqual(
            texts(self.replay(saved), "first_failure")[0], f'Broker 0 failed to start (its configuration was invalid: "{cause}").'
        )


class Returns(LogCase):
    def test_a_list_of_live_brokers_shows_a_return(self):
        def elected(second):
            return line(second, "[Controller id=2] 2 successfully elected as the controller.") + line(
                second, "[Controller id=2] Currently active brokers in the cluster: Set(2)"
            )

        def leaves(second):
            return line(second, "[Controller id=2] Shutting down broker 2") + line(second + 15, "[Controller id=2] Resigned")

        replay = self.of(elected(0) + leaves(100) + elected(120) + leaves(400))
        self.assertEqual(
            course(replay)[:3],
            ["Broker 2 was shut down.", "Broker 2 was up again.", "Broker 2 began a controlled shutdown."],
        )

    def test_an_expired_zookeeper_session_shows_in_the_brokers_own_log(self):
        expiry = line(100, "[ZooKeeperClient Kafka server] Session expired.")
        back = line(101, "Registered broker 0 at path /brokers/ids/0 with addresses: PLAINTEXT://host:9092")
        replay = self.of(start(0) + created(10) + expiry + back)
        self.assertEqual(texts(replay, "first_failure")[0], "Broker 0 fenced (its session timed out).")
        self.assertIn("Broker 0 was up again.", texts(replay, "story"))

    def test_an_expired_session_in_a_shared_log_is_from_the_broker_that_registers(self):
        expiry = line(100, "[ZooKeeperClient Kafka server] Session expired.")
        back = line(101, "Registered broker 1 at path /brokers/ids/1 with addresses: PLAINTEXT://host:9093")
        replay = self.of(started(0, 0) + started(5, 1) + expiry + back)
        self.assertEqual(texts(replay, "first_failure")[0], "Broker 1 fenced (its session timed out).")

    def test_a_crash_is_not_dated_by_a_controller_that_starts_days_later(self):
        listed = line(200004, "[Controller id=0] Currently active brokers in the cluster: Set(0)")
        recovery = line(200101.5, "Attempting recovery for all logs in /d since no clean shutdown file was found")
        second = launch(200100, 1) + recovery + line(200102, "[KafkaServer id=1] started")
        replay = self.of(start(0) + stop(50) + start(200000) + listed, started(5, 1) + second)
        self.assertIn("Broker 1 wrote its last line. It crashed at some time before its next start", said(replay, "story"))
        self.assertNotIn("Broker 1 crashed", said(replay, "story"))

    def test_a_missing_start_leaves_truncations_unknown(self):
        replay = self.of(
            start(0) + created(10) + stop(100) + line(500, "[GroupCoordinator 0]: Stabilized") + stop(600) + start(650)
        )
        self.assertRegex(
            said(replay, "story"), "Whether records were lost is unknown: the server.log of broker 0 has no INFO lines"
        )

    def test_a_leader_that_restarts_in_its_epoch_changes_no_earlier_isr(self):
        def leader(second, isr):
            text = "[Broker id=0] Leader parcels-0 starts at leader epoch 2 from offset 0 with high watermark 0"
            return line(second, f"{text} ISR [{isr}]. Previous leader epoch was -1.")

        update = line(18, "[Partition parcels-0 broker=0] ISR updated to 0,1 and version updated to [3]")
        replay = self.of(start(0) + leader(10, "0") + update + stop(100) + start(200) + leader(203, "0,1"))
        changes = [event["text"] for event in replay["events"] if event["kind"].startswith("isr_")]
        self.assertEqual(changes, ["parcels-0: ISR 0 → 0,1"])


class Evidence(LogCase):
    def test_a_full_disk_is_a_failure_without_the_lines_that_follow_it(self):
        error = line(100, "Error while writing to checkpoint file /d/x", "ERROR", "kafka.server.LogDirFailureChannel")
        self.assertEqual(
            texts(self.of(start(0) + created(10) + error), "first_failure")[0],
            'A log directory of broker 0 failed ("Error while writing to checkpoint file /d/x").',
        )

    def test_an_isr_change_that_names_a_stopped_leader_ends_no_outage(self):
        def state(second, leader, epoch):
            values = f"Leader:{leader},ISR:0,LeaderEpoch:{epoch},ZkVersion:{epoch}"
            return line(second, f"[Controller id=1 epoch=1] Partition parcels-0 state changed to ({values})")

        before = start(0) + leads(10, isr="0,1") + follows(10, 0, 1, 0) + stop(100)
        replay = self.of(before + state(220, 0, 1) + state(5000, -1, 2) + start(5100) + leads(5103, 3))
        self.assertEqual(periods(replay, "offline"), [(101, 5103)])

    def test_a_leader_that_repeats_recovering_was_not_elected_uncleanly_again(self):
        def recovers(second, epoch):
            return line(second, "[Broker id=0] The topic partition parcels-0 was marked as RECOVERING.") + leads(second, epoch)

        crash = start(0) + created(10) + start(100, clean=False) + follows(101, 1, 0, -1) + recovers(103, 2)
        replay = self.of(crash + follows(200, 3, 0, -1) + recovers(201, 4))
        self.assertEqual(said(replay, "unclean_elections").count("became the leader"), 1)

    def test_an_outage_is_not_dated_by_a_session_expiry_hours_before_it(self):
        def expiry(second):
            back = "Registered broker 0 at path /brokers/ids/0 with addresses: PLAINTEXT://host:9092"
            return line(second, "[ZooKeeperClient Kafka server] Session expired.") + line(second + 1, back)

        replay = self.of(start(0) + created(10) + expiry(100) + expiry(9000) + follows(9000.5, 1, 0, -1) + leads(9002, 2))
        self.assertLess(max(end - begin for begin, end in periods(replay, "offline")), 3)

    def test_a_checkpointed_high_watermark_shows_a_loss_and_makes_its_incident_the_most_serious(self):
        loaded = line(9001, "[Partition parcels-0 broker=0] Log loaded for partition parcels-0 with initial high watermark 3")
        cut = line(9003, "[Log partition=parcels-0, dir=/d] Truncating to offset 0")
        crash = start(0) + created(10) + start(100, clean=False) + leads(103)
        self.assertIn(
            "Committed records were lost in parcels-0", said(self.of(crash + stop(8990) + start(9000) + loaded + cut), "story")
        )
        self.assertIn("may have been lost in parcels-0", said(self.of(crash + stop(8990) + start(9000) + cut), "story"))

    def test_a_metadata_log_that_began_days_earlier_is_from_another_cluster(self):
        older = dump(*[(second - 400000, kind, data) for second, kind, data in cluster([0])])
        older = re.sub(r"partitionLeaderEpoch: \d+", "partitionLeaderEpoch: 0", older)
        self.assertIn("it has a different batch at offset 0", said(self.of(dump(*cluster([0])), older, status=2), "damage"))

    def test_the_time_of_a_metadata_log_chooses_its_cluster(self):
        older = start(-400000, cluster="a" * 22) + created(-399990) + stop(-399000) + start(-398000, cluster="a" * 22)
        replay = self.of(dump(*cluster([0])), older + start(0, cluster="b" * 22), status=2)
        self.assertIn(f"Cluster {'b' * 22} is shown", said(replay, "damage"))

    def test_brokers_that_overwrite_one_file_are_no_daylight_saving_time(self):
        night = -8 * 3600
        replay = self.of(started(night, 0) + started(night - 3000, 1))
        self.assertNotIn("daylight", said(replay, "inputs"))


class Wording(LogCase):
    def test_only_a_metadata_log_has_a_time_zone(self):
        self.assertNotIn("UTC", said(self.of(start(0) + created(10)), "inputs"))
        self.assertIn("UTC", said(self.of(dump(*cluster([1]))), "inputs"))

    def test_a_lower_bound_is_not_rounded_up(self):
        replay = self.of(start(0) + created(10) + start(600, clean=False) + leads(602.99))
        self.assertIn("offline for at least 2.9 s", said(replay, "availability"))

    def test_a_few_minutes_keep_their_fraction(self):
        replay = self.of(start(0) + created(10) + stop(100) + start(307) + leads(310))
        self.assertIn("offline for 3.5 min", said(replay, "availability"))

    def test_brokers_that_left_different_isrs_did_not_leave_all(self):
        def shrinks(partition, isr):
            return leads(0, isr="0,1,2", partition=partition) + line(
                50, f"[Partition {partition} broker=0] ISR updated to {isr} and version updated to 1"
            )

        replay = self.of(shrinks("parcels-0", "0,1"), shrinks("parcels-1", "0,2"))
        self.assertIn("Brokers 1,2 left the ISR of one or more of parcels-0 and parcels-1.", said(replay, "story"))


if __name__ == "__main__":
    unittest.main()
