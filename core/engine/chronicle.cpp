#include "core/engine/chronicle.h"

#include <algorithm>
#include <utility>

namespace hw::engine {
namespace {

/// Each return to a branch starts a chapter with a copy of the whole state. Beyond this many, a survey replaces them.
constexpr std::size_t kEarlierChaptersMax = 2 * history::StoryWriter::kChaptersMax;

void end_chapters_at(std::vector<history::Chapter>& chapters, Time end) {
  std::erase_if(chapters, [end](const history::Chapter& chapter) { return chapter.begin >= end; });
  for (history::Chapter& chapter : chapters) chapter.end = std::min(chapter.end, end);
}

}  // namespace

void Chronicle::look(const history::Timeline& timeline, const World& world) {
  if (timeline.current() != current_) return turn(timeline, world);
  if (auto& recorder = runs_[current_].recorder) recorder->look(world);
  notes_.look(world);
}

void Chronicle::turn(const history::Timeline& timeline, const World& world) {
  std::erase_if(runs_, [&timeline](const auto& run) { return !timeline.has(run.first); });
  for (auto& [id, left] : runs_) {
    if (!left.recorder) continue;
    left.recorder->writer().interrupt(left.recorder->last_look());
    for (history::Chapter& chapter : left.recorder->writer().chapters()) left.earlier.push_back(std::move(chapter));
    left.recorder.reset();
  }
  current_ = timeline.current();
  Run& run = runs_[current_];
  end_chapters_at(run.earlier, world.now());
  run.superseded = std::min(run.superseded, run.earlier.size());
  const Time known_until = run.earlier.empty() ? timeline.branch(current_).fork.at : run.earlier.back().end;
  if (known_until < world.now()) run.has_gap = true;
  if (run.earlier.size() > kEarlierChaptersMax) {
    run.earlier.erase(run.earlier.begin());
    run.superseded -= std::min<std::size_t>(run.superseded, 1);
    run.has_gap = true;
  }
  run.recorder.emplace().look(world);
  notes_ = history::NoteRecorder();
  notes_.look(world);
  story_.reset();
}

bool Chronicle::has_gap(const history::Timeline::Branch& branch) const {
  const auto run = runs_.find(branch.id);
  return run == runs_.end() ? branch.end.at > branch.fork.at : run->second.has_gap;
}

void Chronicle::begin_survey(BranchId branch) {
  Run& run = runs_[branch];
  run.has_gap = false;
  run.is_surveyed = true;
  run.superseded = run.earlier.size();
}

void Chronicle::put_survey(BranchId branch, std::vector<history::Chapter> chapters) {
  Run& run = runs_[branch];
  const auto kept = run.earlier.begin() + static_cast<std::ptrdiff_t>(std::exchange(run.superseded, 0));
  chapters.insert(chapters.end(), kept, run.earlier.end());
  run.earlier = std::move(chapters);
  run.is_surveyed = false;
  story_.reset();
}

std::shared_ptr<const history::Story> Chronicle::story(const history::Timeline& timeline) {
  auto& recorder = runs_[current_].recorder;
  if (!recorder) return nullptr;
  if (story_ && !recorder->writer().is_changed() && !notes_.taker().is_changed()) return story_;
  auto story = std::make_shared<history::Story>();
  story->chapters = recorder->writer().chapters();
  story->notes = notes_.taker().notes();
  Time until = story->chapters.front().begin;
  for (BranchId id = current_; timeline.has(id); id = timeline.branch(id).parent) {
    const history::Timeline::Branch& branch = timeline.branch(id);
    story->incomplete = story->incomplete || has_gap(branch);
    if (const auto run = runs_.find(id); run != runs_.end()) {
      std::vector<history::Chapter> earlier = run->second.earlier;
      end_chapters_at(earlier, until);
      story->chapters.insert(story->chapters.begin(), earlier.begin(), earlier.end());
      story->incomplete = story->incomplete || run->second.is_surveyed;
    }
    until = std::min(until, branch.fork.at);
  }
  story_ = std::move(story);
  return story_;
}

}  // namespace hw::engine
