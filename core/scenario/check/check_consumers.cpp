// The random settings of consumers, and the random changes to them, that `check` adds to a run.
#include <fmt/format.h>

#include "core/scenario/check/check_incidents.h"

namespace hw::scenario {
namespace {

cmd::Settings::value_type random_loop_setting(Random& random, const std::string& topic) {
  switch (random.below(6)) {
    case 0:
      return {"max.poll.records", pick(random, {"1", "20", "500"})};
    case 1:
      return {"max.poll.interval.ms", pick(random, {"1000", "4000", "15000"})};
    case 2:
      return {"commit", pick(random, {"auto", "before", "after"})};
    case 3:
      return {"poison", random.chance(0.4) ? "none" : fmt::format("{}-0:{}", topic, random.below(200))};
    case 4:
      return {"on.poison", pick(random, {"retry", "skip"})};
    default:
      return {"work.ms", pick(random, {"0", "5", "50", "400"})};
  }
}

}  // namespace

void add_random_poll_settings(Random& random, const Preset& preset, cmd::ConsumerStart& consumer) {
  cmd::Settings& settings = consumer.settings;
  settings["work.ms"] = pick(random, {"0", "5", "50", "400"});
  settings["max.poll.interval.ms"] = pick(random, {"1000", "4000", "15000"});
  for (int i = 0; i < 3; ++i) settings.insert(random_loop_setting(random, consumer.topics.front()));
  if (preset.has(Rule::static_members) && random.chance(0.3)) settings["group.instance.id"] = consumer.name;
  if (!random.chance(0.4)) return;
  cmd::Settings with_consumer_protocol = settings;
  with_consumer_protocol["group.protocol"] = "consumer";
  for (const char* key : kClassicOnlySettings) with_consumer_protocol.erase(key);
  if (read_consumer_settings(preset, with_consumer_protocol)) settings = std::move(with_consumer_protocol);
}

Command random_consumer_change(Random& random, const World& world) {
  std::vector<const Consumer*> members;
  for (const Consumer& c : world.consumers)
    if (!c.real && !c.settings.share) members.push_back(&c);
  if (members.empty()) {
    cmd::ConsumerStart first{.name = "c0", .group = "g", .topics = {"t0"}, .settings = {{"auto.offset.reset", "earliest"}}};
    add_random_poll_settings(random, world.preset, first);
    return first;
  }
  const Consumer& c = *members[random.below(members.size())];
  if (!c.running) return cmd::ConsumerStart{.name = c.name, .group = c.group, .topics = c.topics, .settings = c.given};
  if (random.chance(0.3)) return cmd::ConsumerStop{c.name, random.chance(0.5)};
  return cmd::ConsumerSet{c.name, cmd::Settings{random_loop_setting(random, c.topics.front())}};
}

}  // namespace hw::scenario
