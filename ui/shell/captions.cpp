#include "ui/shell/captions.h"

#include <QMenu>
#include <QPushButton>

#include "core/api/source.h"
#include "core/explain/partition_flow.h"
#include "core/explain/racks.h"
#include "ui/bridge/host_bridge.h"
#include "ui/canvas/widget/entry_menu.h"
#include "ui/caption/claim_words.h"
#include "ui/demos/demos.h"
#include "ui/language/language.h"

namespace hw::ui {
namespace {

// In virtual time.
constexpr Duration kNarrationInterval = millis(200);

std::set<CaptionStrip::Button> operationButtons(const api::Snapshot& snapshot) {
  using Button = CaptionStrip::Button;
  if (snapshot.balancing) return {Button::throttle, Button::cancel_operation};
  if (snapshot.rolling_restart) return {Button::cancel_operation};
  return {};
}

std::set<CaptionStrip::Button> waitButtons(const api::Snapshot& snapshot, const std::optional<explain::PendingElection>& election) {
  std::set<CaptionStrip::Button> buttons;
  if (election) buttons.insert(CaptionStrip::Button::elect);
  if (explain::end_of_long_wait(snapshot, election)) buttons.insert(CaptionStrip::Button::skip);
  return buttons;
}

bool hasEnded(Demos::State state) { return state == Demos::State::finished || state == Demos::State::taken_over; }

bool offersContinue(const Demos& demos, const api::Snapshot& snapshot) {
  using State = Demos::State;
  if (demos.state() == State::paused) return true;
  // After a demo has paused the clock, the user's own action would seem to hang.
  return demos.demo() ? demos.state() == State::taken_over && snapshot.paused : demos.state() == State::finished;
}

}  // namespace

Captions::Captions(CaptionStrip& strip, HostBridge& bridge, const EventModel& events, Demos& demos, QObject* parent)
    : QObject(parent), strip_(strip), bridge_(bridge), events_(events), demos_(demos) {
  using Button = CaptionStrip::Button;
  const auto on_click = [this](Button button, auto action) { connect(strip_.button(button), &QPushButton::clicked, this, action); };
  on_click(Button::proceed, [this] {
    if (demos_.proceed()) return;
    if (!demos_.demo() || demos_.state() != Demos::State::taken_over) demos_.stop();
    bridge_.setPaused(false);
  });
  on_click(Button::why, [this] { emit whyRequested(why_event_, why_client_); });
  connect(strip_.damage(), &DamageLine::asked, this, [this](const explain::Damage& damage) {
    emit whyRequested(damage.event, ClaimWords(*bridge_.current(), {}).nameOf(damage.client));
  });
  on_click(Button::previous_step, [this] { bridge_.host().step_back(); });
  on_click(Button::next_step, [this] { bridge_.step(); });
  on_click(Button::stop_following, [this] { bridge_.host().tell(&api::Forecasts::stop_following); });
  on_click(Button::forecast, [this] {
    forecast_asked_ = {bridge_.current()->cluster, bridge_.current()->time.acts};
    refresh();
  });
  on_click(Button::skip, [this] {
    if (explain::followed_record(*bridge_.current()) != nullptr) return bridge_.step();
    if (const auto end = explain::end_of_long_wait(*bridge_.current(), election_))
      bridge_.host().tell(&api::Forecasts::skip_to, *end);
  });
  on_click(Button::elect, [this] {
    // Submitting may narrate again, so the commands are copied.
    if (const std::optional<explain::PendingElection> election = election_) bridge_.submitAll(election->commands);
  });
  on_click(Button::balance, [this] { bridge_.submit(cmd::Balance{}); });
  on_click(Button::throttle, [this] { openThrottleMenu(); });
  on_click(Button::cancel_operation, [this] {
    bridge_.submit(bridge_.current()->balancing ? Command{cmd::Balance{.cancel = true}}
                                                : Command{cmd::RollingRestart{.cancel = true}});
  });
  on_click(Button::replay, [this] { demos_.replay(); });
  on_click(Button::other_setting, [this] { demos_.tryOtherSetting(); });
  on_click(Button::back, [this] { bridge_.leaveSandbox(); });
  connect(&demos_, &Demos::changed, this, &Captions::refresh);
  // The events of a snapshot arrive after it.
  connect(&bridge_, &HostBridge::events, this, &Captions::narrateAgain);
  connect(&bridge_, &HostBridge::sandboxLeft, this, &Captions::narrateAgain);
  connect(&Language::instance(), &Language::changed, this, &Captions::narrateAgain);
}

void Captions::setPresenting(bool presenting) {
  presenting_ = presenting;
  forecast_asked_.reset();
  refresh();
}

void Captions::setShowsHint(bool shown) {
  shows_hint_ = shown;
  refresh();
}

void Captions::setComparison(std::optional<CaptionText> text) {
  comparison_ = std::move(text);
  refresh();
}

void Captions::openThrottleMenu() {
  const std::optional<api::OperationView> balancing = bridge_.current()->balancing;
  if (!balancing) return;
  std::vector<canvas::MenuEntry> entries;
  for (const std::int64_t bytes : {0, 1 << 20, 100 << 10, 10 << 10, 1 << 10}) {
    const cmd::Balance command{.throttle_bytes_per_s = bytes > 0 ? std::optional(bytes) : std::nullopt};
    entries.push_back(
        {.text = bytes > 0 ? tr("%1 per second").arg(QString::fromStdString(shown(ByteCount{bytes}))) : tr("No throttle"),
         .command = command,
         .checked = command.throttle_bytes_per_s == balancing->throttle_bytes_per_s});
  }
  auto* menu = new QMenu(&strip_);
  menu->setAttribute(Qt::WA_DeleteOnClose);
  canvas::fillMenu(menu, entries, [this](const std::vector<Command>& commands) {
    // Once it has ended, the same command would start another one.
    if (bridge_.current()->balancing) bridge_.submit(commands.front());
  });
  const QPushButton* button = strip_.button(CaptionStrip::Button::throttle);
  menu->popup(button->mapToGlobal(button->rect().bottomLeft()));
}

void Captions::narrateAgain() {
  narrated_.reset();
  refresh();
}

void Captions::updateNarration(const api::Snapshot& snapshot) {
  const std::tuple log(snapshot.cluster, snapshot.time.branch, snapshot.events);
  const bool log_changed = std::exchange(narrated_, log) != log;
  // Lag and waits grow without an event. A paused picture must match its caption exactly.
  const Duration age = std::max(snapshot.now - narrated_at_, narrated_at_ - snapshot.now);
  const bool future_changed = std::exchange(narrated_future_, snapshot.future) != snapshot.future;
  if (!log_changed && !future_changed && age < (snapshot.paused ? micros(1) : kNarrationInterval)) return;
  narrated_at_ = snapshot.now;
  const explain::RecentEvents recent = explain::recent_events_of(events_.log(), snapshot);
  const explain::Situation situation = explain::situation_of(snapshot, recent);
  narration_ = narrate(snapshot, recent, situation);
  damage_ = situation.damage;
  election_ = situation.election;
  countdown_ = situation.countdown;
  why_event_ = situation.event;
  why_client_ = ClaimWords(snapshot, recent).nameOf(situation.client);
  const BrokerId empty = api::has(snapshot, api::Capability::simulation_commands) ? explain::empty_broker_of(snapshot) : kNoBroker;
  offers_balance_ = empty != kNoBroker && std::ranges::count(recent.actions, empty, &Event::broker) > 0;
  if (situation.changes != *changes_) {
    changes_ = std::make_shared<explain::RecentChanges>(situation.changes);
    emit recentChangesChanged(changes_);
  }
}

std::set<CaptionStrip::Button> Captions::demoButtons(const api::Snapshot& snapshot) const {
  using Button = CaptionStrip::Button;
  std::set<Button> buttons;
  const std::optional<Demo> demo = demos_.demo();
  if (demo) buttons.insert(Button::back);
  if (!comparison_ && offersContinue(demos_, snapshot)) buttons.insert(Button::proceed);
  if (demo && hasEnded(demos_.state())) {
    buttons.insert({Button::replay, Button::other_setting});
    strip_.nameOtherSetting(demoVariantLabel(*demo, !demos_.variant()));
  }
  return buttons;
}

void Captions::refresh() {
  using Button = CaptionStrip::Button;
  const std::shared_ptr<const api::Snapshot> snapshot = bridge_.current();
  updateNarration(*snapshot);
  const bool hides = presenting_ && forecast_asked_ != std::pair(snapshot->cluster, snapshot->time.acts);
  if (std::exchange(hides_predictions_, hides) != hides) emit predictionsHiddenChanged(hides);
  // While a lesson or a presenter asks what will happen, the countdown would give the answer away.
  emit countdownChanged(bridge_.futureHidden() || hides ? std::nullopt : countdown_);

  std::set<Button> buttons = demoButtons(*snapshot);
  if (presenting_) buttons.insert(Button::exit_presentation);
  strip_.damage()->present(comparison_ ? std::vector<explain::Damage>() : damage_);
  if (comparison_) return strip_.present(*comparison_, false, buttons);
  const api::Caption* moment = snapshot->caption.get();
  if (moment != nullptr && moment->steps > 0 && !moment->is_scripted) return presentStep(*moment, *snapshot, buttons);
  if (std::optional<CaptionText> scripted = demos_.caption();
      scripted && !demos_.isCaptionOutdated() && (moment == nullptr || !moment->waits)) {
    const bool has_loss = std::ranges::count(damage_, explain::Damage::Kind::lost, &explain::Damage::kind) > 0;
    scripted->mood = has_loss ? CaptionText::Mood::alarm : std::max(scripted->mood, narration_.mood);
    return strip_.present(*scripted, false, buttons);
  }

  if (const std::optional<api::OpeningCaption>& opening = snapshot->opening) {
    buttons.insert(Button::proceed);
    const QString headline = tr("Ahead in this run: %1").arg(QString::fromStdString(opening->headline));
    return strip_.present({{headline}, {QString::fromStdString(opening->explanation)}, CaptionText::Mood::alarm}, false, buttons);
  }

  if (hides_answer_)
    return strip_.present(
        {{tr("Exercise: read the canvas, and then act.")}, {tr("The caption returns with your first action, or with the hints.")}},
        false, buttons);
  presentNarration(*snapshot, buttons);
}

void Captions::presentStep(const api::Caption& step, const api::Snapshot& snapshot, std::set<CaptionStrip::Button> buttons) {
  using Button = CaptionStrip::Button;
  std::erase_if(buttons, [](Button button) { return button < Button::back; });
  buttons.insert(Button::stop_following);
  if (step.step > 1) buttons.insert(Button::previous_step);
  // Skip ahead is not in the place of Next, so that one click too many skips nothing.
  if (!step.is_endless && (step.until || step.step < step.steps)) buttons.insert(step.until ? Button::skip : Button::next_step);
  strip_.present(narrate(step, snapshot), false, buttons);
}

void Captions::presentNarration(const api::Snapshot& snapshot, std::set<CaptionStrip::Button> buttons) {
  using Button = CaptionStrip::Button;
  const api::Caption* moment = snapshot.caption.get();
  if (offers_balance_) buttons.insert(Button::balance);
  buttons.merge(operationButtons(snapshot));
  if (moment && moment->waits) buttons.insert(Button::proceed);
  if (hides_predictions_ && (countdown_ || (moment && moment->waits))) buttons.insert(Button::forecast);
  if (hides_predictions_ && moment && moment->waits)
    return strip_.present({{tr("Paused. What happens next?")}, narration_.headline, CaptionText::Mood::notice}, false, buttons);
  // After a single step the core describes that step, unless leaders moved: the narration says more about those.
  if (moment && (moment->waits || moment->step > 0 ||
                 (snapshot.paused && snapshot.now - moment->what.at < millis(100) && changes_->leaders.empty())))
    return strip_.present(narrate(*moment, snapshot), false, buttons);
  // While a lesson asks what will happen, the explanation would give the answer away.
  if (bridge_.futureHidden()) return strip_.present({narration_.headline, {}, narration_.mood}, true, buttons);
  if (why_event_.v > 0 || !why_client_.isEmpty()) buttons.insert(Button::why);
  if (!in_lesson_) buttons.merge(waitButtons(snapshot, election_));
  CaptionText text = narration_;
  if (shows_hint_ && text.mood == CaptionText::Mood::calm) text.explanation = {tr("Click Send one, or kill a broker.")};
  strip_.present(text, true, buttons);
}

}  // namespace hw::ui
