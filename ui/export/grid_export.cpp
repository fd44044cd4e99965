#include "ui/export/grid_export.h"

#include <QAbstractTextDocumentLayout>
#include <QBuffer>
#include <QPainter>
#include <QTextDocument>
#include <algorithm>

#include "core/explain/grid_document.h"
#include "ui/export/html.h"
#include "ui/language/core_text.h"
#include "ui/shared/write_output.h"

namespace hw::ui {
namespace {

std::string inWindowLanguage(const Text& text) { return coreSaid(text).toStdString(); }

/// It is light in both themes, as a document is. These three tones are the same in each.
QImage gridPicture(const explain::GridSheet& sheet) {
  constexpr int kScale = 2;
  const Theme& theme = Theme::instance();
  QTextDocument document;
  document.setDocumentMargin(24);
  document.setDefaultStyleSheet(
      QStringLiteral("table { border-collapse: collapse; } th, td { padding: 6px; border: 1px solid %1; }")
          .arg(theme.color(Tone::on_slab_dim).name()));
  document.setHtml(gridSection(sheet).toString());
  // In a narrower table, headings would break within words.
  qsizetype longest_name = 0;
  for (const explain::SheetRow& row : sheet.rows) longest_name = std::max(longest_name, coreSaid(explain::full_name(row)).size());
  document.setTextWidth(
      static_cast<double>(200 + 9 * longest_name + 110 * std::ssize(sheet.columns) + 90 * std::ssize(sheet.cost_titles)));
  QImage image(document.size().toSize() * kScale, QImage::Format_RGB32);
  image.fill(theme.color(Tone::on_solid));
  QPainter painter(&image);
  painter.scale(kScale, kScale);
  QAbstractTextDocumentLayout::PaintContext context;
  context.palette.setColor(QPalette::Text, theme.color(Tone::on_waiting));
  document.documentLayout()->draw(&painter, context);
  return image;
}

}  // namespace

QString gridMarkdown(const explain::GridSheet& sheet) {
  return QString::fromStdString(explain::grid_markdown(sheet, inWindowLanguage));
}

Html gridSection(const explain::GridSheet& sheet) {
  return element("main", Html::made(QString::fromStdString(explain::grid_html(sheet, inWindowLanguage))));
}

QString writeGrid(const explain::GridSheet& sheet, const QString& path) {
  if (!path.endsWith(QLatin1String(".png"), Qt::CaseInsensitive))
    return writeOutput(path, html::page(coreSaid(sheet.title), gridSection(sheet)).toUtf8());
  QBuffer buffer;
  if (!gridPicture(sheet).save(&buffer, "PNG")) return QStringLiteral("%1: the picture could not be encoded").arg(path);
  return writeOutput(path, buffer.data());
}

}  // namespace hw::ui
