// Keeps the story of each branch of a run, and joins those of the current branch and its ancestors for the timeline. Core thread.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "core/history/story_recorder.h"
#include "core/history/timeline.h"

namespace hw::engine {

class Chronicle {
 public:
  /// Call it whenever the cluster at the end of the current branch has run or taken an input.
  void look(const history::Timeline& timeline, const World& world);
  /// That cluster was taken from another moment or branch.
  void turn(const history::Timeline& timeline, const World& world);

  /// Whether some of the branch ran while nobody looked, so that it must be replayed.
  bool has_gap(const history::Timeline::Branch& branch) const;
  /// The replay starts now. It covers the branch up to its present end.
  void begin_survey(BranchId branch);
  void put_survey(BranchId branch, std::vector<history::Chapter> chapters);

  /// It returns the same pointer until something changes.
  std::shared_ptr<const history::Story> story(const history::Timeline& timeline);

 private:
  struct Run {
    /// The chapters before those of the recorder.
    std::vector<history::Chapter> earlier;
    /// How many of them the survey that is under way replaces.
    std::size_t superseded = 0;
    /// Only the current branch has one.
    std::optional<history::LaneRecorder> recorder;
    bool has_gap = false;
    bool is_surveyed = false;
  };

  std::map<BranchId, Run> runs_;
  BranchId current_{-1};
  /// The current cluster's event log includes its ancestors' events, so one recorder serves the whole line.
  history::NoteRecorder notes_;
  std::shared_ptr<const history::Story> story_;
};

}  // namespace hw::engine
