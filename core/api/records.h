// One partition looked at closely, record by record: what each replica has, what only one of them has, and what an election left out.
// Part of a Snapshot, and only where somebody looks (Records::look_at_records). Plain data.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/api/snapshot.h"

namespace hw::api {

/// What is looked at.
struct RecordsWanted {
  TopicPartition partition;  // {-1,-1}: nothing
  Offset from{-1};           // first offset in sight; -1: the newest records, and on with them
  std::int32_t places = 0;   // The number of offsets in sight. With 0, only the sums are returned.
  std::vector<std::pair<Offset, Offset>> ranges;  // Further offsets in sight, as first and end, rising. A real cluster ignores them.
  bool operator==(const RecordsWanted&) const = default;
};
inline constexpr std::int32_t kPlacesMax = 400;

/// What its producer was told of a record.
enum class Told : std::uint8_t {
  nothing,      // nobody follows it: it is of the cluster itself
  waiting,      // no answer yet
  acked,        // acknowledged
  unconfirmed,  // sent with acks=0: there never is an answer
  failed        // given up
};

/// Records of which the same is so.
struct RecordSum {
  Acks acks = Acks::all;    // as their producer asked
  Told told = Told::nothing;
  bool held = true;         // the log of the partition's newest leader has them
  std::int64_t records = 0;
  bool operator==(const RecordSum&) const = default;
};

struct RecordView {
  RecordCell cell;
  Told told = Told::nothing;
  Time written;             // when its leader appended it
  std::string headers;      // "trace=7, source=web"; empty without any
  Acks acks = Acks::all;    // What its producer asked for.
  std::int64_t batch = -1;  // With its place there, it names the same record in every copy.
  std::int64_t place_in_batch = 0;
  Offset duplicate_of{-1};  // The earlier copy of the same record.
  bool is_reordered = false;  // It is after records that its producer created later.
};

/// A replica of the partition, in the order of PartitionView::replicas.
struct CloseReplica {
  BrokerId broker;
  std::vector<std::int32_t> places;  // for each offset in sight the position in RecordsView::records; -1: it does not have it
  std::vector<std::pair<Offset, std::int32_t>> further;  // The same for its records in RecordsWanted::ranges, rising.
  Offset only_from{-1};              // from here on no other replica has what it has; -1: others have all of it
  std::vector<RecordSum> only;       // what its producers know of these records; empty where there are too many to go through
  Time caught_up = kNever;           // when it last had all that its leader had; kNever: the leader has not seen that
  Offset erased_from{-1};            // A power loss has erased its records from here on, and it has not started since. -1: none.
  Offset gone_from{-1};              // No disk has those records from here on. -1: other replicas have them all.
  std::int64_t acked_gone = 0;       // The acknowledged ones among the latter. 0 if they are too many to go through.
};

/// A record that was left out, at its place of then.
struct GoneRecord {
  Offset offset;
  ProducerIndex producer{-1};
  Acks acks = Acks::all;
  Told told = Told::nothing;
  bool held = false;                 // it was written again
};

/// What the newest leader without everything left out. Told until somebody acts.
struct LeftOutView {
  Time at;                           // of the election, or of the loss that its own log suffered
  BrokerId leader{-1}, before{-1};   // who took over, and who led until then
  bool unclean = false;
  Offset first, end;                 // their places
  std::int64_t records = 0;
  std::vector<RecordSum> sums;
  std::vector<GoneRecord> seen;      // the first of them, as many as there are places
  BrokerId cut{-1};                  // a follower that has cut them off since; -1: none
  Time cut_at;
};

/// What a share group has of a record (KIP-932).
enum class Shared : std::uint8_t {
  available,     // it waits for a member
  held,          // a member works on it
  acknowledged,  // done
  archiving,     // given up, and its dead letter is yet to be written
  archived       // given up: rejected, or delivered too often
};
/// Neighbouring records in sight of which the same is so.
struct SharedRun {
  Offset first, last;
  Shared state = Shared::available;
  std::int32_t deliveries = 0;       // so often it was given to a member
  std::string member;                // client that holds it; empty: nobody
  Time until = kNever;               // so long
  bool operator==(const SharedRun&) const = default;
};
/// A share group that reads the partition.
struct ShareGroupView {
  std::string group;
  Offset start, next;                // all below `start` is done; nothing from `next` on was given to anybody yet
  std::int32_t deliveries_max = 0;   // after so many a record is archived
  std::vector<SharedRun> runs;       // rising; only those in sight
  std::string letters_topic;         // of its dead letters; empty: it has none
  bool operator==(const ShareGroupView&) const = default;
};

struct RecordsView {
  TopicPartition partition;
  Offset from;                       // first offset in sight
  std::int32_t places = 0;
  bool follows = true;               // it goes on with the newest records
  std::vector<RecordView> records;   // each once, whichever replicas have it
  std::vector<CloseReplica> replicas;
  std::optional<LeftOutView> left_out;
  Time leader_since;                 // of the newest change of leader
  std::vector<ShareGroupView> shares;  // by name
};

}  // namespace hw::api
