"""A Compose file becomes the cluster that Docker would start, and the console's lines act on its services as Docker would."""

import json
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

PROGRAM = str(Path(os.environ["HIGHWATER_PROGRAM"]).resolve())
NAMES = Path(__file__).resolve().parents[1] / "data/compose/names.txt"
CREATE = "kafka-topics --create --topic t --replica-assignment 1:2:3"


def yaml_of(document):
    lines = []
    for key, value in document.items():
        if key == "services":
            lines += ["services:", *(f"  {name}: {json.dumps(service)}" for name, service in value.items())]
        else:
            lines += [f"{key}:", *(f"  - {json.dumps(item)}" for item in value)]
    return "\n".join(lines) + "\n"


def node(number, image="apache/kafka:3.9.1", roles="broker,controller", variables=None, **keys):
    environment = {
        "KAFKA_NODE_ID": number,
        "KAFKA_PROCESS_ROLES": roles,
        "KAFKA_CONTROLLER_QUORUM_VOTERS": "1@k1:9093,2@k2:9093,3@k3:9093",
    }
    return {"image": image, "environment": environment | (variables or {}), **keys}


def kraft(**more):
    return {f"k{number}": node(number, **more) for number in (1, 2, 3)}


def with_zookeeper(image="confluentinc/cp-kafka:7.6.1", members=1, variables=None, **keys):
    services = {f"zoo{number}": {"image": "confluentinc/cp-zookeeper"} for number in range(1, members + 1)}
    for number in (1, 2, 3):
        environment = {"KAFKA_BROKER_ID": number, "KAFKA_ZOOKEEPER_CONNECT": "zoo1:2181"} | (variables or {})
        services[f"k{number}"] = {"image": image, "environment": environment, **keys}
    return services


class Case(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name, "project")

    def run_program(self, *words, **more):
        environment = os.environ | {"RF": "2", "TAG": "3.7.0"}
        return subprocess.run(
            [PROGRAM, *words],
            cwd=self.folder,
            env=environment,
            capture_output=True,
            encoding="utf-8",
            timeout=100,
            check=False,
            **more,
        )

    def write(self, files):
        for name, content in files.items():
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / name).write_text(content if isinstance(content, str) else yaml_of(content), encoding="utf-8")

    def import_files(self, files, status=0):
        """Returns the report, with the remarks of each kind as one text, and the scenario as `lab`."""
        self.write(files)
        lab = self.folder / "lab.hw"
        lab.unlink(missing_ok=True)
        done = self.run_program("import", *files, "--json", "--out", "lab.hw")
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        report = json.loads(done.stdout)
        for kind in ("errors", "warnings", "assumptions", "ignored"):
            report[kind] = "\n".join(remark["text"] for remark in report[kind])
        report["ids"] = [broker["id"] for broker in report["brokers"]]
        report["lab"] = lab.read_text(encoding="utf-8") if lab.exists() else ""
        return report

    def imported(self, services, status=0, given=None):
        return self.import_files({"compose.yml": {"services": services}} | (given or {}), status)

    def play(self, start, *lines):
        """`start` is the services of a Compose file, or the beginning of a scenario."""
        self.write({"play.hw": (start if isinstance(start, str) else self.imported(start)["lab"]) + "\n" + "\n".join(lines) + "\n"})
        done = self.run_program("play", "play.hw")
        return done.stdout + done.stderr

    def actions(self, start, *lines):
        return re.findall(r"Simulated as: (.*?)(?: \(.*)?$", self.play(start, *lines), re.MULTILINE)


class Table(Case):
    def test_every_name_of_the_specification_and_the_images_has_its_outcome(self):
        sections = {}
        for line in NAMES.read_text(encoding="utf-8").splitlines():
            if line.startswith("["):
                outcomes = sections.setdefault(line.strip("[]"), {})
            elif line and not line.startswith("#"):
                outcomes.update(dict.fromkeys(line.split()[1:], line.split()[0]))
        self.assertEqual(len(sections), 5)
        for section, outcomes in sections.items():
            service = {"image": section, "environment": dict.fromkeys(outcomes, "echo 1")}
            if section == "keys":
                service = {name: "1" for name in outcomes if "." not in name}
                service["deploy"] = {name.removeprefix("deploy."): "1" for name in outcomes if "." in name}
                service["environment"] = {"KAFKA_NODE_ID": 1}
            else:
                service["environment"]["KAFKA_NODE_ID"] = 1
            self.write({"compose.yml": {"services": {"k": service}}})
            report = json.loads(self.run_program("import", "compose.yml", "--json").stdout)
            listed = {"irrelevant": report["ignored"], "warned": [r for r in report["warnings"] if "not simulated" in r["text"]]}
            found = {
                name: outcome
                for outcome, remarks in listed.items()
                for remark in remarks
                for name in remark["text"].split(": ")[-1].split(", ")
            }
            self.assertEqual({name: found.get(name, "applied") for name in outcomes}, outcomes, section)

    def test_what_the_table_lacks_is_named_once_without_its_value(self):
        variables = {"KAFKA_MIN_INSYNC_REPLICA": 2, "MY_TOKEN": "MARKER", "KAFKA_AUTHORIZER_CLASS_NAME": "x"}
        report = self.imported(kraft(variables=variables, new_key=1))
        self.assertRegex(report["warnings"], r"^.*: KAFKA_AUTHORIZER_CLASS_NAME, KAFKA_MIN_INSYNC_REPLICA, MY_TOKEN, new_key$")
        self.assertNotIn("MARKER", str(report))

    def test_an_ordinary_file_has_no_warning_and_its_comments_are_not_reported(self):
        variables = {"KAFKA_LISTENERS": "A://:9092", "CLUSTER_ID": "x", "KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS": 0}
        text = "# Three nodes\n\n---\n# and more\n" + yaml_of({"services": kraft(variables=variables, ports=["9092:9092"])})
        report = self.import_files({"compose.yml": text})
        self.assertEqual(report["warnings"], "")
        self.assertNotIn("#", report["ignored"])

    def test_a_bad_value_and_an_own_command_are_reported(self):
        report = self.imported(kraft(variables={"KAFKA_NUM_PARTITIONS": "many"}, stop_grace_period="soon", command="sh fix.sh"))
        for part in ("num.partitions was skipped", "stop_grace_period was skipped", "a command of its own"):
            self.assertIn(part, report["warnings"])

    def test_brokers_that_differ_are_reported(self):
        for variable, value, used in (
            ("KAFKA_DEFAULT_REPLICATION_FACTOR", 3, "the default"),
            ("KAFKA_MIN_INSYNC_REPLICAS", 2, "2"),
        ):
            warnings = self.imported(kraft() | {"k1": node(1, variables={variable: value})})["warnings"]
            self.assertRegex(warnings, f"is {value} on node 1, but the default on nodes 2,3.* uses {used}$")

    def test_a_rack_command_is_applied_or_reported(self):
        report = self.imported(with_zookeeper("wurstmeister/kafka", variables={"RACK_COMMAND": "echo zone1"}))
        self.assertEqual({broker["rack"] for broker in report["brokers"]}, {"zone1"})
        for image, command in (("wurstmeister/kafka", "hostname | cut -c1"), ("confluentinc/cp-kafka:6.2.0", "echo zone1")):
            self.assertIn("RACK_COMMAND", self.imported(with_zookeeper(image, variables={"RACK_COMMAND": command}))["warnings"])


class Variables(Case):
    def test_each_form_takes_its_default_or_the_env_file_and_never_our_environment(self):
        for text, wanted in (
            ("${RF:-3}", 3),
            ("${EMPTY:-3}", 3),
            ("4${EMPTY-3}", 4),
            ("${RF:-${OTHER:-5}}", 5),
            ("${RF:-${SIX}}", 6),
            ("$SIX", 6),
            ("${SIX:?required}", 6),
            ("${SIX:+7}", 7),
            ("8${RF:+7}", 8),
            ("${DERIVED}", 61),
        ):
            given = {".env": "# Sizes\nEMPTY=\nSIX='6'\nexport DERIVED=${SIX}1 # more\n"}
            report = self.imported(kraft(variables={"KAFKA_NUM_PARTITIONS": text}), given=given)
            self.assertIn(f" num.partitions={wanted}\n", report["lab"], text)

    def test_an_unset_variable_is_an_error_only_where_it_matters(self):
        for text in ("${RF}", "$RF", "${RF:?set it}", "${RF", None):
            report = self.imported(kraft(variables={"KAFKA_DEFAULT_REPLICATION_FACTOR": text}), 2)
            self.assertIn("default.replication.factor comes from a variable", report["errors"])
        self.assertIn("image comes from a variable", self.imported(kraft(image="apache/kafka:${TAG}"), 2)["errors"])
        self.imported(kraft(image="${REGISTRY}/apache/kafka:3.9.1", variables={"KAFKA_ADVERTISED_LISTENERS": "A://${HOST}:9092"}))

    def test_the_tag_of_the_image_may_be_a_variable(self):
        self.assertIn("preset=3.9", self.imported(kraft(image="confluentinc/cp-kafka:${CP:-7.6.1}"))["lab"])

    def test_an_env_file_that_was_not_given_is_named_and_not_read(self):
        self.write({".env": "PARTS=9\n"})
        report = self.imported(kraft(variables={"KAFKA_NUM_PARTITIONS": "${PARTS:-4}"}))
        self.assertIn("num.partitions=4", report["lab"])
        self.assertIn("variables from .env", report["warnings"])

    def test_variables_that_repeat_each_other_are_bounded(self):
        given = {".env": "A0=1\n" + "".join(f"A{i + 1}=$A{i}$A{i}\n" for i in range(60))}
        self.imported(kraft(variables={"KAFKA_NUM_PARTITIONS": "$A60"}), 2, given)


class Services(Case):
    def test_profiles_and_replicas_decide_what_starts(self):
        for keys in ({"profiles": ["extra"]}, {"deploy": {"replicas": 0}}, {"scale": 0}):
            self.assertEqual(self.imported(kraft() | {"k4": node(4, roles="broker", **keys)})["ids"], [1, 2, 3])
        services = kraft() | {"k4": node(4, roles="broker", profiles=["extra"])}
        for line in ("docker compose --profile extra up -d", "docker compose up -d k4"):
            self.assertRegex(self.play(services, line, "brokers"), r"(?m)^4 +- +running")
        self.assertEqual(self.actions(services, "docker compose up -d", "docker compose stop k4"), [])
        self.assertEqual(self.imported(services, given={".env": "COMPOSE_PROFILES=a,extra\n"})["ids"], [1, 2, 3, 4])

    def test_a_voter_that_does_not_start_is_down(self):
        report = self.imported(kraft() | {"k3": node(3, profiles=["late"])})
        self.assertEqual([voter["down"] for voter in report["voters"]], [False, False, True])

    def test_a_named_volume_is_no_configuration_file(self):
        self.assertEqual(self.imported(kraft(volumes=["config:/mnt/shared/config"]))["ids"], [1, 2, 3])

    def test_an_own_build_with_bitnamis_variables_has_its_defaults(self):
        service = {"build": ".", "environment": {"KAFKA_CFG_NODE_ID": 1, "KAFKA_CFG_PROCESS_ROLES": "broker,controller"}}
        self.assertIn("offsets.topic.replication.factor=1", self.imported({"k": service})["lab"])

    def test_a_profile_is_chosen_if_every_broker_has_one(self):
        self.assertIn("using lab", self.imported(kraft(profiles=["lab"]))["warnings"])

    def test_zookeeper_numbers_the_replicas_of_a_service(self):
        services = {"kafka": {"image": "wurstmeister/kafka", "scale": 3, "environment": {"KAFKA_ZOOKEEPER_CONNECT": "z:2181"}}}
        self.assertEqual(self.imported(services)["ids"], [1001, 1002, 1003])
        self.assertEqual(self.actions(services, "docker kill lab_kafka_2"), ["kill broker 1002"])
        self.imported(kraft(scale=2), 2)

    def test_apaches_image_runs_one_node_without_any_variable(self):
        self.assertEqual(self.imported({"broker": {"image": "apache/kafka"}})["ids"], [1])

    def test_include_follows_a_file_in_the_folder(self):
        self.write({"parts/more.yml": {"services": {"k4": node(4, roles="broker")}}})
        main = {"compose.yml": {"include": ["parts/more.yml"], "services": kraft()}}
        self.assertEqual(self.import_files(main)["ids"], [1, 2, 3, 4])
        self.assertEqual(self.import_files({"all.yml": {"include": [{"path": "compose.yml"}]}})["ids"], [1, 2, 3, 4])

    def test_include_follows_another_file_only_if_it_was_given(self):
        outside = {"../more.yml": {"services": {"k4": node(4, roles="broker")}}}
        main = {"compose.yml": {"include": ["../more.yml"], "services": kraft()}}
        self.assertEqual(self.import_files(main | outside)["ids"], [1, 2, 3, 4])
        for path in ("../more.yml", "absent.yml", "compose.yml"):
            self.assertEqual(self.import_files({"compose.yml": {"include": [path], "services": kraft()}}, 2)["ids"], [1, 2, 3])

    def test_extends_takes_the_keys_and_variables_of_its_base(self):
        self.write({"base.yml": {"services": {"base": node(0, variables={"KAFKA_NUM_PARTITIONS": 5}, restart="always")}}})
        services = {"k1": {"extends": {"file": "base.yml", "service": "base"}, "environment": ["KAFKA_NODE_ID=1"]}}
        services |= {f"k{number}": {"extends": "k1", "environment": {"KAFKA_NODE_ID": number}} for number in (2, 3)}
        self.assertRegex(self.imported(services)["lab"], "ids=1,2,3 preset=3.9 .*k3:data=container:restart num.partitions=5")
        self.imported(kraft(extends="k1"), 2)


class Topics(Case):
    def topics(self, command, **keys):
        report = self.imported(
            kraft(variables={"KAFKA_NUM_PARTITIONS": 4}) | {"job": {"image": "apache/kafka", "command": command, **keys}}
        )
        return re.findall(r"^topic create (.*)", report["lab"], re.MULTILINE), report["warnings"]

    def test_the_variable_of_wurstmeister_creates_topics(self):
        variables = {"KAFKA_CREATE_TOPICS": "orders:3:3, users:1:2:compact,wide:1:4,bad"}
        report = self.imported(with_zookeeper("wurstmeister/kafka", variables=variables))
        self.assertIn(
            "orders partitions=3 replication=3\ntopic create users partitions=1 replication=2 cleanup.policy=compact", report["lab"]
        )
        self.assertRegex(report["warnings"], "cannot create topic wide.*\n.*could not be read")
        report = self.imported(with_zookeeper(variables=variables))
        self.assertEqual(report["topics"], 0)
        self.assertIn("KAFKA_CREATE_TOPICS", report["warnings"])

    def test_an_init_service_creates_topics(self):
        create = "kafka-topics.sh --bootstrap-server $$BROKER --create --if-not-exists --replication-factor 3 --topic"
        for command in (
            f"bash -c 'cub kafka-ready -b k1:9092 1 20 && {create} a && {create} b'",
            ["sh", "-c", f"# Wait\nuntil kafka-topics.sh --list >/dev/null 2>&1; do sleep 1; done\n{create} \\\n a\n{create}=b"],
            ["sh", "-c", f'for t in a $$SECOND; do\n echo "create topic $$t"\n /opt/kafka/bin/{create} "$${{t}}" || true\ndone'],
        ):
            wanted = [f"{name} partitions=4 replication=3" for name in "ab"]
            self.assertEqual(self.topics(command, environment={"SECOND": "b"}), (wanted, ""), command)

    def test_a_script_that_cannot_be_read_is_reported(self):
        create = "kafka-topics --create --topic"
        for command in (
            "/scripts/create-topics.sh",
            ["sh", "-c", f"for t in $$(cat list of topics); do {create} $$t; done"],
            ["sh", "-c", f"make() {{ {create} $$1; }}; make a"],
            ["sh", "-c", f"for t in a; do {create} $t; done"],
        ):
            topics, warnings = self.topics(command)
            self.assertEqual(topics, [], command)
            self.assertIn("topics that could not be read", warnings, command)
        self.assertIn("also runs kafka-configs", self.topics("kafka-configs --alter")[1])


class Versions(Case):
    def test_the_console_producer_has_the_default_of_the_image(self):
        for image, rejects in (
            ("confluentinc/cp-kafka:7.6.1", True),
            ("confluentinc/cp-kafka:6.2.0", False),
            ("bitnami/kafka:3.0.1", False),
            ("bitnami/kafka:3.0.2-debian-11-r0", True),
        ):
            variable = "KAFKA_CFG_MIN_INSYNC_REPLICAS" if "bitnami" in image else "KAFKA_MIN_INSYNC_REPLICAS"
            services = with_zookeeper(image, variables={variable: 2})
            output = self.play(services, CREATE, "docker stop k2 k3", "echo x | kafka-console-producer --topic t")
            self.assertEqual("NotEnoughReplicasException" in output, rejects, image)

    def test_a_line_overrides_the_default(self):
        lines = (
            "echo x | kafka-console-producer --topic t --request-required-acks 1",
            "kafka-console-consumer --topic t --from-beginning",
        )
        self.assertRegex(self.play(with_zookeeper(), CREATE, *lines), "(?m)^x$")

    def test_options_follow_the_image(self):
        line = "kafka-topics --zookeeper zoo1:2181 --create --topic t --partitions 1 --replication-factor 1"
        self.assertIn("zookeeper is not a recognized option", self.play(with_zookeeper(), line))
        self.assertIn("Created topic t", self.play(with_zookeeper("confluentinc/cp-kafka:6.2.0"), line))

    def test_tools_follow_the_image(self):
        self.assertIn("Kafka 3.6 has no kafka-preferred", self.play(with_zookeeper(), "kafka-preferred-replica-election"))
        self.assertIn("simulates Kafka 3.6", self.play(with_zookeeper(), "kafka-topics --zookeeper zoo1:2181 --list"))

    def test_the_report_names_the_preset_and_its_differences(self):
        assumptions = self.imported(with_zookeeper())["assumptions"]
        self.assertRegex(assumptions, "Kafka 3.6.* preset 2.8, which differs in: sticks-by-bytes")
        self.assertNotIn("session.timeout", assumptions)
        self.assertIn("acks=1", self.imported(with_zookeeper("confluentinc/cp-kafka:latest"))["warnings"])
        self.assertIn("service k3 has image", self.imported(kraft() | {"k3": node(3, "apache/kafka:4.1.0")})["warnings"])

    def test_properties_with_zookeeper_connect_get_a_preset_with_zookeeper(self):
        files = {f"server-{number}.properties": f"broker.id={number}\nzookeeper.connect=z:2181\n" for number in (1, 2)}
        report = self.import_files(files)
        self.assertIn("preset=2.8", report["lab"])
        self.assertIn("zookeeper.connect: assuming preset 2.8", report["assumptions"])
        self.assertNotIn("preset=2.8", self.import_files({"server.properties": "node.id=1\n"})["lab"])

    def test_tools_before_3_8_have_no_elr_columns(self):
        for tag, has_columns in (("3.7.0", False), ("3.9.1", True)):
            output = self.play(kraft(image="apache/kafka:" + tag), CREATE, "kafka-topics --describe")
            self.assertEqual("LastKnownElr" in output, has_columns, output)

    def test_a_cluster_with_zookeeper_is_not_asked_for_its_quorum(self):
        variables = {"KAFKA_CREATE_TOPICS": "t:1:3"} | dict.fromkeys(
            ("KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR", "KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR"), 3
        )
        self.imported(with_zookeeper("wurstmeister/kafka", variables=variables))
        done = self.run_program("import", "compose.yml", "--lose", "broker=1")
        self.assertEqual((done.returncode, "kafka-metadata-quorum" in done.stdout), (0, False))


class Containers(Case):
    def test_each_service_has_its_grace_period_and_signal(self):
        lines = (CREATE, "docker compose stop k1", "docker compose stop k2", "docker compose stop k3")
        self.assertIn("within 120 s", self.play(kraft(stop_grace_period="2m"), *lines))
        self.assertEqual(self.actions(kraft(stop_signal="SIGKILL"), "docker stop k1"), ["kill broker 1"])

    def test_docker_restarts_a_process_but_not_a_container_that_it_stopped(self):
        for keys in ({"restart": "always"}, {"deploy": {"restart_policy": {"condition": "on-failure"}}}):
            actions = self.actions(kraft(**keys), "docker exec k1 pkill -f kafka.Kafka", "docker kill k2", "sleep 60")
            self.assertEqual(actions, ["stop broker 1", "start broker 1", "kill broker 2"])
        self.assertEqual(self.actions(kraft(restart="no"), "docker exec k1 pkill -9 java"), ["kill broker 1"])

    def test_zookeeper_runs_while_most_of_its_members_do(self):
        services = with_zookeeper(members=3)
        self.assertEqual(self.actions(services, "docker compose stop zoo1", "docker stop zoo1"), [])
        lines = ("docker stop zoo1", "docker exec lab-zoo2-1 zkServer.sh stop", "docker stop zoo3", "docker start zoo1")
        self.assertEqual(self.actions(services, *lines), ["stop zookeeper member=zoo2"])
        self.assertEqual(self.actions(services, *lines, "docker compose up -d")[1:], ["start zookeeper member=zoo2"])
        self.assertEqual(self.actions(services, "stop zookeeper", "docker start zoo1 zoo2"), ["start zookeeper member=zoo2"])
        self.assertIn("docker stop zoo1, docker stop zoo2", self.play(services, "docker stop zookeeper"))

    def test_up_starts_what_a_service_depends_on_and_skips_other_services(self):
        services = with_zookeeper(depends_on=["zoo1"]) | {"ui": {"image": "kafka-ui", "container_name": "kafka-2"}}
        lines = ("docker compose stop", "docker compose up -d k3 ui", "docker stop kafka-2")
        self.assertEqual(self.actions(services, *lines)[3:], ["stop zookeeper", "start zookeeper", "start broker 3"])
        self.assertIn("Skipped: ui is not a node", self.play(services, *lines))

    def test_down_removes_the_data_that_no_volume_keeps(self):
        for volume, option, kept in (
            ("data:/var/lib/kafka/data", "", True),
            ("data:/var/lib/kafka/data", "-v", False),
            ("./data:/var/lib/kafka/data", "--volumes", True),
            ("data:/elsewhere", "", False),
            ("/var/lib/kafka/data", "", False),
        ):
            for services in (with_zookeeper(volumes=[volume]), kraft(image="confluentinc/cp-kafka:7.6.1", volumes=[volume])):
                lines = (CREATE, f"docker compose down {option}", "docker compose up -d", "sleep 20", "kafka-topics --list")
                output = self.play(services, *lines, CREATE.replace("topic t", "topic u"))
                self.assertEqual("t" in output.splitlines(), kept, (volume, option))
                self.assertIn("Created topic u", output)

    def test_the_topics_of_the_file_return_empty_after_down(self):
        services = with_zookeeper("wurstmeister/kafka", variables={"KAFKA_CREATE_TOPICS": "t:1:3"})
        offsets = "kafka-get-offsets --topic t"
        lines = ("seq 3 | kafka-console-producer --topic t", offsets, "docker compose down", "docker compose up -d", "sleep 30")
        self.assertRegex(self.play(services, *lines, offsets), r"(?s)t:0:3\n.*t:0:0\n")

    def test_a_line_that_would_not_reach_its_broker_is_reported(self):
        write = "kafka-console-producer --topic t --bootstrap-server"
        for line, warning in (
            (f"echo a | {write} k1:9092", "could not connect, because k1:9092 is not running"),
            (f"echo a | {write} k1:9092,k2:9092", None),
            (f"echo a | docker exec k2 {write} localhost:9092", "only with `docker exec -i`"),
            (f"echo a | docker exec -it k2 {write} localhost:9092", "only with `docker exec -i`"),
            (f"echo a | docker exec -i k2 {write} localhost:9092", None),
            ("docker exec k7 kafka-topics --list", "unless k7 was started outside"),
        ):
            output = self.play(kraft(), CREATE, "docker stop k1", line)
            self.assertIn(warning or "Created topic", output)
            self.assertEqual("warning" in output, warning is not None, output)

    def test_describe_shows_what_a_topic_inherits_from_a_broker_with_zookeeper(self):
        services = with_zookeeper(variables={"KAFKA_MIN_INSYNC_REPLICAS": 2})
        self.assertIn("Configs: min.insync.replicas=2\n", self.play(services, CREATE, "kafka-topics --describe"))

    def test_a_removed_container_starts_with_an_empty_disk(self):
        lines = ("docker rm -f k2", "docker compose up -d", "docker restart k2")
        self.assertEqual(
            self.actions(kraft(), *lines), ["kill broker 2", "start broker 2 disk=empty", "stop broker 2", "start broker 2"]
        )
        self.assertIn("does not remove a running container", self.play(kraft(), "docker rm k2"))

    def test_only_up_creates_a_removed_container(self):
        for line in ("docker start k2", "docker compose restart"):
            self.assertIn("its container was removed", self.play(kraft(), "docker rm -f k2", line))
        self.assertIn("its container was removed", self.play(kraft(), "docker compose down -v", "docker compose start"))
        lines = ("docker rm -f k2", "docker compose up -d", "docker stop k2", "docker start k2")
        self.assertNotIn("its container was removed", self.play(kraft(), *lines))

    def test_the_engine_replaces_the_cluster_in_the_middle_of_a_line(self):
        lines = f"cluster ids=1,2,3\n{CREATE}\nsleep 0.1; docker compose down -v; echo removed\n"
        self.write({"live.hw": lines.replace("\n", "\nlisten 0\n", 1) + "topic create t\n"})
        done = self.run_program("play", "live.hw")
        self.assertRegex(done.stdout, r"(?s)Created topic t.*a new cluster replaces this one.*\nremoved\n")
        self.assertNotIn("already exists", done.stdout + done.stderr)


class Processes(Case):
    def test_a_line_acts_on_the_evident_node(self):
        for lines, actions in (
            (["docker stop kafka-1 -t 0"], ["stop broker 1", "kill broker 1"]),
            (["docker pause kafka-1", "docker stop kafka-1"], ["pause broker 1", "resume broker 1", "stop broker 1"]),
            (["docker kill kafka-1", "docker compose kill"], ["kill broker 1", "kill broker 2", "kill broker 3"]),
            (["SIGNAL=KILL kafka-server-stop.sh --node-id=3"], ["kill broker 3"]),
            (["sudo systemctl restart kafka@2.service"], ["stop broker 2", "start broker 2"]),
            (["kill broker 2", "systemctl start kafka"], ["start broker 2"]),
            (["systemctl stop firewalld"], []),
            (["kill broker 2", "taskkill /F /IM java.exe"], ["kill broker 1", "kill broker 3"]),
        ):
            self.assertEqual(self.actions("cluster ids=1,2,3", CREATE, *lines), actions, lines)

    def test_another_line_gets_the_choices(self):
        for line, choice in (("systemctl stop kafka", "stop broker 2"), ("taskkill /PID 2 /F", "kill broker 2")):
            self.assertRegex(self.play("cluster ids=1,2,3", line), f"does not name one node.*{choice}")

    def test_the_scripts_of_zookeeper_act_on_the_ensemble(self):
        start = "cluster brokers=3 preset=2.8"
        self.assertEqual(
            self.actions(start, "bin/zkServer.sh stop", "systemctl start zookeeper"), ["stop zookeeper", "start zookeeper"]
        )
        self.assertIn("ZooKeeper is up", self.play(start, "zkServer.sh status"))
        self.assertIn("names one member", self.play(start, "zkServer.sh stop conf/zoo2.cfg"))

    def test_an_imported_file_names_the_node_whose_id_it_has(self):
        for names, typed in (
            (["conf/server-1.properties", "conf/server-2.properties"], "'conf\\server-2.properties'"),
            (["kafka1/config/server.properties", "kafka2/config/server.properties"], "/srv/kafka2/config/server.properties"),
        ):
            lab = self.import_files({name: f"node.id={number}\n" for number, name in enumerate(names, 2)})["lab"]
            output = self.play(lab, "kill all", f"kafka-server-start.sh {typed}")
            self.assertEqual(output, "Simulated as: start broker 3\n")

    def test_a_number_in_a_path_is_a_last_guess(self):
        line = "kafka-server-start.sh -daemon /srv/kafka2/config/server.properties"
        self.assertRegex(self.play("cluster brokers=3", "kill broker 1", line), "start broker 1\n.*only node that is down")
        self.assertRegex(self.play("cluster brokers=3", "kill all", line), "start broker 2\n.*guess from the number")
        self.assertIn("does not name one node", self.play("cluster brokers=3", "kill broker 0,1", line))

    def test_bad_words_of_the_cluster_line_are_refused(self):
        for word, error in (("tools=new", "not a Kafka version"), ("services=a:b", "not a property"), ("files=a", "not NAME:ID")):
            self.assertIn(error, self.play(f"cluster {word}"))


if __name__ == "__main__":
    unittest.main()
