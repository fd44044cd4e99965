// Lessons: scenario files that also hold steps, words in three languages and questions to predict. Values; any one thread.
// A line that begins with @ is a directive; the indented lines under it are its words, one text for each language:
//
//   @lesson                      the title, first in the file
//     en: One leader
//     zh_TW: 一個首領
//     zh_CN: 一个领导者
//   @chapter                     under which the list shows it (may be absent)
//   @take                        one sentence to take home, shown when the lesson is over (may be absent)
//   @auto                        the steps follow each other by themselves, and each text is a caption: a headline, then an explanation
//   @step                        begins a step; its words are shown while the commands below it run
//     en: A text goes on over indented lines, and a blank line begins a paragraph. `acks=1` is set as code.
//   @show broker 0, test_repli-0, test_repli-0 1, producer orders, consumer c1, records test_repli-0, lanes c1
//   @speed 0.1                   waits of this step run at that many virtual seconds a real second
//   cluster brokers=3            commands and their expectations, as in every scenario
//   @ask                         a question, after the commands that lead to it
//   @choice                      at least two
//   @choice right                exactly one is right
//   @turn                        what the person is to do now, behind the choices or among a step's commands; the next command does it for them
//   @pause isr_shrunk            among the commands: time pauses there and its words are shown; the event, if named, has just happened
//   @goal no-loss                a condition of an exercise, with an optional hint; the commands below the goals are a solution
//   @reveal                      words after the choice; the commands below run then
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/api/command.h"
#include "core/api/event.h"
#include "core/explain/lesson_goal.h"
#include "core/base/result.h"

namespace hw::scenario {

/// One command line of a file.
struct ScenarioStep {
  std::size_t line = 0;                  // where it stands, from 1
  std::string text;
  std::vector<Command> commands;         // what it says; more than one for `cut 1<->2`
  std::optional<std::string> expected;   // no trailing newline; a refusal may be meant
  std::size_t block_begin = 0, block_end = 0;  // the lines after ---- that hold it: [begin, end), from 0
};

/// The languages of a lesson, by the names of Qt's translations. A text needs one of them, which stands in for the others.
inline constexpr std::array<std::string_view, 3> kLessonLanguages{"en", "zh_TW", "zh_CN"};

/// Numbers that texts take from the run: "{behind t-0 2}" is how far broker 2's replica of t-0 is behind, "{lost web}" what a producer lost of its
/// acknowledged records. Nobody types them, so they are those of the picture.
inline constexpr std::array<std::string_view, 14> kLessonNumbers{"sent", "acknowledged", "lost", "refused", "behind", "end", "waiting",
                                                                 "wait", "sole", "moved", "latency", "throughput", "unread", "twice"};

/// One text in each language: paragraphs, with "\n\n" between them.
struct LessonText {
  std::array<std::string, kLessonLanguages.size()> in;  // by kLessonLanguages
  /// The text in a language ("zh_TW", "zh_HK", "zh", "de_DE", ...): Traditional for Taiwan, Hong Kong and Macao, Simplified for
  /// other Chinese, English for all else.
  const std::string& of(std::string_view language) const;
};

/// What a step is about, for the picture.
struct LessonTarget {
  enum class Kind { broker, partition, producer, consumer } kind = Kind::broker;
  std::string name;  // "0", "test_repli-0", "orders"
  int broker = -1;   // of a partition: only its replica there; -1: all of it
  bool records = false;  // of a partition: shown record by record, in the place of the table
  bool lanes = false;    // Of a consumer: the timeline shows its group's lanes large.
};

struct LessonChoice {
  std::size_t line = 0;  // from 1
  bool right = false;
  LessonText text;
};

struct LessonQuestion {
  std::size_t line = 0;
  LessonText text;
  std::vector<LessonChoice> choices;
  LessonText reveal;
};

/// The lesson waits for the person to act: what the command at LessonStep::reveal does, by whatever way.
struct LessonTurn {
  std::size_t line = 0;
  LessonText text;
};

/// The lesson pauses between two commands until the learner continues, so that the canvas shows what the lesson teaches.
struct LessonPause {
  std::size_t line = 0;
  /// The number of the lesson's commands that precede it.
  std::size_t after = 0;
  /// The event that has just happened. A pause without one shows a state, such as a growing lag.
  std::optional<EventKind> event;
  LessonText text;
};

struct LessonGoal {
  std::size_t line = 0;
  api::GoalCondition condition;
  std::optional<LessonText> hint;
};

/// Commands are places in Scenario::steps: [begin, reveal) run when the step is shown, [reveal, end) when its question is answered and its turn
/// was taken.
struct LessonStep {
  std::size_t line = 0;
  LessonText text;
  std::vector<LessonTarget> show;
  std::optional<double> speed;
  std::size_t begin = 0, reveal = 0, end = 0;
  std::optional<LessonQuestion> question;
  std::optional<LessonTurn> turn;
  std::vector<LessonPause> pauses;
  /// A step with goals is an exercise, and the commands from `reveal` on are one solution.
  std::vector<LessonGoal> goals;
};

struct Lesson {
  LessonText title, chapter, take;  // chapter, take: empty texts when absent
  std::vector<LessonStep> steps;
  bool automatic = false;
};

}  // namespace hw::scenario

namespace hw::api {

using scenario::kLessonLanguages;
using scenario::kLessonNumbers;
using scenario::LessonChoice;
using scenario::LessonGoal;
using scenario::LessonPause;
using scenario::LessonQuestion;
using scenario::LessonStep;
using scenario::LessonTarget;
using scenario::LessonText;
using scenario::LessonTurn;
using LessonCommand = scenario::ScenarioStep;

struct LessonFile {
  std::string name;  // as given, for messages
  scenario::Lesson lesson;
  std::vector<LessonCommand> commands;  // LessonStep::begin, reveal and end are places in it
};

/// Whether a scenario text holds directives, so that read_lesson is to read it.
bool holds_lesson(std::string_view text);
/// Reads any scenario, as `highwater play` does; what is no lesson has no steps. Errors: one sentence `name:line: ...` for each fault, under
/// each other.
Result<LessonFile> read_script(std::string name, std::string_view text);
/// The same for a lesson. Errors: also a scenario that is none.
Result<LessonFile> read_lesson(std::string name, std::string_view text);
/// Applies the rules of an earlier release if the file names none and needs them. Returns what to tell the user, which may be empty.
Text fall_back_to_older_rules(LessonFile& file);
struct Snapshot;
/// Reads a lesson that plays on a partition of a running cluster. resources/failures/README.md lists its variables.
Result<LessonFile> read_lesson_for(const Snapshot& snapshot, TopicPartition partition, std::string name, std::string_view text);

}  // namespace hw::api
