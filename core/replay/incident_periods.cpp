// Splits the history into incidents: times of trouble with quiet between them.
#include <algorithm>
#include <set>

#include "core/replay/summary.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

constexpr std::int64_t kQuietMs = 10 * kMinuteMs;
// A replica that stays out of sync for longer would join every later failure into one incident.
constexpr std::int64_t kCatchUpMs = 6 * kHourMs;

/// From a broker's failure until it runs again, if it does.
Period downtime_from(const Timeline& timeline, const Step& step) {
  if (step.kind == Step::Kind::broker && timeline.broker_change(step).happening == BrokerHappening::no_controller) {
    const auto gap = std::ranges::lower_bound(timeline.coverage().controller_gaps(), step.ms, {}, &Period::to);
    return {step.ms, gap->to};
  }
  if (step.kind != Step::Kind::broker || !timeline.broker_change(step).sets_status()) return {step.ms, step.ms};
  Period period{step.ms, step.ms};
  for (const BrokerChange& change : timeline.coverage().changes(timeline.broker_change(step).node, {step.ms, INT64_MAX})) {
    if (change.status == BrokerStatus::running) return {step.ms, change.ms};
    if (change.ms - period.to < kQuietMs) period.to = change.ms;
  }
  return period;
}

void add_step(IncidentPeriod& incident, const Timeline& timeline, const Step& step) {
  incident.has_loss = incident.has_loss || step.kind == Step::Kind::loss;
  if (step.kind == Step::Kind::leader && timeline.state_of(step).unclean) incident.has_unclean_election = true;
  if (step.kind == Step::Kind::truncation) {
    const CommitEvidence evidence = timeline.truncation(step).evidence;
    (evidence == CommitEvidence::clean_elections ? incident.has_uncommitted_loss : incident.may_have_loss) = true;
  }
  if (step.kind != Step::Kind::broker) return;
  const BrokerChange& change = timeline.broker_change(step);
  if (change.happening == BrokerHappening::no_controller)
    incident.longest_outage_ms = std::max(incident.longest_outage_ms, downtime_from(timeline, step).length());
  incident.has_crash = incident.has_crash || change.status == BrokerStatus::fenced ||
                       change.happening == BrokerHappening::unclean_restart || change.happening == BrokerHappening::halted;
}

void add_episodes(std::vector<IncidentPeriod>& incidents, const std::vector<Episode>& episodes) {
  std::vector<std::set<std::pair<std::int32_t, std::int32_t>>> offline(incidents.size());
  for (const Episode& episode : episodes) {
    const auto found =
        std::ranges::partition_point(incidents, [&](const IncidentPeriod& each) { return each.period.to < episode.from; });
    if (found == incidents.end() || !found->period.has(episode.from)) continue;
    const bool catches_up =
        episode.condition == Episode::Condition::under_replicated && !episode.is_open && episode.to - found->period.to < kCatchUpMs;
    if (catches_up && (found + 1 == incidents.end() || episode.to < (found + 1)->period.from))
      found->period.to = std::max(found->period.to, episode.to);
    if (episode.condition == Episode::Condition::under_min_isr)
      found->longest_under_min_isr_ms = std::max(found->longest_under_min_isr_ms, episode.period().length());
    if (episode.condition != Episode::Condition::offline) continue;
    found->longest_outage_ms = std::max(found->longest_outage_ms, episode.period().length());
    auto& partitions = offline[static_cast<std::size_t>(found - incidents.begin())];
    partitions.emplace(episode.topic, episode.partition);
    found->offline_partitions = partitions.size();
  }
}

}  // namespace

const Step* first_failure(const Timeline& timeline, Period period) {
  const std::span<const Step> steps = timeline.steps_in(period);
  const auto first = std::ranges::find_if(steps, [&timeline](const Step& step) { return timeline.is_failure(step); });
  if (first == steps.end()) return nullptr;
  // A broker that is fenced later may have failed before.
  const Step* earliest = &*first;
  for (const Step& step : std::span(first, steps.end())) {
    const Silence* silence = timeline.silence_of(step);
    if (silence == nullptr || !timeline.is_failure(step)) continue;
    const bool explains_gap = earliest->event_kind == EventKind::controller && silence->onset <= earliest->ms;
    if (explains_gap || silence->latest_failure <= timeline.onset_of(*earliest)) earliest = &step;
  }
  return earliest;
}

std::vector<IncidentPeriod> incident_periods_of(const Timeline& timeline, const std::vector<Episode>& episodes) {
  std::vector<Period> periods;
  const auto add = [&periods](Period period) {
    if (!periods.empty() && periods.back().has(period.from))
      periods.back().to = std::max(periods.back().to, period.to);
    else
      periods.push_back(period);
  };
  for (const Step& step : timeline.steps())
    if (timeline.is_failure(step) || step.kind == Step::Kind::truncation) add(downtime_from(timeline, step));
  for (const Episode& episode : episodes)
    if (episode.condition == Episode::Condition::offline || episode.condition == Episode::Condition::under_min_isr)
      add(episode.period());
  std::vector<IncidentPeriod> incidents;
  for (const Period& period : merged(std::move(periods), kQuietMs)) incidents.push_back({period});

  add_episodes(incidents, episodes);
  for (IncidentPeriod& incident : incidents)
    for (const Step& step : timeline.steps_in(incident.period)) add_step(incident, timeline, step);
  return incidents;
}

}  // namespace hw::replay
