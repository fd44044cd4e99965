#include "core/replay/summary.h"

#include <algorithm>
#include <numeric>
#include <set>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/replay/statements.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

using api::Statement;
using Section = api::SummarySection;

constexpr std::size_t kEpisodesListed = 10;
// More periods than this are grouped although their times differ a little.
constexpr std::size_t kExactEpisodesListed = 3;
constexpr std::size_t kIncidentsListed = 50;
constexpr std::size_t kEntriesListed = 100;

class SummaryWriter {
 public:
  SummaryWriter(const Replay& replay, std::size_t number)
      : replay_(replay),
        timeline_(replay.timeline),
        incident_(timeline_.incident()),
        number_(number),
        period_(replay.period_of(number)),
        out_(replay) {}

  std::vector<Statement> write() {
    for (const Note& note : incident_.notes)
      if (note.is_damage) out_.add(Section::damage, EventTone::loss, note.text);
    if (!incident_.is_empty()) {
      add_story();
      if (number_ == 0) add_incidents();
      add_first_failure();
      add_unplaced_failures();
      add_controller_gaps();
      add_episodes(Episode::Condition::offline);
      add_episodes(Episode::Condition::under_min_isr);
      add_remarks_on_durations();
      add_unclean_elections();
      add_truncations();
      add_most_involved();
      add_coverage();
    } else if (incident_.has_findings()) {
      add_unplaced_failures();
      out_.add(Section::inputs, EventTone::notice, "replay.input.only_failures"_msg);
    }
    for (const Note& note : incident_.notes)
      if (!note.is_damage && !tells_as_failure(note)) out_.add(Section::inputs, EventTone::notice, note.text);
    return std::move(out_.list);
  }

 private:
  bool tells_as_failure(const Note& note) const { return note.is_failure && number_ == 0; }

  void add_unplaced_failures() {
    for (const Note& note : incident_.notes)
      if (tells_as_failure(note)) out_.add(Section::first_failure, EventTone::trouble, note.text);
  }

  Texts limits_of(Knowledge knowledge) {
    const auto [place, is_new] = known_limits_.try_emplace(knowledge);
    if (is_new) place->second = out_.limits.of(knowledge, period_);
    return place->second;
  }

  /// Finding nothing is an all-clear only for the period of the inputs, and only if they cover all of it.
  void add_none(Section section, TextId none, TextId unknown, Knowledge knowledge) {
    Texts limits = limits_of(knowledge);
    if (limits.empty() && section == Section::availability && has_controller_gap_)
      limits.emplace_back("replay.limit.no_controller"_msg);
    if (!limits.empty()) return add_more_possible(section, unknown, limits);
    out_.add(section, EventTone::good,
             Text::of("replay.summary.none"_msg, none, timeline_.clock_text(period_.from), timeline_.clock_text(period_.to)));
  }

  void add_more_possible(Section section, TextId finding, const Texts& limits) {
    out_.add_limited(section, limits, "replay.summary.because"_msg, "replay.summary.because_again"_msg, finding);
  }

  void add_omitted(Section section, std::size_t count, std::size_t listed) {
    if (count > listed) out_.add(section, EventTone::quiet, Text::of("replay.summary.omitted"_msg, count - listed));
  }

  void add_story() {
    const std::size_t told = replay_.told_incident(number_);
    if (told == 0 && incident_.symptoms.empty()) return;
    if (replay_.incidents.size() > 1)
      out_.add(
          Section::story, EventTone::quiet,
          Text::of(number_ == 0 ? "replay.story.most_serious"_msg : "replay.story.chosen"_msg, told, replay_.incidents.size()));
    add_impact(out_, replay_.period_of(told));
    add_narrative(out_, replay_.period_of(told));
  }

  Text event_text(const Step& step) const {
    if (step.event_kind == EventKind::leader_none && timeline_.state_before(step).leader == kUnknownLeader)
      return Text::of("replay.summary.found_offline"_msg, timeline_.name_of(step.topic, step.partition));
    const Event event = timeline_.event(timeline_.index_of(step));
    const Text title(event.title, event.args);
    return event.because.empty() ? Text::of("replay.summary.sentence"_msg, title)
                                 : Text::of("replay.summary.sentence_with_cause"_msg, title, Text(event.because, event.args));
  }

  static Text effect_of(const IncidentPeriod& incident) {
    if (incident.has_loss) return "replay.incident.loss"_msg;
    if (incident.has_unclean_election) return "replay.incident.unclean"_msg;
    if (incident.may_have_loss) return "replay.incident.possible_loss"_msg;
    if (incident.offline_partitions > 0) return Text::of("replay.incident.offline"_msg, incident.offline_partitions);
    if (incident.longest_outage_ms > 0) return "replay.incident.no_controller"_msg;
    return incident.has_uncommitted_loss ? Text("replay.incident.uncommitted_loss"_msg) : Text();
  }

  void add_incidents() {
    const std::vector<std::size_t> listed = replay_.listed_incidents();
    for (const std::size_t number : listed) {
      const IncidentPeriod& incident = replay_.incidents[number - 1];
      const Step* failure = first_failure(timeline_, incident.period);
      const Text text =
          Text::of("replay.incident.entry"_msg, number, timeline_.clock_text(incident.period.to),
                   failure != nullptr ? event_text(*failure) : Text("replay.incident.no_failure"_msg), effect_of(incident));
      out_.add_at(Section::incidents, incident.has_loss ? EventTone::loss : EventTone::notice, text, incident.period.from,
                  failure != nullptr ? timeline_.source_of(*failure) : Source());
    }
    if (!listed.empty()) add_omitted(Section::incidents, replay_.incidents.size(), listed.size());
  }

  void add_first_failure() {
    const Step* failure = first_failure(timeline_, period_);
    if (failure == nullptr && any_of(incident_.notes, [this](const Note& note) { return tells_as_failure(note); })) return;
    if (failure == nullptr)
      return add_none(Section::first_failure, "replay.summary.no_failure"_msg, "replay.summary.failure_unknown"_msg,
                      Knowledge::states);
    out_.add_about(Section::first_failure, EventTone::trouble, event_text(*failure), *failure);
    add_more_possible(Section::first_failure, "replay.summary.earlier_failure_possible"_msg,
                      out_.limits.of(Knowledge::order, {period_.from, failure->ms}));
    for (const Silence& silence : timeline_.silences()) {
      if (&silence == timeline_.silence_of(*failure) ||
          !Period{silence.period.from, silence.latest_failure}.has(timeline_.onset_of(*failure)))
        continue;
      return add_more_possible(
          Section::first_failure, "replay.summary.other_failure_first"_msg,
          {Text::of("replay.limit.silent_since"_msg, silence.broker, timeline_.clock_text(silence.period.from))});
    }
    if (failure->kind != Step::Kind::broker) return;
    // Only the last line before a crash has a time.
    const BrokerChange& change = timeline_.broker_change(*failure);
    const BrokerChange* start =
        change.sets_status() && change.status == BrokerStatus::unknown ? timeline_.next_start(change) : nullptr;
    const auto is_other_failure = [&](const Step& step) {
      return step.kind == Step::Kind::broker && timeline_.broker_change(step).node != change.node && timeline_.is_failure(step);
    };
    if (start != nullptr && any_of(timeline_.steps_in({change.ms, start->ms}), is_other_failure))
      add_more_possible(Section::first_failure, "replay.summary.other_failure_first"_msg,
                        {Text::of("replay.limit.crash_time"_msg, change.node, timeline_.clock_text(start->ms))});
  }

  void add_controller_gaps() {
    const std::vector<const Step*> steps = steps_of(Step::Kind::broker, [this](const Step& step) {
      return timeline_.broker_change(step).happening == BrokerHappening::no_controller && incident_.brokers.size() > 1;
    });
    has_controller_gap_ = !steps.empty();
    for (const Step* step : std::span(steps).first(std::min(steps.size(), kEpisodesListed))) {
      const UnixMs end = std::ranges::lower_bound(timeline_.coverage().controller_gaps(), step->ms, {}, &Period::to)->to;
      const TextId wording =
          end == timeline_.coverage().end() ? "replay.summary.no_controller_open"_msg : "replay.summary.no_controller"_msg;
      out_.add_about(Section::availability, EventTone::loss, Text::of(wording, timeline_.clock_text(end)), *step);
    }
    add_omitted(Section::availability, steps.size(), kEpisodesListed);
  }

  /// A rejected write shows that a partition was under min ISR, even if no state does. Returns whether there is such a partition.
  bool add_rejections_outside(const std::vector<EpisodeGroup>& groups) {
    std::set<TopicPartition> listed;
    for (const EpisodeGroup& group : groups)
      for (const Episode* episode : group.episodes) listed.insert(episode->tp());
    const std::vector<const Step*> steps = steps_of(Step::Kind::symptom, [&](const Step& step) {
      return timeline_.symptom(step).kind == Symptom::Kind::rejected_write && listed.insert(step.tp()).second;
    });
    if (steps.empty()) return false;
    std::vector<TopicPartition> partitions(steps.size());
    std::ranges::transform(steps, partitions.begin(), &Step::tp);
    const Text finding =
        Text::of("replay.summary.under_min_isr"_msg, out_.names_of(partitions), "replay.summary.unknown_span"_msg, steps.size());
    out_.add_about(Section::availability, EventTone::trouble, Text::of("replay.summary.sentence"_msg, finding), *steps.front());
    return true;
  }

  void add_episodes(Episode::Condition condition) {
    const bool offline = condition == Episode::Condition::offline;
    const Knowledge knowledge = offline ? Knowledge::states : Knowledge::min_isr;
    std::vector<EpisodeGroup> groups = out_.groups_of(condition, period_, false);
    const bool has_rejections = !offline && add_rejections_outside(groups);
    if (groups.empty() && !has_rejections)
      return add_none(Section::availability, offline ? "replay.summary.none_offline"_msg : "replay.summary.none_under_min_isr"_msg,
                      offline ? "replay.summary.offline_unknown"_msg : "replay.summary.under_min_isr_unknown"_msg, knowledge);
    if (groups.size() > kExactEpisodesListed) groups = out_.groups_of(condition, period_, true);
    const std::size_t count = groups.size();
    out_.sort_by_harm(groups);
    groups.resize(std::min(count, kEpisodesListed));
    const auto order = [this](const EpisodeGroup& group) {
      return std::pair(out_.is_internal(group.episodes.front()->topic), group.from);
    };
    stable_sort(groups, [&order](const EpisodeGroup& a, const EpisodeGroup& b) { return order(a) < order(b); });
    for (const EpisodeGroup& group : groups) {
      out_.add_group(Section::availability, group);
      const Episode& first = *group.episodes.front();
      has_durations_ = true;
      lacks_controller_ = lacks_controller_ ||
                          (first.begins_earlier && incident_.brokers.size() > 1 && !timeline_.coverage().is_watched(first.from));
    }
    add_omitted(Section::availability, count, kEpisodesListed);
    add_more_possible(Section::availability,
                      offline ? "replay.summary.more_offline_possible"_msg : "replay.summary.more_under_min_isr_possible"_msg,
                      limits_of(knowledge));
  }

  void add_remarks_on_durations() {
    if (lacks_controller_) out_.add(Section::availability, EventTone::notice, "replay.summary.add_controller_log"_msg);
    if (has_durations_ && incident_.has_uncertain_times())
      add_more_possible(Section::availability, "replay.summary.durations_uncertain"_msg, {"replay.limit.clocks"_msg});
    // The periods begin when a controller notices a failure, but clients notice it at once.
    const auto is_fencing = [this](const BrokerChange& change) {
      return change.status == BrokerStatus::fenced && period_.has(change.ms);
    };
    if (any_of(incident_.broker_changes, is_fencing))
      out_.add(Section::availability, EventTone::quiet, "replay.summary.detection_delay"_msg);
  }

  /// The steps of that kind within the period, with those of user topics first.
  template <class Predicate>
  std::vector<const Step*> steps_of(Step::Kind kind, const Predicate& is_wanted) const {
    std::vector<const Step*> steps;
    for (const Step& step : timeline_.steps_in(period_))
      if (step.kind == kind && is_wanted(step)) steps.push_back(&step);
    // A step of a broker has no topic.
    const auto comes_first = [this](const Step* step) { return step->topic < 0 || !out_.is_internal(step->topic); };
    std::stable_partition(steps.begin(), steps.end(), comes_first);
    return steps;
  }

  void add_unclean_elections() {
    const std::vector<const Step*> steps =
        steps_of(Step::Kind::leader, [this](const Step& step) { return timeline_.state_of(step).unclean; });
    unclean_elections_ = steps.size();
    if (steps.empty())
      return add_none(Section::unclean_elections, "replay.summary.no_unclean_election"_msg, "replay.summary.unclean_unknown"_msg,
                      Knowledge::states);
    for (const Step* step : std::span(steps).first(std::min(steps.size(), kEntriesListed))) {
      const PartitionState& state = timeline_.state_of(*step);
      const TextId wording =
          state.start_offset < 0 ? "replay.summary.unclean_election"_msg : "replay.summary.unclean_election_at"_msg;
      out_.add_about(Section::unclean_elections, EventTone::loss,
                     Text::of(wording, timeline_.name_of(step->topic, step->partition), state.leader, state.start_offset), *step);
    }
    add_omitted(Section::unclean_elections, steps.size(), kEntriesListed);
    add_more_possible(Section::unclean_elections, "replay.summary.more_unclean_possible"_msg, limits_of(Knowledge::states));
  }

  static Text verdict_of(const Truncation& truncation) {
    if (truncation.evidence == CommitEvidence::sole_isr_member) return "replay.verdict.sole_isr_member"_msg;
    if (truncation.evidence == CommitEvidence::clean_elections) return "replay.verdict.clean_elections"_msg;
    if (truncation.evidence == CommitEvidence::leader_restarted) return "replay.verdict.leader_restarted"_msg;
    if (truncation.committed_end == truncation.end) return "replay.verdict.below_high_watermark"_msg;
    if (truncation.committed_end == truncation.first) return "replay.verdict.unknown"_msg;
    return Text::of("replay.verdict.partly"_msg, offset_range_text(truncation.first, truncation.committed_end));
  }

  void add_truncations() {
    const auto loses = [this](const Step* step) {
      return timeline_.truncation(*step).committed_end > timeline_.truncation(*step).first;
    };
    std::vector<const Step*> steps = steps_of(Step::Kind::truncation, [](const Step&) { return true; });
    std::stable_partition(steps.begin(), steps.end(), loses);
    for (const Step* step : std::span(steps).first(std::min(steps.size(), kEntriesListed))) {
      const Truncation& truncation = timeline_.truncation(*step);
      const Text offsets = truncation.end < 0 ? Text::of("replay.offsets.from"_msg, truncation.first)
                                              : offset_range_text(truncation.first, truncation.end);
      const Text text =
          Text::of(truncation.broker < 0 ? "replay.summary.truncation_by_unknown"_msg : "replay.summary.truncation"_msg,
                   timeline_.name_of(step->topic, step->partition), truncation.broker, offsets, verdict_of(truncation));
      out_.cite(out_.add_about(Section::truncations, loses(step) ? EventTone::loss : EventTone::notice, text, *step),
                truncation.evidence_source);
    }
    add_omitted(Section::truncations, steps.size(), kEntriesListed);
    if (!steps.empty())
      return add_more_possible(Section::truncations, "replay.summary.more_truncations_possible"_msg,
                               limits_of(Knowledge::truncations));
    if (unclean_elections_ == 0)
      return add_none(Section::truncations, "replay.summary.no_truncation"_msg, "replay.summary.truncations_unknown"_msg,
                      Knowledge::truncations);
    add_more_possible(Section::truncations, "replay.summary.truncations_unknown"_msg, limits_of(Knowledge::truncations));
    out_.add(Section::truncations, EventTone::trouble, "replay.summary.loss_possible"_msg);
  }

  struct Involvement {
    std::int64_t isr_exits = 0;
    std::int64_t times_down = 0;
    const Step* first = nullptr;
  };

  std::map<std::int32_t, Involvement> involvements() const {
    std::map<std::int32_t, Involvement> brokers;
    const auto involve = [&brokers](std::int32_t broker, const Step& step) -> Involvement& {
      Involvement& involvement = brokers[broker];
      if (involvement.first == nullptr) involvement.first = &step;
      return involvement;
    };
    for (const Step& step : timeline_.steps_in(period_)) {
      if (step.kind == Step::Kind::broker) {
        const BrokerChange& change = timeline_.broker_change(step);
        const bool crashed = change.status == BrokerStatus::unknown && change.sets_status() && timeline_.is_failure(step);
        const bool was_down = is_down(timeline_.coverage().status_at(change.node, change.ms - 1));
        if (crashed || (step.event_kind == EventKind::broker_fenced && !was_down)) ++involve(change.node, step).times_down;
      }
      if (step.kind != Step::Kind::isr) continue;
      const PartitionState& state = timeline_.state_of(step);
      for (const BrokerId broker : incident_.lists[timeline_.state_before(step).isr])
        if (!incident_.lists.has(state.isr, broker.v) && incident_.lists.has(state.replicas, broker.v) &&
            (state.unclean || timeline_.is_failure(step) || step.cause >= 0))
          ++involve(broker.v, step).isr_exits;
    }
    return brokers;
  }

  void add_most_involved() {
    if (incident_.brokers.size() < 2) return;
    const std::map<std::int32_t, Involvement> brokers = involvements();
    std::pair<std::int64_t, std::int64_t> most;
    for (const auto& [broker, involvement] : brokers) most = std::max(most, {involvement.isr_exits, involvement.times_down});
    const Texts limits = limits_of(Knowledge::states);
    std::size_t tied = 0;
    for (const auto& [broker, involvement] : brokers) {
      if (most != std::pair(involvement.isr_exits, involvement.times_down) || ++tied > kEpisodesListed) continue;
      // A count of 0 would claim more than the logs show.
      const Text text = Text::of(most.second == 0  ? "replay.summary.most_isr_exits"_msg
                                 : most.first == 0 ? "replay.summary.most_down"_msg
                                                   : "replay.summary.most_involved"_msg,
                                 broker, most.first, most.second);
      Statement& statement = out_.add_about(
          Section::brokers, EventTone::notice,
          Text::of(limits.empty() ? "replay.summary.sentence"_msg : "replay.summary.in_known_part"_msg, text), *involvement.first);
      statement.broker = BrokerId{broker};
      statement.partition = {};
      statement.limits = limits;
    }
    add_omitted(Section::brokers, tied, kEpisodesListed);
  }

  void add_coverage() {
    std::size_t partitions = 0;
    for (const TopicHistory& topic : incident_.topics)
      partitions += static_cast<std::size_t>(count_if(topic.partitions, [](const auto& states) { return !states.empty(); }));
    out_.add(Section::inputs, EventTone::quiet,
             Text::of("replay.summary.coverage"_msg, incident_.brokers.size(), partitions, timeline_.zoned_text(timeline_.begin()),
                      span_text(timeline_.covered().length())));
    for (const Knowledge knowledge : {Knowledge::states, Knowledge::min_isr, Knowledge::truncations})
      for (const Text& limit : limits_of(knowledge))
        if (out_.is_new_limit(limit)) out_.add(Section::inputs, EventTone::notice, Text::of("replay.summary.limit"_msg, limit));
  }

  const Replay& replay_;
  const Timeline& timeline_;
  const Incident& incident_;
  std::size_t number_;
  Period period_;
  Statements out_;
  std::map<Knowledge, Texts> known_limits_;
  std::size_t unclean_elections_ = 0;
  bool has_durations_ = false;
  bool lacks_controller_ = false;
  bool has_controller_gap_ = false;
};

}  // namespace

Replay::Replay(Incident incident)
    : timeline(std::move(incident)),
      episodes(episodes_of(timeline)),
      incidents(incident_periods_of(timeline, episodes)),
      summary(summary_of(0)) {}

std::vector<Statement> Replay::summary_of(std::size_t number) const { return SummaryWriter(*this, number).write(); }

std::vector<std::size_t> Replay::listed_incidents() const {
  std::vector<std::size_t> numbers(incidents.size() > 1 ? incidents.size() : 0);
  std::iota(numbers.begin(), numbers.end(), 1);
  stable_sort(numbers,
              [this](std::size_t a, std::size_t b) { return incidents[a - 1].seriousness() > incidents[b - 1].seriousness(); });
  numbers.resize(std::min(numbers.size(), kIncidentsListed));
  stable_sort(numbers, [](std::size_t a, std::size_t b) { return a < b; });
  return numbers;
}

std::size_t Replay::told_incident(std::size_t number) const {
  if (number > 0 || incidents.empty()) return number;
  return static_cast<std::size_t>(std::ranges::max_element(incidents, {}, &IncidentPeriod::seriousness) - incidents.begin()) + 1;
}

Period Replay::period_of(std::size_t number) const { return number == 0 ? timeline.covered() : incidents.at(number - 1).period; }

void Replay::choose(std::size_t number) {
  chosen = number;
  summary = summary_of(number);
}

}  // namespace hw::replay
