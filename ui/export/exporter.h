// Writes the file of an export, for the dialog and for `highwater export`. GUI thread.
#pragma once

#include <QBuffer>
#include <array>
#include <deque>
#include <future>

#include "ui/export/film_page.h"
#include "ui/export/gif_writer.h"
#include "ui/export/report.h"
#include "ui/export/run_export.h"

namespace hw::ui {

/// Collects frames in memory, so that a failed or cancelled export leaves no file.
class ExportedFile {
 public:
  ExportedFile(const ExportOptions& options, QString title);

  QSize sceneSize() const;
  void add(const FilmFrame& frame, FilmScene& scene);
  /// It follows the player on its page.
  void append(const Html& part) { appendix_ += part; }
  /// Returns why it failed, or an empty string.
  QString write(const QString& path);

 private:
  /// The frame is encoded on another thread, while the next ones are painted.
  void addToGif(const QImage& image, int hundredths);
  /// Waits until at most that many frames are still being encoded.
  bool isWhole(std::size_t pending);

  /// Some frames are slow to paint and others to encode, so with only one in between, each side would wait for the other.
  static constexpr std::size_t kFramesAhead = 8;

  ExportOptions::Format format_;
  QSize size_;
  QString title_;
  bool has_steps_;
  QBuffer buffer_;
  std::optional<GifWriter> gif_;
  FilmPage page_;
  Html appendix_;
  /// The caption of the last frame, and for how long it has been shown.
  QString words_;
  int hundredths_shown_ = 0;
  /// The last frame stays this much longer if the next one has another caption.
  int hundredths_owed_ = 0;
  QImage last_image_;
  /// They are painted in turn, because the encoder still reads the earlier ones, and new memory is slow to fill.
  std::array<QImage, kFramesAhead + 2> images_;
  std::size_t frames_ = 0;
  bool is_whole_ = true;
  /// It comes last, so that its threads end before the writer does.
  std::deque<std::shared_future<bool>> encoding_;
};

/// What only the window adds to an export.
struct WindowExport {
  const ClusterCanvas* like = nullptr;
  ReportOptions report;
  ExportProgress progress;
};

/// It moves through the host's time, so no window may show that host. Returns why no file was written, or an empty string.
QString exportRun(api::Host& host, const ExportOptions& options, const WindowExport& window = {});

}  // namespace hw::ui
