#include "core/scenario/compare/grid_plan.h"

#include <algorithm>
#include <charconv>
#include <set>

#include "core/api/settings.h"
#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/cluster/world/topic_rules.h"
#include "core/language/with_preset.h"
#include "core/scenario/compare/compare.h"
#include "core/scenario/session/fresh_start.h"

namespace hw::scenario {
namespace {

Error grid_error(Text text) { return {ErrorCode::INVALID_REQUEST, std::move(text)}; }

api::Script script_of(Session& session) {
  api::Script script{session.made_by(), {}, session.cluster().now()};
  for (const history::Entry& entry : session.take_journal()) script.lines.push_back({entry.before.at, get<Command>(entry.input)});
  return script;
}

bool is_load(const Producer& producer) { return !producer.real && !producer.one_shot; }

const Topic* topic_to_fail(const World& world, const std::string& wanted) {
  if (!wanted.empty()) return world.meta.find(wanted);
  for (const Producer& producer : world.producers)
    if (const Topic* topic = is_load(producer) ? world.meta.find(producer.topic) : nullptr) return topic;
  const Topic* largest = nullptr;
  for (const Topic& topic : world.meta.topics())
    if (!topic.deleted && !topic.internal && (largest == nullptr || topic.slots.size() > largest->slots.size())) largest = &topic;
  return largest;
}

/// Returns the healthy cluster. Its producers write for as long as any failure lasts.
Result<Session> healthy_cluster(const OwnRun& own, const Topic& topic, GridPlan& plan) {
  std::set<std::string> created;
  for (const api::Script::Line& line : own.script.lines)
    if (const auto* create = get_if<cmd::TopicCreate>(&line.command)) created.insert(create->name);
  Result<Session> fresh = fresh_start(own.cluster.world(), own.script.cluster, created);
  if (!fresh) return fresh;
  const World& world = fresh.value().cluster().world();
  if (none_of(world.producers, [&topic](const Producer& producer) { return producer.topic == topic.name; })) {
    const std::string rate = std::to_string(std::clamp<std::size_t>(2 * topic.slots.size(), 10, 2000)) + "/s";
    const Answer added = fresh.value().execute(cmd::ProducerStart{"grid-load", topic.name, {{"rate", rate}, {"key", "sequence"}}});
    if (!added.ok) return added.error;
    plan.grid.has_added_producer = true;
  }
  plan.setup = script_of(fresh.value());
  // Followers take half a second to fetch a new topic, which would be the longest wait of a healthy run.
  plan.setup.end = Time{} + secs(1);
  for (api::Script::Line& line : plan.setup.lines) {
    auto* start = get_if<cmd::ProducerStart>(&line.command);
    if (start == nullptr) continue;
    start->settings.erase("count");
    line.at = plan.setup.end;
  }
  stable_sort(plan.setup.lines, [](const auto& a, const auto& b) { return a.at < b.at; });
  return fresh;
}

void describe_cluster(const World& world, const Topic& topic, api::CompareGrid& grid) {
  std::set<std::string> racks;
  for (const Broker& broker : world.brokers)
    if (!broker.rack.empty()) racks.insert(broker.rack);
  grid.seed = world.seed;
  grid.brokers = static_cast<int>(world.brokers.size());
  grid.racks = static_cast<int>(racks.size());
  grid.session_timeout = world.config.session_timeout;
  grid.topic = topic.name;
  grid.partitions = static_cast<int>(topic.slots.size());
  grid.replication_factor = static_cast<int>(world.meta.partition(topic.slots.front()).now().replicas.size());
  for (const Producer& producer : world.producers) grid.records_per_s += producer.settings->rate;
}

std::vector<api::GridColumn> columns_for(const OwnRun& own, int racks) {
  using enum api::GridColumn;
  std::vector columns{no_failure,    rolling_restart,   brief_pause, killed_leader,
                      slow_follower, lagging_followers, two_brokers, last_replica};
  if (any_of(own.cluster.world().producers, [](const Producer& producer) { return !producer.real; }))
    columns.insert(columns.begin(), own_run);
  if (racks > 1) columns.insert(columns.end(), {lost_rack, isolated_rack});
  return columns;
}

/// The setup as a scenario, for the questions that `compare` asks of one.
Scenario setup_scenario(const api::Script& setup) {
  Scenario scenario;
  std::vector<Command>& commands = scenario.steps.emplace_back().commands;
  commands.emplace_back(setup.cluster);
  for (const api::Script::Line& line : setup.lines) commands.push_back(line.command);
  return scenario;
}

/// A setting has no value here if clients differ in it.
using CurrentSettings = std::map<std::string, std::optional<std::string>>;

CurrentSettings current_settings(const World& world, const Topic& topic, const GridPlan& plan) {
  CurrentSettings current;
  const Scenario scenario = setup_scenario(plan.setup);
  for (const api::Vary& vary : plan.grid.added) current[vary.name] = value_now(scenario, vary.name);
  const std::string acks = world.producers.front().settings->acks_shown();
  const bool agree = all_of(world.producers, [&acks](const Producer& producer) { return producer.settings->acks_shown() == acks; });
  current["acks"] = agree ? std::optional(acks) : std::nullopt;
  current[setting::kMinIsr] = std::to_string(min_isr_of(world, topic));
  current[setting::kUncleanElection] = unclean_enabled(world, topic) ? "true" : "false";
  current[kReplication] = std::to_string(plan.grid.replication_factor);
  return current;
}

/// with_combination() knows whose each setting is, so it is asked with commands that have no settings.
std::optional<std::vector<Command>> commands_to_apply(const World& world, const std::set<std::string>& topics,
                                                      const Combination& changes) {
  if (!get<cmd::CreateCluster>(with_combination(cmd::CreateCluster{}, changes)).settings.empty()) return std::nullopt;
  std::vector<Command> commands;
  const cmd::Settings of_producers = get<cmd::ProducerStart>(with_combination(cmd::ProducerStart{}, changes)).settings;
  for (const Producer& producer : world.producers)
    if (is_load(producer) && !of_producers.empty()) commands.emplace_back(cmd::ProducerSet{producer.name, of_producers});
  for (const Consumer& consumer : world.consumers) {
    if (consumer.real || consumer.tool || changes.consumers.empty()) continue;
    commands.emplace_back(cmd::ConsumerSet{consumer.name, {changes.consumers.begin(), changes.consumers.end()}});
  }
  const auto of_topics = get<cmd::TopicCreate>(with_combination(cmd::TopicCreate{}, changes));
  for (const std::string& name : topics) {
    if (of_topics.replication) commands.emplace_back(cmd::TopicReplication{name, *of_topics.replication});
    for (const auto& [key, value] : of_topics.settings) commands.emplace_back(cmd::SetTopic{name, key, value});
  }
  return commands;
}

void add_row(GridPlan& plan, api::GridRow row, const CurrentSettings& current, const World& own) {
  OtherSettings settings = row.others;
  settings.insert(settings.end(), {{"acks", row.acks}, {setting::kMinIsr, std::to_string(row.min_isr)}});
  plan.combinations.push_back(combination_of(settings));
  std::erase_if(settings, [&current](const auto& setting) { return current.at(setting.first) == setting.second; });
  row.is_current = settings.empty();
  row.apply = commands_to_apply(own, plan.written_topics, combination_of(settings));
  row.cells.resize(plan.grid.columns.size());
  plan.grid.rows.push_back(std::move(row));
}

struct GridAxes {
  std::vector<std::string> acks{"0", "1", "all"};
  /// If it is empty, acks=all has each value up to the replication factor, and the other rows keep the current one.
  std::vector<int> min_isrs;
  std::vector<api::Vary> others;
};

Result<GridAxes> read_axes(const std::vector<std::string>& texts) {
  GridAxes axes;
  for (const std::string& text : texts) {
    const Result<api::Vary> read = read_vary(text);
    if (!read) return read.error();
    const api::Vary& vary = read.value();
    if (vary.name == "acks" || vary.name == "producers:acks") {
      axes.acks = vary.values;
      std::ranges::replace(axes.acks, std::string("-1"), std::string("all"));
    } else if (vary.name.ends_with(setting::kMinIsr)) {
      axes.min_isrs.clear();
      for (const std::string& value : vary.values) {
        int& min_isr = axes.min_isrs.emplace_back();
        if (std::from_chars(value.data(), std::to_address(value.end()), min_isr).ec != std::errc() || min_isr < 1)
          return grid_error(Text::of("grid.error.min_isr"_msg, value));
      }
    } else {
      std::erase_if(axes.others, [&vary](const api::Vary& other) { return other.name == vary.name; });
      axes.others.push_back(vary);
    }
  }
  std::size_t combinations = 1;
  for (const api::Vary& vary : axes.others) combinations = std::min(combinations * vary.values.size(), api::kGridRowsMax + 1);
  if (combinations > api::kGridRowsMax) return grid_error(Text::of("grid.error.rows"_msg, api::kGridRowsMax));
  return axes;
}

std::vector<int> min_isrs_for(const GridAxes& axes, const std::string& acks, int copies, int current) {
  if (!axes.min_isrs.empty()) return axes.min_isrs;
  if (acks != "all") return {current};
  std::vector<int> values;
  for (int value = 1; value <= copies; ++value) values.push_back(value);
  if (current > copies) values.push_back(current);
  return values;
}

Status add_rows(GridPlan& plan, const GridAxes& axes, const World& healthy, const World& own) {
  const Topic& topic = *healthy.meta.find(plan.grid.topic);
  const CurrentSettings current = current_settings(healthy, topic, plan);
  for (const OtherSettings& others : combinations_of(axes.others)) {
    const std::string factor = combination_of(others).replication;
    const int copies = factor.empty() ? plan.grid.replication_factor : std::stoi(factor);
    // With fewer replicas, a higher min ISR is not a choice that anybody would compare.
    const int kept = factor.empty() ? min_isr_of(healthy, topic) : std::min(copies, min_isr_of(healthy, topic));
    for (const std::string& acks : axes.acks) {
      for (const int min_isr : min_isrs_for(axes, acks, std::min(copies, plan.grid.brokers), kept)) {
        if (plan.grid.rows.size() == api::kGridRowsMax) return grid_error(Text::of("grid.error.rows"_msg, api::kGridRowsMax));
        add_row(plan, {.acks = acks, .min_isr = min_isr, .others = others, .copies = copies}, current, own);
      }
    }
  }
  return Done{};
}

}  // namespace

OwnRun own_run_of(const history::Timeline& timeline, const cmd::CreateCluster& made_by, const Cluster& shown) {
  const cmd::CreateCluster* own = timeline.made_by(timeline.current());
  OwnRun run{{own != nullptr ? *own : made_by, {}, shown.now()}, shown};
  const history::Place end = history::place_of(shown.world());
  timeline.for_each_input(timeline.current(), [&](const history::Entry& entry) {
    const auto* command = get_if<Command>(&entry.input);
    if (command != nullptr && entry.before < end) run.script.lines.push_back({entry.before.at, *command});
  });
  const auto is_real = [](const auto& client) { return client.real; };
  run.has_real_clients = any_of(shown.world().producers, is_real) || any_of(shown.world().consumers, is_real);
  return run;
}

Result<OwnRun> own_run_of(const Scenario& scenario, Texts* refused) {
  Result<Session> session = run_scenario(scenario, std::nullopt, refused);
  if (!session) return session.error();
  return OwnRun{script_of(session.value()), session.value().cluster()};
}

Result<GridPlan> plan_grid(const OwnRun& own, const api::CompareWanted& wanted) {
  const Result<GridAxes> axes = read_axes(wanted.vary);
  if (!axes) return axes.error();
  const Topic* topic = topic_to_fail(own.cluster.world(), wanted.topic);
  if (topic == nullptr)
    return grid_error(wanted.topic.empty() ? Text("grid.error.no_topic"_msg)
                                           : Text::of("grid.error.unknown_topic"_msg, wanted.topic));
  GridPlan plan{.own_run = own.script};
  const Result<Session> healthy = healthy_cluster(own, *topic, plan);
  if (!healthy) return healthy.error();
  const World& world = healthy.value().cluster().world();
  if (world.meta.find(topic->name) == nullptr) return grid_error("grid.error.no_topic"_msg);
  describe_cluster(world, *world.meta.find(topic->name), plan.grid);
  for (const Producer& producer : world.producers)
    if (world.meta.find(producer.topic) != nullptr) plan.written_topics.insert(producer.topic);
  plan.grid.preset = plan.setup.cluster.preset;
  plan.grid.omits_real_clients = own.has_real_clients;
  plan.grid.columns = columns_for(own, plan.grid.racks);
  plan.grid.added = axes.value().others;
  std::vector<api::Vary> settings = plan.grid.added;
  // Unlike the table of `compare`, the grid can extend an assignment.
  std::erase_if(settings, [](const api::Vary& vary) { return vary.name == kReplication; });
  plan.grid.warning = warning_of(setup_scenario(plan.setup), settings);
  if (const Status added = add_rows(plan, axes.value(), world, own.cluster.world()); !added) return added.error();
  return plan;
}

std::vector<history::Entry> entries_of(const std::vector<api::Script::Line>& lines) {
  std::vector<history::Entry> entries;
  entries.reserve(lines.size());
  for (const api::Script::Line& line : lines) entries.push_back({{line.at}, line.command});
  return entries;
}

std::string scenario_text(const api::Script& script) {
  std::string text = format_with_rules(script.cluster) + "\n";
  Time clock;
  const auto advance_to = [&](Time when) {
    if (when > clock) text += "advance " + format_duration(when - clock) + "\n";
    clock = when;
  };
  for (const api::Script::Line& line : script.lines) {
    advance_to(line.at);
    text += format_command(line.command) + "\n";
  }
  advance_to(script.end);
  return text;
}

}  // namespace hw::scenario
