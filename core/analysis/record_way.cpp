#include "core/analysis/record_way.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "core/api/client_views.h"
#include "core/base/duration_text.h"
#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/clients/producer_parts.h"
#include "core/cluster/top/client_waits.h"
#include "core/cluster/top/obstacles.h"
#include "core/cluster/world/topic_rules.h"
#include "core/history/course.h"

namespace hw::history {
namespace {

// By default, a producer tries for two minutes.
constexpr Duration kLongest = secs(125);
// A consumer that takes longer is no longer part of the story.
constexpr Duration kLongestRead = secs(2);
// A healthy follower can take this long to fetch.
constexpr Duration kObstacleShowsAfter = millis(600);
constexpr std::size_t kMostSteps = 30;

/// After these errors, the record may or may not be in the log.
bool leaves_outcome_open(ErrorCode error) {
  return error == ErrorCode::REQUEST_TIMED_OUT || error == ErrorCode::NETWORK_EXCEPTION ||
         error == ErrorCode::NOT_ENOUGH_REPLICAS_AFTER_APPEND;
}

}  // namespace

class RecordWay::Steps {
 public:
  Steps(const World& start, ProducerIndex producer)
      : producer_(producer),
        next_batch_(start.next_batch),
        next_event_(start.first_event + static_cast<std::int64_t>(start.events.size())),
        since_(start.now()) {
    if (producer_in(start).extra_sends.empty()) find_record(start);
  }

  /// True: there is no more to tell.
  bool look(const World& world) {
    // The record joins a batch only when its producer has the topic's metadata.
    if (!is_made_ && !producer_in(world).extra_sends.empty()) return false;
    if (!is_made_) find_record(world);
    if (!readable_) look_at_metadata(world);
    if (batch_ < 0) find_batch(world);
    const std::optional<BatchFate> fate = batch_ < 0 ? std::nullopt : world.ledger.find(batch_);
    if (!fate || fate->told != BatchFate::Told::failed) refusals(world);
    if (fate) {
      if (fate->told != BatchFate::Told::failed) leave(world, *fate);
      if (fate->copies > 0) in_logs(world, *fate);
      if (!told_ && fate->told != BatchFate::Told::in_flight) answer(world, *fate);
      if (is_gone(world, *fate)) return true;
    }
    look_at_obstacle(world);
    const bool is_read = readable_ && look_at_readers(world);
    return (told_ && readable_ && (is_read || world.now() - since_ >= kLongestRead)) || steps_.size() >= kMostSteps;
  }

  const std::vector<Caption>& all() const { return steps_; }
  /// The moment of the newest step, or of the start.
  Time since() const { return since_; }
  void wait_from(Time moment) { since_ = moment; }

  /// The copy has stopped before the record's fate was settled.
  void end_unsettled(const World& world) {
    if (obstacle_.is_known()) add_wait(world.now(), {"trace.waits_without_end"_msg, {}}).is_endless = true;
  }

 private:
  const Producer& producer_in(const World& world) const { return world.producers[static_cast<std::size_t>(producer_.v)]; }

  /// Returns the batch with that record, as long as it has never been sent.
  const ProducerBatch* unsent_batch(const Producer& producer, std::int32_t partition) const {
    const auto queue = producer.partitions.find(partition);
    if (queue == producer.partitions.end()) return nullptr;
    return first_where(queue->second.waiting, [this](const ProducerBatch& batch) { return is_among(batch.numbers, number_); });
  }

  void find_record(const World& world) {
    is_made_ = true;
    find_queued_record(world);
    if (!batch_created_) find_sent_record(world);
  }

  void find_queued_record(const World& world) {
    const Producer& producer = producer_in(world);
    number_ = producer.next_number - 1;
    for (const std::int32_t partition : producer.active) {
      const ProducerBatch* batch = unsent_batch(producer, partition);
      if (batch == nullptr) continue;
      place_in_batch_ = batch->records() - 1;
      batch_created_ = batch->created;
      sent_ = producer::tp_of(producer, partition);
      add(world, "trace.record_queued"_msg, {producer::partition_name(producer, partition)}, BrokerId{-1});
    }
  }

  /// Without linger.ms, the record has left with the command that queued it.
  void find_sent_record(const World& world) {
    constexpr std::int64_t kBatchesSearched = 64;
    for (std::int64_t id = world.next_batch - 1; id >= std::max<std::int64_t>(0, world.next_batch - kBatchesSearched); --id) {
      const std::optional<BatchFate> fate = world.ledger.find(id);
      if (!fate || fate->producer != producer_ || fate->made != world.now()) continue;
      batch_ = id;
      place_in_batch_ = fate->count - 1;
      return leave(world, *fate);
    }
  }

  /// An election or a smaller ISR is what ends a long wait, which the user does not see pass.
  void look_at_metadata(const World& world) {
    const Slot slot = batch_created_ ? world.meta.slot_of(sent_) : Slot{-1};
    if (slot.v < 0) return;
    const PartitionState& state = world.meta.partition(slot).now();
    const bool is_elected = leader_ && state.leader.v >= 0 && state.leader != *leader_;
    const auto tell = [&](TextId text, BrokerId id) { add(world, text, {std::to_string(id.v), world.meta.name_of(sent_)}, id); };
    if (is_elected) tell("trace.leader_elected"_msg, state.leader);
    for (const BrokerId id : isr_)
      if (!is_elected && !contains(state.isr, id)) tell("trace.left_isr"_msg, id);
    leader_ = state.leader;
    isr_.assign(state.isr.begin(), state.isr.end());
  }

  void find_batch(const World& world) {
    if (batch_created_ && unsent_batch(producer_in(world), sent_.partition.v) != nullptr) next_batch_ = world.next_batch;
    for (; next_batch_ < world.next_batch && batch_ < 0; ++next_batch_) {
      const std::optional<BatchFate> fate = world.ledger.find(next_batch_);
      const bool is_own = fate && fate->producer == producer_;
      if (is_own && (!batch_created_ || (fate->tp == sent_ && fate->made == *batch_created_))) batch_ = next_batch_;
    }
  }

  void look_at_obstacle(const World& world) {
    if (obstacle_.is_known() || world.now() - std::max(since_, sought_) < kObstacleShowsAfter) return;
    sought_ = world.now();
    const Slot slot = world.meta.live_slot_of(sent_);
    if (slot.v < 0) return;
    obstacle_ = told_ ? obstacles::to_writes(world, obstacles::direct_route(world, slot), true)
                      : client_waits::obstacle_of(world, producer_in(world), sent_.partition.v);
  }

  Caption& add_at(Time at, Coming::Phrase phrase) {
    Caption& c = steps_.emplace_back();
    c.what.at = at;
    c.what.client = ClientIndex(producer_);
    c.what.partition = sent_;
    c.offset = offset_;
    c.batch = batch_;
    c.place_in_batch = place_in_batch_;
    c.what.phrases.push_back(std::move(phrase));
    return c;
  }

  Caption& add_wait(Time until, Coming::Phrase phrase) {
    const Offset offset = steps_.empty() ? Offset{-1} : steps_.back().offset;
    Caption& wait = add_at(since_, std::move(phrase));
    wait.offset = offset;
    wait.until = until;
    wait.what.tone = EventTone::notice;
    if (obstacle_.is_known()) wait.what.because = {"{0}"_msg, {api::obstacle_text(obstacle_)}};
    return wait;
  }

  void add(const World& world, TextId text, Texts args, BrokerId broker, EventTone tone = EventTone::quiet) {
    if (const Duration waited = world.now() - since_; waited >= api::kUsualWait)
      add_wait(world.now(), {"trace.waits"_msg, {duration_text(waited, Precision::rounded)}});
    since_ = world.now();
    obstacle_ = {};
    Caption& step = add_at(since_, {text, std::move(args)});
    step.what.tone = tone;
    step.what.broker = broker;
  }

  /// Followers that fetch at the same instant are one step.
  void add_fetch(const World& world, BrokerId follower) {
    const std::string id = std::to_string(follower.v);
    Coming::Phrase& last = steps_.back().what.phrases.front();
    if (last.text != "trace.follower_fetched"_msg || steps_.back().what.at != world.now())
      return add(world, "trace.follower_fetched"_msg, {id}, follower);
    last.args = {last.args.front().english() + "," + id};
  }

  /// Returns whether no leader has the record, and none is going to get it.
  bool is_gone(const World& world, const BatchFate& fate) {
    if (fate.copies > 0) return false;
    const bool was_in_log = !std::exchange(have_, {}).empty();
    offset_ = Offset{-1};
    if (fate.lost()) {
      add(world, fate.told == BatchFate::Told::acked ? "trace.acknowledged_record_lost"_msg : "trace.record_lost"_msg, {}, kNoBroker,
          EventTone::loss);
      return true;
    }
    const bool is_final = fate.told == BatchFate::Told::failed && !fate.at_large;
    if (was_in_log || (is_final && is_outcome_open_)) add(world, "trace.leader_lacks_record"_msg, {}, kNoBroker, EventTone::notice);
    return is_final;
  }

  /// The producer sends to the leader that it knows of. A retry counts only if it goes to another broker.
  void leave(const World& world, const BatchFate& fate) {
    sent_ = fate.tp;
    const Slot slot = world.meta.slot_of(sent_);
    const BrokerId target = producer::known_leader(producer_in(world), sent_.partition.v);
    if (slot.v < 0 || told_ || !fate.at_large || target.v < 0 || std::exchange(target_, target) == target) return;
    const bool leads = world.meta.partition(slot).now().leader == target;
    add(world, leads ? "trace.record_in_flight"_msg : "trace.record_in_flight_to_former_leader"_msg,
        {std::to_string(target.v), world.meta.name_of(sent_)}, BrokerId{-1});
  }

  void in_logs(const World& world, const BatchFate& fate) {
    const Slot slot = world.meta.slot_of(fate.tp);
    if (slot.v < 0) return;
    // After a retry, the record can be at another offset.
    if (std::exchange(offset_, fate.base + place_in_batch_) != offset_) have_.clear();
    const PartitionState& state = world.meta.partition(slot).now();
    for (const BrokerId id : state.replicas) {
      const Replica* r = world.replica(id, slot);
      const std::optional<LogEntry> entry = r == nullptr || offset_ >= r->log.end() ? std::nullopt : r->log.find(offset_);
      if (!entry || entry->batch->id != batch_) continue;
      if (!contains(have_, id)) {
        const bool is_acks_1 = producer_in(world).settings->acks == 1;
        have_.push_back(id);
        if (have_.size() == 1)
          add(world, is_acks_1 ? "trace.leader_appended_and_acknowledges"_msg : "trace.leader_appended"_msg,
              {std::to_string(id.v), std::to_string(offset_.v)}, id);
        else
          add_fetch(world, id);
      }
      if (id == state.leader && !readable_ && r->log.high_watermark() > offset_) {
        readable_ = true;
        add(world, "trace.record_committed"_msg, {}, id);
      }
    }
  }

  /// Returns whether a consumer has read the record, or none is going to.
  bool look_at_readers(const World& world) {
    bool has_reader = false;
    for (const Consumer& consumer : world.consumers) {
      const auto assigned = std::ranges::find(consumer.assigned, sent_, &ConsumedPartition::tp);
      if (is_read_ || !consumer.running || assigned == consumer.assigned.end()) continue;
      has_reader = true;
      is_read_ = assigned->position > offset_;
      if (is_read_) add(world, "trace.record_read"_msg, {consumer.name}, BrokerId{-1}, EventTone::good);
    }
    return is_read_ || !has_reader;
  }

  void answer(const World& world, const BatchFate& fate) {
    told_ = true;
    TextId text;
    EventTone tone = EventTone::good;
    if (fate.told == BatchFate::Told::unconfirmed) {
      text = "trace.acks_0"_msg;
      tone = EventTone::notice;
    } else if (fate.told == BatchFate::Told::failed) {
      is_outcome_open_ = is_outcome_open_ || fate.copies > 0 || fate.at_large;
      const bool has_expired = producer_in(world).last_error == ErrorCode::REQUEST_TIMED_OUT;
      text = is_outcome_open_ ? "trace.send_outcome_unknown"_msg : has_expired ? "trace.send_expired"_msg : "trace.send_failed"_msg;
      tone = EventTone::trouble;
    } else if (fate.acks == 1) {
      text = "trace.acks_1"_msg;
    } else {
      text = "trace.acks_all"_msg;
    }
    add(world, text, {}, BrokerId{-1}, tone);
  }

  /// Events report a repeated error only now and then, so a record that was sent is judged by its own batch.
  void refusals(const World& world) {
    const std::int64_t end = world.first_event + static_cast<std::int64_t>(world.events.size());
    for (next_event_ = std::max(next_event_, world.first_event); next_event_ < end; ++next_event_) {
      const Event& e = *world.events[static_cast<std::size_t>(next_event_ - world.first_event)];
      const bool is_own = e.kind == EventKind::produce_error && e.client == ClientIndex(producer_) && !batch_created_ && batch_ < 0;
      const auto* refusal = is_own ? e.knows<fact::Refusal>() : nullptr;
      if (refusal == nullptr || refusal->is_expiry()) continue;
      sent_ = e.partition;
      add_refusal(world, refusal->error, e.broker);
    }
    const auto queue = producer_in(world).partitions.find(sent_.partition.v);
    if (batch_ < 0 || queue == producer_in(world).partitions.end()) return;
    const ProducerBatch* batch = first_where(queue->second.waiting, [this](const ProducerBatch& each) { return each.id == batch_; });
    if (batch != nullptr && batch->last_error != ErrorCode::NONE) add_refusal(world, batch->last_error, batch->tried);
  }

  /// A producer tries again and again, so only the first answer of each kind is a step.
  void add_refusal(const World& world, ErrorCode error, BrokerId broker) {
    if (std::exchange(refused_, error) == error) return;
    const bool is_open = leaves_outcome_open(error);
    is_outcome_open_ = is_outcome_open_ || is_open;
    add(world, is_open ? "trace.outcome_unknown"_msg : "trace.record_rejected"_msg, {std::string(error_name(error))}, broker,
        is_open ? EventTone::notice : EventTone::trouble);
    const Slot slot = world.meta.slot_of(sent_);
    if (error != ErrorCode::NOT_ENOUGH_REPLICAS || slot.v < 0) return;
    const PartitionState& state = world.meta.partition(slot).now();
    const std::int32_t required = effective_min_isr(world, world.meta.topic(sent_.topic), state.replicas.size());
    steps_.back().what.phrases.push_back(
        {"trace.in_sync_and_required"_msg, {std::to_string(state.isr.size()), std::to_string(required)}});
  }

  ProducerIndex producer_;
  bool is_made_ = false;
  std::int64_t next_batch_, next_event_;
  std::int64_t batch_ = -1;
  TopicPartition sent_;                 // where to
  std::int64_t number_ = -1, place_in_batch_ = 0;
  std::optional<Time> batch_created_;   // It is set for a record in the queue of a running producer.
  BrokerId target_{-1};
  std::optional<BrokerId> leader_;
  std::vector<BrokerId> isr_;
  Offset offset_{-1};
  std::vector<BrokerId> have_;
  bool readable_ = false, is_read_ = false;
  bool told_ = false, is_outcome_open_ = false;
  Time since_, sought_;
  api::Obstacle obstacle_;              // What has held the record since the newest step.
  ErrorCode refused_ = ErrorCode::NONE;
  std::vector<Caption> steps_;
};

RecordWay::RecordWay(const Cluster& start, ProducerIndex producer) : states_{std::make_shared<const Steps>(start.world(), producer)} {
  revise(start);
}

std::size_t RecordWay::revise(const Cluster& cluster) {
  while (states_.size() > 1 && states_.back()->since() > cluster.now()) states_.pop_back();
  Steps way = *states_.back();
  const std::size_t kept = way.all().size();
  way.wait_from(cluster.now());
  Course course(unwatched(cluster), {}, cluster.now() + kLongest);
  std::int64_t events = 2000000;
  bool is_settled = false;
  course.work(events, [&](Cluster& copy) {
    const Time before = way.since();
    const std::size_t known = way.all().size();
    is_settled = way.look(copy.world());
    if (way.all().size() > known || before == copy.now()) {
      if (states_.size() > 1 && states_.back()->since() == way.since()) states_.pop_back();
      states_.push_back(std::make_shared<const Steps>(way));
    }
    return is_settled;
  });
  if (!is_settled) way.end_unsettled(course.cluster().world());
  steps_ = way.all();
  for (std::size_t i = 0; i < steps_.size(); ++i) {
    steps_[i].step = static_cast<std::int32_t>(i) + 1;
    steps_[i].steps = static_cast<std::int32_t>(steps_.size());
  }
  return kept;
}

}  // namespace hw::history
