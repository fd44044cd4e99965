// The text form of each command that is read by hand: the reverse of parse_line.
#include <fmt/format.h>

#include "core/language/command_text.h"
#include "core/language/deployment_words.h"
#include "core/language/grammar.h"
#include "core/language/plain.h"

namespace hw::scenario {
namespace {

bool counts_from_zero(const std::vector<BrokerId>& ids) {
  for (std::size_t i = 0; i < ids.size(); ++i)
    if (ids[i].v != static_cast<std::int32_t>(i)) return false;
  return !ids.empty();
}

/// A topic where `NAME-0` would be a partition: such a name needs the word `topic` before it.
std::string topic_or_partition(const std::string& topic, std::optional<std::int32_t> partition) {
  if (partition) return format_partition({topic, *partition});
  const bool looks_like_partition = split_partition(topic).second.has_value();
  return (looks_like_partition ? "topic " : "") + in_quotes(topic, {"all", "topic"});
}

std::string text(const cmd::CreateCluster& c) {
  std::string out = counts_from_zero(c.ids) ? fmt::format("cluster brokers={}", c.ids.size()) : "cluster ids=" +
      format_brokers(c.ids);
  if (c.preset != cmd::CreateCluster{}.preset) out += ' ' + quoted_setting("preset", c.preset);
  if (c.seed != 1) out += fmt::format(" seed={}", c.seed);
  if (!c.racks.empty()) out += ' ' + quoted_list("racks", c.racks);
  if (!c.down.empty()) out += " down=" + format_brokers(c.down);
  if (c.controllers > 0) out += fmt::format(" {}={}", c.combined ? "combined" : "controllers", c.controllers);
  if (!c.voters.empty()) out += " voters=" + format_brokers(c.voters);
  if (!c.controller_racks.empty()) out += ' ' + quoted_list("controller-racks", c.controller_racks);
  out += format_deployment(c);
  if (!c.rules.empty()) out += ' ' + quoted_setting("rules", c.rules);
  return out + quoted_settings(c.settings);
}

std::string text(const cmd::TopicCreate& c) {
  std::string out = "topic create " + in_quotes(c.name, {"if-not-exists"});
  if (c.partitions) out += fmt::format(" partitions={}", *c.partitions);
  if (c.replication) out += fmt::format(" replication={}", *c.replication);
  for (std::size_t i = 0; i < c.assignment.size(); ++i)
    out += (i == 0 ? " assignment=" : ",") + format_brokers(c.assignment[i], ':');
  if (!c.state.empty()) out += " state=" + format_states(c.state);
  if (c.if_not_exists) out += " if-not-exists";
  return out + quoted_settings(c.settings);
}

std::string setting_text(const std::string& key, const std::optional<std::string>& value) {
  return value ? quoted_setting(key, *value) : in_quotes(key) + '=';
}

std::string text(const cmd::BrokerAction& c) {
  std::string out = std::string(verb_word(c.verb)) + (c.broker ? fmt::format(" broker {}", c.broker->v) : " all");
  if (c.lose_records != 0) out += fmt::format(" lose={}", c.lose_records);
  return c.empty_disk ? out + " disk=empty" : out;
}

std::string text(const cmd::ControllerAction& c) {
  return std::string(verb_word(c.verb)) + " controller" + (c.controller ? fmt::format(" {}", *c.controller) : "");
}

std::string text(const cmd::Describe& c) {
  std::string out = "describe";
  if (c.topic) out += ' ' + in_quotes(*c.topic, filter_words());
  for (const cmd::DescribeFilter filter : c.filters) (out += ' ') += filter_words()[static_cast<std::size_t>(filter)];
  return out;
}

std::string text(const cmd::Groups& c) {
  std::string out = "groups";
  if (c.group) out += ' ' + in_quotes(*c.group, {"*"});
  else if (!c.view.empty()) out += " *";
  return c.view.empty() ? out : out + ' ' + c.view;
}

std::string text(const cmd::Why& c) {
  switch (c.about) {
    case cmd::Why::About::event: return fmt::format("why event {}", c.event.v);
    case cmd::Why::About::lost:
      return "why lost " + format_partition(c.partition) + (c.offset ? fmt::format(" {}", c.offset->v) : "");
    case cmd::Why::About::error: return "why error " + in_quotes(c.client);
    case cmd::Why::About::leader: return fmt::format("why leader {} {}", format_partition(c.partition), c.broker.v);
  }
  return "why";
}

std::string text(const cmd::Reassign& c) {
  if (c.replicas.empty()) return "reassign cancel " + format_partition(c.partition);
  std::string out = "reassign " + format_partition(c.partition) + " replicas=" + format_brokers(c.replicas);
  if (!c.alive.empty()) out += " alive=" + format_brokers(c.alive);
  if (c.throttle_bytes_per_s) out += fmt::format(" throttle={}", *c.throttle_bytes_per_s);
  return out;
}

std::string text(const cmd::Configs& c) {
  std::string out = "configs " + c.entity;
  return c.name.empty() ? out : out + ' ' + in_quotes(c.name);
}

std::string text(const cmd::SetTopic& c) { return "set topic " + in_quotes(c.name) + ' ' + setting_text(c.key, c.value); }
std::string text(const cmd::SetGroup& c) { return "set group " + in_quotes(c.name) + ' ' + setting_text(c.key, c.value); }
std::string text(const cmd::SetBroker& c) {
  return "set broker " + (c.broker ? std::to_string(c.broker->v) : "default") + ' ' + setting_text(c.key, c.value);
}

std::string text(const cmd::Heal& c) {
  return c.link ? "heal " + format_node(c.link->first) + "->" + format_node(c.link->second) : std::string("heal");
}
std::string text(const cmd::ReplicaFreeze& c) {
  return fmt::format("{} replica {} {}", c.frozen ? "freeze" : "thaw", format_partition(c.partition), c.broker.v);
}

std::string text(const cmd::Produce& c) {
  return "produce " + topic_or_partition(c.topic, c.partition) + fmt::format(" count={}", c.count) + quoted_settings(c.settings);
}
std::string text(const cmd::ConsumerStop& c) { return (c.kill ? "consumer kill " : "consumer stop ") + in_quotes(c.name); }

std::string text(const cmd::Elect& c) {
  const std::string kind = c.kind == cmd::ElectionKind::preferred ? "elect preferred " : "elect unclean ";
  return kind + (c.topic ? topic_or_partition(*c.topic, c.partition) : "all");
}

std::string text(const cmd::WhatIf& c) {
  if (c.broker) return fmt::format("what-if broker {}", c.broker->v);
  if (c.controller) return fmt::format("what-if controller {}", *c.controller);
  return c.rack ? "what-if rack " + in_quotes(*c.rack) : std::string("what-if");
}

}  // namespace

std::string format_command(const Command& command) {
  return visit(
      [](const auto& c) {
        if constexpr (requires { text(c); }) return text(c);
        else if constexpr (requires { by_hand::write(c); }) return by_hand::write(c);
        else return plain::write(c);
      },
      command);
}

}  // namespace hw::scenario
