#include "core/explain/grid_document.h"

#include <fmt/ranges.h>

#include <algorithm>

#include "core/base/html_writer.h"
#include "core/base/search.h"

namespace hw::explain {
namespace {

using DocumentLine = std::vector<std::string>;

DocumentLine headings_of(const GridSheet& sheet, const Translate& translate) {
  DocumentLine line{translate("grid.row.heading"_msg)};
  for (const Text& title : sheet.cost_titles) line.push_back(translate(title));
  for (const api::GridColumn column : sheet.columns) line.push_back(translate(words_of(column).title));
  return line;
}

std::string row_heading(const SheetRow& row, const Translate& translate) {
  const std::string mark = row.loses_nothing ? "✓ " : "";
  return mark + translate(row.is_current ? Text::of("grid.row.current"_msg, full_name(row)) : full_name(row));
}

std::string figure_with_symbol(const SheetCell& cell, const Translate& translate) {
  return look_of(cell.outcome).symbol + (cell.figure.empty() ? "" : " " + translate(cell.figure));
}

std::string summary_line(const GridSheet& sheet, const Translate& translate) {
  Text all = sheet.summary.front();
  for (std::size_t i = 1; i < sheet.summary.size(); ++i) all = Text::of("grid.summary.next"_msg, all, sheet.summary[i]);
  return translate(all);
}

std::string markdown_table(const std::vector<DocumentLine>& lines) {
  const auto characters = [](const std::string& text) { return count_if(text, [](char byte) { return (byte & 0xC0) != 0x80; }); };
  std::vector<std::ptrdiff_t> widths(lines.front().size(), 3);
  for (const DocumentLine& line : lines)
    for (std::size_t i = 0; i < line.size(); ++i) widths[i] = std::max(widths[i], characters(line[i]));
  std::string table;
  for (const DocumentLine& line : lines) {
    for (std::size_t i = 0; i < line.size(); ++i) table += fmt::format("| {}{:{}} ", line[i], "", widths[i] - characters(line[i]));
    table += "|\n";
    if (&line != &lines.front()) continue;
    for (const std::ptrdiff_t width : widths) table += fmt::format("|{:-<{}}", "", width + 2);
    table += "|\n";
  }
  return table;
}

std::string html_row(const GridSheet& sheet, const SheetRow& row, const Translate& translate) {
  std::string html =
      fmt::format(R"(<tr><th align="left" scope="row" style="white-space:nowrap">{}</th>)", html_text(row_heading(row, translate)));
  if (!row.rejection.empty()) {
    html += fmt::format(R"(<td colspan="{}">{}</td>)", sheet.cost_titles.size() + sheet.columns.size(),
                        html_text(translate(row.rejection)));
  }
  for (const Text& cost : row.costs) html += fmt::format("<td>{}</td>", html_text(translate(cost)));
  for (const SheetCell& cell : row.cells) {
    const OutcomeLook look = look_of(cell.outcome);
    html += fmt::format(R"(<td style="background-color:{};color:{};text-align:center;white-space:nowrap"><b>{}</b><br/>{}</td>)",
                        look.fill, look.ink, html_text(figure_with_symbol(cell, translate)), html_text(translate(cell.word)));
  }
  return html + "</tr>\n";
}

}  // namespace

std::string grid_markdown(const GridSheet& sheet, const Translate& translate) {
  std::vector<DocumentLine> lines{headings_of(sheet, translate)};
  std::string rejections;
  for (const SheetRow& row : sheet.rows) {
    DocumentLine line{row_heading(row, translate)};
    if (!row.rejection.empty()) {
      rejections += fmt::format("- {}\n", translate(Text::of("grid.assumed.column"_msg, line.front(), row.rejection)));
      continue;
    }
    for (const Text& cost : row.costs) line.push_back(translate(cost));
    for (const SheetCell& cell : row.cells) line.push_back(figure_with_symbol(cell, translate) + " " + translate(cell.word));
    lines.push_back(std::move(line));
  }
  std::string text =
      fmt::format("## {}\n\n{}\n\n{}\n", translate(sheet.title), summary_line(sheet, translate), markdown_table(lines));
  if (!rejections.empty()) text += rejections + "\n";
  text += fmt::format("### {}\n\n", translate("grid.assumed.title"_msg));
  for (const Text& assumption : sheet.assumptions) text += fmt::format("- {}\n", translate(assumption));
  return text;
}

std::string grid_html(const GridSheet& sheet, const Translate& translate) {
  std::string rows = "<tr>";
  for (const std::string& heading : headings_of(sheet, translate))
    rows += fmt::format(R"(<th scope="col" style="white-space:normal">{}</th>)", html_text(heading));
  rows += "</tr>\n";
  for (const SheetRow& row : sheet.rows) rows += html_row(sheet, row, translate);
  std::string assumptions;
  for (const Text& assumption : sheet.assumptions) assumptions += fmt::format("<li>{}</li>\n", html_text(translate(assumption)));
  return fmt::format("<h2>{}</h2>\n<p>{}</p>\n{}<h3>{}</h3>\n<ul>{}</ul>\n", html_text(translate(sheet.title)),
                     html_text(summary_line(sheet, translate)), html_table({}, rows),
                     html_text(translate("grid.assumed.title"_msg)), assumptions);
}

}  // namespace hw::explain
