// Words a situation as a headline and one line. GUI thread.
#pragma once

#include <QStringList>

#include "core/explain/recent_events.h"
#include "core/explain/situation.h"

namespace hw::ui {

struct CaptionText {
  using Mood = explain::Mood;

  /// Each list holds the same text in shorter and shorter forms, for a narrow window.
  QStringList headline;
  QStringList explanation;
  Mood mood = Mood::calm;

  bool operator==(const CaptionText&) const = default;
};

/// The headline says what happened, and the line what that does to the application. Together with a countdown, they have at most
/// kCaptionWordsMax words.
CaptionText narrate(const api::Snapshot& snapshot, const explain::RecentEvents& recent);
CaptionText narrate(const api::Snapshot& snapshot, const explain::RecentEvents& recent, const explain::Situation& situation);
/// Describes the event that the cluster paused for, or the step of a record's path.
CaptionText narrate(const api::Caption& caption, const api::Snapshot& snapshot);

}  // namespace hw::ui
