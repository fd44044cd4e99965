// Replays the cluster's messages slowly enough to follow. An exchange takes a few virtual milliseconds, so each message gets a
// leg of real time, which starts when the legs that caused it have landed. Every leg is a message that was sent. GUI thread.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <unordered_map>
#include <vector>

#include "core/api/snapshot.h"
#include "ui/canvas/layout/held_logs.h"

namespace hw::ui::canvas {

/// One leg: a message, or the part of it that concerns one partition.
struct Track {
  api::PacketView packet;
  api::PacketPart part;
  /// The real time at which it leaves.
  double start_ms = 0;
  /// Its position on its route, from 0 to 1.
  double place = 0;
  bool started = false;
  /// The cluster has delivered or dropped it.
  bool gone = false;
  bool retry = false;
  /// The batch of the journey that it belongs to, or -1.
  std::int64_t journey = -1;
};

/// A batch that is drawn prominently from its producer to its acknowledgement. A producer has one in motion at a time.
struct Journey {
  /// `first` is -1 until the leader has appended the batch.
  api::PacketPart part;
  NodeId producer;
  BrokerId leader{-1};
  LeaderEpoch epoch{-1};
  api::Acks acks = api::Acks::all;
  /// The real time at which the newest request lands.
  double arrival_ms = 0;
  /// The real time at which the last leg that is known so far ends.
  double end_ms = 0;
  /// The real time at which it starts to cross the high watermark. It is set once a snapshot shows the batch as committed.
  std::optional<double> crossing_ms;
  /// The real time at which an error starts back to the producer.
  std::optional<double> bounce_ms;
  /// The error's name is shown until this real time, which each repetition extends.
  double error_until_ms = 0;
  /// Kafka's code of that error, or 0 for a lost connection.
  std::int32_t error = 0;
  bool acknowledged = false;
  /// Whether the logs wait for its legs. See Traffic::holds().
  bool holds = false;
};

class Traffic {
 public:
  static constexpr double kGlideMs = 550;
  static constexpr double kCrossMs = 400;
  /// An error's name stays for this long.
  static constexpr double kErrorMs = 1600;

  void apply(const api::Snapshot& snapshot, double real_ms, bool show_control);
  /// Moves everything to this moment. Returns whether anything changed or will change.
  bool advance(double real_ms);

  /// This includes legs that have not started.
  const std::vector<Track>& tracks() const { return tracks_; }
  const std::vector<Journey>& journeys() const { return journeys_; }
  /// The time of the last call to apply() or advance().
  double now() const { return real_ms_; }
  /// It grows with each of those calls.
  std::uint64_t revision() const { return revision_; }

  /// Returns what the logs should not show yet, because its leg has not landed. That happens only while records are far enough
  /// apart that each such picture is a state that the cluster really was in.
  std::vector<LogHold> holds() const;

 private:
  void addRequest(Track track, const api::Snapshot& snapshot);
  void addCopy(Track track);
  void addResponse(Track track);
  void addDisconnect(const Track& track);
  void addRead(Track track);
  void add(Track track);
  void noteAppend(const api::PacketView& request, const api::PacketPart& part, const api::Snapshot& snapshot);
  void noteCommits(const api::Snapshot& snapshot);
  /// Updates the leg of a message that is still on its way. Returns false if the message is new.
  bool refresh(const api::PacketView& packet, const api::PacketPart& part);
  Journey* journeyOf(std::int64_t batch);
  Journey& follow(const api::PacketView& request, const api::PacketPart& part);
  /// Returns when the last leg lands that carried these records and had arrived by `sent`, or 0 if none is under way.
  double landing(api::PacketKind kind, const api::PacketPart& records, Time sent) const;
  void dropFinished();
  void settle(const api::Snapshot& snapshot, bool show_control);

  std::vector<Track> tracks_;
  std::vector<Journey> journeys_;
  /// The number of the snapshot in which each message first appeared, so that none starts twice.
  std::unordered_map<std::int64_t, std::uint64_t> seen_;
  /// The first request of each recent batch. Another request with the same batch is a retry.
  std::map<std::int64_t, MessageId> first_requests_;
  std::optional<double> last_request_ms_;
  std::uint64_t revision_ = 0;
  std::uint64_t applied_ = 0;
  std::uint64_t cluster_ = 0;
  double real_ms_ = 0;
  double applied_ms_ = 0;
  Time now_;
  double tempo_ = 1;
  bool paused_ = false;
};

bool isControlPacket(const api::PacketView& packet);
/// Whether it has neither records nor an error.
bool isIdlePacket(const api::PacketView& packet);

}  // namespace hw::ui::canvas
