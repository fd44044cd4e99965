#include "core/api/source.h"

namespace hw::api {

namespace {

/// What real clusters are asked for through Kafka's own administration.
template <class C>
constexpr bool kAdministration = false;
template <>
constexpr bool kAdministration<cmd::TopicCreate> = true;
template <>
constexpr bool kAdministration<cmd::TopicAlter> = true;
template <>
constexpr bool kAdministration<cmd::TopicDelete> = true;
template <>
constexpr bool kAdministration<cmd::SetTopic> = true;
template <>
constexpr bool kAdministration<cmd::SetBroker> = true;
template <>
constexpr bool kAdministration<cmd::SetGroup> = true;
template <>
constexpr bool kAdministration<cmd::Elect> = true;
template <>
constexpr bool kAdministration<cmd::Reassign> = true;
template <>
constexpr bool kAdministration<cmd::DeleteRecords> = true;
template <>
constexpr bool kAdministration<cmd::ResetOffsets> = true;

/// What it takes the brokers' processes for, and the ways between them.
template <class C>
constexpr bool kByHand = false;
template <>
constexpr bool kByHand<cmd::CreateCluster> = true;
template <>
constexpr bool kByHand<cmd::BrokerAction> = true;
template <>
constexpr bool kByHand<cmd::ControllerAction> = true;
template <>
constexpr bool kByHand<cmd::RackAction> = true;
template <>
constexpr bool kByHand<cmd::RackLink> = true;
template <>
constexpr bool kByHand<cmd::KillLeader> = true;
template <>
constexpr bool kByHand<cmd::DropBelowMinIsr> = true;
template <>
constexpr bool kByHand<cmd::BringBack> = true;
template <>
constexpr bool kByHand<cmd::LagBroker> = true;
template <>
constexpr bool kByHand<cmd::LinkDelay> = true;
template <>
constexpr bool kByHand<cmd::LinkJitter> = true;
template <>
constexpr bool kByHand<cmd::LinkLoss> = true;
template <>
constexpr bool kByHand<cmd::LinkCut> = true;
template <>
constexpr bool kByHand<cmd::Heal> = true;
template <>
constexpr bool kByHand<cmd::Produce> = true;
template <>
constexpr bool kByHand<cmd::ProducerStart> = true;
template <>
constexpr bool kByHand<cmd::ProducerSet> = true;
template <>
constexpr bool kByHand<cmd::ProducerSend> = true;
template <>
constexpr bool kByHand<cmd::ProducerStop> = true;
template <>
constexpr bool kByHand<cmd::ConsumerStart> = true;
template <>
constexpr bool kByHand<cmd::ConsumerStop> = true;
template <>
constexpr bool kByHand<cmd::Ledger> = true;
template <>
constexpr bool kByHand<cmd::Advance> = true;
template <>
constexpr bool kByHand<cmd::Settle> = true;

}  // namespace

bool has(const Snapshot& snapshot, Capability capability) {
  const EngineKind kind = snapshot.source ? snapshot.source->kind : EngineKind::simulation;
  switch (capability) {
    case Capability::processes: return kind == EngineKind::simulation || kind == EngineKind::lab;
    case Capability::live: return kind != EngineKind::replay;
    case Capability::incident: return kind == EngineKind::replay;
    default: return kind == EngineKind::simulation;
  }
}

bool is_by_hand(const Command& command) {
  return visit([]<class C>(const C&) { return kByHand<C>; }, command);
}

WhyNot can_do(const SourceView* source, const Command& command) {
  if (source == nullptr) return WhyNot::possible;
  return visit([&]<class C>(const C&) {
    if constexpr (C::sort == cmd::Sort::question) return WhyNot::possible;
    if (source->kind == EngineKind::replay) return WhyNot::simulation_only;
    if constexpr (kByHand<C>)
      if (source->kind == EngineKind::lab) return WhyNot::possible;
    if constexpr (kAdministration<C>) return source->unlocked ? WhyNot::possible : WhyNot::read_only;
    return C::sort == cmd::Sort::session && !kByHand<C> ? WhyNot::possible : WhyNot::simulation_only;
  }, command);
}

}  // namespace hw::api
