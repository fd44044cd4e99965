// What a copy of the cluster met that ran ahead while nobody acted: values, for anyone who holds a copy.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/api/event.h"

namespace hw::history {

struct Story;  // story.h

/// Something that will come if nobody acts. Events of one moment and cause are one of these.
struct Coming {
  /// A message with its arguments.
  struct Phrase {
    TextId text;
    Texts args;
    bool operator==(const Phrase&) const = default;
  };

  Time at;
  EventSeq event{0};             // the first of its events: that is the number it will have. 0 if a producer resumes, which has no event
  EventKind kind = EventKind::command;
  EventTone tone = EventTone::quiet;  // the loudest of them
  BrokerId broker{-1};           // what it is about, as in Event
  TopicPartition partition;
  ClientIndex client;
  std::vector<Phrase> phrases;   // one sentence, with commas between them
  Phrase because;                // why; empty text: that is said by what was done
  bool decisive = false;         // one of its events is (EventKindRow)
  std::vector<TopicPartition> out_of_isr;  // whose ISR the broker leaves then; topics that are not internal
  std::vector<std::pair<TopicPartition, std::int32_t>> isr_sizes;  // Of the ISRs that it changes, afterwards. 0 without a leader.
  std::vector<std::pair<TopicPartition, BrokerId>> elected;        // The leaders that it elects.
  EventReason reason = EventReason::unspecified;  // Of its first event.
  bool recovers = false;         // A partition is online again, a producer writes again, or lost records are back.
  Text client_effect;            // An error as its producer sees it, where the phrases alone could mislead.
  bool operator==(const Coming&) const = default;
};

inline constexpr Duration kFarthestForecast = secs(300);

struct Future {
  Time until;                    // nothing else comes up to and including this moment
  std::vector<Coming> coming;    // rising; what has come meanwhile may still be in it
  TextId unknown;                // why nobody knows what comes, as a sentence; empty: it is known
  std::shared_ptr<const Story> story{};  // The timeline's lanes up to `until`. It may be null.
  Time complete_before{};        // The core has looked as far as it wants to, until the cluster's time reaches this.
  bool is_complete_at(Time now) const { return !unknown.empty() || now < complete_before; }
  bool operator==(const Future&) const = default;
};
using FutureRef = std::shared_ptr<const Future>;

/// What stands on the picture while time stands still for it, or creeps: something that is about to happen, or a step of one record's way.
struct Caption {
  Coming what;
  bool waits = false;                // for a person to let it happen; else it has happened, and time goes on by itself
  std::int32_t step = 0, steps = 0;  // of a record's way, from 1; 0: it is about none
  Offset offset{-1};                 // Of that record, once a leader has appended it.
  std::int64_t batch = -1;           // Of that record, once it has left its producer.
  std::int64_t place_in_batch = 0;
  std::optional<Time> until;         // The step is a wait, which lasts until then.
  bool is_endless = false;           // That wait was still going on where the copy stopped.
  bool is_scripted = false;          // A lesson has sent that record, and decides the view and the waits.
  bool operator==(const Caption&) const = default;
};

/// An act that was tried on a copy of the cluster, and made what comes better.
struct Remedy {
  struct Step {
    std::string line;                // as the console takes it
    Text label;                      // The command in words.
    bool operator==(const Step&) const = default;
  };
  std::vector<Step> commands;
  std::vector<Coming::Phrase> saves; // what is better than if nobody acts
  std::vector<Coming::Phrase> costs; // what is worse; empty: nothing
  /// The brokers that it brings back, if it does nothing else.
  std::vector<BrokerId> returning;
  /// The user's partitions that are still in that state afterwards.
  std::int64_t offline = 0, under_min_isr = 0;
  bool operator==(const Remedy&) const = default;
};

struct Remedies {
  std::vector<Remedy> found;         // the best first
  bool operator==(const Remedies&) const = default;
};
using RemediesRef = std::shared_ptr<const Remedies>;

/// The whole sentence in English.
std::string sentence_of(const Coming& coming);

}  // namespace hw::history
