// Selects the events since the user's last action. GUI thread.
#pragma once

#include <set>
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
  /// The whole log, in which older causes are found. Without it, only `all` is searched.
  const EventModel* log = nullptr;
  std::set<TopicIndex> internal_topics;
};

RecentEvents recentEventsOf(const EventModel& model, const api::Snapshot& snapshot);

}  // namespace hw::ui
