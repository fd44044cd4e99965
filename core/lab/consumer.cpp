#include "core/lab/consumer.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/base/search.h"
#include "core/cluster/model/assignor.h"
#include "core/lab/shared.h"

namespace hw::lab {
namespace {

using boost::asio::awaitable;
using consumer_protocol::Partitions;
using std::chrono::milliseconds;

constexpr Duration kLooksAgain = millis(50);
constexpr Duration kJoinSlack = secs(10);  // a group waits for members that died, as long as their sessions last
constexpr const char* kConsumers = "consumer";

bool is_well(const Error& error) { return error.code == ErrorCode::NONE; }

/// Nobody to talk to there any more.
bool is_lost(ErrorCode code) {
  return code == ErrorCode::NOT_COORDINATOR || code == ErrorCode::COORDINATOR_NOT_AVAILABLE || code == ErrorCode::NETWORK_EXCEPTION || code == ErrorCode::REQUEST_TIMED_OUT;
}

/// Topics by numbers for the assignor, which knows them so.
struct Numbered {
  std::vector<assignor::TopicSize> sizes;

  explicit Numbered(const std::map<std::string, std::int32_t>& topics) {
    for (const auto& [name, partitions] : topics) sizes.push_back({name, TopicIndex{static_cast<std::int32_t>(sizes.size())}, partitions});
  }
  std::vector<TopicPartition> numbers(const Partitions& partitions) const {
    std::vector<TopicPartition> out;
    for (const auto& [name, list] : partitions)
      for (const assignor::TopicSize& t : sizes)
        for (const std::int32_t p : list)
          if (t.name == name) out.push_back({t.index, PartitionIndex{p}});
    return out;
  }
  Partitions names(const std::vector<TopicPartition>& partitions) const {
    Partitions out;
    for (const assignor::TopicSize& t : sizes) {
      std::vector<std::int32_t> list;
      for (const TopicPartition tp : partitions)
        if (tp.topic == t.index) list.push_back(tp.partition.v);
      if (!list.empty()) out.emplace_back(t.name, std::move(list));
    }
    return out;
  }
};

/// The leader's part.
std::vector<protocol::SyncGroupRequest::MemberAssignment> share_out(const protocol::JoinGroupResponse& joined, const std::map<std::string, std::int32_t>& all) {
  const Numbered topics(all);
  std::vector<assignor::Member> members;
  for (const auto& m : joined.members) {
    const consumer_protocol::Subscription wants = consumer_protocol::decode_subscription(m.metadata.data).value_or(consumer_protocol::Subscription());
    members.push_back({m.member_id, wants.topics, topics.numbers(wants.owned), wants.generation});
  }
  std::vector<protocol::SyncGroupRequest::MemberAssignment> out;
  for (const msg::MemberAssignment& share : assignor::assign(joined.protocol_name.value_or(""), members, topics.sizes)) {
    auto& row = out.emplace_back();
    row.member_id = share.member;
    row.assignment.data = consumer_protocol::encode_assignment(topics.names(share.partitions));
  }
  return out;
}

}  // namespace

void Consumer::note(const Error& error) {
  if (!is_well(error)) last_error_ = std::string(error_name(error.code)) + ' ' + error.text;
}

bool Consumer::cooperative() const { return all_of(options_.settings.assignors, assignor::is_cooperative); }

Partitions Consumer::owned() const {
  std::map<std::string, std::vector<std::int32_t>> by_topic;
  for (const PartRef& p : parts_) by_topic[p->topic].push_back(p->partition);
  return {by_topic.begin(), by_topic.end()};
}

/// Of all topics: others in the group may want others.
std::map<std::string, std::int32_t> Consumer::sizes() const {
  std::map<std::string, std::int32_t> out;
  for (const auto& [name, t] : seen_.topics) out[name] = static_cast<std::int32_t>(t->partitions.size());
  return out;
}

void Consumer::stop(bool kill) {
  running_ = false;
  killed_ = kill;
}

awaitable<void> Consumer::run() {
  const std::shared_ptr<Consumer> alive = shared_from_this();
  while (running_) {
    const Error error = co_await take_part();
    if (is_well(error)) continue;
    note(error);
    if (is_lost(error.code)) coordinator_.reset();
    if (error.code == ErrorCode::UNKNOWN_MEMBER_ID) member_.clear();
    const bool expected = is_retriable(error.code) || error.code == ErrorCode::UNKNOWN_MEMBER_ID || error.code == ErrorCode::ILLEGAL_GENERATION || error.code == ErrorCode::REBALANCE_IN_PROGRESS;
    if (!expected) running_ = false;
    else if (error.code != ErrorCode::REBALANCE_IN_PROGRESS) co_await pause(options_.settings.retry_backoff);
  }
  if (!killed_ && coordinator_) co_await leave();
  for (const PartRef& p : parts_) p->owned = false;
  parts_.clear();
  joined_ = false;
}

/// Until the group shares its partitions out anew.
awaitable<Error> Consumer::take_part() {
  if (!coordinator_) {
    const Error found = co_await find_coordinator();
    if (!is_well(found)) co_return found;
  }
  const Error joined = co_await join();
  if (!is_well(joined)) co_return joined;
  co_return co_await stay();
}

awaitable<Error> Consumer::find_coordinator() {
  const auto alive = std::find_if(seen_.brokers.begin(), seen_.brokers.end(), [](const auto& b) { return b.second.alive; });
  if (alive == seen_.brokers.end()) co_return remote::told(static_cast<std::int16_t>(ErrorCode::COORDINATOR_NOT_AVAILABLE));
  const boost::asio::any_io_executor loop = co_await boost::asio::this_coro::executor;
  remote::Connection::Options plain;
  remote::Connection any(loop, alive->second.told, plain);
  protocol::FindCoordinatorRequest request;
  request.coordinator_keys.push_back(options_.group);
  const Result<protocol::FindCoordinatorResponse> answer = co_await any.ask<protocol::FindCoordinatorResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  for (const auto& c : answer.value().coordinators) {
    if (c.error_code != 0) co_return remote::told(c.error_code, c.error_message);
    address_ = {c.host, static_cast<std::uint16_t>(c.port)};
    const Duration timeout = std::min(options_.settings.request_timeout, options_.settings.session_timeout);
    coordinator_ = std::make_unique<remote::Connection>(loop, address_, connection_options(timeout));
    co_return kWell;
  }
  co_return remote::told(static_cast<std::int16_t>(ErrorCode::COORDINATOR_NOT_AVAILABLE));
}

protocol::JoinGroupRequest Consumer::join_request() const {
  const ConsumerSettings& s = options_.settings;
  consumer_protocol::Subscription wants;
  wants.topics = options_.topics;
  wants.generation = generation_;
  if (cooperative()) wants.owned = owned();
  protocol::JoinGroupRequest out;
  out.group_id = options_.group;
  out.session_timeout_ms = static_cast<std::int32_t>(s.session_timeout.ms());
  out.rebalance_timeout_ms = static_cast<std::int32_t>(s.max_poll_interval.ms());
  out.member_id = member_;
  out.protocol_type = kConsumers;
  for (const std::string& name : s.assignors) {
    auto& protocol = out.protocols.emplace_back();
    protocol.name = name;
    protocol.metadata.data = consumer_protocol::encode_subscription(wants);
  }
  return out;
}

awaitable<Error> Consumer::join() {
  joined_ = false;
  // Its partitions are not read by anybody until they are shared out.
  if (!cooperative()) {
    for (const PartRef& p : parts_) p->owned = false;
    parts_.clear();
  }
  const boost::asio::any_io_executor loop = co_await boost::asio::this_coro::executor;
  remote::Connection coordinator(loop, address_, connection_options(options_.settings.session_timeout + kJoinSlack));
  for (int attempt = 0;; ++attempt) {
    protocol::JoinGroupRequest request = join_request();
    const Result<protocol::JoinGroupResponse> answer = co_await coordinator.ask<protocol::JoinGroupResponse>(std::move(request));
    if (!answer.ok()) co_return answer.error();
    const protocol::JoinGroupResponse& joined = answer.value();
    const auto code = static_cast<ErrorCode>(joined.error_code);
    if (code == ErrorCode::MEMBER_ID_REQUIRED && attempt == 0) {
      member_ = joined.member_id;
      continue;
    }
    if (code != ErrorCode::NONE) co_return remote::told(joined.error_code);
    member_ = joined.member_id;
    generation_ = joined.generation_id;
    co_return co_await sync(coordinator, joined);
  }
}

awaitable<Error> Consumer::sync(remote::Connection& coordinator, const protocol::JoinGroupResponse& joined) {
  protocol::SyncGroupRequest request;
  request.group_id = options_.group;
  request.generation_id = generation_;
  request.member_id = member_;
  request.protocol_type = kConsumers;
  request.protocol_name = joined.protocol_name;
  shared_out_.clear();
  if (joined.leader == member_) {
    shared_out_ = sizes();
    request.assignments = share_out(joined, shared_out_);
  }
  const Result<protocol::SyncGroupResponse> answer = co_await coordinator.ask<protocol::SyncGroupResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  if (answer.value().error_code != 0) co_return remote::told(answer.value().error_code);
  Partitions share;
  if (auto told = consumer_protocol::decode_assignment(answer.value().assignment.data)) share = std::move(*told);
  co_return co_await take_share(std::move(share));
}

/// What is new of the share; the rest it goes on with.
std::vector<Consumer::PartRef> Consumer::exchange(const Partitions& share) {
  std::vector<PartRef> now, fresh;
  for (const auto& [name, partitions] : share)
    for (const std::int32_t number : partitions) {
      const auto had = std::find_if(parts_.begin(), parts_.end(), [&, topic = name](const PartRef& p) { return p->topic == topic && p->partition == number; });
      if (had != parts_.end() && !(*had)->is_read) fresh.push_back(*had);
      if (had == parts_.end()) {
        fresh.push_back(std::make_shared<Part>());
        fresh.back()->topic = name;
        fresh.back()->partition = number;
      }
      now.push_back(had == parts_.end() ? fresh.back() : *had);
    }
  for (const PartRef& p : parts_) p->owned = is_among(now, p);
  // Cooperative: what is given up is free only now, so the group shares out once more.
  again_ = any_of(parts_, [&](const PartRef& p) { return !p->owned; });
  parts_ = std::move(now);
  joined_ = true;
  return fresh;
}

protocol::OffsetFetchRequest Consumer::committed_request(const std::vector<PartRef>& parts) const {
  protocol::OffsetFetchRequest out;
  auto& group = out.groups.emplace_back();
  group.group_id = options_.group;
  group.topics.emplace();
  for (const PartRef& p : parts) {
    if (group.topics->empty() || group.topics->back().name != p->topic) group.topics->emplace_back().name = p->topic;
    group.topics->back().partition_indexes.push_back(p->partition);
  }
  return out;
}

awaitable<Error> Consumer::take_share(Partitions share) {
  // Its next owner is to go on where this one ended.
  if (cooperative()) co_await auto_commit();
  const std::vector<PartRef> fresh = exchange(share);
  if (fresh.empty()) co_return kWell;
  protocol::OffsetFetchRequest request = committed_request(fresh);
  const Result<protocol::OffsetFetchResponse> answer = co_await coordinator_->ask<protocol::OffsetFetchResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  const boost::asio::any_io_executor loop = co_await boost::asio::this_coro::executor;
  for (const auto& g : answer.value().groups) {
    if (g.error_code != 0) co_return remote::told(g.error_code);
    for (const auto& t : g.topics)
      for (const auto& p : t.partitions)
        for (const PartRef& part : fresh)
          if (part->topic == t.name && part->partition == p.partition_index && p.error_code == 0) part->position = part->committed = p.committed_offset;
  }
  for (const PartRef& part : fresh) {
    part->is_read = true;
    remote::spawn(loop, read(part));
  }
  co_return kWell;
}

awaitable<Error> Consumer::stay() {
  const ConsumerSettings& s = options_.settings;
  Clock::time_point beat_at = Clock::now() + milliseconds(s.heartbeat_interval.ms()), commit_at = Clock::now() + milliseconds(s.commit_interval.ms());
  while (running_ && !std::exchange(again_, false)) {
    co_await pause(kLooksAgain);
    Error error = kWell;
    if (s.auto_commit && Clock::now() >= commit_at) {
      error = co_await commit();
      commit_at = Clock::now() + milliseconds(s.commit_interval.ms());
    }
    if (is_well(error) && Clock::now() >= beat_at) {
      error = co_await beat();
      beat_at = Clock::now() + milliseconds(s.heartbeat_interval.ms());
    }
    if (error.code == ErrorCode::REBALANCE_IN_PROGRESS) co_await auto_commit();
    if (!is_well(error)) co_return error;
    // Who shared out sees to it that new partitions are read, too.
    if (!shared_out_.empty() && sizes() != shared_out_) break;
  }
  co_return kWell;
}

awaitable<Error> Consumer::beat() {
  protocol::HeartbeatRequest request;
  request.group_id = options_.group;
  request.generation_id = generation_;
  request.member_id = member_;
  const Result<protocol::HeartbeatResponse> answer = co_await coordinator_->ask<protocol::HeartbeatResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  co_return remote::told(answer.value().error_code);
}

awaitable<Error> Consumer::commit() {
  protocol::OffsetCommitRequest request;
  request.group_id = options_.group;
  request.generation_id_or_member_epoch = generation_;
  request.member_id = member_;
  std::vector<std::pair<PartRef, std::int64_t>> told;
  for (const PartRef& p : parts_) {
    if (p->position < 0 || p->position == p->committed) continue;
    if (request.topics.empty() || request.topics.back().name != p->topic) request.topics.emplace_back().name = p->topic;
    auto& row = request.topics.back().partitions.emplace_back();
    row.partition_index = p->partition;
    row.committed_offset = p->position;
    told.emplace_back(p, p->position);
  }
  if (told.empty()) co_return kWell;
  const Result<protocol::OffsetCommitResponse> answer = co_await coordinator_->ask<protocol::OffsetCommitResponse>(std::move(request));
  if (!answer.ok()) co_return answer.error();
  for (const auto& t : answer.value().topics)
    for (const auto& p : t.partitions)
      if (p.error_code != 0) co_return remote::told(p.error_code);
  for (const auto& [part, offset] : told) part->committed = offset;
  co_return kWell;
}

awaitable<void> Consumer::auto_commit() {
  if (!options_.settings.auto_commit) co_return;
  const Error committed = co_await commit();
  note(committed);
}

awaitable<void> Consumer::leave() {
  co_await auto_commit();
  protocol::LeaveGroupRequest request;
  request.group_id = options_.group;
  request.members.emplace_back().member_id = member_;
  (void)co_await coordinator_->ask<protocol::LeaveGroupResponse>(std::move(request));
}

}  // namespace hw::lab
