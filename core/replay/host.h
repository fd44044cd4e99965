// A replay behind the Host interface: the same snapshots, events, timeline and console as those of a simulation.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "core/api/host.h"
#include "core/replay/incident.h"
#include "core/replay/input_stream.h"

namespace hw::replay {

struct ReplayInput {
  /// What the window calls the replay.
  std::string name;
  /// Saving never replaces a file among these or below them.
  std::vector<std::string> paths;
  std::function<Incident(ReadProgress&)> read;
};

/// Returns at once. The files are read on a thread of the host's own, and snapshots show the progress meanwhile. `save_scenario`
/// saves the simulation from the moment shown.
std::unique_ptr<api::Host> make_replay_host(ReplayInput input);

}  // namespace hw::replay
