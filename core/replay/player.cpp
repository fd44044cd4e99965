#include "core/replay/player.h"

#include <algorithm>

#include "core/replay/simulation.h"
#include "core/replay/story.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

// The window keeps 20,000 events. Of a longer replay, it gets those around the moment that it shows.
constexpr std::size_t kEventsSentWhole = 15000;
constexpr std::size_t kEventsAround = 1500;

std::shared_ptr<api::Snapshot> with_source(api::Snapshot snapshot, api::SourceView source) {
  source.kind = api::EngineKind::replay;
  snapshot.source = std::make_shared<const api::SourceView>(std::move(source));
  snapshot.can_bring_back = api::WhyNot::simulation_only;
  snapshot.preset = cmd::kNewestPreset;
  return std::make_shared<api::Snapshot>(std::move(snapshot));
}

/// Every time at which the cluster changes, with or without an event.
std::vector<UnixMs> change_times(const Timeline& timeline) {
  const Incident& incident = timeline.incident();
  std::vector<UnixMs> times;
  const auto add_all = [&times](const auto& changes) {
    for (const auto& change : changes)
      if (times.empty() || times.back() != change.ms) times.push_back(change.ms);
  };
  add_all(timeline.steps());
  add_all(incident.broker_changes);
  add_all(incident.cluster_settings);
  add_all(incident.static_settings);
  for (const Silence& silence : timeline.silences()) times.insert(times.end(), {silence.period.from + 1, silence.period.to});
  for (const TopicHistory& topic : incident.topics) {
    times.push_back(topic.settings_known_from.value_or(0));
    add_all(topic.settings);
    for (const std::vector<PartitionState>& states : topic.partitions) add_all(states);
  }
  std::sort(times.begin(), times.end());
  times.erase(std::unique(times.begin(), times.end()), times.end());
  return times;
}

}  // namespace

std::shared_ptr<api::Snapshot> snapshot_while_reading(const std::string& name, double progress) {
  api::Snapshot snapshot;
  snapshot.paused = true;
  return with_source(std::move(snapshot),
                     {.name = name, .replay = std::make_shared<const api::ReplayView>(api::ReplayView{.progress = progress})});
}

Player::Player(Incident incident, const std::string& name, engine::Mailbox& mailbox)
    : replay_(std::move(incident)), mailbox_(mailbox), branch_(branch_of(replay_)), change_times_(change_times(replay_.timeline)) {
  const Timeline& timeline = replay_.timeline;
  story_ = std::make_shared<const history::Story>(story_of(timeline));
  source_.name = name;
  source_.cluster_id = timeline.incident().cluster_id;
  source_.began_unix_ms = timeline.begin();
  if (timeline.incident().is_damaged()) source_.trouble = "replay.input.incomplete"_msg;
  api::ReplayView view{std::nullopt, !timeline.incident().is_empty(), replay_.summary};
  view.has_utc_times = timeline.incident().has_utc_times();
  for (const std::size_t number : replay_.listed_incidents())
    view.incidents.push_back({number, wall_time_text(replay_.period_of(number).from).substr(0, 16), replay_.summary_of(number)});
  source_.replay = std::make_shared<const api::ReplayView>(std::move(view));
  now_ = timeline.time_of(before_first_failure(replay_));
}

void Player::seek(Time when) {
  now_ = std::clamp(when, Time{}, branch_.end);
  playing_ = false;
}

void Player::step() {
  const Timeline& timeline = replay_.timeline;
  const std::size_t next = timeline.steps_until(now());
  seek(next == timeline.steps().size() ? branch_.end : timeline.time_of(timeline.steps()[next].ms));
}

void Player::step_back() {
  const Timeline& timeline = replay_.timeline;
  const std::size_t earlier = timeline.steps_until(now() - 1);
  seek(earlier == 0 ? Time{} : timeline.time_of(timeline.steps()[earlier - 1].ms));
}

void Player::resume() {
  if (now_ >= branch_.end && speed_ > 0) now_ = Time{};
  playing_ = true;
}

void Player::advance(Duration real_time) {
  if (!playing_) return;
  const Time next = now_ + Duration{static_cast<std::int64_t>(static_cast<double>(real_time.us) * speed_)};
  now_ = std::clamp(next, Time{}, branch_.end);
  playing_ = next == now_;
}

void Player::send_events(std::size_t shown) {
  const std::size_t count = replay_.timeline.steps().size();
  const bool has_past = sent_from_ == 0 || shown >= sent_from_ + kEventsAround / 2;
  if (has_past && (sent_until_ == count || shown + kEventsAround / 2 <= sent_until_)) return;
  const bool whole = count <= kEventsSentWhole;
  sent_from_ = whole ? 0 : shown - std::min(shown, kEventsAround);
  sent_until_ = whole ? count : std::min(count, shown + kEventsAround);
  std::vector<std::shared_ptr<const Event>> events;
  for (std::size_t i = sent_from_; i < sent_until_; ++i) events.push_back(std::make_shared<const Event>(replay_.timeline.event(i)));
  mailbox_.forget_events();
  mailbox_.add_events(std::move(events));
}

void Player::publish() {
  const Timeline& timeline = replay_.timeline;
  const std::ptrdiff_t changes = std::upper_bound(change_times_.begin(), change_times_.end(), now()) - change_times_.begin();
  if (std::exchange(painted_changes_, changes) != changes) {
    painted_ = painter_.paint(timeline, now());
    source_.controller = controller_at(timeline.incident(), now());
  }
  const std::shared_ptr<api::Snapshot> snapshot = with_source(*painted_, source_);
  snapshot->number = ++number_;
  snapshot->now = now_;
  snapshot->paused = !playing_;
  snapshot->speed = snapshot->tempo = speed_;
  snapshot->events = static_cast<std::int64_t>(timeline.steps_until(now()));
  api::TimeView& time = snapshot->time;
  time.recorded = !timeline.incident().is_empty();
  time.live = false;
  // As with real clients, the history can be looked at, but has no branches.
  time.real_clients = true;
  time.end = branch_.end;
  time.moment = {snapshot->cluster, branch_.id, now_, 0};
  time.branches = {branch_};
  time.story = story_;
  send_events(timeline.steps_until(now()));
  mailbox_.publish(snapshot);
}

}  // namespace hw::replay
