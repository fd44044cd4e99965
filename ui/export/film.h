// Plays a run or a lesson on a canvas of its own, frame by frame. It waits for the core, so it needs a host that no window uses.
// GUI thread.
#pragma once

#include <QCoreApplication>
#include <QStringList>
#include <functional>
#include <optional>

#include "core/api/lesson.h"
#include "ui/bridge/host_bridge.h"
#include "ui/canvas/widget/cluster_canvas.h"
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

inline constexpr int kFilmFramesPerSecond = 4;

class FilmRecorder {
  Q_DECLARE_TR_FUNCTIONS(hw::ui::FilmRecorder)

 public:
  using Sink = std::function<void(const FilmFrame&, ClusterCanvas&)>;

  FilmRecorder(HostBridge& bridge, const EventModel& events, QSize canvas_size, Sink sink);

  /// Each returns why it failed, or an empty string.
  QString recordMoment();
  QString recordRun();
  QString recordLesson(const api::LessonFile& file);
  /// The partition to show record by record, unless a lesson's step names one.
  void showRecords(std::string partition) { chosen_records_ = records_ = std::move(partition); }

 private:
  bool run(const std::vector<Command>& commands, bool may_fail);
  bool showSnapshot();
  bool takeNarrated(bool rests);
  bool takeText(const api::LessonText& text, bool rests);
  bool recordCommands(const api::LessonFile& file, const api::LessonStep& step, std::size_t begin, std::size_t end);
  bool recordStep(const api::LessonFile& file, const api::LessonStep& step);

  HostBridge& bridge_;
  const EventModel& events_;
  Sink sink_;
  ClusterCanvas canvas_;
  std::string chosen_records_, records_;
  /// The canvas has asked for records that the snapshot does not have yet.
  bool wants_detail_ = false;
  QString headline_, failure_;
  std::optional<FilmQuestion> question_;
};

}  // namespace hw::ui
