// Describes a failed log directory, a consumer in trouble, or an injected fault since the user's last action. GUI thread.
#pragma once

#include "ui/caption/narration.h"

namespace hw::ui {

struct IncidentCaption {
  QString headline;
  QString explanation;
  CaptionText::Mood mood = CaptionText::Mood::calm;
  /// It is null for a state that has no event, such as a growing lag.
  const Event* event = nullptr;
};

/// Returns the most serious of the recent incidents. The caption is empty if there is none.
IncidentCaption captionOfIncident(const api::Snapshot& snapshot, const RecentEvents& recent);

}  // namespace hw::ui
