// The controller: registrations, fencing, topics, elections, ISR changes, reassignment (KRaft's QuorumController). It is one
// that never fails, the one of several that leads (core/cluster/quorum), or one of the brokers (core/cluster/zookeeper). Functions over World; core thread.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/tool_text/answers.h"
#include "core/base/result.h"
#include "core/cluster/model/partition_change.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/topic_rules.h"
#include "core/cluster/world/world.h"

namespace hw::controller {

/// Schedules a check for when the first session can expire, at the controller or in ZooKeeper.
void schedule_fence_check(World& world);
/// A message for the controller.
void on_message(World& world, const msg::Message& message);
/// Runs a periodic task now: ends sessions, rebalances leaders or tries unclean elections.
void run_task(World& world, msg::Decision::What task);
/// Whether the answer takes a decision, rather than what the controller knows already.
bool decides(const World& world, const msg::Message& message);
/// Another one leads from now on: it has heard of no broker yet, and gives each a whole session (tests/data/recorded-quorum).
void take_over(World& world);
/// With ZooKeeper: brokers whose sessions have ended, and those that have new ones, all that are known of at a time.
struct Gone {
  BrokerId broker;
  TextId because;   // its partitions change, and the sentence's arguments
  Texts args;
  causes::Causes cause;
};
void lose(World& world, const std::vector<Gone>& brokers);
void welcome(World& world, const std::vector<ZookeeperSession>& sessions);
/// Whether the registration has exactly these replicas in offline log directories.
bool knows_offline_replicas(const BrokerRegistration& registration, const std::vector<Slot>& slots);
/// A broker reports all of its replicas in offline log directories. They leave their ISRs and cannot be elected.
void set_offline_replicas(World& world, BrokerRegistration& registration, const std::vector<Slot>& slots);
/// Gives partitions back to their preferred leaders.
void rebalance(World& world);
/// The same by a broker that is the controller no more and decided up to there. ZooKeeper takes it where no newer one has decided since; brokers refuse to hear it.
void rebalance_unheard(World& world, BrokerId by, MetadataOffset upto);
/// A new controller has read that, and tells it.
void tell_what_was_unheard(World& world);
/// Tells brokers how far the metadata log reaches; after every event.
void publish(World& world);
/// What an update that was sent then tells of: all that was decided at that moment.
MetadataOffset told_at(const World& world, Time sent);

/// Reads the cluster-wide dynamic settings again after they changed.
void refresh_defaults(World& world);
/// The broker is no part of the cluster any more (UnregisterBroker). It holds nothing: see broker::leave.
Status unregister(World& world, BrokerId broker);

/// The error of Kafka's tools for a topic that does not exist.
Error no_such_topic(const std::string& name);

using Assignment = std::vector<std::vector<BrokerId>>;  // replicas of each partition

/// Creates a topic. Errors in the words of golden/j-errors and a-create-topic.
Status create_topic(World& world, const cmd::TopicCreate& how);
/// The same in two steps: checked and placed by the controller's own rules (ReplicationControlManager.createTopic), then made.
struct NewTopic {
  std::string name;
  TopicConfig config;
  Assignment assignment;
  std::vector<std::optional<cmd::GivenState>> state;  // as in cmd::TopicCreate
};
/// Name and settings, which come before numbers and placement.
Result<TopicConfig> check_new_topic(const World& world, const cmd::TopicCreate& how);
Result<NewTopic> plan_topic(World& world, const cmd::TopicCreate& how);
TopicIndex make_topic(World& world, NewTopic topic);
Status delete_topic(World& world, const std::string& name);
Status add_partitions(World& world, const std::string& name, std::int64_t partitions);
/// The same in two steps. Without an assignment the controller places them.
struct NewPartitions {
  std::string topic;
  Assignment assignment;
};
Result<NewPartitions> plan_partitions(World& world, const std::string& name, std::int64_t count, const std::optional<Assignment>& assignment);
void make_partitions(World& world, NewPartitions partitions);

Status set_topic(World& world, const cmd::SetTopic& how);
Status set_broker(World& world, const cmd::SetBroker& how);
Status set_group(World& world, const cmd::SetGroup& how);
/// New and taken away (no value) settings of one thing: all of them or none.
using SettingChanges = std::vector<std::pair<std::string, std::optional<std::string>>>;
/// Checked as Kafka's broker and controller check them, and put in force unless `check_only`.
Status alter_topic(World& world, const std::string& name, const SettingChanges& changes, bool check_only);
/// Without a broker: the default of all.
Status alter_broker(World& world, std::optional<BrokerId> broker, const SettingChanges& changes, bool check_only);
Status alter_group(World& world, const std::string& group, const SettingChanges& changes, bool check_only);
/// A subscription to clients' metrics (KIP-714) is kept and told; nobody collects.
Status alter_client_metrics(World& world, const std::string& subscription, const SettingChanges& changes, bool check_only);

/// A list of replicas that somebody wrote (validateManualPartitionAssignment). `replication`: how long it has to be.
Status check_manual_assignment(const World& world, const std::vector<BrokerId>& replicas, std::optional<std::size_t> replication);

/// One partition's election on request: NONE, ELECTION_NOT_NEEDED, or why there is no leader.
Error elect_one(World& world, Slot slot, cmd::ElectionKind kind);
Result<std::vector<api::Elected>> elect(World& world, const cmd::Elect& how);
Status reassign(World& world, const cmd::Reassign& how);
/// Reassigns all partitions of the topic that have another number of replicas, or none if one cannot be. Returns their number.
Result<std::size_t> set_replication_factor(World& world, const cmd::TopicReplication& how);
/// Others lead what this broker leads, and it becomes the last replica of what it is preferred for. How many leaders moved.
Result<std::size_t> drain(World& world, BrokerId broker);
/// Tries a clean (or, where allowed, unclean) election for partitions without a leader.
void elect_leaderless(World& world, EventSeq cause);

/// One change of one partition: stores it and reports what changed. False if nothing did.
bool change(World& world, Slot slot, PartitionChange how, Because because, Texts args, const causes::Causes& cause);

bool leads_something(const World& world, BrokerId broker);
/// If a starting broker cannot register because the session of its previous process still lasts, when that session ends.
std::optional<Time> previous_session_end(const World& world, const Broker& broker);

}  // namespace hw::controller
