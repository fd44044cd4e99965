#include "core/verify/application_reports.h"

#include "core/base/json.h"
#include "core/base/strings.h"
#include "core/base/text_lines.h"

namespace hw::verify {
namespace {

/// No poll returns more records, and a wrong range must not fill the memory.
constexpr std::int64_t kConsumedRangeMax = 100'000;

void read_verifiable_event(const nlohmann::json& event, ApplicationReports& reports) {
  const std::string name = event.value("name", "");
  if (name == "producer_send_success") ++reports.confirmed[event.at("value").get<std::string>()];
  if (name != "records_consumed") return;
  for (const nlohmann::json& range : event.at("partitions")) {
    const auto first = range.at("minOffset").get<std::int64_t>();
    const auto last = range.at("maxOffset").get<std::int64_t>();
    if (first < 0 || last < first || last - first > kConsumedRangeMax) continue;
    for (std::int64_t i = 0; i <= last - first; ++i) {
      ++reports.processed_offsets[{range.at("topic").get<std::string>(), range.at("partition").get<std::int32_t>(), first + i}];
      ++reports.processed_total;
    }
  }
}

/// Returns an empty string if the line reports no id.
std::string reported_id(std::string_view line, OutputStream stream, const std::optional<Pattern>& pattern,
                        std::string_view prefix) {
  if (pattern) return std::string(trim(pattern->capture(line).value_or("")));
  return stream == OutputStream::standard && line.starts_with(prefix) ? std::string(trim(line.substr(prefix.size()))) : "";
}

}  // namespace

void ApplicationReports::read_line(std::string_view line, OutputStream stream) {
  const std::string plain = !line.contains('\x1b') ? std::string() : without_ansi_escapes(line);
  line = trim(plain.empty() ? line : plain);
  if (const std::string id = reported_id(line, stream, patterns.confirmed, "confirmed "); !id.empty()) ++confirmed[id];
  if (const std::string id = reported_id(line, stream, patterns.processed, "processed "); !id.empty()) {
    ++processed[id];
    ++processed_total;
  }
  const bool reads_events = stream == OutputStream::standard && !patterns.confirmed && !patterns.processed;
  if (reads_events && line.starts_with('{') && (line.contains("producer_send_success") || line.contains("records_consumed"))) {
    try {
      read_verifiable_event(parse_json_or_throw(line), *this);
    } catch (const nlohmann::json::exception&) {
      return;  // It is one of the application's own log lines.
    }
  }
}

}  // namespace hw::verify
