// The process of the application under test, with all that it starts. One thread, which must outlive the process.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/system/system.h"
#include "core/verify/application_reports.h"

namespace hw::verify {

inline constexpr std::int64_t kOutputBytesMax = std::int64_t{64} << 20;

class Application {
 public:
  /// Its output goes to `log_stem` + ".out" and ".err".
  Application(std::vector<std::string> command, const std::string& bootstrap, const std::string& log_stem, ReportPatterns patterns);
  /// A shell line that belongs to this application's run. It has its variables, and adds to its reports.
  std::unique_ptr<Application> helper(const std::string& line, const std::string& log_stem) const;
  ~Application() { kill(); }
  Application(const Application&) = delete;
  Application& operator=(const Application&) = delete;

  Status start();
  /// It applies to the next start.
  void set_variable(const std::string& name, std::string value) { program_.environment[name] = std::move(value); }
  /// Reads new output, and notices the end of the process.
  void poll();
  /// Sends SIGTERM to its process group. It then counts as running until the whole group has ended.
  void ask_to_stop();
  /// Sends SIGKILL, and returns when the process has ended.
  void kill();

  bool is_running() const { return process_.has_value(); }
  /// Set if it has ended without kill(). A negative value is a signal.
  std::optional<int> exit_status() const { return exit_status_; }
  /// It was killed because it wrote more than kOutputBytesMax.
  bool has_flooded() const { return flooded_; }
  bool has_partial_line() const { return !output_.partial_line.empty() || !errors_.partial_line.empty(); }
  const ApplicationReports& reports() const { return *reports_; }
  /// Such as "exited with status 3 (no settings)".
  std::string how_it_ended() const;

 private:
  /// The last line of its standard error, or else of its standard output.
  std::string last_words() const;

  struct LogReader {
    OutputStream stream;
    std::int64_t bytes_read = 0;
    std::string partial_line = {};
  };

  /// Returns whether there was anything to read.
  bool read_output();
  bool read_lines(const std::string& log, LogReader& reader);
  int end_all_processes();

  os::Program program_;
  std::optional<int> process_;
  std::optional<int> exit_status_;
  bool flooded_ = false, stopping_ = false;
  /// The variable by which its processes are found.
  std::string marker_;
  LogReader output_{OutputStream::standard}, errors_{OutputStream::error};
  std::shared_ptr<ApplicationReports> reports_ = std::make_shared<ApplicationReports>();
};

/// The command with the path of its program. An error says why it cannot run.
Result<std::vector<std::string>> resolve_command(std::vector<std::string> command);

}  // namespace hw::verify
