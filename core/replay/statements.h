// What the parts of a summary share: the list of statements, their sources, and the words for partitions and durations.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "core/replay/input_limits.h"
#include "core/replay/summary.h"

namespace hw::replay {

/// Episodes of one condition that began together and lasted about as long.
struct EpisodeGroup {
  /// Those of user topics come first.
  std::vector<const Episode*> episodes;
  UnixMs from = 0;
};

class Statements {
 public:
  explicit Statements(const Replay& source) : replay(source), timeline(source.timeline), limits(timeline, source.episodes) {}

  api::Statement& add(api::SummarySection section, EventTone tone, Text text);
  api::Statement& add_at(api::SummarySection section, EventTone tone, Text text, UnixMs ms, const Source& source);
  /// It has the step's time, source, and broker or partition.
  api::Statement& add_about(api::SummarySection section, EventTone tone, Text text, const Step& step);
  /// "orders (3 partitions) were offline for 7.0 s (broker 2 was fenced)."
  api::Statement& add_group(api::SummarySection section, const EpisodeGroup& group);
  /// Says each limit once: `wording` ends with the first of them, and `again` is used if the summary already has that one.
  void add_limited(api::SummarySection section, const Texts& missing, TextId wording, TextId again, const Text& finding = {});
  /// Returns whether the summary does not have the limit yet, and notes that it has from now on.
  bool is_new_limit(const Text& limit) { return said_limits_.insert(limit.english()).second; }
  void set_time(api::Statement& statement, UnixMs ms) const;
  void cite(api::Statement& statement, const Source& source) const;

  bool is_internal(std::int32_t topic) const;
  /// "clicks-1, orders (3 partitions) and 50 more partitions", with user topics first. Topics are by name or by age.
  Text names_of(std::vector<TopicPartition> partitions, bool by_name = false) const;
  /// The episodes within the period, oldest first. They are grouped only by equal times if `by_cause` is false.
  std::vector<EpisodeGroup> groups_of(Episode::Condition condition, Period period, bool by_cause) const;
  /// Orders the groups by importance: user topics, and then length.
  void sort_by_harm(std::vector<EpisodeGroup>& groups) const;

  const Replay& replay;
  const Timeline& timeline;
  const InputLimits limits;
  std::vector<api::Statement> list;

 private:
  Text cause_of(const EpisodeGroup& group) const;

  std::set<std::string> said_limits_;
};

/// What one incident cost clients.
void add_impact(Statements& out, Period period);
/// A few sentences about one incident, in order of time: what failed, what followed and how it ended.
void add_narrative(Statements& out, Period period);

}  // namespace hw::replay
