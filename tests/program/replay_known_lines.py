"""A sample of every kind of line that `replay` reads, with what a person learns from that line alone."""

import re
from dataclasses import dataclass

# What a line can show to have happened.
FAILURE, OFFLINE, UNDER_MIN_ISR, UNCLEAN, TRUNCATION = "failure", "offline", "under min ISR", "unclean", "truncation"
ID = "b7Hq2LmXRkC0d9WfUe4ZtA"


@dataclass(frozen=True)
class Sample:
    """`text` is a level and a message, and any lines that belong to it. The output must have the words in `told`."""

    text: str
    told: str = ""
    shows: tuple[str, ...] = ()
    cause: str = ""

    def at(self, time: str) -> str:
        first, _, rest = self.text.partition("\n")
        logger = "" if re.search(r" \((kafka|org|state)\.[\w.]+\)$", first) else " (kafka.Other)"
        return f"[2024-03-04 {time},000] {first}{logger}\n" + (f"{rest}\n" if rest else "")


def failure(text: str, told: str, cause: str = "") -> Sample:
    return Sample(text, told, (FAILURE,), cause)


def failed_start(exception: str, reason: str, cause: str = "") -> Sample:
    error = "ERROR [KafkaServer id=1] Fatal error during KafkaServer startup. Prepare to shutdown"
    return failure(
        f"{error}\n{exception}\n\tat kafka.Kafka.main(Kafka.scala)", f"Broker 1 failed to start{reason}", cause or exception
    )


FULL = "java.io.IOException: No space left on device"
KAFKA = "org.apache.kafka.common.KafkaException"
KRAFT = "INFO [QuorumController id=9]"
CONTROLLER = "INFO [Controller id=2]"
DECISION = "INFO [Controller id=2 epoch=1]"
PARTITION = "INFO [Partition orders-7 broker=1]"
FETCHER = "[ReplicaFetcher replicaId=1, leaderId=2, fetcherId=0]"
LEADS = f"INFO [Broker id=1] Leader orders-7 with topic id Some({ID}) starts at leader epoch"
FOLLOWS = (
    "INFO [Broker id=1] Follower orders-7 starts at leader epoch 4 from offset 90 with partition epoch 8 and high watermark 80."
)
REGISTRATION = (
    "PartitionRegistration(replicas=[1, 2], isr=[1, 2], removingReplicas=[], addingReplicas=[], elr=[], lastKnownElr=[], "
)
UNCLEAN_CHANGE = f"{KRAFT} UNCLEAN partition change for orders-7 with topic ID {ID}:"
EPOCHS = "leaderEpoch: 3 -> 4, partitionEpoch: 7 -> 8"
REJECTS = (
    "ERROR [ReplicaManager broker=1] Error processing append operation on partition orders-7\n"
    "org.apache.kafka.common.errors.NotEnoughReplicasException:"
)
TOO_FEW = "is insufficient to satisfy the min.isr requirement of 2 for partition orders-7"
REJECTED = ("Broker 1 rejected writes with acks=all to orders-7", (FAILURE, UNDER_MIN_ISR))

PARTITION_LINES = [
    Sample(
        "INFO [Broker id=1] Leader orders-0 starts at leader epoch 0 from offset 0 with partition epoch 0, high watermark 0, "
        "ISR [1], adding replicas [] and removing replicas [] . Previous leader epoch was -1.",
        "Topic orders created",
    ),
    Sample(
        f"{LEADS} 4 from offset 90 with partition epoch 8, high watermark 90, ISR [1], adding replicas [] and removing replicas [] "
        "(under-min-isr). Previous leader epoch was 3.",
        "orders-7 was under min ISR",
        (UNDER_MIN_ISR,),
    ),
    Sample(
        f"{LEADS} 4 from offset 90 with high watermark 90 ISR [1,2] addingReplicas [] removingReplicas []. "
        "Previous leader epoch was 3.",
        "leader unknown → 1, epoch 4",
    ),
    Sample("INFO [Partition orders-0 broker=1] orders-0 starts at Leader Epoch 0 from offset 0.", "Topic orders created"),
    Sample(f"{PARTITION} orders-7 starts at leader epoch 4 from offset 90 with high watermark 90.", "→ 1, epoch 4"),
    Sample(f"{FOLLOWS} Current leader is 2. Previous leader epoch was 3.", "→ 2, epoch 4"),
    Sample(f"{FOLLOWS} Current leader is -1. Previous leader epoch was 3.", "orders-7 was offline", (FAILURE, OFFLINE)),
    Sample(
        f"INFO [Broker id=1] Skipped the become-leader state change for orders-7 with topic id Some({ID}) and partition state "
        "LeaderAndIsrPartitionState(leader=1, leaderEpoch=4, isr=[1, 2], partitionEpoch=8, replicas=[1, 2])",
        "ISR unknown → 1,2",
    ),
    failure(
        "INFO [Broker id=1] Skipped the become-follower state change for orders-7 due to a storage error "
        "org.apache.kafka.common.errors.KafkaStorageException: Can not create log because a log directory is offline",
        "Broker 1 stopped serving orders-7",
        "org.apache.kafka.common.errors.KafkaStorageException: Can not create log because a log directory is offline",
    ),
    Sample("INFO [Broker id=1] The topic partition orders-7 was marked as RECOVERING."),
    Sample(
        f"{KRAFT} Replayed PartitionRecord for new partition orders-0 with topic ID {ID} and {REGISTRATION}"
        "leader=1, leaderEpoch=0, partitionEpoch=0).",
        "Topic orders created",
    ),
    Sample(
        f"{KRAFT} Created partition orders-7 with topic ID {ID} and {REGISTRATION}leader=1, leaderEpoch=4, partitionEpoch=8).",
        "→ 1, epoch 4",
    ),
    Sample(
        f"{UNCLEAN_CHANGE} isr: [2] -> [1], leader: -1 -> 1, leaderRecoveryState: RECOVERED -> RECOVERING, {EPOCHS}",
        "broker 1 became the leader in an unclean election",
        (FAILURE, UNCLEAN),
    ),
    Sample(f"{UNCLEAN_CHANGE} isr: [] -> [1], elr: [1] -> [], leader: -1 -> 1, {EPOCHS}", "→ 1, epoch 4"),
    Sample(f"{UNCLEAN_CHANGE} replicas: [1, 2] -> [1], isr: [2] -> [1], leader: 2 -> 1, {EPOCHS}", "→ 1, epoch 4"),
    Sample(f"{UNCLEAN_CHANGE} leader: 1 -> -1, {EPOCHS}", "orders-7 was offline", (FAILURE, OFFLINE)),
    Sample(
        f"{DECISION} Partition orders-7 state changed to (Leader:-1,ISR:1,LeaderEpoch:4,ZkVersion:8,ControllerEpoch:1) after "
        "removing replica 1 from the ISR as part of transition to OfflineReplica",
        "orders-7 was offline",
        (FAILURE, OFFLINE),
    ),
    Sample(f"{DECISION} Partition orders-7 state changed to (Leader:1,ISR:1,LeaderEpoch:4,PartitionEpoch:8)", "ISR unknown → 1"),
    Sample(
        f"{DECISION} Changed partition orders-7 from OfflinePartition to OnlinePartition with state "
        "LeaderAndIsr(leader=1, leaderEpoch=4, isr=List(1), zkVersion=8)",
        "→ 1, epoch 4",
    ),
    Sample(
        f"{DECISION} Changed partition orders-7 from OfflinePartition to OnlinePartition with state LeaderAndIsr(leader=1, "
        "leaderEpoch=4, isrWithBrokerEpoch=List(BrokerState(brokerId=1, brokerEpoch=-1)), leaderRecoveryState=RECOVERING, "
        "partitionEpoch=8)",
        "broker 1 became the leader in an unclean election",
        (FAILURE, UNCLEAN),
    ),
    Sample(f"{DECISION} Changed partition orders-7 state from NonExistentPartition to NewPartition with assigned replicas 1,2"),
    Sample(f"{PARTITION} Log loaded for partition orders-7 with initial high watermark 90"),
    failure(
        f"{PARTITION} Shrinking ISR from 1,2,3 to 1. Leader: (highWatermark: 500, endOffset: 502).",
        "broker 1 began to shrink the ISR from 3 replicas to 1",
    ),
    Sample(f"{PARTITION} ISR updated to [1,2] and zkVersion updated to [9]", "→ 1,2"),
    Sample(
        f"{PARTITION} ISR updated to 1 (under-min-isr) and version updated to 9", "orders-7 was under min ISR", (UNDER_MIN_ISR,)
    ),
    Sample(
        "WARN [UnifiedLog partition=orders-7, dir=/d] Non-monotonic update of high watermark from (offset=14 x) to (offset=6 x)",
        "moved the high watermark of orders-7 back from 14 to 6",
    ),
    Sample(f"WARN {FETCHER} Partition orders-7 marked as failed", "Broker 1 stopped replicating orders-7"),
    Sample(f"ERROR {FETCHER} Unexpected error occurred while processing data for partition orders-7 at offset 90\n{FULL}"),
    Sample(f"ERROR {FETCHER} Error while processing data for partition orders-7 at offset 90\n{FULL}"),
    Sample(f"INFO {FETCHER} Partition orders-7 has an older epoch (3) than the current leader. Will await the new LeaderAndIsr"),
    Sample(f"INFO {FETCHER} Truncating partition orders-7 with TruncationState(offset=6, completed=true)"),
    Sample("INFO [UnifiedLog partition=orders-7, dir=/d] Truncating to offset 6", "truncated offset 6 and later", (TRUNCATION,)),
    Sample(
        f"WARN {FETCHER} Truncating orders-7 to offset 6 below high watermark 14",
        "Committed records were lost at offsets 6 to 13",
        (FAILURE, TRUNCATION),
    ),
    Sample(f"WARN {FETCHER} Truncating future orders-7 to offset 6 below high watermark 14"),
    Sample("INFO [UnifiedLog partition=__cluster_metadata-0, dir=/d] Truncating to offset 6"),
    Sample("INFO Log for partition orders-7 is renamed to /d/orders-7.x-delete and is scheduled for deletion"),
    Sample(f"{REJECTS} The size of the current ISR Set(1) {TOO_FEW}", *REJECTED),
    Sample(f"{REJECTS} The size of the current ISR : 1 {TOO_FEW}", *REJECTED),
    Sample(f"{REJECTS} The size of the current ISR : 1 {TOO_FEW}, live replica(s) broker.id are : Set(1)", *REJECTED),
    Sample(f"{REJECTS} Number of insync replicas for partition orders-7 is [1], below required minimum [2]", *REJECTED),
]

FAILURE_LINES = [
    failure(
        "ERROR Error while writing to checkpoint file /d/x (kafka.server.LogDirFailureChannel)\n"
        "org.apache.kafka.common.errors.KafkaStorageException: Error in /d\n"
        f"\tat kafka.A.throwException(A.scala:1)\nCaused by: {FULL}\n"
        "\tSuppressed: java.io.IOException: Stream closed",
        "A log directory",
        FULL,
    ),
    failure(
        "ERROR Disk error while locking directory /d (kafka.server.LogDirFailureChannel)",
        "A log directory",
        "Disk error while locking directory /d",
    ),
    failure("WARN [ReplicaManager broker=1] Stopping serving replicas in dir /d", "A log directory of broker 1 failed"),
    failure(
        "WARN [ReplicaManager broker=1] Broker 1 stopped fetcher for partitions orders-7 and stopped moving logs for partitions  "
        "because they are in the failed log directory /d.",
        "Broker 1 stopped serving orders-7",
    ),
    failure("ERROR Shutdown broker because all log dirs in /d have failed", "halted because of a failed log directory"),
    failure("INFO [ZooKeeperClient Kafka server] Session expired.", "session"),
    failure("INFO Recovering 3 logs from /d since no clean shutdown file was found", "after an unclean shutdown"),
    failure(
        "ERROR Exiting Kafka due to fatal exception\njava.nio.file.NoSuchFileException: server.properties",
        "ended with a fatal error",
        "java.nio.file.NoSuchFileException: server.properties",
    ),
    failure("ERROR Encountered fatal fault: Error loading metadata log record", "fatal", "Error loading metadata log record"),
    failure(
        "ERROR [ControllerServer id=9] Fatal error during controller startup. Prepare to shutdown\n"
        "java.lang.OutOfMemoryError: Java heap space",
        "Node 9, which may be a dedicated controller, ended with a fatal error",
        "java.lang.OutOfMemoryError: Java heap space",
    ),
    failure(
        f"ERROR [BrokerServer id=1] Fatal error during broker startup. Prepare to shutdown {FULL}", "Broker 1 failed to start", FULL
    ),
    failed_start("java.nio.file.AccessDeniedException: /d/meta.properties", "."),
    failed_start(f"{KAFKA}: No `meta.properties` found in /d", ", because its log directory was not formatted"),
    failed_start("java.lang.RuntimeException: No readable meta.properties files found.", ", because its log directory was not"),
    failed_start(
        "kafka.common.InconsistentClusterIdException: The Cluster ID a doesn't match b", ", because its log directory had"
    ),
    failed_start("java.lang.RuntimeException: Invalid cluster.id in: /d/meta.properties", ", because its log directory had"),
    failed_start(
        "kafka.common.InconsistentBrokerIdException: Configured broker.id 1 doesn't match 2", ", because its log directory"
    ),
    failed_start(
        f"{KAFKA}: Socket server failed to bind to 0.0.0.0:9092.\nCaused by: java.net.BindException: Address already in use",
        ", because it could not bind",
        "java.net.BindException: Address already in use",
    ),
    failed_start("org.apache.zookeeper.KeeperException$NodeExistsException: KeeperErrorCode = NodeExists", ", because its id"),
    failed_start(
        "kafka.zookeeper.ZooKeeperClientTimeoutException: Timed out waiting", ", because it could not connect to ZooKeeper"
    ),
    failed_start(
        "java.lang.RuntimeException: Received a fatal error while waiting for the controller to acknowledge that we are caught up",
        ", because no controller",
    ),
    failed_start("org.apache.kafka.common.config.ConfigException: Missing required configuration", ", because its configuration"),
    failure("INFO [KafkaServer id=1] shutting down", "Broker 1 began a controlled shutdown"),
    failure("INFO [KafkaServer id=1] shut down completed", "Broker 1 was shut down"),
    failure(f"{KRAFT} Fencing broker 1 because its session has timed out.", "Broker 1 fenced (its session timed out)"),
    failure(f"{KRAFT} Unfenced broker 1 has requested and been granted a controlled shutdown.", "Broker 1 began a controlled"),
    failure(
        f"{KRAFT} The request from broker 1 to shut down has been granted since it has no leaderships", "Broker 1 was shut down"
    ),
    failure(f"{CONTROLLER} Shutting down broker 1", "Broker 1 began a controlled shutdown"),
    failure(f"{CONTROLLER} Newly added brokers: , deleted brokers: 1, bounced brokers: , all live brokers: 2", "Broker 1 fenced"),
]

# Beside a running broker, this is from a second process and no failure.
LOCKED_OUT = failed_start(f"{KAFKA}: Failed to acquire lock on file .lock in /d.", ", because another process had locked")

OTHER_LINES = [
    Sample("INFO [KafkaServer id=1] started", "cover 1 broker"),
    Sample("INFO [Kafka Server 1], started", "before 1.0"),
    Sample("INFO [BrokerLifecycleManager id=1] The broker has been unfenced.", "cover 1 broker"),
    Sample("INFO Registered broker 1 at path /brokers/ids/1 with addresses: PLAINTEXT://host:9092", "Broker 1 is up"),
    Sample(f"{KRAFT} The request from broker 1 to unfence has been granted because it has caught up", "Broker 1 is up"),
    Sample(f"{CONTROLLER} 2 successfully elected as the controller. Epoch incremented to 2", "controller"),
    Sample(f"{KRAFT} Becoming the active controller at epoch 2, next write offset 5.", "controller"),
    *map(
        Sample,
        [
            "INFO Registered kafka:type=kafka.Log4jController MBean",
            "INFO starting (kafka.server.KafkaServer)",
            "INFO [ControllerServer id=9] Starting controller",
            "INFO [BrokerServer id=1] Transition from SHUTDOWN to STARTING",
            "INFO [KafkaRaftServer nodeId=1] Kafka Server started",
            "INFO [BrokerLifecycleManager id=1] Successfully registered broker 1 with broker epoch 5",
            "INFO Attempting recovery for all logs in /d since no clean shutdown file was found",
            "INFO Loaded 0 logs in 5ms.",
            "INFO Log directory /d not found, creating it.",
            f"INFO Cluster ID = {ID}",
            "INFO Kafka version: 7.7.0-ccs",
            "INFO Kafka version : 2.0.0",
            "INFO KafkaConfig values: \n\tbroker.id = 1\n\tnode.id = 1\n\tzookeeper.connect = null",
            "INFO KafkaConfig values: \n\tzookeeper.connect = host:2181\n\tzookeeper.session.timeout.ms = 18000",
            "INFO Created log for partition orders-7 in /d/orders-7 with properties {min.insync.replicas=2}",
            "INFO Processing override for entityPath: topics/orders with config: Map(min.insync.replicas -> 2)",
            "INFO Processing override for entityPath: brokers/<default> with config: Map(min.insync.replicas -> 2)",
            "INFO [DynamicConfigPublisher broker id=1] Updating topic orders with new configuration : min.insync.replicas -> 2",
            "INFO [DynamicConfigPublisher broker id=1] Updating cluster configuration : min.insync.replicas -> 2",
            "INFO [Broker id=1] Handling LeaderAndIsr request correlationId 1 from controller 2 for 1 partitions",
            "INFO [GroupCoordinator 1]: Stabilized group readers",
            "INFO [Controller id=2, targetBrokerId=1] Node 1 disconnected.",
            "INFO [SocketServer brokerId=1] Started socket server acceptors and processors",
            "INFO Starting the log cleaner (kafka.log.LogCleaner)",
            "INFO Initializing (kafka.controller.ZkReplicaStateMachine)",
            "INFO Stopped fetchers (state.change.logger)",
            "INFO Opening socket connection (org.apache.zookeeper.ClientCnxn)",
            "INFO preRegister called.",
            f"INFO [RaftManager id=1] Vote request VoteRequestData(clusterId='{ID}', topics=[]) is granted",
            "INFO [RaftManager id=1] Become candidate due to fetch timeout",
            "INFO [RaftManager id=1] Did not receive fetch request from the majority of the voters within 3000ms.",
            f"{KRAFT} Creating new QuorumController with clusterId {ID}.",
            f"{KRAFT} In the new epoch 3, the leader is 8.",
            "WARN [QuorumController id=9] Renouncing the leadership due to a metadata log event.",
            f"{KRAFT} Registering a new incarnation of broker 1. Broker epoch will become 5.",
            f"{KRAFT} Replayed initial RegisterBrokerRecord for broker 1: RegisterBrokerRecord(brokerId=1, brokerEpoch=5)",
            f"{KRAFT} Replayed RemoveTopicRecord for topic orders with ID {ID}.",
            f"{CONTROLLER} Resigned",
            f"{CONTROLLER} Currently active brokers in the cluster: HashSet(1, 2)",
            f"{CONTROLLER} New topics: [Set(orders)], assignment [Set(TopicIdReplicaAssignment(orders,Some({ID})))]",
            f"{CONTROLLER} Starting topic deletion for topics orders",
            "INFO [Topic Deletion Manager 2] Deletion of topic orders successfully completed",
        ],
    ),
]

LOG_LINES = [*PARTITION_LINES, *FAILURE_LINES, LOCKED_OUT, *OTHER_LINES]

PARTITION_ID = {"partitionId": 0, "topicId": ID}
STATE = {"replicas": [1, 2], "isr": [1, 2], "removingReplicas": [], "addingReplicas": [], "leader": 1}
# The type and the fields of a record in a dump of the metadata log, and what it shows.
RECORDS: list[tuple[str, dict[str, object], tuple[str, ...]]] = [
    ("REGISTER_BROKER_RECORD", {"brokerId": 1, "brokerEpoch": 5, "rack": None, "fenced": True}, ()),
    ("UNREGISTER_BROKER_RECORD", {"brokerId": 1, "brokerEpoch": 5}, ()),
    ("FENCE_BROKER_RECORD", {"id": 1, "epoch": 5}, (FAILURE,)),
    ("UNFENCE_BROKER_RECORD", {"id": 1, "epoch": 5}, ()),
    ("BROKER_REGISTRATION_CHANGE_RECORD", {"brokerId": 1, "brokerEpoch": 5, "fenced": 1}, (FAILURE,)),
    ("BROKER_REGISTRATION_CHANGE_RECORD", {"brokerId": 1, "brokerEpoch": 5, "fenced": -1}, ()),
    ("BROKER_REGISTRATION_CHANGE_RECORD", {"brokerId": 1, "brokerEpoch": 5, "inControlledShutdown": 1}, (FAILURE,)),
    ("BROKER_REGISTRATION_CHANGE_RECORD", {"brokerId": 1, "brokerEpoch": 5, "logDirs": [ID]}, (FAILURE,)),
    ("TOPIC_RECORD", {"name": "orders", "topicId": ID}, ()),
    ("REMOVE_TOPIC_RECORD", {"topicId": ID}, ()),
    ("PARTITION_RECORD", {**PARTITION_ID, **STATE, "leaderEpoch": 0, "partitionEpoch": 0}, ()),
    ("PARTITION_CHANGE_RECORD", {**PARTITION_ID, "isr": [1]}, ()),
    ("PARTITION_CHANGE_RECORD", {**PARTITION_ID, "leader": -1}, (FAILURE, OFFLINE)),
    ("PARTITION_CHANGE_RECORD", {**PARTITION_ID, "leader": 1, "isr": [1], "leaderRecoveryState": 1}, (FAILURE, UNCLEAN)),
    ("CONFIG_RECORD", {"resourceType": 2, "resourceName": "orders", "name": "min.insync.replicas", "value": "2"}, ()),
    ("FEATURE_LEVEL_RECORD", {"name": "metadata.version", "featureLevel": 21}, ()),
    ("CLEAR_ELR_RECORD", {"topicName": "orders"}, ()),
    ("BEGIN_TRANSACTION_RECORD", {}, ()),
    ("END_TRANSACTION_RECORD", {}, ()),
    ("ABORT_TRANSACTION_RECORD", {}, ()),
]
