#include "core/engine/publisher.h"

#include <algorithm>
#include <utility>

#include "core/cluster/top/client_experience.h"
#include "core/history/user_action.h"
#include "core/language/command_text.h"

namespace hw::engine {
namespace {

// Of a branch; the newest. More could not be told apart on a bar.
constexpr std::size_t kMarksMax = 5000;

bool worth_a_mark(const Event& e) { return e.tone != EventTone::quiet || e.kind == EventKind::command; }

}  // namespace

Publisher::Publisher(Mailbox& mailbox, const Aside& aside, const Guide& guide, std::chrono::milliseconds frame)
    : mailbox_(mailbox), aside_(aside), guide_(guide), frame_(frame) {}

void Publisher::begin(const Travel& travel) {
  builder_ = std::make_unique<api::SnapshotBuilder>();
  view_ = travel.view_number();
  live_course_.reset();
  live_builder_.reset();
  next_event_ = travel.has_cluster() ? travel.shown().world().first_event : 1;
  mailbox_.forget_events();
  marks_.clear();
  opening_ = {};
  dirty_ = true;
}

void Publisher::set_detail(std::vector<TopicPartition> partitions) {
  detail_.partitions = std::move(partitions);
  dirty_ = true;
}

void Publisher::look_at_records(const api::RecordsWanted& wanted) {
  if (detail_.records == wanted) return;
  detail_.records = wanted;
  dirty_ = true;
}

void Publisher::set_listeners(std::vector<api::ListenerView> listeners) {
  listeners_ = std::move(listeners);
  dirty_ = true;
}

void Publisher::follow(const Travel::Turn& turn, BranchId current) {
  next_event_ = std::min(next_event_, turn.events_from.v);
  if (!turn.forgotten) return;
  Marks& marks = marks_[current];
  if (!marks.list || marks.seen < turn.events_from.v) return;
  auto kept = std::make_shared<std::vector<api::Mark>>(*marks.list);
  std::erase_if(*kept, [&](const api::Mark& m) { return m.seq >= turn.events_from; });
  marks = {turn.events_from.v - 1, std::move(kept)};
}

void Publisher::answer(api::CommandId id, std::string text, const scenario::Answer& given, const api::Moment& moment,
                       std::shared_ptr<const api::SessionWarning> session_warning) {
  mailbox_.add_result(api::CommandResult{id, given.ok, std::move(text), given.output, given.ok ? Text() : given.error.text, given.why, given.found, given.imported, moment, given.remark, std::move(session_warning), given.warning});
}

void Publisher::collect_events(const World& live) {
  const std::int64_t end = live.first_event + static_cast<std::int64_t>(live.events.size());
  if (next_event_ >= end) return;
  const std::int64_t from = std::max(next_event_, live.first_event);
  const auto begin = live.events.begin() + static_cast<std::ptrdiff_t>(from - live.first_event);
  mailbox_.add_events({begin, live.events.end()}, from - next_event_);
  next_event_ = end;
  dirty_ = true;
}

// --- pictures -------------------------------------------------------------------------------------------------------------

/// Another state than that of the last picture says nothing about it.
void Publisher::look_at(const Travel& travel) {
  if (std::exchange(view_, travel.view_number()) == travel.view_number()) return;
  if (live_course_ != travel.course_number()) {
    live_course_.reset();
    live_builder_.reset();
    builder_->forget();
  } else if (!travel.in_past()) {
    if (live_builder_) builder_->exchange(*std::exchange(live_builder_, std::nullopt));
  } else if (live_builder_) {
    builder_->forget();
  } else {
    live_builder_ = builder_->exchange({});
  }
  dirty_ = true;
}

void Publisher::return_from(std::uint64_t view, const Travel& travel) {
  if (view_ != view) return;
  view_ = travel.view_number();
  live_course_.reset();
  live_builder_.reset();
  builder_->return_to(travel.shown().world());
  dirty_ = true;
}

void Publisher::look_aside() {
  if (aside_.deaths() != deaths_ || aside_.future() != future_ || aside_.remedies() != remedies_ || aside_.comparison().grid != compared_) dirty_ = true;
}

std::optional<Clock::time_point> Publisher::publish_when_due(Travel& travel, const Pace& pace, Clock::time_point now) {
  look_at(travel);
  if (!dirty_ || !mailbox_.wants_snapshot()) return std::nullopt;
  // A click does not wait for the next frame.
  if (now - last_built_ >= frame_ || travel.acts() != acts_) publish(travel, pace, now);
  return dirty_ ? std::optional(last_built_ + frame_) : std::nullopt;
}

void Publisher::publish(Travel& travel, const Pace& pace, Clock::time_point now) {
  look_at(travel);
  dirty_ = false;
  last_built_ = now;
  acts_ = travel.acts();
  api::Pace told{pace.speed(), pace.achieved(), pace.paused(), travel.cluster_number(), listeners_, nullptr, travel.fast_until()};
  if (!travel.has_cluster()) {
    auto empty = std::make_shared<api::Snapshot>();
    empty->speed = told.speed;
    empty->paused = told.paused;
    empty->cluster = told.cluster;
    return mailbox_.publish(std::move(empty));
  }
  told.what_if = deaths_ = aside_.deaths();
  if (!travel.in_past()) live_course_ = travel.course_number();
  std::shared_ptr<api::Snapshot> snapshot = builder_->build(travel.shown().world(), detail_, told);
  snapshot->time = time_view(travel);
  snapshot->time.experience = travel.in_past() ? std::make_shared<const api::Experience>(client_experience::of(travel.live().world())) : snapshot->experience;
  snapshot->tempo = pace.tempo();
  snapshot->stops = guide_.stops();
  snapshot->caption = guide_.caption();
  if (snapshot->paused && snapshot->now == opening_.first) snapshot->opening = opening_.second;
  future_ = aside_.future();
  remedies_ = aside_.remedies();
  snapshot->compared = compared_ = aside_.comparison().grid;
  if (!travel.seeking()) {
    snapshot->future = future_;
    snapshot->remedies = remedies_;
  }
  if (travel.beside().is_open()) {
    travel.follow_beside();
    told.what_if = nullptr;  // found out about what is shown, not about what it is compared with
    snapshot->beside = travel.beside().picture(detail_, told);
  }
  mailbox_.publish(std::move(snapshot));
}

void Publisher::collect_marks(const history::Timeline::Branch& branch, const World& world) {
  Marks& marks = marks_[branch.id];
  if (!marks.list) {
    marks.list = std::make_shared<const std::vector<api::Mark>>();
    marks.seen = branch.first_event.v - 1;
  }
  const std::int64_t end = world.first_event + static_cast<std::int64_t>(world.events.size());
  std::vector<api::Mark> fresh;
  for (std::int64_t i = std::max(marks.seen + 1, world.first_event); i < end; ++i) {
    const Event& e = *world.events[static_cast<std::size_t>(i - world.first_event)];
    if (worth_a_mark(e)) fresh.push_back({e.time, e.seq, e.kind, e.tone});
  }
  marks.seen = std::max(marks.seen, end - 1);
  if (fresh.empty()) return;
  auto list = std::make_shared<std::vector<api::Mark>>(*marks.list);
  list->insert(list->end(), fresh.begin(), fresh.end());
  if (list->size() > kMarksMax) list->erase(list->begin(), list->end() - static_cast<std::ptrdiff_t>(kMarksMax));
  marks.list = std::move(list);
}

api::BranchView Publisher::branch_view(Travel& travel, const history::Timeline::Branch& branch) {
  const history::Timeline& timeline = *travel.timeline();
  if (branch.id == timeline.current())
    collect_marks(branch, travel.live().world());
  else if (travel.beside().is_open(branch.id))
    collect_marks(branch, travel.beside().cluster().world());
  else if (branch.tip && !marks_[branch.id].list)
    collect_marks(branch, branch.tip->world());
  api::BranchView view;
  view.id = branch.id;
  view.parent = branch.parent;
  view.name = branch.name;
  if (branch.parent.v >= 0 && !branch.journal.empty())
    if (const auto* command = get_if<Command>(&branch.journal.front().input)) view.first_command = scenario::format_command(*command);
  view.fork = branch.fork.at;
  const World* end = branch.id == timeline.current() ? &travel.live().world() : branch.tip ? &branch.tip->world() : nullptr;
  for (EventSeq seq = branch.first_event; !view.first_command.empty() && view.first_action.empty() && end != nullptr && end->event(seq) != nullptr; ++seq.v)
    if (const Event& event = *end->event(seq); event.outside) view.first_action = Text(event.title, event.args);
  view.begin = timeline.begin_of(branch.id).at;
  view.end = branch.end.at;
  view.marks = marks_[branch.id].list;
  view.metrics = travel.gauges().of(branch.id);
  return view;
}

api::TimeView Publisher::time_view(Travel& travel) {
  api::TimeView out;
  out.moment = travel.moment();
  if (!travel.timeline()) return out;
  travel.moved();
  const history::Timeline& timeline = *travel.timeline();
  out.recorded = true;
  out.acts = travel.acts();
  out.client_writes = travel.client_writes();
  out.client_bytes = timeline.journal_bytes();
  out.holds_client_records = timeline.client_writes() > 0;
  out.story = travel.gauges().chronicle().story(timeline);
  out.live = !travel.in_past();
  out.real_clients = travel.clients();
  out.seeking = travel.seeking();
  out.branch = out.moment.branch;
  out.beside = travel.beside().branch();
  out.begin = timeline.begin_of(out.branch).at;
  out.end = timeline.branch(out.branch).end.at;
  for (const auto& [id, branch] : timeline.branches()) out.branches.push_back(branch_view(travel, branch));
  const history::Place here = history::place_of(travel.shown().world());
  const auto text_of = [](const auto& action, auto command_of) {
    constexpr std::size_t kNamed = 4;
    std::string text;
    for (std::size_t i = 0; i < action.size() && i < kNamed; ++i) text += (i == 0 ? "" : ", ") + scenario::format_command(command_of(action[i]));
    return action.size() > kNamed ? text + ", …" : text;
  };
  const api::Moment course{out.moment.cluster, out.branch, {}, out.moment.inputs};
  if (undo_.moment != course || undo_.acts != out.acts)
    undo_ = {course, out.acts, text_of(travel.action_to_undo(), [](const history::Entry* e) { return get<Command>(e->input); })};
  const UndoState& state = travel.undo_state();
  out.undo = undo_.text.empty() && !state.replaced_runs.empty() && timeline.branches().size() == 1 ? api::kStartOver : undo_.text;
  if (!state.undone.empty()) out.redo = state.undone.back().commands.empty() ? api::kStartOver : text_of(state.undone.back().commands, std::identity());
  out.actions_follow = travel.in_past() && timeline.command_from(out.branch, here) != nullptr;
  return out;
}

}  // namespace hw::engine
