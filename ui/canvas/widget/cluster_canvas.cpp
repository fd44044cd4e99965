#include "ui/canvas/widget/cluster_canvas.h"

#include <QAccessible>
#include <QEvent>
#include <QPaintEvent>
#include <QPainter>
#include <algorithm>
#include <cmath>
#include <utility>

#include "ui/canvas/layout/menu.h"
#include "ui/canvas/layout/records_layout.h"
#include "ui/canvas/paint/paint.h"
#include "ui/canvas/widget/canvas_impl.h"
#include "ui/canvas/widget/scroll_bars.h"
#include "ui/language/language.h"

namespace hw::ui {

using namespace canvas;

/// While nothing travels, only figures and lights change, and ten frames a second are as good to the eye.
constexpr int kStillFrameMs = 100;

CanvasImpl::CanvasImpl(ClusterCanvas* canvas) : q(canvas), snapshot(std::make_shared<api::Snapshot>()), fonts(canvas->font()), frame_ms(ClusterCanvas::kFrameMs) {
  clock.start();
  makeBars();
  halo.setSingleShot(true);
  QObject::connect(&halo, &QTimer::timeout, q, qOverload<>(&QWidget::update));
  timer.setTimerType(Qt::PreciseTimer);
  QObject::connect(&timer, &QTimer::timeout, q, [this] { tick(); });
  QObject::connect(&Theme::instance(), &Theme::changed, q, qOverload<>(&QWidget::update));
}

void CanvasImpl::remake() {
  view.size = q->size();
  if (reduced_motion) motion.finish();
  view.motion = reduced_motion ? nullptr : &motion;
  view.consumer = selection.client.consumer;
  scene = makeScene(snapshot, view, fonts);
  // The layout brings the scroll positions into their bounds. The close-up keeps those of the matrix.
  view.scroll_x = scene.layout.view.scroll_x;
  view.scroll_y = scene.layout.view.scroll_y;
  stale = false;
  placeBars();
}

void CanvasImpl::invalidate() {
  stale = true;
  wake();  // Another view can let the axis glide.
  q->update();
}

void CanvasImpl::wake() {
  // Nobody sees a hidden picture move.
  if ((!timer.isActive() || timer.remainingTime() > frame_ms + 2) && q->isVisible() && !q->window()->isMinimized()) {
    last_tick_ms = next_tick_ms = now();
    awaitFrame();
  }
}

void CanvasImpl::awaitFrame() {
  // A timer counts whole milliseconds. Every 16 ms, it would paint more frames than a screen of 60 Hz shows.
  const double period = frame_ms == ClusterCanvas::kFrameMs ? 1000.0 / 60 : frame_ms;
  const double t = now();
  next_tick_ms = std::max(next_tick_ms + period, t + period / 2);
  timer.start(qRound(next_tick_ms - t));
}

void CanvasImpl::tick() {
  awaitFrame();
  emit q->frameStarted();
  const double t = now();
  const bool lights = traffic.advance(t);
  const double passed = t - std::exchange(last_tick_ms, t);
  const bool offsets = motion.advance(passed);
  if (offsets) stale = true;  // The scene holds the place of every record.
  if (opening.progress < 1) {
    constexpr double kOpeningMs = 220;
    opening.progress += std::max(passed, 1.0) / kOpeningMs;
    if (opening.progress >= 1) opening = {};
    return q->update();
  }
  const bool moves = crowns.advance(t) || offsets || (lights && !traffic.tracks().empty());
  if (!std::exchange(fresh, false) && !moves && !lights) return timer.stop();
  expected += nextFrame();
  tellDetail();
  if (!expected.isEmpty()) q->update(expected);
  if (!moves && !motion.isGliding()) timer.start(std::max(frame_ms, kStillFrameMs));
}

void CanvasImpl::refont() {
  // Letters grow a little with the zoom and on a large canvas, for people at the back of a room. Many brokers need the room.
  const double needed = 560 + 120 * static_cast<double>(snapshot->brokers.size());
  const double zoom_part = std::clamp(std::pow(std::max(1.0, view.zoom), 0.25), 1.0, 1.25);
  const double size_part = std::clamp(q->width() / std::max(view.presenting ? 1100.0 : 1450.0, needed), 1.0, 1.5);
  fonts = Fonts(q->font(), std::round(std::min(1.5, zoom_part * size_part) * 20) / 20);
}

void CanvasImpl::showClient(const Selection& client) {
  if (client.kind == Selection::Kind::producer) view.producer = client.client.producer;
  if (client.kind == Selection::Kind::group) view.group = client.group.toStdString();
  if (const api::ConsumerView* consumer = findConsumer(*snapshot, client.client.consumer)) view.group = consumer->group;
}

void CanvasImpl::zoomAt(double zoom, QPointF anchor) {
  ensure();
  if (scene.records) return zoomRecords(zoom / view.zoom);
  zoom = std::clamp(zoom, 0.5, 8.0);
  if (std::abs(zoom - 1) < 0.04) zoom = 1;
  if (zoom == view.zoom) return;
  const Layout& l = scene.layout;
  const double fy = (anchor.y() - l.rows_area.top() + view.scroll_y) / std::max(1.0, l.content_h);
  const double fx = (anchor.x() - l.column_x0) / std::max(1.0, l.content_w);
  view.zoom = zoom;
  refont();
  remake();
  view.scroll_y = fy * scene.layout.content_h - (anchor.y() - scene.layout.rows_area.top());
  view.scroll_x = fx * scene.layout.content_w - (anchor.x() - scene.layout.headers.left());
  showView();
  emit q->viewChanged();
}

void CanvasImpl::scrollBy(double dx, double dy) {
  view.scroll_x += dx;
  view.scroll_y += dy;
  showView();
  emit q->viewChanged();
}

void CanvasImpl::showView() {
  invalidate();
  ensure();
  tellDetail();
}

void CanvasImpl::tellDetail() {
  if (const api::RecordsWanted look = scene.records ? scene.records->wanted : api::RecordsWanted{}; !(look == looked)) {
    looked = look;
    emit q->recordsWanted(look);
  }
}

ClusterCanvas::ClusterCanvas(QWidget* parent) : QWidget(parent), d_(std::make_unique<CanvasImpl>(this)) {
  qRegisterMetaType<hw::ui::Selection>();
  qRegisterMetaType<hw::Command>();
  qRegisterMetaType<std::vector<hw::TopicPartition>>();
  setFocusPolicy(Qt::StrongFocus);
  setMouseTracking(true);
  setAttribute(Qt::WA_OpaquePaintEvent);
  inEveryLanguage(this, [this] {
    setAccessibleName(tr("Cluster"));
    setAccessibleDescription(tr("Columns are brokers, rows are partitions, and each cell is a replica."));
  });
  installCanvasAccessibility(this);
}

ClusterCanvas::~ClusterCanvas() = default;

void ClusterCanvas::apply(std::shared_ptr<const api::Snapshot> s) {
  if (!s) return;
  if (s->cluster != d_->snapshot->cluster) {  // its numbers mean others now, and how closely the old one was looked at means nothing
    d_->view.records = {};
    d_->view.pointed = kNoBroker;
    d_->view.producer = ProducerIndex{-1};
    d_->view.group.reset();
    d_->motion.finish();
    d_->view.scroll_x = d_->view.scroll_y = 0;
    if (std::exchange(d_->view.zoom, 1) != 1) d_->refont();
    d_->invalidate();
  }
  const std::shared_ptr<const api::Snapshot> before = std::exchange(d_->snapshot, std::move(s));
  const api::Snapshot& after = *d_->snapshot;
  if (!d_->reduced_motion) d_->crowns.startCopies(*before, after, d_->now());
  d_->traffic.apply(after, d_->now(), d_->view.show_control);
  // A real client that has just connected is the one that its user looks for.
  const auto is_new = [](const auto& client, const auto* known) { return client.real && client.running && !(known && known->running); };
  for (const api::ProducerView& producer : after.producers)
    if (is_new(producer, findProducer(*before, producer.index))) d_->view.producer = producer.index;
  for (const api::ConsumerView& consumer : after.consumers)
    if (is_new(consumer, findConsumer(*before, consumer.index))) d_->view.group = consumer.group;
  d_->stale = true;
  if (before->brokers.size() != after.brokers.size()) {
    d_->refont();
    d_->invalidate();
  }
  if (d_->view.held.broker.v >= 0 && !d_->lag_dragging) {
    const api::BrokerView* b = findBroker(*d_->snapshot, d_->view.held.broker);
    if (!b || b->lag == d_->view.held.lag || d_->now() - d_->held_since_ms > 1500) d_->view.held = {};
  }
  // The next tick paints this one too: two paintings a frame would show nothing more.
  d_->fresh = true;
  const bool only_time_passed = !after.paused && after.tempo >= 1 && before->cluster == after.cluster && before->now < after.now &&
                                before->events == after.events && before->caption == after.caption;
  if (only_time_passed && d_->timer.isActive() && d_->traffic.tracks().empty()) return;
  d_->ensure();
  d_->tellDetail();
  d_->wake();
  if (!d_->timer.isActive()) d_->invalidate();
}

void ClusterCanvas::select(const Selection& s) { d_->choose(s, false); }
void ClusterCanvas::share(Selected& selected) {
  connect(this, &ClusterCanvas::selectionChanged, &selected, &Selected::choose);
  connect(&selected, &Selected::changed, this, &ClusterCanvas::select);
}
const Selection& ClusterCanvas::selection() const { return d_->selection; }
void ClusterCanvas::mark(std::vector<Selection> things) {
  d_->marked = std::move(things);
  for (const Selection& thing : d_->marked) d_->showClient(thing);
  d_->invalidate();
}
const std::vector<Selection>& ClusterCanvas::marked() const { return d_->marked; }

void ClusterCanvas::reveal(const Selection& s) {
  using K = Selection::Kind;
  d_->ensure();
  const Layout& l = d_->scene.layout;
  double dx = 0, dy = 0;
  const bool of_partition = s.kind == K::partition || s.kind == K::replica || s.kind == K::record;
  if (const int row = of_partition ? l.rowOf(s.partition) : -1; row >= 0) {
    const double top = l.rowY(row), bottom = top + l.rows[static_cast<std::size_t>(row)].h;
    // One row of what stands around it, where it was out of sight.
    if (top < l.rows_area.top()) dy = top - l.row_h - l.rows_area.top();
    if (bottom > l.rows_area.bottom()) dy = bottom + l.row_h - l.rows_area.bottom();
  }
  if (const int column = s.kind == K::broker || s.kind == K::replica || s.kind == K::record ? l.columnOf(s.broker) : -1; column >= 0) {
    const double left = l.columnX(column), right = left + l.column_w;
    if (right > l.rows_area.right()) dx = right + l.column_gap - l.rows_area.right();
    if (left < l.rows_area.left()) dx = left - l.column_gap - l.rows_area.left();
  }
  if (dx != 0 || dy != 0) d_->scrollBy(dx, dy);
}

void ClusterCanvas::setCompared(canvas::Compared compared) {
  d_->view.compared = std::move(compared);
  d_->stale = d_->fresh = true;
  d_->wake();
  if (!d_->timer.isActive()) update();
}

void ClusterCanvas::lookAs(const ClusterCanvas& other) {
  other.d_->ensure();
  const canvas::ViewState& seen = other.d_->view;
  if (d_->view.records != seen.records || d_->view.records_from != seen.records_from || d_->view.records_zoom != seen.records_zoom) {
    d_->view.records = seen.records;
    d_->view.records_from = seen.records_from;
    d_->view.records_zoom = seen.records_zoom;
    d_->invalidate();
  }
  setShowDetails(seen.details);
  setPresenting(seen.presenting);
  setReducedMotion(other.reducedMotion());
  const Layout& theirs = other.d_->scene.layout;
  if (d_->view.zoom != theirs.view.zoom) {
    d_->view.zoom = theirs.view.zoom;
    d_->refont();
    d_->invalidate();
  }
  d_->ensure();
  const Layout& mine = d_->scene.layout;
  // By share, since one side may have more rows, or more room, than the other.
  const auto share = [](double scroll, double most, double mine_most) { return most > 0 ? scroll / most * mine_most : 0; };
  const double y = share(theirs.view.scroll_y, theirs.max_scroll_y, mine.max_scroll_y);
  const double x = share(theirs.view.scroll_x, theirs.max_scroll_x, mine.max_scroll_x);
  if (std::abs(y - mine.view.scroll_y) < 1 && std::abs(x - mine.view.scroll_x) < 1) return;
  d_->view.scroll_y = y;
  d_->view.scroll_x = x;
  d_->showView();
}

void ClusterCanvas::setZoom(double zoom) { d_->zoomAt(zoom, QRectF(rect()).center()); }
double ClusterCanvas::zoom() const { return d_->view.zoom; }
void ClusterCanvas::zoomIn() { setZoom(zoom() * 1.25); }
void ClusterCanvas::zoomOut() { setZoom(zoom() / 1.25); }
void ClusterCanvas::zoomFit() {
  if (d_->scene.records) return d_->fitRecords();
  d_->view.scroll_x = d_->view.scroll_y = 0;
  setZoom(1);
  d_->invalidate();
}

void ClusterCanvas::setRecentChanges(std::shared_ptr<const explain::RecentChanges> changes) {
  if (changes && !d_->reduced_motion) d_->crowns.start(d_->view.changes.get(), *changes, d_->now());
  d_->view.changes = std::move(changes);
  d_->invalidate();
}

void ClusterCanvas::setOffersComparison(bool on) {
  if (std::exchange(d_->view.offers_comparison, on) != on) d_->invalidate();
}

void ClusterCanvas::setSpotlight(std::shared_ptr<const Spotlight> spotlight) {
  d_->view.spotlight = std::move(spotlight);
  d_->invalidate();
}

void CanvasImpl::setOption(bool& option, bool on) {
  if (std::exchange(option, on) == on) return;
  refont();
  invalidate();
}

void ClusterCanvas::setShowDetails(bool on) {
  if (on == showDetails()) return;
  d_->setOption(d_->view.details, on);
  emit detailsChanged(on);
}
void ClusterCanvas::setShowControl(bool on) { d_->setOption(d_->view.show_control, on); }
void ClusterCanvas::setShowInternal(bool on) { d_->setOption(d_->view.show_internal, on); }
void ClusterCanvas::setFoldIdentical(bool on) { d_->setOption(d_->view.fold, on); }
void ClusterCanvas::setShowButtons(bool on) { d_->setOption(d_->view.buttons, on); }
std::shared_ptr<const explain::RecentChanges> ClusterCanvas::recentChanges() const { return d_->view.changes; }
void ClusterCanvas::setShowSides(bool on) { d_->setOption(d_->view.sides, on); }
void ClusterCanvas::setPresenting(bool on) { d_->setOption(d_->view.presenting, on); }
void ClusterCanvas::setHidesPredictions(bool on) { d_->setOption(d_->view.hides_predictions, on); }
bool ClusterCanvas::showDetails() const { return d_->view.details; }
void ClusterCanvas::setReducedMotion(bool on) {
  if (d_->reduced_motion == on) return;
  d_->reduced_motion = on;
  d_->invalidate();
}
void ClusterCanvas::setFrameMs(int ms) { d_->frame_ms = ms; }
void ClusterCanvas::setFilmTime(double ms) { d_->film_ms = ms; }
int ClusterCanvas::frameMs() const { return d_->frame_ms; }
bool ClusterCanvas::waits() const { return d_->snapshot->caption && d_->snapshot->caption->waits; }
bool ClusterCanvas::showControl() const { return d_->view.show_control; }
bool ClusterCanvas::showInternal() const { return d_->view.show_internal; }
bool ClusterCanvas::foldIdentical() const { return d_->view.fold; }
bool ClusterCanvas::reducedMotion() const { return d_->reduced_motion; }

QSize ClusterCanvas::sizeHint() const { return {1180, 640}; }
QSize ClusterCanvas::minimumSizeHint() const { return {480, 180}; }

void ClusterCanvas::announce(const QString& sentence) {
  setAccessibleDescription(sentence);
  QAccessibleEvent alert(this, QAccessible::Alert);
  QAccessible::updateAccessibility(&alert);
}

void ClusterCanvas::resizeEvent(QResizeEvent* e) {
  QWidget::resizeEvent(e);
  d_->refont();
  d_->showView();
}

void ClusterCanvas::changeEvent(QEvent* e) {
  QWidget::changeEvent(e);
  if (e->type() == QEvent::FontChange || e->type() == QEvent::LanguageChange) {
    d_->refont();
    d_->invalidate();
  }
}

void ClusterCanvas::paintEvent(QPaintEvent* e) {
  QPainter p(this);
  d_->paintFrame(p, e->region());
  if (e->region() == rect()) d_->wake();  // what moves did not while it was hidden
}

void ClusterCanvas::paintScene(QPainter& p, QRectF target, const PictureTaker& taker) {
  d_->motion.finish();
  d_->remake();
  p.save();
  const double scale = std::min(target.width() / std::max(1, width()), target.height() / std::max(1, height()));
  p.setClipRect(target, Qt::IntersectClip);
  if (!taker) p.fillRect(target, toneColor(Tone::canvas));
  p.translate(target.left() + (target.width() - width() * scale) / 2, target.top() + (target.height() - height() * scale) / 2);
  p.scale(scale, scale);
  d_->compose(false);
  if (taker)
    taker(d_->frame, p.transform());
  else
    paintPicture(p, d_->frame);
  for (MarkedScrollBar* bar : {d_->bars.rows, d_->bars.columns, d_->bars.records})
    if (!bar->isHidden()) bar->render(&p, bar->pos(), {}, QWidget::DrawChildren);
  p.restore();
}

}  // namespace hw::ui
