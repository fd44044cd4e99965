// The follower's side of replicas: one fetch at a time to each leader. Functions over World; core thread.
#pragma once

#include <cstdint>

#include "core/cluster/world/world.h"

namespace hw::fetcher {
/// The replica follows `to` now, and `from` no more; kNoBroker: nobody.
void follow(World& world, Broker& broker, Slot slot, BrokerId from, BrokerId to);
/// What it asks for next, if nothing keeps one of its replicas from it.
msg::Fetch request_of(const Broker& broker, const Fetcher& f);
/// A fetcher's requests are a connection of their own and count by themselves, below 0, and anew with each process.
inline std::int64_t corr_of(const Broker& broker, const Fetcher& f) { return -(broker.generation << 32 | f.asked); }
/// The number of a follower's long poll at its leader: it has one at most. Others count from 1.
inline std::int64_t wait_of(BrokerId follower) { return std::int64_t{INT32_MIN} + follower.v; }
/// The fetch responses that are on their way to the broker arrive that much sooner.
void on_lag_lowered(World& world, const Broker& broker, Duration by);
/// Whether the follower considers itself in sync, so that no throttle holds it back.
inline bool is_in_sync(const Broker& broker, const Replica& r) { return r.reached_leader_hw || contains(r.isr, broker.id); }
/// Sends the next fetch to that leader if none is on its way.
void kick(World& world, Broker& broker, BrokerId leader);
void kick_all(World& world, Broker& broker);
void on_answer(World& world, Broker& broker, const msg::Message& message, const msg::FetchAnswer& answer);
void on_epoch_answer(World& world, Broker& broker, const msg::Message& message, const msg::EpochAnswer& answer);
void on_disconnected(World& world, Broker& broker, const msg::Message& message);
void on_wake(World& world, Broker& broker, BrokerId leader);
void on_timeout(World& world, Broker& broker, BrokerId leader);
}  // namespace hw::fetcher
