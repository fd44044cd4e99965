// Tables with one row for each broker: typed by hand, copied from a spreadsheet, or printed by `rpk cluster info` and
// `kafka-cluster list-endpoints`.
#include <re2/re2.h>

#include <algorithm>

#include "core/base/strings.h"
#include "core/importer/pieces.h"
#include "core/scenario/words/reader.h"

namespace hw::importer {
namespace {

struct BrokerColumns {
  static constexpr std::size_t kNone = SIZE_MAX;
  char separator = ' ';
  std::size_t count = 2;
  std::size_t id = 0;
  std::size_t rack = 1;
  std::size_t host = kNone;
  std::size_t port = kNone;
  std::size_t state = kNone;
};

char separator_of(std::string_view line) {
  const std::size_t at = line.find_first_of("|,;");
  return at == std::string_view::npos ? ' ' : line[at];
}

std::vector<std::string> table_cells(std::string_view line, char separator) {
  if (separator == ' ') return columns_of(line);
  line = trimmed(line);
  if (line.starts_with('|')) line.remove_prefix(1);
  if (line.ends_with('|')) line.remove_suffix(1);
  std::vector<std::string> cells = scenario::split_list(line, separator);
  for (std::string& cell : cells) {
    std::erase(cell, '"');
    cell = std::string(trimmed(cell));
  }
  return cells;
}

std::optional<BrokerColumns> read_table_header(const std::string& line) {
  static const RE2 kMayBeHeader(R"((?i)\b(?:id|broker|node)\b|(?:broker|node)_?id)");
  if (!RE2::PartialMatch(line, kMayBeHeader)) return std::nullopt;
  BrokerColumns out;
  out.separator = separator_of(line);
  std::string header = to_lower(line);
  RE2::GlobalReplace(&header, "(broker|node) id", "id");
  const std::vector<std::string> cells = table_cells(header, out.separator);
  const auto column = [&](const char* names) {
    const auto cell =
        std::find_if(cells.begin(), cells.end(), [&](const std::string& name) { return RE2::FullMatch(name, names); });
    return cell == cells.end() ? BrokerColumns::kNone : static_cast<std::size_t>(cell - cells.begin());
  };
  constexpr std::size_t kColumnsMax = 8;
  if (cells.size() > kColumnsMax) return std::nullopt;
  out.count = cells.size();
  out.id = column("id|(broker|node)([._-]?id)?");
  out.rack = column("(broker[._-])?rack|zone|az");
  out.host = column("host(name)?");
  out.port = column("port");
  out.state = column("state");
  const bool has_address = out.host != BrokerColumns::kNone && out.port != BrokerColumns::kNone;
  return out.id != BrokerColumns::kNone && (out.rack != BrokerColumns::kNone || has_address) ? std::optional(out) : std::nullopt;
}

bool add_table_row(const std::string& line, const BrokerColumns& columns, Account& account) {
  std::vector<std::string> cells = table_cells(line, columns.separator);
  // rpk leaves the last cell empty for a broker without a rack.
  if (columns.port != BrokerColumns::kNone && cells.size() == columns.rack && columns.rack + 1 == columns.count)
    cells.emplace_back();
  if (cells.size() != columns.count) return false;
  std::string& id = cells[columns.id];
  if (id.ends_with('*')) id.pop_back();  // rpk marks the controller
  BrokerAccount broker;
  if (!read_id(id, broker.id)) return false;
  if (columns.rack != BrokerColumns::kNone && !cells[columns.rack].empty() && cells[columns.rack] != "null")
    broker.rack = cells[columns.rack];
  if (columns.host != BrokerColumns::kNone) broker.host = cells[columns.host];
  if (columns.host != BrokerColumns::kNone && columns.port != BrokerColumns::kNone) broker.host += ':' + cells[columns.port];
  if (columns.state != BrokerColumns::kNone && cells[columns.state] == "fenced") account.silent.push_back(broker.id);
  account.brokers.push_back(std::move(broker));
  return true;
}

/// Reads rows from line `first` on, past rules and empty rows. Returns the line after the last that belongs to the table.
std::size_t read_table_rows(const Text& text, std::size_t first, const BrokerColumns& columns, Account& account) {
  std::size_t end = first;
  for (std::size_t i = first; i < text.lines.size() && !text.taken[i]; ++i) {
    if (trimmed(text.lines[i]).empty()) continue;
    const bool is_filler = text.lines[i].find_first_not_of("-=+|:,; \t") == std::string::npos;
    if (!is_filler && !add_table_row(text.lines[i], columns, account)) break;
    end = i + 1;
  }
  return end;
}

/// Whether the line after a table is a row that could not be read. A tool ends its table with an empty line, or the prompt follows.
bool is_damaged_row(const Text& text, std::size_t i, bool from_tool) {
  if (i == text.lines.size() || text.taken[i] || trimmed(text.lines[i]).empty() || is_log_line(text.lines[i])) return false;
  if (from_tool) return !RE2::PartialMatch(text.lines[i], R"([$#%>]( |$)|^\s*```)");
  return RE2::PartialMatch(text.lines[i], R"(^[\s|"]*(?:\d|[\w.-]+\s*$)|^\S*[,;|])");
}

}  // namespace

void read_broker_tables(Text& text, Found& found) {
  for (std::size_t i = 0; i < text.lines.size(); ++i) {
    if (text.taken[i]) continue;
    const std::optional<BrokerColumns> header = read_table_header(text.lines[i]);
    if (!header && i > 0) continue;
    const BrokerColumns columns = header.value_or(BrokerColumns{.separator = separator_of(text.lines[i])});
    Account account;
    const std::size_t end = read_table_rows(text, header ? i + 1 : i, columns, account);
    const auto is_blank = [](const std::string& line) { return trimmed(line).empty(); };
    // Without a header, only a whole file of "ID RACK" lines is a table.
    if (!header && !std::all_of(text.lines.begin() + static_cast<std::ptrdiff_t>(end), text.lines.end(), is_blank)) continue;
    const bool from_tool = columns.port != BrokerColumns::kNone;
    if (is_damaged_row(text, end, from_tool)) add_damage(found, text.at(end), "import.table.unreadable"_msg);
    if (account.brokers.empty()) continue;
    if (from_tool && text.may_be_cut_at(end - 1)) add_damage(found, text.at(end - 1), "import.row_may_be_cut"_msg);
    account.format = Format::broker_table;
    account.line = text.at(i);
    account.lists_all_brokers = true;
    // A tool lists the brokers that are running. A table that someone typed lists those that exist.
    account.live_brokers_known = from_tool;
    found.accounts.push_back(std::move(account));
    text.take(i, end - i);
  }
}

}  // namespace hw::importer
