#include "ui/canvas/widget/scroll_bars.h"

#include <QPainter>
#include <QSignalBlocker>
#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include "ui/canvas/layout/records_layout.h"
#include "ui/canvas/paint/paint.h"
#include "ui/canvas/widget/canvas_impl.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/language/language.h"

namespace hw::ui {

using namespace canvas;

std::vector<ScrollMark> troubleMarks(const api::Snapshot& s, const Layout& l) {
  const int n = std::max(1, static_cast<int>(l.scroll_bar.height()));
  std::vector<explain::PartitionStatus> worst(static_cast<std::size_t>(n), explain::PartitionStatus::none);
  std::set<int> differing;
  for (const Row& row : l.rows) {
    const api::PartitionView* part = partitionOf(s, row);
    if (!part) continue;
    explain::PartitionStatus& there = worst[static_cast<std::size_t>(std::clamp(static_cast<int>(row.y / l.content_h * n), 0, n - 1))];
    there = std::max(there, explain::status_of(*part));
    const PartitionDifference* difference = l.view.compared.of(part->id);
    if (difference && (difference->what & ~differs::quiet) != 0) differing.insert(static_cast<int>(&there - worst.data()));
  }
  std::vector<ScrollMark> out;
  for (const int y : differing) out.push_back({y, 1, Tone::differs});
  for (int y = 0; y < n; ++y)
    if (const explain::PartitionStatus t = worst[static_cast<std::size_t>(y)]; t >= explain::PartitionStatus::at_min_isr)
      out.push_back({y, 0.25 + 0.15 * (static_cast<int>(t) - static_cast<int>(explain::PartitionStatus::unknown)), rowTroubleTone(t), t >= explain::PartitionStatus::unclean ? 255 : 110});
  return out;
}

MarkedScrollBar::MarkedScrollBar(Qt::Orientation orientation, QWidget* parent) : QScrollBar(orientation, parent) {
  setCursor(Qt::ArrowCursor);
  hide();
  connect(this, &QScrollBar::valueChanged, this, [this](int value) { emit scrolled(value * unit_); });
}

void MarkedScrollBar::follow(const QRectF& place, double at, double most, double shown) {
  if (isHidden() == !place.isEmpty()) setVisible(!place.isEmpty());
  if (place.isEmpty()) return;
  if (const QRect r = place.toRect(); r != geometry()) setGeometry(r);
  if (isSliderDown()) return;  // what moves meanwhile must not move it under the hand
  const QSignalBlocker quiet(this);
  unit_ = std::max(1.0, most / 1e9);
  const auto whole = [this](double x) { return static_cast<int>(std::lround(x / unit_)); };
  setRange(0, whole(most));
  setPageStep(std::max(1, whole(shown)));
  setSingleStep(std::max(1, whole(shown / 10)));
  setValue(whole(at));
}

void MarkedScrollBar::setMarks(std::function<std::vector<ScrollMark>()> marks) {
  ask_ = std::move(marks);
  update();
}

void MarkedScrollBar::paintEvent(QPaintEvent* event) {
  {
    QPainter p(this);
    p.fillRect(rect(), toneColor(Tone::raised));
  }
  QScrollBar::paintEvent(event);
  if (ask_) marks_ = std::exchange(ask_, nullptr)();
  QPainter p(this);
  for (const ScrollMark& m : marks_) {
    const double w = width() * m.share;
    p.fillRect(QRectF(width() - w, m.at, w, 2), withAlpha(toneColor(m.tone), m.alpha));
  }
}

// --- of the canvas ----------------------------------------------------------------------------------------------------------

void CanvasImpl::makeBars() {
  bars = {new MarkedScrollBar(Qt::Vertical, q), new MarkedScrollBar(Qt::Horizontal, q), new MarkedScrollBar(Qt::Horizontal, q)};
  inEveryLanguage(q, [this] {
    bars.rows->setAccessibleName(CanvasText::tr("Scroll the partitions"));
    bars.columns->setAccessibleName(CanvasText::tr("Scroll the brokers"));
    bars.records->setAccessibleName(CanvasText::tr("Scroll the records"));
  });
  QObject::connect(bars.rows, &MarkedScrollBar::scrolled, q, [this](double at) { scrollBy(0, at - view.scroll_y); });
  QObject::connect(bars.columns, &MarkedScrollBar::scrolled, q, [this](double at) { scrollBy(at - view.scroll_x, 0); });
  QObject::connect(bars.records, &MarkedScrollBar::scrolled, q, [this](double at) {
    ensure();
    if (const auto& r = scene.records) scrollRecords(static_cast<double>(r->start) + at - static_cast<double>(r->scale.axis.window().first));
  });
}

void CanvasImpl::placeBars() {
  const Layout& l = scene.layout;
  bars.rows->follow(l.scroll_bar, l.view.scroll_y, l.max_scroll_y, l.rows_area.height());
  if (!l.scroll_bar.isEmpty()) bars.rows->setMarks([this] { return troubleMarks(*snapshot, scene.layout); });
  bars.columns->follow(l.scroll_bar_x, l.view.scroll_x, l.max_scroll_x, l.scroll_bar_x.width());
  if (!scene.records) return bars.records->hide();
  const RecordsLayout& r = *scene.records;
  const AxisSpan window = r.scale.axis.window();
  const auto shown = static_cast<double>(window.end - window.first);
  bars.records->follow(r.scroll_bar, static_cast<double>(window.first - r.start), std::max(0.0, static_cast<double>(r.end - r.start) - shown), shown);
}

}  // namespace hw::ui
