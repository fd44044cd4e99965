// Converts between a topic name and the regular expression that kafka-topics, kafka-get-offsets and the console consumer's
// --include expect. Any thread.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace hw::scenario {

/// The expression that matches only `topic`.
std::string topic_pattern(std::string_view topic);

/// The one topic that `pattern` names, or nothing if it uses repetition, alternatives or character classes. An unescaped dot counts
/// as a dot, because people write `--topic a.b` for the topic a.b.
std::optional<std::string> topic_of_pattern(std::string_view pattern);

}  // namespace hw::scenario
