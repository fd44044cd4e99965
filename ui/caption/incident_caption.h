// Describes a failed log directory, a consumer in trouble, or an injected fault since the user's last action. GUI thread.
#pragma once

#include "ui/caption/narration.h"

namespace hw::ui {

struct IncidentCaption {
  /// It is empty if the incident is the user's action, which the caption already names.
  QString headline;
  QString explanation;
  CaptionText::Mood mood = CaptionText::Mood::calm;
  EventSeq subject{0};
};

/// Returns the most serious of the recent incidents. The caption is empty if there is none.
IncidentCaption captionOfIncident(const api::Snapshot& snapshot, const RecentEvents& recent);

}  // namespace hw::ui
