// The messages that are in flight, each at its place in the simulation. One that is too quick to see only lights its path.
// GUI thread.
#pragma once

#include <cstdint>
#include <vector>

#include "core/api/snapshot.h"

namespace hw::ui::canvas {

/// A message in flight, or the part of it that concerns one partition.
struct Track {
  /// Its partition, records and error are those of the part.
  api::PacketView packet;
  /// The offset of its first record, or -1.
  Offset first{-1};
  bool retry = false;
  /// Its position on its route, from 0 to 1.
  double place = 0;
  /// It carries the followed record.
  bool is_followed = false;
};

/// A path that has just carried records or an error.
struct Light {
  /// The direction of the records, also for an error that came back.
  NodeId from;
  NodeId to;
  TopicPartition partition;
  bool failed = false;
  /// The real time at which it goes out.
  double until_ms = 0;
};

class Traffic {
 public:
  /// A message is drawn if it travels for at least this long in real time. A light stays on for as long.
  static constexpr double kVisibleMs = 150;

  void apply(const api::Snapshot& snapshot, double real_ms, bool show_control);
  /// Moves everything to this moment. Returns whether anything has changed, or still moves.
  bool advance(double real_ms);

  const std::vector<Track>& tracks() const { return tracks_; }
  const std::vector<Light>& lights() const { return lights_; }
  /// It grows with each change.
  std::uint64_t revision() const { return revision_; }

 private:
  void addTracks(const api::PacketView& packet, const api::Snapshot& snapshot);
  void addLights(const api::PacketView& packet, double real_ms);

  std::vector<Track> tracks_;
  std::vector<Light> lights_;
  std::uint64_t revision_ = 0;
  std::uint64_t cluster_ = 0;
  double applied_ms_ = 0;
  Time now_;
  /// Virtual seconds per real second. It is 0 while time stands still.
  double tempo_ = 1;
};

bool isControlPacket(const api::PacketView& packet);
/// Whether it has neither records nor an error.
bool isIdlePacket(const api::PacketView& packet);

}  // namespace hw::ui::canvas
