// A replay as text, as JSON and as a post-mortem page. All are in English. Any thread.
#pragma once

#include <iosfwd>
#include <string>

#include "core/replay/summary.h"

namespace hw::replay {

/// The summary, and then the events as `attach --text` prints them.
void write_text(const Replay& replay, std::ostream& out);

/// One object. docs/replay.md lists its keys.
void write_json(const Replay& replay, std::ostream& out);

/// One HTML file that loads nothing else.
std::string report_page(const Replay& replay, const std::string& title);

}  // namespace hw::replay
