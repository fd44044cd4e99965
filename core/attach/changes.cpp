#include "core/attach/changes.h"
#include "core/base/json.h"

#include <algorithm>

#include <fmt/format.h>

namespace hw::attach {
namespace {

using Json = nlohmann::json;
using remote::Seen;
using remote::SeenPartition;
using remote::SeenTopic;

constexpr std::int32_t kPartitionsMost = 200000;

TopicIs head_of(const SeenTopic& t) { return {t.name, t.id, t.internal, t.settings, static_cast<std::int32_t>(t.partitions.size()), t.settings_known}; }

Json ids(const std::vector<BrokerId>& list) {
  Json out = Json::array();
  for (const BrokerId b : list) out.push_back(b.v);
  return out;
}
std::vector<BrokerId> ids(const Json& j, const char* key) {
  std::vector<BrokerId> out;
  if (j.contains(key))
    for (const Json& one : j.at(key)) out.emplace_back(one.get<std::int32_t>());
  return out;
}

struct Writer {
  Json& out;
  void operator()(const BrokerIs& c) const {
    out["broker"] = c.broker.id.v;
    out["at"] = shown(c.broker.told);
    if (!c.broker.rack.empty()) out["rack"] = c.broker.rack;
    out["alive"] = c.broker.alive;
  }
  void operator()(const BrokerForgotten& c) const { out["forgotten"] = c.id.v; }
  void operator()(const TopicIs& c) const {
    out["topic"] = c.name;
    out["id"] = c.id;
    out["partitions"] = c.partitions;
    out["settings"] = c.settings;
    if (c.internal) out["internal"] = true;
    if (!c.settings_known) out["settings_known"] = false;
  }
  void operator()(const TopicGone& c) const { out["deleted"] = c.name; }
  void operator()(const PartitionIs& c) const {
    out["of"] = c.topic;
    out["n"] = c.number;
    out["leader"] = c.state.leader.v;
    out["epoch"] = c.state.epoch.v;
    for (const auto& [key, list] : {std::pair("replicas", &c.state.replicas), std::pair("isr", &c.state.isr), std::pair("elr", &c.state.elr),
                                    std::pair("last_elr", &c.state.last_known_elr), std::pair("adding", &c.state.adding), std::pair("removing", &c.state.removing),
                                    std::pair("offline", &c.state.offline)})
      if (!list->empty()) out[key] = ids(*list);
  }
  void operator()(const ControllerIs& c) const {
    out["controller"] = c.node;
    out["voters"] = c.voters;
  }
  void operator()(const Reach& c) const { out["trouble"] = c.trouble.english(); }
  void operator()(const Asked& c) const {
    out["asked"] = c.command;
    out["answer"] = c.answer.english();
  }
};

Change read_change(const Json& j) {
  if (j.contains("of"))
    return PartitionIs{j.at("of"), j.at("n"),
                       {BrokerId{j.at("leader").get<std::int32_t>()}, LeaderEpoch{j.at("epoch").get<std::int32_t>()}, ids(j, "replicas"), ids(j, "isr"), ids(j, "elr"),
                        ids(j, "last_elr"), ids(j, "adding"), ids(j, "removing"), ids(j, "offline")}};
  if (j.contains("topic")) return TopicIs{j.at("topic"), j.at("id"), j.value("internal", false), j.at("settings"), j.at("partitions"), j.value("settings_known", true)};
  if (j.contains("deleted")) return TopicGone{j.at("deleted")};
  if (j.contains("broker")) {
    const Result<remote::Address> told = remote::read_address(j.at("at"));
    return BrokerIs{{BrokerId{j.at("broker").get<std::int32_t>()}, told.ok() ? told.value() : remote::Address{"", 0}, j.value("rack", ""), j.at("alive")}};
  }
  if (j.contains("forgotten")) return BrokerForgotten{BrokerId{j.at("forgotten").get<std::int32_t>()}};
  if (j.contains("controller")) return ControllerIs{j.at("controller"), j.at("voters")};
  if (j.contains("asked")) return Asked{j.at("asked"), j.at("answer").get<std::string>()};
  return Reach{j.at("trouble").get<std::string>()};
}

}  // namespace

std::vector<Change> differences(const Seen& before, const Seen& after) {
  std::vector<Change> out;
  for (const auto& [id, b] : after.brokers)
    if (const auto old = before.brokers.find(id); old == before.brokers.end() || old->second != b) out.push_back(BrokerIs{b});
  for (const auto& [id, b] : before.brokers)
    if (!after.brokers.contains(id)) out.push_back(BrokerForgotten{id});
  if (before.controller != after.controller || before.voters != after.voters) out.push_back(ControllerIs{after.controller, after.voters});
  for (const auto& [name, t] : before.topics)
    if (const auto now = after.topics.find(name); now == after.topics.end() || (!t->id.empty() && !now->second->id.empty() && now->second->id != t->id)) out.push_back(TopicGone{name});
  static const SeenTopic none;
  for (const auto& [name, t] : after.topics) {
    const auto place = before.topics.find(name);
    if (place != before.topics.end() && place->second == t) continue;
    // One that was deleted and made anew under its name is another.
    const bool known = place != before.topics.end() && (place->second->id == t->id || place->second->id.empty() || t->id.empty());
    const SeenTopic& old = known ? *place->second : none;
    if (!known || head_of(old) != head_of(*t)) out.push_back(head_of(*t));
    for (std::size_t i = 0; i < t->partitions.size(); ++i)
      if (i >= old.partitions.size() || old.partitions[i] != t->partitions[i]) out.push_back(PartitionIs{name, static_cast<std::int32_t>(i), t->partitions[i]});
  }
  return out;
}

void replay(std::span<const Change> changes, Seen& seen) {
  // Partitions of a topic come together: it is copied once for all of them.
  std::shared_ptr<SeenTopic> open;
  const auto opened = [&](const std::string& name) {
    if (open && open->name == name) return true;
    const auto place = seen.topics.find(name);
    if (place == seen.topics.end()) return false;
    open = std::make_shared<SeenTopic>(*place->second);
    place->second = open;
    return true;
  };
  for (const Change& change : changes) {
    if (const auto* partition = get_if<PartitionIs>(&change)) {
      if (opened(partition->topic) && partition->number >= 0 && static_cast<std::size_t>(partition->number) < open->partitions.size())
        open->partitions[static_cast<std::size_t>(partition->number)] = partition->state;
      continue;
    }
    open.reset();
    if (const auto* broker = get_if<BrokerIs>(&change)) seen.brokers[broker->broker.id] = broker->broker;
    if (const auto* gone = get_if<BrokerForgotten>(&change)) seen.brokers.erase(gone->id);
    if (const auto* gone = get_if<TopicGone>(&change)) seen.topics.erase(gone->name);
    if (const auto* controller = get_if<ControllerIs>(&change)) {
      seen.controller = controller->node;
      seen.voters = controller->voters;
    }
    if (const auto* head = get_if<TopicIs>(&change)) {
      remote::SeenTopicRef& place = seen.topics[head->name];
      SeenTopic topic = place ? *place : SeenTopic();
      topic.name = head->name;
      topic.id = head->id;
      topic.internal = head->internal;
      topic.settings = head->settings;
      topic.settings_known = head->settings_known;
      topic.partitions.resize(static_cast<std::size_t>(std::clamp(head->partitions, 0, kPartitionsMost)));
      place = std::make_shared<const SeenTopic>(std::move(topic));
    }
  }
}

std::string to_json(const Line& line) {
  Json out{{"ms", line.unix_ms}};
  if (line.between_ms > 0) out["between_ms"] = line.between_ms;
  visit(Writer{out}, line.change);
  return json_text(out);
}

Result<Line> from_json(const std::string& text) {
  try {
    const Json j = parse_json_or_throw(text);
    return Line{j.at("ms"), j.value("between_ms", std::int64_t{0}), read_change(j)};
  } catch (const Json::exception& error) {
    return Error{ErrorCode::INVALID_REQUEST, error.what()};
  }
}

}  // namespace hw::attach
