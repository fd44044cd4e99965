// Opens a session from its bytes, without a file.
#pragma once

#include <sstream>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/scenario/saved/session_file.h"
#include "core/scenario/saved/session_writer.h"

namespace hw::scenario {

inline Result<OpenedSession> read_session(const std::string& path, std::string_view bytes, const SessionMonitor& monitor = {}) {
  std::istringstream in{std::string(bytes)};
  return replay_session(path, in, monitor, {});
}

}  // namespace hw::scenario
