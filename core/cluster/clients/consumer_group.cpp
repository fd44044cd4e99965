// A consumer as a member of its group (AbstractCoordinator and ConsumerCoordinator of Kafka's Java client).
#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/search.h"
#include "core/cluster/clients/client_network.h"
#include "core/cluster/clients/consumer_parts.h"
#include "core/cluster/clients/consumer_progress.h"
#include "core/cluster/model/assignor.h"
#include "core/cluster/settings/former_rules.h"

namespace hw::consumer {
namespace {

constexpr Duration kJoinSlack = secs(5);  // AbstractCoordinator.JOIN_GROUP_TIMEOUT_LAPSE

// A consumer may keep its partitions during a rebalance only if all its assignors agree (the default list does not).
bool cooperative(const Consumer& c) {
  return all_of(c.settings.assignors, assignor::is_cooperative);
}

std::vector<std::pair<TopicPartition, Offset>> uncommitted(const Consumer& c) {
  std::vector<std::pair<TopicPartition, Offset>> out;
  if ((!c.settings.auto_commit && c.settings.commit == CommitMode::automatic) || c.member.empty()) return out;
  for (const ConsumedPartition& p : c.assigned)
    if (p.position.v >= 0 && p.position != p.committed) out.emplace_back(p.tp, p.position);
  return out;
}

}  // namespace

bool commit(World& world, Consumer& c) {
  std::vector<std::pair<TopicPartition, Offset>> offsets = uncommitted(c);
  if (offsets.empty()) return false;
  msg::OffsetCommit request;
  request.group = c.group;
  request.member = c.member;
  request.generation = c.generation;
  request.instance = c.settings.instance;
  for (const auto& [tp, offset] : offsets) request.offsets.push_back({tp, offset, assigned(c, tp)->epoch});
  c.committing = std::move(offsets);
  client::request(world, c.net, c.coordinator, ClientAsk::commit, std::move(request));
  return true;
}

void join_again(World& world, Consumer& c, Duration after) {
  c.phase = ConsumerPhase::unjoined;
  c.rejoin = false;
  c.join_not_before = world.now() + after;
}

// The coordinator does not know this member any more: what it owned may be somebody else's.
void forget_membership(World& world, Consumer& c, bool member_too) {
  if (member_too) c.member.clear();
  c.generation = -1;
  c.assigned.clear();
  c.loop.target.reset();
  c.loop.revocation_committed = false;
  join_again(world, c);
}

bool send_leave(World& world, Consumer& c) {
  if (c.settings.consumer_protocol) send_consumer_heartbeat(world, c, ClientAsk::leave, c.settings.instance ? -2 : -1);
  else if (c.settings.instance) return false;
  else client::request(world, c.net, c.coordinator, ClientAsk::leave, msg::LeaveGroup{c.group, c.member});
  return true;
}

void auto_commit_step(World& world, Consumer& c) {
  if (c.settings.auto_commit && c.loop.in_poll() && world.now() >= c.next_commit && !client::asking(c.net, ClientAsk::commit)) {
    c.next_commit = world.now() + std::max(c.settings.commit_interval, millis(1));
    commit(world, c);
  }
}

namespace {

bool assigns_by_rack(const World& world) { return world.preset.has(Rule::assigns_by_rack) && !world.preset.has(FormerRule::assignment_without_racks); }

void send_join(World& world, Consumer& c) {
  if (!cooperative(c)) c.assigned.clear();
  msg::JoinGroup request;
  request.group = c.group;
  request.member = c.member;
  if (c.member.empty()) c.first_join = std::min(c.first_join, world.now());
  request.first_join = c.first_join;
  request.client = c.name;
  request.instance = c.settings.instance;
  request.session_timeout = c.settings.session_timeout;
  request.rebalance_timeout = c.settings.max_poll_interval;
  request.assignors = c.settings.assignors;
  request.subscription.topics = c.topics;
  request.subscription.generation = c.generation;
  if (assigns_by_rack(world)) request.subscription.rack = c.settings.rack;
  for (const ConsumedPartition& p : c.assigned) request.subscription.owned.push_back(p.tp);
  c.phase = ConsumerPhase::joining;
  client::request(world, c.net, c.coordinator, ClientAsk::join, std::move(request),
                  std::max(c.settings.request_timeout, c.settings.max_poll_interval + kJoinSlack));
}

void leave(World& world, Consumer& c) {
  if (c.coordinator.v < 0 || c.member.empty() || world.now() >= c.closing_until) return finish(world, c, "consumer.stopped.on_request"_msg);
  if (client::asking(c.net, ClientAsk::leave) || client::asking(c.net, ClientAsk::commit)) return;
  if (!client::ready(world, c.net, c.coordinator)) return;
  if (!c.leave_after_commit && c.generation >= 0 && commit(world, c)) {
    c.leave_after_commit = true;
    return;
  }
  if (!send_leave(world, c)) finish(world, c, "consumer.stopped.static_member"_msg);
}

void tick_stable(World& world, Consumer& c) {
  if (world.now() - c.heartbeat_answered >= c.settings.session_timeout) {
    remember_error(world, c, ErrorCode::COORDINATOR_NOT_AVAILABLE, "session timed out without receiving a heartbeat response");
    c.heartbeat_answered = world.now();
    return lose_coordinator(world, c);
  }
  if (world.now() >= c.next_heartbeat && !client::asking(c.net, ClientAsk::heartbeat)) {
    c.next_heartbeat = world.now() + c.settings.heartbeat_interval;
    client::request(world, c.net, c.coordinator, ClientAsk::heartbeat, msg::GroupHeartbeat{c.group, c.member, c.generation, c.settings.instance});
  }
  auto_commit_step(world, c);
}

std::vector<assignor::TopicSize> sizes_of(const Consumer& c) {
  std::vector<assignor::TopicSize> out;
  for (const std::string& name : c.net.topics)
    if (const msg::TopicMetadata* t = client::topic(c.net, name))
      out.push_back({name, t->topic, static_cast<std::int32_t>(t->parts.size())});
  return out;
}

std::vector<std::pair<std::string, std::int32_t>> counts_of(const Consumer& c) {
  std::vector<std::pair<std::string, std::int32_t>> out;
  for (const assignor::TopicSize& t : sizes_of(c)) out.emplace_back(t.name + "#" + std::to_string(t.index.v), t.partitions);
  return out;
}

// The group's leader must know the topics of all members.
void follow_topics(Consumer& c, const std::vector<std::pair<std::string, msg::MemberSubscription>>& members) {
  std::set<std::string> topics(c.topics.begin(), c.topics.end());
  for (const auto& [id, subscription] : members) topics.insert(subscription.topics.begin(), subscription.topics.end());
  std::vector<std::string> list(topics.begin(), topics.end());
  if (list == c.net.topics) return;
  c.net.topics = std::move(list);
  client::want_metadata(c.net);
}

std::vector<msg::MemberAssignment> share_out(const World& world, Consumer& c, const msg::JoinAnswer& answer) {
  follow_topics(c, answer.members);
  c.counted = counts_of(c);
  std::vector<assignor::Member> members;
  for (const auto& [id, s] : answer.members) members.push_back({id, s.topics, s.owned, s.generation, s.rack});
  std::vector<assignor::TopicSize> topics = sizes_of(c);
  if (assigns_by_rack(world) && any_of(members, [](const assignor::Member& m) { return !m.rack.empty(); })) {
    for (assignor::TopicSize& topic : topics)
      for (const msg::TopicMetadata::Part& part : client::topic(c.net, topic.name)->parts) {
        std::set<std::string>& racks = topic.racks.emplace_back();
        for (const BrokerId id : part.state->replicas) racks.insert(world.broker(id)->rack);
      }
  }
  return assignor::assign(answer.assignor, members, topics);
}

}  // namespace

void report_share(World& world, const Consumer& c) {
  std::vector<std::string> names;
  for (const ConsumedPartition& p : c.assigned) names.push_back(world.meta.name_of(p.tp));
  Event e;
  e.kind = EventKind::group_member;
  e.tone = EventTone::quiet;
  e.client = c.index;
  e.count = static_cast<std::int64_t>(names.size());
  e.args = {c.name, fmt::format("{}", fmt::join(names, ", ")), std::to_string(c.generation), c.group};
  e.cause = c.event;
  if (c.settings.share) {
    e.title = names.empty() ? "consumer.assignment.empty"_msg : "share.assignment.received"_msg;
    e.because = names.empty() ? "share.assignment.awaiting_initialization"_msg : "share.assignment.epoch"_msg;
  } else {
    e.title = names.empty() ? "consumer.assignment.empty"_msg : "consumer.assignment.received"_msg;
    e.because = "consumer.assignment.generation"_msg;
    e.args.emplace_back(c.assignor);
    fact::Assignment assignment;
    for (const ConsumedPartition& p : c.assigned) assignment.partitions.push_back(p.tp);
    e.facts = std::move(assignment);
    if (const Broker* b = world.broker(c.coordinator))
      if (auto group = b->groups.groups.find(c.group); group != b->groups.groups.end() && group->second.event.v > 0) e.cause = group->second.event;
  }
  report(world, std::move(e));
}

// Returns whether something was taken away.
bool take_share(Consumer& c, std::vector<TopicPartition> share) {
  std::sort(share.begin(), share.end());
  std::vector<ConsumedPartition> now;
  for (TopicPartition tp : share) {
    const ConsumedPartition* had = assigned(c, tp);
    ConsumedPartition p;
    p.tp = tp;
    now.push_back(had == nullptr ? p : *had);
  }
  const auto kept = [&](const ConsumedPartition& p) { return std::binary_search(share.begin(), share.end(), p.tp); };
  const bool revoked = !all_of(c.assigned, kept);
  c.assigned = std::move(now);
  return revoked;
}

bool revokes_any(const Consumer& c, const std::vector<TopicPartition>& assignment) {
  return any_of(c.assigned, [&](const ConsumedPartition& p) {
    return !is_among(assignment, p.tp);
  });
}

namespace {

// ConsumerCoordinator.onJoinComplete
void complete_rebalance(World& world, Consumer& c, const std::vector<TopicPartition>& assignment) {
  // Kafka does not commit the partitions that it revokes here, so their new owner reads again what this member read during the
  // rebalance (recorded-rules/cooperative-revocation.txt). They are free only now, so the group must rebalance once more.
  if (world.preset.has(FormerRule::commit_on_revocation) && revokes_any(c, assignment)) commit(world, c);
  if (take_share(c, assignment)) c.rejoin = true;
  metadata_changed(c);
  report_share(world, c);
}

bool fenced_as_static(const Consumer& c, ErrorCode e) { return c.settings.instance && e == ErrorCode::FENCED_INSTANCE_ID; }

bool coordinator_error(ErrorCode e) { return e == ErrorCode::NOT_COORDINATOR || e == ErrorCode::COORDINATOR_NOT_AVAILABLE; }

}  // namespace

void find_coordinator(World& world, Consumer& c) {
  if (world.now() < c.find_not_before || client::asking(c.net, ClientAsk::find_coordinator)) return;
  const BrokerId broker = client::any_broker(world, c.net);
  if (broker.v >= 0 && client::ready(world, c.net, broker))
    client::request(world, c.net, broker, ClientAsk::find_coordinator, msg::FindCoordinator{c.group});
}

void lose_coordinator(World& world, Consumer& c) {
  if (c.coordinator.v < 0) return;
  c.coordinator = kNoBroker;
  c.find_not_before = std::max(c.find_not_before, world.now());
  // Requests to it will still be answered or lost; joining begins anew with the next one.
  if (c.phase == ConsumerPhase::joining || c.phase == ConsumerPhase::syncing || c.phase == ConsumerPhase::preparing)
    join_again(world, c, backoff(c));
}

void group_step(World& world, Consumer& c) {
  if (c.phase == ConsumerPhase::leaving) return leave(world, c);
  if (c.tool.assigns_itself()) return;
  if (c.coordinator.v < 0) return find_coordinator(world, c);
  if (!client::ready(world, c.net, c.coordinator)) return;
  if (c.settings.consumer_protocol) return consumer_protocol_step(world, c);
  if (c.loop.target && c.loop.in_poll() && !client::asking(c.net, ClientAsk::commit))
    complete_rebalance(world, c, *std::exchange(c.loop.target, std::nullopt));
  // A member takes part in a rebalance only from within poll(), so a busy one keeps its whole group waiting.
  const bool may_join = c.loop.in_poll() && !c.loop.target;
  if (c.phase == ConsumerPhase::stable && c.rejoin && may_join) join_again(world, c);
  if (c.phase == ConsumerPhase::unjoined && may_join) {
    const bool waiting = client::asking(c.net, ClientAsk::join) || client::asking(c.net, ClientAsk::sync) ||
        client::asking(c.net, ClientAsk::commit);
    if (waiting || world.now() < c.join_not_before) return;
    if (c.generation >= 0 && commit(world, c))
      c.phase = ConsumerPhase::preparing;
    else
      send_join(world, c);
    return;
  }
  if (c.phase == ConsumerPhase::stable) tick_stable(world, c);
}

void on_found(World& world, Consumer& c, const msg::FindCoordinatorAnswer& answer) {
  if (answer.error == ErrorCode::NONE) {
    c.coordinator = answer.coordinator;
    c.find_failures = 0;
    c.heartbeat_answered = world.now();
    return;
  }
  if (is_fatal(answer.error)) return die(world, c, answer.error, std::string(error_text(answer.error)));
  remember_error(world, c, answer.error, std::string(error_text(answer.error)));
  c.find_not_before = world.now() + backoff(c, ++c.find_failures);
  client::want_metadata(c.net);
}

void on_joined(World& world, Consumer& c, const msg::JoinAnswer& answer) {
  if (c.phase != ConsumerPhase::joining) return;
  if (answer.error != ErrorCode::NONE) {
    remember_error(world, c, answer.error, std::string(error_text(answer.error)));
    if (coordinator_error(answer.error)) return lose_coordinator(world, c);
    if (answer.error == ErrorCode::UNKNOWN_MEMBER_ID || answer.error == ErrorCode::ILLEGAL_GENERATION)
      return forget_membership(world, c, answer.error == ErrorCode::UNKNOWN_MEMBER_ID);
    if (!is_fatal(answer.error))
      return join_again(world, c, backoff(c));
    return die(world, c, answer.error, std::string(error_text(answer.error)));
  }
  c.member = answer.member;
  c.first_join = kNever;
  c.generation = answer.generation;
  c.leader = answer.leader;
  c.assignor = answer.assignor;
  c.phase = ConsumerPhase::syncing;
  msg::SyncGroup request;
  request.group = c.group;
  request.member = c.member;
  request.generation = c.generation;
  request.instance = c.settings.instance;
  if (c.member == c.leader) request.assignments = share_out(world, c, answer);
  client::request(world, c.net, c.coordinator, ClientAsk::sync, std::move(request),
                  std::max(c.settings.request_timeout, c.settings.max_poll_interval + kJoinSlack));
}

void on_synced(World& world, Consumer& c, const msg::SyncAnswer& answer) {
  if (c.phase != ConsumerPhase::syncing) return;
  if (answer.error != ErrorCode::NONE) {
    remember_error(world, c, answer.error, std::string(error_text(answer.error)));
    if (coordinator_error(answer.error)) return lose_coordinator(world, c);
    if (answer.error == ErrorCode::UNKNOWN_MEMBER_ID || answer.error == ErrorCode::ILLEGAL_GENERATION)
      return forget_membership(world, c, answer.error == ErrorCode::UNKNOWN_MEMBER_ID);
    if (fenced_as_static(c, answer.error)) return die(world, c, answer.error, std::string(error_text(answer.error)));
    return join_again(world, c, answer.error == ErrorCode::REBALANCE_IN_PROGRESS ? Duration{} : backoff(c));
  }
  c.phase = ConsumerPhase::stable;
  c.rejoin = false;
  c.next_heartbeat = world.now() + c.settings.heartbeat_interval;
  c.heartbeat_answered = world.now();
  c.next_commit = world.now() + c.settings.commit_interval;
  if (c.loop.active) c.loop.target = answer.partitions;
  else complete_rebalance(world, c, answer.partitions);
}

void on_heartbeat(World& world, Consumer& c, ErrorCode error) {
  if (c.phase != ConsumerPhase::stable) return;
  if (error == ErrorCode::NONE) {
    c.heartbeat_answered = world.now();
    return;
  }
  remember_error(world, c, error, std::string(error_text(error)));
  if (error == ErrorCode::REBALANCE_IN_PROGRESS) {
    c.heartbeat_answered = world.now();
    c.rejoin = true;
  } else if (fenced_as_static(c, error)) {
    die(world, c, error, std::string(error_text(error)));
  } else if (coordinator_error(error)) {
    lose_coordinator(world, c);
  } else if (error == ErrorCode::UNKNOWN_MEMBER_ID || error == ErrorCode::ILLEGAL_GENERATION) {
    forget_membership(world, c, error == ErrorCode::UNKNOWN_MEMBER_ID);
  }
}

void on_committed(World& world, Consumer& c, ErrorCode error) {
  if (error == ErrorCode::NONE)
    for (const auto& [tp, offset] : c.committing) {
      if (ConsumedPartition* p = assigned(c, tp)) p->committed = offset;
      PartitionProgress& progress = group_progress(world, c).partitions[tp];
      // A member that closes returns the rest of its batch, so the next one reads it although it had been committed.
      if (c.phase == ConsumerPhase::leaving) progress.frontier = std::min(progress.frontier, progress.visited.end());
      progress.reach(offset);
    }
  c.committing.clear();
  on_sync_commit(world, c, error);
  if (fenced_as_static(c, error)) return die(world, c, error, std::string(error_text(error)));
  if (error != ErrorCode::NONE) {
    remember_error(world, c, error, std::string(error_text(error)));
    c.next_commit = world.now() + backoff(c);
    if (coordinator_error(error)) lose_coordinator(world, c);
    if (c.phase == ConsumerPhase::stable && error == ErrorCode::REBALANCE_IN_PROGRESS && !c.settings.consumer_protocol) c.rejoin = true;
    if (c.phase != ConsumerPhase::leaving && (error == ErrorCode::UNKNOWN_MEMBER_ID || error == ErrorCode::ILLEGAL_GENERATION))
      return forget_membership(world, c, error == ErrorCode::UNKNOWN_MEMBER_ID);
  }
  if (c.phase != ConsumerPhase::preparing) return;
  if (error == ErrorCode::NONE || !is_retriable(error))
    send_join(world, c);
  else
    join_again(world, c, backoff(c));
}

void group_request_lost(World& world, Consumer& c, ClientAsk what) {
  switch (what) {
    case ClientAsk::find_coordinator:
      c.find_not_before = world.now() + backoff(c, ++c.find_failures);
      return;
    case ClientAsk::leave:
      if (c.phase == ConsumerPhase::leaving) return finish(world, c, "consumer.stopped.coordinator_unreachable"_msg);
      break;
    case ClientAsk::consumer_heartbeat:
      c.next_heartbeat = world.now();
      break;
    case ClientAsk::commit:
      c.committing.clear();
      on_sync_commit(world, c, ErrorCode::NETWORK_EXCEPTION);
      c.next_commit = world.now() + backoff(c);
      break;
    default:
      break;
  }
  lose_coordinator(world, c);
}

void metadata_changed(Consumer& c) {
  if (c.phase == ConsumerPhase::stable && !c.member.empty() && c.member == c.leader && counts_of(c) != c.counted) c.rejoin = true;
}

Time next_group_step(const World& world, const Consumer& c) {
  Time when = kNever;
  const auto at = [&](Time t) {
    if (t > world.now()) when = std::min(when, t);
  };
  if (c.phase == ConsumerPhase::leaving) at(c.closing_until);
  if (c.coordinator.v < 0) {
    at(c.find_not_before);
    return when;
  }
  at(client::connect_time(c.net, c.coordinator));
  if (c.phase == ConsumerPhase::unjoined) at(c.join_not_before);
  if (c.phase != ConsumerPhase::stable) return when;
  at(c.next_heartbeat);
  if (!c.settings.consumer_protocol) at(c.heartbeat_answered + c.settings.session_timeout);
  if (c.settings.auto_commit) at(c.next_commit);
  return when;
}

}  // namespace hw::consumer
