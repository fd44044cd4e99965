// A fault for `verify`: a scenario file with variables, and with directives that wait for the application's traffic.
// docs/verify.md describes the format. Values; any thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/base/types.h"

namespace hw::verify {

inline constexpr std::string_view kBaseline = "baseline";
/// The default length of `@outage`. It exceeds 30 s, the usual request.timeout.ms and a common deadline in applications.
inline constexpr std::int32_t kOutageSeconds = 35;

/// What an application must do for a fault to concern it.
enum class Need : std::uint8_t { produce, group, transactions, acks, commits, followers, min_isr, members };
/// What `@await` counts.
enum class Trigger : std::uint8_t { traffic, produce, fetch, commit, failure, join };

struct FaultStep {
  enum class Kind : std::uint8_t { command, await, release, burst, restart, outage };

  Kind kind = Kind::command;
  std::size_t line = 0;
  /// A scenario line, with its variables.
  std::string command;
  Trigger trigger = Trigger::traffic;
  std::int64_t count = 1;
  /// The default is that of the run.
  std::optional<Duration> timeout;
  /// The fault continues after the timeout.
  bool optional = false;
  /// The awaited request stays out of the cluster until `@release`, `@restart` or the next `@await`.
  bool hold = false;
  /// The awaited write is one of the producer with the weakest acks.
  bool weakest = false;
  /// The awaited traffic is a write if the baseline had one, or else a commit.
  bool writes = false;
  /// The held request of the killed process reaches no broker.
  bool drop = false;
};

struct FaultScript {
  std::string name;
  /// Empty for a built-in fault.
  std::string path;
  /// The file's first comment line.
  std::string description;
  std::set<Need> needs;
  std::vector<FaultStep> steps;
  /// Stopping is a right response to its error, so an application that stalls is started again.
  bool may_stop = false;

  bool restarts_application() const;
  bool has_outage() const;
};

using Variables = std::map<std::string, std::string>;

/// Fails with the name of the first variable that has no value.
Result<std::string> substitute(const std::string& line, const Variables& variables);
/// An error starts with `path` and the line.
Result<FaultScript> parse_fault(const std::string& path, std::string_view text);
Result<FaultScript> load_fault(const std::string& path);
/// The files of resources/faults. The baseline is first.
const std::vector<FaultScript>& built_in_faults();

}  // namespace hw::verify
