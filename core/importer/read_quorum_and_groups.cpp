// kafka-metadata-quorum describe (which brokers run) and kafka-consumer-groups --describe (who reads what).
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include <re2/re2.h>

#include "core/base/search.h"
#include "core/importer/pieces.h"
#include "core/importer/wrapped.h"
#include "core/remote/seen.h"

namespace hw::importer {
namespace {

constexpr std::string_view kObservers = "CurrentObservers:", kVoters = "CurrentVoters:";

/// "CurrentObservers: [0,1,2]", or since 3.9 [{"id": 0, ...}]
std::optional<std::vector<BrokerId>> read_nodes(const std::string& line) {
  const std::string_view list = trimmed(std::string_view(line).substr(line.find(':') + 1));
  if (!list.starts_with('[') || !list.ends_with(']')) return std::nullopt;
  if (list.find('{') == std::string_view::npos) return read_ids(list.substr(1, list.size() - 2));
  if (!list.ends_with("}]")) return std::nullopt;
  static const RE2 kId(R"(\{\s*"id"\s*:\s*(\d+)\s*[,}])");
  std::vector<BrokerId> out;
  re2::StringPiece rest(list.data(), list.size());
  for (BrokerId id; RE2::FindAndConsume(&rest, kId, &id.v);) out.push_back(id);
  return std::ssize(out) == std::count(list.begin(), list.end(), '{') ? std::optional(out) : std::nullopt;
}

/// Returns the number of lines that it read.
std::size_t take_nodes(const Text& text, std::size_t i, Found& found) {
  const std::string_view line = trimmed(text.lines[i]);
  const bool voters = line.starts_with(kVoters);
  if (!voters && !line.starts_with(kObservers)) return 0;
  constexpr std::size_t kLinesMax = 2000;
  const Rejoined whole = rejoin(text, i, {[](std::string_view next) { return trimmed(next).starts_with(kObservers); },
                                          [](const std::string& joined) { return read_nodes(joined).has_value(); }, Wrapping::Choose::shortest, kLinesMax});
  if (whole.lines == 0) {
    add_damage(found, text.at(i), "import.quorum.unreadable"_msg);
    return 1;
  }
  const std::vector<BrokerId> ids = *read_nodes(whole.text);
  Account& account = voters ? add_account(found, Format::metadata_quorum, text.at(i)) : account_for(found, Format::metadata_quorum, text.at(i));
  if (voters) {
    account.voters = ids;
  } else {
    account.live_brokers_known = true;
    for (const BrokerId id : ids) account.brokers.emplace_back().id = id;
  }
  return whole.lines;
}

class Groups {
 public:
  explicit Groups(Found& found) : found_(found) {}

  bool take(std::string_view line, const Line& place) {
    if (columns_.empty() && !line.starts_with("GROUP")) return false;
    const std::vector<std::string> words = columns_of(line);
    if (words.size() > 3 && words[0] == "GROUP" && words[1] == "TOPIC") {
      columns_.clear();
      for (std::size_t i = 0; i < words.size(); ++i) columns_[words[i]] = i;
      return true;
    }
    if (columns_.empty() || words.size() < 6) {
      columns_.clear();
      return false;
    }
    std::int64_t partition = 0;
    if (!read_number(words[2], partition)) return false;
    GroupAccount& group = group_of(words[0], place);
    if (!is_among(group.topics, words[1])) group.topics.push_back(words[1]);
    const auto member = columns_.find("CONSUMER-ID");
    if (member != columns_.end() && member->second < words.size() && words[member->second] != "-" && members_[words[0]].insert(words[member->second]).second) ++group.members;
    return true;
  }

 private:
  GroupAccount& group_of(const std::string& name, const Line& place) {
    Account& account = account_for(found_, Format::consumer_groups, place);
    if (account.groups.empty()) places_.clear();
    const auto [it, fresh] = places_.try_emplace(name, account.groups.size());
    if (fresh) account.groups.emplace_back().name = name;
    return account.groups[it->second];
  }
  Found& found_;
  std::map<std::string, std::size_t> columns_, places_;
  std::map<std::string, std::set<std::string>> members_;
};

}  // namespace

void read_quorum_and_groups(Text& text, Found& found) {
  static constexpr std::string_view kStatus[] = {"ClusterId:", "LeaderId:", "LeaderEpoch:", "HighWatermark:", "MaxFollowerLag:", "MaxFollowerLagTimeMs:"};
  Groups groups(found);
  std::int64_t lag_ms = 0;
  std::optional<Line> without_voters;  // where a status begins whose voters have not come yet
  for (std::size_t i = 0; i < text.lines.size(); ++i) {
    if (text.taken[i]) continue;
    const std::string_view line = trimmed(text.lines[i]);
    const bool status = std::any_of(std::begin(kStatus), std::end(kStatus), [&](std::string_view label) { return line.starts_with(label); });
    if (line.starts_with("LeaderId:") || line.starts_with("ClusterId:")) without_voters = text.at(i);
    if (line.starts_with(kVoters)) without_voters.reset();
    if (line.starts_with("MaxFollowerLagTimeMs:") && !read_number(trimmed(line.substr(line.find(':') + 1)), lag_ms)) lag_ms = 0;
    text.take(i, status || groups.take(line, text.at(i)) ? 1 : take_nodes(text, i, found));
    if (line.starts_with(kVoters) && !found.accounts.empty()) found.accounts.back().a_voter_lags = std::exchange(lag_ms, 0) > remote::kSilentAfterMs;
  }
  if (without_voters) add_damage(found, *without_voters, "import.quorum.unreadable"_msg);
}

}  // namespace hw::importer
