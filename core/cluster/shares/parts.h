// What the files of this folder share.
#pragma once

#include "core/cluster/shares/shares.h"
#include "core/cluster/world/world.h"

namespace hw::share {

inline constexpr std::int32_t kTriesMax = 5;  // of a question to a share coordinator, and of dead letters
inline constexpr Duration kRequestTimeout = secs(30);
/// After so many tries, one at least (ExponentialBackoffManager; recorded-rules/dead-letters.txt).
constexpr Duration backoff(std::int32_t tries) { return secs(1) * (std::int64_t{1} << tries); }

std::int64_t start_timer(World& world, Broker& broker, PendingTimer timer, Duration after);

// --- leader.cpp -----------------------------------------------------------------------------------------------------------------------
/// Null where the broker does not lead it.
Replica* led(World& world, Broker& broker, TopicPartition tp);
/// What led to it that the group reads here: for what a silence brings about.
EventSeq event_of(const World& world, const Key& key, const Partition& p);
/// {0} is the group, {1} the records, {2} the partition; `args` follow. `cause`: where nothing is being done now that led to it.
EventSeq tell_delivery(World& world, const Broker& broker, const Key& key, EventTone tone, TextId title, TextId because,
                       Texts args, std::int64_t records, EventSeq cause);
void begin_write(World& world, Broker& broker, const Key& key, const Partition& p, std::vector<StateBatch> batches, std::int64_t tag, Write write);
void on_opened(World& world, Broker& broker, const Asking& asked, const Told& told);
void on_written(World& world, Broker& broker, const Asking& asked, const Told& told);

// --- dead_letters.cpp -----------------------------------------------------------------------------------------------------------------
/// For those of these that are archiving in the partition, which the broker has.
void post_letters(World& world, Broker& broker, const Key& key, const std::vector<StateBatch>& written);
/// `tag`: of State::postings.
void on_post_timer(World& world, Broker& broker, std::int64_t tag, std::int64_t timer);
/// NETWORK_EXCEPTION: no answer will come.
void on_posted_from(World& world, Broker& broker, std::int64_t corr, ErrorCode error);

// --- state_log.cpp --------------------------------------------------------------------------------------------------------------------
/// Answers who asked, at once or when it is written. `from` may be the broker itself.
void serve(World& world, Broker& broker, const Ask& ask, NodeId from, std::int64_t corr);
void load(World& world, Broker& broker, std::int32_t partition);

// --- asking.cpp -----------------------------------------------------------------------------------------------------------------------
/// The id that decides which partition of __share_group_state keeps it (SharePartitionKey.asCoordinatorKey).
std::string coordinator_key(const World& world, const Key& key);
/// The share coordinator's answer to State::asking[tag]; null: none will come.
void on_told(World& world, Broker& broker, std::int64_t tag, const Told* told);
void on_told_from(World& world, Broker& broker, std::int64_t corr, const Told* told);
void try_again(World& world, Broker& broker, std::int64_t tag);
void on_silence(World& world, Broker& broker, std::int64_t tag);

}  // namespace hw::share
