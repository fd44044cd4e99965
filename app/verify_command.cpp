#include "app/verify_command.h"

#include <CLI/CLI.hpp>
#include <algorithm>

namespace hw::app {

void add_verify_options(CLI::App& command, verify::ToolOptions& options) {
  options.program = command.get_parent()->get_name();
  // A repeatable option takes one value, so a forgotten `--` is reported.
  const auto repeatable = [&command](const char* name, std::vector<std::string>& values, const char* help) {
    return command.add_option(name, values, help)->allow_extra_args(false);
  };
  command.add_option("--expect", options.expect, "The delivery guarantee that decides which findings fail")
      ->check(CLI::IsMember({"at-least-once", "at-most-once", "exactly-once"}))
      ->capture_default_str();
  command.add_option("--feed", options.feed,
                     "TOPIC gets numbered records for a consumer, and TOPIC=FILE gets a file's non-blank lines");
  command.add_option("--records", options.records, "Number of numbered records that --feed writes in each run")
      ->check(CLI::Range(1, 100000))
      ->capture_default_str();
  command.add_flag("--feed-first", options.feed_first, "Writes all records of --feed before the application starts");
  repeatable("--topic", options.topics, "Topic to create first, as NAME[:PARTITIONS[:RF[:key=value,...]]]. Repeatable");
  repeatable("--only", options.only, "Runs only these faults after the baseline, as NAME[,NAME]. Repeatable")->delimiter(',');
  repeatable("--skip", options.skip, "Leaves out these faults, as NAME[,NAME]. Repeatable")->delimiter(',');
  repeatable("--fault", options.fault_files, "Adds a fault from a file (.hw). Repeatable");
  command.add_flag("--allow-unjudged", options.allow_unjudged,
                   "Accepts unjudged runs, if no run failed and a fault passed or only lacked evidence");
  command.add_option(verify::kConfirmedOption, options.confirmed,
                     "Regular expression for the log line of a written record. Its group is the id");
  command.add_option(verify::kProcessedOption, options.processed,
                     "Regular expression for the log line of a processed record. Its group is the id");
  command.add_option("--before", options.before, "Shell command to run before each run, such as one that resets a database");
  command.add_option("--drive", options.drive, "Shell command to repeat during each run, for a service that produces on request");
  command.add_option("--preset", options.preset, "Kafka version to simulate (default: the newest)");
  repeatable("--set", options.settings, "Setting for all brokers, as key=value. Repeatable");
  command.add_flag("--list", options.list, "Lists the faults and exits");
  command
      .add_option(
          "--jobs", options.jobs,
          "Number of runs at a time (default: twice the cores and at least 6, plus long-outage, or 1 with --before or --drive)")
      ->check(CLI::Range(1, 64));
  command
      .add_option("--timeout", options.timeout_s,
                  "Seconds that the application may take to start, and to make progress (at least 8 with --feed)")
      ->check(CLI::Range(1, 3600))
      ->capture_default_str();
  command
      .add_option("--outage", options.outage_s,
                  "Seconds that long-outage lasts at most. Set it above the application's longest timeout")
      ->check(CLI::Range(1, 3600))
      ->capture_default_str();
  command.add_option("--out", options.folder, "Directory for the HTML report, the sessions and the application's output")
      ->capture_default_str();
  command.add_flag("--json", options.json, "Prints the results as JSON");
  command.add_option("--junit", options.junit, "Writes the results as JUnit XML, for CI");
  command.add_option("COMMAND", "The application's command, after `--`")
      ->expected(0, -1)
      ->allow_extra_args()
      ->check([](const std::string& word) { return "write `--` before it, as in: verify -- " + word; });
  command.footer(
      "The application's command follows `--`, as in `verify --feed orders -- ./my-service --verbose`.\n"
      "It reads the brokers' addresses from KAFKA_BROKERS. The results say what it can print to enable more checks.\n"
      "Exits with status 0 if it passed, 1 if it failed, 2 if it has no verdict, and 130 if interrupted.");
}

int take_verified_command(int argc, char** argv, verify::ToolOptions& options) {
  if (argc < 2 || std::string_view(argv[1]) != "verify") return argc;
  char** const dashes = std::find(argv, argv + argc, std::string_view("--"));
  if (dashes != argv + argc) options.command.assign(dashes + 1, argv + argc);
  return static_cast<int>(dashes - argv);
}

}  // namespace hw::app
