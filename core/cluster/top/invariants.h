// What must hold after every event. A violation is a bug of ours, or a preset's known flaw, named as such.
#pragma once

#include <optional>
#include <string>

#include "core/cluster/world/world.h"

namespace hw::invariants {

/// What was true of a partition before, where a rule compares two moments.
struct Memory {
  struct Partition {
    BrokerId leader{-1};
    LeaderEpoch epoch{-1};       // of the leader below
    Offset high_watermark{0};    // of that leader in that epoch
    std::map<LeaderEpoch, BrokerId> leaders;  // who led which epoch, as brokers saw it
    Offset committed{0};         // the furthest any leader's high watermark has been, under clean elections
    LeaderEpoch committed_epoch{-1};  // of the record before it
    std::int32_t unclean_elections = 0;
  };
  std::vector<Partition> partitions;  // by slot
  /// A partition for a share group, at its newest leader.
  struct Shared {
    LeaderEpoch epoch{-1};
    std::int32_t state_epoch = -1;
    Offset start;
    std::map<Offset, share::Run> runs;
  };
  std::map<share::Key, Shared> shares;
  std::int64_t next_event = 1;  // the first that has not been checked
  std::map<std::int32_t, std::int32_t> controllers;  // who led the controllers in which epoch
  std::int64_t in_force = 0;                         // of the controllers' log, when it was looked at last,
  std::pair<std::int32_t, std::int64_t> in_force_epoch;  // and the epoch of its newest record, with its begin
  std::map<BrokerId, std::pair<std::int64_t, MetadataOffset>> metadata;  // how far each broker's process has read it
};

/// Checks one partition, all rules that need no memory of before.
std::optional<std::string> check_partition(const World& world, TopicPartition tp);
/// The same, and the rules over time; `memory` is brought up to date.
std::optional<std::string> check_partition(const World& world, TopicPartition tp, Memory& memory);
/// Share groups: a record is held by one member at most, what is acknowledged is given to nobody again, and nothing below the start offset.
std::optional<std::string> check_shares(const World& world, TopicPartition tp, Memory& memory);
/// Events: each is an act from outside or names an older event that led to it.
std::optional<std::string> check_causes(const World& world, Memory& memory);
/// Controllers: one leads an epoch, what is in force stays with a majority, and no broker goes back in what it has heard.
std::optional<std::string> check_quorum(const World& world, Memory& memory);
/// Groups: in a generation a partition has at most one owner.
std::optional<std::string> check_groups(const World& world);
/// Producers: an idempotent producer's records appear once and in order in the leader's log.
std::optional<std::string> check_idempotence(const World& world, TopicPartition tp);

}  // namespace hw::invariants
