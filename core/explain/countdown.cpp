#include "core/explain/countdown.h"

#include "core/explain/outlook.h"

namespace hw::explain {
namespace {

using Until = Countdown::Until;

std::optional<Until> until_of(const api::Coming& event, Concern concern) {
  if (event.reason == EventReason::automatic_rebalance)
    return concern.is_blocked ? std::nullopt : std::optional(Until::preferred_election);
  if (!event.elected.empty()) return event.kind == EventKind::leader_unclean ? Until::unclean_election : Until::election;
  switch (event.kind) {
    case EventKind::controller:
      return Until::controller_change;
    case EventKind::broker_fenced:
      return Until::session_timeout;
    case EventKind::broker_state:
      return Until::shutdown;
    case EventKind::broker_unfenced:
      return Until::unfencing;
    case EventKind::isr_shrunk:
      return Until::isr_shrink;
    case EventKind::isr_expanded:
      return Until::isr_expansion;
    case EventKind::reassignment:
      return Until::reassignment;
    case EventKind::log_dir:
      return Until::full_disk;
    case EventKind::records_lost:
      return Until::loss;
    case EventKind::group_rebalance:
      return concern.concerns_group ? std::optional(Until::rebalance) : std::nullopt;
    default:
      return std::nullopt;
  }
}

}  // namespace

std::optional<Countdown> countdown_of(const api::Snapshot& snapshot, const std::optional<PendingElection>& election,
                                      Concern concern) {
  std::optional<Countdown> next;
  std::optional<Countdown> failure;
  for (const api::Coming* event : expected_events(snapshot)) {
    if (!failure && event->kind == EventKind::produce_error && event->tone >= EventTone::trouble)
      failure = {Until::failure, event->at};
    const std::optional<Until> until = until_of(*event, concern);
    if (until && concern.lacks_leader && !event->elected.empty()) return Countdown{*until, event->at};
    if (until && !next) next = {*until, event->at};
  }
  if (next) return next;
  if (const std::optional<Time> sent = end_of_load_test(snapshot); sent && !failure) return Countdown{Until::load_test, *sent};
  if (const std::optional<Time> refresh = next_metadata_refresh(snapshot); refresh && !failure)
    return Countdown{Until::metadata_refresh, *refresh};
  // The controller's check can lie beyond the end of the forecast.
  if (election && election->check)
    return Countdown{election->kind == cmd::ElectionKind::unclean ? Until::unclean_election : Until::preferred_election,
                     election->check->next};
  return failure;
}

}  // namespace hw::explain
