// `kafka-metadata-quorum describe --replication`: each node's role in the quorum, and when it last fetched the metadata log.
#include <re2/re2.h>

#include <algorithm>

#include "core/importer/pieces.h"
#include "core/importer/wrapped.h"
#include "core/remote/seen.h"

namespace hw::importer {
namespace {

struct QuorumRow {
  BrokerId id;
  std::string status;
  /// When it last fetched. With --human-readable the time is relative, and so negative. Absent if it never fetched.
  std::optional<std::int64_t> fetched_ms;
};

std::optional<QuorumRow> read_quorum_row(const std::string& line, bool has_directory_id) {
  static const RE2 kRow(
      R"(\s*(\d+)\s+(?:([\w-]{22})\s+)?-?\d+\s+-?\d+\s+(-?\d+)( ms ago)?\s+-?\d+(?: ms ago)?\s+(Leader|Follower|Observer)\s*)");
  QuorumRow row;
  std::string directory_id;
  std::string relative;
  std::int64_t time = 0;
  if (!RE2::FullMatch(line, kRow, &row.id.v, &directory_id, &time, &relative, &row.status)) return std::nullopt;
  if (time >= 0) row.fetched_ms = relative.empty() ? time : -time;
  return directory_id.empty() != has_directory_id ? std::optional(row) : std::nullopt;
}

void add_quorum(const std::vector<QuorumRow>& rows, const Line& line, Found& found) {
  const auto leader = std::find_if(rows.begin(), rows.end(), [](const QuorumRow& row) { return row.status == "Leader"; });
  if (leader == rows.end()) return add_damage(found, line, "import.quorum.unreadable"_msg);
  Account& account = add_account(found, Format::metadata_quorum, line);
  for (const QuorumRow& row : rows) {
    // Kafka 3.3 and older report no times at all.
    const bool silent = leader->fetched_ms && (!row.fetched_ms || *leader->fetched_ms - *row.fetched_ms > remote::kSilentAfterMs);
    if (silent) account.silent.push_back(row.id);
    if (row.status == "Observer") {
      account.brokers.emplace_back().id = row.id;
    } else {
      account.voters.push_back(row.id);
    }
  }
}

}  // namespace

void read_quorum_replication(Text& text, Found& found) {
  static const RE2 kHeader(
      R"(\s*NodeId\s*(DirectoryId)?\s*LogEndOffset\s*Lag\s*LastFetchTimestamp\s*LastCaughtUpTimestamp\s*Status\s*)");
  const auto never = [](std::string_view) { return false; };
  for (std::size_t i = 0; i < text.lines.size(); ++i) {
    if (text.taken[i] || !trimmed(text.lines[i]).starts_with("NodeId")) continue;
    std::string directory_id;
    const Line line = text.at(i);
    const auto is_header = [&](const std::string& joined) { return RE2::FullMatch(joined, kHeader, &directory_id); };
    const auto is_row = [&](const std::string& joined) { return read_quorum_row(joined, !directory_id.empty()).has_value(); };
    std::vector<QuorumRow> rows;
    std::size_t next = i + rejoin(text, i, {never, is_header, Wrapping::Choose::shortest}).lines;
    for (; next > i && next < text.lines.size(); ++next) {
      if (trimmed(text.lines[next]).empty() || is_log_line(text.lines[next])) continue;
      const Rejoined whole = rejoin(text, next, {never, is_row, Wrapping::Choose::shortest});
      if (whole.lines == 0) break;
      rows.push_back(*read_quorum_row(whole.text, !directory_id.empty()));
      next += whole.lines - 1;
    }
    if (next < text.lines.size() && !text.taken[next] && RE2::PartialMatch(text.lines[next], R"(^\s*\d)")) {
      add_damage(found, text.at(next), "import.quorum.unreadable"_msg);
    }
    text.take(i, std::max<std::size_t>(next - i, 1));
    add_quorum(rows, line, found);
  }
}

}  // namespace hw::importer
