// Follows the recorded causes of events. `why`, `attach`, `replay`, the caption and the Why panel all use this one walk.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "core/api/why_step.h"

namespace hw::explain {

/// Returns null for an event that is no longer kept.
using FindEvent = std::function<const Event*(EventSeq)>;

enum class Follow : std::uint8_t {
  all_causes,
  /// For a summary. It also ends at an election that a timer started, minutes after the failure that moved the leader.
  first_cause
};

struct Ancestry {
  /// Oldest first. The events that were asked about are included.
  std::vector<const Event*> events;
  /// The cause at which the walk ended because it is no longer kept, or 0.
  EventSeq missing{0};
  /// It is set if the walk ended because the chain is too long to read, and says so.
  std::optional<history::WhyStep> omission;
};

Ancestry ancestry_of(std::vector<EventSeq> events, const FindEvent& find, Follow follow = Follow::all_causes);

history::WhyStep step_of(const Event& event);

}  // namespace hw::explain
