#include "core/replay/partition_lines.h"

#include <algorithm>

#include "core/replay/text_scan.h"

namespace hw::replay {
namespace {

using LineKind = Observation::Kind;

constexpr std::string_view kUnderMinIsr = "(under-min-isr)";

/// Reads the values of one message, and remembers whether a required one was missing.
class LineFields {
 public:
  LineFields(std::string_view text, std::string_view partition, LineKind kind, BrokerLists& lists) : text_(text), lists_(lists) {
    line.partition = leading_name(partition);
    line.observation.kind = kind;
  }

  bool has(std::string_view marker) const { return text_.contains(marker); }
  /// Later values are looked for only after the marker.
  void go_to(std::string_view marker) { text_ = text_after(text_, marker); }

  std::int32_t number(std::string_view marker) { return required(int_after(text_, marker), INT32_MAX / 2); }
  std::int64_t offset(std::string_view marker) { return required(long_after(text_, marker), INT64_MAX / 2); }
  std::int32_t number_if_present(std::string_view marker, std::int32_t otherwise) {
    return has(marker) ? number(marker) : otherwise;
  }

  ListId list(std::string_view marker) { return list_in(text_after(text_, marker)); }
  ListId list_if_present(std::string_view marker, ListId otherwise) { return has(marker) ? list(marker) : otherwise; }

  /// The ids in "List(BrokerState(brokerId=1, brokerEpoch=-1), ...)".
  ListId broker_states() {
    BrokerList ids;
    for (std::string_view rest = text_after(text_, "brokerId="); !rest.empty() && ids.size() < kReplicasMax;
         rest = text_after(rest, "brokerId="))
      ids.emplace_back(std::max(0, required(leading_int(rest), INT32_MAX)));
    return lists_.add(ids);
  }

  /// The new value in "leader: 1 -> 3".
  std::string_view changed(std::string_view marker) const { return text_after(text_after(text_, marker), " -> "); }
  std::int32_t changed_number(std::string_view marker) { return required(leading_int(changed(marker)), INT32_MAX / 2); }
  ListId changed_list(std::string_view marker, ListId otherwise) { return has(marker) ? list_in(changed(marker)) : otherwise; }

  void read_topic_id(std::string_view marker) {
    std::string_view id = text_after(text_, marker);
    skip_prefix(id, "Some(");
    constexpr std::size_t kIdLength = 22;
    if (leading_name(id).size() >= kIdLength) line.topic_id = id.substr(0, kIdLength);
  }

  PartitionLine line;

 private:
  template <class Number>
  Number required(std::optional<Number> value, Number most) {
    if (value && *value >= -1 && *value <= most) return *value;
    line.is_whole = false;
    return -1;
  }

  ListId list_in(std::string_view text) {
    const std::optional<BrokerList> ids = text.empty() ? std::nullopt : leading_brokers(text);
    line.is_whole = line.is_whole && ids;
    return ids ? lists_.add(*ids) : kUnknownList;
  }

  std::string_view text_;
  BrokerLists& lists_;
};

/// "Leader orders-0 starts at leader epoch 1 from offset 20 ...", and the same for a follower.
PartitionLine read_epoch_start(std::string_view rest, LineKind kind, BrokerLists& lists) {
  LineFields fields(rest, rest, kind, lists);
  Observation& seen = fields.line.observation;
  fields.read_topic_id(" with topic id ");
  fields.go_to(" starts at");
  seen.state.leader_epoch = fields.number(" leader epoch ");
  seen.log_end = fields.offset(" from offset ");
  seen.state.partition_epoch = fields.number_if_present(" partition epoch ", -1);
  seen.high_watermark = fields.offset(" high watermark ");
  // Every version ends the line so. Without it, the last number may have been cut short.
  fields.line.is_whole = fields.line.is_whole && fields.has("revious leader epoch was");
  if (kind == LineKind::follower_start) {
    seen.state.leader = fields.number_if_present("Current leader is ", kUnknownLeader);
    return fields.line;
  }
  seen.state.start_offset = seen.log_end;
  seen.state.isr = fields.list(" ISR ");
  seen.state.under_min_isr = fields.has(kUnderMinIsr);
  seen.state.adding = fields.list_if_present(fields.has("addingReplicas ") ? "addingReplicas " : "adding replicas ", kEmptyList);
  seen.state.removing =
      fields.list_if_present(fields.has("removingReplicas ") ? "removingReplicas " : "removing replicas ", kEmptyList);
  return fields.line;
}

/// A line that prints a PartitionRegistration or a LeaderAndIsrPartitionState.
PartitionLine read_registration(std::string_view rest, BrokerLists& lists) {
  LineFields fields(rest, rest, LineKind::registration, lists);
  PartitionState& state = fields.line.observation.state;
  fields.read_topic_id(fields.has(" with topic ID ") ? " with topic ID " : " with topic id ");
  fields.go_to(fields.has("PartitionRegistration(") ? "PartitionRegistration(" : "PartitionState(");
  state.replicas = fields.list("replicas=");
  state.isr = fields.list("isr=");
  state.leader = fields.number("leader=");
  state.leader_epoch = fields.number("leaderEpoch=");
  state.partition_epoch = fields.number("partitionEpoch=");
  state.adding = fields.list_if_present("addingReplicas=", kEmptyList);
  state.removing = fields.list_if_present("removingReplicas=", kEmptyList);
  state.elr = fields.list_if_present(" elr=", kEmptyList);
  state.last_known_elr = fields.list_if_present("lastKnownElr=", kEmptyList);
  return fields.line;
}

/// "UNCLEAN partition change for orders-0 with topic ID ...: isr: [1] -> [2], leader: -1 -> 2, ..."
PartitionLine read_unclean_change(std::string_view rest, BrokerLists& lists) {
  LineFields fields(rest, rest, LineKind::unclean_election, lists);
  PartitionState& state = fields.line.observation.state;
  fields.read_topic_id(" with topic ID ");
  state.leader = fields.changed_number(" leader: ");
  // The controller also says UNCLEAN if the new leader joins the ISR as its reassignment ends (KAFKA-19212), or comes from the ELR.
  const bool was_eligible = fields.has(" elr: ") && lists.has(fields.list(" elr: "), state.leader);
  state.unclean = state.leader >= 0 && (fields.has("-> RECOVERING") || (!fields.has(" replicas: ") && !was_eligible));
  state.replicas = fields.changed_list(" replicas: ", kUnknownList);
  state.leader_epoch = fields.changed_number(" leaderEpoch: ");
  state.partition_epoch = fields.changed_number(" partitionEpoch: ");
  state.isr = fields.changed_list(" isr: ", kUnknownList);
  return fields.line;
}

/// "Changed partition orders-0 from ... with state LeaderAndIsr(leader=1, leaderEpoch=0, isr=List(1, 2), zkVersion=0)"
PartitionLine read_leader_and_isr(std::string_view rest, BrokerLists& lists) {
  LineFields fields(rest, rest, LineKind::zookeeper_state, lists);
  PartitionState& state = fields.line.observation.state;
  fields.go_to("LeaderAndIsr(");
  state.leader = fields.number("leader=");
  state.leader_epoch = fields.number("leaderEpoch=");
  state.isr = fields.has("isrWithBrokerEpoch=") ? fields.broker_states() : fields.list("isr=");
  state.partition_epoch = fields.number(fields.has("zkVersion=") ? "zkVersion=" : "partitionEpoch=");
  state.unclean = fields.has("=RECOVERING");
  return fields.line;
}

/// "Partition orders-0 state changed to (Leader:1,ISR:1,2,LeaderEpoch:1,ZkVersion:1,ControllerEpoch:1) after ..."
PartitionLine read_replica_removal(std::string_view rest, BrokerLists& lists) {
  LineFields fields(rest, rest, LineKind::zookeeper_state, lists);
  PartitionState& state = fields.line.observation.state;
  state.leader = fields.number("(Leader:");
  state.isr = fields.list(",ISR:");
  state.leader_epoch = fields.number("LeaderEpoch:");
  state.partition_epoch = fields.number_if_present(fields.has("ZkVersion:") ? "ZkVersion:" : "PartitionEpoch:", -1);
  return fields.line;
}

std::optional<PartitionLine> read_broker_line(std::string_view rest, BrokerLists& lists) {
  if (rest.contains(" starts at ")) {
    if (skip_prefix(rest, "Leader ")) return read_epoch_start(rest, LineKind::leader_start, lists);
    if (skip_prefix(rest, "Follower ")) return read_epoch_start(rest, LineKind::follower_start, lists);
  }
  if (skip_prefix(rest, "Skipped the become-leader state change for ") ||
      skip_prefix(rest, "Skipped the become-follower state change for ")) {
    if (rest.contains(" due to a storage error")) return LineFields(rest, rest, LineKind::replica_offline, lists).line;
    return read_registration(rest, lists);
  }
  if (skip_prefix(rest, "The topic partition ") && rest.contains(" was marked as RECOVERING"))
    return LineFields(rest, rest, LineKind::recovering, lists).line;
  return std::nullopt;
}

std::optional<PartitionLine> read_controller_line(std::string_view rest, BrokerLists& lists) {
  if (skip_prefix(rest, "Replayed PartitionRecord for new partition ") || skip_prefix(rest, "Created partition ")) {
    PartitionLine line = read_registration(rest, lists);
    // A partition that is not new comes from a snapshot, which a controller loads long after it was written.
    line.observation.state.seen_late = line.observation.state.partition_epoch > 0;
    return line;
  }
  // Kafka 4 repeats this line for every change while the leader is recovering.
  if (skip_prefix(rest, "UNCLEAN partition change for ") && rest.contains(" leader: ")) return read_unclean_change(rest, lists);
  if (skip_prefix(rest, "Partition ") && rest.contains(" state changed to (Leader:")) return read_replica_removal(rest, lists);
  if (!skip_prefix(rest, "Changed partition ")) return std::nullopt;
  if (rest.contains(" with state LeaderAndIsr(")) return read_leader_and_isr(rest, lists);
  if (!rest.contains(" with assigned replicas ")) return std::nullopt;
  LineFields fields(rest, rest, LineKind::assignment, lists);
  fields.line.observation.state.replicas = fields.list(" with assigned replicas ");
  return fields.line;
}

std::optional<PartitionLine> read_isr_line(const LogLine& line, BrokerLists& lists) {
  // Before Kafka 2.6, the leader logs its start to server.log, without the ISR.
  if (const std::size_t at = line.message.find(" starts at "); at != std::string_view::npos) {
    LineFields fields(line.message.substr(at), line.message, LineKind::leader_start, lists);
    Observation& seen = fields.line.observation;
    seen.state.leader_epoch = fields.number(fields.has("at Leader Epoch ") ? "at Leader Epoch " : "at leader epoch ");
    seen.log_end = seen.state.start_offset = fields.offset(" from offset ");
    return fields.line;
  }
  if (line.message.starts_with("Log loaded for partition ")) {
    LineFields fields(line.message, text_after(line.tag, " "), LineKind::log_loaded, lists);
    fields.line.observation.high_watermark = long_after(line.message, " initial high watermark ").value_or(0);
    return fields.line.observation.high_watermark > 0 ? std::optional(fields.line) : std::nullopt;
  }
  const bool is_update = line.message.starts_with("ISR updated ");
  if (!is_update && !line.message.starts_with("Shrinking ISR from ")) return std::nullopt;
  LineFields fields(line.message, text_after(line.tag, " "), is_update ? LineKind::isr_update : LineKind::isr_shrink_proposal,
                    lists);
  PartitionState& state = fields.line.observation.state;
  state.isr = fields.list(" to ");
  state.under_min_isr = fields.has(kUnderMinIsr);
  if (!is_update) state.replicas = fields.list(" from ");
  if (fields.has("highWatermark: ")) fields.line.observation.high_watermark = fields.offset("highWatermark: ");
  if (is_update)
    state.partition_epoch = fields.number(fields.has("ersion updated to [") ? "ersion updated to [" : "ersion updated to ");
  return fields.line;
}

std::optional<PartitionLine> read_truncation_line(const LogLine& line, BrokerLists& lists) {
  std::string_view rest = line.message;
  const std::string_view of_log = text_after(line.tag, "partition=");
  if (rest.starts_with("Non-monotonic update of high watermark from ")) {
    LineFields fields(rest, of_log, LineKind::high_watermark_drop, lists);
    fields.line.observation.high_watermark = fields.offset("offset=");
    fields.go_to(" to ");
    fields.line.observation.log_end = fields.offset("offset=");
    return fields.line;
  }
  if (skip_prefix(rest, "Partition ") && rest.contains(" marked as failed"))
    return LineFields(rest, rest, LineKind::fetcher_failed, lists).line;
  if (rest.contains(" has an older epoch (")) return LineFields(rest, rest, LineKind::awaits_epoch, lists).line;
  if (!skip_prefix(rest, "Truncating ")) return std::nullopt;
  if (rest.contains(" with TruncationState(") && skip_prefix(rest, "partition ")) {
    LineFields fields(rest, rest, LineKind::fetcher_truncation, lists);
    fields.line.observation.log_end = fields.offset("(offset=");
    return fields.line;
  }
  if (rest.starts_with("to offset ")) {
    LineFields fields(rest, of_log, LineKind::truncation, lists);
    fields.line.observation.log_end = fields.offset("to offset ");
    return fields.line;
  }
  if (!rest.contains(" below high watermark ") || rest.starts_with("future ")) return std::nullopt;
  LineFields fields(rest, rest, LineKind::below_high_watermark, lists);
  fields.line.observation.log_end = fields.offset(" to offset ");
  fields.line.observation.high_watermark = fields.offset(" below high watermark ");
  return fields.line;
}

std::optional<PartitionLine> read_partition_line(std::string_view component, const LogLine& line, BrokerLists& lists) {
  if (component == "Broker") return read_broker_line(line.message, lists);
  if (component == "Partition") return read_isr_line(line, lists);
  if (component == "Controller" || component == "QuorumController") return read_controller_line(line.message, lists);
  if (component.ends_with("Log") || component == "ReplicaFetcher") return read_truncation_line(line, lists);
  std::string_view rest = line.message;
  if (component.empty() && skip_prefix(rest, "Log for partition ") && rest.contains("scheduled for deletion"))
    return LineFields(rest, rest, LineKind::log_deleted, lists).line;
  return std::nullopt;
}

}  // namespace

std::optional<BrokerList> leading_brokers(std::string_view text) {
  if (const std::size_t word = leading_name(text).size(); word < text.size() && text[word] == '(') text.remove_prefix(word);
  const bool in_brackets = skip_prefix(text, "[") || skip_prefix(text, "(");
  BrokerList ids;
  while (!text.empty() && is_digit(text.front())) {
    const std::optional<std::int32_t> id = leading_int(text);
    if (!id || ids.size() >= 10000) return std::nullopt;
    ids.emplace_back(*id);
    while (!text.empty() && is_digit(text.front())) text.remove_prefix(1);
    if (!skip_prefix(text, ", ") && !skip_prefix(text, ",")) break;
  }
  if (in_brackets && !text.starts_with(']') && !text.starts_with(')')) return std::nullopt;
  return ids;
}

void read_partition_lines(std::string_view component, const LogLine& line, BrokerLists& lists, std::vector<PartitionLine>& found) {
  if (const std::optional<PartitionLine> one = read_partition_line(component, line, lists)) found.push_back(*one);
  if (component != "ReplicaManager" || !line.message.contains(" in the failed log directory ")) return;
  std::string_view names = text_after(line.message, "stopped fetcher for partitions ");
  for (names = names.substr(0, names.find(' ')); !names.empty(); names = text_after(names, ","))
    found.push_back(LineFields(names, names, LineKind::replica_offline, lists).line);
}

std::optional<PartitionLine> read_rejection(std::string_view text, BrokerLists& lists) {
  const bool is_old = text.contains("Number of insync replicas for partition ");
  if (!is_old && !text.contains(" is insufficient to satisfy the min.isr ")) return std::nullopt;
  LineFields fields(text, text_after(text, " for partition "), LineKind::rejected_write, lists);
  fields.line.observation.log_end = fields.number(is_old ? "required minimum [" : "requirement of ");
  // Newer versions print the size of the ISR first, and its members at the end.
  const std::string_view marker = fields.has("broker.id are : ") ? "broker.id are : " : "current ISR ";
  if (!is_old && !text_after(text, marker).starts_with(':')) fields.line.observation.state.isr = fields.list(marker);
  return fields.line;
}

}  // namespace hw::replay
