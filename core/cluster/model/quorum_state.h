// Several controllers and the metadata log that they share (KRaft). Values; changed by core/cluster/quorum.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "core/base/random.h"
#include "core/cluster/model/broker_state.h"
#include "core/cluster/model/fault_periods.h"

namespace hw {

/// What a controller is in its epoch (org.apache.kafka.raft.EpochState).
enum class QuorumRole : std::uint8_t { unattached, follower, prospective, candidate, leader, resigned };

/// Another controller, as the one that leads sees it.
struct QuorumFollower {
  std::int32_t id = -1;
  std::int64_t end = 0;             // of its log, as far as that is the leader's
  std::int64_t high_watermark = 0;  // that it knows
  Time heard;                       // its last fetch
  Time caught_up{-1};               // when it had all last; -1 us: never
  std::int64_t waits = 0;           // corr of a fetch that there was nothing for; 0: none
};

/// What a controller wrote of all that was in force at some offset.
struct QuorumSnapshot {
  std::int64_t end = 0;
  Time written;
};

struct ControllerNode {
  std::int32_t id = -1;
  bool combined = false;            // runs in the broker of that id, and lives and dies with it
  ProcessState state = ProcessState::running;
  std::int64_t generation = 1;      // of that broker's process
  EventSeq state_event{0};          // what put it into this state
  FaultPeriods outages;
  QuorumRole role = QuorumRole::follower;
  std::int32_t epoch = 1, leader = -1, voted = -1;
  msg::QuorumLog log;
  std::int64_t high_watermark = 0;
  Time patience;                    // until then it waits for others, and then does something about it
  Time wake = kNever;               // its next turn
  std::int64_t fetch = 0;           // corr of its fetch on the way; 0: none
  bool hears = false;               // its leader has answered since it follows him
  std::vector<std::int32_t> votes;  // it was given
  std::vector<QuorumFollower> followers;  // of who leads
  Time next_record;                 // of who leads: it writes one now and then, if only to hear who follows
  std::vector<MessagePlace> inbox;  // arrived while paused
  // voting
  bool joins = false;               // is to vote as soon as it has caught up
  bool left = false;                // it is no part of the cluster any more; its place stays, as timers name it
  Time next_join;                   // when it asks for that again
  std::int32_t lost = 0, refusals = 0;  // elections in a row, and votes of this one (before KIP-996)
  // its disk
  EventSeq fault_event{0};          // newest about it
  Duration disk_delay;              // each append takes so much longer
  Time disk_free;                   // when what is being written will be
  std::vector<std::pair<Time, std::optional<msg::Decision>>> writing;  // of who leads: in order, and when each is written
  std::int64_t start = 0;           // of its log: what was before stands in the oldest snapshot
  std::vector<QuorumSnapshot> snapshots;
  std::int64_t loads = 0;           // the end of a snapshot that it fetches; 0: none
  Time fetched;                     // when it asked last
  std::string rack;                 // The rack of a dedicated controller.
};

struct Quorum {
  std::vector<ControllerNode> controllers;  // none: one controller that never fails
  std::int32_t active = -1;         // who decides; -1: nobody does
  std::int32_t epoch = 1;           // of the newest who did
  std::int64_t in_force = 0;        // of the log: decisions up to here were carried out
  EventSeq event{0};                // newest about who leads
  Time since;                       // when that was
  Random random;
};

}  // namespace hw
