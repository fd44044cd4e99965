#include "core/scenario/editor/lesson_draft.h"

#include <algorithm>

#include "core/console/paste/command_input.h"
#include "core/language/command_text.h"

namespace hw::api {
namespace {

/// How long a new lesson runs on after its last action or pause.
constexpr Duration kLessonTail = secs(3);

const cmd::Advance* wait_of(const LessonCommand& command) {
  return command.commands.size() == 1 ? get_if<cmd::Advance>(&command.commands.front()) : nullptr;
}

template <class T>
bool is_command(const LessonCommand& command) {
  return !command.commands.empty() && holds_alternative<T>(command.commands.front());
}

bool is_setup(const LessonCommand& command) {
  return is_command<cmd::Advance>(command) || is_command<cmd::CreateCluster>(command) || is_command<cmd::TopicCreate>(command) ||
         is_command<cmd::SetTopic>(command) || is_command<cmd::ProducerStart>(command) || is_command<cmd::ConsumerStart>(command);
}

/// The comment at the end of the line, with the blanks before it.
std::string comment_of(const LessonCommand& command) {
  return command.text.substr(without_comment(command.text).find_last_not_of(" \t") + 1);
}

}  // namespace

void skip_setup_waits(LessonFile& file) {
  std::vector<LessonCommand>& commands = file.commands;
  const auto first_action = std::ranges::find_if_not(commands, is_setup);
  auto ready = std::find_if(commands.begin(), first_action, is_command<cmd::ProducerStart>);
  if (ready == first_action) ready = std::find_if(commands.begin(), first_action, is_command<cmd::TopicCreate>);
  if (ready != first_action) commands.erase(std::remove_if(commands.begin(), ready, is_command<cmd::Advance>), ready);
}

LessonDraft::LessonDraft(LessonFile file, std::vector<std::optional<Time>> ends, std::string source)
    : file_(std::move(file)), ends_(std::move(ends)), source_(std::move(source)) {
  ends_.resize(file_.commands.size());
}

std::optional<Time> LessonDraft::time_after(std::size_t commands) const { return commands == 0 ? Time{} : ends_.at(commands - 1); }

void LessonDraft::set_wait(std::size_t command, Duration span) {
  LessonCommand& wait = file_.commands[command];
  wait.commands = {cmd::Advance{span}};
  wait.text = scenario::format_command(wait.commands.front()) + comment_of(wait);
}

void LessonDraft::shift_places(std::size_t first, std::ptrdiff_t by) {
  const auto shift = [&](std::size_t& place) {
    if (place >= first) place = static_cast<std::size_t>(static_cast<std::ptrdiff_t>(place) + by);
  };
  for (LessonStep& step : file_.lesson.steps) {
    for (std::size_t* place : {&step.begin, &step.reveal, &step.end}) shift(*place);
    for (LessonPause& pause : step.pauses) shift(pause.after);
  }
}

void LessonDraft::make_steps(const std::vector<explain::KeyMoment>& moments) {
  std::vector<LessonCommand>& commands = file_.commands;
  std::vector<LessonStep>& steps = file_.lesson.steps;
  for (std::size_t i = 0; i < commands.size(); ++i) {
    if (i == 0 || (wait_of(commands[i]) == nullptr && wait_of(commands[i - 1]) != nullptr)) steps.push_back({.begin = i});
    steps.back().reveal = steps.back().end = i + 1;
  }
  for (const explain::KeyMoment& moment : moments) {
    if (const std::optional<PausePlace> place = add_pause(moment.at)) steps[place->step].pauses[place->pause].event = moment.kind;
  }
  const cmd::Advance* last = commands.empty() ? nullptr : wait_of(commands.back());
  if (last == nullptr || last->span <= kLessonTail || steps.back().pauses.empty() ||
      steps.back().pauses.back().after == commands.size())
    return;
  ends_.back() = time_after(commands.size() - 1).value_or(Time{}) + kLessonTail;
  set_wait(commands.size() - 1, kLessonTail);
}

std::optional<LessonDraft::PausePlace> LessonDraft::add_pause(Time at) {
  std::vector<LessonCommand>& commands = file_.commands;
  for (std::size_t i = 0; i < commands.size(); ++i) {
    const std::optional<Time> from = time_after(i);
    const std::optional<Time> to = ends_[i];
    if (wait_of(commands[i]) == nullptr || !from || !to || at <= *from || at > *to) continue;
    if (at < *to) {
      const auto offset = static_cast<std::ptrdiff_t>(i);
      commands.insert(commands.begin() + offset, LessonCommand{.line = commands[i].line});
      ends_.insert(ends_.begin() + offset, at);
      shift_places(i + 1, 1);
      set_wait(i, at - *from);
      set_wait(i + 1, *to - at);
    }
    // The timeline shows an instant with all its actions, and so must the pause.
    std::size_t after = i + 1;
    while (after < commands.size() && ends_[after] == at) ++after;
    std::vector<LessonStep>& steps = file_.lesson.steps;
    const auto step = std::ranges::find_if(steps, [after](const LessonStep& each) { return after <= each.end; });
    const auto next = std::ranges::lower_bound(step->pauses, after, {}, &LessonPause::after);
    if (next != step->pauses.end() && next->after == after) return std::nullopt;
    const PausePlace place{static_cast<std::size_t>(step - steps.begin()), static_cast<std::size_t>(next - step->pauses.begin())};
    step->pauses.insert(next, {.after = after});
    return place;
  }
  return std::nullopt;
}

void LessonDraft::remove_pause(PausePlace place) {
  LessonStep& step = file_.lesson.steps.at(place.step);
  const std::size_t next = step.pauses.at(place.pause).after;
  step.pauses.erase(step.pauses.begin() + static_cast<std::ptrdiff_t>(place.pause));
  if (next == step.end || next == step.reveal) return;
  const cmd::Advance* before = wait_of(file_.commands[next - 1]);
  const cmd::Advance* after = wait_of(file_.commands[next]);
  if (before == nullptr || after == nullptr) return;
  set_wait(next, before->span + after->span);
  file_.commands[next].text += comment_of(file_.commands[next - 1]);
  file_.commands.erase(file_.commands.begin() + static_cast<std::ptrdiff_t>(next - 1));
  ends_.erase(ends_.begin() + static_cast<std::ptrdiff_t>(next - 1));
  shift_places(next, -1);
}

void LessonDraft::remove_step(std::size_t step) {
  std::vector<LessonStep>& steps = file_.lesson.steps;
  const std::size_t begin = steps.at(step).begin;
  const std::size_t end = steps[step].end;
  steps.erase(steps.begin() + static_cast<std::ptrdiff_t>(step));
  if (step == steps.size()) {
    file_.commands.resize(begin);
    ends_.resize(begin);
  } else if (step == 0) {
    steps.front().begin = begin;
  } else {
    LessonStep& before = steps[step - 1];
    before.end = end;
    if (!before.question && !before.turn && before.goals.empty()) before.reveal = end;
  }
}

void LessonDraft::set_goals(std::size_t step, std::vector<LessonGoal> goals) {
  LessonStep& changed = file_.lesson.steps.at(step);
  const bool was_exercise = !std::exchange(changed.goals, std::move(goals)).empty();
  if (changed.goals.empty()) changed.reveal = changed.end;
  if (changed.goals.empty() || was_exercise) return;
  changed.reveal = changed.begin;
  if (changed.begin == changed.end || !is_command<cmd::CreateCluster>(file_.commands[changed.begin])) return;
  while (changed.reveal < changed.end && is_setup(file_.commands[changed.reveal])) ++changed.reveal;
}

void LessonDraft::set_question(std::size_t step, std::optional<LessonQuestion> question) {
  LessonStep& changed = file_.lesson.steps.at(step);
  const bool was_asked = changed.question.has_value();
  changed.question = std::move(question);
  if (changed.turn || changed.question.has_value() == was_asked) return;
  const std::size_t line = changed.question ? changed.question->line : SIZE_MAX;
  const bool creates_cluster = changed.begin < changed.end && is_command<cmd::CreateCluster>(file_.commands[changed.begin]);
  changed.reveal = line == 0 && creates_cluster ? changed.end : changed.begin;
  while (changed.reveal < changed.end && file_.commands[changed.reveal].line < line) ++changed.reveal;
}

}  // namespace hw::api
