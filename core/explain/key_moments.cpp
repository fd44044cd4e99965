#include "core/explain/key_moments.h"

#include "core/base/search.h"

namespace hw::explain {
namespace {

constexpr Duration kSameMoment = secs(1);
/// A flapping follower would otherwise give hundreds of them.
constexpr std::size_t kKeyMomentsListed = 30;

}  // namespace

std::vector<KeyMoment> key_moments_of(const EventLog& log, const api::Snapshot& snapshot) {
  std::vector<KeyMoment> moments;
  Time began;
  for (std::size_t i = 0; i < log.size; ++i) {
    const Event& event = log.at(i);
    const auto is_its_internal_topic = [&](const auto& topic) { return topic->internal && topic->index == event.partition.topic; };
    if (!row_of(event.kind).decisive || any_of(snapshot.topics, is_its_internal_topic)) continue;
    if (moments.empty() || event.time - began > kSameMoment) {
      if (moments.size() == kKeyMomentsListed) break;
      moments.push_back({event.time, event.kind});
      began = event.time;
    }
    moments.back().at = event.time;
  }
  return moments;
}

}  // namespace hw::explain
