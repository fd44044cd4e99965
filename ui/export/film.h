// Plays a run or a lesson on a scene of its own, frame by frame. It waits for the core, so it needs a host that no window uses.
// GUI thread.
#pragma once

#include <QCoreApplication>
#include <QStringList>
#include <functional>
#include <optional>

#include "core/scenario/play/lesson_file.h"
#include "ui/bridge/host_bridge.h"
#include "ui/export/film_scene.h"
#include "ui/lessons/lesson_player.h"
#include "ui/models/event_model.h"

namespace hw::ui {

struct FilmQuestion {
  QString text;
  QStringList choices;
  int right = 0;
  bool revealed = false;
};

/// What belongs to one picture of the canvas. The texts are plain.
struct FilmFrame {
  Time at;
  QString headline, explanation;
  /// The film pauses here.
  bool rests = false;
  std::optional<FilmQuestion> question;
};

/// It gets the part that is done, from 0 to 1, and returns false to cancel. It may be empty.
using ExportProgress = std::function<bool(double)>;

class FilmRecorder {
  Q_DECLARE_TR_FUNCTIONS(hw::ui::FilmRecorder)

 public:
  using Sink = std::function<void(const FilmFrame&)>;

  /// `sink` is called when `scene` shows a frame.
  FilmRecorder(HostBridge& bridge, const EventModel& events, FilmScene& scene, Sink sink, ExportProgress progress);

  /// Each returns why it failed, or an empty string.
  QString recordMoment();
  enum class Frames : std::uint8_t { continuous, key_moments };
  /// Records from that time to the moment shown, and returns to it.
  QString recordRun(Time from, std::size_t most_frames, Frames kind = Frames::continuous);
  QString recordLesson(const api::LessonFile& file);
  /// The partition to show record by record, unless a lesson's step names one.
  void showRecords(std::string partition) { records_ = std::move(partition); }
  /// The snapshot of the last frame. It does not depend on how far the core's background work has come.
  const std::shared_ptr<const api::Snapshot>& shown() const { return shown_; }

 private:
  bool awaitNewSnapshot();
  void chooseAnalyses(const api::Snapshot& end);
  bool awaitForecast();
  bool showSnapshot();
  bool take(const FilmFrame& frame);
  /// Reports the progress. Returns false if the export was cancelled.
  bool goesOn();
  bool takeNarrated(bool rests, std::optional<Time> next = std::nullopt);
  bool takeText(const api::LessonText& text, bool rests);
  bool takeLessonFrame(const LessonPlayer& player);

  HostBridge& bridge_;
  const EventModel& events_;
  FilmScene& scene_;
  Sink sink_;
  ExportProgress progress_;
  double done_ = 0;
  /// It ends the connections to the scene's canvas.
  QObject context_;
  std::string records_;
  const api::LessonStep* step_ = nullptr;
  const api::LessonText* text_ = nullptr;
  /// The text of the last rest.
  const api::LessonText* rested_on_ = nullptr;
  /// The snapshot that the scene shows.
  std::shared_ptr<const api::Snapshot> shown_;
  std::shared_ptr<const api::Snapshot> at_pause_;
  /// A lesson has none, because it would give the answers away.
  bool has_forecast_ = false;
  /// The canvas has asked for records that the snapshot does not have yet.
  bool wants_detail_ = false;
  /// Without a headline, the first paragraph of each text is one.
  QString headline_;
  QString failure_;
  std::optional<FilmQuestion> question_;
};

}  // namespace hw::ui
