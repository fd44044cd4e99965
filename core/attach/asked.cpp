#include "core/attach/asked.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/attach/list_offsets.h"
#include "core/base/sort.h"
#include "core/cluster/model/consumer_protocol.h"
#include "core/cluster/model/metadata.h"
#include "core/protocol/generated/cluster.h"
#include "core/protocol/generated/consumer_groups.h"
#include "core/protocol/generated/groups.h"
#include "core/protocol/generated/inspect.h"
#include "core/protocol/generated/logs.h"
#include "core/protocol/generated/offsets.h"
#include "core/protocol/generated/transactions.h"
#include "core/remote/connection.h"

namespace hw::attach {
namespace {

using namespace protocol;
using boost::asio::awaitable;
using remote::offsets_request;
using remote::told;

/// Hands each offset that was told to `take(numbers of its partition, offset)`.
template <class Take>
void take_offsets(const ListOffsetsResponse& answer, Numbers& numbers, Take take) {
  for (const auto& t : answer.topics)
    change_numbers(numbers, t.name, [&](TopicNumbers& of) {
      for (const auto& p : t.partitions)
        if (p.error_code == 0) take(of[p.partition_index], Offset{p.offset});
    });
}

api::GroupState standing_of(const std::string& state) {
  using S = api::GroupState;
  for (const auto& [name, standing] : {std::pair("Empty", S::empty), std::pair("PreparingRebalance", S::preparing_rebalance), std::pair("CompletingRebalance", S::completing_rebalance),
                                       std::pair("Stable", S::stable), std::pair("Assigning", S::assigning), std::pair("Reconciling", S::reconciling)})
    if (state == name) return standing;
  return S::dead;
}

void add_member(GroupTold& group, api::GroupTable::Member member) {
  const api::GroupTable::Share& assigned = member.share;
  api::ConsumerView view;
  view.name = member.client + member.host;  // "console-consumer/10.0.0.7"
  view.group = group.view.id;
  view.real = true;
  view.state = assigned.empty() ? "idle" : "stable";
  view.standing = assigned.empty() ? api::ConsumerState::idle : api::ConsumerState::stable;
  std::vector<std::string> names;
  for (const auto& [topic, partitions] : assigned)
    for (const std::int32_t p : partitions) {
      api::AssignedPartition one;
      one.name = fmt::format("{}-{}", topic, p);
      one.partition.partition = PartitionIndex{p};
      names.push_back(one.name);
      view.assigned.push_back(std::move(one));
    }
  group.view.members.emplace_back(view.name, std::move(names));
  group.members.push_back(std::move(view));
  group.table.members.push_back(std::move(member));
}

api::GroupTable::Share share_of(const auto& topics) {
  std::map<std::string, std::vector<std::int32_t>> out;
  for (const auto& t : topics) out[t.topic_name] = t.partitions;
  return {out.begin(), out.end()};
}

/// Returns whether the code is an error, and then marks the group as incomplete.
bool has_group_error(std::int16_t code, GroupTold& group, Omissions& omitted) {
  if (code == 0) return false;
  // A group that was deleted after ListGroups is gone at the next poll.
  if (group.complete && code != static_cast<std::int16_t>(ErrorCode::GROUP_ID_NOT_FOUND)) omitted.add(group.view.id, told(code).text);
  group.complete = false;
  return true;
}

awaitable<Status> describe_classic(remote::Connection& broker, std::map<std::string, GroupTold>& groups, Omissions& omitted) {
  DescribeGroupsRequest request;
  for (const auto& [id, group] : groups) request.groups.push_back(id);
  if (request.groups.empty()) co_return Done{};
  const Result<DescribeGroupsResponse> answer = co_await broker.ask<DescribeGroupsResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  for (const auto& g : answer.value().groups) {
    const auto place = groups.find(g.group_id);
    if (place == groups.end() || has_group_error(g.error_code, place->second, omitted)) continue;
    place->second.view.state = g.group_state;
    place->second.view.assignor = g.protocol_data;
    for (const auto& m : g.members) {
      const auto assignment = consumer_protocol::decode_assignment(m.member_assignment.data);
      // During a rebalance, members have no assignment.
      if (!assignment && !m.member_assignment.data.empty()) has_group_error(static_cast<std::int16_t>(ErrorCode::CORRUPT_MESSAGE), place->second, omitted);
      api::GroupTable::Share share = assignment.value_or(consumer_protocol::Partitions());
      std::sort(share.begin(), share.end());
      add_member(place->second, {m.member_id, m.client_host, m.client_id, std::move(share), {}, -1});
    }
  }
  co_return Done{};
}

awaitable<Status> describe_new(remote::Connection& broker, std::map<std::string, GroupTold>& groups, Omissions& omitted) {
  ConsumerGroupDescribeRequest request;
  for (const auto& [id, group] : groups) request.group_ids.push_back(id);
  if (request.group_ids.empty()) co_return Done{};
  const Result<ConsumerGroupDescribeResponse> answer = co_await broker.ask<ConsumerGroupDescribeResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  for (const auto& g : answer.value().groups) {
    const auto place = groups.find(g.group_id);
    if (place == groups.end() || has_group_error(g.error_code, place->second, omitted)) continue;
    place->second.view.state = g.group_state;
    place->second.view.assignor = g.assignor_name;
    place->second.view.generation = g.group_epoch;
    place->second.table.epoch = g.group_epoch;
    for (const auto& m : g.members)
      add_member(place->second, {m.member_id, m.client_host, m.client_id, share_of(m.assignment.topic_partitions), share_of(m.target_assignment.topic_partitions), m.member_epoch});
  }
  co_return Done{};
}

void take_committed(GroupTold& group, const auto& topics, Omissions& omitted) {
  for (const auto& t : topics)
    for (const auto& p : t.partitions)
      if (!has_group_error(p.error_code, group, omitted) && p.committed_offset >= 0) group.committed[t.name][p.partition_index] = Offset{p.committed_offset};
}

awaitable<Status> fetch_committed(remote::Connection& broker, std::map<std::string, GroupTold>& groups, Omissions& omitted) {
  const bool many = broker.version_of(OffsetFetchRequest::kMessage.api_key) >= 8;
  OffsetFetchRequest together;
  for (auto& [id, group] : groups) {
    OffsetFetchRequest one;
    one.group_id = id;
    one.topics.reset();
    if (many) {
      auto& g = together.groups.emplace_back();
      g.group_id = id;
      g.topics.reset();
      continue;
    }
    const Result<OffsetFetchResponse> answer = co_await broker.ask<OffsetFetchResponse>(std::move(one));
    if (!answer.ok()) co_return answer.error();
    if (!has_group_error(answer.value().error_code, group, omitted)) take_committed(group, answer.value().topics, omitted);
  }
  if (together.groups.empty()) co_return Done{};
  const Result<OffsetFetchResponse> answer = co_await broker.ask<OffsetFetchResponse>(std::move(together));
  if (!answer.ok()) co_return answer.error();
  for (const auto& g : answer.value().groups)
    if (const auto place = groups.find(g.group_id); place != groups.end() && !has_group_error(g.error_code, place->second, omitted)) take_committed(place->second, g.topics, omitted);
  co_return Done{};
}

}  // namespace

/// Groups that are described together, by protocol.
struct GroupPage {
  std::map<std::string, GroupTold> classic, modern;
};

const PartitionNumbers* numbers_of(const Numbers& numbers, const std::string& topic, std::int32_t partition) {
  const auto t = numbers.topics.find(topic);
  if (t == numbers.topics.end()) return nullptr;
  const auto p = t->second->find(partition);
  return p == t->second->end() ? nullptr : &p->second;
}

static awaitable<Status> ask_offsets_page(remote::Connection& broker, BrokerId id, const remote::Seen& seen, Wanted wanted, bool with_starts, Numbers& numbers, Omissions& omitted) {
  Wanted has_replica, leads;
  for (const auto& [name, partitions] : wanted) {
    for (const std::int32_t p : partitions) {
      const remote::SeenPartition* state = partition_in(seen, name, p);
      if (state == nullptr) continue;
      if (contains(state->replicas, id)) has_replica[name].push_back(p);
      if (state->leader == id) leads[name].push_back(p);
    }
  }
  if (has_replica.empty()) co_return Done{};
  const Result<ListOffsetsResponse> ends = co_await broker.ask<ListOffsetsResponse>(offsets_request(has_replica, remote::kLatestTimestamp, remote::kAsDebugger));
  if (!ends.ok()) co_return ends.error();
  take_offsets(ends.value(), numbers, [&](PartitionNumbers& p, Offset end) { p.ends[id] = end; });
  if (leads.empty()) co_return Done{};
  const Result<ListedOffsets> marks = co_await list_log_bounds(broker, leads, remote::kLatestTimestamp);
  if (!marks.ok()) co_return marks.error();
  for (const auto& t : marks.value())
    change_numbers(numbers, t.first, [&](TopicNumbers& of) {
      for (const auto& [p, mark] : t.second) store_high_watermark(t.first, p, mark, of[p], omitted);
    });
  // Before the next high watermark: nothing that is committed later makes it look as if a transaction were open.
  ListOffsetsRequest read_committed = offsets_request(leads, remote::kLatestTimestamp);
  read_committed.isolation_level = 1;
  const Result<ListOffsetsResponse> stable = co_await broker.ask<ListOffsetsResponse>(std::move(read_committed));
  if (!stable.ok()) co_return stable.error();
  take_offsets(stable.value(), numbers, [&](PartitionNumbers& p, Offset end) { p.last_stable = end; });
  if (!with_starts) co_return Done{};
  const Result<ListOffsetsResponse> starts = co_await broker.ask<ListOffsetsResponse>(offsets_request(leads, remote::kEarliestTimestamp));
  if (!starts.ok()) co_return starts.error();
  take_offsets(starts.value(), numbers, [&](PartitionNumbers& p, Offset start) { p.start = start; });
  co_return Done{};
}

awaitable<Status> ask_offsets(remote::Connection& broker, BrokerId id, const remote::Seen& seen, Wanted wanted, bool with_starts, Numbers& numbers, Omissions& omitted) {
  const std::vector<Wanted> pages = offset_pages(wanted);
  for (const Wanted& page : pages) {
    const Status fine = co_await ask_offsets_page(broker, id, seen, page, with_starts, numbers, omitted);
    if (!fine.ok()) co_return fine;
  }
  co_return Done{};
}

awaitable<Status> ask_sizes(remote::Connection& broker, BrokerId id, Numbers& numbers) {
  DescribeLogDirsRequest request;
  request.topics.reset();
  const Result<DescribeLogDirsResponse> answer = co_await broker.ask<DescribeLogDirsResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  if (answer.value().error_code != 0) co_return told(answer.value().error_code);
  Omissions failed;
  for (const auto& dir : answer.value().results) {
    if (dir.error_code != 0) failed.add(dir.log_dir, told(dir.error_code).text);
    for (const auto& t : dir.topics)
      change_numbers(numbers, t.name, [&](TopicNumbers& of) {
        for (const auto& p : t.partitions)
          if (!p.is_future_key) of[p.partition_index].sizes_bytes[id] = p.partition_size;
      });
  }
  co_return failed.status();
}

awaitable<Status> ask_view(remote::Connection& broker, BrokerId id, const remote::Seen& seen, const Wanted& topics, Numbers& numbers) {
  MetadataRequest request;
  request.allow_auto_topic_creation = false;
  request.topics.emplace();
  for (const auto& [name, partitions] : topics) request.topics->emplace_back().name = name;
  const Result<MetadataResponse> answer = co_await broker.ask<MetadataResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  for (const auto& t : answer.value().topics) {
    const auto place = seen.topics.find(t.name.value_or(""));
    if (place == seen.topics.end() || t.error_code != 0) continue;
    change_numbers(numbers, place->first, [&](TopicNumbers& of) {
      for (const auto& p : t.partitions) {
        const remote::SeenPartition* known = partition_in(seen, place->first, p.partition_index);
        if (known == nullptr) continue;
        std::vector<api::ToldOtherwise>& others = of[p.partition_index].otherwise;
        std::erase_if(others, [&](const api::ToldOtherwise& o) { return o.by == id; });
        api::ToldOtherwise says{id, BrokerId{std::max(-1, p.leader_id)}, LeaderEpoch{p.leader_epoch}, {}};
        for (const std::int32_t b : p.isr_nodes) says.isr.emplace_back(b);
        // The order of an ISR says nothing.
        const bool same_isr = std::is_permutation(says.isr.begin(), says.isr.end(), known->isr.begin(), known->isr.end());
        if (says.leader != known->leader || !same_isr) others.push_back(std::move(says));
        stable_sort(others, [](const auto& x, const auto& y) { return x.by < y.by; });
      }
    });
  }
  co_return Done{};
}

awaitable<Result<std::vector<GroupTold>>> ask_groups(remote::Connection& broker, BrokerId id, std::size_t page_size, Omissions& omitted) {
  const Result<ListGroupsResponse> listed = co_await broker.ask<ListGroupsResponse>(ListGroupsRequest{});
  if (!listed.ok()) co_return listed.error();
  if (listed.value().error_code != 0) co_return told(listed.value().error_code);
  std::vector<GroupPage> pages;
  for (const auto& g : listed.value().groups) {
    if (!g.protocol_type.empty() && g.protocol_type != "consumer") {
      omitted.add(g.group_id, Text::of("attach.omitted.group_type"_msg, g.protocol_type));
      continue;
    }
    if (pages.empty() || pages.back().classic.size() + pages.back().modern.size() >= page_size) pages.emplace_back();
    GroupTold& group = (g.group_type == "consumer" ? pages.back().modern : pages.back().classic)[g.group_id];
    group.view.id = g.group_id;
    group.view.state = g.group_state;
    group.view.coordinator = id;
  }
  std::map<std::string, GroupTold> all;
  for (GroupPage& page : pages) {
    Status fine = co_await describe_classic(broker, page.classic, omitted);
    if (fine.ok()) fine = co_await describe_new(broker, page.modern, omitted);
    page.classic.merge(page.modern);
    if (fine.ok()) fine = co_await fetch_committed(broker, page.classic, omitted);
    if (!fine.ok()) co_return fine.error();
    all.merge(page.classic);
  }
  std::vector<GroupTold> out;
  for (auto& [name, group] : all) {
    group.view.standing = standing_of(group.view.state);
    group.table.id = name;
    group.table.state = group.view.state;
    group.table.assignor = group.view.assignor;
    group.table.coordinator = remote::shown(broker.address());
    group.table.coordinator_id = id;
    for (const auto& [topic, partitions] : group.committed)
      for (const auto& [p, offset] : partitions) group.table.offsets.push_back({topic, p, offset, Offset{-1}});
    out.push_back(std::move(group));
  }
  co_return out;
}

awaitable<Result<std::vector<api::TransactionLine>>> ask_transactions(remote::Connection& broker, BrokerId id, std::int64_t now_unix_ms) {
  const Result<ListTransactionsResponse> listed = co_await broker.ask<ListTransactionsResponse>(ListTransactionsRequest{});
  if (!listed.ok()) co_return listed.error();
  if (listed.value().error_code != 0) co_return told(listed.value().error_code);
  std::vector<api::TransactionLine> out;
  DescribeTransactionsRequest request;
  for (const auto& t : listed.value().transaction_states) request.transactional_ids.push_back(t.transactional_id);
  if (request.transactional_ids.empty()) co_return out;
  const Result<DescribeTransactionsResponse> answer = co_await broker.ask<DescribeTransactionsResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  for (const auto& t : answer.value().transaction_states) {
    // It expired after ListTransactions.
    if (t.error_code == static_cast<std::int16_t>(ErrorCode::TRANSACTIONAL_ID_NOT_FOUND)) continue;
    api::TransactionLine& line = out.emplace_back();
    line.id = t.transactional_id;
    line.state = t.transaction_state;
    line.coordinator = id;
    if (t.error_code != 0) {
      line.state = fmt::format("unknown ({})", error_name(static_cast<ErrorCode>(t.error_code)));
      continue;
    }
    line.producer = t.producer_id;
    line.epoch = t.producer_epoch;
    if (t.transaction_start_time_ms >= 0) line.open_for = millis(std::max<std::int64_t>(0, now_unix_ms - t.transaction_start_time_ms));
    for (const auto& topic : t.topics)
      for (const std::int32_t p : topic.partitions) line.partitions.push_back(fmt::format("{}-{}", topic.topic, p));
  }
  co_return out;
}

}  // namespace hw::attach
