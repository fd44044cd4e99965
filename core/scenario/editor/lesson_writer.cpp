// Writes a lesson in the form that lesson.cpp reads. All that was not edited is copied from the lines of its source.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "core/base/strings.h"
#include "core/base/text_lines.h"
#include "core/console/paste/command_input.h"
#include "core/language/reader.h"
#include "core/scenario/editor/lesson_draft.h"
#include "core/scenario/play/play.h"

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

/// A directive with its text, or a command with its expected output.
struct LessonPiece {
  /// Its line in the source, from 1, and its directive. A directive that has no line of its own in a lesson takes that of its
  /// step, or 0 before the first step.
  using Key = std::pair<std::size_t, std::string>;

  Key key;
  std::string head;
  LessonText text;
  std::optional<std::string> expected;
};

/// These directives mean the same wherever they are in their step, or before the first one.
bool has_no_order(const std::string& word) {
  return word == "@chapter" || word == "@take" || word == "@auto" || word == "@show" || word == "@speed";
}

class PieceList {
 public:
  explicit PieceList(const LessonFile& file) : file_(file) {
    const scenario::Lesson& lesson = file.lesson;
    add(0, "@lesson", lesson.title);
    if (!lesson.chapter.of("").empty()) add(0, "@chapter", lesson.chapter);
    if (!lesson.take.of("").empty()) add(0, "@take", lesson.take);
    if (lesson.automatic) add(0, "@auto", {});
    for (const LessonStep& step : lesson.steps) add_step(step);
  }

  std::vector<LessonPiece> pieces;

 private:
  void add(std::size_t line, const std::string& head, const LessonText& text) {
    pieces.push_back({{line, head.substr(0, head.find(' '))}, head, text});
  }

  void add_commands(const LessonStep& step, std::size_t begin, std::size_t end) {
    for (std::size_t i = begin; i < end; ++i) {
      const LessonCommand& command = file_.commands[i];
      pieces.push_back({{command.line, ""}, command.text, {}, command.expected});
      for (const LessonPause& pause : step.pauses) {
        if (pause.after == i + 1)
          add(pause.line, pause.event ? fmt::format("@pause {}", row_of(*pause.event).name) : "@pause", pause.text);
      }
    }
  }

  void add_step(const LessonStep& step) {
    add(step.line, "@step", step.text);
    std::vector<std::string> targets(step.show.size());
    std::ranges::transform(step.show, targets.begin(), target_text);
    if (!targets.empty()) add(step.line, fmt::format("@show {}", fmt::join(targets, ", ")), {});
    if (step.speed) add(step.line, fmt::format("@speed {}", *step.speed), {});
    add_commands(step, step.begin, step.reveal);
    if (step.question) {
      add(step.question->line, "@ask", step.question->text);
      for (const LessonChoice& choice : step.question->choices)
        add(choice.line, choice.right ? "@choice right" : "@choice", choice.text);
    }
    if (step.turn) add(step.turn->line, "@turn", step.turn->text);
    if (step.question) add(step.line, "@reveal", step.question->reveal);
    for (const LessonGoal& goal : step.goals)
      add(goal.line, "@goal " + goal_text(goal.condition), goal.hint.value_or(LessonText{}));
    add_commands(step, step.reveal, step.end);
  }

  const LessonFile& file_;
};

class LessonWriter {
 public:
  /// `source` is empty, or a valid lesson.
  explicit LessonWriter(const std::string& source) {
    if (source.empty()) return;
    source_ = out_ = read_text_lines("", source, SIZE_MAX).value();
    out_.lines.clear();
    if (!source_.lines.front().end.empty()) line_end_ = source_.lines.front().end;
    read_ = scenario::parse_scenario("", source).value();
    const LessonFile file = read_lesson("", source).value();
    for (LessonPiece& piece : PieceList(file).pieces) originals_[piece.key].piece = std::move(piece);
    std::size_t step_line = 0;
    for (const auto& [begin, end] : read_.spans) {
      const std::string line = to_lower(clean_command(read_.lines[begin]));
      const std::string word = line.starts_with('@') ? line.substr(0, line.find_first_of(" \t#")) : "";
      if (word == "@step" && step_line == 0) head_end_ = begin;
      if (word == "@step") step_line = begin + 1;
      const bool has_own_line = word != "@lesson" && word != "@reveal" && !has_no_order(word);
      originals_[{has_own_line ? begin + 1 : step_line, word}].begins.push_back(begin);
    }
  }

  std::string write(const std::vector<LessonPiece>& pieces) {
    const std::vector<const Original*> originals = match(pieces);
    for (std::size_t i = 0; i < pieces.size(); ++i) {
      if (pieces[i].key.second == "@step" && head_end_ > 0) finish_head();
      if (originals[i] == nullptr) {
        write_new(pieces[i]);
      } else if (!has_no_order(pieces[i].key.second)) {
        write_kept(pieces[i], *originals[i]);
      }
    }
    copy_lines_before(source_.lines.size());
    return encode_text_lines(out_);
  }

 private:
  struct Original {
    LessonPiece piece;
    /// A step can have several `@show`.
    std::vector<std::size_t> begins;
    bool is_kept = false;
  };
  /// Comments, blank lines and the directives without an order are loose. They move with the piece that follows them.
  enum class LineUse : std::uint8_t { loose, in_piece, deleted };

  /// Returns the original of each piece, or null for a new one.
  std::vector<const Original*> match(const std::vector<LessonPiece>& pieces) {
    std::vector<const Original*> found;
    for (const LessonPiece& piece : pieces) {
      const auto entry = originals_.find(piece.key);
      const bool is_new = entry == originals_.end() || entry->second.is_kept ||
                          (has_no_order(piece.key.second) &&
                           (piece.head != entry->second.piece.head || piece.text.in != entry->second.piece.text.in));
      if (!is_new) entry->second.is_kept = true;
      found.push_back(is_new ? nullptr : &entry->second);
    }
    uses_.assign(source_.lines.size(), LineUse::loose);
    for (const auto& [key, original] : originals_) {
      if (original.is_kept && has_no_order(key.second)) continue;
      for (const std::size_t begin : original.begins) {
        std::size_t end = read_.spans.at(begin);
        // A deleted piece takes one of the two blank lines around it.
        if (!original.is_kept && begin > 0 && is_blank(begin - 1) && end < uses_.size() && is_blank(end)) ++end;
        for (std::size_t line = begin; line < end; ++line) uses_[line] = original.is_kept ? LineUse::in_piece : LineUse::deleted;
      }
    }
    return found;
  }

  bool is_blank(std::size_t line) const { return trim(read_.lines[line]).empty(); }
  std::string indentation_of(std::size_t line) const {
    return read_.lines[line].substr(0, read_.lines[line].find_first_not_of(" \t"));
  }

  void put(TextLine line) {
    if (!out_.lines.empty() && out_.lines.back().end.empty()) out_.lines.back().end = line_end_;
    if (std::exchange(needs_blank_, false) && !out_.lines.empty() && !trim(out_.lines.back().text).empty() &&
        !trim(line.text).empty())
      out_.lines.push_back({"", line_end_});
    out_.lines.push_back(std::move(line));
  }
  void put(std::string_view text) {
    for (std::string& line : scenario::split_list(text, '\n')) put({std::move(line), line_end_});
  }

  void copy_lines_before(std::size_t line) {
    std::size_t first = line;
    while (first > 0 && uses_[first - 1] != LineUse::in_piece) --first;
    // Only a blank line ends an expected output.
    if (first != position_ && ends_with_output_) needs_blank_ = true;
    for (; first < line; ++first) {
      if (uses_[first] == LineUse::loose) put(source_.lines[first]);
    }
  }

  /// The lines before the source's first step stay before the first one, whichever that is now.
  void finish_head() {
    copy_lines_before(head_end_);
    std::fill_n(uses_.begin(), std::exchange(head_end_, 0), LineUse::in_piece);
  }

  void write_text(const std::string& indentation, std::size_t language, const std::string& text) {
    std::string lead = fmt::format("{}{}: ", indentation, kLessonLanguages.at(language));
    for (const std::string& paragraph : scenario::split_list(text, '\n')) {
      if (!trim(paragraph).empty()) put(std::exchange(lead, '\n' + indentation + "  ") + std::string(trim(paragraph)));
    }
  }

  void write_command(const std::string& indentation, const LessonPiece& piece) {
    put(indentation + piece.head);
    if (!piece.expected) return;
    const std::string& lines = *piece.expected;
    const bool has_blank_line = ('\n' + lines + '\n').contains("\n\n") && !lines.empty();
    put(has_blank_line ? fmt::format("----\n----\n{}\n----\n----", lines) : lines.empty() ? "----" : "----\n" + lines);
    needs_blank_ = true;
  }

  void write_new(const LessonPiece& piece) {
    // A directive would take a following line with a deeper indentation for its text.
    std::size_t next = position_;
    while (next < uses_.size() && (is_blank(next) || uses_[next] == LineUse::deleted)) ++next;
    const std::string indentation = next < uses_.size() ? indentation_of(next) : "";
    const bool has_text = !piece.text.of("").empty();
    if (has_text || std::exchange(ends_with_output_, false)) needs_blank_ = true;
    if (piece.key.second.empty()) return write_command(indentation, piece);
    put(indentation + piece.head);
    for (std::size_t i = 0; i < kLessonLanguages.size(); ++i) write_text(indentation + "  ", i, piece.text.in.at(i));
    needs_blank_ = has_text;
  }

  void write_kept(const LessonPiece& piece, const Original& original) {
    const std::size_t begin = original.begins.front();
    const std::size_t end = read_.spans.at(begin);
    copy_lines_before(begin);
    position_ = end;
    ends_with_output_ = piece.expected.has_value();
    const bool is_same_head = piece.head == original.piece.head;
    if (piece.key.second.empty() && (!is_same_head || piece.expected != original.piece.expected))
      return write_command(indentation_of(begin), piece);
    const std::string& line = read_.lines[begin];
    if (is_same_head) {
      put(source_.lines[begin]);
    } else {
      put(indentation_of(begin) + piece.head + line.substr(without_comment(line).find_last_not_of(" \t") + 1));
    }
    write_edited_texts(piece.text, original.piece.text, begin, end);
  }

  /// The language whose text begins at that line, if one does.
  std::optional<std::size_t> language_at(std::size_t line) const {
    const std::string_view words = trim(read_.lines[line]);
    const std::size_t colon = std::min(words.find(':'), words.size());
    const auto* language = std::ranges::find(kLessonLanguages, words.substr(0, colon));
    if (language == kLessonLanguages.end() || colon == words.size() || !trim(words.substr(colon + 1, 1)).empty())
      return std::nullopt;
    return language - kLessonLanguages.begin();
  }

  void write_edited_texts(const LessonText& text, const LessonText& before, std::size_t begin, std::size_t end) {
    std::string indentation = indentation_of(begin) + "  ";
    bool is_replaced = false;
    for (std::size_t line = begin + 1; line < end; ++line) {
      if (const std::optional<std::size_t> language = language_at(line)) {
        indentation = indentation_of(line);
        is_replaced = text.in.at(*language) != before.in.at(*language);
        if (is_replaced) write_text(indentation, *language, text.in.at(*language));
      }
      if (!is_replaced) put(source_.lines[line]);
    }
    for (std::size_t i = 0; i < kLessonLanguages.size(); ++i) {
      if (before.in.at(i).empty()) write_text(indentation, i, text.in.at(i));
    }
  }

  TextLines source_;
  scenario::Scenario read_;
  std::map<LessonPiece::Key, Original> originals_;
  std::vector<LineUse> uses_;
  TextLines out_;
  std::string line_end_ = "\n";
  /// The end of the last piece that was taken from the source.
  std::size_t position_ = 0;
  std::size_t head_end_ = 0;
  bool ends_with_output_ = false;
  bool needs_blank_ = false;
};

}  // namespace

std::string LessonDraft::text() const { return LessonWriter(source_).write(PieceList(file_).pieces); }

}  // namespace hw::api
