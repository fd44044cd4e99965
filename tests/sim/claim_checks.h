// Checks a claim against the raw acknowledgements, reads, logs and metadata. It shares no code with core/explain.
#pragma once

#include <vector>

#include "core/cluster/top/cluster.h"
#include "core/explain/claim.h"
#include "tests/sim/raw_history.h"

namespace hw::tests::experiment {

struct RawEvidence {
  const Cluster& cluster;
  const RawHistory& history;
  /// A client that is only delayed counts as stalled after 10 s, and not after 1 s.
  bool has_delays = false;
};

bool is_true(const explain::Claim& claim, const RawEvidence& evidence);

/// The clients that have had a record to write or read on some partition for that long, and have made no progress there.
std::vector<ClientIndex> silent_clients(const RawEvidence& evidence, Duration limit);

}  // namespace hw::tests::experiment
