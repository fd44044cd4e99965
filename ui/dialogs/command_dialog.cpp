#include <QDialogButtonBox>
#include <QFormLayout>
#include <QPointer>
#include <QPushButton>
#include <QScreen>

#include "core/console/lines/host_words.h"
#include "ui/dialogs/dialogs.h"
#include "ui/language/core_text.h"
#include "ui/language/language.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/widgets/builders.h"

namespace hw::ui {
namespace {

/// A window does not grow by itself for a label that wraps, and would squeeze the fields instead.
void growToFit(QDialog& dialog) {
  if (!dialog.isVisible()) return;
  dialog.layout()->activate();
  dialog.resize(dialog.width(), std::max(dialog.height(), dialog.heightForWidth(dialog.width())));
  // It grows down and to the right, which can push its buttons off the screen.
  const QRect screen = dialog.screen()->availableGeometry();
  const QRect frame = dialog.frameGeometry();
  if (screen.contains(frame.bottomRight())) return;
  dialog.move(std::max(screen.left(), std::min(frame.left(), screen.right() + 1 - frame.width())),
              std::max(screen.top(), std::min(frame.top(), screen.bottom() + 1 - frame.height())));
}

}  // namespace

CommandDialog::CommandDialog(const QString& title, const QString& okText, HostBridge& bridge, QWidget* parent)
    : QDialog(parent), bridge_(bridge) {
  // A dialog without a parent belongs to its creator.
  setAttribute(Qt::WA_DeleteOnClose, parent != nullptr);
  setWindowTitle(title);
  auto* box = paddedColumn(this, {18, 16, 18, 14}, 10);
  form_ = new QFormLayout;
  form_->setHorizontalSpacing(scaled(12));
  form_->setVerticalSpacing(scaled(8));
  form_->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
  columns_ = new QHBoxLayout;
  columns_->setSpacing(scaled(16));
  columns_->addLayout(form_, 1);
  box->addLayout(columns_);
  line_ = wrappingLabel({}, "code", this);
  line_->setFont(Theme::instance().mono());
  line_->setTextInteractionFlags(Qt::TextSelectableByMouse);
  line_->setAccessibleName(tr("Equivalent command"));
  box->addWidget(line_);
  error_ = wrappingLabel({}, "error", this);
  error_->setAccessibleName(tr("Error"));
  error_->hide();
  box->addWidget(error_);
  box->addStretch(1);
  buttons_ = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
  setButtonText(buttons_->button(QDialogButtonBox::Ok), okText);
  setButtonText(buttons_->button(QDialogButtonBox::Cancel), tr("Cancel"));
  box->addWidget(buttons_);
  connect(buttons_, &QDialogButtonBox::accepted, this, &CommandDialog::send);
  connect(buttons_, &QDialogButtonBox::rejected, this, &QDialog::reject);
  setMinimumWidth(scaled(460));
}

QString CommandDialog::error() const { return error_->isHidden() ? QString() : error_->text(); }

void CommandDialog::addField(const QString& label, QWidget* field, const QString& tip, QFormLayout* form) {
  auto* name = labelFor(field, label, this);
  field->setAccessibleName(withoutMark(label));
  if (field->focusProxy()) field->focusProxy()->setAccessibleName(field->accessibleName());  // of several widgets the one that is typed in
  if (!tip.isEmpty()) {
    field->setToolTip(tip);
    field->setAccessibleDescription(tip);
  }
  (form != nullptr ? form : form_)->addRow(name, field);
}

void CommandDialog::addWide(QWidget* widget) { form_->addRow(widget); }

void CommandDialog::addBeside(QWidget* widget) {
  columns_->addWidget(widget);
  layout()->setSizeConstraint(QLayout::SetMinimumSize);
}

void CommandDialog::showField(QWidget* field, bool shown) { form_->setRowVisible(field, shown); }

void CommandDialog::preview() {
  showOrHide(error_, {});
  QStringList lines;
  if (shows_command_ && problem().isEmpty())
    for (const auto& c : commands()) lines << text::qs(scenario::command_text(bridge_.host(), c));
  showOrHide(line_, lines.join(QLatin1Char('\n')));
  growToFit(*this);
}

void CommandDialog::showCommand(bool shown) {
  shows_command_ = shown;
  preview();
}

void CommandDialog::reservePreview(int lines) {
  keepRoomWhenHidden(line_);
  line_->setMinimumHeight(lines * line_->fontMetrics().lineSpacing() + scaled(16));
}

void CommandDialog::send() {
  if (const QString wrong = problem(); !wrong.isEmpty()) {
    showOrHide(error_, wrong);
    growToFit(*this);
    return;
  }
  showOrHide(error_, {});
  // The gate can answer after the dialog has been closed.
  const auto go = [this, open = QPointer(this)] {
    if (!open) return;
    buttons_->button(QDialogButtonBox::Ok)->setEnabled(false);
    sendFrom(0, commands());
  };
  gate_ ? gate_(go) : go();
}

void CommandDialog::sendFrom(std::size_t index, const std::vector<Command>& all) {
  if (index >= all.size()) {
    accept();
    return;
  }
  if (!waitsForResult()) {
    bridge_.submit(all[index]);
    return sendFrom(index + 1, all);
  }
  const auto proceed = [this, index, all](const api::CommandResult& result) {
    buttons_->button(QDialogButtonBox::Ok)->setEnabled(true);
    if (result.ok) return sendFrom(index + 1, all);
    showOrHide(error_, (whyRejected() + QLatin1Char('\n') + coreSaid(result.error)).trimmed());
    growToFit(*this);
  };
  const bool ends_setup = index > 0 && index + 1 == all.size() && holds_alternative<cmd::CreateCluster>(all.front());
  if (!ends_setup) {
    bridge_.submit(all[index], this, proceed);
    return;
  }
  // Undo stops at a scenario's line, so it cannot dismantle the new cluster. Such a line also pauses the clock.
  const bool was_paused = bridge_.current()->paused;
  emit bridge_.submitted(all[index], bridge_.run({all[index]}, false, this, proceed));
  if (!was_paused) bridge_.setPaused(false);
}

QString parseSettings(const QString& text, cmd::Settings* out) {
  int number = 0;
  for (const QString& raw : text.split(QLatin1Char('\n'))) {
    ++number;
    const QString line = raw.trimmed();
    if (line.isEmpty() || line.startsWith(QLatin1Char('#'))) continue;
    const auto eq = line.indexOf(QLatin1Char('='));
    if (eq <= 0) {
      return QCoreApplication::translate("hw::ui::CommandDialog", "Settings, line %1: '%2' is not of the form key=value.").arg(number).arg(line);
    }
    (*out)[line.left(eq).trimmed().toStdString()] = line.mid(eq + 1).trimmed().toStdString();
  }
  return {};
}

bool parseIds(const QString& text, std::vector<BrokerId>* out) {
  for (const QString& word : text.split(QLatin1Char(','), Qt::SkipEmptyParts)) {
    bool ok = false;
    const int id = word.trimmed().toInt(&ok);
    if (!ok || id < 0) return false;
    out->push_back(BrokerId{id});
  }
  return true;
}

}  // namespace hw::ui
