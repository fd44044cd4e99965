#include "core/replay/log_line.h"

#include <algorithm>
#include <array>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/replay/text_scan.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

constexpr std::size_t kPrefixLengthMax = 300;
// A pattern has at most a thread, a logger, a source line and a separator on each side of the level.
constexpr int kPatternWordsMax = 4;
constexpr auto kLevels = std::to_array<std::string_view>({"INFO", "DEBUG", "TRACE", "WARN", "WARNING", "ERROR", "FATAL"});
constexpr std::size_t kFirstWarningLevel = 3;

void skip_any_of(std::string_view& text, std::string_view characters) {
  // For so few characters, a loop is faster than the call that find() makes.
  while (!text.empty() && is_among(characters, text.front())) text.remove_prefix(1);
}

std::string_view first_word(std::string_view text) { return text.substr(0, text.find(' ')); }

void skip_word(std::string_view& text) {
  text.remove_prefix(first_word(text).size());
  skip_any_of(text, " \t");
}

std::string_view without_brackets(std::string_view word) {
  skip_any_of(word, "[(");
  while (!word.empty() && is_among(std::string_view("]):"), word.back())) word.remove_suffix(1);
  return word;
}

bool is_logger(std::string_view name) {
  if (name.empty() || name[0] < 'a' || name[0] > 'z') return false;
  return name.starts_with("kafka.") || name.starts_with("org.") || name.starts_with("state.change") || name.starts_with("io.") ||
         (name.size() > 4 && name[1] == '.');
}

/// Takes a level from the first words of `text`, and the logger if it comes before it.
bool take_level(std::string_view& text, LogLine& line) {
  skip_any_of(text, "] \t");
  for (int words = 0; words < kPatternWordsMax && !text.empty(); ++words) {
    const std::string_view word = without_brackets(first_word(text));
    skip_word(text);
    // The list of settings has "metrics.recording.level = INFO".
    if (word == "=") break;
    if (is_logger(word)) line.logger = word;
    const auto* level = std::ranges::find(kLevels, word);
    if (level == kLevels.end()) continue;
    line.is_warning = level >= kLevels.begin() + kFirstWarningLevel;
    return true;
  }
  return false;
}

/// Skips what a pattern puts before the message, such as "[main] Partition:66 - " or "kafka.log.LogManager: ".
void skip_thread_and_logger(std::string_view& text, LogLine& line) {
  skip_any_of(text, "] \t");
  for (int words = 0; words < kPatternWordsMax && !text.empty(); ++words) {
    const std::string_view word = first_word(text);
    const std::string_view rest = text.substr(word.size());
    // The tags that matter all have a space, and a thread's name has none.
    const bool is_thread = word.starts_with('[') && word.ends_with(']');
    const bool is_named = is_logger(without_brackets(word));
    const bool is_separator = word == "-" || word == ":" || word == "|" || word == "---";
    if (!is_thread && !is_named && !is_separator && !rest.starts_with(" - ") && !(word.ends_with(':') && rest.starts_with(" [")))
      return;
    if (is_named) line.logger = without_brackets(word);
    skip_word(text);
  }
}

void split_message(LogLine& line) {
  if (line.logger.empty() && line.text.ends_with(')')) {
    const std::string_view last = without_brackets(line.text.substr(line.text.rfind(' ') + 1));
    if (is_logger(last)) line.logger = last;
  }
  line.message = line.text;
  const std::size_t end = line.text.starts_with('[') ? line.text.find(']') : std::string_view::npos;
  if (end == std::string_view::npos) return;
  line.tag = line.text.substr(1, end - 1);
  line.message = line.text.substr(end + 1);
  skip_any_of(line.message, ", ");
}

/// Times, dates and line numbers.
bool changes_with_each_line(std::string_view word) {
  constexpr std::string_view kMonths = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec";
  return word.find_first_not_of("0123456789TZ+-:.,/[]") == std::string_view::npos ||
         (word.size() == 3 && kMonths.find(word) % 4 == 0);
}

struct TimeInLine {
  UnixMs ms = 0;
  std::string_view before;
  std::string_view after;
};

/// `kubectl logs --timestamps` and syslog add a time of their own. Kafka's is the last one before the level.
std::optional<TimeInLine> find_time(std::string_view line) {
  std::optional<TimeInLine> found;
  const std::size_t length = std::min(line.size(), kPrefixLengthMax);
  for (std::size_t at = 0; at + 4 < length; ++at) {
    if (line[at + 4] != '-' && line[at + 4] != '/') continue;
    std::string_view rest = line.substr(at);
    const std::optional<UnixMs> ms = take_wall_time(rest);
    if (!ms) continue;
    std::string_view between = found ? found->after.substr(0, found->after.size() - (line.size() - at)) : "";
    if (LogLine ignored; take_level(between, ignored)) break;
    found = {*ms, line.substr(0, at), rest};
    // Kafka's own pattern needs no further search.
    if (rest.starts_with("] ") && is_among(kLevels, first_word(rest.substr(2)))) break;
    at = line.size() - rest.size();
  }
  return found;
}

}  // namespace

std::string_view container_of(std::string_view prefix) {
  if (prefix.size() <= 1) return {};
  if (prefix.starts_with("[pod/")) return prefix.substr(0, prefix.find(']'));
  if (const std::size_t bar = prefix.find('|'); bar != std::string_view::npos) return trim(prefix.substr(0, bar));
  if (const std::size_t name = prefix.find(".log"); name != std::string_view::npos) return prefix.substr(0, name);
  prefix = trim(prefix);
  while (!prefix.empty() && changes_with_each_line(first_word(prefix))) skip_word(prefix);
  for (std::size_t space = 0; (space = prefix.rfind(' ')) != std::string_view::npos; prefix = trim(prefix.substr(0, space)))
    if (!changes_with_each_line(prefix.substr(space + 1))) break;
  return prefix;
}

bool has_kafka_tag(std::string_view text) {
  text = text.substr(0, kPrefixLengthMax);
  for (std::size_t at = text.find('['); at != std::string_view::npos; at = text.find('[', at + 1))
    for (const std::string_view tag :
         {"[Broker id=", "[Controller id=", "[QuorumController id=", "[KafkaServer id=", "[BrokerServer id="})
      if (text.substr(at).starts_with(tag)) return true;
  return false;
}

std::optional<LogLine> read_log_line(std::string_view line) {
  const std::optional<TimeInLine> time = find_time(line);
  if (!time) return std::nullopt;
  LogLine out{.ms = time->ms};
  std::string_view prefix = time->before;
  std::string_view rest = time->after;
  if (!take_level(rest, out)) {
    // Some patterns begin with the level.
    std::string_view words = text_after(prefix, "|").empty() ? prefix : text_after(prefix, "|");
    const std::size_t begin = prefix.size() - words.size();
    if (!take_level(words, out)) return std::nullopt;
    prefix = prefix.substr(0, begin);
    rest = time->after;
  }
  skip_thread_and_logger(rest, out);
  out.container = container_of(prefix);
  out.text = trim(rest);
  split_message(out);
  return out;
}

}  // namespace hw::replay
