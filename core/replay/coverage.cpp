#include "core/replay/coverage.h"

#include <algorithm>

#include "core/base/sort.h"

namespace hw::replay {

std::vector<Period> merged(std::vector<Period> periods, std::int64_t gap_ms) {
  stable_sort(periods, [](const Period& a, const Period& b) { return a.from < b.from; });
  std::vector<Period> out;
  for (const Period& period : periods) {
    if (out.empty() || period.from > out.back().to + gap_ms) out.push_back(period);
    out.back().to = std::max(out.back().to, period.to);
  }
  return out;
}

std::vector<Period> uncovered(Period whole, std::span<const Period> periods) {
  std::vector<Period> out;
  for (const Period& period : periods) {
    if (!period.overlaps(whole)) continue;
    if (period.from > whole.from) out.push_back({whole.from, period.from});
    whole.from = period.to;
    // A last record after a silence still covers its own moment.
    if (period.to > whole.to) return out;
  }
  out.push_back(whole);
  return out;
}

Coverage::Coverage(const Incident& incident) : has_one_broker_(incident.brokers.size() == 1) {
  for (const CoveredPeriod& covered : incident.coverage) {
    periods_[{covered.log, covered.node}].push_back(covered.period);
    if (covered.log == LogKind::metadata_log || covered.log == LogKind::active_controller) watched_.push_back(covered.period);
    end_ = std::max(end_, covered.period.to);
  }
  for (auto& [key, periods] : periods_) periods = merged(std::move(periods));
  watched_ = merged(std::move(watched_));
  bool is_in_gap = false;
  for (const BrokerChange& change : incident.broker_changes) {
    if (change.sets_status()) changes_[change.node].push_back(change);
    if (change.happening == BrokerHappening::no_controller && !std::exchange(is_in_gap, true))
      controller_gaps_.push_back({change.ms, std::max(change.ms, end_)});
    if (change.happening == BrokerHappening::became_controller && std::exchange(is_in_gap, false))
      controller_gaps_.back().to = change.ms;
  }
}

bool Coverage::has(std::span<const Period> periods, Period part) {
  const auto found = std::ranges::partition_point(periods, [part](const Period& period) { return period.to < part.to; });
  return found != periods.end() && found->from <= part.from;
}

std::span<const Period> Coverage::periods(LogKind log, std::int32_t node) const {
  const auto found = periods_.find({log, node});
  return found == periods_.end() ? std::span<const Period>() : std::span(found->second);
}

std::span<const BrokerChange> Coverage::changes(std::int32_t broker, Period period) const {
  const auto found = changes_.find(broker);
  if (found == changes_.end() || period.to <= period.from) return {};
  const auto after = [&found](UnixMs ms) {
    return std::ranges::partition_point(found->second, [ms](const BrokerChange& change) { return change.ms <= ms; });
  };
  return {after(period.from), after(period.to)};
}

const BrokerChange* Coverage::change_at(std::int32_t broker, UnixMs ms) const {
  const std::span<const BrokerChange> earlier = changes(broker, {-1, ms});
  return earlier.empty() ? nullptr : &earlier.back();
}

BrokerStatus Coverage::status_at(std::int32_t broker, UnixMs ms) const {
  const BrokerChange* change = change_at(broker, ms);
  return change == nullptr ? BrokerStatus::unknown : change->status;
}

bool Coverage::is_known_down(std::int32_t broker, UnixMs ms) const {
  const BrokerChange* change = change_at(broker, ms);
  if (change == nullptr || !is_down(change->status)) return false;
  if (change->ms == ms || is_watched_throughout({change->ms, ms})) return true;
  // The only broker becomes the controller whenever it starts.
  if (has_one_broker_ && change->status == BrokerStatus::stopped && !periods(LogKind::active_controller, broker).empty() &&
      periods(LogKind::active_controller, broker).back().from >= ms && periods(LogKind::server_log, broker).empty())
    return true;
  // A broker that is unfenced without a restart does not log that.
  const std::span<const BrokerChange> later = changes(broker, {ms, INT64_MAX});
  const bool restarts =
      change->status != BrokerStatus::fenced || (!later.empty() && later.front().status == BrokerStatus::starting);
  return restarts && has(periods(LogKind::server_log, broker), {std::min(change->ms + kCoverageSlackMs, ms), ms});
}

bool Coverage::is_known_down_throughout(std::int32_t broker, Period period) const {
  return is_known_down(broker, period.from) && is_known_down(broker, period.to) &&
         std::ranges::all_of(changes(broker, period), is_down, &BrokerChange::status);
}

}  // namespace hw::replay
