// The sentences of `why` for Kafka versions that lack a concept.
#include <array>

#include "core/analysis/why_parts.h"
#include "core/base/text.h"
#include "core/cluster/settings/rules.h"

namespace hw::history {
namespace {

/// Both messages take the same arguments.
struct OlderSentence {
  Rule needs;
  TextId text;
  TextId otherwise;
};

constexpr auto kOlderSentences = std::to_array<OlderSentence>({
    {Rule::elr, "why.leader.not_eligible"_msg, "why.older.not_eligible"_msg},
    {Rule::elr, "why.lost.elected_unclean"_msg, "why.older.elected_unclean"_msg},
    {Rule::elr, "why.producer.leader_not_available"_msg, "why.older.leader_not_available"_msg},
    {Rule::holds_hw_below_min_isr, "why.wait.under_min_isr"_msg, "why.older.under_min_isr"_msg},
    {Rule::kraft, "why.leader.can_succeed"_msg, "why.older.can_succeed"_msg},
    {Rule::kraft, "why.leader.elected_on_return"_msg, "why.older.elected_on_return"_msg},
    {Rule::kraft, "why.leader.fenced"_msg, "why.older.no_session"_msg},
    {Rule::kraft, "why.producer.fix.cover_outage"_msg, "why.older.cover_outage"_msg},
    {Rule::kraft, "why.producer.fix.raise_delivery_timeout"_msg, "why.older.raise_delivery_timeout"_msg},
    {Rule::kraft, "why.producer.fix.raise_request_timeout"_msg, "why.older.raise_request_timeout"_msg},
    // No preset lies between static membership (2.3), the cooperative assignor (2.4) and the epoch bump of KIP-360 (2.5).
    {Rule::static_members, "why.consumer.fix.static_membership"_msg, "why.older.restart_less"_msg},
    {Rule::static_members, "why.consumer.fix.cooperative_sticky"_msg, "why.older.poll_often"_msg},
    {Rule::static_members, "why.producer.fix.bumps_epoch"_msg, "why.older.resets_sequences"_msg},
    {Rule::delivery_timeout, "why.producer.fix.refreshes_metadata"_msg, "why.older.refreshes_metadata"_msg},
    {Rule::delivery_timeout, "why.wait.outlook.delivery_timeout"_msg, "why.older.records_expire"_msg},
    {Rule::delivery_timeout, "why.wait.outlook.request_timeout_then_retry"_msg, "why.older.timeout_then_retry"_msg},
    {Rule::idempotent_producer, "why.cost.retries"_msg, "why.older.cost_of_retries"_msg},
    {Rule::idempotent_producer, "why.outcome.fix.idempotence"_msg, "why.older.tolerate_duplicates"_msg},
    {Rule::idempotent_producer, "why.outcome.fix.order"_msg, "why.older.one_request"_msg},
    {Rule::idempotent_producer, "why.outcome.overtaken"_msg, "why.older.overtaken"_msg},
    {Rule::idempotent_producer, "why.outcome.resent_without_idempotence"_msg, "why.outcome.resent"_msg},
    {Rule::idempotent_producer, "why.producer.fix.idempotence_discards_retry"_msg, "why.older.retry_after_disconnect"_msg},
    {Rule::idempotent_producer, "why.producer.fix.idempotence_no_duplicates"_msg, "why.older.retry_after_append"_msg},
});

}  // namespace

void use_terms_of(const Preset& preset, WhySteps& steps) {
  for (const OlderSentence& row : kOlderSentences) {
    if (preset.has(row.needs)) continue;
    for (WhyStep& step : steps) {
      if (step.text == row.text) step.text = row.otherwise;
      if (step.because == row.text) step.because = row.otherwise;
    }
  }
}

}  // namespace hw::history
