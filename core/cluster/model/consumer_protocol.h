// What consumers of a group tell each other through the coordinator: Kafka's ConsumerProtocolSubscription and
// ConsumerProtocolAssignment, versions 0 to 3, as bytes. Pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/types.h"

namespace hw {

class Metadata;

namespace consumer_protocol {

/// Partitions by topic, in the order of the bytes.
using Partitions = std::vector<std::pair<std::string, std::vector<std::int32_t>>>;

struct Subscription {
  std::vector<std::string> topics;
  Partitions owned;               // cooperative protocol (version 1)
  std::int32_t generation = -1;   // under which it owns them (version 2)
  std::string rack;               // version 3
};

/// Version 3, as Kafka 4.1's consumer writes it, without user data.
std::string encode_subscription(const Subscription& subscription);
/// Of any version; a newer one is read as version 3. Nothing if the bytes are not that.
std::optional<Subscription> decode_subscription(std::string_view bytes);
/// Reads only the fields of version 0, whatever version the bytes claim, as Kafka's ClassicGroup.computeSubscribedTopics does.
std::optional<std::vector<std::string>> subscribed_topics(std::string_view bytes);
std::string encode_assignment(const Partitions& partitions, std::int16_t version = 3);
/// The version that such bytes are written in; an answer to them is written in the same.
std::int16_t version_of(std::string_view bytes);
/// Empty bytes mean no partition.
std::optional<Partitions> decode_assignment(std::string_view bytes);
/// Whether the member that shared out added something of its own: only assignors that are not Kafka's do.
bool has_user_data(std::string_view assignment);

/// By the names of the topics that exist; partitions of others are left out. Rising.
std::vector<TopicPartition> known(const Metadata& meta, const Partitions& partitions);
Partitions named(const Metadata& meta, const std::vector<TopicPartition>& partitions);

}  // namespace consumer_protocol
}  // namespace hw
