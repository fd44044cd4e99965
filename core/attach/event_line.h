// An event of a real cluster as one line of text. Any thread.
#pragma once

#include <string>

#include "core/api/event.h"

namespace hw::attach {

/// The line that `attach --text` and `replay --text` print. It is safe for a terminal.
std::string event_line(const Event& event);

}  // namespace hw::attach
