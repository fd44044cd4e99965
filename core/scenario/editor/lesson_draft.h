// A lesson that is being edited. A value.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "core/explain/key_moments.h"
#include "core/scenario/play/lesson_file.h"

namespace hw::api {

class LessonDraft {
 public:
  /// `ends` has the virtual time after each command, where it is known. `source` has the bytes that `file` was read from, or is
  /// empty for a new lesson.
  LessonDraft(LessonFile file, std::vector<std::optional<Time>> ends, std::string source = {});

  LessonFile& file() { return file_; }
  const LessonFile& file() const { return file_; }

  /// For a plain scenario. Each action begins a step, and each moment gets a pause. The texts are empty.
  void make_steps(const std::vector<explain::KeyMoment>& moments);
  /// The time once this many commands have run.
  std::optional<Time> time_after(std::size_t commands) const;

  struct PausePlace {
    std::size_t step = 0, pause = 0;
  };
  /// Splits the wait that contains `at`. Nothing if no wait does, or if a pause is there already.
  std::optional<PausePlace> add_pause(Time at);
  /// Joins the two waits around the pause.
  void remove_pause(PausePlace place);
  /// The last step takes its commands with it. Later steps depend on those of any other, so its neighbour runs them.
  void remove_step(std::size_t step);
  /// A new question is asked before the step's commands, or after them if the step creates the cluster. One from the source returns
  /// to its place.
  void set_question(std::size_t step, std::optional<LessonQuestion> question);
  /// The step's commands become the solution. Those that create a cluster stay before the goals.
  void set_goals(std::size_t step, std::vector<LessonGoal> goals);

  /// The bytes of the file. They differ from the source only in the lines that were edited. read_lesson() says whether they are a
  /// valid lesson.
  std::string text() const;

 private:
  /// Keeps the steps' places in the commands right after one was inserted or erased at `first - 1`.
  void shift_places(std::size_t first, std::ptrdiff_t by);
  void set_wait(std::size_t command, Duration span);

  LessonFile file_;
  std::vector<std::optional<Time>> ends_;
  std::string source_;
};

/// Removes the waits before a saved run's first producer or topic, so that its lesson begins with a cluster at work.
void skip_setup_waits(LessonFile& file);

}  // namespace hw::api
