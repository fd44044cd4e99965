// Answers what the inputs show of a node at a given time. It is a copy, so the incident may still change. Any thread.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <utility>
#include <vector>

#include "core/replay/incident.h"

namespace hw::replay {

/// The logs of a cluster are not copied in the same instant, and its clocks differ. A shorter gap in them does not count.
inline constexpr std::int64_t kCoverageSlackMs = 2000;
/// A broker halts right after its last log directory has failed.
inline constexpr std::int64_t kHaltMs = 30000;

/// In order of time, and with those that are at most `gap_ms` apart joined.
std::vector<Period> merged(std::vector<Period> periods, std::int64_t gap_ms = 0);
/// The parts of `whole` that are in none of the merged `periods`.
std::vector<Period> uncovered(Period whole, std::span<const Period> periods);

class Coverage {
 public:
  explicit Coverage(const Incident& incident);

  /// In order of time. The node of the metadata log is -1.
  std::span<const Period> periods(LogKind log, std::int32_t node) const;
  bool covers(LogKind log, std::int32_t node, UnixMs ms) const { return has(periods(log, node), {ms, ms}); }
  /// When the metadata log or the active controller's log would show a broker that fails.
  std::span<const Period> watched() const { return watched_; }
  bool is_watched(UnixMs ms) const { return has(watched_, {ms, ms}); }
  bool is_watched_throughout(Period period) const { return has(watched_, period); }
  /// The times without an active controller, oldest first. The last may end with the inputs.
  std::span<const Period> controller_gaps() const { return controller_gaps_; }
  bool lacks_controller(UnixMs ms) const { return has(controller_gaps_, {ms, ms}); }
  /// The time of the last line or record.
  UnixMs end() const { return end_; }

  /// The changes of the broker's status within the period, without those at its first moment.
  std::span<const BrokerChange> changes(std::int32_t broker, Period period) const;
  /// The broker's last change of status at or before `ms`, or null.
  const BrokerChange* change_at(std::int32_t broker, UnixMs ms) const;
  BrokerStatus status_at(std::int32_t broker, UnixMs ms) const;
  /// Whether the broker was down, and the inputs would have shown its start.
  bool is_known_down(std::int32_t broker, UnixMs ms) const;
  bool is_known_down_throughout(std::int32_t broker, Period period) const;

 private:
  static bool has(std::span<const Period> periods, Period part);

  std::map<std::pair<LogKind, std::int32_t>, std::vector<Period>> periods_;
  std::vector<Period> watched_;
  std::vector<Period> controller_gaps_;
  std::map<std::int32_t, std::vector<BrokerChange>> changes_;
  bool has_one_broker_ = false;
  UnixMs end_ = 0;
};

}  // namespace hw::replay
