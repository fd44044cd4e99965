#include "ui/language/core_text.h"

#include <QFile>
#include <map>

#include "core/base/catalog.h"
#include "ui/language/language.h"

namespace hw::ui {

namespace {

/// English has no file here: its catalog is empty, and every message falls back to the core's own wording.
const Catalog& catalogOfLanguage() {
  static std::map<QString, Catalog> catalogs;
  const QString language = Language::instance().name();
  const auto [entry, fresh] = catalogs.try_emplace(language);
  if (!fresh) return entry->second;
  QFile file(QStringLiteral(":/messages/%1.txt").arg(language));
  if (file.open(QIODevice::ReadOnly)) entry->second = Catalog(file.readAll().toStdString());
  return entry->second;
}

}  // namespace

QString coreSaid(const Text& text) { return QString::fromStdString(text.in(catalogOfLanguage())); }

QString coreFilled(TextId id, const Texts& args) { return QString::fromStdString(render(id, args, catalogOfLanguage())); }

}  // namespace hw::ui
