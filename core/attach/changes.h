// What differs between two looks at a real cluster: the past, the event log and the file of both are made of these. Values; any thread.
#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "core/base/choice.h"
#include "core/base/result.h"
#include "core/base/text.h"
#include "core/remote/seen.h"

namespace hw::attach {

struct BrokerIs {
  remote::SeenBroker broker;
};
/// No replica names it any more, and the cluster does not list it.
struct BrokerForgotten {
  BrokerId id;
};
/// New, or its settings or number of partitions are.
struct TopicIs {
  std::string name, id;
  bool internal = false;
  std::map<std::string, std::string> settings;
  std::int32_t partitions = 0;
  bool settings_known = true;  // The history file stores only `false`, so files from earlier versions read as `true`.
  bool operator==(const TopicIs&) const = default;
};
struct TopicGone {
  std::string name;
};
struct PartitionIs {
  std::string topic;
  std::int32_t number = 0;
  remote::SeenPartition state;
};
struct ControllerIs {
  std::int32_t node = -1;
  std::vector<std::int32_t> voters;
};
/// The cluster answers, or does not: then `trouble` says why.
struct Reach {
  Text trouble;
};
/// Somebody asked for a change from here. `answer`: what the cluster said; empty: it did it.
struct Asked {
  std::string command;
  Text answer;
};
struct Changes : Types<BrokerIs, BrokerForgotten, TopicIs, TopicGone, PartitionIs, ControllerIs, Reach, Asked> {};
using Change = Choice<Changes>;

/// In the order in which one leads to the other: brokers, controllers, topics, partitions.
std::vector<Change> differences(const remote::Seen& before, const remote::Seen& after);
/// One after the other. Nothing for what is about no state, or about something that is not there.
void replay(std::span<const Change> changes, remote::Seen& seen);

/// A change as a line of JSON, with the moment and how long before it the cluster was looked at last.
struct Line {
  std::int64_t unix_ms = 0, between_ms = 0;
  Change change;
};
std::string to_json(const Line& line);
/// Errors: a sentence that says what is wrong with it.
Result<Line> from_json(const std::string& text);

}  // namespace hw::attach
