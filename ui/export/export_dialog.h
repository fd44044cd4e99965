// File > Export: chooses a format and a size beside a preview, and writes the file. GUI thread.
#pragma once

#include <QDialog>

#include "ui/caption/narration.h"
#include "ui/export/exporter.h"

class QCheckBox;
class QComboBox;
class QDoubleSpinBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QProgressBar;
class QPushButton;

namespace hw::ui {

/// What the window shows when the dialog opens.
struct ExportSource {
  const ClusterCanvas* canvas = nullptr;
  bool shows_map = false;
  CaptionText caption;
  /// The lesson or demo that is open. A GIF or a player has it in place of the run.
  std::optional<api::LessonFile> lesson;
  /// The period that the timeline shows.
  Time from, to;
};

class ExportDialog : public QDialog {
  Q_OBJECT

 public:
  /// Films and reports are made on a copy of the run, in a host from `make_host`. The user's cluster is not touched.
  ExportDialog(HostBridge& bridge, ExportSource source, HostFactory make_host, QWidget* window);

  /// It does nothing if the source cannot give that format.
  void setFormat(ExportOptions::Format format);
  /// What Save does when the file is chosen. It asks before it exports real records, and returns when the export has ended.
  void write(const QString& path);
  QString error() const;
  /// During an export, this cancels it and keeps the dialog.
  void reject() override;

 signals:
  void saved(const QString& sentence);

 private:
  void addFields();
  void addField(const QString& label, QWidget* field);
  ExportOptions::Format format() const;
  bool isPicture() const;
  bool showsWholeWindow() const;
  bool canShowClientRecords() const;
  ExportOptions options() const;
  QString problem() const;
  QString summary() const;
  void refresh();
  void save();
  /// Gives the moment and the caption that the window showed to `use`.
  void withShownFrame(QSize scene_size, const std::function<void(const FilmFrame&, FilmScene&)>& use) const;
  QString writePicture(const QString& path) const;
  QString writeFromCopy(const QString& path);

  HostBridge& bridge_;
  ExportSource source_;
  HostFactory make_host_;
  std::shared_ptr<const api::Snapshot> snapshot_;
  std::shared_ptr<const explain::RecentChanges> changes_;
  QWidget* fields_;
  QFormLayout* form_;
  QComboBox *format_, *size_;
  QCheckBox *whole_window_, *every_event_;
  QDoubleSpinBox *from_, *to_;
  QLineEdit* title_;
  QPlainTextEdit* note_;
  QLabel *preview_, *summary_, *error_;
  QProgressBar* progress_;
  QPushButton* save_;
  bool is_writing_ = false;
  bool is_cancelled_ = false;
};

}  // namespace hw::ui
