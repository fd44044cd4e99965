// Selects the events since the user's last action. GUI thread.
#pragma once

#include <vector>

#include "core/api/snapshot.h"
#include "ui/models/event_model.h"

namespace hw::ui {

/// The pointers are valid until the model changes.
struct RecentEvents {
  /// The last action. It is several events if one click did several things, such as stopping a rack.
  std::vector<const Event*> actions;
  /// All events from the first of `actions` to the moment shown, oldest first, without those of internal topics.
  std::vector<const Event*> all;
};

RecentEvents recentEventsOf(const EventModel& model, const api::Snapshot& snapshot);

}  // namespace hw::ui
