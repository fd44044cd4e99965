// The rules of one partition for one share group (KIP-932; SharePartition, InFlightBatch and PersisterStateBatchCombiner of Kafka 4.4): who
// gets which records, what becomes of them, and how its start moves on. Functions over values; any thread.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "core/base/error_code.h"
#include "core/cluster/model/share_state.h"

namespace hw::share {

/// What a group goes by.
struct Limits {
  std::int32_t deliveries = 5;  // share.delivery.count.limit: after so many a record is archived
  std::int32_t locks = 2000;    // share.partition.max.record.locks: so many offsets may be under way
  Duration lock = secs(30);     // share.record.lock.duration.ms
  bool letters = false;         // errors.deadletterqueue.topic.name is set: what is given up is archiving first
};

/// Takes over what the share coordinator kept.
void open(Partition& p, const Kept& kept);
/// The first record that nobody holds and nobody needs no more; `next` where all before it are held.
Offset first_available(const Partition& p);
/// Whether anybody may be given records now.
bool has_room(const Partition& p, const Limits& limits);

struct Taker {
  std::string member;
  std::int64_t max_records = 500, batch_size = 500;
  bool record_limit = false;
};
/// Gives the member records of these batches, which were read from first_available on. Whole batches go to one member, so it may be more than
/// it asked for; a record that was delivered often goes with fewer others, and the last time alone.
std::vector<Acquired> acquire(Partition& p, const Limits& limits, const Taker& taker, Offset from, std::span<const LogEntry> batches, Time now);
/// Records that a member was given and must not see (read_committed): they are archived, and taken out of `acquired`.
void withhold(Partition& p, Offset first, Offset last, std::vector<Acquired>& acquired);

struct Refused {
  ErrorCode error = ErrorCode::NONE;
  std::string text;
};
/// What a member says of its records. In force when settle() says that it is written down; until then nobody else gets them. Refused as a whole.
/// `to_write`: what the share coordinator is to keep; empty: nothing is.
Refused answer(Partition& p, const Limits& limits, const std::string& member, const std::vector<Answers>& answers, std::int64_t write, Time now,
               std::vector<StateBatch>& to_write);
/// The same of all that the member holds: its session has ended.
std::vector<StateBatch> release(Partition& p, const Limits& limits, const std::string& member, std::int64_t write);
/// That write has ended.
void settle(Partition& p, const Limits& limits, std::int64_t write, bool written, Time now);
/// Records whose lock is over go to others, or to nobody any more.
std::vector<StateBatch> end_locks(Partition& p, const Limits& limits, Time now);
/// Those of what was written, or read, that wait for their dead letters.
std::vector<DeadRun> dead_among(const Partition& p, const Limits& limits, const std::vector<StateBatch>& batches);
/// They wait no more; the start moves past them when that write has ended, however. Empty: none of them is known to wait.
std::vector<StateBatch> archive(Partition& p, const DeadRun& dead, std::int64_t write);
/// When the next lock ends; kNever: none is held.
Time next_lock_end(const Partition& p);
/// The log begins there now: what was below is gone.
void follow_log_start(Partition& p, Offset log_start);
/// Records between start and next that nobody needs any more.
std::int32_t completed(const Partition& p);
std::int64_t held_by(const Partition& p, const std::string& member);

/// Brings what a share coordinator keeps up to date by what a leader writes.
void combine(Kept& kept, const Kept& update);

}  // namespace hw::share
