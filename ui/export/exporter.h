// Writes the file of an export, for the dialog and for `highwater export`. GUI thread.
#pragma once

#include <QBuffer>
#include <array>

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
  std::array<QImage, GifWriter::kFramesAhead + 2> images_;
  std::size_t frames_ = 0;
  bool is_whole_ = true;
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
