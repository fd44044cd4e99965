// docs/language.md: says of each command what its row says, and its examples are true.
#include <fstream>
#include <sstream>

#include <gmock/gmock.h>

#include "core/console/lines/next_words.h"
#include "core/scenario/play/play.h"
#include "core/language/command_text.h"
#include "core/system/output_file.h"
#include "where.h"

namespace hw::scenario {
namespace language_page_test {

std::string page() { return read_text_file(tests::folder() + "/../docs/language.md").value(); }

TEST(LanguagePage, HasEveryCommandAsItsRowSays) {
  const std::string text = page();
  std::size_t from = 0;
  for (const std::string& word : command_words()) {
    const std::string usage(usage_of(word)), meaning = help_text(word).substr(usage.size() + 1);
    const std::string section = "### " + word + "\n\n```\n" + usage + "\n```\n\n" + meaning + "\n";
    const std::size_t at = text.find(section, from);
    EXPECT_NE(at, std::string::npos) << "docs/language.md needs, in the order of help:\n\n" << section;
    if (at != std::string::npos) from = at;
  }
}

// The page as one scenario file with the same lines: what is no example is a comment.
TEST(LanguagePage, ExamplesAreTrue) {
  std::istringstream lines(page());
  std::string out, line;
  bool example = false;
  while (std::getline(lines, line)) {
    if (line.starts_with("```")) {
      example = line == "```hw";
      line.clear();
    }
    out += (example ? line : line.empty() ? "" : "#") + '\n';
  }
  const std::string file = testing::TempDir() + "language.md.hw";
  ASSERT_TRUE(os::replace_file(file, out));
  std::ostringstream printed, faults;
  EXPECT_EQ(play({file}, {}, printed, faults), 0) << faults.str();
}

TEST(Completion, KnowsEveryWordAndWhatFollowsIt) {
  using testing::Contains;
  using testing::IsSupersetOf;
  EXPECT_THAT(next_words(""), IsSupersetOf(command_words()));
  EXPECT_THAT(next_words("w"), IsSupersetOf({"why", "what-if"}));
  EXPECT_THAT(next_words("kafka"), Contains("kafka-topics.sh"));
  EXPECT_EQ(next_words("why "), (std::vector<std::string>{"error", "event", "leader", "lost"}));
  EXPECT_EQ(next_words("kill "), (std::vector<std::string>{"all", "broker", "controller", "leader", "rack"}));
  EXPECT_EQ(next_words("describe "), (std::vector<std::string>{"at-min-isr", "unavailable", "under-min-isr", "under-replicated"}));
  EXPECT_EQ(next_words("describe orders "), next_words("describe "));
  EXPECT_EQ(next_words("settle "), std::vector<std::string>{"limit="});
  EXPECT_THAT(next_words("cluster preset="), IsSupersetOf({"preset=0.11", "preset=0.8"}));
  EXPECT_THAT(next_words("topic create t partitions=1 "), IsSupersetOf({"if-not-exists", "min.insync.replicas=", "replication="}));
  EXPECT_THAT(next_words("set broker 1 "), Contains("replica.lag.time.max.ms="));
  EXPECT_THAT(next_words("producer start p "), IsSupersetOf({"acks=", "rate=", "topic="}));
  EXPECT_THAT(next_words("consumer start c "), IsSupersetOf({"group=", "auto.offset.reset="}));
  EXPECT_TRUE(next_words("topic create ").empty()) << "a name stands there";
  EXPECT_TRUE(next_words("nonsense ").empty());
}

}  // namespace language_page_test
}  // namespace hw::scenario
