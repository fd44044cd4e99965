// The real cluster behind a picture that is of no simulation, and what can be asked of it from here. Values.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/text.h"
#include "core/api/command.h"
#include "core/api/snapshot.h"

namespace hw::api {

enum class EngineKind : std::uint8_t {
  simulation,
  attached,  // a real cluster somewhere
  lab,       // real brokers that were started here
  replay     // the history of a real cluster, read from its logs
};

struct ReplayView;  // replay.h

/// How far a `find` on a real cluster has come.
struct SearchProgress {
  std::int64_t partitions_searched = 0;
  std::int64_t partitions = 0;
  std::int64_t records_searched = 0;
  std::int64_t records = 0;  // The sum of the partitions' offset ranges, so compaction makes it an upper bound.
  bool operator==(const SearchProgress&) const = default;
};

/// The real cluster that a picture is of, and how well it is known.
struct SourceView {
  EngineKind kind = EngineKind::attached;
  std::string name;                 // its bootstrap addresses, or what a person calls it; unlocking asks for it
  std::string bootstrap;            // as it was given: "host:9092,..."
  std::string cluster_id;
  std::string software;             // "Apache Kafka 4.1"; empty: not known
  Text login;                       // "alice by SCRAM-SHA-256 over TLS"; empty: none
  std::int64_t began_unix_ms = 0;   // the wall clock's time at Time{0}
  std::optional<Time> answered;     // the newest answer came then; nothing: none yet
  Text trouble;                     // why there are no answers now, as a sentence; empty: there are
  std::optional<Time> next_try;     // then it is asked again
  bool unlocked = false;            // it may be changed from here
  std::int32_t controller = -1;     // the node that leads the quorum, which may be no broker; -1: not known
  std::vector<std::int32_t> voters; // of the quorum
  Texts untold;                     // what it does not tell, each with the reason, a sentence
  std::string other_addresses;      // where brokers whose own addresses lead nowhere may be, as --map takes it: "broker1:9092=localhost:9092"; a guess
  std::int64_t requests_per_minute = 0;  // asked of it by this window
  std::optional<SearchProgress> search;  // Set while a `find` is running.
  std::shared_ptr<const ReplayView> replay;  // Set if `kind` is replay.
  bool operator==(const SourceView&) const = default;
};

/// What a source knows or allows. Views ask for these, and not for the kind of source.
enum class Capability : std::uint8_t {
  /// Time is virtual, so pausing it stops the cluster.
  virtual_time,
  /// Heartbeats, requests, lag, acknowledgements and the reasons for decisions are known.
  internals,
  /// The commands that only a simulation has, such as adding a broker or freezing a replica.
  simulation_commands,
  /// The brokers' processes and the clients were started here, so they can be controlled and their state is known.
  processes,
  /// The cluster exists now. It has clients, and it takes commands.
  live,
  /// SourceView::replay has the summary of an incident.
  incident
};

bool has(const Snapshot& snapshot, Capability capability);
/// An attached cluster does not answer, so the snapshot has its last known state.
bool is_last_known(const Snapshot& snapshot);
/// Only whoever started the brokers can do that, or answer it.
bool is_by_hand(const Command& command);
/// Whether that cluster can be asked for it from here; `source` null: it is a simulation, which can do all.
WhyNot can_do(const SourceView* source, const Command& command);

}  // namespace hw::api
