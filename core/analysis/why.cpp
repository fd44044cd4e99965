#include "core/analysis/why.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/clients/consumer.h"
#include "core/cluster/clients/producer.h"
#include "core/cluster/world/injected.h"

namespace hw::history {
namespace {

/// The hit of an injection rule, if the client has had no other error since. Kafka's rules do not explain such an error.
std::optional<EventSeq> injected_failure(const World& world, const std::string& client) {
  const auto found = world.injections.last_failures.find(client);
  if (found == world.injections.last_failures.end()) return std::nullopt;
  const auto [at, hit] = found->second;
  const Producer* producer = producer::find(world, client);
  const Consumer* consumer = consumer::find(world, client);
  if ((producer != nullptr && producer->last_error_at > at) || (consumer != nullptr && consumer->last_error_at > at)) return std::nullopt;
  return hit;
}

}  // namespace

WhySteps chain_of(const World& world, const causes::Causes& events) {
  const explain::Ancestry ancestry = explain::ancestry_of(events.all(), [&world](EventSeq seq) { return world.event(seq); });
  WhySteps out;
  if (ancestry.missing.v > 0)
    out.push_back({.role = WhyRole::rule, .at = world.events.empty() ? Time{} : world.events.front()->time,
                   .text = "why.cause_not_in_history"_msg, .args = {std::to_string(ancestry.missing.v)}});
  if (ancestry.omission) out.push_back(*ancestry.omission);
  for (const Event* event : ancestry.events) out.push_back(step_of(*event));
  return out;
}

Result<Slot> slot_named(const World& world, const cmd::PartitionName& name) {
  const Topic* topic = world.meta.find(name.topic);
  const Slot slot = topic == nullptr ? Slot{-1} : world.meta.slot_of({topic->index, PartitionIndex{name.partition}});
  if (slot.v < 0) return Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, Text::of("partition.error.not_found"_msg, name.topic, name.partition)};
  return slot;
}

Text state_text(ProcessState state) {
  constexpr std::array kStates{"broker.state.starting"_msg, "broker.state.running"_msg, "broker.state.shutting_down"_msg,
                               "broker.state.stopped"_msg,  "broker.state.killed"_msg,  "broker.state.paused"_msg};
  return kStates.at(static_cast<std::size_t>(state));
}

Text brokers_or_none(const std::vector<BrokerId>& ids) { return ids.empty() ? Text("broker.list.none"_msg) : Text(join(ids)); }

void merge(WhySteps& into, WhySteps more) {
  for (WhyStep& step : more) {
    const bool known = step.event.v > 0 && any_of(into, [&](const WhyStep& x) { return x.event == step.event; });
    if (known) continue;
    auto at = std::upper_bound(into.begin(), into.end(), step, [](const WhyStep& a, const WhyStep& b) {
      return a.at != b.at ? a.at < b.at : a.event.v > 0 && b.event.v > 0 && a.event < b.event;
    });
    into.insert(at, std::move(step));
  }
}

std::vector<BrokerId> isr_at(const World& world, TopicPartition tp, Time when) {
  const fact::Isr* before = nullptr;
  const fact::Isr* after = nullptr;
  for (const auto& e : world.events) {
    const auto* isr = e->partition == tp ? e->knows<fact::Isr>() : nullptr;
    if (isr == nullptr) continue;
    if (e->time <= when)
      before = isr;
    else if (after == nullptr)
      after = isr;
  }
  if (before != nullptr) return before->to;
  return after != nullptr ? after->from : world.meta.state(tp).isr;
}

std::int32_t min_isr_at(const World& world, const Topic& topic, Time when) {
  std::optional<std::int32_t> own = topic.config.min_isr;
  std::int32_t by_default = world.min_isr_default;
  for (auto later = world.events.rbegin(); later != world.events.rend() && (*later)->time >= when; ++later) {
    const auto* former = (*later)->knows<fact::FormerMinIsr>();
    if (former == nullptr) continue;
    if ((*later)->partition.topic == topic.index) own = former->value;
    if ((*later)->partition.topic.v < 0) by_default = *former->value;
  }
  return own.value_or(by_default);
}

Result<WhySteps> why_event(const World& world, EventSeq event) {
  const std::int64_t end = world.first_event + static_cast<std::int64_t>(world.events.size());
  const Event* e = world.event(event);
  if (e == nullptr) {
    Text text = event.v >= end || event.v < 1 ? Text::of("why.error.unknown_event"_msg, event.v, end - 1)
                                                      : Text::of("why.error.event_not_in_history"_msg, event.v);
    return Error{ErrorCode::INVALID_REQUEST, std::move(text)};
  }
  WhySteps out = chain_of(world, event);
  const auto* refusal = e->knows<fact::Refusal>();
  if (refusal == nullptr || e->client.producer.v < 0 || injected::is_injection(world, e->cause)) return out;
  const Producer& p = world.producers.at(static_cast<std::size_t>(e->client.producer.v));
  ToldError told;
  told.error = refusal->error;
  told.text = refusal->text;
  told.at = e->time;
  told.partition = e->partition;
  told.broker = e->broker;
  told.producer = &p;
  for (WhyStep& step : explain(world, told)) out.push_back(std::move(step));
  return out;
}

Result<WhySteps> why(const World& world, const cmd::Why& question) {
  switch (question.about) {
    case cmd::Why::About::event: return why_event(world, question.event);
    case cmd::Why::About::lost: return why_lost(world, question.partition, question.offset);
    case cmd::Why::About::leader: return why_leader(world, question.partition, question.broker);
    case cmd::Why::About::error:
      if (const std::optional<EventSeq> hit = injected_failure(world, question.client)) return chain_of(world, *hit);
      return why_error(world, question.client);
  }
  return Error{ErrorCode::INVALID_REQUEST, "why.error.no_subject"_msg};
}

}  // namespace hw::history
