#include "core/verify/application.h"

#include <fmt/format.h>

#include <atomic>
#include <filesystem>
#include <fstream>

#include "core/base/printable.h"
#include "core/base/secrets.h"
#include "core/base/strings.h"
#include "core/server/ctl.h"
#include "core/system/command_line.h"
#include "core/system/output_file.h"
#include "core/system/paths.h"

namespace hw::verify {
namespace {

/// Every process of a run inherits this variable, also one that leaves its process group.
constexpr const char* kRunVariable = "HIGHWATER_VERIFY_RUN";
/// A helper is found by this one, so that its end does not kill the application.
constexpr const char* kHelperVariable = "HIGHWATER_VERIFY_HELPER";
constexpr const char* kBrokersVariable = "KAFKA_BROKERS";
constexpr std::size_t kOutputChunkBytes = std::size_t{1} << 18;
constexpr std::size_t kLastWordsBytes = 300;
constexpr std::int64_t kTailBytes = 8192;

std::string read_log(const std::string& path, std::int64_t from, std::size_t most) {
  std::ifstream file(path, std::ios::binary);
  file.seekg(from);
  std::string bytes(most, '\0');
  file.read(bytes.data(), std::ssize(bytes));
  bytes.resize(static_cast<std::size_t>(file.gcount()));
  return bytes;
}

}  // namespace

Application::Application(std::vector<std::string> command, const std::string& bootstrap, const std::string& log_stem,
                         ReportPatterns patterns)
    : marker_(kRunVariable) {
  static std::atomic<int> runs = 0;
  reports_->patterns = std::move(patterns);
  program_.line = std::move(command);
  program_.log = log_stem + ".out";
  program_.error_log = log_stem + ".err";
  // Python buffers its output in a file, and a killed process would lose the lines that it has printed.
  program_.environment = {{kBrokersVariable, bootstrap},
                          {server::kControlVariable, server::kNoControl},
                          {"PYTHONUNBUFFERED", "1"},
                          {kRunVariable, fmt::format("{}-{}", os::own_process(), ++runs)}};
  std::error_code ignored;
  std::filesystem::remove(program_.log, ignored);
  std::filesystem::remove(program_.error_log, ignored);
}

std::unique_ptr<Application> Application::helper(const std::string& line, const std::string& log_stem) const {
  auto helper =
      std::make_unique<Application>(os::shell_line(line), program_.environment.at(kBrokersVariable), log_stem, ReportPatterns{});
  helper->marker_ = kHelperVariable;
  helper->set_variable(kHelperVariable, helper->program_.environment.at(kRunVariable));
  helper->set_variable(kRunVariable, program_.environment.at(kRunVariable));
  helper->reports_ = reports_;
  return helper;
}

Status Application::start() {
  const Result<int> started = os::start(program_);
  if (!started)
    return Error{started.error().code,
                 fmt::format("{} cannot be started: {}", printable(program_.line.front()), started.error().text)};
  process_ = started.value();
  exit_status_.reset();
  stopping_ = false;
  return Done{};
}

bool Application::read_lines(const std::string& log, LogReader& reader) {
  if (os::size_of_open_file(log) <= reader.bytes_read) return false;
  const std::string bytes = read_log(log, reader.bytes_read, kOutputChunkBytes);
  reader.bytes_read += std::ssize(bytes);
  std::string& text = reader.partial_line;
  text += bytes;
  std::size_t begin = 0;
  for (std::size_t end = 0; (end = text.find('\n', begin)) != std::string::npos; begin = end + 1)
    reports_->read_line(std::string_view(text).substr(begin, end - begin), reader.stream);
  text.erase(0, begin);
  return !bytes.empty();
}

bool Application::read_output() {
  const bool has_patterns = reports_->patterns.confirmed || reports_->patterns.processed;
  const bool read_errors = has_patterns && read_lines(program_.error_log, errors_);
  return read_lines(program_.log, output_) || read_errors;
}

int Application::end_all_processes() {
  os::send(*process_, os::Signal::kill);
  os::wait_for(*process_);
  const int status = os::reap(*process_).value_or(0);
  process_.reset();
  os::kill_processes_with(marker_, program_.environment.at(marker_));
  flooded_ = flooded_ || os::size_of_open_file(program_.log) + os::size_of_open_file(program_.error_log) > kOutputBytesMax;
  if (flooded_) {
    // The start of a flood is enough to see what it is.
    for (const std::string& log : {program_.log, program_.error_log})
      (void)os::replace_file(log, read_log(log, 0, kOutputChunkBytes));
    return status;
  }
  while (read_output()) {
  }
  for (LogReader* reader : {&output_, &errors_}) {
    // A line that a signal has cut off may have only a part of its id.
    if (status == 0) reports_->read_line(reader->partial_line, reader->stream);
    reader->partial_line.clear();
  }
  return status;
}

void Application::poll() {
  if (!process_) return;
  if (os::size_of_open_file(program_.log) + os::size_of_open_file(program_.error_log) > kOutputBytesMax) return kill();
  read_output();
  // A start script ends on SIGTERM at once, while the program that it started is still shutting down.
  if (os::has_ended(*process_) && !(stopping_ && os::group_is_running(*process_))) exit_status_ = end_all_processes();
}

void Application::ask_to_stop() {
  stopping_ = true;
  if (process_) os::send(*process_, os::Signal::end);
}

void Application::kill() {
  if (process_) end_all_processes();
}

std::string Application::last_words() const {
  // Reports are shared more widely than logs. A line is cut only after its redaction, which needs the name before a secret.
  const auto tail_of = [](const std::string& log) {
    return '\n' + redact_secrets(read_log(log, std::max<std::int64_t>(0, os::size_of_open_file(log) - kTailBytes), kTailBytes));
  };
  // Go prints the reason of a panic before the stacks.
  const std::string errors = tail_of(program_.error_log);
  if (const std::size_t panic = errors.rfind("\npanic: "); panic != std::string::npos)
    return printable(errors.substr(panic + 1, std::min(errors.find('\n', panic + 1) - panic - 1, kLastWordsBytes)));
  for (const std::string& text : {errors, tail_of(program_.log)}) {
    const std::string tail(trim(std::string_view(text).substr(text.size() - std::min(text.size(), kLastWordsBytes))));
    if (!tail.empty()) return printable(tail.substr(tail.rfind('\n') + 1));
  }
  return {};
}

std::string Application::how_it_ended() const {
  const int status = exit_status_.value_or(0);
  const std::string ending =
      status < 0 ? fmt::format("was ended by signal {}", -status) : fmt::format("exited with status {}", status);
  const std::string words = last_words();
  return words.empty() ? ending : fmt::format("{} ({})", ending, words);
}

Result<std::vector<std::string>> resolve_command(std::vector<std::string> command) {
  const auto refuse = [](std::string why) { return Error{ErrorCode::INVALID_REQUEST, std::move(why)}; };
  if (command.empty()) return refuse("no command was given. Use: verify [options] -- COMMAND");
  std::string& program = command.front();
  std::optional<std::string> path = program.find_first_of("/\\") != std::string::npos ? os::program_at(program) : std::nullopt;
  if (!path && !program.empty()) path = os::find_program(program, {});
  if (path) {
    program = *path;
    return command;
  }
  std::string hint = "Check its path";
  if (os::program_at(program)) hint = fmt::format("Write .{} before a program in this directory", os::kShellIsCmd ? '\\' : '/');
  if (program.contains(' '))
    hint = fmt::format("To run a shell line, use: -- {}", os::kShellIsCmd ? R"(cmd /c "LINE")" : "sh -c 'LINE'");
  return refuse(fmt::format("the command '{}' was not found. {}", printable(program), hint));
}

}  // namespace hw::verify
