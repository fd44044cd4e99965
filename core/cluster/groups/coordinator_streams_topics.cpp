// What the topology of a streams application needs of topics: how many partitions its inner ones are to have, whether the others fit together,
// what is missing (InternalTopicManager, RepartitionTopics, CopartitionedTopicsEnforcer, ChangelogTopics).
#include <algorithm>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/cluster/groups/coordinator_streams.h"
#include "core/cluster/world/reply.h"
#include "core/cluster/world/views.h"

namespace hw::coordinator {
namespace {

constexpr std::size_t kTopicsNamed = 3;
// How long the controller is given to make a topic before it is asked again.
constexpr Duration kAskAgain = secs(1);

/// The topics are not as the topology needs them; members are told, and wait.
using Misfit = std::pair<StreamsStatus, std::string>;

std::string some_of(const std::set<std::string>& topics) {
  std::string out;
  std::size_t n = 0;
  for (const std::string& topic : topics) {
    if (n == kTopicsNamed) break;
    out += (n++ == 0 ? "" : ", ") + topic;
  }
  return topics.size() > kTopicsNamed ? fmt::format("{} and {} additional topics", out, topics.size() - kTopicsNamed) : out;
}

// As Java prints a TreeMap.
std::string shown(const std::map<std::string, std::int32_t>& counts) {
  std::string out;
  for (const auto& [topic, n] : counts) out += fmt::format("{}{}={}", out.empty() ? "" : ", ", topic, n);
  return "{" + out + "}";
}

/// Decides the numbers of partitions. Each step returns false where it found a fault.
class Plan {
 public:
  Plan(const World& world, const Broker& broker, const Topology& topology) : world_(world), broker_(broker), topology_(topology) {}

  bool make(ConfiguredTopology& out) {
    if (!has_sources() || !count_repartition_topics() || !enforce_copartitions() || !count_changelogs()) return false;
    for (const auto& [id, part] : topology_.parts) {
      ConfiguredTopology::Part& to = out.parts[id];
      to.tasks = most_partitions(part);
      to.stateful = !part.changelogs.empty();
      to.changelogs = decided(part.changelogs);
      to.repartition_sources = decided(part.repartition_sources);
    }
    return find_missing(out);
  }
  Refusal refusal;               // it fits no topics
  std::optional<Misfit> misfit;  // it fits others than there are

 private:
  bool refuse(ErrorCode error, std::string text) {
    refusal = {error, std::move(text)};
    return false;
  }
  bool invalid(std::string text) { return refuse(ErrorCode::STREAMS_INVALID_TOPOLOGY, std::move(text)); }
  bool misfits(StreamsStatus status, std::string text) {
    misfit = Misfit{status, std::move(text)};
    return false;
  }

  std::optional<std::int32_t> existing(const std::string& name) const {
    const Topic* topic = find_topic(world_, broker_, name);
    if (topic == nullptr) return std::nullopt;
    return partitions_seen(world_, broker_, *topic);
  }
  std::optional<std::int32_t> count(const std::string& name) const {
    if (const auto n = existing(name)) return n;
    const auto at = counts_.find(name);
    return at == counts_.end() ? std::nullopt : std::optional(at->second);
  }

  bool has_sources() {
    std::set<std::string> missing;
    for (const auto& [id, part] : topology_.parts)
      for (const std::string& topic : part.sources)
        if (!existing(topic)) missing.insert(topic);
    return missing.empty() || misfits(StreamsStatus::missing_source_topics, fmt::format("Source topics {} are missing.", some_of(missing)));
  }

  /// What is written into a repartition topic has as many partitions as the input of who writes; nothing while that is not known.
  std::optional<std::int32_t> partitions_of_writer(const Subtopology& part) const {
    std::optional<std::int32_t> most;
    const auto take = [&](std::optional<std::int32_t> n) {
      if (n && (!most || *n > *most)) most = n;
    };
    for (const InternalTopic& topic : part.repartition_sources)
      if (const auto at = counts_.find(topic.name); at != counts_.end()) take(at->second);
    for (const std::string& topic : part.sources) take(existing(topic));
    return most;
  }

  bool count_repartition_topics() {
    for (const auto& [id, part] : topology_.parts)
      for (const InternalTopic& topic : part.repartition_sources)
        if (topic.partitions != 0) counts_[topic.name] = topic.partitions;
    for (bool waits = true, moved = true; waits;) {
      if (!moved) return invalid("Failed to compute number of partitions for all repartition topics. There may be loops in the topology that cannot be resolved.");
      waits = moved = false;
      for (const auto& [id, part] : topology_.parts)
        for (const std::string& sink : part.repartition_sinks) {
          if (counts_.contains(sink)) continue;
          if (const auto n = partitions_of_writer(part))
            counts_[sink] = *n, moved = true;
          else
            waits = true;
        }
    }
    for (const auto& [id, part] : topology_.parts)
      for (const InternalTopic& topic : part.repartition_sources)
        if (!counts_.contains(topic.name))
          return invalid("Failed to compute number of partitions for all repartition topics, because a repartition source topic is never used as a sink topic.");
    return true;
  }

  bool enforce_copartitions() {
    for (const auto& [id, part] : topology_.parts)
      for (const InternalTopic& topic : part.repartition_sources) (topic.partitions != 0 ? fixed_ : flexible_).insert(topic.name);
    for (const auto& [id, part] : topology_.parts)
      for (const Subtopology::Copartition& group : part.copartitions) {
        std::set<std::string> topics;
        const auto place = [](std::int16_t i, std::size_t n) { return i >= 0 && static_cast<std::size_t>(i) < n; };
        for (const std::int16_t i : group.sources) {
          if (!place(i, part.sources.size())) return refuse(ErrorCode::UNKNOWN_SERVER_ERROR, wording_of("console.streams.error.copartition_unknown_topic"_msg));
          topics.insert(part.sources[static_cast<std::size_t>(i)]);
        }
        for (const std::int16_t i : group.repartition_sources) {
          if (!place(i, part.repartition_sources.size())) return refuse(ErrorCode::UNKNOWN_SERVER_ERROR, wording_of("console.streams.error.copartition_unknown_topic"_msg));
          topics.insert(part.repartition_sources[static_cast<std::size_t>(i)].name);
        }
        if (!topics.empty() && !enforce(topics)) return false;
      }
    return true;
  }

  bool enforce(const std::set<std::string>& topics) {
    std::map<std::string, std::int32_t> inner, outer;
    for (const std::string& topic : topics) (fixed_.contains(topic) || flexible_.contains(topic) ? inner : outer)[topic] = count(topic).value_or(0);
    const auto equal = [&](const std::map<std::string, std::int32_t>& counts, const std::map<std::string, std::int32_t>& told) {
      return all_of(counts, [&](const auto& c) { return c.second == counts.begin()->second; }) ||
          misfits(StreamsStatus::incorrectly_partitioned_topics, fmt::format("Following topics do not have the same number of partitions: [{}]", shown(told)));
    };
    std::int32_t n = 0;
    if (!outer.empty()) {
      if (!equal(outer, outer)) return false;
      n = outer.begin()->second;
    } else if (!fixed_.empty()) {
      std::map<std::string, std::int32_t> all;
      for (const std::string& topic : fixed_) all[topic] = count(topic).value_or(0);
      if (!equal(all, inner)) return false;
      n = all.begin()->second;
    } else {
      for (const auto& [topic, partitions] : inner) n = std::max(n, partitions);
    }
    for (const auto& [topic, partitions] : inner) {
      counts_[topic] = n;
      if (fixed_.contains(topic) && partitions != n)
        return misfits(StreamsStatus::incorrectly_partitioned_topics,
                       fmt::format("Number of partitions [{}] of repartition topic [{}] doesn't match number of partitions [{}] of the source topic.",
                                   partitions, topic, n));
    }
    return true;
  }

  std::int32_t most_partitions(const Subtopology& part) const {
    std::int32_t most = 0;
    for (const std::string& topic : part.sources) most = std::max(most, count(topic).value_or(0));
    for (const InternalTopic& topic : part.repartition_sources) most = std::max(most, count(topic.name).value_or(0));
    return most;
  }

  bool count_changelogs() {
    for (const auto& [id, part] : topology_.parts) {
      const std::int32_t most = most_partitions(part);
      if (most == 0) return invalid("No source topics found for subtopology " + id);
      for (const InternalTopic& topic : part.changelogs) counts_[topic.name] = most;
    }
    return true;
  }

  std::vector<InternalTopic> decided(const std::vector<InternalTopic>& topics) const {
    std::vector<InternalTopic> out = topics;
    for (InternalTopic& topic : out)
      if (const auto at = counts_.find(topic.name); topic.partitions == 0 && at != counts_.end()) topic.partitions = at->second;
    stable_sort(out, [](const InternalTopic& a, const InternalTopic& b) { return a.name < b.name; });
    return out;
  }

  bool find_missing(ConfiguredTopology& out) {
    std::map<std::string, const InternalTopic*> wanted;
    for (const auto& [id, part] : out.parts)
      for (const auto* topics : {&part.repartition_sources, &part.changelogs})
        for (const InternalTopic& topic : *topics) wanted.emplace(topic.name, &topic);
    std::set<std::string> names;
    for (const auto& [name, topic] : wanted) {
      const auto n = existing(name);
      if (n && *n != topic->partitions)
        return misfits(StreamsStatus::incorrectly_partitioned_topics,
                       fmt::format("Existing topic {} has different number of partitions: expected {}, found {}", name, topic->partitions, *n));
      if (!n) names.insert(name), out.missing.push_back(*topic);
    }
    if (!names.empty()) out.fault = {StreamsStatus::missing_internal_topics, "Internal topics are missing: " + some_of(names)};
    return true;
  }

  const World& world_;
  const Broker& broker_;
  const Topology& topology_;
  std::map<std::string, std::int32_t> counts_;  // of inner topics
  std::set<std::string> fixed_, flexible_;      // repartition topics: the application says how many partitions, or leaves it open
};

}  // namespace

Refusal configure(const World& world, const Broker& broker, const Topology& topology, ConfiguredTopology& out) {
  Plan plan(world, broker, topology);
  out = {};
  if (plan.make(out)) return {};
  out = {};
  out.fault = plan.misfit;
  return plan.refusal;
}

std::vector<std::pair<TopicIndex, std::int32_t>> topics_seen(const World& world, const Broker& broker, const Topology& topology) {
  std::set<std::string> names;
  for (const auto& [id, part] : topology.parts) {
    names.insert(part.sources.begin(), part.sources.end());
    for (const auto* topics : {&part.repartition_sources, &part.changelogs})
      for (const InternalTopic& topic : *topics) names.insert(topic.name);
  }
  std::vector<std::pair<TopicIndex, std::int32_t>> out;
  for (const std::string& name : names)
    if (const Topic* topic = find_topic(world, broker, name))
      out.emplace_back(topic->index, partitions_seen(world, broker, *topic));
  return out;
}

void create_missing(World& world, Broker& broker, const ConfiguredTopology& configured, EventSeq cause) {
  for (const InternalTopic& topic : configured.missing) {
    Time& asked = broker.topics_asked.try_emplace(topic.name, Time{} - kAskAgain).first->second;
    if (world.now() - asked < kAskAgain) continue;
    asked = world.now();
    ask(world, node(broker.id), kControllerNode,
        msg::CreateTopic{topic.name, topic.partitions, topic.replication == 0 ? -1 : topic.replication, topic.settings, cause});
  }
}

NamedPartitions sources_of(const World& world, const Broker& broker, const Topology& topology, const std::set<TaskId>& tasks) {
  std::map<std::string, std::vector<std::int32_t>> out;
  for (const TaskId& task : tasks) {
    const auto part = topology.parts.find(task.subtopology);
    if (part == topology.parts.end()) continue;
    std::vector<std::string> names = part->second.sources;
    for (const InternalTopic& topic : part->second.repartition_sources) names.push_back(topic.name);
    for (const std::string& name : names)
      if (const Topic* topic = find_topic(world, broker, name); topic != nullptr && task.partition < partitions_seen(world, broker, *topic))
        out[name].push_back(task.partition);
  }
  return {out.begin(), out.end()};
}

const std::string* reader_of(const Topology& topology, const std::string& topic) {
  for (const auto& [id, part] : topology.parts) {
    if (is_among(part.sources, topic)) return &id;
    for (const InternalTopic& inner : part.repartition_sources)
      if (inner.name == topic) return &id;
  }
  return nullptr;
}

void show_partitions(const World& world, const Broker& broker, Group& group) {
  if (group.streams == nullptr || !group.streams->topology) return;
  const auto partitions = [&](const Tasks& tasks) {
    std::set<TopicPartition> out;
    for (const auto& [name, list] : sources_of(world, broker, *group.streams->topology, active_of(tasks)))
      for (const std::int32_t p : list) out.insert({world.meta.find(name)->index, PartitionIndex{p}});
    return out;
  };
  for (Member& m : group.members) {
    const std::set<TopicPartition> has = partitions(m.streams->assigned);
    m.assignment.assign(has.begin(), has.end());
    m.consumer.target = partitions(m.streams->target);
  }
}

}  // namespace hw::coordinator
