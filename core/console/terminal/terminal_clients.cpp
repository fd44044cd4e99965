// The command lines of the tools that produce and consume. core/cluster/clients/tools.h runs them.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include <algorithm>
#include <array>
#include <set>

#include "core/analysis/stuck.h"
#include "core/base/java_properties.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/cluster/clients/producer.h"
#include "core/cluster/clients/tools.h"
#include "core/cluster/settings/client_settings.h"
#include "core/cluster/settings/tool_versions.h"
#include "core/cluster/top/client_waits.h"
#include "core/console/shell/shell_limits.h"
#include "core/console/terminal/terminal.h"

namespace hw::scenario::terminal {
namespace {

constexpr Duration kLongestTool = secs(3600);
/// A consumer outlasts a failover, which takes up to 18 s with ZooKeeper, before its line gives up.
constexpr Duration kConsumerPatience = secs(30);
/// A consumer that keeps running in the window only needs the time to join its group.
constexpr Duration kStreamingPatience = secs(8);

/// Returns null after an undo, or once another console consumer has taken its place.
template <class Client>
const Client* client_of(const std::vector<Client>& clients, std::int64_t tool) {
  const auto found =
      std::find_if(clients.rbegin(), clients.rend(), [tool](const Client& each) { return each.tool && each.tool.id == tool; });
  return found == clients.rend() ? nullptr : &*found;
}

/// The simulated formatter prints the bytes of a record, which is also what this deserializer leads to.
void check_deserializer(const std::string& name) {
  if (trim(name) != "org.apache.kafka.common.serialization.StringDeserializer")
    throw ParseFault{english("console.tool.deserializer"_msg, name)};
}

void check_formatter(const World& world, const ToolOptions& options) {
  for (const char* option : {"key-deserializer", "value-deserializer"})
    for (const std::string& name : options.all(option)) check_deserializer(name);
  const std::optional<std::string> name = options.value("formatter");
  // Kafka 4.0 removed the former name. The preset with ZooKeeper also stands for versions that have the new one.
  if (!name || name == "org.apache.kafka.tools.consumer.DefaultMessageFormatter" ||
      (name == "kafka.tools.DefaultMessageFormatter" && !tools_have(world.preset, ToolTrait::fourth_generation)))
    return;
  if (name->ends_with(".DefaultMessageFormatter"))
    throw ParseFault{"java.lang.ClassNotFoundException: " + *name + english("console.tool.leave_out"_msg)};
  throw ParseFault{english("console.tool.formatter"_msg, *name)};
}

/// Kafka's tools ignore a property that only the other tool or a later version has.
bool is_ignored_property(const World& world, std::string_view tool, const std::string& key) {
  const bool produces = tool == tools::kConsoleProducer;
  if (!is_among(tools::properties_of(tool), key))
    return is_among(tools::properties_of(produces ? tools::kConsoleConsumer : tools::kConsoleProducer), key);
  return produces && (key == "null.marker" || key.contains("headers")) && !tools_have(world.preset, ToolTrait::parses_headers);
}

[[noreturn]] void refuse_property(const Preset& preset, std::string_view tool, const std::string& key, const std::string& value) {
  const bool produces = tool == tools::kConsoleProducer;
  const bool is_of_client =
      produces ? read_producer_settings(preset, {{key, value}}).ok() : read_consumer_settings(preset, {{key, value}}).ok();
  throw ParseFault{english("console.tool.unknown_property"_msg, tool, key) + ". " +
                   (is_of_client ? english("console.tool.client_property"_msg, produces ? "producer" : "consumer")
                                 : english("console.tool.known_properties"_msg,
                                           fmt::format("{}", fmt::join(tools::properties_of(tool), ", "))))};
}

void add_tool_properties(Run& run, const ToolOptions& options, cmd::Settings& settings) {
  for (const char* option : {"property", "reader-property", "formatter-property"}) {
    // A separator may be a blank, so the value is not trimmed.
    for (const std::string& text : options.all(option)) {
      const std::string key = split_config(text).first;
      const std::string value = text.substr(text.find('=') + 1);
      if (options.tool() == tools::kConsoleConsumer && RE2::FullMatch(key, R"((key|value|headers)\.deserializer)")) {
        check_deserializer(value);
      } else if (is_ignored_property(run.world(), options.tool(), key)) {
        run.warn(english("console.tool.ignored_property"_msg, options.tool(), run.world().preset.name, key));
      } else if (is_among(tools::properties_of(options.tool()), key)) {
        settings["tool." + key] = key.starts_with('p') || key == "ignore.error" ? to_lower(trim(value)) : value;
      } else {
        refuse_property(run.world().preset, options.tool(), key, value);
      }
    }
  }
}

/// The client's settings from files, from properties, and from the options that `direct` maps to one. A later source overrides.
std::array<cmd::Settings, 3> sources_of(const Run& run, const ToolOptions& options, const cmd::Settings& direct) {
  std::array<cmd::Settings, 3> sources;
  for (const char* option : {"producer.config", "consumer.config", "command-config"})
    for (const std::string& path : options.all(option))
      for (const JavaProperty& property : parse_java_properties(run.file(path))) sources[0][property.key] = property.value;
  for (const char* option : {"producer-property", "consumer-property", "command-property", "producer-props"})
    for (const std::string& text : options.all(option)) sources[1][split_config(text).first] = split_config(text).second;
  for (const auto& [option, key] : direct)
    if (const auto value = options.value(option)) sources[2][key] = *value;
  return sources;
}

cmd::Settings settings_of(Run& run, const ToolOptions& options, const cmd::Settings& direct) {
  cmd::Settings settings;
  for (const cmd::Settings& source : sources_of(run, options, direct))
    for (const auto& [key, value] : source) settings[key] = value;
  settings.erase("bootstrap.servers");
  if (settings.contains("partitioner.class")) throw ParseFault{english("console.tool.partitioner"_msg)};
  // The tools replace the serializers with their own.
  for (const char* key :
       {"compression.type", "client.id", "key.serializer", "value.serializer", "key.deserializer", "value.deserializer"})
    if (settings.erase(key) > 0) run.warn(english("console.tool.no_effect"_msg, key));
  // Simulated connections need no TLS or SASL. The values go no further, because they hold passwords.
  std::erase_if(settings, [&run](const auto& setting) {
    const bool is_of_security = RE2::FullMatch(setting.first, R"(security\.(?:protocol|providers)|(?:ssl|sasl)\.[a-z0-9.]+)");
    if (is_of_security) run.warn(english("console.tool.no_effect"_msg, setting.first));
    return is_of_security;
  });
  add_client_defaults(run.world().preset, options.tool(), settings);
  add_tool_properties(run, options, settings);
  if (run.is_captured()) settings["tool.captured"] = "true";
  if (run.hides_errors()) settings["tool.quiet"] = "true";
  return settings;
}

void check_one_group(const Run& run, const ToolOptions& options) {
  std::set<std::string> ids;
  for (const cmd::Settings& source : sources_of(run, options, {{"group", "group.id"}}))
    if (source.contains("group.id")) ids.insert(source.at("group.id"));
  if (ids.size() > 1) throw ParseFault{english("console.tool.group_conflict"_msg, fmt::format("{}", fmt::join(ids, "', '")))};
}

/// Only `timeout` makes this an expected end. Without it, Kafka's tool would have gone on.
void stop_at_time_limit(Run& run, const Producer& client, bool is_timed) {
  const std::string counts =
      english("console.tool.unfinished"_msg, client.told_acked, client.settings->count.value_or(0), client.told_failed);
  run.execute({cmd::ProducerStop{client.name}});
  if (is_timed || counts.empty()) return run.say(english("console.tool.time_limit"_msg) + counts);
  throw ParseFault{english("console.tool.time_limit"_msg) + counts + english("console.tool.longest_run"_msg)};
}

void await_producer(Run& run, std::int64_t tool) {
  if (run.is_in_background() && run.is_redirected()) {
    run.state().redirected_tools.insert(tool);
    run.discard_new_files();
  }
  if (run.is_in_background()) return;
  const auto is_done = [tool](const World& world) {
    const Producer* client = client_of(world.producers, tool);
    return client == nullptr || (!producer::busy(world, *client) && (!client->running || client->tool.takes_input));
  };
  run.then_wait(run.context().time_limit.value_or(kLongestTool), is_done);
  run.then([&run, tool, is_done, is_timed = run.context().time_limit.has_value()] {
    run.collect(tool);
    const Producer* client = client_of(run.world().producers, tool);
    if (client != nullptr && client->tool.is_sync() && client->told_failed > 0) {
      run.warn(english("console.tool.sync_failed"_msg));
      run.return_false();
    }
    if (!is_done(run.world()) && client->running) stop_at_time_limit(run, *client, is_timed);
  });
}

void add_input(const Arguments& lines, std::vector<Command>& commands) {
  for (const std::string& line : lines) {
    shell::check_count(line.size(), shell::kRecordBytesMax, "console.limit.record"_msg);
    auto* last = commands.empty() ? nullptr : get_if<cmd::ToolInput>(&commands.back());
    if (last != nullptr && last->text.size() + line.size() < shell::kRecordBytesMax) {
      last->text += '\n' + line;
    } else {
      commands.emplace_back(cmd::ToolInput{line});
    }
  }
}

void end_consumer(Run& run, std::int64_t tool) {
  if (const Consumer* client = client_of(run.world().consumers, tool); client != nullptr && client->running)
    run.execute({cmd::ConsumerStop{client->name}});
  run.then_wait(kLongestTool, [tool](const World& world) {
    const Consumer* client = client_of(world.consumers, tool);
    return client == nullptr || client->phase == ConsumerPhase::stopped;
  });
  run.then([&run, tool] { run.collect(tool); });
}

bool has_caught_up(const Consumer& client) {
  return client.phase == ConsumerPhase::stable && !client.assigned.empty() &&
         all_of(client.assigned,
                [](const ConsumedPartition& each) { return each.high_watermark.v >= 0 && each.position >= each.high_watermark; });
}

std::string what_blocks(const World& world, const Consumer& client) {
  for (const client_waits::PartitionWait& wait : client_waits::of(world, client.index)) {
    if (!wait.obstacle.blocks && has_caught_up(client)) continue;
    const TopicPartition partition = wait.obstacle.partition;
    const Text cause = client.tool.assigns_itself() ? Text() : history::why_stuck(world, client.group);
    return english("console.tool.blocked"_msg, api::obstacle_text(wait.obstacle).english(),
                   world.meta.slot_of(partition).v < 0 ? "" : " (" + world.meta.name_of(partition) + ')') +
           (cause.empty() ? "" : english("console.tool.blocked_by"_msg, cause.english()));
  }
  return client.assigned.empty() ? english("console.tool.unassigned"_msg) : "";
}

void await_consumer(Run& run, std::int64_t tool) {
  const ToolProcess& process = client_of(run.world().consumers, tool)->tool;
  const bool is_timed = run.context().time_limit.has_value();
  const bool ends_itself = process.options.contains("timeout.ms") || process.options.contains("max.messages");
  const Duration patience = (run.is_captured() || ends_itself ? kConsumerPatience : kStreamingPatience) +
                            millis(process.number("timeout.ms").value_or(0));
  // A consumer that has timed out no longer knows what it waited for.
  const auto blocker = std::make_shared<std::pair<Time, std::string>>();
  const Duration limit = run.context().time_limit.value_or(std::min(kLongestTool, patience * 2));
  run.then_wait(limit, [=](const World& world) {
    const Consumer* client = client_of(world.consumers, tool);
    if (client != nullptr && tools::has_read_enough(*client)) blocker->second.clear();
    if (client == nullptr || !client->running) return true;
    const bool is_over =
        !is_timed && ((!ends_itself && has_caught_up(*client)) || world.now() - client->tool.last_record_at >= patience);
    if (is_over || world.now() >= blocker->first)
      *blocker = {world.now() + client_waits::kCheckInterval, what_blocks(world, *client)};
    return is_over;
  });
  run.then([&run, tool, is_timed] {
    const Consumer* client = client_of(run.world().consumers, tool);
    if (run.is_captured() || is_timed || client == nullptr || !client->running) end_consumer(run, tool);
  });
  run.then([&run, blocker] {
    if (!blocker->second.empty()) run.say(blocker->second);
  });
}

Arguments topics_to_consume(const World& world, const ToolOptions& options) {
  const std::string option =
      options.action({"topic", "include", "whitelist"}, "Exactly one of the following arguments is required: [topic], [include]");
  if (option == "topic") return {options.required(option)};
  options.exclude(option, {"partition"});
  const RE2 pattern(options.required(option), RE2::Quiet);
  Arguments names;
  for (const Topic& topic : world.meta.topics())
    if (!topic.deleted && !topic.internal && RE2::FullMatch(topic.name, pattern)) names.push_back(topic.name);
  if (names.empty()) throw ParseFault{english("console.tool.no_matching_topic"_msg, pattern.pattern())};
  return names;
}

void add_reset_policy(Run& run, const ToolOptions& options, cmd::Settings& settings) {
  const std::string policy = settings.contains("auto.offset.reset") ? settings.at("auto.offset.reset") : "";
  if (options.has("from-beginning")) {
    if (!policy.empty() && policy != "earliest") throw ParseFault{english("console.tool.reset_conflict"_msg, policy)};
    settings["auto.offset.reset"] = "earliest";
  } else if (!policy.empty() && policy != "latest" && options.has("partition") && !options.has("offset")) {
    run.warn(english("console.tool.starts_at_end"_msg));
    settings.erase("auto.offset.reset");
  }
}

/// Kafka's reader would end the producer at this line.
Arguments::const_iterator first_unreadable(const Preset& preset, const cmd::Settings& settings, const Arguments& lines) {
  ToolProcess tool;
  for (const auto& [key, value] : settings)
    if (key.starts_with("tool.")) tool.options[key.substr(5)] = value;
  if (const Status distinct = tools::check_separators(tool); !distinct) throw ParseFault{distinct.error().text.english()};
  if (!tool.is_on("parse.key") && !tool.is_on("parse.headers")) return lines.end();
  return std::ranges::find_if(lines, [&](const std::string& line) { return !tools::read_line(preset, tool, line, 0).ok(); });
}

void add_position(const ToolOptions& options, cmd::Settings& settings) {
  if (settings.contains("tool.group") && options.has("partition"))
    throw ParseFault{"Options group and partition cannot be specified together."};
  if (!options.has("offset")) return;
  if (!options.has("partition")) throw ParseFault{"The partition is required when offset is specified."};
  if (options.has("from-beginning")) throw ParseFault{"Options from-beginning and offset cannot be specified together."};
  const std::string offset = to_lower(options.required("offset"));
  if (!RE2::FullMatch(offset, R"(earliest|latest|\d+)"))
    throw ParseFault{fmt::format(
        "The provided offset value '{}' is incorrect. Valid values are 'earliest', 'latest', or a non-negative long.", offset)};
  settings[offset.ends_with("est") ? "auto.offset.reset" : "tool.offset"] = offset;
}

}  // namespace

void run_console_producer(Run& run, const ToolOptions& options) {
  cmd::Settings settings = settings_of(run, options,
                                       {{"request-required-acks", "acks"},
                                        {"message-send-max-retries", "retries"},
                                        {"request-timeout-ms", "request.timeout.ms"},
                                        {"retry-backoff-ms", "retry.backoff.ms"},
                                        {"max-block-ms", "max.block.ms"},
                                        {"max-memory-bytes", "buffer.memory"},
                                        {"max-partition-memory-bytes", "batch.size"},
                                        {"metadata-expiry-ms", "metadata.max.age.ms"},
                                        {"timeout", "linger.ms"}});
  // Before Kafka 3.2, the tool accepts --batch-size and ignores it.
  if (tools_have(run.world().preset, ToolTrait::parses_headers) && !options.has("max-partition-memory-bytes") &&
      options.has("batch-size"))
    settings["batch.size"] = options.required("batch-size");
  if (options.has("sync")) {
    settings["tool.sync"] = "true";
    settings.insert({{"batch.size", "0"}, {"max.in.flight.requests.per.connection", "1"}});
  }
  settings.insert({{"retries", "3"}, {"request.timeout.ms", "1500"}, {"linger.ms", "1000"}});
  const std::optional<std::string> input = run.take_input();
  std::vector<Command> commands;
  if (!input && tools::at_prompt(run.world()) != nullptr) commands.emplace_back(cmd::ToolClose{});
  commands.emplace_back(cmd::ToolStart{tools::kConsoleProducer, {options.required("topic")}, settings});
  if (input) {
    const Arguments lines = lines_of(*input);
    const auto last = first_unreadable(run.world().preset, settings, lines);
    add_input({lines.begin(), last == lines.end() ? last : last + 1}, commands);
    if (last == lines.end()) commands.emplace_back(cmd::ToolClose{});
  }
  run.execute(commands);
  if (!input) run.state().is_prompt_missing = false;
  await_producer(run, run.world().producers.back().tool.id);
}

void type_record(Run& run, const std::string& text) {
  const Producer* client = tools::at_prompt(run.world());
  const std::int64_t tool = client != nullptr ? client->tool.id : -1;
  std::vector<Command> commands;
  add_input({text}, commands);
  run.execute(commands);
  if (tools::at_prompt(run.world()) == nullptr) {
    run.warn(english("console.tool.producer_exited"_msg));
  } else if (RE2::FullMatch(text,
                            R"((kill|stop|start|pause|resume) (broker|controller) \d+|why (error|lost) .+|latency \S+|ledger)")) {
    run.warn(english("console.tool.sent_as_record"_msg));
  }
  await_producer(run, tool);
}

void run_perf_test(Run& run, const ToolOptions& options) {
  cmd::Settings settings = settings_of(run, options, {});
  settings["count"] = std::to_string(read_integer(options.required("num-records"), "--num-records", 1, tools::kPerfRecordsMax));
  settings["record.size"] = options.required("record-size");
  if (const std::string rate = options.required("throughput"); rate != "-1")
    settings["rate"] = std::to_string(read_integer(rate, "--throughput", 1, 1'000'000));
  run.execute({cmd::ToolStart{tools::kPerfTest, {options.required("topic")}, settings}});
  await_producer(run, run.world().producers.back().tool.id);
}

void run_console_consumer(Run& run, const ToolOptions& options) {
  cmd::Settings settings = settings_of(run, options,
                                       {{"group", "group.id"},
                                        {"partition", "tool.partition"},
                                        {"max-messages", "tool.max.messages"},
                                        {"timeout-ms", "tool.timeout.ms"},
                                        {"isolation-level", "isolation.level"}});
  if (const auto group = settings.extract("group.id")) settings["tool.group"] = group.mapped();
  check_one_group(run, options);
  check_formatter(run.world(), options);
  add_reset_policy(run, options, settings);
  add_position(options, settings);
  const std::int64_t tool = run.world().inputs;
  run.execute({cmd::ToolStart{tools::kConsoleConsumer, topics_to_consume(run.world(), options), settings}});
  if (!run.is_in_background() || run.is_redirected() || run.context().time_limit) return await_consumer(run, tool);
  // The next line's JVM would take about as long to start as this consumer takes to join.
  run.then_wait(secs(5), [tool](const World& world) {
    const Consumer* client = client_of(world.consumers, tool);
    return client == nullptr || has_caught_up(*client);
  });
  run.then([&run, tool] { run.collect(tool); });
}

void interrupt(Run& run) {
  if (const Producer* client = tools::at_prompt(run.world())) {
    const std::int64_t tool = client->tool.id;
    run.execute({cmd::ToolClose{}});
    return await_producer(run, tool);
  }
  std::int64_t newest = -1;
  const auto look_at = [&newest](const auto& client) {
    if (client.running && client.tool) newest = std::max(newest, client.tool.id);
  };
  std::ranges::for_each(run.world().producers, look_at);
  std::ranges::for_each(run.world().consumers, look_at);
  if (const Producer* client = client_of(run.world().producers, newest)) run.execute({cmd::ProducerStop{client->name}});
  end_consumer(run, newest);
}

}  // namespace hw::scenario::terminal
