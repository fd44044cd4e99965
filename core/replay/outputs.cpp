#include "core/replay/outputs.h"

#include <ostream>

#include <fmt/format.h>

#include "core/attach/event_line.h"
#include "core/base/json.h"
#include "core/replay/names.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

using nlohmann::json;

json known_or_null(std::int64_t value) { return value < 0 ? json() : json(value); }

/// Writes the object piece by piece, because its lists can have millions of entries.
class JsonWriter {
 public:
  JsonWriter(const Replay& replay, std::ostream& out)
      : replay_(replay), timeline_(replay.timeline), incident_(timeline_.incident()), out_(out) {}

  void write() {
    const auto time = [this](UnixMs ms) { return json_text(incident_.is_empty() ? json() : json(ms)); };
    out_ << fmt::format(R"({{"complete":{},"cluster_id":{},"begin_ms":{},"end_ms":{})", !incident_.is_damaged(),
                        json_text(incident_.cluster_id.empty() ? json() : json(incident_.cluster_id)), time(timeline_.begin()),
                        time(timeline_.end()));
    out_ << ",\n\"summary\":[";
    for (const api::Statement& statement : replay_.summary) put_statement(statement);
    next_list("incidents");
    for (std::size_t i = 0; i < replay_.incidents.size(); ++i)
      put({{"number", i + 1}, {"from_ms", replay_.incidents[i].period.from}, {"to_ms", replay_.incidents[i].period.to}});
    next_list("coverage");
    for (const auto& [log, node, period] : incident_.coverage)
      put({{"log", name_in(kLogKindNames, log)}, {"node", known_or_null(node)}, {"from_ms", period.from}, {"to_ms", period.to}});
    next_list("episodes");
    for (const Episode& episode : replay_.episodes) put_episode(episode);
    next_list("truncations");
    for (const Truncation& truncation : incident_.truncations) put_truncation(truncation);
    next_list("events");
    for (std::size_t i = 0; i < timeline_.steps().size(); ++i) put_event(i);
    next_list("states");
    for (const TopicHistory& topic : incident_.topics) put_states(topic);
    out_ << "]}\n";
  }

 private:
  void next_list(const char* key) {
    out_ << "],\n\"" << key << "\":[";
    is_first_ = true;
  }

  void put(const json& entry) { out_ << (std::exchange(is_first_, false) ? "\n" : ",\n") << json_text(entry); }

  json place(const Source& source) const { return source.file < 0 ? json() : json(incident_.place_of(source)); }

  json brokers(ListId list) const {
    json ids = list == kUnknownList ? json() : json::array();
    for (const BrokerId id : incident_.lists[list]) ids.push_back(id.v);
    return ids;
  }

  void put_statement(const api::Statement& statement) {
    json sources = json::array();
    for (const api::Evidence& evidence : statement.evidence)
      sources.push_back({{"place", evidence.place}, {"quote", evidence.quote}});
    json limits = json::array();
    for (const Text& limit : statement.limits) limits.push_back(limit.english());
    const std::optional<Time> at = statement.at ? statement.at : statement.outage_start;
    put({{"section", name_in(kSectionNames, statement.section)},
         {"text", statement.text.english()},
         {"ms", at ? json(timeline_.ms_of(*at)) : json()},
         {"limits", limits},
         {"sources", sources}});
  }

  void put_episode(const Episode& episode) {
    put({{"partition", timeline_.name_of(episode.topic, episode.partition)},
         {"condition", name_in(kConditionNames, episode.condition)},
         {"from_ms", episode.from},
         {"to_ms", episode.to},
         {"open", episode.is_open},
         {"begins_earlier", episode.begins_earlier},
         {"source", place(episode.begin)}});
  }

  void put_truncation(const Truncation& truncation) {
    put({{"ms", truncation.ms},
         {"partition", timeline_.name_of(truncation.topic, truncation.partition)},
         {"broker", known_or_null(truncation.broker)},
         {"first_offset", truncation.first},
         {"end_offset", known_or_null(truncation.end)},
         {"committed_end_offset", truncation.committed_end},
         {"evidence", name_in(kEvidenceNames, truncation.evidence)},
         {"source", place(truncation.source)}});
  }

  void put_event(std::size_t index) {
    const Step& step = timeline_.steps()[index];
    const Event event = timeline_.event(index);
    put({{"number", event.seq.v},
         {"ms", step.ms},
         {"kind", row_of(event.kind).name},
         {"text", render(event.title, event.args)},
         {"because", render(event.because, event.args)},
         {"cause", step.cause < 0 ? json() : json(event.cause.v)},
         {"broker", known_or_null(event.broker.v)},
         {"partition", step.partition < 0 ? json() : json(timeline_.name_of(step.topic, step.partition))},
         {"source", place(timeline_.source_of(step))}});
  }

  json unclean_or_null(const std::vector<PartitionState>& states, std::int32_t index) const {
    const std::optional<bool> is_unclean = timeline_.begins_uncleanly(states, static_cast<std::size_t>(index));
    return is_unclean ? json(*is_unclean) : json();
  }

  void put_states(const TopicHistory& topic) {
    for (std::int32_t partition = 0; partition < std::ssize(topic.partitions); ++partition)
      for (std::int32_t index = 0; const PartitionState& state : topic.partitions[static_cast<std::size_t>(partition)])
        put({{"partition", partition_name(topic, partition)},
             {"ms", std::max(state.ms, timeline_.begin())},
             {"leader", state.leader == kUnknownLeader ? json() : json(state.leader)},
             {"leader_epoch", known_or_null(state.leader_epoch)},
             {"partition_epoch", known_or_null(state.partition_epoch)},
             {"isr", brokers(state.isr)},
             {"replicas", brokers(state.partial_replicas ? kUnknownList : state.replicas)},
             {"unclean", unclean_or_null(topic.partitions[static_cast<std::size_t>(partition)], index++)},
             {"inferred", state.inferred},
             {"source", place(state.source)}});
  }

  const Replay& replay_;
  const Timeline& timeline_;
  const Incident& incident_;
  std::ostream& out_;
  bool is_first_ = true;
};

}  // namespace

void write_text(const Replay& replay, std::ostream& out) {
  const Timeline& timeline = replay.timeline;
  std::optional<api::SummarySection> section;
  for (const api::Statement& statement : replay.summary) {
    if (std::exchange(section, statement.section) != statement.section) out << render(api::heading_of(statement.section)) << '\n';
    out << "  " << (statement.at ? timeline.clock_text(timeline.ms_of(*statement.at)) + "  " : "") << statement.text << '\n';
    // The sections below cite the same lines.
    if (section == api::SummarySection::story || section == api::SummarySection::incidents) continue;
    for (const api::Evidence& evidence : statement.evidence) out << "                see " << evidence.place << '\n';
  }
  if (timeline.steps().empty()) return;
  out << "\nEvents, in seconds since " << timeline.zoned_text(timeline.begin()) << "\n";
  UnixMs day = timeline.begin() / kDayMs;
  for (const Step& step : timeline.steps_in(replay.period_of(replay.chosen))) {
    if (std::exchange(day, step.ms / kDayMs) != step.ms / kDayMs) out << "The next event is at " << wall_time_text(step.ms) << '\n';
    out << attach::event_line(timeline.event(timeline.index_of(step))) << '\n';
  }
}

void write_json(const Replay& replay, std::ostream& out) { JsonWriter(replay, out).write(); }

}  // namespace hw::replay
