#include "ui/dialogs/transcript_dialog.h"

#include <QDialogButtonBox>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QVBoxLayout>

#include "ui/shared/save_path.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/shared/write_output.h"
#include "ui/theme/theme.h"
#include "ui/widgets/builders.h"

namespace hw::ui {

TranscriptDialog::TranscriptDialog(const std::string& client, HostBridge& bridge, QWidget* parent) : QDialog(parent), client_(client), bridge_(bridge) {
  setAttribute(Qt::WA_DeleteOnClose);
  setWindowTitle(tr("Requests and responses of %1").arg(text::qs(client)));
  resize(scaled(760), scaled(480));
  auto* box = new QVBoxLayout(this);
  view_ = makeOutputView(QPlainTextEdit::NoWrap, this);
  view_->setAccessibleName(windowTitle());
  box->addWidget(view_, 1);
  auto* buttons = makeDialogButtons(this, QDialogButtonBox::Close, tr("Close"));
  auto* again = buttons->addButton(tr("&Newest"), QDialogButtonBox::ActionRole);
  auto* save = buttons->addButton(tr("&Save as…"), QDialogButtonBox::ActionRole);
  box->addWidget(buttons);
  connect(again, &QPushButton::clicked, this, &TranscriptDialog::refresh);
  connect(save, &QPushButton::clicked, this, &TranscriptDialog::askWhere);
  refresh();
}

QString TranscriptDialog::text() const { return view_->toPlainText(); }

void TranscriptDialog::refresh() {
  bridge_.ask(cmd::Transcript{client_}, this, [this](const api::CommandResult& answer) {
    view_->setPlainText(text::qs(answer.ok ? answer.output : answer.error.english()));
    view_->verticalScrollBar()->setValue(view_->verticalScrollBar()->maximum());
  });
}

QString TranscriptDialog::save(const QString& path) const {
  return writeOutput(path, text().toUtf8() + '\n');
}

void TranscriptDialog::askWhere() {
  const QString path = askSavePath(this, tr("Save the transcript"), text::qs(client_) + QStringLiteral(".txt"), tr("Text (*.txt)"));
  if (path.isEmpty()) return;
  if (const QString why = save(path); !why.isEmpty()) QMessageBox::warning(this, windowTitle(), why);
}

}  // namespace hw::ui
