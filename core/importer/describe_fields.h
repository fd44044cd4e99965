// The labelled values of one header or row of `kafka-topics --describe`. Only for core/importer.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/importer/account.h"

namespace hw::importer {

struct DescribeFields {
  using Value = std::optional<std::string>;
  Value topic, topic_id, partition_count, replication_factor, configs, marked_for_deletion;
  Value partition, leader, replicas, isr, elr, last_known_elr, adding, removing, offline_replicas, observers;
  /// The last value is the ISR or a later list that is not empty, so a cut inside it would not show.
  bool ends_with_list_of_brokers = false;
};

/// Where the label "Topic:" begins a record, or npos.
std::size_t find_topic_label(std::string_view line, std::size_t from = 0);

/// `rejoined` says that the blank in front of a label may have been lost at a line break.
DescribeFields read_describe_fields(std::string_view record, bool rejoined);

/// `allow_notes` accepts a remark such as "<-- lagging" after a list of brokers.
Result<PartitionAccount> read_describe_row(const DescribeFields& fields, bool allow_notes);

/// Whether the list of settings contains a name without a value.
bool has_cut_config(std::string_view configs);

/// Whether rejoined lines are exactly one header or row, with nothing else in them.
bool is_whole_describe_record(const std::string& record);

}  // namespace hw::importer
