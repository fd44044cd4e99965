// Adds the partitions that only the output of kafka-topics --describe has. The importer reads the text.
#include <algorithm>

#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/importer/read.h"
#include "core/replay/readers.h"

namespace hw::replay {
namespace {

class DescribeJoiner {
 public:
  DescribeJoiner(std::int32_t file, Collected& collected) : file_(file), collected_(collected), incident_(collected.incident) {
    for (std::size_t i = 0; i < incident_.topics.size(); ++i) topics_[incident_.topics[i].name] = i;
  }

  void add(const importer::TopicAccount& described) {
    const std::string name = printable(described.name);
    const auto [place, is_new] = topics_.try_emplace(name, incident_.topics.size());
    if (is_new) incident_.topics.push_back({.name = name, .source = {file_, -1, described.line.number}});
    TopicHistory& topic = incident_.topics[place->second];
    if (!topic.settings_known_from && described.settings_known) {
      topic.settings_known_from = 0;
      for (const auto& [key, value] : described.settings)
        if (const std::optional<Setting> setting = setting_named(key))
          topic.settings.push_back({0, *setting, setting_value(value)});
    }
    for (const importer::PartitionAccount& partition : described.partitions)
      if (partition.replicas.size() <= kReplicasMax && collected_.reserve_partition(topic, partition.number))
        add(partition, topic.partitions[static_cast<std::size_t>(partition.number)]);
  }

  std::int64_t added = 0;

 private:
  void add(const importer::PartitionAccount& partition, std::vector<PartitionState>& states) {
    ++collected_.file(file_).facts;
    BrokerLists& lists = incident_.lists;
    const ListId replicas = lists.add(partition.replicas);
    for (PartitionState& state : states) {
      const BrokerList& seen = lists[state.replicas];
      if (!state.partial_replicas || !all_of(seen, [&](BrokerId id) { return lists.has(replicas, id.v); })) continue;
      state.replicas = replicas;
      state.partial_replicas = false;
    }
    if (!states.empty()) return;
    ++added;
    states.push_back({.source = {file_, -1, partition.line.number},
                      .leader = partition.leader ? std::max(partition.leader->v, kNoLeader) : kUnknownLeader,
                      .replicas = replicas,
                      .isr = partition.isr ? lists.add(*partition.isr) : kUnknownList,
                      .initial = true});
  }

  std::int32_t file_;
  Collected& collected_;
  Incident& incident_;
  std::map<std::string, std::size_t> topics_;
};

}  // namespace

void read_describe(std::string_view text, std::int32_t file, Collected& collected) {
  importer::Found found;
  importer::read_text(text, collected.file_name(file), found);
  // The importer's own words can quote the line, which may hold a secret.
  for (const importer::Remark& remark : found.remarks)
    if (remark.is_damage()) collected.add_problem(file, "replay.input.bad_line"_msg, remark.line.number);
  DescribeJoiner joiner(file, collected);
  for (const importer::Account& account : found.accounts)
    for (const importer::TopicAccount& topic : account.topics)
      if (account.format == importer::Format::describe) joiner.add(topic);
  if (joiner.added > 0) collected.add_note(Text::of("replay.input.described"_msg, joiner.added, collected.file_name(file)));
}

}  // namespace hw::replay
