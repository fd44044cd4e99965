// What a person would type on a real cluster: the tools of Kafka 4.1, and signals, tc and iptables where Kafka has none.
// Empty where nothing there does the same. <...> is what only a person knows.
#include <fmt/format.h>

#include "core/base/overloaded.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/language/grammar.h"
#include "core/language/offset_target.h"
#include "core/language/plain.h"
#include "core/console/tools/tool_call.h"
#include "core/console/tools/topic_pattern.h"

namespace hw::scenario {
namespace {

constexpr std::string_view kServer = "localhost:9092";

std::string tool(std::string_view name) { return fmt::format("kafka-{}.sh --bootstrap-server {}", name, kServer); }

std::string config_value(const std::string& value) { return value.find(',') == std::string::npos ? value : '[' + value + ']'; }

std::string topic_option(const std::string& topic) { return " --topic " + shell_word(topic_pattern(topic)); }

std::string entity_options(const cmd::SetTopic& c) { return "--entity-type topics --entity-name " + shell_word(c.name); }
std::string entity_options(const cmd::SetGroup& c) { return "--entity-type groups --entity-name " + shell_word(c.name); }
std::string entity_options(const cmd::SetBroker& c) {
  return "--entity-type brokers " + (c.broker ? fmt::format("--entity-name {}", c.broker->v) : "--entity-default");
}

/// All of `settings` belong to one entity.
template <class Set>
std::string configs_alter(const std::vector<Set>& settings) {
  std::string added, deleted;
  for (const Set& c : settings) {
    std::string& list = c.value ? added : deleted;
    list += (list.empty() ? "" : ",") + (c.value ? c.key + '=' + config_value(*c.value) : c.key);
  }
  return tool("configs") + " --alter " + entity_options(settings.front()) + (added.empty() ? "" : " --add-config " + shell_word(added)) +
         (deleted.empty() ? "" : " --delete-config " + shell_word(deleted));
}

std::string reset_offsets_line(const auto& c, const char* mode) {
  const Result<OffsetTarget> target = parse_offset_target(c.to);
  if (!target.ok()) return {};
  return tool("consumer-groups") + " --reset-offsets --group " + shell_word(c.group) + " --topic " + shell_word(c.topic) + ' ' +
         target.value().tool_option + mode;
}

/// `verb` is not `start`.
std::string signal_line(cmd::BrokerVerb verb, const std::string& process) {
  constexpr std::string_view kSignals[] = {"TERM", "KILL", "STOP", "CONT"};
  return fmt::format("kill -s {} <{}>", kSignals[static_cast<std::size_t>(verb)], process);
}

std::string host(NodeId id) {
  switch (id.kind) {
    case NodeKind::broker: return fmt::format("<host of broker {}>", id.id);
    case NodeKind::controller: return id == kControllerNode ? "<host of the controller>" : fmt::format("<host of controller {}>", controller_id_of(id));
    case NodeKind::zookeeper: return "<host of ZooKeeper>";
    default: return "<host of the client>";
  }
}

std::string on(NodeId id) { return fmt::format("  # on {}", host(id)); }

/// Sets the fault on all that `from` sends, with a remark on what it is meant for, or removes it.
std::string netem_line(NodeId from, bool removes, const std::string& fault, const std::string& remark) {
  return removes ? "tc qdisc del dev eth0 root" + on(from) : "tc qdisc replace dev eth0 root netem " + fault + on(from) + remark;
}

std::string tool_text(const cmd::TopicCreate& c) {
  std::string out = tool("topics") + " --create --topic " + shell_word(c.name);
  if (c.partitions) out += fmt::format(" --partitions {}", *c.partitions);
  if (c.replication) out += fmt::format(" --replication-factor {}", *c.replication);
  for (std::size_t i = 0; i < c.assignment.size(); ++i)
    out += (i == 0 ? " --replica-assignment " : ",") + format_brokers(c.assignment[i], ':');
  for (const auto& [key, value] : c.settings) out += " --config " + shell_word(key + '=' + value);
  return out + (c.if_not_exists ? " --if-not-exists" : "");
}

std::string tool_text(const cmd::BrokerAction& c) {
  if (c.verb == cmd::BrokerVerb::stop) return c.broker ? fmt::format("kafka-server-stop.sh --node-id={}", c.broker->v) : "kafka-server-stop.sh";
  if (c.verb == cmd::BrokerVerb::start) return c.broker ? fmt::format("kafka-server-start.sh -daemon <server.properties of broker {}>", c.broker->v) : "";
  return signal_line(c.verb, c.broker ? fmt::format("pid of broker {}", c.broker->v) : "pids of the brokers");
}

std::string tool_text(const cmd::ControllerAction& c) {
  const std::string who = c.controller ? fmt::format("controller {}", *c.controller) : "the controller that leads";
  if (c.verb == cmd::BrokerVerb::stop && c.controller) return fmt::format("kafka-server-stop.sh --node-id={}", *c.controller);
  if (c.verb == cmd::BrokerVerb::start) return fmt::format("kafka-server-start.sh -daemon <server.properties of {}>", who);
  return signal_line(c.verb, "pid of " + who);
}

std::string tool_text(const cmd::DropBelowMinIsr& c) {
  return fmt::format("kill -s {} <pids of in-sync followers of {}>", c.how == "kill" ? "KILL" : "TERM", format_partition(c.partition));
}

/// Kafka's settings of a client; ours (rate, key, ...) are not theirs to know.
bool is_ours(const std::string& key) {
  constexpr std::string_view kOurs[] = {"rate", "partition", "key", "serializer", "record.size", "count", "commit.every.ms",
                                        "keys", "value", "tombstones", "acknowledge", "commit", "on.poison", "poison", "share", "work.ms"};
  return is_among(kOurs, key);
}

std::string setting_or(const cmd::Settings& settings, const std::string& key, std::string otherwise) {
  const auto found = settings.find(key);
  return found == settings.end() ? otherwise : found->second;
}

std::string perf_producer(const std::string& topic, const cmd::Settings& settings, const std::string& count) {
  std::string rate = setting_or(settings, "rate", "-1");
  if (rate.ends_with("/s")) rate.resize(rate.size() - 2);
  std::string out = fmt::format("kafka-producer-perf-test.sh --topic {} --num-records {} --record-size {} --throughput {} "
                                "--producer-props bootstrap.servers={}",
                                shell_word(topic), count, shell_word(setting_or(settings, "record.size", "100")), shell_word(rate), kServer);
  for (const auto& [key, value] : settings)
    if (!is_ours(key)) out += ' ' + shell_word(key + '=' + value);
  return out;
}

std::string tool_text(const cmd::Produce& c) {
  if (!c.partition) return perf_producer(c.topic, c.settings, std::to_string(c.count));
  // Kafka's own producers choose the partition themselves; kcat lets a person choose.
  std::string out = fmt::format("seq {} | kcat -P -b {} -t {} -p {}", c.count, kServer, shell_word(c.topic), *c.partition);
  for (const auto& [key, value] : c.settings)
    if (!is_ours(key)) out += " -X " + shell_word(key + '=' + value);
  return out;
}

std::string tool_text(const cmd::ConsumerStart& c) {
  std::string out = tool(setting_or(c.settings, "share", "") == "true" ? "console-share-consumer" : "console-consumer");
  if (c.topics.size() == 1) {
    out += " --topic " + shell_word(c.topics.front());
  } else {
    std::string names;
    for (const std::string& topic : c.topics) names += (names.empty() ? "" : "|") + topic_pattern(topic);
    out += " --include " + shell_word(names);
  }
  out += " --group " + shell_word(c.group);
  for (const auto& [key, value] : c.settings)
    if (!is_ours(key)) out += " --consumer-property " + shell_word(key + '=' + value);
  return out;
}

std::string tool_text(const cmd::Elect& c) {
  const std::string out = tool("leader-election") + (c.kind == cmd::ElectionKind::preferred ? " --election-type preferred"
                                                     : " --election-type unclean");
  if (!c.topic) return out + " --all-topic-partitions";
  if (c.partition) return out + " --topic " + shell_word(*c.topic) + fmt::format(" --partition {}", *c.partition);
  return out + " --topic " + shell_word(*c.topic) + " --partition <N>  # once for each partition";
}

/// All of `moves` have the same action and throttle.
std::string reassign_line(const std::vector<cmd::Reassign>& moves) {
  std::string entries;
  for (const cmd::Reassign& move : moves)
    entries += fmt::format(R"({}{{"topic":"{}","partition":{},"replicas":[{}]}})", entries.empty() ? "" : ",", move.partition.topic,
                           move.partition.partition, move.replicas.empty() ? "0" : format_brokers(move.replicas));
  const std::string plan = R"({"version":1,"partitions":[)" + entries + "]}";
  const cmd::Reassign& c = moves.front();
  std::string out = tool("reassign-partitions") + " --reassignment-json-file <(echo " + shell_word(plan) + ')';
  out += c.replicas.empty() ? " --cancel" : " --execute";
  if (c.throttle_bytes_per_s) out += fmt::format(" --throttle {}", *c.throttle_bytes_per_s);
  return out;
}

std::string tool_text(const cmd::ReassignList& c) {
  return tool("reassign-partitions") + (c.plan.empty() ? " --list" : " --reassignment-json-file <(echo " + shell_word(c.plan) + ") --verify");
}

std::string tool_text(const cmd::ReassignPlan& c) {
  std::string topics;
  for (const std::string& topic : c.topics) topics += fmt::format(R"({}{{"topic":"{}"}})", topics.empty() ? "" : ",", topic);
  return tool("reassign-partitions") + " --generate --broker-list " + (c.brokers.empty() ? "<all brokers>" : format_brokers(c.brokers)) +
         " --topics-to-move-json-file " + (topics.empty() ? "<all topics>" : "<(echo " + shell_word(R"({"version":1,"topics":[)" + topics + "]}") + ')');
}

std::string tool_text(const cmd::Describe& c) {
  std::string out = tool("topics") + " --describe" + (c.topic ? topic_option(*c.topic) : "");
  for (const cmd::DescribeFilter filter : c.filters)
    if (filter != cmd::DescribeFilter::all) out += fmt::format(" --{}-partitions", filter_words()[static_cast<std::size_t>(filter)]);
  return out;
}

std::string tool_text(const cmd::Groups& c) {
  if (!c.group && c.view.empty()) return tool("consumer-groups") + " --list";
  return tool("consumer-groups") + " --describe" + (c.group ? " --group " + shell_word(*c.group) : " --all-groups") +
         (c.view == "members" ? " --members --verbose" : c.view == "state" ? " --state" : "");
}

std::string tool_text(const cmd::Configs& c) {
  std::string out = tool("configs") + " --describe --entity-type " + (c.entity == "topic" ? "topics" : "brokers");
  if (c.name.empty()) return out;
  return out + (c.entity == "broker" && c.name == "default" ? " --entity-default" : " --entity-name " + shell_word(c.name));
}

std::string shell_text(const std::string& name) { return shell_word(name); }
std::string shell_text(const auto& field) { return plain::field_text(field); }

/// The line in the command's row, with its fields in their places.
template <class T>
std::string by_row(const T& command) {
  std::string out(T::rows[0].tool);
  if constexpr (!T::rows[0].tool.empty()) {
    std::size_t from = 0;
    const auto put = [&](const auto& field) {
      const std::size_t at = out.find("{}", from);
      if (at == std::string::npos) return;
      const std::string text = shell_text(field);
      out.replace(at, 2, text);
      from = at + text.size();
    };
    std::apply([&](const auto&... field) { (put(field), ...); }, plain::fields_of(command));
  }
  return out;
}

std::string line_of(const Command& command) {
  return visit(
      Overloaded{
          [](const cmd::SetTopic& c) { return configs_alter(std::vector{c}); },
          [](const cmd::SetBroker& c) { return configs_alter(std::vector{c}); },
          [](const cmd::SetGroup& c) { return configs_alter(std::vector{c}); },
          [](const cmd::LagBroker& c) { return netem_line(node(c.broker), c.lag.us == 0, fmt::format("delay {}ms", c.lag.ms()), "; delays all it sends"); },
          [](const cmd::LinkDelay& c) { return netem_line(c.from, c.delay.us == 0, fmt::format("delay {}ms", c.delay.ms()), ", filtered to " + host(c.to)); },
          [](const cmd::LinkJitter& c) {
            return netem_line(c.from, c.jitter.us == 0, fmt::format("delay {0}ms {0}ms", c.jitter.ms() / 2), ", filtered to " + host(c.to));
          },
          [](const cmd::LinkLoss& c) {
            return netem_line(c.from, c.fraction == 0, fmt::format("loss {:.10g}%", c.fraction * 100), ", filtered to " + host(c.to));
          },
          [](const cmd::LinkCut& c) { return fmt::format("iptables -A OUTPUT -d {} -j DROP{}", host(c.to), on(c.from)); },
          [](const cmd::Heal& c) {
            return c.link ? fmt::format("iptables -D OUTPUT -d {} -j DROP; tc qdisc del dev eth0 root{}", host(c.link->second),
                                        on(c.link->first))
                          : std::string("iptables -F OUTPUT; tc qdisc del dev eth0 root  # on every host");
          },
          [](const cmd::ProducerStart& c) {
            return perf_producer(c.topic, c.settings, setting_or(c.settings, "count", "1000000000"));
          },
          [](const cmd::ConsumerStop& c) {
            return (c.kill ? "kill -s KILL <pid of consumer " : "kill -s TERM <pid of consumer ") + c.name + ">";
          },
          [](const cmd::TopicAlter& c) { return tool("topics") + " --alter" + topic_option(c.name) + fmt::format(" --partitions {}", c.partitions); },
          [](const cmd::TopicDelete& c) { return tool("topics") + " --delete" + topic_option(c.name); },
          [](const cmd::Offsets& c) { return by_row(cmd::Offsets{topic_pattern(c.topic)}); },
          [](const cmd::ResetOffsets& c) { return reset_offsets_line(c, " --execute"); },
          [](const cmd::PreviewOffsets& c) { return reset_offsets_line(c, " --dry-run"); },
          [](const cmd::Reassign& c) { return reassign_line({c}); },
          // One replica's fetcher, a disk, a packet, virtual time, our own questions: no tool reaches those, and their rows say none.
          [](const auto& c) {
            if constexpr (requires { tool_text(c); }) return tool_text(c);
            else return by_row(c);
          },
      },
      command);
}

/// Only the first occurrence is the address. A later one is part of a setting's value.
std::string with_bootstrap(std::string line, const std::string& bootstrap) {
  const std::size_t at = line.find(kServer);
  if (!bootstrap.empty() && at != std::string::npos) line.replace(at, kServer.size(), bootstrap);
  return line;
}

/// The commands of `line` if all are of type T, and otherwise none.
template <class T>
std::vector<T> all_of_type(const std::vector<Command>& line) {
  std::vector<T> out;
  for (const Command& command : line) {
    if (!holds_alternative<T>(command)) return {};
    out.push_back(*get_if<T>(&command));
  }
  return out;
}

}  // namespace

std::string tool_line(const Command& command, const std::string& bootstrap) { return with_bootstrap(line_of(command), bootstrap); }

std::string tool_lines(const std::vector<Command>& line, const std::string& bootstrap) {
  if (const auto all = all_of_type<cmd::SetTopic>(line); !all.empty()) return with_bootstrap(configs_alter(all), bootstrap);
  if (const auto all = all_of_type<cmd::SetBroker>(line); !all.empty()) return with_bootstrap(configs_alter(all), bootstrap);
  if (const auto all = all_of_type<cmd::SetGroup>(line); !all.empty()) return with_bootstrap(configs_alter(all), bootstrap);
  if (const auto all = all_of_type<cmd::Reassign>(line); !all.empty()) return with_bootstrap(reassign_line(all), bootstrap);
  std::string out;
  for (const Command& command : line)
    if (const std::string one = tool_line(command, bootstrap); !one.empty()) out += (out.empty() ? "" : "\n") + one;
  return out;
}

}  // namespace hw::scenario
