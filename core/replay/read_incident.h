// From paths to an Incident. Start here. Any thread; the inputs are only read.
#pragma once

#include <string>
#include <vector>

#include "core/replay/incident.h"
#include "core/replay/input_stream.h"

namespace hw::replay {

/// The files that the paths stand for. A folder gives all files below it that may be logs, and none of a data partition.
std::vector<std::string> input_files(const std::vector<std::string>& paths);

/// Reads log files, folders of them, or one saved replay. It never fails: Incident::notes has what could not be read. If
/// `progress` is cancelled, the result has only a note that says so.
Incident read_incident(const std::vector<std::string>& paths, ReadProgress& progress);

struct NamedBytes {
  std::string name;
  std::string bytes;
};
/// The same for files that are in memory.
Incident read_incident(std::vector<NamedBytes> files);

/// The incident that comes with the program.
Incident example_incident();

}  // namespace hw::replay
