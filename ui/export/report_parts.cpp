// The report's timeline, picture and tables.
#include <QImage>
#include <QPainter>
#include <QRegularExpression>
#include <QResizeEvent>
#include <QVBoxLayout>
#include <algorithm>
#include <cmath>

#include "ui/export/film_scene.h"
#include "ui/export/html.h"
#include "ui/export/report.h"
#include "ui/export/picture_analyses.h"
#include "ui/export/svg_picture.h"
#include "ui/map/census.h"
#include "ui/map/map_legend.h"
#include "ui/map/map_picture.h"
#include "ui/models/cluster_models.h"
#include "ui/models/processing_model.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"
#include "ui/theme/theme_for.h"
#include "ui/timebar/bar_marks.h"

namespace hw::ui {

using text::qs;

namespace {

// The timeline, in units of its drawing.
constexpr double kWidth = 1240, kNames = 150, kRight = 12, kLane = 30, kScale = 22, kMark = 13;

QString n(double value) { return QString::number(value, 'f', 1); }

Html line(double x1, double y1, double x2, double y2, const char* css_class) {
  return tag("line", {{"class", QLatin1String(css_class)}, {"x1", n(x1)}, {"y1", n(y1)}, {"x2", n(x2)}, {"y2", n(y2)}});
}

Html label(double x, double y, const QString& words, const char* css_class, const char* anchor = "start") {
  return tag("text", {{"class", QLatin1String(css_class)}, {"x", n(x)}, {"y", n(y)}, {"text-anchor", QLatin1String(anchor)}}, words);
}

/// What says so when it is pointed at.
Html tipped(const QString& tip, const Html& drawing, const QString& css_class = {}) { return element("g", element("title", tip) + drawing, css_class); }

}  // namespace

/// One branch alone needs no name.
double Report::namesWidth() const { return s_->time.branches.size() < 2 ? 24 : kNames; }

double Report::xOf(Time t) const {
  return namesWidth() + (kWidth - namesWidth() - kRight) * static_cast<double>((t - first_).us) / static_cast<double>((last_ - first_).us);
}

Html Report::timelineScale(double height) const {
  Html out;
  const Duration step = timeStep(static_cast<double>((last_ - first_).us) / (kWidth - namesWidth() - kRight), 90);
  for (std::int64_t t = (first_.us + step.us - 1) / step.us * step.us; t <= last_.us; t += step.us) {
    QString words = text::clock(Time{t});
    if (step.us >= 1000000) words = words.section(QLatin1Char('.'), 0, 0);
    out += line(xOf(Time{t}), kScale - 4, xOf(Time{t}), height, "tick") + label(xOf(Time{t}), 12, words, "axis", t + step.us / 2 > last_.us ? "end" : "middle");
  }
  return out;
}

// As the time bar draws it: where marks would lie on each other, the loudest stands for them all.
Html Report::timelineMarks(const api::BranchView& b, double y) const {
  if (!b.marks) return {};
  Html out;
  for (const auto& [mark, stands_for] : loudestMarks(*b.marks, Time{}, kNever, [this](Time t) { return xOf(t); }, kMark * 0.6)) {
    const Event* e = mark->at <= s_->now ? events_.find(mark->seq) : nullptr;
    QString tip = text::clock(mark->at) + QStringLiteral("  ") + (e && e->kind == mark->kind ? text::title(*e) : text::kindLabel(mark->kind));
    if (stands_for > 1) tip += QLatin1Char('\n') + tr("and %n more nearby", nullptr, stands_for - 1);
    const Html sign = tag("use", {{"href", QLatin1Char('#') + html::symbolOf(mark->kind, mark->tone)}, {"x", n(xOf(mark->at) - kMark / 2)},
                                  {"y", n(y - kMark / 2)}, {"width", n(kMark)}, {"height", n(kMark)}});
    const Html drawn = tipped(tip, sign, html::toneClass(text::tone(mark->tone)));
    out += e ? eventLink(mark->seq, drawn) : drawn;
  }
  return out;
}

Html Report::timelineLane(const api::BranchView& b, double y) const {
  const bool shown = b.id == s_->time.branch;
  const QString name = branchName(b);
  // The drawing cannot measure text; this much fits.
  constexpr int kLetters = 22;
  Html out;
  if (s_->time.branches.size() > 1)
    out += tipped(name, label(0, y + 4, name.size() > kLetters ? name.left(kLetters - 1) + QChar(0x2026) : name, "name"));
  const Time from = b.parent.v < 0 ? b.begin : b.fork;
  out += line(xOf(from), y, xOf(b.end), y, shown ? "lane shown" : "lane");
  if (shown)
    for (const auto& c : commands_)
      if (c.at >= first_) out += tipped(text::clock(c.at) + QStringLiteral("  ") + c.line, line(xOf(c.at), y - 11, xOf(c.at), y - 5, "command"));
  return out + timelineMarks(b, y);
}

Html Report::timeline() const {
  if (!s_->time.recorded || s_->time.branches.empty()) return {};
  const auto& branches = s_->time.branches;
  const double height = kScale + kLane * static_cast<double>(branches.size()) + 6;
  const auto laneY = [&](BranchId id) {
    double y = kScale + kLane * 0.5 + 2;
    for (const auto& b : branches) {
      if (b.id == id) return y;
      y += kLane;
    }
    return 0.0;
  };
  Html out = timelineScale(height);
  for (const auto& b : branches)
    if (b.parent.v >= 0 && laneY(b.parent) > 0) out += line(xOf(b.fork), laneY(b.parent), xOf(b.fork), laneY(b.id), "lane");
  out += line(xOf(s_->now), kScale - 4, xOf(s_->now), height, "now");
  for (const auto& b : branches) out += timelineLane(b, laneY(b.id));
  const Html drawing = tag("svg", {{"viewBox", QStringLiteral("0 0 %1 %2").arg(n(kWidth), n(height))}, {"role", QStringLiteral("img")},
                                   {"aria-label", tr("Timeline")}}, out);
  return element("figure",
                 tag("div", {{"style", QStringLiteral("padding:10px 14px 4px")}}, drawing) +
                     element("figcaption", tr("The dashed line marks the moment shown. Ticks above a line are commands. Hover over a marker for details.")),
                 QStringLiteral("line"));
}

// --- the picture --------------------------------------------------------------------------------------------------------------

Html Report::pictureOf(bool dark) const {
  const ThemeFor theme(dark);
  if (map::suits(*s_)) return mapPng(dark);
  ClusterCanvas canvas;
  canvas.setShowButtons(false);
  std::size_t rows = 0;
  for (const auto& t : s_->topics)
    if (!t->internal) rows += t->partitions.size() + 1;
  // A few rows would be lost in a large picture.
  canvas.resize(1240, static_cast<int>(std::min<std::size_t>(744, 340 + rows * 60)));
  QResizeEvent resized(canvas.size(), {});
  QCoreApplication::sendEvent(&canvas, &resized);
  canvas.setReducedMotion(true);
  canvas.apply(s_);
  return isDense(*s_) ? picturePng(canvas, dark) : pictureSvg(canvas, dark);
}

Html Report::picturePng(ClusterCanvas& canvas, bool dark) const {
  QImage image(canvas.size() * 2, QImage::Format_RGB32);
  QPainter painter(&image);
  canvas.paintScene(painter, QRectF(image.rect()));
  painter.end();
  return imageOf(image, dark);
}

/// Of many brokers, with what its marks mean.
Html Report::mapPng(bool dark) const {
  QWidget page;
  auto* column = new QVBoxLayout(&page);
  auto* picture = new MapPicture(&page);
  column->addWidget(picture, 1);
  column->addWidget(new MapLegend(&page));
  page.resize(1240, 640);
  picture->show(s_, map::census(*s_));
  QImage image(page.size(), QImage::Format_RGB32);
  image.fill(Theme::instance().color(Tone::window));
  page.render(&image, {}, {}, QWidget::DrawChildren);
  return imageOf(image, dark);
}

Html Report::imageOf(const QImage& image, bool dark) const {
  return tag("img", {{"class", dark ? QStringLiteral("dark") : QStringLiteral("light")}, {"style", QStringLiteral("width:100%")},
                     {"alt", tr("The cluster at %1").arg(text::clock(s_->now))},
                     {"src", html::dataUrl(image)}});
}

Html Report::pictureSvg(ClusterCanvas& canvas, bool dark) const {
  QString svg = svgPicture(canvas.size(), {}, [&](QPainter& painter) { canvas.paintScene(painter, QRectF(QPointF(), QSizeF(canvas.size()))); });
  // Inside of HTML a drawing needs no names of its languages, and its own names must not meet those of the other drawing.
  svg.remove(0, svg.indexOf(QLatin1Char('>'), svg.indexOf(QLatin1String("<svg"))) + 1);
  svg.truncate(svg.lastIndexOf(QLatin1String("</svg>")));
  svg.replace(QLatin1String("xlink:href"), QLatin1String("href"));
  const QString own = dark ? QStringLiteral("d-") : QStringLiteral("l-");
  svg.replace(QLatin1String(" id=\""), QLatin1String(" id=\"") + own).replace(QLatin1String("url(#"), QLatin1String("url(#") + own);
  svg.replace(QLatin1String("href=\"#"), QLatin1String("href=\"#") + own);
  static const QRegularExpression heading(QStringLiteral("<(title|desc)>[^<]*</\\1>"));
  svg.remove(heading);
  return tag("svg", {{"class", dark ? QStringLiteral("dark") : QStringLiteral("light")},
                     {"viewBox", QStringLiteral("0 0 %1 %2").arg(canvas.width()).arg(canvas.height())}, {"role", QStringLiteral("img")},
                     {"aria-label", tr("The cluster at %1").arg(text::clock(s_->now))}}, Html::made(svg));
}

Html Report::picture() const {
  if (s_->brokers.empty()) return {};
  return element("figure", pictureOf(false) + pictureOf(true) + element("figcaption", tr("The cluster at %1").arg(text::clock(s_->now))));
}

// --- tables -------------------------------------------------------------------------------------------------------------------

Html Report::replicas() const {
  const auto td = [](const QString& words, const QString& css_class = {}) { return element("td", words, css_class); };
  const QString num = QStringLiteral("n");
  Html rows;
  int count = 0;
  for (const auto& t : s_->topics)
    for (const auto& p : t->partitions)
      for (const auto& r : p->replicas) {
        if (t->internal) continue;
        if (++count > kReplicasMax) continue;
        QStringList epochs;
        for (const auto& e : r.epochs) epochs << tr("%1 from %2").arg(QString::number(e.epoch.v), text::number(e.start.v));
        const QString role = canvas::replicaStatusWord(r.status());
        const Tone tone = canvas::replicaStatusTone(r);
        const bool differs = r.divergent_from.v >= 0;
        rows += element("tr", td(qs(p->name), QStringLiteral("strong")) + td(QString::number(r.broker.v), num) + td(role, html::toneClass(tone)) +
                                                  td(text::number(r.leo.v), num) + td(text::number(r.hw.v), num) +
                                                  td(text::number(r.behind), r.behind > 0 ? num + QStringLiteral(" t-notice") : num) +
                                                  td(differs ? text::number(r.divergent_from.v) : QString(), differs ? num + QStringLiteral(" t-divergent") : num) +
                                                  td(epochs.join(QStringLiteral(", "))));
      }
  if (rows.isEmpty()) return {};
  Html out = html::wideTable({{tr("Partition")}, {tr("Broker"), {}, true}, {tr("State")}, {tr("Log end"), {}, true}, {tr("High watermark"), {}, true},
                              {tr("Lag"), {}, true}, {tr("Diverges at offset"), {}, true}, {tr("Leader epochs")}}, rows);
  if (count > kReplicasMax) out += element("p", tr("%n more replica(s) omitted.", nullptr, count - kReplicasMax), QStringLiteral("dim"));
  return out;
}

Html Report::tables() const {
  Html out;
  const auto addHtml = [&out](const QString& name, const Html& table) {
    if (!table.isEmpty()) out += element("h3", name) + table;
  };
  const auto add = [&](const QString& name, auto&& model, const html::TableOptions& options = {}) {
    model.apply(*s_);
    addHtml(name, html::table(model, options));
    if (const int left = model.rowCount() - options.most; left > 0) out += element("p", tr("%n more row(s) omitted.", nullptr, left), QStringLiteral("dim"));
  };
  add(tr("Delivery report by producer"), LedgerModel(), {.first_by = LedgerModel::lost});
  LostModel lost;
  html::TableOptions elections;
  elections.link = [&](int row) {
    const std::int64_t seq = lost.row(row).election;
    return eventLink(EventSeq{seq}, {}).isEmpty() ? QString() : QStringLiteral("#e%1").arg(seq);
  };
  add(tr("Lost records"), lost, elections);
  add(tr("Delivery report by consumer group"), ProcessingModel());
  // A report has no what-if results, and their empty columns would read as "nothing would be lost".
  add(tr("Partitions"), PartitionModel(), {.columns = PartitionModel::would_lose, .first_by = PartitionModel::state});
  addHtml(tr("Replicas"), replicas());
  add(tr("Brokers"), BrokerModel(), {.columns = BrokerModel::offline_if});
  add(tr("Topics"), TopicModel());
  add(tr("Consumer groups"), GroupModel());
  add(tr("Consumers"), MemberModel());
  return out;
}

}  // namespace hw::ui
