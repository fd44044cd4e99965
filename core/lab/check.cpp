#include "core/lab/check.h"

#include <ostream>
#include <sstream>

#include <fmt/format.h>

#include "core/api/settings.h"
#include "core/base/random.h"
#include "core/base/search.h"
#include "core/base/words.h"
#include "core/lab/executor.h"
#include "core/language/command_text.h"

namespace hw::lab {
namespace {

constexpr std::int64_t kRunsOfOneCluster = 25;
constexpr Duration kFallsBehind = secs(7);  // longer than replica.lag.time.max.ms below, and the time between two looks at it
constexpr Duration kElected = secs(15);     // a process begins, votes are split once or twice, and a session ends under who won

cmd::CreateCluster brokers(std::int32_t controllers) {
  cmd::CreateCluster out;
  out.controllers = controllers;
  out.ids = {BrokerId{1}, BrokerId{2}, BrokerId{3}};
  // What happens by itself happens soon, or not at all while a run lasts: a follower that hears nothing over a cut link asks anew after
  // request.timeout.ms, which brings it back into the ISR for a moment.
  out.settings = {{"broker.session.timeout.ms", "6000"}, {"broker.heartbeat.interval.ms", "500"}, {"replica.lag.time.max.ms", "3000"},
                  {"leader.imbalance.check.interval.seconds", "86400"}, {"request.timeout.ms", "86400000"}};
  return out;
}

/// One topic, and what is done to it and to the brokers.
class Run {
 public:
  Run(std::uint64_t seed, LabExecutor& both) : random_(seed * 0x9e3779b9ULL + 7), both_(both), topic_(fmt::format("t{}", seed)) {}

  void go(std::int64_t acts) {
    tell(new_topic());
    look();
    for (std::int64_t i = 0; i < acts; ++i) {
      if (!world().quorum.controllers.empty() && random_.chance(0.35)) break_quorum();
      else tell(act());
      look();
    }
    for (const std::string& name : sent_) tell(cmd::Ledger{name});
    tell(cmd::BringBack{});
    look();
    // The topic stays. A controller of Kafka 4.1.2 may remember a deleted topic as one of a broker's, and then fails at each registration of that broker:
    // "Topic ID ... existed in isrMembers, but not in the topics map".
  }

  const std::vector<std::string>& commands() const { return commands_; }

 private:
  void tell(const Command& command) {
    commands_.push_back(scenario::format_command(command));
    scenario::ScenarioStep step;
    step.line = commands_.size();
    step.text = commands_.back();
    step.commands = {command};
    (void)both_.execute(step);  // what is refused there must be refused here
  }

  void look() {
    if (slow_) tell(cmd::Advance{kFallsBehind});
    tell(cmd::Settle{});
    tell(cmd::Describe{topic_});
    tell(cmd::Offsets{topic_});
  }

  const World& world() const { return both_.simulated()->world(); }
  bool runs(BrokerId id) const { return world().broker(id)->working(); }
  BrokerId pick_broker() { return BrokerId{static_cast<std::int32_t>(1 + random_.below(3))}; }
  std::int32_t pick_partition() {
    const Topic* topic = world().meta.find(topic_);
    return topic == nullptr ? 0 : static_cast<std::int32_t>(random_.below(topic->slots.size()));
  }

  Command new_topic() {
    cmd::TopicCreate c;
    c.name = topic_;
    c.partitions = static_cast<std::int64_t>(1 + random_.below(3));
    c.replication = static_cast<std::int64_t>(1 + random_.below(3));
    c.settings[setting::kMinIsr] = std::to_string(1 + random_.below(2));
    if (random_.chance(0.3)) c.settings[setting::kUncleanElection] = "true";
    return c;
  }

  /// One that runs stays: without any broker there is nobody to ask.
  Command harm(cmd::BrokerVerb verb) {
    const BrokerId id = pick_broker();
    const bool last = none_of(world().brokers, [&](const Broker& b) { return b.id != id && runs(b.id); });
    return last ? Command{cmd::BringBack{}} : Command{cmd::BrokerAction{verb, id, 0}};
  }

  cmd::Produce produce() {
    cmd::Produce c;
    c.topic = topic_;
    c.partition = pick_partition();
    c.count = static_cast<std::int64_t>(1 + random_.below(20));
    // Soon given up where it cannot be written.
    c.settings = {{"acks", random_.chance(0.6) ? "all" : "1"}, {"request.timeout.ms", "1000"}, {"delivery.timeout.ms", "3000"}, {"max.block.ms", "3000"}};
    sent_.push_back(fmt::format("produce{}", world().producers.size() + 1));
    return c;
  }

  Command reassign() {
    cmd::Reassign c;
    c.partition = {topic_, pick_partition()};
    std::vector<BrokerId> ids{BrokerId{1}, BrokerId{2}, BrokerId{3}};
    random_.shuffle(ids);
    ids.resize(1 + random_.below(3));
    if (!random_.chance(0.1)) c.replicas = ids;  // else what goes on is cancelled
    return c;
  }

  /// Never both: whether a follower that wakes up is heard before it counts as alive again is a matter of milliseconds, and over a link that brings no
  /// answers back it is not heard twice.
  bool any_paused() const {
    return any_of(world().brokers, [](const Broker& b) { return b.state == ProcessState::paused; });
  }
  Command pause() { return slow_ ? heal() : harm(cmd::BrokerVerb::pause); }
  Command heal() {
    slow_ = false;
    return cmd::Heal{};
  }

  Command link() {
    if (any_paused()) return cmd::BrokerAction{cmd::BrokerVerb::resume, std::nullopt, 0};
    const BrokerId from = pick_broker(), to = pick_broker();
    slow_ = from != to;
    return slow_ ? Command{cmd::LinkCut{node(from), node(to)}} : Command{cmd::Heal{}};
  }

  /// Who leads the controllers is by chance on both sides, so they are named; whether there is a majority is not.
  void break_quorum() {
    const auto& all = world().quorum.controllers;
    const auto is_up = [](const ControllerNode& c) { return c.state == ProcessState::running; };
    const ControllerNode& one = all[random_.below(all.size())];
    const std::int32_t id = one.id;
    const bool is_last = is_up(one) && static_cast<std::size_t>(count_if(all, is_up)) == all.size() / 2 + 1;
    tell(cmd::ControllerAction{!is_up(one) ? cmd::BrokerVerb::start : random_.chance(0.6) ? cmd::BrokerVerb::kill : cmd::BrokerVerb::stop, id});
    tell(cmd::Advance{kElected});
    if (!is_last) return;
    // Without a majority records flow, and a dead broker keeps what it leads. Whether a producer gets an id goes by the broker that it happens to ask.
    cmd::Produce plain = produce();
    plain.settings["enable.idempotence"] = "false";
    tell(plain);
    if (const Command death = harm(cmd::BrokerVerb::kill); holds_alternative<cmd::BrokerAction>(death) && random_.chance(0.5)) tell(death);
    tell(cmd::Advance{kElected});
    tell(cmd::Describe{topic_});
    tell(cmd::ControllerAction{cmd::BrokerVerb::start, id});
    tell(cmd::Advance{kElected + kElected});
  }

  Command act() {
    switch (random_.below(24)) {
      case 0:
      case 1: return harm(cmd::BrokerVerb::kill);
      case 2:
      case 3: return harm(cmd::BrokerVerb::stop);
      case 4: return pause();
      case 5: return cmd::BrokerAction{cmd::BrokerVerb::resume, std::nullopt, 0};
      case 6:
      case 7:
      case 8: return cmd::BrokerAction{cmd::BrokerVerb::start, std::nullopt, 0};
      case 9: slow_ = false; return cmd::BringBack{};
      case 10: return link();
      case 11: return heal();
      case 12: return cmd::Elect{random_.chance(0.6) ? cmd::ElectionKind::preferred : cmd::ElectionKind::unclean, topic_, std::nullopt};
      case 13: return cmd::SetTopic{topic_, setting::kMinIsr, std::to_string(1 + random_.below(3))};
      case 14: return cmd::SetTopic{topic_, setting::kUncleanElection, random_.chance(0.5) ? "true" : "false"};
      case 15: return cmd::TopicAlter{topic_, 1};  // refused: where Kafka puts new partitions is by chance, and nothing after it could be compared
      case 16:
      case 17: return reassign();
      default: return produce();
    }
  }

  Random random_;
  LabExecutor& both_;
  std::string topic_;
  std::vector<std::string> commands_, sent_;
  bool slow_ = false;
};

}  // namespace

int run_check(const scenario::CheckOptions& options, const CheckOptions& real, std::ostream& out) {
  std::ostringstream told;
  std::unique_ptr<LabExecutor> both;
  std::int64_t used = 0, different = 0;
  for (std::int64_t i = 0; i < options.runs; ++i) {
    const std::uint64_t seed = options.seed + static_cast<std::uint64_t>(i);
    const Command made = brokers(options.controllers);
    if (!both || used++ == kRunsOfOneCluster) {
      both.reset();  // its ports and its memory are free before there is another
      both = std::make_unique<LabExecutor>(real.kafka, true, told);
      used = 1;
      scenario::ScenarioStep first;
      first.text = scenario::format_command(made);
      first.commands = {made};
      if (const scenario::Answer answer = both->execute(first); !answer.ok) {
        out << "check: " << answer.error.text << "\n";
        return 2;
      }
    }
    Run run(seed, *both);
    run.go(real.acts);
    if (both->is_alone()) {
      out << "check: " << told.str();
      return 2;
    }
    const bool differs = both->differences() > 0;
    if (options.verbose || differs) {
      out << scenario::format_command(made) << "\n";
      for (const std::string& line : run.commands()) out << line << "\n";
    }
    if (options.verdicts != nullptr)
      options.verdicts->push_back({fmt::format("seed {}", seed), differs ? scenario::Verdict::Kind::failed : scenario::Verdict::Kind::passed, told.str()});
    if (!differs) continue;
    ++different;
    out << told.str() << fmt::format("outputs differ (seed {}); to repeat: highwater check --on kafka:{} --runs 1 --seed {} "
                                     "--acts {}{}\n\n"
                                     "", seed, real.kafka, seed, real.acts,
                                     options.controllers > 0 ? fmt::format(" --controllers {}", options.controllers) : "") << std::flush;
    told.str("");
    both.reset();  // they may not be in the same state any more
  }
  out << fmt::format("{} of {} on Apache Kafka and on a simulation: {} with different output\n", counted(static_cast<std::uint64_t>(options.runs), "run"), counted(static_cast<std::uint64_t>(real.acts), "action"), different);
  return different == 0 ? 0 : 1;
}

}  // namespace hw::lab
