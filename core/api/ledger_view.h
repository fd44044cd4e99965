// A producer's row of the delivery report, as a part of a snapshot. Plain data.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <map>
#include <string>
#include <utility>

#include "core/base/types.h"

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

  LedgerView& operator+=(const LedgerView& other) {
    using L = LedgerView;
    for (const auto count : {&L::sent, &L::in_flight, &L::acked, &L::failed, &L::acked_then_lost, &L::kept_unacked, &L::duplicated,
                             &L::out_of_order, &L::unconfirmed, &L::unconfirmed_lost})
      this->*count += other.*count;
    return *this;
  }
};

/// A run of lost records, newest last in ProducerView::lost.
struct LostView {
  TopicPartition partition;
  std::string partition_name;
  Offset first;
  std::int64_t count = 0;
  LeaderEpoch epoch;             // they were written under this epoch
  BrokerId acked_by{-1};         // the leader that acknowledged them
  EventSeq election{0};          // the event of the election that left them out
  bool lacked_acks_all = false;  // They are known to have had acks=0 or acks=1.
};

/// Acknowledged records of a partition that no leader's log holds now.
struct LostCount {
  TopicPartition partition;
  std::int64_t records = 0;
  bool operator==(const LostCount&) const = default;
};

/// The records that one election left out of one partition, including those that the deposed leader accepted afterwards.
/// Those that a later election has brought back do not count.
using ElectionLosses = std::map<std::pair<TopicPartition, EventSeq>, std::int64_t>;

}  // namespace hw::api
