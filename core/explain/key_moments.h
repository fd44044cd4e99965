// Finds the moments of a run that a lesson or a film pauses at.
#pragma once

#include <vector>

#include "core/explain/recent_events.h"

namespace hw::explain {

/// An event that a new lesson pauses after.
struct KeyMoment {
  Time at;
  EventKind kind = EventKind::command;
};

/// Decisive events within a second are one moment, at the time of the last and with the kind of the first. Internal topics are left
/// out, and so is all after the first 30 moments.
std::vector<KeyMoment> key_moments_of(const EventLog& log, const api::Snapshot& snapshot);

}  // namespace hw::explain
