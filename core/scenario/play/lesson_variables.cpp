#include "core/scenario/play/lesson_variables.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <map>

#include "core/api/snapshot_lookup.h"
#include "core/api/source.h"
#include "core/base/search.h"

namespace hw::scenario {
namespace {

using LessonVariables = std::map<std::string, std::vector<std::string>>;

/// The producers of an earlier scenario keep their names and their ledgers.
std::string free_producer_suffix(const api::Snapshot& snapshot) {
  for (int number = 1;; ++number) {
    std::string suffix = number > 1 ? fmt::format("-{}", number) : "";
    const RE2 names("acks-(0|1|all)" + suffix);
    if (none_of(snapshot.producers, [&](const api::ProducerView& each) { return RE2::FullMatch(each.name, names); })) return suffix;
  }
}

void append_with_values(std::string& out, const std::string& line, const LessonVariables& variables) {
  for (const auto& [name, values] : variables) {
    const std::size_t at = line.find(name);
    if (at == std::string::npos) continue;
    for (const std::string& value : values) append_with_values(out, std::string(line).replace(at, name.size(), value), variables);
    return;
  }
  out += line + '\n';
}

}  // namespace

Result<std::string> with_lesson_variables(std::string_view text, const api::Snapshot& snapshot, TopicPartition id) {
  const Error unfit{ErrorCode::INVALID_REQUEST, "scenario.lesson.needs_follower"_msg};
  const api::PartitionView* partition = api::partition_in(snapshot, id);
  if (partition == nullptr || partition->leader.v < 0) return unfit;
  LessonVariables variables{{"$partition", {partition->name}},
                            {"$topic", {api::topic_in(snapshot, id.topic)->name}},
                            {"$index", {std::to_string(id.partition.v)}},
                            {"$leader", {std::to_string(partition->leader.v)}},
                            {"$suffix", {free_producer_suffix(snapshot)}},
                            {"$raised_min_isr", std::vector<std::string>(partition->min_isr < 2 ? 1 : 0, "2")}};
  for (const api::ReplicaView& replica : partition->replicas) {
    if (!replica.leader && replica.online) variables["$follower"].push_back(std::to_string(replica.broker.v));
  }
  if (!variables.contains("$follower")) return unfit;

  std::string filled;
  for (std::size_t end = text.find('\n'); end != std::string_view::npos; end = text.find('\n')) {
    append_with_values(filled, std::string(text.substr(0, end)), variables);
    text.remove_prefix(end + 1);
  }
  if (!api::has(snapshot, api::Capability::simulation_commands)) {
    RE2::GlobalReplace(&filled, R"((?m)^freeze replica \S+ (\d+)$)", R"(lag broker \1 1m)");
    RE2::GlobalReplace(&filled, R"((?m)^thaw replica \S+ (\d+)$)", R"(lag broker \1 0ms)");
  }
  return filled;
}

}  // namespace hw::scenario
