#include "core/tool_text/answers.h"

#include <algorithm>

#include "core/base/sort.h"

namespace hw::api {

std::string election_text(cmd::ElectionKind kind, const std::vector<Elected>& partitions) {
  const char* name = kind == cmd::ElectionKind::preferred ? "PREFERRED" : "UNCLEAN";
  std::string good, idle, bad;
  std::size_t failed = 0;
  for (const Elected& e : partitions) {
    if (e.error.code == ErrorCode::NONE || e.error.code == ErrorCode::ELECTION_NOT_NEEDED) {
      std::string& list = e.error.code == ErrorCode::NONE ? good : idle;
      list += (list.empty() ? "" : ", ") + e.partition;
      continue;
    }
    const char* type = e.error.code == ErrorCode::PREFERRED_LEADER_NOT_AVAILABLE   ? "PreferredLeaderNotAvailableException"
                       : e.error.code == ErrorCode::ELIGIBLE_LEADERS_NOT_AVAILABLE ? "EligibleLeadersNotAvailableException"
                                                                                   : "UnknownTopicOrPartitionException";
    bad += fmt::format("Error completing leader election ({}) for partition: {}: org.apache.kafka.common.errors.{}: {}\n", name, e.partition, type, e.error.text);
    ++failed;
  }
  std::string out;
  if (!good.empty()) out += fmt::format("Successfully completed leader election ({}) for partitions {}\n", name, good);
  if (!idle.empty()) out += fmt::format("Valid replica already elected for partitions {}\n", idle);
  out += bad;
  if (failed > 0) return out + fmt::format("{} replica(s) could not be elected", failed);
  if (!out.empty()) out.pop_back();
  return out;
}

std::string replica_text(BrokerId broker, std::string_view role, LeaderEpoch epoch, Offset log_end, Offset high_watermark, std::string_view epochs) {
  const auto shown = [](std::int64_t n) { return n < 0 ? "-" : std::to_string(n); };
  return fmt::format("broker {}  {:<10}  epoch {}  leo {}  hw {}  epochs {}", broker.v, role, shown(epoch.v), shown(log_end.v), shown(high_watermark.v), epochs);
}

std::string failure_text(const Error& error, const Error& last) {
  std::string out = std::string(error_name(error.code)) + ' ' + error.text;
  if (error.code == ErrorCode::REQUEST_TIMED_OUT && last.code != ErrorCode::NONE && last.code != error.code) out += fmt::format(" (last error: {} {})", error_name(last.code), last.text);
  return out;
}

std::string expired_text(std::size_t records, const std::string& partition, std::int64_t age_ms) {
  return fmt::format("Expiring {} record(s) for {}:{} ms has passed since batch creation", records, partition, age_ms);
}

std::string produced_text(std::int64_t acked, std::int64_t failed, const std::map<std::string, std::int64_t>& failures) {
  std::string out = fmt::format("acknowledged {}, failed {}", acked, failed);
  std::vector<std::pair<std::string, std::int64_t>> most(failures.begin(), failures.end());
  stable_sort(most, [](const auto& a, const auto& b) { return a.second > b.second; });
  for (std::size_t i = 0; i < most.size(); ++i) out += (i == 0 ? ": " : "; ") + most[i].first;
  return out;
}

std::string no_offset_text(const std::string& topic, std::size_t partition) {
  return fmt::format("Skip getting offsets for topic-partition {}-{} due to error: org.apache.kafka.common.errors.TimeoutException", topic, partition);
}

}  // namespace hw::api
