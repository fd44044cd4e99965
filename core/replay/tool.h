// `highwater replay`. Main thread.
#pragma once

#include <iosfwd>
#include <string>
#include <vector>

#include "core/replay/host.h"

namespace hw::replay {

struct ToolOptions {
  std::vector<std::string> paths;
  bool example = false;
  bool text = false;
  bool json = false;
  /// The files to write. Each is empty if it is not wanted.
  std::string report;
  std::string save;
  std::string simulate;
  /// The title of the report.
  std::string title;
  /// The moment from which `simulate` continues. If it is empty, that is just before the first failure.
  std::string at;
  /// The number of the incident to show, or 0 for all.
  std::size_t incident = 0;

  bool opens_window() const { return !text && !json && report.empty() && save.empty() && simulate.empty(); }
};

/// Fails if a path does not exist, or if there is none.
Result<ReplayInput> input_of(const ToolOptions& options);

/// Whether `report` should read the path as an incident, and not as a scenario or a session.
bool is_incident_path(const std::string& path);

/// Reads the incident and writes what the options ask for. Returns the exit status: 2 if any input was damaged or an output failed.
int run_tool(const ToolOptions& options, std::ostream& out, std::ostream& errors);

}  // namespace hw::replay
