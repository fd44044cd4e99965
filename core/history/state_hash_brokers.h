// The part of the state hash for brokers and replicas. Disks, quotas and transfers count only once a run uses them, so that the
// hashes in sessions of release 0.1.0 still match.
#pragma once

#include "core/cluster/world/causes.h"
#include "core/history/value_hash.h"

namespace hw::history {

/// `Base` is a ValueHash, or another part of the hash.
template <class Base>
class BrokerHash : public Base {
 public:
  using Base::add;
  using Base::all;
  using Base::all_unless_default;

  void struct_(const Broker& b) {
    const auto& [id, rack, state, paused_from, state_since, generation, clean_shutdown, start_again, lose_on_start, state_event,
                 fault_event, power_loss, registered, fenced, epoch, applied, next_corr, next_wait, controller, controller_epoch,
                 controllers_tried, asked_controller, heartbeat_corr, heartbeat_sent, config, faults, disk_free, replicas,
                 replica_of_slot, fetchers, waiting_fetches, purgatory, purgatory_watched, inbox, deferred, topics_asked, groups,
                 transactions, shares, sessions, deletes, logger_levels, forwards, disks, quotas, sending, receiving, compaction] =
        b;
    all(id, rack, state, paused_from, state_since, generation, clean_shutdown, start_again, lose_on_start, state_event, fault_event,
        power_loss, registered, fenced, epoch, applied, next_corr, next_wait, controller, controller_epoch, controllers_tried,
        asked_controller, heartbeat_corr, heartbeat_sent, config, faults, disk_free, replicas, replica_of_slot, fetchers,
        waiting_fetches, purgatory, purgatory_watched, inbox, deferred, topics_asked, groups, transactions, shares, sessions,
        deletes, logger_levels, forwards);
    // Release 0.1.0 had two fields for its throttle here.
    all(0, 0, compaction);
    if (disks.capacity_event.v > 0 || causes::log_dirs(b).v > 0) {
      add(disks);
      for (const Replica& r : b.replicas) add(r.dir);
    }
    if (!quotas.leader.samples.empty() || !quotas.follower.samples.empty()) {
      all(quotas.leader.samples, quotas.follower.samples);
      for (const Replica& r : b.replicas) add(r.reached_leader_hw);
    }
    if (!sending.waiting.empty() || !receiving.waiting.empty()) all(sending, receiving);
  }
  void struct_(const Replica& r) {
    const auto& [tp, slot, log, hw_checkpoint, hosted, dir, role, leader, epoch, partition_epoch, epoch_start, isr, remotes,
                 pending_isr, waiting, readers, recovering, must_query_epoch, reached_leader_hw, throttle_reported, not_before,
                 frozen, slow, fault_event, cut_event] = r;
    (void)dir, (void)reached_leader_hw;  // The broker adds them.
    all(tp, slot, log, hw_checkpoint, hosted, role, leader, epoch, partition_epoch, epoch_start, isr, remotes, pending_isr, waiting,
        readers, recovering, must_query_epoch, not_before, frozen, slow, fault_event, cut_event);
    all_unless_default(throttle_reported);
  }
  void struct_(const BrokerRegistration& b) {
    const auto& [id, rack, registered, fenced, shutting_down, epoch, incarnation, shutdown_offset, last_contact, reported,
                 alive_versions, offline_replicas] = b;
    all(id, rack, registered, fenced, shutting_down, epoch, incarnation, shutdown_offset, last_contact, reported, alive_versions);
    all_unless_default(offline_replicas);
  }
  void struct_(const msg::Heartbeat& h) {
    const auto& [epoch, metadata, want_shutdown, offline_replicas] = h;
    all(epoch, metadata, want_shutdown);
    all_unless_default(offline_replicas);
  }
  void struct_(const LogDir& dir) {
    const auto& [path, replicas, used_at_most, offline, full, event] = dir;
    (void)used_at_most;  // It only saves work.
    all(path, replicas, offline, full, event);
  }
  void struct_(const TransferQueue::Transfer& transfer) {
    const auto& [message, bytes, ready, extra] = transfer;
    (void)message;  // The state adds the message itself.
    all(bytes, ready, extra);
  }
};

}  // namespace hw::history
