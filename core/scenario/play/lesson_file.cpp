#include "core/scenario/play/lesson_file.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/base/decode.h"
#include "core/base/strings.h"
#include "core/base/text_lines.h"
#include "core/scenario/play/lesson_variables.h"
#include "core/scenario/play/older_rules.h"
#include "core/scenario/play/play.h"

namespace hw::api {

bool holds_lesson(std::string_view text) {
  const Result<std::string> decoded = decode_text(text);
  for (std::string_view rest = decoded.ok() ? std::string_view(decoded.value()) : std::string_view(); !rest.empty();) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    if (trim(without_log_timestamp(with_plain_spaces(line))).starts_with('@')) return true;
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
  }
  return false;
}

namespace {

Result<LessonFile> lesson_file_of(Result<scenario::Scenario> scenario) {
  if (!scenario.ok()) return scenario.error();
  scenario::Scenario& read = scenario.value();
  return LessonFile{std::move(read.name), std::move(read.lesson).value_or(scenario::Lesson{}), std::move(read.steps)};
}

}  // namespace

Result<LessonFile> read_script(std::string name, std::string_view text) { return lesson_file_of(scenario::parse_scenario(std::move(name), text)); }

Result<LessonFile> read_lesson_for(const Snapshot& snapshot, TopicPartition partition, std::string name, std::string_view text) {
  const Result<std::string> filled = scenario::with_lesson_variables(text, snapshot, partition);
  if (!filled.ok()) return filled.error();
  return lesson_file_of(scenario::parse_scenario(std::move(name), filled.value(), true));
}

Result<LessonFile> read_lesson(std::string name, std::string_view text) {
  Result<LessonFile> read = read_script(std::move(name), text);
  if (!read.ok() || !read.value().lesson.steps.empty()) return read;
  return Error{ErrorCode::INVALID_REQUEST, fmt::format("{}: this scenario is not a lesson. A lesson must begin with @lesson", read.value().name)};
}

Text fall_back_to_older_rules(LessonFile& file) {
  scenario::Scenario played{.name = file.name, .steps = file.commands};
  if (!file.lesson.steps.empty()) played.lesson = file.lesson;
  Text notice = scenario::fall_back_to_older_rules(played);
  file.commands = std::move(played.steps);
  return notice;
}

}  // namespace hw::api
