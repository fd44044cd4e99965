#include "core/importer/describe_fields.h"

#include <re2/re2.h>

#include <algorithm>
#include <array>

#include "core/importer/pieces.h"

namespace hw::importer {
namespace {

struct DescribeLabel {
  std::string_view text;
  DescribeFields::Value DescribeFields::*field;
};

// A label comes before any label that it ends with.
constexpr std::array<DescribeLabel, 21> kDescribeLabels = {{
    {"Topic:", &DescribeFields::topic},
    {"TopicId:", &DescribeFields::topic_id},
    {"PartitionCount:", &DescribeFields::partition_count},
    {"ReplicationFactor:", &DescribeFields::replication_factor},
    {"Configs:", &DescribeFields::configs},
    {"MarkedForDeletion:", &DescribeFields::marked_for_deletion},
    {"Partition:", &DescribeFields::partition},
    {"Leader:", &DescribeFields::leader},
    {"Adding Replicas:", &DescribeFields::adding},
    {"AddingReplicas:", &DescribeFields::adding},
    {"Removing Replicas:", &DescribeFields::removing},
    {"RemovingReplicas:", &DescribeFields::removing},
    {"OfflineReplicas:", &DescribeFields::offline_replicas},
    {"Offline:", &DescribeFields::offline_replicas},
    {"Replicas:", &DescribeFields::replicas},
    {"Isr:", &DescribeFields::isr},
    {"ISR:", &DescribeFields::isr},
    {"LastKnownElr:", &DescribeFields::last_known_elr},
    {"Elr:", &DescribeFields::elr},
    {"LiveObservers:", &DescribeFields::observers},
    {"Observers:", &DescribeFields::observers},
}};

// Markdown tables put bars between the cells, and spreadsheets put quotes around a cell that contains a comma.
constexpr std::string_view kCellBorders = " \t|\"";

bool begins_cell(std::string_view line, std::size_t at) { return at == 0 || kCellBorders.contains(line[at - 1]); }

std::string cell_text(std::string_view cell) {
  cell.remove_prefix(std::min(cell.find_first_not_of(kCellBorders), cell.size()));
  return std::string(cell.substr(0, cell.find_last_not_of(kCellBorders) + 1));
}

std::optional<std::vector<BrokerId>> read_broker_list(const std::string& value, bool allow_notes) {
  // A note begins with a mark, or is the label of a column that a later version of Kafka added.
  static const RE2 kList(R"((\d+(?:(?:\s*,\s*| )\d+)*)?((?:^|\s+)(?:[<#(/*\x{2190}]|--|[A-Z][A-Za-z]+:).*)?)");
  std::string ids;
  std::string note;
  if (value == "N/A") return std::vector<BrokerId>();  // where ELR is off
  if (!RE2::FullMatch(value, kList, &ids, &note) || (!note.empty() && !allow_notes)) return std::nullopt;
  return read_ids(ids);
}

}  // namespace

std::size_t find_topic_label(std::string_view line, std::size_t from) {
  std::size_t at = line.find("Topic:", from);
  while (at != std::string_view::npos && !begins_cell(line, at)) at = line.find("Topic:", at + 1);
  return at;
}

DescribeFields read_describe_fields(std::string_view record, bool rejoined) {
  DescribeFields out;
  const DescribeLabel* open = nullptr;
  std::size_t value_begin = 0;
  for (std::size_t colon = record.find(':'); colon != std::string_view::npos; colon = record.find(':', colon + 1)) {
    const std::string_view upto = record.substr(0, colon + 1);
    const auto* label = std::find_if(kDescribeLabels.begin(), kDescribeLabels.end(), [&](const DescribeLabel& l) {
      return upto.ends_with(l.text) && (rejoined || begins_cell(record, upto.size() - l.text.size()));
    });
    if (label == kDescribeLabels.end()) continue;
    if (open != nullptr) out.*open->field = cell_text(record.substr(value_begin, upto.size() - label->text.size() - value_begin));
    open = label;
    value_begin = upto.size();
  }
  if (open == nullptr) return out;
  const std::string& last = (out.*open->field).emplace(cell_text(record.substr(value_begin)));
  out.ends_with_list_of_brokers = open->field == &DescribeFields::isr || (!last.empty() && last != "N/A");
  return out;
}

Result<PartitionAccount> read_describe_row(const DescribeFields& fields, bool allow_notes) {
  const auto refuse = [](TextId why) { return Error{ErrorCode::INVALID_REQUEST, why}; };
  std::int64_t number = 0;
  if (!read_number(fields.partition.value_or(""), number) || number < 0 || number > INT32_MAX) {
    return refuse("import.describe.no_partition_number"_msg);
  }
  PartitionAccount row;
  row.number = static_cast<std::int32_t>(number);
  for (const auto& [value, list] : {std::pair{&fields.replicas, &row.replicas}, std::pair{&fields.elr, &row.elr},
                                    std::pair{&fields.last_known_elr, &row.last_known_elr}, std::pair{&fields.adding, &row.adding},
                                    std::pair{&fields.removing, &row.removing}}) {
    if (!*value || (*value)->empty()) continue;
    std::optional<std::vector<BrokerId>> ids = read_broker_list(**value, allow_notes);
    if (!ids) return refuse("import.describe.invalid_replicas"_msg);
    *list = std::move(*ids);
  }
  if (row.replicas.empty()) return refuse("import.describe.no_replicas"_msg);
  if (fields.isr) {
    row.isr = read_broker_list(*fields.isr, allow_notes);
    if (!row.isr) return refuse("import.describe.invalid_isr"_msg);
  }
  if (fields.leader) {
    const std::string& leader = *fields.leader;
    row.leader = kNoBroker;
    if (leader != "none" && leader != "-1" && !leader.empty() && !read_id(leader, *row.leader))
      return refuse("import.describe.invalid_leader"_msg);
  }
  if (!is_consistent(row)) return refuse("import.describe.inconsistent"_msg);
  return row;
}

bool has_cut_config(std::string_view configs) {
  // A value may be a list, as in "cleanup.policy=compact,delete", but no item of a list looks like a setting's name.
  static const RE2 kCut(R"(^[^=,]+(?:,|$)|,\s*(?:[a-z]+\.[a-z.]*)?\s*(?:,|$))");
  return RE2::PartialMatch(re2::StringPiece(configs.data(), configs.size()), kCut);
}

bool is_whole_describe_record(const std::string& record) {
  static const RE2 kName(R"([\w.-]+)");
  static const RE2 kConfigs(R"((?:[\w.-]+=[^\s,]*(?:,\s*[^\s,]+)*)?)");
  const std::size_t first = find_topic_label(record);
  if (first == std::string::npos || find_topic_label(record, first + 1) != std::string::npos) return false;
  const DescribeFields fields = read_describe_fields(record, true);
  const std::string deletion = fields.marked_for_deletion.value_or("true");
  if (!RE2::FullMatch(fields.topic.value_or(""), kName) || (deletion != "true" && deletion != "false")) return false;
  if (fields.partition) {
    return fields.isr && read_broker_list(fields.offline_replicas.value_or(""), false) &&
           read_broker_list(fields.observers.value_or(""), false) && read_describe_row(fields, false).ok();
  }
  std::int64_t number = 0;
  return read_number(fields.partition_count.value_or(""), number) && read_number(fields.replication_factor.value_or(""), number) &&
         RE2::FullMatch(fields.configs.value_or(""), kConfigs);
}

}  // namespace hw::importer
