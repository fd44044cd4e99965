#include "core/replay/summary.h"

#include <algorithm>
#include <set>

#include "core/base/sort.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

using api::Statement;
using Section = api::SummarySection;

constexpr std::size_t kEpisodesListed = 10;
constexpr std::size_t kEntriesListed = 100;

bool is_failure(const Timeline& timeline, const Step& step) {
  const auto [kind, tone] = timeline.kind_of(step);
  if (step.kind == Step::Kind::broker && timeline.broker_change(step).happening == BrokerHappening::unclean_restart) return true;
  if (kind != EventKind::isr_shrunk) return tone >= EventTone::trouble && kind != EventKind::truncated;
  // A reassignment ends by removing replicas from the ISR.
  return timeline.state_before(step).removing == kEmptyList;
}

class SummaryWriter {
 public:
  SummaryWriter(const Timeline& timeline, const std::vector<Episode>& episodes)
      : timeline_(timeline), incident_(timeline.incident()), episodes_(episodes) {}

  std::vector<Statement> write() {
    for (const Note& note : incident_.notes)
      if (note.is_damage) add(Section::damage, EventTone::loss, note.text);
    if (!incident_.is_empty()) {
      find_unknowns();
      add_first_failure();
      add_episodes(Episode::Condition::offline);
      add_episodes(Episode::Condition::under_min_isr);
      add_detection_delay();
      add_unclean_elections();
      add_truncations();
      add_most_involved();
      add_coverage();
    }
    for (const Note& note : incident_.notes)
      if (!note.is_damage) add(Section::inputs, EventTone::notice, note.text);
    return std::move(statements_);
  }

 private:
  Statement& add(Section section, EventTone tone, Text text) {
    return statements_.emplace_back(Statement{.section = section, .tone = tone, .text = std::move(text)});
  }

  void cite(Statement& statement, const Source& source) const {
    if (source.file < 0) return;
    api::Evidence evidence{incident_.place_of(source), incident_.quote_of(source)};
    if (statement.evidence.empty() || statement.evidence.back().place != evidence.place)
      statement.evidence.push_back(std::move(evidence));
  }

  Statement& add_about(Section section, EventTone tone, Text text, const Step& step) {
    Statement& statement = add(section, tone, std::move(text));
    statement.at = timeline_.time_of(step.ms);
    if (step.kind == Step::Kind::broker) statement.broker = BrokerId{timeline_.broker_change(step).node};
    if (step.partition >= 0) statement.partition = {TopicIndex{step.topic}, PartitionIndex{step.partition}};
    cite(statement, timeline_.source_of(step));
    return statement;
  }

  /// Finding nothing is an all-clear only if nothing is missing.
  void add_none(Section section, TextId finding, bool is_certain) {
    add(section, is_certain ? EventTone::good : EventTone::notice,
        is_certain ? Text::of("replay.summary.sentence"_msg, finding) : Text::of("replay.summary.none_found"_msg, finding));
  }

  void add_omitted(Section section, std::size_t count, std::size_t listed) {
    if (count > listed) add(section, EventTone::quiet, Text::of("replay.summary.omitted"_msg, count - listed));
  }

  std::string name_of(std::int32_t topic, std::int32_t partition) const {
    return partition_name(timeline_.topic(topic), partition);
  }

  void find_unknowns() {
    for (const TopicHistory& topic : incident_.topics) {
      const bool lacks_min_isr = incident_.setting_at(topic, Setting::min_isr, topic.deleted.value_or(timeline_.end())) < 0;
      if (lacks_min_isr) ++topics_without_min_isr_;
      for (const std::vector<PartitionState>& states : topic.partitions) {
        ++partitions_;
        const bool has_gap = std::any_of(states.begin(), states.end(), [](const PartitionState& state) {
          return state.after_gap || state.leader == kUnknownLeader || (state.leader >= 0 && state.isr == kUnknownList);
        });
        if (has_gap || states.empty()) ++partitions_with_gaps_;
        if (!states.empty() && !states.front().initial) ++partitions_begun_late_;
      }
    }
    for (const auto& [broker, rack] : incident_.brokers)
      if (!std::binary_search(incident_.brokers_with_logs.begin(), incident_.brokers_with_logs.end(), broker))
        brokers_without_logs_.emplace_back(broker);
    // Broker logs say nothing of a partition whose brokers' logs are all missing.
    const bool has_metadata = std::any_of(incident_.files.begin(), incident_.files.end(),
                                          [](const InputFile& file) { return file.kind <= InputKind::metadata_dump; });
    is_complete_ = !incident_.is_damaged() && partitions_ > 0 && partitions_with_gaps_ == 0 && partitions_begun_late_ == 0 &&
                   (has_metadata || brokers_without_logs_.empty());
  }

  void add_first_failure() {
    const std::optional<std::size_t> index = first_failure(timeline_);
    if (!index) return add_none(Section::first_failure, "replay.summary.no_failure"_msg, is_complete_);
    const Event event = timeline_.event(*index);
    const Text title(event.title, event.args);
    add_about(Section::first_failure, EventTone::trouble,
              event.because.empty() ? Text::of("replay.summary.sentence"_msg, title)
                                    : Text::of("replay.summary.sentence_with_cause"_msg, title, Text(event.because, event.args)),
              timeline_.steps()[*index]);
    if (!is_complete_) add(Section::first_failure, EventTone::notice, "replay.summary.earlier_failure_possible"_msg);
  }

  /// The periods begin when a controller notices a failure, but clients notice it at once.
  void add_detection_delay() {
    const auto& changes = incident_.broker_changes;
    if (std::any_of(changes.begin(), changes.end(),
                    [](const BrokerChange& change) { return change.status == BrokerStatus::fenced; }))
      add(Section::availability, EventTone::quiet, "replay.summary.detection_delay"_msg);
  }

  void add_episodes(Episode::Condition condition) {
    const bool offline = condition == Episode::Condition::offline;
    std::vector<const Episode*> found;
    std::set<std::pair<std::int32_t, std::int32_t>> partitions;
    for (const Episode& episode : episodes_)
      if (episode.condition == condition) {
        found.push_back(&episode);
        partitions.emplace(episode.topic, episode.partition);
      }
    const std::size_t count = found.size();
    if (count == 0 && (offline || topics_without_min_isr_ == 0))
      add_none(Section::availability, offline ? "replay.summary.none_offline"_msg : "replay.summary.none_under_min_isr"_msg,
               is_complete_);
    const EventTone tone = offline ? EventTone::loss : EventTone::trouble;
    if (count > kEpisodesListed) {
      add(Section::availability, tone,
          Text::of(offline ? "replay.summary.offline_count"_msg : "replay.summary.under_min_isr_count"_msg, partitions.size(),
                   kEpisodesListed));
      stable_sort(found, [](const auto* a, const auto* b) { return a->to - a->from > b->to - b->from; });
      found.resize(kEpisodesListed);
    }
    stable_sort(found, [](const auto* a, const auto* b) { return a->from < b->from; });
    for (const Episode* episode : found)
      add_episode(*episode, tone, offline ? "replay.summary.offline"_msg : "replay.summary.under_min_isr"_msg);
    add_omitted(Section::availability, count, kEpisodesListed);
    if (!offline && topics_without_min_isr_ > 0)
      add(Section::availability, EventTone::notice, Text::of("replay.summary.min_isr_unknown"_msg, topics_without_min_isr_));
  }

  void add_episode(const Episode& episode, EventTone tone, TextId wording) {
    const std::string span = span_text(episode.to - episode.from);
    Statement& statement = add(Section::availability, tone,
                               Text::of(wording, name_of(episode.topic, episode.partition),
                                        episode.is_open ? Text::of("replay.summary.open_span"_msg, span) : Text(span)));
    statement.at = timeline_.time_of(episode.from);
    statement.partition = {TopicIndex{episode.topic}, PartitionIndex{episode.partition}};
    cite(statement, episode.begin);
    cite(statement, episode.end);
  }

  void add_unclean_elections() {
    std::size_t count = 0;
    for (const Step& step : timeline_.steps()) {
      if (step.kind != Step::Kind::leader || !timeline_.state_of(step).unclean || ++count > kEntriesListed) continue;
      const PartitionState& state = timeline_.state_of(step);
      const TextId wording =
          state.start_offset < 0 ? "replay.summary.unclean_election"_msg : "replay.summary.unclean_election_at"_msg;
      add_about(Section::unclean_elections, EventTone::loss,
                Text::of(wording, name_of(step.topic, step.partition), state.leader, state.start_offset), step);
    }
    unclean_elections_ = count;
    if (count == 0) add_none(Section::unclean_elections, "replay.summary.no_unclean_election"_msg, is_complete_);
    add_omitted(Section::unclean_elections, count, kEntriesListed);
  }

  static Text verdict_of(const Truncation& truncation) {
    if (truncation.evidence == CommitEvidence::sole_isr_member) return "replay.verdict.sole_isr_member"_msg;
    if (truncation.evidence == CommitEvidence::clean_elections) return "replay.verdict.clean_elections"_msg;
    if (truncation.committed_end == truncation.end) return "replay.verdict.below_high_watermark"_msg;
    if (truncation.committed_end == truncation.first) return "replay.verdict.unknown"_msg;
    return Text::of("replay.verdict.partly"_msg, offset_range_text(truncation.first, truncation.committed_end));
  }

  void add_truncations() {
    std::vector<const Truncation*> all;
    all.reserve(incident_.truncations.size());
    for (const Truncation& truncation : incident_.truncations) all.push_back(&truncation);
    std::stable_partition(all.begin(), all.end(), [](const Truncation* t) { return t->committed_end > t->first; });
    for (std::size_t i = 0; i < std::min(all.size(), kEntriesListed); ++i) {
      const Truncation& truncation = *all[i];
      const Text offsets = truncation.end < 0 ? Text::of("replay.offsets.from"_msg, truncation.first)
                                              : offset_range_text(truncation.first, truncation.end);
      const Text broker = truncation.broker < 0 ? Text("replay.unknown"_msg) : Text(std::to_string(truncation.broker));
      Statement& statement =
          add(Section::truncations, truncation.committed_end > truncation.first ? EventTone::loss : EventTone::notice,
              Text::of("replay.summary.truncation"_msg, name_of(truncation.topic, truncation.partition), broker, offsets,
                       verdict_of(truncation)));
      statement.at = timeline_.time_of(truncation.ms);
      statement.partition = {TopicIndex{truncation.topic}, PartitionIndex{truncation.partition}};
      cite(statement, truncation.source);
      cite(statement, truncation.evidence_source);
    }
    add_omitted(Section::truncations, all.size(), kEntriesListed);
    if (!brokers_without_logs_.empty()) {
      add(Section::truncations, EventTone::notice,
          Text::of("replay.summary.truncations_unknown"_msg, list_text(brokers_without_logs_)));
    } else if (all.empty() && unclean_elections_ == 0) {
      add_none(Section::truncations, "replay.summary.no_truncation"_msg, is_complete_);
    }
    if (all.empty() && unclean_elections_ > 0) add(Section::truncations, EventTone::trouble, "replay.summary.loss_possible"_msg);
  }

  void add_most_involved() {
    struct Involvement {
      std::int64_t isr_exits = 0;
      std::int64_t times_down = 0;
      const Step* first = nullptr;
    };
    std::map<std::int32_t, Involvement> brokers;
    const auto involve = [&brokers](std::int32_t broker, const Step& step) -> Involvement& {
      Involvement& involvement = brokers[broker];
      if (involvement.first == nullptr) involvement.first = &step;
      return involvement;
    };
    for (const Step& step : timeline_.steps()) {
      if (step.kind == Step::Kind::broker && timeline_.kind_of(step).first == EventKind::broker_fenced)
        ++involve(timeline_.broker_change(step).node, step).times_down;
      if (step.kind != Step::Kind::isr) continue;
      const PartitionState& state = timeline_.state_of(step);
      for (const BrokerId broker : incident_.lists[timeline_.state_before(step).isr])
        if (!incident_.lists.has(state.isr, broker.v) && incident_.lists.has(state.replicas, broker.v))
          ++involve(broker.v, step).isr_exits;
    }
    std::pair<std::int64_t, std::int64_t> most;
    for (const auto& [broker, involvement] : brokers) most = std::max(most, {involvement.isr_exits, involvement.times_down});
    std::size_t tied = 0;
    for (const auto& [broker, involvement] : brokers) {
      if (most != std::pair(involvement.isr_exits, involvement.times_down) || ++tied > kEpisodesListed) continue;
      // Logs that show no failure of the broker do not prove that it stayed up.
      Text text = most.second == 0 ? Text::of("replay.summary.most_isr_exits"_msg, broker, most.first)
                                   : Text::of("replay.summary.most_involved"_msg, broker, most.first, most.second);
      Statement& statement = add_about(Section::brokers, EventTone::notice, std::move(text), *involvement.first);
      statement.broker = BrokerId{broker};
      statement.partition = {};
    }
    add_omitted(Section::brokers, tied, kEpisodesListed);
  }

  void add_coverage() {
    add(Section::inputs, EventTone::quiet,
        Text::of("replay.summary.coverage"_msg, incident_.brokers.size(), partitions_, wall_time_text(timeline_.begin()),
                 span_text(timeline_.end() - timeline_.begin())));
    if (partitions_with_gaps_ > 0)
      add(Section::inputs, EventTone::notice, Text::of("replay.summary.gaps"_msg, partitions_with_gaps_));
    if (partitions_begun_late_ > 0)
      add(Section::inputs, EventTone::notice, Text::of("replay.summary.begun_late"_msg, partitions_begun_late_));
  }

  const Timeline& timeline_;
  const Incident& incident_;
  const std::vector<Episode>& episodes_;
  std::vector<Statement> statements_;
  std::size_t partitions_ = 0;
  std::size_t partitions_with_gaps_ = 0;
  std::size_t partitions_begun_late_ = 0;
  std::size_t topics_without_min_isr_ = 0;
  std::size_t unclean_elections_ = 0;
  BrokerList brokers_without_logs_;
  bool is_complete_ = false;
};

}  // namespace

std::optional<std::size_t> first_failure(const Timeline& timeline) {
  const std::vector<Step>& steps = timeline.steps();
  const auto first = std::find_if(steps.begin(), steps.end(), [&](const Step& step) { return is_failure(timeline, step); });
  return first == steps.end() ? std::nullopt : std::optional(static_cast<std::size_t>(first - steps.begin()));
}

std::vector<Statement> summary_of(const Timeline& timeline, const std::vector<Episode>& episodes) {
  return SummaryWriter(timeline, episodes).write();
}

}  // namespace hw::replay
