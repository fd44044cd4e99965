"""`import` reports existing damage, names its assumptions, and applies what the real cluster would apply."""

import json
import unittest

import compose_test
from compose_test import kraft, node, with_zookeeper, yaml_of

APACHE = "apache/kafka:4.4.0"
MIN_ISR = "KAFKA_MIN_INSYNC_REPLICAS"


def rows(*states, topic="t", more=""):
    """A state is the partition's number, its replicas and its ISR. The first member of the ISR leads."""
    return "".join(
        f"\tTopic: {topic}\tPartition: {number}\tLeader: {isr[0]}\tReplicas: {replicas}\tIsr: {isr}{more}\n"
        for number, replicas, isr in states
    )


def describe(*states, configs="", more=""):
    factor = len(states[0][1].split(","))
    return f"Topic:t\tPartitionCount:{len(states)}\tReplicationFactor:{factor}\tConfigs:{configs}\n" + rows(*states, more=more)


HEALTHY = ((0, "1,2,3", "1,2,3"), (1, "2,3,1", "2,3,1"), (2, "3,1,2", "3,1,2"))


class Case(compose_test.Case):
    def report(self, status, *texts, lose=None):
        files = {f"input-{number}.txt": text for number, text in enumerate(texts)}
        self.write(files)
        done = self.run_program("import", *files, "--json", *(["--lose", lose] if lose else []))
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        report = json.loads(done.stdout)
        for kind in ("problems", "errors", "warnings", "assumptions"):
            report[kind] = "\n".join(remark["text"] for remark in report[kind])
        return report | (report["losses"][0] if lose else {}) | {"nodes": report["brokers"]}

    def min_isr(self, report):
        words = report["lab"].splitlines()[0].split()
        return int(dict(word.split("=", 1) for word in words[1:]).get("min.insync.replicas", 1))


class Verdicts(Case):
    def test_a_loss_that_rejects_acks_all_writes_fails(self):
        text = describe(*HEALTHY, configs="min.insync.replicas=2")
        self.assertEqual(self.report(1, text, lose="broker=2,3")["under_min_isr"], ["t-0", "t-1", "t-2"])
        self.assertEqual(self.report(1, text, lose="any=2")["searches"][0]["failing"], 3)
        self.assertEqual(self.report(0, text, lose="any=1")["searches"][0]["failing"], 0)

    def test_a_loss_never_passes_by_the_luck_of_a_simulated_placement(self):
        def topic(replicas):
            spec = f"spec: {{partitions: 1, replicas: {replicas}, config: {{min.insync.replicas: 2}}}}"
            return f"apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: {{name: audit}}\n{spec}\n"

        def statuses(replicas, losses):
            self.write({"topic.yaml": topic(replicas), "racks.txt": "1 a\n2 a\n3 b\n4 b\n5 c\n6 c\n"})
            return [self.run_program("import", "topic.yaml", "racks.txt", "--lose", loss).returncode for loss in losses]

        brokers = [f"broker={number}" for number in range(1, 7)]
        self.assertEqual(sorted(statuses(1, brokers)), [1, 2, 2, 2, 2, 2])
        self.assertEqual(sorted(statuses(2, brokers)), [1, 1, 2, 2, 2, 2])
        self.assertEqual(statuses(3, [*brokers, "rack=a"]), [0] * 7)
        spared = brokers[statuses(1, brokers).index(2)]
        report = self.report(2, topic(1), "1 a\n2 a\n3 b\n4 b\n5 c\n6 c\n", lose=spared)
        self.assertEqual((report["offline"], report["under_min_isr"]), (None, None))

    def test_a_loss_that_can_harm_an_unlisted_internal_topic_is_no_pass(self):
        def compose(**variables):
            return yaml_of({"services": kraft(variables=variables)})

        topic, single = describe(*HEALTHY), compose(KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1)
        report = self.report(2, topic, single, lose="broker=1")
        self.assertEqual((report["offline"], report["under_min_isr"]), (None, None))
        self.assertIn("the replicas of __consumer_offsets", report["errors"])
        self.assertEqual(self.report(2, topic, single, lose="any=1")["searches"][0]["unknown"], 3)
        self.assertEqual(self.report(0, topic, compose(), lose="broker=1")["offline"], [])
        report = self.report(2, topic, compose(KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=2, **{MIN_ISR: 2}), lose="broker=1")
        self.assertEqual((report["offline"], report["under_min_isr"]), ([], None))
        transactions = compose(KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR=1)
        self.assertIn("__transaction_state", self.report(2, topic, transactions, lose="broker=1")["errors"])
        templates = [f"min.insync.replicas=1\noffsets.topic.replication.factor={factor}\n" for factor in (1, 3)]
        self.report(2, topic, *templates, lose="broker=1")
        self.report(2, topic, "node.id=2\noffsets.topic.replication.factor=1\n", lose="broker=1")
        listed = topic + describe((0, "2", "2")).replace("Topic:t", "Topic: t").replace("Topic: t", "Topic: __consumer_offsets")
        self.report(0, listed, single, lose="broker=1")
        self.report(0, listed, transactions, lose="broker=1")
        self.assertEqual(self.report(1, listed, single, lose="broker=2")["offline"], ["__consumer_offsets-0"])

    def test_a_broker_that_is_down_may_hold_an_unlisted_replica(self):
        settings = "node.id=1\noffsets.topic.replication.factor=2\n"
        self.report(0, describe((0, "1,2,3", "1,2,3")), settings, lose="broker=1")
        self.assertIsNone(self.report(2, describe((0, "1,2,3", "1,2")), settings, lose="broker=1")["offline"])

    def test_the_loss_of_a_rack_is_unknown_beside_a_broker_without_one(self):
        self.assertIsNone(self.report(2, describe(*HEALTHY), "node.id=1\nbroker.rack=a\n", lose="rack=a")["offline"])

    def test_the_highest_min_isr_does_not_hide_a_loss(self):
        topic = describe((0, "1,2,3", "1,2"))
        files = [f"node.id={number}\nmin.insync.replicas={value}\n" for number, value in ((1, 2), (2, 2), (3, 3))]
        self.assertIn("different values of min.insync.replicas", self.report(2, topic, *files, lose="broker=2")["errors"])
        self.report(1, topic, *files[:2], lose="broker=2")

    def test_a_loss_does_not_pass_beside_a_script_that_was_not_read(self):
        create = "kafka-topics.sh --create --topic t --replication-factor 3"
        for more, status in (
            ("kafka-topics.sh --list", 0),
            ("for t in $$(cat list); do kafka-topics.sh --create --topic $$t; done", 2),
            ("kafka-configs.sh --alter --topic t --add-config min.insync.replicas=3", 2),
        ):
            text = yaml_of({"services": kraft() | {"job": {"image": APACHE, "command": ["sh", "-c", f"{create}; {more}"]}}})
            self.report(status, text, lose="broker=1")
            self.report(0, text, describe(*HEALTHY), lose="broker=1")

    def test_the_name_of_a_script_shows_that_it_may_create_topics(self):
        create = {"image": APACHE, "command": "kafka-topics.sh --create --topic t --replication-factor 3"}
        for job, status in (
            ({"entrypoint": "/create-topics.sh"}, 2),
            ({"command": "python3 init_kafka.py"}, 2),
            ({"command": "sh -c 'sleep 5 && bash topics.sh'"}, 2),
            ({"entrypoint": "/run.sh", "volumes": ["./create-topics.sh:/run.sh"]}, 2),
            ({"entrypoint": "/setup.sh", "depends_on": ["k1"]}, 2),
            ({"image": "my/topic-creator"}, 2),
            ({"image": APACHE, "command": ["sh", "-c", "kafka-topics.sh --list; /create-topics.sh"]}, 2),
            ({"entrypoint": "/setup.sh"}, 0),
            ({"entrypoint": "/entrypoint.sh", "depends_on": ["k1"]}, 0),
            ({"command": "python3 read_topic.py --topic t", "depends_on": ["k1"]}, 0),
        ):
            with self.subTest(job):
                text = yaml_of({"services": kraft() | {"first": create, "job": {"image": "my/app"} | job}})
                self.assertEqual(self.report(status, text, lose="broker=1")["offline"], None if status else [])

    def test_a_listing_that_was_piped_through_a_filter_is_incomplete(self):
        command, listing = "$ kafka-topics.sh --bootstrap-server b:9092 --describe", describe(*HEALTHY)
        for pipe in ("| grep -v audit", "| head -4", "| sort | sed 5,9d", "\\\n  | awk '!/audit/'", "|\n findstr t"):
            with self.subTest(pipe):
                report = self.report(2, f"{command} {pipe}\n{listing}", lose="broker=3")
                self.assertIn("was piped through", report["errors"])
                self.assertEqual((report["complete"], report["offline"], report["topics"]), (False, None, None))
        for pipe in ("| tee all.txt", "|| true", f"| grep absent\n{command}"):
            self.report(0, f"{command} {pipe}\n{listing}", lose="broker=3")

    def test_an_incomplete_input_rules_out_no_effect(self):
        effects = ("offline", "possible_data_loss", "under_min_isr", "at_min_isr", "leaders_moved")
        whole = describe(*HEALTHY[:1], more="\tElr: \tLastKnownElr: ")
        self.assertEqual([self.report(0, whole, lose="broker=2")[key] for key in effects], [[]] * 5)
        for text in (whole.partition("\n")[2], whole.replace("PartitionCount:1", "PartitionCount:2")):
            report = self.report(2, text, lose="broker=2")
            self.assertEqual([report[key] for key in effects], [None] * 5)
            self.assertEqual(self.report(2, text, lose="any=1")["searches"][0]["unknown"], 3)

    def test_a_failure_with_every_placement_is_not_called_unknown(self):
        topic = "kind: KafkaTopic\nmetadata: {name: t}\nspec: {partitions: 8, replicas: 3, config: {min.insync.replicas: 3}}\n"
        for racks, loss, is_certain in (
            ("1 a\n2 b\n3 c\n", "broker=1", True),
            ("1 a\n2 b\n3 c\n4 c\n", "broker=1", True),
            ("1 a\n2 b\n3 c\n4 c\n", "rack=c", True),
            ("1 a\n2 b\n3 c\n4 c\n", "broker=4", False),
        ):
            self.write({"topic.yaml": topic, "racks.txt": racks})
            done = self.run_program("import", "topic.yaml", "racks.txt", "--lose", loss)
            self.assertEqual((done.returncode, "Unknown:" not in done.stdout), (1, is_certain), done.stdout)

    def test_a_lost_quorum_does_not_rest_on_an_assumed_state(self):
        texts = (describe((0, "1,2,3", "1,2")), "CurrentVoters: [1,2,3]\n")
        report = self.report(1, *texts, lose="broker=2")
        self.assertEqual((report["quorum_lost"], report["writes_time_out"]), (None, None))
        done = self.run_program("import", "input-0.txt", "input-1.txt", "--lose", "broker=2")
        self.assertIn("rests on a voter that is only assumed to be down", done.stdout)
        self.assertIs(self.report(1, *texts, lose="broker=1,2")["quorum_lost"], True)
        self.assertIs(self.report(1, *texts, "ID HOST PORT\n1 a 9092\n2 b 9092\n", lose="broker=2")["quorum_lost"], True)

    def test_a_broker_that_is_only_assumed_to_be_down_is_null(self):
        texts = (describe((0, "1,2,3", "1,2")), "CurrentVoters: [1,2,3]\n")
        report = self.report(0, *texts)
        self.assertEqual([[each["down"] for each in report[key]] for key in ("nodes", "voters")], [[False, False, None]] * 2)
        self.assertIn("(1 assumed down: 3)", self.run_program("import", "input-0.txt").stdout)
        self.assertIs(self.report(0, texts[0], "ID HOST PORT\n1 a 9092\n2 b 9092\n")["nodes"][2]["down"], True)

    def test_an_unknown_quorum_is_null(self):
        text = describe(*HEALTHY)
        report = self.report(0, text, lose="broker=1")
        self.assertEqual([report[key] for key in ("quorum_lost", "writes_time_out", "voters")], [None] * 3)
        report = self.report(0, text, "CurrentVoters: [1,2,3]\n", lose="broker=1")
        self.assertEqual((report["quorum_lost"], report["writes_time_out"]), (False, []))

    def test_a_controller_without_a_rack_or_a_state_is_unknown(self):
        texts = (describe(*HEALTHY), "1 a\n2 b\n3 c\n", "node.id=9\nprocess.roles=controller\n")
        report = self.report(0, *texts, lose="rack=a")
        self.assertIsNone(report["quorum_lost"])
        self.assertEqual(report["voters"], [{"id": 9, "rack": None, "combined": False, "down": None}])
        self.assertIn("state of controller 9: assuming", report["assumptions"])

    def test_unknown_brokers_and_topics_are_null(self):
        report = self.report(0, "node.id=1\n")
        self.assertEqual(report["nodes"], [{"id": 1, "rack": None, "host": None, "down": None}])
        self.assertEqual((report["topics"], report["partitions"]), (None, None))
        self.assertIs(self.report(0, describe(*HEALTHY))["nodes"][0]["down"], False)

    def test_an_effect_of_an_unknown_setting_is_null(self):
        for more, nothing in (("", None), ("\tElr: \tLastKnownElr: ", [])):
            report = self.report(1, describe((0, "1,2", "1"), (1, "2,1", "2,1"), more=more), lose="broker=1")
            self.assertEqual((report["under_min_isr"], report["possible_data_loss"]), (nothing, nothing))
            self.assertEqual("min.insync.replicas is not in the input" in report["assumptions"], nothing is None)


class Findings(Case):
    def test_under_replicated_partitions_and_a_broker_without_leaders_are_problems(self):
        report = self.report(0, describe((0, "2,3,1", "2,3,1"), (1, "1,2,3", "2,3"), (2, "1,3,2", "3,2")))
        self.assertEqual(
            report["problems"].splitlines(),
            [
                "2 partitions under-replicated: t-1, t-2",
                "broker 1 leads no partition, although it is the preferred leader of 2 partitions",
            ],
        )
        self.assertIn("replicas on broker 1 are out of sync", report["assumptions"])
        self.assertEqual(self.report(0, describe(*HEALTHY))["problems"], "")

    def test_a_replica_that_is_being_added_is_no_problem(self):
        text = describe((0, "2,1", "1"), more="\tAdding Replicas: 2\tRemoving Replicas: 1")
        self.assertEqual(self.report(0, text)["problems"], "")

    def test_a_broker_that_is_down_is_a_problem(self):
        text = describe((0, "1,2,3", "1,2"))
        self.assertIn("1 broker down: broker 3", self.report(0, text, "ID HOST PORT\n1 a 9092\n2 b 9092\n")["problems"])
        self.assertIn("assumed to be down: 3", self.report(0, text)["warnings"])

    def test_the_assumed_version_and_settings_are_named(self):
        assumptions = self.report(0, describe(*HEALTHY))["assumptions"]
        for part in ("assuming preset 4.4", "min.insync.replicas is not", "unclean.leader.election.enable is not"):
            self.assertIn(part, assumptions)

    def test_a_listing_from_zookeeper_gets_a_preset_with_zookeeper(self):
        report = self.report(0, "$ kafka-topics.sh --zookeeper z:2181 --describe\n" + describe(*HEALTHY), lose="broker=1")
        self.assertIn("assuming preset 2.8", report["assumptions"])
        self.assertNotIn("kafka-metadata-quorum", report["assumptions"])

    def test_a_filtered_listing_is_read_as_far_as_it_goes(self):
        listed = ((3, "1,2,3", "1"), (7, "2,3,1", "2,1"))
        report = self.report(2, rows(*listed), lose="broker=1")
        self.assertEqual(report["problems"], "2 partitions under-replicated: t-3, t-7")
        self.assertIn("The rest of the cluster is unknown", report["errors"])
        self.assertEqual((report["offline"], report["at_min_isr"]), (["t-3"], ["t-7"]))
        self.assertEqual((report["partitions"], report["nodes"][2]["down"]), (None, None))
        self.assertIn("1 topic, 2 partitions (a filtered listing)", self.run_program("import", "input-0.txt").stdout)
        report = self.report(2, rows((0, "2,1", "2,1"), *listed), lose="broker=2")
        self.assertEqual([move["partition"] for move in report["leaders_moved"]], ["t-0", "t-7"])

    def test_rows_without_a_header_are_a_filtered_listing(self):
        text = rows((0, "2,3,1", "2,3,1"))
        definition = "kind: KafkaTopic\nmetadata: {name: t}\nspec: {partitions: 3, replicas: 3}\n"
        for texts in ((text,), (text, definition)):
            report = self.report(2, *texts, lose="broker=1")
            self.assertIn("filtered listing", report["errors"])
            self.assertIsNone(report["partitions"])
        self.report(0, text, describe((0, "2,3,1", "2,3,1")), lose="broker=1")

    def test_nothing_is_written_without_the_rows_after_a_gap(self):
        self.write({"gap.txt": rows((0, "1,2", "1,2"), (2, "1,2", "1"))})
        done = self.run_program("import", "gap.txt", "--out", "lab.hw")
        self.assertEqual((done.returncode, (self.folder / "lab.hw").exists()), (2, False))
        self.assertIn("lab.hw was not written", done.stderr)
        for form in ("kcat", "reassignment"):
            done = self.run_program("import", "gap.txt", "--as", form)
            self.assertEqual((done.returncode, done.stdout), (2, ""))


class Controllers(Case):
    @staticmethod
    def services(on_brokers, on_controller, image=APACHE):
        voters = {"KAFKA_CONTROLLER_QUORUM_VOTERS": "9@c9:9093"}
        return kraft(image=image, roles="broker", variables=voters | on_brokers) | {
            "c9": node(9, image, "controller", voters | on_controller),
            "init": {"image": image, "command": "kafka-topics.sh --create --topic orders"},
        }

    def test_the_controller_decides_the_defaults_of_a_topic_and_the_session_timeout(self):
        variables = {"KAFKA_DEFAULT_REPLICATION_FACTOR": 3, "KAFKA_NUM_PARTITIONS": 3, "KAFKA_BROKER_SESSION_TIMEOUT_MS": 30000}
        report = self.imported(self.services(variables, {}))
        self.assertIn("orders partitions=1 replication=1", report["lab"])
        self.assertNotRegex(report["lab"], "session.timeout|num.partitions|default.replication")
        self.assertIn("broker.session.timeout.ms has no effect on brokers 1,2,3", report["warnings"])
        report = self.imported(self.services({}, variables))
        self.assertRegex(report["lab"], "(?s)broker.session.timeout.ms=30000.*orders partitions=3 replication=3")
        self.assertEqual(report["warnings"], "")

    def test_a_broker_decides_the_counts_of_an_automatically_created_topic(self):
        counts = {"KAFKA_DEFAULT_REPLICATION_FACTOR": 3, "KAFKA_NUM_PARTITIONS": 3}
        lines = ("echo x | kafka-console-producer --topic auto", "kafka-topics --create --topic asked", "kafka-topics --describe")
        for tag, on_brokers, on_controller, automatic, asked in (
            ("4.4.0", counts, {}, 3, 1),
            ("4.4.0", {}, counts, 3, 3),
            ("3.9.1", {}, counts, 1, 3),
        ):
            output = self.play(self.services(on_brokers, on_controller, "apache/kafka:" + tag), *lines)
            for name, count in (("auto", automatic), ("asked", asked)):
                self.assertRegex(output, f"Topic: {name}\t.*PartitionCount: {count}\tReplicationFactor: {count}", tag)

    def test_a_setting_that_differs_takes_a_value_that_a_node_has(self):
        services = kraft(variables={"KAFKA_NUM_PARTITIONS": 6}) | {"k1": node(1, variables={"KAFKA_NUM_PARTITIONS": 3})}
        self.assertIn("num.partitions=6", self.imported(services)["lab"])

    def test_the_controller_decides_min_isr_only_with_elr(self):
        for tag, has_elr in (("4.4.0", True), ("4.1.0", True), ("4.0.0", False), ("3.9.1", False)):
            for on_brokers, on_controller in (({MIN_ISR: 2}, {}), ({MIN_ISR: 2}, {MIN_ISR: 1}), ({}, {MIN_ISR: 2})):
                report = self.imported(self.services(on_brokers, on_controller, "apache/kafka:" + tag))
                self.assertEqual(self.min_isr(report), (on_controller if has_elr else on_brokers).get(MIN_ISR, 1), tag)

    def test_the_controller_decides_on_unclean_elections(self):
        unclean = {"KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE": "true"}
        self.assertNotIn("unclean", self.imported(self.services(unclean, {}))["lab"])
        self.assertIn("unclean.leader.election.enable=true", self.imported(self.services({}, unclean))["lab"])

    def test_a_file_without_an_id_does_not_outrank_the_controller(self):
        files = {"all.properties": "unclean.leader.election.enable=true\n", "1.properties": "node.id=1\nprocess.roles=broker\n"}
        self.assertNotIn("unclean", self.import_files(files | {"9.properties": "node.id=9\nprocess.roles=controller\n"})["lab"])

    def test_a_value_that_repeats_the_default_is_no_difference(self):
        variables = {"KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR": 3, MIN_ISR: 1}
        self.assertEqual(self.imported(kraft() | {"k1": node(1, variables=variables)})["warnings"], "")


class Images(Case):
    def test_only_the_file_that_the_node_reads_applies(self):
        start = "kafka-server-start.sh /etc/kafka/mine.properties"
        for image, target, keys, is_read in (
            (APACHE, "/mnt/shared/config/server.properties", {}, True),
            (APACHE, "/etc/kafka/server.properties", {}, False),
            (APACHE, "/opt/kafka/config/server.properties", {}, False),
            (APACHE, "/etc/kafka/mine.properties", {"command": start}, True),
            (APACHE, "/mnt/shared/config/server.properties", {"command": start}, False),
            ("confluentinc/cp-kafka:7.9.0", "/etc/kafka/server.properties", {}, False),
            ("bitnami/kafka:4.0.0", "/bitnami/kafka/config/server.properties", {}, True),
            ("bitnami/kafka:4.0.0", "/tmp/kafka-client.properties", {}, False),
        ):
            with self.subTest(image=image, target=target, keys=keys):
                services = kraft(image=image, volumes=[f"./own.properties:{target}"], **keys)
                report = self.imported(services, given={"own.properties": "min.insync.replicas=2\n"})
                self.assertEqual(self.min_isr(report), 2 if is_read else 1)
                self.assertEqual("does not read" in report["warnings"], not is_read and "client" not in target)
                self.imported(services, 2 if is_read else 0)

    def test_a_command_that_may_copy_a_mounted_file_makes_the_settings_unknown(self):
        services = kraft(volumes=["./a.properties:/tmp/server.properties"], command="sh prepare.sh")
        self.assertIn("its command may", self.imported(services, 2)["errors"])

    def test_a_volume_keeps_only_the_directory_that_the_image_writes(self):
        for image, target, is_kept in (
            (APACHE, "/tmp/kafka-logs", True),
            (APACHE, "/tmp/kraft-combined-logs", False),
            ("confluentinc/cp-kafka:7.9.0", "/var/lib/kafka/data", True),
            ("confluentinc/cp-kafka:7.9.0", "/var/lib/kafka", False),
        ):
            report = self.imported(kraft(image=image, volumes=["logs:" + target]))
            self.assertEqual(("data=container" in report["lab"], "loses the logs" in report["warnings"]), (not is_kept,) * 2)
        self.assertNotIn("data=", self.imported({"k": {"image": APACHE, "volumes": ["logs:/tmp/kraft-combined-logs"]}})["lab"])

    def test_single_nodes_need_no_id(self):
        for service in (
            {"image": APACHE, "environment": {"KAFKA_HEAP_OPTS": "-Xmx1g"}},
            {"image": "confluentinc/confluent-local:7.9.0"},
        ):
            report = self.imported({"kafka": service})
            self.assertEqual((report["ids"], report["warnings"]), ([1], ""))

    def test_kafka_4_does_not_start_with_zookeeper(self):
        report = self.imported(with_zookeeper("confluentinc/cp-kafka:8.0.0"), 2)
        self.assertIn("Kafka 4.0, which does not support ZooKeeper", report["errors"])
        self.assertEqual(report["ids"], [])

    def test_bitnamis_aliases_apply_without_a_warning(self):
        variables = {"KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS": "k1:9093", "KAFKA_LOGS_DIRS": "/data"}
        report = self.imported({"k1": node(1, "bitnami/kafka:4.3.0", variables=variables)})
        self.assertEqual(report["warnings"], "")
        self.assertIn("log.dirs=/data", report["lab"])


class Overrides(Case):
    MAIN = yaml_of({"services": kraft(variables={MIN_ISR: 2})})

    @staticmethod
    def each_service(text):
        return "services:\n" + "".join(f"  k{number}:\n    {text}\n" for number in (1, 2, 3))

    def test_the_default_override_file_is_merged(self):
        override = {"docker-compose.override.yaml": self.each_service(f"environment: {{{MIN_ISR}: 3}}")}
        self.write(override)
        main = {"docker-compose.yaml": self.MAIN}
        for files in (main, main | override, override | main):
            report = self.import_files(files)
            self.assertEqual((self.min_isr(report), report["ids"]), (3, [1, 2, 3]))
            self.assertIn("docker-compose.override.yaml is merged", report["assumptions"])
        self.assertEqual(self.min_isr(self.import_files({"other.yaml": self.MAIN})), 2)

    def test_an_override_file_that_cannot_be_read_is_an_error(self):
        self.write({"compose.override.yml": "services: [\n"})
        self.assertIn("could not be read", self.import_files({"compose.yml": self.MAIN}, 2)["errors"])

    def test_a_later_input_overrides_and_resets(self):
        for value, wanted in (("3", 3), ("!reset null", 1)):
            later = self.each_service(f"environment:\n      {MIN_ISR}: {value}")
            self.assertEqual(self.min_isr(self.import_files({"compose.yml": self.MAIN, "prod.yml": later})), wanted)

    def test_the_files_of_several_hosts_are_not_merged(self):
        files = {f"host{number}.yml": {"services": {"kafka": node(number)}} for number in (1, 2, 3)}
        self.assertEqual(self.import_files(files)["ids"], [1, 2, 3])

    def test_the_override_tag_replaces_what_a_service_extends(self):
        self.write({"base.yml": {"services": {"base": node(1, variables={MIN_ISR: 2})}}})
        for tag, wanted in (("", 2), ("!override", 1)):
            text = (
                f"services:\n  k:\n    extends: {{file: base.yml, service: base}}\n    environment: {tag}\n      KAFKA_NODE_ID: 1\n"
            )
            self.assertEqual(self.min_isr(self.import_files({"compose.yml": text})), wanted)

    def test_a_quoted_value_of_an_env_file_spans_lines(self):
        services = kraft(variables={MIN_ISR: "${LEAST:-1}"})
        for quote in "\"'":
            given = {".env": f"LEAST=2\nNOTE={quote}old values:\nLEAST=3\n{quote}\n"}
            self.assertEqual(self.min_isr(self.imported(services, given=given)), 2)
        self.assertIn("never closed", self.imported(services, 2, {".env": 'NOTE="old\nLEAST=3\n'})["errors"])

    def test_a_critical_default_is_unknown_beside_an_unread_env_file(self):
        self.write({".env": "LEAST=2\n"})
        self.assertIn(".env may set", self.imported(kraft(variables={MIN_ISR: "${LEAST:-1}"}), 2)["errors"])

    def test_an_env_file_that_nothing_uses_is_explained(self):
        self.assertIn("only from a file named .env", self.imported(kraft(), 2, {"prod.env": "LEAST=2\n"})["errors"])

    def test_a_tab_in_the_indentation_is_named(self):
        self.write({"compose.yml": "services:\n  zoo:\n\timage: zookeeper\n  k1:\n    image: apache/kafka\n"})
        output = self.run_program("import", "compose.yml").stdout
        self.assertIn("compose.yml:3: error: cannot parse the YAML: this line is indented with a tab", output)


class Strimzi(Case):
    def cluster(self, version="3.9.0", storage="{type: persistent-claim}", more=""):
        pool = "kind: KafkaNodePool\nmetadata: {{name: {0}}}\nspec:\n  replicas: 3\n  roles: [{0}]\n  storage: {1}\n---\n"
        text = pool.format("controller", storage) + pool.format("broker", storage)
        return self.import_files({"kafka.yaml": text + f"kind: Kafka\nspec:\n  kafka:\n    version: {version}\n{more}"})

    def test_the_version_selects_the_preset(self):
        for version, more, preset in (
            ("3.9.0", "", "3.9"),
            ("4.1.0", "", "4.1"),
            ("4.1.0", "    metadataVersion: 3.9-IV0\n", "3.9"),
            ("null", "", "4.4"),
        ):
            report = self.cluster(version, more=more)
            self.assertIn(f"preset={preset}", report["lab"])
            self.assertIn(f"preset {preset}", report["assumptions"])

    def test_a_cluster_with_zookeeper_gets_its_preset(self):
        text = "kind: Kafka\nspec:\n  kafka:\n    version: 3.6.0\n    replicas: 3\n  zookeeper:\n    replicas: 3\n"
        self.assertIn("preset=2.8", self.import_files({"kafka.yaml": text})["lab"])

    def test_a_rolling_restart_empties_ephemeral_storage(self):
        for storage, end in (("{type: persistent-claim}", 5), ("{type: ephemeral}", 0), ("{volumes: [{type: ephemeral}]}", 0)):
            report = self.cluster(storage=storage)
            self.assertEqual("ephemeral storage" in report["warnings"], end == 0)
            for cancel in ("", "rolling-restart cancel"):
                lines = ("topic create t assignment=0", "produce t-0 count=5", "rolling-restart", cancel, "advance 120s")
                self.assertIn(f"t:0:{end}\n", self.play(report["lab"], *lines, "kafka-get-offsets --topic t"), (storage, cancel))


class Helm(Case):
    def test_the_image_tag_and_persistence_apply(self):
        values = "image:\n  repository: bitnami/kafka\n  tag: 3.9.0-debian-12-r1\ncontroller:\n  persistence:\n    enabled: false\n"
        self.assertRegex(self.import_files({"values.yaml": values})["lab"], "preset=3.9.*highwater.ephemeral.brokers=.?0,1,2")


if __name__ == "__main__":
    unittest.main()
