#include "ui/shell/reruns.h"

#include <algorithm>
#include <tuple>

#include "core/api/settings.h"
#include "core/api/story.h"
#include "core/explain/client_cost.h"
#include "ui/bridge/host_bridge.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/language/core_text.h"

namespace hw::ui {
namespace {

constexpr Duration kLeadIn = secs(3);
// With other settings, an action can have effects that the run shown lacks. They follow within the lag limit and its check.
constexpr Duration kEffectsWithin = secs(60);

/// Shortly before the first action that follows the setup.
Time startOfRerun(const api::TimeView& time) {
  if (!time.story || !time.story->notes) return time.begin;
  const auto first = std::ranges::find_if(*time.story->notes,
                                          [&time](const history::Note& note) { return note.is_action && note.at > time.begin; });
  return first == time.story->notes->end() ? time.begin : std::max(time.begin, first->at - kLeadIn);
}

auto incidentsOf(const api::Snapshot& snapshot) {
  static const api::Experience none;
  const api::Experience& experience = snapshot.experience ? *snapshot.experience : none;
  return std::tuple(experience.writes.stalls.size(), experience.writes.is_stalled(), experience.reads.stalls.size(),
                    experience.reads.is_stalled(), explain::delivery_totals_of(snapshot).lost);
}

}  // namespace

Reruns::Reruns(HostBridge& bridge, ClusterCanvas& canvas, QObject* parent) : QObject(parent), bridge_(bridge), canvas_(canvas) {
  connect(&canvas, &ClusterCanvas::rerunClicked, this, &Reruns::click);
}

void Reruns::show() { canvas_.setReruns(is_offered_ ? std::make_shared<const canvas::RerunTable>(table_) : nullptr); }

void Reruns::apply(const api::Snapshot& snapshot, bool is_scripted) {
  const bool is_offered = !is_scripted && bridge_.host().parts().branches != nullptr && snapshot.time.recorded &&
                          !snapshot.beside && explain::rerun_settings_of(snapshot).has_value();
  if (std::exchange(is_offered_, is_offered) != is_offered || (own_ && own_->cluster != snapshot.cluster)) close();
  if (!table_.is_open) return;
  if (request_ != 0 && snapshot.compared && snapshot.compared->request == request_) takeRows(*snapshot.compared, snapshot);
  followBranch(snapshot);
  if (failure_awaits_live_ && snapshot.time.live) return startFailure();
  if (failure_) return continueFailure(snapshot);
  const bool shows_own_run =
      table_.is_open && table_.playing < 0 && snapshot.time.branch == compared_->time.branch && !snapshot.time.seeking;
  if (!shows_own_run) return;
  // After an action or an undo, the table would describe another run.
  if (snapshot.time.acts != compared_->time.acts) return compare();
  if (request_ != 0 || !snapshot.time.live || snapshot.now <= compared_->now) return;
  const bool has_changed = incidentsOf(snapshot) != incidentsOf(*compared_);
  if (has_changed) changed_at_ = snapshot.now;
  // A rerun costs in proportion to the length of the run, so a long run is compared less often.
  const Duration interval = std::max(secs(3), (snapshot.now - Time{}) / 20) / (has_changed ? 4 : 1);
  if (compared_->now < changed_at_ + kEffectsWithin && (snapshot.paused || snapshot.now - compared_->now >= interval))
    recalculate();
}

void Reruns::followBranch(const api::Snapshot& snapshot) {
  const BranchId shown = snapshot.time.branch;
  if (shown == left_) return;
  if (table_.playing >= 0 && !rerun_ && shown != own_->time.branch) rerun_ = bridge_.current();
  // An action makes a rerun the user's own, and the table describes another run.
  if (rerun_ ? shown != rerun_->time.branch || snapshot.time.acts != rerun_->time.acts : shown != own_->time.branch) close();
}

void Reruns::click(int value) {
  using canvas::RerunTable;
  const bool is_switching = table_.playing >= 0 && !rerun_;
  if (is_switching) return;
  if (value == RerunTable::kFailure) return startFailure();
  if (value == RerunTable::kUpdate || !table_.is_open) return compare();
  const bool returns = value < 0 || value == table_.playing || table_.rows.at(static_cast<std::size_t>(value)).is_own_run;
  if (table_.playing < 0 && bridge_.current()->time.branch != left_) own_ = bridge_.current();
  returnToOwnRun();
  if (value == RerunTable::kToggle) return close();
  if (!returns) play(value);
  show();
}

void Reruns::compare() {
  table_ = {.is_open = true, .progress = tr("Rerunning your actions")};
  changed_at_ = bridge_.current()->now;
  recalculate();
}

void Reruns::recalculate() {
  const std::optional<explain::RerunSettings> settings = explain::rerun_settings_of(*bridge_.current());
  if (!settings) return close();
  own_ = compared_ = bridge_.current();
  settings_ = *settings;
  runs_done_ = 0;
  request_ = bridge_.request(&api::Branches::compare, explain::reruns_wanted(settings_));
  bridge_.await(request_, this, [this](const api::CommandResult& result) {
    if (result.ok || result.id != request_) return;
    request_ = 0;
    close();
    emit messageRequested(coreSaid(result.error));
  });
  show();
}

void Reruns::takeRows(const api::CompareTable& compared, const api::Snapshot& snapshot) {
  if (std::exchange(runs_done_, compared.rows.size()) == compared.rows.size()) return;
  if (table_.rows.empty()) table_.progress = tr("Rerunning your actions: %1 of %2").arg(runs_done_).arg(compared.combinations);
  if (std::ssize(compared.rows) == compared.combinations) {
    request_ = 0;
    table_.progress.clear();
    table_.until = compared_->now;
    table_.rows = explain::rerun_rows_of(compared, settings_);
    table_.has_consumers = settings_.has_consumers;
    table_.has_several_producers = settings_.has_several_producers;
    table_.has_several_stalls = compared_->experience && compared_->experience->writes.stalls.size() > 1;
    table_.was_lucky = explain::was_lucky(table_.rows, settings_);
    table_.offers_failure = table_.was_lucky && explain::losing_failure_of(snapshot).has_value();
  }
  show();
}

void Reruns::play(int row) {
  const explain::RerunRow& chosen = table_.rows.at(static_cast<std::size_t>(row));
  const int min_isr = std::clamp(settings_.min_isr, chosen.first_min_isr, chosen.last_min_isr);
  std::vector<std::pair<std::string, std::string>> settings{{"acks", chosen.acks}, {setting::kMinIsr, std::to_string(min_isr)}};
  const QString name = tr("With acks=%1 and min ISR %2").arg(QString::fromStdString(chosen.acks)).arg(min_isr);
  cancel();
  table_.playing = row;
  const api::CommandId id =
      bridge_.request(&api::Branches::play_with, std::move(settings), name.toStdString(), startOfRerun(own_->time));
  bridge_.await(id, this, [this](const api::CommandResult& result) {
    if (result.ok) return;
    table_.playing = -1;
    show();
    emit messageRequested(coreSaid(result.error));
  });
}

void Reruns::returnToOwnRun() {
  if (!rerun_) return;
  left_ = std::exchange(rerun_, nullptr)->time.branch;
  table_.playing = -1;
  bridge_.host().tell(&api::Branches::switch_branch, own_->time.branch);
  bridge_.request(&api::Branches::remove_branch, left_);
  if (!own_->time.live) bridge_.host().seek(own_->now);
  bridge_.setPaused(own_->paused);
}

void Reruns::startFailure() {
  const std::shared_ptr<const api::Snapshot> shown = bridge_.current();
  failure_awaits_live_ = !shown->time.live;
  if (failure_awaits_live_) return bridge_.host().go_live();
  // With a second broker down, min ISR 2 would reject writes, and min ISR 1 would seem to be the best setting.
  std::vector<Command> starts;
  Time deadline;
  for (const auto& broker : shown->brokers) {
    if (broker->can_start != api::WhyNot::possible) continue;
    starts.emplace_back(cmd::BrokerAction{cmd::BrokerVerb::start, broker->id, 0});
    deadline = std::max(deadline, shown->now + broker->session_timeout * 2);
  }
  if (starts.empty()) return delayFollowers();
  cancel();
  own_ = shown;
  failure_ = {.next_step = deadline, .awaits_brokers = true};
  table_ = {.is_open = true, .progress = tr("The stopped brokers start and catch up first.")};
  bridge_.submitAll(starts);
  bridge_.setPaused(false);
  show();
}

void Reruns::delayFollowers() {
  const std::shared_ptr<const api::Snapshot> shown = bridge_.current();
  const std::optional<explain::LosingFailure> failure = explain::losing_failure_of(*shown);
  if (!failure) {
    failure_.reset();
    compare();
    return emit messageRequested(tr("That failure needs a running producer and a follower that is in sync."));
  }
  std::vector<Command> lag;
  std::vector<Command> kill{cmd::BrokerAction{cmd::BrokerVerb::kill, failure->leader, 0}};
  for (const BrokerId follower : failure->followers) {
    lag.emplace_back(cmd::LagBroker{follower, kLeadIn * 2});
    kill.emplace_back(cmd::LagBroker{follower, api::broker_in(*shown, follower)->lag});
  }
  cancel();
  own_ = shown;
  failure_ = {std::move(kill), shown->now + kLeadIn, api::broker_in(*shown, failure->leader)->session_timeout};
  table_ = {
      .is_open = true,
      .progress =
          tr("The followers lag, and then broker %1 is killed. The table follows after the election.").arg(failure->leader.v)};
  bridge_.submitAll(lag);
  bridge_.setPaused(false);
  show();
}

void Reruns::continueFailure(const api::Snapshot& snapshot) {
  if (!failure_) return;
  if (!snapshot.time.redo.empty() && snapshot.time.redo != own_->time.redo) return close();
  const bool is_due = snapshot.now >= failure_->next_step;
  if (failure_->awaits_brokers && (is_due || explain::is_topic_to_rerun_in_sync(snapshot))) return delayFollowers();
  if (!is_due) return;
  if (failure_->kill.empty()) {
    failure_.reset();
    return compare();
  }
  failure_->next_step = snapshot.now + failure_->until_election + kLeadIn;
  bridge_.submitAll(std::exchange(failure_->kill, {}));
}

void Reruns::cancel() {
  if (std::exchange(request_, 0) != 0) bridge_.request(&api::Branches::compare, api::CompareWanted{.only_cancels = true});
}

void Reruns::close() {
  cancel();
  table_ = {};
  own_ = rerun_ = compared_ = nullptr;
  left_ = BranchId{-1};
  failure_.reset();
  failure_awaits_live_ = false;
  show();
}

}  // namespace hw::ui
