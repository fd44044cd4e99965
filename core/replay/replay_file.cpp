#include "core/replay/replay_file.h"

#include <algorithm>
#include <stdexcept>

#include "core/base/json.h"
#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/replay/names.h"
#include "core/system/output_file.h"

namespace hw::replay {
namespace {

using nlohmann::json;

constexpr const char* kFormatName = "highwater-replay";

struct StoredList {
  const char* key;
  ListId PartitionState::*field;
  ListId when_absent;
};
constexpr auto kStoredLists = std::to_array<StoredList>({{"replicas", &PartitionState::replicas, kUnknownList},
                                                         {"isr", &PartitionState::isr, kUnknownList},
                                                         {"elr", &PartitionState::elr, kEmptyList},
                                                         {"last_known_elr", &PartitionState::last_known_elr, kEmptyList},
                                                         {"adding", &PartitionState::adding, kEmptyList},
                                                         {"removing", &PartitionState::removing, kEmptyList}});
constexpr auto kStoredFlags =
    std::to_array<std::pair<const char*, bool PartitionState::*>>({{"unclean", &PartitionState::unclean},
                                                                   {"lagging", &PartitionState::lagging},
                                                                   {"under_min_isr", &PartitionState::under_min_isr},
                                                                   {"partial_replicas", &PartitionState::partial_replicas},
                                                                   {"after_gap", &PartitionState::after_gap},
                                                                   {"initial", &PartitionState::initial},
                                                                   {"seen_late", &PartitionState::seen_late},
                                                                   {"inferred", &PartitionState::inferred}});

class ReplayFileWriter {
 public:
  ReplayFileWriter(const Incident& incident, os::OutputFile& file) : incident_(incident), file_(file) {}

  void write() {
    put({{"format", kFormatName}, {"version", kReplayFileVersion}});
    put({{"type", "cluster"},
         {"id", incident_.cluster_id},
         {"preset", incident_.preset},
         {"lacks_snapshot", incident_.lacks_snapshot}});
    for (const InputFile& file : incident_.files)
      put({{"type", "file"}, {"name", file.name}, {"kind", name_in(kInputKindNames, file.kind)}});
    for (const Note& note : incident_.notes)
      put({{"type", "note"},
           {"damage", note.is_damage},
           {"clocks", note.is_about_clocks},
           {"failure", note.is_failure},
           {"text", note.text.english()}});
    for (const auto& [id, rack] : incident_.brokers) put({{"type", "broker"}, {"id", id}, {"rack", rack}});
    for (const auto& [log, node, period] : incident_.coverage)
      put({{"type", "coverage"}, {"log", name_in(kLogKindNames, log)}, {"node", node}, {"from", period.from}, {"to", period.to}});
    for (const SettingChange& change : incident_.static_settings) put_setting("static", change);
    for (const SettingChange& change : incident_.cluster_settings) put_setting("cluster", change);
    for (const BrokerChange& change : incident_.broker_changes) put_broker_change(change);
    for (const TopicHistory& topic : incident_.topics) put_topic(topic);
    for (const Truncation& truncation : incident_.truncations) put_truncation(truncation);
    for (const Symptom& symptom : incident_.symptoms) put_symptom(symptom);
    put({{"type", "end"}});
  }

 private:
  // commit() reports a failed write.
  void put(const json& line) { (void)file_.write(json_text(line) + '\n'); }

  json source(const Source& source) const {
    if (source.file < 0) return {};
    json fields = json::array({source.file, source.position, incident_.quote_of(source)});
    if (const std::string cause = incident_.cause_of(source); !cause.empty()) fields.push_back(cause);
    return fields;
  }

  void put_setting(const char* scope, const SettingChange& change) {
    put({{"type", "setting"},
         {"scope", scope},
         {"ms", change.ms},
         {"name", name_in(kSettingNames, change.setting)},
         {"value", change.value}});
  }

  void put_broker_change(const BrokerChange& change) {
    json line{{"type", "broker_change"},
              {"ms", change.ms},
              {"node", change.node},
              {"happening", name_in(kHappeningNames, change.happening)},
              {"status", name_in(kStatusNames, change.status)},
              {"source", source(change.source)}};
    if (change.cause != ExitCause::unknown) line["cause"] = name_in(kExitCauseNames, change.cause);
    if (change.last_line_ms >= 0) line["last_line"] = change.last_line_ms;
    put(line);
  }

  void put_topic(const TopicHistory& topic) {
    json line{{"type", "topic"}, {"name", topic.name}, {"id", topic.id}, {"partitions", topic.partitions.size()}};
    line["source"] = source(topic.source);
    line["deletion_source"] = source(topic.deletion_source);
    if (topic.created) line["created"] = *topic.created;
    if (topic.deleted) line["deleted"] = *topic.deleted;
    if (topic.settings_known_from) line["settings_known_from"] = *topic.settings_known_from;
    put(line);
    for (const SettingChange& change : topic.settings) put_setting("topic", change);
    for (std::size_t partition = 0; partition < topic.partitions.size(); ++partition)
      for (const PartitionState& state : topic.partitions[partition]) put_state(partition, state);
  }

  void put_state(std::size_t partition, const PartitionState& state) {
    json line{{"type", "state"},
              {"partition", partition},
              {"ms", state.ms},
              {"leader", state.leader},
              {"leader_epoch", state.leader_epoch}};
    line["partition_epoch"] = state.partition_epoch;
    line["start_offset"] = state.start_offset;
    line["source"] = source(state.source);
    for (const StoredList& list : kStoredLists) {
      if (state.*list.field == list.when_absent) continue;
      json& ids = line[list.key] = json::array();
      for (const BrokerId id : incident_.lists[state.*list.field]) ids.push_back(id.v);
    }
    for (const auto& [key, flag] : kStoredFlags)
      if (state.*flag) line[key] = true;
    put(line);
  }

  void put_truncation(const Truncation& truncation) {
    put({{"type", "truncation"},
         {"ms", truncation.ms},
         {"topic", truncation.topic},
         {"partition", truncation.partition},
         {"broker", truncation.broker},
         {"first", truncation.first},
         {"end", truncation.end},
         {"committed_end", truncation.committed_end},
         {"evidence", name_in(kEvidenceNames, truncation.evidence)},
         {"source", source(truncation.source)},
         {"evidence_source", source(truncation.evidence_source)}});
  }

  void put_symptom(const Symptom& symptom) {
    put({{"type", "symptom"},
         {"ms", symptom.ms},
         {"topic", symptom.topic},
         {"partition", symptom.partition},
         {"broker", symptom.broker},
         {"kind", name_in(kSymptomNames, symptom.kind)},
         {"value", symptom.value},
         {"earlier_value", symptom.earlier_value},
         {"source", source(symptom.source)}});
  }

  const Incident& incident_;
  os::OutputFile& file_;
};

/// Every function throws if a value is missing or out of range, and then leaves the incident as it was.
class ReplayFileReader {
 public:
  /// Returns whether it was the last line.
  bool take(const json& line) {
    const std::string type = line.at("type");
    if (type == "state") take_state(line);
    if (type == "cluster") take_cluster(line);
    if (type == "file") incident.files.push_back({text(line, "name"), named<InputKind>(kInputKindNames, line, "kind")});
    if (type == "note")
      incident.notes.push_back({line.at("damage"), text(line, "text"), line.value("clocks", false), line.value("failure", false)});
    if (type == "broker") incident.brokers.emplace(small(line.at("id"), 0), text(line, "rack"));
    if (type == "setting") take_setting(line);
    if (type == "broker_change") take_broker_change(line);
    if (type == "topic") take_topic(line);
    if (type == "truncation") take_truncation(line);
    if (type == "symptom") take_symptom(line);
    if (type == "coverage") take_coverage(line);
    return type == "end";
  }

  /// Version 1 has no periods, but took each of its logs to cover the whole history.
  void migrate_from_version_1() {
    Period whole{kLatestTime, 0};
    const auto include = [&whole](UnixMs ms) { whole = {ms > 0 ? std::min(whole.from, ms) : whole.from, std::max(whole.to, ms)}; };
    for (const BrokerChange& change : incident.broker_changes) include(change.ms);
    for (const Truncation& truncation : incident.truncations) include(truncation.ms);
    for (const TopicHistory& topic : incident.topics) {
      include(topic.deleted.value_or(0));
      for (const std::vector<PartitionState>& states : topic.partitions)
        for (std::size_t i = 0; i < states.size(); ++i)
          if (i == 0 || states[i].leader != states[i - 1].leader || !incident.lists.same_members(states[i].isr, states[i - 1].isr))
            include(states[i].ms);
    }
    if (whole.length() < 0) return;
    if (any_of(incident.files, [](const InputFile& file) { return file.kind <= InputKind::metadata_dump; }))
      incident.coverage.push_back({LogKind::metadata_log, -1, whole});
    for (const LogKind log : {LogKind::any_level, LogKind::server_log, LogKind::state_change_log})
      for (const std::int32_t broker : server_logs_) incident.coverage.push_back({log, broker, whole});
  }

  Incident incident;

 private:
  static void require(bool condition) {
    if (!condition) throw std::out_of_range("replay file");
  }

  static std::int64_t number(const json& value, std::int64_t least, std::int64_t most) {
    require(value.is_number_integer() && value.get<std::int64_t>() >= least && value.get<std::int64_t>() <= most);
    return value;
  }
  static std::int32_t small(const json& value, std::int32_t least) {
    return static_cast<std::int32_t>(number(value, least, INT32_MAX));
  }
  static std::int32_t index(const json& value, std::size_t count) {
    return static_cast<std::int32_t>(number(value, 0, static_cast<std::int64_t>(count) - 1));
  }
  static UnixMs time(const json& value) { return number(value, 0, 2 * kLatestTime); }
  static std::string text(const json& line, const char* key) { return printable(line.at(key).get_ref<const std::string&>()); }

  template <class Enum, std::size_t size>
  static Enum named(const std::array<std::string_view, size>& names, const json& line, const char* key) {
    const auto* found = std::find(names.begin(), names.end(), text(line, key));
    require(found != names.end());
    return static_cast<Enum>(found - names.begin());
  }

  Source source(const json& value) {
    if (value.is_null()) return {};
    Source read{index(value.at(0), incident.files.size()), -1, number(value.at(1), 0, INT64_MAX)};
    if (const std::string quote = value.at(2); !quote.empty()) {
      read.quote = static_cast<std::int32_t>(incident.quotes.size());
      incident.quotes.push_back(quote);
      if (value.size() > 3) incident.causes[read.quote] = printable(value.at(3).get_ref<const std::string&>());
    }
    return read;
  }

  std::int32_t broker(const json& value) const {
    const std::int32_t id = small(value, 0);
    require(incident.brokers.contains(id));
    return id;
  }

  TopicHistory& last_topic() {
    require(!incident.topics.empty());
    return incident.topics.back();
  }

  void take_cluster(const json& line) {
    incident.cluster_id = text(line, "id");
    incident.preset = text(line, "preset");
    incident.lacks_snapshot = line.value("lacks_snapshot", false);
    for (const json& id : line.value("server_logs", json::array())) server_logs_.push_back(small(id, 0));
  }

  void take_coverage(const json& line) {
    const Period period{time(line.at("from")), time(line.at("to"))};
    require(period.length() >= 0);
    incident.coverage.push_back({named<LogKind>(kLogKindNames, line, "log"), small(line.at("node"), -1), period});
  }

  void take_symptom(const json& line) {
    const std::int32_t topic = index(line.at("topic"), incident.topics.size());
    incident.symptoms.push_back({time(line.at("ms")), source(line.at("source")), topic,
                                 index(line.at("partition"), incident.topics[static_cast<std::size_t>(topic)].partitions.size()),
                                 small(line.at("broker"), -1), named<Symptom::Kind>(kSymptomNames, line, "kind"),
                                 number(line.at("value"), -1, INT64_MAX), number(line.at("earlier_value"), -1, INT64_MAX)});
  }

  void take_setting(const json& line) {
    const SettingChange change{time(line.at("ms")), named<Setting>(kSettingNames, line, "name"), small(line.at("value"), -1)};
    const std::string scope = line.at("scope");
    if (scope == "static") incident.static_settings.push_back(change);
    if (scope == "cluster") incident.cluster_settings.push_back(change);
    if (scope == "topic") last_topic().settings.push_back(change);
  }

  void take_broker_change(const json& line) {
    const BrokerChange change{time(line.at("ms")),
                              source(line.at("source")),
                              small(line.at("node"), 0),
                              named<BrokerHappening>(kHappeningNames, line, "happening"),
                              named<BrokerStatus>(kStatusNames, line, "status"),
                              line.contains("cause") ? named<ExitCause>(kExitCauseNames, line, "cause") : ExitCause::unknown,
                              line.contains("last_line") ? time(line.at("last_line")) : -1};
    require(change.last_line_ms <= change.ms);
    require(incident.broker_changes.empty() || incident.broker_changes.back().ms <= change.ms);
    incident.broker_changes.push_back(change);
  }

  void take_topic(const json& line) {
    TopicHistory topic{.name = text(line, "name"), .id = text(line, "id"), .source = source(line.at("source"))};
    topic.deletion_source = source(line.at("deletion_source"));
    if (line.contains("created")) topic.created = time(line.at("created"));
    if (line.contains("deleted")) topic.deleted = time(line.at("deleted"));
    if (line.contains("settings_known_from")) topic.settings_known_from = time(line.at("settings_known_from"));
    const std::int64_t count = number(line.at("partitions"), 0, kPartitionsMax - partitions_);
    partitions_ += count;
    topic.partitions.resize(static_cast<std::size_t>(count));
    incident.topics.push_back(std::move(topic));
  }

  void take_state(const json& line) {
    PartitionState state{time(line.at("ms")),
                         source(line.at("source")),
                         number(line.at("start_offset"), -1, INT64_MAX),
                         small(line.at("leader"), kUnknownLeader),
                         small(line.at("leader_epoch"), -1),
                         small(line.at("partition_epoch"), -1)};
    for (const StoredList& list : kStoredLists) {
      if (!line.contains(list.key)) continue;
      BrokerList ids;
      for (const json& id : line.at(list.key))
        ids.emplace_back(list.field == &PartitionState::replicas ? broker(id) : small(id, 0));
      state.*list.field = incident.lists.add(ids);
    }
    for (const auto& [key, flag] : kStoredFlags) state.*flag = line.value(key, false);
    auto& partitions = last_topic().partitions;
    std::vector<PartitionState>& states = partitions[static_cast<std::size_t>(index(line.at("partition"), partitions.size()))];
    require(states.empty() || states.back().ms <= state.ms);
    states.push_back(state);
  }

  void take_truncation(const json& line) {
    Truncation truncation{time(line.at("ms")), source(line.at("source")), source(line.at("evidence_source")),
                          index(line.at("topic"), incident.topics.size())};
    truncation.partition =
        index(line.at("partition"), incident.topics[static_cast<std::size_t>(truncation.topic)].partitions.size());
    truncation.broker = small(line.at("broker"), -1);
    truncation.first = number(line.at("first"), 0, INT64_MAX);
    truncation.end = number(line.at("end"), -1, INT64_MAX);
    truncation.committed_end = number(line.at("committed_end"), truncation.first, INT64_MAX);
    truncation.evidence = named<CommitEvidence>(kEvidenceNames, line, "evidence");
    incident.truncations.push_back(truncation);
  }

  std::int64_t partitions_ = 0;
  std::vector<std::int32_t> server_logs_;
};

}  // namespace

bool is_replay_file(std::string_view head) { return head.substr(0, 80).contains(kFormatName) && head.substr(0, 8).contains('{'); }

Incident read_replay_file(InputStream& in, const std::string& name) {
  ReplayFileReader reader;
  Text problem;
  json version;
  try {
    version = parse_json_or_throw(in.next_line().value_or("")).at("version");
    if (!version.is_number_integer() || version < 1 || version > kReplayFileVersion)
      problem = Text::of("replay.file.other_version"_msg, name, printable(json_text(version)));
    while (problem.empty()) {
      const std::optional<std::string_view> line = in.next_line();
      if (!line) problem = Text::of("replay.file.cut_off"_msg, name, in.line_number());
      if (line && !trim(*line).empty() && reader.take(parse_json_or_throw(*line))) break;
    }
  } catch (const std::exception&) {
    problem = Text::of("replay.file.damaged"_msg, name, in.line_number());
  }
  if (version == 1) reader.migrate_from_version_1();
  if (!problem.empty()) reader.incident.notes.push_back({true, problem});
  return std::move(reader.incident);
}

Status save_replay_file(const Incident& incident, const std::string& path) {
  Result<os::OutputFile> file = os::OutputFile::create(path);
  if (!file) return file.error();
  ReplayFileWriter(incident, file.value()).write();
  return file.value().commit();
}

}  // namespace hw::replay
