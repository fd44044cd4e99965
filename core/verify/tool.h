// `highwater verify`: runs an application against each fault, and reports what became of its records. Main thread.
#pragma once

#include <cstdint>
#include <iosfwd>
#include <string>
#include <vector>

#include "core/verify/fault_script.h"

namespace hw::verify {

/// They are named after the plain lines that they replace.
inline constexpr const char* kConfirmedOption = "--confirmed";
inline constexpr const char* kProcessedOption = "--processed";

struct ToolOptions {
  std::vector<std::string> command;
  /// Names of faults, and files with further ones.
  std::vector<std::string> only, skip, fault_files;
  std::string expect = "at-least-once";
  /// NAME[:PARTITIONS[:RF[:key=value,...]]]
  std::vector<std::string> topics;
  /// TOPIC or TOPIC=FILE
  std::string feed;
  std::int32_t records = 200;
  bool feed_first = false;
  /// Regular expressions for the application's own log lines.
  std::string confirmed, processed;
  /// Shell lines.
  std::string before, drive;
  /// An empty preset is the newest. The settings are key=value.
  std::string preset;
  std::vector<std::string> settings;
  /// 0 chooses by the number of cores.
  std::int32_t jobs = 0;
  std::int32_t timeout_s = 20;
  std::int32_t outage_s = kOutageSeconds;
  std::string folder = "verify-out";
  std::string junit;
  bool json = false, list = false, allow_unjudged = false;
  /// The name of this program, for the commands that repeat a run.
  std::string program = "highwater";
};

/// Returns 0 if it passed, 1 for a finding, 2 if a run could not be judged, and 130 after Ctrl-C.
int run_tool(const ToolOptions& options, std::ostream& out, std::ostream& err);

}  // namespace hw::verify
