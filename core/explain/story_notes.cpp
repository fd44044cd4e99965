#include "core/explain/story_notes.h"

#include <algorithm>
#include <array>
#include <cstdlib>

#include "core/base/search.h"

namespace hw::history {
namespace {

constexpr int kDecisiveImportance = 5;
constexpr Duration kSameMoment = millis(500);
constexpr std::size_t kBrokersNamedMax = 4;

struct SharedLabel {
  TextId single;
  TextId shared;
  /// Otherwise the argument of the shared label is the number of notes.
  bool lists_brokers = false;
};

constexpr auto kSharedLabels = std::to_array<SharedLabel>({
    {"broker.killed"_msg, "timeline.shared.brokers_killed"_msg, true},
    {"broker.paused"_msg, "timeline.shared.brokers_paused"_msg, true},
    {"broker.resumed"_msg, "timeline.shared.brokers_resumed"_msg, true},
    {"broker.shutting_down"_msg, "timeline.shared.brokers_shut_down"_msg, true},
    {"broker.starting"_msg, "timeline.shared.brokers_started"_msg, true},
    {"link.cut"_msg, "timeline.shared.links_cut"_msg},
    {"link.delayed"_msg, "timeline.shared.links_delayed"_msg},
    {"link.healed"_msg, "timeline.shared.links_healed"_msg},
    {"reassignment.started"_msg, "timeline.shared.reassignments_started"_msg},
    {"replica.frozen"_msg, "timeline.shared.replicas_frozen"_msg},
    {"replica.thawed"_msg, "timeline.shared.replicas_thawed"_msg},
    {"timeline.label.broker_fenced"_msg, "timeline.shared.brokers_fenced"_msg, true},
    {"timeline.label.consumer_started"_msg, "timeline.shared.consumers_started"_msg},
    {"timeline.label.lag_added"_msg, "timeline.shared.lags_added"_msg, true},
    {"timeline.label.lag_removed"_msg, "timeline.shared.lags_removed"_msg, true},
    {"timeline.label.producer_started"_msg, "timeline.shared.producers_started"_msg},
    {"timeline.label.topic_created"_msg, "timeline.shared.topics_created"_msg},
});

/// The label of such a note is a number of partitions, whatever caused each change.
bool counts_partitions(const Note& note) {
  constexpr std::array kKinds{EventKind::leader_changed, EventKind::leader_unclean, EventKind::leader_none, EventKind::isr_shrunk,
                              EventKind::isr_expanded};
  return !note.affected.empty() && is_among(kKinds, note.kind);
}

/// The broker, client or topic of a label, or both ends of its link or replica.
std::string subject_of(const Text& label, bool is_broker) {
  const auto& args = label.args();
  return is_broker || args.size() < 2 ? args[0].english() : args[0].english() + " " + args[1].english();
}

std::string broker_list(const std::vector<std::string>& brokers) {
  std::string list = brokers.front();
  for (std::size_t i = 1; i < std::min(brokers.size(), kBrokersNamedMax); ++i) list += ", " + brokers[i];
  if (brokers.size() > kBrokersNamedMax) list += " +" + std::to_string(brokers.size() - kBrokersNamedMax);
  return list;
}

}  // namespace

int importance_of(const Note& note) {
  switch (note.kind) {
    case EventKind::records_lost:
      return 10;
    case EventKind::leader_none:
    case EventKind::leader_unclean:
      return 9;
    case EventKind::rack_state:
    case EventKind::broker_state:
      return note.is_action ? 8 : 2;
    case EventKind::leader_changed:
      return 7;
    case EventKind::broker_fenced:
    case EventKind::isr_shrunk:
    case EventKind::produce_error:
      return kDecisiveImportance;
    case EventKind::broker_registered:
    case EventKind::broker_unfenced:
    case EventKind::client_started:
    case EventKind::client_stopped:
    case EventKind::topic_created:
      return note.is_action ? 3 : 1;
    default:
      if (note.is_action) return note.tone >= EventTone::notice ? 6 : 3;
      return note.tone >= EventTone::trouble ? 4 : 1;
  }
}

bool is_decisive(const Note& note) { return importance_of(note) >= kDecisiveImportance; }

Note take_shared_note(std::vector<const Note*>& notes) {
  Note shared = *notes.front();
  const auto* form = std::ranges::find(kSharedLabels, shared.label.id(), &SharedLabel::single);
  const bool has_form = form != kSharedLabels.end();
  const bool lists_brokers = has_form && form->lists_brokers;
  const bool can_share = has_form || (shared.is_action && shared.affected.empty() && !shared.label.id().empty());
  std::vector<std::string> subjects;
  const Note* first = notes.front();
  std::erase_if(notes, [&](const Note* note) {
    if (std::abs((note->at - shared.at).us) > kSameMoment.us) return false;
    if (note != first && note->kind == shared.kind && counts_partitions(shared)) {
      shared.affected.insert(shared.affected.end(), note->affected.begin(), note->affected.end());
      shared.elects_last_known_leader = shared.elects_last_known_leader && note->elects_last_known_leader;
      return true;
    }
    const bool same = can_share && note->label.id() == shared.label.id();
    if (!same || note->label.args().empty()) return same || note == first;
    std::string subject = subject_of(note->label, lists_brokers);
    // A later note of the same subject has the value that holds.
    if (has_form && is_among(subjects, subject))
      shared.label = note->label;
    else
      subjects.push_back(std::move(subject));
    return true;
  });
  if (subjects.size() < 2) return shared;
  const std::string argument = lists_brokers ? broker_list(subjects) : std::to_string(subjects.size());
  shared.label = Text(has_form ? form->shared : "timeline.shared.actions"_msg, {argument});
  return shared;
}

}  // namespace hw::history
