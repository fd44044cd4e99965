#include "core/lab/sender.h"

#include <algorithm>
#include <utility>

#include "core/tool_text/answers.h"
#include "core/lab/shared.h"
#include "core/protocol/batch_build.h"
#include "core/protocol/generated/data.h"
#include "core/protocol/generated/transactions.h"

namespace hw::lab {
namespace {

using boost::asio::awaitable;
using std::chrono::milliseconds;

constexpr Duration kMoreMayCome = millis(5);
constexpr std::int64_t kAroundRecord = 20;  // bytes beside a record's value, more or less

std::int64_t unix_ms(Clock::time_point at) {
  const auto ago = std::chrono::duration_cast<milliseconds>(Clock::now() - at);
  return std::chrono::duration_cast<milliseconds>(std::chrono::system_clock::now().time_since_epoch() - ago).count();
}

}  // namespace

Sender::Sender(const remote::Seen& seen, std::shared_ptr<Sending> common, std::shared_ptr<ReadLog> log)
    : seen_(seen), common_(std::move(common)), log_(std::move(log)), lane_(log_->copy.lanes[common_->producer]) {}

std::optional<Clock::time_point> Sender::waits_since() const { return due_.empty() ? std::nullopt : std::optional(due_.front().made); }

bool Sender::add(std::int64_t number) {
  due_.push_back({number, Clock::now()});
  ++lane_.made;
  return !std::exchange(busy_, true);
}

awaitable<void> Sender::run() {
  const std::shared_ptr<Sender> alive = shared_from_this();
  while (!due_.empty()) {
    // More may come for the same batch.
    const Duration linger = common_->settings->linger;
    while (linger.us > 0 && next_batch() == due_.size() && Clock::now() < due_.front().made + std::chrono::microseconds(linger.us)) co_await pause(std::min(linger, kMoreMayCome));
    const std::size_t count = next_batch();
    const auto size = static_cast<std::int64_t>(count);
    const Answer answer = co_await send(count);
    const bool asks = answer.acks != 0;
    if (answer.error.code == ErrorCode::NONE) {
      if (asks && answer.offset >= 0) lane_.written.push_back({lane_.answered, size, Offset{answer.offset}, answer.epoch, leader_id_});
      if (asks) common_->acked_at = Clock::now();
      lane_.tell(asks ? &Lane::acked : &Lane::unconfirmed, size);
    } else {
      common_->last_error = answer.error.code;
      common_->last_error_at = Clock::now();
      common_->failures[answer.error.text] += size;
      lane_.tell(&Lane::failed, size);
    }
    due_.erase(due_.begin(), due_.begin() + size);
  }
  busy_ = false;
}

std::size_t Sender::next_batch() const {
  const ProducerSettings& s = *common_->settings;
  const auto most = static_cast<std::size_t>(std::max<std::int64_t>(1, s.batch_size / (s.record_size + kAroundRecord)));
  return std::min(due_.size(), most);
}

std::string Sender::batch_of(std::size_t count) const {
  const ProducerSettings& s = *common_->settings;
  std::vector<std::string> keys(count), values(count);
  std::vector<protocol::NewRecord> records(count);
  for (std::size_t i = 0; i < count; ++i) {
    values[i] = record_text(common_->producer, lane_.answered + static_cast<std::int64_t>(i));
    if (const auto size = static_cast<std::size_t>(s.record_size); values[i].size() < size) values[i].resize(size, '.');
    records[i].timestamp_ms = unix_ms(due_[i].made);
    records[i].value = values[i];
    if (!s.recipe->has_key()) continue;
    keys[i] = s.recipe->key_bytes(due_[i].number);
    records[i].key = keys[i];
  }
  protocol::NewBatch batch;
  if (s.idempotence) batch.producer_id = producer_id_, batch.producer_epoch = producer_epoch_, batch.base_sequence = sequence_;
  return protocol::build_batch(batch, records);
}

awaitable<Sender::Answer> Sender::send(std::size_t count) {
  const Clock::time_point made = due_.front().made;
  Duration wait = common_->settings->retry_backoff;
  Error last = kWell;  // that a broker told
  for (std::int64_t attempt = 0;; ++attempt) {
    Answer answer;
    answer.error = co_await reach_leader();
    // A retry uses the settings of the moment. A producer that becomes idempotent again starts a new sequence.
    const std::shared_ptr<const ProducerSettings> s = common_->settings;
    if (!s->idempotence) producer_id_ = -1;
    if (answer.error.code == ErrorCode::NONE && s->idempotence && producer_id_ < 0) answer.error = co_await begin_sequence();
    if (answer.error.code == ErrorCode::NONE) {
      answer = co_await try_once(batch_of(count));
      last = answer.error;
    }
    // It is in the log: the answer to the first time was lost.
    if (answer.error.code == ErrorCode::DUPLICATE_SEQUENCE_NUMBER) answer.error = kWell;
    if (answer.error.code == ErrorCode::NONE) {
      sequence_ += static_cast<std::int32_t>(count);
      co_return answer;
    }
    const std::int64_t age_ms = std::chrono::duration_cast<milliseconds>(Clock::now() - made).count();
    const bool expired = age_ms > s->delivery_timeout.ms();
    if (expired || !is_retriable(answer.error.code) || attempt >= s->retries) {
      if (expired) answer.error = {ErrorCode::REQUEST_TIMED_OUT, api::expired_text(count, fmt::format("{}-{}", log_->topic, log_->partition), age_ms)};
      answer.error.text = api::failure_text(answer.error, last);
      producer_id_ = -1;  // its sequence has a gap now: it begins anew
      co_return answer;
    }
    co_await pause(wait);
    wait = std::min(wait + wait, s->retry_backoff_max);
  }
}

awaitable<Error> Sender::reach_leader() {
  const remote::SeenPartition* place = place_of(seen_, *log_);
  if (place == nullptr) co_return remote::told(static_cast<std::int16_t>(ErrorCode::UNKNOWN_TOPIC_OR_PARTITION));
  const BrokerId now = place->leader;
  const auto broker = seen_.brokers.find(now);
  if (broker == seen_.brokers.end()) co_return remote::told(static_cast<std::int16_t>(ErrorCode::LEADER_NOT_AVAILABLE));
  if (now == leader_id_ && leader_) co_return kWell;
  const boost::asio::any_io_executor loop = co_await boost::asio::this_coro::executor;
  remote::Connection::Options options;
  options.timeout_ms = common_->settings->request_timeout.ms();
  options.client_id = "highwater-" + common_->producer;
  const std::string& rack = common_->settings->rack;
  const Result<remote::Address> address = rack.empty() ? broker->second.told : common_->address_in_rack(rack, now);
  if (!address.ok()) co_return address.error();
  leader_ = std::make_unique<remote::Connection>(loop, address.value(), options);
  leader_id_ = now;
  co_return kWell;
}

awaitable<Sender::Answer> Sender::try_once(const std::string& batch) {
  const remote::SeenPartition* place = place_of(seen_, *log_);
  const std::int8_t acks = common_->settings->acks;
  protocol::ProduceRequest request;
  request.acks = acks;
  request.timeout_ms = static_cast<std::int32_t>(common_->settings->request_timeout.ms());
  auto& to = request.topic_data.emplace_back();
  to.name = log_->topic;
  to.topic_id = protocol::Uuid::parse(log_->topic_id).value_or(protocol::Uuid{});
  auto& part = to.partition_data.emplace_back();
  part.index = log_->partition;
  part.records = protocol::Records(protocol::Slice::copy(batch));
  Answer out;
  out.acks = acks;
  out.epoch = place == nullptr ? LeaderEpoch{-1} : place->epoch;
  if (acks == 0) {
    const Status sent = co_await leader_->tell(std::move(request));
    if (!sent.ok()) {
      leader_.reset();
      out.error = sent.error();
    }
    co_return out;
  }
  const Result<protocol::ProduceResponse> answer = co_await leader_->ask<protocol::ProduceResponse>(std::move(request));
  if (!answer.ok()) {
    leader_.reset();
    out.error = answer.error();
    co_return out;
  }
  out.error = remote::told(static_cast<std::int16_t>(ErrorCode::UNKNOWN_SERVER_ERROR));
  for (const auto& t : answer.value().responses)
    for (const auto& p : t.partition_responses) {
      out.error = remote::told(p.error_code, p.error_message);
      out.offset = p.base_offset;
    }
  co_return out;
}

awaitable<Error> Sender::begin_sequence() {
  protocol::InitProducerIdRequest request;
  request.transactional_id.reset();
  const Result<protocol::InitProducerIdResponse> answer = co_await leader_->ask<protocol::InitProducerIdResponse>(std::move(request));
  if (!answer.ok()) {
    leader_.reset();
    co_return answer.error();
  }
  producer_id_ = answer.value().producer_id;
  producer_epoch_ = answer.value().producer_epoch;
  sequence_ = 0;
  co_return remote::told(answer.value().error_code);
}

}  // namespace hw::lab
