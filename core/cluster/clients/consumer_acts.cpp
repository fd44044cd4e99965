// Commands to consumers, and the loop that does what is due.
#include "core/cluster/clients/consumer.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/clients/client_network.h"
#include "core/cluster/clients/consumer_parts.h"
#include "core/cluster/clients/consumer_progress.h"
#include "core/cluster/clients/refusals.h"
#include "core/cluster/clients/tools.h"
#include "core/cluster/settings/former_rules.h"

namespace hw {

namespace consumer {
namespace {

constexpr Duration kCloseTimeout = secs(30);  // KafkaConsumer.close

using client::refused;
constexpr client::Refusals kRefusals{"consumer.error.not_found"_msg, "consumer.error.not_running"_msg,
                                     "consumer.error.already_running"_msg};

void wake_at(World& world, Consumer& c, Time when) {
  if (when >= c.wake) return;
  c.wake = std::max(when, world.now());
  schedule_at(world, c.wake, timer::consumer_turn(c.index));
}

void request_lost(World& world, Consumer& c, const ClientRequest& r) {
  switch (r.what) {
    case ClientAsk::connect:
      if (r.to == c.coordinator) lose_coordinator(world, c);
      fetch_lost(world, c, r.to);
      break;
    case ClientAsk::fetch:
    case ClientAsk::list_offsets:
      fetch_lost(world, c, r.to);
      break;
    case ClientAsk::metadata:
    case ClientAsk::epoch_end:
    case ClientAsk::share_fetch:
      break;
    default:
      group_request_lost(world, c, r.what);
  }
}

void run(World& world, Consumer& c) {
  for (BrokerId broker : client::timed_out(world, c.net)) {
    remember_error(world, c, ErrorCode::REQUEST_TIMED_OUT, fmt::format("Disconnected from node {} due to timeout", broker.v));
    for (const ClientRequest& r : client::disconnect(world, c.net, broker)) request_lost(world, c, r);
  }
  if (c.phase == ConsumerPhase::stopped) return;
  if (c.tool) wake_at(world, c, tools::step(world, c));
  client::maintain_metadata(world, c.net);
  if (c.settings.share) {
    share_step(world, c);
    if (c.phase != ConsumerPhase::stopped) wake_at(world, c, std::min(client::next_wake(world, c.net), next_share_step(world, c)));
    return;
  }
  if (c.loop.active && c.phase != ConsumerPhase::leaving) {
    poll_loop_step(world, c);
    if (c.phase != ConsumerPhase::stopped) wake_at(world, c, next_poll_loop_step(world, c));
  } else {
    group_step(world, c);
    if (c.phase != ConsumerPhase::stopped && c.phase != ConsumerPhase::leaving) fetch_step(world, c);
  }
  if (c.phase == ConsumerPhase::stopped) return;
  wake_at(world, c, std::min({client::next_wake(world, c.net), next_group_step(world, c), next_fetch_step(world, c)}));
}

void take_answer(World& world, Consumer& c, const ClientRequest& request, const msg::Message& m) {
  const BrokerId from{m.from.id};
  if (const auto* a = get_if<msg::MetadataAnswer>(&m.body)) {
    if (request.what == ClientAsk::connect) client::connected_now(world, c.net, from);
    if (client::learn(world, c.net, *a)) metadata_changed(c);
    // Any other error is temporary, even one that the protocol does not call retriable.
    for (const msg::TopicMetadata& t : a->topics)
      if (t.error != ErrorCode::NONE && t.error != ErrorCode::INVALID_TOPIC_EXCEPTION && !is_retriable(t.error)) client::want_metadata(c.net);
  }
  if (const auto* a = get_if<msg::FindCoordinatorAnswer>(&m.body)) on_found(world, c, *a);
  if (const auto* a = get_if<msg::JoinAnswer>(&m.body)) on_joined(world, c, *a);
  if (const auto* a = get_if<msg::SyncAnswer>(&m.body)) on_synced(world, c, *a);
  if (const auto* a = get_if<msg::GroupHeartbeatAnswer>(&m.body)) on_heartbeat(world, c, a->error);
  if (const auto* a = get_if<msg::OffsetCommitAnswer>(&m.body)) on_committed(world, c, a->error);
  if (const auto* a = get_if<msg::OffsetFetchAnswer>(&m.body)) on_committed_offsets(world, c, *a);
  if (const auto* a = get_if<msg::ListOffsetsAnswer>(&m.body)) on_listed(world, c, *a);
  if (const auto* a = get_if<msg::FetchAnswer>(&m.body)) on_fetched(world, c, from, *a);
  if (const auto* a = get_if<msg::EpochAnswer>(&m.body)) on_epoch_end(world, c, *a);
  if (const auto* a = get_if<msg::ShareHeartbeatAnswer>(&m.body)) on_share_heartbeat(world, c, *a);
  if (const auto* a = get_if<msg::ShareFetchAnswer>(&m.body)) on_shared(world, c, *a);
  if (request.what == ClientAsk::leave) {
    const TextId because = c.settings.instance ? "consumer.stopped.static_consumer_member"_msg : "consumer.stopped.left_group"_msg;
    if (c.phase == ConsumerPhase::leaving) finish(world, c, because);
  } else if (const auto* a = get_if<msg::ConsumerHeartbeatAnswer>(&m.body)) {
    on_consumer_heartbeat(world, c, *a);
  }
}

Consumer& place_for(World& world, const std::string& name) {
  if (Consumer* old = find(world, name)) return *old;
  Consumer c;
  c.index = ConsumerIndex{static_cast<std::int32_t>(world.consumers.size())};
  c.name = name;
  world.consumers.push_back(std::move(c));
  return world.consumers.back();
}

Result<std::vector<std::string>> check_topics(const std::vector<std::string>& given) {
  if (given.empty()) return refused("consumer.error.topic_required"_msg);
  std::vector<std::string> topics = given;
  std::sort(topics.begin(), topics.end());
  topics.erase(std::unique(topics.begin(), topics.end()), topics.end());
  for (const std::string& t : topics)
    if (Status ok = check_topic_name(t); !ok) return ok.error();
  return topics;
}

/// Refuses a change that would have no effect.
Status check_change(const World& world, const Consumer& c, const ConsumerSettings& next) {
  if (world.preset.has(FormerRule::ignored_client_settings)) return Done{};
  if (next.share && next.max_poll_interval != c.settings.max_poll_interval) return refused("consumer.error.share_poll_interval"_msg);
  const std::string& poisoned = next.poison_partition;
  if (poisoned.empty() || poisoned == c.settings.poison_partition || is_among(c.topics, poisoned.substr(0, poisoned.rfind('-')))) return Done{};
  return refused(Text::of("consumer.error.poison_not_subscribed"_msg, c.name, poisoned, fmt::format("{}", fmt::join(c.topics, ", "))));
}

}  // namespace

Consumer* find(World& world, const std::string& name) {
  return first_where(world.consumers, [&](const Consumer& c) { return c.name == name; });
}
const Consumer* find(const World& world, const std::string& name) { return find(const_cast<World&>(world), name); }

Result<ConsumerIndex> start(World& world, const cmd::ConsumerStart& command) {
  if (command.name.empty()) return refused("consumer.error.name_required"_msg);
  if (command.group.empty())
    return Error{ErrorCode::INVALID_GROUP_ID,
                 "To use the group management or offset commit APIs, you must provide a valid group.id in the "
                                              "consumer configuration."};
  auto topics = check_topics(command.topics);
  if (!topics) return topics.error();
  if (const Consumer* old = find(world, command.name)) {
    if (Status ok = client::check_free(old, command.name, kRefusals); !ok) return ok.error();
    if (old->phase != ConsumerPhase::stopped) return refused(Text::of("consumer.error.still_leaving"_msg, command.name));
  }
  auto settings = read_consumer_settings(world.preset, command.settings);
  if (!settings) return settings.error();
  Consumer& place = place_for(world, command.name);
  Consumer c;  // what an earlier run left does not count
  c.index = place.index;
  c.name = command.name;
  c.group = command.group;
  c.topics = topics.value();
  c.given = command.settings;
  c.settings = settings.value();
  client::configure(c.net, c.settings);
  c.net.auto_create = c.settings.allow_auto_create;
  c.net.topics = c.topics;
  client::open(world, c.net, node(c.index));
  if (c.settings.share) c.next_heartbeat = world.now();
  c.kept_progress = std::move(place.kept_progress);
  c.loop.active = !c.settings.share && needs_poll_loop(c.given);
  c.loop.member_ids = place.loop.member_ids;
  // A response to the previous process must not be taken for a response to this one.
  if (c.loop.active || place.loop.active || place.tool) c.net.next_corr = place.net.next_corr;
  place = std::move(c);
  if (!place.settings.share) join_progress(world, place);
  Event e;
  e.kind = EventKind::client_started;
  e.client = place.index;
  e.title = "consumer.started"_msg;
  e.because = place.settings.share ? "consumer.started.share_settings"_msg : "consumer.started.settings"_msg;
  e.args = {place.name, place.group, fmt::format("{}", fmt::join(place.topics, ", ")), place.settings.offset_reset,
            fmt::format("{}", fmt::join(place.settings.assignors, ",")), place.settings.answer, std::to_string(place.settings.work.ms())};
  if (place.loop.active) {
    e.because = "consumer.started.poll_settings"_msg;
    e.args[5] = std::to_string(place.settings.max_poll_records);
    e.args.emplace_back(std::to_string(place.settings.max_poll_interval.ms()));
  }
  place.event = place.loop.settings_event = report(world, std::move(e));
  wake_at(world, place, world.now());
  return place.index;
}

Status set(World& world, const cmd::ConsumerSet& command) {
  constexpr std::string_view kChangeable[] = {"work.ms", "max.poll.records", "max.poll.interval.ms", "commit", "poison", "on.poison"};
  Consumer* c = find(world, command.name);
  if (Status ok = client::check_runs(c, command.name, kRefusals, "consumer.error.set_real_client"_msg); !ok) return ok;
  if (c->tool) return refused("consumer.error.set_tool"_msg);
  if (command.settings.empty()) return refused(Text::of("consumer.error.set_needs_setting"_msg, fmt::format("{}", fmt::join(kChangeable, ", "))));
  cmd::Settings given = c->given;
  std::vector<std::string> changes;
  for (const auto& [key, value] : command.settings) {
    if (std::find(std::begin(kChangeable), std::end(kChangeable), key) == std::end(kChangeable))
      return refused(Text::of("consumer.error.set_needs_restart"_msg, key, fmt::format("{}", fmt::join(kChangeable, ", "))));
    given[key] = value;
    changes.push_back(fmt::format("{}={}", key, value));
  }
  auto settings = read_consumer_settings(world.preset, given);
  if (!settings) return settings.error();
  if (Status ok = check_change(world, *c, settings.value()); !ok) return ok;
  c->given = std::move(given);
  c->settings = settings.value();
  Event e;
  e.kind = EventKind::config_changed;
  e.client = c->index;
  e.title = "consumer.settings_changed"_msg;
  e.args = {c->name, fmt::format("{}", fmt::join(changes, ", "))};
  c->loop.settings_event = report(world, std::move(e));
  if (!c->settings.share) {
    c->loop.active = true;
    join_progress(world, *c);
  }
  if (command.settings.contains("poison") || command.settings.contains("on.poison"))
    for (ConsumedPartition& p : c->assigned) p.blocked_by = EventSeq{0};
  wake_at(world, *c, world.now());
  return Done{};
}

Status stop(World& world, const cmd::ConsumerStop& command) {
  Consumer* c = find(world, command.name);
  if (Status ok = client::check_runs(c, command.name, kRefusals, client::kStopElsewhere); !ok) return ok;
  c->running = false;
  if (command.kill) {
    if (c->settings.share) {
      break_connections(world, *c);
      finish(world, *c, Because("consumer.stopped.share_member_killed"_msg, EventReason::killed));
      return Done{};
    }
    const TextId because = c->settings.consumer_protocol ? "consumer.stopped.consumer_member_killed"_msg : "consumer.stopped.killed"_msg;
    finish(world, *c, Because(because, EventReason::killed));
    return Done{};
  }
  Event e;
  e.kind = EventKind::command;
  e.client = c->index;
  e.title = "consumer.stopping"_msg;
  e.args = {c->name};
  c->event = report(world, std::move(e));
  close(world, *c);
  wake_at(world, *c, world.now());
  return Done{};
}

void on_timer(World& world, ConsumerIndex client) {
  Consumer& c = world.consumers.at(static_cast<std::size_t>(client.v));
  if (c.wake != world.now()) return;  // an earlier one took its place
  c.wake = kNever;
  run(world, c);
}

void on_message(World& world, const msg::Message& m) {
  Consumer& c = world.consumers.at(static_cast<std::size_t>(m.to.id));
  const std::optional<ClientRequest> request = client::take(c.net, m.corr);
  if (!request) return;
  if (holds_alternative<msg::Disconnected>(m.body)) {
    const BrokerId from{m.from.id};
    remember_error(world, c, ErrorCode::NETWORK_EXCEPTION, fmt::format("Disconnected from node {}", from.v));
    request_lost(world, c, *request);
    for (const ClientRequest& r : client::disconnect(world, c.net, from)) request_lost(world, c, r);
  } else {
    take_answer(world, c, *request, m);
  }
  run(world, c);
}

// --- shared by the consumer's files ---

ConsumedPartition* assigned(Consumer& c, TopicPartition tp) {
  auto it = std::lower_bound(c.assigned.begin(), c.assigned.end(), tp,
                             [](const ConsumedPartition& p, TopicPartition x) { return p.tp < x; });
  return it != c.assigned.end() && it->tp == tp ? &*it : nullptr;
}

bool is_asking(const Consumer& c, ClientAsk what, BrokerId to) {
  return any_of(c.net.pending,
                     [&](const ClientRequest& r) { return r.what == what && r.to == to; });
}

void remember_error(World& world, Consumer& c, ErrorCode error, const std::string& text) {
  if (error != ErrorCode::REBALANCE_IN_PROGRESS) c.loop.overrun_event = EventSeq{0};
  c.last_error = error;
  c.last_error_text = text;
  c.last_error_at = world.now();
}

void close(World& world, Consumer& c) {
  c.running = false;
  return_batch(c);
  c.phase = ConsumerPhase::leaving;
  c.closing_until = world.now() + kCloseTimeout;
}

void finish(World& world, Consumer& c, Because because) {
  if (c.phase == ConsumerPhase::stopped) return;
  if (c.tool) tools::on_end(world, c);
  c.phase = ConsumerPhase::stopped;
  c.running = false;
  c.committing.clear();
  c.net.pending.clear();
  c.net.metadata_corr = 0;
  c.member.clear();
  c.generation = -1;
  Event e;
  e.kind = EventKind::client_stopped;
  e.tone = EventTone::notice;
  e.client = c.index;
  e.count = c.records_read;
  e.title = "consumer.stopped"_msg;
  e.set_because(because);
  e.args = {c.name, std::to_string(c.records_read), shown(c.last_error), c.last_error_text};
  if (!world.outside) e.cause = c.event;
  c.event = report(world, std::move(e));
  note_interrupted(world, c, c.event);
  c.assigned.clear();
  return_batch(c);
}

void die(World& world, Consumer& c, ErrorCode error, const std::string& text) {
  remember_error(world, c, error, text);
  finish(world, c, "{2}: {3}"_msg);
}

Duration backoff(const Consumer& c, std::int32_t attempt) {
  return client_backoff(c.settings.retry_backoff, c.settings.retry_backoff_max, attempt);
}

bool is_fatal(ErrorCode error) {
  switch (error) {
    case ErrorCode::INVALID_GROUP_ID:
    case ErrorCode::INVALID_REQUEST:
    case ErrorCode::INVALID_SESSION_TIMEOUT:
    case ErrorCode::INCONSISTENT_GROUP_PROTOCOL:
    case ErrorCode::GROUP_ID_NOT_FOUND:
    case ErrorCode::GROUP_MAX_SIZE_REACHED:
    case ErrorCode::GROUP_AUTHORIZATION_FAILED:
    case ErrorCode::FENCED_INSTANCE_ID:
    case ErrorCode::UNRELEASED_INSTANCE_ID:
      return true;
    default:
      return false;
  }
}

bool stale_metadata(ErrorCode error) {
  switch (error) {
    case ErrorCode::NOT_LEADER_OR_FOLLOWER:
    case ErrorCode::UNKNOWN_TOPIC_OR_PARTITION:
    case ErrorCode::LEADER_NOT_AVAILABLE:
    case ErrorCode::REPLICA_NOT_AVAILABLE:
    case ErrorCode::KAFKA_STORAGE_ERROR:
    case ErrorCode::FENCED_LEADER_EPOCH:
    case ErrorCode::UNKNOWN_LEADER_EPOCH:
    case ErrorCode::OFFSET_NOT_AVAILABLE:
    case ErrorCode::UNKNOWN_TOPIC_ID:
      return true;
    default:
      return false;
  }
}

}  // namespace consumer
}  // namespace hw
