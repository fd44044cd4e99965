// What an operator could do to a cluster in trouble. Nothing here exists only in a simulation, such as a link without a limit.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/history/course.h"

namespace hw::scenario {

/// The durability that an act gives up.
enum class Price : std::uint8_t { none, unclean_election, lower_min_isr, acks_1, empty_disk };

struct Act {
  Command command;
  /// The command as the console takes it.
  std::string line;
  /// The command in words. It is the line if there are no better ones.
  Text label;
  Price price = Price::none;
};
using Acts = std::vector<Act>;

/// `line` must be one valid command.
Act act_of(std::string line, Text label = {}, Price price = Price::none);

/// One act for each fault of the cluster.
Acts repairs_of(const World& world);
/// Whether a link, or a broker that the controller still counts on, has a fault. Its effects may be yet to come.
bool has_live_fault(const World& world);
/// Ways to live with the faults, for that partition or else for all of the user's: a throttle, another replica, or less durability.
std::vector<Acts> options_of(const World& world, TopicPartition partition = {});

/// An unclean election needs a running replica, and a preferred one needs its replica in the ISR.
bool is_election_due(const World& world, const cmd::Elect& election);

}  // namespace hw::scenario
