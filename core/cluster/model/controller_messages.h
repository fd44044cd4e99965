// The messages between brokers and the controller. Part of messages.h. Values.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "core/base/error_code.h"
#include "core/base/types.h"

namespace hw::msg {

struct RegisterBroker {  // BrokerRegistration
  std::int64_t incarnation = 0;
  bool clean_start = true;  // the last shutdown was clean
};
struct RegisterAnswer {
  ErrorCode error = ErrorCode::NONE;
  BrokerEpoch epoch;
  MetadataOffset metadata;
};
struct Heartbeat {  // BrokerHeartbeat
  BrokerEpoch epoch;
  MetadataOffset metadata;
  bool want_shutdown = false;
  /// In ascending order. Kafka sends the offline directories, and the controller knows their replicas from AssignReplicasToDirs.
  std::vector<Slot> offline_replicas;
};
struct HeartbeatAnswer {
  ErrorCode error = ErrorCode::NONE;
  bool fenced = true;
  bool should_shutdown = false;
  bool led_nothing = false;  // It may stop at once for this reason.
  MetadataOffset metadata;
};
/// The metadata log reaches up to here; brokers follow it (KRaft's metadata fetch, without its long poll).
struct MetadataUpdate {
  MetadataOffset upto;
  std::int32_t controller = -1;  // who leads several controllers, and since which epoch
  std::int32_t epoch = 0;
};
struct AlterPartition {
  TopicPartition tp;
  BrokerEpoch broker_epoch;
  LeaderEpoch leader_epoch;
  PartitionEpoch partition_epoch;
  std::vector<BrokerId> new_isr;
  bool recovered = false;        // leader recovery is done
  BrokerEpoch joiner_epoch{-1};  // under which the last of new_isr fetched, where it is new there (KIP-903); else -1
};
struct AlterPartitionAnswer {
  TopicPartition tp;
  ErrorCode error = ErrorCode::NONE;
  LeaderEpoch leader_epoch;
  PartitionEpoch partition_epoch;
  BrokerId leader;
  std::vector<BrokerId> isr;
};
/// A broker asks for a topic that a client wanted (auto.create.topics.enable) or that it needs itself (__consumer_offsets).
struct CreateTopic {
  std::string name;
  std::int32_t partitions = -1;  // -1: default
  std::int32_t replication = -1;
  std::map<std::string, std::string> settings;  // of the topic
  EventSeq cause{0};                            // what made a broker ask for it
};
struct CreateTopicAnswer {
  std::string name;
  ErrorCode error = ErrorCode::NONE;
  std::string text;
};

}  // namespace hw::msg
