#include "core/replay/collected.h"

#include <algorithm>

#include "core/base/search.h"

namespace hw::replay {
namespace {

// The lines of one failure follow each other within this time.
constexpr std::int64_t kOneFailureMs = 2000;
// A cause can name a file, so there may be one for each partition. Failures with further causes share a note without one.
constexpr std::size_t kCausesQuoted = 20;

}  // namespace

void Collected::add_unplaced_failure(TextId failure, UnixMs ms, const Source& source, std::int32_t node) {
  std::vector<UnplacedFailure>& known = unplaced_failures[{Text(failure).english(), node}];
  const auto is_recent = [ms](const UnplacedFailure& each) { return ms - each.last_ms < kOneFailureMs; };
  std::string cause = incident.cause_of(source);
  if (cause.empty() && any_of(known, is_recent)) return;
  if (known.size() >= kCausesQuoted && std::ranges::count(known, cause, &UnplacedFailure::cause) == 0) cause.clear();
  auto same = std::ranges::find(known, cause, &UnplacedFailure::cause);
  if (same == known.end()) {
    const Text first = Text::of(failure, wall_time_text(ms), incident.place_of(source), node);
    same = known.insert(same, {incident.notes.size(), first, cause, ms});
    incident.notes.push_back({.is_failure = true});
  }
  same->repeats += is_recent(*same) ? 0 : 1;
  same->last_ms = ms;
  const Text text =
      same->repeats == 0 ? same->text : Text::of("replay.input.recurred"_msg, same->text, same->repeats, wall_time_text(ms));
  incident.notes[same->note].text = cause.empty() ? text : incident.with_cause(text, source);
}

}  // namespace hw::replay
