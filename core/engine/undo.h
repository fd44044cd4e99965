// What Undo and Redo need besides the timeline. undo.cpp has the functions of Engine and Travel that use it. Core thread.
#pragma once

#include <cstdint>
#include <vector>

#include "core/history/timeline.h"
#include "core/scenario/session/session.h"

namespace hw::engine {

struct UndoneAction {
  Time at;
  /// Empty for Start over.
  std::vector<Command> commands;
  /// The quorum that Start over was asked for.
  std::int32_t controllers = 0;
};

/// A run that Start over has replaced.
struct ReplacedRun {
  scenario::Session session;
  history::Timeline timeline;
  std::int64_t setup_inputs = 0;
  std::int32_t controllers = 0;
};

struct UndoState {
  /// This many inputs set the cluster up before the user saw it. Undo keeps them.
  std::int64_t setup_inputs = 0;
  /// A lesson returns to its own moments, so the history up to here stays as a branch.
  history::Place scripted_until;
  /// Both have the newest last.
  std::vector<UndoneAction> undone;
  std::vector<ReplacedRun> replaced_runs;
};

}  // namespace hw::engine
