#include "ui/docks/topic_description.h"

#include <array>
#include <map>

#include "core/api/settings.h"
#include "core/base/printable.h"
#include "core/base/search.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"

namespace hw::ui {
namespace {

constexpr const char* kUnknown = "unknown";

struct OptionalColumn {
  const char* label;
  std::vector<BrokerId> api::PartitionView::*brokers;
};

constexpr std::array<OptionalColumn, 4> kOptionalColumns{{{"Adding Replicas: ", &api::PartitionView::adding},
                                                          {"Removing Replicas: ", &api::PartitionView::removing},
                                                          {"Elr: ", &api::PartitionView::elr},
                                                          {"LastKnownElr: ", &api::PartitionView::last_known_elr}}};

std::string listOf(const std::vector<BrokerId>& brokers) { return canvas::brokerList(brokers).toStdString(); }

std::string leaderOf(const api::PartitionView& partition) {
  if (partition.leader == api::kUnknownBroker) return kUnknown;
  return partition.leader.v < 0 ? "none" : std::to_string(partition.leader.v);
}

std::string replicasOf(const api::PartitionView& partition) {
  // A replay without the assignment lists only the replicas that its logs mention.
  if (partition.preferred == api::kUnknownBroker) return kUnknown;
  return listOf(replicaBrokers(partition));
}

DescriptionLine headingOf(const api::TopicView& topic) {
  std::map<std::string, std::string> settings(topic.settings.begin(), topic.settings.end());
  if (!topic.partitions.empty() && topic.partitions.front()->min_isr > 0)
    settings.try_emplace(setting::kMinIsr, std::to_string(topic.partitions.front()->min_isr));
  DescriptionLine line;
  line.is_heading = true;
  line.cells = {"Topic: " + printable(topic.name), "PartitionCount: " + std::to_string(topic.partitions.size()),
                "ReplicationFactor: " + (topic.replication_factor < 0 ? kUnknown : std::to_string(topic.replication_factor))};
  std::string configs;
  for (const auto& [key, value] : settings)
    configs.append(configs.empty() ? "Configs: " : ",").append(key).append("=").append(value);
  if (!configs.empty()) line.cells.push_back(printable(configs));
  return line;
}

std::optional<Tone> troubleOf(const api::PartitionView& partition) {
  if (partition.trouble == api::PartitionTrouble::none) return std::nullopt;
  if (partition.trouble == api::PartitionTrouble::at_min_isr && !partition.under_replicated) return std::nullopt;
  return text::troubleTone(partition);
}

}  // namespace

void appendDescription(const api::TopicView& topic, std::vector<DescriptionLine>& lines) {
  lines.push_back(headingOf(topic));
  std::vector<OptionalColumn> columns;
  for (const OptionalColumn& column : kOptionalColumns) {
    const auto has_brokers = [&](const auto& partition) { return !((*partition).*column.brokers).empty(); };
    if (any_of(topic.partitions, has_brokers)) columns.push_back(column);
  }
  for (const auto& partition : topic.partitions) {
    DescriptionLine& line = lines.emplace_back();
    line.cells = {"", "Partition: " + std::to_string(partition->id.partition.v), "Leader: " + leaderOf(*partition),
                  "Replicas: " + replicasOf(*partition), "Isr: " + (partition->isr_known ? listOf(partition->isr) : kUnknown)};
    for (const OptionalColumn& column : columns) line.cells.push_back(column.label + listOf((*partition).*column.brokers));
    line.trouble = troubleOf(*partition);
  }
}

}  // namespace hw::ui
