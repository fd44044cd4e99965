// The part of the state hash for consumers and their requests. A field counts only once a run uses it, if release 0.1.0 did not
// have it.
#pragma once

#include <string>

#include "core/history/value_hash.h"

namespace hw::history {

/// `Base` is a ValueHash, or another part of the hash.
template <class Base>
class ConsumerHash : public Base {
 public:
  using Base::add;
  using Base::all;
  using Base::all_unless_default;

  void struct_(const ConsumedPartition& x) {
    const auto& [tp, position, committed, high_watermark, epoch, checked, asked_committed, not_before, preferred_replica,
                 preferred_until, fetched, blocked_by] = x;
    all(tp, position, committed, high_watermark, epoch, checked, asked_committed, not_before, preferred_replica, preferred_until);
    all_unless_default(fetched, blocked_by);
  }
  void struct_(const Consumer& x) {
    const auto& [index, name, group, topics, running, real, software, connections, given, settings, net, phase, coordinator, member,
                 generation, leader, assignor, rejoin, leave_after_commit, counted, assigned, join_not_before, find_not_before,
                 offsets_not_before, find_failures, next_heartbeat, heartbeat_answered, next_commit, committing, closing_until,
                 records_read, last_error, last_error_text, last_error_at, event, wake, reading, loop, kept_progress,
                 progress_keeper] = x;
    (void)kept_progress, (void)progress_keeper;  // They only observe.
    all(index, name, group, topics, running, real, software, connections, given, settings, net, phase, coordinator, member,
        generation, leader, assignor, rejoin, leave_after_commit, counted, assigned, join_not_before, find_not_before,
        offsets_not_before, find_failures, next_heartbeat, heartbeat_answered, next_commit, committing, closing_until,
        records_read);
    // A real consumer's error is only noted for `why error`, and release 0.1.0 did not note it.
    if (real)
      all(ErrorCode::NONE, std::string(), Time{});
    else
      all(last_error, last_error_text, last_error_at);
    all(event, wake, reading);
    if (loop.active) add(loop);
  }
  void struct_(const ConsumerSettings& x) {
    const auto& [offset_reset, assignors, session_timeout, heartbeat_interval, max_poll_interval, auto_commit, commit_interval,
                 fetch_max_wait, fetch_min_bytes, partition_fetch_bytes, rack, read_committed, allow_auto_create, retry_backoff,
                 retry_backoff_max, request_timeout, metadata_max_age, max_poll_records, record_limit, share, work, answer,
                 consumer_protocol, instance, commit, poison_partition, poison_offset, skip_poison] = x;
    all(offset_reset, assignors, session_timeout, heartbeat_interval, max_poll_interval, auto_commit, commit_interval,
        fetch_max_wait, fetch_min_bytes, partition_fetch_bytes, rack, read_committed, allow_auto_create, retry_backoff,
        retry_backoff_max, request_timeout, metadata_max_age, max_poll_records, record_limit, share, work, answer);
    all_unless_default(consumer_protocol, instance, commit, poison_partition, poison_offset, skip_poison);
  }
  void struct_(const msg::GroupHeartbeat& x) {
    const auto& [group, member, generation, instance] = x;
    all(group, member, generation);
    all_unless_default(instance);
  }
  void struct_(const msg::JoinGroup& x) {
    const auto& [group, member, client, session_timeout, rebalance_timeout, assignors, subscription, instance] = x;
    all(group, member, client, session_timeout, rebalance_timeout, assignors, subscription);
    all_unless_default(instance);
  }
  void struct_(const msg::OffsetCommit& x) {
    const auto& [group, member, generation, offsets, instance] = x;
    all(group, member, generation, offsets);
    all_unless_default(instance);
  }
  void struct_(const msg::SyncGroup& x) {
    const auto& [group, member, generation, assignments, instance] = x;
    all(group, member, generation, assignments);
    all_unless_default(instance);
  }
};

}  // namespace hw::history
