// The log lines that say something about a partition, from Kafka 2.8 to 4.4.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "core/replay/collected.h"
#include "core/replay/log_line.h"

namespace hw::replay {

struct PartitionLine {
  /// Such as "orders-0".
  std::string_view partition;
  /// Empty if the line does not have it.
  std::string_view topic_id;
  /// Without its time, source and writer. The leader of `leader_start` and `isr_update` is the writer, and is left unknown.
  Observation observation;
  /// False if the line begins like a known one, but lacks a value.
  bool is_whole = true;
};

/// `component` is the first word of the line's tag. Adds one entry to `found` for each partition that a known line is about.
void read_partition_lines(std::string_view component, const LogLine& line, BrokerLists& lists, std::vector<PartitionLine>& found);

/// Reads the message of a NotEnoughReplicasException. Returns nothing for any other text.
std::optional<PartitionLine> read_rejection(std::string_view text, BrokerLists& lists);

/// Reads "1,2", "[1, 2]", "List(1, 2)" or "Set(1, 2)" from the front of `text`. Fails if a bracket is not closed.
std::optional<BrokerList> leading_brokers(std::string_view text);

}  // namespace hw::replay
