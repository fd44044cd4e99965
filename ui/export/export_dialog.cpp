#include "ui/export/export_dialog.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QDoubleSpinBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPainter>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QRegularExpression>
#include <cmath>

#include "core/api/source.h"
#include "ui/export/film_picture.h"
#include "ui/export/shot.h"
#include "ui/export/without_window.h"
#include "ui/language/core_text.h"
#include "ui/language/language.h"
#include "ui/language/sentences.h"
#include "ui/lessons/lesson_words.h"
#include "ui/shared/client_records.h"
#include "ui/shared/save_path.h"
#include "ui/shared/style.h"
#include "ui/shared/temporary_folder.h"
#include "ui/shared/text.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {
namespace {

using DialogFormat = ExportOptions::Format;

constexpr QSize kPreviewSize(480, 270);

Time timeIn(const QDoubleSpinBox& field) { return Time{std::llround(field.value() * 1e6)}; }

}  // namespace

ExportDialog::ExportDialog(HostBridge& bridge, ExportSource source, HostFactory make_host, QWidget* window)
    : QDialog(window),
      bridge_(bridge),
      source_(std::move(source)),
      make_host_(std::move(make_host)),
      snapshot_(bridge.current()),
      changes_(source_.canvas->recentChanges()),
      fields_(new QWidget(this)),
      form_(new QFormLayout(fields_)),
      format_(new QComboBox(fields_)),
      size_(new QComboBox(fields_)),
      whole_window_(new QCheckBox(tr("The &whole window, as it is"), fields_)),
      every_event_(new QCheckBox(tr("Include routine &events"), fields_)),
      from_(new QDoubleSpinBox(fields_)),
      to_(new QDoubleSpinBox(fields_)),
      title_(new QLineEdit(fields_)),
      note_(new QPlainTextEdit(fields_)),
      preview_(new QLabel(this)),
      summary_(wrappingLabel({}, "dim", this)),
      error_(wrappingLabel({}, "error", this)),
      progress_(new QProgressBar(this)),
      save_(new QPushButton(tr("Save…"), this)) {
  setWindowTitle(tr("Export"));
  setWindowModality(Qt::WindowModal);
  addFields();
  preview_->setFixedSize(kPreviewSize + QSize(2, 2));
  preview_->setFrameShape(QFrame::StyledPanel);
  preview_->setAlignment(Qt::AlignCenter);
  preview_->setAccessibleName(tr("Preview"));
  progress_->setAccessibleName(tr("Progress"));
  progress_->setTextVisible(false);
  progress_->hide();
  auto* cancel = new QPushButton(tr("Cancel"), this);
  auto* buttons = new QHBoxLayout;
  buttons->addWidget(progress_, 4);
  buttons->addStretch(1);
  for (QPushButton* button : {cancel, save_}) {
    button->setAccessibleName(button->text());
    buttons->addWidget(button);
  }
  save_->setDefault(true);
  auto* upper = new QHBoxLayout;
  upper->setSpacing(scaled(16));
  upper->addWidget(preview_, 0, Qt::AlignTop);
  upper->addWidget(fields_, 1);
  auto* all = paddedColumn(this, {18, 16, 18, 14});
  all->addLayout(upper, 1);
  for (QLabel* label : {summary_, error_}) {
    label->setTextFormat(Qt::PlainText);
    all->addWidget(label);
  }
  all->addLayout(buttons);

  connect(cancel, &QPushButton::clicked, this, &ExportDialog::reject);
  connect(save_, &QPushButton::clicked, this, &ExportDialog::save);
  for (QComboBox* box : {format_, size_}) connect(box, &QComboBox::currentTextChanged, this, &ExportDialog::refresh);
  for (QDoubleSpinBox* field : {from_, to_}) connect(field, &QDoubleSpinBox::valueChanged, this, &ExportDialog::refresh);
  connect(whole_window_, &QCheckBox::toggled, this, &ExportDialog::refresh);
  if (source_.lesson) setFormat(DialogFormat::html);
  refresh();
}

void ExportDialog::addFields() {
  const api::HostParts parts = bridge_.host().parts();
  const bool has_copy = make_host_ && parts.sessions != nullptr;
  const auto offer = [this](DialogFormat format, const QString& name) { format_->addItem(name, static_cast<int>(format)); };
  offer(DialogFormat::png, tr("Picture (PNG)"));
  offer(DialogFormat::svg, tr("Vector picture (SVG)"));
  if (has_copy || (make_host_ && source_.lesson)) {
    offer(DialogFormat::gif, tr("Animation (GIF)"));
    offer(DialogFormat::html, tr("Player for a browser (HTML)"));
  }
  if (has_copy || parts.incident_files != nullptr) offer(DialogFormat::report, tr("Report (HTML)"));
  size_->setEditable(true);
  size_->addItems({"1280x720", "1920x1080", "960x540"});
  const api::TimeView& time = snapshot_->time;
  for (const auto& [field, value] : {std::pair(from_, source_.from), std::pair(to_, source_.to)}) {
    field->setDecimals(3);
    field->setRange(time.begin.seconds(), std::max(time.begin, time.end).seconds());
    field->setSuffix(tr(" s"));
    field->setButtonSymbols(QAbstractSpinBox::NoButtons);
    field->setValue(value.seconds());
  }
  note_->setTabChangesFocus(true);
  setRole(note_, "code");
  fields_->setMinimumWidth(scaled(290));
  form_->setContentsMargins(0, 0, 0, 0);
  form_->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
  addField(tr("F&ormat"), format_);
  addField(tr("&Size"), size_);
  addField(tr("&From"), from_);
  addField(tr("&To"), to_);
  addField(tr("T&itle"), title_);
  addField(tr("&Note"), note_);
  for (QCheckBox* box : {whole_window_, every_event_}) {
    box->setAccessibleName(withoutMark(box->text()));
    form_->addRow(box);
  }
}

void ExportDialog::addField(const QString& label, QWidget* field) {
  field->setAccessibleName(withoutMark(label));
  form_->addRow(label, field);
}

void ExportDialog::setFormat(DialogFormat format) {
  if (const int index = format_->findData(static_cast<int>(format)); index >= 0) format_->setCurrentIndex(index);
}

DialogFormat ExportDialog::format() const { return static_cast<DialogFormat>(format_->currentData().toInt()); }

bool ExportDialog::isPicture() const { return format() == DialogFormat::png || format() == DialogFormat::svg; }

bool ExportDialog::showsWholeWindow() const { return isPicture() && whole_window_->isChecked(); }

bool ExportDialog::canShowClientRecords() const {
  if (options().lesson) return false;  // It is played on a cluster of its own.
  // Of a real cluster, the window has only the records that the user looks at or has searched for.
  if (const auto& source = snapshot_->source; source && !api::has(*snapshot_, api::Capability::incident))
    return snapshot_->records != nullptr || showsWholeWindow();
  return bridge_.current()->time.holds_client_records;
}

QString ExportDialog::error() const { return error_->text(); }

ExportOptions ExportDialog::options() const {
  static const QRegularExpression size(QStringLiteral("^\\s*(\\d+)\\s*[xX×]\\s*(\\d+)\\s*$"));
  ExportOptions options{.format = format(), .title = "Highwater", .at = snapshot_->now, .map = source_.shows_map};
  if (format() == DialogFormat::report || showsWholeWindow()) return options;
  const QRegularExpressionMatch typed = size.match(size_->currentText());
  options.width = typed.captured(1).toInt();
  options.height = typed.captured(2).toInt();
  if (isPicture()) return options;
  options.lesson = source_.lesson;
  if (options.lesson) options.map.reset();
  options.from = timeIn(*from_);
  // The field rounds to milliseconds, which must not cut off the last event.
  options.at = to_->value() == to_->maximum() ? snapshot_->time.end : timeIn(*to_);
  return options;
}

QString ExportDialog::problem() const {
  const ExportOptions chosen = options();
  if (!is_export_size(chosen.width, chosen.height)) return tr("Enter a size from 320x240 to 7680x4320, such as 1280x720.");
  const bool films_run = !isPicture() && format() != DialogFormat::report && !chosen.lesson;
  return films_run && to_->value() <= from_->value() ? tr("The end time must be after the start time.") : QString();
}

QString ExportDialog::summary() const {
  if (showsWholeWindow()) return tr("A screenshot, with the panels and the buttons.");
  if (isPicture()) return tr("The view at %1 with its caption, without buttons.").arg(text::clock(snapshot_->now));
  if (format() == DialogFormat::report) return tr("The run up to the moment shown, with its events, tables and causes.");
  const QString what = source_.lesson ? tr("Plays all of \"%1\" with its texts.").arg(plainWords(source_.lesson->lesson.title))
                                      : tr("Plays the run in this view, with its captions. Long waits are shortened.");
  return joinedSentences(
      {what, (format() == DialogFormat::gif ? tr("It pauses for reading.") : tr("It is one file, and works offline."))});
}

void ExportDialog::refresh() {
  const bool is_report = format() == DialogFormat::report;
  const bool is_run_report = is_report && bridge_.host().parts().incident_files == nullptr;
  form_->setRowVisible(size_, !is_report && !showsWholeWindow());
  form_->setRowVisible(whole_window_, isPicture());
  for (QWidget* field : {from_, to_}) form_->setRowVisible(field, !isPicture() && !is_report && !source_.lesson);
  for (QWidget* field : std::initializer_list<QWidget*>{title_, note_, every_event_}) form_->setRowVisible(field, is_run_report);
  summary_->setText(summary());
  showOrHide(error_, problem());
  save_->setEnabled(error().isEmpty());
  if (!error().isEmpty()) return;

  const ExportOptions chosen = options();
  const QSize size(chosen.width, chosen.height);
  const QSize sharp = kPreviewSize * devicePixelRatioF();
  QImage image(size.scaled(sharp * 2, Qt::KeepAspectRatio), QImage::Format_RGB32);
  if (showsWholeWindow()) {
    image = parentWidget()->grab().toImage();
  } else {
    QPainter painter(&image);
    painter.scale(static_cast<double>(image.width()) / size.width(), static_cast<double>(image.height()) / size.height());
    withShownFrame(filmCanvasSize(size),
                   [&](const FilmFrame& frame, FilmScene& scene) { paintFilmFrame(painter, size, frame, scene); });
  }
  QPixmap preview = QPixmap::fromImage(image.scaled(sharp, Qt::KeepAspectRatio, Qt::SmoothTransformation));
  preview.setDevicePixelRatio(devicePixelRatioF());
  preview_->setPixmap(preview);
}

void ExportDialog::withShownFrame(QSize scene_size, const std::function<void(const FilmFrame&, FilmScene&)>& use) const {
  FilmScene scene(scene_size, {source_.shows_map, source_.canvas});
  // The snapshot has only the records that the window's canvas has room for.
  if (source_.canvas->recordsShown().topic.v >= 0) scene.setLayoutWidth(source_.canvas->width());
  scene.show(snapshot_, changes_, {});
  use({snapshot_->now, source_.caption.headline.value(0), source_.caption.explanation.value(0), true, std::nullopt}, scene);
}

void ExportDialog::save() {
  constexpr std::array kExtensions{"png", "svg", "gif", "html", "html"};
  const QLatin1String extension(kExtensions.at(static_cast<std::size_t>(format())));
  const QString filter =
      QStringLiteral("%1 (*.%2)").arg(format_->currentText().section(QRegularExpression(" ?[(（]"), 0, 0), extension);
  QString name = format() == DialogFormat::report ? QStringLiteral("report.") : QStringLiteral("highwater.");
  if (source_.lesson && format() != DialogFormat::report) {
    const QString title = plainWords(source_.lesson->lesson.title).toLower();
    name =
        title.split(QRegularExpression("[^\\p{L}\\p{N}]+"), Qt::SkipEmptyParts).join(QLatin1Char('-')).left(60) + QLatin1Char('.');
  }
  if (const QString path = askSavePath(this, windowTitle(), name + extension, filter); !path.isEmpty()) write(path);
}

void ExportDialog::write(const QString& path) {
  if (is_writing_ || (canShowClientRecords() && !RecordsQuestion::mayExport(*this))) return;
  const auto set_writing = [this](bool writing) {
    is_writing_ = writing;
    fields_->setEnabled(!writing);
    save_->setEnabled(!writing);
    progress_->setVisible(writing);
  };
  is_cancelled_ = false;
  progress_->setValue(0);
  error_->hide();
  set_writing(true);
  const QString failure = isPicture() ? writePicture(path) : writeFromCopy(path);
  set_writing(false);
  if (failure.isEmpty()) {
    emit saved(tr("Saved %1").arg(path));
    return accept();
  }
  showOrHide(error_, is_cancelled_ ? FilmRecorder::tr("The export was cancelled.") : failure);
}

QString ExportDialog::writePicture(const QString& path) const {
  if (QString failure; showsWholeWindow())
    return saveShot(*parentWidget(), path, parentWidget()->size(), &failure) ? QString() : failure;
  ExportedFile file(options(), source_.caption.headline.value(0));
  withShownFrame(file.sceneSize(), [&file](const FilmFrame& frame, FilmScene& scene) { file.add(frame, scene); });
  return file.write(path);
}

QString ExportDialog::writeFromCopy(const QString& path) {
  const auto failure_of = [this](api::CommandId id) {
    const std::optional<api::CommandResult> result = resultOf(bridge_, id);
    return !result ? FilmRecorder::tr("The simulation did not respond in time.")
                   : coreSaid(result->ok ? result->warning : result->error);
  };
  if (bridge_.host().parts().incident_files != nullptr)
    return failure_of(bridge_.request(&api::IncidentFiles::save_incident_report, path.toStdString()));
  ExportOptions chosen = options();
  chosen.path = path.toStdString();
  const TemporaryFolder folder;
  if (!chosen.lesson) {
    if (!folder.isValid()) return folder.errorString();
    chosen.session = folder.filePath(QStringLiteral("run.hwsession")).toStdString();
    if (QString failure = failure_of(bridge_.request(&api::Sessions::save_session, chosen.session)); !failure.isEmpty())
      return failure;
  }
  const auto progress = [this](double done) {
    progress_->setValue(static_cast<int>(done * 100));
    return !is_cancelled_;
  };
  return exportRun(*make_host_(), chosen,
                   {source_.canvas, {title_->text(), note_->toPlainText(), every_event_->isChecked()}, progress});
}

void ExportDialog::reject() {
  is_cancelled_ = true;
  if (!is_writing_) QDialog::reject();
}

}  // namespace hw::ui
