// Lessons: what is read out of a file, and the sentence for each fault. The lessons of the program themselves.
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include <gmock/gmock.h>

#include "core/scenario/play/lesson_file.h"
#include "core/scenario/editor/lesson_draft.h"
#include "core/explain/lesson_numbers.h"
#include "core/scenario/play/play.h"
#include "where.h"

namespace hw::scenario {
namespace lesson_test {

using testing::HasSubstr;
using testing::Not;

std::string words(const std::string& directive, const std::string& text) {
  return directive + "\n  en: " + text + "\n  zh_TW: " + text + " 繁\n  zh_CN: " + text + " 简\n";
}

const std::string kHead = words("@lesson", "Title") + "\n";
const std::string kFirst = words("@step", "First") + "cluster brokers=2\n";
const std::string kAsk = words("@ask", "Who?") + words("@choice", "One") + words("@choice right", "Two");

Lesson read(const std::string& text) {
  Result<Scenario> scenario = parse_scenario("l.hw", text);
  EXPECT_TRUE(scenario.ok()) << scenario.error().text;
  EXPECT_TRUE(scenario.value().lesson.has_value());
  return *scenario.value().lesson;
}

std::string faults(const std::string& text) {
  const Result<Scenario> scenario = parse_scenario("l.hw", text);
  EXPECT_FALSE(scenario.ok()) << "no fault was found";
  return scenario.ok() ? "" : scenario.error().text.english();
}

TEST(Lesson, DirectivesHaveCommentsAndAnyLetterCase) {
  const Lesson lesson = read("@LESSON # title\n  en: One # two\n@Step\t# first\n  en: First\n@show Broker 1 # the leader\n@speed 2 # fast\n"
                             "cluster brokers=2\n@pause ISR_shrunk # why\n  en: Look\n");
  EXPECT_EQ(lesson.title.of("zh_TW"), "One # two");
  EXPECT_EQ(lesson.steps.at(0).show.at(0).name, "1");
  EXPECT_EQ(lesson.steps.at(0).speed, 2);
  EXPECT_EQ(lesson.steps.at(0).pauses.at(0).event, EventKind::isr_shrunk);
}

TEST(Lesson, StepsHoldTheirCommandsAndQuestions) {
  const Lesson lesson = read(kHead + words("@chapter", "Chapter") + words("@take", "Remember") + kFirst + "@show broker 1, t-0, producer p, consumer c\n@speed 0.25\n" +
                             "topic create t assignment=1:0\ndescribe t\n----\nTopic: t\n\n" + kAsk + words("@reveal", "Two it is") +
                             "kill broker 0\nadvance 1s\n" + words("@step", "Second") + "advance 2s\n");
  EXPECT_EQ(lesson.title.of("en"), "Title");
  EXPECT_EQ(lesson.chapter.of("zh_CN"), "Chapter 简");
  EXPECT_EQ(lesson.take.of("zh_TW"), "Remember 繁");
  ASSERT_EQ(lesson.steps.size(), 2u);
  const LessonStep& first = lesson.steps[0];
  EXPECT_EQ(first.text.of("zh_TW"), "First 繁");
  EXPECT_EQ(first.begin, 0u);
  EXPECT_EQ(first.reveal, 3u);
  EXPECT_EQ(first.end, 5u);
  EXPECT_EQ(first.speed, 0.25);
  ASSERT_EQ(first.show.size(), 4u);
  EXPECT_EQ(first.show[0].kind, LessonTarget::Kind::broker);
  EXPECT_EQ(first.show[0].name, "1");
  EXPECT_EQ(first.show[1].kind, LessonTarget::Kind::partition);
  EXPECT_EQ(first.show[1].name, "t-0");
  EXPECT_EQ(first.show[3].kind, LessonTarget::Kind::consumer);
  ASSERT_TRUE(first.question.has_value());
  ASSERT_EQ(first.question->choices.size(), 2u);
  EXPECT_FALSE(first.question->choices[0].right);
  EXPECT_TRUE(first.question->choices[1].right);
  EXPECT_EQ(first.question->reveal.of("en"), "Two it is");
  EXPECT_EQ(lesson.steps[1].begin, 5u);
  EXPECT_EQ(lesson.steps[1].reveal, 6u);
  EXPECT_EQ(lesson.steps[1].end, 6u);
  EXPECT_FALSE(lesson.steps[1].question.has_value());
}

TEST(Lesson, TextsRunOverLinesAndParagraphs) {
  const Lesson lesson = read(
      "@lesson\n  en: A\n  zh_TW: 甲\n  zh_CN: 甲\n@step\n"
      "  en:\n    one two\n    three: four\n\n\n    New paragraph,\n\tby a tab.\n"
      "  zh_TW: 訊息\n    寫到這裡，\n    broker 2\n    停止\n    「好」\n"
      "  zh_CN: 用 `acks`\n    写入\n    “好”\n    了\n\ncluster brokers=1\n");
  EXPECT_EQ(lesson.steps[0].text.of("en"), "one two three: four\n\nNew paragraph, by a tab.");
  EXPECT_EQ(lesson.steps[0].text.of("zh_TW"), "訊息寫到這裡，broker 2 停止「好」");
  EXPECT_EQ(lesson.steps[0].text.of("zh_CN"), "用 `acks` 写入“好”了");
}

TEST(Lesson, ShowNamesSeveralThings) {
  const Lesson lesson = read(kHead + kFirst + "@show broker 0, t-0,t-11 2 , producer the orders\n@show consumer c1, records t-3\n");
  const std::vector<LessonTarget>& show = lesson.steps[0].show;
  ASSERT_EQ(show.size(), 6u);
  EXPECT_EQ(show[0].kind, LessonTarget::Kind::broker);
  EXPECT_EQ(show[1].kind, LessonTarget::Kind::partition);
  EXPECT_EQ(show[1].broker, -1);
  EXPECT_EQ(show[2].name, "t-11");
  EXPECT_EQ(show[2].broker, 2);
  EXPECT_EQ(show[3].name, "the orders");
  EXPECT_EQ(show[4].kind, LessonTarget::Kind::consumer);
  EXPECT_FALSE(show[1].records);
  EXPECT_EQ(show[5].kind, LessonTarget::Kind::partition);
  EXPECT_EQ(show[5].name, "t-3");
  EXPECT_TRUE(show[5].records);
  for (const char* wrong : {"t-0 two", "t-0 -1", "t- 1", "t 1", "broker -1"})
    EXPECT_THAT(faults(kHead + kFirst + "@show " + wrong + "\n"), HasSubstr("'@show' cannot show '")) << wrong;
}

TEST(Lesson, ATurnStandsBeforeTheActThatItAsksFor) {
  const std::string turn = words("@turn", "Kill it");
  const Lesson lesson = read(kHead + kFirst + kAsk + turn + words("@reveal", "So") + "kill broker 0\nadvance 1s\n" + words("@step", "Next") +
                             "advance 1s\n" + turn + "start broker 0\nadvance 2s\n");
  ASSERT_TRUE(lesson.steps[0].turn && lesson.steps[1].turn);
  EXPECT_EQ(lesson.steps[0].turn->text.of("en"), "Kill it");
  EXPECT_EQ(lesson.steps[0].reveal, 1u);
  EXPECT_EQ(lesson.steps[1].reveal, 4u);
  EXPECT_EQ(lesson.steps[1].end, 6u);
  EXPECT_THAT(faults(kHead + kFirst + turn + "advance 1s\n"), HasSubstr("the first command after @turn must be the learner's action"));
  EXPECT_THAT(faults(kHead + kFirst + turn + "kill broker 0\n" + turn), HasSubstr("a step can have only one @turn"));
  EXPECT_THAT(faults(kHead + kFirst + kAsk + words("@reveal", "So") + turn + "kill broker 0\n"), HasSubstr("'@turn' must come before @reveal"));
}

TEST(Lesson, NumbersOfTheRunAreNamedNotTyped) {
  const Lesson lesson = read(kHead + words("@step", "It is {behind t-0 2} behind, {lost web} are lost") + "cluster brokers=2\n");
  EXPECT_EQ(lesson.steps[0].text.of("en"), "It is {behind t-0 2} behind, {lost web} are lost");
  for (const char* text : {"{many web}", "{lost web", R"({"id": 1})"})
    EXPECT_EQ(read(kHead + words("@step", text) + "cluster brokers=2\n").steps[0].text.of("en"), text);
}

TEST(Lesson, LanguageIsTheNearestThatThereIs) {
  const Lesson lesson = read(kHead + kFirst);
  for (const char* name : {"zh_TW", "zh_HK", "zh_MO", "zh_Hant_TW"}) EXPECT_EQ(lesson.title.of(name), "Title 繁") << name;
  for (const char* name : {"zh_CN", "zh_SG", "zh"}) EXPECT_EQ(lesson.title.of(name), "Title 简") << name;
  for (const char* name : {"en", "en_GB", "de_DE", "C", ""}) EXPECT_EQ(lesson.title.of(name), "Title") << name;
}

TEST(Lesson, PlainScenariosAreNone) {
  const Result<Scenario> scenario = parse_scenario("l.hw", "cluster brokers=2\n");
  ASSERT_TRUE(scenario.ok());
  EXPECT_FALSE(scenario.value().lesson.has_value());
  EXPECT_FALSE(api::holds_lesson("cluster brokers=2\n# me@home\n"));
  EXPECT_TRUE(api::holds_lesson("# x\n" + kHead));
  const auto file = api::read_lesson("l.hw", "cluster brokers=2\n");
  ASSERT_FALSE(file.ok());
  EXPECT_THAT(file.error().text.english(), HasSubstr("l.hw: this scenario is not a lesson"));
}

TEST(Lesson, OneLanguageStandsInForTheOthers) {
  EXPECT_TRUE(api::read_lesson("l.hw", "@lesson\n  en: A\n" + kFirst).ok());
  EXPECT_EQ((scenario::LessonText{{"A", "", ""}}.of("zh_TW")), "A");
  EXPECT_EQ((scenario::LessonText{{"A", "甲", ""}}.of("zh_CN")), "甲");
  EXPECT_EQ((scenario::LessonText{{"", "", "乙"}}.of("en")), "乙");
}

TEST(Lesson, BuiltInLessonsHaveEveryLanguage) {
  int lessons = 0;
  for (const auto& file : std::filesystem::recursive_directory_iterator(std::filesystem::path(hw::tests::folder()).parent_path() / "resources")) {
    if (file.path().extension() != ".hw") continue;
    std::map<std::string, int> texts;
    std::ifstream in(file.path());
    for (std::string word; in >> word;) ++texts[word];
    EXPECT_EQ(texts["zh_TW:"], texts["en:"]) << file.path();
    EXPECT_EQ(texts["zh_CN:"], texts["en:"]) << file.path();
    lessons += texts["en:"] > 0;
  }
  EXPECT_GT(lessons, 10);
}

TEST(Lesson, AutoBelongsToTheHeadAndSurvivesTheEditor) {
  const Result<api::LessonFile> read = api::read_lesson("l.hw", kHead + "@Auto # a demo\n" + kFirst);
  ASSERT_TRUE(read.ok());
  const std::string written = api::LessonDraft(read.value(), {Time{}}, "").text();
  EXPECT_TRUE(api::read_lesson("l.hw", written).value().lesson.automatic) << written;
  EXPECT_FALSE(api::read_lesson("l.hw", kHead + kFirst).value().lesson.automatic);
  EXPECT_THAT(faults(kHead + kFirst + "@auto\n"), HasSubstr("@auto must come between @lesson and the first @step"));
}

TEST(Lesson, APlaceholderWithoutEvidenceHasNoNumber) {
  api::Snapshot before;
  before.producers.resize(2);
  before.producers[0].name = "a";
  before.producers[1].name = "b";
  before.producers[0].ledger.acked = 3;
  api::Snapshot now = before;
  now.producers[0].ledger.acked = 10;
  now.producers[1].ledger.acked = 100;
  EXPECT_EQ(explain::lesson_number("acknowledged", "a b", now, nullptr), 110);
  EXPECT_EQ(explain::lesson_number("acknowledged", "a at pause", now, &before), 3);
  EXPECT_EQ(explain::lesson_number("acknowledged", "a since pause", now, &before), 7);
  for (const char* subject : {"a at pause", "a since pause", "a c", "c"})
    EXPECT_EQ(explain::lesson_number("acknowledged", subject, now, nullptr), std::nullopt) << subject;
  EXPECT_EQ(explain::lesson_number("moved", "orders", now, &before), std::nullopt);
}

TEST(Lesson, FaultsOfTextsNameLineAndRule) {
  EXPECT_EQ(faults("@lesson\n" + kFirst), "l.hw:1: this @lesson has no text in en or zh_TW or zh_CN");
  EXPECT_EQ(faults("@lesson\n  en: A\n  zh_TW:\n  zh_CN: 甲\n" + kFirst), "l.hw:1: the text of this @lesson in zh_TW is empty");
  EXPECT_THAT(faults(kHead + "@step\n  en: A\n  zh-TW: 甲\n  zh_CN: 甲\ncluster brokers=1\n"),
              HasSubstr("l.hw:8: 'zh-TW' is not a supported lesson language (expected: en, zh_TW, zh_CN)"));
  EXPECT_EQ(faults(kHead + "@step\n  en: A\n  zh_TW: 甲\n  zh_CN: 甲\n  en: B\ncluster brokers=1\n"),
            "l.hw:10: 'en' is given twice for this @step");
  EXPECT_EQ(faults(kHead + "@step\n  Hello\n  en: A\n  zh_TW: 甲\n  zh_CN: 甲\ncluster brokers=1\n"),
            "l.hw:7: this text of @step has no language code (expected: en, zh_TW, zh_CN, each followed by a colon)");
  EXPECT_THAT(faults(kHead + "@step Hello\n  en: A\n  zh_TW: 甲\n  zh_CN: 甲\ncluster brokers=1\n"),
              HasSubstr("l.hw:6: unexpected text after '@step'"));
}

TEST(Lesson, FaultsOfDirectivesNameLineAndRule) {
  EXPECT_EQ(faults(kHead + "@sept\n" + kFirst), "l.hw:6: unknown directive '@sept'; did you mean '@step'?");
  EXPECT_THAT(faults(kHead + "@coffee\n" + kFirst), HasSubstr("l.hw:6: unknown directive '@coffee' (expected: @lesson, @chapter, @take, @step"));
  EXPECT_EQ(faults(kFirst), "l.hw:1: '@step' appears before @lesson. A lesson must begin with @lesson");
  EXPECT_EQ(faults(kHead + kHead + kFirst), "l.hw:6: a file can contain only one lesson. The other @lesson is on line 1");
  EXPECT_EQ(faults(kHead + kFirst + words("@chapter", "C")), "l.hw:11: @chapter must appear only once, between @lesson and the first @step");
  EXPECT_EQ(faults(kHead + words("@take", "A") + words("@take", "B") + kFirst), "l.hw:10: @take must appear only once, between @lesson and the first @step");
  EXPECT_EQ(faults(kHead + "@speed 2\n" + kFirst), "l.hw:6: '@speed' must come after the first @step");
  EXPECT_EQ(faults(kHead + kFirst + "@speed fast\n"), "l.hw:11: 'fast' is not a valid speed (expected: 0.01 to 1000 virtual seconds per real second)");
  EXPECT_THAT(faults(kHead + kFirst + "@speed 0\n"), HasSubstr("'0' is not a valid speed"));
  EXPECT_EQ(faults(kHead + kFirst + "@show\n"), "l.hw:11: '@show' needs a target (expected: broker 0, test_repli-0, test_repli-0 1 for its replica on broker 1, producer P, consumer C, records test_repli-0)");
  EXPECT_THAT(faults(kHead + kFirst + "@show broker two\n"), HasSubstr("l.hw:11: '@show' cannot show 'broker two'"));
  EXPECT_THAT(faults(kHead + kFirst + "@show t\n"), HasSubstr("l.hw:11: '@show' cannot show 't'"));
  EXPECT_EQ(faults(kHead + kFirst + "@show t-0\n  en: x\n"), "l.hw:12: '@show' takes no indented text");
  EXPECT_EQ(faults(kHead), "l.hw:1: this lesson has no @step");
}

TEST(Lesson, FaultsOfQuestionsNameLineAndRule) {
  EXPECT_EQ(faults(kHead + kFirst + kAsk), "l.hw:11: this question has no @reveal");
  EXPECT_EQ(faults(kHead + kFirst + kAsk + words("@step", "S")), "l.hw:11: this question has no @reveal");
  EXPECT_EQ(faults(kHead + kFirst + kAsk + kAsk), "l.hw:23: a step can have only one question. The other @ask is on line 11\nl.hw:11: this question has no @reveal");
  EXPECT_EQ(faults(kHead + kFirst + words("@ask", "Q") + words("@choice right", "A") + words("@reveal", "R")),
            "l.hw:11: this question has 1 choice, but needs at least 2");
  EXPECT_EQ(faults(kHead + kFirst + words("@ask", "Q") + words("@choice", "A") + words("@choice", "B") + words("@reveal", "R")),
            "l.hw:11: none of this question's choices is marked right (@choice right)");
  EXPECT_EQ(faults(kHead + kFirst + kAsk + words("@choice right", "C") + words("@reveal", "R")),
            "l.hw:11: 2 of this question's choices are marked right, but only one is allowed");
  EXPECT_THAT(faults(kHead + kFirst + kAsk + words("@choice 3", "C") + words("@reveal", "R")),
              HasSubstr("l.hw:23: '@choice 3': only 'right' may follow '@choice'"));
  EXPECT_EQ(faults(kHead + kFirst + words("@choice", "C")), "l.hw:11: '@choice' must be between @ask and @reveal");
  EXPECT_EQ(faults(kHead + kFirst + words("@reveal", "R")), "l.hw:11: '@reveal' must come after an @ask and its choices");
  EXPECT_EQ(faults(kHead + kFirst + kAsk + words("@reveal", "R") + words("@reveal", "R")), "l.hw:27: this step already has a @reveal");
}

TEST(Lesson, FaultsOfCommandsNameLineAndRule) {
  EXPECT_EQ(faults(kHead + "cluster brokers=1\nadvance 1s\n" + kFirst), "l.hw:6: this command must come after the first @step");
  EXPECT_EQ(faults("cluster brokers=1\n" + kHead + kFirst), "l.hw:1: this command must come after @lesson");
  EXPECT_EQ(faults(kHead + kFirst + kAsk + "kill broker 0\n" + words("@reveal", "R")),
            "l.hw:23: commands are not allowed between @ask and @reveal. Move this one before @ask or after @reveal");
  EXPECT_EQ(faults(kHead + words("@step", "S") + "advance 1s\n"), "l.hw:10: a lesson must begin by creating a cluster (cluster brokers=3)");
  EXPECT_THAT(faults(kHead + words("@step", "S")), HasSubstr("l.hw:1: this lesson has no commands"));
  EXPECT_THAT(faults(kHead + kFirst + "make coffee\n"), HasSubstr("l.hw:11: unknown command 'make'"));
}

TEST(Lesson, PlayRunsItsCommandsAndTellsItsFaults) {
  const std::filesystem::path folder = std::filesystem::path(testing::TempDir()) / "lesson_play";
  std::filesystem::create_directories(folder);
  const auto play_text = [&](const std::string& text, std::string* err) {
    const std::string path = (folder / "l.hw").string();
    std::ofstream(path, std::ios::binary) << text;
    std::ostringstream out, faulty;
    const int code = play({path}, {}, out, faulty);
    *err = faulty.str();
    return code;
  };
  std::string err;
  const std::string lesson = kHead + kFirst + "topic create t\n----\nCreated topic t.\n\n" + kAsk + words("@reveal", "R") + "topics\n----\n";
  EXPECT_EQ(play_text(lesson + "t\n", &err), 0) << err;
  EXPECT_EQ(play_text(lesson + "u\n", &err), 1);
  EXPECT_THAT(err, HasSubstr("the output of `topics`"));
  EXPECT_EQ(play_text(lesson + "t\n\n@step\n", &err), 2);
  EXPECT_THAT(err, HasSubstr("this @step has no text in en"));
  std::filesystem::remove_all(folder);
}

// --- the lessons of the program ------------------------------------------------------------------------------------------------

std::vector<std::filesystem::path> lesson_files() {
  std::vector<std::filesystem::path> out;
  const auto folder = std::filesystem::path(hw::tests::folder()).parent_path() / "resources" / "lessons";
  for (const auto& entry : std::filesystem::directory_iterator(folder))
    if (entry.path().extension() == ".hw") out.push_back(entry.path());
  std::sort(out.begin(), out.end());
  return out;
}

std::string bytes_of(const std::filesystem::path& path) {
  std::ifstream in(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

bool has_chinese(const std::string& text) {
  // The first byte of U+4E00 to U+9FFF is 0xE4 to 0xE9.
  return std::any_of(text.begin(), text.end(), [](char c) {
    return static_cast<unsigned char>(c) >= 0xE4 && static_cast<unsigned char>(c) <= 0xE9;
  });
}

/// Words of one region that the other writes otherwise (docs/glossary.md).
const std::vector<std::string> kOnlyCn{"分区", "选举", "生产者", "消费者", "事务", "丢失", "消息", "集群", "日志", "确认", "启动", "发送", "网络", "这", "个", "时"};
const std::vector<std::string> kOnlyTw{"分割區", "選舉", "生產者", "消費者", "交易", "遺失", "訊息", "叢集", "日誌", "確認", "啟動", "傳送", "網路", "這", "個", "時"};

void expect_languages(const std::string& where, const LessonText& text) {
  EXPECT_FALSE(has_chinese(text.of("en"))) << where << ": " << text.of("en");
  EXPECT_NE(text.of("zh_TW"), text.of("en")) << where;
  EXPECT_NE(text.of("zh_CN"), text.of("en")) << where;
  EXPECT_TRUE(has_chinese(text.of("zh_TW"))) << where << ": " << text.of("zh_TW");
  EXPECT_TRUE(has_chinese(text.of("zh_CN"))) << where << ": " << text.of("zh_CN");
  for (const std::string& word : kOnlyCn) EXPECT_THAT(text.of("zh_TW"), Not(HasSubstr(word))) << where;
  for (const std::string& word : kOnlyTw) EXPECT_THAT(text.of("zh_CN"), Not(HasSubstr(word))) << where;
  // What stands in backquotes is never translated.
  const auto code = [](const std::string& t) {
    std::multiset<std::string> out;
    for (std::size_t at = 0; (at = t.find('`', at)) != std::string::npos;) {
      const std::size_t end = t.find('`', at + 1);
      if (end == std::string::npos) {
        ADD_FAILURE() << "a backquote is not closed: " << t;
        break;
      }
      out.insert(t.substr(at, end - at));
      at = end + 1;
    }
    return out;
  };
  EXPECT_EQ(code(text.of("zh_TW")), code(text.of("zh_CN"))) << where;
  EXPECT_EQ(code(text.of("en")), code(text.of("zh_CN"))) << where;
}

TEST(Lessons, APauseFollowsACommandAndMayNameAnEvent) {
  const Lesson lesson = read(kHead + kFirst + words("@pause", "State") + "advance 1s\n" + words("@pause isr_shrunk", "Event"));
  const std::vector<LessonPause>& pauses = lesson.steps.at(0).pauses;
  ASSERT_EQ(pauses.size(), 2u);
  EXPECT_EQ(pauses[0].after, 1u);
  EXPECT_EQ(pauses[0].event, std::nullopt);
  EXPECT_EQ(pauses[1].after, 2u);
  EXPECT_EQ(pauses[1].event, EventKind::isr_shrunk);
  EXPECT_THAT(faults(kHead + kFirst + words("@pause isr_shrank", "P")), HasSubstr("is not a kind of event; did you mean 'isr_shrunk'?"));
  const std::string pause = words("@pause", "P");
  for (const std::string& misplaced : {pause + pause, words("@step", "S") + pause, kAsk + words("@reveal", "R") + pause})
    EXPECT_THAT(faults(kHead + kFirst + misplaced), HasSubstr("'@pause' must directly follow the command"));
}

TEST(Lessons, GoalsComeBetweenTheSetupAndASolution) {
  const Lesson lesson = read(kHead + kFirst + "@goal Retired 1\n" + words("@goal no-loss", "Hint") + "stop broker 1\n");
  const LessonStep& step = lesson.steps.at(0);
  EXPECT_EQ(std::tuple(step.reveal, step.end, step.goals.at(0).condition.number), std::tuple(1u, 2u, 1));
  EXPECT_EQ(step.goals.at(1).hint.value().of("en"), "Hint");
  const std::map<std::string, std::string> mistakes{{"@goal healthy\nsettle\n", "'healthy' is not a goal (expected: no-loss,"},
                                                    {"@goal retired x\nsettle\n", "needs a whole number"},
                                                    {"@goal writing\nsettle\n", "needs the name of a producer"},
                                                    {"@goal no-loss\nsettle\n", "met from the start"},
                                                    {"@goal online\n", "a solution must follow"},
                                                    {"@goal online\nsettle\n@goal no-loss\n", "must follow each other"},
                                                    {"@goal online\n" + kAsk + words("@reveal", "R") + "settle\n", "cannot have an @ask"}};
  for (const auto& [text, fault] : mistakes) EXPECT_THAT(faults(kHead + kFirst + text), HasSubstr(fault));
}

TEST(Lessons, AtLeastNineteen) { EXPECT_GE(lesson_files().size(), 19u); }

TEST(Lessons, EachHasAllLanguagesAndAsks) {
  for (const auto& path : lesson_files()) {
    const Result<api::LessonFile> file = api::read_lesson(path.filename().string(), bytes_of(path));
    ASSERT_TRUE(file.ok()) << file.error().text;
    const Lesson& lesson = file.value().lesson;
    const std::string name = file.value().name;
    expect_languages(name + " title", lesson.title);
    expect_languages(name + " chapter", lesson.chapter);
    expect_languages(name + " take", lesson.take);
    bool asks = false, checked = false, lets_act = false;
    for (const LessonStep& step : lesson.steps) {
      const std::string where = name + ":" + std::to_string(step.line);
      expect_languages(where, step.text);
      for (const LessonPause& pause : step.pauses) expect_languages(name + ":" + std::to_string(pause.line), pause.text);
      for (const LessonGoal& goal : step.goals)
        if (goal.hint) expect_languages(name + ":" + std::to_string(goal.line), *goal.hint);
      asks = asks || !step.goals.empty();
      lets_act = lets_act || step.turn || !step.goals.empty();
      if (step.turn) expect_languages(where + " turn", step.turn->text);
      if (!step.question) continue;
      asks = true;
      expect_languages(where + " question", step.question->text);
      expect_languages(where + " reveal", step.question->reveal);
      for (const LessonChoice& choice : step.question->choices) {
        const std::string at = name + ":" + std::to_string(choice.line);
        EXPECT_NE(choice.text.of("zh_TW"), choice.text.of("en")) << at;
        expect_languages(at, choice.text);
      }
      // What the answer claims is shown by the commands behind it.
      EXPECT_LT(step.reveal, step.end) << where << ": the reveal runs no command";
    }
    for (const api::LessonCommand& command : file.value().commands) checked = checked || command.expected;
    EXPECT_TRUE(asks) << name << " asks nothing";
    EXPECT_TRUE(lets_act) << name << " lets nobody act";
    EXPECT_TRUE(checked) << name << " expects nothing of the cluster";
  }
}

void expect_one_short_sentence(const std::string& where, const LessonText& text) {
  constexpr std::ptrdiff_t kWordsMax = 25;
  const std::string english = text.of("en");
  EXPECT_LE(std::ranges::count(english, ' ') + 1, kWordsMax) << where << ": " << english;
  for (const char* end : {". ", "? ", "! ", "\n"}) EXPECT_THAT(english, Not(HasSubstr(end))) << where;
  for (const char* language : {"zh_TW", "zh_CN"}) {
    const std::string chinese = text.of(language);
    for (const std::string end : {"。", "？", "！"})
      EXPECT_THAT(chinese.find(end), testing::AnyOf(std::string::npos, chinese.size() - end.size())) << where << ": " << chinese;
  }
}

TEST(Lessons, TheFirstTwelveSayOneShortSentenceAtATime) {
  const std::vector<std::filesystem::path> files = lesson_files();
  for (std::size_t i = 0; i < 12; ++i) {
    const std::string name = files.at(i).filename().string();
    const Lesson lesson = read(bytes_of(files.at(i)));
    EXPECT_LE(lesson.steps.size(), 12u) << name;
    expect_one_short_sentence(name + " take", lesson.take);
    for (const LessonStep& step : lesson.steps) {
      const std::string where = name + ":" + std::to_string(step.line);
      expect_one_short_sentence(where, step.text);
      for (const LessonPause& pause : step.pauses) expect_one_short_sentence(where + " pause", pause.text);
      if (step.turn) expect_one_short_sentence(where + " turn", step.turn->text);
      if (!step.question) continue;
      expect_one_short_sentence(where + " question", step.question->text);
      expect_one_short_sentence(where + " reveal", step.question->reveal);
    }
  }
}

// Whoever follows the guide gets a lesson that plays.
TEST(Lessons, TheGuidesExampleIsOne) {
  const std::string guide = bytes_of(std::filesystem::path(hw::tests::folder()).parent_path() / "docs" / "writing-lessons.md");
  const std::size_t begin = guide.find("```\n"), end = guide.find("\n```", begin + 4);
  ASSERT_NE(end, std::string::npos);
  const std::string path = (std::filesystem::path(testing::TempDir()) / "guide.hw").string();
  std::ofstream(path, std::ios::binary) << guide.substr(begin + 4, end - begin - 3);
  std::ostringstream out, err;
  EXPECT_EQ(play({path}, {}, out, err), 0) << err.str();
  EXPECT_TRUE(api::read_lesson("guide.hw", bytes_of(path)).ok());
  std::filesystem::remove(path);
}

TEST(Lessons, WhatTheyShowExists) {
  for (const auto& path : lesson_files()) {
    const Result<Scenario> scenario = load_scenario(path.string());
    ASSERT_TRUE(scenario.ok()) << scenario.error().text;
    Session session;
    for (const LessonStep& step : scenario.value().lesson->steps) {
      for (std::size_t i = step.begin; i < step.end; ++i) session.execute(scenario.value().steps[i].commands);
      for (const LessonTarget& target : step.show) {
        const std::string where = path.filename().string() + ":" + std::to_string(step.line) + " shows " + target.name;
        const World& world = session.cluster().world();
        if (target.kind == LessonTarget::Kind::broker) {
          const auto named = [&](const Broker& b) { return std::to_string(b.id.v) == target.name; };
          EXPECT_TRUE(std::any_of(world.brokers.begin(), world.brokers.end(), named)) << where;
        } else if (target.kind == LessonTarget::Kind::partition) {
          const std::size_t dash = target.name.rfind('-');
          const Topic* topic = world.meta.find(target.name.substr(0, dash));
          ASSERT_NE(topic, nullptr) << where;
          const std::size_t partition = std::stoul(target.name.substr(dash + 1));
          ASSERT_LT(partition, topic->slots.size()) << where;
          const std::vector<BrokerId>& replicas = world.meta.partition(topic->slots[partition]).now().replicas;
          EXPECT_TRUE(target.broker < 0 || contains(replicas, BrokerId{target.broker})) << where << " on broker " << target.broker;
        } else {
          const auto named = [&](const auto& client) { return client.name == target.name; };
          EXPECT_TRUE(target.kind == LessonTarget::Kind::producer
                          ? std::any_of(world.producers.begin(), world.producers.end(), named)
                          : std::any_of(world.consumers.begin(), world.consumers.end(), named))
              << where;
        }
      }
    }
  }
}

}  // namespace lesson_test
}  // namespace hw::scenario
