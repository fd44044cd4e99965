#include "core/cluster/model/broker_state.h"

#include <algorithm>

namespace hw {

Broker::Broker() = default;
Broker::Broker(const Broker&) = default;
Broker::Broker(Broker&&) noexcept = default;
Broker& Broker::operator=(const Broker&) = default;
Broker& Broker::operator=(Broker&&) noexcept = default;
Broker::~Broker() = default;

bool Broker::has_offline_dir() const { return std::ranges::any_of(disks.dirs, &LogDir::offline); }

const char* state_word(ProcessState state) {
  static constexpr const char* kWords[] = {"starting", "running", "shutting down", "stopped", "killed", "paused"};
  return kWords[static_cast<std::size_t>(state)];
}

void Replica::append(const LogEntry& entry, const LogConfig& config) {
  flushed = std::clamp(flushed, log.start(), log.end());
  log.append(entry, {config.segment_bytes, config.segment_ms});
  if (log.end() - flushed >= config.flush_messages) flushed = log.end();
}

}  // namespace hw
