// What the files of the consumer share.
#pragma once

#include <string>
#include <vector>

#include "core/cluster/clients/consumer.h"
#include "core/cluster/world/world.h"

namespace hw::consumer {

ConsumedPartition* assigned(Consumer& c, TopicPartition tp);
bool is_asking(const Consumer& c, ClientAsk what, BrokerId to);
void remember_error(World& world, Consumer& c, ErrorCode error, const std::string& text);
/// An error no retry mends: the consumer ends with it.
void die(World& world, Consumer& c, ErrorCode error, const std::string& text);
/// KafkaConsumer.close(): it commits, leaves its group and then ends.
void close(World& world, Consumer& c);
/// The end: nothing is waited for any more.
void finish(World& world, Consumer& c, Because because);
Duration backoff(const Consumer& c, std::int32_t attempt = 1);
/// Errors that say that leaders are elsewhere.
bool stale_metadata(ErrorCode error);
/// Errors of a coordinator that only another configuration can fix. The consumer stops on these, and retries all others.
bool is_fatal(ErrorCode error);

// --- consumer_group.cpp ---
/// What is due towards the group: find the coordinator, join, heartbeats, commits, leaving.
void group_step(World& world, Consumer& c);
void on_found(World& world, Consumer& c, const msg::FindCoordinatorAnswer& answer);
void on_joined(World& world, Consumer& c, const msg::JoinAnswer& answer);
void on_synced(World& world, Consumer& c, const msg::SyncAnswer& answer);
void on_heartbeat(World& world, Consumer& c, ErrorCode error);
void on_committed(World& world, Consumer& c, ErrorCode error);
/// The coordinator did not answer.
void group_request_lost(World& world, Consumer& c, ClientAsk what);
/// Partitions came or went: the leader of a group shares them out anew.
void metadata_changed(Consumer& c);
void lose_coordinator(World& world, Consumer& c);
Time next_group_step(const World& world, const Consumer& c);

void find_coordinator(World& world, Consumer& c);
/// Commits the positions that changed. Returns false if there are none.
bool commit(World& world, Consumer& c);
void auto_commit_step(World& world, Consumer& c);
void join_again(World& world, Consumer& c, Duration after = {});
void forget_membership(World& world, Consumer& c, bool member_too);
/// Returns false for a static member of a classic group, which sends nothing.
bool send_leave(World& world, Consumer& c);
bool revokes_any(const Consumer& c, const std::vector<TopicPartition>& assignment);
bool take_share(Consumer& c, std::vector<TopicPartition> share);
/// Reports the partitions that it is assigned, in a consumer group or a share group.
void report_share(World& world, const Consumer& c);

// --- consumer_heartbeat.cpp: group.protocol=consumer ---
void consumer_protocol_step(World& world, Consumer& c);
void send_consumer_heartbeat(World& world, Consumer& c, ClientAsk what, std::int32_t epoch);
void on_consumer_heartbeat(World& world, Consumer& c, const msg::ConsumerHeartbeatAnswer& answer);

// --- consumer_poll.cpp ---
/// Runs the application, and calls group_step and fetch_step as its calls of poll() do.
void poll_loop_step(World& world, Consumer& c);
Time next_poll_loop_step(const World& world, const Consumer& c);
/// Any commit has ended. NETWORK_EXCEPTION means that its response was lost.
void on_sync_commit(World& world, Consumer& c, ErrorCode error);
/// Abandons the records of the last poll() that are not processed yet, and seeks back to them.
void return_batch(Consumer& c);

// --- consumer_share.cpp: what a member of a share group does instead of the two others ---
void share_step(World& world, Consumer& c);
void on_share_heartbeat(World& world, Consumer& c, const msg::ShareHeartbeatAnswer& answer);
void on_shared(World& world, Consumer& c, const msg::ShareFetchAnswer& answer);
/// Its process is gone: brokers see its connections end.
void break_connections(World& world, Consumer& c);
Time next_share_step(const World& world, const Consumer& c);

// --- consumer_fetch.cpp ---
/// What is due towards leaders: positions and fetches.
void fetch_step(World& world, Consumer& c);
void on_committed_offsets(World& world, Consumer& c, const msg::OffsetFetchAnswer& answer);
void on_listed(World& world, Consumer& c, const msg::ListOffsetsAnswer& answer);
void on_fetched(World& world, Consumer& c, BrokerId from, const msg::FetchAnswer& answer);
/// The replica that the consumer would fetch from, or kNoBroker.
BrokerId read_from(const World& world, const Consumer& c, const ConsumedPartition& p);
void fetch_lost(World& world, Consumer& c, BrokerId from);
Time next_fetch_step(const World& world, const Consumer& c);

// --- consumer_epochs.cpp ---
/// Whether the place where it reads must first be looked up in the log of a new leader.
bool must_check(const World& world, const Consumer& c, const ConsumedPartition& p);
void ask_epochs(World& world, Consumer& c);
void on_epoch_end(World& world, Consumer& c, const msg::EpochAnswer& answer);

}  // namespace hw::consumer
