// A running cluster is asked over a real socket what texts would say of it.
#include <gtest/gtest.h>

#include <algorithm>
#include <thread>

#include "core/importer/read_live.h"
#include "core/importer/session.h"
#include "core/remote/client.h"
#include "core/server/core_thread.h"
#include "lines.h"

namespace hw::importer {
namespace remote_client_test {

class Live : public testing::Test {
 protected:
  Live()
      : core_(tests::session({"cluster ids=1,2,3 racks=a,b,c", "topic create orders assignment=1:2:3,2:3:1 min.insync.replicas=2", "topic create audit assignment=3:2",
                              "advance 2s", "kill broker 3", "advance 12s"}),
              server::CoreThread::Options{}) {
    server::ListenOptions how;
    how.port = 0;
    bootstrap_ = core_.listen(how).value();
    bootstrap_ = bootstrap_.substr(bootstrap_.find('=') + 1);
  }
  server::CoreThread core_;
  std::string bootstrap_;
};

TEST_F(Live, ItIsTheSameClusterAndAskingChangesNothing) {
  Found found;
  const Status asked = read_cluster(bootstrap_, "", found);
  ASSERT_TRUE(asked.ok()) << asked.error().text;
  EXPECT_TRUE(found.remarks.empty()) << found.remarks.front().text;
  const Layout layout = join(found);
  ASSERT_EQ(layout.brokers.size(), 3u);
  EXPECT_TRUE(layout.broker(BrokerId{3})->down);
  EXPECT_EQ(layout.broker(BrokerId{2})->rack, "b");
  const auto orders = std::find_if(layout.topics.begin(), layout.topics.end(), [](const LayoutTopic& t) { return t.name == "orders"; });
  ASSERT_NE(orders, layout.topics.end());
  EXPECT_EQ(orders->settings.at("min.insync.replicas"), "2");
  EXPECT_EQ(orders->partitions.at(0).isr, (std::vector<BrokerId>{BrokerId{1}, BrokerId{2}}));
  EXPECT_EQ(layout.topics.size(), 2u) << "no topic came into being";
  EXPECT_TRUE(session_of(layout).ok());
}

TEST_F(Live, TheWindowIsToldWhenItIsRead) {
  api::ImportWanted wanted;
  wanted.from = bootstrap_;
  const api::CommandId id = core_.import(wanted);
  std::shared_ptr<const api::Imported> told;
  for (int i = 0; i < 2000 && !told; ++i) {
    for (const api::CommandResult& r : core_.take_results())
      if (r.id == id) told = r.imported;
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  ASSERT_TRUE(told);
  EXPECT_EQ(told->brokers, 3u);
  EXPECT_TRUE(told->can_be_opened);
}

TEST(RemoteClient, WhoDoesNotAnswerIsNamed) {
  for (const char* text : {"", "host", "host:", ":9092", "host:0", "host:99999", "a:1,,b:2"}) EXPECT_FALSE(remote::read_addresses(text).ok()) << text;
  const auto two = remote::read_addresses("a:1,[::1]:9092");
  ASSERT_TRUE(two.ok());
  EXPECT_EQ(remote::shown(two.value().at(1)), "[::1]:9092");
  Found found;
  const Status asked = read_cluster("127.0.0.1:1", "", found);
  ASSERT_FALSE(asked.ok());
  EXPECT_EQ(asked.error().text.english().find("127.0.0.1:1: "), 0u) << asked.error().text;
  EXPECT_TRUE(found.accounts.empty());
}

}  // namespace remote_client_test
}  // namespace hw::importer
