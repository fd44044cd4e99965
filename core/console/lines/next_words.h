// Completion: what may stand next in a line of the language. Pure; any thread.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace hw::scenario {

/// What may take the place of the last word of `line` (nothing yet, where it ends in a blank), by the forms of all commands: words,
/// settings as `key=`, their values as `key=value` where a form lists them. Names of the cluster's own things are not among them.
std::vector<std::string> next_words(std::string_view line);

}  // namespace hw::scenario
