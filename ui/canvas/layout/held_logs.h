// Shows a partition as it was a few virtual milliseconds ago, so that a record enters a log when its leg lands there.
#pragma once

#include <memory>
#include <vector>

#include "core/api/snapshot.h"

namespace hw::ui::canvas {

/// The records of a partition from `first` on.
struct LogHold {
  TopicPartition partition;
  Offset first;
  /// The replicas that do not show them yet.
  std::vector<BrokerId> lacking;
  /// Whether the high watermark, and every reader, still stands before them.
  bool uncommitted = false;
  bool operator==(const LogHold&) const = default;
};

/// Returns `snapshot` itself if there are no holds.
std::shared_ptr<const api::Snapshot> withHeldLogs(std::shared_ptr<const api::Snapshot> snapshot, const std::vector<LogHold>& holds);

}  // namespace hw::ui::canvas
