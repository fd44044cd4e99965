// Finds the program that a stage of a shell line names, behind wrappers such as sudo and timeout.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include <algorithm>
#include <utility>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/console/lines/parse_line.h"
#include "core/console/lines/shell_programs.h"
#include "core/console/shell/shell_limits.h"
#include "core/console/shell/shell_windows.h"
#include "core/console/terminal/terminal.h"
#include "core/language/command_text.h"

namespace hw::scenario::terminal {
namespace {

Duration take_seconds(Arguments& arguments, const std::string& program) {
  static const RE2 kSeconds("[0-9.]+");
  const std::string text = take_first(arguments);
  shell::require_known(text);
  return read_duration(RE2::FullMatch(text, kSeconds) ? text + 's' : text, program);
}

/// Returns the name of the program behind the wrappers, or an empty one if nothing follows them.
std::string take_program(Run& run, Arguments& arguments) {
  for (bool is_wrapped = false; !arguments.empty(); is_wrapped = true) {
    // Our own `find` reads no pipe.
    if (arguments.front() != "find" || run.has_input()) arguments = shell::as_unix_program(std::move(arguments));
    std::string word = take_first(arguments);
    if (is_wrapped && shell::is_assignment(word)) {
      run.set_for_program(word.substr(0, word.find('=')), word.substr(word.find('=') + 1));
    } else if (word == "timeout") {
      run.context().time_limit = take_seconds(arguments, word);
    } else if (tool_name(word) == "run-class") {
      word = take_first(arguments);
      return word.ends_with(".DumpLogSegments") ? "dump-log" : word.ends_with(".GetOffsetShell") ? "get-offsets" : word;
    } else if (word != "sudo" && word != "nohup" && word != "time" && word != "kt" && (word != "env" || arguments.empty())) {
      return word.empty() ? "''" : word;
    }
  }
  return {};
}

/// An unknown address or folder does no harm, because neither is read.
void require_known_values(Arguments& arguments) {
  static const RE2 kUnread(
      "--?(?:bootstrap-(?:server|controller)|broker-list|zookeeper|command-config|f|file|p|project-name|env-file)");
  static const RE2 kAddress(R"((?s)(?:--bootstrap-server|--broker-list|--zookeeper|bootstrap\.servers)=.*)");
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    std::string& word = arguments[i];
    if (!word.contains(shell::kUnknownMark)) continue;
    const bool is_in_folder = word.find_first_of("/\\", word.rfind(shell::kUnknownMark)) != std::string::npos;
    if (!is_in_folder && !RE2::FullMatch(word, kAddress) && (i == 0 || !RE2::FullMatch(arguments[i - 1], kUnread)))
      shell::require_known(word);
    word = shell::without_marks(word);
  }
}

void change_variables(Run& run, const std::string& program, const Arguments& arguments) {
  static const RE2 kForm(R"((?s)([A-Za-z_]\w*)(=.*)?)");
  if (arguments.empty()) shell::refuse(english("console.shell.argument_missing"_msg));
  for (const std::string& word : arguments) {
    std::string name;
    std::string value;
    if (!RE2::FullMatch(word, kForm, &name, &value) || (program == "unset" && !value.empty()))
      shell::refuse_argument(program, word);
    if (program == "unset" || !value.empty()) run.set_variable(name, value.empty() ? std::nullopt : std::optional(value.substr(1)));
    // `export PATH` names a variable of the tutorial's own computer.
    if (program == "export" && run.variable(name)) run.export_variable(name);
  }
}

void run_shell(Run& run, Arguments arguments) {
  static const RE2 kCommandOption("-[eilux]*c");
  if (arguments.empty() && !run.has_input()) return run.say(english("console.shell.no_shell"_msg));
  if (!arguments.empty() && !arguments.front().starts_with('-'))
    return run.then([&run, arguments] { run_program(run, arguments); });
  const bool has_command = !arguments.empty();
  const std::string option = has_command ? take_first(arguments) : "-c";
  if (!RE2::FullMatch(option, kCommandOption)) shell::refuse_argument("bash", option);
  if (option.find_first_of("eux") != std::string::npos)
    run.warn(english("console.tool.no_effect"_msg, option.substr(0, option.size() - 1)));
  run.begin_shell();
  run.then_run(shell::parse(has_command ? take_first(arguments) : *run.take_input()));
}

/// Only our own files can be removed.
bool remove_files(Run& run, Arguments arguments) {
  std::erase(arguments, "-f");
  const auto is_ours = [&run](const std::string& path) { return run.state().files.contains(run.full_path(path)); };
  if (arguments.empty() || !all_of(arguments, is_ours)) return false;
  for (const std::string& path : arguments) run.remove_file(path);
  return true;
}

/// Every folder counts as existing, because the tutorial may have unpacked or made it.
void change_folder(Run& run, const std::string& program, const Arguments& arguments) {
  constexpr const char* kPrevious = "previous folder";
  constexpr const char* kPushed = "pushed folders";
  const std::string current = run.full_path(".");
  const std::string pushed = run.variable(kPushed).value_or("");
  // The words before the last are options, such as the /d of cmd.exe.
  std::string next = run.full_path(arguments.empty() ? "~" : shell::without_marks(arguments.back()));
  if (program == "popd") {
    if (pushed.empty()) throw ParseFault{english("console.shell.no_pushed_folder"_msg)};
    next = pushed.substr(pushed.rfind('\n') + 1);
    run.set_variable(kPushed, pushed.substr(0, pushed.rfind('\n')));
  } else if (program == "pushd") {
    if (arguments.empty()) shell::refuse(english("console.shell.argument_missing"_msg));
    run.set_variable(kPushed, pushed + '\n' + current);
  } else if (arguments == Arguments{"-"}) {
    next = run.variable(kPrevious).value_or(current);
  }
  run.set_variable(kPrevious, current);
  run.set_variable(kFolderVariable, next);
  run.export_variable(kFolderVariable);
}

/// `wait` outlasts the producers that `&` has started. A consumer would never end.
void wait_for_producers(Run& run) {
  const auto is_busy = [](const Producer& client) { return client.tool && client.running && !client.tool.takes_input; };
  run.then_wait(secs(3600), [is_busy](const World& world) { return none_of(world.producers, is_busy); });
  run.then([&run, is_busy] {
    run.collect(-1);
    if (any_of(run.world().producers, is_busy)) throw ParseFault{english("console.shell.still_running"_msg)};
  });
}

void run_sleep(Run& run, Arguments& arguments) {
  const Duration span = take_seconds(arguments, "sleep");
  if (!arguments.empty()) shell::refuse_argument("sleep", arguments.front());
  if (run.is_piped() || run.is_in_background()) shell::refuse(english("console.shell.timed_pipe"_msg));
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
  const std::string line = fmt::format("{} {}", program, fmt::join(arguments, " "));
  const Result<Command> command = parse_command(shell::without_marks(line));
  if (!command || !is_question(command.value())) return false;
  shell::require_known(line);
  run.print(run.execute({command.value()}));
  return true;
}

/// Returns false for another program.
bool run_builtin(Run& run, const std::string& name, Arguments& arguments) {
  if (name == "export" || name == "unset") {
    change_variables(run, name, arguments);
  } else if (name == "cd" || name == "set-location" || name == "pushd" || name == "popd") {
    change_folder(run, name, arguments);
  } else if (name == "false") {
    run.return_false();
  } else if (name == "sleep") {
    run_sleep(run, arguments);
  } else if (name == "watch") {
    run_watch(run, arguments);
  } else if (name == "wait") {
    wait_for_producers(run);
  } else if (name == "bash" || name == "sh") {
    run_shell(run, std::move(arguments));
  } else {
    return name == "true" || name == ":" || ((name == "rm" || name == "del") && remove_files(run, arguments));
  }
  return true;
}

void run_container_tool(Run& run, const std::string& name, Arguments arguments) {
  if (name.ends_with("-compose")) arguments.insert(arguments.begin(), "compose");
  // The program in a container checks its own arguments.
  if (!is_among(arguments, "exec") && !is_among(arguments, "run")) require_known_values(arguments);
  run_docker(run, std::move(arguments));
}

[[noreturn]] void refuse_program(const Run& run, const std::string& program, const std::string& name) {
  const Equivalent equivalent = equivalent_of(name == "sed" && run.has_input() ? "cut" : name);
  if (!equivalent.sentence.empty()) throw NotSimulated{{equivalent.sentence}, equivalent.is_harmless};
  throw NotSimulated{{english("console.shell.unknown_program"_msg, program) +
                      suggestion(name, tool_names(), " (`help` lists the commands)", "kafka-")}};
}

}  // namespace

std::string take_first(Arguments& arguments) {
  if (arguments.empty()) throw ParseFault{english("console.shell.argument_missing"_msg)};
  std::string first = std::move(arguments.front());
  arguments.erase(arguments.begin());
  return first;
}

void run_program(Run& run, Arguments arguments) {
  static const RE2 kContainerTool("(docker|podman)(-compose)?");
  const std::string program = take_program(run, arguments);
  if (program.find_first_of("/\\", program.rfind(shell::kUnknownMark)) == std::string::npos) shell::require_known(program);
  const std::string name = tool_name(program);
  if (program.empty() || run_builtin(run, name, arguments) || run_query(run, program, arguments)) return;
  if (is_text_program(name)) return run_text_program(run, name, std::move(arguments));
  if (RE2::FullMatch(name, kContainerTool)) return run_container_tool(run, name, std::move(arguments));
  if (const ToolSyntax* tool = find_tool(name)) {
    require_known_values(arguments);
    return run_kafka_tool(run, *tool, arguments);
  }
  // The text of `kill $(pgrep -f server-2.properties)` names the node, although its value is unknown.
  for (std::string& word : arguments) word = shell::without_marks(word);
  if (!run_process_program(run, name, std::move(arguments))) refuse_program(run, program, name);
  // A server's log is not written.
  run.discard_new_files();
}

}  // namespace hw::scenario::terminal
