#include "core/explain/lesson_numbers.h"

#include <cmath>

#include "core/api/snapshot_lookup.h"
#include "core/base/search.h"
#include "core/explain/partition_flow.h"

namespace hw::explain {
namespace {

using LessonNumber = std::optional<std::int64_t>;

LessonNumber producer_number(std::string_view word, std::string_view name, const api::Snapshot& snapshot) {
  const auto producer = std::ranges::find(snapshot.producers, name, &api::ProducerView::name);
  if (producer == snapshot.producers.end()) return std::nullopt;
  if (word == "sent") return producer->ledger.sent;
  if (word == "acknowledged") return producer->ledger.acked;
  if (word == "lost") return producer->ledger.acked_then_lost + producer->ledger.unconfirmed_lost;
  if (word == "refused") return producer->ledger.failed;
  if (word == "waiting") return producer->unanswered;
  if (word == "latency") return (producer->ack_latency.us + 500) / 1000;
  if (word == "throughput") return std::llround(producer->records_per_s);
  if (word == "wait") return (snapshot.now - producer->waits_since.value_or(snapshot.now)).us;
  return std::nullopt;
}

LessonNumber group_number(std::string_view word, std::string_view name, const api::Snapshot& snapshot) {
  const auto group = std::ranges::find(snapshot.groups, name, &api::GroupView::id);
  if (group == snapshot.groups.end() || !group->processing) return std::nullopt;
  if (word == "twice") return group->processing->processed_twice;
  std::int64_t unread = 0;
  for (const auto& [partition, reading] : readings_of(snapshot, group->id)) unread += reading.unread;
  return unread;
}

LessonNumber number_in(std::string_view word, std::string_view subject, const api::Snapshot& snapshot) {
  if (word == "unread" || word == "twice") return group_number(word, subject, snapshot);
  const std::string_view first = subject.substr(0, subject.find(' '));
  const std::string_view rest = subject.substr(std::min(first.size() + 1, subject.size()));
  if (const LessonNumber own = producer_number(word, subject, snapshot)) return own;
  if (const LessonNumber own = producer_number(word, first, snapshot)) {
    const LessonNumber others = number_in(word, rest, snapshot);
    return others ? LessonNumber(*own + *others) : std::nullopt;
  }
  const api::PartitionView* partition = api::partition_named(snapshot, first);
  if (partition == nullptr) return std::nullopt;
  if (word == "sole") return partition->acked_on_leader_only;
  for (const api::ReplicaView& replica : partition->replicas) {
    if (std::to_string(replica.broker.v) != (rest.empty() ? "0" : rest)) continue;
    if (word == "behind") return replica.behind;
    if (word == "end") return replica.leo.v;
  }
  return std::nullopt;
}

LessonNumber leaders_moved(std::string_view name, const api::Snapshot& now, const api::Snapshot& before) {
  const auto topic = std::ranges::find(before.topics, name, &api::TopicView::name);
  if (topic == before.topics.end()) return std::nullopt;
  return count_if((*topic)->partitions, [&](const auto& earlier) {
    const api::PartitionView* later = api::partition_in(now, earlier->id);
    return later != nullptr && later->leader != earlier->leader;
  });
}

}  // namespace

std::optional<std::int64_t> lesson_number(std::string_view word, std::string_view subject, const api::Snapshot& now,
                                          const api::Snapshot* at_pause) {
  const auto ends_with = [&subject](std::string_view ending) {
    if (!subject.ends_with(ending)) return false;
    subject.remove_suffix(ending.size());
    return true;
  };
  const bool is_difference = ends_with(" since pause");
  if (!is_difference && !ends_with(" at pause") && word != "moved") return number_in(word, subject, now);
  if (at_pause == nullptr || at_pause->cluster != now.cluster) return std::nullopt;
  if (word == "moved") return leaders_moved(subject, now, *at_pause);
  const LessonNumber before = number_in(word, subject, *at_pause);
  if (!is_difference || !before) return before;
  const LessonNumber after = number_in(word, subject, now);
  return after ? LessonNumber(*after - *before) : std::nullopt;
}

}  // namespace hw::explain
