#include "core/replay/node_lines.h"

#include <algorithm>

#include "core/replay/partition_lines.h"
#include "core/replay/text_scan.h"

namespace hw::replay {
namespace {

constexpr std::size_t kKafkaIdLength = 22;

/// The value after a setting's name, in "name=2", "name -> 2" or "name = 2". Nothing else of such a line is ever kept.
std::int32_t setting_in(std::string_view text, std::string_view name) {
  std::size_t at = text.find(name);
  while (at != std::string_view::npos && at > 0 && text[at - 1] == '.') at = text.find(name, at + 1);
  if (at == std::string_view::npos) return -1;
  text.remove_prefix(at + name.size());
  text.remove_prefix(std::min(text.find_first_not_of(" =->\""), text.size()));
  return setting_value(leading_name(text));
}

/// An id can be followed by the full stop of its sentence.
std::string_view leading_id(std::string_view text) {
  const std::string_view name = leading_name(text).substr(0, kKafkaIdLength);
  return name.substr(0, name.find('.'));
}

/// Confluent Platform 7.7 has Kafka 3.7. Returns -1 for a version that is neither Apache's nor Confluent's.
std::int32_t caps_min_isr(std::string_view version) {
  const std::pair release(leading_int(version).value_or(-1), int_after(version, ".").value_or(-1));
  if (release.first < 0 || release.second < 0) return -1;
  const bool is_confluent = version.contains("-c");
  return release >= std::pair(is_confluent ? 7 : 3, 7) ? 1 : 0;
}

class NodeLineReader {
 public:
  NodeLineReader(const PlacedLine& line, Collected& collected) : line_(line), message_(line.message), collected_(collected) {}

  void read() {
    const std::string_view component = line_.component;
    if (const std::optional<LogMark::Kind> start = start_in(line_)) add_mark(*start).source = line_.quote(collected_, true);
    if (const std::optional<LogMark::Kind> error = fatal_error_in(line_)) add_mark(*error).source = line_.quote(collected_, true);
    if (message_.starts_with("Kafka Server started")) add_mark(LogMark::Kind::started);
    if (component.empty()) return read_untagged();
    if ((line_.tag == "ZooKeeperClient" || line_.tag == "ZooKeeperClient Kafka server") && message_.starts_with("Session expired"))
      add_change(line_.writer, BrokerStatus::fenced, BrokerHappening::session_timeout);
    if (component == "Broker" && message_.starts_with("Handling LeaderAndIsr request"))
      collected_.file(line_.file).has_zookeeper = true;
    if (component == "RaftManager") read_raft();
    if (component == "QuorumController") read_quorum_leader();
    if (component == "Controller" || component == "QuorumController") return read_controller();
    if (component == "KafkaServer" || component == "BrokerServer" || component == "BrokerLifecycleManager" ||
        line_.tag.starts_with("Kafka Server "))
      return read_lifecycle();
    if (component == "ReplicaManager" && (message_.starts_with("Stopping serving replicas in dir ") ||
                                          message_.contains(" because they are in the failed log directory ")))
      add_change(line_.writer, BrokerStatus::unknown, BrokerHappening::log_dir_failure);
    if (std::string_view rest = message_; component.ends_with("Publisher")) {
      if (skip_prefix(rest, "Updating topic ")) add_settings(SettingObservation::Scope::topic, leading_name(rest));
      if (rest.starts_with("Updating cluster configuration")) add_settings(SettingObservation::Scope::cluster, {});
    }
    if (line_.tag.starts_with("Topic Deletion Manager") && message_.contains(" successfully completed"))
      add_deletion(leading_name(text_after(message_, "Deletion of topic ")), {});
  }

 private:
  Source place() const { return {line_.file, -1, line_.number}; }
  LogMark& add_mark(LogMark::Kind kind) { return collected_.marks.emplace_back(LogMark{line_.ms, place(), line_.writer, kind}); }

  void read_raft() {
    // A voter logs only the requests of its own cluster. Candidates log none, so these lines cannot date successive clusters.
    if (std::string_view rest = message_; skip_prefix(rest, "Vote request VoteRequestData(clusterId='"))
      collected_.file(line_.file).cluster_id = leading_id(rest);
    if (message_.contains(" due to fetch timeout") || message_.starts_with("Did not receive fetch request from the majority"))
      add_mark(LogMark::Kind::no_quorum_leader).source = line_.quote(collected_, false);
  }

  BrokerObservation& add_change(Writer node, BrokerStatus status, BrokerHappening happening = BrokerHappening::status_change) {
    return collected_.broker_observations.emplace_back(
        BrokerObservation{{line_.ms, line_.quote(collected_, true), node, happening, status}, line_.writer});
  }

  /// Adds the change if the message begins with `prefix` and a broker id, and has `part`. Only the active controller writes that.
  void add_if(std::string_view prefix, std::string_view part, BrokerStatus status,
              BrokerHappening happening = BrokerHappening::status_change) {
    std::string_view rest = message_;
    if (!skip_prefix(rest, prefix) || leading_int(rest).value_or(-1) < 0 || !rest.contains(part)) return;
    add_change(*leading_int(rest), status, happening);
    add_mark(LogMark::Kind::became_active);
  }

  void add_for_each(std::string_view marker, BrokerStatus status, BrokerHappening happening) {
    for (const BrokerId broker : leading_brokers(text_after(message_, marker)).value_or(BrokerList()))
      add_change(broker.v, status, happening);
  }

  void add_registration(Writer broker, std::optional<std::int64_t> epoch) {
    BrokerObservation& seen = add_change(broker, BrokerStatus::starting);
    seen.broker_epoch = epoch.value_or(-1);
    seen.only_for_clocks = true;
  }

  void add_deletion(std::string_view topic, std::string_view id) {
    if (topic.empty()) return;
    LogMark& mark = add_mark(LogMark::Kind::topic_deleted);
    mark.source = line_.quote(collected_, true);
    mark.name = collected_.names.add(topic);
    if (!id.empty()) mark.id = collected_.names.add(id);
  }

  void add_cluster_id(std::string_view text) {
    collected_.file(line_.file).cluster_id = leading_id(text);
    add_mark(LogMark::Kind::cluster_id).id = collected_.names.add(leading_id(text));
  }

  void read_controller() {
    add_if("Fencing broker ", "session has timed out", BrokerStatus::fenced, BrokerHappening::session_timeout);
    add_if("Unfenced broker ", "granted a controlled shutdown", BrokerStatus::shutting_down);
    add_if("The request from broker ", "to unfence has been granted", BrokerStatus::running);
    add_if("The request from broker ", "to shut down has been granted", BrokerStatus::stopped);
    add_if("Registering a new incarnation of broker ", "", BrokerStatus::starting);
    add_if("Shutting down broker ", "", BrokerStatus::shutting_down);
    read_live_brokers();
    const bool elected_in_zookeeper = leading_int(message_) && message_.contains(" successfully elected as the controller");
    if (elected_in_zookeeper || message_.starts_with("Becoming the active controller")) {
      add_change(line_.writer, BrokerStatus::unknown, BrokerHappening::became_controller);
      add_mark(LogMark::Kind::became_active);
    }
    if (message_.starts_with("Renouncing the leadership") || message_.starts_with("Resigned")) add_mark(LogMark::Kind::resigned);
    if (message_.starts_with("New topics: ")) read_topic_ids(message_);
    std::string_view rest = message_;
    if (skip_prefix(rest, "Creating new QuorumController with clusterId ")) add_cluster_id(rest);
    if (skip_prefix(rest, "Replayed RemoveTopicRecord for topic "))
      add_deletion(leading_name(rest), leading_id(text_after(rest, " with ID ")));
    if (skip_prefix(rest, "Starting topic deletion for topics "))
      for (; !rest.empty(); rest = text_after(rest, ",")) add_deletion(leading_name(rest), {});
    const std::string_view registration = message_.starts_with("Replayed ") ? text_after(message_, "RegisterBrokerRecord(") : "";
    if (skip_prefix(rest, "Registering a new incarnation of broker ") && leading_int(rest) >= 0)
      add_registration(*leading_int(rest), long_after(rest, "Broker epoch will become "));
    if (const std::int32_t broker = int_after(registration, "brokerId=").value_or(-1); broker >= 0)
      add_registration(broker, long_after(registration, "brokerEpoch="));
  }

  void read_quorum_leader() {
    const bool becomes_active = message_.starts_with("Becoming the active controller");
    if (!becomes_active && !message_.starts_with("In the new epoch ") && !message_.starts_with("Renouncing the leadership")) return;
    // The writer of a part of a log may not be known yet, but its tag has it.
    const std::int32_t leader =
        int_after(becomes_active ? line_.tag : message_, becomes_active ? " id=" : "the leader is ").value_or(-1);
    LogMark& mark = add_mark(leader < 0 ? LogMark::Kind::no_quorum_leader : LogMark::Kind::quorum_leader);
    mark.source = line_.quote(collected_, false);
    mark.node = leader;
    if (!message_.starts_with("Renouncing")) mark.quorum_epoch = int_after(message_, " epoch ").value_or(-1);
  }

  void read_live_brokers() {
    if (message_.starts_with("Newly added brokers: ")) {
      add_for_each("deleted brokers: ", BrokerStatus::fenced, BrokerHappening::status_change);
      add_for_each("Newly added brokers: ", BrokerStatus::running, BrokerHappening::status_change);
      add_for_each("all live brokers: ", BrokerStatus::running, BrokerHappening::initial);
      add_mark(LogMark::Kind::became_active);
    }
    if (message_.starts_with("Currently active brokers in the cluster: ")) {
      add_for_each("cluster: ", BrokerStatus::running, BrokerHappening::initial);
      // If the old controller failed, this list of its successor is the only sign of it.
      if (const std::optional<BrokerList> live = leading_brokers(text_after(message_, "cluster: ")))
        add_change(-1, BrokerStatus::fenced).all_except = collected_.incident.lists.add(*live);
    }
  }

  /// With ZooKeeper, only the controller logs topic ids.
  void read_topic_ids(std::string_view rest) {
    while (!(rest = text_after(rest, "TopicIdReplicaAssignment(")).empty()) {
      const std::string_view topic = leading_name(rest);
      if (std::string_view id = rest.substr(topic.size()); skip_prefix(id, ",Some(") && id.contains(')'))
        collected_.file(line_.file).topic_ids.emplace(collected_.names.add(topic), collected_.names.add(leading_name(id)));
    }
  }

  void read_lifecycle() {
    FileFacts& file = collected_.file(line_.file);
    if (line_.tag.starts_with("Kafka")) file.has_zookeeper = true;
    if (line_.tag.starts_with("Kafka Server ")) file.is_before_1_0 = true;
    // "Transition from STARTING to STARTED" does not count, because a broker also logs it when its start fails.
    if (message_.starts_with("started") || message_.starts_with("The broker has been unfenced")) {
      add_change(line_.writer, BrokerStatus::running);
      add_mark(LogMark::Kind::started);
    }
    if (message_.starts_with("shutting down")) add_change(line_.writer, BrokerStatus::shutting_down);
    if (message_.starts_with("shut down completed")) add_change(line_.writer, BrokerStatus::stopped);
    if (message_.starts_with("Successfully registered broker "))
      add_registration(line_.writer, long_after(message_, " with broker epoch "));
  }

  void read_untagged() {
    std::string_view rest = message_;
    if (skip_prefix(rest, "Created log for partition ") && rest.contains(" with properties {")) {
      const std::string_view partition = leading_name(rest);
      return add_settings(SettingObservation::Scope::topic, partition.substr(0, partition.rfind('-')));
    }
    if (skip_prefix(rest, "Processing override for entityPath: topics/"))
      return add_settings(SettingObservation::Scope::topic, leading_name(rest));
    if (rest.starts_with("Processing override for entityPath: brokers/<default>"))
      return add_settings(SettingObservation::Scope::cluster, {});
    if (skip_prefix(rest, "Registered broker ") && rest.contains(" at path /brokers/ids/") && leading_int(rest) >= 0) {
      add_change(*leading_int(rest), BrokerStatus::running).is_own_registration = true;
      return;
    }
    // A broker whose disk is full may not be able to log what follows.
    if (is_log_dir_error(line_)) add_change(line_.writer, BrokerStatus::unknown, BrokerHappening::log_dir_failure);
    if (skip_prefix(rest, "Cluster ID = ")) return add_cluster_id(rest);
    if (skip_prefix(rest, "Kafka version: ") || skip_prefix(rest, "Kafka version : ")) {
      collected_.file(line_.file).kafka_version = leading_name(rest);
      const SettingChange change{line_.start_ms, Setting::caps_min_isr, caps_min_isr(leading_name(rest))};
      return collected_.setting_observations.push_back({change, place(), line_.writer, SettingObservation::Scope::node});
    }
    read_start_or_halt();
  }

  void read_start_or_halt() {
    const bool recovers = message_.starts_with("Attempting recovery for all logs") || message_.starts_with("Recovering ");
    if (recovers && message_.contains("no clean shutdown file"))
      add_change(line_.writer, BrokerStatus::starting, BrokerHappening::unclean_restart).has_logs =
          int_after(message_, "Recovering ") > 0;
    if (message_.starts_with("Loaded 0 logs") ||
        (message_.starts_with("Log directory ") && message_.contains(" not found, creating")))
      add_mark(LogMark::Kind::empty_log_dir);
    if (message_.starts_with("Shutdown broker because ")) add_change(line_.writer, BrokerStatus::stopped, BrokerHappening::halted);
  }

  /// Such a line has all overrides, so a setting that it lacks is not overridden.
  void add_settings(SettingObservation::Scope scope, std::string_view topic) {
    for (const Setting setting : {Setting::min_isr, Setting::unclean_election}) {
      const SettingChange change{line_.ms, setting, setting_in(message_, kSettingNames[static_cast<std::size_t>(setting)])};
      collected_.setting_observations.push_back({change, place(), line_.writer, scope, collected_.names.add(topic)});
    }
  }

  const PlacedLine& line_;
  std::string_view message_;
  Collected& collected_;
};

}  // namespace

std::optional<LogMark::Kind> start_in(const PlacedLine& line) {
  const std::string_view message = line.message;
  if (line.component.empty()) {
    if (message.starts_with("Registered ") && message.contains("Log4jController")) return LogMark::Kind::process_start;
    // Before Kafka 1.0, this is the first line after the settings.
    if (message.starts_with("starting") && line.logger == "kafka.server.KafkaServer") return LogMark::Kind::server_start;
  }
  if (line.component == "ControllerServer" && message.starts_with("Starting controller")) return LogMark::Kind::server_start;
  if (line.component == "BrokerServer" && message.starts_with("Transition from SHUTDOWN to STARTING"))
    return LogMark::Kind::broker_start;
  return std::nullopt;
}

std::optional<LogMark::Kind> fatal_error_in(const PlacedLine& line) {
  const std::string_view message = line.message;
  // Every line comes here, and few get past their first letter.
  if (!message.starts_with('F') && !message.starts_with('E')) return std::nullopt;
  if (message.starts_with("Fatal error during ") && message.contains(" startup")) {
    const bool of_broker = line.component == "KafkaServer" || line.component == "BrokerServer" || message.contains("KafkaServer ");
    return of_broker ? LogMark::Kind::start_error : LogMark::Kind::exit_error;
  }
  if (message.starts_with("Exiting Kafka due to fatal exception")) return LogMark::Kind::exit_error;
  if (message.starts_with("Encountered fatal fault")) return LogMark::Kind::fatal_fault;
  return std::nullopt;
}

bool is_log_dir_error(const PlacedLine& line) { return line.is_warning && line.logger.ends_with("LogDirFailureChannel"); }

ExitCause exit_cause_in(std::string_view exception) {
  using enum ExitCause;
  constexpr auto kSigns = std::to_array<std::pair<std::string_view, ExitCause>>(
      {{"Failed to acquire lock on file", log_dir_locked},
       {"No `meta.properties` found", log_dir_unformatted},
       {"No readable meta.properties files found", log_dir_unformatted},
       {"InconsistentClusterIdException", other_cluster_id},
       {"Invalid cluster.id in", other_cluster_id},
       {"InconsistentBrokerIdException", other_broker_id},
       {"Socket server failed to bind to", cannot_bind},
       {"NodeExistsException", id_in_zookeeper},
       {"ZooKeeperClientTimeoutException", no_zookeeper},
       {"waiting for the controller to acknowledge that we are caught up", no_controller},
       {"config.ConfigException", invalid_config}});
  const auto* const found = std::ranges::find_if(kSigns, [exception](const auto& sign) { return exception.contains(sign.first); });
  return found == kSigns.end() ? unknown : found->second;
}

void read_node_line(const PlacedLine& line, Collected& collected) { NodeLineReader(line, collected).read(); }

}  // namespace hw::replay
