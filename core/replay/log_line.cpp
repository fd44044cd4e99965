#include "core/replay/log_line.h"

#include <algorithm>

#include "core/base/strings.h"
#include "core/replay/text_scan.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

constexpr std::size_t kPrefixLengthMax = 300;

void skip_any_of(std::string_view& text, std::string_view characters) {
  text.remove_prefix(std::min(text.find_first_not_of(characters), text.size()));
}

bool take_level(std::string_view& text) {
  skip_any_of(text, "] \t");
  for (const std::string_view level : {"INFO ", "WARN ", "DEBUG ", "TRACE ", "ERROR ", "FATAL "})
    if (skip_prefix(text, level)) return true;
  return false;
}

/// Other prefixes, such as those of syslog and grep -n, change from line to line.
std::string_view container_of(std::string_view prefix) {
  if (prefix.starts_with("[pod/")) return prefix.substr(0, prefix.find(']'));
  if (const std::size_t bar = prefix.find('|'); bar != std::string_view::npos) return prefix.substr(0, bar);
  if (const std::size_t name = prefix.find(".log"); name != std::string_view::npos) return prefix.substr(0, name);
  return {};
}

/// Strimzi's newer layout has "[thread] Class:123 - " before the message.
void skip_thread_and_class(std::string_view& text) {
  if (!text.starts_with('[')) return;
  std::string_view rest = text_after(text, "] ");
  rest.remove_prefix(leading_name(rest).size());
  if (!skip_prefix(rest, ":")) return;
  skip_any_of(rest, "0123456789");
  if (skip_prefix(rest, " - ")) text = rest;
}

void split_tag(LogLine& line) {
  line.message = line.text;
  const std::size_t end = line.text.starts_with('[') ? line.text.find(']') : std::string_view::npos;
  if (end == std::string_view::npos) return;
  line.tag = line.text.substr(1, end - 1);
  line.message = line.text.substr(end + 1);
  skip_any_of(line.message, ", ");
}

}  // namespace

std::optional<LogLine> read_log_line(std::string_view line) {
  const std::string_view head = line.substr(0, kPrefixLengthMax);
  std::size_t first_time = std::string_view::npos;
  // `kubectl logs --timestamps` adds a time of its own. Kafka's is the one before the level.
  for (std::size_t dash = head.find('-', 4); dash != std::string_view::npos; dash = head.find('-', dash + 1)) {
    std::string_view rest = line.substr(dash - 4);
    const std::optional<UnixMs> ms = take_wall_time(rest);
    if (!ms) continue;
    first_time = std::min(first_time, dash - 4);
    if (!take_level(rest)) continue;
    skip_any_of(rest, " ");
    skip_thread_and_class(rest);
    LogLine out{.container = container_of(line.substr(0, first_time)), .ms = *ms, .text = trim(rest)};
    split_tag(out);
    return out;
  }
  return std::nullopt;
}

}  // namespace hw::replay
