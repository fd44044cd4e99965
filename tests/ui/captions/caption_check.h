// Checks the English text of a caption against the event log and the snapshot. It shares no code with ui/caption.
#pragma once

#include <QStringList>
#include <map>
#include <vector>

#include "core/api/snapshot.h"

namespace hw::tests {

struct CaptionEvidence {
  /// The whole log. Event N is at index N - 1.
  const std::vector<Event>& events;
  const api::Snapshot& now;
  /// The same run a moment earlier, with no action in between. It shows what has made no progress.
  const api::Snapshot& before;
};

/// Returns the sentences that are false, that belong to another cause, or that no rule knows. `uses` counts the sentences of each
/// rule.
QStringList falseSentences(const QString& headline, const QString& explanation, const CaptionEvidence& evidence,
                           std::map<QString, int>& uses);

}  // namespace hw::tests
