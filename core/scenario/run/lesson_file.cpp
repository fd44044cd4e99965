#include "core/api/lesson.h"

#include <fmt/format.h>

#include "core/scenario/run/play.h"

namespace hw::api {

bool holds_lesson(std::string_view text) {
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
  return text.starts_with('@') || text.find("\n@") != std::string_view::npos;
}

Result<LessonFile> read_script(std::string name, std::string_view text) {
  Result<scenario::Scenario> scenario = scenario::parse_scenario(std::move(name), text);
  if (!scenario.ok()) return scenario.error();
  scenario::Scenario& read = scenario.value();
  LessonFile out;
  out.name = std::move(read.name);
  if (read.lesson) out.lesson = std::move(*read.lesson);
  for (scenario::ScenarioStep& step : read.steps)
    out.commands.push_back(LessonCommand{step.line, std::move(step.text), std::move(step.commands), std::move(step.expected)});
  return out;
}

Result<LessonFile> read_lesson(std::string name, std::string_view text) {
  Result<LessonFile> read = read_script(std::move(name), text);
  if (!read.ok() || !read.value().lesson.steps.empty()) return read;
  return Error{ErrorCode::INVALID_REQUEST, fmt::format("{}: this scenario is not a lesson. A lesson must begin with @lesson", read.value().name)};
}

}  // namespace hw::api
