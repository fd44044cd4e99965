#include "core/analysis/why.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "core/analysis/why_parts.h"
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

bool follows_chain(const WhyStep& step) {
  return step.role != WhyRole::event && step.finding != Finding::gap;
}

Result<WhySteps> completed_error(const World& world, const std::string& name) {
  if (const std::optional<EventSeq> hit = injected_failure(world, name)) return chain_of(world, *hit);
  Result<WhySteps> answer = why_error(world, name);
  const ClientIndex client = client_named(world, name);
  if (!client.any()) return answer;
  // A client that is only slow has no error, and may not wait at this very moment.
  WhySteps steps = answer.ok() ? answer.value() : WhySteps{};
  complete_wait(world, client, steps);
  if (steps.empty()) return answer;
  return steps;
}

Result<WhySteps> answer_to(const World& world, const cmd::Why& question) {
  switch (question.about) {
    case cmd::Why::About::event: {
      Result<WhySteps> steps = why_event(world, question.event);
      if (steps.ok()) complete_event(world, *world.event(question.event), steps.value());
      return steps;
    }
    case cmd::Why::About::lost: return why_lost(world, question.partition, question.offset);
    case cmd::Why::About::leader: return why_leader(world, question.partition, question.broker);
    case cmd::Why::About::error: return completed_error(world, question.client);
  }
  return Error{ErrorCode::INVALID_REQUEST, "why.error.no_subject"_msg};
}

}  // namespace

WhySteps chain_of(const World& world, const causes::Causes& events) {
  causes::Causes all = events;
  explain::Ancestry ancestry;
  // An election records only the failure that triggered it, and each earlier failure that it needed has a chain of its own.
  for (std::size_t followed = 0; followed < all.all().size();) {
    followed = all.all().size();
    ancestry = explain::ancestry_of(all.all(), [&world](EventSeq seq) { return world.event(seq); });
    for (const Event* event : ancestry.events) all.add(causes_of_election(world, *event));
  }
  WhySteps out;
  if (ancestry.missing.v > 0)
    out.push_back({.role = WhyRole::rule, .at = world.events.empty() ? Time{} : world.events.front()->time,
                   .text = "why.cause_not_in_history"_msg, .args = {std::to_string(ancestry.missing.v)}, .finding = Finding::gap});
  if (ancestry.omission) out.push_back(*ancestry.omission);
  for (const Event* event : ancestry.events) {
    out.push_back(step_of(*event));
    // One command cuts both directions, and the recorded one need not be the one that mattered.
    const Event* twin = world.event(EventSeq{event->seq.v - 1});
    if (event->title == "link.cut"_msg && twin != nullptr && twin->title == event->title && twin->time == event->time &&
        twin->args.at(0) == event->args.at(1) && twin->args.at(1) == event->args.at(0) && !is_among(ancestry.events, twin)) {
      out.back().text = "link.both.cut"_msg;
      out.back().args = twin->args;
    }
  }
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

void add_causes(const World& world, const causes::Causes& events, WhySteps& steps) {
  const auto end = std::ranges::find_if(steps, follows_chain);
  WhySteps chain(steps.begin(), end);
  WhySteps more = chain_of(world, events);
  std::erase_if(more, [&](const WhyStep& step) { return step.finding == Finding::gap && has_finding(chain, Finding::gap); });
  merge(chain, std::move(more));
  chain.insert(chain.end(), end, steps.end());
  steps = std::move(chain);
}

const WhyStep& subject_of(const WhySteps& steps) {
  const auto first = std::ranges::find_if(steps, follows_chain);
  return first == steps.end() ? steps.back() : *first;
}

WhyStep& add_step(WhySteps& steps, WhyRole role, Time at, TextId text, Texts args) {
  WhyStep step{.role = role, .at = at, .text = text, .args = std::move(args)};
  if (!steps.empty()) {
    const WhyStep& subject = subject_of(steps);
    step.broker = subject.broker;
    step.partition = subject.partition;
    step.client = subject.client;
  }
  const auto place = role == WhyRole::remedy ? steps.end() : std::ranges::find(steps, WhyRole::remedy, &WhyStep::role);
  return *steps.insert(place, std::move(step));
}

bool has_finding(const WhySteps& steps, Finding finding) { return std::ranges::count(steps, finding, &WhyStep::finding) > 0; }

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
  told.event = event;
  told.partition = e->partition;
  told.broker = e->broker;
  told.producer = &p;
  for (WhyStep& step : explain(world, told)) out.push_back(std::move(step));
  return out;
}

Result<WhySteps> why(const World& world, const cmd::Why& question) {
  Result<WhySteps> steps = answer_to(world, question);
  if (steps.ok()) explain_last_known_leader(world, steps.value());
  return steps;
}

}  // namespace hw::history
