#include "ui/shell/reruns.h"

#include <algorithm>
#include <tuple>

#include "core/api/settings.h"
#include "core/api/snapshot_lookup.h"
#include "core/api/story.h"
#include "core/explain/client_cost.h"
#include "ui/bridge/host_bridge.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/demos/demos.h"
#include "ui/language/core_text.h"
#include "ui/shared/style.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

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

Reruns::Reruns(HostBridge& bridge, ClusterCanvas& canvas, QWidget& usual, QWidget* window)
    : QObject(window),
      bridge_(bridge),
      canvas_(canvas),
      pages_(new QStackedWidget(window)),
      view_(new ComparisonView(pages_)),
      bar_(new QWidget(&usual)),
      bar_text_(roleLabel({}, "title", bar_)),
      bar_button_(new QPushButton(bar_)) {
  pages_->addWidget(&usual);
  pages_->addWidget(view_);
  canvas.installEventFilter(this);
  bar_->setProperty("role", "caption");
  bar_->setProperty("mood", "notice");
  bar_->setAttribute(Qt::WA_StyledBackground);
  auto* line = new QHBoxLayout(bar_);
  line->setContentsMargins(scaled(16), scaled(3), scaled(10), scaled(3));
  line->addWidget(bar_text_);
  line->addSpacing(scaled(12));
  line->addWidget(bar_button_);
  line->addStretch(1);
  connect(&canvas, &ClusterCanvas::comparisonRequested, this, &Reruns::open);
  connect(bar_button_, &QPushButton::clicked, this, [this] { failure_ ? abandonFailure() : open(); });
  connect(view_, &ComparisonView::rowChosen, this, &Reruns::choose);
  connect(view_, &ComparisonView::failureRequested, this, &Reruns::startFailure);
  connect(view_, &ComparisonView::closeRequested, this, &Reruns::requestClose);
  connect(view_, &ComparisonView::minIsrChosen, this, [this](int value) {
    shown_.min_isr = value;
    show();
  });
  inEveryLanguage(bar_, [this] { show(); });
}

/// The second half of a double click on a row or on Close would press the control that has appeared below the pointer.
bool Reruns::eventFilter(QObject* /*watched*/, QEvent* event) {
  if (event->type() == QEvent::MouseButtonPress) has_just_uncovered_ = false;
  return event->type() == QEvent::MouseButtonDblClick && has_just_uncovered_;
}

void Reruns::follow(Demos& demos) {
  connect(&demos, &Demos::changed, this, [this, &demos] {
    if (demos.state() == Demos::State::playing) apply(*bridge_.current(), true);
  });
}

void Reruns::show() {
  const bool has_rows = table_ != nullptr && playing_.isEmpty();
  shown_.rows = has_rows ? explain::rerun_rows_of(*table_, settings_, shown_.min_isr) : std::vector<explain::RerunRow>{};
  trade_ = explain::trade_of(shown_.rows, settings_);
  shown_.offers_failure = trade_ && trade_->was_lucky && explain::losing_failure_of(*shown_.run).has_value();
  view_->present(shown_);
  bar_text_->setText(barText());
  setButtonText(bar_button_, failure_ ? tr("Cancel") : tr("Back to the comparison"));
  bar_->setVisible(is_open_ && !showsView());
  const bool opens_view = showsView() && pages_->currentWidget() != view_;
  if (!showsView() && pages_->currentWidget() == view_) has_just_uncovered_ = true;
  pages_->setCurrentIndex(showsView() ? 1 : 0);
  // Otherwise Space would press the first button, and not pause the clock.
  if (opens_view) view_->setFocus();
  emit changed();
}

QString Reruns::barText() const {
  if (!failure_) return tr("Rerun with acks=%1 and min ISR %2").arg(playing_).arg(shown_.min_isr);
  if (failure_->awaits_brokers) return tr("The stopped brokers start and catch up first.");
  return tr("The followers lag, and then broker %1 is killed.").arg(failure_->leader.v);
}

std::optional<CaptionText> Reruns::caption() const {
  if (!showsView()) return std::nullopt;
  if (!shown_.rows.empty()) return ComparisonWords::caption(trade_);
  const QString percent = shown_.progress > 0 ? QStringLiteral("%1%").arg(static_cast<int>(shown_.progress * 100)) : QString();
  return CaptionText{{tr("Rerunning your actions")}, {percent}, CaptionText::Mood::notice};
}

void Reruns::apply(const api::Snapshot& snapshot, bool is_scripted) {
  const bool is_offered = !is_scripted && bridge_.host().parts().branches != nullptr && snapshot.time.recorded &&
                          !snapshot.beside && explain::rerun_settings_of(snapshot).has_value();
  is_offered_ = is_offered;
  canvas_.setOffersComparison(is_offered);
  if (is_open_ && (!is_offered || own_->cluster != snapshot.cluster)) close();
  if (!is_open_) return;
  if (request_ != 0 && snapshot.compared && snapshot.compared->request == request_) takeRows(snapshot.compared);
  followBranch(snapshot);
  if (failure_awaits_live_ && snapshot.time.live) return startFailure();
  if (failure_) return continueFailure(snapshot);
  const bool shows_own_run =
      is_open_ && playing_.isEmpty() && snapshot.time.branch == compared_->time.branch && !snapshot.time.seeking;
  if (!shows_own_run) return;
  // After an action or an undo, the rows would describe another run.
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
  if (!playing_.isEmpty() && !rerun_ && shown != own_->time.branch) {
    rerun_ = bridge_.current();
    if (is_closing_) return requestClose();
    show();
  }
  // Whatever the user does in a rerun, the bar leads back, until they switch to their own run by hand.
  if ((shown == own_->time.branch) == (rerun_ != nullptr)) close();
}

void Reruns::open() {
  if (!is_offered_ || failure_) return;
  if (!is_open_) return compare();
  returnToOwnRun();
  show();
}

void Reruns::compare() {
  is_open_ = true;
  table_ = nullptr;
  shown_ = {};
  changed_at_ = bridge_.current()->now;
  recalculate();
}

void Reruns::recalculate() {
  const std::optional<explain::RerunSettings> settings = explain::rerun_settings_of(*bridge_.current());
  if (!settings) return close();
  own_ = compared_ = bridge_.current();
  settings_ = *settings;
  if (!table_) shown_.min_isr = settings_.min_isr;
  shown_.highest_min_isr = std::max(settings_.replicas, settings_.min_isr);
  shown_.has_several_producers = settings_.has_several_producers;
  request_ = bridge_.request(&api::Branches::compare, explain::reruns_wanted(settings_));
  bridge_.await(request_, this, [this](const api::CommandResult& result) {
    if (result.ok || result.id != request_) return;
    request_ = 0;
    close();
    emit messageRequested(coreSaid(result.error));
  });
  show();
}

void Reruns::takeRows(const std::shared_ptr<const api::CompareTable>& compared) {
  if (std::ssize(compared->rows) == compared->combinations) {
    request_ = 0;
    table_ = compared;
    shown_.run = compared_;
  } else if (table_ || compared->progress == shown_.progress) {
    return;
  }
  shown_.progress = compared->progress;
  show();
}

void Reruns::choose(const explain::RerunRow& row) {
  if (row.is_own_run) return close();
  if (bridge_.current()->time.branch != left_) own_ = bridge_.current();
  cancel();
  playing_ = QString::fromStdString(row.acks);
  std::vector<std::pair<std::string, std::string>> settings{{"acks", row.acks}, {setting::kMinIsr, std::to_string(row.min_isr)}};
  const QString name = tr("With acks=%1 and min ISR %2").arg(playing_).arg(row.min_isr);
  const api::CommandId id =
      bridge_.request(&api::Branches::play_with, std::move(settings), name.toStdString(), startOfRerun(own_->time));
  bridge_.await(id, this, [this](const api::CommandResult& result) {
    if (result.ok) return;
    playing_.clear();
    if (is_closing_) return close();
    show();
    emit messageRequested(coreSaid(result.error));
  });
  shown_.progress = -1;
  show();
}

void Reruns::returnToOwnRun() {
  if (!rerun_) return;
  const api::TimeView& shown = bridge_.current()->time;
  const bool is_untouched = shown.branch == rerun_->time.branch && shown.acts == rerun_->time.acts &&
                            shown.branches.size() == rerun_->time.branches.size();
  left_ = shown.branch;
  rerun_ = nullptr;
  playing_.clear();
  bridge_.host().tell(&api::Branches::switch_branch, own_->time.branch);
  if (is_untouched) bridge_.request(&api::Branches::remove_branch, left_);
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
  std::vector<Command> end_lag;
  for (const BrokerId follower : failure->followers) {
    lag.emplace_back(cmd::LagBroker{follower, kLeadIn * 2});
    end_lag.emplace_back(cmd::LagBroker{follower, api::broker_in(*shown, follower)->lag});
  }
  cancel();
  own_ = shown;
  failure_ = {std::move(end_lag), shown->now + kLeadIn, api::broker_in(*shown, failure->leader)->session_timeout, false,
              failure->leader};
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
  if (failure_->end_lag.empty()) {
    failure_.reset();
    return compare();
  }
  failure_->next_step = snapshot.now + failure_->until_election + kLeadIn;
  // They are two actions, so that Without this action removes only the one that it names.
  bridge_.submit(cmd::BrokerAction{cmd::BrokerVerb::kill, failure_->leader, 0});
  bridge_.submitAll(std::exchange(failure_->end_lag, {}));
}

void Reruns::cancel() {
  if (std::exchange(request_, 0) != 0) bridge_.request(&api::Branches::compare, api::CompareWanted{.only_cancels = true});
}

/// The followers would otherwise lag for ever.
void Reruns::abandonFailure() {
  if (failure_ && !failure_->end_lag.empty()) bridge_.submitAll(failure_->end_lag);
  close();
}

/// A row that is about to play may already have replaced the user's run, so the core's response decides what is left to undo.
void Reruns::requestClose() {
  returnToOwnRun();
  if (playing_.isEmpty()) return close();
  is_closing_ = true;
  bridge_.request(&api::Branches::compare, api::CompareWanted{.only_cancels = true});
}

void Reruns::close() {
  cancel();
  is_open_ = is_closing_ = false;
  table_ = nullptr;
  shown_ = {};
  playing_.clear();
  own_ = rerun_ = compared_ = nullptr;
  left_ = BranchId{-1};
  failure_.reset();
  failure_awaits_live_ = false;
  show();
}

}  // namespace hw::ui
