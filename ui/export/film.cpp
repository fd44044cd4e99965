#include "ui/export/film.h"

#include <QImage>
#include <QPainter>
#include <QResizeEvent>
#include <algorithm>
#include <cmath>
#include <map>

#include "core/explain/key_moments.h"
#include "ui/caption/narration.h"
#include "ui/export/without_window.h"
#include "ui/language/core_text.h"
#include "ui/language/language.h"
#include "ui/lessons/lesson_words.h"

namespace hw::ui {
namespace {

/// A longer wait is played faster, as in the window.
constexpr double kWaitSeconds = 5;
constexpr std::size_t kRunFrames = 400;

std::int64_t framesFor(Duration span, double speed = 1) {
  return std::max<std::int64_t>(1, std::llround(std::min(span.seconds() / speed, kWaitSeconds) * kFilmFramesPerSecond));
}

TopicPartition partitionNamed(const api::Snapshot& snapshot, const std::string& name) {
  for (const auto& topic : snapshot.topics) {
    for (const auto& partition : topic->partitions) {
      if (partition->name == name) return partition->id;
    }
  }
  return {};
}

QString plainText(const api::LessonText& text) {
  return wordsOf(text, Language::instance().name()).remove(QLatin1Char('`')).remove(QLatin1Char('*')).replace("\n\n", "\n");
}

}  // namespace

FilmRecorder::FilmRecorder(HostBridge& bridge, const EventModel& events, QSize canvas_size, Sink sink)
    : bridge_(bridge), events_(events), sink_(std::move(sink)), failure_(tr("The simulation did not respond in time.")) {
  canvas_.setReducedMotion(true);
  canvas_.resize(canvas_size);
  // A widget that is never shown gets no such event.
  QResizeEvent resized(canvas_size, {});
  QCoreApplication::sendEvent(&canvas_, &resized);
  QObject::connect(&canvas_, &ClusterCanvas::detailWanted, &canvas_, [this](std::vector<TopicPartition> partitions) {
    bridge_.host().tell(&api::Records::set_detail, std::move(partitions));
    wants_detail_ = true;
  });
  QObject::connect(&canvas_, &ClusterCanvas::recordsWanted, &canvas_, [this](const api::RecordsWanted& wanted) {
    bridge_.host().tell(&api::Records::look_at_records, wanted);
    wants_detail_ = true;
  });
}

bool FilmRecorder::run(const std::vector<Command>& commands, bool may_fail) {
  std::optional<api::CommandResult> result;
  QObject context;
  bridge_.run(commands, false, &context, [&result](const api::CommandResult& given) { result = given; });
  if (!waitForCore(bridge_, [&] { return result.has_value(); }) || !result) return false;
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
  // The canvas knows which records it needs only when it has been laid out.
  for (int round = 0; round < 3; ++round) {
    canvas_.apply(bridge_.current());
    canvas_.showRecords(partitionNamed(*bridge_.current(), records_));
    QImage pixel(1, 1, QImage::Format_RGB32);
    QPainter painter(&pixel);
    canvas_.paintScene(painter, QRectF(pixel.rect()));
    QCoreApplication::processEvents();
    if (!std::exchange(wants_detail_, false)) break;
    if (!run({cmd::Topics{}}, true)) return false;
  }
  return true;
}

bool FilmRecorder::takeNarrated(bool rests) {
  const auto has_events = [this] { return events_.log().has_events_of(*bridge_.current()); };
  if (!waitForCore(bridge_, has_events) || !showSnapshot()) return false;
  const std::shared_ptr<const api::Snapshot> shown = bridge_.current();
  if (!records_.empty() && canvas_.recordsShown().topic.v < 0 && shown->now == shown->time.end) {
    failure_ = tr("The run has no partition %1.").arg(QString::fromStdString(records_));
    return false;
  }
  const CaptionText caption = narrate(*shown, explain::recent_events_of(events_.log(), *shown));
  sink_({shown->now, caption.headline.value(0), caption.explanation.value(0), rests, std::nullopt}, canvas_);
  return true;
}

QString FilmRecorder::recordMoment() { return takeNarrated(true) ? QString() : failure_; }

QString FilmRecorder::recordRun() {
  const std::shared_ptr<const api::Snapshot> last = bridge_.current();
  if (!waitForCore(bridge_, [&] { return events_.log().has_events_of(*last); })) return failure_;
  // Each action gets a frame, and the film rests at each key moment.
  std::map<Time, bool> stops;
  const explain::EventLog log = events_.log();
  for (std::size_t i = 0; i < log.size && stops.size() < kRunFrames / 4; ++i) {
    if (log.at(i).outside && log.at(i).kind != EventKind::connection) stops.emplace(log.at(i).time, false);
  }
  for (const api::KeyMoment& moment : explain::key_moments_of(log, *last)) stops[moment.at] = true;
  stops[last->now] = true;
  Time from = last->time.begin;
  if (from < last->now && !(seekAndWait(bridge_, from) && takeNarrated(false))) return failure_;
  for (const auto& [to, rests] : stops) {
    if (to > last->now || (to <= from && to != last->now)) continue;
    const std::int64_t frames = std::min(framesFor(to - from), static_cast<std::int64_t>(kRunFrames / stops.size()));
    for (std::int64_t i = 1; i <= frames; ++i) {
      if (!seekAndWait(bridge_, from + micros((to - from).us * i / frames)) || !takeNarrated(rests && i == frames)) return failure_;
    }
    from = to;
  }
  return {};
}

bool FilmRecorder::takeText(const api::LessonText& text, bool rests) {
  if (!showSnapshot()) return false;
  const api::Snapshot& shown = *bridge_.current();
  sink_({shown.now, headline_, withNumbers(plainText(text), shown), rests, question_}, canvas_);
  return true;
}

bool FilmRecorder::recordCommands(const api::LessonFile& file, const api::LessonStep& step, std::size_t begin, std::size_t end) {
  for (std::size_t i = begin; i < end; ++i) {
    const api::LessonCommand& command = file.commands[i];
    if (const auto* wait = get_if<cmd::Advance>(&command.commands.front())) {
      const std::int64_t frames = framesFor(wait->span, step.speed.value_or(1));
      for (std::int64_t frame = 0; frame < frames; ++frame) {
        const Duration slice = micros(wait->span.us * (frame + 1) / frames - wait->span.us * frame / frames);
        if (!run({cmd::Advance{slice}}, false) || !takeText(step.text, false)) return false;
      }
    } else if (!run(command.commands, command.expected.has_value())) {
      return false;
    }
    const auto pause = std::ranges::find(step.pauses, i + 1, &api::LessonPause::after);
    if (pause != step.pauses.end() && !takeText(pause->text, true)) return false;
  }
  return true;
}

bool FilmRecorder::recordStep(const api::LessonFile& file, const api::LessonStep& step) {
  const auto records = std::ranges::find(step.show, true, &api::LessonTarget::records);
  records_ = records == step.show.end() ? chosen_records_ : records->name;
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
  return takeText(step.question ? step.question->reveal : step.text, true);
}

QString FilmRecorder::recordLesson(const api::LessonFile& file) {
  // The forecast would give the answers away.
  bridge_.hideFuture(true);
  const std::vector<api::LessonStep>& steps = file.lesson.steps;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    headline_ = tr("%1: step %2 of %3").arg(plainText(file.lesson.title), QString::number(i + 1), QString::number(steps.size()));
    if (!recordStep(file, steps[i])) return failure_;
  }
  headline_ = tr("Takeaway");
  question_.reset();
  return file.lesson.take.of("").empty() || takeText(file.lesson.take, true) ? QString() : failure_;
}

}  // namespace hw::ui
