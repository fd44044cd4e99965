// Everything that can be asked of a cluster, by a click, a console line, a scenario line or a journal entry. Values.
// This is the table of the language too: the rows of a command are the forms it is typed in and what it does. Reader, writer, help,
// completion and docs/language.md come from them. A new word is its struct here, its place in Command, and the function that carries it
// out (core/cluster for an act, core/scenario/session for a question): without one it does not compile.
// Questions stand in command_questions.h.
// Errors of executing are Result/Error with Kafka's texts.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/api/broker_faults.h"
#include "core/api/command_injections.h"
#include "core/api/command_questions.h"
#include "core/api/command_racks.h"
#include "core/api/command_services.h"
#include "core/api/command_tools.h"
#include "core/base/choice.h"
#include "core/base/types.h"

namespace hw::cmd {

/// The preset that is meant where none is named (core/cluster/settings/rules.h has them all).
inline constexpr const char* kNewestPreset = "4.4";

// --- the cluster itself ---------------------------------------------------------------------------------------------
struct CreateCluster {
  static constexpr Sort sort = Sort::session;
  static constexpr Row rows[] = {{"cluster brokers=3 | ids=1,2,3 [preset=4.4|4.1|3.9|2.8|0.11|0.8] [seed=N] [racks=a,b,c] "
                                  "[down=3] [controllers=3 | combined=3 | voters=1,2,3] [controller-racks=a,b,c] "
                                  "[names=kafka-a:1,kafka-b:2] "
                                  "[files=a.properties:1] [services=zoo:zookeeper,ui:other] [compose-topics=TOPIC] [tools=3.3] "
                                  "[rules=0.3] [key=value ...]",
                                  "help.cluster"_msg}};
  std::vector<BrokerId> ids = {BrokerId(0), BrokerId(1), BrokerId(2)};
  std::vector<std::string> racks;  // of the brokers, in turn; none for none
  std::string preset = kNewestPreset;  // a version of Kafka
  std::uint64_t seed = 1;
  Settings settings;               // broker settings of every broker
  std::vector<BrokerId> down;      // known to the controller, and stopped
  std::int32_t controllers = 0;    // that vote; 0: one that never fails
  bool combined = false;           // they are the first brokers
  std::vector<BrokerId> voters;    // Node ids of the controllers, in place of `controllers`. One that is also in `ids` is combined.
  std::vector<std::string> controller_racks;  // The racks of the dedicated controllers, in turn.
  std::string rules;               // The release of Highwater whose rules apply, such as "0.3". Empty for this release.
  std::vector<std::string> corrected;  // Names of that release's rules that do not apply. It finds the rule that a run depends on.
  std::vector<std::pair<std::string, BrokerId>> names;  // The services and containers of the nodes. The first of a node is shown.
  std::vector<std::pair<std::string, BrokerId>> files;  // The end of the path of each node's properties file.
  std::vector<Service> services;            // A node whose service has only defaults needs no entry.
  std::vector<std::string> compose_topics;  // What follows `topic create` for each topic that `up` creates in an empty cluster.
  std::string tools;                        // The Kafka version of the command line tools, such as "3.3". Empty for the preset's.
};

// --- topics ---------------------------------------------------------------------------------------------------------
/// How a partition stands in a cluster that somebody looked at, where it is not as a new one would be. leader: kNoBroker for none.
struct GivenState {
  BrokerId leader = kNoBroker;
  std::vector<BrokerId> isr, elr, last_known_elr, adding, removing;
  bool operator==(const GivenState&) const = default;
};
struct TopicCreate {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"topic create NAME [partitions=6] [replication=3] [if-not-exists] [key=value ...]\n"
                                  "topic create NAME assignment=1:2:3,2:3:1 [state=1/1:2,none/3] [key=value ...]",
                                  "help.topic"_msg}};
  std::string name;
  std::optional<std::int64_t> partitions;   // absent: num.partitions
  std::optional<std::int64_t> replication;  // absent: default.replication.factor
  std::vector<std::vector<BrokerId>> assignment;
  bool if_not_exists = false;
  Settings settings;
  std::vector<std::optional<GivenState>> state;  // by partition of the assignment; none: all are as new ones
  bool as_tool = false;  // The line names Kafka's tool. Only the output differs, so it is not stored.
};
struct TopicAlter {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"topic alter NAME partitions=8", ""}};
  std::string name;
  std::int64_t partitions = 0;
};
struct TopicReplication {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"topic alter NAME replication=3 [throttle=BYTES]", "help.topic.replication"_msg}};
  std::string name;
  std::int64_t replication = 0;
  std::optional<std::int64_t> throttle_bytes_per_s;
};
struct TopicDelete {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"topic delete NAME", ""}};
  std::string name;
};
struct SetTopic {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"set topic NAME key=value ...", "help.set"_msg}};
  std::string name;
  std::string key;
  std::optional<std::string> value;  // absent: taken away
};
struct SetBroker {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"set broker N key=value ...\nset broker default key=value ...", ""}};
  std::optional<BrokerId> broker;  // absent: the cluster-wide default
  std::string key;
  std::optional<std::string> value;
};

struct SetGroup {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"set group G key=value ...", ""}};
  std::string name;
  std::string key;
  std::optional<std::string> value;  // absent: taken away
};

/// As kafka-delete-records does (KIP-107).
struct DeleteRecords {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"delete-records TOPIC-N [before=OFFSET]",
                                  "help.delete_records"_msg,
                                  "kafka-delete-records.sh --bootstrap-server localhost:9092 --offset-json-file <{}, before offset {}>"}};
  PartitionName partition;
  std::int64_t before = -1;  // -1: the high watermark
};
struct ResetOffsets {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"reset-offsets GROUP topic=NAME [to=earliest]",
                                  "help.reset_offsets"_msg}};
  std::string group, topic;
  std::string to = "earliest";  // or "latest", an offset, or an ISO 8601 date and time
};
/// Shows what ResetOffsets would commit, as `kafka-consumer-groups --reset-offsets --dry-run` does.
struct PreviewOffsets {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"preview-offsets GROUP topic=NAME [to=earliest]", "help.preview_offsets"_msg}};
  std::string group, topic;
  std::string to = "earliest";
};

// --- brokers --------------------------------------------------------------------------------------------------------
struct BrokerAction {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {
      {"stop broker N[,N ...]\nstop all", "help.stop_broker"_msg},
      {"kill broker N[,N ...] [lose=RECORDS]\nkill all",
       "help.kill_broker"_msg},
      {"pause broker N[,N ...]\npause all", "help.pause_broker"_msg},
      {"resume broker N[,N ...]\nresume all", "help.resume_broker"_msg},
      {"start broker N[,N ...] [disk=empty]\nstart all", "help.start_broker"_msg}};
  BrokerVerb verb = BrokerVerb::stop;
  std::optional<BrokerId> broker;  // absent: all that it applies to
  std::int64_t lose_records = 0;   // power loss: the last unflushed records of each of its logs are gone when it returns
  bool empty_disk = false;         // It starts with replaced disks, and so without its logs.
};
struct ControllerAction {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"stop controller [N]", ""}, {"kill controller [N]", ""}, {"pause controller [N]", ""}, {"resume controller N", ""}, {"start controller N", ""}};
  BrokerVerb verb = BrokerVerb::stop;
  std::optional<std::int32_t> controller;  // node.id; absent: the one that leads
};
/// The ensemble serves while most of its members run.
struct ZookeeperStop {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"stop zookeeper [member=NAME]", "help.stop_zookeeper"_msg,
                                  "zookeeper-server-stop.sh"}};
  std::string member;  // One of CreateCluster::services. It is empty for the whole ensemble.
};
struct ZookeeperStart {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"start zookeeper [member=NAME]", "", "zookeeper-server-start.sh -daemon <zookeeper.properties>"}};
  std::string member;
};
struct ControllerAdd {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"controller add N [as=voter]",
                                  "help.controller"_msg,
                                  "kafka-metadata-quorum.sh --bootstrap-server localhost:9092 --command-config <server.properties of controller {}> add-controller"}};
  std::int32_t controller = -1;             // node.id
  std::string as = "voter";                 // or "observer"
};
struct ControllerRemove {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"controller remove N", "",
                                  "kafka-metadata-quorum.sh --bootstrap-server localhost:9092 remove-controller --controller-id {} --controller-directory-id <its directory.id>"}};
  std::int32_t controller = -1;
};
struct BrokerAdd {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"broker add N [rack=NAME]",
                                  "help.broker"_msg,
                                  "kafka-server-start.sh -daemon <server.properties of broker {}>"}};
  BrokerId broker;
  std::string rack;
};
struct BrokerRemove {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"broker remove N", "",
                                  "kafka-cluster.sh unregister --bootstrap-server localhost:9092 --id {}"}};
  BrokerId broker;
};
/// What `docker rm` does to a broker that is down.
struct ContainerRemove {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"broker remove-container N [disk=empty]", "", "docker rm <container of broker {}>"}};
  BrokerId broker;
  std::string disk;  // "empty" if no volume holds the logs.
};
struct KillLeader {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"kill leader TOPIC-N", "", "kill -s KILL <pid of the leader of {}>"}};
  PartitionName partition;
};
/// As an administrator does it: its partitions' replicas in another order, then a preferred leader election.
struct Drain {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"drain broker N",
                                  "help.drain"_msg,
                                  "kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --reassignment-json-file <its partitions, "
                                  "with broker {} last> --execute; kafka-leader-election.sh --bootstrap-server localhost:9092 "
                                  "--election-type preferred --all-topic-partitions"}};
  BrokerId broker;
};
struct BringBack {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"bring-back", "help.bring_back"_msg}};
};
struct DropBelowMinIsr {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"drop-below-min-isr TOPIC-N [how=stop]",
                                  "help.drop_below_min_isr"_msg}};
  PartitionName partition;
  std::string how = "stop";  // or "kill"
};

// --- faults ---------------------------------------------------------------------------------------------------------
struct SlowController {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"slow-disk controller N 200ms", ""}};
  std::int32_t controller = -1;
  Duration delay;
};
/// A<->B is two commands, here and below.
struct LinkDelay {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"delay 1->2 200ms\ndelay 1<->2 200ms\ndelay controller->2 200ms", "help.delay"_msg}};
  NodeId from, to;
  Duration delay;  // 0 takes it away
};
struct LinkJitter {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"jitter 1->2 50ms", "help.jitter"_msg}};
  NodeId from, to;
  Duration jitter;
};
/// TCP's retransmission: after 200 ms, then twice as long each time.
struct LinkLoss {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"loss 1->2 10%", "help.loss"_msg}};
  NodeId from, to;
  double fraction = 0;  // 0..1
};
struct LinkCut {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"cut 1->2\ncut 1<->2", "help.cut"_msg}};
  NodeId from, to;
};
struct Heal {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"heal\nheal 1->2", "help.heal"_msg}};
  std::optional<std::pair<NodeId, NodeId>> link;
};
struct ReplicaFreeze {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"freeze replica TOPIC-N BROKER", "help.freeze"_msg},
                                 {"thaw replica TOPIC-N BROKER", "help.thaw"_msg}};
  PartitionName partition;
  BrokerId broker;
  bool frozen = true;
};
struct ReplicaSlow {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"slow replica TOPIC-N BROKER 500ms",
                                  "help.slow_replica"_msg}};
  PartitionName partition;
  BrokerId broker;
  Duration delay;
};
/// Whoever waits for an answer sees a disconnect.
struct DropPacket {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"drop packet N", "help.drop_packet"_msg}};
  MessageId message;
};
/// As a full queue does it: the connection keeps its order.
struct HoldPacket {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"hold packet N 500ms", "help.hold_packet"_msg}};
  MessageId message;
  Duration delay;
};

// --- clients --------------------------------------------------------------------------------------------------------
struct Produce {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"produce TOPIC-N [count=10] [acks=all] [key=value ...]\nproduce TOPIC [count=10] ...",
                                  "help.produce"_msg}};
  std::string topic;
  std::optional<std::int32_t> partition;  // absent: by key
  std::int64_t count = 1;
  Settings settings;                      // of a producer
};
/// Settings of Kafka: acks, batch.size, linger.ms, retries, retry.backoff.ms, delivery.timeout.ms, request.timeout.ms,
/// enable.idempotence, max.in.flight.requests.per.connection, max.block.ms. Settings of ours: rate (records a second), partition (fixed),
/// key (none|sequence|random:N|fixed:TEXT), keys (so many, by turns), tombstones (one of so many records), serializer (string|integer|bytes),
/// record.size (bytes of a value), count (stop after so many).
struct ProducerStart {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"producer start P topic=NAME [rate=50/s] [acks=1] [key=value ...]",
                                  "help.producer"_msg}};
  std::string name;
  std::string topic;
  Settings settings;
};
/// It also applies to queued records and retries.
struct ProducerSet {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"producer set P key=value ...", ""}};
  std::string name;
  Settings settings;
};
/// Over a connection of its own. The window shows the record's way.
struct ProducerSend {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"producer send P [key=value ...]", ""}};
  std::string name;
  Settings settings;  // other ones than the producer's
};
/// One more record joins the running producer's own queue. The window follows that record.
struct ProducerQueue {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"producer queue P", ""}};
  std::string name;
};
/// Of a producer with a transactional.id.
struct ProducerCommit {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"producer commit P", ""}};
  std::string name;
};
struct ProducerAbort {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"producer abort P", ""}};
  std::string name;
};
/// Sends what it has, then ends. Its ledger stays.
struct ProducerStop {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"producer stop P", "", "kill -s TERM <pid of producer {}>"}};
  std::string name;
};
/// Settings: auto.offset.reset, partition.assignment.strategy (range, roundrobin, cooperative-sticky), session.timeout.ms,
/// heartbeat.interval.ms, max.poll.interval.ms, enable.auto.commit, auto.commit.interval.ms, fetch.max.wait.ms, client.rack,
/// isolation.level.
struct ConsumerStart {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"consumer start C group=G topic=NAME[,NAME] [key=value ...]",
                                  "help.consumer"_msg}};
  std::string name;
  std::string group;
  std::vector<std::string> topics;
  Settings settings;
};
struct ConsumerSet {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"consumer set C key=value ...", ""}};
  std::string name;
  Settings settings;
};
struct ConsumerStop {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"consumer stop C\nconsumer kill C", ""}};
  std::string name;
  bool kill = false;  // vanishes instead of leaving its group
};

// --- administration -------------------------------------------------------------------------------------------------
enum class ElectionKind : std::uint8_t { preferred, unclean };
struct Elect {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"elect preferred TOPIC[-N]\nelect unclean TOPIC[-N]\nelect preferred all",
                                  "help.elect"_msg}};
  ElectionKind kind = ElectionKind::preferred;
  std::optional<std::string> topic;         // absent: all topics
  std::optional<std::int32_t> partition;    // absent: all of the topic's
};
struct Reassign {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"reassign TOPIC-N replicas=2,3 [throttle=BYTES] [alive=1,2,3]\nreassign cancel TOPIC-N",
                                  "help.reassign"_msg}};
  PartitionName partition;
  std::vector<BrokerId> replicas;           // empty: cancel
  std::optional<std::int64_t> throttle_bytes_per_s;
  std::vector<BrokerId> alive;              // Kafka's tool refuses a whole plan where one of these is down; its API does not
};
struct ReassignList {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"reassign list [plan=JSON]", ""}};
  std::string plan;  // With it, the answer is that of --verify.
  bool as_tool = false;  // The line names Kafka's tool, which needs a controller.
};

// --- time -----------------------------------------------------------------------------------------------------------
struct Advance {
  static constexpr Sort sort = Sort::time;
  static constexpr Row rows[] = {{"advance 10s", "help.advance"_msg}};
  Duration span;
};
/// Time then keeps pace with the clock.
struct Listen {
  static constexpr Sort sort = Sort::session;
  static constexpr Row rows[] = {{"listen [PORT]", "help.listen"_msg}};
  std::int32_t port = 9092;  // of the first broker; 0: any free ones
};
struct Settle {
  static constexpr Sort sort = Sort::time;
  static constexpr Row rows[] = {{"settle [limit=60s]", "help.settle"_msg}};
  Duration limit = secs(60);
};
struct Step {
  static constexpr Sort sort = Sort::time;
  static constexpr Row rows[] = {{"step [N]", "help.step"_msg}};
  std::int64_t count = 1;
};

/// Clusters that run on their own are read only until then.
struct Unlock {
  static constexpr Sort sort = Sort::session;
  static constexpr Row rows[] = {{"unlock CLUSTER", "help.unlock"_msg}};
  std::string cluster;
};
struct Lock {
  static constexpr Sort sort = Sort::session;
  static constexpr Row rows[] = {{"lock", "help.lock"_msg}};
};
struct Help {
  static constexpr Sort sort = Sort::session;
  static constexpr Row rows[] = {{"help [COMMAND]", "help.help"_msg}};
  std::string topic;
};

/// All commands, in the order of help.
struct Commands
    : Types<CreateCluster, TopicCreate, TopicAlter, TopicReplication, TopicDelete, SetTopic, SetBroker, SetGroup, DeleteRecords, ResetOffsets, BrokerAction, ControllerAction, ControllerAdd, ControllerRemove,
            ZookeeperStop, ZookeeperStart, RackAction, BrokerAdd, BrokerRemove, ContainerRemove, RollingRestart, Balance,
            KillLeader, Drain, BringBack, DropBelowMinIsr, LagBroker, SlowDisk, SlowController, DiskSize, FailDisk, Bandwidth,
            LinkDelay, LinkJitter, LinkLoss, LinkCut, Heal, RackLink, ClientLink, ReplicaFreeze, ReplicaSlow, DropPacket, HoldPacket, Inject, Injections, Uninject,
            Produce, ProducerStart, ProducerSet, ProducerSend, ProducerQueue, ProducerCommit, ProducerAbort, ProducerStop,
            ConsumerStart, ConsumerSet, ConsumerStop, Terminal, ToolStart, ToolInput, ToolClose,
            ToolFindCoordinator, ToolCommit, ToolDeleteGroup, Elect, Reassign,
            ReassignList, ReassignPlan, Advance, Listen, Settle, Step, WaitFor, Describe, Topics, Offsets, Log, Groups, Ledger, Latency, Events, Why, WhatIf, Future, Brokers, LogDirs, Health, Quorum, Configs,
            Packet, Transcript, Record, Transactions, Find, PreviewOffsets, Unlock, Lock, Help> {};
using Command = Choice<Commands>;

inline Sort sort_of(const Command& command) {
  return visit([](const auto& c) { return std::decay_t<decltype(c)>::sort; }, command);
}

}  // namespace hw::cmd

extern template struct hw::choice::Table<hw::cmd::Commands>;

namespace hw {
using cmd::Command;
}
