#include "core/replay/silences.h"

#include <algorithm>
#include <cstdlib>

namespace hw::replay {
namespace {

constexpr std::int64_t kHeartbeatSlackMs = 500;
constexpr std::int64_t kKraftSessionTimeoutMs = 9000;
constexpr std::int64_t kZookeeperSessionTimeoutMs = 18000;

/// The newest time without a controller that overlaps the period, or null.
const Period* gap_within(const Coverage& coverage, Period period) {
  const std::span<const Period> gaps = coverage.controller_gaps();
  const auto gap = std::find_if(gaps.rbegin(), gaps.rend(), [period](const Period& each) { return each.overlaps(period); });
  return gap == gaps.rend() ? nullptr : &*gap;
}

/// The first change after this one that gives the broker that status, or null.
const BrokerChange* next_with(BrokerStatus status, const BrokerChange& change, const Coverage& coverage) {
  const std::span<const BrokerChange> later = coverage.changes(change.node, {change.ms, INT64_MAX});
  const auto found = std::ranges::find(later, status, &BrokerChange::status);
  return found == later.end() ? nullptr : &*found;
}

/// Whether the change is the fencing of a broker that was up, or the end of a broker's log.
bool may_mark_silence(const BrokerChange& change, const BrokerChange* before) {
  if (!change.sets_status() || change.happening == BrokerHappening::initial) return false;
  if (change.status == BrokerStatus::unknown) return true;
  return change.status == BrokerStatus::fenced && change.happening != BrokerHappening::halted &&
         (before == nullptr || !is_down(before->status));
}

std::optional<Silence> silence_at(const BrokerChange& change, const Incident& incident, const Coverage& coverage) {
  const BrokerChange* before = coverage.change_at(change.node, change.ms - 1);
  if (!may_mark_silence(change, before)) return std::nullopt;
  const bool is_fencing = change.status == BrokerStatus::fenced;
  const BrokerChange* start = next_with(BrokerStatus::starting, change, coverage);
  const BrokerChange* back = next_with(BrokerStatus::running, change, coverage);
  const bool restarts = start != nullptr && (back == nullptr || start->ms <= back->ms);
  const bool is_fenced_later = coverage.status_at(change.node, restarts ? start->ms - 1 : INT64_MAX) == BrokerStatus::fenced;
  if (!is_fencing && (!restarts || is_fenced_later)) return std::nullopt;

  const std::int64_t timeout = session_timeout_at(incident, change.ms);
  const Period unseen =
      is_fencing ? Period{change.ms - timeout, change.ms} : Period{change.ms, (back != nullptr ? back : start)->ms};
  // A new controller begins all sessions again.
  const Period* gap = gap_within(coverage, {unseen.from - kCoverageSlackMs, unseen.to});
  if (!is_fencing && gap == nullptr) return std::nullopt;
  UnixMs from = gap == nullptr ? unseen.from : gap->from - timeout - kCoverageSlackMs;
  from = std::max({from, is_fencing ? change.last_line_ms : change.ms, before == nullptr ? 0 : before->ms});
  const bool is_timeout_known = incident.static_setting_at(Setting::session_timeout_ms, change.ms) >= 0;
  // If the fencing came a default session after the election, the new controller never heard from the broker.
  const bool is_bounded = is_timeout_known || (gap != nullptr && std::abs(unseen.from - gap->to) < kHeartbeatSlackMs);
  const UnixMs noticed = gap == nullptr ? change.ms : std::clamp(gap->from, from, unseen.to);
  return Silence{.broker = change.node,
                 .period = {from, unseen.to},
                 .latest_failure = !is_fencing  ? start->ms
                                   : is_bounded ? std::max(from, unseen.from)
                                                : change.ms,
                 .onset = is_timeout_known || from == change.last_line_ms ? from : noticed,
                 .is_crash = restarts && start->happening == BrokerHappening::unclean_restart,
                 .lacks_controller = gap != nullptr,
                 .is_timeout_known = is_timeout_known,
                 .may_be_frozen = !restarts,
                 .returned = back != nullptr ? back->ms : -1};
}

}  // namespace

std::int64_t session_timeout_at(const Incident& incident, UnixMs ms) {
  const std::int32_t logged = incident.static_setting_at(Setting::session_timeout_ms, ms);
  if (logged >= 0) return logged;
  return incident.is_kraft() ? kKraftSessionTimeoutMs : kZookeeperSessionTimeoutMs;
}

std::vector<Silence> silences_of(const Incident& incident, const Coverage& coverage) {
  std::vector<Silence> silences;
  for (std::int32_t index = 0; const BrokerChange& change : incident.broker_changes) {
    if (const std::optional<Silence> silence = silence_at(change, incident, coverage))
      silences.emplace_back(*silence).change = index;
    ++index;
  }
  return silences;
}

}  // namespace hw::replay
