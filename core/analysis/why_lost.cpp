// Why acknowledged records are lost.

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/model/partition_change.h"
#include "core/analysis/why.h"

namespace hw::history {
namespace {

std::string span_of(const LostRun& run) {
  return run.count == 1 ? std::to_string(run.first.v) : fmt::format("{}\xE2\x80\x93{}", run.first.v, run.first.v + run.count - 1);
}

std::string name_of(const World& world, ProducerIndex producer) {
  const auto i = static_cast<std::size_t>(producer.v);
  return producer.v >= 0 && i < world.producers.size() ? world.producers[i].name : "?";
}

Result<const LostRun*> find_run(const World& world, const cmd::PartitionName& name, std::optional<Offset> offset) {
  const Result<Slot> slot = slot_named(world, name);
  if (!slot) return slot.error();
  const TopicPartition tp = world.meta.partition(slot.value()).tp;
  const auto& runs = world.ledger.lost_runs();
  bool any = false;
  for (auto run = runs.rbegin(); run != runs.rend(); ++run) {
    if (run->tp != tp || run->first.v < 0) continue;
    any = true;
    if (!offset || (run->first <= *offset && *offset < run->first + run->count)) return &*run;
  }
  if (any) return Error{ErrorCode::INVALID_REQUEST, Text::of("why.error.offset_not_lost"_msg, offset->v, world.meta.name_of(tp))};
  return Error{ErrorCode::INVALID_REQUEST, Text::of("why.error.nothing_lost"_msg, world.meta.name_of(tp))};
}

/// All that the sentences are made of, found once.
struct Loss {
  const World& world;
  const LostRun& run;
  const Event* cut;            // the election, or the cut of the leader's own log; null: no longer kept
  Slot slot;
  std::string name;            // of the partition
  std::vector<BrokerId> isr;   // when they were acknowledged
  /// The election that left them out; null if the leader itself lost them.
  const fact::Election* election() const {
    const auto* e = cut == nullptr ? nullptr : cut->knows<fact::Election>();
    return e != nullptr && e->to.v >= 0 ? e : nullptr;
  }
  /// A deposed leader that was alone in its ISR waits for no follower, even with acks=all.
  bool by_lone_deposed_leader() const { return run.told_after && election() != nullptr && election()->isr == std::vector{run.acked_by}; }
  bool unclean() const { return cut != nullptr && cut->kind == EventKind::leader_unclean; }
  /// An administrator's request elects uncleanly whatever unclean.leader.election.enable says.
  bool requested() const { return unclean() && cut->reason == EventReason::unclean_election_requested; }
  bool last_known_leader() const { return election() != nullptr && election()->last_known_leader; }
  const Topic& topic() const { return world.meta.topic(run.tp.topic); }
};

WhyStep sentence(const Loss& loss, WhyRole role, Time at, TextId text, TextId because, Texts args) {
  return {.role = role, .at = at, .partition = loss.run.tp, .text = text, .because = because, .args = std::move(args)};
}

// {0} broker, {1} partition, {2} epoch, {3} records, {4} producer, {5} offsets, {6} ISR, {7} min.insync.replicas
WhyStep acknowledged(const Loss& loss) {
  const LostRun& run = loss.run;
  TextId text = "why.lost.acknowledged"_msg;
  TextId because = "why.lost.acks_one"_msg;
  if (loss.isr.size() == 1) because = "why.lost.acks_one_alone"_msg;
  if (run.acks == -1) because = "why.lost.acks_all"_msg;
  if (run.acked_by.v < 0) {
    text = "why.lost.assumed_written"_msg;
    because = "why.lost.acks_zero"_msg;
  }
  WhyStep step = sentence(loss, WhyRole::told, run.acked_first, text, because,
                          {std::to_string(run.acked_by.v), loss.name, std::to_string(run.epoch.v), std::to_string(run.count),
                           name_of(loss.world, run.producer), span_of(run), brokers_or_none(loss.isr),
                           std::to_string(min_isr_at(loss.world, loss.topic(), run.acked_first))});
  const std::vector<BrokerId> last_isr = isr_at(loss.world, run.tp, run.acked_last);
  const bool left_meanwhile = any_of(loss.isr, [&](BrokerId id) { return id != run.acked_by && !contains(last_isr, id); });
  if (run.acks == -1 && left_meanwhile && contains(last_isr, run.acked_by)) {
    step.because = "why.lost.acks_all_while_isr_changed"_msg;
    step.args.emplace_back(join(last_isr));
  }
  step.client = run.producer;
  step.broker = run.acked_by;
  step.until = run.acked_last;
  return step;
}

// A truncation of that broker's log that took the records: after the election, or before it (which is how the new leader lost them).
const Event* cut_of_copy(const Loss& loss, BrokerId broker, bool before = false) {
  for (const auto& e : loss.world.events) {
    const auto* cut = e->partition == loss.run.tp && e->broker == broker ? e->knows<fact::Cut>() : nullptr;
    if (cut == nullptr) continue;
    if (before ? loss.cut == nullptr || e->seq > loss.cut->seq || e->time < loss.run.acked_first : loss.cut != nullptr && e->seq < loss.cut->seq)
      continue;
    // After a partial recovery, a follower truncates only the rest.
    const Offset until = before || loss.run.still_lost() == 0 ? loss.run.first : loss.run.still_lost_from();
    if (cut->to <= until && loss.run.first < cut->from) return e.get();
  }
  return nullptr;
}

/// The cut by which the new leader itself lost the records, before it was elected; null where it never had them.
const Event* cut_of_heir(const Loss& loss) {
  return loss.election() == nullptr ? nullptr : cut_of_copy(loss, loss.election()->to, true);
}

/// Whether a reassignment took the leadership from a replica that the usual rule would have chosen.
bool was_moved_away(const Loss& loss, const fact::Election& election) {
  const auto completes = [&loss](const auto& e) {
    return e->kind == EventKind::reassignment && e->partition == loss.run.tp && e->time == loss.cut->time && e->seq > loss.cut->seq;
  };
  return std::ranges::find(election.replicas, election.from) < std::ranges::find(election.replicas, election.to) &&
         any_of(loss.world.events, completes);
}

// Why just that replica leads now.
WhyStep chosen(const Loss& loss, const fact::Election& election) {
  // Other lost records can lie between the new leader's log end and this run.
  const Event* truncation = cut_of_heir(loss);
  Offset offset = truncation != nullptr ? truncation->knows<fact::Cut>()->to : loss.run.new_leader_end;
  if (loss.unclean() || loss.run.told_after) offset = loss.run.first;
  const Texts args{std::to_string(election.to.v), join(election.replicas), brokers_or_none(election.isr), brokers_or_none(election.elr),
                                      std::to_string(offset.v), loss.topic().name,
                                      loss.world.preset.has(Rule::lag_by_messages) ? Text::of("why.value.lag_messages"_msg, loss.world.config.lag_messages_max)
                                                                        : Text(shown(loss.world.config.lag_time_max))};
  TextId text = was_moved_away(loss, election) ? "why.lost.elected_by_reassignment"_msg : "why.lost.elected_from_isr"_msg;
  TextId because = "why.lost.in_sync_but_behind"_msg;
  if (truncation != nullptr) because = "why.lost.truncated_before_election"_msg;
  if (loss.run.told_after) because = "why.lost.acked_by_previous_leader"_msg;
  if (loss.unclean()) {
    text = "why.lost.elected_unclean"_msg;
    because = "why.lost.unclean_election_allowed"_msg;
    if (loss.cut->reason == EventReason::reassignment_cancelled) text = "why.lost.elected_on_cancellation"_msg;
    if (loss.requested()) because = "why.lost.unclean_election_requested"_msg;
    if (election.last_known_leader) {
      text = "why.lost.elected_last_known_leader"_msg;
      because = "why.lost.unclean_shutdown"_msg;
    }
    if (loss.run.new_leader_end > loss.run.first) because = "why.lost.unclean_leader_diverged"_msg;
  }
  return sentence(loss, WhyRole::rule, loss.cut->time, text, because, args);
}

/// The end of those records of the run that the broker still has.
Offset end_of_copy(const Loss& loss, BrokerId broker) {
  const Replica* r = loss.world.replica(broker, loss.slot);
  Offset end = loss.run.first;
  if (r == nullptr || !r->hosted || r->log.start() > end) return end;
  while (end < std::min(r->log.end(), loss.run.first + loss.run.count) && r->log.epoch_at(end) == loss.run.epoch) ++end.v;
  return end;
}

void add_replicas_without_copy(const Loss& loss, WhySteps& out) {
  const PartitionState& now = loss.world.meta.partition(loss.slot).now();
  std::vector<BrokerId> without;
  // A replica that a later reassignment added had no part in the loss.
  const bool has_moved = loss.election() != nullptr && !all_except(now.replicas, loss.election()->replicas).empty();
  for (BrokerId id : has_moved ? loss.election()->replicas : now.replicas)
    if (!contains(loss.run.holders, id)) without.push_back(id);
  const bool some_had_them = any_of(without, [&](BrokerId id) { return cut_of_copy(loss, id, true) != nullptr; });
  if (!without.empty())
    out.push_back(sentence(loss, WhyRole::copy, loss.cut == nullptr ? loss.run.acked_last : std::max(loss.cut->time, loss.run.acked_first),
                           some_had_them ? "why.lost.replicas_lacking_records"_msg : "why.lost.replicas_without_records"_msg, "", {join(without)}));
}

void add_copies(const Loss& loss, WhySteps& out) {
  const PartitionState& now = loss.world.meta.partition(loss.slot).now();
  const Offset recovered_until = end_of_copy(loss, loss.world.meta.partition(loss.slot).last_leader);
  std::vector<BrokerId> holders = loss.run.holders;
  if (end_of_copy(loss, now.leader) > loss.run.first && !contains(holders, now.leader)) holders.push_back(now.leader);
  for (BrokerId id : holders) {
    const std::string who = std::to_string(id.v);
    if (const Event* cut = cut_of_copy(loss, id)) {
      if (cut == loss.cut) continue;
      WhyStep step = step_of(*cut);
      step.role = WhyRole::copy;
      out.push_back(std::move(step));
      continue;
    }
    const Offset end = end_of_copy(loss, id);
    const bool has_some = end > loss.run.first && contains(now.replicas, id);
    if (!has_some && cut_of_copy(loss, id, true) != nullptr) continue;
    // A follower keeps what the leader has recovered.
    const Offset first = now.leader == id ? loss.run.first : recovered_until;
    if (has_some && end <= first) continue;
    const bool is_partial = has_some && end - first < loss.run.count;
    const Broker* b = loss.world.broker(id);
    TextId text = "why.lost.replica_removed"_msg;
    if (has_some && now.leader == id)
      text = is_partial ? "why.lost.some_recovered"_msg : "why.lost.records_recovered"_msg;
    else if (has_some && now.leader == kNoBroker)
      text = "why.lost.kept_without_leader"_msg;
    else if (is_partial)
      text = "why.lost.will_truncate_some"_msg;
    else if (has_some && b != nullptr && b->process_alive())
      text = "why.lost.will_truncate"_msg;
    else if (has_some)
      text = "why.lost.will_truncate_on_return"_msg;
    WhyStep step = sentence(loss, WhyRole::copy, loss.world.now(), text, "",
                            {who, loss.name, b == nullptr ? "" : state_text(b->state), std::to_string(now.leader_epoch.v)});
    if (is_partial || (has_some && now.leader == kNoBroker))
      step.args.insert(step.args.end(), {std::to_string(end - first), span_of({.first = first, .count = end - first})});
    step.broker = id;
    out.push_back(std::move(step));
  }
}

// What a person asked of the producer last, before it was told: its acks stand there.
EventSeq asked_of_producer(const Loss& loss) {
  EventSeq asked{0};
  for (const auto& e : loss.world.events) {
    if (e->time > loss.run.acked_first) break;
    if (e->client.producer != loss.run.producer) continue;
    if (e->kind == EventKind::client_started || e->kind == EventKind::command || e->kind == EventKind::config_changed) asked = e->seq;
  }
  return asked;
}

// What kept the new leader from fetching them while they were acknowledged: the newest fault of its own, or of a link of it.
EventSeq kept_away(const Loss& loss) {
  EventSeq out{0};
  if (loss.election() == nullptr) return out;
  const BrokerId heir = loss.election()->to;
  // An event about the links of a rack does not name them.
  std::vector<EventSeq> of_rack;
  for (const auto& [link, periods] : loss.world.link_faults)
    for (const FaultPeriod& period : periods.recent)
      if (link.first == node(heir) || link.second == node(heir)) of_rack.push_back(period.event);
  for (const auto& e : loss.world.events) {
    if (e->time > loss.run.acked_last || e->seq >= loss.cut->seq) break;
    const bool of_broker = e->broker == heir;
    const auto* link = e->knows<fact::Link>();
    const bool of_link = link != nullptr && (link->from == node(heir) || link->to == node(heir));
    const bool of_replica = e->kind == EventKind::replica_fault && e->partition == loss.run.tp;
    if (of_broker && (e->kind == EventKind::broker_state || e->kind == EventKind::network_fault || of_replica)) out = e->seq;
    if (of_link || is_among(of_rack, e->seq)) out = e->seq;
  }
  // That it came up, or that a fault was taken away, kept it from nothing.
  return out.v > 0 && loss.world.event(out)->tone == EventTone::good ? EventSeq{0} : out;
}

/// The largest ISR without the new leader, from the acknowledgement until the election. With acks=all, such an ISR could still have
/// acknowledged the records. It is empty if the new leader was always a member.
std::vector<BrokerId> largest_isr_without_heir(const Loss& loss) {
  std::vector<BrokerId> largest;
  if (loss.election() == nullptr) return largest;
  const auto consider = [&](const std::vector<BrokerId>& isr) {
    if (!contains(isr, loss.election()->to) && isr.size() > largest.size()) largest = isr;
  };
  // A deposed leader gets no acknowledgement from its former followers.
  if (!loss.run.told_after || loss.by_lone_deposed_leader()) consider(loss.isr);
  for (const auto& e : loss.world.events) {
    if (e->seq >= loss.cut->seq) break;
    const auto* isr = e->partition == loss.run.tp && e->time >= loss.run.acked_first ? e->knows<fact::Isr>() : nullptr;
    if (isr != nullptr) consider(isr->to);
  }
  return largest;
}

/// Whether a clean election could have lost the records too. Only acks=all puts them on every member of the ISR and the ELR.
bool eligible_replica_lacked_them(const Loss& loss) {
  const auto lacked = [&](BrokerId id) {
    const Event* cut = cut_of_copy(loss, id);
    const Replica* r = loss.world.broker(id)->replica(loss.slot);
    const Offset end = cut != nullptr ? cut->knows<fact::Cut>()->from : r != nullptr ? r->log.end() : Offset{};
    return !contains(loss.run.holders, id) || end < loss.run.first + loss.run.count;
  };
  return loss.run.acks != -1 && (any_of(loss.election()->isr, lacked) || any_of(loss.election()->elr, lacked));
}

/// Those of the replicas with the records for which a clean election would have waited.
std::vector<BrokerId> eligible_holders(const Loss& loss) {
  std::vector<BrokerId> eligible = loss.run.holders;
  std::erase_if(eligible, [&](BrokerId id) { return !contains(loss.election()->isr, id) && !contains(loss.election()->elr, id); });
  return eligible.empty() ? loss.run.holders : eligible;
}

// What would have kept them: what each sentence claims is tried in tests/unit/history_why_test.cpp.
void add_remedies(const Loss& loss, WhySteps& out) {
  const LostRun& run = loss.run;
  const Time at = run.acked_first;
  const auto remedy = [&](TextId text, Texts args) {
    out.push_back(sentence(loss, WhyRole::remedy, at, text, "", std::move(args)));
  };
  const auto replicas = std::ssize(loss.world.meta.partition(loss.slot).now().replicas);
  const bool only_copy = replicas <= 1 && loss.isr.size() <= 1;  // nobody else could have been asked
  std::vector<BrokerId> too_small = largest_isr_without_heir(loss);
  if (too_small.empty() && loss.isr.size() <= 1 && !run.told_after) too_small = loss.isr;
  const std::int64_t needed = std::ssize(too_small) + 1;
  const std::int32_t min_isr = min_isr_at(loss.world, loss.topic(), run.acked_first);
  const bool rejects = !too_small.empty() && (needed > min_isr || loss.isr.size() <= 1);
  if (run.acks != -1 && !rejects && !only_copy)
    remedy("why.lost.fix.acks_all"_msg, {std::to_string(run.acks), brokers_or_none(loss.isr)});
  if (rejects && needed <= replicas)
    remedy(run.acks == -1 ? "why.lost.fix.min_isr"_msg : "why.lost.fix.acks_all_and_min_isr"_msg,
           {std::to_string(run.acks == -1 ? min_isr : run.acks), join(too_small), std::to_string(needed)});
  if (only_copy)
    remedy("why.lost.fix.replication_factor"_msg, {join(loss.isr)});
  if (loss.unclean() && loss.cut->reason == EventReason::reassignment_cancelled)
    remedy("why.lost.fix.no_unclean_cancellation"_msg, {loss.name});
  else if (loss.unclean() && !loss.last_known_leader() && !eligible_replica_lacked_them(loss))
    remedy("why.lost.fix.no_unclean_election"_msg,
           {loss.name, join(eligible_holders(loss))});
  const Event* by = loss.cut != nullptr && loss.cut->knows<fact::Cut>() != nullptr ? loss.cut : cut_of_heir(loss);
  if (by == nullptr) return;
  if (by->reason == EventReason::disk_replaced) return remedy("why.lost.fix.replace_disk_when_in_sync"_msg, {});
  const auto lost_power = [&loss](BrokerId id) {
    const Event* cut = cut_of_copy(loss, id, true);
    if (cut == nullptr) cut = cut_of_copy(loss, id);
    return cut != nullptr && cut->knows<fact::Cut>()->power_loss;
  };
  if (by->knows<fact::Cut>()->power_loss)
    remedy(count_if(loss.isr, lost_power) > 1 ? "why.lost.fix.separate_power"_msg : "why.lost.fix.second_in_sync_replica"_msg, {});
  else if (!loss.world.preset.has(Rule::truncates_by_epoch))
    remedy("why.lost.fix.leader_epochs"_msg, {});
}

}  // namespace

Result<WhySteps> why_lost(const World& world, const cmd::PartitionName& partition, std::optional<Offset> offset) {
  Result<const LostRun*> found = find_run(world, partition, offset);
  if (!found) return found.error();
  const LostRun& run = *found.value();
  const Slot slot = world.meta.slot_of(run.tp);
  Loss loss{world, run, world.event(run.election), slot, world.meta.name_of(run.tp), isr_at(world, run.tp, run.acked_first)};
  // The former leader went by the ISR from before the election.
  if (const auto* election = loss.election(); election != nullptr && run.acked_first >= loss.cut->time && contains(election->isr, election->from))
    loss.isr = election->isr;
  if (loss.by_lone_deposed_leader()) loss.isr = {run.acked_by};
  WhySteps out;
  merge(out, chain_of(world, asked_of_producer(loss)));
  merge(out, chain_of(world, kept_away(loss)));
  merge(out, chain_of(world, run.election));
  // What took the ISR to what it was when they were acknowledged, and the partition its leader.
  const Event *shrunk = nullptr, *offline = nullptr;
  for (const auto& e : world.events) {
    if (loss.cut != nullptr && e->seq >= loss.cut->seq) break;
    if (e->partition != run.tp) continue;
    if (e->kind == EventKind::isr_shrunk || e->kind == EventKind::isr_expanded) shrunk = e->kind == EventKind::isr_shrunk ? e.get() : nullptr;
    if (e->kind == EventKind::leader_none) offline = e.get();
    if (e->kind == EventKind::leader_changed || e->kind == EventKind::leader_unclean) offline = nullptr;
  }
  if (shrunk != nullptr) merge(out, chain_of(world, shrunk->seq));
  if (offline != nullptr) merge(out, chain_of(world, offline->seq));
  // Replicas that had the records and lost them before the election, for example with their disks.
  for (const Broker& broker : world.brokers)
    if (const Event* cut = cut_of_copy(loss, broker.id, true)) merge(out, chain_of(world, cut->seq));
  merge(out, {acknowledged(loss)});
  if (loss.election() != nullptr) merge(out, {chosen(loss, *loss.election())});
  add_replicas_without_copy(loss, out);
  add_copies(loss, out);
  add_remedies(loss, out);
  return out;
}

}  // namespace hw::history
