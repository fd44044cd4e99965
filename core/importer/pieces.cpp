// What several readers share.
#include "core/importer/pieces.h"

#include <re2/re2.h>

#include <array>

#include "core/api/settings.h"
#include "core/base/search.h"
#include "core/base/secrets.h"
#include "core/cluster/model/metadata.h"

namespace hw::importer {

std::string_view name_of(Format format) {
  switch (format) {
    case Format::describe:
      return "kafka-topics --describe";
    case Format::kcat:
      return "kcat -L";
    case Format::kcat_json:
      return "kcat -L -J";
    case Format::assignment:
      return "partition assignment";
    case Format::proposed_assignment:
      return "proposed reassignment";
    case Format::log_dirs:
      return "kafka-log-dirs";
    case Format::server_properties:
      return "server.properties";
    case Format::compose:
      return "Docker Compose";
    case Format::kafka_configs:
      return "kafka-configs --describe";
    case Format::metadata_quorum:
      return "kafka-metadata-quorum";
    case Format::consumer_groups:
      return "kafka-consumer-groups";
    case Format::zookeeper_ids:
      return "/brokers/ids";
    case Format::rpk:
      return "rpk";
    case Format::broker_table:
      return "broker table";
    case Format::kafka_topic:
      return "KafkaTopic";
    case Format::strimzi_cluster:
      return "Strimzi Kafka and KafkaNodePool";
    case Format::topicctl:
      return "topicctl";
    case Format::running_cluster:
      return "running cluster";
    case Format::api_versions:
      return "kafka-broker-api-versions";
    case Format::helm_values:
      return "Helm values of Bitnami's Kafka chart";
  }
  return {};
}

Account& add_account(Found& found, Format format, const Line& line) {
  Account& account = found.accounts.emplace_back();
  account.format = format;
  account.line = line;
  return account;
}

Account& account_for(Found& found, Format format, const Line& line) {
  const bool continues =
      !found.accounts.empty() && found.accounts.back().format == format && found.accounts.back().line.file == line.file;
  return continues ? found.accounts.back() : add_account(found, format, line);
}

TopicAccount& add_topic(Account& account, std::string name, Line line) {
  return account.topics.emplace_back(TopicAccount{.name = std::move(name), .line = std::move(line)});
}

void add_damage(Found& found, const Line& line, hw::Text why, Place about) {
  found.remarks.push_back({Remark::Kind::missing, line, std::move(why), std::move(about)});
}

std::vector<std::string> columns_of(std::string_view line) {
  std::vector<std::string> out;
  for (std::string_view rest = trimmed(line); !rest.empty(); rest = trimmed(rest.substr(out.back().size()))) {
    out.emplace_back(rest.substr(0, rest.find_first_of(" \t")));
  }
  return out;
}

bool is_consistent(const PartitionAccount& row) {
  const std::vector<BrokerId>& isr = row.isr ? *row.isr : row.replicas;
  const bool leader_in_sync = !row.leader || row.leader->v < 0 || contains(isr, *row.leader);
  return leader_in_sync && all_of(isr, [&](BrokerId id) { return contains(row.replicas, id); });
}

void check_row_count(const TopicAccount& topic, Found& found) {
  // A header without any row may get its rows from another input, so join() checks that case.
  const std::int64_t rows = std::ssize(topic.partitions);
  if (rows == 0 || rows >= topic.partition_count.value_or(0)) return;
  add_damage(found, topic.line,
             hw::Text::of("import.describe.partition_count_mismatch"_msg, topic.name, rows, *topic.partition_count),
             place_of(topic.name));
}

void set_broker_setting(BrokerAccount& broker, const std::string& key, const std::string& value) {
  if (key == "broker.rack") broker.rack = value;
  if (!is_secret_key(key)) broker.settings[key] = value;
}

void add_unknown_settings(Found& found, const Line& line, hw::Text why) {
  add_damage(found, line, std::move(why));
  found.remarks.back().hides_settings = true;
}

bool decides_verdict(std::string_view key) {
  static constexpr std::array<std::string_view, 7> kKeys = {
      setting::kMinIsr, setting::kUncleanElection, "broker.id", "node.id", "broker.rack",
      "process.roles",  "controller.quorum.voters"};
  return is_among(kKeys, key);
}

bool is_log_line(std::string_view line) {
  // Most lines of a large input have this layout and level, and comparing is faster than matching.
  if (line.starts_with('[') && line.substr(std::min(line.find(']'), line.size())).starts_with("] INFO ")) return true;
  // Log4j's layouts with a time, a thread or nothing in front of the level, and librdkafka's.
  static const RE2 kLogLine(R"(^\s*(?:(?:\[[^\]]*\]|[\d:.,TZ+-]+)\s+){0,4}\[?(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b|^%\d\|)");
  return RE2::PartialMatch(re2::StringPiece(line.data(), line.size()), kLogLine);
}

}  // namespace hw::importer
