// The topic tables of `rpk cluster info` and `rpk topic describe`. read_broker_table.cpp reads the table of brokers.
#include <re2/re2.h>

#include <algorithm>

#include "core/importer/pieces.h"
#include "core/importer/wrapped.h"

namespace hw::importer {
namespace {

/// Splits a row into cells. A list such as "[0 1 2]" is one cell, without its brackets.
std::vector<std::string> rpk_cells(const std::string& line) {
  static const RE2 kCell(R"(\s*(?:\[([\d ]*)\]|(\S+)))");
  std::vector<std::string> out;
  re2::StringPiece rest(line);
  for (std::string list, word; RE2::Consume(&rest, kCell, &list, &word);) out.push_back(list + word);
  return out;
}

class RpkReader {
 public:
  RpkReader(Text& text, Found& found) : text_(text), found_(found) {}

  void read() {
    for (std::size_t i = 0; i < text_.lines.size(); ++i) {
      if (!text_.taken[i] && !is_log_line(text_.lines[i])) text_.take(i, take(i));
    }
    if (account_ == kNoAccount) return;
    for (const TopicAccount& one : found_.accounts[account_].topics) check_row_count(one, found_);
    found_.remarks.push_back({Remark::Kind::assumption, found_.accounts[account_].line, "import.assumption.rpk"_msg});
  }

 private:
  enum class Table : std::uint8_t { none, topics, summary, configs, partitions };
  static constexpr std::size_t kNoAccount = SIZE_MAX;

  /// Returns the number of lines that it read.
  std::size_t take(std::size_t i) {
    static const RE2 kCommand(R"(rpk topic describe\s+(?:-[apcs]\s+|--print-\S+\s+)*(\w[\w.-]*))");
    const std::string& line = text_.lines[i];
    const std::vector<std::string> cells = columns_of(line);
    if (cells.empty()) table_ = Table::none;
    if (cells.empty()) return 0;
    if (RE2::PartialMatch(line, kCommand, &name_)) return begin(Table::none);
    if (cells.size() == 1 && i + 1 < text_.lines.size() && trimmed(text_.lines[i + 1]).starts_with("==")) {
      const bool is_section = RE2::FullMatch(cells[0], "CLUSTER|BROKERS|TOPICS|SUMMARY|CONFIGS|PARTITIONS");
      return is_section ? 1 + begin(cells[0] == "SUMMARY" ? Table::summary : Table::none) : 0;
    }
    if (cells == std::vector<std::string>{"NAME", "PARTITIONS", "REPLICAS"}) return begin(Table::topics);
    if (cells.size() == 3 && cells[0] == "KEY" && cells[1] == "VALUE" && !name_.empty()) return begin(Table::configs);
    if (cells.size() > 3 && cells[0] == "PARTITION" && cells[1] == "LEADER") return take_partitions_header(i);
    return table_ == Table::partitions ? take_partition(i) : take_cells(cells, i);
  }

  std::size_t begin(Table table) {
    table_ = table;
    return 1;
  }

  std::size_t take_cells(const std::vector<std::string>& cells, std::size_t i) {
    std::int64_t count = 0;
    if (table_ == Table::topics && cells.size() == 3 && read_number(cells[1], count)) {
      topic(cells[0], i).partition_count = count;
    } else if (table_ == Table::summary && cells.size() == 2) {
      if (cells[0] == "NAME") topic(name_ = cells[1], i);
      if (cells[0] == "PARTITIONS" && read_number(cells[1], count)) topic(name_, i).partition_count = count;
    } else if (table_ == Table::configs && cells.size() >= 2 && cells.back().ends_with("_CONFIG")) {
      if (cells.size() == 3 && (decides_verdict(cells[0]) || cells[2] != "DEFAULT_CONFIG"))
        topic(name_, i).settings[cells[0]] = cells[1];
      topic(name_, i).settings_known = true;
    } else {
      return table_ == Table::none ? 0 : end_table(i);
    }
    return 1;
  }

  std::size_t take_partitions_header(std::size_t i) {
    const auto is_header = [](const std::string& joined) {
      return RE2::FullMatch(joined, R"(.*\sREPLICAS\s.*\sHIGH-WATERMARK\s*)");
    };
    const Rejoined whole = rejoin(text_, i, {[](std::string_view) { return false; }, is_header, Wrapping::Choose::shortest});
    columns_ = columns_of(whole.text);
    // `rpk topic describe -p` does not print the topic's name.
    if (whole.lines == 0 || name_.empty()) {
      add_damage(found_, text_.at(i), whole.lines == 0 ? "import.table.unreadable"_msg : "import.rpk.no_topic_name"_msg);
      return begin(Table::none);
    }
    topic(name_, i);
    table_ = Table::partitions;
    return whole.lines;
  }

  std::optional<PartitionAccount> read_row(const std::string& line) const {
    const std::vector<std::string> cells = rpk_cells(line);
    const auto replicas = static_cast<std::size_t>(std::find(columns_.begin(), columns_.end(), "REPLICAS") - columns_.begin());
    PartitionAccount row;
    BrokerId number;
    row.leader = kNoBroker;
    if (cells.size() != columns_.size() || !read_id(cells[0], number) || (cells[1] != "-1" && !read_id(cells[1], *row.leader)))
      return std::nullopt;
    row.number = number.v;
    row.replicas = read_ids(cells[replicas]).value_or(std::vector<BrokerId>());
    return !row.replicas.empty() && is_consistent(row) ? std::optional(row) : std::nullopt;
  }

  std::size_t take_partition(std::size_t i) {
    const auto starts_row = [](std::string_view line) { return line.contains('['); };
    const Rejoined whole =
        rejoin(text_, i, {starts_row, [this](const std::string& joined) { return read_row(joined).has_value(); }});
    if (whole.lines == 0) return end_table(i);
    PartitionAccount row = *read_row(whole.text);
    row.line = text_.at(i);
    // rpk sorts the replicas. The leader goes first, so that a plan does not move the leadership to the lowest ID.
    row.order_known = row.replicas.size() == 1;
    std::stable_partition(row.replicas.begin(), row.replicas.end(), [&](BrokerId id) { return id == row.leader; });
    topic(name_, i).partitions.push_back(std::move(row));
    return whole.lines;
  }

  /// rpk ends a table with an empty line. A prompt or the end of a code block may follow it directly.
  std::size_t end_table(std::size_t i) {
    table_ = Table::none;
    if (!RE2::PartialMatch(text_.lines[i], R"(^\s*[\w-])") || RE2::PartialMatch(text_.lines[i], R"([$#%>] )")) return 0;
    add_damage(found_, text_.at(i), "import.table.unreadable"_msg);
    return 1;
  }

  TopicAccount& topic(const std::string& name, std::size_t i) {
    if (account_ == kNoAccount) {
      account_ = found_.accounts.size();
      add_account(found_, Format::rpk, text_.at(i));
    }
    Account& account = found_.accounts[account_];
    const auto [place, is_new] = places_.try_emplace(name, account.topics.size());
    return is_new ? add_topic(account, name, text_.at(i)) : account.topics[place->second];
  }

  Text& text_;
  Found& found_;
  Table table_ = Table::none;
  std::string name_;
  std::vector<std::string> columns_;
  std::size_t account_ = kNoAccount;
  std::map<std::string, std::size_t> places_;
};

}  // namespace

void read_rpk(Text& text, Found& found) { RpkReader(text, found).read(); }

}  // namespace hw::importer
