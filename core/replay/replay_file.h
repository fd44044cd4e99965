// A saved replay (.hwreplay). docs/file-formats.md describes the format. Any thread.
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/replay/incident.h"
#include "core/replay/input_stream.h"

namespace hw::replay {

inline constexpr std::int32_t kReplayFileVersion = 4;

bool is_replay_file(std::string_view head);
/// What comes before a damaged line is kept, and a note says where the damage is.
Incident read_replay_file(InputStream& in, const std::string& name);
Status save_replay_file(const Incident& incident, const std::string& path);

}  // namespace hw::replay
