// A lesson that is being edited. core/scenario/run implements it. A value.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/api/lesson.h"

namespace hw::api {

/// An event that a new lesson pauses after.
struct KeyMoment {
  Time at;
  EventKind kind = EventKind::command;
};

class LessonDraft {
 public:
  /// `ends` has the virtual time after each command, where it is known. The comment lines of `source` are kept.
  LessonDraft(LessonFile file, std::vector<std::optional<Time>> ends, std::string_view source = {});

  LessonFile& file() { return file_; }
  const LessonFile& file() const { return file_; }

  /// For a plain scenario. Each action begins a step, and each moment gets a pause. The texts are empty.
  void make_steps(const std::vector<KeyMoment>& moments);
  /// The time once this many commands have run.
  std::optional<Time> time_after(std::size_t commands) const;

  struct PausePlace {
    std::size_t step = 0, pause = 0;
  };
  /// Splits the wait that contains `at`. Nothing if no wait does, or if a pause is there already.
  std::optional<PausePlace> add_pause(Time at);
  /// Joins the two waits around the pause.
  void remove_pause(PausePlace place);
  /// The question is asked before the step's commands, or after them if the step creates the cluster.
  void set_question(std::size_t step, std::optional<LessonQuestion> question);

  /// The text of the file. read_lesson() says whether it is a valid lesson.
  std::string text() const;

 private:
  /// Keeps the steps' places in the commands right after one was inserted or erased at `first - 1`.
  void shift_places(std::size_t first, std::ptrdiff_t by);
  void set_wait(std::size_t command, Duration span);

  LessonFile file_;
  std::vector<std::optional<Time>> ends_;
  /// By their line in the source.
  std::map<std::size_t, std::string> comments_;
};

}  // namespace hw::api
