#include "core/language/spelling.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <limits>
#include <optional>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/cluster/settings/config_catalog.h"
#include "core/language/command_text.h"
#include "core/language/grammar.h"

namespace hw::scenario {
namespace {

const ConfigDef* find_any_config(std::string_view key) {
  for (const auto configs : {producer_configs(), consumer_configs(), topic_configs(), group_configs(), broker_configs()}) {
    if (const ConfigDef* config = find_config(configs, key)) return config;
  }
  return nullptr;
}

bool is_command_option(const std::string& key) {
  return any_of(all_syntax(), [&](const Syntax& syntax) {
    return syntax.usage.contains(' ' + key + '=') || syntax.usage.contains('[' + key + '=');
  });
}

bool is_size_key(std::string_view key) {
  static constexpr std::array<std::string_view, 8> kEndings = {".bytes",       "buffer.size",   "batch.size",     "record.size",
                                                               "request.size", "buffer.memory", "throttled.rate", "throttle"};
  return key.contains(".bytes.") || any_of(kEndings, [&](std::string_view ending) { return key.ends_with(ending); });
}

/// Every unit is a power of 1024, as in the defaults of Kafka's settings. `unit` is in lowercase.
std::optional<std::int64_t> bytes_per_unit(std::string_view unit) {
  if (unit == "b") return 1;
  const std::size_t power = unit.empty() ? std::string_view::npos : std::string_view("kmgt").find(unit.front());
  if (power == std::string_view::npos || (unit.size() > 1 && unit.substr(1) != "b" && unit.substr(1) != "ib")) return std::nullopt;
  return std::int64_t{1} << (10 * (power + 1));
}

/// Nothing unless `text` is a number with a unit that makes a whole number of bytes.
std::optional<std::int64_t> parse_size(std::string_view text, bool is_rate) {
  if (is_rate && text.ends_with("/s")) text.remove_suffix(2);
  const std::size_t end = std::min(text.find_first_not_of("0123456789."), text.size());
  const std::optional<std::int64_t> unit = bytes_per_unit(trim(text.substr(end)));
  std::string digits(text.substr(0, end));
  std::int64_t divisor = 1;
  if (const std::size_t point = digits.find('.'); point != std::string::npos) {
    // With three decimals, the point could separate thousands.
    const std::size_t decimals = digits.size() - point - 1;
    if (point == 0 || decimals == 0 || decimals > 2) return std::nullopt;
    divisor = decimals == 1 ? 10 : 100;
    digits.erase(point, 1);
  }
  std::int64_t number = 0;
  const auto [rest, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  if (!unit || error != std::errc() || rest != digits.data() + digits.size()) return std::nullopt;
  if (number > std::numeric_limits<std::int64_t>::max() / *unit || number * *unit % divisor != 0) return std::nullopt;
  return number * *unit / divisor;
}

/// The enumerated values of a key, separated by commas, or null.
const char* choices_of_key(std::string_view key) {
  if (key == "how") return "stop,kill";
  if (key == "as") return "voter,observer";
  if (key == "to") return "earliest,latest";
  if (key == "key") return "none,sequence";
  if (key == "partition.assignment.strategy") return "range,roundrobin,cooperative-sticky";
  // This setting accepts any case itself, and saved sessions hold the value as it was typed.
  if (key == "isolation.level") return nullptr;
  const ConfigDef* config = find_any_config(key);
  return config == nullptr ? nullptr : config->choices;
}

std::string in_case_of_choices(std::string_view value, const std::vector<std::string>& choices) {
  std::string out;
  for (const std::string& item : split_list(value)) {
    const auto choice =
        std::find_if(choices.begin(), choices.end(), [&](const std::string& c) { return to_lower(c) == to_lower(item); });
    out.append(choice == choices.end() ? item : *choice).append(",");
  }
  out.pop_back();
  return out;
}

/// Whether `next` is the rest of the value of a setting.
bool continues_value(const std::string& key, const std::string& value, const Word& next) {
  if (next.quoted || next.is_setting()) return false;
  const std::string joined = value + ' ' + next.text;
  // The unit of a number may be yet another word.
  if (key == "limit" || key == "since" || key == "timeout" || key == "delay")
    return parse_duration(joined).ok() || parse_duration(joined + "us").ok();
  return is_size_key(key) && canonical_value(key, joined) != joined;
}

}  // namespace

std::string canonical_key(std::string_view key) {
  std::string lower = to_lower(key);
  return lower == key || is_command_option(lower) || find_any_config(lower) != nullptr ? lower : std::string(key);
}

std::string canonical_value(std::string_view key, std::string_view value) {
  if (is_size_key(key)) {
    const std::optional<std::int64_t> bytes = parse_size(to_lower(value), key == "throttle" || key.ends_with(".rate"));
    return bytes ? std::to_string(*bytes) : std::string(value);
  }
  if (key == "kind" || key == "state" || key == "rate") return to_lower(value);
  const char* choices = choices_of_key(key);
  return choices == nullptr ? std::string(value) : in_case_of_choices(value, split_config_list(choices));
}

ByteCount read_size(std::string_view text, std::string_view what) {
  const bool has_unit = text.find_first_not_of("0123456789") != std::string_view::npos;
  const std::optional<std::int64_t> bytes = parse_size(to_lower(text) + (has_unit ? "" : "b"), true);
  if (!bytes)
    throw ParseFault{fmt::format("{}: '{}' is not a size (expected: bytes, or a size such as 500KB or 10MB)", what, text)};
  return ByteCount{*bytes};
}

std::string format_amount(ByteCount bytes) {
  for (const auto& [shift, unit] : {std::pair{30, "GB"}, {20, "MB"}, {10, "KB"}}) {
    if (bytes.v > 0 && bytes.v % (std::int64_t{1} << shift) == 0) return fmt::format("{}{}", bytes.v >> shift, unit);
  }
  return std::to_string(bytes.v);
}

std::vector<Word> with_canonical_settings(std::vector<Word> words) {
  std::vector<Word> out;
  for (std::size_t i = 0; i < words.size(); ++i) {
    Word& word = out.emplace_back(std::move(words[i]));
    if (word.quoted || !word.is_setting() || word.bare_end) continue;
    const std::string key = canonical_key(word.key());
    std::string value = word.value();
    while (i + 1 < words.size() && continues_value(key, value, words[i + 1])) value.append(" ").append(words[++i].text);
    word.text = key + '=' + canonical_value(key, value);
  }
  return out;
}

}  // namespace hw::scenario
