#include "ui/canvas/layout/traffic.h"

#include <algorithm>
#include <utility>

#include "core/api/records.h"
#include "core/base/search.h"
#include "core/explain/racks.h"
#include "ui/canvas/layout/layout.h"

namespace hw::ui::canvas {
namespace {

using api::PacketKind;

// Each kind has its own limit, so that a flood of requests leaves room for the responses.
constexpr std::ptrdiff_t kMostOfAKind = 32;
constexpr std::ptrdiff_t kMostMovingJourneys = 3;
constexpr std::size_t kMostJourneys = 32;
constexpr std::size_t kRemembered = 4000;
// Above this speed, a journey would end long after its record has scrolled away.
constexpr double kFastestFollowed = 5;
// With this distance, a record is committed in the picture before the next one reaches a log. The margin allows for jitter.
constexpr double kHoldDistanceMs = Traffic::kGlideMs + Traffic::kCrossMs - 50;

/// An empty fetch belongs to no row. It is worth showing only on a faulty link, where it shows the delay.
bool isShown(const api::PacketView& p, const api::Snapshot& snapshot, const std::vector<api::LinkView>& drawn_links, bool show_control) {
  if (show_control) return true;
  if (isControlPacket(p)) return false;
  // The line between two racks stands for everything that waits at it.
  const bool waits_between_racks = p.held && p.records == 0 && drawn_links.size() < snapshot.links.size();
  const auto carries = [&](const api::LinkView& link) { return link.from == p.from && link.to == p.to; };
  return !(isIdlePacket(p) || waits_between_racks) || any_of(drawn_links, carries);
}

/// A jump in time brings messages that arrived long before the moment shown.
bool isStale(const api::PacketView& p, const api::Snapshot& snapshot) {
  return p.delivered && (snapshot.now - p.arrives).seconds() > 0.5 * std::max(1.0, snapshot.tempo);
}

/// The records view has one partition. A journey in another would take the turn of one that can be seen.
bool isOutOfView(const api::PacketPart& part, const api::Snapshot& snapshot) {
  return snapshot.records && part.partition.partition.v >= 0 && part.partition != snapshot.records->partition;
}

std::vector<api::PacketPart> partsOf(const api::PacketView& p) {
  if (!p.parts.empty()) return p.parts;
  return {{.partition = p.partition, .records = p.records, .error = p.error}};
}

Track trackOf(const api::PacketView& packet, const api::PacketPart& part, double real_ms) {
  Track track{.packet = packet, .part = part, .start_ms = real_ms, .gone = packet.delivered, .retry = part.attempt > 1};
  track.packet.parts = {};
  track.packet.partition = part.partition;
  track.packet.records = part.records;
  track.packet.error = part.error;
  return track;
}

double landsAt(const Track& track) { return track.start_ms + Traffic::kGlideMs; }

bool overlap(const api::PacketPart& a, const api::PacketPart& b) {
  const auto end = [](const api::PacketPart& part) { return part.first.v + std::max<std::int64_t>(1, part.records); };
  return a.partition == b.partition && a.first.v >= 0 && b.first.v >= 0 && a.first.v < end(b) && b.first.v < end(a);
}

bool answers(const api::PacketView& response, const api::PacketView& request) {
  return request.kind == PacketKind::produce && request.correlation == response.correlation && request.from == response.to &&
         request.to == response.from;
}

/// Whether the leg only replays a message that arrived without incident.
bool isRoutine(const Track& track) { return track.journey < 0 && track.gone && track.part.error == 0 && !track.retry; }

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
  const bool back = snapshot.now < now_ || snapshot.speed < 0;
  if (std::exchange(cluster_, snapshot.cluster) != snapshot.cluster || back) {
    tracks_.clear();
    journeys_.clear();
    seen_.clear();
    first_requests_.clear();
  }
  now_ = snapshot.now;
  tempo_ = snapshot.tempo;
  paused_ = snapshot.paused;
  real_ms_ = applied_ms_ = real_ms;
  ++revision_;
  ++applied_;
  if (back) return settle(snapshot, show_control);

  for (Track& track : tracks_) track.gone = true;
  const std::vector<api::LinkView> drawn_links = explain::racks_of(snapshot).other_links;
  const auto each_new = [&](auto wanted, auto take) {
    for (const api::PacketView& packet : snapshot.packets) {
      if (!wanted(packet.kind) || !isShown(packet, snapshot, drawn_links, show_control) || isStale(packet, snapshot)) continue;
      for (const api::PacketPart& part : partsOf(packet)) {
        if (isOutOfView(part, snapshot)) continue;
        if (!refresh(packet, part)) take(trackOf(packet, part, real_ms));
        if (packet.kind == PacketKind::produce) noteAppend(packet, part, snapshot);
      }
    }
  };
  // Requests and their errors stay in the order of sending, because a retry follows the error before it.
  const auto writes = [](PacketKind kind) {
    return kind == PacketKind::produce || kind == PacketKind::produce_answer || kind == PacketKind::disconnect;
  };
  std::vector<Track> acknowledgements;
  each_new(writes, [&](Track track) {
    if (track.packet.kind == PacketKind::produce)
      addRequest(std::move(track), snapshot);
    else if (track.packet.kind == PacketKind::disconnect)
      addDisconnect(track);
    else if (track.part.error != 0)
      addResponse(std::move(track));
    else
      acknowledgements.push_back(std::move(track));
  });
  each_new([](PacketKind kind) { return kind == PacketKind::fetch_answer; }, [&](Track track) { addCopy(std::move(track)); });
  noteCommits(snapshot);
  for (Track& track : acknowledgements) addResponse(std::move(track));
  each_new([&](PacketKind kind) { return !writes(kind) && kind != PacketKind::fetch_answer; },
           [&](Track track) { addRead(std::move(track)); });

  // A paused or narrated picture must show exactly the state that its caption describes.
  if (snapshot.paused || snapshot.caption)
    for (Journey& journey : journeys_) journey.holds = false;
  // A copy is replayed more slowly than it travelled, and must not land on a broker that has stopped since.
  std::erase_if(tracks_, [&](const Track& track) {
    const bool is_replayed_copy = track.packet.kind == PacketKind::fetch_answer && track.gone;
    const api::PartitionView* partition = is_replayed_copy ? findPartition(snapshot, track.part.partition) : nullptr;
    const api::ReplicaView* follower = partition != nullptr ? findReplica(*partition, BrokerId{track.packet.to.id}) : nullptr;
    return follower != nullptr && !follower->online;
  });
  dropFinished();
  if (seen_.size() > kRemembered) std::erase_if(seen_, [&](const auto& entry) { return applied_ - entry.second > 8; });
  while (first_requests_.size() > kRemembered) first_requests_.erase(first_requests_.begin());
}

bool Traffic::refresh(const api::PacketView& packet, const api::PacketPart& part) {
  if (seen_.try_emplace(packet.id.v, applied_).first->second != applied_) {
    for (Track& track : tracks_) {
      if (track.packet.id != packet.id || (packet.parts.size() > 1 && track.part.partition != part.partition)) continue;
      Track fresh = trackOf(packet, part, real_ms_);
      track.packet = std::move(fresh.packet);
      track.part = part;
      track.gone = fresh.gone;
    }
    return true;
  }
  return any_of(
      tracks_, [&](const Track& track) { return track.packet.id == packet.id && track.part.partition == part.partition; });
}

void Traffic::add(Track track) {
  const auto same_kind = [&](const Track& other) { return other.packet.kind == track.packet.kind; };
  if (track.journey < 0 && count_if(tracks_, same_kind) >= kMostOfAKind) return;
  // A stream of dots would hide the labelled record, so a connection replays one routine message of a kind at a time.
  const auto takes_its_turn = [&](const Track& other) {
    return same_kind(other) && other.packet.from == track.packet.from && other.packet.to == track.packet.to &&
           other.packet.id != track.packet.id && landsAt(other) > track.start_ms;
  };
  if (isRoutine(track) && any_of(tracks_, takes_its_turn)) return;
  if (Journey* journey = journeyOf(track.journey)) journey->end_ms = std::max(journey->end_ms, landsAt(track));
  track.started = track.start_ms <= real_ms_;
  tracks_.push_back(std::move(track));
}

Journey* Traffic::journeyOf(std::int64_t batch) {
  return first_where(journeys_, [&](const Journey& journey) { return journey.part.batch == batch; });
}

Journey& Traffic::follow(const api::PacketView& request, const api::PacketPart& part) {
  Journey* journey = journeyOf(part.batch);
  if (journey == nullptr) {
    if (journeys_.size() >= kMostJourneys) journeys_.erase(journeys_.begin());
    journey = &journeys_.emplace_back();
  }
  if (journey->leader.v != request.to.id) journey->epoch = LeaderEpoch{-1};
  journey->part = part;
  journey->producer = request.from;
  journey->leader = BrokerId{request.to.id};
  journey->acks = request.acks;
  return *journey;
}

void Traffic::addRequest(Track track, const api::Snapshot& snapshot) {
  const std::int64_t batch = track.part.batch;
  if (batch < 0) return add(std::move(track));
  track.retry = first_requests_.try_emplace(batch, track.packet.id).first->second != track.packet.id || track.retry;
  if (track.retry) {
    // The first backoffs are shorter than a round trip in the picture. An attempt that still waits gives way to the newer one.
    std::vector<api::PacketView> waiting;
    for (const Track& other : tracks_)
      if (other.packet.kind == PacketKind::produce && other.part.batch == batch && other.retry && other.start_ms > real_ms_)
        waiting.push_back(other.packet);
    for (const api::PacketView& request : waiting)
      std::erase_if(tracks_, [&](const Track& other) {
        return other.part.batch == batch && (other.packet.id == request.id || answers(other.packet, request));
      });
    for (const Track& other : tracks_)
      if (other.part.batch == batch) track.start_ms = std::max(track.start_ms, landsAt(other));
  }

  const bool calm = !last_request_ms_ || real_ms_ - *last_request_ms_ >= kHoldDistanceMs;
  last_request_ms_ = real_ms_;
  if (!calm)
    for (Journey& journey : journeys_) journey.holds = false;

  const auto moves = [&](const Journey& journey) { return journey.end_ms > real_ms_; };
  const auto blocks = [&](const Journey& journey) { return moves(journey) && journey.producer == track.packet.from; };
  const Journey* own = journeyOf(batch);
  const bool free = none_of(journeys_, blocks) && count_if(journeys_, moves) < kMostMovingJourneys;
  if (tempo_ <= kFastestFollowed && (calm || free || (own != nullptr && moves(*own)))) {
    Journey& journey = follow(track.packet, track.part);
    journey.arrival_ms = landsAt(track);
    journey.holds = calm && !track.retry && snapshot.tempo <= 1;
    track.journey = batch;
  }
  add(std::move(track));
}

void Traffic::noteAppend(const api::PacketView& request, const api::PacketPart& part, const api::Snapshot& snapshot) {
  Journey* journey = part.first.v >= 0 ? journeyOf(part.batch) : nullptr;
  const api::PartitionView* partition = journey != nullptr ? findPartition(snapshot, part.partition) : nullptr;
  if (partition == nullptr || partition->leader.v != request.to.id) return;
  journey->part.first = part.first;
  journey->leader = partition->leader;
  journey->epoch = partition->leader_epoch;
}

double Traffic::landing(PacketKind kind, const api::PacketPart& records, Time sent) const {
  double last = 0;
  for (const Track& track : tracks_)
    if (track.packet.kind == kind && track.packet.arrives <= sent && overlap(track.part, records))
      last = std::max(last, landsAt(track));
  return last;
}

void Traffic::addCopy(Track track) {
  track.start_ms = std::max(track.start_ms, landing(PacketKind::produce, track.part, track.packet.sent));
  for (const Journey& journey : journeys_)
    if (journey.leader.v == track.packet.from.id && overlap(journey.part, track.part)) track.journey = journey.part.batch;
  add(std::move(track));
}

void Traffic::noteCommits(const api::Snapshot& snapshot) {
  for (Journey& journey : journeys_) {
    if (journey.part.first.v < 0) continue;
    const api::PartitionView* partition = findPartition(snapshot, journey.part.partition);
    const api::ReplicaView* leader = partition != nullptr ? findReplica(*partition, journey.leader) : nullptr;
    // Under another leader, the same offset may hold another record.
    if (leader == nullptr || !leader->leader || partition->leader_epoch != journey.epoch) {
      journey.part.first = Offset{-1};
      journey.holds = false;
      continue;
    }
    if (journey.crossing_ms || leader->hw.v < journey.part.first.v + journey.part.records) continue;
    double start = std::max(real_ms_, journey.arrival_ms);
    for (const Track& track : tracks_) {
      if (track.packet.kind != PacketKind::fetch_answer || !track.gone || !overlap(track.part, journey.part)) continue;
      const api::ReplicaView* follower = findReplica(*partition, BrokerId{track.packet.to.id});
      if (follower != nullptr && follower->in_isr) start = std::max(start, landsAt(track));
    }
    journey.crossing_ms = start;
    journey.end_ms = std::max(journey.end_ms, start + kCrossMs);
  }
}

void Traffic::addResponse(Track track) {
  const auto request = std::ranges::find_if(tracks_, [&](const Track& other) {
    return answers(track.packet, other.packet) && other.part.partition == track.part.partition;
  });
  if (request != tracks_.end()) {
    track.start_ms = std::max(track.start_ms, landsAt(*request));
    track.part.batch = request->part.batch;
  }
  Journey* journey = track.part.batch >= 0 ? journeyOf(track.part.batch) : nullptr;

  if (track.part.error == 0 && track.packet.kind == PacketKind::produce_answer) {
    if (const double copied = landing(PacketKind::fetch_answer, track.part, track.packet.sent); copied > 0)
      track.start_ms = std::max(track.start_ms, copied + kCrossMs);
    if (journey != nullptr) {
      if (journey->acks == api::Acks::all && journey->crossing_ms)
        track.start_ms = std::max(track.start_ms, *journey->crossing_ms + kCrossMs);
      journey->acknowledged = true;
      track.journey = track.part.batch;
    }
    return add(std::move(track));
  }

  // An error always gets its name, unless this producer already has that name on the screen.
  const auto named = [&](const Journey& other) {
    return &other != journey && other.producer == track.packet.to && other.error == track.part.error && other.error_until_ms > real_ms_;
  };
  if (tempo_ > kFastestFollowed || any_of(journeys_, named)) {
    if (request != tracks_.end()) track.journey = request->journey;
    return add(std::move(track));
  }
  if (journey == nullptr && request != tracks_.end() && track.part.batch >= 0) {
    journey = &follow(request->packet, request->part);
    journey->arrival_ms = landsAt(*request);
    request->journey = track.part.batch;
  } else if (journey == nullptr) {
    // The request landed long ago, as before a timeout. The response stands in for its batch.
    api::PacketView sent = track.packet;
    std::swap(sent.from, sent.to);
    journey = &follow(sent, {.partition = track.part.partition, .batch = INT64_MAX - track.packet.id.v});
  }
  // The name stays while the same error repeats.
  if (journey->error != track.part.error || journey->error_until_ms <= real_ms_) journey->bounce_ms = track.start_ms;
  journey->error_until_ms = track.start_ms + kErrorMs;
  journey->error = track.part.error;
  journey->holds = false;
  track.journey = journey->part.batch;
  add(std::move(track));
}

void Traffic::addDisconnect(const Track& track) {
  // A lost connection names no partition, so it returns along the route of the request that it ends.
  const auto request = std::ranges::find_if(tracks_, [&](const Track& other) { return answers(track.packet, other.packet); });
  if (request == tracks_.end()) return add(track);
  Track response = track;
  response.part.partition = response.packet.partition = request->part.partition;
  addResponse(std::move(response));
}

void Traffic::addRead(Track track) {
  if (track.packet.kind == PacketKind::consume_answer) {
    const double written = std::max(landing(PacketKind::produce, track.part, track.packet.sent),
                                    landing(PacketKind::fetch_answer, track.part, track.packet.sent));
    if (written > 0) track.start_ms = std::max(track.start_ms, written + kCrossMs);
  }
  add(std::move(track));
}

bool Traffic::advance(double real_ms) {
  // Between two snapshots, the cluster's clock is carried on, but not far.
  const double since = paused_ ? 0 : std::clamp(real_ms - applied_ms_, 0.0, 100.0);
  const double now_us = static_cast<double>(now_.us) + since * 1000.0 * tempo_;
  const double before = std::exchange(real_ms_, real_ms);
  ++revision_;
  bool moving = any_of(journeys_, [&](const Journey& journey) {
    return journey.end_ms > before || journey.error_until_ms > before;
  });
  for (Track& track : tracks_) {
    const double glide = (real_ms - track.start_ms) / kGlideMs;
    const double place = std::clamp(track.gone ? glide : std::min(glide, virtualPlace(track.packet, now_us)), 0.0, 1.0);
    moving = moving || place != track.place || track.gone || glide < 1;
    track.place = place;
    track.started = glide >= 0;
  }
  dropFinished();
  return moving;
}

void Traffic::dropFinished() {
  std::erase_if(tracks_, [&](const Track& track) { return track.gone && (track.packet.held || real_ms_ >= landsAt(track)); });
  std::erase_if(journeys_, [&](const Journey& journey) {
    if (journey.end_ms > real_ms_ || journey.error_until_ms > real_ms_) return false;
    if (any_of(tracks_, [&](const Track& track) { return track.journey == journey.part.batch; })) return false;
    // An appended batch may wait a long time for a lagging follower.
    const bool answered = journey.acknowledged || journey.bounce_ms || journey.acks == api::Acks::none;
    return journey.part.first.v < 0 || (journey.crossing_ms && answered);
  });
}

std::vector<LogHold> Traffic::holds() const {
  std::vector<LogHold> out;
  for (const Journey& journey : journeys_) {
    if (!journey.holds || journey.part.first.v < 0) continue;
    LogHold hold{journey.part.partition, journey.part.first, {}, journey.crossing_ms && real_ms_ < *journey.crossing_ms + kCrossMs};
    if (real_ms_ < journey.arrival_ms) hold.lacking.push_back(journey.leader);
    for (const Track& track : tracks_)
      if (track.packet.kind == PacketKind::fetch_answer && track.journey == journey.part.batch && real_ms_ < landsAt(track))
        hold.lacking.emplace_back(track.packet.to.id);
    if (hold.uncommitted || !hold.lacking.empty()) out.push_back(std::move(hold));
  }
  return out;
}

/// Backwards, nothing sets out. Every message is where it was at that moment.
void Traffic::settle(const api::Snapshot& snapshot, bool show_control) {
  const std::vector<api::LinkView> drawn_links = explain::racks_of(snapshot).other_links;
  for (const api::PacketView& packet : snapshot.packets) {
    if (packet.delivered || !isShown(packet, snapshot, drawn_links, show_control)) continue;
    seen_.emplace(packet.id.v, applied_);
    for (const api::PacketPart& part : partsOf(packet)) {
      Track track = trackOf(packet, part, real_ms_ - kGlideMs);
      track.place = virtualPlace(packet, static_cast<double>(snapshot.now.us));
      add(std::move(track));
    }
  }
}

}  // namespace hw::ui::canvas
