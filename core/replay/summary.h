// Answers the first questions about an incident. Any thread.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/api/replay.h"
#include "core/replay/timeline.h"

namespace hw::replay {

/// A time in which a partition was in one condition.
struct Episode {
  /// Each partition is in the worst one that applies. `unknown` is a time after its first known state.
  enum class Condition : std::uint8_t { under_replicated, under_min_isr, offline, unknown };

  Condition condition = Condition::offline;
  std::int32_t topic = 0;
  std::int32_t partition = 0;
  UnixMs from = 0;
  UnixMs to = 0;
  /// It had not ended when the inputs did, or when the state became unknown.
  bool is_open = false;
  Source begin;
  Source end;
};

/// By topic, partition and time.
std::vector<Episode> episodes_of(const Timeline& timeline);

/// The step of the first failure, if there is one.
std::optional<std::size_t> first_failure(const Timeline& timeline);

/// Each list in it is cut to its most important entries, and says how many it leaves out.
std::vector<api::Statement> summary_of(const Timeline& timeline, const std::vector<Episode>& episodes);

/// An incident with everything that is derived from it.
struct Replay {
  explicit Replay(Incident incident)
      : timeline(std::move(incident)), episodes(episodes_of(timeline)), summary(summary_of(timeline, episodes)) {}

  Timeline timeline;
  std::vector<Episode> episodes;
  std::vector<api::Statement> summary;
};

}  // namespace hw::replay
