// What the controller has decided, as a log that brokers follow: each broker sees it up to its own offset.
// (KRaft: __cluster_metadata and MetadataImage; see golden/*/trace.txt "controller metadata log".)
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/search.h"
#include "core/base/types.h"
#include "core/cluster/settings/config.h"

namespace hw {

/// PartitionRegistration. Immutable; a change makes a new one.
struct PartitionState {
  std::vector<BrokerId> replicas, isr, elr, last_known_elr, adding, removing;
  BrokerId leader{-1};
  LeaderEpoch leader_epoch{0};
  PartitionEpoch partition_epoch{0};
  bool recovering = false;  // LeaderRecoveryState
  bool untold = false;      // written into ZooKeeper by a broker that was the controller no more: no broker hears of it
  bool is_reassigning() const { return !adding.empty() || !removing.empty(); }
  bool operator==(const PartitionState&) const = default;
};
using PartitionStateRef = std::shared_ptr<const PartitionState>;

inline bool contains(const std::vector<BrokerId>& list, BrokerId broker) { return is_among(list, broker); }

/// Where the broker stands in a list of them; -1: nowhere. Ids are usually consecutive, so its place follows from its id; else it is looked for.
template <class List>
std::int32_t place_by_id(const List& brokers, BrokerId id) {
  const auto count = static_cast<std::int32_t>(brokers.size());
  const std::int64_t distance = brokers.empty() ? -1 : std::int64_t{id.v} - brokers.front().id.v;
  for (const std::int64_t guess : {distance, distance - 1})
    if (guess >= 0 && guess < count && brokers[static_cast<std::size_t>(guess)].id == id) return static_cast<std::int32_t>(guess);
  for (std::int32_t i = 0; i < count; ++i)
    if (brokers[static_cast<std::size_t>(i)].id == id) return i;
  return -1;
}

struct Partition {
  TopicPartition tp;
  bool deleted = false;
  BrokerId last_leader{-1};    // who took over last: the newest leader that has led
  LeaderEpoch last_leader_epoch{-1};
  EventSeq leader_event{0};    // of the newest change of leader, of ISR (at first: of its topic's creation): causes of what follows
  EventSeq isr_event{0};
  EventSeq reassign_event{0};  // of the newest reassignment
  std::int32_t unclean_elections = 0;  // so many leaders were not known to have everything
  /// Newest last; older ones are kept while a broker may still see them.
  std::vector<std::pair<MetadataOffset, PartitionStateRef>> versions;
  const PartitionState& now() const { return *versions.back().second; }
};

struct Topic {
  TopicIndex index;
  std::string name, id;  // id: Kafka's base64 of the topic id
  bool internal = false;
  bool deleted = false;
  MetadataOffset created, removed{INT64_MAX};
  TopicConfig config;
  std::vector<Slot> slots;  // by partition number
  EventSeq event{0};         // its creation
  EventSeq config_event{0};  // newest change of a setting of its own
  /// What `config` was before each change that a broker may not have applied yet, oldest first.
  std::vector<std::pair<MetadataOffset, TopicConfig>> replaced_configs;
};

/// What the controller knows of a broker. `since` lets a broker's older view be answered.
struct BrokerRegistration {
  BrokerId id;
  std::string rack;
  bool registered = false;   // ever
  bool fenced = true;
  bool shutting_down = false;
  BrokerEpoch epoch{-1};
  std::int64_t incarnation = 0;
  MetadataOffset shutdown_offset{-1};  // of the record that began its controlled shutdown
  Time last_contact;
  bool has_session = false;  // The active controller has heard from it. Its session ends a timeout after `last_contact`.
  MetadataOffset reported;   // the metadata it has applied, by its last heartbeat
  std::vector<std::pair<MetadataOffset, bool>> alive_versions;  // newest last: unfenced or not
  std::map<Slot, MetadataOffset> offline_replicas;              // Those in offline log directories, with the record that says so.
  bool active() const { return registered && !fenced && !shutting_down; }
};

/// One record of the metadata log: which thing changed.
struct MetadataRecord {
  enum class Kind : std::uint8_t { partition, broker, topic, config } kind = Kind::partition;
  std::int32_t index = 0;  // slot, broker id or topic index
};

/// What a stretch of the metadata log is about.
struct MetadataChanges {
  MetadataOffset from, upto;
  /// Partitions that changed, with each broker that has or had a replica of it by what anybody may still see: rising.
  std::vector<std::pair<BrokerId, Slot>> replicas;
  std::vector<TopicIndex> gone;         // topics that were deleted
  std::set<std::int32_t> configured;    // topics with other settings; -1: all of them
};

/// The dynamic settings of one broker, group or subscription. They are empty if it has none.
template <class Owner>
const cmd::Settings& settings_under(const std::map<Owner, cmd::Settings>& all, const Owner& owner) {
  static const cmd::Settings kNone;
  const auto found = all.find(owner);
  return found == all.end() ? kNone : found->second;
}

/// The dynamic broker settings before a change.
struct ReplacedBrokerSettings {
  cmd::Settings defaults;
  std::map<BrokerId, cmd::Settings> brokers;
};

class Metadata {
 public:
  MetadataOffset offset() const { return MetadataOffset{static_cast<std::int64_t>(log_.size())}; }
  const MetadataRecord& record(MetadataOffset at) const { return log_[static_cast<std::size_t>(at.v)]; }
  MetadataOffset append(MetadataRecord record);
  /// Brokers apply the same stretches one after the other: the newest that was asked for is kept.
  std::shared_ptr<const MetadataChanges> changes(MetadataOffset from, MetadataOffset upto);

  std::vector<Topic>& topics() { return topics_; }
  const std::vector<Topic>& topics() const { return topics_; }
  Topic* find(const std::string& name);
  const Topic* find(const std::string& name) const;
  /// Also of a deleted topic; null if the id was never given.
  const Topic* find_id(const std::string& id) const;
  const Topic& topic(TopicIndex index) const { return topics_[static_cast<std::size_t>(index.v)]; }
  Topic& topic(TopicIndex index) { return topics_[static_cast<std::size_t>(index.v)]; }

  /// Replicas of all partitions, also of deleted ones.
  std::int64_t replicas() const { return replicas_; }
  /// Another topic whose name is the same where . and _ are one, as in the names of metrics; null if there is none.
  const Topic* find_colliding(const std::string& name) const;
  std::vector<Partition>& partitions() { return partitions_; }
  const std::vector<Partition>& partitions() const { return partitions_; }
  const Partition& partition(Slot slot) const { return partitions_[static_cast<std::size_t>(slot.v)]; }
  /// {-1} where there is no such partition.
  Slot slot_of(TopicPartition tp) const {
    // As sizes, numbers below 0 are too large.
    const auto topic = static_cast<std::size_t>(tp.topic.v), partition = static_cast<std::size_t>(tp.partition.v);
    return topic < topics_.size() && partition < topics_[topic].slots.size() ? topics_[topic].slots[partition] : Slot{-1};
  }
  /// {-1} also where the partition was deleted.
  Slot live_slot_of(TopicPartition tp) const {
    const Slot slot = slot_of(tp);
    return slot.v < 0 || partition(slot).deleted ? Slot{-1} : slot;
  }
  Partition& partition(Slot slot) { return partitions_[static_cast<std::size_t>(slot.v)]; }
  const PartitionState& state(TopicPartition tp) const { return partition(slot_of(tp)).now(); }
  std::string name_of(TopicPartition tp) const;  // "test_repli-0"

  Topic& add_topic(std::string name, std::string id, TopicConfig config);
  Slot add_partition(Topic& topic, PartitionState state);
  /// Appends a PARTITION_CHANGE record. `oldest_needed`: what the slowest broker has applied; older versions are dropped.
  void change_partition(Slot slot, PartitionState state, MetadataOffset oldest_needed);
  /// The newest state at or before `seen`; null if it did not exist then.
  const PartitionStateRef& shared_state_seen(Slot slot, MetadataOffset seen) const;
  const PartitionState* state_seen(Slot slot, MetadataOffset seen) const { return shared_state_seen(slot, seen).get(); }
  bool topic_seen(const Topic& topic, MetadataOffset seen) const { return topic.created < seen && topic.removed >= seen; }

  std::vector<BrokerRegistration> brokers;  // in the order of the cluster's broker list
  BrokerRegistration* broker(BrokerId id);
  const BrokerRegistration* broker(BrokerId id) const;
  bool alive_seen(BrokerId id, MetadataOffset seen) const;
  /// Whether the broker's replica is in an offline log directory, according to the records before `seen`.
  bool in_offline_dir(BrokerId id, Slot slot, MetadataOffset seen = MetadataOffset{INT64_MAX}) const;
  bool active(BrokerId id) const {
    const BrokerRegistration* b = broker(id);
    return b != nullptr && b->active();
  }

  cmd::Settings dynamic_defaults;                       // cluster-wide dynamic broker settings
  std::map<BrokerId, cmd::Settings> dynamic_brokers;    // of single brokers
  std::map<std::string, cmd::Settings> dynamic_groups;  // of single groups (consumer.session.timeout.ms, ...)
  std::map<std::string, cmd::Settings> client_metrics;  // subscriptions to clients' metrics (KIP-714)
  /// One entry for each change that a broker may not have applied yet, oldest first.
  std::vector<std::pair<MetadataOffset, ReplacedBrokerSettings>> replaced_broker_settings;

 private:
  std::vector<MetadataRecord> log_;
  std::vector<Topic> topics_;
  std::map<std::string, TopicIndex> by_name_, by_id_;
  std::map<std::string, TopicIndex> by_metric_;  // of names with . or _, which all others differ from
  std::vector<Partition> partitions_;
  std::int64_t replicas_ = 0;
  std::shared_ptr<const MetadataChanges> changes_;

 public:
  void forget_name(const std::string& name);
};

}  // namespace hw
