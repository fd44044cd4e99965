// The one parser for .properties files. It follows java.util.Properties.load, and trims values as Kafka's ConfigDef does. Any
// thread.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace hw {

struct JavaProperty {
  std::string key;
  std::string value;
  /// The lines that the entry covers, counted from 0. They differ if it continues after a backslash.
  std::size_t first_line = 0;
  std::size_t last_line = 0;
  /// False if only blanks separate key and value. Java accepts that, but so any sentence is an entry.
  bool has_separator = false;
};

/// Returns the entries in order, including repeated keys, of which Java keeps the last. `text` comes from decode_text().
std::vector<JavaProperty> parse_java_properties(std::string_view text);

/// Returns the line that Java reads back as this value. Java reads Latin-1, so every character beyond ASCII is escaped.
std::string java_property_line(std::string_view key, std::string_view value);

}  // namespace hw
