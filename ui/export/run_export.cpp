#include "ui/export/run_export.h"

#include <QApplication>
#include <QBuffer>
#include <QPainter>

#include "ui/export/film_page.h"
#include "ui/export/film_picture.h"
#include "ui/export/gif_writer.h"
#include "ui/export/html.h"
#include "ui/export/svg_picture.h"
#include "ui/export/without_window.h"
#include "ui/language/language.h"
#include "ui/lessons/lesson_words.h"
#include "ui/shared/style.h"
#include "ui/shared/write_output.h"

namespace hw::ui {
namespace {

using ExportFormat = ExportOptions::Format;

/// Takes the frames, and gives the bytes of the file.
class ExportedFile {
 public:
  ExportedFile(const ExportOptions& options, QString title)
      : format_(options.format), size_(options.width, options.height), title_(std::move(title)) {
    buffer_.open(QIODevice::WriteOnly);
    if (format_ == ExportFormat::gif) gif_.emplace(buffer_, size_);
  }

  QSize canvasSize() const { return format_ == ExportFormat::html ? size_ : filmCanvasSize(size_); }

  void add(const FilmFrame& frame, ClusterCanvas& canvas) {
    const auto paint = [&](QPainter& painter) { paintFilmFrame(painter, size_, frame, canvas); };
    if (format_ == ExportFormat::html) return page_.add(frame, canvas);
    if (format_ == ExportFormat::svg) {
      buffer_.write(svgPicture(size_, title_, paint).toUtf8());
      return;
    }
    QImage image(size_, QImage::Format_RGB32);
    QPainter painter(&image);
    paint(painter);
    painter.end();
    is_whole_ = is_whole_ && (gif_ ? gif_->add(image, hundredthsOf(frame)) : image.save(&buffer_, "PNG"));
  }

  QString write(const QString& path) {
    if (!is_whole_ || (gif_ && !gif_->finish())) return QStringLiteral("%1: the picture could not be encoded").arg(path);
    return writeOutput(path, format_ == ExportFormat::html ? html::page(title_, page_.player()).toUtf8() : buffer_.data());
  }

 private:
  ExportFormat format_;
  QSize size_;
  QString title_;
  QBuffer buffer_;
  std::optional<GifWriter> gif_;
  FilmPage page_;
  bool is_whole_ = true;
};

std::string showRun(HostBridge& bridge, const ExportOptions& options, bool is_film) {
  if (!options.session.empty()) {
    if (std::string failure = showSession(bridge, QString::fromStdString(options.session), options.at); !failure.empty())
      return failure;
    // A session of `verify` opens before its fault.
    if (is_film && !options.at && !seekAndWait(bridge, bridge.current()->time.end))
      return "the end of the session could not be shown in time";
  }
  const auto has_cluster = [&] { return !bridge.current()->brokers.empty() && bridge.current()->time.recorded; };
  return options.lesson || waitForCore(bridge, has_cluster) ? "" : "the cluster could not be shown in time";
}

}  // namespace

std::string runExport(api::Host& host, int& argc, char** argv, const ExportOptions& options) {
  if (!qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) qputenv("QT_QPA_PLATFORM", "offscreen");
  QApplication app(argc, argv);
  Theme::instance().setMode(options.dark ? ThemeMode::dark : ThemeMode::light);
  Language::instance().choose(QString::fromStdString(options.language));
  applyStyle(app, {});
  const QString path = QString::fromStdString(options.path);
  if (const QString failure = checkWritable(path); !failure.isEmpty()) return failure.toStdString();
  HostBridge bridge(host);
  EventModel events(200000);
  QObject::connect(&bridge, &HostBridge::events, &events, &EventModel::append);
  const bool is_film = options.format == ExportFormat::gif || options.format == ExportFormat::html;
  if (std::string failure = showRun(bridge, options, is_film); !failure.empty()) return failure;

  ExportedFile file(options, options.lesson ? plainWords(options.lesson->lesson.title, Language::instance().name())
                                            : QString::fromStdString(options.title));
  FilmRecorder recorder(bridge, events, file.canvasSize(),
                        [&file](const FilmFrame& frame, ClusterCanvas& canvas) { file.add(frame, canvas); });
  recorder.showRecords(options.partition);
  QString failure;
  if (options.lesson) {
    failure = recorder.recordLesson(*options.lesson);
  } else {
    failure = is_film ? recorder.recordRun() : recorder.recordMoment();
  }
  return (failure.isEmpty() ? file.write(path) : failure).toStdString();
}

}  // namespace hw::ui
