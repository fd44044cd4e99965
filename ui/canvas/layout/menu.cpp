#include "ui/canvas/layout/menu.h"

#include <algorithm>
#include <limits>

#include "core/api/settings.h"
#include "core/api/source.h"
#include "core/base/search.h"
#include "core/explain/replication_factor.h"
#include "ui/canvas/layout/broker_menu.h"
#include "ui/canvas/layout/client_menu.h"
#include "ui/canvas/layout/controllers_layout.h"
#include "ui/canvas/layout/layout.h"
#include "ui/canvas/layout/rack_menu.h"
#include "ui/shared/why_not.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

using Entries = std::vector<MenuEntry>;

MenuEntry entry(const QString& text, Command command, api::WhyNot why = api::WhyNot::possible) {
  return {text, std::move(command), whyNotText(why), false, {}};
}
MenuEntry entryUnless(const QString& text, Command command, bool blocked, const QString& reason) {
  return {text, std::move(command), blocked ? reason : QString(), false, {}};
}
MenuEntry checkedEntry(const QString& text, Command command, bool on) { return {text, std::move(command), {}, on, {}}; }
MenuEntry submenu(const QString& text, Entries children) { return {text, std::nullopt, {}, false, std::move(children)}; }
MenuEntry separator() { return {}; }
QString tr8(const std::string& s) { return QString::fromStdString(s); }

/// One entry for each direction of a link.
void addCuts(Entries& cuts, const api::Snapshot& s, NodeId a, NodeId b) {
  cuts.push_back(entry(nodeWord(a, s) + QStringLiteral(" → ") + nodeWord(b, s), cmd::LinkCut{a, b}));
  cuts.push_back(entry(nodeWord(b, s) + QStringLiteral(" → ") + nodeWord(a, s), cmd::LinkCut{b, a}));
}

Entries brokerMenu(const api::Snapshot& s, const api::BrokerView& b) {
  using V = cmd::BrokerVerb;
  Entries e;
  e.push_back(entry(CanvasText::tr("Stop (controlled shutdown)"), cmd::BrokerAction{V::stop, b.id}, b.can_stop));
  e.push_back(entry(CanvasText::tr("Kill (SIGKILL)"), cmd::BrokerAction{V::kill, b.id}, b.can_kill));
  e.push_back(entry(CanvasText::tr("Power loss: kill and lose the last 3 unflushed records of each log"),
      cmd::BrokerAction{V::kill, b.id, 3}, b.can_kill));
  e.push_back(entry(CanvasText::tr("Pause the process (SIGSTOP)"), cmd::BrokerAction{V::pause, b.id}, b.can_pause));
  e.push_back(entry(CanvasText::tr("Resume the process"), cmd::BrokerAction{V::resume, b.id}, b.can_resume));
  e.push_back(entry(CanvasText::tr("Start"), cmd::BrokerAction{V::start, b.id}, b.can_start));
  e.push_back(entry(CanvasText::tr("Start with an empty disk"), cmd::BrokerAction{.verb = V::start, .broker = b.id, .empty_disk = true}, b.can_start));
  e.push_back(separator());
  for (MenuEntry& fault : brokerFaultMenus(b)) e.push_back(std::move(fault));
  e.push_back(failDiskMenu(b));
  Entries cuts;
  for (const auto& o : s.brokers)
    if (o->id != b.id && cuts.size() < 20) addCuts(cuts, s, node(b.id), node(o->id));
  addCuts(cuts, s, node(b.id), kControllerNode);
  if (s.zookeeper) addCuts(cuts, s, node(b.id), kZookeeperNode);
  e.push_back(isolationEntry(s, b.id));
  e.push_back(submenu(CanvasText::tr("Cut link in one direction"), std::move(cuts)));
  e.push_back(separator());
  if (MenuEntry rack = rackMenu(s, b.rack); !rack.children.empty()) e.push_back(std::move(rack));
  e.push_back(entry(CanvasText::tr("Add a broker"), newBroker(s)));
  e.push_back(entryUnless(CanvasText::tr("Remove this broker"), cmd::BrokerRemove{b.id}, b.replicas > 0 || !brokerIsDown(b),
      b.replicas > 0 ? CanvasText::tr("Reassign its replicas first.") : CanvasText::tr("Stop it first.")));
  e.push_back(entry(CanvasText::tr("Bring all back"), cmd::BringBack{}, s.can_bring_back));
  return e;
}

Entries zookeeperMenu(const api::Snapshot& s) {
  const api::ZookeeperView& z = *s.zookeeper;
  Entries e;
  e.push_back(entry(CanvasText::tr("Stop ZooKeeper"), cmd::ZookeeperStop{}, z.can_stop));
  e.push_back(entry(CanvasText::tr("Start ZooKeeper"), cmd::ZookeeperStart{}, z.can_start));
  if (const auto* b = findBroker(s, BrokerId{z.controller})) {
    e.push_back(separator());
    e.push_back(entry(CanvasText::tr("Kill the controller (broker %1)").arg(z.controller), cmd::ControllerAction{cmd::BrokerVerb::kill, std::nullopt}, b->can_kill));
    e.push_back(entry(CanvasText::tr("Pause the controller (broker %1)").arg(z.controller), cmd::ControllerAction{cmd::BrokerVerb::pause, std::nullopt}, b->can_pause));
  }
  e.push_back(separator());
  e.push_back(entry(CanvasText::tr("Bring all back"), cmd::BringBack{}, s.can_bring_back));
  return e;
}

Entries controllerMenu(const api::Snapshot& s, NodeId of) {
  if (s.zookeeper) return zookeeperMenu(s);
  using V = cmd::BrokerVerb;
  Entries e;
  for (const api::ControllerView& c : s.controllers) {
    if (controller_node(c.id) != of) continue;
    const auto act = [&](V verb) { return Command{cmd::ControllerAction{verb, c.id}}; };
    e.push_back(entry(CanvasText::tr("Stop (resign and name a successor)"), act(V::stop), c.can_stop));
    e.push_back(entry(CanvasText::tr("Kill (SIGKILL)"), act(V::kill), c.can_kill));
    e.push_back(entry(CanvasText::tr("Pause the process (SIGSTOP)"), act(V::pause), c.can_pause));
    e.push_back(entry(CanvasText::tr("Resume the process"), act(V::resume), c.can_resume));
    e.push_back(entry(CanvasText::tr("Start"), act(V::start), c.can_start));
    e.push_back(separator());
    if (c.voter) e.push_back(entry(CanvasText::tr("Remove from the voters"), cmd::ControllerRemove{c.id}, c.can_remove));
    else e.push_back(entry(CanvasText::tr("Add to the voters"), cmd::ControllerAdd{c.id, "voter"}, c.can_join));
    if (!c.voter) e.push_back(entry(CanvasText::tr("Remove from the cluster"), cmd::ControllerRemove{c.id}, c.can_remove));
    Entries disk;
    for (const std::int64_t ms : {0, 100, 1000, 3000})
      disk.push_back(checkedEntry(ms == 0 ? CanvasText::tr("None") : durationText(millis(ms)), cmd::SlowController{c.id, millis(ms)}, c.disk_delay == millis(ms)));
    e.push_back(submenu(CanvasText::tr("Slow disk"), std::move(disk)));
  }
  std::int32_t next = 101;
  for (const api::ControllerView& o : s.controllers)
    if (o.id < std::numeric_limits<std::int32_t>::max()) next = std::max(next, o.id + 1);
  for (const auto& b : s.brokers)
    if (b->id.v < std::numeric_limits<std::int32_t>::max()) next = std::max(next, b->id.v + 1);
  const bool fixed = any_of(s.controllers, [](const api::ControllerView& c) { return c.can_join == api::WhyNot::fixed_voters; });
  e.push_back(entry(CanvasText::tr("Add controller %1").arg(next), cmd::ControllerAdd{next, "voter"}, fixed ? api::WhyNot::fixed_voters : api::WhyNot::possible));
  Entries cuts;
  for (const api::ControllerView& o : s.controllers)
    if (controller_node(o.id) != of) addCuts(cuts, s, of, controller_node(o.id));
  e.push_back(submenu(CanvasText::tr("Cut link in one direction"), std::move(cuts)));
  e.push_back(separator());
  e.push_back(entry(CanvasText::tr("Bring all back"), cmd::BringBack{}, s.can_bring_back));
  return e;
}

void addPartitionEntries(Entries& e, const api::Snapshot& s, const api::PartitionView& p) {
  const cmd::PartitionName name = partitionName(s, p.id);
  e.push_back(entry(CanvasText::tr("Kill the leader now"), cmd::KillLeader{name}, p.can_kill_leader));
  e.push_back(entry(CanvasText::tr("Drop below min ISR"), cmd::DropBelowMinIsr{name}, p.can_drop_below_min_isr));
  e.push_back(entry(CanvasText::tr("Drop below min ISR with SIGKILL (delayed detection)"), cmd::DropBelowMinIsr{name, "kill"}, p.can_drop_below_min_isr));
  e.push_back(separator());
  e.push_back(entry(CanvasText::tr("Elect the preferred leader"), cmd::Elect{cmd::ElectionKind::preferred, name.topic, name.partition},
      p.can_elect_preferred));
  e.push_back(entry(CanvasText::tr("Run an unclean election (may lose records)"),
      cmd::Elect{cmd::ElectionKind::unclean, name.topic, name.partition}, p.can_elect_unclean));
  if (!p.adding.empty() || !p.removing.empty())
    e.push_back(entry(CanvasText::tr("Cancel the reassignment"), cmd::Reassign{name, {}, {}}));
}

Entries linkMenu(const api::Snapshot& s, NodeId from, NodeId to);

Entries replicaMenu(const api::Snapshot& s, const api::PartitionView& p, const api::ReplicaView& r) {
  const cmd::PartitionName name = partitionName(s, p.id);
  Entries e;
  if (r.status() != api::ReplicaStatus::leader && api::has(s, api::Capability::internals))
    e.push_back(entry(CanvasText::tr("Why does broker %1 not lead this partition?").arg(r.broker.v), cmd::Why{.about = cmd::Why::About::leader, .partition = name, .broker = r.broker}));
  const QString leads = CanvasText::tr("This replica is the leader. Only followers fetch.");
  if (r.frozen) e.push_back(entry(CanvasText::tr("Thaw the fetcher"), cmd::ReplicaFreeze{name, r.broker, false}));
  else e.push_back(entryUnless(CanvasText::tr("Freeze the fetcher"), cmd::ReplicaFreeze{name, r.broker, true}, r.leader, leads));
  Entries slow;
  for (std::int64_t ms : {0, 500, 2000, 10000})
    slow.push_back(checkedEntry(ms == 0 ? CanvasText::tr("No delay") : durationText(millis(ms)),
        cmd::ReplicaSlow{name, r.broker, millis(ms)}, r.slow == millis(ms)));
  MenuEntry slower = submenu(CanvasText::tr("Slow down the fetcher"), std::move(slow));
  if (r.leader && r.slow.us == 0) slower.why_not = leads;
  e.push_back(std::move(slower));
  if (!r.leader && p.leader.v >= 0 && api::has(s, api::Capability::simulation_commands))
    e.push_back(submenu(CanvasText::tr("Link to the leader"), linkMenu(s, node(r.broker), node(p.leader))));
  Entries moves;
  for (const auto& b : s.brokers) {
    if (findReplica(p, b->id)) continue;
    moves.push_back(entryUnless(CanvasText::tr("broker %1").arg(b->id.v), cmd::Reassign{name, movedReplicas(p, r.broker, b->id), {}},
        brokerIsDown(*b),
                                CanvasText::tr("The broker is not running.")));
    if (moves.size() >= 40) break;
  }
  MenuEntry move = submenu(CanvasText::tr("Move this replica to"), std::move(moves));
  if (move.children.empty()) move.why_not = CanvasText::tr("Every broker already has a replica of this partition.");
  e.push_back(std::move(move));
  e.push_back(separator());
  addPartitionEntries(e, s, p);
  e.push_back(separator());
  if (const api::BrokerView* b = findBroker(s, r.broker))
    e.push_back(submenu(CanvasText::tr("Broker %1").arg(b->id.v), brokerMenu(s, *b)));
  return e;
}

Entries topicMenu(const api::Snapshot& s, const api::TopicView& t) {
  Entries e;
  const int now = t.partitions.empty() ? 1 : t.partitions.front()->min_isr;
  for (int n : {1, 2, 3})
    e.push_back(checkedEntry(QStringLiteral("%1 = %2").arg(QLatin1String(setting::kMinIsr)).arg(n),
        cmd::SetTopic{t.name, setting::kMinIsr, std::to_string(n)}, n == now));
  const explain::ReplicationFactors factors = explain::replication_factors_of(t);
  Entries replication;
  for (int n = 1; n <= std::min<int>(9, static_cast<int>(s.brokers.size())); ++n)
    replication.push_back(checkedEntry(QString::number(n), cmd::TopicReplication{t.name, n, {}}, n == factors.lowest && n == factors.highest));
  e.push_back(submenu(CanvasText::tr("Replication factor"), std::move(replication)));
  e.push_back(separator());
  e.push_back(checkedEntry(CanvasText::tr("Enable unclean leader election"),
      cmd::SetTopic{t.name, setting::kUncleanElection, "true"}, t.unclean_enabled));
  e.push_back(checkedEntry(CanvasText::tr("Disable unclean leader election"),
      cmd::SetTopic{t.name, setting::kUncleanElection, "false"}, !t.unclean_enabled));
  e.push_back(separator());
  e.push_back(entry(CanvasText::tr("Elect preferred leaders of all partitions"), cmd::Elect{cmd::ElectionKind::preferred, t.name, {}}));
  const auto more = static_cast<std::int64_t>(t.partitions.size()) + 1;
  const QString internal = CanvasText::tr("This is an internal topic.");
  e.push_back(entryUnless(CanvasText::tr("Add a partition"), cmd::TopicAlter{t.name, more}, t.internal, internal));
  e.push_back(separator());
  if (auto p = newProducer(s, tr8(t.name)))
    e.push_back(entryUnless(CanvasText::tr("Start another producer"), *p, t.internal, internal));
  if (auto c = newConsumer(s, tr8(t.name)))
    e.push_back(entryUnless(CanvasText::tr("Start another consumer"), *c, t.internal, internal));
  e.push_back(separator());
  e.push_back(entryUnless(CanvasText::tr("Delete the topic"), cmd::TopicDelete{t.name}, t.internal, internal));
  return e;
}

// What could be done to a simulated client, greyed out with the reason.
MenuEntry realClientEntry(const std::string& name) {
  return entry(CanvasText::tr("%1 is a real client").arg(tr8(name)), cmd::Help{}, api::WhyNot::real_client);
}

// What the Why dock can tell about a client.
Entries whyMenu(const api::Snapshot& s, const std::string& client, const std::string& error, bool waits, bool has_duplicates,
                const std::vector<api::LostView>* lost) {
  Entries e;
  cmd::Why question;
  question.about = cmd::Why::About::error;
  question.client = client;
  e.push_back(entryUnless(waits ? CanvasText::tr("Explain the wait") : CanvasText::tr("Explain last error"), question, !waits && error.empty(),
                          CanvasText::tr("This client has not received an error.")));
  if (has_duplicates) e.push_back(entry(CanvasText::tr("Explain the duplicates"), question));
  if (lost == nullptr || lost->empty()) return e;
  question.about = cmd::Why::About::lost;
  question.partition = partitionName(s, lost->back().partition);
  question.offset = lost->back().first;
  e.push_back(entry(CanvasText::tr("Explain the lost records"), question));
  return e;
}

Entries producerMenu(const api::Snapshot& s, const api::ProducerView& p) {
  Entries e;
  if (!p.real) e.push_back(entry(CanvasText::tr("Send and trace one record"), cmd::ProducerSend{p.name, {}}));
  const bool waits = p.wait || (p.record && !p.record->latency_causes.empty());
  for (MenuEntry& why : whyMenu(s, p.name, p.last_error, waits, p.ledger.duplicated > 0, &p.lost)) e.push_back(std::move(why));
  e.push_back(separator());
  addRequestFaultEntries(e, s, p);
  if (p.real) {
    e.push_back(realClientEntry(p.name));
    return e;
  }
  if (!p.transactional_id.empty()) {
    const QString none = CanvasText::tr("No transaction is open.");
    e.push_back(entryUnless(CanvasText::tr("Commit the transaction"), cmd::ProducerCommit{p.name}, !p.transaction_since, none));
    e.push_back(entryUnless(CanvasText::tr("Abort the transaction"), cmd::ProducerAbort{p.name}, !p.transaction_since, none));
    e.push_back(separator());
  }
  Entries rates, keys;
  const auto set = [&](const char* key, const std::string& value) { return cmd::ProducerSet{p.name, {{key, value}}}; };
  for (api::Acks a : {api::Acks::none, api::Acks::leader, api::Acks::all})
    e.push_back(checkedEntry(QStringLiteral("acks = ") + acksWord(a), set("acks", acksWord(a).toStdString()), p.acks == a));
  for (int r : {1, 5, 10, 50, 200, 1000, 2000, 5000, 10000})
    rates.push_back(checkedEntry(rateText(r), set("rate", std::to_string(r) + "/s"), p.rate_per_s == r));
  keys.push_back(checkedEntry(CanvasText::tr("No key"), set("key", "none"), p.key_mode == "none"));
  for (const int count : {1, 4, 8})
    keys.push_back(checkedEntry(CanvasText::tr("%n key(s)", nullptr, count), set("keys", std::to_string(count)), p.keys == count));
  keys.push_back(checkedEntry(CanvasText::tr("A new key for each record"), set("key", "sequence"), p.key_mode == "sequence"));
  e.push_back(separator());
  e.push_back(submenu(CanvasText::tr("Rate"), std::move(rates)));
  e.push_back(submenu(CanvasText::tr("Key"), std::move(keys)));
  e.push_back(checkedEntry(CanvasText::tr("Idempotence"), set("enable.idempotence", p.idempotent ? "false" : "true"), p.idempotent));
  e.push_back(separator());
  if (p.running) {
    e.push_back(entry(CanvasText::tr("Stop the producer"), cmd::ProducerStop{p.name}));
  } else {
    cmd::Settings settings{{"acks", acksWord(p.acks).toStdString()}, {"rate", std::to_string(p.rate_per_s) + "/s"}};
    if (p.partition >= 0) settings["partition"] = std::to_string(p.partition);
    e.push_back(entry(CanvasText::tr("Restart the producer"), cmd::ProducerStart{p.name, p.topic, settings}));
  }
  return e;
}

void addNewMemberEntries(Entries& e, const api::Snapshot& s, const QString& group) {
  const std::optional<Command> more = newConsumer(s, {}, group);
  if (!more) return;
  e.push_back(entry(CanvasText::tr("Start another consumer in this group"), *more));
  addProtocolEntries(e, CanvasText::tr("Start another consumer with"), get<cmd::ConsumerStart>(*more));
}

Entries consumerMenu(const api::Snapshot& s, const api::ConsumerView& c) {
  Entries e = whyMenu(s, c.name, c.last_error, c.wait || (c.record && !c.record->latency_causes.empty()), false, nullptr);
  e.push_back(separator());
  addPollLoopEntries(e, s, c);
  addRequestFaultEntries(e, s, c);
  if (c.real) {
    e.push_back(realClientEntry(c.name));
    return e;
  }
  const QString gone = CanvasText::tr("The consumer is not running.");
  e.push_back(entryUnless(CanvasText::tr("Stop (leave the group)"), cmd::ConsumerStop{c.name, false}, !c.running, gone));
  e.push_back(entryUnless(CanvasText::tr("Kill (detected after the session timeout)"), cmd::ConsumerStop{c.name, true}, !c.running,
      gone));
  if (const std::optional<cmd::ConsumerStart> start = c.running ? std::nullopt : restartOf(s, c)) {
    e.push_back(entry(CanvasText::tr("Restart"), *start));
    addProtocolEntries(e, CanvasText::tr("Restart with"), *start);
  }
  e.push_back(separator());
  addNewMemberEntries(e, s, tr8(c.group));
  return e;
}

Entries linkMenu(const api::Snapshot& s, NodeId from, NodeId to) {
  Entries e;
  const auto both = [&](NodeId a, NodeId b) {
    const api::LinkView* f = nullptr;
    for (const auto& l : s.links)
      if (l.from == a && l.to == b) f = &l;
    const QString way = nodeWord(a, s) + QStringLiteral(" → ") + nodeWord(b, s);
    Entries one, delays, losses;
    one.push_back(entryUnless(CanvasText::tr("Cut"), cmd::LinkCut{a, b}, f && f->cut, CanvasText::tr("The link is already cut.")));
    for (std::int64_t ms : {0, 50, 200, 1000})
      delays.push_back(checkedEntry(ms == 0 ? CanvasText::tr("None") : durationText(millis(ms)), cmd::LinkDelay{a, b, millis(ms)},
          (f ? f->delay : Duration{}) == millis(ms)));
    for (int percent : {0, 5, 20, 50})
      losses.push_back(checkedEntry(QStringLiteral("%1 %").arg(percent), cmd::LinkLoss{a, b, percent / 100.0},
          std::abs((f ? f->loss : 0) - percent / 100.0) < 1e-9));
    one.push_back(submenu(CanvasText::tr("Delay"), std::move(delays)));
    one.push_back(entry(CanvasText::tr("Jitter up to 100 ms"), cmd::LinkJitter{a, b, millis(100)}));
    one.push_back(submenu(CanvasText::tr("Packet loss"), std::move(losses)));
    one.push_back(entryUnless(CanvasText::tr("Heal"), cmd::Heal{std::pair{a, b}}, !f, CanvasText::tr("The link has no fault.")));
    e.push_back(submenu(way, std::move(one)));
  };
  both(from, to);
  both(to, from);
  e.push_back(separator());
  e.push_back(entryUnless(CanvasText::tr("Heal all links"), cmd::Heal{}, s.links.empty(), CanvasText::tr("No link has a fault.")));
  return e;
}

Entries packetMenu(const api::Snapshot& s, MessageId id) {
  Entries e;
  const api::PacketView* p = findPacket(s, id);
  const bool gone = !p || p->delivered;
  e.push_back(entryUnless(CanvasText::tr("Drop this packet (breaks the connection)"), cmd::DropPacket{id}, gone,
      CanvasText::tr("The packet has already arrived.")));
  const QString why = gone ? CanvasText::tr("The packet has already arrived.") : CanvasText::tr("The packet is blocked by a cut link.");
  e.push_back(entryUnless(CanvasText::tr("Delay by 1 s"), cmd::HoldPacket{id, secs(1)}, gone || p->held, why));
  e.push_back(entryUnless(CanvasText::tr("Run until it arrives"), cmd::Advance{gone || p->held ? Duration{} : p->arrives - s.now}, gone || p->held, why));
  e.push_back(entryUnless(CanvasText::tr("Show fields"), cmd::Packet{id}, gone, CanvasText::tr("The packet has already arrived.")));
  if (p) {
    e.push_back(separator());
    Entries link = linkMenu(s, p->from, p->to);
    e.insert(e.end(), link.begin(), link.end());
  }
  return e;
}

std::string freeName(const std::string& stem, const auto& taken) {
  for (int i = 1;; ++i) {
    std::string name = stem + std::to_string(i);
    if (none_of(taken, [&](const auto& x) { return x.name == name; })) return name;
  }
}

std::string firstTopic(const api::Snapshot& s, const QString& wanted) {
  if (!wanted.isEmpty()) return wanted.toStdString();
  for (const auto& t : s.topics)
    if (!t->internal) return t->name;
  return {};
}

}  // namespace

cmd::PartitionName partitionName(const api::Snapshot& s, TopicPartition tp) {
  const api::TopicView* t = findTopic(s, tp.topic);
  return {t ? t->name : std::string(), tp.partition.v};
}

std::vector<BrokerId> movedReplicas(const api::PartitionView& p, BrokerId from, BrokerId to) {
  std::vector<BrokerId> out;
  for (const api::ReplicaView& r : p.replicas)
    if (!r.removing || r.broker == from) out.push_back(r.broker == from ? to : r.broker);
  return out;
}

std::optional<Command> newProducer(const api::Snapshot& s, const QString& topic) {
  const std::string t = firstTopic(s, topic);
  if (t.empty()) return std::nullopt;
  return cmd::ProducerStart{freeName("producer", s.producers), t, {{"rate", "10/s"}}};
}

std::optional<cmd::ConsumerStart> restartOf(const api::Snapshot& s, const api::ConsumerView& c) {
  std::optional<Command> again = newConsumer(s, {}, tr8(c.group));
  if (!again) return std::nullopt;
  auto& start = get<cmd::ConsumerStart>(*again);
  start.name = c.name;
  if (!c.topics.empty()) start.topics = c.topics;
  start.settings.merge(pollLoopSettings(c));
  return start;
}

std::optional<Command> newConsumer(const api::Snapshot& s, const QString& topic, const QString& group) {
  const std::string t = firstTopic(s, topic);
  if (t.empty()) return std::nullopt;
  const std::string g = !group.isEmpty() ? group.toStdString() : s.groups.empty() ? std::string("g1") : s.groups.front().id;
  const bool share = any_of(s.groups, [&](const api::GroupView& v) { return v.id == g && v.share; });
  // Without a topic, a new member reads what its group reads.
  std::vector<std::string> topics{t};
  for (const api::ConsumerView& member : s.consumers) {
    if (!topic.isEmpty() || member.group != g) continue;
    if (!member.topics.empty()) topics = member.topics;
    else if (!member.assigned.empty()) topics = {partitionName(s, member.assigned.back().partition).topic};
  }
  return cmd::ConsumerStart{freeName("c", s.consumers), g, topics, share ? cmd::Settings{{"share", "true"}} : cmd::Settings{}};
}

QString selectionTitle(const api::Snapshot& s, const Selection& of) {
  using K = Selection::Kind;
  const auto part = [&] {
    const cmd::PartitionName n = partitionName(s, of.partition);
    return tr8(n.topic) + QLatin1Char('-') + QString::number(n.partition);
  };
  switch (of.kind) {
    case K::none: return {};
    case K::broker: return CanvasText::tr("Broker %1").arg(of.broker.v);
    case K::topic: return CanvasText::tr("Topic %1").arg(tr8(partitionName(s, of.partition).topic));
    case K::partition: return part();
    case K::replica:
    case K::record: return CanvasText::tr("%1 on broker %2").arg(part()).arg(of.broker.v);
    case K::producer: return CanvasText::tr("Producer %1").arg(nodeWord(node(of.client.producer), s));
    case K::consumer: return CanvasText::tr("Consumer %1").arg(nodeWord(node(of.client.consumer), s));
    case K::group: return CanvasText::tr("Group %1").arg(of.group);
    case K::link: return CanvasText::tr("Link %1 – %2").arg(nodeWord(of.from, s), nodeWord(of.to, s));
    case K::packet: return CanvasText::tr("Packet %1").arg(of.packet.v);
    case K::controller:
      if (s.zookeeper) return zookeeperSentence(*s.zookeeper);
      for (const api::ControllerView& c : s.controllers)
        if (controller_node(c.id) == of.from) return controllerSentence(c);
      return {};
  }
  return {};
}

namespace {

/// Of a real cluster most can only be looked at; the entry says why.
void refuseForReal(Entries& entries, const api::SourceView& source) {
  for (MenuEntry& e : entries) {
    if (e.command && e.why_not.isEmpty()) e.why_not = whyNotText(api::can_do(&source, *e.command));
    refuseForReal(e.children, source);
  }
}

Entries entriesFor(const api::Snapshot& s, const Selection& of) {
  using K = Selection::Kind;
  switch (of.kind) {
    case K::broker:
      if (const auto* b = findBroker(s, of.broker)) return brokerMenu(s, *b);
      return {};
    case K::topic:
      if (const auto* t = findTopic(s, of.partition.topic)) return topicMenu(s, *t);
      return {};
    case K::partition: {
      Entries e;
      const auto* p = findPartition(s, of.partition);
      if (!p) return {};
      addPartitionEntries(e, s, *p);
      e.push_back(separator());
      if (const auto* t = findTopic(s, of.partition.topic))
        e.push_back(submenu(CanvasText::tr("Topic %1").arg(tr8(t->name)), topicMenu(s, *t)));
      return e;
    }
    case K::replica:
    case K::record: {
      const auto* p = findPartition(s, of.partition);
      const auto* r = p ? findReplica(*p, of.broker) : nullptr;
      return r ? replicaMenu(s, *p, *r) : Entries{};
    }
    case K::producer:
      if (const auto* p = findProducer(s, of.client.producer)) return producerMenu(s, *p);
      return {};
    case K::consumer:
      if (const auto* c = findConsumer(s, of.client.consumer)) return consumerMenu(s, *c);
      return {};
    case K::group: {
      Entries e;
      addNewMemberEntries(e, s, of.group);
      return e;
    }
    case K::link: return linkMenu(s, of.from, of.to);
    case K::packet: return packetMenu(s, of.packet);
    case K::controller: return controllerMenu(s, of.from);
    case K::none: break;
  }
  return {entry(CanvasText::tr("Bring all back"), cmd::BringBack{}, s.can_bring_back)};
}

}  // namespace

std::vector<MenuEntry> menuFor(const api::Snapshot& s, const Selection& of) {
  Entries out = entriesFor(s, of);
  if (s.source) refuseForReal(out, *s.source);
  return out;
}

}  // namespace hw::ui::canvas
