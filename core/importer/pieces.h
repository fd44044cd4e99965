// The lines of a text, and the readers that take those that are theirs. Only for core/importer.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "core/importer/account.h"

namespace hw::importer {

/// Where lines were left out: the line at `index` is line `number` of the input.
struct LineJump {
  std::size_t index = 0;
  std::int64_t number = 1;
};

/// One text, cleaned: no carriage returns, no HTML entities, no marks of Markdown.
struct Text {
  std::string file;
  std::vector<std::string> lines;
  std::vector<bool> taken;  // by a reader
  bool ends_with_newline = false;
  std::vector<LineJump> jumps;  // by rising index

  /// `decoded` comes from decode_text().
  explicit Text(std::string_view decoded, std::string name);
  void take(std::size_t first, std::size_t count) { std::fill_n(taken.begin() + static_cast<std::ptrdiff_t>(first), count, true); }
  /// Whether line `i` is the last and has no line break. Tools end every line, so their output may be cut off there.
  bool may_be_cut_at(std::size_t i) const { return i + 1 == lines.size() && !ends_with_newline; }
  Line at(std::size_t i) const;
};

std::string_view trimmed(std::string_view text);
/// False where it is no whole number that fits.
bool read_number(std::string_view text, std::int64_t& out);
bool read_id(std::string_view text, BrokerId& out);
/// "1,2,3", "1, 2", "1 2"; nothing for other texts. Empty gives an empty list.
std::optional<std::vector<BrokerId>> read_ids(std::string_view text);
/// The account that a line behind others of its kind belongs to.
Account& account_for(Found& found, Format format, const Line& line);
Account& add_account(Found& found, Format format, const Line& line);
TopicAccount& add_topic(Account& account, std::string name, Line line);
/// Records that something relevant was not read.
void add_damage(Found& found, const Line& line, hw::Text why, Place about = {});
/// The same for something that may hold any broker setting.
void add_unknown_settings(Found& found, const Line& line, hw::Text why);
/// Splits a line at blanks.
std::vector<std::string> columns_of(std::string_view line);
/// Whether the ISR is a subset of the replicas and contains the leader, as in everything that Kafka prints.
bool is_consistent(const PartitionAccount& row);
/// Reports a topic of which the input announces more partitions than it lists.
void check_row_count(const TopicAccount& topic, Found& found);
/// Stores a broker's setting, and its rack if that is what the setting is. Secrets are dropped.
void set_broker_setting(BrokerAccount& broker, const std::string& key, const std::string& value);
/// Whether a what-if result depends on this broker or topic setting.
bool decides_verdict(std::string_view key);
bool is_log_line(std::string_view line);
/// Reads a YAML or JSON document that holds Strimzi or topicctl resources, a Compose file or Helm values. Any other
/// document is damage. Returns false if it cannot be parsed, or is JSON but no Kubernetes resource.
bool read_resources(const std::string& document, const Line& line, Found& found);

// Each takes its lines; all others are left for the next one.
void read_json_documents(Text& text, Found& found);
void read_yaml(Text& text, Found& found);
void read_properties(Text& text, Found& found);
void read_describe(Text& text, Found& found);
void read_kcat(Text& text, Found& found);
void read_quorum_and_groups(Text& text, Found& found);
void read_quorum_replication(Text& text, Found& found);
void read_kafka_configs(Text& text, Found& found);
void read_api_versions(Text& text, Found& found);
void read_rpk(Text& text, Found& found);
void read_broker_tables(Text& text, Found& found);
/// Reports the lines that no reader took. `recognized` says whether any reader found something in the text.
void report_unread(const Text& text, bool recognized, Found& found);

}  // namespace hw::importer
