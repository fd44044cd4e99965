// What the files of this folder share.
#pragma once

#include "core/cluster/shares/shares.h"
#include "core/cluster/world/world.h"

namespace hw::share {

std::int64_t start_timer(World& world, Broker& broker, PendingTimer timer, Duration after);

// --- leader.cpp -----------------------------------------------------------------------------------------------------------------------
void on_opened(World& world, Broker& broker, const Asking& asked, const Told& told);
void on_written(World& world, Broker& broker, const Asking& asked, const Told& told);
void on_wait_over(World& world, Broker& broker, std::int64_t tag);
void on_lock_timer(World& world, Broker& broker, const Key& key, std::int64_t tag);

// --- state_log.cpp --------------------------------------------------------------------------------------------------------------------
/// Answers who asked, at once or when it is written. `from` may be the broker itself.
void serve(World& world, Broker& broker, const Ask& ask, NodeId from, std::int64_t corr);
void load(World& world, Broker& broker, std::int32_t partition);

// --- asking.cpp -----------------------------------------------------------------------------------------------------------------------
/// The partition of __share_group_state that keeps it.
std::int32_t home_of(const World& world, const Key& key, const Topic& state_topic);
/// The share coordinator's answer to State::asking[tag]; null: none will come.
void on_told(World& world, Broker& broker, std::int64_t tag, const Told* told);
void on_told_from(World& world, Broker& broker, std::int64_t corr, const Told* told);
void try_again(World& world, Broker& broker, std::int64_t tag);
void on_silence(World& world, Broker& broker, std::int64_t tag);

}  // namespace hw::share
