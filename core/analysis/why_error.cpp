// Why a client is told an error: Kafka's rule for each code, the values it was decided from, and what would change them. Rules:
// Partition.appendRecordsToLeader, ReplicaManager, Sender, GroupMetadataManager, TransactionCoordinator of Kafka 4.1.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/clients/consumer.h"
#include "core/cluster/clients/producer.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/groups/coordinator_parts.h"
#include "core/cluster/quorum/quorum.h"
#include "core/cluster/top/obstacles.h"
#include "core/cluster/world/causes.h"
#include "core/analysis/consumer_causes.h"

#include "core/analysis/stuck.h"
#include "core/analysis/why.h"

namespace hw::history {
namespace {

/// `rule` and `remedies` count the same arguments.
/// Of a producer: {0} the broker that said it, {1} the partition, {2} its ISR then, {3} min.insync.replicas, {4} the producer,
/// {5} the leader now, {6} delivery.timeout.ms, {7} request.timeout.ms,  {9} see values_of.
/// `possible`: whether it could be done, and would change something; null: always. What cannot be done is no advice.
/// `cost`: what the advice gives up. Advice that weakens a delivery guarantee has one, unless its own text says so.
struct Advice {
  TextId text;
  bool (*possible)(const World&, const ToldError&) = nullptr;
  TextId cost;
  Finding finding = Finding::none;
  constexpr Advice() = default;
  constexpr Advice(TextId what, bool (*when)(const World&, const ToldError&) = nullptr, TextId price = {}, Finding what_it_finds = Finding::none)
      : text(what), possible(when), cost(price), finding(what_it_finds) {}
};
struct Explanation {
  ErrorCode error;
  TextId rule;
  std::array<Advice, 3> remedies;
  bool (*applies)(const World&, const ToldError&) = nullptr;  // Null: always. The first row of an error that applies is used.
};

const PartitionState* state_of(const World& world, const ToldError& told) {
  const Slot slot = world.meta.slot_of(told.partition);
  return slot.v < 0 ? nullptr : &world.meta.partition(slot).now();
}
template <bool kAllInSync>
bool has_too_few_replicas(const World& world, const ToldError& told) {
  const PartitionState* state = state_of(world, told);
  if (state == nullptr) return kAllInSync;
  return std::ssize(state->replicas) < effective_min_isr(world, world.meta.topic(told.partition.topic), state->replicas.size()) &&
         (state->isr.size() == state->replicas.size()) == kAllInSync;
}
bool adds_replicas(const World& world, const ToldError& told) { return state_of(world, told) != nullptr && !state_of(world, told)->adding.empty(); }

bool has_others(const World& world, const ToldError& told) {
  const PartitionState* state = state_of(world, told);
  return state != nullptr && state->replicas.size() > 1;
}
const ProducerSettings* settings_of(const ToldError& told) {
  return told.producer == nullptr || told.producer->real ? nullptr : told.producer->settings.get();
}
bool is_not_idempotent(const World&, const ToldError& told) {
  const ProducerSettings* settings = settings_of(told);
  return settings == nullptr || !settings->idempotence;
}
bool does_not_try_again(const World&, const ToldError& told) {
  const ProducerSettings* settings = settings_of(told);
  return settings == nullptr || settings->retries == 0;
}
bool may_retry(const World&, const ToldError& told) { return settings_of(told) == nullptr || settings_of(told)->retries != 0; }
constexpr Advice kRefreshesMetadata{"why.producer.fix.refreshes_metadata"_msg, may_retry, "", Finding::self_recovery};
constexpr Advice kBumpsEpoch{"why.producer.fix.bumps_epoch"_msg, nullptr, "", Finding::self_recovery};
constexpr Advice kNeedsRetries{"why.producer.fix.enable_retries"_msg,
                               [](const World& world, const ToldError& told) { return !may_retry(world, told); }, "why.cost.retries"_msg};
/// Whether the records expired only because delivery.timeout.ms is shorter than the failover of one broker.
bool fails_during_failover(const World& world, const ToldError& told) {
  const ProducerSettings* settings = settings_of(told);
  const PartitionState* state = state_of(world, told);
  if (state == nullptr || !quorum::can_elect(world) || !world.rack_links.isolations().empty() || (settings != nullptr && settings->delivery_timeout > world.config.session_timeout)) return false;
  const WhySteps chain = chain_of(world, told.event);
  const auto actions = std::ranges::count_if(chain, &WhyStep::is_action);
  // The last record to expire was made just before the election, and its producer needs a moment to find the new leader.
  const Duration failover =
      world.config.session_timeout + (settings == nullptr ? Duration{} : settings->delivery_timeout) + secs(2);
  const auto is_crash = [&](const WhyStep& step) {
    // A faulty link can prolong the outage without being a cause of this expiry.
    const auto was_faulty = [&step](const auto& link) { return !causes::held_since(link.second, step.at).all().empty(); };
    return step.is_action && world.event(step.event)->reason == EventReason::killed && told.at - step.at <= failover &&
           none_of(world.link_faults, was_faulty);
  };
  const std::vector<BrokerId> isr = isr_at(world, told.partition, told.at);
  return actions == 1 && any_of(chain, is_crash) && std::ssize(isr) > min_isr_at(world, world.meta.topic(told.partition.topic), told.at);
}
bool timeout_covers_failover(const World& world, const ToldError& told) {
  return settings_of(told) != nullptr && settings_of(told)->delivery_timeout > world.config.session_timeout + secs(1);
}
bool outlasts_failover(const World& world, const ToldError& told) {
  const auto is_failover = [](const WhyStep& step) { return step.kind == EventKind::broker_state || step.kind == EventKind::broker_fenced; };
  return !fails_during_failover(world, told) && !timeout_covers_failover(world, told) &&
         any_of(chain_of(world, told.event), is_failover);
}
bool lacks_producer_id(const World& world, const ToldError& told) {
  const ProducerSettings* settings = settings_of(told);
  return settings != nullptr && settings->idempotence && settings->transactional_id.empty() && told.producer->producer_id < 0 &&
         !quorum::can_elect(world);
}
bool has_no_delivery_timeout(const World& world, const ToldError&) { return !world.preset.has(Rule::delivery_timeout); }
/// REQUEST_TIMED_OUT reports both a request without a response and a batch that has run out of time.
bool is_one_attempt(const World&, const ToldError& told) { return !fact::Refusal{told.error, told.text}.is_expiry(); }
bool is_retried_attempt(const World& world, const ToldError& told) {
  const Event* event = world.event(told.event);
  return is_one_attempt(world, told) && event != nullptr && event->title == "producer.send_retrying"_msg;
}
/// With KIP-848, the broker sets the session timeout and the heartbeat interval.
bool uses_consumer_protocol(const World&, const ToldError& told) { return told.consumer->settings.consumer_protocol; }

/// Only the coordinator can then have raised its epoch.
bool has_no_rival(const World& world, const ToldError& told) {
  const ProducerSettings* own = settings_of(told);
  const auto may_use_id = [own](const Producer& p) { return p.real || p.settings->transactional_id == own->transactional_id; };
  return own != nullptr && !own->transactional_id.empty() && world.transcripts.empty() && count_if(world.producers, may_use_id) == 1;
}
bool has_no_committed_offset(const World&, const ToldError& told) { return told.text.starts_with("Undefined offset"); }

constexpr Explanation kProducer[] = {
    {ErrorCode::NOT_ENOUGH_REPLICAS,
     "why.producer.not_enough_replicas"_msg,
     {Advice{"why.producer.fix.finish_reassignment"_msg, adds_replicas},
      Advice{"why.producer.fix.add_replicas"_msg, has_too_few_replicas<true>},
      Advice{"why.producer.fix.add_replicas_too"_msg, has_too_few_replicas<false>}}},
    {ErrorCode::NOT_ENOUGH_REPLICAS_AFTER_APPEND,
     "why.producer.not_enough_replicas_after_append"_msg,
     {Advice{"why.producer.fix.finish_reassignment"_msg, adds_replicas},
      Advice{"why.producer.fix.idempotence_no_duplicates"_msg, is_not_idempotent, "", Finding::advises_idempotence}}},
    {ErrorCode::NOT_LEADER_OR_FOLLOWER, "why.producer.not_leader_or_follower"_msg, {kRefreshesMetadata, kNeedsRetries}},
    {ErrorCode::KAFKA_STORAGE_ERROR, "why.log_dir_offline"_msg, {kRefreshesMetadata, kNeedsRetries}},
    {ErrorCode::LEADER_NOT_AVAILABLE,
     "why.producer.leader_not_available"_msg,
     {}},
    {ErrorCode::REQUEST_TIMED_OUT,
     "why.producer.no_producer_id"_msg,
     {},
     lacks_producer_id},
    {ErrorCode::REQUEST_TIMED_OUT, "why.producer.attempt_retried"_msg, {}, is_retried_attempt},
    {ErrorCode::REQUEST_TIMED_OUT,
     "why.producer.request_timeout"_msg,
     {Advice{"why.producer.fix.raise_request_timeout"_msg, nullptr, "", Finding::expiry}},
     has_no_delivery_timeout},
    {ErrorCode::REQUEST_TIMED_OUT, "why.producer.attempt_timed_out"_msg, {kNeedsRetries}, is_one_attempt},
    {ErrorCode::REQUEST_TIMED_OUT,
     "why.producer.delivery_timeout"_msg,
     {Advice{"why.producer.fix.raise_delivery_timeout"_msg, fails_during_failover, "", Finding::expiry},
      Advice{"why.producer.fix.cover_outage"_msg, timeout_covers_failover, "", Finding::expiry},
      Advice{"why.producer.fix.raise_delivery_timeout"_msg, outlasts_failover, "why.cost.longer_outage"_msg, Finding::expiry}}},
    {ErrorCode::NETWORK_EXCEPTION,
     "why.producer.network_exception"_msg,
     {Advice{"why.producer.fix.enable_retries"_msg, does_not_try_again, "why.cost.retries"_msg},
      Advice{"why.producer.fix.idempotence_discards_retry"_msg, is_not_idempotent, "", Finding::advises_idempotence}}},
    {ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER,
     "why.producer.out_of_order_sequence"_msg,
     {kBumpsEpoch,
      Advice{"why.producer.fix.acks_all_min_isr"_msg, has_others}}},
    {ErrorCode::UNKNOWN_PRODUCER_ID, "why.producer.unknown_producer_id"_msg, {kBumpsEpoch}},
    {ErrorCode::INVALID_PRODUCER_EPOCH, "why.producer.transaction_timed_out"_msg, {"why.producer.fix.raise_transaction_timeout"_msg}, has_no_rival},
    {ErrorCode::INVALID_PRODUCER_EPOCH,
     "why.producer.invalid_producer_epoch"_msg,
     {"why.producer.fix.unique_transactional_id"_msg}},
    {ErrorCode::PRODUCER_FENCED,
     "why.producer.producer_fenced"_msg,
     {"why.producer.fix.unique_transactional_id"_msg,
      "why.producer.fix.raise_transaction_timeout"_msg}},
    {ErrorCode::INVALID_TXN_STATE,
     "why.producer.partition_not_in_transaction"_msg,
     {"why.producer.fix.add_partitions_to_txn"_msg}},
    {ErrorCode::TRANSACTION_ABORTABLE,
     "why.producer.partition_not_in_transaction"_msg,
     {"why.producer.fix.abort_and_retry"_msg}},
    {ErrorCode::MESSAGE_TOO_LARGE,
     "why.producer.message_too_large"_msg,
     {"why.producer.fix.smaller_batches"_msg,
      "why.producer.fix.raise_max_message_bytes"_msg}},
    {ErrorCode::RECORD_LIST_TOO_LARGE,
     "why.producer.record_list_too_large"_msg,
     {"why.producer.fix.smaller_batches"_msg,
      "why.producer.fix.raise_segment_bytes"_msg}},
    {ErrorCode::UNKNOWN_TOPIC_OR_PARTITION,
     "why.producer.unknown_topic_or_partition"_msg,
     {"why.producer.fix.create_topic"_msg}},
    {ErrorCode::INVALID_TOPIC_EXCEPTION,
     "why.producer.invalid_topic"_msg,
     {"why.producer.fix.valid_topic_name"_msg}},
    {ErrorCode::INVALID_RECORD,
     "why.producer.invalid_record"_msg,
     {"why.producer.fix.valid_records"_msg}},
    {ErrorCode::INVALID_TIMESTAMP,
     "why.producer.invalid_timestamp"_msg,
     {"why.producer.fix.correct_clock"_msg,
      "why.producer.fix.log_append_time"_msg}},
    {ErrorCode::UNSUPPORTED_FOR_MESSAGE_FORMAT,
     "why.producer.unsupported_message_format"_msg,
     {"why.producer.fix.upgrade_client"_msg}},
    {ErrorCode::CORRUPT_MESSAGE,
     "why.producer.corrupt_message"_msg,
     {"why.producer.fix.resend_batch"_msg}},
};

/// Behind REQUEST_TIMED_OUT, where the partition has a leader and the producer waits for the ISR.
constexpr Explanation kHeldUp{
    ErrorCode::REQUEST_TIMED_OUT,
    "why.producer.waiting_for_isr"_msg,
    {}};

/// What a consumer does without help, unless it has been stopped. A real one may only have lost its connection.
constexpr Advice automatic(TextId recovery) {
  return {recovery, [](const World&, const ToldError& told) { return told.consumer->running || told.consumer->real; }, "",
          Finding::self_recovery};
}
constexpr Advice kFindsAgain = automatic("why.consumer.fix.rediscovers_coordinator"_msg);
/// The error came before __consumer_offsets was created, or before the consumer could learn of that.
bool precedes_offsets_topic(const World& world, const ToldError& told) {
  const Topic* topic = world.meta.find(coordinator::kOffsetsTopic);
  const Event* created = topic == nullptr ? nullptr : world.event(topic->event);
  return created != nullptr && told.at < created->time + told.consumer->settings.retry_backoff;
}
/// Of a consumer: {0} the coordinator, {1} the group, {2} its state, {3} its generation, {4} the consumer, {5} the partition of
/// __consumer_offsets, {6} session.timeout.ms, {7} max.poll.interval.ms, {8} heartbeat.interval.ms, {9} auto.offset.reset.
constexpr Explanation kConsumer[] = {
    {ErrorCode::COORDINATOR_NOT_AVAILABLE, "why.consumer.offsets_topic_new"_msg, {kFindsAgain}, precedes_offsets_topic},
    {ErrorCode::NOT_COORDINATOR,
     "why.consumer.not_coordinator"_msg,
     {kFindsAgain}},
    {ErrorCode::COORDINATOR_NOT_AVAILABLE,
     "why.consumer.coordinator_not_available"_msg,
     {kFindsAgain}},
    {ErrorCode::COORDINATOR_LOAD_IN_PROGRESS,
     "why.consumer.coordinator_load_in_progress"_msg,
     {kFindsAgain}},
    {ErrorCode::REBALANCE_IN_PROGRESS,
     "why.consumer.rebalance_in_progress"_msg,
     {automatic("why.consumer.fix.rejoins"_msg),
      "why.consumer.fix.cooperative_sticky"_msg,
      "why.consumer.fix.static_membership"_msg}},
    {ErrorCode::UNKNOWN_MEMBER_ID,
     "why.consumer.unknown_member_of_consumer_group"_msg,
     {automatic("why.consumer.fix.joins_as_new_member"_msg),
      "why.consumer.fix.raise_max_poll_interval"_msg},
     uses_consumer_protocol},
    {ErrorCode::UNKNOWN_MEMBER_ID,
     "why.consumer.unknown_member_id"_msg,
     {automatic("why.consumer.fix.joins_as_new_member"_msg),
      "why.consumer.fix.raise_session_timeout"_msg,
      "why.consumer.fix.raise_max_poll_interval"_msg}},
    {ErrorCode::ILLEGAL_GENERATION,
     "why.consumer.illegal_generation"_msg,
     {automatic("why.consumer.fix.rejoins"_msg)}},
    {ErrorCode::FENCED_INSTANCE_ID,
     "why.consumer.fenced_instance_id"_msg,
     {"why.consumer.fix.unique_instance_id"_msg}},
    {ErrorCode::UNRELEASED_INSTANCE_ID,
     "why.consumer.unreleased_instance_id"_msg,
     {"why.consumer.fix.unique_instance_id"_msg,
      "why.consumer.fix.await_session_timeout"_msg}},
    {ErrorCode::UNSTABLE_OFFSET_COMMIT,
     "why.consumer.unstable_offset_commit"_msg,
     {"why.consumer.fix.end_transaction"_msg}},
    {ErrorCode::KAFKA_STORAGE_ERROR,
     "why.consumer.storage_error"_msg,
     {automatic("why.fix.consumer_refreshes_metadata"_msg)}},
    {ErrorCode::INCONSISTENT_GROUP_PROTOCOL,
     "why.consumer.inconsistent_group_protocol"_msg,
     {"why.consumer.fix.common_assignor"_msg}},
    {ErrorCode::GROUP_MAX_SIZE_REACHED,
     "why.consumer.group_max_size_reached"_msg,
     {"why.consumer.fix.raise_group_max_size"_msg}},
    {ErrorCode::OFFSET_OUT_OF_RANGE, "why.consumer.no_committed_offset"_msg, {"why.consumer.fix.auto_offset_reset"_msg}, has_no_committed_offset},
    {ErrorCode::OFFSET_OUT_OF_RANGE,
     "why.consumer.offset_out_of_range"_msg,
     {Advice{"why.consumer.fix.auto_offset_reset"_msg, nullptr, "why.cost.offset_reset"_msg},
      "why.consumer.fix.prevent_truncation"_msg}},
    {ErrorCode::OFFSET_NOT_AVAILABLE,
     "why.consumer.offset_not_available"_msg,
     {automatic("why.fix.consumer_retries"_msg)}},
    {ErrorCode::NETWORK_EXCEPTION,
     "why.consumer.connection_closed"_msg,
     {automatic("why.fix.consumer_reconnects"_msg)}},
    {ErrorCode::REQUEST_TIMED_OUT,
     "why.consumer.request_timed_out"_msg,
     {}},
    {ErrorCode::NOT_LEADER_OR_FOLLOWER,
     "why.consumer.not_leader_or_follower"_msg,
     {automatic("why.fix.consumer_refreshes_metadata"_msg)}},
    {ErrorCode::FENCED_LEADER_EPOCH,
     "why.consumer.fenced_leader_epoch"_msg,
     {automatic("why.fix.consumer_refreshes_metadata"_msg)}},
    {ErrorCode::UNKNOWN_LEADER_EPOCH,
     "why.consumer.unknown_leader_epoch"_msg,
     {automatic("why.fix.consumer_retries"_msg)}},
    {ErrorCode::UNKNOWN_TOPIC_OR_PARTITION,
     "why.consumer.unknown_topic"_msg,
     {"why.fix.create_missing_topic"_msg}},
};

WhyStep sentence(const ToldError& told, WhyRole role, TextId text, Texts args) {
  WhyStep step{.role = role, .at = told.at, .broker = told.broker, .partition = told.partition, .text = text, .args = std::move(args)};
  if (told.producer != nullptr) step.client = told.producer->index;
  if (told.consumer != nullptr) step.client = told.consumer->index;
  return step;
}

std::string id_or(BrokerId id, const char* otherwise) { return id.v < 0 ? otherwise : std::to_string(id.v); }

// What the broker that refused it goes by: it may have a setting of its own.
LogConfig log_config_of(const World& world, const ToldError& told, const Topic* topic) {
  const Broker* broker = world.broker(told.broker);
  return log_config(broker == nullptr ? world.config : broker->config, topic == nullptr ? TopicConfig{} : topic->config);
}

// The value that only this error asks for.
std::string special_value(const World& world, const ToldError& told, const Topic* topic) {
  switch (told.error) {
    case ErrorCode::MESSAGE_TOO_LARGE:
      return std::to_string(log_config_of(world, told, topic).max_message_bytes);
    case ErrorCode::RECORD_LIST_TOO_LARGE:
      return std::to_string(log_config_of(world, told, topic).segment_bytes);
    case ErrorCode::UNKNOWN_TOPIC_OR_PARTITION:
      return world.config.auto_create ? "true" : "false";
    default:
      return (world.preset.has(Rule::kraft) ? "broker.session.timeout.ms = " : "zookeeper.session.timeout.ms = ") + shown(world.config.session_timeout);
  }
}

Texts producer_values(const World& world, const ToldError& told) {
  const Slot slot = world.meta.slot_of(told.partition);
  Texts v(10, "?");
  const Topic* topic = nullptr;
  v[0] = id_or(told.broker, "?");
  v[1] = told.producer->topic;
  if (slot.v >= 0) {
    topic = &world.meta.topic(told.partition.topic);
    const PartitionState& now = world.meta.partition(slot).now();
    v[1] = world.meta.name_of(told.partition);
    v[2] = brokers_or_none(isr_at(world, told.partition, told.at));
    // A leader applies a lower min ISR a moment after the controller, and rejects writes by the former one until then.
    const Event* change = world.event(topic->config_event);
    const bool meets_min_isr = std::ssize(isr_at(world, told.partition, told.at)) >= min_isr_at(world, *topic, told.at);
    const bool was_former = told.error == ErrorCode::NOT_ENOUGH_REPLICAS && meets_min_isr && change != nullptr && change->time <= told.at;
    v[3] = std::to_string(min_isr_at(world, *topic, was_former ? change->time : told.at));
    v[5] = now.leader.v < 0 ? "why.value.no_leader"_msg : Text::of("why.value.leader_broker"_msg, now.leader.v);

  }
  v[9] = special_value(world, told, topic);
  v[4] = told.producer->name;
  if (settings_of(told) == nullptr) {
    v[6] = v[7] = "why.value.client_setting"_msg;
    return v;
  }
  v[6] = shown(told.producer->settings->delivery_timeout);
  v[7] = shown(told.producer->settings->request_timeout);
  return v;
}

Texts consumer_values(const World& world, const ToldError& told) {
  const Consumer& c = *told.consumer;
  Texts v(10, "?");
  const Slot home = home_of(world, c);
  v[0] = id_or(c.coordinator, "?");
  v[1] = c.group;
  if (const coordinator::Group* g = group_of(world, c)) {
    v[2] = coordinator::state_name(coordinator::state_of(*g));
    v[3] = std::to_string(g->generation);
  }
  v[4] = c.name;
  v[5] = home.v < 0 ? "__consumer_offsets" : world.meta.name_of(world.meta.partition(home).tp);
  v[6] = c.real ? Text("why.value.client_setting"_msg) : Text(shown(c.settings.session_timeout));
  v[7] = c.real ? Text("why.value.client_setting"_msg) : Text(shown(c.settings.max_poll_interval));
  v[8] = c.real ? Text("why.value.client_setting"_msg) : Text(shown(c.settings.heartbeat_interval));
  v[9] = c.real ? Text("why.value.client_setting"_msg) : Text(c.settings.offset_reset);
  return v;
}

void add_effective_min_isr(const World& world, const ToldError& told, WhySteps& out) {
  if (told.error != ErrorCode::NOT_ENOUGH_REPLICAS && told.error != ErrorCode::NOT_ENOUGH_REPLICAS_AFTER_APPEND) return;
  const PartitionState* state = state_of(world, told);
  if (state == nullptr) return;
  const Topic& topic = world.meta.topic(told.partition.topic);
  if (const std::int32_t effective = effective_min_isr(world, topic, state->replicas.size()); effective < min_isr_of(world, topic))
    out.push_back(sentence(told, WhyRole::rule, "why.producer.effective_min_isr"_msg, {std::to_string(effective)}));
}

Result<WhySteps> why_producer(const World& world, const Producer& p) {
  WhySteps waits = why_waits(world, p);
  if (p.error_event.v == 0 && waits.empty()) return Error{ErrorCode::INVALID_REQUEST, Text::of("why.error.producer_has_no_error"_msg, printable(p.name))};
  if (!waits.empty()) return waits;
  return why_event(world, p.error_event);
}

Result<WhySteps> why_consumer(const World& world, const Consumer& c) {
  if (const Event* stop = world.event(c.event); !c.running && !c.real && stop != nullptr && stop->kind != EventKind::client_started && stop->time > c.last_error_at) {
    WhySteps stopped = chain_of(world, c.event);
    stopped.push_back({.role = WhyRole::rule, .at = world.now(), .client = c.index, .text = "why.consumer.not_running"_msg, .args = {c.name, c.group}});
    return stopped;
  }
  if (WhySteps stalled = why_processing(world, c); !stalled.empty()) return stalled;
  const bool lacks_brokers = c.last_error == ErrorCode::COORDINATOR_NOT_AVAILABLE && home_of(world, c).v < 0 && !why_stuck(world, c.group).empty();
  if (WhySteps waits = why_waits(world, c); !waits.empty() && !lacks_brokers) return waits;
  if (c.last_error == ErrorCode::NONE) return Error{ErrorCode::INVALID_REQUEST, Text::of("why.error.consumer_has_no_error"_msg, printable(c.name))};
  ToldError told;
  told.error = c.last_error;
  told.text = c.last_error_text;
  told.at = c.last_error_at;
  told.broker = c.coordinator;
  told.consumer = &c;
  WhySteps out = chain_of(world, cause_of(world, c));
  WhyStep step = sentence(told, WhyRole::told, "why.consumer.received_error"_msg, {c.name, shown(c.last_error), c.last_error_text});
  step.because = "{2}"_msg;
  out.push_back(std::move(step));
  // Without __consumer_offsets there is no coordinator to restore or to wait for.
  if (lacks_brokers) {
    const Text stuck = why_stuck(world, c.group);
    out.push_back(sentence(told, WhyRole::rule, stuck.id(), stuck.args()));
    out.push_back(sentence(told, WhyRole::remedy, "why.consumer.fix.add_brokers_for_offsets"_msg, {std::to_string(world.config.offsets_replication)}));
    if (std::ranges::all_of(world.brokers, &Broker::working))
      out.push_back(sentence(told, WhyRole::remedy, "why.consumer.fix.lower_offsets_replication"_msg, {std::to_string(world.brokers.size())}));
    return out;
  }
  for (WhyStep& more : explain(world, told)) out.push_back(std::move(more));
  return out;
}

}  // namespace

WhySteps explain(const World& world, const ToldError& told) {
  const Texts values = told.consumer != nullptr ? consumer_values(world, told) : producer_values(world, told);
  WhySteps out;
  const auto say = [&](const Explanation& row) {
    out.push_back(sentence(told, WhyRole::rule, row.rule, values));
    if (any_of(row.remedies, [](const Advice& remedy) { return remedy.finding == Finding::expiry; }))
      out.back().finding = Finding::expiry;
    add_effective_min_isr(world, told, out);
    for (const Advice& remedy : row.remedies) {
      if (remedy.text.empty() || (remedy.possible != nullptr && !remedy.possible(world, told))) continue;
      out.push_back(sentence(told, WhyRole::remedy, remedy.text, values));
      out.back().because = remedy.cost;
      out.back().finding = remedy.finding;
    }
  };
  const auto fits = [&](const Explanation& row) { return row.error == told.error && (row.applies == nullptr || row.applies(world, told)); };
  const Explanation* known = told.consumer != nullptr ? first_where(kConsumer, fits) : first_where(kProducer, fits);
  if (known != nullptr) say(*known);
  if (told.error == ErrorCode::REQUEST_TIMED_OUT && told.producer != nullptr && world.meta.slot_of(told.partition).v >= 0) {
    const bool led = world.meta.state(told.partition).leader.v >= 0;
    const bool is_held_up = led && obstacles::lagging_followers(world, obstacles::direct_route(world, world.meta.slot_of(told.partition))).blocks;
    if (is_held_up && told.producer->settings != nullptr && told.producer->settings->acks == -1) say(kHeldUp);
    for (const Explanation& row : kProducer)
      if (!led && row.error == ErrorCode::LEADER_NOT_AVAILABLE) say(row);
  }
  if (!known && !error_text(told.error).empty())
    out.push_back(sentence(told, WhyRole::rule, "{0}"_msg, {std::string(error_text(told.error))}));
  return out;
}

ClientIndex client_named(const World& world, const std::string& name) {
  const Producer* p = producer::find(world, name);
  const Consumer* c = consumer::find(world, name);
  if (p != nullptr && (p->error_event.v > 0 || c == nullptr)) return p->index;
  return c == nullptr ? ClientIndex() : c->index;
}

Result<WhySteps> why_error(const World& world, const std::string& client) {
  const ClientIndex index = client_named(world, client);
  if (index.producer.v >= 0) return why_producer(world, *producer::find(world, client));
  if (index.any()) return why_consumer(world, *consumer::find(world, client));
  return Error{ErrorCode::INVALID_REQUEST, Text::of("why.error.unknown_client"_msg, client)};
}

}  // namespace hw::history
