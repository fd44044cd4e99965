// Behaviour that differs on Windows. These tests also run under Wine.
#include <gmock/gmock.h>
#include <openssl/pem.h>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "core/remote/tls_client.h"
#include "core/server/turn_timer.h"
#include "core/system/command_line.h"
#include "core/system/output_file.h"
#include "core/system/work_folder.h"
#include "where.h"

namespace hw::other_systems_test {
namespace {

namespace fs = std::filesystem;
using testing::ElementsAre;

TEST(OtherSystems, OnlyOwnWildcardsOutsideQuotesAreExpanded) {
  EXPECT_THAT(os::wildcard_words(R"(hw play  *.hw "a *.hw" "my dir"\?.hw)"), ElementsAre(false, false, true, false, true));
  EXPECT_THAT(os::wildcard_words(R"(hw "a \" *" "b\\" *)"), ElementsAre(false, false, false, true));
  EXPECT_THAT(os::wildcard_words("hw -- java libs/*"), ElementsAre(false, false, false, false));
}

// Neither Linux nor Wine has Windows' slow timers, so this checks the requests that its documentation asks for.
TEST(OtherSystems, TimersAreFineExactlyWhileAClientIsConnected) {
  std::vector<bool> requests;
  {
    server::TurnTimer turns([&](bool on) { requests.push_back(on); });
    for (const bool has_clients : {false, true, true, false, true}) turns.next({}, {}, has_clients);
  }
  EXPECT_THAT(requests, ElementsAre(true, false, true, false));
}

TEST(OtherSystems, APublicCertificateAuthorityIsTrustedByDefault) {
  const auto context = remote::make_tls_client_context({});
  ASSERT_TRUE(context.ok());
  const std::string path = tests::folder() + "/platforms/isrg-root-x1.pem";
  const std::unique_ptr<BIO, decltype(&BIO_free)> file(BIO_new_file(path.c_str(), "r"), BIO_free);
  const std::unique_ptr<X509, decltype(&X509_free)> root(PEM_read_bio_X509(file.get(), nullptr, nullptr, nullptr), X509_free);
  ASSERT_NE(root, nullptr);
  const std::unique_ptr<X509_STORE_CTX, decltype(&X509_STORE_CTX_free)> check(X509_STORE_CTX_new(), X509_STORE_CTX_free);
  X509_STORE_CTX_init(check.get(), SSL_CTX_get_cert_store(context.value()->native_handle()), root.get(), nullptr);
  EXPECT_EQ(X509_verify_cert(check.get()), 1) << X509_verify_cert_error_string(X509_STORE_CTX_get_error(check.get()));
}

TEST(OtherSystems, ASaveOutlastsAScannerThatHoldsEveryFile) {
  const Result<os::WorkFolder> folder = os::WorkFolder::make_temporary();
  ASSERT_TRUE(folder.ok());
  const fs::path saves = fs::path(folder.value().path()) / "saves";
  fs::create_directory(saves);
  Result<os::OutputFile> file = os::OutputFile::create((saves / "run").string());
  ASSERT_TRUE(file.ok() && file.value().write("whole").ok());
  std::vector<std::ifstream> held;
  for (const fs::directory_entry& entry : fs::directory_iterator(saves)) held.emplace_back(entry.path());
  std::thread scanner([&] {
    std::this_thread::sleep_for(std::chrono::milliseconds(200));
    held.clear();
  });
  EXPECT_TRUE(file.value().commit().ok());
  scanner.join();
  EXPECT_EQ(fs::file_size(saves / "run"), 5);
}

TEST(OtherSystems, ATemporaryFolderStaysWhileItIsInUse) {
  std::string path;
  {
    const Result<os::WorkFolder> folder = os::WorkFolder::make_temporary();
    ASSERT_TRUE(folder.ok()) << folder.error().text;
    path = folder.value().path();
    EXPECT_TRUE(os::WorkFolder::make_temporary().ok());
    EXPECT_TRUE(fs::exists(path));
  }
  EXPECT_FALSE(fs::exists(path));
}

}  // namespace
}  // namespace hw::other_systems_test
