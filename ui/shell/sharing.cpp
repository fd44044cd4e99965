#include "ui/shell/sharing.h"

#include <QClipboard>
#include <QFile>
#include <QGuiApplication>
#include <QMimeData>
#include <QUrl>

#include "core/scenario/play/lesson_file.h"
#include "core/scenario/play/link.h"
#include "ui/bridge/host_bridge.h"
#include "ui/language/core_text.h"
#include "ui/language/sentences.h"
#include "ui/shared/client_records.h"
#include "ui/shared/text.h"
#include "ui/shared/write_output.h"
#include "ui/shell/files.h"

namespace hw::ui {

Sharing::Sharing(Files& files, QWidget& window, HostBridge& bridge)
    : QObject(&files), files_(files), window_(window), bridge_(bridge) {}

QString Sharing::path(const char* name) {
  if (!folder_) folder_.emplace();
  return folder_->filePath(QLatin1String(name));
}

void Sharing::copyLink() {
  const QString saved = path("link");
  const bool real = bridge_.host().parts().sessions == nullptr;
  const api::CommandId id = real ? bridge_.host().save_scenario(saved.toStdString()) : bridge_.request(&api::Sessions::save_session, saved.toStdString());
  bridge_.await(id, this, [this, saved, real](const api::CommandResult& r) {
    QFile file(saved);
    if (!r.ok || !file.open(QIODevice::ReadOnly)) return emit files_.messageRequested(r.ok ? file.errorString() : coreSaid(r.error));
    const Result<std::string> link = real ? api::make_link(file.read(api::kLinkedBytesMax + 1).toStdString()) : api::make_session_link(saved.toStdString());
    if (!link) return emit files_.messageRequested(coreSaid(link.error().text));
    if (bridge_.host().latest()->time.holds_client_records && !RecordsQuestion::mayCopyLink(window_)) return;
    QGuiApplication::clipboard()->setText(text::qs(link.value()));
    emit files_.messageRequested(tr("Link copied to the clipboard. Open it with File > Share > Paste a run."));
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
    if (!script)
      return emit files_.messageRequested(joinedSentences({none, coreSaid(script.error().text).section(QLatin1Char('\n'), 0, 0)}));
    if (script.value().commands.empty()) return emit files_.messageRequested(none);
  }
  const QString file = path(session ? "pasted.hwsession" : "pasted.hw");
  if (const QString failure = writeOutput(file, QByteArray::fromStdString(read.value())); !failure.isEmpty()) return emit files_.messageRequested(failure);
  if (session) files_.openRun(file);
  else files_.openScenario(file);
}

}  // namespace hw::ui
