// Properties of an edited lesson: saving changes no byte, and an edit changes only its own lines.
#include "core/scenario/editor/lesson_draft.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "where.h"

namespace hw::api::lesson_draft_test {

using Lines = std::vector<std::string>;

std::string bytes_of(const std::filesystem::path& path) {
  std::ifstream in(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

Lines lines_of(const std::string& text) {
  Lines lines;
  std::istringstream in(text);
  for (std::string line; std::getline(in, line);) lines.push_back(line);
  return lines;
}

/// Each lesson as it is, and as another author's editor would leave it.
std::vector<std::string> sources() {
  const std::filesystem::path tests(hw::tests::folder());
  std::vector<std::string> all{bytes_of(tests / "data/lessons/editor.hw")};
  for (const auto& entry : std::filesystem::directory_iterator(tests.parent_path() / "resources/lessons")) {
    if (entry.path().extension() == ".hw") all.push_back(bytes_of(entry.path()));
  }
  for (const std::string& plain : std::vector(all)) {
    std::string windows = "\xEF\xBB\xBF";
    std::string commented;
    bool follows_blank = true;
    for (const std::string& line : lines_of(plain)) {
      windows += line + "\r\n";
      const bool is_directive = line.starts_with('@');
      commented += (is_directive && follows_blank ? "# above\n\n" : "") + line + (is_directive ? "  # beside\n" : "\n");
      follows_blank = line.empty();
    }
    all.insert(all.end(), {windows, commented, plain.substr(0, plain.size() - 1)});
  }
  return all;
}

LessonDraft draft_of(const std::string& source) { return {read_lesson("a", source).value(), {}, source}; }

/// The lines of each text between their common beginning and their common end.
std::pair<Lines, Lines> changed_lines(const std::string& before, const std::string& after) {
  Lines left = lines_of(before);
  Lines right = lines_of(after);
  const auto [left_begin, right_begin] = std::ranges::mismatch(left, right);
  left.erase(left.begin(), left_begin);
  right.erase(right.begin(), right_begin);
  for (; !left.empty() && !right.empty() && left.back() == right.back(); right.pop_back()) left.pop_back();
  return {left, right};
}

std::vector<LessonText*> texts_of(scenario::Lesson& lesson) {
  std::vector<LessonText*> texts{&lesson.title};
  for (LessonStep& step : lesson.steps) {
    texts.push_back(&step.text);
    for (LessonPause& pause : step.pauses) texts.push_back(&pause.text);
    if (!step.question) continue;
    texts.insert(texts.end(), {&step.question->text, &step.question->reveal});
    for (LessonChoice& choice : step.question->choices) texts.push_back(&choice.text);
  }
  return texts;
}

TEST(LessonDraft, OpeningAndSavingChangesNoByte) {
  const std::vector<std::string> all = sources();
  ASSERT_GT(all.size(), 100U);
  for (const std::string& source : all) EXPECT_EQ(draft_of(source).text(), source);
  std::string wide = "\xFF\xFE";
  for (const char letter : all.front()) wide += {letter, '\0'};
  EXPECT_EQ(draft_of(wide).text(), wide);
}

TEST(LessonDraft, AnEditedTextChangesOnlyItsOwnLines) {
  const std::string typed = R"(3*2 {"id": 1} # `a`)";
  std::size_t turn = 0;
  for (const std::string& source : sources()) {
    const LessonDraft opened = draft_of(source);
    LessonDraft counted = opened;
    // The four forms of a lesson share its texts.
    for (std::size_t i = turn++ % 4; i < texts_of(counted.file().lesson).size(); i += 4) {
      LessonDraft draft = opened;
      const std::string old = std::exchange(texts_of(draft.file().lesson)[i]->in.front(), typed);
      const std::string saved = draft.text();
      const auto [removed, added] = changed_lines(source, saved);
      ASSERT_THAT(added, testing::ElementsAre(testing::HasSubstr("en: " + typed)));
      for (const std::string& line : removed) {
        const std::size_t begin = line.find_first_not_of(" \r", line.starts_with("  en:") ? 5 : 0);
        if (begin == std::string::npos) continue;
        ASSERT_THAT(old, testing::HasSubstr(line.substr(begin, line.find_last_not_of(" \r") + 1 - begin)));
      }
      ASSERT_EQ(texts_of(read_lesson("a", saved).value().lesson).at(i)->in.front(), typed);
    }
  }
}

TEST(LessonDraft, AQuestionThatIsRemovedAndAskedAgainReturnsToItsPlace) {
  for (const std::string& source : sources()) {
    LessonDraft draft = draft_of(source);
    for (std::size_t step = 0; step < draft.file().lesson.steps.size(); ++step) {
      const std::optional<LessonQuestion> question = draft.file().lesson.steps[step].question;
      if (!question) continue;
      draft.set_question(step, std::nullopt);
      EXPECT_FALSE(read_lesson("a", draft.text()).value().lesson.steps.at(step).question);
      draft.set_question(step, question);
      ASSERT_EQ(draft.text(), source);
    }
  }
}

TEST(LessonDraft, ARemovedStepLeavesTheCommandsThatLaterStepsNeed) {
  for (const std::string& source : sources()) {
    const LessonDraft opened = draft_of(source);
    const std::vector<LessonStep>& steps = opened.file().lesson.steps;
    for (std::size_t step = 0; steps.size() > 1 && step < steps.size(); ++step) {
      LessonDraft draft = opened;
      draft.remove_step(step);
      const Result<LessonFile> saved = read_lesson("a", draft.text());
      ASSERT_TRUE(saved.ok()) << saved.error().text << draft.text();
      EXPECT_EQ(saved.value().lesson.steps.size(), steps.size() - 1);
      EXPECT_EQ(saved.value().commands.size(), step + 1 == steps.size() ? steps[step].begin : opened.file().commands.size());
    }
  }
}

}  // namespace hw::api::lesson_draft_test
