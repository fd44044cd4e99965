#include "core/remote/seen.h"

#include <algorithm>
#include <charconv>

namespace hw::remote {

const SeenPartition* partition_in(const Seen& seen, const std::string& topic, std::int64_t number) {
  const auto t = seen.topics.find(topic);
  if (t == seen.topics.end() || number < 0 || static_cast<std::size_t>(number) >= t->second->partitions.size()) return nullptr;
  return &t->second->partitions[static_cast<std::size_t>(number)];
}

std::int32_t partition_count(const Seen& seen, const std::string& topic) {
  const auto t = seen.topics.find(topic);
  return t == seen.topics.end() ? 0 : static_cast<std::int32_t>(t->second->partitions.size());
}

std::size_t partition_count(const Seen& seen) {
  std::size_t out = 0;
  for (const auto& [name, topic] : seen.topics) out += topic->partitions.size();
  return out;
}

bool is_alive(const Seen& seen, BrokerId id) { return seen.brokers.contains(id) && seen.brokers.at(id).alive; }

std::vector<BrokerId> live_brokers(const Seen& seen) {
  std::vector<BrokerId> out;
  for (const auto& [id, broker] : seen.brokers)
    if (broker.alive) out.push_back(id);
  return out;
}

std::int32_t min_isr_of(const SeenTopic& topic) {
  std::int32_t out = 1;
  if (const auto set = topic.settings.find("min.insync.replicas"); set != topic.settings.end()) std::from_chars(set->second.data(), set->second.data() + set->second.size(), out);
  return std::max(out, 1);
}

}  // namespace hw::remote
