#include <array>

#include "core/api/client_wait.h"

namespace hw::api {

Text obstacle_text(const Obstacle& obstacle) {
  // In the order of StallReason.
  constexpr std::array kClauses{
      "stall.unknown"_msg,     "stall.metadata"_msg,     "stall.no_topic"_msg,         "stall.no_leader"_msg,
      "stall.dead_leader"_msg, "stall.stale_leader"_msg, "stall.slow_leader"_msg,      "stall.link"_msg,
      "stall.follower"_msg,    "stall.min_isr"_msg,      "stall.high_watermark"_msg,   "stall.earlier_request"_msg,
      "stall.rejected"_msg,    "stall.coordinator"_msg,  "stall.offsets_topic"_msg,    "stall.quorum"_msg,
      "stall.rebalance"_msg,   "stall.unowned"_msg,      "stall.open_transaction"_msg, "stall.poison_record"_msg};
  static_assert(kClauses.size() == static_cast<std::size_t>(StallReason::poison_record) + 1);
  std::string brokers;
  for (const BrokerId id : obstacle.brokers) brokers += (brokers.empty() ? "" : ",") + std::to_string(id.v);
  const auto clause = [&](StallReason reason) { return Text::of(kClauses.at(static_cast<std::size_t>(reason)), brokers); };
  if (obstacle.reason == StallReason::high_watermark && obstacle.detail == obstacle.reason) return "stall.stale_high_watermark"_msg;
  if (obstacle.detail == obstacle.reason) return clause(obstacle.reason);
  if (obstacle.reason == StallReason::quorum)
    return Text::of("stall.and_quorum"_msg, clause(obstacle.detail), clause(obstacle.reason));
  return Text::of("stall.with_detail"_msg, clause(obstacle.reason), clause(obstacle.detail));
}

}  // namespace hw::api
