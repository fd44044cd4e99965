// A producer's row of the delivery report, as a part of a snapshot. Plain data.
#pragma once

#include <cstdint>

namespace hw::api {

/// Each field counts records.
struct LedgerView {
  std::int64_t sent = 0, in_flight = 0, acked = 0, failed = 0;
  /// Acknowledged, and no longer in the leader's log.
  std::int64_t acked_then_lost = 0;
  /// Failed or unanswered, but in the log.
  std::int64_t kept_unacked = 0;
  /// Extra copies in the log.
  std::int64_t duplicated = 0;
  /// Stored after records that were created later.
  std::int64_t out_of_order = 0;
  /// Sent with acks=0, and those of them that no leader has.
  std::int64_t unconfirmed = 0, unconfirmed_lost = 0;
};

}  // namespace hw::api
