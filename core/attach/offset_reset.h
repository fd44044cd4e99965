// Computes the offsets of a reset as kafka-consumer-groups does, and reads a group's state. On the attachment's loop.
#pragma once

#include <string>

#include <boost/asio/awaitable.hpp>

#include "core/attach/admin_reads.h"

namespace hw::attach {

struct GroupAtCoordinator {
  AdminConnection coordinator;
  /// Kafka's name of the state. It is "Dead" if the group does not exist.
  std::string state;
};
boost::asio::awaitable<Result<GroupAtCoordinator>> find_consumer_group(Watcher& watcher, const remote::Seen& metadata,
                                                                       std::string group);

/// The new offset of each partition. An offset outside the log becomes the nearer end of the log, and a time after the last record
/// becomes the high watermark.
boost::asio::awaitable<Result<PartitionOffsets>> read_reset_offsets(Watcher& watcher, const remote::Seen& metadata,
                                                                    cmd::ResetOffsets reset);
boost::asio::awaitable<Result<PartitionOffsets>> read_committed_offsets(remote::Connection& coordinator, std::string group,
                                                                        std::string topic);

/// The table that kafka-consumer-groups prints, with a note if the requested offset was out of range.
std::string new_offsets_table(const cmd::ResetOffsets& reset, const PartitionOffsets& offsets);

}  // namespace hw::attach
