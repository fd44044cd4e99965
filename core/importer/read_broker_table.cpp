// Tables with one row for each broker: typed by hand, copied from a spreadsheet, or printed by `rpk cluster info` and
// `kafka-cluster list-endpoints`.
#include <re2/re2.h>

#include <algorithm>
#include <set>

#include "core/base/csv.h"
#include "core/importer/pieces.h"

namespace hw::importer {
namespace {

struct BrokerColumns {
  static constexpr std::size_t kNone = SIZE_MAX;
  char separator = ' ';
  std::size_t count = 2;
  /// Every column whose name may mean the broker's ID. One of them may hold row numbers or host names instead.
  std::vector<std::size_t> ids = {0};
  std::size_t rack = 1;
  std::size_t host = kNone;
  std::size_t port = kNone;
  std::size_t state = kNone;
  /// The name of the rack column if another column could be meant too.
  std::string chosen_rack{};
};

struct BrokerTable {
  Account account;
  /// The line after the last row, and the first line after that which is no comment, rule or empty line.
  std::size_t end = 0;
  std::size_t stop = 0;
  std::optional<std::size_t> two_ids_at;
};

bool is_table_comment(std::string_view line) { return trimmed(line).starts_with('#') || trimmed(line).starts_with("//"); }

bool is_table_filler(const std::string& line) {
  return is_table_comment(line) || is_log_line(line) || line.find_first_not_of("-=+|:,;\" \t") == std::string::npos;
}

std::vector<std::string> table_cells(std::string line, char separator) {
  // "Rack #2" is a name, and so is anything in quotes.
  static const RE2 kComment(R"( +(?:#|//)(?:[^\d"|][^"|]*)?$|\t# .*)");
  RE2::Replace(&line, kComment, "");
  if (separator != '\t') line = std::string(trimmed(line));
  if (separator == '|' && line.starts_with('|')) line.erase(0, 1);
  if (separator == '|' && line.ends_with('|')) line.pop_back();
  if (separator == ' ') std::replace(line.begin(), line.end(), '\t', ' ');
  std::vector<std::string> cells;
  for (const std::string& cell : csv_fields(line, separator).value_or(std::vector{line})) {
    if (separator != ' ' || !cell.empty()) cells.emplace_back(trimmed(cell));
  }
  return cells;
}

std::optional<BrokerColumns> read_table_header(std::string header, char separator) {
  constexpr std::size_t kWordsMax = 8;
  if (separator == ' ') RE2::GlobalReplace(&header, "(?i)(broker|node|rack|zone|az|availability) (id|zone)\\b", "\\1_\\2");
  const std::vector<std::string> names = table_cells(header, separator);
  if (separator == ' ' && names.size() > kWordsMax) return std::nullopt;
  const auto columns = [&](const char* pattern) {
    const RE2 wanted(std::string("(?i)[*`]*(?:") + pattern + ")[*`]*");
    std::vector<std::size_t> out;
    for (std::size_t i = 0; i < names.size(); ++i) {
      if (RE2::FullMatch(names[i], wanted)) out.push_back(i);
    }
    return out;
  };
  const auto first = [](const std::vector<std::size_t>& all) { return all.empty() ? BrokerColumns::kNone : all.front(); };
  BrokerColumns out{.separator = separator, .count = names.size(), .ids = columns("id|(broker|node)([ ._-]*id)?")};
  if (out.ids.empty()) return std::nullopt;
  std::vector<std::size_t> racks = columns("(broker[ ._-]*)?rack([ ._-]*(id|name))?");
  for (const std::size_t zone : columns("((availability[ ._-]*)?zone|az)([ ._-]*(id|name))?")) racks.push_back(zone);
  out.rack = first(racks);
  if (racks.size() > 1) out.chosen_rack = names[out.rack];
  out.host = first(columns("host(name)?"));
  out.port = first(columns("port"));
  out.state = first(columns("state"));
  const bool has_address = out.host != BrokerColumns::kNone && out.port != BrokerColumns::kNone;
  return out.rack != BrokerColumns::kNone || has_address ? std::optional(out) : std::nullopt;
}

std::optional<BrokerColumns> read_table_header(std::string line) {
  static const RE2 kMayBeHeader(R"((?i)(?:\b|_)(?:id|broker|node)\b|(?:broker|node)id)");
  static const RE2 kNamesPlace("(?i)rack|zone|az|port");
  if (!RE2::PartialMatch(line, kMayBeHeader) || !RE2::PartialMatch(line, kNamesPlace)) return std::nullopt;
  if (is_table_comment(line)) line.erase(0, line.find_first_not_of(" \t#/"));
  for (const char separator : {'|', ',', ';', '\t', ' '}) {
    if (!line.contains(separator)) continue;
    if (std::optional<BrokerColumns> columns = read_table_header(line, separator)) return columns;
  }
  return std::nullopt;
}

/// The cells of a row in the order of the header, or nothing if they do not fit it.
std::vector<std::string> row_cells(const std::string& line, const BrokerColumns& columns) {
  std::vector<std::string> cells = table_cells(line, columns.separator);
  // Tabs may align a table instead of separating its cells.
  if (columns.separator == '\t' && cells.size() != columns.count) cells = table_cells(line, ' ');
  // rpk leaves the last cell empty for a broker without a rack.
  if (columns.port != BrokerColumns::kNone && cells.size() == columns.rack && columns.rack + 1 == columns.count)
    cells.emplace_back();
  while (cells.size() > columns.count && cells.back().empty()) cells.pop_back();
  return cells.size() == columns.count ? cells : std::vector<std::string>();
}

std::set<BrokerId> ids_in_row(const std::vector<std::string>& cells, const BrokerColumns& columns) {
  std::set<BrokerId> out;
  for (const std::size_t column : columns.ids) {
    if (cells.empty() || cells[column].empty()) return {};
    std::string_view cell = cells[column];
    if (cell.ends_with('*')) cell.remove_suffix(1);   // rpk marks the controller
    if (cell.ends_with(".0")) cell.remove_suffix(2);  // a spreadsheet's number format
    if (BrokerId id; read_id(cell, id)) out.insert(id);
  }
  return out;
}

void add_table_row(BrokerId id, const std::vector<std::string>& cells, const BrokerColumns& columns, Account& account) {
  static const RE2 kNoRack(R"((?i)|null|none|unknown|tbd|#?n/a|[-?\x{2013}\x{2014}]+)");
  BrokerAccount& broker = account.brokers.emplace_back();
  broker.id = id;
  if (columns.rack != BrokerColumns::kNone && !RE2::FullMatch(cells[columns.rack], kNoRack)) broker.rack = cells[columns.rack];
  if (columns.host != BrokerColumns::kNone) broker.host = cells[columns.host];
  if (columns.host != BrokerColumns::kNone && columns.port != BrokerColumns::kNone) broker.host += ':' + cells[columns.port];
  if (columns.state != BrokerColumns::kNone && cells[columns.state] == "fenced") account.silent.push_back(id);
}

/// A spreadsheet's cell may hold line breaks. Returns the row at line `i`, and moves `i` to its last line.
std::string whole_row(const Text& text, std::size_t& i) {
  constexpr std::size_t kLinesMax = 20;
  static const RE2 kOpenCell(R"re((?:^|[,;\t])"(?:[^"]|"")*$)re");
  std::string row = text.lines[i];
  for (std::size_t last = i; last < std::min(text.lines.size(), i + kLinesMax) && !text.taken[last]; ++last) {
    if (last > i) row += ' ' + text.lines[last];
    if (std::count(row.begin(), row.end(), '"') % 2 == 1 && RE2::PartialMatch(row, kOpenCell)) continue;
    i = last;
    return row;
  }
  return {};
}

BrokerTable read_table_rows(const Text& text, std::size_t first, const BrokerColumns& columns) {
  BrokerTable out{.account = {}, .end = first, .stop = first, .two_ids_at = {}};
  for (; out.stop < text.lines.size() && !text.taken[out.stop]; ++out.stop) {
    if (is_table_filler(text.lines[out.stop])) continue;
    std::size_t last = out.stop;
    const std::vector<std::string> cells = row_cells(whole_row(text, last), columns);
    const std::set<BrokerId> ids = ids_in_row(cells, columns);
    if (ids.empty()) break;
    if (ids.size() > 1 && !out.two_ids_at) out.two_ids_at = out.stop;
    add_table_row(*ids.begin(), cells, columns, out.account);
    out.account.brokers.back().line = text.at(out.stop);
    out.stop = last;
    out.end = last + 1;
  }
  return out;
}

/// Whether the line that ended a table is a row that could not be read. A tool ends its table with an empty line or the prompt.
bool is_damaged_row(const Text& text, const BrokerTable& table, bool from_tool) {
  if (table.stop == text.lines.size() || text.taken[table.stop]) return false;
  const std::string& line = text.lines[table.stop];
  const std::string& after = text.lines[table.end];
  const bool follows_gap = trimmed(after).empty() || is_table_comment(after) || is_log_line(after);
  if (from_tool) return !follows_gap && !RE2::PartialMatch(line, R"([$#%>]( |$)|^\s*```)");
  return RE2::PartialMatch(line, follows_gap ? R"(^[\s|"]*\d)" : R"(^[\s|"]*(?:\d|[\w.-]+\s*$)|^\S*[,;|])");
}

void add_table(BrokerTable table, const BrokerColumns& columns, std::size_t first, Text& text, Found& found) {
  text.take(first, table.end - first);
  if (table.two_ids_at) return add_damage(found, text.at(*table.two_ids_at), "import.table.two_id_columns"_msg);
  const bool from_tool = columns.port != BrokerColumns::kNone;
  if (from_tool && text.may_be_cut_at(table.end - 1)) add_damage(found, text.at(table.end - 1), "import.row_may_be_cut"_msg);
  if (!columns.chosen_rack.empty()) {
    found.remarks.push_back(
        {Remark::Kind::assumption, text.at(first), hw::Text::of("import.assumption.rack_column"_msg, columns.chosen_rack)});
  }
  table.account.format = Format::broker_table;
  table.account.line = text.at(first);
  table.account.lists_all_brokers = true;
  // A tool lists the brokers that are running. A table that someone typed lists those that exist.
  table.account.live_brokers_known = from_tool;
  found.accounts.push_back(std::move(table.account));
}

/// Without a header, only a whole file of "ID RACK" lines is a table.
void read_table_without_header(Text& text, Found& found) {
  const auto row = std::find_if_not(text.lines.begin(), text.lines.end(), is_table_filler);
  if (row == text.lines.end()) return;
  const std::size_t at = row->find_first_of("|,;");
  const BrokerColumns columns{.separator = at == std::string::npos || table_cells(*row, (*row)[at]).size() < 2 ? ' ' : (*row)[at]};
  BrokerTable table = read_table_rows(text, 0, columns);
  if (table.stop < text.lines.size() || table.account.brokers.empty()) return;
  table.end = table.stop;
  add_table(std::move(table), columns, 0, text, found);
}

}  // namespace

void read_broker_tables(Text& text, Found& found) {
  for (std::size_t i = 0; i < text.lines.size(); ++i) {
    const std::optional<BrokerColumns> columns = text.taken[i] ? std::nullopt : read_table_header(text.lines[i]);
    if (!columns) continue;
    BrokerTable table = read_table_rows(text, i + 1, *columns);
    const bool has_rows = !table.account.brokers.empty();
    // A comment may be a header, or only mention brokers and racks.
    if ((has_rows || !is_table_comment(text.lines[i])) && is_damaged_row(text, table, columns->port != BrokerColumns::kNone))
      add_damage(found, text.at(table.stop), "import.table.unreadable"_msg);
    if (has_rows) add_table(std::move(table), *columns, i, text, found);
  }
  read_table_without_header(text, found);
}

}  // namespace hw::importer
