#include "core/lab/producers.h"

#include <algorithm>
#include <numeric>
#include <set>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/tool_text/answers.h"
#include "core/tool_text/produce_output.h"
#include "core/base/words.h"
#include "core/cluster/settings/rules.h"
#include "core/lab/auto_create.h"
#include "core/lab/shared.h"
#include "core/picture/client_picture.h"

namespace hw::lab {
namespace {

using boost::asio::any_io_executor;
using boost::asio::awaitable;
using std::chrono::milliseconds;

constexpr Duration kMetadataAgain = millis(100);
constexpr Duration kFinestPace = millis(20);
constexpr std::size_t kWaitingMost = 100000;  // records that a producer has made and not sent
constexpr std::chrono::seconds kReadingMost{5};

/// What only the simulation's producers follow: one here sends one batch to a partition at a time. `serializer` counts for its keys; its values are the
/// ledger's, who knows them again.
const std::set<std::string> kNotHere{"buffer.memory", "commit.every.ms", "transaction.timeout.ms", "transactional.id", "max.in.flight.requests.per.connection", "max.request.size", "metadata.max.age.ms", "value"};

void add(api::LedgerView& to, const api::LedgerView& more) {
  for (auto sum : {&api::LedgerView::sent, &api::LedgerView::in_flight, &api::LedgerView::acked, &api::LedgerView::failed, &api::LedgerView::acked_then_lost,
                   &api::LedgerView::kept_unacked, &api::LedgerView::duplicated, &api::LedgerView::out_of_order, &api::LedgerView::unconfirmed, &api::LedgerView::unconfirmed_lost})
    to.*sum += more.*sum;
}

/// As far as can be: a partition without a leader has no log to read.
bool is_read(const remote::Seen& seen, const ReadLog& log, const LogCopy::Marks& wanted) {
  const remote::SeenPartition* place = place_of(seen, log);
  return place == nullptr || place->leader.v < 0 || all_of(wanted, [&](const auto& mark) {
           const Lane& lane = log.copy.lanes.at(mark.first);
           return lane.checked >= mark.second && (lane.unconfirmed.empty() || lane.arrived >= mark.second);
         });
}

Error no_producer(const std::string& name) { return refuse(Text::of("producer.error.not_found"_msg, name)); }

}  // namespace

Result<ProducerSettings> read_settings(const cmd::Settings& given) {
  for (const auto& [name, value] : given)
    if (kNotHere.contains(name))
      return refuse(Text::of("lab.error.producer_setting_unsupported"_msg, name));
  return read_producer_settings(*find_preset(cmd::kNewestPreset), given);
}

Producers::ProducerRef Producers::find(const std::string& name) const {
  const auto found = std::find_if(producers_.begin(), producers_.end(), [&](const ProducerRef& p) { return p->common->producer == name; });
  return found == producers_.end() ? nullptr : *found;
}

std::size_t Producers::waiting(const Producer& p) {
  return std::accumulate(p.ways.begin(), p.ways.end(), std::size_t{0}, [](std::size_t sum, const auto& way) { return sum + way->waiting(); });
}

awaitable<Status> Producers::reach(std::string topic, Duration limit, std::optional<std::int32_t> partition) {
  if (const Status name = check_topic_name(topic); !name.ok()) co_return name;
  const auto until = Clock::now() + milliseconds(limit.ms());
  for (;;) {
    // It may have been created a moment ago.
    const std::int32_t count = partition_count(seen_, topic);
    if (count > partition.value_or(0)) co_return Done{};
    if (count > 0 && Clock::now() > until)
      co_return Error{ErrorCode::REQUEST_TIMED_OUT, fmt::format("Partition {} of topic {} with partition count {} is not present in metadata after {} ms.", *partition, topic, count, limit.ms())};
    if (Clock::now() > until) co_return Error{ErrorCode::REQUEST_TIMED_OUT, fmt::format("Topic {} not present in metadata after {} ms.", topic, limit.ms())};
    if (!seen_.topics.contains(topic)) co_await ask_for_topic(seen_, topic);
    co_await pause(kMetadataAgain);
  }
}

Producers::ProducerRef Producers::begin(const std::string& name, const std::string& topic, const cmd::Settings& given, ProducerSettings settings) {
  ProducerRef p = find(name);
  if (!p) {
    p = std::make_shared<Producer>();
    p->index = ProducerIndex{static_cast<std::int32_t>(producers_.size())};
    p->common = std::make_shared<Sending>();
    p->common->producer = name;
    p->common->address_in_rack = [&racks = racks_, index = p->index](const std::string& rack, BrokerId broker) { return racks.address_for(index, rack, broker); };
    producers_.push_back(p);
  }
  p->topic = topic;
  p->given = given;
  p->running = true;
  ++p->run;
  seed_keys(settings, 1, p->index);  // those of a simulation that plays the same scenario
  p->paced = 0;
  p->since = Clock::now();
  p->common->settings = std::make_shared<const ProducerSettings>(std::move(settings));
  return p;
}

std::int32_t Producers::choose_partition(Producer& p, const remote::SeenTopic& topic) const {
  const ProducerSettings& s = *p.common->settings;
  const auto count = static_cast<std::int32_t>(topic.partitions.size());
  if (s.partition) return *s.partition;
  if (s.recipe->has_key()) return partition_for_key(s.recipe->key_bytes(p.made), count);
  // In turn, so that each gets load at once; those without a leader when there is no other.
  for (std::int32_t i = 0; i < count; ++i)
    if (const std::int64_t at = p.in_turn++ % count; topic.partitions[static_cast<std::size_t>(at)].leader.v >= 0) return static_cast<std::int32_t>(at);
  return static_cast<std::int32_t>(p.in_turn++ % count);
}

Sender& Producers::way_to(Producer& p, const remote::SeenTopic& topic, std::int32_t partition, const any_io_executor& loop) {
  for (const auto& way : p.ways)
    if (way->log().topic_id == topic.id && way->log().partition == partition) return *way;
  std::shared_ptr<ReadLog>& log = logs_[{topic.id, partition}];
  if (!log) {
    log = std::make_shared<ReadLog>(ReadLog{topic.name, topic.id, partition, {}});
    remote::spawn(loop, follow(seen_, log));
  }
  return *p.ways.emplace_back(std::make_shared<Sender>(seen_, p.common, log));
}

/// One record.
void Producers::make(Producer& p, const any_io_executor& loop) {
  const auto topic = seen_.topics.find(p.topic);
  if (topic == seen_.topics.end() || topic->second->partitions.empty()) return;
  const std::int32_t partition = choose_partition(p, *topic->second);
  if (static_cast<std::size_t>(partition) >= topic->second->partitions.size()) return;
  Sender& way = way_to(p, *topic->second, partition, loop);
  if (way.add(p.made++)) remote::spawn(loop, way.run());
}

awaitable<Result<std::string>> Producers::produce(cmd::Produce command) {
  cmd::Settings given = command.settings;
  if (command.partition) given["partition"] = std::to_string(*command.partition);
  else if (!given.contains("key")) given["key"] = "sequence";
  const Result<ProducerSettings> settings = read_settings(given);
  if (!settings.ok()) co_return settings.error();
  const Status there = co_await reach(command.topic, settings.value().max_block, settings.value().partition);
  if (!there.ok() && there.error().code == ErrorCode::REQUEST_TIMED_OUT)
    co_return api::produce_output(settings.value().acks, api::produced_text(0, command.count, {{api::failure_text(there.error(), {ErrorCode::NONE, {}}), command.count}}));
  if (!there.ok()) co_return there.error();
  int number = 1;
  while (find(fmt::format("produce{}", number))) ++number;
  const ProducerRef p = begin(fmt::format("produce{}", number), command.topic, given, settings.value());
  p->one_shot = true;
  const any_io_executor loop = co_await boost::asio::this_coro::executor;
  for (std::int64_t i = 0; i < command.count; ++i) {
    make(*p, loop);
    while (i % 1000 == 999 && waiting(*p) > kWaitingMost) co_await pause(kFinestPace);
  }
  while (waiting(*p) > 0) co_await pause(millis(5));
  p->running = false;
  const api::LedgerView sums = sums_of(*p);
  // With acks=0 its producer takes what is sent as written.
  co_return api::produce_output(settings.value().acks, api::produced_text(sums.acked + sums.unconfirmed, sums.failed, p->common->failures));
}

awaitable<Result<std::string>> Producers::start(cmd::ProducerStart command) {
  const Result<ProducerSettings> settings = read_settings(command.settings);
  if (!settings.ok()) co_return settings.error();
  if (const ProducerRef old = find(command.name); old && old->running) co_return refuse(Text::of("producer.error.already_running"_msg, command.name));
  const Status there = co_await reach(command.topic, settings.value().max_block, settings.value().partition);
  if (!there.ok()) co_return there.error();
  const any_io_executor loop = co_await boost::asio::this_coro::executor;
  remote::spawn(loop, go_on(begin(command.name, command.topic, command.settings, settings.value())));
  co_return std::string();
}

/// Records as they are due.
awaitable<void> Producers::go_on(ProducerRef p) {
  const any_io_executor loop = co_await boost::asio::this_coro::executor;
  const std::int64_t mine = p->run;
  std::int64_t left = p->common->settings->count.value_or(INT64_MAX);
  while (p->run == mine && p->running && left > 0) {
    const double rate = p->common->settings->rate;
    const auto due = static_cast<std::int64_t>(std::chrono::duration<double>(Clock::now() - p->since).count() * rate) + (rate > 0 ? 1 : 0);
    for (std::size_t held = waiting(*p); p->paced < due && left > 0; ++p->paced) {
      if (held++ > kWaitingMost) continue;  // there is no room for it
      make(*p, loop);
      --left;
    }
    const double until_next = rate > 0 ? static_cast<double>(p->paced) / rate - std::chrono::duration<double>(Clock::now() - p->since).count() : 1;
    co_await pause(std::clamp(micros(static_cast<std::int64_t>(until_next * 1e6)), kFinestPace, millis(100)));
  }
  if (p->run == mine) p->running = false;
}

awaitable<Result<std::string>> Producers::send(cmd::ProducerSend command) {
  const ProducerRef as = find(command.name);
  if (!as) co_return no_producer(command.name);
  cmd::Produce one{as->topic, std::nullopt, 1, as->given};
  for (const char* of_many : {"rate", "count"}) one.settings.erase(of_many);
  for (const auto& [name, value] : command.settings) one.settings[name] = value;
  co_return co_await produce(std::move(one));
}

Result<std::string> Producers::set(const cmd::ProducerSet& command) {
  const ProducerRef p = find(command.name);
  if (!p) return no_producer(command.name);
  if (!p->running) return refuse(Text::of("producer.error.not_running"_msg, command.name));
  cmd::Settings given = p->given;
  for (const auto& [name, value] : command.settings) given[name] = value;
  Result<ProducerSettings> settings = read_settings(given);
  if (!settings.ok()) return settings.error();
  p->given = std::move(given);
  seed_keys(settings.value(), 1, p->index);
  if (settings.value().rate != p->common->settings->rate) p->paced = 0, p->since = Clock::now();
  p->common->settings = std::make_shared<const ProducerSettings>(std::move(settings.value()));
  return std::string();
}

Result<std::string> Producers::stop(const std::string& name) {
  const ProducerRef p = find(name);
  if (!p) return no_producer(name);
  if (!p->running) return refuse(Text::of("producer.error.not_running"_msg, name));
  p->running = false;
  return std::string();
}

/// Until what was answered by now is checked.
awaitable<void> Producers::catch_up() {
  const auto until = Clock::now() + kReadingMost;
  for (const auto& [id, log] : logs_) {
    const LogCopy::Marks wanted = log->copy.marks();
    while (!is_read(seen_, *log, wanted) && Clock::now() < until) co_await pause(kFinestPace);
  }
}

api::LedgerView Producers::sums_of(const Producer& p) {
  api::LedgerView out;
  for (const auto& way : p.ways) add(out, way->lane().sums());
  return out;
}

awaitable<Result<std::string>> Producers::ledger(std::optional<std::string> name) {
  if (name && !find(*name)) co_return no_producer(*name);
  co_await catch_up();
  std::string out;
  for (const ProducerRef& p : producers_) {
    if (name && p->common->producer != *name) continue;
    out += (out.empty() ? "" : "\n") + api::ledger_text(p->common->producer, sums_of(*p), true);
    for (const auto& way : p->ways) {
      const remote::SeenPartition* place = place_of(seen_, way->log());
      for (const Lane::Written& w : way->lane().lost())
        out += fmt::format("\n  lost {}-{} offsets {}..{} ({} records), epoch {}: acknowledged by broker {}, not in the log of leader {}", way->log().topic, way->log().partition,
                           w.offset.v, w.offset.v + w.count - 1, w.count, w.epoch.v, w.by.v, place == nullptr ? -1 : place->leader.v);
    }
  }
  co_return out;
}

void Producers::add_to(api::Snapshot& picture) const {
  const Clock::time_point now = Clock::now();
  const auto time_of = [&](Clock::time_point t) { return picture.now - micros(std::chrono::duration_cast<std::chrono::microseconds>(now - t).count()); };
  std::map<std::string, TopicIndex> topics;
  for (const auto& t : picture.topics) topics[t->name] = t->index;
  for (const ProducerRef& p : producers_) {
    api::ProducerView v;
    v.index = p->index;
    v.name = p->common->producer;
    v.topic = p->topic;
    v.running = p->running;
    v.one_shot = p->one_shot;
    api::show_settings(*p->common->settings, v);
    v.max_in_flight = 1;
    if (p->common->last_error != ErrorCode::NONE) v.last_error = error_name(p->common->last_error), v.last_error_at = time_of(p->common->last_error_at);
    if (p->common->acked_at) v.acked_at = time_of(*p->common->acked_at);
    v.ledger = sums_of(*p);
    for (const auto& way : p->ways) {
      if (const auto since = way->waits_since()) v.waits_since = std::min(v.waits_since.value_or(time_of(*since)), time_of(*since));
      const auto topic = topics.find(way->log().topic);
      if (topic == topics.end()) continue;
      for (const Lane::Written& w : way->lane().lost())
        v.lost.push_back({{topic->second, PartitionIndex{way->log().partition}}, fmt::format("{}-{}", way->log().topic, way->log().partition), w.offset, w.count, w.epoch, w.by, {}});
    }
    if (v.lost.size() > api::kLostShown) v.lost.erase(v.lost.begin(), v.lost.end() - api::kLostShown);
    if (!v.one_shot || !api::is_clean(v.ledger) || v.running) picture.producers.push_back(std::move(v));
    else picture.other_producers += v.ledger;
  }
}

}  // namespace hw::lab
