#include "core/scenario/check/check.h"

#include <algorithm>
#include <new>
#include <ostream>
#include <stdexcept>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/api/settings.h"
#include "core/base/checks_throw.h"
#include "core/base/words.h"
#include "core/cluster/top/cluster.h"
#include "core/history/state_hash.h"
#include "core/scenario/check/check_incidents.h"
#include "core/language/command_text.h"

namespace hw::scenario {
namespace {

struct Finished {
  std::optional<std::string> violation;
  std::string preset;
  std::vector<std::string> commands;
  std::int64_t steps = 0;
};

// One random cluster and what is done to it.
class Run {
 public:
  Run(std::uint64_t seed, const CheckOptions& options) : random_(seed * 0x9e3779b9ULL + 7), others_(seed * 0xd1342543de82ef95ULL + 3), incidents_(seed * 0xa0761d6478bd642fULL + 5), options_(options) { make_cluster(seed); }

  Finished finish() {
    std::optional<std::string> violation;
    try {
      violation = go();
    } catch (const std::bad_alloc&) {
      throw;  // It says nothing about the seed.
    } catch (const std::exception& broken) {  // a check of the program itself failed
      violation = broken.what();
    }
    return {std::move(violation), how_.preset, commands_, steps_};
  }

 private:
  /// Nothing, or the violation.
  std::optional<std::string> go() {
    Result<Cluster> made = Cluster::create(how_);
    note(Command{how_});
    if (!made) return "could not create the cluster: " + made.error().text;
    Cluster& cluster = made.value();
    cluster.check_after_every_event(true);
    cluster.keep_violations(true);
    played_.emplace(Cluster::create(how_).value());
    played_->draw_packets(true);
    set_up(cluster);
    const Time end = cluster.now() + secs(options_.seconds);
    while (cluster.now() < end) {
      Time next = std::min(end, cluster.now() + millis(static_cast<std::int64_t>(20 + random_.below(4000))));
      cluster.advance_to(next);
      if (cluster.violation()) return cluster.violation();
      if (random_.chance(0.1))
        if (auto found = cluster.find_violation()) return found;
      if (cluster.now() < end) tell(cluster, random_fault(cluster));
      if (differs_) return "the state computed for idle followers differs from their fully simulated state";
    }
    steps_ = cluster.world().steps;
    if (cluster.violation()) return cluster.violation();
    if (auto found = cluster.find_violation()) return found;
    if (options_.also)
      if (auto found = options_.also(cluster)) return found;
    if (random_.chance(0.25)) {
      // All come back: what a dead broker's log held is now cut, or leads again.
      tell(cluster, cmd::BringBack{});
      cluster.advance_to(cluster.now() + secs(20));
      if (cluster.violation()) return cluster.violation();
      if (auto found = cluster.find_violation()) return found;
    }
    if (options_.flaws)
      if (auto found = unheard(cluster)) return found;
    return nothing_lost(cluster);
  }

  void make_cluster(std::uint64_t seed) {
    how_.ids.clear();
    const auto brokers = 1 + random_.below(5);
    for (std::uint64_t i = 0; i < std::max<std::uint64_t>(brokers, random_.chance(0.7) ? 3 : 1); ++i)
      how_.ids.push_back(BrokerId{static_cast<std::int32_t>(i)});
    how_.preset = options_.preset.value_or(pick<std::string>(random_, {"4.4", "4.4", "4.1", "3.9", "0.11", "0.8"}));
    how_.seed = seed;
    how_.settings["broker.session.timeout.ms"] = pick<std::string>(random_, {"3000", "6000", "9000"});
    how_.settings["replica.lag.time.max.ms"] = pick<std::string>(random_, {"1000", "4000", "10000", "30000"});
    const Preset age = find_preset(how_.preset).value_or(Preset{});
    if (options_.controllers > 0 && age.has(Rule::kraft)) {
      how_.controllers = options_.controllers;
      how_.combined = others_.chance(0.5) && how_.ids.size() >= static_cast<std::size_t>(options_.controllers);
      if (others_.chance(0.5)) how_.settings["metadata.log.max.record.bytes.between.snapshots"] = "500", how_.settings["metadata.max.retention.bytes"] = "1500";
      if (others_.chance(0.2)) how_.settings["controller.quorum.auto.join.enable"] = "true";
    }
    if (age.has(Rule::lag_by_messages)) how_.settings["replica.lag.max.messages"] = pick<std::string>(random_, {"5", "50", "4000"});
    if (age.has(Rule::elr) && random_.chance(0.25)) how_.settings[setting::kElrVersion] = "0";
    if (random_.chance(0.2)) how_.settings[setting::kUncleanElection] = "true";
    how_.settings["leader.imbalance.check.interval.seconds"] = pick<std::string>(random_, {"10", "300"});
    how_.settings["unclean.leader.election.interval.ms"] = "15000";
    how_.settings["offsets.topic.num.partitions"] = "3";
    if (random_.chance(0.3)) how_.settings["log.retention.check.interval.ms"] = "5000";
    if (options_.compacted) how_.settings["log.cleaner.backoff.ms"] = "500";
    with_incidents_ = !options_.flaws && seed % 3 == 0;
    if (with_incidents_) add_random_disk_settings(incidents_, how_);
  }

  void set_up(Cluster& cluster) {
    const auto topics = 1 + random_.below(2);
    for (std::uint64_t t = 0; t < topics; ++t) {
      topics_.push_back(fmt::format("t{}", t));
      tell(cluster, new_topic(topics_.back()));
    }
    const auto producers = 1 + random_.below(3);
    for (std::uint64_t p = 0; p < producers; ++p) tell(cluster, new_producer(fmt::format("p{}", p)));
    const auto consumers = random_.below(4);
    for (std::uint64_t n = 0; n < consumers; ++n) {
      cmd::ConsumerStart c;
      c.name = fmt::format("c{}", n);
      c.group = "g";
      c.topics = {pick_topic()};
      c.settings["auto.offset.reset"] = "earliest";
      c.settings["partition.assignment.strategy"] = pick<std::string>(random_, {"range", "cooperative-sticky"});
      c.settings["session.timeout.ms"] = "6000";
      if (with_incidents_) add_random_poll_settings(incidents_, cluster.world().preset, c);
      tell(cluster, c);
    }
    shares_ = cluster.world().preset.has(Rule::share_groups) && others_.chance(0.4);
    if (!shares_) return;
    tell(cluster, cmd::SetGroup{"s", "share.auto.offset.reset", "earliest"});
    tell(cluster, cmd::SetGroup{"s", "share.record.lock.duration.ms", pick<std::string>(others_, {"15000", "30000"})});
    // By the seed and not by chance, so that the other choices of a run stay what they were. Its topic has one replica, and so often no leader.
    if (how_.seed % 2 == 1) {
      tell(cluster, cmd::SetBroker{std::nullopt, "errors.deadletterqueue.auto.create.topics.enable", "true"});
      tell(cluster, cmd::SetGroup{"s", "errors.deadletterqueue.copy.record.enable", "true"});
      tell(cluster, cmd::SetGroup{"s", "errors.deadletterqueue.topic.name", "dlq.s"});
    }
    for (int n = 0; n < 3; ++n) tell(cluster, new_member(fmt::format("s{}", n)));
  }

  Command new_member(const std::string& name) {
    cmd::ConsumerStart c;
    c.name = name;
    c.group = "s";
    c.topics = {topics_[others_.below(topics_.size())]};
    c.settings["share"] = "true";
    c.settings["acknowledge"] = pick<std::string>(others_, {"accept", "accept", "release", "reject"});
    c.settings["work.ms"] = pick<std::string>(others_, {"0", "200", "3000"});
    c.settings["max.poll.records"] = pick<std::string>(others_, {"3", "500"});
    return c;
  }

  Command fault_of_shares() {
    const std::string name = fmt::format("s{}", others_.below(3));
    if (others_.chance(0.5)) return new_member(name);
    return cmd::ConsumerStop{name, others_.chance(0.5)};
  }

  Command new_topic(const std::string& name) {
    cmd::TopicCreate c;
    c.name = name;
    c.partitions = static_cast<std::int64_t>(1 + random_.below(4));
    c.replication = static_cast<std::int64_t>(1 + random_.below(std::min<std::uint64_t>(3, how_.ids.size())));
    c.settings[setting::kMinIsr] = std::to_string(1 + random_.below(2));
    if (random_.chance(0.1)) c.settings["retention.ms"] = "3000";
    if (options_.compacted) {
      c.settings["cleanup.policy"] = others_.chance(0.3) ? "compact,delete" : "compact";
      c.settings["segment.ms"] = "1000";
      c.settings["min.cleanable.dirty.ratio"] = "0.01";
      c.settings["delete.retention.ms"] = others_.chance(0.5) ? "0" : "5000";
    }
    return c;
  }

  Command new_producer(const std::string& name) {
    cmd::ProducerStart c;
    c.name = name;
    c.topic = pick_topic();
    c.settings["acks"] = pick<std::string>(random_, {"all", "all", "1", "0"});
    c.settings["rate"] = pick<std::string>(random_, {"1/s", "5/s", "20/s"});
    c.settings["key"] = pick<std::string>(random_, {"sequence", "none", "random:5"});
    if (random_.chance(0.3)) {
      c.settings["request.timeout.ms"] = "3000";
      c.settings["linger.ms"] = "0";
      if (find_preset(how_.preset).value_or(Preset{}).has(Rule::delivery_timeout)) c.settings["delivery.timeout.ms"] = "8000";
    }
    if (options_.compacted) {
      c.settings["key"] = "random:5";
      c.settings["tombstones"] = "7";
    }
    // What is sent again may come twice, or behind what was sent after it.
    if (random_.chance(0.3)) c.settings["enable.idempotence"] = "false", c.settings["request.timeout.ms"] = "1000";
    return c;
  }

  std::string pick_topic() { return topics_[random_.below(topics_.size())]; }
  BrokerId pick_broker() { return how_.ids[random_.below(how_.ids.size())]; }
  NodeId pick_node() { return random_.chance(0.15) ? kControllerNode : node(pick_broker()); }
  template <class Make>
  Command on_link(Make make) {
    const NodeId from = pick_node(), to = node(pick_broker());
    return from == to ? Command{cmd::Heal{}} : make(from, to);
  }
  cmd::PartitionName pick_partition(const Cluster& cluster) {
    std::string topic = pick_topic();
    const Topic* t = cluster.world().meta.find(topic);
    return {topic, t == nullptr ? 0 : static_cast<std::int32_t>(random_.below(t->slots.size()))};
  }

  /// Of the controllers, or of producers in transactions, which came later (as did share groups): the others' chances stay as they were.
  Command fault_of_controllers() {
    const auto pick_id = [this] { return how_.combined ? pick_broker().v : kFirstControllerId + static_cast<std::int32_t>(others_.below(static_cast<std::uint64_t>(how_.controllers))); };
    const std::int32_t a = pick_id(), b = pick_id();
    // Voters come and go: one of them, or one more that is in no broker.
    if (others_.chance(0.25)) {
      const std::int32_t who = others_.chance(0.5) ? a : 201;
      return others_.chance(0.5) ? Command{cmd::ControllerAdd{who, others_.chance(0.8) ? "voter" : "observer"}} : Command{cmd::ControllerRemove{who}};
    }
    if (others_.chance(0.15)) return cmd::SlowController{a, millis(pick<std::int64_t>(others_, {0, 0, 50, 700, 3000}))};
    if (others_.chance(0.2) && a != b) return cmd::LinkCut{controller_node(a), controller_node(b)};
    if (others_.chance(0.2)) return cmd::ProducerStart{"x", pick_topic(), {{"transactional.id", "x"}, {"rate", "20/s"}}};
    return cmd::ControllerAction{pick<cmd::BrokerVerb>(others_, {cmd::BrokerVerb::kill, cmd::BrokerVerb::stop, cmd::BrokerVerb::pause, cmd::BrokerVerb::resume, cmd::BrokerVerb::start, cmd::BrokerVerb::start}), a};
  }

  Command random_incident(const World& world) {
    if (incidents_.chance(0.25)) return random_consumer_change(incidents_, world);
    if (incidents_.chance(0.33)) return random_disk_fault(incidents_, world);
    if (incidents_.chance(0.5)) return random_injection(incidents_, world);
    const BrokerId broker = how_.ids[incidents_.below(how_.ids.size())];
    std::vector<Command> faults;
    cmd::for_each_broker_fault([&]<class C>(const C&) {
      faults.emplace_back(C{broker, {}});
      for (const auto value : C::fault.choices) faults.emplace_back(C{broker, value});
    });
    return faults[incidents_.below(faults.size())];
  }

  Command random_fault(const Cluster& cluster) {
    if (with_incidents_ && incidents_.chance(0.4)) return random_incident(cluster.world());
    if (how_.controllers > 0 && others_.chance(0.3)) return fault_of_controllers();
    if (shares_ && others_.chance(0.15)) return fault_of_shares();
    switch (random_.below(25)) {
      case 0:
      case 1:
        return cmd::BrokerAction{cmd::BrokerVerb::kill, pick_broker(), 0};
      case 2:
        return cmd::BrokerAction{cmd::BrokerVerb::stop, pick_broker(), 0};
      case 3:
        return cmd::BrokerAction{cmd::BrokerVerb::pause, pick_broker(), 0};
      case 4:
        return cmd::BrokerAction{cmd::BrokerVerb::resume, std::nullopt, 0};
      case 5:
      case 6:
      case 7:
        return cmd::BrokerAction{cmd::BrokerVerb::start, std::nullopt, 0};
      case 8:
        return cmd::LagBroker{pick_broker(), millis(pick<std::int64_t>(random_, {0, 50, 800, 5000}))};
      case 9:
        return on_link([this](NodeId a, NodeId b) { return Command{cmd::LinkDelay{a, b, millis(pick<std::int64_t>(random_, {0, 20, 500}))}}; });
      case 10:
        return on_link([](NodeId a, NodeId b) { return Command{cmd::LinkCut{a, b}}; });
      case 11:
      case 12:
        return cmd::Heal{};
      case 13:
        return cmd::ReplicaFreeze{pick_partition(cluster), pick_broker(), true};
      case 14:
        return cmd::ReplicaFreeze{pick_partition(cluster), pick_broker(), false};
      case 15:
        return cmd::Elect{random_.chance(0.8) ? cmd::ElectionKind::preferred : cmd::ElectionKind::unclean, pick_topic(), std::nullopt};
      case 16:
        return cmd::SetTopic{pick_topic(), setting::kMinIsr, std::to_string(1 + random_.below(3))};
      case 17:
        return on_link([this](NodeId a, NodeId b) { return Command{cmd::LinkLoss{a, b, pick<double>(random_, {0.0, 0.1, 0.5})}}; });
      case 18:
      case 19:
        return random_reassign(cluster);
      case 20: {
        const std::string topic = pick_topic();
        return cluster.world().meta.find(topic) == nullptr ? new_topic(topic) : Command{cmd::TopicDelete{topic}};
      }
      case 21:
        return random_.chance(0.5) ? Command{cmd::SetTopic{pick_topic(), "retention.ms", pick<std::string>(random_, {"3000", "-1"})}}
                                   : Command{cmd::SetTopic{pick_topic(), setting::kUncleanElection, pick<std::string>(random_, {"true", "false"})}};
      case 22:
        return random_.chance(0.5) ? Command{cmd::ProducerStop{"p0"}} : new_producer("p0");
      case 23:
        return cmd::ProducerSet{"p1", {{"acks", pick<std::string>(random_, {"all", "1", "0"})}}};
      default:
        return random_.chance(0.3) ? Command{cmd::BrokerAction{cmd::BrokerVerb::kill, pick_broker(), 3}} : Command{cmd::BringBack{}};
    }
  }

  Command random_reassign(const Cluster& cluster) {
    cmd::Reassign c;
    c.partition = pick_partition(cluster);
    if (random_.chance(0.2)) return c;  // cancel
    std::vector<BrokerId> ids = how_.ids;
    random_.shuffle(ids);
    ids.resize(1 + random_.below(std::min<std::uint64_t>(3, ids.size())));
    c.replicas = ids;
    return c;
  }

  void note(const Command& command) { commands_.push_back(format_command(command)); }

  void tell(Cluster& cluster, const Command& command) {
    note(Command{cmd::Advance{cluster.now() - last_}});
    last_ = cluster.now();
    note(command);
    (void)cluster.execute(command);  // many do nothing, or are refused: that is part of the schedule
    played_->advance_to(last_);
    (void)played_->execute(command);
    differs_ = differs_ || history::state_hash(played_->world()) != history::state_hash(cluster.world());
  }

  /// KAFKA-6082: a broker that was the controller no more has written a leader into ZooKeeper, and no broker heard of it.
  static std::optional<std::string> unheard(const Cluster& cluster) {
    const World& world = cluster.world();
    for (const Partition& p : world.meta.partitions())
      if (!p.deleted && p.now().untold)
        return fmt::format("ZooKeeper records broker {} as the leader of {} in epoch {}, but no broker was notified", p.now().leader.v, world.meta.name_of(p.tp), p.now().leader_epoch.v);
    return std::nullopt;
  }

  // acks=all loses nothing where every election was clean and no disk lost anything; the truncation before KIP-279 is a known flaw.
  std::optional<std::string> nothing_lost(const Cluster& cluster) const {
    const World& world = cluster.world();
    if ((!world.preset.has(Rule::epoch_end_names_epoch) && !options_.flaws) || world.disk_losses > 0) return std::nullopt;
    for (const Partition& p : world.meta.partitions())
      if (p.unclean_elections > 0) return std::nullopt;
    for (const LostRun& run : world.ledger.lost_runs()) {
      if (run.acks != -1) continue;
      return fmt::format("{} of {} from offset {} (epoch {}) acknowledged with acks=all but lost, although all elections were "
                         "clean",
                         counted(static_cast<std::uint64_t>(run.count), "record"), world.meta.name_of(run.tp), run.first.v, run.epoch.v);
    }
    return std::nullopt;
  }

  Random random_, others_, incidents_;
  const CheckOptions& options_;
  cmd::CreateCluster how_;
  std::vector<std::string> topics_, commands_;
  std::optional<Cluster> played_;  // the same once more, with every fetch played (core/cluster/replica/idle.h)
  bool differs_ = false, shares_ = false, with_incidents_ = false;
  Time last_;
  std::int64_t steps_ = 0;
};

/// The next few runs. They are reported in the order of their seeds, however they were scheduled.
std::vector<Finished> finish_from(std::uint64_t seed, std::int64_t left, const CheckOptions& options) {
  constexpr std::int64_t kRunsAtOnce = 64;
  if (!options.in_parallel) return {Run(seed, options).finish()};
  std::vector<Finished> runs(static_cast<std::size_t>(std::min(left, kRunsAtOnce)));
  options.in_parallel(runs.size(), [&](std::size_t i) { runs[i] = Run(seed + i, options).finish(); });
  return runs;
}

}  // namespace

int run_check(const CheckOptions& options, std::ostream& out) {
  if (options.runs < 1 || options.seconds < 1) {
    out << "check: --runs and --seconds must be at least 1\n";
    return 2;
  }
  if (options.preset && !find_preset(*options.preset)) {
    out << "check: unknown preset '" << *options.preset << "' (expected: " << fmt::format("{}", fmt::join(preset_names(), ", ")) << ")\n";
    return 2;
  }
  const ChecksThrow throwing;  // a failed check is a finding of the run, with its seed
  std::int64_t steps = 0;
  std::vector<Finished> finished;
  std::size_t next = 0;
  for (std::int64_t i = 0; i < options.runs; ++i) {
    const std::uint64_t seed = options.seed + static_cast<std::uint64_t>(i);
    if (next == finished.size()) {
      finished = finish_from(seed, options.runs - i, options);
      next = 0;
    }
    const Finished& run = finished[next++];
    const std::optional<std::string>& violation = run.violation;
    steps += run.steps;
    if (options.verbose || violation)
      for (const std::string& line : run.commands) out << line << "\n";
    if (options.verdicts != nullptr) options.verdicts->push_back({fmt::format("seed {}", seed)});
    if (!violation) continue;
    const std::string found = fmt::format("violated (seed {0}, preset {1}): {2}\nto repeat: highwater check --runs 1 --seed {0} --seconds {3}{4}{5}{6}{7}\n", seed, run.preset,
                                          *violation, options.seconds, options.preset ? " --preset " + *options.preset : "", options.flaws ? " --flaws" : "",
                                          options.compacted ? " --compacted" : "", options.controllers > 0 ? fmt::format(" --controllers {}", options.controllers) : "");
    out << found;
    if (options.verdicts != nullptr) {
      options.verdicts->back().kind = Verdict::Kind::failed;
      options.verdicts->back().text = fmt::format("{}{}\n", found, fmt::join(run.commands, "\n"));
    }
    return 1;
  }
  out << fmt::format("{} of {} s each, {} events, no violation\n", counted(static_cast<std::uint64_t>(options.runs), "run"), options.seconds, steps);
  return 0;
}

}  // namespace hw::scenario
