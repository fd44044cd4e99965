// Tells apart the topics that log lines call by the same name, by their ids and their deletions.
#include <algorithm>

#include "core/base/sort.h"
#include "core/replay/joining.h"

namespace hw::replay {
namespace {

/// A line that can begin a topic, or a deletion.
struct TopicSign {
  UnixMs ms = 0;
  Source source;
  std::string id;
  bool is_deletion = false;
  bool is_creation = false;
};

std::vector<TopicSign> signs_in(const Collected& collected, const std::vector<std::size_t>& keys,
                                const std::vector<LogMark>& deletions) {
  std::vector<TopicSign> signs;
  const auto id_of = [&collected](std::int32_t id) { return id < 0 ? std::string() : collected.names[id]; };
  for (const std::size_t key : keys) {
    std::set<std::int32_t> ids;
    for (const Observation& line : collected.observations[key])
      if (ids.insert(line.topic_id).second || line.is_creation())
        signs.push_back({line.state.ms, line.state.source, id_of(line.topic_id), false, line.is_creation()});
  }
  for (const LogMark& mark : deletions) signs.push_back({mark.ms, mark.source, id_of(mark.id), true});
  stable_sort(signs, [](const TopicSign& a, const TopicSign& b) { return a.ms < b.ms; });
  return signs;
}

}  // namespace

LoggedTopics::LoggedTopics(Collected& collected) : collected_(collected) {
  const std::vector<TopicHistory>& topics = collected.incident.topics;
  for (std::size_t i = 0; i < topics.size(); ++i) by_name_[topics[i].name].push_back(static_cast<std::int32_t>(i));
  std::map<std::string, std::vector<LogMark>> deletions;
  for (const LogMark& mark : collected.marks)
    if (mark.kind == LogMark::Kind::topic_deleted) deletions[collected.names[mark.name]].push_back(mark);
  std::map<std::string, std::vector<std::size_t>> keys;
  std::vector<std::string> in_order;
  for (std::size_t key = 0; key < collected.observations.size(); ++key) {
    const std::string& partition = collected.partition_names[static_cast<std::int32_t>(key)];
    const std::string& name = names_.emplace_back(partition.substr(0, partition.rfind('-')));
    if (!keys.contains(name)) in_order.push_back(name);
    keys[name].push_back(key);
  }
  for (const std::string& name : in_order) add_topics(name, keys[name], deletions[name]);
}

void LoggedTopics::add_topics(const std::string& name, const std::vector<std::size_t>& keys,
                              const std::vector<LogMark>& deletions) {
  std::vector<std::int32_t>& indexes = by_name_[name];
  const std::size_t recorded = indexes.size();
  for (const TopicSign& sign : signs_in(collected_, keys, deletions)) {
    const auto same =
        std::ranges::find_if(indexes, [&](std::int32_t index) { return !sign.id.empty() && topic_at(index).id == sign.id; });
    TopicHistory* topic = same != indexes.end() ? &topic_at(*same) : indexes.empty() ? nullptr : &topic_at(indexes.back());
    const bool has_other_id = topic != nullptr && !sign.id.empty() && !topic->id.empty() && topic->id != sign.id;
    // A controller repeats a deletion whenever it loads the metadata log.
    if (sign.is_deletion && topic != nullptr && !has_other_id && !topic->deleted) {
      topic->deleted = sign.ms;
      topic->deletion_source = sign.source;
    }
    if (sign.is_deletion || same != indexes.end()) continue;
    const bool follows_deletion = topic != nullptr && sign.is_creation && topic->deleted.value_or(kLatestTime) < sign.ms;
    if (topic != nullptr && !has_other_id && !follows_deletion) {
      if (topic->id.empty()) topic->id = sign.id;
      continue;
    }
    add_topic({.name = name, .id = sign.id, .source = sign.source}, sign.ms, indexes.size() == recorded, topic);
  }
}

void LoggedTopics::add_topic(TopicHistory topic, UnixMs ms, bool only_recorded, TopicHistory* newest) {
  std::vector<TopicHistory>& topics = collected_.incident.topics;
  std::vector<std::int32_t>& indexes = by_name_[topic.name];
  // An unknown id beside the topics of the metadata log can be older than they are.
  const bool is_older = only_recorded && newest != nullptr && ms < newest->created.value_or(0);
  if (is_older) topic.deleted = topic_at(indexes.front()).created;
  if (newest != nullptr && !is_older && !newest->deleted) newest->deleted = ms;
  indexes.insert(is_older ? indexes.begin() : indexes.end(), static_cast<std::int32_t>(topics.size()));
  topics.push_back(std::move(topic));
}

std::int32_t LoggedTopics::topic_of(std::size_t key, const Observation& line) const {
  const std::vector<std::int32_t>& indexes = by_name_.at(names_[key]);
  if (indexes.size() == 1) return indexes.front();
  const std::int32_t id = line.topic_id;
  auto found =
      std::ranges::find_if(indexes, [&](std::int32_t index) { return id >= 0 && topic_at(index).id == collected_.names[id]; });
  if (found != indexes.end()) return *found;
  // Brokers go on logging a deleted topic for a moment, but never a first epoch of it.
  constexpr std::int64_t kDeletionMs = 3000;
  const UnixMs ms = line.state.ms - (line.is_creation() ? 0 : kDeletionMs);
  found = std::ranges::find_if(indexes, [&](std::int32_t index) { return topic_at(index).deleted.value_or(kLatestTime) > ms; });
  return found == indexes.end() ? indexes.back() : *found;
}

}  // namespace hw::replay
