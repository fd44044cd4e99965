#include "ui/export/exporter.h"

#include <QPainter>
#include <QRegularExpression>

#include "ui/demos/demo_list.h"
#include "ui/export/film_picture.h"
#include "ui/export/grid_export.h"
#include "ui/export/html.h"
#include "ui/export/svg_picture.h"
#include "ui/export/without_window.h"
#include "ui/lessons/lesson_library.h"
#include "ui/lessons/lesson_words.h"
#include "ui/shared/write_output.h"

namespace hw::ui {
namespace {

using ExportFormat = ExportOptions::Format;

constexpr std::size_t kRunFramesMax = 400;

std::string showRun(HostBridge& bridge, const ExportOptions& options, bool is_film, const ExportProgress& progress) {
  if (!options.session.empty()) {
    const auto is_cancelled = [&progress] { return progress && !progress(0); };
    if (std::string failure = showSession(bridge, QString::fromStdString(options.session), options.at, is_cancelled);
        !failure.empty())
      return failure;
    // A session of `verify` opens before its fault.
    if (is_film && !options.at && !seekAndWait(bridge, bridge.current()->time.end))
      return "the end of the session could not be shown in time";
  }
  const auto has_cluster = [&] { return !bridge.current()->brokers.empty() && bridge.current()->time.recorded; };
  return options.lesson || waitForCore(bridge, has_cluster) ? "" : "the cluster could not be shown in time";
}

bool isAcksDemo(const api::LessonFile& file) {
  return std::ranges::any_of(std::array{false, true}, [&file](bool variant) {
    api::LessonFile demo;
    QString error;
    return LessonLibrary::read(demoPath(Demo::acks, variant), &demo, &error) &&
           demo.lesson.title.of("en") == file.lesson.title.of("en");
  });
}

/// Returns why there is no grid, or an empty string.
QString endOnGrid(HostBridge& bridge, ExportedFile& file) {
  const std::optional<api::CommandResult> result = resultOf(bridge, bridge.request(&api::Branches::compare, api::CompareWanted{}));
  const auto is_shown = [&bridge] { return bridge.current()->compared && bridge.current()->compared->is_finished(); };
  if (!result || !result->ok || !waitForCore(bridge, is_shown)) return QStringLiteral("the settings could not be compared");
  file.append(gridSection(explain::sheet_of(*bridge.current()->compared, explain::kDefaultLatencyBudget)));
  return {};
}

}  // namespace

ExportedFile::ExportedFile(const ExportOptions& options, QString title)
    : format_(options.format),
      size_(options.width, options.height),
      title_(std::move(title)),
      has_steps_(options.lesson && !options.lesson->lesson.automatic) {
  buffer_.open(QIODevice::WriteOnly);
  if (format_ == ExportFormat::gif) gif_.emplace(buffer_, size_);
}

QSize ExportedFile::sceneSize() const { return format_ == ExportFormat::html ? size_ : filmCanvasSize(size_); }

void ExportedFile::add(const FilmFrame& frame, FilmScene& scene) {
  const auto paint = [&](QPainter& painter) { paintFilmFrame(painter, size_, frame, scene); };
  if (format_ == ExportFormat::html) return page_.add(frame, scene);
  if (format_ == ExportFormat::svg) {
    buffer_.write(svgPicture(size_, title_, paint).toUtf8());
    return;
  }
  QImage& image = images_[frames_++ % images_.size()];
  if (image.isNull()) image = QImage(size_, QImage::Format_RGB32);
  QPainter painter(&image);
  paint(painter);
  painter.end();
  // Words that were shown while the cluster moved have been read in part. A number that changes in them is no new text.
  static const QRegularExpression number(QStringLiteral("[\\d.,]+"));
  if (const QString words = QString(frame.headline + frame.explanation).remove(number); std::exchange(words_, words) != words) {
    if (gif_ && hundredths_owed_ > 0) gif_->add(last_image_, hundredths_owed_);
    hundredths_shown_ = 0;
  }
  const int hundredths = hundredthsOf(frame, frame.question ? 0 : hundredths_shown_);
  hundredths_shown_ += hundredths;
  hundredths_owed_ = has_steps_ && !frame.rests ? leastHundredthsOf(frame) - hundredths_shown_ : 0;
  last_image_ = image;
  if (gif_) return gif_->add(image, hundredths);
  is_whole_ = image.save(&buffer_, "PNG");
}

QString ExportedFile::write(const QString& path) {
  if (!is_whole_ || (gif_ && !gif_->finish())) return QStringLiteral("%1: the picture could not be encoded").arg(path);
  return writeOutput(path,
                     format_ == ExportFormat::html ? html::page(title_, page_.player() + appendix_).toUtf8() : buffer_.data());
}

QString exportRun(api::Host& host, const ExportOptions& options, const WindowExport& window) {
  const QString path = QString::fromStdString(options.path);
  if (QString failure = checkWritable(path); !failure.isEmpty()) return failure;
  if (const std::string why = options.lesson ? export_refusal(*options.lesson) : ""; !why.empty())
    return QString::fromStdString(why);
  HostBridge bridge(host);
  EventModel events(200000);
  QObject::connect(&bridge, &HostBridge::events, &events, &EventModel::append);
  const bool is_film = options.format != ExportFormat::png && options.format != ExportFormat::svg;
  if (const std::string failure = showRun(bridge, options, is_film, window.progress); !failure.empty())
    return QString::fromStdString(failure);
  // A lesson chooses its own views.
  const FilmView view{options.map, options.lesson ? nullptr : window.like};
  if (options.format == ExportFormat::report) return writeReport(bridge, events, window.report, path, view, window.progress);

  ExportedFile file(options, options.lesson ? plainWords(options.lesson->lesson.title) : QString::fromStdString(options.title));
  FilmScene scene(file.sceneSize(), view);
  if (options.lesson && options.format == ExportFormat::html) scene.addPhoneScene();
  FilmFrame last;
  const auto add = [&](const FilmFrame& frame) {
    last = frame;
    if (is_film) file.add(frame, scene);
  };
  FilmRecorder recorder(bridge, events, scene, add, window.progress);
  recorder.showRecords(options.partition);
  QString failure = options.lesson ? recorder.recordLesson(*options.lesson)
                    : is_film      ? recorder.recordRun(options.from, kRunFramesMax)
                                   : recorder.recordMoment();
  if (failure.isEmpty() && options.format == ExportFormat::html && options.lesson && isAcksDemo(*options.lesson))
    failure = endOnGrid(bridge, file);
  if (!failure.isEmpty()) return failure;
  if (!is_film) file.add(last, scene);
  return file.write(path);
}

std::string runExport(api::Host& host, int& argc, char** argv, const ExportOptions& options) {
  const auto app = startWithoutWindow(argc, argv, options.dark, options.language);
  return exportRun(host, options).toStdString();
}

}  // namespace hw::ui
