// What became of a real cluster while somebody looked: its state now and at any moment before, and the events between, kept in a file so that
// yesterday is there. One thread; knows no clock.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <fstream>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "core/api/event.h"
#include "core/api/snapshot.h"
#include "core/attach/changes.h"
#include "core/attach/observed_story.h"
#include "core/explain/transitions.h"

namespace hw::attach {

class Course {
 public:
  /// Time{0} is that moment.
  explicit Course(std::int64_t began_unix_ms) : began_unix_ms_(began_unix_ms) {}

  /// Reads what is kept in the file and goes on in it from now on. A line that cannot be read is left out, and the number of those told; a file that is
  /// too long begins anew, with the old one beside it. Errors: it cannot be written; the course is good all the same. Before the first take().
  Result<std::int64_t> keep_in(const std::string& path);

  std::int64_t began_unix_ms() const { return began_unix_ms_; }
  Time time_of(std::int64_t unix_ms) const { return Time{(unix_ms - began_unix_ms_) * 1000}; }
  /// Producers can set any timestamp, including ones that overflow in microseconds.
  Time time_of_record(std::int64_t timestamp_ms) const {
    constexpr std::int64_t kYear10000Ms = 253402300800000;
    return time_of(std::clamp<std::int64_t>(timestamp_ms, -1, kYear10000Ms));
  }

  /// The cluster was looked at: true where `now` differs from the state before. `between`: since the look before.
  bool look(Time at, Duration between, const remote::Seen& now);
  /// What is about no state: the cluster does not answer, somebody asked for something.
  void note(Time at, Change change);

  const remote::Seen& seen() const { return seen_; }
  /// As it was then; before anything is known of it: the oldest state.
  remote::Seen at(Time when) const;
  /// Of the newest of it.
  Time last() const { return past_.empty() ? Time{0} : past_.back().at; }
  Time begin() const { return past_.empty() ? Time{0} : past_.front().at; }

  /// All that are kept, rising; the first has number first_event().
  const std::deque<std::shared_ptr<const Event>>& events() const { return events_; }
  std::int64_t first_event() const { return events_.empty() ? next_event_ : events_.front()->seq.v; }
  const Event* event(EventSeq seq) const;
  std::shared_ptr<const std::vector<api::Mark>> marks() const { return marks_; }
  ObservedStory& story() { return story_; }
  /// A number for each topic, never given twice: the events and pictures of one deleted name another than those of its successor.
  TopicIndex index_of(const std::string& topic) const;

 private:
  struct Entry {
    Time at;
    Change change;
  };
  struct Key {  // a whole state, so that none is far from one
    std::size_t entry;  // it is that before this one
    remote::Seen seen;
  };
  void take(Time at, Duration between, std::vector<Change> changes);
  void write(Time at, Duration between, const Change& change);
  /// Reports `error` as an event, and returns it.
  Error not_saved(Time at, Error error);
  void tell(Time at, Duration between, const Change& change);
  void tell_partition(Event base, const PartitionIs& now, const remote::SeenPartition& old);
  /// `event` has the rest: when, of what, why. Its arguments stand before `args`.
  void say(Event event, EventKind kind, EventTone tone, TextId title, Texts args, Facts facts = {});

  std::int64_t began_unix_ms_;
  remote::Seen seen_;
  std::deque<Entry> past_;
  std::deque<Key> keys_;
  std::size_t forgotten_ = 0;  // entries that are no longer in past_
  std::deque<std::shared_ptr<const Event>> events_;
  std::int64_t next_event_ = 1;
  std::shared_ptr<const std::vector<api::Mark>> marks_ = std::make_shared<const std::vector<api::Mark>>();
  std::vector<api::Mark> fresh_marks_;
  std::map<std::string, TopicIndex> indices_;
  std::int32_t next_index_ = 0;
  std::set<std::string> fresh_topics_;  // of the changes that are being told
  explain::ObservedCauses causes_;
  ObservedStory story_;
  std::ofstream file_;
};

}  // namespace hw::attach
