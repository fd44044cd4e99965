#include "core/api/source.h"

namespace hw::api {

namespace {

/// What real clusters are asked for through Kafka's own administration.
using Administration = Types<cmd::TopicCreate, cmd::TopicAlter, cmd::TopicDelete, cmd::SetTopic, cmd::SetBroker, cmd::SetGroup, cmd::Elect,
                             cmd::Reassign, cmd::DeleteRecords, cmd::ResetOffsets>;

/// What it takes the brokers' processes for, and the ways between them.
using ByHand = Types<cmd::CreateCluster, cmd::BrokerAction, cmd::ControllerAction, cmd::RackAction, cmd::RackLink, cmd::KillLeader,
                     cmd::DropBelowMinIsr, cmd::BringBack, cmd::LagBroker, cmd::LinkDelay, cmd::LinkJitter, cmd::LinkLoss, cmd::LinkCut,
                     cmd::Heal, cmd::Produce, cmd::ProducerStart, cmd::ProducerSet, cmd::ProducerSend, cmd::ProducerStop,
                     cmd::ConsumerStart, cmd::ConsumerStop, cmd::Ledger, cmd::Advance, cmd::Settle>;

}  // namespace

bool is_last_known(const Snapshot& snapshot) {
  return snapshot.source && !snapshot.source->trouble.empty() && !has(snapshot, Capability::processes);
}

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
  return visit([]<class C>(const C&) { return choice::Listed<ByHand, C>; }, command);
}

WhyNot can_do(const SourceView* source, const Command& command) {
  if (source == nullptr) return WhyNot::possible;
  return visit([&]<class C>(const C&) {
    if constexpr (C::sort == cmd::Sort::question) return WhyNot::possible;
    if (source->kind == EngineKind::replay || std::is_same_v<C, cmd::Terminal>) return WhyNot::simulation_only;
    if constexpr (choice::Listed<ByHand, C>)
      if (source->kind == EngineKind::lab) return WhyNot::possible;
    if constexpr (choice::Listed<Administration, C>) return source->unlocked ? WhyNot::possible : WhyNot::read_only;
    return C::sort == cmd::Sort::session && !choice::Listed<ByHand, C> ? WhyNot::possible : WhyNot::simulation_only;
  }, command);
}

}  // namespace hw::api
