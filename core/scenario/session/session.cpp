#include "core/scenario/session/session.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/base/printable.h"
#include "core/base/words.h"
#include "core/cluster/settings/ignored_settings.h"
#include "core/cluster/settings/tool_versions.h"
#include "core/analysis/find.h"
#include "core/analysis/foresight.h"
#include "core/analysis/if_controller_died.h"
#include "core/analysis/what_if.h"
#include "core/analysis/why.h"
#include "core/console/describe/describe.h"
#include "core/console/lines/parse_line.h"
#include "core/console/terminal/terminal.h"
#include "core/scenario/fixes/tried_fixes.h"
#include "core/console/lines/wait.h"
#include "core/language/command_text.h"

namespace hw::scenario {
namespace {

Answer answered(std::string output) { return Answer{true, std::move(output), {}}; }

Answer answered(const Command& command, Result<std::string> result) {
  return result.ok() ? answered(std::move(result.value())) : refusal(command, result.error());
}

template <class Question>
bool asks_brokers(const Question& question) {
  if constexpr (requires { question.reads_zookeeper; }) return question.as_tool && !question.reads_zookeeper;
  else if constexpr (requires { question.as_tool; }) return question.as_tool;
  else return false;
}

/// Whether a topic that a console tool wrote without acks=all has records above a high watermark.
bool replicates_console_records(const World& world) {
  return any_of(world.producers, [&world](const Producer& client) {
    const Topic* topic = client.tool && client.settings->acks != -1 ? world.meta.find(client.topic) : nullptr;
    return topic != nullptr && any_of(topic->slots, [&world](Slot slot) {
      const BrokerId leader = world.meta.partition(slot).now().leader;
      const Replica* replica = leader.v < 0 ? nullptr : world.broker(leader)->replica(slot);
      return replica != nullptr && replica->log.high_watermark() < replica->log.end();
    });
  });
}

/// kafka-topics --describe and kafka-reassign-partitions ask the controller which reassignments are in progress.
template <class Question>
Answer with_controller(const World& world, const Question& question, Answer answer) {
  if (!answer.ok || !asks_brokers(question) || can_list_reassignments(world)) return answer;
  return refusal(question, {ErrorCode::REQUEST_TIMED_OUT, english("console.tool.needs_controller"_msg, format_command(question))});
}

/// kafka-topics warns about a name before it sends its request.
Answer with_name_warning(const Command& command, Answer answer) {
  const auto* create = get_if<cmd::TopicCreate>(&command);
  if (create != nullptr && create->as_tool && create->name.find_first_of("._") != std::string::npos)
    answer.output = english("console.tool.metric_names"_msg) + (answer.output.empty() ? "" : "\n") + answer.output;
  return answer;
}

/// A console producer's input and its end cannot be refused once it has started, so such a line needs no copy to go back to.
bool is_producer_run(const std::vector<Command>& commands) {
  const auto feeds = [](const Command& each) {
    return holds_alternative<cmd::ToolInput>(each) || holds_alternative<cmd::ToolClose>(each);
  };
  return !commands.empty() && holds_alternative<cmd::ToolStart>(commands.front()) &&
         std::all_of(commands.begin() + 1, commands.end(), feeds);
}

/// Answers each question. One without its function here does not compile.
struct Answering {
  const Cluster& cluster;
  const World& world;
  bool topic_ids;

  Answer operator()(const cmd::Describe& c) const {
    return with_controller(world, c, answered(c, describe_topics(world, c, topic_ids)));
  }
  Answer operator()(const cmd::Topics&) const { return answered(list_topics(world)); }
  Answer operator()(const cmd::Offsets& c) const { return answered(c, list_offsets(world, c.topic)); }
  Answer operator()(const cmd::Log& c) const { return answered(c, show_log(world, c.partition)); }
  Answer operator()(const cmd::Groups& c) const {
    Answer out = answered(c, describe_groups(world, c));
    if (c.as_tool && c.group && out.error.code == ErrorCode::GROUP_ID_NOT_FOUND &&
        !tools_have(world.preset, ToolTrait::fourth_generation))
      out.output = fmt::format("Error: Consumer group '{}' does not exist.", printable(*c.group));
    return out;
  }
  Answer operator()(const cmd::Ledger& c) const { return answered(c, show_ledger(world, c)); }
  Answer operator()(const cmd::Latency& c) const { return answered(c, show_latency(world, c)); }
  Answer operator()(const cmd::Events& c) const { return answered(show_events(world, c)); }
  Answer operator()(const cmd::Why& c) const {
    Result<history::WhySteps> steps = tried_answer(cluster, c);
    if (!steps.ok()) return refusal(c, steps.error());
    Answer out = answered(show_why(steps.value()));
    out.why = std::move(steps.value());
    return out;
  }
  Answer operator()(const cmd::WhatIf& c) const {
    if (c.controller) {
      const Result<history::IfControllerDied> found = history::if_controller_died(cluster, *c.controller);
      return found.ok() ? answered(show_if_controller_died(found.value())) : refusal(c, found.error());
    }
    const Result<history::WhatIfTable> found = history::what_if(cluster, c);
    if (!found.ok()) return refusal(c, found.error());
    std::string out = show_what_if(found.value()) + show_doubled_racks(world, c);
    if (world.operations.restart || world.operations.balance) out += english("console.whatif.operation_cancelled"_msg);
    for (const ControllerNode& one : world.quorum.controllers)
      if (!c.broker && !c.rack && !one.left) out += '\n' + show_if_controller_died(history::if_controller_died(cluster, one.id).value());
    return answered(out);
  }
  Answer operator()(const cmd::Future& c) const { return answered(show_future(history::future_of(cluster, c))); }
  Answer operator()(const cmd::Brokers&) const { return answered(show_brokers(world)); }
  Answer operator()(const cmd::LogDirs&) const { return answered(show_log_dirs(world)); }
  Answer operator()(const cmd::Injections&) const { return answered(show_injections(world)); }
  Answer operator()(const cmd::Health& c) const { return answered(c, show_health(world)); }
  Answer operator()(const cmd::Quorum&) const { return answered(show_quorum(world)); }
  Answer operator()(const cmd::Configs& c) const { return answered(c, describe_configs(world, c)); }
  Answer operator()(const cmd::Packet& c) const { return answered(c, show_packet(world, c.message)); }
  Answer operator()(const cmd::Transcript& c) const { return answered(c, show_transcript(world, c.client)); }
  Answer operator()(const cmd::Record& c) const { return answered(c, show_record(world, c)); }
  Answer operator()(const cmd::Transactions&) const { return answered(show_transactions(world)); }
  Answer operator()(const cmd::Find& c) const {
    std::vector<api::FoundRecord> found = history::find_records(world, c.text);
    Answer out = answered(show_found(found));
    out.found = std::move(found);
    return out;
  }
  Answer operator()(const cmd::PreviewOffsets& c) const { return refusal(c, Error{ErrorCode::INVALID_REQUEST, "group.error.reset_offsets_simulated"_msg}); }
  Answer operator()(const cmd::ReassignList& c) const {
    return with_controller(world, c, answered(c, c.plan.empty() ? list_reassignments(world) : verify_reassignment(world, c.plan)));
  }
  Answer operator()(const cmd::ReassignPlan& c) const { return answered(c, show_reassignment_plan(world, c)); }

  template <class Other>
    requires(Other::sort != cmd::Sort::question)
  Answer operator()(const Other& c) const {
    return refusal(c, Error{ErrorCode::INVALID_REQUEST, wording_of("console.error.not_a_query"_msg)});
  }
};

/// Runs the cluster until that is over. `check` may be null.
Answer wait_in(Cluster& cluster, Wait wait, void (*check)()) {
  constexpr std::int64_t kStepsBetweenChecks = 64;
  for (;;) {
    if (std::optional<Answer> answer = wait.over(cluster)) return std::move(*answer);
    if (const std::optional<Time> until = wait.stretch(cluster.now())) {
      for (std::int64_t steps = 1; check != nullptr && cluster.world().timers.next_time() <= *until; ++steps) {
        cluster.step();
        if (steps % kStepsBetweenChecks == 0) check();
      }
      cluster.advance_to(*until);
    } else {
      cluster.next_moment();
    }
    if (check != nullptr) check();
    wait.ran();
  }
}

/// With ZooKeeper, the broker that was elected controller last before that event. A new cluster has its first broker.
BrokerId controller_before(const World& world, EventSeq seq) {
  BrokerId out = world.brokers.front().id;
  for (const auto& event : world.events)
    if (event->seq < seq && event->title == "zookeeper.controller_elected"_msg) out = event->broker;
  return out;
}

/// A fault between `controller` and `zookeeper` is set on the broker that is the controller then, and a cut deposes that broker.
cmd::Heal resolve_controller(const World& world, const cmd::Heal& heal) {
  const bool is_outgoing = heal.link == std::pair(kControllerNode, kZookeeperNode);
  if (!world.zookeeper.exists || (!is_outgoing && heal.link != std::pair(kZookeeperNode, kControllerNode))) return heal;
  cmd::Heal out = heal;
  EventSeq newest{0};
  for (const auto& [link, fault] : world.links.faults()) {
    const auto [end, other] = is_outgoing ? link : std::pair(link.second, link.first);
    if (fault.healthy() || other != kZookeeperNode || !world.link_events.contains(link)) continue;
    if (end == kControllerNode || end == node(world.zookeeper.controller)) return {link};
    const EventSeq changed = world.link_events.at(link);
    if (changed > newest && end == node(controller_before(world, changed))) out.link = link, newest = changed;
  }
  return out;
}

}  // namespace

/// `produce a-0` means partition 0 of a; where only a topic of the name a-0 exists, it means that one.
Command Session::resolve(const Command& command) const {
  const auto whole_name = [&](const std::string& topic, std::optional<std::int32_t> partition) -> std::optional<std::string> {
    if (!partition) return std::nullopt;
    std::string name = fmt::format("{}-{}", topic, *partition);
    const Metadata& meta = cluster_->world().meta;
    if (meta.find(topic) != nullptr || meta.find(name) == nullptr) return std::nullopt;
    return name;
  };
  if (const auto* produce = get_if<cmd::Produce>(&command)) {
    if (const auto name = whole_name(produce->topic, produce->partition)) {
      cmd::Produce out = *produce;
      out.topic = *name;
      out.partition.reset();
      return out;
    }
  } else if (const auto* elect = get_if<cmd::Elect>(&command); elect != nullptr && elect->topic) {
    if (const auto name = whole_name(*elect->topic, elect->partition)) return cmd::Elect{elect->kind, *name, std::nullopt};
  } else if (const auto* heal = get_if<cmd::Heal>(&command)) {
    return resolve_controller(cluster_->world(), *heal);
  }
  return command;
}

Answer Session::ask(const Cluster& cluster, const Command& command) const {
  const bool is_of_tool = visit([](const auto& question) { return asks_brokers(question); }, command);
  if (is_of_tool)
    if (const Status reached = tool_reaches_broker(cluster.world()); !reached) return refusal(command, reached.error());
  const bool shows_offsets = holds_alternative<cmd::Offsets>(command) || holds_alternative<cmd::Groups>(command);
  if (is_of_tool && shows_offsets && replicates_console_records(cluster.world())) {
    // Kafka's tool starts too slowly to ask between the acknowledgement of the leader and the fetch of its followers.
    constexpr Duration kReplicationTime = millis(100);
    Cluster later = cluster;
    while (replicates_console_records(later.world()) && later.world().timers.next_time() <= cluster.now() + kReplicationTime)
      later.step();
    return visit(Answering{later, later.world(), show_topic_ids_}, command);
  }
  return visit(Answering{cluster, cluster.world(), show_topic_ids_}, command);
}

void Session::check_after_every_event(bool on) {
  checking_ = on;
  if (cluster_) cluster_->check_after_every_event(on);
}

Answer Session::begin(const Command& given, std::optional<ProducerIndex>* waiting) {
  if (waiting != nullptr) waiting->reset();
  if (const auto* help = get_if<cmd::Help>(&given)) return answered(help_text(help->topic));
  if (const auto* create = get_if<cmd::CreateCluster>(&given)) {
    Result<Cluster> cluster = Cluster::create(*create);
    if (!cluster.ok()) return refusal(given, cluster.error());
    cluster_ = std::move(cluster.value());
    made_by_ = *create;
    terminal_.next_text = 0;
    terminal_.redirected_tools.clear();
    terminal_.unfinished_lines.clear();
    start_ = std::make_shared<const Cluster>(*cluster_);
    journal_.clear();
    cluster_->check_after_every_event(checking_);
    return {.warning = ignored_settings_warning(given, cluster_->world().preset)};
  }
  if (!cluster_)
    return refusal(given, Error{ErrorCode::INVALID_REQUEST, "session.error.no_cluster"_msg});
  if (const auto* line = get_if<cmd::Terminal>(&given)) return run_terminal(*line, false);
  if (holds_alternative<cmd::Listen>(given))
    return refusal(given, Error{ErrorCode::INVALID_REQUEST, "session.error.listen_unavailable"_msg});
  if (holds_alternative<cmd::Unlock>(given) || holds_alternative<cmd::Lock>(given))
    return refusal(given, Error{ErrorCode::INVALID_REQUEST, "session.error.no_lock_in_simulation"_msg});
  if (is_time(given))
    return refusal(given, Error{ErrorCode::INVALID_REQUEST, "session.error.use_time_controls"_msg});
  if (is_question(given)) return ask(*cluster_, given);
  const Command command = resolve(given);
  cluster_->advance_to(cluster_->now());  // what is due comes first
  const history::Place before = history::place_of(cluster_->world());
  Result<Outcome> outcome = cluster_->execute(command);
  if (!outcome.ok()) return with_name_warning(command, refusal(command, outcome.error()));
  journal_.push_back({before, command});
  if (waiting != nullptr) *waiting = outcome.value().waiting_for;
  return with_name_warning(command, {.output = std::move(outcome.value().output),
                                     .warning = ignored_settings_warning(command, cluster_->world().preset)});
}

void Session::go_on_from(Cluster cluster) {
  cluster_ = std::move(cluster);
  cluster_->check_after_every_event(checking_);
  journal_.clear();
}

Answer Session::run_terminal(const cmd::Terminal& command, bool may_wait) {
  terminal::Run run(command.line, terminal::Output::in_answer);
  const terminal::Access access{terminal_, [this]() -> const World& { return cluster_->world(); }, [this](const std::vector<Command>& line) { return execute(line); }};
  while (std::optional<Wait> wait = run.resume(access)) {
    if (!may_wait) return refusal(command, Error{ErrorCode::INVALID_REQUEST, "session.error.use_time_controls"_msg});
    wait_in(*cluster_, std::move(*wait), while_waiting_);
  }
  return run.answer();
}

Answer Session::execute(const Command& command) {
  if (const auto* line = get_if<cmd::Terminal>(&command); line != nullptr && cluster_) return run_terminal(*line, true);
  if (cluster_ && is_time(command)) return wait_in(*cluster_, Wait(command, *cluster_), while_waiting_);
  std::optional<ProducerIndex> waiting;
  Answer answer = begin(command, &waiting);
  if (!answer.ok || !waiting) return answer;
  Answer finished = wait_in(*cluster_, Wait(command, *waiting), while_waiting_);
  finished.warning = answer.warning;
  return finished;
}

Answer Session::execute(const std::vector<Command>& commands) {
  if (commands.size() == 1) return execute(commands.front());
  const bool keeps_copy = !is_producer_run(commands);
  std::optional<Cluster> before = keeps_copy ? cluster_ : std::nullopt;
  const std::size_t journalled = journal_.size();
  Answer all;
  for (const Command& command : commands) {
    Answer answer = execute(command);
    if (!answer.ok) {
      if (!keeps_copy) return answer;
      cluster_ = std::move(before);
      journal_.resize(std::min(journal_.size(), journalled));
      return answer;
    }
    if (!answer.warning.empty()) all.warning = all.warning.empty() ? answer.warning : Text::of("{0}; {1}"_msg, all.warning, answer.warning);
    if (!answer.output.empty()) all.output += (all.output.empty() ? "" : "\n") + answer.output;
  }
  // A command that waits moves the clock, and what follows it is another action.
  for (std::size_t i = journalled + 1; i < journal_.size(); ++i) journal_[i].continues = journal_[i].before.at == journal_[i - 1].before.at;
  return all;
}

Session::Session() = default;
Session::Session(const Session&) = default;
Session::Session(Session&&) noexcept = default;
Session& Session::operator=(const Session& other) { return *this = Session(other); }
Session& Session::operator=(Session&&) noexcept = default;
Session::~Session() = default;

Session Session::article(std::uint64_t seed) {
  Session session;
  const auto run = [&](const char* line) {
    Result<Command> command = parse_command(line);
    HW_CHECK(command.ok(), command.error().text);
    const Answer answer = session.execute(command.value());
    HW_CHECK(answer.ok, answer.error.text);
  };
  run(fmt::format("cluster brokers=3 seed={}", seed).c_str());
  run("topic create test_repli partitions=6 replication=3");
  run("producer start orders topic=test_repli rate=10/s key=sequence");
  run("consumer start c1 group=g1 topic=test_repli");
  return session;
}

}  // namespace hw::scenario
