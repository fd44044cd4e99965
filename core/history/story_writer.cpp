#include "core/history/story_writer.h"

#include <algorithm>

#include "core/base/search.h"

namespace hw::history {
namespace {

/// A broker's change counts as this many of a replica's, because the window reads all of them for each new story.
constexpr std::size_t kBrokerChangeSize = 16;

template <class Item>
Item& grown_to(std::vector<Item>& items, std::int32_t index) {
  const auto place = static_cast<std::size_t>(index);
  if (place >= items.size()) items.resize(place + 1);
  return items[place];
}

std::size_t size_of_owners(const GroupOwners& group) {
  std::size_t size = 4;
  for (const PartitionOwner& owner : group.owners) size += 4 + owner.partitions.size();
  return size;
}

std::size_t detail_size(const Chapter& chapter) {
  if (!chapter.roles) return 0;
  std::size_t size = chapter.roles->size();
  for (const GroupOwners& group : *chapter.groups) size += size_of_owners(group);
  return size;
}

}  // namespace

ReplicaRole role_in(BrokerId broker, BrokerId leader, const std::vector<BrokerId>& isr) {
  if (broker == leader) return ReplicaRole::leader;
  return is_among(isr, broker) ? ReplicaRole::in_sync : ReplicaRole::out_of_isr;
}

void StoryWriter::move_to(Time now) {
  if (begin_ && now <= now_) return;
  write_brokers();
  if (begin_ == now_) initial_size_ = size_;
  if (begin_ && size_ > kChapterChanges + 2 * initial_size_) interrupt(now);
  now_ = std::max(now_, now);
  if (!begin_) open_chapter();
}

void StoryWriter::interrupt(Time since) {
  if (!begin_) return;
  closed_.push_back(open_chapter_so_far());
  closed_.back().end = std::max(since, now_);
  closed_changed_ = true;
  begin_.reset();
  if (closed_.size() >= kChaptersMax) closed_.erase(closed_.begin());
  std::size_t newer = 0;
  for (auto chapter = closed_.rbegin(); chapter != closed_.rend(); ++chapter) {
    const std::size_t size = detail_size(*chapter);
    if (newer > kChapterChanges) {
      chapter->roles.reset();
      chapter->groups.reset();
    }
    newer += size;
  }
}

void StoryWriter::open_chapter() {
  begin_ = now_;
  size_ = 0;
  broker_changes_ = {};
  role_changes_ = {};
  group_changes_ = {};
  for (auto& [id, entry] : brokers_) {
    entry.written.reset();
    if (entry.current.exists) edited_brokers_.insert(id);
  }
  for (std::size_t topic = 0; topic < roles_.size(); ++topic) {
    for (std::size_t number = 0; number < roles_[topic].size(); ++number) {
      const TopicPartition partition{TopicIndex{static_cast<std::int32_t>(topic)},
                                     PartitionIndex{static_cast<std::int32_t>(number)}};
      for (const BrokerRole& role : roles_[topic][number])
        role_changes_.edit().push_back({now_, partition, role.broker, role.role});
    }
  }
  size_ += role_changes_.items().size();
  for (const auto& [name, group] : groups_) write_group(group);
}

BrokerStanding& StoryWriter::edit_broker(BrokerId broker) {
  edited_brokers_.insert(broker);
  BrokerStanding& standing = brokers_[broker].current;
  standing.broker = broker;
  return standing;
}

void StoryWriter::set_broker(BrokerId broker, api::BrokerState state, bool fenced) {
  if (const auto known = brokers_.find(broker); known != brokers_.end()) {
    const BrokerStanding& standing = known->second.current;
    if (standing.exists && standing.state == state && standing.fenced == fenced) return;
  }
  BrokerStanding& standing = edit_broker(broker);
  standing.exists = true;
  standing.state = state;
  standing.fenced = fenced;
}

void StoryWriter::remove_broker(BrokerId broker) {
  const auto known = brokers_.find(broker);
  if (known != brokers_.end() && known->second.current.exists) edit_broker(broker).exists = false;
}

void StoryWriter::count_role(BrokerRole role, std::int32_t step) {
  if (role.role == ReplicaRole::in_sync) return;
  BrokerStanding& standing = edit_broker(role.broker);
  if (role.role == ReplicaRole::leader) standing.leads += step;
  if (role.role == ReplicaRole::lagging) standing.lagging += step;
  if (role.role == ReplicaRole::out_of_isr) standing.out_of_isr += step;
  if (role.role == ReplicaRole::unknown) standing.unknown += step;
}

void StoryWriter::set_partition(TopicPartition partition, bool internal, std::span<const BrokerRole> roles) {
  if (partition.topic.v < 0 || partition.partition.v < 0) return;
  std::vector<BrokerRole>& known = grown_to(grown_to(roles_, partition.topic.v), partition.partition.v);
  if (std::equal(known.begin(), known.end(), roles.begin(), roles.end())) return;
  const auto write = [&](BrokerId broker, ReplicaRole role) {
    role_changes_.edit().push_back({now_, partition, broker, role});
    ++size_;
  };
  for (const BrokerRole& old : known) {
    if (!internal) count_role(old, -1);
    if (none_of(roles, [&old](const BrokerRole& role) { return role.broker == old.broker; })) write(old.broker, ReplicaRole::none);
  }
  for (const BrokerRole& role : roles) {
    if (!internal) count_role(role, 1);
    if (!is_among(known, role)) write(role.broker, role.role);
  }
  known.assign(roles.begin(), roles.end());
}

void StoryWriter::remove_topic(TopicIndex topic, bool internal) {
  if (topic.v < 0) return;
  const auto count = static_cast<std::int32_t>(grown_to(roles_, topic.v).size());
  for (std::int32_t number = 0; number < count; ++number) set_partition({topic, PartitionIndex{number}}, internal, {});
}

void StoryWriter::write_group(const GroupOwners& group) {
  group_changes_.edit().push_back(group);
  group_changes_.edit().back().at = now_;
  size_ += size_of_owners(group);
}

void StoryWriter::set_groups(std::vector<GroupOwners> groups) {
  std::map<std::string, GroupOwners> before = std::exchange(groups_, {});
  for (GroupOwners& group : groups) {
    const auto old = before.extract(group.group);
    if (old.empty() || old.mapped().known != group.known || old.mapped().owners != group.owners) write_group(group);
    std::string name = group.group;
    groups_.emplace(std::move(name), std::move(group));
  }
  for (const auto& [name, group] : before) write_group({now_, name, has_all_groups_, {}});
}

/// A failover changes a broker's counts many times in one moment, so they are written when the moment is over.
void StoryWriter::write_brokers() {
  if (!begin_ || edited_brokers_.empty()) return;
  for (const BrokerId id : std::exchange(edited_brokers_, {})) {
    BrokerEntry& entry = brokers_[id];
    if (entry.written == entry.current) continue;
    entry.current.at = now_;
    entry.written = entry.current;
    broker_changes_.edit().push_back(entry.current);
    size_ += kBrokerChangeSize;
  }
}

bool StoryWriter::is_changed() const {
  const bool open_changed = broker_changes_.is_changed() || role_changes_.is_changed() || group_changes_.is_changed();
  return closed_changed_ || (begin_ && (open_changed || !edited_brokers_.empty()));
}

Chapter StoryWriter::open_chapter_so_far() {
  write_brokers();
  return {begin_.value_or(now_),    kNever,         broker_changes_.publish(), role_changes_.publish(),
          group_changes_.publish(), has_all_groups_};
}

std::vector<Chapter> StoryWriter::chapters() {
  closed_changed_ = false;
  std::vector<Chapter> all = closed_;
  if (begin_) all.push_back(open_chapter_so_far());
  return all;
}

}  // namespace hw::history
