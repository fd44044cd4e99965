// Commands to producers, and the loop that does what is due (KafkaProducer, Sender.runOnce).
#include "core/tool_text/produce_output.h"
#include "core/cluster/clients/producer.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/tool_text/answers.h"
#include "core/base/words.h"
#include "core/cluster/clients/client_network.h"
#include "core/cluster/clients/producer_parts.h"
#include "core/cluster/clients/refusals.h"
#include "core/cluster/clients/tools.h"
#include "core/cluster/settings/former_rules.h"

namespace hw::producer {
namespace {

using client::refused;
constexpr client::Refusals kRefusals{"producer.error.not_found"_msg, "producer.error.not_running"_msg,
                                     "producer.error.already_running"_msg};

void wake_at(World& world, Producer& p, Time when) {
  // An earlier wake-up stays: too early does no harm, and one timer is enough.
  if (when >= p.wake) return;
  p.wake = std::max(when, world.now());
  schedule_at(world, p.wake, timer::producer_turn(p.index));
}

void report_end(World& world, Producer& p, TextId title, TextId because, Texts args) {
  Event e;
  e.kind = EventKind::client_stopped;
  e.tone = p.told_failed > 0 ? EventTone::trouble : EventTone::quiet;
  e.client = p.index;
  e.count = p.told_acked;
  e.title = title;
  e.because = because;
  e.args = std::move(args);
  if (!world.outside) e.cause = p.event;
  p.event = report(world, std::move(e));
}

void end_if_done(World& world, Producer& p) {
  if (!p.running || !p.settings->count || make_more(p) || p.tool.takes_input || busy(world, p)) return;
  p.running = false;
  if (p.tool) tools::on_end(world, p);
  report_end(world, p, "producer.finished"_msg, "producer.finished.record_count"_msg,
             {p.name, std::to_string(p.told_acked), std::to_string(p.told_failed), std::to_string(p.made)});
}

void time_out(World& world, Producer& p, const std::vector<ClientRequest>& requests) {
  for (const ClientRequest& r : requests)
    request_lost(world, p, r, ErrorCode::REQUEST_TIMED_OUT, fmt::format("Disconnected from node {} due to timeout", r.to.v));
}

void run(World& world, Producer& p) {
  if (!p.net.draining.empty()) time_out(world, p, client::close_drained(world, p.net));
  for (BrokerId broker : client::timed_out(world, p.net)) time_out(world, p, client::disconnect(world, p.net, broker));
  unpark_due(world, p);
  expire(world, p);
  make_records(world, p);
  resolve_sequences(world, p);
  if (p.running || busy(world, p)) client::maintain_metadata(world, p.net);
  end_transaction_when_due(world, p);  // before the last batches, which do not wait for others then
  const std::int64_t buffered = p.buffered;
  send_ready(world, p);
  // With acks=0, sending frees the buffer, and no response follows that would wake a blocked send().
  const bool send_blocks = (p.blocked_since != kNever && !world.preset.has(FormerRule::nonblocking_send)) || p.tool.is_sync();
  if (p.buffered < buffered && send_blocks) wake_at(world, p, world.now() + micros(1));
  end_if_done(world, p);
  Time next = std::min({next_making(world, p), next_sending(world, p), next_ending(world, p)});
  if (p.running || busy(world, p)) next = std::min(next, client::next_wake(world, p.net));
  if (next != kNever) wake_at(world, p, next);
}

EventSeq report_set(World& world, const Producer& p, const cmd::Settings& settings, bool hands_over) {
  std::string all;
  for (const auto& [key, value] : settings) all += fmt::format("{}{}={}", all.empty() ? "" : " ", key, value);
  Event e;
  e.kind = EventKind::config_changed;
  e.client = p.index;
  e.title = "producer.config_changed"_msg;
  e.because = hands_over ? "producer.config_changed.handover"_msg : "producer.config_changed.next_batch"_msg;
  e.args = {p.name, std::move(all)};
  return report(world, std::move(e));
}

Producer& add_producer(World& world, const std::string& name) {
  Producer p;
  p.index = ProducerIndex{static_cast<std::int32_t>(world.producers.size())};
  p.name = name;
  p.random = Random{world.seed * 0xd1342543de82ef95ULL + static_cast<std::uint64_t>(p.index.v) + 1};
  world.producers.push_back(std::move(p));
  return world.producers.back();
}

// Where a producer of that name goes: a stopped one's place, or a new one.
Producer& place_for(World& world, const std::string& name) {
  Producer* old = find(world, name);
  return old != nullptr ? *old : add_producer(world, name);
}

std::string free_produce_name(World& world) {
  ProduceNames& names = world.produce_names;
  for (; names.producers_seen < world.producers.size(); ++names.producers_seen)
    if (const std::string& name = world.producers[names.producers_seen].name; name.starts_with("produce")) names.taken.insert(name);
  while (names.taken.erase(fmt::format("produce{}", names.next)) > 0) ++names.next;
  return fmt::format("produce{}", names.next);
}

void begin(World& world, Producer& p, const std::string& topic, cmd::Settings given, ProducerSettings read) {
  const bool resumed = p.settings != nullptr && busy(world, p);
  p.topic = topic;
  p.running = true;
  p.started = p.pace_from = world.now();
  p.paced = p.made = p.told_acked = p.told_failed = 0;
  p.failures.clear();
  p.last_error = ErrorCode::NONE;
  p.last_error_text.clear();
  if (!resumed) {
    p.partitions.clear();
    p.active.clear();
    p.unparked.clear();
    p.parked.clear();
    p.sticky = -1;
    p.sticky_bytes = 0;
    p.buffered = 0;
    p.producer_id = -1;
    p.producer_epoch = -1;
    p.transaction = {};
    p.net.topics = {topic};
    client::open(world, p.net, node(p.index));
  }
  use_settings(world, p, std::move(given), std::move(read));
}

/// Reports the start with the producer's settings, and schedules its first turn. `amount` is a rate or a number of records.
void launch(World& world, Producer& p, Event e, const std::string& amount, const std::string& target) {
  e.client = p.index;
  e.because = "producer.started.settings"_msg;
  e.args = {p.name, amount, target, p.settings->acks_shown(), p.settings->idempotence ? "true" : "false"};
  p.event = report(world, std::move(e));
  wake_at(world, p, world.now());
}

}  // namespace

Producer* find(World& world, const std::string& name) {
  Producer* found = nullptr;
  for (Producer& p : world.producers)
    if (p.name == name && (found == nullptr || p.running || !found->running)) found = &p;
  return found;
}
const Producer* find(const World& world, const std::string& name) { return find(const_cast<World&>(world), name); }

bool busy(const World&, const Producer& p) {
  return (p.one_shot && make_more(p)) || p.transaction.open || has_batches(p) || !p.extra_sends.empty();
}

void wake_now(World& world, Producer& p) { wake_at(world, p, world.now()); }

bool has_batches(const Producer& p) {
  return any_of(p.active, [&](std::int32_t n) {
    const ProducerPartition& q = p.partitions.at(n);
    return !q.waiting.empty() || !q.flying.empty();
  });
}

Result<ProducerIndex> start(World& world, const cmd::ProducerStart& command) {
  if (command.name.empty()) return refused("producer.error.name_required"_msg);
  if (Status ok = check_topic_name(command.topic); !ok) return ok.error();
  if (const Producer* old = find(world, command.name)) {
    if (Status ok = client::check_free(old, command.name, kRefusals); !ok) return ok.error();
    if (old->one_shot) return refused(Text::of("producer.error.name_used_by_produce"_msg, command.name));
    if (busy(world, *old) && old->topic != command.topic)
      return refused(Text::of("producer.error.records_in_flight"_msg, command.name, old->topic));
  }
  auto read = read_producer_settings(world.preset, command.settings);
  if (!read) return read.error();
  Producer& p = place_for(world, command.name);
  begin(world, p, command.topic, command.settings, read.value());
  launch(world, p, {.kind = EventKind::client_started, .title = "producer.started"_msg}, fmt::format("{}", p.settings->rate), p.topic);
  return p.index;
}

Status set(World& world, const cmd::ProducerSet& command) {
  Producer* p = find(world, command.name);
  if (Status ok = client::check_runs(p, command.name, kRefusals, "producer.error.configure_real_client"_msg); !ok)
    return ok;
  cmd::Settings given = p->given;
  for (const auto& [key, value] : command.settings) {
    if (value.empty() && given.contains(key))
      given.erase(key);
    else
      given[key] = value;
  }
  auto read = read_producer_settings(world.preset, given);
  if (!read) return read.error();
  if (Status ok = check_change(world, *p, read.value()); !ok) return ok;
  p->event = report_set(world, *p, command.settings, needs_handover(world, *p, read.value()));
  const double rate = p->settings->rate;
  use_settings(world, *p, std::move(given), read.value());
  if (p->settings->rate != rate && !p->one_shot) {
    p->pace_from = world.now();
    p->paced = rate > 0 ? 1 : 0;
  }
  wake_at(world, *p, world.now());
  return Done{};
}

Status stop(World& world, const std::string& name) {
  Producer* p = find(world, name);
  if (Status ok = client::check_runs(p, name, kRefusals, client::kStopElsewhere); !ok) return ok;
  p->running = false;
  report_end(world, *p, "producer.stopped"_msg, busy(world, *p) ? "producer.stopped.flushing"_msg : "", {p->name});
  wake_at(world, *p, world.now());
  return Done{};
}

Result<ProducerIndex> produce_once(World& world, const cmd::Produce& command) {
  if (Status ok = check_topic_name(command.topic); !ok) return ok.error();
  if (command.count < 1) return refused(Text::of("producer.error.count_too_small"_msg, command.count));
  cmd::Settings given = command.settings;
  if (command.partition) {
    given["partition"] = std::to_string(*command.partition);
  } else if (!given.contains("key")) {
    given["key"] = "sequence";
  }
  given["count"] = std::to_string(command.count);
  auto read = read_producer_settings(world.preset, given);
  if (!read) return read.error();
  Producer& p = add_producer(world, free_produce_name(world));
  p.one_shot = true;
  begin(world, p, command.topic, std::move(given), read.value());
  launch(world, p, {.kind = EventKind::command, .count = command.count, .title = "producer.sending"_msg, .reason = EventReason::records_requested},
         std::to_string(command.count), command.partition ? fmt::format("{}-{}", p.topic, *command.partition) : p.topic);
  return p.index;
}

Status start_tool(World& world, const cmd::ProducerStart& command, ToolProcess tool) {
  if (Status ok = check_topic_name(command.topic); !ok) return ok;
  auto read = read_producer_settings(world.preset, command.settings);
  if (!read) return read.error();
  Producer& p = add_producer(world, command.name);
  p.one_shot = true;
  p.tool = std::move(tool);
  begin(world, p, command.topic, command.settings, read.value());
  // Only the first send() asks for the topic, which may create it.
  if (p.tool.takes_input) p.net.topics.clear();
  launch(world, p, {.kind = EventKind::client_started, .title = "producer.tool_started"_msg}, {}, p.topic);
  return Done{};
}

Result<ProducerIndex> send_as(World& world, const cmd::ProducerSend& command) {
  const Producer* as = find(world, command.name);
  if (as == nullptr) return refused(Text::of("producer.error.not_found"_msg, command.name));
  if (as->real) return refused("producer.error.send_as_real_client"_msg);
  cmd::Produce one{as->topic, std::nullopt, 1, as->given};
  for (const char* of_many : {"rate", "count"}) one.settings.erase(of_many);
  for (const auto& [key, value] : command.settings) one.settings[key] = value;
  return produce_once(world, one);
}

Status queue_record(World& world, const std::string& name) {
  Producer* p = find(world, name);
  if (Status ok = client::check_runs(p, name, kRefusals, "producer.error.send_as_real_client"_msg); !ok) return ok;
  if (p->one_shot) return refused(Text::of("producer.error.name_used_by_produce"_msg, name));
  const std::optional<std::int32_t> partition = make_extra_record(world, *p);
  if (!partition) return refused(Text::of("producer.error.cannot_queue"_msg, name));
  Event e{.kind = EventKind::command, .count = 1, .title = "producer.sending"_msg, .reason = EventReason::records_requested};
  e.client = p->index;
  e.args = {p->name, "1", partition_name(*p, *partition)};
  report(world, std::move(e));
  wake_now(world, *p);
  return Done{};
}

std::optional<std::string> once_output(const World& world, ProducerIndex client) {
  if (client.v < 0 || static_cast<std::size_t>(client.v) >= world.producers.size()) return std::nullopt;
  const Producer& p = world.producers[static_cast<std::size_t>(client.v)];
  if (busy(world, p)) return std::nullopt;
  return api::produce_output(p.settings->acks, api::produced_text(p.told_acked, p.told_failed, p.failures));
}

void on_timer(World& world, ProducerIndex client) {
  Producer& p = world.producers.at(static_cast<std::size_t>(client.v));
  if (p.wake != world.now()) return;  // an earlier one took its place
  p.wake = kNever;
  run(world, p);
}

void on_message(World& world, const msg::Message& m) {
  Producer& p = world.producers.at(static_cast<std::size_t>(m.to.id));
  const BrokerId from{m.from.id};
  const bool gone = holds_alternative<msg::Disconnected>(m.body);
  unpark(p, from);
  std::optional<ClientRequest> request = client::take(p.net, m.corr);
  if (!request) {
    request = client::take_given_up(p.net, m.corr);
    if (!request) return;
    for (std::int64_t id : request->batches) world.ledger.at_large(id, false);
    // acks=0: the broken connection is all that is ever heard of it.
    if (gone && request->instance == p.net.instance && client::connected(p.net, from))
      for (const ClientRequest& r : client::disconnect(world, p.net, from))
        request_lost(world, p, r, ErrorCode::NETWORK_EXCEPTION, fmt::format("Disconnected from node {}", from.v));
    run(world, p);
    return;
  }
  if (gone) {
    for (std::int64_t id : request->batches) world.ledger.at_large(id, false);
    const std::string text = fmt::format("Disconnected from node {}", from.v);
    request_lost(world, p, *request, ErrorCode::NETWORK_EXCEPTION, text);
    const bool was_draining = request->instance != p.net.instance;
    for (const ClientRequest& r : was_draining ? client::close_drained(world, p.net, &*request) : client::disconnect(world, p.net, from))
      request_lost(world, p, r, ErrorCode::NETWORK_EXCEPTION, text);
  } else if (const auto* metadata = get_if<msg::MetadataAnswer>(&m.body)) {
    if (request->what == ClientAsk::connect) client::connected_now(world, p.net, from);
    if (client::learn(world, p.net, *metadata)) unpark_all(p);
  } else if (const auto* id = get_if<msg::InitProducerIdAnswer>(&m.body)) {
    if (id->error == ErrorCode::NONE && p.producer_id < 0) {
      unpark_all(p);
      p.producer_id = id->producer_id;
      p.producer_epoch = id->producer_epoch;
    } else if (id->error != ErrorCode::NONE) {
      p.init_not_before = world.now() + p.net.retry_backoff;
    }
  } else if (const auto* transacted = get_if<msg::Transacted>(&m.body)) {
    unpark_all(p);
    on_transacted(world, p, *transacted);
  } else if (const auto* produced = get_if<msg::ProduceAnswer>(&m.body)) {
    on_produced(world, p, *request, *produced);
  }
  run(world, p);
}

void hear_of_loss(World& world, const msg::Message& m) {
  if (!holds_alternative<msg::Disconnected>(m.body)) return;
  Producer& p = world.producers.at(static_cast<std::size_t>(m.to.id));
  if (const std::optional<ClientRequest> request = client::take_given_up(p.net, m.corr))
    world.never_arrived.insert(world.never_arrived.end(), request->batches.begin(), request->batches.end());
}

}  // namespace hw::producer
