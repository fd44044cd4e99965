#include "core/explain/flapping.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/base/search.h"

namespace hw::explain {

std::optional<Flapping> flapping_in(const std::vector<const Event*>& events, Time now, Duration lag_time_max,
                                    const std::function<BrokerId(TopicPartition)>& leader_of) {
  // A replica cannot leave twice without a return in between.
  constexpr int kLeavesOfFlapping = 2;
  // One round takes up to one and a half times the limit, and the time to catch up.
  const Duration round = std::max(lag_time_max * 3, secs(30));
  std::map<std::pair<TopicPartition, BrokerId>, std::vector<const Event*>> leaves;
  for (const Event* event : events) {
    const auto* isr = event->kind == EventKind::isr_shrunk ? event->knows<fact::Isr>() : nullptr;
    if (isr == nullptr) continue;
    for (const BrokerId id : isr->from)
      if (!is_among(isr->to, id)) leaves[{event->partition, id}].push_back(event);
  }
  Flapping found;
  std::set<EventSeq> shrinks;
  std::map<BrokerId, std::size_t> involved;
  std::size_t replicas = 0;
  for (const auto& [replica, own] : leaves) {
    if (std::ssize(own) < kLeavesOfFlapping || now - own.back()->time > round) continue;
    ++replicas;
    ++involved[leader_of(replica.first)];
    ++involved[replica.second];
    for (const Event* event : own) shrinks.insert(event->seq);
    // Where both fit, the follower is the likelier one.
    if (replicas == 1) found.common = replica.second;
  }
  if (shrinks.empty()) return std::nullopt;
  if (involved[found.common] < replicas) {
    const auto common = std::ranges::find_if(involved, [replicas](const auto& entry) { return entry.second >= replicas; });
    found.common = common == involved.end() ? kNoBroker : common->first;
  }
  for (const Event* event : events)
    if (shrinks.contains(event->seq)) found.shrinks.push_back(event);
  return found;
}

}  // namespace hw::explain
