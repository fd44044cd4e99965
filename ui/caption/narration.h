// Describes in words what just happened and why. GUI thread.
#pragma once

#include <QStringList>

#include "core/explain/recent_events.h"
#include "core/explain/situation.h"

namespace hw::ui {

struct CaptionText {
  enum class Mood : std::uint8_t { calm, notice, alarm };

  /// Each list holds the same text in shorter and shorter forms.
  QStringList headline;
  QStringList explanation;
  Mood mood = Mood::calm;
  /// The event that *Why?* explains. It is 0 if there is none.
  EventSeq subject{0};

  bool operator==(const CaptionText&) const = default;
};

/// Describes the most serious recent effects with their causes, or what is stalled, and the state of the partitions.
CaptionText narrate(const api::Snapshot& snapshot, const explain::RecentEvents& recent);
CaptionText narrate(const api::Snapshot& snapshot, const explain::RecentEvents& recent, const explain::Situation& situation);
/// Describes the event that the cluster paused for, or the step of a record's path.
CaptionText narrate(const api::Caption& caption, const api::Snapshot& snapshot);

}  // namespace hw::ui
