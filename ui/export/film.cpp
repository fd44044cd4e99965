#include "ui/export/film.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>

#include "core/api/snapshot_lookup.h"
#include "core/base/duration_text.h"
#include "core/base/search.h"
#include "core/explain/change_claims.h"
#include "core/explain/key_moments.h"
#include "core/explain/outlook.h"
#include "core/explain/situation.h"
#include "ui/caption/narration.h"
#include "ui/export/picture_analyses.h"
#include "ui/export/run_export.h"
#include "ui/export/without_window.h"
#include "ui/lessons/lesson_words.h"
#include "ui/lessons/step_spotlight.h"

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

/// A film counts down to the events within this time. How much further the core has looked depends on the machine's load.
constexpr Duration kFilmForecast = secs(30);

/// An event at the limit can be merged with those just after it.
constexpr Duration kForecastNeeded = kFilmForecast + secs(5);
/// The core looks further than a frame needs, so that the next frames need not wait.
constexpr Duration kForecastWanted = kForecastNeeded + secs(10);

bool hasFilmForecast(const api::Snapshot& shown) {
  // The forecast of a cluster with much traffic ends sooner.
  return shown.future && (shown.future->until >= shown.now + kForecastNeeded || shown.future->is_complete_at(shown.now));
}

/// Removes the results of background work that a film does not wait for.
std::shared_ptr<const api::Snapshot> repeatablePart(const api::Snapshot& shown, bool keeps_forecast) {
  auto part = std::make_shared<api::Snapshot>(shown);
  explain::remove_forecasts(*part);
  if (keeps_forecast) part->future = shown.future;
  explain::limit_forecast(*part, shown.now + kFilmForecast);
  return part;
}

/// The time of each frame, and whether the film rests there.
std::vector<std::pair<Time, bool>> momentsOf(const explain::EventLog& log, const api::Snapshot& last, Time from,
                                             std::size_t most_frames, FilmRecorder::Frames kind) {
  // Each action gets a frame, and the film rests at each key moment.
  std::map<Time, bool> stops;
  for (std::size_t i = 0; i < log.size && stops.size() < most_frames / 2; ++i) {
    const Event& event = log.at(i);
    if (event.outside && event.kind != EventKind::connection && event.time > from) stops.emplace(event.time, false);
  }
  for (const explain::KeyMoment& moment : explain::key_moments_of(log, last)) stops[moment.at] = true;
  stops[last.now] = true;
  const auto frames_per_stop = kind == FilmRecorder::Frames::key_moments
                                   ? 1
                                   : static_cast<std::int64_t>(std::max<std::size_t>(1, most_frames / stops.size()));
  std::vector<std::pair<Time, bool>> moments;
  // The state just before the first stop shows what that stop changes, and the next snapshot can share most of it.
  if (const auto first = stops.upper_bound(from); kind == FilmRecorder::Frames::key_moments && first != stops.end())
    from = std::max(from, first->first - millis(100));
  if (from < last.now) moments.emplace_back(from, false);
  for (const auto& [to, rests] : stops) {
    if (to > last.now || (to <= from && to != last.now)) continue;
    const std::int64_t frames = std::min(framesFor(to - from), frames_per_stop);
    for (std::int64_t i = 1; i <= frames; ++i)
      moments.emplace_back(from + micros((to - from).us * i / frames), rests && i == frames);
    from = to;
  }
  return moments;
}

}  // namespace

FilmRecorder::FilmRecorder(HostBridge& bridge, const EventModel& events, FilmScene& scene, Sink sink, ExportProgress progress)
    : bridge_(bridge),
      events_(events),
      scene_(scene),
      sink_(std::move(sink)),
      progress_(std::move(progress)),
      failure_(tr("The simulation did not respond in time.")) {
  QObject::connect(&scene.canvas(), &ClusterCanvas::recordsWanted, &context_, [this](const api::RecordsWanted& wanted) {
    bridge_.host().tell(&api::Records::look_at_records, wanted);
    wants_detail_ = true;
  });
}

bool FilmRecorder::awaitNewSnapshot() {
  return resultOf(bridge_, bridge_.request(&api::Scenarios::run, std::vector<Command>(), false)) && waitForNewSnapshot(bridge_);
}

bool FilmRecorder::awaitForecast() {
  const auto reach = [this] { return bridge_.current()->future ? bridge_.current()->future->until : Time{}; };
  // On a busy machine it can take minutes, so the time limit applies to each advance of the forecast.
  while (!hasFilmForecast(*bridge_.current())) {
    const auto has_advanced = [&, before = reach()] { return reach() != before || hasFilmForecast(*bridge_.current()); };
    if (!waitForCore(bridge_, has_advanced) || !goesOn()) return false;
  }
  return true;
}

bool FilmRecorder::showSnapshot() {
  if (!waitForCore(bridge_, [this] { return events_.log().has_events_of(*bridge_.current()); })) return false;
  // The canvas knows which records it needs only when it has been laid out.
  for (int round = 0; round < 3; ++round) {
    if (has_forecast_ && !awaitForecast()) return false;
    const std::shared_ptr<const api::Snapshot> shown = shown_ = repeatablePart(*bridge_.current(), has_forecast_);
    ShownTargets targets = step_ != nullptr ? targetsOf(*step_, *shown) : ShownTargets{};
    const api::PartitionView* chosen = api::partition_named(*shown, records_);
    if (chosen != nullptr && targets.records.topic.v < 0) targets.records = chosen->id;
    // A demo marks nothing but the changes.
    if (headline_.isEmpty()) targets.things.clear();
    const explain::RecentEvents recent = explain::recent_events_of(events_.log(), *shown);
    scene_.show(shown, std::make_shared<explain::RecentChanges>(explain::marked_changes({*shown, recent})), targets);
    QCoreApplication::processEvents();
    if (!std::exchange(wants_detail_, false)) break;
    if (!awaitNewSnapshot()) return false;
  }
  return true;
}

bool FilmRecorder::take(const FilmFrame& frame) {
  sink_(frame);
  return goesOn();
}

bool FilmRecorder::goesOn() {
  if (!progress_ || progress_(done_)) return true;
  failure_ = tr("The export was cancelled.");
  return false;
}

bool FilmRecorder::takeNarrated(bool rests, std::optional<Time> next) {
  if (!showSnapshot()) return false;
  const std::shared_ptr<const api::Snapshot> shown = shown_;
  if (!records_.empty() && scene_.canvas().recordsShown().topic.v < 0 && shown->now == shown->time.end) {
    failure_ = tr("The run has no partition %1.").arg(QString::fromStdString(records_));
    return false;
  }
  const explain::RecentEvents recent = explain::recent_events_of(events_.log(), *shown);
  const CaptionText caption = narrate(*shown, recent);
  // The core goes on while this frame is painted. It still has the state of the run's end, and need not restore it.
  if (next == shown->time.end) {
    bridge_.host().go_live();
  } else if (next) {
    bridge_.host().seek(*next);
  }
  return take({shown->now, caption.headline.value(0), caption.explanation.value(0), rests, std::nullopt});
}

void FilmRecorder::chooseAnalyses(const api::Snapshot& end) {
  has_forecast_ = affordsForecast(end);
  bridge_.host().tell(&api::Forecasts::choose_analyses, api::Analyses{.forecast = has_forecast_ ? kForecastWanted : Duration{}});
}

QString FilmRecorder::recordMoment() {
  chooseAnalyses(*bridge_.current());
  return takeNarrated(true) ? QString() : failure_;
}

QString FilmRecorder::recordRun(Time from, std::size_t most_frames, Frames kind) {
  constexpr std::size_t kDenseFramesMax = 40;
  const std::shared_ptr<const api::Snapshot> last = bridge_.current();
  if (!waitForCore(bridge_, [&] { return events_.log().has_events_of(*last); })) return failure_;
  chooseAnalyses(*last);
  if (isDense(*last)) most_frames = std::min(most_frames, kDenseFramesMax);
  const Time begin = std::max(from, last->time.begin);
  const std::vector<std::pair<Time, bool>> moments = momentsOf(events_.log(), *last, begin, most_frames, kind);
  bridge_.host().seek(moments.front().first);
  for (std::size_t i = 0; i < moments.size(); ++i) {
    const auto [at, rests] = moments[i];
    done_ = last->now > begin ? (at - begin).seconds() / (last->now - begin).seconds() : 1;
    const std::optional<Time> next = i + 1 < moments.size() ? std::optional(moments[i + 1].first) : std::nullopt;
    if (!waitForMoment(bridge_, at) || !takeNarrated(rests, next)) return failure_;
  }
  return {};
}

bool FilmRecorder::takeText(const api::LessonText& text, bool rests) {
  if (!awaitNewSnapshot() || !showSnapshot()) return false;
  if (rests) rested_on_ = &text;
  const api::Snapshot& shown = *shown_;
  // The text of a pause stays while time goes on, and is true only with the numbers of its own moment.
  const auto is_its_text = [&text](const api::LessonPause& pause) { return &pause.text == &text; };
  const bool is_of_pause = step_ != nullptr && at_pause_ && any_of(step_->pauses, is_its_text);
  QStringList paragraphs = plainParagraphs(text, is_of_pause ? *at_pause_ : shown, at_pause_.get());
  const QString headline = headline_.isEmpty() ? paragraphs.takeFirst() : headline_;
  return take({shown.now, headline, paragraphs.join(QLatin1Char('\n')), rests, question_});
}

bool FilmRecorder::takeLessonFrame(const LessonPlayer& player) {
  using Phase = LessonPlayer::Phase;
  const api::LessonStep& step = player.current();
  const scenario::Lesson& lesson = player.lesson()->lesson;
  if (std::exchange(step_, &step) != &step) {
    text_ = &step.text;
    question_.reset();
    scene_.canvas().setSpotlight(spotlightOf(player));
    if (!lesson.automatic)
      headline_ = tr("%1: step %2 of %3")
                      .arg(plainWords(lesson.title), QString::number(player.step() + 1), QString::number(player.steps()));
  }
  done_ = static_cast<double>(player.command()) / static_cast<double>(player.lesson()->commands.size());
  at_pause_ = player.atPause();
  if (player.isAtFrame()) return takeText(*text_, false);
  if (player.pause() != nullptr) {
    // The step's own text describes an earlier moment.
    text_ = &player.pause()->text;
    return takeText(*text_, true);
  }
  if (step.question) {
    question_ = {.text = plainWords(step.question->text), .revealed = player.revealed()};
    for (const api::LessonChoice& choice : step.question->choices) {
      if (choice.right) question_->right = static_cast<int>(question_->choices.size());
      question_->choices << plainWords(choice.text);
    }
    return takeText(player.revealed() ? step.question->reveal : step.text, true);
  }
  if (player.phase() == Phase::exercise) return takeText(step.text, true);
  // Nobody needs to read a pause's text twice.
  return player.phase() == Phase::turn || (rested_on_ == text_ && text_ != &step.text && !player.isLast()) ||
         takeText(*text_, true);
}

QString FilmRecorder::recordLesson(const api::LessonFile& file) {
  LessonPlayer player(bridge_);
  player.playByFrames([&player](Duration span) { return framesFor(span, player.current().speed); });
  QString rejection;
  QObject::connect(&player, &LessonPlayer::complained, &player, [&rejection](const QString& sentence) {
    if (rejection.isEmpty()) rejection = sentence;
  });
  player.open(file);
  const auto stands = [&] { return player.isAtFrame() || player.pause() != nullptr || !player.running() || !rejection.isEmpty(); };
  for (bool goes_on = true; goes_on; goes_on = player.forward()) {
    if (!waitForCore(bridge_, stands)) return failure_;
    if (!rejection.isEmpty()) return rejection;
    if (!takeLessonFrame(player)) return failure_;
  }
  headline_ = tr("Takeaway");
  question_.reset();
  const bool is_whole = file.lesson.take.of("").empty() || takeText(file.lesson.take, true);
  step_ = nullptr;
  return is_whole ? QString() : failure_;
}

std::string export_refusal(const api::LessonFile& file, std::optional<Time> until) {
  constexpr std::int64_t kFramesMax = 2000;
  constexpr std::int64_t kTrafficSecondsMax = 7200;
  constexpr Duration kTrafficMax = secs(kTrafficSecondsMax);
  std::int64_t frames = 0;
  for (const api::LessonStep& step : file.lesson.steps) {
    frames += 1 + std::ssize(step.pauses);
    for (std::size_t i = step.begin; i < step.end; ++i) {
      if (const auto* wait = get_if<cmd::Advance>(&file.commands[i].commands.front())) frames += framesFor(wait->span, step.speed);
    }
  }
  if (frames > kFramesMax)
    return fmt::format("{}: the lesson has {} frames, and an export takes at most {}. Split it into shorter lessons", file.name,
                       frames, kFramesMax);
  // An idle cluster costs little, so only the time with a producer counts.
  Time now;
  std::optional<Time> first_producer;
  Duration traffic;
  for (const api::LessonCommand& line : file.commands) {
    if (holds_alternative<cmd::ProducerStart>(line.commands.front())) first_producer = first_producer.value_or(now);
    if (const auto* wait = get_if<cmd::Advance>(&line.commands.front())) now = now + std::min(wait->span, kTrafficMax * 100);
  }
  if (first_producer) traffic = until.value_or(now) - *first_producer;
  if (traffic <= kTrafficMax) return {};
  return fmt::format("{}: an export covers at most {} of traffic, and this run has {}. Shorten its waits", file.name,
                     duration_text(kTrafficMax, Precision::rounded), duration_text(traffic, Precision::rounded));
}

}  // namespace hw::ui
