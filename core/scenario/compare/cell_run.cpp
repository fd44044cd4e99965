#include "core/scenario/compare/cell_run.h"

#include <algorithm>

#include "core/base/search.h"
#include "core/cluster/top/client_waits.h"
#include "core/language/command_text.h"
#include "core/scenario/compare/grid_failures.h"
#include "core/scenario/compare/run_cost.h"

namespace hw::scenario {
namespace {

constexpr Duration kWarmUp = secs(4);
constexpr Duration kDrainStep = millis(500);
constexpr Duration kRestartPerBroker = secs(120);
constexpr std::int64_t kCellSliceEvents = 10000;

/// The replication factor changes as Apply changes it, so that the row measures the placement that the user would get.
api::Script with_row(const api::Script& script, Combination how, const std::set<std::string>& written_topics) {
  const std::string factor = std::exchange(how.replication, {});
  api::Script out{get<cmd::CreateCluster>(with_combination(script.cluster, how)), {}, script.end};
  for (const api::Script::Line& line : script.lines) {
    const auto* create = get_if<cmd::TopicCreate>(&line.command);
    const bool is_internal = create != nullptr && create->name.starts_with("__");
    out.lines.push_back({line.at, is_internal ? line.command : with_combination(line.command, how)});
    if (create == nullptr || factor.empty() || !written_topics.contains(create->name)) continue;
    const std::int64_t former =
        create->assignment.empty() ? create->replication.value_or(0) : std::ssize(create->assignment.front());
    if (former != std::stoll(factor)) out.lines.push_back({line.at, cmd::TopicReplication{create->name, std::stoll(factor)}});
  }
  return out;
}

std::vector<BrokerId> leaders_of(const World& world, const Topic& topic) {
  std::vector<BrokerId> leaders;
  leaders.reserve(topic.slots.size());
  for (const Slot slot : topic.slots) leaders.push_back(world.meta.partition(slot).now().leader);
  return leaders;
}

bool has_late_records(const World& world, const Producer& producer) {
  return client_waits::stuck_in_sockets(world, producer) > 0 ||
         world.now() - client_waits::backlog_of(world, producer).since.value_or(world.now()) > kBlockedLimit;
}

/// A producer gives up on a silent broker after its request timeout, and then finds the new leader.
Duration longest_recovery(const World& world) {
  Duration timeout;
  for (const Producer& producer : world.producers) timeout = std::max(timeout, producer.settings->request_timeout);
  return std::min(timeout, secs(120)) + secs(2);
}

double bytes_between_racks(const World& world) {
  std::int64_t bytes = 0;
  for (const Partition& partition : world.meta.partitions()) {
    const Broker* leader = world.broker(partition.now().leader);
    const Topic& topic = world.meta.topic(partition.tp.topic);
    if (leader == nullptr || topic.internal || topic.deleted) continue;
    const Slot slot = world.meta.live_slot_of(partition.tp);
    for (const BrokerId id : partition.now().replicas) {
      const Replica* replica = world.replica(id, slot);
      if (replica != nullptr && world.broker(id)->rack != leader->rack) bytes += replica->log.size_bytes();
    }
  }
  return static_cast<double>(bytes);
}

}  // namespace

CellRun::CellRun(const GridPlan& plan, std::size_t row, std::size_t column)
    : plan_(plan), how_(plan.combinations.at(row)), column_(plan.grid.columns.at(column)) {}

std::shared_ptr<const api::GridCell> CellRun::work() {
  if (phase_ == Phase::setup) set_up();
  std::int64_t events = kCellSliceEvents;
  while (course_ && cell_.not_run.empty()) {
    const auto has_heartbeat = [this](const Cluster& cluster) {
      return cluster.world().meta.broker(awaited_)->last_contact != last_contact_;
    };
    if (!course_->work(events, phase_ == Phase::heartbeat ? history::Course::Look(has_heartbeat) : nullptr)) return nullptr;
    if (course_->refused() > 0) {
      cell_.not_run = "grid.not_run.action_failed"_msg;
    } else if (phase_ == Phase::warm_up) {
      await_heartbeat(*course_);
    } else if (phase_ == Phase::heartbeat) {
      begin_failure(std::move(*course_).take());
    } else if (!drain(*course_)) {
      measure(course_->cluster().world());
      break;
    }
  }
  return std::make_shared<const api::GridCell>(std::move(cell_));
}

void CellRun::set_up() {
  phase_ = Phase::warm_up;
  const auto reject = [this](const Error& error) {
    cell_.not_run = error.text;
    cell_.is_rejected = true;
  };
  const bool is_own = column_ == api::GridColumn::own_run;
  script_ = with_row(is_own ? plan_.own_run : plan_.setup, how_, plan_.written_topics);
  Result<Cluster> cluster = Cluster::create(script_.cluster);
  if (!cluster) return reject(cluster.error());
  if (is_own) return begin_own_run(std::move(cluster.value()));
  for (const api::Script::Line& line : script_.lines) {
    if (line.at > cluster.value().now()) cluster.value().advance_to(line.at);
    if (const Result<Outcome> done = cluster.value().execute(line.command); !done) return reject(done.error());
  }
  course_.emplace(std::move(cluster.value()), std::vector<history::Entry>{}, Time{} + kWarmUp);
}

void CellRun::begin_own_run(Cluster cluster) {
  phase_ = Phase::failure;
  const bool creates_topic = any_of(script_.lines, [this](const api::Script::Line& line) {
    const auto* create = get_if<cmd::TopicCreate>(&line.command);
    return create != nullptr && create->name == plan_.grid.topic;
  });
  if (!creates_topic) cell_.not_run = "grid.not_run.automatic_topic"_msg;
  // The user may ask before their last action has had its effects.
  const Time last_action = script_.lines.empty() ? Time{} : script_.lines.back().at;
  const Time end = std::max(script_.end, last_action + reaction_time(cluster.world()));
  course_.emplace(std::move(cluster), entries_of(script_.lines), end);
}

void CellRun::await_heartbeat(history::Course& course) {
  const World& world = course.cluster().world();
  awaited_ = failure_of(column_, world, plan_.grid.topic).times_out;
  if (awaited_ == kNoBroker) return begin_failure(std::move(course).take());
  phase_ = Phase::heartbeat;
  last_contact_ = world.meta.broker(awaited_)->last_contact;
  course.go_on_to(world.now() + world.config.session_timeout);
}

void CellRun::begin_failure(Cluster cluster) {
  phase_ = Phase::failure;
  const GridFailure failure = failure_of(column_, cluster.world(), plan_.grid.topic);
  leaders_ = leaders_of(cluster.world(), *cluster.world().meta.find(plan_.grid.topic));
  cell_.not_run = failure.impossible;
  cell_.partition = failure.partition;
  script_.lines.insert(script_.lines.end(), failure.lines.begin(), failure.lines.end());
  course_.emplace(std::move(cluster), entries_of(failure.lines), failure.end);
}

bool CellRun::drain(history::Course& course) {
  const World& world = course.cluster().world();
  const bool restarts = world.operations.restart && column_ == api::GridColumn::rolling_restart;
  if (std::exchange(phase_, Phase::drain) != Phase::drain || restarts) drain_limit_ = world.now() + longest_recovery(world);
  if (restarts && world.now() > Time{} + kRestartPerBroker * std::ssize(world.brokers)) {
    cell_.not_run = "grid.not_run.endless_restart"_msg;
    return false;
  }
  const auto waits = [&world](const Producer& producer) { return has_late_records(world, producer); };
  if (!restarts && (world.now() >= drain_limit_ || none_of(world.producers, waits))) return false;
  course.go_on_to(world.now() + kDrainStep);
  return true;
}

void CellRun::measure(const World& world) {
  cell_.fared = fared_in(world);
  cell_.cost = cost_in(world);
  if (cell_.fared.sent + cell_.fared.waiting == 0) cell_.not_run = "grid.not_run.no_records"_msg;
  if (column_ == api::GridColumn::no_failure)
    cell_.rack_bytes_per_s = bytes_between_racks(world) / (world.now() - plan_.setup.end).seconds();
  if (const Topic* topic = world.meta.find(plan_.grid.topic)) {
    if (cell_.partition.topic.v < 0) cell_.partition = world.meta.partition(topic->slots.front()).tp;
    cell_.has_failover = !leaders_.empty() && leaders_ != leaders_of(world, *topic);
  }
  if (!cell_.cost.losses.empty()) cell_.partition = cell_.cost.losses.front().partition;
  for (const api::Script::Line& line : script_.lines) {
    if (line.at <= (column_ == api::GridColumn::own_run ? Time{} : plan_.setup.end)) continue;
    const std::string text = format_command(line.command);
    if (cell_.actions.empty() || cell_.actions.back().first != line.at) {
      cell_.actions.emplace_back(line.at, text);
    } else {
      cell_.actions.back().second += "; " + text;
    }
  }
  script_.end = world.now();
  cell_.script = std::make_shared<const api::Script>(std::move(script_));
}

}  // namespace hw::scenario
