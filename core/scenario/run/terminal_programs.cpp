// Finds the program that a stage of a shell line names, behind wrappers such as sudo and timeout.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include <algorithm>

#include "core/scenario/run/terminal.h"
#include "core/scenario/words/command_text.h"
#include "core/scenario/words/shell_programs.h"

namespace hw::scenario::terminal {
namespace {

Duration take_seconds(Arguments& arguments, const std::string& program) {
  const std::string text = take_first(arguments);
  return read_duration(RE2::FullMatch(text, "[0-9.]+") ? text + 's' : text, program);
}

/// Returns the name of the program, or an empty one for a line that only sets variables.
std::string take_program(Run& run, Arguments& arguments) {
  static const RE2 kAssignment(R"((?s)([A-Za-z_]\w*)=(.*))");
  while (!arguments.empty()) {
    std::string word = take_first(arguments);
    std::string value;
    if (std::string variable; RE2::FullMatch(word, kAssignment, &variable, &value)) {
      run.state().variables[variable] = value;
    } else if (word == "timeout") {
      run.context().time_limit = take_seconds(arguments, word);
    } else if (tool_name(word) == "run-class") {
      word = take_first(arguments);
      return word.ends_with(".DumpLogSegments") ? "dump-log" : word.ends_with(".GetOffsetShell") ? "get-offsets" : word;
    } else if (word != "sudo" && word != "nohup" && word != "time" && word != "export" && word != "kt") {
      return word;
    }
  }
  return {};
}

void run_sleep(Run& run, Arguments& arguments) {
  const Duration span = take_seconds(arguments, "sleep");
  if (!arguments.empty()) throw ParseFault{english("console.shell.unsupported_argument"_msg, "sleep", arguments.front())};
  if (run.is_redirected() || run.is_in_background()) throw ParseFault{english("console.shell.timed_pipe"_msg)};
  run.then_sleep(span);
  run.then([&run] { run.collect(-1); });
}

void run_watch(Run& run, Arguments& arguments) {
  while (!arguments.empty() && arguments.front().starts_with('-'))
    if (take_first(arguments) == "-n") take_first(arguments);
  run.say(english("console.shell.watch"_msg));
  run.then_run(shell::parse(fmt::format("{}", fmt::join(arguments, " "))));
}

/// Our own queries can feed a pipe.
bool run_query(Run& run, const std::string& program, const Arguments& arguments) {
  if (usage_of(program).empty()) return false;
  const Result<Command> command = parse_command(fmt::format("{} {}", program, fmt::join(arguments, " ")));
  if (!command || !is_question(command.value())) return false;
  run.print(run.execute({command.value()}));
  return true;
}

}  // namespace

std::string take_first(Arguments& arguments) {
  if (arguments.empty()) throw ParseFault{english("console.shell.argument_missing"_msg)};
  std::string first = std::move(arguments.front());
  arguments.erase(arguments.begin());
  return first;
}

void run_program(Run& run, Arguments arguments) {
  const std::string program = take_program(run, arguments);
  const std::string name = tool_name(program);
  if (program.empty() || name == "true" || run_query(run, program, arguments)) return;
  if (const ToolSyntax* tool = find_tool(name)) return run_kafka_tool(run, *tool, arguments);
  if (run_text_program(run, name, arguments) || run_process_program(run, name, arguments)) return;
  if (name == "sleep") return run_sleep(run, arguments);
  if (name == "watch") return run_watch(run, arguments);
  if (name == "docker-compose" || name == "podman-compose") arguments.insert(arguments.begin(), "compose");
  if (RE2::FullMatch(name, "(docker|podman)(-compose)?")) return run_docker(run, std::move(arguments));
  if (name == "bash" || name == "sh") {
    if (arguments.empty()) return run.say(english("console.shell.no_shell"_msg));
    if (!RE2::FullMatch(arguments.front(), "-[a-z]*c")) return run.then([&run, arguments] { run_program(run, arguments); });
    take_first(arguments);
    return run.then_run(shell::parse(take_first(arguments)));
  }
  const Equivalent equivalent = equivalent_of(name);
  if (equivalent.is_unneeded) return run.say(equivalent.sentence);
  if (!equivalent.sentence.empty()) throw ParseFault{equivalent.sentence};
  throw ParseFault{english("console.shell.unknown_program"_msg, program) +
                   suggestion(name, tool_names(), " (`help` lists the commands)", "kafka-")};
}

}  // namespace hw::scenario::terminal
