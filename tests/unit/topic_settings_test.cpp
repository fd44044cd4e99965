// Settings that a topic does not have fall to its brokers', at every level at which brokers can be set.
#include <functional>

#include "clients_run.h"
#include "core/cluster/apis/admin/admin.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/settings/config_catalog.h"

namespace hw::test {
namespace topic_settings_test {

// Those that do something here, with what a log or the controller then goes by.
const std::map<std::string, std::function<std::int64_t(const World&, const Broker&, const Topic&)>>& effects() {
  using Of = const LogConfig&;
  auto log = [](auto read) {
    return [read](const World&, const Broker& b, const Topic& t) { return static_cast<std::int64_t>(read(log_config(b.config, t.config))); };
  };
  static const std::map<std::string, std::function<std::int64_t(const World&, const Broker&, const Topic&)>> all = {
      {"cleanup.policy", log([](Of c) { return c.compact && !c.deletes; })},
      {"delete.retention.ms", log([](Of c) { return c.delete_retention_ms; })},
      {"flush.messages", log([](Of c) { return c.flush_messages; })},
      {"max.compaction.lag.ms", log([](Of c) { return c.compaction_lag_max_ms; })},
      {"max.decompressed.message.bytes", log([](Of c) { return c.unpacked_record_max_bytes; })},
      {"max.message.bytes", log([](Of c) { return c.max_message_bytes; })},
      {"message.timestamp.after.max.ms", log([](Of c) { return c.after_max_ms; })},
      {"message.timestamp.before.max.ms", log([](Of c) { return c.before_max_ms; })},
      {"message.timestamp.type", log([](Of c) { return c.log_append; })},
      {"min.cleanable.dirty.ratio", log([](Of c) { return c.dirty_ratio; })},
      {"min.compaction.lag.ms", log([](Of c) { return c.compaction_lag_min_ms; })},
      {"min.insync.replicas", [](const World& w, const Broker&, const Topic& t) { return min_isr_of(w, t); }},
      {"retention.bytes", log([](Of c) { return c.retention_bytes; })},
      {"retention.ms", log([](Of c) { return c.retention_ms; })},
      {"segment.bytes", log([](Of c) { return c.segment_bytes; })},
      {"segment.ms", log([](Of c) { return c.segment_ms; })},
      {"unclean.leader.election.enable", [](const World& w, const Broker&, const Topic& t) { return unclean_enabled(w, t); }},
  };
  return all;
}

// A value that is not the default, and what it comes to.
std::pair<std::string, std::int64_t> other_value(const ConfigDef& def) {
  if (def.name == "cleanup.policy") return {"compact", 1};
  if (def.name == "message.timestamp.type") return {"LogAppendTime", 1};
  if (def.name == "min.cleanable.dirty.ratio") return {"0.25", 250000};
  if (def.type == ConfigType::boolean) return {"true", 1};
  return {"12345678", 12345678};
}

std::string shown(const World& world, const Broker& broker, const Topic& topic, std::string_view name) {
  for (const wire::ShownConfig& c : wire::shown_topic_configs(world, &broker, topic.config.overrides))
    if (c.name == name) return c.value.value_or("");
  return "";
}

class Fallback {
 public:
  explicit Fallback(const std::string& cluster) : lab_(cluster) {
    lab_.say("topic create t assignment=1:2");
    lab_.wait(secs(1));
  }
  std::int64_t effect(const ConfigDef& def, std::int32_t broker) {
    return effects().at(std::string(def.name))(lab_.world(), *lab_.world().broker(BrokerId{broker}), *lab_.world().meta.find("t"));
  }
  std::string told(const ConfigDef& def, std::int32_t broker) {
    return shown(lab_.world(), *lab_.world().broker(BrokerId{broker}), *lab_.world().meta.find("t"), def.name);
  }
  void say(const std::string& line) {
    lab_.say(line);
    lab_.wait(millis(10));  // The change has to reach the brokers.
  }

 private:
  Lab lab_;
};

TEST(TopicSettings, WhatATopicDoesNotSetFallsToItsBrokers) {
  for (const ConfigDef& def : topic_configs()) {
    const ConfigDef* of_broker = def.of_broker == nullptr ? nullptr : find_config(broker_configs(), def.of_broker);
    if (of_broker == nullptr || of_broker->write == nullptr) continue;
    SCOPED_TRACE(std::string(def.name));
    ASSERT_TRUE(effects().contains(std::string(def.name))) << "does something, and nobody looks whether its broker's does";
    const auto [value, effect] = other_value(def);
    const std::string setting = std::string(of_broker->name) + "=" + value;
    Fallback fixed("cluster ids=1,2 " + setting);
    EXPECT_EQ(fixed.effect(def, 1), effect) << "as the brokers were started";
    EXPECT_EQ(fixed.told(def, 1), value);
    fixed.say("set topic t " + std::string(def.name) + "=" + def.standard);
    EXPECT_NE(fixed.effect(def, 1), effect) << "its own counts first";
    Fallback live("cluster ids=1,2");
    EXPECT_NE(live.effect(def, 1), effect);
    live.say("set broker default " + setting);
    EXPECT_EQ(live.effect(def, 1), effect) << "a dynamic default of all brokers";
    EXPECT_EQ(live.told(def, 2), value);
    // Of one broker: the controller decides about elections and min ISR and reads what holds for the cluster.
    if (def.name == "min.insync.replicas" || def.name == "unclean.leader.election.enable") continue;
    Fallback one("cluster ids=1,2");
    one.say("set broker 1 " + setting);
    EXPECT_EQ(one.effect(def, 1), effect);
    EXPECT_EQ(one.told(def, 1), value);
    EXPECT_NE(one.effect(def, 2), effect) << "the other broker keeps its own";
    EXPECT_NE(one.told(def, 2), value);
  }
}

TEST(BrokerSettings, EveryOneOfTheCatalogueIsTakenAtStart) {
  for (const ConfigDef& def : broker_configs()) {
    if (def.name == "replica.lag.max.messages") continue;  // only the preset 0.8 has it
    const std::string value = def.standard == nullptr ? (def.type == ConfigType::text ? "" : "1") : def.standard;
    const cmd::CreateCluster how{.ids = {BrokerId{1}}, .settings = {{std::string(def.name), value}}};
    const Result<Cluster> made = Cluster::create(how);
    EXPECT_TRUE(made.ok()) << def.name << "=" << value << ": " << (made.ok() ? "" : made.error().text.english());
  }
  EXPECT_EQ(Cluster::create({.ids = {BrokerId{1}}, .settings = {{"no.such.setting", "1"}}}).error().text,
            "Unknown broker config name: no.such.setting");
  EXPECT_EQ(Cluster::create({.ids = {BrokerId{1}}, .settings = {{"log.cleaner.threads", "-1"}}}).error().text,
            "Invalid value -1 for configuration log.cleaner.threads: Value must be at least 0");
}

// answers-4.4/cordoned.txt, by the words of the language.
TEST(BrokerSettings, ACordonedBrokerGetsNoNewReplicas) {
  Lab lab("cluster ids=1,2,3");
  lab.say("topic create old assignment=3:1");
  lab.say("set broker 3 cordoned.log.dirs=*");
  lab.say("topic create t partitions=6 replication=2");
  for (const Slot slot : lab.world().meta.find("t")->slots) EXPECT_FALSE(contains(lab.world().meta.partition(slot).now().replicas, BrokerId{3}));
  EXPECT_EQ(lab.refusal("reassign old-0 replicas=3,2"), "The manual partition assignment includes broker 3, but all its log directories are cordoned.");
  EXPECT_EQ(lab.refusal("reassign old-0 replicas=1,2"), "");
}

TEST(BrokerSettings, ThoseOfALaterKafkaDoNothing) {
  Lab lab("cluster ids=1,2 preset=4.1 max.decompressed.message.bytes=1");
  lab.say("set broker 2 cordoned.log.dirs=*");
  EXPECT_EQ(lab.refusal("topic create t replication=2"), "");
  EXPECT_GT(lab.world().config.unpacked_record_max_bytes, 1);
}

TEST(TopicSettings, LagsOfCompactionAreComparedWithTheBrokers) {
  Lab lab("cluster ids=1,2 log.cleaner.max.compaction.lag.ms=1000");
  EXPECT_EQ(lab.refusal("topic create t min.compaction.lag.ms=2000"),
            "conflict topic config setting min.compaction.lag.ms (2000) > max.compaction.lag.ms (1000)");
  EXPECT_EQ(lab.say("topic create t min.compaction.lag.ms=2000 max.compaction.lag.ms=3000"), "Created topic t.");
}

TEST(TopicSettings, WhyABatchWasTooLargeNamesTheLimitOfItsBroker) {
  Lab lab("cluster ids=1,2");
  lab.say("topic create t assignment=1:2");
  lab.say("set broker 1 message.max.bytes=1500");
  lab.say("producer start P topic=t rate=1/s record.size=2000");
  lab.wait(secs(5));
  EXPECT_THAT(lab.say("why error P"), testing::HasSubstr("at most 1500 bytes"));
  lab.say("set broker 1 message.max.bytes=5000000");
  lab.say("set broker 1 log.segment.bytes=1048576");
  lab.say("producer start Q topic=t rate=1/s record.size=2000000 max.request.size=5000000");
  lab.wait(secs(5));
  EXPECT_THAT(lab.say("why error Q"), testing::HasSubstr("at most 1048576 bytes"));
}

}  // namespace topic_settings_test
}  // namespace hw::test
