"""`import` reads Helm values, Compose files, rpk, kafka-configs and lists of racks as their own tools mean them."""

import json
import os
import subprocess
import tempfile
import textwrap
import unittest
from pathlib import Path

PROGRAM = str(Path(os.environ["HIGHWATER_PROGRAM"]).resolve())


def describe(*assignments, topic="t"):
    lists = [",".join(map(str, replicas)) for replicas in assignments]
    header = f"Topic: {topic}\tPartitionCount: {len(lists)}\tReplicationFactor: {len(assignments[0])}\tConfigs: \n"
    return header + "".join(
        f"\tTopic: {topic}\tPartition: {i}\tLeader: {assignments[i][0]}\tReplicas: {ids}\tIsr: {ids}\n"
        for i, ids in enumerate(lists)
    )


def run(texts, options):
    with tempfile.TemporaryDirectory() as folder:
        for i, text in enumerate(texts):
            Path(folder, str(i)).write_text(text, encoding="utf-8")
        words = [PROGRAM, "import", *map(str, range(len(texts))), *options.split()]
        return subprocess.run(words, cwd=folder, capture_output=True, encoding="utf-8", timeout=100, check=False)


class Case(unittest.TestCase):
    def report(self, status, *texts, options=""):
        done = run(texts, options + " --json")
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        report = json.loads(done.stdout)
        self.assertEqual(report["complete"], status != 2)
        for kind in ("errors", "warnings", "assumptions", "ignored"):
            report[kind] = "\n".join(remark["text"] for remark in report[kind])
        report["racks"] = {broker["id"]: broker["rack"] for broker in report["brokers"]}
        return report

    def loss(self, status, what, *texts):
        return self.report(status, *texts, options=f"--lose {what}")["losses"][0]


class HelmValues(Case):
    TOPIC = describe((0, 1, 2))
    ROLES = "controller:\n  replicaCount: 3\nbroker:\n  replicaCount: 0\n"
    MIN_ISR = "extraConfig: |\n  min.insync.replicas=3\n"

    def test_combined_nodes_lose_the_quorum(self):
        subchart = "web:\n  replicas: 2\nkafka:\n" + textwrap.indent(self.ROLES, "  ")
        for values in (self.ROLES, "nameOverride:\nclusterDomain: local\n" + self.ROLES + "args:\n", subchart):
            with self.subTest(values):
                self.assertTrue(self.loss(1, "broker=0,1", self.TOPIC, values)["quorum_lost"])

    def test_settings_are_read_from_every_key_of_the_chart(self):
        for values in (
            self.MIN_ISR + self.ROLES,
            'extraConfig: "min.insync.replicas=3"\n' + self.ROLES,
            self.ROLES + "extraConfigYaml:\n  min.insync.replicas: 3\n",
            self.ROLES + "overrideConfiguration: {min.insync.replicas: 3}\n",
            "extraConfig: min.insync.replicas=1\ncontroller:\n" + textwrap.indent(self.MIN_ISR, "  "),
        ):
            with self.subTest(values):
                self.assertEqual(self.loss(1, "broker=0", self.TOPIC, values)["under_min_isr"], ["t-0"])

    def test_a_provisioned_topic_keeps_its_settings_to_itself(self):
        topic = "    - name: drafts\n      replicationFactor: 3\n      config:\n        min.insync.replicas: 2\n"
        values = self.ROLES + self.MIN_ISR + "provisioning:\n  enabled: true\n  topics:\n" + topic
        loss = self.loss(1, "broker=0", self.TOPIC, values)
        self.assertEqual((loss["under_min_isr"], loss["at_min_isr"]), (["t-0"], ["drafts-0"]))

    def test_dedicated_controllers_and_brokers_have_the_ids_of_the_chart(self):
        values = "controller:\n  controllerOnly: true\nbroker:\n  replicaCount: 2\n"
        report = self.report(0, describe((100, 101)), values)
        self.assertEqual((list(report["racks"]), [voter["id"] for voter in report["voters"]]), ([100, 101], [0, 1, 2]))
        self.assertIn("missing from this list", self.report(2, describe((100, 102)), values)["errors"])

    def test_values_that_hide_settings_are_refused(self):
        for more, named in (
            ("existingConfigmap: mine\n", "existingConfigmap"),
            ("config: |\n  num.partitions=3\n", "config"),
            ("secretConfig: min.insync.replicas=1\n", "secretConfig"),
            ("extraEnvVars:\n- name: KAFKA_CFG_MIN_INSYNC_REPLICAS\n  value: '2'\n", "extraEnvVars"),
            ('extraConfig: |\n  {{ include "mine" . }}\n', "extraConfig"),
            (self.MIN_ISR + "overrideConfiguration:\n  num.partitions: 2\n", "overrideConfiguration"),
        ):
            with self.subTest(more):
                self.assertIn(named, self.report(2, self.TOPIC, self.ROLES + more)["errors"])

    def test_other_yaml_is_refused_and_not_shown(self):
        for text in (
            "controller:\n  replicaCount: 2\n  key: MARKER\n",
            "replicaCount: 3\nzookeeper:\n  enabled: true\n" + self.MIN_ISR,
            "cp-kafka:\n  brokers: 3\n  configurationOverrides:\n    min.insync.replicas: 2\n",
            "apiVersion: platform.confluent.io/v1beta1\nkind: Kafka\nspec:\n  replicas: 3\n",
            "apiVersion: v1\nkind: ConfigMap\ndata:\n  server.properties: |\n    min.insync.replicas=2\n",
        ):
            for texts in ((self.TOPIC, text), (self.TOPIC + text,)):
                with self.subTest(texts):
                    report = self.report(2, *texts)
                    self.assertIn("YAML document was not read", report["errors"])
                    self.assertNotIn("MARKER", str(report))

    def test_a_service_and_a_log_line_are_ignored(self):
        for text in ("apiVersion: v1\nkind: Service\nspec:\n  type: ClusterIP\n", '{"kind":"metric","value":1}\n'):
            with self.subTest(text):
                self.report(0, text + "---\n" + self.TOPIC)

    def test_properties_with_colons_are_not_yaml(self):
        properties = "node.id: 0\nlisteners: PLAINTEXT://:9092\nmin.insync.replicas: 3\n"
        self.assertEqual(self.loss(1, "broker=0", self.TOPIC, properties)["under_min_isr"], ["t-0"])


class Rpk(Case):
    ORDER = ((1, 2, 3), (2, 3, 4), (3, 4, 1), (4, 2, 1))
    LISTING = "$ rpk topic describe t -p\nPARTITION  LEADER  EPOCH  REPLICAS  LOG-START-OFFSET  HIGH-WATERMARK\n" + "".join(
        f"{i}  {ids[0]}  0  [{' '.join(map(str, sorted(ids)))}]  0  10\n" for i, ids in enumerate(ORDER)
    )

    def plan(self, *texts):
        done = run(texts, "--goal rf=4 --as reassignment")
        self.assertEqual(done.returncode, 0, done.stderr)
        return [tuple(partition["replicas"]) for partition in json.loads(done.stdout)["partitions"]], done.stderr

    def test_a_plan_keeps_the_leaders_and_says_that_the_order_is_unknown(self):
        plan, errors = self.plan(self.LISTING)
        self.assertEqual([replicas[0] for replicas in plan], [1, 2, 3, 4])
        self.assertIn("order is unknown", errors)
        self.assertIn("preferred leader ? -> 3", run([self.LISTING], "--goal rf=4").stdout)

    def test_another_input_supplies_the_order(self):
        for texts in ((self.LISTING, describe(*self.ORDER)), (describe(*self.ORDER), self.LISTING)):
            plan, errors = self.plan(*texts)
            self.assertEqual(([replicas[:3] for replicas in plan], errors), (list(self.ORDER), ""))

    def test_it_hides_no_conflict_between_other_inputs(self):
        other = describe((1, 3, 2), *self.ORDER[1:])
        self.assertIn("conflict", self.report(2, describe(*self.ORDER), self.LISTING, other)["errors"])


class BrokerSettings(Case):
    TOPIC = describe((1, 2, 3))
    DEFAULT = "DYNAMIC_DEFAULT_BROKER_CONFIG"

    @staticmethod
    def compose(image, *variables):
        lines = "".join(f"      - {variable}\n" for variable in variables)
        return "services:\n" + "".join(
            f"  k{i}:\n    image: {image}\n    environment:\n      - KAFKA_NODE_ID={i}\n{lines}" for i in (1, 2, 3)
        )

    @staticmethod
    def configs(heading, key, **sources):
        synonyms = ", ".join(f"{source}:{key}={value}" for source, value in sources.items())
        return f"{heading} are:\n  {key}={next(iter(sources.values()))} sensitive=false synonyms={{{synonyms}}}\n"

    def test_each_image_reads_its_own_prefix(self):
        for image, prefix, is_read in (
            ("bitnami/kafka:3.9", "KAFKA_CFG_", True),
            ("docker.io/bitnamilegacy/kafka:3.9", "KAFKA_", False),
            ("apache/kafka:4.1.0", "KAFKA_", True),
            ("confluentinc/cp-kafka:7.6.0", "KAFKA_CFG_", False),
            ("own/broker", "KAFKA_", True),
            ("own/broker", "KAFKA_CFG_", True),
        ):
            with self.subTest(image=image, prefix=prefix):
                variable = prefix + "MIN_INSYNC_REPLICAS"
                topics = self.TOPIC + describe((2,), topic="__consumer_offsets")
                report = self.report(int(is_read), topics, self.compose(image, variable + "=3"), options="--lose broker=1")
                self.assertEqual(report["losses"][0]["under_min_isr"], ["t-0"] if is_read else [])
                self.assertEqual(f"ignores {variable}" in report["warnings"], not is_read)

    def test_both_prefixes_on_an_unknown_image_are_refused(self):
        compose = self.compose("own/broker", "KAFKA_CFG_BROKER_RACK=a", "KAFKA_MIN_INSYNC_REPLICAS=2")
        self.assertIn("KAFKA_MIN_INSYNC_REPLICAS", self.report(2, self.TOPIC, compose)["errors"])

    def test_a_dynamic_broker_setting_outranks_the_cluster_default(self):
        # The synonyms are in the order in which Kafka 4.1.2 prints them.
        key = "min.insync.replicas"
        for own, default, brokers, rejects in ((3, 1, "123", True), (1, 3, "123", False), (1, 3, "12", True)):
            with self.subTest(own=own, default=default, brokers=brokers):
                sources = {"DYNAMIC_BROKER_CONFIG": own, self.DEFAULT: default, "STATIC_BROKER_CONFIG": 2}
                text = "".join(self.configs(f"Dynamic configs for broker {i}", key, **sources) for i in brokers)
                text += self.configs("Default configs for brokers in the cluster", key, **{self.DEFAULT: default})
                self.assertEqual(bool(self.loss(int(rejects), "broker=1", self.TOPIC, text)["under_min_isr"]), rejects)

    def test_the_cluster_default_outranks_the_files_of_all_brokers(self):
        one = self.configs("All configs for broker 1", "min.insync.replicas", **{self.DEFAULT: 2, "STATIC_BROKER_CONFIG": 3})
        files = self.compose("apache/kafka", "KAFKA_MIN_INSYNC_REPLICAS=3")
        self.assertEqual(self.loss(0, "broker=1", self.TOPIC, one, files)["at_min_isr"], ["t-0"])

    def test_a_shared_file_applies_to_brokers_without_their_own_value(self):
        loss = self.loss(1, "broker=1", self.TOPIC, "min.insync.replicas=3\n", "node.id=1\nmin.insync.replicas=1\n")
        self.assertEqual(loss["under_min_isr"], ["t-0"])

    def test_a_licence_is_hidden(self):
        for text in (
            "services:\n\tk:\n\t\tenvironment:\n\t\t\t- KAFKA_CONFLUENT_LICENSE=MARKER\n",
            "confluent.license=MARKER\n",
            "- name: CONFLUENT_LICENSE\n  value: MARKER\n",
        ):
            with self.subTest(text):
                done = run([self.TOPIC, text], "")
                self.assertNotIn("MARKER", done.stdout + done.stderr)


class Racks(Case):
    TOPIC = describe((1, 2), (3, 1))
    BLOCK = "b{0}.example.test:9092 (id: {0} rack: {1}) -> (\n\tProduce(0): 0 to 9 [usable: 9],\n\tVote(52): UNSUPPORTED\n)\n"
    LISTING = BLOCK.format(1, "a") + BLOCK.format(2, "a") + BLOCK.format(3, "b")

    def test_every_form_of_a_table_gives_the_same_racks(self):
        for table in (
            'broker,rack,notes\n1,a,"new, fast"\n2,a,"two\nlines, ""quoted"""\n3,b,\n',
            "# racks\n1 a\n// moved\n2 a  # was b, once\n3 b\n",
            "broker,rack\n1,a # old\n# 2,b\n2,a\n3,b\n",
            "# rack,broker\na,1\na,2\nb,3\n",
            "Broker ID,Availability Zone\n1,a\n2,a\n3,b\n",
            "Broker ID\tNotes\tRack\n1\tnew and fast\ta\n2\t\ta\n3\t\tb\n",
            "id,broker,rack\n1,kafka-1,a\n2,kafka-2,a\n3,kafka-3,b\n",
            "broker,rack\n1.0,a\n2.0,a\n3.0,b\n",
            "#,broker,rack\n1,3,b\n2,1,a\n3,2,a\n",
            "broker,zone,rack\n1,x,a\n2,y,a\n3,z,b\n",
        ):
            with self.subTest(table):
                self.assertEqual(self.report(0, self.TOPIC, table)["racks"], {1: "a", 2: "a", 3: "b"})

    def test_two_id_columns_are_refused(self):
        self.assertIn("two of its columns", self.report(2, self.TOPIC, "id,broker,rack\n1,3,b\n2,1,a\n3,2,a\n")["errors"])

    def test_a_damaged_row_is_refused_after_a_comment_or_with_an_open_quote(self):
        for rest in ("# new\n4,c,d\n", '4,"c\n'):
            with self.subTest(rest):
                self.assertIn("does not fit", self.report(2, self.TOPIC, "id,rack\n1,a\n2,a\n3,b\n" + rest)["errors"])

    def test_a_placeholder_is_no_rack_and_a_number_sign_is_no_comment(self):
        self.assertEqual(self.report(0, self.TOPIC, "id,rack\n1,Rack #1\n2,N/A\n3,-\n")["racks"], {1: "Rack #1", 2: None, 3: None})

    def test_racks_that_look_alike_cause_a_warning(self):
        for text in ("1 zone-a\n2 Zone-A\n3 b\n", "node.id=1\nbroker.rack=zone-a\nnode.id=2\nbroker.rack=zone_a\n"):
            with self.subTest(text):
                self.assertIn("differ only in case", self.report(0, self.TOPIC, text)["warnings"])

    def test_api_versions_give_the_racks(self):
        first_lines = "".join(line for line in self.LISTING.splitlines(True) if "id:" in line)
        for text in (self.LISTING, self.LISTING.replace(") ->", " isFenced: false) ->"), first_lines):
            with self.subTest(text):
                report = self.report(1, self.TOPIC, text, options="--lose rack=a")
                self.assertEqual((report["losses"][0]["offline"], report["ignored"]), (["t-0"], ""))

    def test_api_versions_without_a_rack_or_a_response(self):
        text = self.BLOCK.format(1, "null") + "b2:9092 (id: 2 rack: a b) -> ERROR: timed out\n" + self.BLOCK.format(3, "c")
        report = self.report(0, self.TOPIC, text)
        self.assertEqual(report["racks"], {1: None, 2: "a b", 3: "c"})
        self.assertIn("could not reach broker 2", report["warnings"])

    def test_api_versions_that_are_cut_are_refused(self):
        lines = self.LISTING.splitlines(True)
        for count in range(1, len(lines)):
            for part in (lines[:count], lines[count:]):
                with self.subTest(part):
                    self.report(2, self.TOPIC, "".join(part))


class Reassurance(Case):
    def test_an_impossible_drain_is_not_called_unnecessary(self):
        done = run([describe((1, 2, 3))], "--goal drain=3 --plan-out plan.json")
        self.assertEqual(done.returncode, 1)
        self.assertIn("The goal is not reached: no replica can move", done.stdout)

    def test_a_lost_follower_affects_its_partition(self):
        done = run([describe((1, 2, 3, 4)), describe((5,), topic="u")], "--lose broker=4")
        self.assertIn("1 replica is unavailable, but no partition goes offline", done.stdout)

    def test_a_partition_with_offline_replicas_is_not_called_offline(self):
        text = describe((1, 2)).replace("Isr: 1,2", "Isr: 1\tOffline: 2")
        self.assertIn("t-0 has offline replicas on broker 2", run([text], "").stdout)


if __name__ == "__main__":
    unittest.main()
