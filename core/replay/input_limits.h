// What the inputs do not cover. Every statement that says "none" or "first" asks here whether it may. Any thread.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "core/replay/summary.h"

namespace hw::replay {

/// What a statement claims to know completely.
enum class Knowledge : std::uint8_t {
  /// Each partition's leader and ISR, and so every failure and election.
  states,
  /// The states, and each topic's min ISR.
  min_isr,
  /// The states, and the order of what different nodes logged.
  order,
  truncations,
};

class InputLimits {
 public:
  InputLimits(const Timeline& timeline, const std::vector<Episode>& episodes);

  /// One clause for each thing that is missing, the most important first. It is empty if the inputs cover everything.
  Texts of(Knowledge knowledge, Period period) const;

 private:
  /// The parts of the period in which the broker may have run, and its server.log has nothing.
  std::vector<Period> without_server_log(std::int32_t broker, Period period) const;
  /// Whether the metadata log shows that every replica was in sync under the same leader, so that none had a reason to truncate.
  bool is_calm(Period period) const;
  /// Whether the period follows the broker's last line, and the other logs show nothing that it would have logged.
  bool is_idle(std::int32_t broker, Period period) const;
  bool has_episode(Period period) const;
  void add_server_logs(const std::vector<Period>& periods, Texts& limits) const;
  void add_state_change_logs(Texts& limits) const;
  void add_partitions(Period period, Texts& limits) const;
  void add_unseen_partitions(Texts& limits) const;
  void add_filtered_logs(Texts& limits) const;
  void add_unseen_replicas(Period period, Texts& limits) const;
  void add_failed_log_dirs(Period period, Texts& limits) const;
  void add_min_isr(Period period, Texts& limits) const;
  void add_brokers_still_down(Period period, Texts& limits) const;

  const Timeline& timeline_;
  const Incident& incident_;
  const Coverage& coverage_;
  const std::vector<Episode>& episodes_;
  /// When each broker is first known to have had a replica.
  std::map<std::int32_t, UnixMs> first_replica_ms_;
};

}  // namespace hw::replay
