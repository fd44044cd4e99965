// What `play` and `check` found, as the XML that CI servers read. Values; any thread.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace hw::scenario {

/// A file that was played, or a random run.
struct Verdict {
  enum class Kind { passed, failed, faulty, skipped };  // The first three are the exit codes 0, 1 and 2.
  std::string name;
  Kind kind = Kind::passed;
  std::string text;  // why not; its first line is the message
  /// What a passed case has to report, such as warnings.
  std::string output = {};
  /// Only a case that ran in real time has it.
  std::optional<double> seconds = {};
};

/// Unless the verdicts have times, the same run gives the same file.
std::string junit_xml(const std::string& suite, const std::vector<Verdict>& verdicts);

}  // namespace hw::scenario
