// kafka-topics --describe in every form since 0.8: with and without blanks behind "Topic:", ELR columns, -1 or none for no leader, wrapped lines.
#include <algorithm>
#include <array>
#include <map>
#include <set>

#include <fmt/format.h>

#include "core/base/words.h"
#include "core/importer/pieces.h"
#include "core/scenario/words/reader.h"

namespace hw::importer {
namespace {

constexpr const char* kSource = "kafka-topics --describe";

enum Label { in_topic, in_topic_id, in_partition_count, in_replication, in_configs, in_partition, in_leader, in_replicas, in_isr, in_elr, in_last_known_elr, in_adding, in_removing, in_deletion, in_other, kLabels };
struct Named {
  std::string_view text;
  Label label;
};
// Longer ones first where one ends as another does.
constexpr Named kNames[] = {{"TopicId:", in_topic_id}, {"Topic:", in_topic}, {"PartitionCount:", in_partition_count}, {"ReplicationFactor:", in_replication},
                            {"Configs:", in_configs}, {"Partition:", in_partition}, {"Leader:", in_leader}, {"Adding Replicas:", in_adding},
                            {"Removing Replicas:", in_removing}, {"Replicas:", in_replicas}, {"LastKnownElr:", in_last_known_elr}, {"Isr:", in_isr},
                            {"ISR:", in_isr}, {"Elr:", in_elr}, {"MarkedForDeletion:", in_deletion}, {"Observers:", in_other}, {"LiveObservers:", in_other},
                            {"Offline:", in_other}, {"OfflineReplicas:", in_other}};

using Fields = std::array<std::optional<std::string>, kLabels>;

/// The values of a line by their labels; false where it has none.
bool read_fields(std::string_view line, Fields& out) {
  struct Place {
    std::size_t from, value;
    Label label;
  };
  std::vector<Place> places;
  for (std::size_t colon = line.find(':'); colon != std::string_view::npos; colon = line.find(':', colon + 1)) {
    for (const Named& name : kNames) {
      if (colon + 1 < name.text.size()) continue;
      const std::size_t from = colon + 1 - name.text.size();
      if (line.substr(from, name.text.size()) != name.text) continue;
      if (from > 0 && line[from - 1] != ' ' && line[from - 1] != '\t' && line[from - 1] != '|') continue;
      places.push_back({from, colon + 1, name.label});
      break;
    }
  }
  for (std::size_t i = 0; i < places.size(); ++i) {
    const std::size_t end = i + 1 < places.size() ? places[i + 1].from : line.size();
    std::string_view value = trimmed(line.substr(places[i].value, end - places[i].value));
    while (value.ends_with('|')) value = trimmed(value.substr(0, value.size() - 1));
    out[places[i].label] = std::string(value);
  }
  return !places.empty();
}

void add_settings(std::string_view text, cmd::Settings& out) {
  // A value may have commas of its own: "cleanup.policy=compact,delete".
  std::string* last = nullptr;
  for (const std::string& each : scenario::split_list(text)) {
    const std::string part(trimmed(each));
    const std::size_t equals = part.find('=');
    if (equals != std::string::npos && equals > 0)
      last = &(out[part.substr(0, equals)] = part.substr(equals + 1));
    else if (last != nullptr && !part.empty())
      *last += ',' + part;
  }
}

class Describe {
 public:
  Describe(Text& text, Found& found) : text_(text), found_(found) {}

  void read() {
    for (std::size_t i = 0; i < text_.lines.size(); ++i) {
      if (text_.taken[i]) continue;
      const std::string& line = text_.lines[i];
      if (take_rows(line, i))
        text_.taken[i] = true;
      else if (goes_on(line) || is_list_of_live_brokers(i))
        text_.taken[i] = true;
      else if (const std::string_view rest = trimmed(line); !rest.empty()) {
        if (topic_ != nullptr && (rest == "..." || rest == "\xE2\x80\xA6")) text_.taken[i] = true;
        settings_go_on_ = false;
      }
    }
    tell_gaps();
  }

 private:
  /// One row a line, or several where the ends of lines were lost on the way.
  bool take_rows(std::string_view line, std::size_t i) {
    bool any = false;
    for (std::size_t next = 0; !line.empty(); line.remove_prefix(next)) {
      next = line.size();
      for (std::size_t at = line.find("Topic:", 1); at != std::string_view::npos && next == line.size(); at = line.find("Topic:", at + 1))
        if ((line[at - 1] == ' ' || line[at - 1] == '\t') && !trimmed(line.substr(0, at)).empty()) next = at;
      Fields fields;
      any = (read_fields(line.substr(0, next), fields) && take(fields, i)) || any;
    }
    return any;
  }

  bool take(const Fields& fields, std::size_t i) {
    if (fields[in_partition] && fields[in_topic] && (fields[in_leader] || fields[in_replicas])) return take_row(fields, i);
    if (fields[in_topic] && (fields[in_partition_count] || fields[in_replication] || fields[in_configs])) return take_header(fields, i);
    // The rest of a header that was too long for its line.
    if (topic_ == nullptr || !fields[in_configs] || fields[in_partition]) return false;
    add_settings(*fields[in_configs], topic().settings);
    settings_go_on_ = fields[in_configs]->ends_with(',');
    return true;
  }

  bool take_header(const Fields& fields, std::size_t i) {
    // The same topic once more: another look at the cluster.
    begin_topic(*fields[in_topic], i, true);
    TopicAccount& t = topic();
    std::int64_t number = 0;
    if (fields[in_partition_count] && read_number(*fields[in_partition_count], number)) t.partition_count = number;
    if (fields[in_replication] && read_number(*fields[in_replication], number)) t.replication = number;
    if (fields[in_configs]) add_settings(*fields[in_configs], t.settings);
    settings_go_on_ = fields[in_configs] && fields[in_configs]->ends_with(',');
    return true;
  }

  bool take_row(const Fields& fields, std::size_t i) {
    std::int64_t number = 0;
    if (!read_number(*fields[in_partition], number) || number < 0 || number > INT32_MAX) return refuse(i, "import.describe.no_partition_number"_msg);
    PartitionAccount row;
    row.number = static_cast<std::int32_t>(number);
    row.line = text_.at(i);
    const auto lists = {std::pair{in_replicas, &row.replicas}, std::pair{in_elr, &row.elr}, std::pair{in_last_known_elr, &row.last_known_elr},
                        std::pair{in_adding, &row.adding}, std::pair{in_removing, &row.removing}};
    for (const auto& [label, list] : lists) {
      if (!fields[label] || *fields[label] == "N/A") continue;  // where ELR is off
      std::optional<std::vector<BrokerId>> ids = read_ids(*fields[label]);
      if (!ids) return refuse(i, "import.describe.invalid_replicas"_msg);
      *list = std::move(*ids);
    }
    if (row.replicas.empty()) return refuse(i, "import.describe.no_replicas"_msg);
    if (fields[in_isr]) row.isr = read_ids(*fields[in_isr]);
    if (fields[in_leader]) {
      const std::string& who = *fields[in_leader];
      BrokerId id = kNoBroker;
      if (who != "none" && who != "-1" && !who.empty() && !read_id(who, id)) return refuse(i, "import.describe.invalid_leader"_msg);
      row.leader = id;
    }
    const std::string& name = *fields[in_topic];
    if (topic_ == nullptr || topic().name != name) begin_topic(name, i, false);
    if (numbers().contains(row.number)) begin_topic(name, i, true);
    numbers().insert(row.number);
    topic().partitions.push_back(std::move(row));
    settings_go_on_ = false;
    return true;
  }

  bool refuse(std::size_t i, TextId why) {
    found_.remarks.push_back({Remark::Kind::warning, text_.at(i), hw::Text::of("import.describe.row_skipped"_msg, why)});
    return true;
  }

  void begin_topic(const std::string& name, std::size_t i, bool anew) {
    if (topic_ == nullptr) account_ = begin_account(i);
    if (anew && names_.contains(name)) account_ = begin_account(i);
    Account& account = found_.accounts[account_];
    if (const auto old = names_.find(name); old != names_.end()) {
      known_ = &old->second;
      topic_ = &account.topics[known_->place];
      return;
    }
    known_ = &names_[name];
    known_->place = account.topics.size();
    TopicAccount fresh;
    fresh.name = name;
    fresh.line = text_.at(i);
    account.topics.push_back(std::move(fresh));
    topic_ = &account.topics.back();
  }

  std::size_t begin_account(std::size_t i) {
    names_.clear();
    Account fresh;
    fresh.source = kSource;
    fresh.line = text_.at(i);
    found_.accounts.push_back(std::move(fresh));
    return found_.accounts.size() - 1;
  }

  /// Settings that were wrapped onto the next line.
  bool goes_on(std::string_view line) {
    const std::string_view rest = trimmed(line);
    if (!settings_go_on_ || rest.find('=') == std::string_view::npos || rest.find(' ') != std::string_view::npos) return false;
    add_settings(rest, topic().settings);
    settings_go_on_ = rest.ends_with(',');
    return true;
  }

  /// `zkCli.sh ls /brokers/ids`, and below it [1, 2, 3]
  bool is_list_of_live_brokers(std::size_t i) {
    const std::string_view line = trimmed(text_.lines[i]);
    if (line.find("/brokers/ids") != std::string_view::npos) {
      asked_for_ids_ = true;
      return true;
    }
    if (!asked_for_ids_ || !line.starts_with('[') || !line.ends_with(']')) return false;
    const auto ids = read_ids(line.substr(1, line.size() - 2));
    if (!ids) return false;
    asked_for_ids_ = false;
    Account live;
    live.source = "/brokers/ids";
    live.line = text_.at(i);
    live.live_brokers_known = true;
    for (const BrokerId id : *ids) live.brokers.emplace_back().id = id;
    found_.accounts.push_back(std::move(live));
    return true;
  }

  void tell_gaps() {
    for (const Account& account : found_.accounts) {
      if (account.source != kSource || account.line.file != text_.file) continue;
      for (const TopicAccount& t : account.topics) {
        const auto rows = static_cast<std::int64_t>(t.partitions.size());
        if (t.partition_count && rows < *t.partition_count)
          found_.remarks.push_back({Remark::Kind::missing, t.line, hw::Text::of("import.describe.partition_count_mismatch"_msg, t.name, rows, *t.partition_count), place_of(t.name)});
        const auto differs = std::find_if(t.partitions.begin(), t.partitions.end(), [&](const PartitionAccount& p) {
          return t.replication && static_cast<std::int64_t>(p.replicas.size()) != *t.replication && p.adding.empty() && p.removing.empty();
        });
        if (differs != t.partitions.end())
          found_.remarks.push_back({Remark::Kind::warning, differs->line,
                                    hw::Text::of("import.describe.replication_factor_mismatch"_msg, t.name, *t.replication,
                                                differs->number, differs->replicas.size()),
                                    place_of(t.name, differs->number)});
      }
    }
  }

  TopicAccount& topic() { return *topic_; }
  std::set<std::int32_t>& numbers() { return known_->numbers; }

  Text& text_;
  Found& found_;
  std::size_t account_ = 0;
  struct Known {
    std::size_t place = 0;           // in the account
    std::set<std::int32_t> numbers;  // of its partitions so far
  };
  std::map<std::string, Known> names_;  // topics of the account
  Known* known_ = nullptr;
  TopicAccount* topic_ = nullptr;
  bool settings_go_on_ = false, asked_for_ids_ = false;
};

}  // namespace

void read_describe(Text& text, Found& found) { Describe(text, found).read(); }

}  // namespace hw::importer
