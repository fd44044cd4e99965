// Which partitions the members of a consumer group are to have, and how they get there (TargetAssignmentBuilder, UniformAssignor,
// RangeAssignor, CurrentAssignmentBuilder).
#include <algorithm>
#include <map>
#include <set>

#include "core/base/pattern.h"
#include "core/base/search.h"
#include "core/cluster/groups/coordinator_share.h"
#include "core/cluster/model/assignor.h"
#include "core/cluster/model/share_assignor.h"
#include "core/cluster/world/group_settings.h"
#include "core/cluster/world/views.h"

namespace hw::coordinator {
namespace {

void add_matches(const World& world, const Broker& broker, const std::string& regex, std::set<std::string>& topics) {
  const Result<Pattern> pattern = Pattern::parse(regex);
  if (!pattern) return;
  for (const Topic& topic : world.meta.topics())
    if (world.meta.topic_seen(topic, broker.applied) && pattern.value().matches(topic.name)) topics.insert(topic.name);
}

std::vector<assignor::TopicSize> sizes_of(const World& world, const Group& group) {
  std::vector<assignor::TopicSize> out;
  for (const auto& [name, partitions] : group.counted)
    if (const Topic* topic = world.meta.find(name)) out.push_back({name, topic->index, partitions});
  return out;
}

// The assignor that most members ask for; the first of Kafka's list if nobody does (computePreferredServerAssignor).
std::string preferred_assignor(const Group& group) {
  std::map<std::string, int> votes;
  for (const Member& m : group.members)
    if (!m.consumer.assignor.empty()) ++votes[m.consumer.assignor];
  std::string best = kAssignors[0];
  int most = 0;
  for (const auto& [name, n] : votes)
    if (n > most) best = name, most = n;
  return best;
}

// UniformHomogeneousAssignmentBuilder: everybody keeps what fits into an even share; what is left fills up the others in turn.
void assign_uniform(Group& group, const std::vector<TopicPartition>& all) {
  const std::size_t n = group.members.size();
  const std::size_t few = all.size() / n;
  std::size_t may_have_more = all.size() % n;
  std::set<TopicPartition> rest(all.begin(), all.end());
  std::vector<std::size_t> room(n);
  for (std::size_t i = 0; i < n; ++i) {
    std::size_t quota = few;
    if (may_have_more > 0) ++quota, --may_have_more;
    std::set<TopicPartition> kept;
    for (TopicPartition tp : group.members[i].consumer.target)
      if (kept.size() < quota && rest.erase(tp) > 0) kept.insert(tp);
    room[i] = quota - kept.size();
    group.members[i].consumer.target = std::move(kept);
  }
  for (std::size_t i = 0; i < n; ++i)
    for (; room[i] > 0 && !rest.empty(); --room[i]) {
      group.members[i].consumer.target.insert(*rest.begin());
      rest.erase(rest.begin());
    }
}

bool is_owned(const Group& group, TopicPartition tp) {
  return any_of(group.members, [&](const Member& m) {
    return std::binary_search(m.assignment.begin(), m.assignment.end(), tp) || m.consumer.revoking.contains(tp);
  });
}

bool still_owns(const std::optional<std::vector<TopicPartition>>& owned, const std::set<TopicPartition>& revoking) {
  if (!owned) return true;
  return any_of(*owned, [&](TopicPartition tp) { return revoking.contains(tp); });
}

// CurrentAssignmentBuilder.computeNextAssignment: give back first, then take what is free.
void next_assignment(const Group& group, Member& m, const std::set<TopicPartition>& target, std::int32_t epoch,
                     const std::optional<std::vector<TopicPartition>>& owned) {
  std::set<TopicPartition> kept, revoke, take;
  bool unreleased = false;
  for (TopicPartition tp : m.assignment) (target.contains(tp) ? kept : revoke).insert(tp);
  for (TopicPartition tp : target) {
    if (kept.contains(tp)) continue;
    if (is_owned(group, tp))
      unreleased = true;
    else
      take.insert(tp);
  }
  const auto move_to = [&](MemberStep step, std::int32_t to) {
    m.consumer.step = step;
    m.consumer.previous_epoch = m.consumer.epoch;
    m.consumer.epoch = to;
  };
  if (!revoke.empty() && still_owns(owned, revoke)) {
    move_to(MemberStep::unrevoked, epoch);
    m.consumer.revoking = std::move(revoke);
  } else {
    move_to(unreleased ? MemberStep::unreleased : MemberStep::stable, group.assignment_epoch);
    m.consumer.revoking.clear();
    kept.insert(take.begin(), take.end());
    for (TopicPartition tp : take) m.consumer.held_since[tp] = group.assignment_epoch;
  }
  std::erase_if(m.consumer.held_since, [&](const auto& held) { return !kept.contains(held.first) && !m.consumer.revoking.contains(held.first); });
  m.assignment.assign(kept.begin(), kept.end());
}

/// Its target, less the topics that it has given up since that was made.
std::set<TopicPartition> target_wanted(const World& world, const Member& m) {
  std::set<TopicPartition> out = m.consumer.target;
  std::erase_if(out, [&](TopicPartition tp) { return !std::ranges::binary_search(m.consumer.wanted, world.meta.topic(tp.topic).name); });
  return out;
}

}  // namespace

std::int32_t partitions_seen(const World& world, const Broker& broker, const Topic& topic) {
  return static_cast<std::int32_t>(count_if(topic.slots, [&](Slot slot) {
    return world.meta.state_seen(slot, broker.applied) != nullptr;
  }));
}

bool count_topics(const World& world, const Broker& broker, Group& group) {
  std::set<std::string> topics;
  std::map<std::string, std::set<std::string>> resolved;  // a pattern that many members share is matched once
  for (Member& m : group.members) {
    std::set<std::string> mine(m.consumer.topics.begin(), m.consumer.topics.end());
    if (!m.consumer.regex.empty()) {
      auto [it, first] = resolved.try_emplace(m.consumer.regex);
      if (first) add_matches(world, broker, m.consumer.regex, it->second);
      mine.insert(it->second.begin(), it->second.end());
    }
    m.consumer.wanted.assign(mine.begin(), mine.end());
    topics.insert(mine.begin(), mine.end());
  }
  std::vector<std::pair<std::string, std::int32_t>> counted;
  for (const std::string& name : topics)
    if (const Topic* topic = find_topic(world, broker, name)) counted.emplace_back(name, partitions_seen(world, broker, *topic));
  group.counted_at = broker.applied;
  const bool changed = counted != group.counted;
  group.counted = std::move(counted);
  return changed;
}

std::vector<TopicPartition> all_partitions(const World& world, const Group& group) {
  std::vector<TopicPartition> out;
  for (const assignor::TopicSize& topic : sizes_of(world, group))
    for (std::int32_t p = 0; p < topic.partitions; ++p) out.push_back({topic.index, PartitionIndex{p}});
  return out;
}

namespace {

/// A member of a share group has its target at once.
bool reach_target(const World& world, const Group& group, Member& m) {
  const std::set<TopicPartition> target = target_wanted(world, m);
  if (m.consumer.epoch == group.assignment_epoch) return std::erase_if(m.assignment, [&](TopicPartition tp) { return !target.contains(tp); }) > 0;
  m.consumer.previous_epoch = m.consumer.epoch;
  m.consumer.epoch = group.assignment_epoch;
  m.assignment.assign(target.begin(), target.end());
  return true;
}

// Only what share coordinators know can be read.
void make_share_target(const World& world, Group& group) {
  group.assignor = kShareAssignor;
  std::set<TopicPartition> partitions;
  for (const TopicPartition tp : all_partitions(world, group))
    if (group.initialized.contains(tp)) partitions.insert(tp);
  std::vector<share::Sharer> members;
  for (const Member& m : group.members) {
    share::Sharer& one = members.emplace_back();
    for (const std::string& name : m.consumer.wanted)
      if (const Topic* topic = world.meta.find(name)) one.topics.insert(topic->index);
    one.has = m.consumer.target;
  }
  share::assign(members, partitions);
  for (std::size_t i = 0; i < members.size(); ++i) group.members[i].consumer.target = std::move(members[i].has);
}

}  // namespace

bool assigned_just_now(const World& world, const Broker& broker, const Group& group) {
  const BrokerConfig& c = broker.config;
  const Duration standard = group.type == GroupType::share     ? c.share_assignment_interval
                            : group.type == GroupType::streams ? c.streams_assignment_interval
                                                               : c.consumer_assignment_interval;
  const std::int64_t interval_ms = group_number(world, group.id, (type_name(group.type) + ".assignment.interval.ms").c_str(), standard.ms());
  return group.assigned_ms != 0 && interval_ms != 0 && wall_ms(world) < group.assigned_ms + interval_ms;
}

void make_target(const World& world, Group& group) {
  group.assignment_epoch = group.generation;
  if (group.type == GroupType::share) return make_share_target(world, group);
  group.assignor = preferred_assignor(group);
  if (group.members.empty()) return;
  const auto& first = group.members.front().consumer.wanted;
  const bool equal = all_of(group.members, [&](const Member& m) { return m.consumer.wanted == first; });
  if (group.assignor == "uniform" && equal) return assign_uniform(group, all_partitions(world, group));
  std::vector<assignor::Member> members;
  for (const Member& m : group.members)
    members.push_back({m.id, m.consumer.wanted, {m.consumer.target.begin(), m.consumer.target.end()}, group.generation});
  const std::vector<assignor::TopicSize> sizes = sizes_of(world, group);
  const auto shares = group.assignor == "range" ? assignor::assign("range", members, sizes) : assignor::assign_sticky(members, sizes);
  for (std::size_t i = 0; i < shares.size(); ++i)
    group.members[i].consumer.target = {shares[i].partitions.begin(), shares[i].partitions.end()};
}

bool waits_for_others(const Group& group, const Member& m) {
  return any_of(m.consumer.target, [&](TopicPartition tp) {
    return !std::binary_search(m.assignment.begin(), m.assignment.end(), tp) && is_owned(group, tp);
  });
}

bool has_unassigned(const World& world, const Group& group) {
  if (group.generation != group.assignment_epoch) return false;  // the assignment that is due will cover them
  for (const TopicPartition tp : all_partitions(world, group))
    if (group.initialized.contains(tp) &&
        none_of(group.members, [&](const Member& m) { return m.consumer.target.contains(tp); }))
      return true;
  return false;
}

bool reconcile(const World& world, const Group& group, Member& m, const std::optional<std::vector<TopicPartition>>& owned) {
  if (group.type == GroupType::share) return reach_target(world, group, m);
  ConsumerMember& c = m.consumer;
  const std::set<TopicPartition> target = target_wanted(world, m);
  if (c.step == MemberStep::stable && c.epoch == group.assignment_epoch && std::ranges::includes(target, m.assignment)) return false;
  if (c.step == MemberStep::unrevoked && still_owns(owned, c.revoking)) return false;
  const ConsumerMember before = c;
  const std::vector<TopicPartition> had = m.assignment;
  // Who has given back what it had to has done one epoch.
  next_assignment(group, m, target, c.step == MemberStep::unrevoked ? std::min(c.epoch + 1, group.assignment_epoch) : c.epoch, owned);
  const bool moved = c.epoch != before.epoch || c.step != before.step || c.revoking != before.revoking || m.assignment != had;
  if (!moved) c.previous_epoch = before.previous_epoch;
  return moved;
}

}  // namespace hw::coordinator
