// LessonPlayer: one command after the other, waits, and what is recorded of them already.
#include <algorithm>
#include <utility>
#include <variant>

#include "ui/language/core_text.h"
#include "ui/lessons/lesson_player.h"

namespace hw::ui {

namespace {

/// Less than this for the eye is not worth a start and a stop.
constexpr double kShortestWatch = 0.06;
constexpr double kSpeedMin = 0.01, kSpeedMax = 1000;

template <class T>
const T* only(const api::LessonCommand& command) {
  return command.commands.size() == 1 ? get_if<T>(&command.commands.front()) : nullptr;
}

bool isQuestion(const api::LessonCommand& c) {
  return c.commands.size() == 1 && sort_of(c.commands.front()) == cmd::Sort::question;
}

}  // namespace

// --- one command after the other ------------------------------------------------------------------------------------------

void LessonPlayer::runCommand(const Item& item) {
  const api::LessonCommand& command = lesson_->commands[item.command];
  rerunning_ = false;
  printed_.reset();
  const bool queues = only<cmd::ProducerQueue>(command) != nullptr;
  if (!only<cmd::Advance>(command) && !isQuestion(command)) follows_record_ = queues && item.watched && watch_s_ > 0 && !real();
  // The core follows a record only at the present, so a recorded one is sent again.
  if (const Ran* past = queues && follows_record_ ? nullptr : recorded()) {
    rerun(*past, item.watched);
    return;
  }
  // What was run beyond this point belonged to another course of events.
  forgetFrom(item.command);
  const bool fresh = only<cmd::CreateCluster>(command) != nullptr;
  if (fresh) {
    forgetFrom(0);
    here_ = {};
  } else if (canTravel(here_)) {
    bridge_.host().seek_to(here_);
    if (!isQuestion(command)) bridge_.host().tell(&api::Branches::go_on_here);
  }
  behind_ = false;
  if (const auto* advance = only<cmd::Advance>(command)) {
    emit ran(QString::fromStdString(command.text), 0);
    runWait(advance->span, item.watched);
  } else if (only<cmd::Produce>(command)) {
    runProduce(item.watched);
  } else if (only<cmd::Terminal>(command)) {
    submit(false, [this](const api::CommandResult& result) { ended(result.moment, static_cast<std::size_t>(result.moment.inputs - here_.inputs)); });
  } else {
    const bool no_input = fresh || isQuestion(command) || only<cmd::Settle>(command) || only<cmd::Step>(command);
    const std::size_t inputs = no_input ? 0 : command.commands.size();
    // Without its cluster or a client, the lesson would describe what does not happen.
    const bool is_needed = fresh || (!command.expected && (only<cmd::ProducerStart>(command) || only<cmd::ConsumerStart>(command)));
    submit(queues && follows_record_, [this, inputs, is_needed](const api::CommandResult& result) {
      if (is_needed && !result.ok && real()) emit impossible();
      else ended(result.moment, result.ok ? inputs : 0);
    });
  }
}

void LessonPlayer::submit(bool watched, std::function<void(const api::CommandResult&)> then) {
  const quint64 run = run_;
  const api::LessonCommand& command = lesson_->commands[at_];
  const QString line = QString::fromStdString(command.text);
  const auto id = bridge_.run(command.commands, watched, this, [this, run, &command, then = std::move(then)](const api::CommandResult& result) {
    if (run != run_) return;
    note(command, result);
    then(result);
  });
  emit ran(line, id);
}

void LessonPlayer::note(const api::LessonCommand& command, const api::CommandResult& result) {
  const QString text = QString::fromStdString(result.ok || !result.output.empty() ? result.output : result.error.english());
  if (isQuestion(command) || only<cmd::Produce>(command) || (only<cmd::Terminal>(command) && !text.isEmpty()) || !result.ok) {
    printed_ = LessonOutput{QString::fromStdString(command.text), text, !result.ok};
    show(*printed_);
  }
  if (!result.ok && !command.expected)
    emit complained(QStringLiteral("%1:%2: %3").arg(QString::fromStdString(lesson_->name), QString::number(command.line), coreSaid(result.error)));
}

/// Of a step before this one, run again to get here, nothing is shown.
void LessonPlayer::show(const LessonOutput& output) {
  if (at_ < current().begin) return;
  outputs_.push_back(output);
  emit changed();
}

/// The command is done, and was `inputs` inputs for the cluster. Where there were others, somebody acted meanwhile: that cannot be
/// shown again as the lesson's own.
void LessonPlayer::ended(api::Moment after, std::size_t inputs) {
  if (hasLostCluster(after.cluster)) return;
  const bool fresh = here_.cluster == 0;
  if (fresh || (after.cluster == here_.cluster && after.inputs == here_.inputs + static_cast<std::int64_t>(inputs)))
    ran_[at_] = Ran{here_, after, printed_};
  if (!fresh && after.cluster == here_.cluster && after.branch != here_.branch && !follows_record_) emit setAside();
  here_ = after;
  ++at_;
  next();
}

/// Records take time until they are answered; how much, the cluster knows.
void LessonPlayer::runProduce(bool watched) {
  if (watched && watch_s_ > 0) bridge_.setSpeed(current().speed.value_or(1));
  producing_ = watched && watch_s_ > 0;
  submit(producing_, [this](const api::CommandResult& result) {
    producing_ = false;
    ended(result.moment, result.ok ? 1 : 0);
  });
}

// --- waits ----------------------------------------------------------------------------------------------------------------

double LessonPlayer::speedFor(Duration span) const {
  constexpr double kUsual = 5;
  if (watch_s_ <= 0) return 0;
  if (current().speed) return std::clamp(*current().speed * kUsual / watch_s_, kSpeedMin, kSpeedMax);
  return std::clamp(span.seconds() / watch_s_, std::min(1.0, kUsual / watch_s_), kSpeedMax);
}

/// Lets time run up to a moment, where that is worth looking at.
bool LessonPlayer::watch(Time until, double speed, bool watched) {
  from_ = here_.at;
  until_ = until;
  moving_ = false;
  if (!watched || speed <= 0 || (!follows_record_ && (until_ - from_).seconds() / speed < kShortestWatch)) return false;
  wait_ = Wait::running;
  bridge_.setSpeed(speed);
  watch_ = bridge_.run({cmd::Advance{until_ - from_}}, true, this, [this](const api::CommandResult& result) {
    if (result.id != watch_ || wait_ != Wait::running || !result.ok) return;
    if (rerunning_) finishRerun();
    else ended(result.moment, 0);
  });
  emit progressed();
  return true;
}

void LessonPlayer::limitForecast() {
  const auto asks = [](const api::LessonStep& step) { return step.question.has_value(); };
  if (!lesson_ || exploring_ || std::none_of(lesson_->lesson.steps.begin() + step_ + 1, lesson_->lesson.steps.end(), asks)) return bridge_.limitFuture(kNever);
  Time end = wait_ == Wait::running ? until_ : here_.at;
  for (const Item& item : queue_)
    if (const auto* advance = item.pause ? nullptr : only<cmd::Advance>(lesson_->commands[item.command])) end = end + advance->span;
  bridge_.limitFuture(end);
}

void LessonPlayer::runWait(Duration span, bool watched) {
  seen_ = here_;
  if (watch(here_.at + span, speedFor(span), watched)) return;
  if (!frames_for_ || !watched) return closeWait();
  frame_ = 0;
  frames_ = frames_for_(span);
  runToNextFrame();
}

void LessonPlayer::playByFrames(std::function<std::int64_t(Duration)> frames) {
  frames_for_ = std::move(frames);
  watch_s_ = 0;
}

void LessonPlayer::runToNextFrame() {
  const Time to = from_ + micros((until_ - from_).us * ++frame_ / frames_);
  bridge_.run({cmd::Advance{to - seen_.at}}, false, this, [this](const api::CommandResult& result) {
    note(lesson_->commands[at_], result);
    seen_ = result.moment;
    is_at_frame_ = true;
  });
}

/// The rest of a wait, at once and to the microsecond. Time stands still.
void LessonPlayer::closeWait() {
  wait_ = Wait::closing;
  const Duration rest = until_ - seen_.at;
  if (rest.us <= 0) {
    ended(seen_, 0);
    return;
  }
  const quint64 run = run_;
  bridge_.run({cmd::Advance{rest}}, false, this, [this, run](const api::CommandResult& result) {
    if (run != run_) return;
    // A person's pause ends what runs ahead; the rest is still to come.
    if (result.ok) ended(result.moment, 0);
    else still([this] { closeWait(); });
  });
}

bool LessonPlayer::canSkip() const {
  if (!running() || pause_ != nullptr || real() || exploring_) return false;
  return wait_ == Wait::running || producing_ || std::ranges::any_of(queue_, &Item::watched);
}

void LessonPlayer::skip() {
  if (real()) return;
  for (Item& item : queue_) {
    if (item.pause != nullptr) break;
    item.watched = false;
  }
  if (producing_) {
    // The command ends when its records do, so the rest of it runs at full speed.
    bridge_.setSpeed(kSpeedMax);
    return bridge_.setPaused(false);
  }
  if (wait_ != Wait::running) return;
  wait_ = Wait::closing;
  endWatch();
  if (rerunning_) {
    finishRerun();
    return;
  }
  // Whoever looked back during the wait left it where it had come to.
  if (const auto& time = bridge_.current()->time; time.recorded && !time.live) bridge_.host().go_live();
  still([this] { closeWait(); });
}

/// Nobody looks on any more; time stands.
void LessonPlayer::endWatch() {
  watch_ = 0;
  bridge_.run({}, false, this, [](const api::CommandResult&) {});
}

/// Stops time, and goes on when it is known for sure where it stands and that is seen: pictures made while something ran may come late.
void LessonPlayer::still(std::function<void()> then) {
  const quint64 run = run_;
  if (!real()) bridge_.setPaused(true);
  bridge_.run({}, false, this, [this, run, then = std::move(then)](const api::CommandResult& result) {
    if (run != run_) return;
    seen_ = result.moment;
    if (real()) return then();
    still_ = then;
    still_after_ = bridge_.current()->number;
    still_cluster_ = bridge_.current()->cluster;
    bridge_.setPaused(true);  // makes one more picture
  });
}

void LessonPlayer::onSnapshot(const api::Snapshot& s) {
  if (&bridge_.host() != host_) return;
  if (still_) {
    if (!s.paused || (s.number <= still_after_ && s.cluster == still_cluster_)) return;
    std::exchange(still_, {})();
    return;
  }
  if (phase_ == Phase::turn && !running()) return followTurn(s);
  // The numbers in a text follow the snapshot, which can arrive after the step has ended.
  if (lesson_ && !running() && s.paused) emit progressed();
  if (wait_ != Wait::running && !producing_) return;
  moving_ = moving_ || !s.paused;
  emit progressed();
}

Duration LessonPlayer::waited() const {
  if (wait_ == Wait::none) return {};
  return Duration{std::clamp<std::int64_t>((bridge_.current()->now - from_).us, 0, (until_ - from_).us)};
}

bool LessonPlayer::halted() const {
  const api::Snapshot& s = *bridge_.current();
  return (wait_ == Wait::running || producing_) && s.paused && s.caption && s.caption->waits;
}

bool LessonPlayer::held() const { return wait_ == Wait::running && moving_ && bridge_.current()->paused; }

// --- what is recorded -----------------------------------------------------------------------------------------------------

/// The command was run from here before: what it did is shown again instead. Only waits are gone through; all else is a moment to be
/// at, and it is enough to be there in the end.
void LessonPlayer::rerun(const Ran& ran, bool watched) {
  const api::LessonCommand& command = lesson_->commands[at_];
  emit this->ran(QString::fromStdString(command.text), 0);
  rerunning_ = true;
  const bool waits = only<cmd::Advance>(command) != nullptr;
  if (!waits && !only<cmd::Produce>(command)) return finishRerun();
  if (behind_ && watched) bridge_.host().seek_to(here_);
  behind_ = behind_ && !watched;
  const double speed = waits ? speedFor(ran.after.at - here_.at) : watch_s_ > 0 ? current().speed.value_or(1) : 0;
  if (!watch(ran.after.at, speed, watched)) finishRerun();
}

void LessonPlayer::finishRerun() {
  wait_ = Wait::none;
  const Ran& ran = *ran_[at_];
  const BranchId branch = here_.branch;  // of two that share it, the lesson's
  here_ = ran.after;
  here_.branch = branch;
  behind_ = true;
  if (ran.output) show(*ran.output);
  ++at_;
  next();
}

}  // namespace hw::ui
