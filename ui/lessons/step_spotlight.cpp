#include "ui/lessons/step_spotlight.h"

#include <algorithm>

#include "ui/lessons/lesson_player.h"

namespace hw::ui {
namespace {

QString toldUpTo(const scenario::Lesson& lesson, const api::LessonStep& last) {
  std::string told = lesson.title.of("en");
  for (const api::LessonStep* step = lesson.steps.data(); step <= &last; ++step) {
    told += step->text.of("en");
    if (step->question) told += step->question->text.of("en") + step->question->reveal.of("en");
    for (const api::LessonPause& pause : step->pauses) told += pause.text.of("en");
  }
  return QString::fromStdString(told);
}

}  // namespace

std::shared_ptr<const canvas::Spotlight> spotlightOf(const LessonPlayer& player) {
  const std::vector<api::LessonCommand>& lines = player.lesson()->commands;
  const api::LessonStep& step = player.current();
  auto spotlight = std::make_shared<canvas::Spotlight>();
  spotlight->hides_others = !player.lesson()->lesson.automatic;
  spotlight->told = toldUpTo(player.lesson()->lesson, step);
  if (player.phase() == LessonPlayer::Phase::turn) {
    spotlight->asked = lines[step.reveal].commands;
    return spotlight;
  }
  // A step without actions of its own describes what the previous one has changed.
  const auto acts = [](const api::LessonCommand& line) { return sort_of(line.commands.front()) == cmd::Sort::act; };
  const auto at = [&lines](std::size_t place) { return lines.begin() + static_cast<std::ptrdiff_t>(place); };
  const bool looks_back = player.step() > 0 && std::none_of(at(step.begin), at(step.end), acts);
  const api::LessonStep& acting = looks_back ? player.lesson()->lesson.steps[static_cast<std::size_t>(player.step() - 1)] : step;
  for (auto line = at(acting.begin); line != at(acting.end); ++line)
    spotlight->scripted.insert(spotlight->scripted.end(), line->commands.begin(), line->commands.end());
  return spotlight;
}

}  // namespace hw::ui
