// Branches of what is shown: acting in the past, changing from one to another, two side by side.
#include <algorithm>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/engine/travel.h"

namespace hw::engine {
namespace {

/// The first event that two branches do not share.
EventSeq parting(const history::Timeline& timeline, BranchId a, BranchId b) {
  std::vector<BranchId> line;
  for (BranchId id = a; id.v >= 0 && timeline.has(id); id = timeline.branch(id).parent) line.push_back(id);
  const auto common = [&] {
    for (BranchId id = b; id.v >= 0 && timeline.has(id); id = timeline.branch(id).parent)
      if (is_among(line, id)) return id;
    return BranchId{0};
  }();
  EventSeq first{INT64_MAX};
  for (BranchId end : {a, b})
    for (BranchId id = end; id != common && timeline.has(id); id = timeline.branch(id).parent)
      if (timeline.branch(id).parent == common) first = std::min(first, timeline.branch(id).first_event);
  return first;
}

}  // namespace

Error clients_are_live() {
  return refused("timeline.error.read_only_with_real_clients"_msg);
}

void Travel::record_new() {
  for (history::Entry& entry : session_.take_journal())
    if (timeline_) timeline_->record(entry.before, std::move(entry.input), entry.continues);
}

void Travel::take(external::Input input) {
  session_.cluster().advance_to(session_.cluster().now());  // what is due comes first
  const history::Place before = history::place_of(session_.cluster().world());
  session_.cluster().take(input);
  if (timeline_) timeline_->record(before, std::move(input));
  record_story();
}

scenario::Answer Travel::act(const std::function<scenario::Answer()>& do_it) {
  if (past_is_over() && !clients_) leave_past();
  if (!past_) {
    scenario::Answer given = do_it();
    record_new();
    record_story();
    return given;
  }
  if (clients_) return scenario::Answer{false, "", clients_are_live()};
  const BranchId from = timeline_->current();
  const Cluster tip = session_.cluster(), moment = past_->replay.cluster();
  session_.go_on_from(moment);
  scenario::Answer given = do_it();
  if (!given.ok) {
    session_.go_on_from(tip);
    return given;
  }
  past_.reset();
  const BranchId made = timeline_->fork(from, moment, tip);
  record_new();
  record_story();
  ++course_;
  turned("timeline.cancelled.new_branch"_msg, timeline_->branch(made).first_event);
  show_anew();
  anchor();
  return given;
}

void Travel::go_on_from(Cluster cluster) {
  past_.reset();
  beside_.close();
  session_.go_on_from(std::move(cluster));
  session_.cluster().draw_packets(options_.packets);
  gauges_.chronicle().turn(*timeline_, session_.cluster().world());
  ++course_;
  pace_.turn_forward();
  show_anew();
  anchor();
}

void Travel::go_on_here() {
  if (!past_ || clients_) return;
  if (past_is_over()) return leave_past();
  Cluster moment = past_->replay.cluster();
  undo_.undone.clear();
  const bool is_cut_back = timeline_->rewind(moment);
  return_to(std::move(moment), is_cut_back);
}

void Travel::return_to(Cluster&& moment, bool is_cut_back) {
  if (!is_cut_back) timeline_->fork(timeline_->current(), moment, session_.cluster());
  const EventSeq next{moment.world().first_event + static_cast<std::int64_t>(moment.world().events.size())};
  turned("timeline.cancelled.rewound"_msg, next, true);
  go_on_from(std::move(moment));
}

void Travel::switch_branch(BranchId branch) {
  if (!timeline_ || !timeline_->has(branch) || clients_) return;
  const BranchId before = timeline_->current();
  if (branch == before) return go_live();
  undo_.undone.clear();
  timeline_->moved(session_.cluster());
  turned("timeline.cancelled.branch_switched"_msg, parting(*timeline_, before, branch));
  go_on_from(timeline_->switch_to(branch, session_.cluster()));
}

Status Travel::remove_branch(BranchId branch) {
  if (!timeline_) return refused("timeline.error.not_recorded"_msg);
  if (beside_.is_open(branch)) beside_.close();
  return timeline_->remove(branch);
}

void Travel::compare_with(BranchId branch) {
  beside_.close();
  if (timeline_ && timeline_->has(branch) && branch != timeline_->current()) beside_.open(*timeline_, branch, shown().now());
}

void Travel::follow_beside() {
  if (!beside_.is_open()) return;
  const Clock::time_point deadline = wall() + kSlice;
  beside_.follow(*timeline_, shown().now(), options_.packets, !clients_, [&] { return wall() < deadline; });
}

Status Travel::adopt(Rerun run) {
  // Meanwhile somebody may have clicked on.
  if (clients_) return clients_are_live();
  if (!timeline_->has(run.from)) return refused("timeline.error.parent_branch_removed"_msg);
  const BranchId before = timeline_->current();
  const BranchId made = run.made_by ? timeline_->begin_again(*run.made_by, run.start, session_.cluster())
                                    : timeline_->fork(run.from, run.start, session_.cluster());
  timeline_->rename(made, std::move(run.name));
  for (const history::Entry& e : run.course.taken()) timeline_->record(e.before, e.input, e.continues);
  timeline_->moved(run.course.cluster());
  turned("timeline.cancelled.branch_switched"_msg, parting(*timeline_, before, made));
  go_on_from(run.course.cluster());
  compare_with(run.from);  // that is what it was made for
  undo_.undone.clear();
  count_act();
  return Done{};
}

}  // namespace hw::engine
