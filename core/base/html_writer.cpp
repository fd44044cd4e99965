#include "core/base/html_writer.h"

#include <fmt/format.h>

#include <array>

namespace hw {
namespace {

struct PageColor {
  std::string_view name, light, dark;
};

/// The colors of the window's theme, which `ui.export` compares them with. Each has a CSS variable, and a class "t-NAME".
constexpr auto kPageColors = std::to_array<PageColor>({
    {"window", "#f5f7fa", "#0e131a"},    {"panel", "#ffffff", "#161c25"},       {"border", "#d3dae4", "#303b4a"},
    {"raised", "#edf1f6", "#1f2733"},    {"text", "#141b28", "#e8edf4"},        {"dim", "#545f70", "#a2aebf"},
    {"accent", "#4840d6", "#9aa0ff"},    {"grid", "#e6ebf1", "#222b37"},        {"leader", "#0b6b63", "#35d0bd"},
    {"in-sync", "#1b756c", "#74b8ae"},   {"out-of-sync", "#a34a05", "#f7ab5e"}, {"offline", "#545b67", "#9aa6b6"},
    {"divergent", "#b3191f", "#ff8c86"}, {"adding", "#07688a", "#62cdee"},      {"good", "#08713f", "#4fcf90"},
    {"notice", "#7d5a00", "#e6c45c"},    {"trouble", "#a34a05", "#f7ab5e"},     {"loss", "#b3191f", "#ff8c86"},
    {"loss-fill", "#fdeceb", "#3a181c"}, {"quiet", "#8793a4", "#64717f"},       {"hw", "#0a4d8c", "#8cc8ff"},
});

constexpr std::string_view kPageRules = R"css(
*{box-sizing:border-box}
body{margin:0;background:var(--window);color:var(--text);
  font:15px/1.5 system-ui,"Noto Sans","Noto Sans CJK TC","Noto Sans CJK SC",sans-serif}
main{max-width:1280px;margin:0 auto;padding:24px 20px 60px}
h1{font-size:28px;line-height:1.25;margin:0 0 4px}
h2{font-size:20px;margin:36px 0 10px;padding-top:12px;border-top:1px solid var(--border)}
h3{font-size:16px;margin:22px 0 6px}
p{margin:6px 0}
a{color:var(--accent)}
nav{display:flex;flex-wrap:wrap;gap:4px 16px;margin:14px 0}
pre,code,.mono{font-family:ui-monospace,"DejaVu Sans Mono",monospace;font-size:13px}
pre{background:var(--raised);border:1px solid var(--border);border-radius:6px;padding:10px 12px;overflow-x:auto;white-space:pre-wrap}
.dim{color:var(--dim)}
.note{white-space:pre-wrap;border-left:3px solid var(--accent);padding:2px 0 2px 12px;margin:14px 0}
.tiles{display:flex;flex-wrap:wrap;gap:10px;margin:16px 0;padding:0;list-style:none}
.tiles li{background:var(--panel);border:1px solid var(--border);border-radius:8px;padding:8px 14px;min-width:130px}
.tiles b{display:block;font-size:22px;line-height:1.2}
.wide{overflow-x:auto}
table{border-collapse:collapse;background:var(--panel);font-size:14px;width:100%}
th,td{border:1px solid var(--border);padding:4px 8px;text-align:left;vertical-align:top}
th{background:var(--raised);font-weight:600}
th[scope=row]{width:300px;font-weight:400}
td.n,th.n{text-align:right;font-variant-numeric:tabular-nums}
td.time{white-space:nowrap;font-variant-numeric:tabular-nums}
td.strong{font-weight:600}
figure{margin:10px 0;background:var(--panel);border:1px solid var(--border);border-radius:8px;overflow:hidden}
figure svg{display:block;width:100%;height:auto}
figcaption{padding:6px 12px;color:var(--dim);font-size:13px}
.g{width:12px;height:12px;vertical-align:-1px;margin-right:6px;flex:none}
.chain{list-style:none;margin:8px 0 18px;padding:0}
.chain li{padding:3px 0 3px 14px;border-left:2px solid var(--border);margin-left:calc(14px * var(--d))}
.chain li:first-child{border-left-color:var(--c)}
.chain time{color:var(--dim);font-variant-numeric:tabular-nums;margin-right:8px}
.steps{margin:6px 0 18px;padding:0;list-style:none}
.steps li{padding:3px 0 3px 14px;border-left:2px solid var(--border)}
.steps time{color:var(--dim);font-variant-numeric:tabular-nums;margin-right:8px}
.role{color:var(--dim);border:1px solid var(--border);border-radius:4px;font-size:12px;padding:0 5px;margin-right:6px}
.chain .why,.steps .why{color:var(--dim)}
.dark{display:none}
text.axis{fill:var(--dim);font-size:11px}
text.name{fill:var(--text);font-size:12px}
.lane{stroke:var(--quiet);stroke-width:2;fill:none}
.lane.shown{stroke:var(--accent);stroke-width:3}
.tick{stroke:var(--grid);stroke-width:1}
.command{stroke:var(--text);stroke-width:1.6}
.now{stroke:var(--accent);stroke-width:2;stroke-dasharray:4 3}
code{overflow-wrap:anywhere}
.source{font-size:13px;margin-left:20px}
.source summary,p time{color:var(--dim)}
.chart{width:100%}
.chart text{font-size:12px;fill:currentColor}
.chart .lane{fill:var(--grid);stroke:none}
.chart .running{fill:#3c9a5f}
.chart .starting,.chart .shutting_down,.chart .under_replicated{fill:#e0b341}
.chart .stopped,.chart .removed{fill:#777}
.chart .under_min_isr{fill:#e87d2a}
.chart .fenced,.chart .offline{fill:#d1342c}
.chart .unknown{fill:#9ab8}
@media print{nav,#playback{display:none}main{max-width:none;padding:0}h2,h3{break-after:avoid}tr,li,figure{break-inside:avoid}
  *{print-color-adjust:exact}}
)css";

std::string page_style_sheet() {
  std::string light;
  std::string dark;
  std::string classes;
  for (const PageColor& color : kPageColors) {
    light += fmt::format("--{}:{};", color.name, color.light);
    dark += fmt::format("--{}:{};", color.name, color.dark);
    classes += fmt::format(".t-{0}{{color:var(--{0})}}\n", color.name);
  }
  return fmt::format(
      "\n:root{{color-scheme:light;{}}}{}{}"
      "@media screen and "
      "(prefers-color-scheme:dark){{:root{{color-scheme:dark;{}}}.light{{display:none}}.dark{{display:block}}}}\n",
      light, kPageRules, classes, dark);
}

}  // namespace

std::string html_text(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (c == '<' || c == '>' || c == '&' || c == '"') {
      out += "&#" + std::to_string(static_cast<int>(c)) + ';';
    } else {
      out += c;
    }
  }
  return out;
}

std::string html_section(std::string_view title, std::string_view inner, std::string_view id) {
  if (inner.empty()) return {};
  return fmt::format("<section{}><h2>{}</h2>\n{}</section>\n", id.empty() ? "" : fmt::format(" id=\"{}\"", id), html_text(title),
                     inner);
}

std::string html_table(std::initializer_list<std::string_view> heads, std::string_view rows) {
  std::string cells;
  for (const std::string_view head : heads) cells += fmt::format("<th scope=\"col\">{}</th>", html_text(head));
  return fmt::format("<div class=\"wide\"><table>{}{}</table>\n</div>",
                     cells.empty() ? "" : fmt::format("<thead><tr>{}</tr></thead>\n", cells), rows);
}

std::string html_page(std::string_view title, std::string_view body, std::string_view language) {
  return fmt::format(
      "<!DOCTYPE html>\n<html lang=\"{}\"><head><meta charset=\"utf-8\"/>\n"
      "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\"/>\n"
      "<title>{}</title>\n<style>{}</style>\n</head>\n<body>{}</body>\n</html>\n",
      language, html_text(title), page_style_sheet(), body);
}

}  // namespace hw
