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
  std::string commands{};   // Of a fix that commands can carry out: all of them, separated by "; ".
  Time until{};             // The last of several moments, if it is later than `at`.
};

}  // namespace hw::history
