// Reads the directives of a lesson (core/scenario/play/lesson_file.h) while a scenario file is read. Any one thread.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>

#include "core/scenario/play/lesson_file.h"

namespace hw::scenario {

struct Scenario;

/// Reads the directives of one file, top to bottom, into Scenario::lesson. For scenario_file.cpp.
class LessonReader {
 public:
  /// `say` takes a fault: the line's place from 0, and the sentence.
  using Say = std::function<void(std::size_t line, std::string text)>;
  LessonReader(Scenario& scenario, Say say) : scenario_(scenario), say_(std::move(say)) {}

  /// A directive at that line and the indented lines under it; returns the first line behind them.
  std::size_t directive(std::size_t line);
  /// A command was read; it is the newest of Scenario::steps.
  void command();
  /// The end of the file.
  void finish();

 private:
  enum class Part { head, step, asked, revealed, turned };
  void read_lesson(std::size_t line, std::string_view rest, std::size_t end);
  void read_step(std::size_t line, std::size_t end);
  void read_show(std::size_t line, std::string_view rest);
  void read_speed(std::size_t line, std::string_view rest);
  void read_ask(std::size_t line, std::size_t end);
  void read_choice(std::size_t line, std::string_view rest, std::size_t end);
  void read_turn(std::size_t line, std::size_t end);
  void read_reveal(std::size_t line, std::size_t end);
  void read_pause(std::size_t line, std::string_view rest, std::size_t end);
  void read_goal(std::size_t line, std::string_view rest, std::size_t end);
  void end_step();
  LessonText read_text(std::size_t line, std::string_view directive, std::size_t end);
  void no_words(std::size_t line, std::string_view directive, std::size_t end);

  Scenario& scenario_;
  Say say_;
  Part part_ = Part::head;
  std::size_t first_ = 0;         // the line of @lesson
  bool has_chapter_ = false, has_take_ = false;
  bool told_early_command_ = false;
};

}  // namespace hw::scenario
