#include "ui/shared/why_not.h"

#include "ui/shared/words.h"

namespace hw::ui {

QString whyNotText(api::WhyNot why) {
  using W = api::WhyNot;
  switch (why) {
    case W::possible: return {};
    case W::already_running: return canvas::CanvasText::tr("The broker is already running.");
    case W::already_stopped: return canvas::CanvasText::tr("The broker's process is not running.");
    case W::already_paused: return canvas::CanvasText::tr("The process is already paused.");
    case W::not_paused: return canvas::CanvasText::tr("The process is not paused.");
    case W::paused_process:
      return canvas::CanvasText::tr("A paused process cannot handle a stop signal. Kill it, or resume it first.");
    case W::shutting_down: return canvas::CanvasText::tr("The broker is already shutting down.");
    case W::is_preferred: return canvas::CanvasText::tr("The preferred leader is already the leader.");
    case W::preferred_offline: return canvas::CanvasText::tr("The preferred leader is not alive.");
    case W::preferred_not_in_isr: return canvas::CanvasText::tr("The preferred leader is not in sync.");
    case W::has_leader: return canvas::CanvasText::tr("The partition has a leader. An unclean election applies only to offline partitions.");
    case W::no_live_replica: return canvas::CanvasText::tr("No live replica is available for election.");
    case W::no_leader: return canvas::CanvasText::tr("The partition has no leader.");
    case W::already_below: return canvas::CanvasText::tr("The ISR is already below min.insync.replicas.");
    case W::min_isr_is_one:
      return canvas::CanvasText::tr("With min.insync.replicas=1, the ISR drops below the minimum only if the leader fails. Kill the leader instead.");
    case W::real_client: return canvas::CanvasText::tr("This is a real client. Configure it in its own application.");
    case W::simulation_only: return canvas::CanvasText::tr("This action is not available on a real cluster. Try it in a simulation (File > Real cluster > Simulate this cluster).");
    case W::read_only: return canvas::CanvasText::tr("This real cluster is read-only. Unlock it first (File > Real cluster > Unlock).");
    case W::controller_runs: return canvas::CanvasText::tr("The controller is already running.");
    case W::controller_down: return canvas::CanvasText::tr("The controller's process is not running.");
    case W::not_a_voter: return canvas::CanvasText::tr("This controller is not a voter. Stop it to remove it from the cluster.");
    case W::is_voter: return canvas::CanvasText::tr("This controller is already a voter.");
    case W::last_voter: return canvas::CanvasText::tr("The last voter cannot be removed.");
    case W::fixed_voters: return canvas::CanvasText::tr("This cluster has a static controller quorum (kraft.version 0), so its voters cannot change.");
    case W::rack_runs: return canvas::CanvasText::tr("Every broker and controller in this rack is running.");
    case W::rack_down: return canvas::CanvasText::tr("No broker or controller in this rack is running.");
    case W::nobody_decides: return canvas::CanvasText::tr("There is no active controller to make this change.");
    case W::nothing_to_do: return canvas::CanvasText::tr("All brokers are up and there are no faults.");
  }
  return {};
}

}  // namespace hw::ui
