// One connection with no cluster behind it: which requests it hands out when, and how their answers leave. One thread, a real socket.
#include <gmock/gmock.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/write.hpp>

#include "core/protocol/exchange.h"
#include "core/protocol/generated/cluster.h"
#include "core/protocol/generated/data.h"
#include "core/server/connection.h"

namespace hw::server {
namespace server_connection_test {

namespace asio = boost::asio;
using asio::ip::tcp;

std::string produce(std::int32_t number) { return protocol::request_frame(protocol::ProduceRequest{}, 9, number, std::nullopt).value().flat(); }
std::string other(std::int32_t number) { return protocol::request_frame(protocol::ApiVersionsRequest{}, 0, number, std::nullopt).value().flat(); }

class SentAhead : public testing::Test {
 protected:
  SentAhead() {
    tcp::acceptor port(io_, {asio::ip::address_v4::loopback(), 0});
    client_.open(tcp::v4());
    client_.set_option(tcp::socket::receive_buffer_size(4096));
    client_.connect(port.local_endpoint());
    tcp::socket socket = port.accept();
    socket.set_option(tcp::socket::send_buffer_size(4096));
    Connection::Events events;
    events.request = [this](std::shared_ptr<const wire::Request> request) { asked_.push_back(std::move(request)); };
    events.ended = [this](std::int32_t, const Text& why) { ended_ = why.english(); };
    connection_ = std::make_shared<Connection>(std::move(socket), 1, BrokerId{1}, std::make_shared<protocol::FrameRooms>(), waiting_, Guard{}, events);
    connection_->start();
  }

  /// One short write, so all of it has come when its first byte has.
  void send(const std::string& bytes) {
    asio::write(client_, asio::buffer(bytes));
    io_.run_one();
    io_.poll();
  }
  /// Answers the oldest request, a Produce.
  void answer(std::size_t name_bytes = 1) {
    protocol::ProduceResponse body;
    body.responses.resize(1);
    body.responses[0].name = std::string(name_bytes, static_cast<char>('a' + answered_ % 26));
    wire::Answer out;
    out.request = asked_.at(answered_++);
    out.body = std::make_shared<protocol::ProduceResponse>(std::move(body));
    told_ += wire::write_frame(out).value().flat();
    connection_->answer(out);
  }
  /// As many bytes as were answered, or what comes before the end.
  std::string heard() {
    std::string out;
    client_.non_blocking(true);
    for (const auto until = Connection::Clock::now() + std::chrono::seconds(20); out.size() < told_.size() && Connection::Clock::now() < until;) {
      io_.poll();
      char some[4096];
      boost::system::error_code error;
      out.append(some, client_.read_some(asio::buffer(some), error));
      if (error && error != asio::error::would_block) break;
    }
    io_.poll();
    return out;
  }

  asio::io_context io_;
  asio::executor_work_guard<asio::io_context::executor_type> stays_{io_.get_executor()};
  tcp::socket client_{io_};
  std::shared_ptr<Waiting> waiting_ = std::make_shared<Waiting>();
  std::shared_ptr<Connection> connection_;
  std::vector<std::shared_ptr<const wire::Request>> asked_;
  std::size_t answered_ = 0;
  std::string told_;
  std::optional<std::string> ended_;
};

TEST_F(SentAhead, OnlyProduceFollowsProduce) {
  send(produce(1) + produce(2) + other(3) + produce(4));
  ASSERT_EQ(asked_.size(), 2u);
  answer();
  EXPECT_EQ(asked_.size(), 2u);
  answer();
  EXPECT_EQ(asked_.size(), 3u);
  EXPECT_EQ(heard(), told_);
}

TEST_F(SentAhead, AMalformedRequestEndsItAfterThoseBeforeAreAnswered) {
  std::string broken = produce(2);
  broken[broken.size() - 2] = 100;  // topics that are not there
  send(produce(1) + broken + produce(3));
  EXPECT_FALSE(ended_);
  answer();
  EXPECT_NE(ended_.value_or(""), "");
  EXPECT_EQ(asked_.size(), 1u);
  EXPECT_EQ(heard(), told_);
  EXPECT_EQ(waiting_->bytes, 0u);
}

TEST_F(SentAhead, ABrokerThatStopsHasSentAllThatItAnswered) {
  send(produce(1) + produce(2) + produce(3));
  for (int i = 0; i < 3; ++i) answer();
  connection_->end(false);
  EXPECT_EQ(heard(), told_);
}

TEST_F(SentAhead, AHungBrokerKeepsItsAnswersInOrder) {
  send(produce(1) + produce(2));
  connection_->hold(true);
  answer();
  answer();
  io_.poll();
  EXPECT_EQ(client_.available(), 0u);
  connection_->hold(false);
  EXPECT_EQ(heard(), told_);
  EXPECT_EQ(waiting_->bytes, 0u);
}

TEST_F(SentAhead, WhoReadsLateGetsEachByteOnceAndIsNotServedMeanwhile) {
  std::string many;
  for (int i = 0; i < 60; ++i) many += produce(i);
  send(many);
  EXPECT_EQ(asked_.size(), 16u);
  while (answered_ < asked_.size()) {
    answer(3001);
    io_.poll();
  }
  EXPECT_LT(asked_.size(), 60u);
  EXPECT_TRUE(heard() == told_);
  EXPECT_GT(asked_.size(), answered_);
}

}  // namespace server_connection_test
}  // namespace hw::server
