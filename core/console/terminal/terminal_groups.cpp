// kafka-consumer-groups --reset-offsets and --delete. tests/data/recorded-rules/console-tools has the output of the real tool.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/analysis/stuck.h"
#include "core/base/exception_class.h"
#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/cluster/apis/records/data.h"
#include "core/cluster/clients/tools.h"
#include "core/cluster/groups/coordinator.h"
#include "core/cluster/settings/tool_versions.h"
#include "core/cluster/world/views.h"
#include "core/console/describe/describe.h"
#include "core/console/terminal/terminal.h"
#include "core/language/offset_target.h"
#include "core/tool_text/tool_table.h"

namespace hw::scenario::terminal {
namespace {

using coordinator::find_group_home;

/// The default of the tool's --timeout.
constexpr Duration kGroupToolTimeout = secs(30);

[[noreturn]] void fail_group_command(const std::string& cause) {
  throw ParseFault{"Error: Executing consumer group command failed due to " + cause};
}

[[noreturn]] void fail_by_timeout(const World& world, const std::string& group) {
  const Text cause = history::why_stuck(world, group);
  throw ParseFault{english("console.groups.timed_out"_msg, printable(group)) +
                   (cause.empty() ? "" : english("console.tool.blocked_by"_msg, cause.english()))};
}

Arguments groups_named(const World& world, const ToolOptions& options, const char* action) {
  if (options.has("all-groups") == options.has("group"))
    throw ParseFault{fmt::format("Option [{}] takes one of these options: [all-groups], [group]", action)};
  if (options.has("all-groups")) return consumer_group_ids(world);
  const Arguments given = options.all("group");
  const std::set<std::string> distinct(given.begin(), given.end());
  return {distinct.begin(), distinct.end()};
}

/// Without __consumer_offsets no group exists, so only a write has to wait for that topic.
void then_await_coordinator(Run& run, const std::string& group, bool writes) {
  const auto is_ready = [group, writes](const World& world) {
    if (world.meta.find(coordinator::kOffsetsTopic) == nullptr) return !writes;
    return find_group_home(world, group).coordinator != nullptr && (!writes || history::why_stuck(world, group).empty());
  };
  run.then([&run, group, writes] {
    if (writes && run.world().meta.find(coordinator::kOffsetsTopic) == nullptr) run.execute({cmd::ToolFindCoordinator{group}});
  });
  run.then_wait(kGroupToolTimeout, is_ready);
  run.then([&run, group, is_ready] {
    if (!is_ready(run.world())) fail_by_timeout(run.world(), group);
  });
}

struct GroupWrite {
  std::string group;
  std::vector<Command> commands;
  /// Whether the write is in effect. The group is null if it does not exist.
  std::function<bool(const coordinator::Group*)> is_applied;
  Time deadline;
  bool is_retry = false;

  bool is_pending(const World& world) const {
    const Broker* broker = find_group_home(world, group).coordinator;
    return broker != nullptr && any_of(broker->groups.writes, [this](const auto& write) { return write.second.group == group; });
  }
  bool is_done(const World& world) const {
    const coordinator::GroupHome home = find_group_home(world, group);
    return home.coordinator != nullptr && !is_pending(world) && is_applied(home.group);
  }
};

/// The tool repeats a request that its coordinator could not commit.
void then_write_group(Run& run, const std::shared_ptr<GroupWrite>& write) {
  then_await_coordinator(run, write->group, true);
  run.then([&run, write] {
    if (!std::exchange(write->is_retry, true) || !write->is_done(run.world())) run.execute(write->commands);
  });
  run.then_wait(kGroupToolTimeout, [write](const World& world) { return !write->is_pending(world); });
  run.then([&run, write] {
    if (write->is_done(run.world())) return;
    if (run.world().now() >= write->deadline) fail_by_timeout(run.world(), write->group);
    run.then_sleep(secs(1));
    then_write_group(run, write);
  });
}

struct OffsetsReset {
  /// The option that names the new offsets, and its offset, distance or time in milliseconds since 1970.
  std::string target;
  std::int64_t value = 0;
  /// Each is a name, or NAME:0,1. Without any, the reset covers the partitions for which the group has offsets.
  Arguments topics;
  bool executes = false;
  bool exports = false;
  bool has_several_groups = false;

  api::ToolRows rows;
  std::string errors;
};

std::int64_t read_reset_duration(const std::string& text) {
  std::string days;
  std::string hours;
  std::string minutes;
  std::string seconds;
  std::string fraction;
  if (!RE2::FullMatch(text, R"((?i)P(?:(\d{1,9})D)?(?:T(?:(\d{1,9})H)?(?:(\d{1,9})M)?(?:(\d{1,9})(?:[.,](\d{0,9}))?S)?)?)", &days,
                      &hours, &minutes, &seconds, &fraction) ||
      RE2::PartialMatch(text, "(?i)[PT]$"))
    fail_group_command("Text cannot be parsed to a Duration" + english("console.tool.instead"_msg, "--by-duration PT5M"));
  const auto number = [](const std::string& digits) { return std::stoll('0' + digits); };
  return (((number(days) * 24 + number(hours)) * 60 + number(minutes)) * 60 + number(seconds)) * 1000 +
         number((fraction + "000").substr(0, 3));
}

std::int64_t read_reset_time(const std::string& text) {
  const Result<OffsetTarget> time = parse_offset_target(text);
  // Kafka's tool requires the milliseconds.
  if (!time || !RE2::PartialMatch(text, R"(:\d\d\.\d)"))
    fail_group_command(fmt::format("Unparseable date: \"{}\"", text) +
                       english("console.tool.instead"_msg, "--to-datetime 2026-01-01T00:00:00.000"));
  return time.value().value;
}

OffsetsReset read_offsets_reset(const World& world, const ToolOptions& options) {
  if (options.has("execute") && options.has("dry-run"))
    throw ParseFault{"Option [reset-offsets] only accepts one of [execute] and [dry-run]"};
  const Arguments targets{"to-earliest", "to-latest", "to-current", "to-offset", "shift-by", "to-datetime", "by-duration"};
  for (auto target = targets.begin(); target != targets.end(); ++target)
    for (auto other = target + 1; other != targets.end(); ++other) options.exclude(*other, {*target});
  OffsetsReset reset{.executes = options.has("execute"), .exports = options.has("export")};
  reset.target = options.action(
      targets, fmt::format("Option '[reset-offsets]' requires one of the following scenarios: [[{}]]", fmt::join(targets, "], [")));
  if (!options.has("all-topics")) reset.topics = options.all("topic");
  if (reset.topics.empty() && !options.has("all-topics"))
    throw ParseFault{"One of the reset scopes should be defined: --all-topics, --topic."};
  if (reset.target == "to-datetime") reset.value = read_reset_time(options.required(reset.target));
  if (reset.target == "by-duration") reset.value = wall_ms(world) - read_reset_duration(options.required(reset.target));
  // The limit keeps the sum with an offset from overflowing.
  if (reset.target == "to-offset" || reset.target == "shift-by")
    reset.value = std::clamp<std::int64_t>(options.integer(reset.target).value_or(0), INT64_MIN / 2, INT64_MAX / 2);
  return reset;
}

std::set<TopicPartition> partitions_to_reset(const World& world, const Arguments& topics, const coordinator::Group* group) {
  std::set<TopicPartition> partitions;
  if (topics.empty() && group != nullptr)
    for (const auto& [partition, offset] : group->offsets)
      if (world.meta.slot_of(partition).v >= 0) partitions.insert(partition);
  for (const std::string& item : topics) {
    const std::size_t colon = item.find(':');
    const Topic* topic = world.meta.find(item.substr(0, colon));
    if (topic == nullptr) fail_group_command(std::string(error_text(ErrorCode::UNKNOWN_TOPIC_OR_PARTITION)));
    if (colon == std::string::npos) {
      for (const Slot slot : topic->slots) partitions.insert(world.meta.partition(slot).tp);
      continue;
    }
    for (const std::string_view text : split_at(std::string_view(item).substr(colon + 1), ',')) {
      std::int32_t number = 0;
      if (!RE2::FullMatch(std::string(text), R"((\d+))", &number))
        throw ParseFault{fmt::format("Invalid partition '{}' specified in topic arg '{}'", text, item)};
      if (number >= std::ssize(topic->slots))
        fail_group_command(fmt::format("The partitions \"{}-{}\" do not exist", topic->name, number));
      partitions.insert({topic->index, PartitionIndex{number}});
    }
  }
  return partitions;
}

/// An offset outside the log becomes its first or its last.
Offset within_log(Run& run, const Replica& leader, std::int64_t wanted) {
  const Offset offset = std::clamp(Offset{wanted}, leader.log.start(), std::max(leader.log.start(), leader.log.high_watermark()));
  if (offset.v == wanted) return offset;
  const bool is_java = tools_have(run.world().preset, ToolTrait::groups_tool_in_java);
  const bool has_resetter = tools_have(run.world().preset, ToolTrait::offsets_resetter);
  const char* logger = has_resetter ? "org.apache.kafka.tools.GroupOffsetsResetter"
                       : !is_java   ? "kafka.admin.ConsumerGroupCommand$"
                                    : "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand";
  const std::string message = fmt::format("New offset ({}) is {} offset for topic partition {}. Value will be set to {}{}", wanted,
                                          wanted < offset.v ? "lower than earliest" : "higher than latest",
                                          run.world().meta.name_of(leader.tp), offset.v, has_resetter ? "." : "");
  run.print(tools::log_line(run.world(), "WARN", message, logger), true);
  return offset;
}

Offset new_offset(Run& run, const OffsetsReset& reset, const coordinator::Group* group, TopicPartition partition) {
  const World& world = run.world();
  const Replica* leader = leading_replica(world, partition);
  if (leader == nullptr) fail_group_command(fmt::format("The partitions \"{}\" have no leader", world.meta.name_of(partition)));
  const Offset end = leader->log.high_watermark();
  const bool has_offset = group != nullptr && group->offsets.contains(partition);
  if (reset.target == "to-earliest") return leader->log.start();
  if (reset.target == "to-latest") return end;
  if (reset.target == "to-current") return has_offset ? group->offsets.at(partition).offset : end;
  if (reset.target == "to-offset") return within_log(run, *leader, reset.value);
  if (reset.target == "shift-by") {
    if (!has_offset)
      throw ParseFault{fmt::format("Cannot shift offset for partition {} since there is no current committed offset",
                                   world.meta.name_of(partition))};
    return within_log(run, *leader, std::min(group->offsets.at(partition).offset.v, INT64_MAX / 2) + reset.value);
  }
  const std::optional<Offset> found = wire::offset_at_time(world, *leader, reset.value);
  if (!found && tools_have(world.preset, ToolTrait::groups_tool_in_java))
    run.print(fmt::format("Warn: Partition {} from topic {} is empty. Falling back to latest known offset.\n",
                          partition.partition.v, world.meta.topic(partition.topic).name));
  return found.value_or(end);
}

void reset_partitions(Run& run, OffsetsReset& reset, const std::string& id, const std::set<TopicPartition>& partitions) {
  // A saved run has a line for each command, and a line's length is limited.
  constexpr std::size_t kOffsetsPerCommand = 1000;
  std::map<TopicPartition, Offset> offsets;
  std::vector<Command> commands;
  for (const TopicPartition partition : partitions) {
    const Offset offset = new_offset(run, reset, find_group_home(run.world(), id).group, partition);
    const std::string& topic = run.world().meta.topic(partition.topic).name;
    if (offsets.size() % kOffsetsPerCommand == 0) commands.emplace_back(cmd::ToolCommit{id, {}});
    get_if<cmd::ToolCommit>(&commands.back())->offsets.push_back(fmt::format("{}:{}:{}", topic, partition.partition.v, offset.v));
    offsets[partition] = offset;
    reset.rows.push_back({printable(id), topic, std::to_string(partition.partition.v), std::to_string(offset.v)});
  }
  if (!reset.executes || commands.empty()) return;
  const auto is_applied = [offsets](const coordinator::Group* group) {
    return group != nullptr && all_of(offsets, [group](const auto& wanted) {
             return group->offsets.contains(wanted.first) && group->offsets.at(wanted.first).offset == wanted.second;
           });
  };
  then_write_group(run, std::make_shared<GroupWrite>(GroupWrite{id, commands, is_applied, run.world().now() + kGroupToolTimeout}));
}

void reset_group(Run& run, const std::shared_ptr<OffsetsReset>& reset, const std::string& id) {
  const coordinator::GroupHome home = find_group_home(run.world(), id);
  if (const Status allowed = coordinator::check_resettable(home); !allowed) {
    reset->errors += "Error: " + allowed.error().text.english() + '\n';
    return;
  }
  const std::set<TopicPartition> partitions = partitions_to_reset(run.world(), reset->topics, home.group);
  run.then_wait(kGroupToolTimeout, [partitions](const World& world) {
    return all_of(partitions, [&world](TopicPartition each) { return leading_replica(world, each) != nullptr; });
  });
  run.then([&run, reset, id, partitions] { reset_partitions(run, *reset, id, partitions); });
}

std::string new_offsets_text(const World& world, const OffsetsReset& reset) {
  std::string text;
  if (reset.exports) {
    for (const Arguments& row : reset.rows)
      text += fmt::format("{}\n", fmt::join(row.begin() + (reset.has_several_groups ? 0 : 1), row.end(), ","));
    return text;
  }
  if (!tools_have(world.preset, ToolTrait::offsets_resetter))
    return api::tool_table({{"GROUP", 30}, {"TOPIC", 30}, {"PARTITION", 10}, {"NEW-OFFSET", 15}}, reset.rows) + '\n';
  return api::tool_table({api::growing_column("GROUP"), api::growing_column("TOPIC"), {"PARTITION", 10}, {"NEW-OFFSET"}},
                         reset.rows) +
         '\n';
}

std::string dry_run_warning(const Preset& preset) {
  return fmt::format(
      "WARN: No action will be performed as the --execute option is missing.{}{} You should add the --dry-run option explicitly if "
      "you are scripting this command and want to keep the current default behavior without prompting.\n",
      tools_have(preset, ToolTrait::fourth_generation) ? " " : "",
      !tools_have(preset, ToolTrait::offsets_resetter)
          ? "In a future major release, the default behavior of this command will be to prompt the user "
            "before executing the reset rather than doing a dry run."
          : "In version 5.0, this command will require either --dry-run or --execute to be specified.");
}

}  // namespace

void run_offsets_reset(Run& run, const ToolOptions& options) {
  const Arguments groups = groups_named(run.world(), options, "reset-offsets");
  const auto reset = std::make_shared<OffsetsReset>(read_offsets_reset(run.world(), options));
  reset->has_several_groups = options.all("group").size() != 1;
  if (!reset->executes && !options.has("dry-run")) run.print(dry_run_warning(run.world().preset), true);
  for (const std::string& id : groups) {
    then_await_coordinator(run, id, false);
    run.then([&run, reset, id] { reset_group(run, reset, id); });
  }
  run.then([&run, reset] {
    std::string text = reset->errors + new_offsets_text(run.world(), *reset);
    if (reset->errors.empty()) return run.print(text);
    drop_last_newline(text);
    throw ParseFault{text};
  });
}

void run_groups_deletion(Run& run, const ToolOptions& options) {
  if (options.is_given("topic"))
    throw ParseFault{"The consumer does not support topic-specific offset deletion from a consumer group."};
  const auto deleted = std::make_shared<Arguments>();
  const auto errors = std::make_shared<std::string>();
  for (const std::string& id : groups_named(run.world(), options, "delete")) {
    then_await_coordinator(run, id, false);
    run.then([&run, deleted, errors, id] {
      if (const Status allowed = coordinator::check_deletable(find_group_home(run.world(), id)); !allowed) {
        *errors += fmt::format(
            "\n* Group '{}' could not be deleted due to: {}{}: {}", printable(id),
            !tools_have(run.world().preset, ToolTrait::fourth_generation) ? "java.util.concurrent.ExecutionException: " : "",
            exception_class(allowed.error().code), allowed.error().text.english());
        return;
      }
      deleted->push_back(printable(id));
      const auto is_gone = [](const coordinator::Group* group) { return group == nullptr; };
      const Time deadline = run.world().now() + kGroupToolTimeout;
      then_write_group(run, std::make_shared<GroupWrite>(GroupWrite{id, {cmd::ToolDeleteGroup{id}}, is_gone, deadline}));
    });
  }
  run.then([&run, deleted, errors] {
    const std::string names = fmt::format("'{}'", fmt::join(*deleted, "', '"));
    if (errors->empty()) return run.print(fmt::format("Deletion of requested consumer groups ({}) was successful.\n", names));
    throw ParseFault{"Error: Deletion of some consumer groups failed:" + *errors +
                     (deleted->empty() ? "" : "\n\nThese consumer groups were deleted successfully: " + names)};
  });
}

}  // namespace hw::scenario::terminal
