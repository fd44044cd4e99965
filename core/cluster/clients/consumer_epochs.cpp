// A consumer whose place was cut off notices it (KIP-320; SubscriptionState.maybeCompleteValidation and OffsetsForLeaderEpochClient of
// Kafka's Java client): after each change of leader it asks where the epoch that it read last ends.
#include <fmt/format.h>

#include "core/cluster/clients/client_network.h"
#include "core/cluster/clients/consumer_parts.h"

namespace hw::consumer {
namespace {

void report_cut(World& world, const Consumer& c, const ConsumedPartition& p, EpochEnd end, BrokerId leader) {
  Event e;
  e.kind = EventKind::warning;
  e.tone = EventTone::notice;
  e.client = c.index;
  e.partition = p.tp;
  e.title = "consumer.truncation_detected"_msg;
  e.because = end.end.v < 0 ? "consumer.truncation_detected.epoch_unknown"_msg
                            : "consumer.truncation_detected.resumes_at_epoch_end"_msg;
  e.args = {c.name, world.meta.name_of(p.tp), std::to_string(p.position.v), std::to_string(leader.v), std::to_string(p.epoch.v),
            std::to_string(end.end.v), c.settings.offset_reset};
  const Slot slot = world.meta.slot_of(p.tp);
  e.cause = slot.v >= 0 ? world.meta.partition(slot).leader_event : c.event;
  report(world, std::move(e));
}

}  // namespace

bool must_check(const World& world, const Consumer& c, const ConsumedPartition& p) {
  if (!world.preset.has(Rule::consumers_check_truncation) || p.position.v < 0 || p.epoch.v < 0) return false;
  const auto* part = client::part(c.net, p.tp);
  return part != nullptr && part->leader.v >= 0 && part->leader_epoch != p.checked;
}

void ask_epochs(World& world, Consumer& c) {
  for (const ConsumedPartition& p : c.assigned) {
    if (world.now() < p.not_before || !must_check(world, c, p)) continue;
    const auto* part = client::part(c.net, p.tp);
    // One question at a time to each leader: a simulated consumer asks for one partition in each.
    if (!is_asking(c, ClientAsk::epoch_end, part->leader) && client::ready(world, c.net, part->leader))
      client::request(world, c.net, part->leader, ClientAsk::epoch_end, msg::EpochQuery{p.tp, part->leader_epoch, p.epoch});
  }
}

void on_epoch_end(World& world, Consumer& c, const msg::EpochAnswer& answer) {
  ConsumedPartition* p = assigned(c, answer.tp);
  if (p == nullptr || !must_check(world, c, *p)) return;
  if (answer.error != ErrorCode::NONE) {
    remember_error(world, c, answer.error, std::string(error_text(answer.error)));
    p->not_before = world.now() + backoff(c);
    if (stale_metadata(answer.error)) client::want_metadata(c.net);
    return;
  }
  const auto* part = client::part(c.net, p->tp);
  const EpochEnd end = answer.end;
  if (end.end.v >= 0 && end.end >= p->position) {
    p->checked = part->leader_epoch;
    return;
  }
  if (c.settings.offset_reset == "none") {
    const std::string diverging = end.end.v < 0 ? "" : fmt::format("{}=OffsetAndMetadata{{offset={}, leaderEpoch={}, metadata=''}}",
                                                                   world.meta.name_of(p->tp), end.end.v, end.epoch.v);
    return die(world, c, ErrorCode::OFFSET_OUT_OF_RANGE,
               fmt::format("Truncated partitions detected with divergent offsets {{{}}}", diverging));
  }
  report_cut(world, c, *p, end, part->leader);
  p->position = end.end;  // -1: auto.offset.reset says
  p->epoch = end.epoch;
  p->fetched.clear();
  p->blocked_by = EventSeq{0};
  p->checked = part->leader_epoch;
}

}  // namespace hw::consumer
