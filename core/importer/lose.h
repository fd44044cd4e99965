// Brokers and racks are lost in a copy of a cluster, by the same rules as in the window. One thread at a time.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/api/imported.h"
#include "core/cluster/top/cluster.h"
#include "core/importer/layout.h"

namespace hw::importer {

struct Moved {
  std::string partition;
  BrokerId from, to;
};

/// What a loss changes, each partition once, under the worst that befalls it.
struct Loss {
  std::vector<BrokerId> lost;
  std::string what;                      // "broker 3", "rack=a"
  std::string heading;                   // For people, where it differs from `what`: "rack a (brokers 1 and 2)".
  std::vector<std::string> offline;      // no leader, and had one
  std::vector<std::string> refuse;       // under min ISR: acks=all is refused, and was not
  std::vector<std::string> at_floor;     // one more loss refuses writes, and before it did not
  std::vector<std::string> unclean;      // An out-of-sync replica is elected, so acknowledged records can be lost.
  std::vector<std::string> blocked;      // Without a quorum the ISR cannot shrink, so acks=all writes time out.
  std::size_t voters = 0, voters_left = 0;  // Both are 0 if the controllers are not known.
  std::vector<Moved> moved;              // leaders
  using Counts = api::Imported::Count;
  std::vector<std::pair<BrokerId, std::pair<Counts, Counts>>> brokers;  // before, after; by id
  bool settled = false;                  // false: it still changed after 90 virtual seconds
  bool quorum_lost = false;
  /// Whether the input has the facts that decide `quorum_lost` and `blocked`, `refuse` and `at_floor`, and `unclean`.
  bool quorum_known = true, min_isr_known = true, unclean_known = true;
  /// The topics whose placement is unknown, and which this loss would harm with some placement.
  std::vector<std::string> unplaced;
  /// False if one of those can go offline.
  bool offline_known = true;
  /// False if a rack is lost, and a running broker has no known rack.
  bool racks_known = true;
  /// False if the cluster may have partitions or settings that were not read.
  bool input_whole = true;
  /// Whether a loss that is no failure is a pass.
  bool is_decided() const { return unplaced.empty() && racks_known; }
  /// Whether `import` exits with status 1.
  bool is_failure() const { return quorum_lost || !offline.empty() || !unclean.empty() || !refuse.empty() || !blocked.empty(); }
};

/// A topic that the input defines, or that Kafka creates for its coordinators, but whose replicas the input does not list.
struct UnplacedTopic {
  std::string name;
  std::int64_t factor = 0;
  std::int64_t min_isr = 0;
};

std::vector<UnplacedTopic> unplaced_topics(const World& world, const Layout& layout);
/// Whether Kafka can place a partition of the topic so that the loss leaves it offline or under min ISR.
bool some_placement_fails(const World& world, const UnplacedTopic& topic, const std::vector<BrokerId>& lost);

/// They are killed at the same moment, in a copy of what they have to do with. `cluster` is as it was afterwards.
Loss lose(Cluster& cluster, std::vector<BrokerId> brokers, std::string what);
/// Records which results rest on an assumption, and gives the partitions their `real_names` from close_gaps().
void relate_to_input(Loss& loss, const World& world, const Layout& layout, const std::map<std::string, std::string>& real_names);
/// "broker=3", "controller=101", "rack=a", "3"; several by commas. Errors: a sentence that names what there is.
Result<std::vector<BrokerId>> read_victims(const World& world, const std::string& text);
/// "broker 3", "brokers 1 and 2", "broker 1 and controller 101"
std::string names_of_nodes(const World& world, const std::vector<BrokerId>& ids);
/// Whether the remaining controllers cannot elect an active one.
bool lacks_quorum_without(const World& world, const std::vector<BrokerId>& lost);

}  // namespace hw::importer
