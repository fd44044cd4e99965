#include "ui/demos/demo_player.h"

#include <algorithm>
#include <utility>

#include "core/api/lesson.h"
#include "core/explain/outlook.h"
#include "ui/language/core_text.h"
#include "ui/shared/coming.h"
#include "ui/shared/text.h"

namespace hw::ui {
namespace {

constexpr double kSlowestDemoSpeed = 0.01;
constexpr double kFastestDemoSpeed = 1000;
// Every script has its decisive event sooner than this.
constexpr Duration kDemoForecast = secs(55);

}  // namespace

DemoPlayer::DemoPlayer(HostBridge& bridge, QObject* parent) : QObject(parent), bridge_(bridge) {
  connect(&bridge_, &HostBridge::snapshot, this, &DemoPlayer::onSnapshot);
  connect(&bridge_, &HostBridge::sandboxLeft, this, [this] { end(State::off); });
}

void DemoPlayer::start(Demo demo, bool variant) {
  if (!available()) return;
  demo_ = demo;
  variant_ = variant;
  script_ = demoScript(demo, variant);
  step_ = 0;
  cluster_shown_ = false;
  at_pause_.reset();
  at_finish_.reset();
  bridge_.enterSandbox(make_sandbox_());
  end(State::playing);
  runLines(script_.setup, [this] {
    cluster_shown_ = true;
    const auto topic = firstUserTopic(*bridge_.current());
    emit ready(script_.shows_records && topic ? topic->partitions.front()->id : TopicPartition{});
    beginStep(0);
  });
}

bool DemoPlayer::proceed() {
  if (state_ == State::paused) {
    state_ = State::playing;
    beginStep(step_ + 1);
    return true;
  }
  if (state_ != State::playing) return false;
  if (advancing_) {
    bridge_.setSpeed(kFastestDemoSpeed);
    bridge_.setPaused(false);
  }
  return true;
}

bool DemoPlayer::togglePause() {
  if (state_ != State::playing) return proceed();
  // Between two lines of the script, time must not run.
  if (advancing_) bridge_.togglePaused();
  return true;
}

std::optional<CaptionText> DemoPlayer::caption() const {
  if (state_ == State::off || state_ == State::taken_over) return std::nullopt;
  const api::Snapshot& now = at_finish_ ? *at_finish_ : *bridge_.current();
  return script_.steps.at(step_).caption({now, at_pause_ ? *at_pause_ : now});
}

void DemoPlayer::runLines(const QString& lines, const std::function<void()>& then) {
  const Result<api::LessonFile> file = api::read_script("demo", lines.toStdString());
  if (!file.ok()) return fail(coreSaid(file.error().text));
  const std::vector<api::LessonCommand>& all = file.value().commands;
  // The host runs the lines in order, so only the last response is awaited.
  for (const api::LessonCommand& line : all) runCommands(line.commands, false, &line == &all.back() ? then : nullptr);
}

void DemoPlayer::runCommands(std::vector<Command> commands, bool watched, const std::function<void()>& then) {
  bridge_.run(std::move(commands), watched, this, [this, run = run_, then](const api::CommandResult& result) {
    if (run != run_) return;
    advancing_ = false;
    if (!result.ok) return fail(coreSaid(result.error));
    if (!then) return;
    waitFor([this, moment = result.moment, then] {
      const api::Snapshot& shown = *bridge_.current();
      if (!bridge_.showsSandbox() || shown.now < moment.at || shown.time.moment.inputs < moment.inputs) return false;
      then();
      return true;
    });
  });
}

void DemoPlayer::waitFor(std::function<bool()> attempt) {
  // A successful attempt may start the next wait.
  if (!attempt()) pending_ = std::move(attempt);
}

void DemoPlayer::onSnapshot() {
  if (state_ == State::off || state_ == State::taken_over || !bridge_.showsSandbox()) return;
  const api::Snapshot& shown = *bridge_.current();
  const bool ran_on =
      (state_ == State::finished && shown.now > at_finish_->now) || (state_ == State::paused && shown.now > at_pause_->now);
  if (cluster_shown_ && (shown.time.acts > 0 || !shown.time.live || ran_on)) {
    const bool was_advancing = advancing_;
    end(State::taken_over);
    // An empty line cancels the script's wait, which would pause the cluster later.
    if (was_advancing) bridge_.run({}, false, this, [](const api::CommandResult&) {});
    if (shown.time.live) {
      bridge_.setSpeed(1);
      if (was_advancing) bridge_.setPaused(false);
    }
    return;
  }
  if (pending_) waitFor(std::exchange(pending_, nullptr));
}

void DemoPlayer::beginStep(std::size_t index) {
  step_ = index;
  const DemoStep& step = script_.steps.at(index);
  const auto after_commands = [this, &step] {
    switch (step.then) {
      case DemoStep::Then::play:
        return playFor(step.span);
      case DemoStep::Then::play_to_decisive_event:
        return waitFor([this] { return playToDecisiveEvent(); });
      case DemoStep::Then::pause:
        at_pause_ = bridge_.current();
        state_ = State::paused;
        break;
      case DemoStep::Then::finish:
        at_finish_ = bridge_.current();
        state_ = State::finished;
        break;
    }
    bridge_.setSpeed(1);
  };
  if (*step.commands == '\0') {
    after_commands();
  } else {
    runLines(QString::fromLatin1(step.commands), after_commands);
  }
  emit changed();
}

void DemoPlayer::playFor(Duration span) {
  bridge_.setSpeed(std::clamp(span.seconds() / script_.steps.at(step_).seconds, kSlowestDemoSpeed, kFastestDemoSpeed));
  advancing_ = true;
  runCommands({cmd::Advance{span}}, true, [this] { beginStep(step_ + 1); });
}

bool DemoPlayer::playToDecisiveEvent() {
  const api::Snapshot& shown = *bridge_.current();
  for (const api::Coming* event : explain::expected_events(shown)) {
    if (!event->decisive) continue;
    playFor(event->at - shown.now - micros(1));
    return true;
  }
  if (!shown.future || shown.future->until - shown.now < kDemoForecast) return false;
  fail(tr("the expected event is not in the forecast"));
  return true;
}

void DemoPlayer::end(State state) {
  ++run_;
  pending_ = nullptr;
  advancing_ = false;
  state_ = state;
  emit changed();
}

void DemoPlayer::fail(const QString& reason) {
  end(State::taken_over);
  emit failed(tr("The demo stopped: %1").arg(reason));
}

}  // namespace hw::ui
