#include "ui/shell/sharing.h"

#include <QClipboard>
#include <QFile>
#include <QGuiApplication>
#include <QMimeData>
#include <QUrl>

#include "core/api/lesson.h"
#include "core/api/link.h"
#include "ui/bridge/host_bridge.h"
#include "ui/language/core_text.h"
#include "ui/shared/text.h"
#include "ui/shell/files.h"

namespace hw::ui {

Sharing::Sharing(Files& files, HostBridge& bridge) : QObject(&files), files_(files), bridge_(bridge) {}

QString Sharing::path(const char* name) {
  if (!folder_) folder_.emplace();
  return folder_->filePath(QLatin1String(name));
}

void Sharing::copyLink() {
  const QString saved = path("link");
  const auto save = bridge_.current()->source ? &HostBridge::saveScenario : &HostBridge::saveSession;
  (bridge_.*save)(saved, this, [this, saved](const api::CommandResult& r) {
    QFile file(saved);
    if (!r.ok || !file.open(QIODevice::ReadOnly)) return emit files_.messageRequested(r.ok ? file.errorString() : coreSaid(r.error));
    const Result<std::string> link = api::make_link(file.read(api::kLinkedBytesMax + 1).toStdString());
    if (!link) return emit files_.messageRequested(coreSaid(link.error().text));
    QGuiApplication::clipboard()->setText(text::qs(link.value()));
    emit files_.messageRequested(tr("Link copied to the clipboard. Open it with File > Paste a run."));
  });
}

void Sharing::copyScenario() {
  const QString saved = path("highwater.hw");
  bridge_.saveScenario(saved, this, [this, saved](const api::CommandResult& r) {
    QFile file(saved);
    if (!r.ok || !file.open(QIODevice::ReadOnly)) return emit files_.messageRequested(r.ok ? file.errorString() : coreSaid(r.error));
    auto* both = new QMimeData;
    both->setUrls({QUrl::fromLocalFile(saved)});
    both->setText(QString::fromUtf8(file.readAll()));
    QGuiApplication::clipboard()->setMimeData(both);
    emit files_.messageRequested(tr("Scenario copied to the clipboard, as text and as a file."));
  });
}

void Sharing::paste() {
  const QMimeData* pasted = QGuiApplication::clipboard()->mimeData();
  const QString file = pasted != nullptr ? pasted->urls().value(0).toLocalFile() : QString();
  if (QFile::exists(file)) files_.open(file);
  else openText(QGuiApplication::clipboard()->text());
}

void Sharing::openText(const QString& text) {
  const std::string given = text.toStdString();
  const Result<std::string> read = api::is_link(given) ? api::read_link(given) : given;
  if (!read) return emit files_.messageRequested(coreSaid(read.error().text));
  const bool session = api::holds_session(read.value());
  // Whatever else was copied last is not worth the question whether this run is to be saved.
  if (!session) {
    const Result<api::LessonFile> script = api::read_script("pasted.hw", read.value());
    const QString none = tr("Nothing to paste. Copy a highwater: link or a scenario first.");
    if (!script) return emit files_.messageRequested(none + QLatin1Char(' ') + coreSaid(script.error().text).section(QLatin1Char('\n'), 0, 0));
    if (script.value().commands.empty()) return emit files_.messageRequested(none);
  }
  QFile file(path(session ? "pasted.hwsession" : "pasted.hw"));
  if (!file.open(QIODevice::WriteOnly) || file.write(QByteArray::fromStdString(read.value())) < 0 || !file.flush()) return emit files_.messageRequested(file.errorString());
  if (session) files_.openRun(file.fileName());
  else files_.openScenario(file.fileName());
}

}  // namespace hw::ui
