// What the window is shown of a real cluster: the same picture as of a simulation, with what is not known left open. One thread.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/tool_text/group_text.h"
#include "core/api/snapshot.h"
#include "core/api/source.h"
#include "core/attach/course.h"

namespace hw::attach {

/// What changes all the time, as of the last answer.
struct PartitionNumbers {
  Offset start{-1}, high_watermark{-1};
  std::map<BrokerId, Offset> ends;             // each replica's own log end
  std::map<BrokerId, std::int64_t> sizes_bytes;
  std::vector<api::ToldOtherwise> otherwise;
  Offset last_stable{-1};
  bool withheld = false;  // a new leader does not tell its high watermark yet (KIP-207): the one here is older
  bool stale = false;     // The last request for the high watermark returned an error.
  bool operator==(const PartitionNumbers&) const = default;
};
using TopicNumbers = std::map<std::int32_t, PartitionNumbers>;

struct Numbers {
  std::map<std::string, std::shared_ptr<const TopicNumbers>> topics;  // what is equal is shared
  std::vector<api::GroupView> groups;
  std::vector<api::ConsumerView> consumers;
  std::vector<api::GroupTable> tables;  // the groups again, for kafka-consumer-groups; without log ends
  std::uint64_t changes = 0;  // grows with each
};

class Pictures {
 public:
  /// Brokers, topics, groups; the rest of the snapshot is the caller's. `numbers` null: of the past, of which they are not kept.
  /// `what_if` may be null.
  std::shared_ptr<api::Snapshot> paint(const remote::Seen& seen, const Course& course, const Numbers* numbers, bool unlocked, std::shared_ptr<const api::WhatIfTable> what_if) {
    return paint(seen, [&course](const std::string& topic) { return course.index_of(topic); }, numbers, unlocked, std::move(what_if));
  }
  /// The same for a history that numbers its topics itself.
  using IndexOf = std::function<TopicIndex(const std::string&)>;
  std::shared_ptr<api::Snapshot> paint(const remote::Seen& seen, const IndexOf& index_of, const Numbers* numbers, bool unlocked, std::shared_ptr<const api::WhatIfTable> what_if);

 private:
  struct Painted {
    remote::SeenTopicRef from;
    std::shared_ptr<const TopicNumbers> numbers;
    std::shared_ptr<const api::TopicView> view;
  };
  std::map<std::string, Painted> topics_;
  std::vector<BrokerId> alive_;
  bool unlocked_ = false;
  std::uint64_t version_ = 0;
};

/// Partitions in trouble, for the curves.
api::Sample sample_of(const api::Snapshot& snapshot);

}  // namespace hw::attach
