// Reads: cluster, topic create, set, the verbs of brokers, elect, reassign.
#include <algorithm>
#include <limits>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "core/base/strings.h"
#include "core/base/words.h"
#include "core/language/deployment_words.h"
#include "core/language/grammar.h"
#include "core/language/plain.h"

namespace hw::scenario {
namespace {

constexpr std::int64_t kMostBrokers = 1000;

/// The rest of the line: one command for each setting of that topic, broker or group, with its value or none.
template <class Set, class Entity>
void read_settings_of(const Entity& entity, Reader& reader, Commands& out) {
  if (reader.at_end()) reader.next("key=value");
  reader.settings([&](const Word& word) {
    out.emplace_back(Set{entity, word.key(), word.bare_end ? std::nullopt : std::optional(word.value())});
    return true;
  }, "key=value");
}

}  // namespace

void by_hand::read(Reader& reader, Commands& out, As<cmd::TopicCreate>) {
  reader.keyword({"create NAME"});
  cmd::TopicCreate create;
  create.name = reader.name("the topic's name");
  std::set<std::string> seen;
  while (!reader.at_end()) {
    if (reader.take_in_any_case("if-not-exists")) {
      create.if_not_exists = true;
      continue;
    }
    if (!reader.peek()->is_setting())
      reader.unexpected(*reader.peek(), "partitions=N, replication=N, assignment=1:2:3,..., if-not-exists, key=value",
                        {"if-not-exists"});
    const Word& word = reader.next("key=value");
    const std::string key = word.key();
    once(seen, key);
    // Kafka refuses counts by its own rules and words, so any number is read here.
    if (key == "partitions") create.partitions = read_integer(word.value(), key, kAnyLeast, kAnyMost);
    else if (key == "replication") create.replication = read_integer(word.value(), key, kAnyLeast, kAnyMost);
    else if (key == "assignment") create.assignment = read_assignment(word.value());
    else if (key == "state") create.state = read_states(word.value());
    else create.settings[key] = word.value();
  }
  if (!create.state.empty() && create.state.size() != create.assignment.size())
    throw ParseFault{fmt::format("state= has {}, but assignment= has {}", counted(create.state.size(), "partition"), create.assignment.size())};
  if (!create.assignment.empty()) {
    // The assignment says both already; said twice, they must agree.
    const auto partitions = static_cast<std::int64_t>(create.assignment.size()),
        replicas = static_cast<std::int64_t>(create.assignment.front().size());
    if (create.partitions.value_or(partitions) != partitions)
      throw ParseFault{fmt::format("partitions={} conflicts with assignment=, which has {}", *create.partitions,
                                   counted(static_cast<std::uint64_t>(partitions), "partition"))};
    if (create.replication.value_or(replicas) != replicas)
      throw ParseFault{fmt::format("replication={} conflicts with assignment=, which has {}", *create.replication,
                                   counted(static_cast<std::uint64_t>(replicas), "replica"))};
    create.partitions.reset();
    create.replication.reset();
  }
  out.emplace_back(std::move(create));
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::ControllerAction>) {
  const cmd::BrokerVerb verb = read_verb<cmd::BrokerVerb>(reader);
  reader.keyword({"controller N"});
  cmd::ControllerAction action{verb, std::nullopt};
  const bool named = verb == cmd::BrokerVerb::resume || verb == cmd::BrokerVerb::start;  // one that leads runs
  if (named || !reader.at_end())
    action.controller = static_cast<std::int32_t>(read_integer(reader.next("a controller id").text, "controller", 0, std::numeric_limits<std::int32_t>::max() - 1));
  reader.finish();
  out.emplace_back(action);
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::BrokerAction>) {
  using enum cmd::BrokerVerb;
  const cmd::BrokerVerb verb = read_verb<cmd::BrokerVerb>(reader);
  std::vector<BrokerId> ids;
  if (reader.keyword({"broker N", "all"}) == 0) {
    ids = read_brokers(reader.next("a broker id").text);
    std::set<BrokerId> seen;
    for (const BrokerId id : ids)
      if (!seen.insert(id).second) throw ParseFault{fmt::format("broker {} is given twice", id.v)};
  }
  std::int64_t lose = 0;
  if (verb == kill && !ids.empty() && !reader.at_end()) {
    const Word& word = reader.next("lose=N");
    if (word.key() != "lose" || !word.is_setting())
      throw ParseFault{fmt::format("unknown word '{}' (expected: lose=N)", word.text)};
    lose = read_integer(word.value(), "lose", 0, 1000000000);
  }
  const bool empty_disk = verb == start && !ids.empty() && !reader.at_end();
  if (empty_disk) {
    const Word& word = reader.next("disk=empty");
    if (to_lower(word.text) != "disk=empty") throw ParseFault{fmt::format("unknown word '{}' (expected: disk=empty)", word.text)};
  }
  reader.finish();
  if (ids.empty()) out.emplace_back(cmd::BrokerAction{verb, std::nullopt, 0});
  for (const BrokerId id : ids) out.emplace_back(cmd::BrokerAction{verb, id, lose, empty_disk});
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::CreateCluster>) {
  cmd::CreateCluster create;
  bool counted = false, listed = false;
  create.settings = reader.settings([&](const Word& word) {
    const std::string key = word.key(), value = word.value();
    if (key == "brokers") {
      counted = true;
      create.ids.clear();
      const std::int64_t count = read_integer(value, "brokers", 1, kMostBrokers);
      for (std::int64_t i = 0; i < count; ++i) create.ids.emplace_back(static_cast<std::int32_t>(i));
    } else if (key == "ids") {
      listed = true;
      create.ids = read_brokers(value);
      if (create.ids.size() > static_cast<std::size_t>(kMostBrokers))
        throw ParseFault{fmt::format("ids: more than {} brokers", kMostBrokers)};
    } else if (key == "preset") {
      create.preset = value;
    } else if (key == "rules") {
      create.rules = value;
    } else if (key == "seed") {
      create.seed = read_seed(value);
    } else if (key == "racks") {
      if (!value.empty()) create.racks = word.list();
    } else if (key == "down") {
      create.down = read_brokers(value);
    } else if (key == "controllers" || key == "combined") {
      if (create.controllers != 0) throw ParseFault{"controllers= and combined= are mutually exclusive: use only one"};
      create.controllers = static_cast<std::int32_t>(read_integer(value, key, 1, kMostBrokers));
      create.combined = key == "combined";
    } else if (key == "voters") {
      create.voters = read_brokers(value);
    } else if (key == "controller-racks") {
      if (!value.empty()) create.controller_racks = word.list();
    } else {
      return read_deployment(word, create);
    }
    return true;
  }, "brokers=N or ids=1,2,3, preset=4.1, seed=N, racks=a,b,c, down=3, controllers=3, key=value");
  if (counted && listed) throw ParseFault{"brokers= and ids= are mutually exclusive: use only one"};
  if (create.controllers != 0 && !create.voters.empty()) throw ParseFault{"voters= replaces controllers= and combined=: use only one"};
  out.emplace_back(std::move(create));
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::TopicAlter>) {
  if (reader.has_setting("replication")) return plain::read<cmd::TopicReplication>(reader, out);
  plain::read<cmd::TopicAlter>(reader, out);
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::SetTopic>) {
  reader.keyword({"topic NAME"});
  read_settings_of<cmd::SetTopic>(reader.name("the topic's name"), reader, out);
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::SetBroker>) {
  reader.keyword({"broker N"});
  std::optional<BrokerId> broker;
  if (!reader.take_in_any_case("default")) broker = read_broker(reader.next("a broker id, or default").text);
  read_settings_of<cmd::SetBroker>(broker, reader, out);
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::SetGroup>) {
  reader.keyword({"group G"});
  read_settings_of<cmd::SetGroup>(reader.name("the group's name"), reader, out);
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::Elect>) {
  cmd::Elect elect;
  elect.kind = reader.keyword({"preferred", "unclean"}) == 0 ? cmd::ElectionKind::preferred : cmd::ElectionKind::unclean;
  if (!reader.take("all")) {
    // `topic a-0` is the topic of that name; `a-0` alone is partition 0 of a.
    const bool is_topic = reader.peek() != nullptr && reader.peek()->is_in_any_case("topic");
    std::string name = reader.name("TOPIC, TOPIC-N, all");
    if (is_topic && !reader.at_end()) {
      elect.topic = reader.name("the topic's name");
    } else {
      std::tie(elect.topic, elect.partition) = split_partition(name);
    }
  }
  reader.finish();
  out.emplace_back(std::move(elect));
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::Reassign>) {
  cmd::Reassign reassign;
  if (reader.take_in_any_case("cancel")) {
    reassign.partition = reader.partition();
    reader.finish();
    out.emplace_back(std::move(reassign));
    return;
  }
  reassign.partition = read_partition(reader.name("TOPIC-N, cancel TOPIC-N, list"));
  const cmd::Settings others = reader.settings([&](const Word& word) {
    if (word.key() == "replicas") reassign.replicas = read_brokers(word.value());
    else if (word.key() == "alive") reassign.alive = read_brokers(word.value());
    else if (word.key() == "throttle") reassign.throttle_bytes_per_s = read_integer(word.value(), "throttle", 1, kAnyMost);
    else return false;
    return true;
  }, "replicas=2,3, throttle=BYTES");
  if (!others.empty())
    throw ParseFault{fmt::format("unknown setting '{}' (expected: replicas=2,3, throttle=BYTES)", others.begin()->first)};
  if (reassign.replicas.empty()) throw ParseFault{"replicas= is missing (for example, replicas=2,3)"};
  out.emplace_back(std::move(reassign));
}

}  // namespace hw::scenario
