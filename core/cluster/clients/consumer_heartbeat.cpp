// A consumer with group.protocol=consumer as a member of its group (KIP-848; ConsumerMembershipManager of Kafka's Java client). The
// coordinator assigns the partitions, and heartbeats carry the assignment and its acknowledgment. No member waits for the whole
// group.
#include <algorithm>

#include <fmt/format.h>

#include "core/cluster/clients/client_network.h"
#include "core/cluster/clients/consumer_parts.h"

namespace hw::consumer {
namespace {

std::vector<TopicPartition> owned_partitions(const Consumer& c) {
  std::vector<TopicPartition> out;
  out.reserve(c.assigned.size());
  for (const ConsumedPartition& p : c.assigned) out.push_back(p.tp);
  return out;
}

/// Gives up the revoked partitions, after their offsets are committed, and takes the new ones.
void reconcile_target(World& world, Consumer& c) {
  if (client::asking(c.net, ClientAsk::commit)) return;
  if (revokes_any(c, *c.loop.target) && !std::exchange(c.loop.revocation_committed, true) && commit(world, c)) return;
  take_share(c, *std::exchange(c.loop.target, std::nullopt));
  c.loop.revocation_committed = false;
  c.next_heartbeat = world.now();
  report_share(world, c);
}

}  // namespace

void send_consumer_heartbeat(World& world, Consumer& c, ClientAsk what, std::int32_t epoch) {
  c.next_heartbeat = kNever;
  client::request(world, c.net, c.coordinator, what,
                  msg::ConsumerHeartbeat{c.group, c.member, epoch, c.settings.instance, c.settings.max_poll_interval, c.topics,
                                         owned_partitions(c)});
}

void consumer_protocol_step(World& world, Consumer& c) {
  const bool waiting = client::asking(c.net, ClientAsk::consumer_heartbeat);
  if (c.phase == ConsumerPhase::unjoined) {
    if (waiting || !c.loop.in_poll() || world.now() < c.join_not_before) return;
    if (c.member.empty()) c.member = fmt::format("{}-{}", c.name, ++c.loop.member_ids);
    c.phase = ConsumerPhase::joining;
    return send_consumer_heartbeat(world, c, ClientAsk::consumer_heartbeat, 0);
  }
  if (c.phase != ConsumerPhase::stable) return;
  // The coordinator may give away any partition that the heartbeat in flight does not list as owned.
  if (c.loop.target && c.loop.in_poll() && !waiting) reconcile_target(world, c);
  if (!waiting && world.now() >= c.next_heartbeat) send_consumer_heartbeat(world, c, ClientAsk::consumer_heartbeat, c.generation);
  auto_commit_step(world, c);
}

void on_consumer_heartbeat(World& world, Consumer& c, const msg::ConsumerHeartbeatAnswer& answer) {
  if (c.phase != ConsumerPhase::joining && c.phase != ConsumerPhase::stable) return;
  const bool joins = c.phase == ConsumerPhase::joining;
  if (answer.error == ErrorCode::NONE) {
    if (joins) c.next_commit = world.now() + c.settings.commit_interval;
    c.phase = ConsumerPhase::stable;
    c.generation = answer.epoch;
    c.assignor = "uniform";
    // An acknowledgment that became due while this heartbeat was in flight stays due.
    if (c.next_heartbeat == kNever) c.next_heartbeat = world.now() + answer.interval;
    if (!answer.assignment) return;
    c.loop.target = answer.assignment;
    if (*answer.assignment != owned_partitions(c)) return;
    c.loop.target.reset();
    c.loop.revocation_committed = false;
    return;
  }
  const std::string text = answer.text.empty() ? std::string(error_text(answer.error)) : answer.text;
  remember_error(world, c, answer.error, text);
  c.next_heartbeat = world.now() + backoff(c);
  if (answer.error == ErrorCode::NOT_COORDINATOR || answer.error == ErrorCode::COORDINATOR_NOT_AVAILABLE)
    return lose_coordinator(world, c);
  if (answer.error == ErrorCode::UNKNOWN_MEMBER_ID || answer.error == ErrorCode::FENCED_MEMBER_EPOCH ||
      (answer.error == ErrorCode::GROUP_ID_NOT_FOUND && !joins))
    return forget_membership(world, c, true);
  if (is_fatal(answer.error)) return die(world, c, answer.error, text);
  if (joins) join_again(world, c, backoff(c));
}

}  // namespace hw::consumer
