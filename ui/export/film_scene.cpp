#include "ui/export/film_scene.h"

#include <QCoreApplication>
#include <QPainter>
#include <QPushButton>
#include <QResizeEvent>
#include <QScrollBar>
#include <utility>

#include "ui/canvas/paint/paint.h"
#include "ui/export/picture_analyses.h"
#include "ui/map/cluster_map.h"

namespace hw::ui {
namespace {

constexpr QSize kPhoneSize(480, 520);

}  // namespace

FilmScene::FilmScene(QSize size, FilmView view) : size_(size), view_(view) {
  canvas_.setReducedMotion(true);
  canvas_.setShowButtons(false);
  if (const ClusterCanvas* like = view.like) {
    canvas_.setShowControl(like->showControl());
    canvas_.setShowInternal(like->showInternal());
    canvas_.setFoldIdentical(like->foldIdentical());
  }
  // A slide keeps the proportions of a small window, so that its text can be read from far away.
  setLayoutWidth(std::max(kSceneWidth, size.width() * 2 / 3));
}

FilmScene::~FilmScene() = default;

void FilmScene::setLayoutWidth(int width) {
  canvas_.resize(width, size_.height() * width / size_.width());
  // A widget that is never shown gets no such event.
  QResizeEvent resized(canvas_.size(), {});
  QCoreApplication::sendEvent(&canvas_, &resized);
}

void FilmScene::addPhoneScene() {
  phone_ = std::make_unique<FilmScene>(kPhoneSize, FilmView{.map = false});
  phone_->is_phone_ = true;
  phone_->canvas_.setShowSides(false);
  phone_->setLayoutWidth(kPhoneSize.width());
}

QRectF FilmScene::clientCards() const {
  QRectF card;
  for (const QString& id : map_ ? QStringList() : client_ids_) card |= canvas_.controlRect(id);
  const double scale = static_cast<double>(size_.width()) / canvas_.width();
  return {card.topLeft() * scale, card.size() * scale};
}

void FilmScene::show(const std::shared_ptr<const api::Snapshot>& snapshot, std::shared_ptr<const explain::RecentChanges> changes,
                     const ShownTargets& targets) {
  if (phone_) phone_->show(snapshot, changes, targets);
  const Selection subject = targets.things.empty() ? Selection{} : targets.things.front();
  // A step about one client compares it with the others of its kind.
  const auto name_cards = [this](const char* kind, const auto& clients, bool has_subject) {
    for (const auto& client : clients)
      if (has_subject) client_ids_ << QString::fromStdString(kind + client.name);
  };
  client_ids_.clear();
  name_cards("producer/", snapshot->producers, subject.kind == Selection::Kind::producer);
  name_cards("consumer/", snapshot->consumers, subject.kind == Selection::Kind::consumer);
  is_dense_ = ui::isDense(*snapshot);
  if (std::exchange(shown_at_, snapshot->now) != snapshot->now) ++frames_;
  canvas_.setFilmTime(frames_ * 1000.0 / kFilmFramesPerSecond);
  canvas_.apply(snapshot);
  if (view_.like != nullptr) {
    canvas_.lookAs(*view_.like);
    canvas_.setReducedMotion(true);
    canvas_.select(view_.like->selection());
  } else {
    canvas_.showRecords(targets.records);
    canvas_.mark(targets.things);
    if (is_phone_) canvas_.reveal(subject);
  }
  canvas_.setRecentChanges(changes);
  if (canvas_.recordsShown().topic.v >= 0 || !view_.map.value_or(map::suits(*snapshot))) return map_.reset();
  showMap(snapshot);
  map_->picture().setRecentChanges(std::move(changes), false);
}

void FilmScene::showMap(const std::shared_ptr<const api::Snapshot>& snapshot) {
  if (!map_) {
    map_ = std::make_unique<ClusterMap>();
    map_->setAttribute(Qt::WA_DontShowOnScreen);
    map_->setAttribute(Qt::WA_QuitOnClose, false);
    map_->setShowInternal(canvas_.showInternal());
    // The tiles are a bitmap, which must not be enlarged.
    map_->setFixedSize(size_.expandedTo(canvas_.size()));
    map_->show();
  }
  map_->apply(snapshot);
  // The map delays only the snapshots of a running cluster.
  if (!snapshot->paused) map_->refreshNow();
  QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
  // The counts are buttons too, but they carry facts.
  for (QPushButton* button : map_->findChildren<QPushButton*>()) {
    if (button->property("role") != QLatin1String("count")) button->hide();
  }
  QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
}

void FilmScene::paint(QPainter& painter, const QRectF& target, const canvas::PictureTaker& taker) {
  if (!map_) return canvas_.paintScene(painter, target, taker);
  painter.save();
  painter.setRenderHint(QPainter::SmoothPixmapTransform);
  painter.translate(target.topLeft());
  painter.scale(target.width() / map_->width(), target.height() / map_->height());
  map_->render(&painter);
  painter.restore();
}

const QImage& FilmScene::bitmap() {
  if (bitmap_.isNull()) bitmap_ = QImage(size_, QImage::Format_RGB32);
  QPainter painter(&bitmap_);
  const std::vector<canvas::Shape> before = std::exchange(painted_, {});
  paint(painter, bitmap_.rect(), [&](const canvas::Picture& picture, const QTransform& transform) {
    std::vector<QRectF> changed = canvas::changedRects(before, picture.shapes);
    for (QRectF& rect : changed) rect = transform.mapRect(rect);
    if (std::exchange(painted_transform_, transform) != transform || before.empty()) changed = {bitmap_.rect()};
    for (const QRect& rect : canvas::regionOf(changed, bitmap_.rect())) {
      painter.save();
      painter.resetTransform();
      painter.setClipRect(rect);
      painter.fillRect(rect, canvas::toneColor(Tone::canvas));
      painter.setTransform(transform);
      // A fill that ends at the area's edge would be antialiased there.
      canvas::paintShapes(painter, picture.fonts(), picture.shapes, transform.inverted().mapRect(canvas::grown(rect, 1)));
      painter.restore();
    }
    painted_ = picture.shapes;
    // No picture has these shapes, so the place of a scroll bar is always repainted.
    for (const QScrollBar* bar : canvas_.findChildren<QScrollBar*>())
      if (!bar->isHidden()) painted_.emplace_back().rect = bar->geometry();
  });
  return bitmap_;
}

}  // namespace hw::ui
