// Decides which analyses a saved picture waits for. Those of a large or busy cluster would take many times as long as its run.
#pragma once

#include "core/api/host_parts.h"

namespace hw::ui {

/// Whether a drawing of its replicas is larger than a bitmap of them.
bool isDense(const api::Snapshot& snapshot);
/// Whether a forecast of a minute or more is cheap.
bool affordsForecast(const api::Snapshot& snapshot);

/// The parts of the window in a screenshot that show the results of analyses.
struct ShotParts {
  bool map = false;
  bool tables = false;
  bool inspector = false;
  bool details = false;
  bool charts = false;
};
api::Analyses analysesOfShot(const api::Snapshot& snapshot, ShotParts parts);
/// Whether the snapshot has the complete results.
bool hasResults(const api::Snapshot& snapshot, const api::Analyses& analyses);

}  // namespace hw::ui
