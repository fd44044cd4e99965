#include "ui/export/film.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "core/api/snapshot_lookup.h"
#include "core/explain/key_moments.h"
#include "core/explain/situation.h"
#include "ui/caption/narration.h"
#include "ui/export/without_window.h"
#include "ui/language/core_text.h"
#include "ui/language/language.h"
#include "ui/lessons/lesson_words.h"

namespace hw::ui {
namespace {

/// A longer wait is played faster, as in the window.
constexpr double kWaitSeconds = 5;
/// The author has chosen this wait's speed, so it may take longer.
constexpr double kPacedWaitSeconds = 15;

std::int64_t framesFor(Duration span, std::optional<double> speed = std::nullopt) {
  const double seconds = std::min(span.seconds() / speed.value_or(1), speed ? kPacedWaitSeconds : kWaitSeconds);
  return std::max<std::int64_t>(1, std::llround(seconds * kFilmFramesPerSecond));
}

QString plainText(const api::LessonText& text) { return plainWords(text, Language::instance().name()); }

}  // namespace

FilmRecorder::FilmRecorder(HostBridge& bridge, const EventModel& events, FilmScene& scene, Sink sink, ExportProgress progress)
    : bridge_(bridge),
      events_(events),
      scene_(scene),
      sink_(std::move(sink)),
      progress_(std::move(progress)),
      failure_(tr("The simulation did not respond in time.")) {
  QObject::connect(&scene.canvas(), &ClusterCanvas::detailWanted, &context_, [this](std::vector<TopicPartition> partitions) {
    bridge_.host().tell(&api::Records::set_detail, std::move(partitions));
    wants_detail_ = true;
  });
  QObject::connect(&scene.canvas(), &ClusterCanvas::recordsWanted, &context_, [this](const api::RecordsWanted& wanted) {
    bridge_.host().tell(&api::Records::look_at_records, wanted);
    wants_detail_ = true;
  });
}

bool FilmRecorder::run(const std::vector<Command>& commands, bool may_fail) {
  const std::optional<api::CommandResult> result = resultOf(bridge_, bridge_.request(&api::Scenarios::run, commands, false));
  if (!result) return false;
  if (!result->ok && !may_fail) {
    failure_ = QStringLiteral("%1: %2").arg(QString::fromStdString(result->command), coreSaid(result->error));
    return false;
  }
  // A snapshot that was made before the response may still be on its way. Pausing makes another.
  for (int snapshots = 0; snapshots < 2; ++snapshots) {
    const std::shared_ptr<const api::Snapshot> before = bridge_.current();
    bridge_.setPaused(true);
    if (!waitForCore(bridge_, [&] { return bridge_.current() != before; })) return false;
  }
  return true;
}

bool FilmRecorder::showSnapshot() {
  if (!waitForCore(bridge_, [this] { return events_.log().has_events_of(*bridge_.current()); })) return false;
  // The canvas knows which records it needs only when it has been laid out.
  for (int round = 0; round < 3; ++round) {
    const std::shared_ptr<const api::Snapshot> shown = bridge_.current();
    ShownTargets targets = step_ != nullptr ? targetsOf(*step_, *shown) : ShownTargets{};
    const api::PartitionView* chosen = api::partition_named(*shown, records_);
    if (chosen != nullptr && targets.records.topic.v < 0) targets.records = chosen->id;
    // A demo marks nothing but the changes.
    if (headline_.isEmpty()) targets.things.clear();
    const explain::RecentEvents recent = explain::recent_events_of(events_.log(), *shown);
    scene_.show(shown, std::make_shared<explain::RecentChanges>(explain::changes_of(recent.all)), targets);
    QCoreApplication::processEvents();
    if (!std::exchange(wants_detail_, false)) break;
    if (!run({cmd::Topics{}}, true)) return false;
  }
  return true;
}

bool FilmRecorder::take(const FilmFrame& frame) {
  sink_(frame);
  if (!progress_ || progress_(done_)) return true;
  failure_ = tr("The export was cancelled.");
  return false;
}

bool FilmRecorder::takeNarrated(bool rests) {
  if (!showSnapshot()) return false;
  const std::shared_ptr<const api::Snapshot> shown = bridge_.current();
  if (!records_.empty() && scene_.canvas().recordsShown().topic.v < 0 && shown->now == shown->time.end) {
    failure_ = tr("The run has no partition %1.").arg(QString::fromStdString(records_));
    return false;
  }
  const explain::RecentEvents recent = explain::recent_events_of(events_.log(), *shown);
  explain::Situation situation = explain::situation_of(*shown, recent);
  // It is calculated in the background, so two exports of one run would differ.
  if (situation.aftermath) situation.aftermath->next_failure = explain::NextFailure::unknown;
  const CaptionText caption = narrate(*shown, recent, situation);
  return take({shown->now, caption.headline.value(0), caption.explanation.value(0), rests, std::nullopt});
}

QString FilmRecorder::recordMoment() { return takeNarrated(true) ? QString() : failure_; }

QString FilmRecorder::recordRun(Time from, std::size_t most_frames) {
  constexpr std::size_t kDenseFramesMax = 40;
  const std::shared_ptr<const api::Snapshot> last = bridge_.current();
  if (!waitForCore(bridge_, [&] { return events_.log().has_events_of(*last); })) return failure_;
  if (isDense(*last)) most_frames = std::min(most_frames, kDenseFramesMax);
  from = std::max(from, last->time.begin);
  const Time begin = from;
  // Each action gets a frame, and the film rests at each key moment.
  std::map<Time, bool> stops;
  const explain::EventLog log = events_.log();
  for (std::size_t i = 0; i < log.size && stops.size() < most_frames / 2; ++i) {
    const Event& event = log.at(i);
    if (event.outside && event.kind != EventKind::connection && event.time > from) stops.emplace(event.time, false);
  }
  for (const api::KeyMoment& moment : explain::key_moments_of(log, *last)) stops[moment.at] = true;
  stops[last->now] = true;
  const auto frames_per_stop = static_cast<std::int64_t>(std::max<std::size_t>(1, most_frames / stops.size()));
  if (from < last->now && !(seekAndWait(bridge_, from) && takeNarrated(false))) return failure_;
  for (const auto& [to, rests] : stops) {
    if (to > last->now || (to <= from && to != last->now)) continue;
    const std::int64_t frames = std::min(framesFor(to - from), frames_per_stop);
    for (std::int64_t i = 1; i <= frames; ++i) {
      const Time at = from + micros((to - from).us * i / frames);
      done_ = last->now > begin ? (at - begin).seconds() / (last->now - begin).seconds() : 1;
      if (!seekAndWait(bridge_, at) || !takeNarrated(rests && i == frames)) return failure_;
    }
    from = to;
  }
  return {};
}

bool FilmRecorder::takeText(const api::LessonText& text, bool rests) {
  if (!showSnapshot()) return false;
  const api::Snapshot& shown = *bridge_.current();
  QStringList paragraphs = plainParagraphs(text, shown, at_pause_.get());
  const QString headline = headline_.isEmpty() ? paragraphs.takeFirst() : headline_;
  return take({shown.now, headline, paragraphs.join(QLatin1Char('\n')), rests, question_});
}

bool FilmRecorder::recordCommands(const api::LessonFile& file, const api::LessonStep& step, std::size_t begin, std::size_t end) {
  for (std::size_t i = begin; i < end; ++i) {
    const api::LessonCommand& command = file.commands[i];
    done_ = static_cast<double>(i) / static_cast<double>(file.commands.size());
    if (const auto* wait = get_if<cmd::Advance>(&command.commands.front())) {
      const std::int64_t frames = framesFor(wait->span, step.speed);
      for (std::int64_t frame = 0; frame < frames; ++frame) {
        const Duration slice = micros(wait->span.us * (frame + 1) / frames - wait->span.us * frame / frames);
        if (!run({cmd::Advance{slice}}, false) || !takeText(*text_, false)) return false;
      }
    } else if (!run(command.commands, command.expected.has_value())) {
      return false;
    }
    const auto pause = std::ranges::find(step.pauses, i + 1, &api::LessonPause::after);
    if (pause == step.pauses.end()) continue;
    at_pause_ = bridge_.current();
    // The step's own text describes an earlier moment.
    text_ = &pause->text;
    if (!takeText(pause->text, true)) return false;
  }
  return true;
}

bool FilmRecorder::recordStep(const api::LessonFile& file, const api::LessonStep& step) {
  step_ = &step;
  text_ = &step.text;
  question_.reset();
  if (!recordCommands(file, step, step.begin, step.reveal)) return false;
  if (step.question) {
    FilmQuestion asked{.text = plainText(step.question->text)};
    for (const api::LessonChoice& choice : step.question->choices) {
      if (choice.right) asked.right = static_cast<int>(asked.choices.size());
      asked.choices << plainText(choice.text);
    }
    question_ = asked;
  }
  if ((step.question || !step.goals.empty()) && !takeText(step.text, true)) return false;
  if (!recordCommands(file, step, step.reveal, step.end)) return false;
  if (question_) question_->revealed = true;
  if (file.lesson.automatic && !step.question && &step != &file.lesson.steps.back()) return true;
  return takeText(step.question ? step.question->reveal : *text_, true);
}

QString FilmRecorder::recordLesson(const api::LessonFile& file) {
  // The forecast would give the answers away.
  bridge_.hideFuture(true);
  const std::vector<api::LessonStep>& steps = file.lesson.steps;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    if (!file.lesson.automatic)
      headline_ = tr("%1: step %2 of %3").arg(plainText(file.lesson.title), QString::number(i + 1), QString::number(steps.size()));
    if (!recordStep(file, steps[i])) return failure_;
  }
  headline_ = tr("Takeaway");
  question_.reset();
  return file.lesson.take.of("").empty() || takeText(file.lesson.take, true) ? QString() : failure_;
}

}  // namespace hw::ui
