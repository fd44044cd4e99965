// What a broker has in mind of share groups: as leader of partitions who holds which record, and as share coordinator what outlives leaders.
// The latter stands in __share_group_state. Values; changed by core/cluster/shares.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/types.h"
#include "core/cluster/model/messages.h"
#include "core/cluster/model/share_messages.h"
#include "core/cluster/model/wire_request.h"

namespace hw::share {

inline constexpr const char* kStateTopic = "__share_group_state";

/// A partition for a group.
using Key = std::pair<std::string, TopicPartition>;

/// Neighbouring records of which the same is so.
struct Run {
  Offset last;
  Offset batch_first, batch_last;  // what was acquired together, the first time
  RecordState state = RecordState::acquired;
  std::int16_t deliveries = 0;
  std::string member;              // who holds them
  Time until = kNever;             // so long
  std::int64_t writing = 0;        // the write that is to change them (State::writes); 0: none
  RecordState becomes = RecordState::acquired;
  bool rejected = false;           // that is why they are, or become, archiving
};

/// Records that are to get dead letters.
struct DeadRun {
  Offset first, last;
  std::int16_t deliveries = 0;
  bool rejected = false;           // else delivered too often
  bool singly = false;             // part of what was acquired together: a letter that fails takes no later ones with it
};

/// A partition for a group at its leader (SharePartition).
struct Partition {
  enum class Step : std::uint8_t { reading, active } step = Step::reading;
  LeaderEpoch epoch;               // that its broker leads under
  std::int32_t state_epoch = 0;
  Offset start;                    // below it nothing is given to anybody any more (SPSO)
  Offset next;                     // from here on nothing was given to anybody yet (SPEO, and one more)
  std::map<Offset, Run> runs;      // by their first record; what has none between start and next is available, and was never delivered
  std::int64_t lock_timer = 0;     // tag of the timer that looks at the next lock to end; 0: none
  Time lock_due = kNever;
  EventSeq event{0};               // that made it begin here
};

/// A ShareFetch that is not answered yet.
struct Waiting {
  NodeId from;
  std::int64_t corr = 0;
  msg::ShareFetch request;
  msg::ShareFetchAnswer answer;
  std::int32_t writes = 0;         // answers of the member that are still being written down
  bool read = false;               // it has its records, or waits for none
  Time until;
};

/// What is to be done when a share coordinator has answered.
struct After {
  enum class What : std::uint8_t { opened, written, gathered } what = What::opened;
  Key key;
  std::int64_t tag = 0;            // written: State::writes; gathered: State::gathers
};
/// A question to a share coordinator, until it is answered.
struct Asking {
  Ask ask;
  After after;
  BrokerId to{-1};                 // -1: nobody was found to ask
  std::int64_t corr = 0;
  std::int32_t tries = 0;
  Time sent;
};
/// Records that change their state when that is written down.
struct Write {
  Key key;
  std::int64_t waiting = 0;        // whom to tell (State::waiting); 0: nobody
  std::size_t place = 0;           // of the partition in its answer
  bool lock_over = false;          // changed already: a lock ended
};
/// Dead letters on their way, a batch at a time.
struct Posting {
  Key key;
  LeaderEpoch epoch;               // of the partition that waits for them
  DeadRun of;
  std::string topic;
  Offset next, last_sent;          // the batch that is due, or under way
  BrokerId to{-1};
  std::int64_t corr = 0;           // 0: no other broker owes an answer
  std::int64_t timer = 0;          // tag of the one that counts
  std::int32_t tries = 0;
  EventSeq cause{0};
};
/// Questions about several partitions that belong together.
struct Gather {
  enum class For : std::uint8_t {
    request,                       // a real client's, about share coordinators' own or about a group's offsets
    new_partitions,                // of a group, that its members are to be given
    end_of_group                   // it is being deleted
  } what = For::request;
  std::string group;
  wire::Caller caller;             // of a request
  std::int64_t of_groups = 0;      // end_of_group: coordinator::State::gathers
  std::int32_t left = 0;
  std::vector<std::pair<Ask, Told>> told;  // in the order of the answers
};

/// A partition of __share_group_state that this broker leads.
struct Home {
  LeaderEpoch epoch;
  bool loading = true;
  std::map<Key, Kept> kept;
  std::map<Key, std::int32_t> updates;  // since the last whole record
};
/// What a share coordinator writes, and whom it tells then.
struct Store {
  std::int32_t partition = -1;
  Key key;
  Kept before;                     // to go back to where it cannot be written
  bool was_there = false;
  NodeId from;                     // itself: Asking by `corr`
  std::int64_t corr = 0;
  Told told;
};

/// What a real member's session names (ShareSession); its order is that of reading.
struct Session {
  std::int32_t epoch = 0, connection = 0;
  std::vector<std::pair<std::array<std::uint8_t, 16>, std::int32_t>> parts;
};

/// What a timer is for.
struct PendingTimer {
  enum class Kind : std::uint8_t { load, lock, wait, retry, silence, post } kind = Kind::lock;
  std::int32_t partition = -1;     // of __share_group_state
  Key key;
  std::int64_t tag = 0;            // of what waits
};

struct State {
  std::map<Key, Partition> partitions;
  std::map<std::string, std::set<std::string>> members;  // by group: who reads here, and has not said that it ends
  std::map<std::int64_t, Waiting> waiting;   // by tag
  std::map<std::int64_t, Write> writes;      // by tag
  std::map<std::int64_t, Asking> asking;     // by tag
  std::map<std::int64_t, Gather> gathers;    // by tag
  std::map<std::int64_t, Posting> postings;  // by tag
  std::map<Key, Session> sessions;           // by group and member; the partition is none
  std::map<std::int32_t, Home> homes;
  std::map<std::int64_t, Store> stores;      // by the tag given to produce_locally
  std::map<std::int64_t, PendingTimer> timers;
  std::int64_t next_tag = 1;                 // never starts anew, so that timers of an earlier process find nothing
  Time asked_topic{INT64_MIN / 2};           // when the controller was last asked for __share_group_state
};

}  // namespace hw::share
