// Writes a story from states and events of any origin: a simulation, a replay or an attached cluster. Only changes are stored, and
// memory is bounded. One thread at a time.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/api/story.h"

namespace hw::history {

/// A list that grows, and whose readers get an immutable copy. The copy is made only after a change.
template <class Item>
class PublishedList {
 public:
  const std::vector<Item>& items() const { return items_; }
  std::vector<Item>& edit() {
    published_.reset();
    return items_;
  }
  bool is_changed() const { return published_ == nullptr; }
  std::shared_ptr<const std::vector<Item>> publish() {
    if (!published_) published_ = std::make_shared<const std::vector<Item>>(items_);
    return published_;
  }

 private:
  std::vector<Item> items_;
  std::shared_ptr<const std::vector<Item>> published_;
};

struct BrokerRole {
  BrokerId broker;
  ReplicaRole role = ReplicaRole::none;
  bool operator==(const BrokerRole&) const = default;
};

/// The role of a replica, without regard to lag.
ReplicaRole role_in(BrokerId broker, BrokerId leader, const std::vector<BrokerId>& isr);

/// Call `move_to` with a time that does not fall, and then the setters for what may have changed at that time.
class StoryWriter {
 public:
  /// A chapter ends after this many changes, plus twice the size of the state that it starts with.
  static constexpr std::size_t kChapterChanges = 50000;
  /// Older chapters are dropped. Only the newest two keep their replicas and groups, unless the others are small.
  static constexpr std::size_t kChaptersMax = 16;

  /// `has_all_groups`: see Chapter.
  explicit StoryWriter(bool has_all_groups) : has_all_groups_(has_all_groups) {}

  /// Starts a chapter if none is open.
  void move_to(Time now);
  /// Nothing is known from `since` until the next `move_to`.
  void interrupt(Time since);

  void set_broker(BrokerId broker, api::BrokerState state, bool fenced);
  void remove_broker(BrokerId broker);
  /// A deleted partition has no roles. A broker's counts leave out internal partitions.
  void set_partition(TopicPartition partition, bool internal, std::span<const BrokerRole> roles);
  void remove_topic(TopicIndex topic, bool internal);
  /// A group that is missing from `groups` has no owners if the writer has all groups. Otherwise its owners are unknown.
  void set_groups(std::vector<GroupOwners> groups);

  /// Whether `chapters` would return something new.
  bool is_changed() const;
  std::vector<Chapter> chapters();

 private:
  struct BrokerEntry {
    BrokerStanding current;
    std::optional<BrokerStanding> written;
  };

  BrokerStanding& edit_broker(BrokerId broker);
  void count_role(BrokerRole role, std::int32_t step);
  void write_brokers();
  void write_group(const GroupOwners& group);
  void open_chapter();
  Chapter open_chapter_so_far();

  bool has_all_groups_;
  Time now_;
  std::map<BrokerId, BrokerEntry> brokers_;
  std::set<BrokerId> edited_brokers_;
  /// By topic index and partition number.
  std::vector<std::vector<std::vector<BrokerRole>>> roles_;
  std::map<std::string, GroupOwners> groups_;

  std::vector<Chapter> closed_;
  bool closed_changed_ = false;
  /// The start of the open chapter, if there is one.
  std::optional<Time> begin_;
  PublishedList<BrokerStanding> broker_changes_;
  PublishedList<RoleChange> role_changes_;
  PublishedList<GroupOwners> group_changes_;
  /// The size of the open chapter, and how much of it was written at its first moment.
  std::size_t size_ = 0;
  std::size_t initial_size_ = 0;
};

/// Chooses the events that the timeline labels.
class NoteTaker {
 public:
  /// Beyond this many notes, the older half loses its consequences first, and then everything.
  static constexpr std::size_t kNotesMax = 2000;

  /// Events come in their order. The caller leaves out those of internal topics.
  void take(const Event& event);
  bool is_changed() const { return notes_.is_changed(); }
  std::shared_ptr<const std::vector<Note>> notes() { return notes_.publish(); }

 private:
  bool is_repeat(const Event& event);
  bool joins_recent_note(const Event& event);
  void thin_out();

  PublishedList<Note> notes_;
  /// The note of an action on a rack stands for the changes of its nodes.
  EventSeq rack_action_{-1};
  /// When each kind of event that repeats itself last came, by kind and subject.
  std::map<std::pair<EventKind, std::string>, Time> last_seen_;
};

}  // namespace hw::history
