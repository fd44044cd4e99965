// Writes session files of version 2, which docs/file-formats.md describes. Any thread.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "core/api/saved_run.h"
#include "core/api/snapshot.h"
#include "core/base/result.h"
#include "core/history/timeline.h"
#include "core/system/output_file.h"

namespace hw::scenario {

/// Follows the saving or opening of a session. Both functions are optional, and are called on the thread that does the work.
struct SessionMonitor {
  /// Returns true to cancel.
  std::function<bool()> stop;
  /// Takes the part that is done, from 0 to 1.
  std::function<void(double)> progress;
};

/// A copy of a run that shares its requests and states, so that another thread can save it while the run continues.
struct SessionContents {
  history::Timeline timeline;
  cmd::CreateCluster made_by;
  /// The newest state of the current branch. Without it, only the inputs are saved: after an internal error, no state can be
  /// trusted.
  std::optional<Cluster> tip;
  /// The moment that the window shows first. The default is the end.
  std::optional<Time> open_at;
  /// The caption of that moment.
  std::optional<api::OpeningCaption> caption;
  /// The outcome of the current branch, in place of `tip` if there is no memory for that copy.
  std::optional<api::SavedBranch> outcome;
  os::FileAccess access = os::FileAccess::usual;
};

/// A run whose oldest history was dropped cannot be replayed. This puts its part up to that limit in its place, and returns the
/// sentence that says so, which also becomes its caption. It returns an empty text, and changes nothing, if the run is whole.
Text cut_at_history_limit(SessionContents& contents);

/// If this fails or is cancelled, the file at `path` stays as it was. An error begins with the path.
Status save_session(const std::string& path, SessionContents contents, const SessionMonitor& monitor = {});

}  // namespace hw::scenario
