// Shared by the files that implement core/cluster/quorum/quorum.h.
#pragma once

#include <string>
#include <vector>

#include "core/cluster/world/controllers.h"
#include "core/cluster/world/world.h"

namespace hw::quorum {

constexpr Duration kRetry = millis(100);
constexpr Duration kFetchWait = millis(500);  // so long the one that leads keeps a fetch that there is nothing for (KafkaRaftClient.MAX_FETCH_WAIT_MS)
constexpr std::int64_t kRecordBytes = 72;     // a batch of one small record

inline bool runs(const ControllerNode& c) { return c.state == ProcessState::running; }
inline NodeId node(const ControllerNode& c) { return controller_node(c.id); }
using controllers::majority;
using controllers::votes;
ControllerNode* find(World& world, std::int32_t id);
/// Errors: the cluster has a single controller, or none with that id that has not left.
Result<ControllerNode*> find_member(World& world, std::int32_t id);
inline Error only_one() { return {ErrorCode::INVALID_REQUEST, "quorum.error.single_controller"_msg}; }
/// The one that decides; null: nobody does.
ControllerNode* leading(World& world);
/// Its process begins; its log is as it was.
void begin_start(World& world, ControllerNode& c);
/// Its next turn is then, if not earlier.
void wake_at(World& world, ControllerNode& c, Time when);

/// A line in the event log. Cause: what happened last to a controller, or to a way between nodes.
EventSeq tell(World& world, EventTone tone, TextId title, Because because, Texts args);

// --- quorum_election.cpp
void leads_no_more(World& world, ControllerNode& c);
/// Hears of a newer epoch, in which nobody leads that it knows of.
void enter(World& world, ControllerNode& c, std::int32_t epoch);
void follow(World& world, ControllerNode& c, std::int32_t epoch, std::int32_t leader);
/// Its leader has said that it leads no more, and who shall.
void on_end_of_epoch(World& world, ControllerNode& c, const msg::EndQuorumEpoch& end);
/// Nobody follows: it leads no more.
void resign(World& world, ControllerNode& c);
/// It stops, or votes no more: names who has most, so that nobody has to miss it first.
void name_successors(World& world, const ControllerNode& c);
/// It is no voter any more, as a majority of the others knows.
void step_down(World& world, ControllerNode& c);
void on_patience_over(World& world, ControllerNode& c);
void on_vote(World& world, ControllerNode& c, const msg::Message& m, const msg::Vote& vote);
void on_vote_answer(World& world, ControllerNode& c, const msg::Message& m, const msg::VoteAnswer& answer);

// --- quorum_log.cpp
void fetch(World& world, ControllerNode& c, std::int32_t from);
void on_fetch(World& world, ControllerNode& c, const msg::Message& m, const msg::QuorumFetch& request);
void on_fetch_answer(World& world, ControllerNode& c, const msg::Message& m, const msg::QuorumFetchAnswer& answer);
/// Fetches that wait for too long are answered with nothing new.
void answer_patient(World& world, ControllerNode& leader);
/// The leader writes a record, which takes as long as its disk takes; without a decision only to be heard.
void append(World& world, ControllerNode& leader, std::optional<msg::Decision> decision);
/// The record is there.
void write(World& world, ControllerNode& leader, std::optional<msg::Decision> decision);
void write_due(World& world, ControllerNode& leader);
/// All that a majority has is in force.
void commit(World& world, ControllerNode& leader);
inline std::int32_t last_epoch(const msg::QuorumLog& log) { return log.epochs.empty() ? 0 : log.epochs.back().first; }

// --- quorum_snapshots.cpp
/// Writes one where it is time, and cuts the log.
void keep_snapshots(World& world, ControllerNode& c);
/// The leader's log begins behind where this one ends.
void fetch_snapshot(World& world, ControllerNode& c, std::int32_t from, std::int64_t end);
void on_fetch_snapshot(World& world, ControllerNode& c, const msg::Message& m, const msg::FetchSnapshot& request);
/// False: it was not what it waits for.
bool on_snapshot(World& world, ControllerNode& c, const msg::Message& m, const msg::FetchSnapshotAnswer& answer);

// --- quorum_voters.cpp
/// Asks the leader to let it vote, where it is to.
void ask_to_vote(World& world, ControllerNode& c);
void on_join(World& world, ControllerNode& leader, std::int32_t who);
/// A change of the voters is in force.
void voters_changed(World& world, ControllerNode& leader, const msg::Decision& decision);

}  // namespace hw::quorum
