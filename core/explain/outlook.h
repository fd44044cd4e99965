// Selects from the forecast: the next event, a coming loss or recovery, and the coming leaders.
#pragma once

#include <vector>

#include "core/api/snapshot.h"

namespace hw::explain {

/// What is still ahead of the moment shown, the nearest first. It is empty where nothing is known.
std::vector<const api::Coming*> expected_events(const api::Snapshot& snapshot);
/// The first of them, with those that come at the same moment.
std::vector<const api::Coming*> next_events(const api::Snapshot& snapshot);

/// The pointers are into the snapshot, and null if there is no such event.
struct Outlook {
  const api::Coming* next = nullptr;
  /// The first loss of records, and the first recovery of a partition, a producer or lost records. Either may be `next`.
  const api::Coming* loss = nullptr;
  const api::Coming* recovery = nullptr;
};

Outlook outlook_of(const api::Snapshot& snapshot);

/// Whether a partition is offline or under min ISR, or is forecast to be.
bool has_or_expects_outage(const api::Snapshot& snapshot);

struct ComingLeader {
  TopicPartition partition;
  BrokerId broker;
  Duration time_left;
};

/// The next leader of each partition that the forecast elects one for. A distant election counts only if writes wait for it.
std::vector<ComingLeader> coming_leaders(const api::Snapshot& snapshot);

/// Removes everything that predicts an outcome, for the time in which a lesson asks the learner to predict it.
void remove_forecasts(api::Snapshot& snapshot);
/// Removes the events of the forecast after `until`.
void limit_forecast(api::Snapshot& snapshot, Time until);

}  // namespace hw::explain
