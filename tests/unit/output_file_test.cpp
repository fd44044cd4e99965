// What the command line cannot reach. tests/program/output_test.py covers full disks, kills, links and modes.
#include "core/system/output_file.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

#include "core/system/system.h"

namespace hw {
namespace output_file_test {

class OutputFiles : public testing::Test {
 protected:
  OutputFiles() { std::ofstream(path_) << "old"; }
  ~OutputFiles() override { std::filesystem::remove_all(folder_); }

  std::string content() const {
    std::ifstream file(path_);
    return {std::istreambuf_iterator<char>(file), {}};
  }
  auto file_count() const { return std::distance(std::filesystem::directory_iterator(folder_), {}); }

  const std::string folder_ = os::make_folder(testing::TempDir() + "hw-output-").value();
  const std::string path_ = folder_ + "/file";
};

TEST_F(OutputFiles, TheContentChangesOnlyAtTheCommit) {
  Result<os::OutputFile> file = os::OutputFile::create(path_);
  const std::string part(100000, 'x');
  ASSERT_TRUE(file.value().write(part).ok());
  ASSERT_TRUE(file.value().write(part).ok());
  EXPECT_EQ(content(), "old");
  ASSERT_TRUE(file.value().commit().ok());
  EXPECT_FALSE(file.value().write("late").ok());
  EXPECT_TRUE(content() == part + part);
  EXPECT_EQ(file_count(), 1);
}

TEST_F(OutputFiles, AnAbandonedWriteLeavesNothing) {
  ASSERT_TRUE(os::OutputFile::create(path_).value().write("new").ok());
  EXPECT_TRUE(os::check_writable(path_).ok());
  EXPECT_TRUE(os::check_writable(folder_ + "/new").ok());
  EXPECT_EQ(content(), "old");
  EXPECT_EQ(file_count(), 1);
}

TEST_F(OutputFiles, AFailedWriteAlsoFailsTheCommit) {
  Result<os::OutputFile> file = os::OutputFile::create("/dev/full");
  EXPECT_FALSE(file.value().write(std::string(100000, 'x')).ok());
  EXPECT_THAT(file.value().commit().error().text.english(), testing::HasSubstr("No space left"));
}

TEST_F(OutputFiles, TheContentCanBeEmptyButNotThePath) {
  ASSERT_TRUE(os::replace_file(path_, "").ok());
  EXPECT_EQ(content(), "");
  EXPECT_THAT(os::check_writable("").error().text.english(), testing::HasSubstr("No such file"));
}

}  // namespace output_file_test
}  // namespace hw
