// The files of resources/ that are compiled into the core. resources/messages/embed.cmake generates the definitions.
#pragma once

#include <string_view>
#include <utility>
#include <vector>

namespace hw {

std::string_view embedded_english_messages();
std::string_view embedded_example_incident();
/// The file name and the text of each built-in fault of `verify`.
std::vector<std::pair<std::string_view, std::string_view>> embedded_faults();

}  // namespace hw
