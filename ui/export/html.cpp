#include "ui/export/html.h"

#include <QBuffer>
#include <algorithm>
#include <array>
#include <numeric>
#include <utility>
#include <vector>

#include "core/base/html_writer.h"
#include "core/base/sort.h"
#include "ui/export/indexed_image.h"
#include "ui/language/language.h"
#include "ui/shared/text.h"

namespace hw::ui::html {

namespace {

constexpr std::array<std::pair<Tone, const char*>, 21> kTones{{{Tone::window, "window"},
                                                               {Tone::panel, "panel"},
                                                               {Tone::panel_border, "border"},
                                                               {Tone::raised, "raised"},
                                                               {Tone::text, "text"},
                                                               {Tone::text_dim, "dim"},
                                                               {Tone::accent, "accent"},
                                                               {Tone::grid, "grid"},
                                                               {Tone::leader, "leader"},
                                                               {Tone::in_sync, "in-sync"},
                                                               {Tone::out_of_sync, "out-of-sync"},
                                                               {Tone::offline, "offline"},
                                                               {Tone::divergent, "divergent"},
                                                               {Tone::adding, "adding"},
                                                               {Tone::good, "good"},
                                                               {Tone::notice, "notice"},
                                                               {Tone::trouble, "trouble"},
                                                               {Tone::loss, "loss"},
                                                               {Tone::loss_fill, "loss-fill"},
                                                               {Tone::quiet, "quiet"},
                                                               {Tone::high_watermark, "hw"}}};

/// The shapes of paintEventGlyph(), which glyph() refers to.
Html symbols() {
  const auto symbol = [](const char* id, const char* shape, Attributes more) {
    more.emplace_back("fill", QStringLiteral("currentColor"));
    return tag("symbol", {{"id", QLatin1String(id)}, {"viewBox", QStringLiteral("-6 -6 12 12")}}, tag(shape, more));
  };
  const auto path = [](const char* d) { return Attributes{{"d", QLatin1String(d)}}; };
  const auto circle = [](const char* r) { return Attributes{{"r", QLatin1String(r)}}; };
  const Html cross = tag("symbol", {{"id", QStringLiteral("g-trouble")}, {"viewBox", QStringLiteral("-6 -6 12 12")}},
                         tag("path", {{"stroke", QStringLiteral("currentColor")}, {"stroke-width", QStringLiteral("2.4")},
                                      {"stroke-linecap", QStringLiteral("round")}, {"d", QStringLiteral("M-3.2-3.2L3.2 3.2M3.2-3.2L-3.2 3.2")}}));
  return tag("svg", {{"width", QStringLiteral("0")}, {"height", QStringLiteral("0")}, {"style", QStringLiteral("position:absolute")},
                     {"aria-hidden", QStringLiteral("true")}},
             element("defs", symbol("g-crown", "path", path("M-5.2-3L-2.4-.4L0-4.6L2.4-.4L5.2-3L4.2 4L-4.2 4Z")) +
                                 symbol("g-quiet", "circle", circle("1.8")) + symbol("g-good", "path", path("M0-4.4L4.6 3.6L-4.6 3.6Z")) +
                                 symbol("g-notice", "circle", circle("4")) + cross + symbol("g-loss", "path", path("M0-5.4L5.4 0L0 5.4L-5.4 0Z"))));
}

}  // namespace

QString toneClass(Tone tone) {
  for (const auto& [known, name] : kTones)
    if (known == tone) return QStringLiteral("t-") + QLatin1String(name);
  return {};
}

QString symbolOf(EventKind kind, EventTone tone) {
  if (row_of(kind).election) return QStringLiteral("g-crown");
  return QStringLiteral("g-") + toneClass(text::tone(tone)).mid(2);
}

Html glyph(EventKind kind, EventTone tone) {
  return tag("svg", {{"class", QStringLiteral("g ") + toneClass(text::tone(tone))}, {"aria-hidden", QStringLiteral("true")}},
             tag("use", {{"href", QLatin1Char('#') + symbolOf(kind, tone)}}, {}));
}

QString page(const QString& title, const Html& body) {
  const Language& language = Language::instance();
  const QString tongue = language.isEnglish() ? QStringLiteral("en") : QString(language.name()).replace(QLatin1Char('_'), QLatin1Char('-'));
  return QString::fromStdString(html_page(Html::made(title).toString().toStdString(), (symbols() + body).toString().toStdString(), tongue.toStdString()));
}

Html table(const TableModel& model, const TableOptions& options) {
  if (model.rowCount() == 0) return {};
  std::vector<int> rows(static_cast<std::size_t>(model.rowCount()));
  std::iota(rows.begin(), rows.end(), 0);
  if (model.rowCount() > options.most) {
    if (options.first_by >= 0) {
      QList<qlonglong> weights;
      for (const int row : rows) weights << model.index(row, options.first_by).data(SortRole).toLongLong();
      stable_sort(rows, [&](int a, int b) { return weights.at(a) > weights.at(b); });
    }
    rows.resize(static_cast<std::size_t>(options.most));
  }
  std::vector<Column> columns = model.columns();
  columns.resize(static_cast<std::size_t>(std::min(options.columns, model.columnCount())));
  Html body;
  for (const int row : rows) {
    Html cells;
    for (int column = 0; column < std::ssize(columns); ++column) {
      const QModelIndex at = model.index(row, column);
      QStringList classes;
      if (model.columns()[static_cast<std::size_t>(column)].numeric) classes << QStringLiteral("n");
      if (const QVariant tone = at.data(ToneRole); tone.isValid()) classes << toneClass(static_cast<Tone>(tone.toInt()));
      if (at.data(BoldRole).toBool()) classes << QStringLiteral("strong");
      Html inner = at.data().toString();
      if (const QString href = options.link && column == 0 ? options.link(row) : QString(); !href.isEmpty()) inner = tag("a", {{"href", href}}, inner);
      cells += element("td", inner, classes.join(QLatin1Char(' ')));
    }
    body += element("tr", cells);
  }
  return wideTable(columns, body);
}

Html wideTable(const std::vector<Column>& columns, const Html& rows) {
  Html head;
  for (const Column& c : columns)
    head += tag("th", {{"scope", QStringLiteral("col")}, {"class", c.numeric ? QStringLiteral("n") : QString()}, {"title", c.tip}}, c.title);
  return wideTable(element("thead", element("tr", head)) + element("tbody", rows));
}

Html wideTable(const Html& rows) { return Html::made(QString::fromStdString(html_table({}, rows.toString().toStdString()))); }

QString dataUrl(const QImage& image) {
  // Qt derives zlib's level from the quality. The default level takes far longer, and saves little on a drawing.
  constexpr int kQuality = 70;
  QBuffer png;
  // With a palette, there is a third of the bytes to compress, and libpng does not try its filters on each row.
  indexedImage(image).save(&png, "PNG", kQuality);
  return QStringLiteral("data:image/png;base64,") + QString::fromLatin1(png.data().toBase64());
}

}  // namespace hw::ui::html
