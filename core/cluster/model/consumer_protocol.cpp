#include "core/cluster/model/consumer_protocol.h"

#include <algorithm>
#include <map>

#include "core/cluster/model/metadata.h"
#include "core/protocol/reader.h"
#include "core/protocol/writer.h"

namespace hw::consumer_protocol {
namespace {

constexpr std::int16_t kVersion = 3;

void put(protocol::Writer& w, std::string_view text) {
  w.int16(static_cast<std::int16_t>(text.size()));
  w.raw(text);
}

void put(protocol::Writer& w, const Partitions& partitions) {
  w.int32(static_cast<std::int32_t>(partitions.size()));
  for (const auto& [topic, list] : partitions) {
    put(w, topic);
    w.int32(static_cast<std::int32_t>(list.size()));
    for (std::int32_t p : list) w.int32(p);
  }
}

std::string take_text(protocol::Reader& r) {
  const std::int16_t size = r.int16();
  return size < 0 ? std::string() : std::string(r.take(static_cast<std::size_t>(size)));
}

// A count is only a claim: what it counts must follow, so the reader fails before much is made of a false one.
Partitions take_partitions(protocol::Reader& r) {
  Partitions out;
  for (std::int32_t n = r.int32(); n > 0 && !r.failed(); --n) {
    auto& [topic, list] = out.emplace_back(take_text(r), std::vector<std::int32_t>{});
    for (std::int32_t k = r.int32(); k > 0 && !r.failed(); --k) list.push_back(r.int32());
  }
  return out;
}

void skip_bytes(protocol::Reader& r) {
  if (const std::int32_t size = r.int32(); size > 0) r.take(static_cast<std::size_t>(size));
}

// The fields that every version begins with.
std::vector<std::string> take_version_0(protocol::Reader& r) {
  std::vector<std::string> topics;
  for (std::int32_t n = r.int32(); n > 0 && !r.failed(); --n) topics.push_back(take_text(r));
  skip_bytes(r);
  return topics;
}

}  // namespace

std::string encode_subscription(const Subscription& s) {
  protocol::Writer w;
  w.int16(kVersion);
  w.int32(static_cast<std::int32_t>(s.topics.size()));
  for (const std::string& topic : s.topics) put(w, topic);
  w.int32(-1);  // user data
  put(w, s.owned);
  w.int32(s.generation);
  if (s.rack.empty())
    w.int16(-1);
  else
    put(w, s.rack);
  return std::string(w.own());
}

std::optional<Subscription> decode_subscription(std::string_view bytes) {
  protocol::Reader r(bytes);
  Subscription s;
  const std::int16_t version = r.int16();
  s.topics = take_version_0(r);
  if (version >= 1) s.owned = take_partitions(r);
  if (version >= 2) s.generation = r.int32();
  if (version >= 3) s.rack = take_text(r);
  if (r.failed() || version < 0) return std::nullopt;
  return s;
}

std::optional<std::vector<std::string>> subscribed_topics(std::string_view bytes) {
  protocol::Reader r(bytes);
  r.int16();
  std::vector<std::string> topics = take_version_0(r);
  if (r.failed()) return std::nullopt;
  return topics;
}

std::string encode_assignment(const Partitions& partitions, std::int16_t version) {
  protocol::Writer w;
  w.int16(version);
  put(w, partitions);
  w.int32(-1);  // user data
  return std::string(w.own());
}

std::optional<Partitions> decode_assignment(std::string_view bytes) {
  if (bytes.empty()) return Partitions{};
  protocol::Reader r(bytes);
  const std::int16_t version = r.int16();
  Partitions out = take_partitions(r);
  if (r.failed() || version < 0) return std::nullopt;
  return out;
}

std::int16_t version_of(std::string_view bytes) { return std::clamp(protocol::Reader(bytes).int16(), std::int16_t{0}, kVersion); }

bool has_user_data(std::string_view assignment) {
  if (assignment.empty()) return false;
  protocol::Reader r(assignment);
  r.int16();
  take_partitions(r);
  return r.int32() > 0 && !r.failed();
}

std::vector<TopicPartition> known(const Metadata& meta, const Partitions& partitions) {
  std::vector<TopicPartition> out;
  for (const auto& [name, list] : partitions)
    if (const Topic* topic = meta.find(name))
      for (std::int32_t p : list)
        if (p >= 0) out.push_back({topic->index, PartitionIndex{p}});
  std::sort(out.begin(), out.end());
  return out;
}

Partitions named(const Metadata& meta, const std::vector<TopicPartition>& partitions) {
  std::map<std::string, std::vector<std::int32_t>> by_topic;
  for (const TopicPartition tp : partitions) by_topic[meta.topic(tp.topic).name].push_back(tp.partition.v);
  return {by_topic.begin(), by_topic.end()};
}

}  // namespace hw::consumer_protocol
