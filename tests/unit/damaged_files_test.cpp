// Files that are cut, damaged or made up, and lines that ask for the impossible: each ends with a sentence that says where, never with
// a crash, and never takes what a number in it says.
#include <gmock/gmock.h>

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <regex>
#include <sstream>

#include "core/base/random.h"
#include "core/console/lines/parse_line.h"
#include "core/scenario/play/play.h"
#include "core/scenario/saved/session_file.h"
#include "where.h"
#include "tests/read_session.h"
#include "tests/seeds.h"

namespace hw::scenario {
namespace damaged_files_test {

using testing::HasSubstr;

std::string text_of(const std::filesystem::path& path) {
  std::ifstream in(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

std::vector<std::string> example_files() {
  std::vector<std::string> out;
  for (const char* folder : {"/scenarios", "/../resources/lessons"})
    for (const auto& entry : std::filesystem::directory_iterator(tests::folder() + folder))
      if (entry.path().extension() == ".hw") out.push_back(text_of(entry.path()));
  std::sort(out.begin(), out.end());
  return out;
}

/// Every line of the error begins with the file and a line in it, as `a.hw:12: `.
void expect_place(const Error& error, const std::string& name, std::size_t lines) {
  std::istringstream all(error.text.english());
  for (std::string line; std::getline(all, line);) {
    if (line.ends_with(" more errors")) continue;
    std::size_t at = 0;
    ASSERT_TRUE(line.starts_with(name + ":") && std::sscanf(line.c_str() + name.size(), ":%zu: ", &at) == 1) << error.text;
    EXPECT_GE(at, 1u);
    EXPECT_LE(at, lines + 1) << error.text;
  }
  EXPECT_NE(error.text, "");
}

std::size_t lines_in(std::string_view text) { return static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n')); }

void read_scenario(const std::string& text) {
  const Result<Scenario> read = parse_scenario("a.hw", text);
  // In a scenario, a CR alone ends a line too.
  std::size_t lines = lines_in(text);
  for (std::size_t at = text.find('\r'); at != std::string::npos; at = text.find('\r', at + 1)) lines += text[at + 1] != '\n';
  if (!read) expect_place(read.error(), "a.hw", lines);
}

/// A piece of it is gone, doubled, moved, or a few bytes are others.
std::string damaged(const std::string& text, Random& random) {
  std::string out = text;
  const std::size_t from = random.below(out.size()), size = std::min<std::size_t>(out.size() - from, 1 + random.below(60));
  switch (random.below(4)) {
    case 0: out.erase(from, size); break;
    case 1: out.insert(random.below(out.size()), text.substr(from, size)); break;
    case 2:
      for (int i = 0; i < 50; ++i) out.insert(from, text.substr(from, size));
      break;
    default:
      for (std::uint64_t n = 1 + random.below(4); n > 0; --n) out[random.below(out.size())] = static_cast<char>(random.next());
  }
  return out;
}

TEST(DamagedFiles, AScenarioCutAtEachByteReadsOrSaysWhere) {
  for (const std::string& text : example_files()) {
    // What follows a cut in a long text is much like what follows the one before.
    const std::size_t step = 1 + text.size() / tests::seeds(400, 1500);
    for (std::size_t size = 0; size < text.size(); size += step) read_scenario(text.substr(0, size));
  }
}

TEST(DamagedFiles, AScenarioWithPiecesGoneDoubledAndChanged) {
  Random random{13};
  for (const std::string& text : example_files())
    for (int i = 0; i < tests::seeds(50, 200); ++i) read_scenario(damaged(text, random));
}

/// Version 1, with two branches, a frame of a client, and all kinds of lines.
std::string session_file() { return text_of(tests::folder() + "/data/sessions/version-1.hwsession"); }

void open(const std::string& text) {
  const Result<OpenedSession> opened = read_session("a.hwsession", text);
  if (!opened) expect_place(opened.error(), "a.hwsession", lines_in(text));
}

TEST(DamagedFiles, ASessionCutAtEachByteOpensOrSaysWhere) {
  const std::string text = session_file();
  const Result<OpenedSession> whole = read_session("a.hwsession", text);
  ASSERT_TRUE(whole.ok()) << whole.error().text;
  EXPECT_EQ(whole.value().warning, nullptr);
  for (std::size_t size = 0; size + 1 < text.size(); ++size) {
    const Result<OpenedSession> cut = read_session("a.hwsession", text.substr(0, size));
    if (cut) EXPECT_TRUE(cut.value().warning && cut.value().warning->damaged) << size;
    else expect_place(cut.error(), "a.hwsession", lines_in(text.substr(0, size)));
  }
}

TEST(DamagedFiles, ASessionWithPiecesGoneDoubledAndChanged) {
  const std::string text = session_file();
  Random random{14};
  for (int i = 0; i < 3000; ++i) open(damaged(text, random));
}

/// What a session's text says with one piece of it replaced.
std::string session_fault(const std::string& text, const std::string& piece, const std::string& other) {
  const std::size_t at = text.find(piece);
  EXPECT_NE(at, std::string::npos) << piece << " in\n" << text;
  const Result<OpenedSession> opened = read_session("a.hwsession", std::string(text).replace(at, piece.size(), other));
  return opened ? "" : opened.error().text.english();
}

/// What is said of a session's text that can be opened.
std::string warning_of(const std::string& text) {
  const Result<OpenedSession> opened = read_session("a.hwsession", text);
  EXPECT_TRUE(opened.ok()) << opened.error().text;
  return opened && opened.value().warning ? opened.value().warning->text.english() : "";
}

TEST(SessionFile, Version1IsComparedByItsEventCounts) {
  const std::string text = session_file();
  EXPECT_EQ(warning_of(text), "");
  EXPECT_THAT(warning_of(std::regex_replace(text, std::regex(R"(("end":\[\d+,\d+),)"), "$010,")), HasSubstr("differs from the saved run in 2 places"));
  const std::string only_second = std::regex_replace(text, std::regex("end_state\":\"bf"), "state\":\"bf");
  EXPECT_EQ(read_session("a.hwsession", only_second).value().session.made_by().preset, "4.1") << "the key can be missing on the first branch";
}

TEST(DamagedFiles, ASessionOfAYearIsGivenUpWhereItSaysSo) {
  std::string text = session_file();
  const std::size_t at = text.find("\"end\":[");
  ASSERT_NE(at, std::string::npos);
  text.replace(at, text.find(']', at) + 1 - at, "\"end\":[31536000000000,4000000000,99]");
  int asked = 0;
  const Result<OpenedSession> opened = read_session("a.hwsession", text, {[&asked] { return ++asked == 3; }});
  ASSERT_FALSE(opened.ok());
  EXPECT_EQ(asked, 3);
  expect_place(opened.error(), "a.hwsession", 2);
  EXPECT_THAT(opened.error().text.english(), HasSubstr("a.hwsession:2: loading stopped here after"));
}

TEST(DamagedFiles, ASessionIsNotBelievedWhateverItSays) {
  const std::string text = session_file();
  const std::string end = text.substr(text.find("\"end\":["), text.find(']', text.find("\"end\":[")) - text.find("\"end\":[") + 1);
  for (const char* numbers : {"[9000000000000000000,9000000000000000000,3]", "[-1,0,0]", "[0,18446744073709551615,0]", "[1e300,0,0]"})
    EXPECT_THAT(session_fault(text, end, std::string("\"end\":") + numbers), HasSubstr("the timeline position is out of range")) << numbers;
  EXPECT_THAT(session_fault(text, "\"current\":1", "\"current\":4294967297"), HasSubstr("a.hwsession:1: a number is not an integer"));
  EXPECT_THAT(session_fault(text, "\"current\":1", "\"current\":" + std::string(100000, '[')), HasSubstr("nested too deeply"));
  std::string many = "[1";
  for (int i = 0; i < 20000; ++i) many += ",1";
  EXPECT_THAT(session_fault(text, "\"current\":1", "\"current\":" + many + "]"), HasSubstr("this line has more than 10000 values"));
}

// What a line is told that asks for more than there can be.
std::string refusal(const std::string& line, const std::vector<std::string>& before = {"cluster brokers=3", "topic create t partitions=1 replication=3"}) {
  Session session;
  for (const std::string& first : before) EXPECT_TRUE(session.execute(parse_line(first).value()).ok) << first;
  const Result<std::vector<Command>> commands = parse_line(line);
  if (!commands) return commands.error().text;
  const Answer answer = session.execute(commands.value());
  return answer.ok ? "" : answer.error.text.english();
}

TEST(HugeNumbers, EachIsRefusedWithItsLimit) {
  const std::vector<std::string> none;
  EXPECT_EQ(refusal("cluster brokers=2000000000", none), "brokers: 2000000000 is out of range (1 to 1000)");
  EXPECT_EQ(refusal("topic create u partitions=2147483647"), "Highwater supports at most 200000 partitions");
  EXPECT_EQ(refusal("topic create u partitions=9223372036854775807"), "Highwater supports at most 200000 partitions");
  EXPECT_EQ(refusal("topic alter t partitions=9223372036854775807"), "Highwater supports at most 200000 partitions");
  EXPECT_EQ(refusal("topic create u partitions=100000 replication=30", {"cluster brokers=30"}), "Highwater supports at most 600000 replicas");
  EXPECT_EQ(refusal("produce t-0 count=9000000000000000000"), "count: 9000000000000000000 is out of range (1 to 10000000)");
  EXPECT_EQ(refusal("produce t-0 count=9e18"), "count: '9e18' is not a whole number");
  EXPECT_EQ(refusal("advance 999999999h"), "advance: '999999999h' is not a duration: it is longer than 70000 years (examples: 10s, 800ms, 1.5s, 2m, 250us)");
  EXPECT_EQ(refusal("advance 999999h"), "advance: 999999h is out of range (0s to 24h)");
  EXPECT_EQ(refusal("step 99999999999"), "step: 99999999999 is out of range (1 to 1000000)");
  EXPECT_EQ(refusal("settle limit=100000000000000000000s"),
            "limit: '100000000000000000000s' is not a duration: it is longer than 70000 years (examples: 10s, 800ms, 1.5s, 2m, 250us)");
  EXPECT_THAT(refusal("producer start p topic=t rate=1e300"), HasSubstr("from 0 to 1000000"));
  EXPECT_THAT(refusal(std::string(std::size_t{1} << 21, 'x')), HasSubstr("but the maximum is 1048576"));
}

TEST(HugeNumbers, LongLinesAndFilesAreReadOnce) {
  // Each would take hours if it were compared with all before it.
  std::string settings = "topic create u", ids = "stop broker 0";
  for (int i = 0; i < 100000; ++i) settings += " a" + std::to_string(i) + "=1";
  for (int i = 1; i < 150000; ++i) ids += "," + std::to_string(i);
  EXPECT_THAT(refusal(settings.substr(0, settings.rfind(' ', 1 << 20))), HasSubstr("Unknown topic config name: a0"));
  EXPECT_THAT(refusal(ids.substr(0, ids.rfind(',', 1 << 20))), HasSubstr("there is no broker 3"));
  const Result<Scenario> faulty = parse_scenario("a.hw", [] {
    std::string text;
    for (int i = 0; i < 900000; ++i) text += "no command\n";
    return text;
  }());
  EXPECT_THAT(faulty.error().text.english(), HasSubstr("a.hw: at least 980 more errors"));
  EXPECT_EQ(parse_scenario("a.hw", std::string(1000001, '\n')).error().text,
            "a.hw:1000000: the file exceeds the limit of 1000000 lines");
}

}  // namespace damaged_files_test
}  // namespace hw::scenario
