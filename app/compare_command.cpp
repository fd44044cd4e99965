#include "app/compare_command.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <iostream>

#include "core/language/command_text.h"
#include "core/scenario/compare/grid_output.h"
#include "core/scenario/play/output_paths.h"
#include "core/server/whole_grid.h"

namespace hw::app {
namespace {

int print_grid(const scenario::Scenario& scenario, const CompareArguments& arguments) {
  const Result<Duration> budget = scenario::parse_duration(arguments.budget);
  if (!budget) return fail("--budget: " + budget.error().text);
  if (budget.value().us <= 0) return fail("--budget: expected a time above 0, such as 2s");
  Texts refused;
  const Result<api::CompareGrid> grid = server::whole_grid(scenario, {.vary = arguments.vary, .topic = arguments.topic}, &refused);
  const int status = fail_each(refused);
  if (!grid) return fail(grid.error().text);
  const Status written = arguments.html.empty() ? Done{} : scenario::write_grid_page(arguments.html, grid.value(), budget.value());
  if (!written) return fail(written.error().text);
  std::cout << (arguments.json ? scenario::grid_json(grid.value(), budget.value()) + "\n"
                               : scenario::show_grid(grid.value(), budget.value()));
  const auto has_figures = [](const api::GridRow& row) { return !row.cells.back()->is_rejected; };
  return std::ranges::any_of(grid.value().rows, has_figures) ? status : fail("Kafka rejects the settings of every row");
}

int print_table(const scenario::Scenario& scenario, const std::vector<api::Vary>& settings, const CompareArguments& arguments,
                Window* window) {
  Texts refused;
  const Result<scenario::CompareTable> table = scenario::compare(scenario, settings, arguments.seeds, &refused);
  const int status = fail_each(refused);
  if (!table) return fail(table.error().text);
  if (!table.value().warning.empty()) std::cerr << "warning: " << table.value().warning.english() << '\n';
  if (const int code = arguments.html.empty() ? 0 : window->write_page(table.value(), arguments.html); code != 0) return code;
  std::cout << (arguments.json ? scenario::compared_json(table.value()) : scenario::show_compared(table.value())) << '\n';
  return status;
}

}  // namespace

void add_compare_options(CLI::App& compare, CompareArguments& arguments, const Window* window) {
  compare
      .add_option("FILE", arguments.file,
                  "Scenario file (.hw) that contains the failure. For --grid, a cluster with a topic is enough")
      ->required();
  CLI::Option* grid = compare.add_flag("--grid", arguments.grid,
                                       "Tries each acks value and min ISR against standard failures, and prints Markdown");
  compare.add_option("--budget", arguments.budget, "The longest time for which a write may wait in the grid")
      ->needs(grid)
      ->capture_default_str();
  compare
      .add_option("--topic", arguments.topic,
                  "The topic that the grid's failures aim at. If omitted, it is the first producer's, or else the largest")
      ->needs(grid);
  compare
      .add_option("--vary", arguments.vary,
                  "A setting and its values, such as acks=0,1,all. replication=N applies to `topic "
                  "create`, but extends an assignment only in the grid. Repeatable, and required without --grid")
      ->take_all();
  compare
      .add_option("--seeds", arguments.seeds,
                  "Runs per combination, each with a different seed. The table shows mean and "
                  "worst values")
      ->check(CLI::Range(1, 10000))
      ->excludes(grid)
      ->capture_default_str();
  compare.add_flag("--json", arguments.json, "Prints the table or the grid as JSON");
  if (window != nullptr)
    compare.add_option("--html", arguments.html, "Writes the table with a chart, or the grid, to an HTML file");
}

int run_compare(const CompareArguments& arguments, Window* window) {
  if (!arguments.grid && arguments.vary.empty()) return fail("--vary is required, unless --grid is given");
  const Status allowed = scenario::check_outputs({{"--html", arguments.html, scenario::OutputKind::html}}, {arguments.file});
  if (!allowed) return fail(allowed.error().text);
  const Result<scenario::Scenario> scenario = scenario::load_scenario(arguments.file);
  if (!scenario) return fail(scenario.error().text);
  std::vector<api::Vary> settings;
  for (const std::string& text : arguments.vary) {
    const Result<api::Vary> vary = scenario::read_vary(text);
    if (!vary) return fail("--vary " + vary.error().text);
    settings.push_back(vary.value());
  }
  return arguments.grid ? print_grid(scenario.value(), arguments) : print_table(scenario.value(), settings, arguments, window);
}

}  // namespace hw::app
