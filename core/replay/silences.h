// A controller notices a failed broker late. These are the times between a broker's last sign of life and that moment. Any thread.
#pragma once

#include <cstdint>
#include <vector>

#include "core/replay/coverage.h"

namespace hw::replay {

struct Silence {
  /// An index into Incident::broker_changes: the fencing, or the end of the log of a broker that was never fenced.
  std::int32_t change = 0;
  std::int32_t broker = -1;
  Period period;
  /// The broker has failed by then. The controller waits for a whole session before it fences a broker.
  UnixMs latest_failure = 0;
  /// Where the failure belongs among other events. Without the session timeout, `period` only bounds it.
  UnixMs onset = 0;
  /// The broker's next start found no clean shutdown.
  bool is_crash = false;
  /// For some of the time, no controller could have fenced it.
  bool lacks_controller = false;
  bool is_timeout_known = false;
  /// No restart followed, so its process may have kept its connections open without answering.
  bool may_be_frozen = false;
  /// When it ran again, or -1.
  UnixMs returned = -1;
};

/// In the order of their changes.
std::vector<Silence> silences_of(const Incident& incident, const Coverage& coverage);

/// Kafka's default if the logs do not have the setting.
std::int64_t session_timeout_at(const Incident& incident, UnixMs ms);

}  // namespace hw::replay
