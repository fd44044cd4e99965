#include "core/scenario/play/lesson.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include "core/console/paste/command_input.h"
#include "core/base/parse_double.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/base/text_lines.h"
#include "core/base/words.h"
#include "core/scenario/play/play.h"
#include "core/language/command_text.h"
#include "core/language/lexer.h"

namespace hw::scenario {
namespace {

constexpr std::string_view kBlanks = " \t";
constexpr std::string_view kShowable = "expected: broker 0, test_repli-0, test_repli-0 1 for its replica on broker 1, producer P, consumer C, records test_repli-0";
const std::vector<std::string> kDirectives{"@lesson", "@chapter", "@take", "@step", "@show", "@speed", "@ask", "@choice", "@turn", "@reveal",
                                           "@pause", "@goal", "@auto"};

std::string_view trimmed(std::string_view text) {
  const std::size_t first = text.find_first_not_of(kBlanks);
  if (first == std::string_view::npos) return {};
  return text.substr(first, text.find_last_not_of(kBlanks) + 1 - first);
}

bool is_blank(std::string_view line) { return line.find_first_not_of(kBlanks) == std::string_view::npos; }
std::size_t indentation_of(std::string_view line) { return line.find_first_not_of(kBlanks); }

/// "test_repli-0"
bool names_partition(std::string_view word) {
  const std::size_t dash = word.rfind('-');
  return dash != std::string_view::npos && dash > 0 && dash + 1 < word.size() && word.find_first_not_of("0123456789", dash + 1) == std::string_view::npos;
}

/// The first word in lowercase, and the rest.
std::pair<std::string, std::string_view> word_and_rest(std::string_view text) {
  const std::size_t split = std::min(text.find_first_of(kBlanks), text.size());
  return {to_lower(text.substr(0, split)), trimmed(text.substr(split))};
}

/// The last code point of a text; 0 where there is none. The text is UTF-8.
char32_t last_of(std::string_view text) {
  std::size_t at = text.size();
  while (at > 0 && (static_cast<unsigned char>(text[at - 1]) & 0xC0) == 0x80) --at;
  return at == 0 ? 0 : first_character(text.substr(at - 1)).code_point;
}

/// Chinese punctuation of full width: no blank stands beside it.
bool is_wide_mark(char32_t c) { return (c >= 0x3000 && c <= 0x303F) || (c >= 0xFF00 && c <= 0xFF65); }
/// Chinese characters, and the marks that Chinese shares with others: quotes, dots.
bool is_chinese(char32_t c) { return c >= 0x2E80 || (c >= 0x2018 && c <= 0x201D) || c == 0x2014 || c == 0x2026 || c == 0x22EF; }

/// Lines of Chinese join without a blank, all others with one.
void join_line(std::string& text, std::string_view line) {
  if (!text.empty() && !text.ends_with("\n\n")) {
    const char32_t before = last_of(text), after = first_character(line).code_point;
    const bool tight = (is_chinese(before) && is_chinese(after)) || is_wide_mark(before) || is_wide_mark(after);
    if (!tight) text += ' ';
  }
  text += line;
}

/// The place of a language in kLessonLanguages, or its size.
std::size_t language_place(std::string_view name) {
  return static_cast<std::size_t>(std::find(kLessonLanguages.begin(), kLessonLanguages.end(), name) - kLessonLanguages.begin());
}

/// "zh_TW" of "zh_TW: ..."; empty where the line does not begin like the name of a language.
std::string_view language_tag(std::string_view line) {
  static const RE2 kTag(R"(^[a-z]{2}(?:[_-][A-Za-z]{2,4})?:(?:[ \t]|$))");
  return RE2::PartialMatch(std::string(line), kTag) ? line.substr(0, line.find(':')) : std::string_view();
}

Result<api::GoalCondition> parse_goal(std::string_view text) {
  using Argument = api::GoalSyntax::Argument;
  const auto [word, rest] = word_and_rest(text);
  const auto invalid = [](std::string why) { return Error{ErrorCode::INVALID_REQUEST, std::move(why)}; };
  const auto syntax = std::ranges::find(api::kGoalSyntax, word, &api::GoalSyntax::word);
  if (syntax == api::kGoalSyntax.end()) {
    std::vector<std::string_view> words;
    for (const api::GoalSyntax& each : api::kGoalSyntax) words.push_back(each.word);
    return invalid(fmt::format("'{}' is not a goal (expected: {})", word, fmt::join(words, ", ")));
  }
  api::GoalCondition condition{.kind = static_cast<api::GoalKind>(syntax - api::kGoalSyntax.begin())};
  if (syntax->argument == Argument::none && !rest.empty()) return invalid(fmt::format("unexpected text after '@goal {}'", word));
  if (syntax->argument == Argument::name) {
    condition.name = std::string(rest);
    if (rest.empty()) return invalid(fmt::format("'@goal {}' needs the name of a producer", word));
  }
  if (syntax->argument == Argument::number) {
    const auto [stop, error] = std::from_chars(rest.data(), rest.data() + rest.size(), condition.number);
    if (error != std::errc() || stop != rest.data() + rest.size() || condition.number < 0)
      return invalid(fmt::format("'@goal {}' needs a whole number", word));
  }
  return condition;
}

std::string suggestion_or_all(const std::string& text, const std::vector<std::string>& names) {
  return suggestion(text, names, fmt::format(" (expected: {})", fmt::join(names, ", ")));
}

std::string language_list() { return fmt::format("{}", fmt::join(kLessonLanguages, ", ")); }

}  // namespace

const std::string& LessonText::of(std::string_view language) const {
  std::array<std::size_t, 3> order{0, 1, 2};
  if (language.starts_with("zh")) order = {2, 1, 0};
  for (const std::string_view region : {"TW", "HK", "MO", "Hant"})
    if (language.starts_with("zh") && language.find(region) != std::string_view::npos) order = {1, 2, 0};
  for (const std::size_t place : order)
    if (!in[place].empty()) return in[place];
  return in[0];
}

std::size_t LessonReader::directive(std::size_t line) {
  const std::vector<std::string>& lines = scenario_.lines;
  // Its words end with the last indented line; blank lines between indented ones part paragraphs.
  std::size_t end = line + 1;
  for (std::size_t i = end; i < lines.size() && (is_blank(lines[i]) || indentation_of(lines[i]) > indentation_of(lines[line])); ++i)
    if (!is_blank(lines[i])) end = i + 1;
  const std::string cleaned = clean_command(lines[line]);
  const auto [word, rest] = word_and_rest(trimmed(without_comment(cleaned)));
  if (!is_among(kDirectives, word)) {
    say_(line, fmt::format("unknown directive '{}'", word) + suggestion_or_all(word, kDirectives));
    return end;
  }
  if (word == "@lesson") {
    read_lesson(line, rest, end);
    return end;
  }
  if (!scenario_.lesson) {
    // One sentence for the file is enough: the rest is read as if it had been there.
    say_(line, fmt::format("'{}' appears before @lesson. A lesson must begin with @lesson", word));
    scenario_.lesson.emplace();
  }
  if (word != "@show" && word != "@speed" && word != "@choice" && word != "@pause" && word != "@goal" && !rest.empty())
    say_(line, fmt::format(
        "unexpected text after '{}'. Put the text on indented lines below, each starting with a language code", word));
  if (word == "@step") {
    read_step(line, end);
  } else if (word == "@chapter" || word == "@take") {
    const bool chapter = word == "@chapter";
    if (std::exchange(chapter ? has_chapter_ : has_take_, true) || part_ != Part::head)
      say_(line, fmt::format("{} must appear only once, between @lesson and the first @step", word));
    (chapter ? scenario_.lesson->chapter : scenario_.lesson->take) = read_text(line, word, end);
  } else if (word == "@auto") {
    no_words(line, word, end);
    if (part_ != Part::head) say_(line, "@auto must come between @lesson and the first @step");
    scenario_.lesson->automatic = true;
  } else if (part_ == Part::head) {
    say_(line, fmt::format("'{}' must come after the first @step", word));
  } else if (word == "@show") {
    no_words(line, word, end);
    read_show(line, rest);
  } else if (word == "@speed") {
    no_words(line, word, end);
    read_speed(line, rest);
  } else if (word == "@ask") {
    read_ask(line, end);
  } else if (word == "@choice") {
    read_choice(line, rest, end);
  } else if (word == "@turn") {
    read_turn(line, end);
  } else if (word == "@pause") {
    read_pause(line, rest, end);
  } else if (word == "@goal") {
    read_goal(line, rest, end);
  } else {
    read_reveal(line, end);
  }
  return end;
}

void LessonReader::no_words(std::size_t line, std::string_view directive, std::size_t end) {
  if (end > line + 1) say_(line + 1, fmt::format("'{}' takes no indented text", directive));
}

void LessonReader::command() {
  if (!scenario_.lesson || told_early_command_) return;
  const std::size_t line = scenario_.steps.back().line - 1;
  if (part_ == Part::head) {
    say_(line, "this command must come after the first @step");
    told_early_command_ = true;
  } else if (part_ == Part::asked) {
    say_(line, "commands are not allowed between @ask and @reveal. Move this one before @ask or after @reveal");
  }
}

void LessonReader::read_lesson(std::size_t line, std::string_view rest, std::size_t end) {
  if (scenario_.lesson) return say_(line, fmt::format("a file can contain only one lesson. The other @lesson is on line {}", first_ + 1));
  if (!rest.empty())
    say_(line, "unexpected text after '@lesson'. Put the title on indented lines below, each starting with a language code");
  if (!scenario_.steps.empty()) say_(scenario_.steps.front().line - 1, "this command must come after @lesson");
  first_ = line;
  scenario_.lesson.emplace();
  scenario_.lesson->title = read_text(line, "@lesson", end);
}

void LessonReader::read_step(std::size_t line, std::size_t end) {
  end_step();
  LessonStep step;
  step.line = line + 1;
  step.text = read_text(line, "@step", end);
  step.begin = step.reveal = step.end = scenario_.steps.size();
  scenario_.lesson->steps.push_back(std::move(step));
  part_ = Part::step;
}

void LessonReader::read_show(std::size_t line, std::string_view rest) {
  if (rest.empty()) return say_(line, fmt::format("'@show' needs a target ({})", kShowable));
  while (!rest.empty()) {
    const std::size_t comma = std::min(rest.find(','), rest.size());
    const std::string_view item = trimmed(rest.substr(0, comma));
    rest = trimmed(rest.substr(std::min(comma + 1, rest.size())));
    const auto [kind, name] = word_and_rest(item);
    LessonTarget target;
    target.name = std::string(name);
    int broker = -1;
    const bool number = std::from_chars(name.data(), name.data() + name.size(), broker).ptr == name.data() + name.size() &&
        !name.empty() && broker >= 0;
    if (kind == "broker" && number) {
      target.kind = LessonTarget::Kind::broker;
    } else if (kind == "producer" && !name.empty()) {
      target.kind = LessonTarget::Kind::producer;
    } else if (kind == "consumer" && !name.empty()) {
      target.kind = LessonTarget::Kind::consumer;
    } else if (kind == "lanes" && !name.empty()) {
      target.kind = LessonTarget::Kind::consumer;
      target.lanes = true;
    } else if (kind == "records" && names_partition(name)) {
      target.kind = LessonTarget::Kind::partition;
      target.records = true;
    } else if ((name.empty() || number) && names_partition(kind)) {
      target.kind = LessonTarget::Kind::partition;
      target.name = std::string(item.substr(0, kind.size()));
      target.broker = broker;
    } else {
      say_(line, fmt::format("'@show' cannot show '{}' ({})", item, kShowable));
      continue;
    }
    scenario_.lesson->steps.back().show.push_back(std::move(target));
  }
}

void LessonReader::read_speed(std::size_t line, std::string_view rest) {
  const double speed = parse_double(rest).value_or(0);
  if (!(speed >= 0.01 && speed <= 1000))
    return say_(line, fmt::format("'{}' is not a valid speed (expected: 0.01 to 1000 virtual seconds per real second)", rest));
  scenario_.lesson->steps.back().speed = speed;
}

void LessonReader::read_ask(std::size_t line, std::size_t end) {
  LessonStep& step = scenario_.lesson->steps.back();
  if (step.turn) return say_(line, "@ask must come before @turn. The order is @ask, its choices, @turn, @reveal");
  if (step.question) return say_(line, fmt::format("a step can have only one question. The other @ask is on line {}", step.question->line));
  LessonQuestion question;
  question.line = line + 1;
  question.text = read_text(line, "@ask", end);
  step.question = std::move(question);
  step.reveal = scenario_.steps.size();
  part_ = Part::asked;
}

void LessonReader::read_choice(std::size_t line, std::string_view rest, std::size_t end) {
  LessonChoice choice;
  choice.line = line + 1;
  choice.right = to_lower(rest) == "right";
  if (!rest.empty() && !choice.right) say_(line, fmt::format("'@choice {}': only 'right' may follow '@choice'", rest));
  choice.text = read_text(line, "@choice", end);
  if (part_ != Part::asked) return say_(line, "'@choice' must be between @ask and @reveal");
  scenario_.lesson->steps.back().question->choices.push_back(std::move(choice));
}

void LessonReader::read_turn(std::size_t line, std::size_t end) {
  LessonStep& step = scenario_.lesson->steps.back();
  LessonTurn turn{line + 1, read_text(line, "@turn", end)};
  if (step.turn) return say_(line, fmt::format("a step can have only one @turn. The other is on line {}", step.turn->line));
  if (part_ == Part::revealed) return say_(line, "'@turn' must come before @reveal, whose first command is the learner's action");
  step.turn = std::move(turn);
  if (part_ == Part::asked) return;
  step.reveal = scenario_.steps.size();
  part_ = Part::turned;
}

void LessonReader::read_reveal(std::size_t line, std::size_t end) {
  LessonText text = read_text(line, "@reveal", end);
  if (part_ == Part::revealed) return say_(line, "this step already has a @reveal");
  if (part_ != Part::asked) return say_(line, "'@reveal' must come after an @ask and its choices");
  LessonQuestion& question = *scenario_.lesson->steps.back().question;
  question.reveal = std::move(text);
  const auto right = count_if(question.choices, [](const LessonChoice& c) { return c.right; });
  if (question.choices.size() < 2)
    say_(question.line - 1, fmt::format("this question has {}, but needs at least 2", counted(question.choices.size(), "choice")));
  else if (right == 0) say_(question.line - 1, "none of this question's choices is marked right (@choice right)");
  else if (right > 1) say_(question.line - 1, fmt::format("{} of this question's choices are marked right, but only one is allowed", right));
  part_ = Part::revealed;
}

void LessonReader::read_pause(std::size_t line, std::string_view rest, std::size_t end) {
  LessonStep& step = scenario_.lesson->steps.back();
  LessonPause pause{line + 1, scenario_.steps.size(), std::nullopt, read_text(line, "@pause", end)};
  for (const EventKindRow& row : kEventKinds)
    if (row.name == to_lower(rest)) pause.event = row.kind;
  if (!rest.empty() && !pause.event) say_(line, fmt::format("'{}' is not a kind of event", rest) + suggestion_or_all(to_lower(rest), event_kind_names()));
  const std::size_t previous = std::max(step.pauses.empty() ? step.begin : step.pauses.back().after, step.reveal);
  if (pause.after <= previous) return say_(line, "'@pause' must directly follow the command whose result it shows");
  step.pauses.push_back(std::move(pause));
}

void LessonReader::read_goal(std::size_t line, std::string_view rest, std::size_t end) {
  LessonStep& step = scenario_.lesson->steps.back();
  const Result<api::GoalCondition> condition = parse_goal(rest);
  if (!condition) return say_(line, condition.error().text.english());
  if (!step.goals.empty() && step.reveal != scenario_.steps.size())
    return say_(line, "the goals of a step must follow each other, before the commands of its solution");
  if (!step.question && !step.turn) step.reveal = scenario_.steps.size();
  step.goals.push_back({line + 1, condition.value(), end > line + 1 ? std::optional(read_text(line, "@goal", end)) : std::nullopt});
}

void LessonReader::end_step() {
  if (scenario_.lesson->steps.empty()) return;
  LessonStep& step = scenario_.lesson->steps.back();
  step.end = scenario_.steps.size();
  if (!step.question && !step.turn && step.goals.empty()) step.reveal = step.end;
  if (!step.goals.empty()) {
    const std::size_t line = step.goals.front().line - 1;
    const auto needs_action = [](const LessonGoal& goal) { return !api::forbids_an_event(goal.condition.kind); };
    if (step.question || step.turn) say_(line, "a step with a @goal cannot have an @ask or a @turn. Begin another @step for it");
    else if (none_of(step.goals, needs_action)) say_(line, "these goals are met from the start. Add one to reach, such as @goal online");
    else if (step.reveal == step.end) say_(line, "the commands of a solution must follow the goals");
  }
  if (step.turn) {
    const bool acts = step.reveal < step.end && !scenario_.steps[step.reveal].commands.empty() &&
                      cmd::sort_of(scenario_.steps[step.reveal].commands.front()) == cmd::Sort::act;
    if (!acts) say_(step.turn->line - 1, "the first command after @turn must be the learner's action, not a wait or a query");
  }
  if (part_ == Part::asked) say_(step.question->line - 1, "this question has no @reveal");
}

void LessonReader::finish() {
  if (!scenario_.lesson) return;
  end_step();
  if (scenario_.lesson->steps.empty()) return say_(first_, "this lesson has no @step");
  if (scenario_.steps.empty())
    return say_(first_, "this lesson has no commands. It must begin by creating a cluster (cluster brokers=3)");
  const ScenarioStep& first = scenario_.steps.front();
  if (!scenario_.continues_a_cluster && !first.commands.empty() && !holds_alternative<cmd::CreateCluster>(first.commands.front()))
    say_(first.line - 1, "a lesson must begin by creating a cluster (cluster brokers=3)");
}

LessonText LessonReader::read_text(std::size_t line, std::string_view directive, std::size_t end) {
  LessonText out;
  std::array<bool, kLessonLanguages.size()> seen{};
  std::string* text = nullptr;
  std::string ignored;
  std::size_t tag_indentation = SIZE_MAX;
  for (std::size_t i = line + 1; i < end; ++i) {
    std::string_view words = trimmed(scenario_.lines[i]);
    if (words.empty()) {
      if (text != nullptr && !text->empty() && !text->ends_with('\n')) *text += "\n\n";
      continue;
    }
    const std::string_view tag = language_tag(words);
    const std::size_t place = language_place(tag);
    // A continued line can begin like a language code, as in "ok: the write succeeded".
    if (!tag.empty() && (place < seen.size() || indentation_of(scenario_.lines[i]) <= tag_indentation)) {
      tag_indentation = indentation_of(scenario_.lines[i]);
      text = &ignored;
      if (place == kLessonLanguages.size())
        say_(i, fmt::format("'{}' is not a supported lesson language (expected: {})", tag, language_list()));
      else if (seen[place]) say_(i, fmt::format("'{}' is given twice for this {}", tag, directive));
      else text = &out.in[place];
      if (place < seen.size()) seen[place] = true;
      words = trimmed(words.substr(tag.size() + 1));
      if (words.empty()) continue;
    } else if (text == nullptr) {
      say_(i, fmt::format("this text of {} has no language code (expected: {}, each followed by a colon)", directive,
          language_list()));
      text = &ignored;
    }
    join_line(*text, words);
  }
  for (std::size_t place = 0; place < seen.size(); ++place) {
    while (out.in[place].ends_with('\n')) out.in[place].pop_back();
    if (seen[place] && out.in[place].empty())
      say_(line, fmt::format("the text of this {} in {} is empty", directive, kLessonLanguages[place]));
  }
  if (!is_among(seen, true)) say_(line, fmt::format("this {} has no text in {}", directive, fmt::join(kLessonLanguages, " or ")));
  return out;
}

}  // namespace hw::scenario
