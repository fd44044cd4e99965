#include "core/replay/statements.h"

#include <algorithm>
#include <cstdlib>
#include <set>

#include "core/base/sort.h"
#include "core/cluster/model/internal_topics.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

constexpr std::size_t kNamesListed = 3;
// The partitions of one broker change within this time of each other.
constexpr std::int64_t kOneCauseMs = 3000;
// A shorter known part of an outage says nothing about its length.
constexpr std::int64_t kTellingMs = 1000;

bool is_bounded(const Episode& episode) { return !episode.is_open && !episode.begins_earlier; }

Text duration_of(const EpisodeGroup& group) {
  const auto [shortest, longest] =
      std::ranges::minmax(group.episodes, {}, [](const Episode* each) { return each->period().length(); });
  const std::string least = span_text(shortest->period().length());
  const std::string most = span_text(longest->period().length());
  if (is_bounded(*shortest)) return least == most ? Text(least) : Text::of("replay.summary.span_range"_msg, least, most);
  return shortest->period().length() < kTellingMs
             ? Text("replay.summary.unknown_span"_msg)
             : Text::of("replay.summary.open_span"_msg, least_span_text(shortest->period().length()));
}

}  // namespace

api::Statement& Statements::add(api::SummarySection section, EventTone tone, Text text) {
  return list.emplace_back(api::Statement{.section = section, .tone = tone, .text = std::move(text)});
}

void Statements::add_limited(api::SummarySection section, const Texts& missing, TextId wording, TextId again, const Text& finding) {
  if (missing.empty()) return;
  add(section, EventTone::notice, Text::of(is_new_limit(missing.front()) ? wording : again, missing.front(), finding)).limits =
      missing;
}

void Statements::set_time(api::Statement& statement, UnixMs ms) const {
  statement.at = timeline.time_of(ms);
  if (timeline.spans_days()) statement.date = wall_time_text(ms).substr(0, 19);
}

void Statements::cite(api::Statement& statement, const Source& source) const {
  if (source.file < 0) return;
  api::Evidence evidence{timeline.incident().place_of(source), timeline.incident().quote_of(source)};
  if (statement.evidence.empty() || statement.evidence.back().place != evidence.place)
    statement.evidence.push_back(std::move(evidence));
}

api::Statement& Statements::add_at(api::SummarySection section, EventTone tone, Text text, UnixMs ms, const Source& source) {
  api::Statement& statement = add(section, tone, std::move(text));
  set_time(statement, ms);
  cite(statement, source);
  return statement;
}

api::Statement& Statements::add_about(api::SummarySection section, EventTone tone, Text text, const Step& step) {
  api::Statement& statement = add_at(section, tone, std::move(text), step.ms, timeline.source_of(step));
  if (step.kind == Step::Kind::broker && step.event_kind != EventKind::controller)
    statement.broker = BrokerId{timeline.broker_change(step).node};
  if (step.partition >= 0) statement.partition = step.tp();
  return statement;
}

bool Statements::is_internal(std::int32_t topic) const { return is_internal_topic(timeline.topic(topic).name); }

Text Statements::names_of(std::vector<TopicPartition> partitions, bool by_name) const {
  const auto order = [this, by_name](const TopicPartition& tp) {
    return std::tuple(is_internal(tp.topic.v), by_name ? std::string_view(timeline.topic(tp.topic.v).name) : "", tp.topic.v,
                      tp.partition.v);
  };
  stable_sort(partitions, [&order](const auto& a, const auto& b) { return order(a) < order(b); });
  partitions.erase(std::unique(partitions.begin(), partitions.end()), partitions.end());
  Text names;
  auto first = partitions.begin();
  for (std::size_t listed = 0; first != partitions.end() && listed < kNamesListed; ++listed) {
    const auto is_other_topic = [&first](const TopicPartition& tp) { return tp.topic != first->topic; };
    const auto last = partitions.size() <= kNamesListed ? first + 1 : std::find_if(first, partitions.end(), is_other_topic);
    const TopicHistory& topic = timeline.topic(first->topic.v);
    const Text name = last - first == 1 ? Text(partition_name(topic, first->partition.v))
                                        : Text::of("replay.names.topic"_msg, topic.name, last - first);
    names =
        listed == 0 ? name : Text::of(last == partitions.end() ? "replay.names.and"_msg : "replay.names.comma"_msg, names, name);
    first = last;
  }
  return first == partitions.end() ? names : Text::of("replay.names.more"_msg, names, partitions.end() - first);
}

std::vector<EpisodeGroup> Statements::groups_of(Episode::Condition condition, Period period, bool by_cause) const {
  std::vector<const Episode*> found;
  for (const Episode& episode : replay.episodes)
    if (episode.condition == condition && period.overlaps(episode.period())) found.push_back(&episode);
  stable_sort(found, [](const Episode* a, const Episode* b) { return a->from < b->from; });
  const std::int64_t slack = by_cause ? kOneCauseMs : 0;
  std::vector<EpisodeGroup> groups;
  for (const Episode* episode : found) {
    const auto is_like = [&](const EpisodeGroup& group) {
      const Episode& first = *group.episodes.front();
      const std::int64_t end_slack = by_cause ? std::max(slack, first.period().length() / 10) : 0;
      return is_bounded(first) == is_bounded(*episode) && std::abs(first.to - episode->to) <= end_slack;
    };
    const auto recent =
        std::ranges::partition_point(groups, [&](const EpisodeGroup& group) { return group.from < episode->from - slack; });
    const auto like = std::find_if(recent, groups.end(), is_like);
    like == groups.end() ? groups.push_back({{episode}, episode->from}) : like->episodes.push_back(episode);
  }
  for (EpisodeGroup& group : groups)
    stable_sort(group.episodes,
                [this](const Episode* a, const Episode* b) { return !is_internal(a->topic) && is_internal(b->topic); });
  return groups;
}

void Statements::sort_by_harm(std::vector<EpisodeGroup>& groups) const {
  const auto harm = [this](const EpisodeGroup& group) {
    return std::pair(!is_internal(group.episodes.front()->topic), group.episodes.front()->period().length());
  };
  stable_sort(groups, [&harm](const EpisodeGroup& a, const EpisodeGroup& b) { return harm(a) > harm(b); });
}

/// The broker's change that led to all episodes of the group, if there is one.
Text Statements::cause_of(const EpisodeGroup& group) const {
  std::set<std::tuple<std::int32_t, std::int32_t, UnixMs>> unexplained;
  for (const Episode* episode : group.episodes) unexplained.emplace(episode->topic, episode->partition, episode->from);
  const Step* example = nullptr;
  for (const Step& step : timeline.steps_in({group.from, group.from + kOneCauseMs})) {
    const bool is_change = step.kind == Step::Kind::leader || step.kind == Step::Kind::isr;
    if (!is_change || step.cause < 0 || (example != nullptr && step.cause != example->cause)) continue;
    const BrokerChange& cause = timeline.broker_change(timeline.steps()[static_cast<std::size_t>(step.cause)]);
    if (cause.status == BrokerStatus::running || cause.status == BrokerStatus::starting) continue;
    if (unexplained.erase({step.topic, step.partition, step.ms}) > 0) example = &step;
  }
  if (!unexplained.empty()) return {};
  const Event event = timeline.event(timeline.index_of(*example));
  return {event.because, event.args};
}

api::Statement& Statements::add_group(api::SummarySection section, const EpisodeGroup& group) {
  const Episode& first = *group.episodes.front();
  const bool is_offline = first.condition == Episode::Condition::offline;
  std::vector<TopicPartition> partitions;
  partitions.reserve(group.episodes.size());
  for (const Episode* episode : group.episodes) partitions.push_back(episode->tp());
  const Text finding = Text::of(is_offline ? "replay.summary.offline"_msg : "replay.summary.under_min_isr"_msg,
                                names_of(partitions), duration_of(group), std::set(partitions.begin(), partitions.end()).size());
  // The story goes on to name the cause.
  const Text cause = partitions.size() > 1 && section != api::SummarySection::story ? cause_of(group) : Text();
  api::Statement& statement = add(section, is_offline ? EventTone::loss : EventTone::trouble,
                                  cause.empty() ? Text::of("replay.summary.sentence"_msg, finding)
                                                : Text::of("replay.summary.sentence_with_cause"_msg, finding, cause));
  statement.partition = partitions.front();
  if (section == api::SummarySection::story)
    statement.outage_start = timeline.time_of(group.from);
  else
    set_time(statement, group.from);
  cite(statement, first.begin);
  cite(statement, first.end);
  return statement;
}

}  // namespace hw::replay
