#include "app/replay_command.h"

#include <filesystem>
#include <iostream>

#include <CLI/CLI.hpp>

namespace hw::app {

void add_replay_options(CLI::App& command, replay::ToolOptions& options) {
  CLI::Option* paths = command.add_option("PATH", options.paths,
                                          "Files, folders or bundles of one cluster: __cluster_metadata-0 or its dump, server.log, "
                                          "state-change.log, controller.log, the output of "
                                          "kafka-topics --describe, or one saved replay. Use - for standard input");
  command.add_flag("--example", options.example, "Replays the example incident")->excludes(paths);
  CLI::Option* text = command.add_flag("--text", options.text, "Prints the summary and the events instead of opening a window");
  command.add_flag("--json", options.json, "Prints the summary, the events and every partition state as JSON")->excludes(text);
  CLI::Option* report = command.add_option("--report", options.report, "Writes a post-mortem page (HTML)");
  command.add_option("--title", options.title, "Title of the post-mortem page")->needs(report);
  command.add_option("--save", options.save, "Saves the replay (.hwreplay), which opens without the logs");
  CLI::Option* simulate =
      command.add_option("--simulate", options.simulate, "Writes a scenario (.hw) that repeats the broker failures, for `compare`");
  command
      .add_option("--at", options.at,
                  "Moment at which that scenario starts, such as 14:03:07 (as displayed) or 12s (default: just before the chosen "
                  "or worst incident's first failure)")
      ->needs(simulate);
  command
      .add_option("--incident", options.incident, "Limits the summary, the text and the report to the incident with this number")
      ->check(CLI::Range(1, 1000000));
  command.footer("Without a window, exits with status 2 if part of the input is damaged. The readable part is still shown.");
}

int run_replay(const replay::ToolOptions& options, Window* window) {
  if (!options.opens_window()) return replay::run_tool(options, std::cout, std::cerr);
  Result<replay::ReplayInput> input = replay::input_of(options);
  if (!input) return fail(input.error().text);
  if (options.incident > 0)
    return fail("--incident needs an output, such as --text. In the window, choose the incident above the summary");
  if (window == nullptr) return fail("this program has no window. Use --text to print the summary and the events instead");
  if (!window->has_display()) return fail("no display is available. Use --text to print the summary and the events instead");
  return window->show(*replay::make_replay_host(std::move(input.value())));
}

int report_incident(const std::string& path, const std::string& out, const std::string& title) {
  std::error_code ignored;
  std::filesystem::path beside = std::filesystem::absolute(path, ignored).lexically_normal();
  if (!beside.has_filename()) beside = beside.parent_path();
  if (!std::filesystem::is_directory(beside, ignored)) beside.replace_extension();
  return replay::run_tool({.paths = {path}, .report = out.empty() ? beside.string() + ".html" : out, .title = title}, std::cout,
                          std::cerr);
}

Result<std::unique_ptr<api::Host>> replay_host_at(const std::string& path, std::optional<Time> at, Texts& damage) {
  Result<replay::ReplayInput> input = replay::input_of({.paths = {path}});
  if (!input) return input.error();
  replay::ReadProgress progress;
  const auto incident = std::make_shared<replay::Incident>(input.value().read(progress));
  for (const replay::Note& note : incident->notes)
    if (note.is_damage || incident->is_empty()) damage.emplace_back(note.text);
  input.value().read = [incident](replay::ReadProgress&) { return std::move(*incident); };
  std::unique_ptr<api::Host> host = replay::make_replay_host(std::move(input.value()));
  if (at) host->seek(*at);
  return host;
}

}  // namespace hw::app
