// What completes the answers of `why`: further causes, the outcome for the application, and lasting fixes. Core thread.
#pragma once

#include <string>
#include <vector>

#include "core/analysis/why.h"
#include "core/api/client_wait.h"
#include "core/base/text.h"
#include "core/base/types.h"
#include "core/cluster/settings/rules.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/world.h"

namespace hw::history {

// --- why.cpp ---
/// Merges the chains of those events into the events with which an answer begins.
void add_causes(const World& world, const causes::Causes& events, WhySteps& steps);
/// The step whose client, broker and partition the answer is about. `steps` must not be empty.
const WhyStep& subject_of(const WhySteps& steps);
/// Appends a fix, and inserts any other step before the fixes. The step has the subject of the answer.
WhyStep& add_step(WhySteps& steps, WhyRole role, Time at, TextId text, Texts args = {});
bool has_finding(const WhySteps& steps, Finding finding);

// --- why_elections.cpp ---
/// What kept each other replica from leading when the partition went offline or elected an unclean leader. Other events have none.
causes::Causes causes_of_election(const World& world, const Event& event);
/// The faults that keep a broker from leading or following the partition now.
causes::Causes faults_of_replica(const World& world, Slot slot, const Broker& broker);
/// The brokers that must return before an offline partition elects a leader. Of several alternatives, it is the first.
std::vector<BrokerId> brokers_to_elect(const World& world, const PartitionState& state);
/// Why the partition is offline now, and for which brokers it waits.
void explain_offline(const World& world, Slot slot, WhySteps& steps);
/// Adds nothing while a controller can be elected.
void explain_lost_quorum(const World& world, WhySteps& steps);
void explain_last_known_leader(const World& world, WhySteps& steps);
/// Adds the rule and the causes that the chain of an event leaves out.
void complete_event(const World& world, const Event& event, WhySteps& steps);
/// Adds the replication factor and the quorum that would have withstood the failures that the steps name.
void add_lasting_fixes(const World& world, WhySteps& steps);

// --- why_outcome.cpp ---
/// Adds what else blocks the client now, or else what delays it.
void complete_wait(const World& world, ClientIndex client, WhySteps& steps);
/// The client's partitions whose replication to a member of the ISR is slowed by a fault.
std::vector<Slot> delayed_partitions(const World& world, ClientIndex client);
/// The mean latency of the client's latest records, or the age of the oldest one that still waits, whichever is longer.
Duration recent_wait(const World& world, ClientIndex client);
/// The obstacle ends with the client's next metadata or retry.
bool passes_by_itself(const api::Obstacle& obstacle);
/// Adds the producer's failed, duplicated and lost records, with their causes.
void add_outcomes(const World& world, const Producer& producer, WhySteps& steps);

// --- why_terms.cpp ---
/// Replaces each sentence that mentions something that the preset's Kafka version does not have.
void use_terms_of(const Preset& preset, WhySteps& steps);

}  // namespace hw::history
