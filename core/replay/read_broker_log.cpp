// Reads server.log, state-change.log and controller.log. partition_lines.h has the lines about partitions, and this file the rest.
#include <algorithm>

#include "core/base/strings.h"
#include "core/replay/partition_lines.h"
#include "core/replay/readers.h"
#include "core/replay/text_scan.h"

namespace hw::replay {
namespace {

constexpr std::size_t kLogsPerFileMax = 2000;
// KafkaConfig lists about 350 settings, and other containers' lines can come between them.
constexpr std::int32_t kConfigLinesMax = 2000;

/// The node id in a tag such as "Partition orders-0 broker=1" or "QuorumController id=100".
std::optional<std::int32_t> node_in_tag(std::string_view component, std::string_view tag) {
  if (component == "Partition" || component == "ReplicaManager") return int_after(tag, " broker=");
  if (component == "ReplicaFetcher") return int_after(tag, "replicaId=");
  if (component == "Controller" && !has_substring(tag, "id=")) return int_after(tag, " ");
  for (const std::string_view name : {"Broker", "Controller", "QuorumController", "KafkaServer", "BrokerServer", "ControllerServer",
                                      "BrokerLifecycleManager", "RaftManager"})
    if (component == name) return int_after(tag, " id=");
  return std::nullopt;
}

/// The value after a setting's name, in "name=2", "name -> 2" or "name = 2". Nothing else of such a line is ever kept.
std::int32_t setting_in(std::string_view text, std::string_view name) {
  std::size_t at = text.find(name);
  while (at != std::string_view::npos && at > 0 && text[at - 1] == '.') at = text.find(name, at + 1);
  if (at == std::string_view::npos) return -1;
  text.remove_prefix(at + name.size());
  text.remove_prefix(std::min(text.find_first_not_of(" =->\""), text.size()));
  return setting_value(leading_name(text));
}

class BrokerLogReader {
 public:
  BrokerLogReader(InputStream& in, std::int32_t file, Collected& collected) : in_(in), file_(file), collected_(collected) {}

  std::int64_t read() {
    std::int64_t lines = 0;
    // In Kafka's default layout, each line ends with the logger's name in parentheses.
    bool lines_end_with_logger = false;
    bool is_cut = false;
    while (const std::optional<std::string_view> text = in_.next_log_line()) {
      is_cut = in_.line_is_unterminated() && lines_end_with_logger && !trim(*text).empty() && !trim(*text).ends_with(')');
      const std::optional<LogLine> line = read_log_line(*text);
      if (!line) {
        read_config_line(*text);
        continue;
      }
      ++lines;
      lines_end_with_logger = text->ends_with(')');
      line_ = *line;
      choose_log();
      read_message();
      log_->last_ms = line_.ms;
      log_->last_line = in_.line_number();
    }
    if (is_cut && in_.failure().empty()) report_bad_line();
    return lines;
  }

 private:
  struct Log {
    std::size_t index = 0;
    /// The node of the latest tag. It changes where the logs of several brokers were concatenated.
    std::int32_t node = -1;
    UnixMs last_ms = 0;
    std::int64_t last_line = 0;
    bool has_shut_down = false;
  };

  void report_bad_line() {
    if (std::exchange(bad_line_, in_.line_number()) != in_.line_number())
      collected_.add_damage(file_, Text::of("replay.input.bad_line"_msg, collected_.file_name(file_), bad_line_));
  }

  void choose_log() {
    auto found = logs_.find(line_.container);
    if (found == logs_.end() && logs_.size() >= kLogsPerFileMax) found = logs_.begin();
    if (found == logs_.end()) {
      found = logs_.emplace(line_.container, Log{collected_.log_nodes.size()}).first;
      collected_.log_nodes.push_back(-1);
    }
    log_ = &found->second;
  }

  Writer writer() const { return log_->node >= 0 ? log_->node : -2 - static_cast<Writer>(log_->index); }

  Source source(bool rare) {
    ++collected_.file(file_).facts;
    return {file_, collected_.incident.add_quote(line_.text, rare), in_.line_number()};
  }

  void read_message() {
    const std::string_view component = leading_name(line_.tag);
    if (const std::int32_t node = node_in_tag(component, line_.tag).value_or(-1); node >= 0) {
      log_->node = node;
      if (collected_.log_nodes[log_->index] < 0) collected_.log_nodes[log_->index] = node;
      if (component != "Broker" && !component.ends_with("Controller")) collected_.file(file_).server_log_nodes.insert(node);
    }
    if (std::optional<PartitionLine> line = read_partition_line(component, line_, collected_.incident.lists)) return add(*line);
    if (component.empty()) return read_untagged();
    if (component == "Controller" || component == "QuorumController") return read_controller();
    if (component == "KafkaServer" || component == "BrokerServer" || component == "BrokerLifecycleManager") return read_lifecycle();
    if (component == "ReplicaManager" && line_.message.starts_with("Stopping serving replicas in dir "))
      add_change(writer(), BrokerStatus::unknown, BrokerHappening::log_dir_failure);
    if (std::string_view rest = line_.message; component.ends_with("Publisher")) {
      if (skip_prefix(rest, "Updating topic ")) add_settings(SettingObservation::Scope::topic, leading_name(rest));
      if (rest.starts_with("Updating cluster configuration")) add_settings(SettingObservation::Scope::cluster, {});
    }
  }

  void add(PartitionLine& line) {
    if (line.partition.starts_with("__cluster_metadata")) return;
    const std::size_t dash = line.partition.rfind('-');
    const std::string_view number = dash == std::string_view::npos ? "" : line.partition.substr(dash + 1);
    const bool is_named =
        dash != 0 && !number.empty() && std::all_of(number.begin(), number.end(), is_digit) && leading_int(number);
    // An incomplete last line can end in the middle of a number.
    const bool is_cut = in_.line_is_unterminated() && is_digit(line_.text.back());
    if (!line.is_whole || !is_named || is_cut || collected_.partition_names.size() >= kPartitionsMax) return report_bad_line();

    Observation& seen = line.observation;
    seen.state.ms = line_.ms;
    seen.state.source = source(seen.state.unclean || seen.state.leader == kNoLeader || seen.kind >= Observation::Kind::recovering);
    seen.writer = writer();
    const auto key = static_cast<std::size_t>(collected_.partition_names.add(line.partition));
    if (key == collected_.observations.size()) collected_.observations.emplace_back();
    collected_.observations[key].push_back(seen);
    if (!line.topic_id.empty())
      collected_.file(file_).topic_ids.emplace(collected_.names.add(line.partition.substr(0, dash)),
                                               collected_.names.add(line.topic_id));
  }

  BrokerObservation& add_change(Writer node, BrokerStatus status, BrokerHappening happening = BrokerHappening::status_change) {
    return collected_.broker_observations.emplace_back(
        BrokerObservation{{line_.ms, source(true), node, happening, status}, writer()});
  }

  /// Adds the change if the message begins with `prefix` and a broker id, and has `part`.
  void add_if(std::string_view prefix, std::string_view part, BrokerStatus status,
              BrokerHappening happening = BrokerHappening::status_change) {
    std::string_view rest = line_.message;
    if (skip_prefix(rest, prefix) && leading_int(rest).value_or(-1) >= 0 && has_substring(rest, part))
      add_change(*leading_int(rest), status, happening);
  }

  void add_for_each(std::string_view marker, BrokerStatus status, BrokerHappening happening) {
    for (const BrokerId broker : leading_brokers(text_after(line_.message, marker)).value_or(BrokerList()))
      add_change(broker.v, status, happening);
  }

  void read_controller() {
    const std::string_view message = line_.message;
    add_if("Fencing broker ", "session has timed out", BrokerStatus::fenced, BrokerHappening::session_timeout);
    add_if("Unfenced broker ", "granted a controlled shutdown", BrokerStatus::shutting_down);
    add_if("The request from broker ", "to unfence has been granted", BrokerStatus::running);
    add_if("The request from broker ", "to shut down has been granted", BrokerStatus::stopped);
    add_if("Registering a new incarnation of broker ", "", BrokerStatus::starting);
    add_if("Shutting down broker ", "", BrokerStatus::shutting_down);
    if (message.starts_with("Newly added brokers: ")) {
      add_for_each("deleted brokers: ", BrokerStatus::fenced, BrokerHappening::status_change);
      add_for_each("Newly added brokers: ", BrokerStatus::running, BrokerHappening::status_change);
      add_for_each("all live brokers: ", BrokerStatus::running, BrokerHappening::initial);
    }
    if (message.starts_with("Currently active brokers in the cluster: ")) {
      add_for_each("cluster: ", BrokerStatus::running, BrokerHappening::initial);
      // If the old controller failed, this list of its successor is the only sign of it.
      if (const std::optional<BrokerList> live = leading_brokers(text_after(message, "cluster: ")))
        add_change(-1, BrokerStatus::fenced).all_except = collected_.incident.lists.add(*live);
    }
    const bool elected_in_zookeeper = leading_int(message) && has_substring(message, " successfully elected as the controller");
    if (elected_in_zookeeper || message.starts_with("Becoming the active controller"))
      add_change(writer(), BrokerStatus::unknown, BrokerHappening::became_controller);
    if (message.starts_with("New topics: ")) read_topic_ids(message);
    if (message.starts_with("Creating new QuorumController with clusterId "))
      collected_.file(file_).cluster_id = leading_name(text_after(message, "clusterId ")).substr(0, 22);
    const std::string_view registration = message.starts_with("Replayed ") ? text_after(message, "RegisterBrokerRecord(") : "";
    if (const std::int32_t broker = int_after(registration, "brokerId=").value_or(-1); broker >= 0) {
      BrokerObservation& seen = add_change(broker, BrokerStatus::starting);
      seen.broker_epoch = long_after(registration, "brokerEpoch=").value_or(-1);
      seen.only_for_clocks = true;
    }
  }

  /// With ZooKeeper, only the controller logs topic ids.
  void read_topic_ids(std::string_view rest) {
    while (!(rest = text_after(rest, "TopicIdReplicaAssignment(")).empty()) {
      const std::string_view topic = leading_name(rest);
      if (std::string_view id = rest.substr(topic.size()); skip_prefix(id, ",Some(") && has_substring(id, ")"))
        collected_.file(file_).topic_ids.emplace(collected_.names.add(topic), collected_.names.add(leading_name(id)));
    }
  }

  void read_lifecycle() {
    const std::string_view message = line_.message;
    if (line_.tag.starts_with("KafkaServer")) collected_.file(file_).has_zookeeper = true;
    if (message.starts_with("started") || message.starts_with("The broker has been unfenced"))
      add_change(writer(), BrokerStatus::running);
    if (message.starts_with("shutting down")) add_change(writer(), BrokerStatus::shutting_down);
    if (message.starts_with("shut down completed")) {
      add_change(writer(), BrokerStatus::stopped);
      log_->has_shut_down = true;
    }
    if (message.starts_with("Successfully registered broker ")) {
      BrokerObservation& seen = add_change(writer(), BrokerStatus::starting);
      seen.broker_epoch = long_after(message, " with broker epoch ").value_or(-1);
      seen.only_for_clocks = true;
    }
  }

  /// The first line of every process.
  void read_process_start() {
    // The earlier process ended without a word, at some time after its last line.
    if (log_->last_line > 0 && !log_->has_shut_down && log_->last_ms < line_.ms)
      collected_.broker_observations.push_back({{log_->last_ms, {file_, -1, log_->last_line}, writer()}, writer()});
    // In concatenated logs, this may be another node's process.
    *log_ = Log{collected_.log_nodes.size()};
    collected_.log_nodes.push_back(-1);
    add_change(writer(), BrokerStatus::starting);
  }

  void read_untagged() {
    std::string_view rest = line_.message;
    FileFacts& file = collected_.file(file_);
    if (rest.starts_with("Registered ") && has_substring(rest, "Log4jController")) return read_process_start();
    if (skip_prefix(rest, "Created log for partition ") && has_substring(rest, " with properties {")) {
      const std::string_view partition = leading_name(rest);
      return add_settings(SettingObservation::Scope::topic, partition.substr(0, partition.rfind('-')));
    }
    if (skip_prefix(rest, "Processing override for entityPath: topics/"))
      return add_settings(SettingObservation::Scope::topic, leading_name(rest));
    if (rest.starts_with("Processing override for entityPath: brokers/<default>"))
      return add_settings(SettingObservation::Scope::cluster, {});
    if (skip_prefix(rest, "Cluster ID = ")) file.cluster_id = leading_name(rest).substr(0, 22);
    if (skip_prefix(rest, "Kafka version: ")) file.kafka_version = leading_name(rest);
    if (rest.starts_with("KafkaConfig values:")) {
      config_lines_left_ = kConfigLinesMax;
      config_writer_ = writer();
    }
    const bool recovers = rest.starts_with("Attempting recovery for all logs") || rest.starts_with("Recovering ");
    if (recovers && has_substring(rest, "no clean shutdown file"))
      add_change(writer(), BrokerStatus::starting, BrokerHappening::unclean_restart);
  }

  /// Such a line has all overrides, so a setting that it lacks is not overridden.
  void add_settings(SettingObservation::Scope scope, std::string_view topic) {
    for (const Setting setting : {Setting::min_isr, Setting::unclean_election}) {
      const SettingChange change{line_.ms, setting, setting_in(line_.message, kSettingNames[static_cast<std::size_t>(setting)])};
      collected_.setting_observations.push_back({change, file_, writer(), scope, collected_.names.add(topic)});
    }
  }

  void read_config_line(std::string_view text) {
    if (config_lines_left_ == 0) return;
    --config_lines_left_;
    const std::size_t equals = text.find(" = ");
    if (equals == std::string_view::npos) return;
    const std::string_view name = text.substr(0, equals).substr(text.substr(0, equals).find_last_of(" \t") + 1);
    // It comes after broker.session.timeout.ms, which has no effect with ZooKeeper.
    const bool is_zookeeper_timeout = name == "zookeeper.session.timeout.ms" && uses_zookeeper_;
    if (name == "zookeeper.connect") uses_zookeeper_ = !trim(text).ends_with("null");
    const std::optional<Setting> setting = is_zookeeper_timeout ? Setting::session_timeout_ms : setting_named(name);
    if (setting)
      collected_.setting_observations.push_back(
          {{line_.ms, *setting, setting_value(text.substr(equals + 3))}, file_, config_writer_, SettingObservation::Scope::node});
  }

  InputStream& in_;
  std::int32_t file_;
  Collected& collected_;
  std::int64_t bad_line_ = 0;
  std::map<std::string, Log, std::less<>> logs_;
  Log* log_ = nullptr;
  /// Its views are valid only until the next line is read.
  LogLine line_;
  std::int32_t config_lines_left_ = 0;
  Writer config_writer_ = -1;
  bool uses_zookeeper_ = false;
};

}  // namespace

std::int64_t read_broker_log(InputStream& in, std::int32_t file, Collected& collected) {
  return BrokerLogReader(in, file, collected).read();
}

}  // namespace hw::replay
