// The process of the application under test, with all that it starts. One thread, which must outlive the process.
#pragma once

#include <cstdint>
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
  Application(std::vector<std::string> command, const std::string& bootstrap, const std::string& log_stem);
  ~Application() { kill(); }
  Application(const Application&) = delete;
  Application& operator=(const Application&) = delete;

  Status start();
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
  bool has_partial_line() const { return !partial_line_.empty(); }
  const ApplicationReports& reports() const { return reports_; }
  /// The last line of its standard error, or else of its standard output.
  std::string last_words() const;

 private:
  /// Returns whether there was anything to read.
  bool read_output();
  int end_all_processes();

  os::Program program_;
  std::optional<int> process_;
  std::optional<int> exit_status_;
  bool flooded_ = false, stopping_ = false;
  std::int64_t bytes_read_ = 0;
  std::string partial_line_;
  ApplicationReports reports_;
};

/// The command with the path of its program. An error says why it cannot run.
Result<std::vector<std::string>> resolve_command(std::vector<std::string> command);

}  // namespace hw::verify
