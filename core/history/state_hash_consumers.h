  HW_FIELDS(ClientConnection, broker, state, failures, not_before, generation)
  HW_FIELDS(ClientNetwork, self, next_corr, request_timeout, retry_backoff, retry_backoff_max, metadata_max_age, auto_create, connections,
            pending, given_up, turn, topics, known, refresh, metadata_corr, refreshed, refresh_not_before, fruitless)
  HW_FIELDS(ClientRequest, corr, to, what, sent, deadline, batches)
  void struct_(const ConsumedPartition& x) {
    const auto& [tp, position, committed, high_watermark, epoch, checked, asked_committed, not_before, preferred_replica, preferred_until,
                 fetched, blocked_by] = x;
    all(tp, position, committed, high_watermark, epoch, checked, asked_committed, not_before, preferred_replica, preferred_until);
    all_unless_default(fetched, blocked_by);
  }
  void struct_(const Consumer& x) {
    const auto& [index, name, group, topics, running, real, software, connections, given, settings, net, phase, coordinator, member,
                 generation, leader, assignor, rejoin, leave_after_commit, counted, assigned, join_not_before, find_not_before,
                 offsets_not_before, find_failures, next_heartbeat, heartbeat_answered, next_commit, committing, closing_until, records_read,
                 last_error, last_error_text, last_error_at, event, wake, reading, loop, kept_progress, progress_keeper] = x;
    (void)kept_progress, (void)progress_keeper;  // They only observe.
    all(index, name, group, topics, running, real, software, connections, given, settings, net, phase, coordinator, member, generation,
        leader, assignor, rejoin, leave_after_commit, counted, assigned, join_not_before, find_not_before, offsets_not_before, find_failures,
        next_heartbeat, heartbeat_answered, next_commit, committing, closing_until, records_read);
    // A real consumer's error is only noted for `why error`, and release 0.1.0 did not note it.
    if (real) all(ErrorCode::NONE, std::string(), Time{});
    else all(last_error, last_error_text, last_error_at);
    all(event, wake, reading);
    if (loop.active) add(loop);
  }
  void struct_(const ConsumerSettings& x) {
    const auto& [offset_reset, assignors, session_timeout, heartbeat_interval, max_poll_interval, auto_commit, commit_interval, fetch_max_wait,
                 fetch_min_bytes, partition_fetch_bytes, rack, read_committed, allow_auto_create, retry_backoff, retry_backoff_max,
                 request_timeout, metadata_max_age, max_poll_records, record_limit, share, work, answer, consumer_protocol, instance, commit,
                 poison_partition, poison_offset, skip_poison] = x;
    all(offset_reset, assignors, session_timeout, heartbeat_interval, max_poll_interval, auto_commit, commit_interval, fetch_max_wait,
        fetch_min_bytes, partition_fetch_bytes, rack, read_committed, allow_auto_create, retry_backoff, retry_backoff_max, request_timeout,
        metadata_max_age, max_poll_records, record_limit, share, work, answer);
    all_unless_default(consumer_protocol, instance, commit, poison_partition, poison_offset, skip_poison);
  }
  HW_FIELDS(PollLoop, active, step, batch, batch_records, polled_at, record_started_at, draining, commit_sent, commit_deadline, target,
            revocation_committed, member_ids, overran, settings_event, overrun_event)
  HW_FIELDS(RecordRun, tp, first, end, epoch, has_records)
#define HW_FIELDS_AND_INSTANCE(Type, ...)    \
  void struct_(const Type& x) {              \
    const auto& [__VA_ARGS__, instance] = x; \
    all(__VA_ARGS__);                        \
    all_unless_default(instance);            \
  }
  HW_FIELDS_AND_INSTANCE(msg::GroupHeartbeat, group, member, generation)
  HW_FIELDS_AND_INSTANCE(msg::JoinGroup, group, member, client, session_timeout, rebalance_timeout, assignors, subscription)
  HW_FIELDS_AND_INSTANCE(msg::OffsetCommit, group, member, generation, offsets)
  HW_FIELDS_AND_INSTANCE(msg::SyncGroup, group, member, generation, assignments)
#undef HW_FIELDS_AND_INSTANCE
  HW_FIELDS(msg::ConsumerHeartbeat, group, member, epoch, instance, rebalance_timeout, topics, owned)
  HW_FIELDS(msg::ConsumerHeartbeatAnswer, error, text, epoch, interval, assignment)
  HW_FIELDS(msg::FindCoordinator, group)
  HW_FIELDS(msg::FindCoordinatorAnswer, error, coordinator)
  HW_FIELDS(msg::GroupHeartbeatAnswer, error)
  HW_FIELDS(msg::JoinAnswer, error, generation, member, leader, assignor, members)
  HW_FIELDS(msg::LeaveAnswer, error)
  HW_FIELDS(msg::LeaveGroup, group, member)
  HW_FIELDS(msg::MemberAssignment, member, partitions)
  HW_FIELDS(msg::MemberSubscription, topics, owned, generation)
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
            assignment, joining, syncing, is_new, sync_due, session_ends, session_timer, consumer, streams)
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
