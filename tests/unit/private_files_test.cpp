// Files that hold secrets are readable only by their owner, and the history of an attached cluster holds no password.
#include <gmock/gmock.h>
#include <sys/stat.h>

#include <filesystem>
#include <fstream>

#include "core/attach/course.h"
#include "core/server/secure.h"
#include "core/system/private_files.h"
#include "core/system/system.h"

namespace hw {
namespace private_files_test {

namespace fs = std::filesystem;
using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

class PrivateFiles : public testing::Test {
 protected:
  // An empty umask shows the mode that the program itself asks for.
  PrivateFiles() : top_(os::make_folder(testing::TempDir() + "hw-private-").value()), umask_(::umask(0)) {}
  ~PrivateFiles() override {
    ::umask(umask_);
    fs::remove_all(top_);
  }

  std::string path(const std::string& name) const { return top_ + "/" + name; }
  int mode(const std::string& name) const { return static_cast<int>(fs::status(path(name)).permissions()); }
  std::string content(const std::string& name) const {
    std::ifstream file(path(name));
    return {std::istreambuf_iterator<char>(file), {}};
  }
  static std::vector<std::string> titles(const attach::Course& course) {
    std::vector<std::string> out;
    for (const auto& event : course.events()) out.push_back(render(event->title, event->args));
    return out;
  }

  std::string top_;
  mode_t umask_;
};

TEST_F(PrivateFiles, ANewFileIsPrivateAndAnExistingOneKeepsItsContent) {
  ASSERT_TRUE(os::make_file_private(path("new")).ok());
  EXPECT_EQ(mode("new"), 0600);
  std::ofstream(path("old")) << "text";
  ASSERT_EQ(mode("old"), 0666);
  ASSERT_TRUE(os::make_file_private(path("old")).ok());
  EXPECT_EQ(mode("old"), 0600);
  EXPECT_EQ(content("old"), "text");
  EXPECT_THAT(os::make_file_private(path("no/such/folder")).error().text.english(), HasSubstr("No such file"));
}

TEST_F(PrivateFiles, APipeAndASharedFolderKeepTheirModes) {
  ASSERT_EQ(::mkfifo(path("pipe").c_str(), 0666), 0);
  EXPECT_TRUE(os::make_file_private(path("pipe")).ok());
  EXPECT_EQ(mode("pipe"), 0666);
  fs::create_directory(path("shared"));
  fs::permissions(path("shared"), fs::perms::all | fs::perms::sticky_bit);
  EXPECT_TRUE(os::make_folder_private(path("shared")).ok());
  EXPECT_EQ(mode("shared"), 01777);
}

TEST_F(PrivateFiles, ServeTightensAnExistingKeyFileAndLeavesTheCaReadable) {
  server::SecureOptions options;
  options.tls = true;
  options.ca_out = path("ca.pem");
  options.client_out = path("client.pem");
  std::ofstream(options.client_out) << "old";
  server::ListenOptions listen;
  ASSERT_TRUE(server::secure(options, listen).ok());
  EXPECT_THAT(content("client.pem"), HasSubstr("PRIVATE KEY"));
  EXPECT_EQ(mode("client.pem"), 0600);
  EXPECT_EQ(mode("ca.pem"), 0644);
}

TEST_F(PrivateFiles, TheHistoryIsPrivateAndStoresNoPassword) {
  attach::Course course(0);
  ASSERT_TRUE(course.keep_in(path("clusters/a.jsonl")).ok());
  course.note(Time{1000}, attach::Asked{"set broker 1 ssl.keystore.password=MARKER", "cannot apply ssl.keystore.password=MARKER"});
  EXPECT_EQ(mode("clusters"), 0700);
  EXPECT_EQ(mode("clusters/a.jsonl"), 0600);
  EXPECT_THAT(content("clusters/a.jsonl"), AllOf(HasSubstr("ssl.keystore.password=[hidden]"), Not(HasSubstr("MARKER"))));
  EXPECT_THAT(titles(course), ElementsAre(Not(HasSubstr("MARKER"))));
}

TEST_F(PrivateFiles, AHistoryFromAnEarlierVersionIsTightenedAndShownWithoutItsPasswords) {
  const std::string lines = R"({"answer":"","asked":"set broker 1 ssl.key.password=\"MARKER MARKER\" log.retention.ms=5","ms":1}
{"answer":"no such topic","asked":"topic delete token","ms":2}
{"ms":3,"trouble":"cannot connect to kafka-secret:9092"}
)";
  fs::create_directory(path("clusters"));
  std::ofstream(path("clusters/a.jsonl")) << lines;
  std::ofstream(path("clusters/a.jsonl.old")) << lines;
  attach::Course course(1000);
  EXPECT_EQ(course.keep_in(path("clusters/a.jsonl")).value(), 0);
  EXPECT_THAT(titles(course),
              ElementsAre("set broker 1 ssl.key.password=[hidden] log.retention.ms=5",
                          "topic delete token: rejected by the cluster: no such topic", HasSubstr("kafka-secret:9092")));
  EXPECT_EQ(content("clusters/a.jsonl"), lines);
  EXPECT_EQ(mode("clusters"), 0700);
  EXPECT_EQ(mode("clusters/a.jsonl"), 0600);
  EXPECT_EQ(mode("clusters/a.jsonl.old"), 0600);
}

TEST_F(PrivateFiles, ALongHistoryNeverReplacesOneThatWasMovedAside) {
  std::ofstream(path("a.jsonl.old")) << "first";
  std::ofstream(path("a.jsonl")) << "second\n";
  fs::resize_file(path("a.jsonl"), 33 << 20);
  ASSERT_TRUE(attach::Course(0).keep_in(path("a.jsonl")).ok());
  EXPECT_EQ(content("a.jsonl.old"), "first");
  EXPECT_EQ(fs::file_size(path("a.jsonl.old.2")), 33U << 20);
  EXPECT_EQ(mode("a.jsonl.old.2"), 0600);
}

TEST_F(PrivateFiles, SilentVotersAreNotPartOfTheHistory) {
  attach::Course course(0);
  ASSERT_TRUE(course.keep_in(path("a.jsonl")).ok());
  remote::Seen seen;
  seen.voters = {1, 2, 3};
  ASSERT_TRUE(course.look(Time{0}, {}, seen));
  const std::string stored = content("a.jsonl");
  seen.silent_voters = {3};
  EXPECT_FALSE(course.look(Time{1000}, {}, seen));
  EXPECT_THAT(course.seen().silent_voters, ElementsAre(3));
  EXPECT_THAT(course.at(Time{0}).silent_voters, ElementsAre());
  EXPECT_EQ(content("a.jsonl"), stored);
}

}  // namespace private_files_test
}  // namespace hw
