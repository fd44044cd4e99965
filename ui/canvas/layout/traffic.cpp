#include "ui/canvas/layout/traffic.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/search.h"
#include "core/explain/partition_flow.h"
#include "core/explain/racks.h"
#include "ui/canvas/layout/layout.h"

namespace hw::ui::canvas {
namespace {

using api::PacketKind;

constexpr std::size_t kLightsMax = 128;
/// An empty fetch concerns every partition of its two brokers. It is drawn on this many of them.
constexpr std::size_t kRowsOfFetchMax = 8;

/// An empty fetch belongs to no row. It is worth showing only on a faulty link, where it shows the delay.
bool isShown(const api::PacketView& p, const api::Snapshot& snapshot, const std::vector<api::LinkView>& drawn_links, bool show_control) {
  if (show_control) return true;
  if (isControlPacket(p)) return false;
  // The line between two racks stands for everything that waits at it.
  const bool waits_between_racks = p.held && p.records == 0 && drawn_links.size() < snapshot.links.size();
  const auto carries = [&](const api::LinkView& link) { return link.from == p.from && link.to == p.to; };
  return !(isIdlePacket(p) || waits_between_racks) || any_of(drawn_links, carries);
}

std::vector<api::PacketPart> partsOf(const api::PacketView& p) {
  if (!p.parts.empty()) return p.parts;
  return {{.partition = p.partition, .records = p.records, .error = p.error}};
}

/// The partitions for which a follower's fetch without records matters: the followed one, or those in which it is behind.
std::vector<api::PacketPart> partsOfEmptyFetch(const api::PacketView& p, const api::Snapshot& snapshot) {
  const bool is_request = p.kind == PacketKind::fetch;
  if ((!is_request && p.kind != PacketKind::fetch_answer) || !isIdlePacket(p) || p.from.kind != NodeKind::broker) return {};
  const BrokerId leader{is_request ? p.to.id : p.from.id};
  const BrokerId follower{is_request ? p.from.id : p.to.id};
  const auto replica_in = [&](const api::PartitionView* partition) {
    return partition != nullptr && partition->leader == leader ? findReplica(*partition, follower) : nullptr;
  };
  std::vector<api::PacketPart> parts;
  if (const api::Caption* followed = explain::followed_record(snapshot); followed != nullptr && is_request) {
    // The next fetch tells the leader that the follower has the record.
    const api::ReplicaView* replica = replica_in(findPartition(snapshot, followed->what.partition));
    if (replica != nullptr && followed->offset.v >= 0 && replica->leo > followed->offset)
      parts.push_back({followed->what.partition});
    return parts;
  }
  if (is_request || p.arrives - p.sent < millis(100)) return parts;
  for (const auto& topic : snapshot.topics) {
    if (topic->partitions.size() > api::kWiresMax) continue;
    for (const auto& partition : topic->partitions)
      if (const api::ReplicaView* replica = replica_in(partition.get());
          replica && replica->behind > 0 && parts.size() < kRowsOfFetchMax)
        parts.push_back({partition->id});
  }
  return parts;
}

bool carries(const api::PacketPart& part, const api::Caption& followed) {
  if (part.records == 0) return false;
  if (part.batch >= 0 || part.first.v < 0) return part.batch >= 0 && part.batch == followed.batch;
  return followed.offset >= part.first && followed.offset < part.first + part.records;
}

double virtualPlace(const api::PacketView& p, double now_us) {
  const auto sent = static_cast<double>(p.sent.us);
  const auto arrives = static_cast<double>(p.arrives.us);
  const double place = arrives > sent ? std::clamp((now_us - sent) / (arrives - sent), 0.0, 1.0) : 1.0;
  return p.held ? std::min(place, 0.5) : place;
}

}  // namespace

bool isControlPacket(const api::PacketView& p) {
  return p.kind == PacketKind::heartbeat || p.kind == PacketKind::control || p.kind == PacketKind::metadata ||
         p.kind == PacketKind::group || p.kind == PacketKind::other;
}

bool isIdlePacket(const api::PacketView& p) {
  return p.records == 0 && p.error == 0 && p.kind != PacketKind::produce && p.kind != PacketKind::produce_answer &&
         p.kind != PacketKind::disconnect && p.kind != PacketKind::vote && !p.held;
}

void Traffic::apply(const api::Snapshot& snapshot, double real_ms, bool show_control) {
  const bool is_same_run = std::exchange(cluster_, snapshot.cluster) == snapshot.cluster && snapshot.now >= now_;
  // A light says only that something has just happened, which a picture of one moment must not.
  const bool has_lights = is_same_run && !snapshot.paused && snapshot.speed > 0 && explain::followed_record(snapshot) == nullptr;
  if (!tracks_.empty() || (!has_lights && !lights_.empty())) ++revision_;
  if (!has_lights) lights_.clear();
  tracks_.clear();
  now_ = snapshot.now;
  tempo_ = snapshot.paused ? 0 : snapshot.tempo;
  applied_ms_ = real_ms;
  const std::vector<api::LinkView> drawn_links = snapshot.links.empty() ? snapshot.links : explain::racks_of(snapshot).other_links;
  for (const api::PacketView& packet : snapshot.packets) {
    const double takes_ms = (packet.arrives - packet.sent).seconds() * 1000;
    const bool is_slow = packet.held || takes_ms >= kVisibleMs * std::abs(tempo_) || explain::followed_record(snapshot) != nullptr;
    const bool is_shown = isShown(packet, snapshot, drawn_links, show_control);
    if (is_slow && !packet.delivered && (is_shown || !partsOfEmptyFetch(packet, snapshot).empty())) addTracks(packet, snapshot);
    // A jump in time brings messages that arrived long before the moment shown.
    const bool is_recent = (snapshot.now - packet.arrives).seconds() <= 0.5 * std::max(1.0, tempo_);
    if (!is_slow && packet.delivered && has_lights && is_recent && is_shown) addLights(packet, real_ms);
  }
}

void Traffic::addTracks(const api::PacketView& packet, const api::Snapshot& snapshot) {
  std::vector<api::PacketPart> parts = partsOfEmptyFetch(packet, snapshot);
  if (parts.empty()) parts = partsOf(packet);
  for (const api::PacketPart& part : parts) {
    Track track{packet, part.first, part.attempt > 1, virtualPlace(packet, static_cast<double>(now_.us))};
    track.packet.parts = {};
    track.packet.partition = part.partition;
    track.packet.records = part.records;
    track.packet.error = part.error;
    const api::Caption* followed = explain::followed_record(snapshot);
    track.is_followed = followed != nullptr && followed->what.partition == part.partition && carries(part, *followed);
    tracks_.push_back(std::move(track));
  }
  ++revision_;
}

void Traffic::addLights(const api::PacketView& packet, double real_ms) {
  // Older lights go out in the same frame, which saves a frame of their own.
  if (packet.records > 0 &&
      std::erase_if(lights_, [real_ms](const Light& old) { return old.until_ms - real_ms < kVisibleMs * 0.6; }) > 0)
    ++revision_;
  for (const api::PacketPart& part : partsOf(packet)) {
    const bool is_response = packet.kind == PacketKind::produce_answer;
    if (is_response && part.error == 0) continue;
    const Light light{is_response ? packet.to : packet.from, is_response ? packet.from : packet.to, part.partition, part.error != 0,
                      real_ms + kVisibleMs};
    Light* lit = first_where(lights_, [&light](const Light& other) {
      return other.from == light.from && other.to == light.to && other.partition == light.partition;
    });
    if (lit == nullptr || lit->failed != light.failed) ++revision_;
    if (lit != nullptr)
      *lit = light;
    else if (lights_.size() < kLightsMax)
      lights_.push_back(light);
  }
}

bool Traffic::advance(double real_ms) {
  // Between two snapshots, the cluster's clock is carried on, but not far.
  const double since_ms = std::clamp(real_ms - applied_ms_, 0.0, 100.0);
  const double now_us = static_cast<double>(now_.us) + since_ms * 1000.0 * tempo_;
  const auto is_out = [real_ms](const Light& light) {
    return real_ms >= light.until_ms || light.until_ms - real_ms > 2 * kVisibleMs;
  };
  bool changed = std::erase_if(lights_, is_out) > 0;
  for (Track& track : tracks_) {
    const double place = virtualPlace(track.packet, now_us);
    changed = std::exchange(track.place, place) != place || changed;
  }
  if (changed) ++revision_;
  return changed || !lights_.empty();
}

}  // namespace hw::ui::canvas
