// One sentence of an answer to "why": values, for anyone who holds a copy.
#pragma once

#include <string>
#include <vector>

#include "core/api/event.h"

namespace hw::history {

enum class WhyRole : std::uint8_t {
  event,   // something that happened; `event` is its number
  told,    // a client was told something
  rule,    // the rule that decided, with the values it was decided from
  copy,    // what became of a replica's copy of the records
  remedy   // what would have made it come out otherwise
};

/// What a step establishes, where the rest of an answer depends on that. Nothing is decided from a step's message.
enum class Finding : std::uint8_t {
  none,
  /// Earlier causes are no longer kept, or are too many.
  gap,
  wait,
  unknown_obstacle,
  blocked_commits,
  delay,
  request_queue,
  overrun,
  /// The client gets REQUEST_TIMED_OUT at the step's time, unless its wait ends before.
  coming_timeout,
  /// The rule or the advice for records that have expired.
  expiry,
  self_recovery,
  advises_idempotence,
  lost_quorum,
  unreachable_controller,
  unheard_election,
  offline,
  awaited_election,
  leads,
  /// If nothing changes, the trouble ends at the step's time.
  end_of_wait,
  /// The first and the further commands of a fix that was tried. The command is the step's first argument.
  fix,
  fix_goes_on
};

/// The messages `text` and `because` share `args`. `because` may be empty.
struct WhyStep {
  WhyRole role = WhyRole::event;
  EventSeq event{0};        // 0: not an event of its own
  Time at;                  // the moment it is about: where to look
  EventKind kind = EventKind::command;   // of an event
  EventTone tone = EventTone::quiet;
  BrokerId broker{-1};      // what it is about, as in Event
  TopicPartition partition;
  ClientIndex client;
  TextId text;
  TextId because;
  Texts args;
  bool is_action = false;   // A user did it, so Branches::replay_without can leave it out.
  Finding finding = Finding::none;
  Time until{};             // The last of several moments, if it is later than `at`.
};

}  // namespace hw::history
