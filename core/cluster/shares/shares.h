// Share groups (KIP-932) at a broker: as leader it gives records to members and hears what became of them, as share coordinator it keeps that
// for the next leader. Its memory is State (core/cluster/model/share_state.h). Rules: SharePartitionManager, DelayedShareFetch,
// ShareCoordinatorShard and PersisterStateManager of Kafka 4.4. Functions over World; core thread.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "core/base/error_code.h"
#include "core/cluster/model/share_partition.h"
#include "core/cluster/model/share_state.h"

namespace hw {
struct World;
struct Broker;
}  // namespace hw

namespace hw::share {

/// ShareFetch, Ask, Told, and the ProduceAnswer to dead letters; Disconnected in place of an answer, or of a member.
void on_message(World& world, Broker& broker, const msg::Message& message);
void on_timer(World& world, Broker& broker, std::int64_t tag);
/// The broker leads that partition under a new epoch, or leads it no more.
void on_leader(World& world, Broker& broker, TopicPartition tp);
void on_resign(World& world, Broker& broker, TopicPartition tp);
/// A write to __share_group_state is committed, or failed.
void on_committed(World& world, Broker& broker, std::int64_t tag, ErrorCode error);
/// The same of dead letters that the broker wrote into a partition of its own.
void on_posted(World& world, Broker& broker, std::int64_t tag, ErrorCode error);
/// There may be records for who waits.
void on_readable(World& world, Broker& broker, TopicPartition tp);
/// Questions on their way to that broker: (who asked, corr).
std::vector<std::pair<NodeId, std::int64_t>> outstanding(const World& world, BrokerId broker);

/// A member wants records, or says what became of those that it has. Answered with a ShareFetchAnswer, at once or later.
void fetch(World& world, Broker& broker, NodeId from, std::int64_t corr, const msg::ShareFetch& request);
/// The member's session has ended: what it holds goes to others.
void release(World& world, Broker& broker, const std::string& group, const std::string& member);
/// Nobody waits for an answer there any more.
void forget(World& world, Broker& broker, NodeId who);

/// Which broker keeps what is known of that partition for the group: NONE and the broker, or what FindCoordinator answers.
ErrorCode find_coordinator(World& world, Broker& broker, const Key& key, BrokerId* coordinator);
/// Asks it, again and again for a while; `after` says who is told.
void ask(World& world, Broker& broker, Ask what, After after);
/// Asks all of them; ports::share_gathered is called when all have answered.
void ask_all(World& world, Broker& broker, Gather gather, std::vector<Ask> asks);
/// Where the group wants dead letters; empty: it wants none.
std::string letters_topic(const World& world, const std::string& group);
/// As a group is set, or else the broker.
Limits limits_of(const World& world, const Broker& broker, const std::string& group);

}  // namespace hw::share
