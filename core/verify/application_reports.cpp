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

}  // namespace

void ApplicationReports::read_line(std::string_view line) {
  constexpr std::string_view kConfirmed = "confirmed ";
  constexpr std::string_view kProcessed = "processed ";
  const std::string plain = line.find('\x1b') == std::string_view::npos ? std::string() : without_ansi_escapes(line);
  line = trim(plain.empty() ? line : plain);
  if (line.starts_with(kConfirmed)) {
    ++confirmed[std::string(trim(line.substr(kConfirmed.size())))];
  } else if (line.starts_with(kProcessed)) {
    ++processed[std::string(trim(line.substr(kProcessed.size())))];
    ++processed_total;
  } else if (line.starts_with('{') && (has_substring(line, "producer_send_success") || has_substring(line, "records_consumed"))) {
    try {
      read_verifiable_event(parse_json_or_throw(line), *this);
    } catch (const nlohmann::json::exception&) {
      // It is one of the application's own log lines.
    }
  }
}

}  // namespace hw::verify
