// Why: from a consequence back to the act from outside that led to it, in sentences with settings, offsets and epochs. Reads a
// World: events, the ledger and the logs; nothing is kept for it. Core thread.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/api/why_step.h"
#include "core/base/result.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/world.h"
#include "core/explain/ancestry.h"

namespace hw::history {

using WhySteps = std::vector<WhyStep>;

/// The chain of an event, oldest first; the event itself is last, behind it (for an error of a client) rule and remedies.
/// Errors: there is no such event, or it is no longer kept.
Result<WhySteps> why_event(const World& world, EventSeq event);

/// Why acknowledged records of a partition are lost: who acknowledged them and under which ISR, what led to the election (or the
/// cut) that left them out, why just that replica was elected, what became of each copy, which setting would have kept them.
/// `offset`: the run of lost records that holds it; absent: the newest. Errors: no such partition, nothing lost there.
Result<WhySteps> why_lost(const World& world, const cmd::PartitionName& partition, std::optional<Offset> offset);

/// What a client waits for now, or else why it received its newest error: the chain that led to it, the rule with its values, and fixes.
/// Errors: no such client, or it has had no error and waits for nothing.
Result<WhySteps> why_error(const World& world, const std::string& client);

/// Why a broker does not lead a partition: what removed it from the ISR, the rule that excludes it, and what would let it lead.
Result<WhySteps> why_leader(const World& world, const cmd::PartitionName& partition, BrokerId broker);

/// All forms of the command, with the further causes of why_parts.h. core/scenario/fixes/tried_fixes.h gives the whole answer.
Result<WhySteps> why(const World& world, const cmd::Why& question);

// --- shared by the files of core/history ---------------------------------------------------------------------------------------
using hw::explain::step_of;
/// The events and all that led to them, oldest first. Where the log begins later, the first step says so.
WhySteps chain_of(const World& world, const causes::Causes& events);
/// The client that `why error` is about. A producer and a consumer can have the same name. It is empty if there is neither.
ClientIndex client_named(const World& world, const std::string& name);
/// Errors: no such partition.
Result<Slot> slot_named(const World& world, const cmd::PartitionName& name);
/// "1,2,3", or the word for none.
Text brokers_or_none(const std::vector<BrokerId>& ids);
/// The translatable form of state_word().
Text state_text(ProcessState state);
/// Merges by moment; a step stands once.
void merge(WhySteps& into, WhySteps more);
/// The ISR of a partition at a moment: as the newest event before it says, or the oldest after it, or as it is.
std::vector<BrokerId> isr_at(const World& world, TopicPartition tp, Time when);
std::int32_t min_isr_at(const World& world, const Topic& topic, Time when);
/// Rule and remedies of an error of a client.
struct ToldError {
  ErrorCode error = ErrorCode::NONE;
  std::string text;              // what came with it
  Time at;
  EventSeq event{0};             // It need not be the producer's newest error.
  TopicPartition partition;
  BrokerId broker{-1};           // who said it
  const Producer* producer = nullptr;
  const Consumer* consumer = nullptr;
};
WhySteps explain(const World& world, const ToldError& told);
/// What a producer waits for that has heard nothing for longer than a healthy answer takes, and what it will be told when; else nothing.
WhySteps why_waits(const World& world, const Producer& producer);
WhySteps why_waits(const World& world, const Consumer& c);
/// Why a simulated consumer makes no progress: it exceeds its poll interval, or a poison record blocks it. Empty if neither applies.
WhySteps why_processing(const World& world, const Consumer& c);

}  // namespace hw::history
