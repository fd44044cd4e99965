// The lanes and labels of the timeline for a real cluster, from what the polls saw. One thread.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "core/attach/changes.h"
#include "core/history/story_writer.h"

namespace hw::attach {

class ObservedStory {
 public:
  using IndexOf = std::function<TopicIndex(const std::string&)>;

  /// A poll that follows the one before by more than this leaves the time between them unknown.
  static constexpr Duration kLongestPollInterval = secs(120);

  /// `seen` already includes the changes. `between` is the time since the poll before.
  void take(Time at, Duration between, std::span<const Change> changes, const remote::Seen& seen, const IndexOf& index_of);
  void take(const Event& event);
  /// A poll succeeded.
  void answered(Time at);
  /// The stored history ends here.
  void interrupt(Time since) { writer_.interrupt(since); }

  void take_groups(Time at, const std::vector<api::GroupView>& groups, const std::vector<api::ConsumerView>& consumers);
  /// The lab knows the state of its brokers' processes. The others are only listed or not.
  void take_processes(Time at, std::map<BrokerId, api::BrokerState> processes, const remote::Seen& seen);

  /// It returns the same pointer until something changes.
  std::shared_ptr<const history::Story> story();

 private:
  struct KnownTopic {
    TopicIndex index;
    bool internal = false;
  };

  void write_broker(const remote::SeenBroker& broker);

  history::StoryWriter writer_{false};
  history::NoteTaker notes_;
  std::map<std::string, KnownTopic> topics_;
  std::map<BrokerId, api::BrokerState> processes_;
  /// The cluster has answered a poll, and no poll has failed since.
  bool is_reachable_ = false;
  std::shared_ptr<const history::Story> story_;
};

}  // namespace hw::attach
