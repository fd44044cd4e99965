#include "core/history/state_hash.h"

#include "core/base/overloaded.h"
#include "core/cluster/model/streams_state.h"
#include "core/cluster/replica/idle.h"
#include "core/history/value_hash.h"

namespace hw::history {
namespace {

// Every struct is taken apart by a structured binding: a new field that is not named here is an error of the compiler.
class Hash : public ValueHash<Hash> {
  friend ValueHash;

  // --- classes with private parts, and those of which not all counts ------------------------------------------------------
  /// Messages and timers as they will run: neither where they lie nor how they are numbered counts.
  void struct_(const State& s) {
    const auto& [preset, seed, config, static_settings, min_isr_default, unclean_default, timers, links, random, inputs, messages, free_places,
                 held, next_corr, next_batch, next_producer_id, meta, controller, quorum, zookeeper, brokers, producers, produce_names, consumers, external, injections, rack_links, operations, cause, outside,
                 link_events, link_faults, heal_event, clients_still, disk_losses, bandwidth_limited] = s;
    (void)messages, (void)free_places, (void)produce_names, (void)bandwidth_limited;
    all(preset, seed, config, static_settings, min_isr_default, unclean_default, links, random, inputs, next_corr, next_batch, next_producer_id,
        meta, controller, quorum, zookeeper, brokers, producers, consumers, external, cause, outside, link_events, link_faults, heal_event, clients_still, disk_losses);
    all(injections, rack_links, operations);
    const auto add_message = [&](MessagePlace place) { add(s.messages[static_cast<std::size_t>(place.v)]); };
    add(timers.now());
    number(timers.size());
    for (const auto& e : timers.in_order()) {
      add(e.at), add(e.item);
      visit(Overloaded{[&](const timer::Delivery& t) { add_message(t.message); }, [](const timer::OfCluster&) {}, [](const timer::OfBroker&) {}}, e.item);
    }
    for (const MessagePlace place : held) add_message(place);
    for (const Broker& b : brokers)
      for (const MessagePlace place : b.inbox) add_message(place);
    for (const Broker& b : brokers)
      for (const TransferQueue* queue : {&b.sending, &b.receiving})
        for (const TransferQueue::Transfer& transfer : queue->waiting) add_message(transfer.message);
    for (const Producer& p : producers)
      for (const auto* connections : {&p.net.connections, &p.net.draining, &p.net.closed})
        for (const ClientConnection& c : *connections)
          for (const MessagePlace place : c.requests.waiting) add_message(place);
    for (const ControllerNode& c : quorum.controllers)
      for (const MessagePlace place : c.inbox) add_message(place);
    for (const MessagePlace place : zookeeper.inbox) add_message(place);
  }
  void struct_(const Timer& t) { number(t.order()), number(t.then()); }
  void struct_(const Fetchers& fetchers) {
    number(fetchers.size());
    fetchers.for_each([this](const Fetcher& f) { add(f); });
  }
  void struct_(const SlotMap&) {}  // the replicas say it themselves
  void struct_(const msg::Message& m) {
    const auto& [id, from, to, sent, arrives, corr, is_answer, held, disk_waited, body] = m;
    (void)id;  // for people
    all(from, to, sent, arrives, corr, is_answer, held, disk_waited, body);
  }
  void struct_(const Preset& preset) {
    add(preset.name), add(preset.rules);
    for (const bool applies : preset.former) add(applies);
  }
  template <class Request>
  void struct_(const RequestQueue<Request>& queue) { all(queue.corr, queue.waiting); }
  void struct_(const sim::Links& links) { add(links.base()), add(links.faults()); }
  void struct_(Random random) { number(random.next()); }
  void struct_(const Metadata& meta) {
    number(static_cast<std::uint64_t>(meta.offset().v));
    add(meta.topics()), add(meta.partitions()), add(meta.brokers);
    add(meta.dynamic_defaults), add(meta.dynamic_brokers), add(meta.dynamic_groups);
    add(meta.client_metrics), add(meta.replaced_broker_settings);
  }
  void struct_(const ProducerStates& states) {
    add(states.all()), add(states.transactional()), add(states.first_unstable());
    add(states.aborted(Offset{0}, Offset{INT64_MAX}));
  }
  void struct_(const PartitionLog& log) {
    add(log.start()), add(log.end()), add(log.high_watermark()), add(log.size_bytes()), add(log.compacted()), add(log.cleaned()), add(log.epochs()), add(log.producers());
    log.for_each_from(log.start(), [this](const LogEntry& e) {
      add(e.base), add(e.epoch), add(e.appended), add(e.batch->id), add(e.batch->count), add(e.batch->base_sequence);
    });
  }
  void struct_(const Ledger& ledger) {
    ledger.fates().for_each([this](std::int64_t batch, const BatchFate& fate) { add(batch), add(fate); });
    add(ledger.lost_runs()), add(ledger.odd_runs());
  }
  void struct_(const wire::Request& r) { add(r.api), add(r.version), add(r.correlation_id), add(r.connection), add(r.size_bytes); }
  void struct_(const RecordBatch& b) {
    add(b.id), add(b.count), add(b.size_bytes), add(b.producer_id), add(b.producer_epoch), add(b.base_sequence), add(b.control), add(b.origin);
  }
  void struct_(const External& e) {
    add(e.cluster_id), add(e.epoch_ms), add(e.connections), add(e.gone), add(e.told), add(e.kept_bytes);
    for (const auto& [id, endpoint] : e.endpoints) add(id), add(endpoint);
    for (const auto& [from, length] : e.skipped_ms) add(from), add(length);
    add(e.waits);
  }
  void struct_(const World& w) {
    if (idle::any_rests(w)) {
      // Whether a quiet pair was played or not makes no difference to a moment.
      World awake;
      static_cast<State&>(awake) = w;
      idle::wake_all(awake);
      add(static_cast<const State&>(awake));
    } else {
      add(static_cast<const State&>(w));
    }
    const auto& [ledger, client_records, next_stall_check, events, first_event, never_arrived, steps, next_message, failed_produce,
                 touched, keep_told, told, trace_packets, trace, transcripts, group_traffic, tool_output, made_by] =
        static_cast<const Observers&>(w);
    (void)client_records, (void)next_stall_check, (void)tool_output, (void)made_by;
    (void)steps, (void)next_message, (void)failed_produce, (void)touched, (void)keep_told, (void)told, (void)trace_packets, (void)trace, (void)transcripts, (void)group_traffic;  // whoever looks takes them away
    add(ledger), add(first_event), add(never_arrived);
    number(events.size());
    if (!events.empty()) add(*events.back());
  }
  void struct_(const LogDir& dir) {
    const auto& [path, replicas, used_at_most, offline, full, event] = dir;
    (void)used_at_most;  // It only saves work.
    all(path, replicas, offline, full, event);
  }
  void struct_(const Consumer& x) {
    const auto& [index, name, group, topics, running, real, software, connections, given, settings, net, phase, coordinator, member, first_join, generation, leader,
                 assignor, rejoin, leave_after_commit, counted, assigned, join_not_before, find_not_before, offsets_not_before, find_failures,
                 next_heartbeat, heartbeat_answered, next_commit, committing, closing_until, records_read, last_error, last_error_text, last_error_at,
                 event, wake, reading, loop, kept_progress, progress_keeper, tool] = x;
    (void)kept_progress, (void)progress_keeper;  // They only observe.
    all(index, name, group, topics, running, real, software, connections, given, settings, net, phase, coordinator, member, first_join, generation, leader,
        assignor, rejoin, leave_after_commit, counted, assigned, join_not_before, find_not_before, offsets_not_before, find_failures, next_heartbeat,
        heartbeat_answered, next_commit, committing, closing_until, records_read, last_error, last_error_text, last_error_at, event, wake, reading, loop, tool);
  }
  void struct_(const ToolProcess& x) { all(x.kind, x.options, x.takes_input, x.last_record_at); }
  void struct_(const TopicPartition& x) { all(x.topic, x.partition); }
  void struct_(const ClientIndex& x) { all(x.producer, x.consumer); }
  void struct_(const NodeId& x) { all(x.kind, x.id); }

  // --- all others, field by field -----------------------------------------------------------------------------------------
#define HW_FIELDS(Type, ...)          \
  void struct_(const Type& x) {       \
    const auto& [__VA_ARGS__] = x;    \
    all(__VA_ARGS__);                 \
  }
  HW_FIELDS(AbortedTransaction, producer_id, first, last, last_stable)
  HW_FIELDS(BatchFate, producer, tp, count, told, at_large, late, acks, copies, base, epoch, acked_by, election, made, told_at)
  HW_FIELDS(BrokerConfig, session_timeout, heartbeat_interval, lag_time_max, lag_messages_max, min_isr, unclean, num_partitions,
            default_replication, auto_create, auto_rebalance, imbalance_check, imbalance_percent, unclean_interval,
            fetch_wait_max, fetch_backoff, request_timeout, fetch_bytes, hw_checkpoint, offsets_partitions, offsets_replication,
            group_initial_delay, group_min_session, group_max_session, group_max_size, consumer_max_size, consumer_migration, consumer_session,
            consumer_heartbeat, consumer_assignment_interval, share_assignment_interval, share_session, share_heartbeat, share_max_size, share_lock, share_deliveries, share_locks,
            share_partitions, share_replication, share_min_isr, streams_max_size, streams_session, streams_heartbeat, streams_standbys,
            streams_initial_delay, streams_assignment_interval, streams_task_offsets, streams_recovery_lag, offset_metadata_max,
            offsets_retention, offsets_retention_check, txn_partitions,
            txn_replication, txn_min_isr, txn_expiration, txn_expiration_check, txn_max_timeout, txn_abort_check,
            txn_verification, message_max_bytes, unpacked_record_max_bytes, log_append, cleanup_policy, before_max_ms, after_max_ms, retention_ms,
            retention_bytes, segment_bytes, segment_ms, retention_check, initial_task_delay, cleaner, cleaner_backoff, dirty_ratio,
            compaction_lag_min_ms, compaction_lag_max_ms, delete_retention_ms, flush_messages, producer_expiration_ms,
            producer_expiration_check, delete_topics, rack_aware_reads, controlled_shutdown, link_delay, client_bytes_max, startup, quorum)
  HW_FIELDS(QuorumConfig, election_timeout, fetch_timeout, backoff_max, request_timeout, idle_max, snapshot_bytes, snapshot_interval, retention_bytes,
            retention_ms, auto_join)
  HW_FIELDS(ControllerState, next_fence_check, published, updates, config_event, throttles)
  HW_FIELDS(Endpoint, host, port)
  HW_FIELDS(EpochEnd, epoch, end)
  HW_FIELDS(EpochEntry, epoch, start)
  HW_FIELDS(Event, seq, time, kind, tone, cause, other_causes, outside, broker, partition, client, count, title, because, args, facts, reason)
  HW_FIELDS(ExternalConnection, broker, peer, client_id, software, producer, consumer, event, requests, rack)
  HW_FIELDS(FetchSession, id, epoch, by_topic_id, last_used, parts)
  HW_FIELDS(FetchSessionPart, part, name, topic_id, partition, high_watermark, log_start, error)
  HW_FIELDS(FetchSessions, by_id, next_id)
  HW_FIELDS(ExternalWait, request, context)
  HW_FIELDS(FetchContext, plan, errors, committed, of_broker)
  HW_FIELDS(FetchPlan, error, session, incremental, parts)
  HW_FIELDS(Fetcher, leader, slots, asked, corr, sent, news, resting_since, wake, watched)
  HW_FIELDS(InjectedRequest, rule, at, response_delayed)
  HW_FIELDS(InjectionRule, id, command, api, hits, added, hit, random)
  HW_FIELDS(InjectionState, rules, next_id, requests, last_failures, linked_clients)
  HW_FIELDS(cmd::Inject, api, effect, error, delay, topic, group, client, partition, broker, count, rate, after)
  HW_FIELDS(LogEntry, base, epoch, appended, batch)
  HW_FIELDS(LostRun, producer, tp, first, count, epoch, acked_by, election, told_after, acks, acked_first, acked_last, batch, holders, new_leader_end, recovered)
  HW_FIELDS(MetadataRecord, kind, index)
  HW_FIELDS(OddRun, kind, producer, tp, first, count, other, error, event, batch)
  HW_FIELDS(Partition, tp, deleted, last_leader, last_leader_epoch, leader_event, isr_event, reassign_event, unclean_elections, versions)
  HW_FIELDS(PartitionState, replicas, isr, elr, last_known_elr, adding, removing, leader, leader_epoch, partition_epoch,
            recovering, untold)
  HW_FIELDS(PendingDelete, deadline, caller, parts)
  HW_FIELDS(PendingDelete::Part, tp, topic, partition, wanted, low_watermark, done, error)
  HW_FIELDS(PendingIsr, expand, proposed, corr, sent, joiner_epoch)
  HW_FIELDS(PendingProduce, deadline, from, corr, parts, open)
  HW_FIELDS(PendingProduce::Part, answer, needs, done, batch)
  HW_FIELDS(ProduceContext, items, acks)
  HW_FIELDS(ProduceContext::Item, topic, part, tp, error, text, faults, batch, count, idempotent, append_ms)
  HW_FIELDS(Producer, index, name, topic, running, one_shot, real, software, connections, started, given, settings, net,
            partitions, active, unparked, parked, random, next_number, made, pace_from, paced, blocked_since, extra_sends,
            sticky, sticky_bytes, buffered, producer_id,
            producer_epoch, init_not_before, transaction, last_error, last_error_text, last_error_at, event, error_event, told_acked,
            told_failed, failures, wake, tool)
  HW_FIELDS(ProducerBatch, id, numbers, size_bytes, memory, created, first_send, later_sends, closed, settings, sealed, sequence_reset, attempts, not_before,
            tried_epoch, tried, last_error, last_text, draining)
  HW_FIELDS(ProducerPartition, waiting, flying, records, producer_id, producer_epoch, next_sequence, last_acked, unresolved,
            reported, reported_failure, reported_at, parked_at)
  HW_FIELDS(ProducerSettings, acks, batch_size, buffer_memory, max_request_size, linger, retries, retry_backoff, retry_backoff_max, request_timeout,
            delivery_timeout, max_block, metadata_max_age, idempotence, max_in_flight, round_robin, transactional_id, transaction_timeout, rack, rate,
            partition, key_mode, tombstones, serializer, record_size, count, commit_every, recipe, value_text)
  HW_FIELDS(ProducerState, epoch, recent, transaction_start, last_marker, coordinator_epoch, last, last_record)
  HW_FIELDS(ProducerState::Sent, first_seq, last_seq, base)
  HW_FIELDS(RecordRecipe, key, serializer, key_count, key_text, seed, tombstones, value_text, first_typed, typed)
  HW_FIELDS(RemoteReplica, broker, end, caught_up, last_fetch, leader_end_at_last_fetch, log_start, end_changed)
  HW_FIELDS(Topic, index, name, id, internal, deleted, created, removed, config, slots, event, config_event, replaced_configs)
  HW_FIELDS(TypedRecord, key, value, headers)
  HW_FIELDS(ReplacedBrokerSettings, defaults, brokers)
  HW_FIELDS(TopicConfig, overrides, min_isr, unclean, max_message_bytes, unpacked_record_max_bytes, log_append, compact, deletes, before_max_ms,
            after_max_ms, retention_ms, retention_bytes, segment_bytes, segment_ms, dirty_ratio, compaction_lag_min_ms, compaction_lag_max_ms,
            delete_retention_ms, flush_messages)
  HW_FIELDS(TransactionRecord, id, tombstone, state, producer_id, previous_producer_id, next_producer_id, epoch, last_epoch,
            client_version, timeout, partitions, started, updated)
  HW_FIELDS(WaitingAck, needs, produce, part)
  HW_FIELDS(WaitingFetch, from, corr, request, parts, bytes, until)
  HW_FIELDS(WaitingFetch::Part, place, bytes)
  HW_FIELDS(fact::Assignment, partitions)
  HW_FIELDS(fact::Cut, from, to, power_loss)
  HW_FIELDS(fact::Election, from, to, epoch, replicas, isr, elr, last_known_leader)
  HW_FIELDS(fact::FormerMinIsr, value)
  HW_FIELDS(fact::Isr, from, to)
  HW_FIELDS(fact::Link, from, to)
  HW_FIELDS(fact::Loss, of, acknowledged)
  HW_FIELDS(fact::Refusal, error, text)
  HW_FIELDS(sim::LinkFault, delay, jitter, loss, cut, last_arrival, random)
  HW_FIELDS(msg::AddToTransaction, transactional_id, producer_id, producer_epoch, verify_only, partitions, cause)
  HW_FIELDS(msg::AddedToTransaction, parts)
  HW_FIELDS(msg::AlterPartition, tp, broker_epoch, leader_epoch, partition_epoch, new_isr, recovered, joiner_epoch)
  HW_FIELDS(msg::AlterPartitionAnswer, tp, error, leader_epoch, partition_epoch, leader, isr)
  HW_FIELDS(msg::CreateTopic, name, partitions, replication, settings, cause)
  HW_FIELDS(msg::CreateTopicAnswer, name, error, text)
  HW_FIELDS(msg::EpochAnswer, tp, error, end)
  HW_FIELDS(msg::EpochQuery, tp, current_epoch, asked)
  HW_FIELDS(msg::Fetch, replica, replica_epoch, max_wait, min_bytes, max_bytes_each, max_bytes, any_replica, rack,
            read_committed, parts)
  HW_FIELDS(msg::FetchAnswer, parts)
  HW_FIELDS(msg::FetchPart, tp, offset, log_start, current_epoch, last_epoch, max_bytes, known_hw)
  HW_FIELDS(msg::FetchedPart, tp, error, high_watermark, log_start, last_stable, aborted, diverging, log_end,
            preferred_read_replica, current_epoch, entries)
  HW_FIELDS(msg::HeartbeatAnswer, error, fenced, should_shutdown, led_nothing, metadata)
  HW_FIELDS(msg::InitProducerIdAnswer, error, producer_id, producer_epoch)
  HW_FIELDS(msg::ListOffsets, parts, replica, read_committed)
  HW_FIELDS(msg::ListOffsetsAnswer, parts)
  HW_FIELDS(msg::ListOffsetsAnswer::Part, tp, error, offset)
  HW_FIELDS(msg::MarkersAnswer, parts)
  HW_FIELDS(msg::MetadataAnswer, brokers, topics)
  HW_FIELDS(msg::MetadataQuery, topics, allow_auto_create)
  HW_FIELDS(msg::MetadataUpdate, upto, controller, epoch)
  HW_FIELDS(msg::Decision, what, request, voters)
  HW_FIELDS(msg::QuorumLog, end, epochs, open, voters, voters_before, voters_from)
  HW_FIELDS(msg::QuorumFetch, epoch, high_watermark, log)
  HW_FIELDS(msg::QuorumFetchAnswer, epoch, leader, high_watermark, log, snapshot)
  HW_FIELDS(msg::FetchSnapshot, epoch, end)
  HW_FIELDS(msg::FetchSnapshotAnswer, epoch, log)
  HW_FIELDS(msg::JoinVoters, epoch)
  HW_FIELDS(msg::Transact, what, transactional_id, timeout, producer_id, producer_epoch)
  HW_FIELDS(msg::Transacted, error, coordinator, producer_id, producer_epoch)
  HW_FIELDS(ProducerTransaction, end, coordinator, open, broken, since, commits, aborts)
  HW_FIELDS(msg::Vote, epoch, last_epoch, end, pre)
  HW_FIELDS(msg::VoteAnswer, epoch, leader, pre, granted)
  HW_FIELDS(msg::BeginQuorumEpoch, epoch)
  HW_FIELDS(msg::EndQuorumEpoch, epoch, next)
  HW_FIELDS(msg::NotController, epoch, leader)
  HW_FIELDS(QuorumFollower, id, end, high_watermark, heard, caught_up, waits)
  HW_FIELDS(QuorumSnapshot, end, written)
  void struct_(const ControllerNode& c) {
    const auto& [id, combined, state, generation, state_event, outages, role, epoch, leader, voted, log, high_watermark, patience, wake, fetch, hears, votes, followers,
                 next_record, inbox, joins, left, next_join, lost, refusals, fault_event, disk_delay, disk_free, writing, start, snapshots, loads, fetched, rack] = c;
    (void)rack;  // No rule reads it, and the hashes in saved sessions do not include it.
    all(id, combined, state, generation, state_event, outages, role, epoch, leader, voted, log, high_watermark, patience, wake, fetch, hears, votes, followers,
        next_record, inbox, joins, left, next_join, lost, refusals, fault_event, disk_delay, disk_free, writing, start, snapshots, loads, fetched);
  }
  HW_FIELDS(msg::EndSession, epoch)
  HW_FIELDS(msg::Watched, what)
  HW_FIELDS(msg::ClaimAnswer, controller, epoch)
  HW_FIELDS(msg::Decided, what, upto, controller, epoch, partitions)
  HW_FIELDS(msg::DecidedAnswer, error)
  HW_FIELDS(msg::ControlledShutdown, epoch)
  HW_FIELDS(msg::ControlledShutdownAnswer, error, remaining, led_nothing)
  HW_FIELDS(ToldBroker, to, session, told, telling, corr, step)
  HW_FIELDS(HostedController, epoch, session, ready, rebalance, tell_isr, retry, wake, upto, brokers)
  HW_FIELDS(ZookeeperSession, broker, alive, incarnation, epoch, ended, event, hosted)
  HW_FIELDS(Zookeeper, exists, runs, stopped_members, sessions, writes, controller, epoch, unheard, event, inbox, random)
  HW_FIELDS(Quorum, controllers, active, epoch, in_force, event, since, random)
  HW_FIELDS(msg::Produce, acks, timeout, transactional_id, version, parts)
  HW_FIELDS(msg::ProduceAnswer, parts)
  HW_FIELDS(msg::ProducePart, tp, batch)
  HW_FIELDS(msg::ProducedPart, tp, error, text, told, faults, append_ms, base, batch, appended, leader, leader_epoch)
  HW_FIELDS(msg::RecordFault, index, text)
  HW_FIELDS(msg::RegisterAnswer, error, epoch, metadata)
  HW_FIELDS(msg::RegisterBroker, incarnation, clean_start)
  HW_FIELDS(msg::TopicMetadata, name, error, topic, parts)
  HW_FIELDS(msg::TopicMetadata::Part, error, leader, leader_epoch, state)
  HW_FIELDS(msg::WireAnswer, answer)
  HW_FIELDS(msg::WireRequest, request)
  HW_FIELDS(msg::WriteMarkers, producer_id, producer_epoch, commit, coordinator_epoch, partitions)
  HW_FIELDS(ShareContext, parts, whole)
  HW_FIELDS(ShareContext::Part, topic_id, partition, error, answers, misread)
  HW_FIELDS(msg::ShareHeartbeat, group, member, client, epoch, topics)
  HW_FIELDS(msg::ShareHeartbeatAnswer, error, text, member, epoch, interval, assignment)
  HW_FIELDS(msg::ShareFetch, group, member, reads, closes, max_wait, min_bytes, max_bytes, max_records, batch_size, record_limit, parts)
  HW_FIELDS(msg::ShareFetch::Part, tp, answers, reads)
  HW_FIELDS(msg::ShareFetchAnswer, lock, parts)
  HW_FIELDS(msg::ShareFetchAnswer::Part, tp, error, answers_error, text, answers_text, entries, acquired)
  HW_FIELDS(share::Acquired, first, last, deliveries)
  HW_FIELDS(share::After, what, key, tag)
  HW_FIELDS(share::Answers, first, last, types)
  HW_FIELDS(share::Ask, what, group, tp, kept)
  HW_FIELDS(share::Asking, ask, after, to, corr, tries, sent)
  HW_FIELDS(share::DeadRun, first, last, deliveries, rejected, singly)
  HW_FIELDS(share::Gather, what, group, caller, of_groups, left, told)
  HW_FIELDS(share::Home, epoch, loading, kept, updates)
  HW_FIELDS(share::Kept, state_epoch, leader_epoch, start, complete, batches)
  HW_FIELDS(share::Partition, step, epoch, state_epoch, start, next, runs, lock_timer, lock_due, event)
  HW_FIELDS(share::PendingTimer, kind, partition, key, tag)
  HW_FIELDS(share::Posting, key, epoch, of, topic, next, last_sent, to, corr, timer, tries, cause)
  HW_FIELDS(share::Run, last, batch_first, batch_last, state, deliveries, member, until, writing, becomes, rejected)
  HW_FIELDS(share::Session, epoch, connection, parts)
  HW_FIELDS(share::State, partitions, members, waiting, writes, asking, gathers, postings, sessions, homes, stores, timers, next_tag, asked_topic)
  HW_FIELDS(share::StateBatch, first, last, state, deliveries)
  HW_FIELDS(share::Store, partition, key, before, was_there, from, corr, told)
  HW_FIELDS(share::Told, error, text, kept)
  HW_FIELDS(share::Waiting, from, corr, request, answer, writes, read, until)
  HW_FIELDS(share::Write, key, waiting, place, lock_over)
  HW_FIELDS(txn::Asking, what, ends, coordinator, then, sent, retry_until)
  HW_FIELDS(txn::Home, epoch, loading, transactions)
  HW_FIELDS(txn::MarkerGroup, left, results, then)
  HW_FIELDS(txn::MarkerRequest, partition, epoch, id, producer_id, producer_epoch, leader, partitions, sent)
  HW_FIELDS(txn::MarkerWrite, group, producer_id, commit)
  HW_FIELDS(txn::PendingWrite, partition, epoch, next, then)
  HW_FIELDS(txn::State, next_tag, next_producer_id, producer_ids_end, homes, writes, marker_requests, checking,
            next_expiration_check, asked_topic, marker_groups, marker_writes, asking, several, watching, timers)
  HW_FIELDS(txn::Several, done, beginning)
  HW_FIELDS(txn::Transaction, now, pending, failed_fence, unmarked, asked, client_event)
  HW_FIELDS(txn::Admission, id, producer_id, producer_epoch, support, partitions, cause)
  HW_FIELDS(txn::AddedHere, asking)
  HW_FIELDS(txn::AnswerAdded, from, corr, partitions)
  HW_FIELDS(txn::AnswerMarkers, from, corr)
  HW_FIELDS(txn::AnswerProducer, from, corr)
  HW_FIELDS(txn::AskAgain, asking)
  HW_FIELDS(txn::CommitOffsets, request, asker, told)
  HW_FIELDS(txn::Completed, partition, home, id)
  HW_FIELDS(txn::Ended, partition, id, producer_id, producer_epoch, then)
  HW_FIELDS(txn::Fenced, partition, home, id, raised, then)
  HW_FIELDS(txn::Forget, partition, tombstone)
  HW_FIELDS(txn::Load, partition, home, after)
  HW_FIELDS(txn::OwnMarkersWritten, request)
  HW_FIELDS(txn::ProduceGoesOn, from, corr, request, support)
  HW_FIELDS(txn::ReplyAddOffsets, caller)
  HW_FIELDS(txn::ReplyAddPartitions, caller, tag, partitions)
  HW_FIELDS(txn::ReplyEnd, caller)
  HW_FIELDS(txn::ReplyInit, caller)
  HW_FIELDS(txn::ReplyMarkers, caller, tag)
  HW_FIELDS(txn::SendMarkersAgain, partition, home, id)
  HW_FIELDS(txn::TellAdded, asking, error)
  HW_FIELDS(txn::TellMarkers, results, then)
  HW_FIELDS(txn::TellProducer, producer_id, producer_epoch, then)
  HW_FIELDS(txn::WriteOwnMarkers, request, commit)
  HW_FIELDS(wire::Caller, self, from, corr, request)
  HW_FIELDS(wire::Answer, request, body, close, why)
  HW_FIELDS(ClientConnection, broker, state, failures, not_before, generation, requests, instance, socket, listed)
  HW_FIELDS(SocketBuffer, unread, written, deadline)
  HW_FIELDS(SocketBuffer::Request, corr, written_before, partition, sent)
  HW_FIELDS(ClientNetwork, self, next_corr, request_timeout, retry_backoff, retry_backoff_max, metadata_max_age, auto_create, connections,
            pending, given_up, turn, topics, known, refresh, metadata_corr, refreshed, refresh_not_before, fruitless, instance, draining, closed, max_in_flight,
            uses_socket_buffers)
  HW_FIELDS(ClientRequest, corr, to, what, sent, deadline, batches, instance)
  HW_FIELDS(PollLoop, active, step, batch, batch_records, polled_at, record_started_at, draining, commit_sent, commit_deadline, target,
            revocation_committed, member_ids, overran, settings_event, overrun_event)
  HW_FIELDS(RecordRun, tp, first, end, epoch, has_records)
  HW_FIELDS(msg::ConsumerHeartbeat, group, member, epoch, instance, rebalance_timeout, topics, owned)
  HW_FIELDS(msg::ConsumerHeartbeatAnswer, error, text, epoch, interval, assignment)
  HW_FIELDS(msg::FindCoordinator, group)
  HW_FIELDS(msg::FindCoordinatorAnswer, error, coordinator)
  HW_FIELDS(msg::GroupHeartbeatAnswer, error)
  HW_FIELDS(msg::JoinAnswer, error, generation, member, leader, assignor, members)
  HW_FIELDS(msg::LeaveAnswer, error)
  HW_FIELDS(msg::LeaveGroup, group, member)
  HW_FIELDS(msg::MemberAssignment, member, partitions)
  HW_FIELDS(msg::MemberSubscription, topics, owned, generation, rack)
  HW_FIELDS(msg::OffsetCommitAnswer, error)
  HW_FIELDS(msg::OffsetFetch, group, partitions)
  HW_FIELDS(msg::OffsetFetchAnswer, error, offsets)
  HW_FIELDS(msg::ReadUpTo, tp, offset, epoch)
  HW_FIELDS(msg::SyncAnswer, error, partitions)
  HW_FIELDS(coordinator::Asker, from, corr, request)
  HW_FIELDS(coordinator::CommitRequest, group, member, instance, generation, old_version, producer_id, producer_epoch, offsets)
  HW_FIELDS(coordinator::CommittedOffset, offset, leader_epoch, metadata, committed_ms, expires_ms)
  HW_FIELDS(coordinator::ConsumerBeatResult, error, text, member, epoch, assignment, heartbeat)
  HW_FIELDS(coordinator::ConsumerMember, epoch, previous_epoch, step, rack, regex, assignor, topics, wanted, revoking, target, held_since,
            rebalance_timer, classic, join_timer, sync_timer)
  HW_FIELDS(coordinator::Gather, asker, left, results, places)
  HW_FIELDS(coordinator::Group, id, partition, type, state, generation, protocol_type, assignor, leader, state_since_ms,
            members, pending, offsets, initial_delay, member_added, delay, delay_left, join_timer, sync_timer, storing, because,
            cause, event, assignment_epoch, assigned_ms, counted, counted_at, initializing, initialized, streams)
  HW_FIELDS(coordinator::Member, id, client, host, instance, connection, session_timeout, rebalance_timeout, protocols, share,
            assignment, joining, syncing, is_new, sync_due, session_ends, session_timer, first_join, consumer, streams)
  HW_FIELDS(coordinator::OffsetsReply, topics)
  HW_FIELDS(coordinator::OffsetsReply::Part, partition, error)
  HW_FIELDS(coordinator::OffsetsReply::Topic, name, parts)
  HW_FIELDS(coordinator::PendingTimer, kind, partition, group, member)
  HW_FIELDS(coordinator::PendingWrite, kind, group, member, partition, generation, asker, reply, gather, offsets, producer_id,
            shares, leader, protocol, skip_assignment, fetches)
  HW_FIELDS(coordinator::Protocol, name, metadata)
  HW_FIELDS(coordinator::State, groups, loaded, loading, writes, timers, gathers, undecided, next_tag, expire_timer, finished,
            asked_topic)
  HW_FIELDS(coordinator::ConfiguredTopology, parts, missing, fault)
  HW_FIELDS(coordinator::ConfiguredTopology::Part, tasks, stateful, changelogs, repartition_sources)
  HW_FIELDS(coordinator::Endpoint, host, port)
  HW_FIELDS(coordinator::InternalTopic, name, partitions, replication, settings)
  HW_FIELDS(coordinator::StreamsBeatResult, error, text, member, epoch, heartbeat, task_offsets, recovery_lag, statuses, tasks,
            endpoint_epoch, endpoints)
  HW_FIELDS(coordinator::StreamsBeatResult::At, endpoint, active, standby)
  HW_FIELDS(coordinator::StreamsGroup, topology, configured, validated_epoch, configs, seen, shutdown_by, endpoint_epoch)
  HW_FIELDS(coordinator::StreamsMember, process, endpoint, tags, topology_epoch, assigned, revoking, target, offsets, end_offsets)
  HW_FIELDS(coordinator::Subtopology, sources, repartition_sinks, changelogs, repartition_sources, copartitions)
  HW_FIELDS(coordinator::Subtopology::Copartition, sources, repartition_sources)
  HW_FIELDS(coordinator::TaskId, subtopology, partition)
  HW_FIELDS(coordinator::Tasks, active, standby, warmup)
  HW_FIELDS(coordinator::Topology, epoch, parts)
  HW_FIELDS(ShareReading, held, busy_until, answers, accepted, released, rejected, epoch)
  HW_FIELDS(ShareReading::Held, tp, next, last, deliveries, gaps)
  HW_FIELDS(Disks, dirs, capacity_event, unreported_since, replaced)
  HW_FIELDS(ReplicationQuota::Sample, start, last, bytes)
  HW_FIELDS(TransferQueue, waiting, bytes, free_since)
  HW_FIELDS(TransferQueue::Transfer, message, bytes, ready, extra)
  HW_FIELDS(ReplicationQuota, samples, rate)
  HW_FIELDS(ReplicationQuotas, leader, follower, second, windows, window)
  HW_FIELDS(BrokerFaults, lag, disk_delay, disk_size, bandwidth, failed_disks)
  HW_FIELDS(ParkedPartitions, partitions, expiry, has_waiting)
  HW_FIELDS(api::RackLinks, rules, members)
  HW_FIELDS(api::RackRule, from, to, faults, since, event)
  HW_FIELDS(api::LinkFaults, delay, jitter, loss, cut)
  HW_FIELDS(cmd::LinkEnd, rack, node)
  HW_FIELDS(Operations, restart, balance, is_polling)
  HW_FIELDS(RestartProgress, order, begun, generation, waits_for_isr, event)
  HW_FIELDS(BalanceProgress, moves, done, begun, counted, skipped, throttle_bytes_per_s, event)
  HW_FIELDS(PartitionMove, slot, from, to)
  HW_FIELDS(FaultPeriod, event, until)
  HW_FIELDS(FaultPeriods, recent)
  HW_FIELDS(Broker, id, rack, state, paused_from, state_since, generation, clean_shutdown, start_again,
            is_container_removed, lose_on_start, state_event, fault_event,
            power_loss, start_event, outages, fault_periods, replica_faults, registered, fenced, epoch, applied, settings_applied, next_corr, next_wait, controller, controller_epoch, controllers_tried, asked_controller,
            heartbeat_corr, heartbeat_sent, config, faults, disk_free, hears_controller_at, replicas, replica_of_slot, fetchers, waiting_fetches, purgatory,
            purgatory_watched, inbox, blocked_produces, deferred, topics_asked, groups, transactions, shares, sessions, deletes, logger_levels,
            forwards, disks, quotas, sending, receiving, compaction)
  HW_FIELDS(Replica, tp, slot, log, hw_checkpoint, hw_at_exit, flushed, hosted, dir, role, leader, epoch, partition_epoch, epoch_start, isr, remotes, pending_isr, waiting,
            readers, recovering, must_query_epoch, reached_leader_hw, throttle_reported, not_before, frozen, slow, fault_event, cut_event)
  HW_FIELDS(BrokerRegistration, id, rack, registered, fenced, shutting_down, epoch, incarnation, shutdown_offset, last_contact, has_session, reported,
            alive_versions, offline_replicas)
  HW_FIELDS(msg::Heartbeat, epoch, metadata, want_shutdown, offline_replicas)
  HW_FIELDS(ConsumedPartition, tp, position, committed, high_watermark, epoch, checked, asked_committed, not_before, preferred_replica, preferred_until,
            fetched, blocked_by)
  HW_FIELDS(ConsumerSettings, offset_reset, assignors, session_timeout, heartbeat_interval, max_poll_interval, auto_commit, commit_interval,
            fetch_max_wait, fetch_min_bytes, partition_fetch_bytes, rack, read_committed, allow_auto_create, retry_backoff, retry_backoff_max,
            request_timeout, metadata_max_age, max_poll_records, record_limit, share, work, answer, consumer_protocol, instance, commit,
            poison_partition, poison_offset, skip_poison)
  HW_FIELDS(msg::GroupHeartbeat, group, member, generation, instance)
  HW_FIELDS(msg::JoinGroup, group, member, client, session_timeout, rebalance_timeout, assignors, subscription, instance, first_join)
  HW_FIELDS(msg::OffsetCommit, group, member, generation, offsets, instance)
  HW_FIELDS(msg::SyncGroup, group, member, generation, assignments, instance)
#undef HW_FIELDS
};

}  // namespace

std::uint64_t state_hash(const World& world) {
  Hash hash;
  hash.add(world);
  return hash.value();
}

}  // namespace hw::history
