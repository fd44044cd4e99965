#include "core/replay/log_export.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <span>

#include "core/base/csv.h"
#include "core/base/json.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/replay/log_line.h"
#include "core/replay/text_scan.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

using FieldNames = std::span<const std::string_view>;

// The names that Logstash, ECS, log4j's JsonLayout, Docker, journald, Fluent Bit and the cloud providers use.
constexpr auto kMessageFields =
    std::to_array<std::string_view>({"message", "@message", "log", "msg", "textpayload", "line", "_raw"});
constexpr auto kTimeFields = std::to_array<std::string_view>({"@timestamp", "timestamp", "timemillis", "time", "ts", "date"});
constexpr auto kLevelFields = std::to_array<std::string_view>({"level", "log.level", "severity", "loglevel"});
constexpr auto kLoggerFields = std::to_array<std::string_view>({"logger_name", "loggername", "logger", "log.logger"});
constexpr auto kErrorFields = std::to_array<std::string_view>(
    {"exception.exception_message", "thrown.message", "error.message", "stack_trace", "exception", "throwable"});
constexpr auto kStreamFields =
    std::to_array<std::string_view>({"logstreamname", "@logstream", "logstream", "kubernetes.pod_name", "resource.labels.pod_name",
                                     "pod", "container_name", "source_host", "hostname", "_hostname", "host.name", "host"});

// Docker's json-file can hold a JSON layout, and an export can hold both.
constexpr int kWrappersMax = 3;
constexpr int kJsonDepthMax = 4;
constexpr std::size_t kCsvRowBytesMax = std::size_t{1} << 20;
constexpr std::size_t kJsonPrefixMax = 200;
// A part has 16,384 bytes, less those of a character that the split would cut.
constexpr std::size_t kDockerPartBytesMin = 16380;
constexpr std::size_t kJoinedLineBytesMax = std::size_t{16} << 20;
constexpr TextId kLongLine = "replay.input.long_line"_msg;
constexpr TextId kBadLine = "replay.input.bad_line"_msg;
// A spreadsheet can have a title above its header.
constexpr std::int64_t kCsvHeaderLineMax = 5;

std::string_view first_field(const LogExport::Fields& fields, FieldNames names) {
  for (const std::string_view name : names)
    if (const auto found = fields.find(name); found != fields.end()) return found->second;
  return {};
}

bool has_message(const LogExport::Fields& fields) {
  return any_of(kMessageFields, [&fields](std::string_view name) { return fields.contains(name); });
}

/// Objects in lists, such as the events of `aws logs filter-log-events`, go to `listed`.
void flatten(const nlohmann::json& value, const std::string& name, int depth, LogExport::Fields& fields,
             std::vector<LogExport::Fields>& listed) {
  if (value.is_string()) fields[name] = value.get<std::string>();
  if (value.is_number_integer()) fields[name] = std::to_string(value.get<std::int64_t>());
  if (depth >= kJsonDepthMax || !value.is_structured()) return;
  for (const auto& [key, member] : value.items()) {
    if (value.is_object()) {
      flatten(member, name.empty() ? to_lower(key) : name + '.' + to_lower(key), depth + 1, fields, listed);
    } else if (member.is_object() && depth <= 1) {
      LogExport::Fields event;
      flatten(member, {}, depth + 1, event, listed);
      listed.push_back(std::move(event));
    }
  }
}

std::optional<UnixMs> event_time(const LogExport::Fields& fields) {
  std::string_view text = first_field(fields, kTimeFields);
  if (const std::optional<UnixMs> ms = take_wall_time(text)) return ms;
  // Seconds since 1970 have 10 digits, and milliseconds have 13.
  constexpr std::int64_t kSecondsMax = kLatestTime / 1000;
  const std::int64_t number = leading_number<std::int64_t>(text).value_or(-1);
  if (number > kSecondsMax && number < kLatestTime) return number;
  const std::int64_t seconds =
      leading_number<std::int64_t>(first_field(fields, std::to_array<std::string_view>({"instant.epochsecond"}))).value_or(number);
  const int nanos = leading_int(first_field(fields, std::to_array<std::string_view>({"instant.nanoofsecond"}))).value_or(0);
  return seconds > kSecondsMax / 10 && seconds <= kSecondsMax ? std::optional(seconds * 1000 + nanos / 1000000) : std::nullopt;
}

}  // namespace

bool LogExport::join_parts(std::string& text, bool is_part) {
  if (!is_part && parts_.empty()) return true;
  parts_ += text;
  if (is_part && parts_.size() < kJoinedLineBytesMax) return false;
  if (is_part) report_damage_(in_.line_number(), kLongLine);
  text = std::exchange(parts_, {});
  return true;
}

bool LogExport::join_runtime_parts(std::string_view& line) {
  // The log files of containerd and CRI-O have a time, the stream, and P for a part or F for the last one.
  // The first search starts with a rare letter, so it is many times faster than the second.
  if (parts_.empty() && !line.contains("P ")) return true;
  const std::size_t at = line.substr(0, kJsonPrefixMax).find(" std");
  const std::string_view tag = at == std::string_view::npos ? "" : line.substr(at, std::string_view(" stdout P ").size());
  const bool is_part = tag == " stdout P " || tag == " stderr P ";
  if (!is_part && (parts_.empty() || !tag.ends_with(" F "))) return true;
  joined_ = parts_.empty() ? line : line.substr(at + tag.size());
  if (!join_parts(joined_, is_part)) return false;
  line = joined_;
  return true;
}

bool LogExport::join_pieces(std::string_view& line) {
  std::string whole(line);
  for (std::optional<std::string_view> piece; in_.line_is_unterminated() && (piece = in_.next_log_line());)
    if (whole.size() <= kJoinedLineBytesMax) whole += *piece;
  joined_ = std::move(whole);
  line = joined_;
  if (line.size() > kJoinedLineBytesMax) report_damage_(in_.line_number(), kLongLine);
  return line.size() <= kJoinedLineBytesMax;
}

void LogExport::add_event(const Fields& fields, std::string_view outer_stream, std::int64_t number, int depth) {
  const std::string_view own_stream = first_field(fields, kStreamFields);
  const std::string stream(outer_stream.empty() ? own_stream : outer_stream);
  std::string text(plain_text(first_field(fields, kMessageFields), scratch_));
  // Docker splits a line at 16 KB, and only the last part ends with a line break.
  if (fields.contains("log") && fields.contains("time")) {
    const bool is_part = fields.at("log").size() >= kDockerPartBytesMin && !text.ends_with('\n');
    if (!join_parts(text, is_part)) return;
  }
  if (depth < kWrappersMax && text.starts_with("{\"") && take_json(text, stream, depth + 1)) return;
  std::string level(first_field(fields, kLevelFields));
  for (char& letter : level) letter = letter >= 'a' && letter <= 'z' ? static_cast<char>(letter - 'a' + 'A') : letter;
  const std::optional<UnixMs> ms = level.empty() ? std::nullopt : event_time(fields);
  const std::string_view logger = first_field(fields, kLoggerFields);
  const bool is_log_line = ms && read_log_line(text.substr(0, text.find('\n')));
  has_whole_lines_ = has_whole_lines_ || is_log_line || fields.contains("textpayload");
  // A service that wraps each line gives a time and a level to those of an exception too.
  if (ms && !is_log_line && (!has_whole_lines_ || !logger.empty())) {
    text = fmt::format("[{}] {} {}{}{}\n{}", wall_time_text(*ms), level, logger, logger.empty() ? "" : " - ", text,
                       first_field(fields, kErrorFields));
  }
  for (std::string_view rest = text; !rest.empty(); rest = text_after(rest, "\n"))
    pending_.push_back({std::string(rest.substr(0, rest.find_first_of("\r\n"))), stream, number});
}

bool LogExport::take_json(std::string_view line, std::string_view prefix, int depth) {
  line = trim(line);
  if (line.ends_with(',')) line.remove_suffix(1);
  const nlohmann::json value = parse_json(line);
  if (value.is_discarded()) return false;
  Fields fields;
  std::vector<Fields> listed;
  flatten(value, {}, 0, fields, listed);
  if (has_message(fields)) listed = {fields};
  std::erase_if(listed, [](const Fields& event) { return !has_message(event); });
  for (const Fields& event : listed) add_event(event, prefix, in_.line_number(), depth);
  return !listed.empty();
}

bool LogExport::take_indented_json(std::string_view line) {
  line = trim(line);
  if (line.ends_with(',')) line.remove_suffix(1);
  // An event ends where the next one begins, because it can have objects of its own.
  if (line == "{" || line == "]") {
    if (has_message(open_event_)) add_event(open_event_, {}, message_line_, 1);
    open_event_.clear();
    open_object_.clear();
  }
  if (line == "}") open_object_.clear();
  if (line.starts_with('"') && line.ends_with('{')) open_object_ = to_lower(line.substr(1, line.find('"', 1) - 1));
  if (!line.starts_with('"')) return !line.starts_with("{\"");
  const bool had_message = has_message(open_event_);
  std::vector<Fields> none;
  const nlohmann::json member = parse_json(fmt::format("{{{}}}", line));
  flatten(member, {}, 0, open_event_, none);
  if (!open_object_.empty() && !member.is_discarded()) flatten(member, open_object_, 0, open_event_, none);
  if (!had_message) message_line_ = in_.line_number();
  if (member.is_discarded() && !line.ends_with('{') && !line.ends_with('[') && line.contains("\":"))
    report_damage_(in_.line_number(), kBadLine);
  return true;
}

bool LogExport::take_csv(std::string_view line) {
  const std::int64_t number = in_.line_number();
  std::string row(line);
  bool is_open = std::ranges::count(row, '"') % 2 != 0;
  for (std::optional<std::string_view> more; is_open && row.size() < kCsvRowBytesMax && (more = in_.next_log_line());) {
    row.append("\n").append(*more);
    is_open = std::ranges::count(*more, '"') % 2 == 0;
  }
  const std::optional<std::vector<std::string>> values = csv_fields(row, separator_);
  if (!values || values->size() != columns_.size()) {
    if (!trim(row).empty()) report_damage_(number, kBadLine);
    return true;
  }
  Fields fields;
  for (std::size_t i = 0; i < columns_.size(); ++i) fields[columns_[i]] = (*values)[i];
  add_event(fields, {}, number, 0);
  return true;
}

std::optional<ExportedLine> LogExport::next() {
  while (pending_.empty()) {
    std::optional<std::string_view> line = in_.next_log_line();
    if (!line) break;
    if (!join_runtime_parts(*line) || take_part_of_document(*line)) continue;
    // Docker Compose and kubectl put their prefix before a JSON line too.
    const std::size_t brace = line->starts_with("[{\"") ? 0 : line->substr(0, kJsonPrefixMax).find("{\"");
    if (brace == std::string_view::npos || read_log_line(line->substr(0, brace))) return ExportedLine{*line, {}, in_.line_number()};
    // Some tools write a whole export as one line.
    if (brace == 0 && in_.line_is_unterminated() && !join_pieces(*line)) continue;
    if (take_json(line->substr(brace), container_of(line->substr(0, brace)), 0)) continue;
    if (brace > 0 || trim(*line).ends_with('}')) return ExportedLine{*line, {}, in_.line_number()};
    report_damage_(in_.line_number(), kBadLine);
  }
  if (pending_.empty() && !std::exchange(parts_, {}).empty()) report_damage_(in_.line_number(), kBadLine);
  if (pending_.empty() && has_message(open_event_)) add_event(std::exchange(open_event_, {}), {}, message_line_, 1);
  if (pending_.empty()) return std::nullopt;
  current_ = std::move(pending_.front());
  pending_.pop_front();
  return ExportedLine{current_.text, current_.stream, current_.number, true};
}

bool LogExport::take_part_of_document(std::string_view& line) {
  if (!has_begun_ && !trim(line).empty() && read_first_line(line)) return true;
  return (!columns_.empty() && take_csv(line)) || (is_indented_ && take_indented_json(line));
}

bool LogExport::read_first_line(std::string_view& line) {
  has_begun_ = true;
  is_indented_ = trim(line) == "{" || trim(line) == "[";
  if (is_indented_ || line.contains('{') || read_log_line(line)) return false;
  for (const char separator : {',', ';', '\t'}) {
    std::vector<std::string> names = csv_fields(to_lower(line), separator).value_or(std::vector<std::string>());
    if (names.size() < 2 || std::ranges::find_first_of(names, kMessageFields) == names.end()) continue;
    columns_ = std::move(names);
    separator_ = separator;
    return true;
  }
  has_begun_ = in_.line_number() >= kCsvHeaderLineMax;
  return false;
}

}  // namespace hw::replay
