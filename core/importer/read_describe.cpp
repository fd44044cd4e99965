// kafka-topics --describe in every form since 0.8: with and without blanks behind "Topic:", ELR columns, -1 or none for no leader, wrapped lines.
#include <algorithm>
#include <map>
#include <set>

#include <re2/re2.h>

#include "core/cluster/settings/tool_versions.h"
#include "core/importer/describe_fields.h"
#include "core/importer/pieces.h"
#include "core/importer/wrapped.h"
#include "core/language/reader.h"

namespace hw::importer {
namespace {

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
      const std::string_view line = trimmed(text_.lines[i]);
      if (line.empty()) continue;
      if (find_topic_label(line) != std::string_view::npos) take_record(i);
      else if (is_list_of_live_brokers(i) || take_command_line(line, i)) text_.taken[i] = true;
      else look_for_fragment(line, i);
    }
    for (const Line& line : rows_ending_in_isr_)
      if (has_elr_column_) add_damage(found_, line, "import.describe.no_elr_columns"_msg);
    tell_gaps();
  }

 private:
  enum class Last : std::uint8_t { other, header, row };

  /// A header or row, with the lines that it was wrapped onto.
  void take_record(std::size_t i) {
    constexpr std::size_t kHeaderLinesMax = 200;
    const bool header = text_.lines[i].find("Partition:") == std::string::npos;
    const Rejoined whole = rejoin(text_, i, {.starts_record = [](std::string_view line) { return find_topic_label(line) != std::string_view::npos; },
                                             .is_whole = is_whole_describe_record,
                                             .lines_max = header ? kHeaderLinesMax : Wrapping().lines_max});
    last_line_ = i + std::max<std::size_t>(whole.lines, 1) - 1;
    if (whole.lines > 1 ? take(read_describe_fields(whole.text, true), i) : take_rows(text_.lines[i], i)) text_.take(i, last_line_ - i + 1);
  }

  /// One row a line, or several where the ends of lines were lost on the way.
  bool take_rows(std::string_view line, std::size_t i) {
    bool any = false, all = true;
    for (std::size_t at = find_topic_label(line), next = 0; at != std::string_view::npos; at = next) {
      next = find_topic_label(line, at + 1);
      const bool taken = take(read_describe_fields(line.substr(at, next - at), false), i);
      any = any || taken;
      all = all && taken;
    }
    const std::string_view before = trimmed(line.substr(0, find_topic_label(line)));
    if (any && (!all || before.starts_with(',') || read_describe_fields(before, false).isr)) add_damage(found_, text_.at(i), "import.describe.fragment"_msg);
    return any;
  }

  /// A pasted command line tells whether the listing below it is the whole.
  bool take_command_line(std::string_view line, std::size_t i) {
    if (line.find("kafka-topics") == std::string_view::npos || line.find("--describe") == std::string_view::npos) return false;
    static const RE2 kFilter(R"(--(?:under-replicated|unavailable|under-min-isr|at-min-isr)-partitions)");
    filtered_ = RE2::PartialMatch(text_.lines[i], kFilter);
    uses_zookeeper_ = line.contains("--zookeeper");
    // With several filters, a row need match only one.
    only_unavailable_ = line.contains("--unavailable-partitions") && !line.contains("-replicated-") && !line.contains("-min-isr-");
    last_ = Last::other;
    return true;
  }

  /// What remains of a wrapped header or row that could not be rejoined.
  void look_for_fragment(std::string_view line, std::size_t i) {
    if (is_log_line(line)) return;
    const bool in_header = last_ == Last::header && line.find('=') != std::string_view::npos;
    const bool in_list = last_ != Last::other && line.find_first_not_of("0123456789, \t") == std::string_view::npos;
    const bool in_label = known_ != nullptr && text_.may_be_cut_at(i) && std::string_view("Topic:").starts_with(line);
    // What a pager, an interrupt or a person leaves in place of the rest.
    static const RE2 kOmission(R"((?i)^\W{0,2}(?:\.\.\.|\x{2026}|--More--|\^C|snip\b|truncated\b|\d+ more (?:lines|topics|rows)))");
    const bool omission = last_ != Last::other && RE2::PartialMatch(std::string(line), kOmission);
    last_ = Last::other;
    if (!in_header && !in_list && !in_label && !omission) return;
    add_damage(found_, text_.at(i), omission ? "import.describe.shortened"_msg : "import.describe.fragment"_msg);
    text_.taken[i] = true;
  }

  bool take(const DescribeFields& fields, std::size_t i) {
    if (fields.partition && (fields.leader || fields.replicas)) return take_row(fields, i);
    return (fields.partition_count || fields.replication_factor || fields.configs) && take_header(fields, i);
  }

  bool take_header(const DescribeFields& fields, std::size_t i) {
    // A filtered listing has no headers, so this is another one.
    only_unavailable_ = false;
    // The same topic once more: another look at the cluster.
    begin_topic(*fields.topic, i, true);
    TopicAccount& t = topic();
    std::int64_t number = 0;
    if (fields.partition_count && read_number(*fields.partition_count, number)) t.partition_count = number;
    if (fields.replication_factor && read_number(*fields.replication_factor, number)) t.replication = number;
    if (fields.configs) add_settings(*fields.configs, t.settings);
    if ((fields.partition_count && !t.partition_count) || (fields.configs && has_cut_config(*fields.configs)))
      add_damage(found_, text_.at(i), hw::Text::of("import.describe.header_damaged"_msg, t.name), place_of(t.name));
    t.settings_known = fields.configs.has_value();
    t.marked_for_deletion = fields.marked_for_deletion == "true";
    last_ = Last::header;
    return true;
  }

  bool take_row(const DescribeFields& fields, std::size_t i) {
    last_ = Last::row;
    Result<PartitionAccount> read = read_describe_row(fields, true);
    if (!read.ok()) {
      add_damage(found_, text_.at(i), hw::Text::of("import.describe.row_skipped"_msg, read.error().text));
      return true;
    }
    PartitionAccount& row = read.value();
    row.line = text_.at(i);
    row.is_unavailable = only_unavailable_;
    const std::string& name = *fields.topic;
    if (known_ == nullptr || topic().name != name) begin_topic(name, i, false);
    if (numbers().contains(row.number)) begin_topic(name, i, true);
    numbers().insert(row.number);
    topic().marked_for_deletion = topic().marked_for_deletion || fields.marked_for_deletion == "true";
    found_.accounts[account_].filtered = found_.accounts[account_].filtered || filtered_;
    if (uses_zookeeper_) found_.accounts[account_].preset = preset_of_release({}, true);
    // A tool that has these columns has no --zookeeper, and so asks a broker for the settings.
    topic().shows_inherited = topic().shows_inherited || fields.last_known_elr;
    check_row_end(fields, row, place_of(name, row.number));
    topic().partitions.push_back(std::move(row));
    return true;
  }

  /// A row that is cut inside its ISR is still well formed, so only its surroundings show the cut.
  void check_row_end(const DescribeFields& fields, const PartitionAccount& row, const Place& place) {
    has_elr_column_ = has_elr_column_ || fields.last_known_elr;
    if (!row.isr) {
      add_damage(found_, row.line, hw::Text::of("import.describe.no_isr"_msg, shown(place)), place);
    } else if (text_.may_be_cut_at(last_line_) && topic().partition_count && fields.ends_with_list_of_brokers && row.isr->size() < row.replicas.size()) {
      add_damage(found_, row.line, "import.row_may_be_cut"_msg, place);
    } else if (!fields.last_known_elr && (text_.may_be_cut_at(last_line_) || row.isr->size() < row.replicas.size())) {
      rows_ending_in_isr_.push_back(row.line);
    }
    if (fields.offline_replicas && !fields.offline_replicas->empty())
      found_.remarks.push_back({Remark::Kind::problem, row.line, hw::Text::of("import.problem.offline_replicas"_msg, shown(place), *fields.offline_replicas), place});
  }

  void begin_topic(const std::string& name, std::size_t i, bool anew) {
    if (known_ == nullptr || (anew && names_.contains(name))) {
      names_.clear();
      account_ = found_.accounts.size();
      add_account(found_, Format::describe, text_.at(i));
    }
    Account& account = found_.accounts[account_];
    const auto [known, is_new] = names_.try_emplace(name, Known{account.topics.size(), {}});
    if (is_new) add_topic(account, name, text_.at(i));
    known_ = &known->second;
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
    Account& live = add_account(found_, Format::zookeeper_ids, text_.at(i));
    live.live_brokers_known = true;
    live.preset = preset_of_release({}, true);
    for (const BrokerId id : *ids) live.brokers.emplace_back().id = id;
    return true;
  }

  void tell_gaps() {
    for (const Account& account : found_.accounts) {
      if (account.format != Format::describe || account.line.file != text_.file) continue;
      for (const TopicAccount& t : account.topics) {
        check_row_count(t, found_);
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

  TopicAccount& topic() { return found_.accounts[account_].topics[known_->place]; }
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
  Last last_ = Last::other;       // what the previous line was
  std::size_t last_line_ = 0;     // of the record that is being read
  std::vector<Line> rows_ending_in_isr_;
  bool filtered_ = false, only_unavailable_ = false, has_elr_column_ = false, asked_for_ids_ = false, uses_zookeeper_ = false;
};

}  // namespace

void read_describe(Text& text, Found& found) { Describe(text, found).read(); }

}  // namespace hw::importer
