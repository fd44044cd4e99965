#include "core/attach/list_offsets.h"

#include <fmt/format.h>

#include "core/protocol/generated/logs.h"
#include "core/remote/connection.h"

namespace hw::attach {
namespace {

constexpr std::size_t kPartitionsPerOffsetPage = 500;

void add_listed_page(const Wanted& page, const protocol::ListOffsetsResponse& response, ListedOffsets& out) {
  const Error missing{ErrorCode::UNKNOWN_SERVER_ERROR, "attach.omitted.not_in_response"_msg};
  for (const auto& [name, partitions] : page)
    for (const std::int32_t partition : partitions) out[name].emplace(partition, missing);
  for (const auto& topic : response.topics) {
    if (!page.contains(topic.name)) continue;
    auto& of_topic = out[topic.name];
    for (const auto& row : topic.partitions) {
      const auto entry = of_topic.find(row.partition_index);
      if (entry == of_topic.end()) continue;
      if (row.error_code != 0) entry->second = remote::told(row.error_code);
      if (row.error_code == 0 && row.offset >= 0) entry->second = Offset{row.offset};
    }
  }
}

}  // namespace

std::vector<Wanted> offset_pages(const Wanted& partitions) {
  std::vector<Wanted> pages;
  std::size_t count = 0;
  for (const auto& [topic, numbers] : partitions)
    for (const std::int32_t partition : numbers) {
      if (count++ % kPartitionsPerOffsetPage == 0) pages.emplace_back();
      pages.back()[topic].push_back(partition);
    }
  return pages;
}

boost::asio::awaitable<Result<ListedOffsets>> list_log_bounds(remote::Connection& leader, Wanted partitions,
                                                              std::int64_t timestamp) {
  ListedOffsets out;
  const std::vector<Wanted> pages = offset_pages(partitions);
  for (const Wanted& page : pages) {
    protocol::ListOffsetsRequest request = remote::offsets_request(page, timestamp);
    const Result<protocol::ListOffsetsResponse> response = co_await leader.ask<protocol::ListOffsetsResponse>(std::move(request));
    if (!response.ok()) co_return response.error();
    add_listed_page(page, response.value(), out);
  }
  co_return out;
}

void store_high_watermark(const std::string& topic, std::int32_t partition, const Result<Offset>& listed, PartitionNumbers& numbers,
                          Omissions& omitted) {
  const ErrorCode code = listed.ok() ? ErrorCode::NONE : listed.error().code;
  numbers.stale = !listed.ok();
  if (listed.ok()) {
    numbers.high_watermark = listed.value();
    numbers.withheld = false;
    return;
  }
  if (code == ErrorCode::OFFSET_NOT_AVAILABLE) numbers.withheld = true;
  // The next metadata poll resolves these errors.
  const bool transient = code == ErrorCode::OFFSET_NOT_AVAILABLE || code == ErrorCode::NOT_LEADER_OR_FOLLOWER ||
                         code == ErrorCode::UNKNOWN_TOPIC_OR_PARTITION;
  if (!transient) omitted.add(fmt::format("{}-{}", topic, partition), listed.error().text);
}

}  // namespace hw::attach
