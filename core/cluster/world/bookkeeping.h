// The ledger's place in the cluster: who tells it what becomes of records, and what the event log hears of those that are lost.
// Functions over World; core thread.
#pragma once

#include "core/cluster/world/world.h"

namespace hw::bookkeeping {

/// A broker has begun to lead in a new epoch: its log is what counts from now on.
void took_over(World& world, const Broker& broker, Replica& r);
/// A leader, perhaps one that has not heard yet that it leads no more, wrote a batch.
void appended(World& world, const Broker& broker, const Replica& r, const LogEntry& entry);
/// A producer is told that a batch is written; `again` (real clients): of an earlier try, with so many records.
void acked(World& world, std::int64_t batch, const Acked& how, std::optional<std::int32_t> again = std::nullopt);

/// No broker will work on this request any more. Of what it carried with acks=0 its producer may never hear: a client remembers only so many
/// requests without an answer.
void dropped(World& world, const msg::Message& request);

/// What a power loss took of a partition's records that count as written, as far as the disks tell. The ledger counts them as lost when
/// a leader without them takes over, and not before: it may be that none does.
struct Doubt {
  TopicPartition tp;
  std::int64_t gone = 0;      // on no disk any more
  std::int64_t doubtful = 0;  // only on replicas that no clean election takes: lost if the broker leads again
};
/// Of a broker that has lost power and not started since; partitions where it took nothing are left out.
std::vector<Doubt> in_doubt(const World& world, const Broker& broker);

/// Where the log ends once the broker has started after a power loss.
Offset end_after_power_loss(const World& world, const Broker& broker, const Replica& replica);

}  // namespace hw::bookkeeping
