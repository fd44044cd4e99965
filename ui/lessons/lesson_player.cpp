// The steps of a lesson, and the moments at which they stand. Commands and waits are in lesson_run.cpp.
#include "ui/lessons/lesson_player.h"

#include <algorithm>
#include <cmath>
#include <utility>
#include <variant>

#include "core/base/search.h"
#include "core/console/lines/host_words.h"
#include "ui/bridge/key_moments.h"
#include "ui/lessons/step_setup.h"

namespace hw::ui {

namespace {

bool makesCluster(const api::LessonCommand& command) {
  return command.commands.size() == 1 && holds_alternative<cmd::CreateCluster>(command.commands.front());
}

/// The same moment; which of two branches that share it does not count.
bool sameMoment(const api::Moment& a, const api::Moment& b) {
  return a.cluster == b.cluster && a.at == b.at && a.inputs == b.inputs;
}

}  // namespace

LessonPlayer::LessonPlayer(HostBridge& bridge, QObject* parent) : QObject(parent), bridge_(bridge) {
  connect(&bridge_, &HostBridge::snapshot, this, [this](const std::shared_ptr<const api::Snapshot>& s) { onSnapshot(*s); });
  connect(&bridge_, &HostBridge::result, this, [this](const api::CommandResult& r) {
    // Questions take no input; what is refused may be just what was asked for.
    if (phase_ != Phase::turn || r.command.empty() || (r.ok && r.moment.inputs <= here_.inputs)) return;
    acted_ = r.command;
    acted_at_ = r.moment;
    acted_new_ = true;
    followTurn(*bridge_.current());  // nothing may have changed, and then no picture comes
  });
  // What somebody is asked to predict must not stand on the time bar.
  connect(this, &LessonPlayer::changed, this, [this] {
    const bool open =
        phase_ == Phase::asking || ((phase_ == Phase::entering || phase_ == Phase::ready) && lesson_ && current().question);
    limitForecast();
    bridge_.hideFuture(open || frames_for_);
    updateHiddenAnswer();
  });
  // The events of a snapshot arrive after it, and the event log takes them in its own turn. Until then it has those of the last try.
  connect(&bridge_, &HostBridge::snapshot, this, &LessonPlayer::followExercise, Qt::QueuedConnection);
  connect(&bridge_, &HostBridge::events, this, &LessonPlayer::followExercise, Qt::QueuedConnection);
  connect(this, &LessonPlayer::progressed, this, &LessonPlayer::limitForecast);
}

int LessonPlayer::steps() const { return lesson_ ? static_cast<int>(lesson_->lesson.steps.size()) : 0; }

const api::LessonStep& LessonPlayer::current() const { return lesson_->lesson.steps[static_cast<std::size_t>(step_)]; }

bool LessonPlayer::revealed() const {
  return lesson_ && current().question && phase_ == Phase::done;
}

// --- what a person asks for -----------------------------------------------------------------------------------------------

void LessonPlayer::open(api::LessonFile lesson) {
  if (!lesson_) {
    speed_before_ = bridge_.inSandbox() ? 1 : std::abs(bridge_.current()->speed);
    if (!bridge_.inSandbox()) KeyMoments::of(bridge_).hold(*this);  // what a lesson is about shall not pass while somebody reads
  }
  host_ = &bridge_.host();
  at_pause_.reset();
  stopAll();  // The queue points into the previous lesson.
  lesson_ = std::move(lesson);
  ++opened_;
  results_.clear();
  ran_.assign(lesson_->commands.size(), std::nullopt);
  here_ = {};
  goTo(0);
}

void LessonPlayer::afterThisStep(QObject* context, std::function<void()> action) {
  QMetaObject::invokeMethod(context, [this, lesson = opened_, action = std::move(action)] { if (lesson == opened_) action(); }, Qt::QueuedConnection);
}

void LessonPlayer::close(bool cluster_is_replaced) {
  if (!lesson_) return;
  const bool has_host = &bridge_.host() == host_;
  if (cluster_is_replaced || !has_host) wait_ = Wait::none;
  const bool goes_on = wait_ == Wait::running && !bridge_.current()->paused;
  stopAll();
  if (goes_on) bridge_.setPaused(false);
  lesson_.reset();
  phase_ = Phase::none;
  exploring_ = false;
  // Whoever plays a demo backwards has chosen a speed.
  if (has_host && (!bridge_.inSandbox() || bridge_.current()->speed > 0)) bridge_.setSpeed(speed_before_);
  KeyMoments::of(bridge_).release(*this);
  emit changed();
}

void LessonPlayer::keepResults() {
  if (here_.cluster != 0 && bridge_.current()->cluster == here_.cluster) ui::keepResults(results_, resultsOf(*bridge_.current(), step_ + 1, exploring_));
}

std::vector<LessonResult> LessonPlayer::results() const {
  std::vector<LessonResult> out = results_;
  ui::keepResults(out, resultsOf(*bridge_.current(), step_ + 1, exploring_));
  return out;
}

void LessonPlayer::goTo(int step) {
  if (!lesson_ || step < 0 || step >= steps()) return;
  if (phase_ == Phase::done) keepResults();
  stopAll();
  exploring_ = false;
  at_ = lesson_->lesson.steps[static_cast<std::size_t>(step)].begin;
  // A move in time, where that moment is recorded. It is not where a later step made a cluster of its own, whose past begins with it;
  // where somebody acted while a command ran; and while real clients hold on to their cluster. Then it is made anew.
  if (const auto moment = momentOf(at_)) here_ = *moment;
  else anew();
  enter(step);
}

void LessonPlayer::enter(int step) {
  step_ = step;
  chosen_ = -1;
  outputs_.clear();
  const api::LessonStep& to = current();
  // Nobody clicks in a demo or a film, and all commands before an exercise are its setup.
  const bool is_clicked = !lesson_->lesson.automatic && !frames_for_ && to.goals.empty();
  const StepSetup setup = is_clicked ? setupOf(*lesson_, to) : StepSetup{to.begin, false};
  for (std::size_t i = to.begin; i < setup.end; ++i) queue_.push_back({i, false});
  if (setup.needs_click) after_ = Phase::ready;
  else enqueueUntilReveal(setup.end);
  begin(Phase::entering);
  emit entered();
}

void LessonPlayer::enqueueUntilReveal(std::size_t from) {
  const api::LessonStep& step = current();
  if (from > step.begin) enqueuePauseAfter(from - 1);
  enqueue(from, step.reveal, step.goals.empty());  // Watching the setup of an exercise would give its answer away.
  if (!step.goals.empty()) after_ = Phase::exercise;
  else after_ = step.question ? Phase::asking : step.turn ? Phase::turn : Phase::done;
}

/// Everything from the newest cluster of the steps before is run first, without watching; what is recorded of it need not be.
void LessonPlayer::anew() {
  std::size_t from = 0;
  for (std::size_t i = 0; i <= std::min(at_, lesson_->commands.size() - 1); ++i)
    if (makesCluster(lesson_->commands[i])) from = i;
  from = std::min(from, at_);
  for (std::size_t i = at_; i-- > from;) queue_.push_front({i, false});
  at_ = from;
  if (const auto moment = from < ran_.size() && ran_[from] ? momentOf(from) : std::nullopt) {
    here_ = *moment;
    return;
  }
  forgetFrom(from);
  here_ = {};
}

void LessonPlayer::answer(int choice) {
  if (phase_ != Phase::asking || exploring_) return;
  keepResults();  // What follows may change a setting, which must not get the credit for earlier records.
  chosen_ = choice >= 0 && choice < static_cast<int>(current().question->choices.size()) ? choice : -1;
  if (chosen_ >= 0 && current().turn) return beginTurn();
  reveal();
}

void LessonPlayer::reveal() {
  enqueue(current().reveal, current().end, true);
  after_ = Phase::done;
  begin(Phase::revealing);
}

// --- the person's turn ----------------------------------------------------------------------------------------------------

void LessonPlayer::beginTurn() {
  keepResults();
  phase_ = Phase::turn;
  acted_.clear();
  acted_new_ = false;
  turn_ = Turn(lesson_->commands[current().reveal].commands, *bridge_.current());
  emit changed();
}

QString LessonPlayer::turnLine() const {
  return lesson_ && current().turn ? QString::fromStdString(lesson_->commands[current().reveal].text) : QString();
}

/// Send one starts the clock by itself, which would carry the cluster past the moment of the lesson's next command.
bool LessonPlayer::takeTurn(const Command& command) {
  if (phase_ != Phase::turn || exploring_ || running()) return false;
  const auto* clicked = get_if<cmd::ProducerQueue>(&command);
  const auto* wanted = get_if<cmd::ProducerQueue>(&lesson_->commands[current().reveal].commands.front());
  if (clicked == nullptr || wanted == nullptr || clicked->name != wanted->name) return false;
  reveal();
  return true;
}

/// What was done is what the lesson does next. It is taken as the lesson's own, where nothing else was done; else the lesson does it anew, at the
/// moment where it stands.
void LessonPlayer::followTurn(const api::Snapshot& s) {
  if (exploring_ || acted_.empty()) return;
  std::string wanted;
  for (const Command& command : lesson_->commands[current().reveal].commands) wanted += (wanted.empty() ? "" : ", ") + scenario::command_text(bridge_.host(), command);
  if (turn_.done(s, acted_, wanted)) {
    // A snapshot can arrive before the result of the action that it shows. acted_ then still names an earlier, wrong action.
    const bool stale = acted_ != wanted && (s.time.moment.branch != acted_at_.branch || s.time.moment.inputs > acted_at_.inputs);
    if (stale && s.time.moment.branch != acted_at_.branch) return;
    const std::size_t own = current().reveal;
    const auto inputs = static_cast<std::int64_t>(lesson_->commands[own].commands.size());
    // After a wrong action and an undo, the right action may be on a new branch, and the lesson continues there.
    const bool alone = !stale && acted_at_.cluster == here_.cluster && (real() || acted_at_.at == here_.at) && acted_at_.inputs == here_.inputs + inputs;
    if (!alone) return reveal();
    forgetFrom(own);
    ran_[own] = Ran{here_, acted_at_, std::nullopt};
    here_ = acted_at_;
    at_ = own + 1;
    enqueuePauseAfter(own);
    enqueue(own + 1, current().end, true);
    after_ = Phase::done;
    return begin(Phase::revealing);
  }
  // A picture made before it says nothing of it.
  if (s.time.moment.inputs < acted_at_.inputs) {
    if (!acted_new_ && std::exchange(wrong_action_shown_, false)) emit otherwise({});  // It was undone.
    return;
  }
  if (!std::exchange(acted_new_, false)) return;
  wrong_action_shown_ = true;
  emit otherwise(QString::fromStdString(acted_));
}

bool LessonPlayer::forward() {
  if (!lesson_) return false;
  if (exploring_) {
    resumeLesson();
    return true;
  }
  if (std::exchange(is_at_frame_, false)) {
    frame_ < frames_ ? runToNextFrame() : ended(seen_, 0);
    return true;
  }
  if (pause_ != nullptr) {
    proceed();
    return true;
  }
  if (halted()) {
    bridge_.setPaused(false);
    return true;
  }
  if (running()) {
    skip();
    return true;
  }
  if (phase_ == Phase::ready) {
    enqueueUntilReveal(setupOf(*lesson_, current()).end);
    begin(Phase::entering);
    return true;
  }
  if (phase_ == Phase::asking) {
    answer(-1);
    return true;
  }
  if (phase_ == Phase::turn) {
    reveal();
    return true;
  }
  if (phase_ == Phase::exercise && !over()) {
    // The later steps continue from the file's solution, which a learner who has found one need not watch.
    const bool was_solved = solved();
    reveal();
    if (was_solved) skip();
    return true;
  }
  if (isLast()) return false;
  endExercise();
  keepResults();
  enter(step_ + 1);
  return true;
}

void LessonPlayer::explore() {
  if (!lesson_ || exploring_ || phase_ == Phase::exercise) return;
  exploring_ = true;
  std::erase_if(queue_, [](const Item& item) { return item.pause != nullptr; });
  if (running()) skip();
  if (pause_ != nullptr) proceed();
  if (!running() && exploring_) {
    setIdlePacing();
    handOver();
  }
  emit changed();
}

void LessonPlayer::resumeLesson() {
  if (!lesson_ || !exploring_) return;
  keepResults();
  exploring_ = false;
  busy_ = true;
  if (canTravel(here_)) {
    bridge_.host().seek_to(here_);
    // Whoever only watched left nothing to keep.
    still([this] {
      if (sameMoment(seen_, here_) && !bridge_.current()->time.actions_follow) bridge_.host().tell(&api::Branches::go_on_here);
      next();
    });
  } else {
    anew();
    still([this] { next(); });
  }
  emit changed();
}

// --- from step to step ----------------------------------------------------------------------------------------------------

void LessonPlayer::enqueue(std::size_t begin, std::size_t end, bool watched) {
  for (std::size_t i = begin; i < end; ++i) {
    queue_.push_back({i, watched});
    enqueuePauseAfter(i);
  }
}

void LessonPlayer::enqueuePauseAfter(std::size_t command) {
  // Real brokers cannot be paused, and their events come at other times.
  if (real()) return;
  for (const api::LessonPause& pause : current().pauses)
    if (pause.after == command + 1) queue_.push_back({command, true, &pause});
}

void LessonPlayer::begin(Phase phase) {
  phase_ = phase;
  scripted_ = !pauses_at_key_moments_ || any_of(queue_, [](const Item& item) { return item.pause != nullptr; });
  proceed();
}

void LessonPlayer::proceed() {
  pause_ = nullptr;
  busy_ = true;
  // The lesson has chosen a speed for each wait, so the core must not skip them.
  bridge_.host().tell(&api::Forecasts::set_pacing, scripted_ ? api::Pacing::scripted : api::Pacing::steady);
  // A new sandbox is paused, and has no snapshot before it has a cluster. So is the host of a film.
  if ((frames_for_ || (bridge_.inSandbox() && !bridge_.showsSandbox())) && here_.cluster == 0) return next();
  // The lesson goes on from where it stands. Whoever looked back meanwhile only looked; whoever acted has a branch of their own.
  if (canTravel(here_)) {
    // What was done in one's turn is not lost: the lesson does the same.
    if (bridge_.current()->time.branch != here_.branch && acted_.empty()) emit setAside();
    acted_.clear();
    bridge_.host().seek_to(here_);
  } else if (const auto& time = bridge_.current()->time; time.recorded && !time.live) {
    bridge_.host().go_live();
  }
  emit changed();
  still([this] {
    if (hasLostCluster(seen_.cluster)) return;
    const bool first = !queue_.empty() && queue_.front().pause == nullptr && makesCluster(lesson_->commands[queue_.front().command]);
    if (here_.cluster != 0 && !first && (seen_.cluster != here_.cluster || (canTravel(here_) && !sameMoment(seen_, here_)))) {
      forgetFrom(0);  // somebody made another cluster, or took the lesson's branch away
      anew();
    } else if (here_.cluster != 0 && !canTravel(here_)) {
      here_ = seen_;
    }
    next();
  });
}

bool LessonPlayer::hasLostCluster(quint64 cluster) {
  if (here_.cluster == 0 || cluster == here_.cluster || makesCluster(lesson_->commands.front())) return false;
  emit impossible();
  return true;
}

void LessonPlayer::hold(const api::LessonPause& pause) {
  if (std::exchange(behind_, false)) bridge_.host().seek_to(here_);
  still([this, &pause] {
    // The learner may have begun to explore meanwhile.
    if (exploring_) return next();
    pause_ = &pause;
    at_pause_ = bridge_.current();
    emit changed();
  });
}

void LessonPlayer::stopAll() {
  ++run_;
  pause_ = nullptr;
  endExercise();
  if (&bridge_.host() == host_) bridge_.host().tell(&api::Forecasts::set_pacing, api::Pacing::automatic);
  if (wait_ == Wait::running) endWatch();
  queue_.clear();
  busy_ = false;
  wait_ = Wait::none;
  rerunning_ = behind_ = producing_ = is_at_frame_ = follows_record_ = false;
  still_ = {};
}

void LessonPlayer::next() {
  wait_ = Wait::none;
  if (queue_.empty() && std::exchange(behind_, false)) {
    bridge_.host().seek_to(here_);
    still([this] { next(); });
    return;
  }
  if (queue_.empty()) {
    busy_ = false;
    setIdlePacing();
    phase_ = after_;
    // Whoever lets time run now sees it run as it does, or as slowly as the step wants it.
    if (lesson_) bridge_.setSpeed(current().speed.value_or(1));
    if (exploring_) handOver();
    if (phase_ == Phase::turn) return beginTurn();
    if (phase_ == Phase::exercise) return beginExercise();
    // A step that ends with a pause has had its click.
    const bool waits = lesson_ && waits_at_steps_ && (current().pauses.empty() || current().pauses.back().after != current().end);
    if (lesson_ && lesson_->lesson.automatic && phase_ == Phase::done && !exploring_ && !waits && forward()) return;
    emit changed();
    return;
  }
  busy_ = true;
  const Item item = queue_.front();
  queue_.pop_front();
  if (item.pause != nullptr) return hold(*item.pause);
  at_ = item.command;
  runCommand(item);
}

void LessonPlayer::setIdlePacing() {
  const bool may_pause = pauses_at_key_moments_ || exploring_;
  bridge_.host().tell(&api::Forecasts::set_pacing, may_pause ? api::Pacing::automatic : api::Pacing::scripted);
}

/// Time is the person's.
void LessonPlayer::handOver() {
  // Where the lesson was gone through further already, that stays as it is; what is done now is another branch.
  if (canTravel(here_)) {
    bridge_.host().seek_to(here_);
    bridge_.host().tell(&api::Branches::go_on_here);
    const quint64 run = run_;
    bridge_.ask(cmd::Topics{}, this, [this, run](const api::CommandResult& result) {
      if (run == run_ && result.moment.branch == here_.branch) forgetFrom(at_);
    });
  }
  bridge_.setSpeed(1);
  bridge_.setPaused(false);
}

// --- where the lesson stands ----------------------------------------------------------------------------------------------

void LessonPlayer::forgetFrom(std::size_t command) {
  for (std::size_t i = command; i < ran_.size(); ++i) ran_[i].reset();
}

/// Where that command begins; nothing where that is not known, or cannot be gone to.
std::optional<api::Moment> LessonPlayer::momentOf(std::size_t command) const {
  std::optional<api::Moment> found;
  if (command < ran_.size() && ran_[command]) found = ran_[command]->before;
  else if (command > 0 && ran_[command - 1]) found = ran_[command - 1]->after;
  if (!found) return found;
  // A step that begins with a cluster that is still there.
  if (command < ran_.size() && ran_[command] && makesCluster(lesson_->commands[command])) found = ran_[command]->after;
  found->branch = here_.branch;
  return canTravel(*found) ? found : std::nullopt;
}

bool LessonPlayer::canTravel(const api::Moment& to) const {
  const api::Snapshot& s = *bridge_.current();
  return to.branch.v >= 0 && to.cluster == s.cluster && s.time.recorded && !s.time.real_clients;
}

/// The command that comes next, if it was run from here before.
const LessonPlayer::Ran* LessonPlayer::recorded() const {
  if (!ran_[at_] || !canTravel(here_)) return nullptr;
  const Ran& ran = *ran_[at_];
  if (ran.after.cluster != here_.cluster) return nullptr;
  return makesCluster(lesson_->commands[at_]) || sameMoment(ran.before, here_) ? &ran : nullptr;
}

}  // namespace hw::ui
