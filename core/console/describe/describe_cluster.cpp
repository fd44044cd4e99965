// Our own answers: logs, ledger, events, brokers. Their form is stable: scenarios hold it.
#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/search.h"
#include "core/cluster/controller/controller.h"
#include "core/tool_text/answers.h"
#include "core/tool_text/found_text.h"
#include "core/base/printable.h"
#include "core/base/words.h"
#include "core/cluster/model/resends.h"
#include "core/cluster/top/client_waits.h"
#include "core/cluster/world/bookkeeping.h"
#include "core/cluster/world/controllers.h"
#include "core/cluster/world/injected.h"
#include "core/cluster/world/members.h"
#include "core/console/describe/describe.h"
#include "core/language/command_text.h"
#include "core/language/reader.h"

namespace hw::scenario {
namespace {

std::string_view registration_word(const BrokerRegistration* registration) {
  if (registration == nullptr || !registration->registered) return "none";
  if (registration->fenced) return "fenced";
  return registration->shutting_down ? "in controlled shutdown" : "active";
}

std::string_view role_word(QuorumRole role) {
  using enum QuorumRole;
  switch (role) {
    case leader: return "leader";
    case follower: return "follower";
    case prospective: return "asks for votes";
    case candidate: return "candidate";
    case unattached: return "knows no leader";
    case resigned: return "resigned";
  }
  return "";
}

std::string epochs_text(const PartitionLog& log) {
  std::string out;
  for (const EpochEntry& entry : log.epochs()) out += fmt::format("{}{}@{}", out.empty() ? "" : " ", entry.epoch.v, entry.start.v);
  return out.empty() ? "-" : out;
}

std::string role_word(const World& world, const Broker& broker, const Replica& replica, BrokerId leader) {
  if (!broker.process_alive() || broker.state == ProcessState::paused || broker.state == ProcessState::starting)
    return state_word(broker.state);
  if (broker.is_offline(replica)) return "offline";
  if (replica.role == Replica::Role::leader) return broker.id == leader && world.meta.active(leader) ? "leader" : "old leader";
  return replica.frozen ? "frozen" : "follower";
}

std::string log_line(const World& world, const Partition& partition, Slot slot, BrokerId id) {
  const PartitionState& state = partition.now();
  const Broker* broker = world.broker(id);
  const Replica* replica = broker == nullptr ? nullptr : broker->replica(slot);
  // A fault may wait for one that its broker has not heard of.
  if (replica == nullptr || (!replica->hosted && !replica->frozen)) return fmt::format("broker {}  no replica yet\n", id.v);
  // A process that is gone knows no epoch; its log is on its disk.
  std::string out = api::replica_text(id, role_word(world, *broker, *replica, state.leader), replica->epoch, replica->log.end(), replica->log.high_watermark(), epochs_text(replica->log));
  if (const Offset stable = replica->log.last_stable_offset(); stable < replica->log.high_watermark())
    out += fmt::format("  lso {} (a transaction is open)", stable.v);
  if (replica->log.start().v > 0) out += fmt::format("  start {}  bytes {}", replica->log.start().v, replica->log.size_bytes());
  if (replica->log.compacted() > 0) out += fmt::format("  compacted {}", replica->log.compacted());
  const Replica* leading = state.leader == id ? nullptr : world.replica(state.leader, slot);
  if (leading != nullptr) {
    const Offset common = diverges_at(replica->log, leading->log);
    // What the leader's log does not have, because it goes on differently or ends before.
    if (replica->log.end() > common) out += fmt::format("  diverges from {}", common.v);
  }
  return out + '\n';
}

std::string lost_line(const World& world, const LostRun& run) {
  const std::string name = run.tp.partition.v < 0 ? world.meta.topic(run.tp.topic).name : world.meta.name_of(run.tp);
  if (run.first.v < 0) return fmt::format("  lost {} ({} records): sent with acks=0, and no leader took them\n", name, run.count);
  const std::string by = run.acked_by.v >= 0 ? fmt::format("acknowledged by broker {}", run.acked_by.v)
      : std::string("sent with acks=0");
  return fmt::format("  lost {} offsets {}..{} ({} records), epoch {}: {}, not in the log of the leader elected at event {}\n", name,
                     run.still_lost_from().v, run.first.v + run.count - 1, run.still_lost(), run.epoch.v, by, run.election.v);
}

std::string odd_line(const World& world, const OddRun& run) {
  // A rejection before the append cannot be why a record is there twice.
  const bool is_cause = run.kind == OddRun::Kind::twice ? may_follow_append(run.error) : run.error != ErrorCode::NONE;
  std::string why = !is_cause ? "" : fmt::format(": sent again after {} (event {})", error_name(run.error), run.event.v);
  const std::string where = fmt::format("{} offsets {}..{} ({} records)", world.meta.name_of(run.tp), run.first.v, run.first.v + run.count - 1, run.count);
  return run.kind == OddRun::Kind::twice ? fmt::format("  twice {}, first at {}{}\n", where, run.other.v, why)
                                         : fmt::format("  out of order {}, behind later ones at {}{}\n", where, run.other.v, why);
}

std::string resend_lines(const World& world, const Resends& resends, ProducerIndex producer) {
  std::string out;
  for (const OddRun& run : resends.odd_runs(producer)) out += odd_line(world, run);
  for (const DroppedRecords& dropped : resends.dropped(producer))
    out += fmt::format("  failed {} ({} records): {}, and not sent again so far\n", dropped.tp.topic.v < 0 ? "unknown partition" : world.meta.name_of(dropped.tp),
                       dropped.count, dropped.error == ErrorCode::NETWORK_EXCEPTION ? "no response" : error_name(dropped.error));
  return out;
}

std::string doubt_line(const World& world, const Broker& broker, const bookkeeping::Doubt& doubt) {
  std::string out = fmt::format("in doubt {}: the power loss of broker {} took records that count as written", world.meta.name_of(doubt.tp), broker.id.v);
  if (doubt.gone > 0) out += fmt::format("; {} are on no disk any more", doubt.gone);
  if (doubt.doubtful > 0) out += fmt::format("; {} are lost if it leads again, and no other broker that has them may", doubt.doubtful);
  return out + '\n';
}

}  // namespace

/// Left-aligned columns, two blanks between them; the last one as it is.
std::string table(const std::vector<std::vector<std::string>>& rows) {
  std::vector<std::size_t> widths;
  for (const auto& row : rows) {
    widths.resize(std::max(widths.size(), row.size()));
    for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], printable(row[i]).size());
  }
  std::string out;
  for (const auto& row : rows) {
    std::string line;
    for (std::size_t i = 0; i < row.size(); ++i) line += i + 1 == row.size() ? printable(row[i]) : fmt::format("{:<{}}  ", printable(row[i]), widths[i]);
    line.erase(line.find_last_not_of(' ') + 1);
    out += line + '\n';
  }
  drop_last_newline(out);
  return out;
}

namespace {

struct Counts {
  std::int64_t leads = 0, preferred = 0, led_elsewhere = 0, replicas = 0, out_of_sync = 0;
};

/// Of topics that people made: the partitions of __consumer_offsets would drown them.
std::map<BrokerId, Counts> count_partitions(const World& world) {
  std::map<BrokerId, Counts> counts;
  for (const Topic& topic : world.meta.topics()) {
    if (topic.deleted || topic.internal) continue;
    for (const Slot slot : topic.slots) {
      const PartitionState& state = world.meta.partition(slot).now();
      if (state.leader.v >= 0) ++counts[state.leader].leads;
      if (!state.replicas.empty()) {
        ++counts[state.replicas.front()].preferred;
        if (state.leader != state.replicas.front()) ++counts[state.replicas.front()].led_elsewhere;
      }
      for (const BrokerId id : state.replicas) {
        ++counts[id].replicas;
        if (!contains(state.isr, id)) ++counts[id].out_of_sync;
      }
    }
  }
  return counts;
}

std::string faults_text(const World& world, const Broker& broker) {
  std::vector<std::string> faults;
  cmd::for_each_broker_fault([&]<class C>(const C&) {
    const auto value = broker.faults.*C::fault.field;
    if (value != decltype(value){}) faults.push_back(fmt::format("{} {}", C::fault.word, format_amount(value)));
  });
  for (const LogDir& dir : broker.disks.dirs)
    if (dir.offline) faults.push_back(fmt::format("{} {}", dir.path, dir.full ? "full" : "offline"));
  const auto frozen = count_if(broker.replicas, [](const Replica& replica) { return replica.frozen; });
  const auto slow = count_if(broker.replicas, [](const Replica& replica) { return replica.slow.us > 0; });
  if (frozen > 0) faults.push_back(counted(static_cast<std::uint64_t>(frozen), "replica") + " frozen");
  if (slow > 0) faults.push_back(counted(static_cast<std::uint64_t>(slow), "replica") + " slowed");
  for (const auto& [link, fault] : world.links.faults()) {
    if (link.first != node(broker.id) || fault.healthy()) continue;
    std::string what;
    if (fault.cut) what += " cut";
    if (fault.delay.us > 0) what += " delay " + format_duration(fault.delay);
    if (fault.jitter.us > 0) what += " jitter " + format_duration(fault.jitter);
    if (fault.loss > 0) what += fmt::format(" loss {:.10g}%", fault.loss * 100);
    faults.push_back("to " + node_name(world, link.second) + what);
  }
  return faults.empty() ? "-" : fmt::format("{}", fmt::join(faults, ", "));
}

}  // namespace

std::string first_few(const std::vector<std::string>& names, std::size_t most, std::string_view separator) {
  std::string out;
  for (std::size_t i = 0; i < std::min(names.size(), most); ++i) out.append(i == 0 ? "" : separator).append(names[i]);
  return names.size() > most ? out + fmt::format(" and {} more", names.size() - most) : out;
}

std::string format_moment(Time time) {
  // A real cluster has records from before it was attached.
  const std::int64_t ms = time.us / 1000, magnitude = ms < 0 ? -ms : ms;
  return fmt::format("{}{}.{:03}s", ms < 0 ? "-" : "", magnitude / 1000, magnitude % 1000);
}

std::string node_name(const World& world, NodeId id) {
  const auto at = static_cast<std::size_t>(id.id);
  switch (id.kind) {
    case NodeKind::broker: return fmt::format("broker {}", id.id);
    case NodeKind::controller: return id == kControllerNode ? "controller" : fmt::format("controller {}", controller_id_of(id));
    case NodeKind::producer:
      return "producer " + (id.id >= 0 && at < world.producers.size() ? printable(world.producers[at].name) : std::to_string(id.id));
    case NodeKind::consumer:
      return "consumer " + (id.id >= 0 && at < world.consumers.size() ? printable(world.consumers[at].name) : std::to_string(id.id));
    case NodeKind::external: return "client " + (id.id < 0 && injected::client_id(world, id) ? printable(*injected::client_id(world, id)) : std::to_string(id.id));
    case NodeKind::zookeeper: return "ZooKeeper";
  }
  return "?";
}

Result<std::string> show_log(const World& world, const cmd::PartitionName& name) {
  const Topic* topic = world.meta.find(name.topic);
  if (topic == nullptr) return controller::no_such_topic(name.topic);
  if (name.partition < 0 || static_cast<std::size_t>(name.partition) >= topic->slots.size())
    return Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION,
                 Text::of("describe.error.unknown_partition"_msg, name.topic, name.partition, topic->slots.size())};
  const Slot slot = topic->slots[static_cast<std::size_t>(name.partition)];
  const Partition& partition = world.meta.partition(slot);
  std::string out;
  for (const BrokerId id : partition.now().replicas) out += log_line(world, partition, slot, id);
  drop_last_newline(out);
  return out;
}

Result<std::string> show_ledger(const World& world, const cmd::Ledger& what) {
  std::string out;
  for (const Producer& producer : world.producers) {
    if (what.producer && producer.name != *what.producer) continue;
    const Resends* resends = world.ledger.resends();
    const bool is_certain = resends == nullptr || !resends->is_uncertain(producer.index);
    out += api::ledger_text(printable(producer.name), world.ledger.sums(producer.index), producer.order_known(), is_certain) + '\n';
    if (const std::int64_t stuck = client_waits::stuck_in_sockets(world, producer); stuck > 0)
      out += english("console.ledger.not_delivered"_msg, stuck);
    if (!is_certain) out += "  unknown: records that equal failed ones may be retries or new records. They are counted as new.\n";
    for (const LostRun& run : world.ledger.lost_runs())
      if (run.producer == producer.index && world.ledger.holds(run)) out += lost_line(world, run);
    for (const OddRun& run : world.ledger.odd_runs())
      if (run.producer == producer.index && world.ledger.holds(run)) out += odd_line(world, run);
    if (resends != nullptr) out += resend_lines(world, *resends, producer.index);
  }
  const std::string processing = show_processing(world, what.producer);
  if (what.producer && out.empty() && processing.empty()) return Error{ErrorCode::INVALID_REQUEST, Text::of("describe.error.unknown_producer"_msg, *what.producer)};
  for (const Broker& broker : world.brokers)
    for (const bookkeeping::Doubt& doubt : bookkeeping::in_doubt(world, broker)) out += doubt_line(world, broker, doubt);
  out += processing;
  drop_last_newline(out);
  return out;
}

std::string show_events(const World& world, const cmd::Events& what) {
  std::string out;
  for (const auto& event : world.events) {
    if (what.since && event->time < *what.since) continue;
    const std::string kind(row_of(event->kind).name);
    if (!what.kinds.empty() && !is_among(what.kinds, kind)) continue;
    out += fmt::format("{:>9}  {:<17}  {}", format_moment(event->time), kind, render(event->title, event->args));
    if (const std::string because = render(event->because, event->args); !because.empty()) out += "; " + because;
    out += '\n';
  }
  drop_last_newline(out);
  return out;
}

std::string show_brokers(const World& world) {
  std::vector<std::vector<std::string>> rows{
      {"BROKER", "RACK", "PROCESS", "REGISTRATION", "LEADS", "PREFERRED", "LED-ELSEWHERE", "REPLICAS", "OUT-OF-SYNC", "FAULTS"}};
  std::map<BrokerId, Counts> counts = count_partitions(world);
  for (const Broker& broker : world.brokers) {
    if (!belongs(world, broker)) continue;
    const Counts& c = counts[broker.id];
    const std::string elsewhere =
        c.preferred == 0 ? "0"
            : fmt::format("{} ({:.1f}%)", c.led_elsewhere,
                          100.0 * static_cast<double>(c.led_elsewhere) / static_cast<double>(c.preferred));
    rows.push_back({std::to_string(broker.id.v), broker.rack.empty() ? "-" : broker.rack, state_word(broker.state),
                    std::string(registration_word(world.meta.broker(broker.id))), std::to_string(c.leads),
                        std::to_string(c.preferred), elsewhere,
                    std::to_string(c.replicas), std::to_string(c.out_of_sync), faults_text(world, broker)});
  }
  return table(rows);
}

namespace {

/// With ZooKeeper the controller is one of the brokers.
std::string show_zookeeper(const World& world) {
  const Zookeeper& z = world.zookeeper;
  std::vector<std::vector<std::string>> rows{{"BROKER", "SESSION", "CONTROLLER", "EPOCH"}};
  for (const ZookeeperSession& s : z.sessions) {
    const bool is = s.broker == z.controller, believes = s.hosted.epoch >= 0;
    rows.push_back({std::to_string(s.broker.v), s.alive ? "alive" : "-", is ? (s.hosted.ready == kNever ? "yes" : "reads the state") : believes ? "believes so" : "-",
                    believes ? std::to_string(s.hosted.epoch) : "-"});
  }
  std::string out = table(rows);
  if (!z.runs) out += "\nZooKeeper is stopped";
  else if (z.controller.v < 0) out += "\nno broker is the controller";
  return out;
}

std::string show_controllers(const World& world) {
  const msg::QuorumLog& log = controllers::newest_log(world);
  std::vector<std::vector<std::string>> rows{{"NODE", "PROCESS", "ROLE", "EPOCH", "LEADER", "LOG-END", "HIGH-WATERMARK", "SNAPSHOT", "DIRECTORY", "FAULTS"}};
  for (const ControllerNode& c : world.quorum.controllers) {
    if (c.left) continue;
    const bool alive = c.state == ProcessState::running || c.state == ProcessState::paused;
    const std::string role(c.role == QuorumRole::leader || controllers::votes(log, c.id) ? role_word(c.role) : "observer");
    rows.push_back({std::to_string(c.id), state_word(c.state), alive ? role : "-", std::to_string(c.epoch), c.leader < 0 ? "-" : std::to_string(c.leader),
                    std::to_string(c.log.end), std::to_string(c.high_watermark), c.snapshots.empty() ? "-" : std::to_string(c.snapshots.back().end),
                    world.preset.has(Rule::voters_change) ? controllers::directory_id(world, c.id).text() : "-",
                    c.disk_delay.us > 0 ? "slow disk " + format_duration(c.disk_delay) : "-"});
  }
  return table(rows);
}

}  // namespace

std::string show_quorum(const World& world) {
  if (!controllers::may_change(world)) return render("describe.quorum.single_controller"_msg);
  std::string out = world.zookeeper.exists ? show_zookeeper(world) : show_controllers(world);
  for (const Broker& b : world.brokers)
    if (const std::int64_t behind = world.meta.offset().v - b.applied.v; b.working() && behind > 0) out += english("console.zookeeper.describe.broker_behind"_msg, b.id.v, behind);
  return out;
}

std::string show_found(const std::vector<api::FoundRecord>& found) {
  std::vector<std::vector<std::string>> rows{{"PARTITION", "OFFSET", "WRITTEN", "KEY", "VALUE"}};
  for (const api::FoundRecord& r : found)
    rows.push_back({r.name, std::to_string(r.offset.v), format_moment(r.written), r.key.empty() ? "-" : r.key, r.value.empty() ? "-" : r.value});
  // The column appears only when it warns of something.
  const auto is_in_doubt = [](const api::FoundRecord& r) {
    return r.transaction != api::TransactionOutcome::none && r.transaction != api::TransactionOutcome::committed;
  };
  if (any_of(found, is_in_doubt)) {
    rows.front().emplace_back("TRANSACTION");
    for (std::size_t i = 0; i < found.size(); ++i) {
      const std::string_view word = api::outcome_word(found[i].transaction);
      rows[i + 1].emplace_back(word.empty() ? "-" : word);
    }
  }
  return found.empty() ? "none" : table(rows);
}

}  // namespace hw::scenario
