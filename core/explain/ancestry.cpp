#include "core/explain/ancestry.h"

#include <algorithm>

namespace hw::explain {
namespace {

// Nobody reads a longer explanation.
constexpr std::size_t kAncestryMax = 60;

bool is_started_by_timer(const Event& event) {
  return event.reason == EventReason::automatic_rebalance || event.reason == EventReason::stale_controller;
}

}  // namespace

Ancestry ancestry_of(std::vector<EventSeq> events, const FindEvent& find, Follow follow) {
  Ancestry out;
  // A cause is older than its effect, so taking the newest first visits each event once.
  while (!events.empty()) {
    const EventSeq next = std::ranges::max(events);
    if (next.v <= 0) break;
    const Event* event = find(next);
    if (event == nullptr) {
      out.missing = next;
      break;
    }
    if (out.events.size() == kAncestryMax) {
      out.omission = {.role = history::WhyRole::rule,
                      .at = event->time,
                      .text = "why.causes_omitted"_msg,
                      .args = {std::to_string(next.v)},
                      .finding = history::Finding::gap};
      break;
    }
    out.events.push_back(event);
    if (follow == Follow::all_causes) events.insert(events.end(), event->other_causes.begin(), event->other_causes.end());
    if (follow == Follow::all_causes || !is_started_by_timer(*event)) events.push_back(event->cause);
    std::erase_if(events, [next](EventSeq seq) { return seq >= next; });
  }
  std::ranges::reverse(out.events);
  return out;
}

history::WhyStep step_of(const Event& event) {
  // Without the topic or the client, there would be nothing to compare.
  const bool sets_up = event.kind == EventKind::topic_created || event.kind == EventKind::client_started;
  return {.event = event.seq,
          .at = event.time,
          .kind = event.kind,
          .tone = event.tone,
          .broker = event.broker,
          .partition = event.partition,
          .client = event.client,
          .text = event.title,
          .because = event.because,
          .args = event.args,
          .is_action = event.outside && !sets_up && event.kind != EventKind::connection};
}

}  // namespace hw::explain
