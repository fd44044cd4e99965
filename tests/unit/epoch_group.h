// A consumer group of KIP-848 in a cluster of its own, for tests of what its epochs mean. Topics t and u have one partition each.
#pragma once

#include "core/protocol/generated/consumer_groups.h"
#include "core/protocol/generated/offsets.h"
#include "wire_group_classic.h"

namespace hw::test {

struct EpochGroup {
  WireLab lab{"cluster ids=0,1,2 seed=1"};
  std::int32_t connection = 0;

  explicit EpochGroup(const Preset& preset) {
    lab.world().preset = preset;
    lab.say("topic create t assignment=0:1:2");
    lab.say("topic create u assignment=0:1:2");
    connection = connect_to_coordinator(lab, "g", "app");
  }

  /// Gives the member's epoch. It never says that it has given something back.
  std::int32_t beat(const std::string& member, std::int32_t epoch, std::vector<std::string> topics) {
    protocol::ConsumerGroupHeartbeatRequest r;
    r.group_id = "g";
    r.member_id = member;
    r.member_epoch = epoch;
    r.rebalance_timeout_ms = 30000;
    r.subscribed_topic_names = std::move(topics);
    if (epoch == 0) r.topic_partitions.emplace();
    return lab.call<protocol::ConsumerGroupHeartbeatResponse>(connection, 1, r).member_epoch;
  }

  ErrorCode commit(const std::string& member, std::int32_t epoch, const std::string& topic) {
    protocol::OffsetCommitRequest r;
    r.group_id = "g";
    r.member_id = member;
    r.generation_id_or_member_epoch = epoch;
    r.topics = {{topic, {}, {{0, 7, -1, std::nullopt, {}}}, {}}};
    return static_cast<ErrorCode>(lab.call<protocol::OffsetCommitResponse>(connection, 9, r).topics.at(0).partitions.at(0).error_code);
  }

  protocol::ConsumerGroupDescribeResponse::Group described() {
    protocol::ConsumerGroupDescribeRequest r;
    r.group_ids = {"g"};
    return lab.call<protocol::ConsumerGroupDescribeResponse>(connection, 1, r).groups.at(0);
  }

  std::string epochs() {
    const auto group = described();
    return fmt::format("group {}, assignment {}", group.group_epoch, group.assignment_epoch);
  }

  void stop_coordinator() {
    lab.say(fmt::format("stop broker {}", lab.coordinator_of("g").v));
    lab.wait(secs(4));
    connection = connect_to_coordinator(lab, "g", "app");
  }
};

}  // namespace hw::test
