"""`import` combines files as Helm and Compose do, and prints no count from settings that it could not read."""

import json
import subprocess
import tempfile
import unittest
from pathlib import Path

from import_sources_test import PROGRAM, Case, describe, run

ROLES = "controller:\n  replicaCount: 3\nbroker:\n  replicaCount: 0\n"
TOPIC = describe((0, 1, 2))
VOTERS = "0@a:9093,1@b:9093,2@c:9093"


def min_isr(count):
    return f"overrideConfiguration:\n  min.insync.replicas: {count}\n"


def compose(image, more, variables=""):
    prefix = "KAFKA_CFG_" if "bitnami" in image else "KAFKA_"
    return "services:\n  app:\n    image: shop\n    env_file: app.env\n" + "".join(
        f"  node-{node}:\n    image: {image}\n    {more}\n    environment: {{{prefix}NODE_ID: {node}, {variables}}}\n"
        for node in range(3)
    )


def effects_in(done, test):
    loss = json.loads(done.stdout)["losses"][0]
    test.assertEqual(done.returncode, 1 if loss["under_min_isr"] else 0, done.stderr)
    return [key for key in ("under_min_isr", "at_min_isr") if loss[key]]


class Helm(Case):
    def effects(self, *texts):
        return effects_in(run([TOPIC, *texts], "--lose broker=0 --json"), self)

    def test_the_last_of_two_equal_keys_wins(self):
        self.assertEqual(self.effects(ROLES + "overrideConfiguration: {}\n" + min_isr(3)), ["under_min_isr"])
        self.assertEqual(self.effects(ROLES + min_isr(3) + "overrideConfiguration: {}\n"), [])

    def test_later_files_override_earlier_ones(self):
        self.assertEqual(self.effects(ROLES, min_isr(3)), ["under_min_isr"])
        self.assertEqual(self.effects(ROLES + min_isr(3), min_isr(2)), ["at_min_isr"])
        self.assertEqual(self.effects(ROLES + min_isr(3), "overrideConfiguration:\n  num.partitions: 2\n"), ["under_min_isr"])
        self.assertEqual(self.effects(ROLES + min_isr(3), min_isr("null")), [])
        self.assertEqual(len(self.report(0, ROLES, "broker:\n  replicaCount: 2\n")["brokers"]), 5)

    def test_the_values_of_another_chart_override_nothing(self):
        self.assertIn("was not read", self.report(2, TOPIC, ROLES, "redis:\n  replicas: 2\n")["errors"])

    def test_values_may_be_json(self):
        values = {"controller": {"replicaCount": 3}, "broker": {"replicaCount": 0}}
        settings = {"overrideConfiguration": {"min.insync.replicas": 3}}
        for indent in (None, 2):
            self.assertEqual(self.effects(json.dumps(values | settings, indent=indent)), ["under_min_isr"])
            self.assertEqual(self.effects(ROLES, json.dumps(settings, indent=indent)), ["under_min_isr"])

    def test_the_chart_drops_text_where_it_expects_a_map(self):
        values = ROLES + "overrideConfiguration: |\n  min.insync.replicas=3\n"
        self.assertEqual(self.effects(values), [])
        self.assertIn("the chart ignores overrideConfiguration", self.report(0, TOPIC, values)["warnings"])


class Compose(unittest.TestCase):
    def run_import(self, files, *options):
        with tempfile.TemporaryDirectory() as folder:
            for name, text in {"topics.txt": TOPIC, **files}.items():
                Path(folder, name).parent.mkdir(exist_ok=True)
                Path(folder, name).write_text(text, encoding="utf-8")
            words = [PROGRAM, "import", "topics.txt", *files, *options]
            return subprocess.run(words, cwd=folder, capture_output=True, encoding="utf-8", timeout=100, check=False)

    def effects(self, files):
        return effects_in(self.run_import(files, "--lose", "broker=0", "--json"), self)

    def test_an_env_file_is_read_in_either_order(self):
        files = {
            "compose.yml": compose("apache/kafka", "env_file: [nodes.env]"),
            "nodes.env": "# Roles\nKAFKA_PROCESS_ROLES='broker,controller'\n"
            f"export KAFKA_CONTROLLER_QUORUM_VOTERS={VOTERS} # three\n",
        }
        for order in (files, dict(reversed(files.items()))):
            done = self.run_import(order, "--lose", "any=2")
            self.assertEqual((done.returncode, "Checked 3 pairs. 3 of them" in done.stdout), (1, True), done.stdout)

    def test_a_file_may_begin_with_an_anchor(self):
        service = "x-files: &files [a.env, b.env]\n" + compose("apache/kafka", "env_file: *files")
        files = {"compose.yml": service, "a.env": "KAFKA_MIN_INSYNC_REPLICAS=2\n", "b.env": "KAFKA_MIN_INSYNC_REPLICAS=3\n"}
        self.assertEqual(self.effects(files), ["under_min_isr"])

    def test_the_environment_overrides_an_env_file(self):
        service = compose("apache/kafka", "env_file: a.env", "KAFKA_MIN_INSYNC_REPLICAS: 2")
        self.assertEqual(self.effects({"compose.yml": service, "a.env": "KAFKA_MIN_INSYNC_REPLICAS=3\n"}), ["at_min_isr"])

    def test_each_image_combines_a_mounted_file_and_variables_in_its_own_way(self):
        for image, target, variable, effect in (
            ("bitnami/kafka", "/bitnami/kafka/config/server.properties", "KAFKA_CFG_MIN_INSYNC_REPLICAS: 2", "under_min_isr"),
            ("apache/kafka", "/mnt/shared/config/server.properties:ro", "KAFKA_MIN_INSYNC_REPLICAS: 2", "at_min_isr"),
            ("apache/kafka", "/mnt/shared/config/server.properties", "", "under_min_isr"),
        ):
            service = compose(image, f"volumes: ['./server.properties:{target}']", variable)
            self.assertEqual(
                self.effects({"compose.yml": service, "server.properties": "min.insync.replicas=3\n"}), [effect], image
            )

    def test_an_override_wins(self):
        for command in ("run.sh --override min.insync.replicas=3", "[run.sh, --override, min.insync.replicas=3]"):
            service = compose("bitnami/kafka", f"command: {command}", "KAFKA_CFG_MIN_INSYNC_REPLICAS: 2")
            self.assertEqual(self.effects({"compose.yml": service}), ["under_min_isr"])

    def test_no_count_is_printed_without_the_file(self):
        for more, name in (
            ("env_file: nodes.env", "nodes.env"),
            ("volumes: ['./conf:/mnt/shared/config']", "./conf/server.properties"),
            ("volumes: [{source: ./a.properties, target: /mnt/shared/config/server.properties}]", "./a.properties"),
        ):
            done = self.run_import({"compose.yml": compose("apache/kafka", more)}, "--lose", "any=2")
            self.assertEqual(done.returncode, 2)
            self.assertIn(f"takes settings from {name}, so they are unknown", done.stdout)
            self.assertNotRegex(done.stdout, "Checked|COUNT|app.env")

    def test_a_broker_that_only_extends_another_is_not_ignored(self):
        for base, error in (
            ("node-0", "was skipped: it needs a KAFKA_NODE_ID"),
            ("{file: base.yml, service: kafka}", "takes settings from another"),
        ):
            text = compose("apache/kafka", "") + f"  fourth:\n    extends: {base}\n"
            done = self.run_import({"compose.yml": text}, "--lose", "any=2")
            self.assertEqual(done.returncode, 2)
            self.assertIn(f"service fourth {error}", done.stdout)


if __name__ == "__main__":
    unittest.main()
