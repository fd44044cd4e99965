// The reads before and after a change. They bypass the watcher's cache, and none changes the cluster. On the attachment's loop.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <boost/asio/awaitable.hpp>

#include "core/api/command.h"
#include "core/base/result.h"
#include "core/remote/reading.h"
#include "core/remote/seen.h"

namespace hw::remote {
class Connection;
}

namespace hw::attach {

class Watcher;

using AdminConnection = std::shared_ptr<remote::Connection>;
/// Offsets by partition number, all of one topic.
using PartitionOffsets = std::map<std::int32_t, std::int64_t>;
/// The target replicas of each reassignment in progress, by topic and partition number.
using ReassignmentTargets = std::map<std::pair<std::string, std::int32_t>, std::vector<BrokerId>>;
/// The dynamic settings of one resource. Kafka returns no value for a secret.
using DynamicConfigs = std::map<std::string, std::optional<std::string>>;

/// What one `set` line changes.
struct ConfigChange {
  /// The values of Kafka's ConfigResource.Type.
  enum Type : std::int8_t { topic = 2, broker = 4, group = 32 };
  Type type = topic;
  /// Empty for the cluster-wide broker default.
  std::string name;
  /// A setting without a value is deleted.
  std::vector<std::pair<std::string, std::optional<std::string>>> settings;
};
/// Nothing unless `commands` are settings.
std::optional<ConfigChange> config_change_of(const std::vector<Command>& commands);

/// A connection of its own to broker `id`, or to any broker with kNoBroker.
boost::asio::awaitable<Result<AdminConnection>> admin_connection(Watcher& watcher, BrokerId id);
/// A connection to the broker that `metadata` names as the controller. In KRaft mode any broker forwards changes.
boost::asio::awaitable<Result<AdminConnection>> controller_connection(Watcher& watcher, const remote::Seen& metadata);

/// The live brokers and the topics that `commands` name.
boost::asio::awaitable<Result<remote::Seen>> read_metadata_for(Watcher& watcher, const std::vector<Command>& commands);
/// A broker's own settings must be read from that broker.
boost::asio::awaitable<Result<DynamicConfigs>> read_dynamic_configs(remote::Connection& broker, const ConfigChange& resource);
boost::asio::awaitable<Result<ReassignmentTargets>> read_reassignments(remote::Connection& controller);
/// Asks the leaders for the first offset at or after `timestamp`, which is -1 if there is no such record. It covers `partition`, or
/// else all partitions of `topic`, and fails if one of them has no offset.
boost::asio::awaitable<Result<PartitionOffsets>> read_offsets_at(Watcher& watcher, const remote::Seen& metadata, std::string topic,
                                                                 std::optional<std::int32_t> partition, std::int64_t timestamp);

}  // namespace hw::attach
