#include "ui/widgets/settings_edit.h"

#include <QCompleter>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QStandardItemModel>
#include <QTextBlock>
#include <QTimer>
#include <algorithm>

#include "core/api/command.h"
#include "core/base/search.h"
#include "core/cluster/settings/setting_views.h"
#include "ui/language/language.h"
#include "ui/shared/style.h"
#include "ui/theme/theme.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

SettingsEdit::SettingsEdit(api::SettingOf whose, const QString& placeholder, QWidget* parent) : QWidget(parent), whose_(whose) {
  auto* box = flushColumn(this, scaled(4));
  search_ = new QLineEdit(this);
  letClear(search_);
  model_ = new QStandardItemModel(this);
  auto* completer = new QCompleter(model_, this);
  completer->setFilterMode(Qt::MatchContains);
  completer->setCaseSensitivity(Qt::CaseInsensitive);
  completer->setMaxVisibleItems(12);
  search_->setCompleter(completer);
  lines_ = new QPlainTextEdit(this);
  lines_->setProperty("role", "code");
  lines_->setFont(Theme::instance().mono());
  lines_->setPlaceholderText(placeholder);
  lines_->setTabChangesFocus(true);
  lines_->setFixedHeight(scaled(76));
  about_ = wrappingLabel({}, "dim", this);
  about_->setMinimumHeight(2 * about_->fontMetrics().lineSpacing());  // nothing below it moves
  about_->setAlignment(Qt::AlignTop | Qt::AlignLeft);
  box->addWidget(search_);
  box->addWidget(lines_);
  box->addWidget(about_);
  setFocusProxy(lines_);
  inEveryLanguage(this, [this] {
    search_->setPlaceholderText(tr("Find a setting…"));
    search_->setAccessibleName(tr("Find a setting"));
  });
  connect(completer, qOverload<const QString&>(&QCompleter::activated), this, [this](const QString& name) {
    add(name);
    // The completer writes its choice into the line after this.
    QTimer::singleShot(0, search_, &QLineEdit::clear);
  });
  connect(lines_, &QPlainTextEdit::cursorPositionChanged, this, &SettingsEdit::sayAbout);
  setPreset(cmd::CreateCluster{}.preset);
}

void SettingsEdit::setPreset(const std::string& preset) {
  all_ = api::settings_of(whose_, preset);
  model_->clear();
  for (const api::SettingView& s : all_) {
    auto* item = new QStandardItem(QString::fromStdString(s.name));
    item->setToolTip(QString::fromStdString(s.about));
    model_->appendRow(item);
  }
  sayAbout();
}

const api::SettingView* SettingsEdit::find(const QString& name) const {
  return first_where(all_, [&](const api::SettingView& s) { return QString::fromStdString(s.name) == name; });
}

void SettingsEdit::add(const QString& name) {
  const api::SettingView* setting = find(name);
  if (!setting) return;
  QTextCursor cursor = lines_->textCursor();
  QTextBlock block = lines_->document()->begin();
  while (block.isValid() && block.text().section(QLatin1Char('='), 0, 0).trimmed() != name) block = block.next();
  if (!block.isValid()) {
    cursor.movePosition(QTextCursor::End);
    if (!lines_->document()->lastBlock().text().isEmpty()) cursor.insertBlock();
    cursor.insertText(name + QLatin1Char('=') + QString::fromStdString(setting->standard));
    block = cursor.block();
  }
  cursor.setPosition(block.position() + static_cast<int>(block.text().indexOf(QLatin1Char('='))) + 1);
  cursor.movePosition(QTextCursor::EndOfBlock, QTextCursor::KeepAnchor);
  lines_->setTextCursor(cursor);
  lines_->setFocus();
}

/// Of the line with the cursor.
void SettingsEdit::sayAbout() {
  const api::SettingView* setting = find(lines_->textCursor().block().text().section(QLatin1Char('='), 0, 0).trimmed());
  about_->setText(setting ? QString::fromStdString(setting->about) : QString());
}

}  // namespace hw::ui
