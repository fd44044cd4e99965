#include "ui/demos/demos.h"

#include <QFile>

#include "ui/language/core_text.h"
#include "ui/language/sentences.h"
#include "ui/lessons/lesson_library.h"
#include "ui/lessons/lesson_targets.h"
#include "ui/lessons/lesson_words.h"

namespace hw::ui {

Demos::Demos(HostBridge& bridge, QObject* parent) : QObject(parent), bridge_(bridge), player_(bridge, this) {
  connect(&bridge_, &HostBridge::snapshot, this, &Demos::followSnapshot);
  connect(&bridge_, &HostBridge::sandboxLeft, this, [this] { stop(); });
  connect(&player_, &LessonPlayer::changed, this, &Demos::followPlayer);
  connect(&player_, &LessonPlayer::impossible, this, [this] { stop(true); });
  connect(&player_, &LessonPlayer::ran, this, [this](const QString& line, quint64 id) {
    if (is_demo_) return;
    if (!at_start_) at_start_ = bridge_.current();
    emit ran(line, id);
  });
  // The later captions would describe something that has not happened.
  connect(&player_, &LessonPlayer::complained, this, [this](const QString& reason) {
    player_.afterThisStep(this, [this, reason] {
      stop();
      emit failed(reason);
    });
  });
}

void Demos::start(Demo demo, bool variant) {
  if (!make_sandbox_) return;
  api::LessonFile lesson;
  if (QString error; !LessonLibrary::read(demoPath(demo, variant), &lesson, &error)) return emit failed(error);
  stop();
  if (demo != demo_ || !bridge_.inSandbox()) runs_ = {};
  demo_ = demo;
  variant_ = variant;
  is_demo_ = true;
  bridge_.enterSandbox(make_sandbox_());
  open(std::move(lesson));
}

void Demos::start(const FailureScenario& scenario, TopicPartition partition) {
  const std::shared_ptr<const api::Snapshot> shown = bridge_.current();
  if (shown->time.real_clients && api::has(*shown, api::Capability::virtual_time))
    return emit failed(tr("Real clients are connected and would time out while the simulation is paused."));
  QFile file(scenario.path);
  if (!file.open(QIODevice::ReadOnly)) return emit failed(file.errorString());
  Result<api::LessonFile> lesson =
      api::read_lesson_for(*shown, partition, scenario.title.toStdString(), file.readAll().toStdString());
  if (!lesson) return emit failed(coreSaid(lesson.error().text));
  stop();
  is_demo_ = false;
  was_running_ = !shown->paused;
  // The lesson was fitted to the moment shown, so it begins there.
  if (!shown->time.live) bridge_.host().tell(&api::Branches::go_on_here);
  if (bridge_.inSandbox()) bridge_.host().tell(&api::Forecasts::set_stops, true);
  open(std::move(lesson.value()));
}

void Demos::open(api::LessonFile lesson) {
  records_ = {};
  halted_step_ = -1;
  went_back_ = false;
  at_start_.reset();
  player_.open(std::move(lesson));
  emit changed();
}

void Demos::stop(bool cluster_is_replaced) {
  result_.reset();
  player_.close(cluster_is_replaced);
  emit changed();
}

Demos::State Demos::state() const {
  if (result_) return State::finished;
  if (player_.lesson() == nullptr) return bridge_.inSandbox() ? State::taken_over : State::off;
  return player_.pause() != nullptr || player_.restsAtStep() ? State::paused : State::playing;
}

bool Demos::proceed() { return player_.forward(); }

bool Demos::goOn() {
  if (!is_demo_ || !result_) return proceed();
  if (!runs_.at(variant_ ? 0 : 1))
    tryOtherSetting();
  else if (demo_ != kDemos.back())
    start(kDemos.at(static_cast<std::size_t>(demo_) + 1));
  return true;
}

bool Demos::goBack() {
  if (!is_demo_ || !caption()) return false;
  const bool was_over = result_.has_value();
  const bool leaves_run = !was_over && player_.step() == 0;
  if (leaves_run && !variant_ && demo_ == kDemos.front()) return true;
  if (was_over) replay();
  if (leaves_run) start(variant_ ? demo_ : kDemos.at(static_cast<std::size_t>(demo_) - 1));
  if (player_.lesson() == nullptr) return true;
  // The result needs the figures of the pause, so the way back to it leads through that step.
  const std::vector<api::LessonStep>& steps = player_.lesson()->lesson.steps;
  const auto pausing = std::ranges::find_if(steps, [](const api::LessonStep& step) { return !step.pauses.empty(); });
  went_back_ = true;
  player_.goTo(was_over || leaves_run ? static_cast<int>(pausing - steps.begin()) : player_.step() - 1);
  return true;
}

std::vector<Demos::RunResult> Demos::results() const {
  std::vector<RunResult> all;
  if (!is_demo_ || !result_) return all;
  for (const bool variant : {!variant_, variant_}) {
    const std::optional<FinishedRun>& run = runs_.at(variant ? 1 : 0);
    if (!run) return {};
    all.push_back({plainWords(run->title), plainParagraphs(run->result, *run->end, run->pause.get()).front(), variant == variant_});
  }
  return all;
}

bool Demos::togglePause() {
  if (state() != State::playing) return proceed();
  // Between two commands, time must not run.
  if (player_.waiting().us > 0) bridge_.togglePaused();
  return true;
}

std::optional<api::LessonFile> Demos::lesson() const {
  api::LessonFile file;
  QString error;
  return is_demo_ && caption() && LessonLibrary::read(demoPath(demo_, variant_), &file, &error) ? std::optional(file)
                                                                                                : std::nullopt;
}

std::optional<CaptionText> Demos::caption() const {
  if (!result_ && player_.lesson() == nullptr) return std::nullopt;
  const api::LessonPause* pause = player_.pause();
  const api::LessonText& text = result_ ? *result_ : pause != nullptr ? pause->text : player_.current().text;
  QStringList paragraphs = plainParagraphs(text, *bridge_.current(), player_.atPause().get());
  // The result stands below the caption then, beside the other one.
  if (paragraphs.size() > 1 && !results().empty()) paragraphs.removeFirst();
  QString explanation = joinedSentences(paragraphs.mid(1));
  if (is_demo_ && player_.step() == 0) explanation = joinedSentences({explanation, tr("Your cluster is kept.")});
  return CaptionText{{paragraphs.front()}, {explanation}, CaptionText::Mood::notice};
}

void Demos::followPlayer() {
  if (player_.pause() != nullptr) bridge_.setSpeed(1);
  if (player_.over()) {
    result_ = player_.current().text;
    at_end_ = bridge_.current();
    if (is_demo_) runs_.at(variant_ ? 1 : 0) = {player_.lesson()->lesson.title, *result_, at_end_, player_.atPause()};
    player_.close();
    if (!is_demo_ && was_running_) bridge_.setPaused(false);
    if (demo_ == Demo::acks && !results().empty()) emit comparisonRequested();
  }
  emit changed();
}

bool Demos::isTakenOver(const api::Snapshot& shown) const {
  if (went_back_ && !result_) return shown.time.acts > 0;
  if (!shown.time.live && !shown.time.seeking) return true;
  if (!is_demo_) return shown.time.branch != at_start_->time.branch || (result_ && shown.time.acts != at_end_->time.acts);
  const api::Snapshot* resting = result_ ? at_end_.get() : player_.pause() != nullptr ? player_.atPause().get() : nullptr;
  return shown.time.acts > 0 || (resting != nullptr && shown.now > resting->now);
}

void Demos::followSnapshot() {
  if ((!result_ && player_.lesson() == nullptr) || !(is_demo_ ? bridge_.showsSandbox() : at_start_ != nullptr)) return;
  const api::Snapshot& shown = *bridge_.current();
  if (!is_demo_ && shown.cluster != at_start_->cluster) return stop(true);
  if (isTakenOver(shown)) return stop();
  if (result_) return;
  if (!is_demo_ && player_.halted()) halted_step_ = player_.step();
  const TopicPartition records = targetsOf(player_.current(), shown).records;
  if (std::exchange(records_, records) != records) emit recordsRequested(records);
}

}  // namespace hw::ui
