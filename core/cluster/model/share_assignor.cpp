#include "core/cluster/model/share_assignor.h"

#include <cstdint>

#include "core/base/search.h"

namespace hw::share {
namespace {

using Members = std::vector<Sharer*>;

std::int64_t up(std::int64_t a, std::int64_t b) { return (a + b - 1) / b; }

/// The members take these partitions, and what else they have does not count (SimpleHomogeneousAssignmentBuilder). Where Kafka walks hash maps
/// it goes by order here.
void share_out(const Members& members, const std::set<TopicPartition>& partitions) {
  if (members.empty() || partitions.empty()) return;
  const auto n = static_cast<std::int64_t>(members.size()), all = static_cast<std::int64_t>(partitions.size());
  const std::int64_t sharing = up(n, all);  // members of each partition
  std::vector<std::int64_t> wanted(members.size());
  for (std::size_t i = 0; i < members.size(); ++i) {
    const auto place = static_cast<std::int64_t>(i);
    wanted[i] = up(sharing * all * (place + 1), n) - up(sharing * all * place, n);
  }
  std::map<TopicPartition, std::int64_t> taken;
  std::vector<std::int64_t> has(members.size());
  for (std::size_t i = 0; i < members.size(); ++i) {
    std::set<TopicPartition>& own = members[i]->has;
    for (auto it = own.begin(); it != own.end();) {
      if (!partitions.contains(*it)) {
        ++it;
      } else if (has[i] < wanted[i] && taken[*it] < sharing) {
        ++has[i];
        ++taken[*it++];
      } else {
        it = own.erase(it);
      }
    }
  }
  std::size_t next = 0;
  for (const TopicPartition tp : partitions)
    for (std::size_t passed = 0; taken[tp] < sharing && passed < 2 * members.size(); ++passed) {
      const std::size_t i = next++ % members.size();
      // Once round all are filled up; then whoever is left takes one more.
      if ((has[i] >= wanted[i] && passed < members.size()) || !members[i]->has.insert(tp).second) continue;
      ++has[i];
      ++taken[tp];
      passed = 0;
    }
}

}  // namespace

void assign(std::vector<Sharer>& members, const std::set<TopicPartition>& partitions) {
  std::set<TopicIndex> topics;
  for (Sharer& m : members) {
    std::erase_if(m.has, [&](TopicPartition tp) { return !partitions.contains(tp) || !m.topics.contains(tp.topic); });
    topics.insert(m.topics.begin(), m.topics.end());
  }
  const auto of = [&](TopicIndex topic) {
    Members out;
    for (Sharer& m : members)
      if (m.topics.contains(topic)) out.push_back(&m);
    return out;
  };
  const bool alike = all_of(members, [&](const Sharer& m) { return m.topics == members.front().topics; });
  if (alike) {
    Members all;
    for (Sharer& m : members) all.push_back(&m);
    return share_out(all, partitions);
  }
  for (const TopicIndex topic : topics) {
    std::set<TopicPartition> own;
    for (const TopicPartition tp : partitions)
      if (tp.topic == topic) own.insert(tp);
    share_out(of(topic), own);
  }
}

}  // namespace hw::share
