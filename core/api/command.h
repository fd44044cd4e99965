// Everything that can be asked of a cluster, by a click, a console line, a scenario line or a journal entry. Values.
// This is the table of the language too: the rows of a command are the forms it is typed in and what it does. Reader, writer, help,
// completion and docs/language.md come from them. A new word is its struct here, its place in Command, and the function that carries it
// out (core/cluster for an act, core/scenario/run for a question): without one it does not compile. Questions stand in command_questions.h.
// Errors of executing are Result/Error with Kafka's texts.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/api/command_questions.h"
#include "core/base/choice.h"
#include "core/base/types.h"

namespace hw::cmd {

/// The preset that is meant where none is named (core/cluster/settings/rules.h has them all).
inline constexpr const char* kNewestPreset = "4.4";

// --- the cluster itself ---------------------------------------------------------------------------------------------
/// 0, 1, 2. One by one: GCC 12 holds the elements of an initializer list to be uninitialized wherever this is inlined.
inline std::vector<BrokerId> three_brokers() {
  std::vector<BrokerId> out;
  for (std::int32_t id = 0; id < 3; ++id) out.emplace_back(id);
  return out;
}
struct CreateCluster {
  static constexpr Sort sort = Sort::session;
  static constexpr Row rows[] = {{"cluster brokers=3 | ids=1,2,3 [preset=4.4|4.1|3.9|2.8|0.11|0.8] [seed=N] [racks=a,b,c] [down=3] [controllers=3 | combined=3] [key=value ...]",
                                  "Begins a new cluster at time 0; down= names brokers that are known and do not run, controllers= has so many that vote and may fail, "
                                  "combined= makes the first brokers controllers too; without either one controller decides, and never fails. Up to 2.8 there is ZooKeeper "
                                  "instead, and one of the brokers is the controller. key=value are settings "
                                  "of every broker."}};
  std::vector<BrokerId> ids = three_brokers();
  std::vector<std::string> racks;  // of the brokers, in turn; none for none
  std::string preset = kNewestPreset;  // a version of Kafka
  std::uint64_t seed = 1;
  Settings settings;               // broker settings of every broker
  std::vector<BrokerId> down;      // known to the controller, and stopped
  std::int32_t controllers = 0;    // that vote; 0: one that never fails
  bool combined = false;           // they are the first brokers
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
                                  "Creates a topic, gives it more partitions, deletes it. state= has leader and ISR of each partition (then ELR, last known "
                                  "ELR, replicas being added, being removed) as they are in a cluster that is like this one; nothing: as new."}};
  std::string name;
  std::optional<std::int64_t> partitions;   // absent: num.partitions
  std::optional<std::int64_t> replication;  // absent: default.replication.factor
  std::vector<std::vector<BrokerId>> assignment;
  bool if_not_exists = false;
  Settings settings;
  std::vector<std::optional<GivenState>> state;  // by partition of the assignment; none: all are as new ones
};
struct TopicAlter {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"topic alter NAME partitions=8", "",
                                  "kafka-topics.sh --bootstrap-server localhost:9092 --alter --topic {} --partitions {}"}};
  std::string name;
  std::int64_t partitions = 0;
};
struct TopicDelete {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"topic delete NAME", "", "kafka-topics.sh --bootstrap-server localhost:9092 --delete --topic {}"}};
  std::string name;
};
struct SetTopic {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"set topic NAME key=value ...", "Changes settings while the cluster runs; `key=` takes a setting away."}};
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
                                  "The partition's log begins at that offset from now on; without it, behind all that is committed.",
                                  "kafka-delete-records.sh --bootstrap-server localhost:9092 --offset-json-file <{}, before offset {}>"}};
  PartitionName partition;
  std::int64_t before = -1;  // -1: the high watermark
};
struct ResetOffsets {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"reset-offsets GROUP topic=NAME [to=earliest]",
                                  "Of a real cluster: a group without members reads the topic anew from its beginning, or with to=latest only what comes.",
                                  "kafka-consumer-groups.sh --bootstrap-server localhost:9092 --reset-offsets --group {} --topic {} --to-{} --execute"}};
  std::string group, topic;
  std::string to = "earliest";  // or "latest"
};

// --- brokers --------------------------------------------------------------------------------------------------------
enum class BrokerVerb : std::uint8_t { stop, kill, pause, resume, start };
struct BrokerAction {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {
      {"stop broker N[,N ...]\nstop all", "Controlled shutdown: the broker hands its leaders over, then leaves."},
      {"kill broker N[,N ...] [lose=RECORDS]\nkill all",
       "Ends the process at once; the cluster notices by the session timeout. lose= takes that many unflushed records of each log."},
      {"pause broker N[,N ...]\npause all", "The process hangs (SIGSTOP): it holds its connections and does nothing."},
      {"resume broker N[,N ...]\nresume all", "A paused process goes on."},
      {"start broker N[,N ...]\nstart all", "Starts a stopped or killed broker again; it keeps its logs."}};
  BrokerVerb verb = BrokerVerb::stop;
  std::optional<BrokerId> broker;  // absent: all that it applies to
  std::int64_t lose_records = 0;   // power loss: the last unflushed records of each of its logs are gone when it returns
};
struct ControllerAction {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"stop controller [N]", ""}, {"kill controller [N]", ""}, {"pause controller [N]", ""}, {"resume controller N", ""}, {"start controller N", ""}};
  BrokerVerb verb = BrokerVerb::stop;
  std::optional<std::int32_t> controller;  // node.id; absent: the one that leads
};
/// ZooKeeper fails as a whole, or not at all.
struct ZookeeperStop {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"stop zookeeper", " Up to preset 2.8: nobody is elected, no ISR changes and no session ends; brokers and clients go on with what there is.",
                                  "zookeeper-server-stop.sh"}};
};
struct ZookeeperStart {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"start zookeeper", "", "zookeeper-server-start.sh -daemon <zookeeper.properties>"}};
};
struct ControllerAdd {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"controller add N [as=voter]",
                                  "A new controller starts, follows the metadata log, and votes once it has caught up; with as=observer it does not, until it is "
                                  "added without. remove: a voter votes no more, and runs on as an observer; an observer that has stopped leaves for good.",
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
                                  "A new broker joins the cluster, and holds nothing until replicas are moved to it or topics are created. remove: one that has "
                                  "stopped and holds no replicas leaves it for good.",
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
struct KillLeader {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"kill leader TOPIC-N", "", "kill -s KILL <pid of the leader of {}>"}};
  PartitionName partition;
};
/// As an administrator does it: its partitions' replicas in another order, then a preferred leader election.
struct Drain {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"drain broker N",
                                  "Before maintenance: hands what the broker leads to other in-sync replicas, and makes it no partition's "
                                  "preferred leader.",
                                  "kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --reassignment-json-file <its partitions, "
                                  "with broker {} last> --execute; kafka-leader-election.sh --bootstrap-server localhost:9092 "
                                  "--election-type preferred --all-topic-partitions"}};
  BrokerId broker;
};
/// Lag and disk delays go to 0.
struct BringBack {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"bring-back", "Starts, resumes, heals and thaws everything."}};
};
struct DropBelowMinIsr {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"drop-below-min-isr TOPIC-N [how=stop]",
                                  "Stops as many in-sync followers as bring the partition's ISR below min.insync.replicas, at once; how=kill "
                                  "ends their processes, which the cluster notices by the session timeout."}};
  PartitionName partition;
  std::string how = "stop";  // or "kill"
};

// --- faults ---------------------------------------------------------------------------------------------------------
struct LagBroker {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"lag broker N 800ms",
                                  "Every replication fetch of the broker takes that much longer; 0 takes it away."}};
  BrokerId broker;
  Duration lag;
};
struct SlowDisk {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"slow-disk broker N 50ms", "Every append to a log of the broker takes that much longer; of a controller: to its metadata log, for which decisions wait."}};
  BrokerId broker;
  Duration delay;
};
struct SlowController {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"slow-disk controller N 200ms", ""}};
  std::int32_t controller = -1;
  Duration delay;
};
/// A<->B is two commands, here and below.
struct LinkDelay {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"delay 1->2 200ms\ndelay 1<->2 200ms\ndelay controller->2 200ms", "Added to each message of the link."}};
  NodeId from, to;
  Duration delay;  // 0 takes it away
};
struct LinkJitter {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"jitter 1->2 50ms", "Up to that much more for each message, by chance; their order is kept."}};
  NodeId from, to;
  Duration jitter;
};
/// TCP's retransmission: after 200 ms, then twice as long each time.
struct LinkLoss {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"loss 1->2 10%", "Each packet is lost with that chance and sent again, as TCP does."}};
  NodeId from, to;
  double fraction = 0;  // 0..1
};
struct LinkCut {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"cut 1->2\ncut 1<->2", "Nothing arrives in that direction until heal."}};
  NodeId from, to;
};
struct Heal {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"heal\nheal 1->2", "Takes the faults of all links, or of one, away."}};
  std::optional<std::pair<NodeId, NodeId>> link;
};
struct ReplicaFreeze {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"freeze replica TOPIC-N BROKER", "The broker's fetcher leaves this replica alone."},
                                 {"thaw replica TOPIC-N BROKER", "The frozen replica goes on."}};
  PartitionName partition;
  BrokerId broker;
  bool frozen = true;
};
struct ReplicaSlow {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"slow replica TOPIC-N BROKER 500ms",
                                  "The follower waits that long before each of its fetches of the partition."}};
  PartitionName partition;
  BrokerId broker;
  Duration delay;
};
/// Whoever waits for an answer sees a disconnect.
struct DropPacket {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"drop packet N", "The message and its connection are lost."}};
  MessageId message;
};
/// As a full queue does it: the connection keeps its order.
struct HoldPacket {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"hold packet N 500ms", "The message arrives that much later, and what was sent behind it on the same way not before it."}};
  MessageId message;
  Duration delay;
};

// --- clients --------------------------------------------------------------------------------------------------------
struct Produce {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"produce TOPIC-N [count=10] [acks=all] [key=value ...]\nproduce TOPIC [count=10] ...",
                                  "Sends records, waits until each is acknowledged or failed, and prints how many were."}};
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
                                  "A producer that goes on sending; its ledger tells what became of its records. `send` sends one more, as "
                                  "that producer does, and waits until it is acknowledged or failed. With transactional.id=T it writes in transactions, and commits "
                                  "each after commit.every.ms; commit and abort end one at once. With keys=5 its records have so many keys by turns, and with "
                                  "tombstones=10 each tenth deletes its key."}};
  std::string name;
  std::string topic;
  Settings settings;
};
/// From the next batch on.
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
                                  "A member of a group; killed, the group notices by session timeout. With share=true it is one of a share group, whose members "
                                  "take records of the same partitions; work.ms is what it needs for each, acknowledge=release or reject what it says of them."}};
  std::string name;
  std::string group;
  std::vector<std::string> topics;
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
                                  "Asks the controller to elect leaders, as kafka-leader-election does."}};
  ElectionKind kind = ElectionKind::preferred;
  std::optional<std::string> topic;         // absent: all topics
  std::optional<std::int32_t> partition;    // absent: all of the topic's
};
struct Reassign {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"reassign TOPIC-N replicas=2,3 [throttle=BYTES] [alive=1,2,3]\nreassign cancel TOPIC-N",
                                  "Moves a partition's replicas to other brokers. alive: refused if one of these is down, as "
                                  "kafka-reassign-partitions does."}};
  PartitionName partition;
  std::vector<BrokerId> replicas;           // empty: cancel
  std::optional<std::int64_t> throttle_bytes_per_s;
  std::vector<BrokerId> alive;              // Kafka's tool refuses a whole plan where one of these is down; its API does not
};
struct ReassignList {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"reassign list", "", "kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --list"}};
};

// --- time -----------------------------------------------------------------------------------------------------------
struct Advance {
  static constexpr Sort sort = Sort::time;
  static constexpr Row rows[] = {{"advance 10s", "Runs the cluster for so long."}};
  Duration span;
};
/// Time then keeps pace with the clock.
struct Listen {
  static constexpr Sort sort = Sort::session;
  static constexpr Row rows[] = {{"listen [PORT]", "Opens a port for each broker, from PORT (9092) on: real clients can connect."}};
  std::int32_t port = 9092;  // of the first broker; 0: any free ones
};
struct Settle {
  static constexpr Sort sort = Sort::time;
  static constexpr Row rows[] = {{"settle [limit=60s]", "Runs until nothing but idle traffic is left."}};
  Duration limit = secs(60);
};
struct Step {
  static constexpr Sort sort = Sort::time;
  static constexpr Row rows[] = {{"step [N]", "Runs the next N events, and what else is due at the moment of the last one."}};
  std::int64_t count = 1;
};

/// Clusters that run on their own are read only until then.
struct Unlock {
  static constexpr Sort sort = Sort::session;
  static constexpr Row rows[] = {{"unlock CLUSTER", "Lets a real cluster be changed from here; CLUSTER is its name, so that nobody means another."}};
  std::string cluster;
};
struct Lock {
  static constexpr Sort sort = Sort::session;
  static constexpr Row rows[] = {{"lock", "A real cluster can only be looked at again."}};
};
struct Help {
  static constexpr Sort sort = Sort::session;
  static constexpr Row rows[] = {{"help [COMMAND]", "The commands, or one of them."}};
  std::string topic;
};

/// All commands, in the order of help.
struct Commands
    : Types<CreateCluster, TopicCreate, TopicAlter, TopicDelete, SetTopic, SetBroker, SetGroup, DeleteRecords, ResetOffsets, BrokerAction, ControllerAction, ControllerAdd, ControllerRemove,
            ZookeeperStop, ZookeeperStart, BrokerAdd, BrokerRemove,
            KillLeader, Drain, BringBack, DropBelowMinIsr, LagBroker, SlowDisk, SlowController, LinkDelay, LinkJitter, LinkLoss, LinkCut, Heal, ReplicaFreeze, ReplicaSlow,
            DropPacket, HoldPacket, Produce, ProducerStart, ProducerSet, ProducerSend, ProducerCommit, ProducerAbort, ProducerStop, ConsumerStart, ConsumerStop, Elect, Reassign,
            ReassignList, Advance, Listen, Settle, Step, Describe, Topics, Offsets, Log, Groups, Ledger, Events, Why, WhatIf, Future, Brokers, Health, Quorum, Configs,
            Packet, Transcript, Record, Transactions, Find, Unlock, Lock, Help> {};
using Command = Choice<Commands>;

inline Sort sort_of(const Command& command) {
  return visit([](const auto& c) { return std::decay_t<decltype(c)>::sort; }, command);
}

}  // namespace hw::cmd

namespace hw {
using cmd::Command;
}
