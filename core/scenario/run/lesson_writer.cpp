// Writes a lesson in the form that lesson.cpp reads.
#include <fmt/format.h>

#include "core/api/lesson_draft.h"
#include "core/base/strings.h"

namespace hw::api {
namespace {

std::string target_text(const LessonTarget& target) {
  switch (target.kind) {
    case LessonTarget::Kind::broker:
      return "broker " + target.name;
    case LessonTarget::Kind::producer:
      return "producer " + target.name;
    case LessonTarget::Kind::consumer:
      return (target.lanes ? "lanes " : "consumer ") + target.name;
    case LessonTarget::Kind::partition:
      break;
  }
  if (target.records) return "records " + target.name;
  return target.broker < 0 ? target.name : fmt::format("{} {}", target.name, target.broker);
}

std::string goal_text(const GoalCondition& condition) {
  const GoalSyntax& syntax = kGoalSyntax.at(static_cast<std::size_t>(condition.kind));
  if (syntax.argument == GoalSyntax::Argument::none) return std::string(syntax.word);
  return fmt::format("{} {}", syntax.word,
                     syntax.argument == GoalSyntax::Argument::name ? condition.name : std::to_string(condition.number));
}

class LessonWriter {
 public:
  LessonWriter(const LessonFile& file, std::map<std::size_t, std::string> comments) : file_(file), comments_(std::move(comments)) {}

  std::string run() {
    const scenario::Lesson& lesson = file_.lesson;
    directive(0, "@lesson", lesson.title);
    if (!lesson.chapter.of("").empty()) directive(0, "@chapter", lesson.chapter);
    if (!lesson.take.of("").empty()) directive(0, "@take", lesson.take);
    if (lesson.automatic) directive(0, "@auto", {});
    for (const LessonStep& each : lesson.steps) step(each);
    comments_before(SIZE_MAX);
    return std::move(out_);
  }

 private:
  void comments_before(std::size_t line) {
    for (; !comments_.empty() && comments_.begin()->first < line; comments_.erase(comments_.begin()))
      out_ += comments_.begin()->second + '\n';
  }

  void directive(std::size_t line, const std::string& head, const LessonText& text) {
    if (!out_.empty() && !out_.ends_with("\n\n")) out_ += '\n';
    comments_before(line);
    out_ += head + '\n';
    for (std::size_t i = 0; i < text.in.size(); ++i) {
      std::string lead = fmt::format("  {}: ", kLessonLanguages.at(i));
      for (std::string_view rest = text.in.at(i); !rest.empty();) {
        const std::string_view paragraph = rest.substr(0, rest.find('\n'));
        rest.remove_prefix(std::min(paragraph.size() + 1, rest.size()));
        if (!trim(paragraph).empty()) out_ += fmt::format("{}{}\n", std::exchange(lead, "\n    "), trim(paragraph));
      }
    }
    out_ += '\n';
  }

  void commands(const LessonStep& step, std::size_t begin, std::size_t end) {
    for (std::size_t i = begin; i < end; ++i) {
      const LessonCommand& command = file_.commands[i];
      comments_before(command.line);
      out_ += command.text + '\n';
      if (command.expected) {
        const std::string& lines = *command.expected;
        const bool has_blank_line = has_substring('\n' + lines + '\n', "\n\n") && !lines.empty();
        out_ += has_blank_line ? fmt::format("----\n----\n{}\n----\n----\n\n", lines)
                               : fmt::format("----\n{}{}\n", lines, lines.empty() ? "" : "\n");
      }
      for (const LessonPause& pause : step.pauses) {
        if (pause.after == i + 1)
          directive(pause.line, pause.event ? fmt::format("@pause {}", row_of(*pause.event).name) : "@pause", pause.text);
      }
    }
  }

  void step(const LessonStep& step) {
    directive(step.line, "@step", step.text);
    std::vector<std::string> targets;
    targets.reserve(step.show.size());
    for (const LessonTarget& target : step.show) targets.push_back(target_text(target));
    if (!targets.empty()) out_ += fmt::format("@show {}\n", fmt::join(targets, ", "));
    if (step.speed) out_ += fmt::format("@speed {}\n", *step.speed);
    commands(step, step.begin, step.reveal);
    if (step.question) {
      directive(step.question->line, "@ask", step.question->text);
      for (const LessonChoice& choice : step.question->choices)
        directive(choice.line, choice.right ? "@choice right" : "@choice", choice.text);
    }
    if (step.turn) directive(step.turn->line, "@turn", step.turn->text);
    if (step.question) directive(0, "@reveal", step.question->reveal);
    for (const LessonGoal& goal : step.goals)
      directive(goal.line, "@goal " + goal_text(goal.condition), goal.hint.value_or(LessonText{}));
    commands(step, step.reveal, step.end);
  }

  const LessonFile& file_;
  std::map<std::size_t, std::string> comments_;
  std::string out_;
};

}  // namespace

std::string LessonDraft::text() const { return LessonWriter(file_, comments_).run(); }

}  // namespace hw::api
