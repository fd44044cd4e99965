#include "ui/export/compare_page.h"

#include <QApplication>
#include <algorithm>
#include <cmath>

#include "ui/export/html.h"
#include "ui/export/without_window.h"
#include "ui/shared/text.h"
#include "ui/shared/write_output.h"
#include "ui/models/compare_model.h"
#include "ui/export/point_labels.h"

namespace hw::ui {

namespace {

class Page {
  Q_DECLARE_TR_FUNCTIONS(ComparePage)
 public:
  static QString title(const api::CompareTable& t) { return t.name.empty() ? tr("Settings comparison") : tr("%1: settings comparison").arg(text::qs(t.name)); }

  static Html whatWasRun(const api::CompareTable& t) {
    QStringList settings;
    for (const api::Vary& v : t.settings) settings << text::qs(v.name) + QLatin1Char('=') + text::qsList(v.values).join(QLatin1Char(','));
    return element("p", tr("The same commands were run for each combination of %1. Runs per combination: %2.").arg(settings.join(QStringLiteral(", ")), QString::number(t.seeds)));
  }

  /// Combinations that came out the same are one point.
  struct Point {
    double no_writes_s = 0, lost = 0;
    QString name;
    int rows = 0;
    bool present = false;
  };

  static std::vector<Point> pointsOf(const api::CompareTable& table, const CompareModel& model) {
    std::vector<Point> out;
    for (int i = 0; i < model.rowCount(); ++i) {
      const api::Compared& r = table.rows[static_cast<std::size_t>(i)];
      // Its zeros would make it look best.
      if (!r.has_result()) continue;
      const double x = r.mean.no_writes_s, y = r.mean.lost + r.mean.lost_unconfirmed;
      auto found = std::ranges::find_if(out, [&](const Point& p) { return std::abs(p.no_writes_s - x) < 0.05 && std::abs(p.lost - y) < 0.05; });
      if (found == out.end()) found = out.insert(out.end(), Point{x, y, CompareModel::settingsOf(model.row(i))});
      ++found->rows;
      found->present = found->present || r.present;
    }
    for (Point& p : out)
      if (p.rows > 1) p.name = tr("%1 and %2 more").arg(p.name, QString::number(p.rows - 1));
    return out;
  }

  static Html chart(const std::vector<Point>& points) {
    constexpr double kWidth = 900, kHeight = 340, kLeft = 60, kBottom = 40, kTop = 20, kRight = 260;
    double most_x = 1, most_y = 1;
    for (const auto& p : points) most_x = std::max(most_x, p.no_writes_s), most_y = std::max(most_y, p.lost);
    const auto x = [&](double v) { return kLeft + (kWidth - kLeft - kRight) * v / most_x; };
    const auto y = [&](double v) { return kHeight - kBottom - (kHeight - kTop - kBottom) * v / most_y; };
    const auto number = [](double v) { return QString::number(v, 'f', 1); };
    const auto words = [&](double at_x, double at_y, const QString& said, const char* css) {
      return tag("text", {{"x", number(at_x)}, {"y", number(at_y)}, {"class", QLatin1String(css)}}, said);
    };
    const auto line = [&](double x1, double y1, double x2, double y2) {
      return tag("line", {{"x1", number(x1)}, {"y1", number(y1)}, {"x2", number(x2)}, {"y2", number(y2)}, {"class", QStringLiteral("lane")}});
    };
    Html out = line(kLeft, kHeight - kBottom, kWidth - kRight, kHeight - kBottom) + line(kLeft, kTop, kLeft, kHeight - kBottom);
    out += words(kLeft, kHeight - 10, tr("seconds without writes, up to %1").arg(number(most_x)), "axis");
    out += words(4, 12, tr("records lost, up to %1").arg(number(most_y)), "axis");
    // The browser chooses the font, so this is an upper bound for the width of a letter.
    constexpr double kLetterWidth = 7.5, kLineHeight = 16;
    std::vector<LabelledPoint> wanted;
    for (const auto& p : points)
      wanted.push_back({{x(p.no_writes_s), y(p.lost)}, p.present ? 8.0 : 5.0, {kLetterWidth * static_cast<double>(p.name.size()), kLineHeight}});
    const std::vector<PointLabel> labels = placePointLabels(wanted, QRectF(QPointF(kLeft, kTop - 4), QPointF(kWidth, kHeight - kBottom + kLineHeight / 2)));
    for (std::size_t i = 0; i < points.size(); ++i) {
      const auto& p = points[i];
      const QLineF& leader = labels[i].leader;
      if (!leader.isNull()) out += line(leader.x1(), leader.y1(), leader.x2(), leader.y2());
      out += tag("circle", {{"cx", number(x(p.no_writes_s))}, {"cy", number(y(p.lost))}, {"r", p.present ? QStringLiteral("8") : QStringLiteral("5")},
                            {"fill", QStringLiteral("currentColor")}, {"class", html::toneClass(p.lost > 0 ? Tone::loss : Tone::good)}},
                 element("title", p.name));
      if (!labels[i].rect.isEmpty()) out += words(labels[i].rect.left(), labels[i].rect.center().y() + 4, p.name, "name");
    }
    const QString box = QStringLiteral("0 0 %1 %2").arg(kWidth).arg(kHeight);
    return element("figure", tag("svg", {{"viewBox", box}, {"role", QStringLiteral("img")}}, out) +
                                 element("figcaption", tr("Availability versus data loss. The larger point marks the current settings.")));
  }
};

}  // namespace

QString writeComparePage(const api::CompareTable& table, const QString& path) {
  CompareModel model;
  model.show(&table);
  const QString title = Page::title(table);
  const Html body = element("main", element("h1", title) + Page::whatWasRun(table) + html::table(model) + Page::chart(Page::pointsOf(table, model)));
  return writeOutput(path, html::page(title, body).toUtf8());
}

int runComparePage(const api::CompareTable& table, int& argc, char** argv, const std::string& path, std::string* error) {
  fallBackToOffscreen();
  QApplication app(argc, argv);
  Theme::instance().setMode(ThemeMode::light);
  *error = writeComparePage(table, QString::fromStdString(path)).toStdString();
  return error->empty() ? 0 : 1;
}

}  // namespace hw::ui
