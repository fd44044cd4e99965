// The summary of an incident that is replayed from its logs, as the window shows it. Plain data.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/api/event.h"

namespace hw::api {

/// The first line of a scenario that continues an incident. The window labels such a run as simulated.
inline constexpr const char* kSimulatedIncidentMark = "# Simulated, not observed.";

/// The line or record that a statement rests on.
struct Evidence {
  /// "server.log:120", or "00000000000000000000.log, offset 41".
  std::string place;
  /// Its text without secrets. It is empty if the input was too large to keep every line.
  std::string quote;
};

/// The questions of a summary, in the order in which they are shown.
enum class SummarySection : std::uint8_t {
  damage,
  story,
  incidents,
  first_failure,
  availability,
  unclean_elections,
  truncations,
  brokers,
  inputs
};

struct Statement {
  SummarySection section = SummarySection::inputs;
  EventTone tone = EventTone::quiet;
  Text text;
  /// The moment that it is about, if any.
  std::optional<Time> at;
  BrokerId broker{-1};
  TopicPartition partition;
  std::vector<Evidence> evidence;
  /// The date and time of `at`, if the replay spans days.
  std::string date;
  /// What the inputs do not cover, if that weakens the statement. The text names the first of them.
  Texts limits;
  /// Where an outage at the top of the story began. It is not shown, because the times of the story's course are in order.
  std::optional<Time> outage_start;
};

inline TextId heading_of(SummarySection section) {
  // In the order of SummarySection.
  constexpr std::array kHeadings{
      "replay.section.damage"_msg,        "replay.section.story"_msg,        "replay.section.incidents"_msg,
      "replay.section.first_failure"_msg, "replay.section.availability"_msg, "replay.section.unclean_elections"_msg,
      "replay.section.truncations"_msg,   "replay.section.brokers"_msg,      "replay.section.inputs"_msg};
  static_assert(kHeadings.size() == static_cast<std::size_t>(SummarySection::inputs) + 1);
  return kHeadings.at(static_cast<std::size_t>(section));
}

/// One of several incidents in the same logs.
struct IncidentChoice {
  std::size_t number = 0;
  std::string date;
  std::vector<Statement> summary;
};

struct ReplayView {
  /// From 0 to 1. It is set only while the files are being read.
  std::optional<double> progress;
  /// False while reading, and if the files hold nothing to replay. The summary then says why.
  bool has_history = false;
  /// Ordered by section.
  std::vector<Statement> summary;
  /// It is empty if the logs have only one.
  std::vector<IncidentChoice> incidents;
  /// Otherwise the times are as the broker logs have them, in an unknown time zone.
  bool has_utc_times = false;
};

}  // namespace hw::api
