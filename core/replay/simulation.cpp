#include "core/replay/simulation.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "core/api/replay.h"
#include "core/base/sort.h"
#include "core/cluster/settings/rules.h"
#include "core/importer/layout.h"
#include "core/language/with_preset.h"
#include "core/replay/moments.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

// A simulated broker is unfenced this long after its start.
constexpr std::int64_t kStartupMs = 1000;
// The producers run this long before anything fails.
constexpr std::int64_t kWarmUpMs = 2000;
constexpr std::int64_t kIdleMsMax = 60000;
constexpr std::int64_t kAftermathMs = 15000;
constexpr std::size_t kActionsMax = 200;
constexpr std::size_t kProducersMax = 20;

constexpr const char* kUncleanSetting = "unclean.leader.election.enable";

struct TimedCommand {
  UnixMs ms = 0;
  Command command;
};

class ScenarioWriter {
 public:
  ScenarioWriter(const Timeline& timeline, UnixMs fork) : timeline_(timeline), incident_(timeline.incident()), fork_(fork) {
    session_timeout_ms_ = session_timeout_at(incident_, fork);
    start_ = fork - session_timeout_ms_ - kWarmUpMs;
  }

  Result<std::string> write() {
    add_brokers();
    add_voters();
    for (const TopicHistory& topic : incident_.topics)
      if (exists_at(topic, fork_) && !topic.name.starts_with("__")) add_topic(topic);
    if (layout_.topics.empty())
      return Error{ErrorCode::INVALID_REQUEST, Text::of("replay.error.nothing_to_simulate"_msg, timeline_.zoned_text(fork_))};
    for (std::size_t i = timeline_.steps_until(fork_); i < timeline_.steps().size() && actions_.size() < kActionsMax; ++i)
      add_action(i);
    if (actions_.size() >= kActionsMax)
      assumptions_.insert(fmt::format("Only the first {} failures and recoveries are repeated.", kActionsMax));
    stable_sort(actions_, [](const auto& a, const auto& b) { return a.ms < b.ms; });

    const std::string commands = setup_text() + actions_text();
    std::string text = fmt::format("{}\n# The cluster is as it was at {}. The broker failures after that moment are repeated.\n",
                                   api::kSimulatedIncidentMark, timeline_.zoned_text(fork_));
    text +=
        "# The producers are made up, because logs do not show clients. To try another setting:\n"
        "#   highwater compare THIS_FILE --vary min.insync.replicas=1,2\n";
    for (const std::string& assumption : assumptions_) text += fmt::format("# {}\n", assumption);
    return text + commands;
  }

 private:
  void add_brokers() {
    for (const auto& [id, status] : broker_statuses(incident_, fork_)) {
      if (status == BrokerStatus::unknown) assumptions_.insert("Brokers whose state is unknown are assumed to run.");
      const auto rack = incident_.brokers.find(id);
      layout_.brokers.push_back(
          {.id = BrokerId{id}, .rack = rack == incident_.brokers.end() ? "" : rack->second, .down = is_down(status)});
      if (is_down(status)) down_[id] = cmd::BrokerVerb::start;
      if (status == BrokerStatus::shutting_down) fail(id, cmd::BrokerVerb::stop, fork_);
    }
    layout_.settings["broker.session.timeout.ms"] = std::to_string(session_timeout_ms_);
    if (const std::int32_t lag = incident_.static_setting_at(Setting::lag_time_max_ms, fork_); lag >= 0)
      layout_.settings["replica.lag.time.max.ms"] = std::to_string(lag);
  }

  /// Logs do not list the voters, but three brokers of which one is the controller are nearly always combined nodes.
  void add_voters() {
    const std::span<const Period> gaps = timeline_.coverage().controller_gaps();
    if (gaps.empty() || gaps.back().to < fork_ || layout_.brokers.size() < 2) return;
    if (layout_.brokers.size() != 3 || !incident_.brokers.contains(controller_at(incident_, gaps.back().from - 1)))
      return void(assumptions_.insert("The time without an active controller is not repeated."));
    assumptions_.insert("The three brokers are assumed to be the voters of the controller quorum.");
    for (const importer::LayoutBroker& broker : layout_.brokers) layout_.voters.push_back({.id = broker.id, .down = broker.down});
  }

  void add_topic(const TopicHistory& history) {
    importer::LayoutTopic topic{.name = history.name};
    const BrokerLists& lists = incident_.lists;
    for (std::size_t p = 0; p < partition_count_at(history, fork_); ++p) {
      const std::vector<PartitionState>& states = history.partitions[p];
      const PartitionState* state = state_at(states, fork_);
      const ListId replicas = state != nullptr ? state->replicas : states.empty() ? kUnknownList : states.front().replicas;
      if (lists[replicas].empty())
        return void(assumptions_.insert("Topics with a partition whose replicas are unknown are left out."));
      importer::LayoutPartition& partition = topic.partitions.emplace_back(importer::LayoutPartition{.replicas = lists[replicas]});
      if (state == nullptr || state->partial_replicas)
        assumptions_.insert("Where an assignment is unknown, the brokers seen with a replica are used.");
      if (state == nullptr || state->leader == kUnknownLeader || state->isr == kUnknownList) {
        assumptions_.insert("Partitions whose state is unknown are assumed to be in sync.");
        continue;
      }
      partition.leader = BrokerId{state->leader};
      partition.isr = lists[state->isr];
      partition.elr = lists[state->elr];
      partition.last_known_elr = lists[state->last_known_elr];
    }
    if (topic.partitions.empty()) return;
    const std::int32_t min_isr = incident_.setting_at(history, Setting::min_isr, fork_);
    if (min_isr < 0) assumptions_.insert("Where min.insync.replicas is unknown, it is assumed to be 1.");
    topic.settings["min.insync.replicas"] = std::to_string(std::max(min_isr, 1));
    if (incident_.setting_at(history, Setting::unclean_election, fork_) == 1) topic.settings[kUncleanSetting] = "true";
    layout_.topics.push_back(std::move(topic));
  }

  /// A broker's commands stay in their order, although some are moved back in time.
  void act(std::int32_t broker, cmd::BrokerVerb verb, UnixMs ms) {
    UnixMs& last = last_action_.try_emplace(broker, start_ + kWarmUpMs).first->second;
    last = std::max(last, ms);
    actions_.push_back({last, cmd::BrokerAction{verb, BrokerId{broker}}});
  }

  void fail(std::int32_t broker, cmd::BrokerVerb verb, UnixMs ms) {
    if (down_.emplace(broker, verb == cmd::BrokerVerb::pause ? cmd::BrokerVerb::resume : cmd::BrokerVerb::start).second)
      act(broker, verb, ms);
  }

  /// A broker that is unfenced without a restart had only hung, or had been unreachable.
  bool returns_without_restart(const Step& fenced) const {
    const auto& changes = incident_.broker_changes;
    const std::int32_t broker = timeline_.broker_change(fenced).node;
    const auto next = std::find_if(changes.begin() + fenced.index + 1, changes.end(),
                                   [broker](const BrokerChange& change) { return change.node == broker && change.sets_status(); });
    return next != changes.end() && next->status == BrokerStatus::running;
  }

  void add_action(std::size_t index) {
    const Step& step = timeline_.steps()[index];
    if (step.kind == Step::Kind::leader && timeline_.state_of(step).unclean && !timeline_.elects_last_known_leader(step))
      add_unclean_election(step);
    if (step.kind != Step::Kind::broker || !timeline_.broker_change(step).sets_status()) return;
    const BrokerChange& change = timeline_.broker_change(step);
    const Silence* silence = timeline_.silence_of(step);
    if (change.status == BrokerStatus::shutting_down || change.status == BrokerStatus::stopped)
      fail(change.node, cmd::BrokerVerb::stop, step.ms);
    if (change.status == BrokerStatus::fenced)
      fail(change.node, returns_without_restart(step) ? cmd::BrokerVerb::pause : cmd::BrokerVerb::kill,
           silence != nullptr && silence->lacks_controller ? silence->onset : step.ms - session_timeout_ms_);
    if (change.status == BrokerStatus::unknown && silence != nullptr) fail(change.node, cmd::BrokerVerb::kill, silence->onset);
    if (change.happening == BrokerHappening::unclean_restart)
      fail(change.node, cmd::BrokerVerb::kill, step.ms - session_timeout_ms_);
    const auto down = down_.find(change.node);
    if (change.status != BrokerStatus::running || down == down_.end()) return;
    act(change.node, down->second, down->second == cmd::BrokerVerb::start ? step.ms - kStartupMs : step.ms);
    down_.erase(down);
  }

  /// An operator's election is written as the setting, switched on for a moment. Compare can then switch it off.
  void add_unclean_election(const Step& step) {
    const std::string& name = timeline_.topic(step.topic).name;
    const auto topic =
        std::find_if(layout_.topics.begin(), layout_.topics.end(), [&name](const auto& t) { return t.name == name; });
    if (topic == layout_.topics.end() || topic->settings.contains(kUncleanSetting)) return;
    assumptions_.insert(fmt::format("An unclean election is repeated by setting {} for a second.", kUncleanSetting));
    if (incident_.is_kraft()) layout_.settings["unclean.leader.election.interval.ms"] = "500";
    actions_.push_back({step.ms, cmd::SetTopic{name, kUncleanSetting, "true"}});
    actions_.push_back({step.ms + 1000, cmd::SetTopic{name, kUncleanSetting, std::nullopt}});
  }

  std::string setup_text() {
    std::string text;
    for (Command& command : importer::commands_of(layout_)) {
      // The importer holds back replicas that are out of sync, but here they were about to catch up.
      if (holds_alternative<cmd::ReplicaFreeze>(command)) continue;
      if (auto* cluster = get_if<cmd::CreateCluster>(&command); cluster != nullptr && !incident_.preset.empty())
        cluster->preset = incident_.preset;
      text += scenario::format_with_rules(command) + '\n';
    }
    if (incident_.preset.empty()) assumptions_.insert("The Kafka version is unknown, so the newest rules apply.");
    if (layout_.topics.size() > kProducersMax)
      assumptions_.insert(fmt::format("Only the first {} topics have a producer.", kProducersMax));
    for (std::size_t i = 0; i < std::min(layout_.topics.size(), kProducersMax); ++i) {
      // With the default timeout, a producer would wait 30 s for a paused leader, and write nothing that could be lost.
      const cmd::Settings settings{{"acks", "all"}, {"rate", "20/s"}, {"key", "sequence"}, {"request.timeout.ms", "500"}};
      text +=
          scenario::format_command(cmd::ProducerStart{fmt::format("simulated-{}", i + 1), layout_.topics[i].name, settings}) + '\n';
    }
    return text;
  }

  std::string actions_text() {
    std::string text;
    const auto add = [&text](const Command& command) { text += scenario::format_command(command) + '\n'; };
    UnixMs now = start_;
    for (const TimedCommand& action : actions_) {
      if (action.ms - now > kIdleMsMax) assumptions_.insert("Quiet times are shortened to one minute.");
      if (action.ms > now) add(cmd::Advance{millis(std::min(action.ms - now, kIdleMsMax))});
      add(action.command);
      now = std::max(now, action.ms);
    }
    add(cmd::Advance{millis(session_timeout_ms_ + kAftermathMs)});
    return text;
  }

  const Timeline& timeline_;
  const Incident& incident_;
  UnixMs fork_;
  std::int64_t session_timeout_ms_ = 0;
  /// A broker that is fenced just after the fork died before it, so the scenario begins earlier.
  UnixMs start_ = 0;
  importer::Layout layout_;
  std::vector<TimedCommand> actions_;
  /// The brokers that are down in the scenario so far, each with the command that brings it back.
  std::map<std::int32_t, cmd::BrokerVerb> down_;
  std::map<std::int32_t, UnixMs> last_action_;
  std::set<std::string> assumptions_;
};

}  // namespace

UnixMs before_first_failure(const Replay& replay) {
  const Step* failure = first_failure(replay.timeline, replay.told_period());
  return failure != nullptr ? std::max(replay.timeline.begin(), replay.timeline.onset_of(*failure) - 1) : replay.timeline.end();
}

Result<std::string> scenario_from(const Timeline& timeline, UnixMs ms) { return ScenarioWriter(timeline, ms).write(); }

}  // namespace hw::replay
