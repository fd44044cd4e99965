// How the coordinator of a share group gives partitions to its members: several may have the same one (SimpleAssignor of Kafka 4.4). A pure
// function.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/base/types.h"

namespace hw::share {

struct Sharer {
  std::set<TopicIndex> topics;
  std::set<TopicPartition> has;  // so far; afterwards what it is to have
};
/// Each partition goes to as many members as every other, and each member has as many partitions as every other, one more or less; who has one
/// keeps it where that allows it. Members that want different topics share each topic by itself.
void assign(std::vector<Sharer>& members, const std::set<TopicPartition>& partitions);

}  // namespace hw::share
