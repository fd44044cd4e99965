// Producers, consumers and groups as the window shows them.
#pragma once

#include <vector>

#include "core/api/snapshot.h"
#include "core/cluster/world/world.h"

namespace hw::api {

/// A producer's lost runs that are shown: the newest.
constexpr std::size_t kLostShown = 20;

inline Acks acks_picture(std::int8_t acks) { return acks == 0 ? Acks::none : acks == 1 ? Acks::leader : Acks::all; }
/// What a producer sends by, in a simulation or to real brokers.
void show_settings(const ProducerSettings& settings, ProducerView& view);
/// Each record was written once, in its order, and nothing else: of a single `produce` there is nothing to tell then.
bool is_clean(const LedgerView& ledger);

/// Sets `producers` and `other_producers` of a new snapshot.
void show_producers(const World& world, bool keeps_departed, Time fast_until, Snapshot& snapshot);
std::vector<ConsumerView> consumer_pictures(const World& world);
/// What the groups' coordinators have in memory; a group whose coordinator is gone shows none.
std::vector<GroupView> group_pictures(const World& world);

}  // namespace hw::api
