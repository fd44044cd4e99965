// The answers to questions about a World, as text: where Kafka's tools answer them, in their very words and order. Reads only;
// no trailing newline. Where the tools print an empty line first, that line is left out.
#pragma once

#include <string>
#include <vector>

#include "core/api/command.h"
#include "core/api/found.h"
#include "core/api/future.h"
#include "core/api/if_died.h"
#include "core/api/why_step.h"
#include "core/base/text.h"
#include "core/base/result.h"
#include "core/cluster/world/world.h"

namespace hw::protocol {
struct RecordView;
}
namespace hw::history {
struct IfControllerDied;
}

namespace hw::scenario {

/// Kafka's admin tools get every answer from a broker, so they time out while none runs.
Status tool_reaches_broker(const World& world);

/// kafka-topics --describe of Kafka 4.1 (TopicCommand), or of its ZooKeeper age by the world's preset. Without a name the topics
/// come in the order in which the tool prints them: that of a Java HashMap. Topic ids are `*` unless asked for: they are random in
/// Kafka.
Result<std::string> describe_topics(const World& world, const cmd::Describe& what, bool real_topic_ids = false);
/// kafka-topics --list: sorted names, one a line.
std::string list_topics(const World& world);
/// kafka-get-offsets --topic: `name:partition:high watermark`; a partition that nobody can be asked about is skipped with a line.
Result<std::string> list_offsets(const World& world, const std::string& topic, bool earliest = false);
/// kafka-configs --describe: what differs from the defaults.
Result<std::string> describe_configs(const World& world, const cmd::Configs& what, bool all = false);
/// kafka-reassign-partitions --list
std::string list_reassignments(const World& world);
/// kafka-reassign-partitions --verify, for a plan in JSON.
Result<std::string> verify_reassignment(const World& world, const std::string& plan);
enum class DumpDepth : std::uint8_t { batches, records, payloads };
/// kafka-dump-log for the segment that begins at `base`. It and the next one end with a newline.
Result<std::string> dump_segment(const World& world, BrokerId broker, Slot slot, Offset base, DumpDepth depth);
/// kafka-metadata-quorum describe, with --status or --replication.
Result<std::string> describe_quorum(const World& world, bool shows_status);
/// As kafka-reassign-partitions --generate, but only with the partitions that change.
Result<std::string> show_reassignment_plan(const World& world, const cmd::ReassignPlan& scope);
/// kafka-consumer-groups --describe [--members --verbose | --state]; without a group a table of all of them, with the partition of
/// __consumer_offsets each hangs on.
Result<std::string> describe_groups(const World& world, const cmd::Groups& what);

/// The groups that kafka-consumer-groups lists, in the order of their ids.
std::vector<std::string> consumer_group_ids(const World& world);
/// The replica that can be asked for the partition's offsets, or null.
const Replica* leading_replica(const World& world, TopicPartition tp);
/// Whether ListPartitionReassignments gets a response within the minute for which Kafka's tools retry it.
bool can_list_reassignments(const World& world);

// Ours alone.
/// One line a replica, in the order of Replicas: role, leader epoch, log end offset, high watermark, epochs as epoch@start; where old
/// records are gone also its start and what its segments hold.
Result<std::string> show_log(const World& world, const cmd::PartitionName& partition);
/// One line a producer, then the runs of records that were acknowledged and lost.
Result<std::string> show_ledger(const World& world, const cmd::Ledger& what);
Result<std::string> show_latency(const World& world, const cmd::Latency& what);
/// One line an event: time, kind, what happened, why.
std::string show_events(const World& world, const cmd::Events& what);
/// "healthy: ..."; the error "unhealthy: ..." has the same counts.
Result<std::string> show_health(const World& world);
/// One line a broker.
std::string show_brokers(const World& world);
std::string show_log_dirs(const World& world);
std::string show_injections(const World& world);
/// The consumer groups' lines of the delivery report. `only` names a group or a consumer.
std::string show_processing(const World& world, const std::optional<std::string>& only);
/// The controllers, where there are several.
std::string show_quorum(const World& world);
/// One line a step: moment, number of the event or role, sentence.
std::string show_why(const std::vector<history::WhyStep>& steps);
/// Its time, headers, key and value: as text, as JSON where it is that, byte by byte.
std::string show_record(const protocol::RecordView& record, LeaderEpoch epoch);
/// Of the partition's leader. Errors: OFFSET_OUT_OF_RANGE where no record has that offset.
Result<std::string> show_record(const World& world, const cmd::Record& what);
Error no_record(const cmd::Record& what);
/// One line for each transactional id.
std::string show_transactions(const World& world);
/// One line for each request of a real client. Errors: none of that name has asked anything.
Result<std::string> show_transcript(const World& world, const std::string& client);
/// One line a record.
std::string show_found(const std::vector<api::FoundRecord>& found);
/// One line a broker and rack, two where unclean elections make a difference.
std::string show_what_if(const history::WhatIfTable& found);
std::string show_if_controller_died(const history::IfControllerDied& found);
/// One line for each thing that will come, and up to when that is all.
std::string show_future(const history::Future& future);
/// Behind what-if: for each rack that it asks about and that holds two or more copies of a partition, a line that begins with a
/// newline. Empty: there is none.
std::string show_doubled_racks(const World& world, const cmd::WhatIf& question);
/// The fields of a message on its way. Errors: there is none of that number.
Result<std::string> show_packet(const World& world, MessageId id);

/// What a failed command prints: the line that Kafka's tool begins its error with, or the error's text where there is no tool.
std::string error_line(const Command& command, const Error& error);

/// Rows of cells, columns as wide as their widest cell; the first row is the heading.
std::string table(const std::vector<std::vector<std::string>>& rows);
/// The first `most` names: "a, b and 3 more".
std::string first_few(const std::vector<std::string>& names, std::size_t most, std::string_view separator = ", ");
/// "broker 1", "controller", "producer orders"
std::string node_name(const World& world, NodeId id);
/// "9.004s"
std::string format_moment(Time time);
inline void drop_last_newline(std::string& text) {
  if (text.ends_with('\n')) text.pop_back();
}

}  // namespace hw::scenario
