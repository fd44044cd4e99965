#include "ui/lessons/turn.h"

#include "core/base/overloaded.h"
#include "core/base/search.h"
#include "core/explain/racks.h"
#include "ui/shared/text.h"

namespace hw::ui {

namespace {

std::shared_ptr<const api::PartitionView> partitionOf(const api::Snapshot& s, const cmd::PartitionName& name) {
  for (const auto& t : s.topics)
    if (t->name == name.topic && name.partition >= 0 && static_cast<std::size_t>(name.partition) < t->partitions.size())
      return t->partitions[static_cast<std::size_t>(name.partition)];
  return nullptr;
}

bool isIn(api::BrokerState now, cmd::BrokerVerb verb) {
  using State = api::BrokerState;
  switch (verb) {
    case cmd::BrokerVerb::kill: return now == State::killed;
    case cmd::BrokerVerb::stop: return now == State::shutting_down || now == State::stopped;
    case cmd::BrokerVerb::pause: return now == State::paused;
    case cmd::BrokerVerb::resume:
    case cmd::BrokerVerb::start: return now == State::running || now == State::starting;
  }
  return false;
}

bool isIn(const api::Snapshot& s, BrokerId id, cmd::BrokerVerb verb) {
  const auto b = findBroker(s, id);
  return b && isIn(b->state, verb);
}

/// Nothing: it cannot be seen in a picture.
std::optional<bool> seen(const Command& wanted, BrokerId leader, const api::Snapshot& now) {
  std::optional<bool> out;
  visit(Overloaded{
            [&](const cmd::BrokerAction& c) {
              if (c.broker && c.lose_records == 0) out = isIn(now, *c.broker, c.verb);
            },
            [&](const cmd::ControllerAction& c) {
              for (const api::ControllerView& v : now.controllers)
                if (v.id == c.controller.value_or(-1)) out = isIn(v.state, c.verb);
            },
            [&](const cmd::RackAction& c) {
              out = all_of(now.brokers, [&](const auto& b) { return b->rack != c.rack || isIn(b->state, c.verb); }) &&
                    all_of(now.controllers, [&](const api::ControllerView& v) { return v.rack != c.rack || isIn(v.state, c.verb); });
            },
            [&](const cmd::RackLink& c) {
              const explain::Racks racks = explain::racks_of(now);
              if (const explain::Rack* rack = racks.find(c.from.rack); rack != nullptr && c.to.is_outside())
                out = rack->isolated == (c.change == cmd::RackLink::Change::cut);
            },
            [&](const cmd::ZookeeperStop&) {
              if (now.zookeeper) out = !now.zookeeper->runs;
            },
            [&](const cmd::KillLeader&) { out = isIn(now, leader, cmd::BrokerVerb::kill); },
            [&](const cmd::ProducerSet& c) {
              for (const api::ProducerView& p : now.producers) {
                if (p.name != c.name) continue;
                const auto acks = c.settings.find("acks"), rate = c.settings.find("rate");
                if (acks != c.settings.end()) out = text::qs(acks->second) == text::acks(p.acks);
                if (rate != c.settings.end()) out = out.value_or(true) && p.rate_per_s == QString::fromStdString(rate->second).remove(QStringLiteral("/s")).toDouble();
              }
            },
            [&](const cmd::ProducerCommit& c) {
              for (const api::ProducerView& p : now.producers)
                if (p.name == c.name) out = !p.transaction_since;
            },
            [&](const cmd::ReplicaFreeze& c) {
              const auto p = partitionOf(now, c.partition);
              if (const api::ReplicaView* r = p ? findReplica(*p, c.broker) : nullptr) out = r->frozen == c.frozen;
            },
            [&](const cmd::TopicCreate& c) {
              for (const auto& t : now.topics)
                if (t->name == c.name) out = !c.partitions || static_cast<std::size_t>(*c.partitions) == t->partitions.size();
            },
            [](const auto&) {},
        },
        wanted);
  return out;
}

}  // namespace

Turn::Turn(std::vector<Command> wanted, const api::Snapshot& before) {
  for (Command& command : wanted) {
    Part part{std::move(command), BrokerId{-1}};
    if (const auto* kill = get_if<cmd::KillLeader>(&part.command))
      if (const auto p = partitionOf(before, kill->partition)) part.leader = p->leader;
    parts_.push_back(std::move(part));
  }
}

bool Turn::done(const api::Snapshot& now, const std::string& said, const std::string& wanted_text) const {
  if (parts_.empty()) return false;
  if (said == wanted_text) return true;
  return all_of(parts_, [&](const Part& p) { return seen(p.command, p.leader, now).value_or(false); });
}

}  // namespace hw::ui
