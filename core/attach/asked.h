// The questions about what changes all the time: offsets, sizes, groups and their lag, each broker's own view. None changes the cluster. On the loop.
#pragma once

#include <map>
#include <string>
#include <vector>

#include <boost/asio/awaitable.hpp>

#include "core/tool_text/transactions_text.h"
#include "core/attach/omissions.h"
#include "core/attach/pictures.h"
#include "core/remote/reading.h"

namespace hw::remote {
class Connection;
}

namespace hw::attach {

/// Partitions by topic; rising.
using Wanted = remote::PartitionsByTopic;

/// A consumer group as its coordinator tells it.
struct GroupTold {
  api::GroupTable table;
  api::GroupView view;
  std::vector<api::ConsumerView> members;  // without lag
  std::map<std::string, std::map<std::int32_t, Offset>> committed;
  bool complete = true;  // False if the coordinator returned an error for its members or for an offset.
};

/// Of all wanted partitions: the log ends of the replicas on that broker, and the high watermark of those that it leads; with `starts` their log start, too.
boost::asio::awaitable<Status> ask_offsets(remote::Connection& broker, BrokerId id, const remote::Seen& seen, Wanted wanted, bool starts, Numbers& numbers,
                                           Omissions& omitted);
/// Of all its replicas.
boost::asio::awaitable<Status> ask_sizes(remote::Connection& broker, BrokerId id, Numbers& numbers);
/// Where that broker says something else of these topics than what was seen.
boost::asio::awaitable<Status> ask_view(remote::Connection& broker, BrokerId id, const remote::Seen& seen, const Wanted& topics, Numbers& numbers);
/// All consumer groups that it coordinates, `page_size` per request. `omitted` gets groups of other types and groups with errors.
boost::asio::awaitable<Result<std::vector<GroupTold>>> ask_groups(remote::Connection& broker, BrokerId id, std::size_t page_size, Omissions& omitted);

/// Every transactional id that it coordinates. `now_unix_ms`: to say how long one has been open.
boost::asio::awaitable<Result<std::vector<api::TransactionLine>>> ask_transactions(remote::Connection& broker, BrokerId id, std::int64_t now_unix_ms);

/// Null: nobody told them.
const PartitionNumbers* numbers_of(const Numbers& numbers, const std::string& topic, std::int32_t partition);

/// Changes one partition's numbers; what stays equal stays the same object.
template <class Change>
void change_numbers(Numbers& numbers, const std::string& topic, Change change) {
  std::shared_ptr<const TopicNumbers>& place = numbers.topics[topic];
  auto next = place ? std::make_shared<TopicNumbers>(*place) : std::make_shared<TopicNumbers>();
  change(*next);
  if (place && *next == *place) return;
  place = std::move(next);
  ++numbers.changes;
}

}  // namespace hw::attach
