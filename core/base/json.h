// Parses and prints JSON. The library's parser and printer are templates that take seconds to compile, so only json.cpp calls them.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

namespace hw {

/// Returns a value for which is_discarded() is true if the text is not JSON.
nlohmann::json parse_json(std::string_view text);
nlohmann::ordered_json parse_ordered_json(std::string_view text);
/// Throws nlohmann::json::exception if the text is not JSON.
nlohmann::json parse_json_or_throw(std::string_view text);

/// Prints one line, unless `indent` is 0 or more. Bytes that are not UTF-8 become U+FFFD.
std::string json_text(const nlohmann::json& value, int indent = -1);
std::string json_text(const nlohmann::ordered_json& value, int indent = -1);

}  // namespace hw
