// Books kept by somebody who only watches: which records the newest leaders' logs have held, and what each simulated producer was told.
// The ledger comes to its sums batch by batch, from what brokers and producers tell it; this counts record by record, from the logs.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/cluster/world/world.h"

namespace hw {

class Audit {
 public:
  /// After an event: looks at the partitions that it touched, and takes what producers were told.
  void look(World& world);
  /// Nothing, or the first sum of the ledger that is not what the logs and the producers say.
  std::optional<std::string> compare(const World& world) const;

 private:
  struct Held {
    Offset base;
    BatchRef batch;
    // Copies of the batch's, so that an election compares a log without visiting each batch. Compaction removes numbers.
    std::int64_t id = batch->id;
    std::size_t numbers = batch->numbers.size();
  };
  /// A broker's log when it was last elected. Below `until`, the book still agrees with it.
  struct Compared {
    PartitionLog log;
    Offset until;
  };
  struct Book {
    TopicPartition tp;        // {-1,-1}: never looked at
    BrokerId leader{-1};
    LeaderEpoch epoch{-1};
    Offset end;               // of the log, as far as it was read
    std::vector<Held> held;
    std::map<BrokerId, Compared> compared;
  };
  void look_at(const World& world, Slot slot);
  std::vector<LedgerSums> count() const;

  std::vector<Book> books_;   // by slot
  std::vector<Told> told_;
};

}  // namespace hw
