// How the map looks.
#include <QPaintEngine>
#include <QPainter>
#include <QPainterPath>
#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>

#include "core/base/search.h"
#include "ui/canvas/layout/cell_layout.h"
#include "ui/canvas/layout/layout.h"
#include "ui/canvas/paint/icons.h"
#include "ui/canvas/paint/paint.h"
#include "ui/map/map_picture.h"
#include "ui/map/rack_title.h"

namespace hw::ui {

using namespace map;
using canvas::CanvasText;
using canvas::FontRole;
using canvas::Ground;
using canvas::Icon;
using canvas::paintBox;
using canvas::toneColor;
using canvas::withAlpha;

namespace {

constexpr double kLeastAlarm = 9;  // the one offline partition is seen at every zoom
constexpr double kHeadIconGap = 5;  // between an icon and its word
/// Smaller marks are only a texture, which would compete with the faults.
constexpr double kLeastRoleMark = 7;

Icon iconOf(const api::BrokerView& b) {
  if (b.state == api::BrokerState::paused) return Icon::pause;
  return canvas::brokerIsDown(b) ? Icon::cross : canvas::brokerIsUp(b) ? Icon::circle : Icon::warning;
}

/// A flat tile marks only the replicas of troubled partitions.
bool isFlat(const TileBox& t) { return t.look == MarkLook::bands || t.mark.height() < kLeastRoleMark; }

Ground tileGround(const Census& census, const TileBox& t) { return census.grounds[static_cast<std::size_t>(t.broker)]; }

QColor tileFill(Ground ground, const api::BrokerView& b) {
  if (ground != Ground::plain) return toneColor(ground == Ground::slab ? Tone::slab : Tone::slow);
  return toneColor(canvas::brokerIsUp(b) ? Tone::panel : Tone::offline_fill);
}

/// The colour of a text or an icon on this ground.
QColor tileInk(Ground ground, Tone tone) {
  if (ground != Ground::slab) return toneColor(ground == Ground::slow ? Tone::text : tone);
  return toneColor(tone == Tone::text ? Tone::on_solid : tone == Tone::loss ? Tone::on_slab_loss : Tone::on_slab_dim);
}

bool isAlarm(explain::PartitionStatus t) { return t == explain::PartitionStatus::offline || t == explain::PartitionStatus::unreachable_leader; }

}  // namespace

void map::paintSquare(QPainter& p, const QRectF& rect, explain::PartitionStatus trouble, const QColor& colour, const QColor& ground) {
  p.fillRect(rect, colour);
  const double part = std::round(rect.width() * 0.4);
  if (part < 2) return;
  if (trouble == explain::PartitionStatus::under_replicated) p.fillRect(QRectF(rect.right() - part, rect.top(), part, part), ground);
  if (trouble == explain::PartitionStatus::under_min_isr) p.fillRect(QRectF(rect.left() + 1, rect.top() + std::round((rect.height() - part / 2) / 2), rect.width() - 2, std::max(1.0, part / 2)), ground);
}

void map::paintNewLeader(QPainter& p, const QRectF& rect, bool star) {
  const bool is_small = rect.height() < 14;
  paintBox(p, canvas::grown(rect, is_small ? 1 : 2.5), is_small ? 2 : 9, QPen(toneColor(Tone::new_leader), is_small ? 1.5 : 3));
  if (!star) return;
  const QPointF center = rect.topRight() + QPointF(-1, 0);
  QPolygonF shape;
  for (int i = 0; i < 10; ++i) {
    const double radius = std::clamp(rect.height() / 2, 5.5, 7.5) * (i % 2 == 0 ? 1 : 0.45), angle = i * std::numbers::pi / 5;
    shape << center + QPointF(radius * std::sin(angle), -radius * std::cos(angle));
  }
  p.setPen(QPen(toneColor(Tone::panel), 2.4, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
  p.drawPolygon(shape);
  p.setPen(Qt::NoPen);
  p.setBrush(toneColor(Tone::new_leader));
  p.drawPolygon(shape);
}

/// Healthy replicas are quiet, unless the user has asked for them.
QColor MapPicture::colourOf(const Mark& m, const TileBox& t) const {
  using Status = explain::PartitionStatus;
  const api::BrokerView& b = *snapshot_->brokers[static_cast<std::size_t>(t.broker)];
  const Ground ground = tileGround(census_, t);
  const bool is_asked_for = only_ != Only::all && isMeant(m);
  const bool is_flat = isFlat(t) && !is_asked_for;
  QColor c = toneColor(canvas::rowTroubleTone(m.trouble));
  if (ground == Ground::slab) c = toneColor(is_flat ? Tone::slab : Tone::slab_mark);
  else if (ground == Ground::plain && !canvas::brokerIsUp(b)) c = toneColor(Tone::quiet);
  else if (m.trouble <= Status::not_preferred && is_flat) c = toneColor(ground == Ground::slow ? Tone::slow : Tone::healthy_fill);
  else if (m.trouble <= Status::not_preferred && is_asked_for) c = toneColor(m.leads ? Tone::healthy : Tone::healthy_mark);
  else if (m.trouble <= Status::not_preferred)
    c = canvas::mix(toneColor(Tone::healthy_fill), toneColor(Tone::healthy_mark), m.leads ? 0.5 : 0);
  else if (m.trouble == Status::under_replicated || m.trouble == Status::at_min_isr) {
    c = toneColor(ground == Ground::slow || is_asked_for ? Tone::waiting : Tone::slow);
    if (m.trouble == Status::at_min_isr && !is_asked_for) c = withAlpha(c, 130);
  }
  return isMeant(m) ? c : withAlpha(c, 40);
}

void MapPicture::paintHead(QPainter& p, const TileBox& t) {
  if (t.head.isEmpty()) return;
  const api::BrokerView& b = *snapshot_->brokers[static_cast<std::size_t>(t.broker)];
  const double line = fonts_.height(FontRole::small), y = t.head.top() + 2;
  const bool up = canvas::brokerIsUp(b), lags = up && b.lag.us > 0;
  const QString name = t.worded ? CanvasText::tr("Broker %1").arg(b.id.v) : QString::number(b.id.v);
  const Ground ground = tileGround(census_, t);
  p.setPen(tileInk(ground, Tone::text));
  fonts_.draw(p, FontRole::small_bold, {t.head.left() + 4, y}, name);
  double end = t.head.right() - 4;
  const double begin = t.head.left() + 10 + fonts_.width(FontRole::small_bold, name);
  const auto putText = [&](FontRole role, Tone tone, const QString& text, double reserved) {
    if (fonts_.width(role, text) + reserved > end - begin) return;
    end -= fonts_.width(role, text);
    p.setPen(tileInk(ground, tone));
    fonts_.draw(p, role, {end, y}, text);
    end -= kHeadIconGap;
  };
  const auto putIcon = [&](Icon icon, Tone tone) {
    const double side = std::min(line - 4, end - begin + 6);
    if (side > 5) canvas::drawIcon(p, icon, QRectF(end - side + 1, y + (line - side) / 2, side, side), tileInk(ground, tone));
  };
  if (!up) {
    const Tone tone = ground == Ground::slab ? Tone::loss : canvas::brokerStateTone(b);
    putText(FontRole::small_bold, tone, canvas::brokerStateWord(b), line + kHeadIconGap);
    return putIcon(iconOf(b), tone);
  }
  // A count always has its noun or its crown, so that it is not taken for an id.
  const QString number = QString::number(b.leads);
  const double small = fonts_.height(FontRole::mono_tiny), count_width = fonts_.width(FontRole::mono_tiny, number);
  if (t.worded) {
    putText(FontRole::small, Tone::text_dim, CanvasText::tr("%n leader(s)", nullptr, b.leads), lags ? line : 0);
    end -= kHeadIconGap;
  } else if (const double side = std::min(small - 4, t.head.width() - 5 - count_width); t.head.height() > line + small && side >= 6) {
    const QColor ink = tileInk(ground, Tone::text_dim);
    canvas::drawIcon(p, Icon::crown, QRectF(t.head.left() + 3, y + line + (small - side) / 2, side, side), ink);
    p.setPen(ink);
    fonts_.draw(p, FontRole::mono_tiny, {t.head.left() + 4 + side, y + line}, number);
  } else if (!lags && count_width + line <= end - begin) {
    putText(FontRole::small, Tone::text_dim, number, 0);
    putIcon(Icon::crown, Tone::text_dim);
  }
  if (!lags) return;
  putText(FontRole::small_bold, Tone::trouble, CanvasText::tr("lag %1").arg(canvas::durationText(b.lag)), line + kHeadIconGap);
  putIcon(Icon::hourglass, Tone::trouble);
}

/// Its name, what it is here, how far its log goes.
void MapPicture::paintChip(QPainter& p, const QRectF& rect, const Mark& m, const TileBox& t) {
  const BrokerId broker = snapshot_->brokers[static_cast<std::size_t>(t.broker)]->id;
  const api::PartitionView& part = *m.partition;
  const api::ReplicaView* r = canvas::findReplica(part, broker);
  if (!r) return;
  // A chip hides an amber ground, but not a slab.
  const Ground ground = tileGround(census_, t) == Ground::slab ? Ground::slab : Ground::plain;
  const QColor tone = r->online || ground == Ground::slab ? colourOf(m, t) : toneColor(Tone::quiet);
  const QColor under = toneColor(ground == Ground::slab ? Tone::slab : Tone::panel);
  const bool is_calm_follower = m.trouble <= explain::PartitionStatus::not_preferred && !m.leads && r->online && only_ == Only::all;
  paintBox(p, canvas::shrunk(rect, 0.5), 3, QPen(tone, m.leads ? 1.6 : 1),
           canvas::mix(under, withAlpha(tone, 255), tone.alphaF() * (is_calm_follower ? 0.6 : 0.22)));
  const double line = fonts_.height(FontRole::small), side = line - 4, y = rect.center().y() - line / 2;
  const canvas::ReplicaState state = canvas::replicaState(*r);
  const Icon sign = state == canvas::ReplicaState::leader ? Icon::crown : r->status() == api::ReplicaStatus::in_sync ? Icon::tick
                    : state == canvas::ReplicaState::offline ? Icon::cross : state == canvas::ReplicaState::unknown ? Icon::question : Icon::hourglass;
  canvas::drawIcon(p, sign, QRectF(rect.left() + 3, rect.center().y() - side / 2, side, side),
                   tileInk(ground, canvas::replicaStatusTone(*r)));
  const double left = rect.left() + side + 7, right = rect.right() - 4;
  QString name = QString::fromStdString(part.name);
  if (fonts_.width(m.leads ? FontRole::small_bold : FontRole::small, name) > right - left + 2) {
    const QString number = name.mid(name.lastIndexOf(QLatin1Char('-')));
    name = fonts_.fit(FontRole::small_bold, name.chopped(number.size()), right - left - fonts_.width(FontRole::small_bold, number)) + number;
  }
  p.setPen(tileInk(ground, r->online ? Tone::text : Tone::offline));
  fonts_.draw(p, m.leads ? FontRole::small_bold : FontRole::small, {left, y}, name);
  const double after = left + fonts_.width(m.leads ? FontRole::small_bold : FontRole::small, name) + 3;
  const QString leo = CanvasText::tr("LEO %1").arg(canvas::offsetText(r->leo.v)), hw = CanvasText::tr("HW %1").arg(canvas::offsetText(r->hw.v));
  const QString words = fonts_.fitting(FontRole::mono_tiny, {leo + QStringLiteral("  ") + hw, leo, QString(leo).remove(QLatin1Char(' '))}, right - after);
  if (words.isEmpty()) return;
  p.setPen(tileInk(ground, Tone::text_dim));
  fonts_.draw(p, FontRole::mono_tiny, {right - fonts_.width(FontRole::mono_tiny, words), rect.center().y() - fonts_.height(FontRole::mono_tiny) / 2}, words);
}

/// As in the matrix, under its name.
void MapPicture::paintReplica(QPainter& p, const QRectF& whole, const Mark& m, const TileBox& t) {
  const BrokerId broker = snapshot_->brokers[static_cast<std::size_t>(t.broker)]->id;
  // A cell that is wider than the window is laid out in its visible part, so that the end of its log is seen.
  const QRectF visible = whole.intersected(QRectF(0, whole.top(), width(), whole.height()));
  const QRectF rect = whole.width() > width() && visible.width() >= 160 * fonts_.scale() ? visible : whole;
  const api::PartitionView& part = *m.partition;
  const api::ReplicaView* r = canvas::findReplica(part, broker);
  if (!r) return;
  const double line = fonts_.height(FontRole::small);
  const Ground ground = tileGround(census_, t);
  p.setPen(tileInk(ground, Tone::text));
  const FontRole font = m.leads ? FontRole::small_bold : FontRole::small;
  if (rect.top() >= 0 && rect.top() + line <= height())
    fonts_.draw(p, font, rect.topLeft() + QPointF(4, 0), QString::fromStdString(part.name));
  const QRectF cell = rect.adjusted(0, line, 0, -2);
  canvas::ViewState view;
  view.details = true;
  const canvas::CellNote note = canvas::cellNoteOf(*snapshot_, view, part, *r);
  canvas::Picture picture(fonts_);
  const bool is_member = r->in_isr && r->role_known;
  canvas::addIsr(picture, part, {{cell, broker, is_member, ground}}, Qt::Horizontal);
  picture.ground = is_member && ground == Ground::slow ? Ground::plain : ground;
  canvas::addCell(picture, *snapshot_, part, *r, note, api::landmarks_of(part), cell);
  // The head of a scrolled tile stays at the top, over its cells.
  picture.hideTextsUnder(QRectF(0, 0, width(), places().tiles.front().head.height()));
  canvas::paintPicture(p, picture);
}

/// More replicas than can be seen: as much of the height as there are of each kind, and never less than a line of what is wrong.
void MapPicture::paintBands(QPainter& p, const TileBox& t) {
  const std::vector<Mark>& marks = census_.tiles[static_cast<std::size_t>(t.broker)];
  double y = t.body.top();
  for (std::size_t i = 0; i < marks.size();) {
    std::size_t end = i;
    while (end < marks.size() && marks[end].trouble == marks[i].trouble && marks[end].leads == marks[i].leads) ++end;
    const double share = t.body.height() * static_cast<double>(end - i) / static_cast<double>(marks.size());
    const double high = std::min(t.body.bottom() - y, marks[i].trouble > explain::PartitionStatus::not_preferred ? std::max(2.0, share) : share);
    p.fillRect(QRectF(t.body.left(), y, t.body.width(), high), colourOf(marks[i], t));
    y += high;
    i = end;
  }
}

void MapPicture::paintMarks(QPainter& p, const TileBox& t) {
  const std::vector<Mark>& marks = census_.tiles[static_cast<std::size_t>(t.broker)];
  const api::BrokerView& b = *snapshot_->brokers[static_cast<std::size_t>(t.broker)];
  const QColor fill = tileFill(tileGround(census_, t), b);
  // On a flat tile, the healthy replicas close their gaps and form one area. They come last.
  const auto is_drawn_alone = [&](const Mark& mark) {
    return t.look >= MarkLook::chips || !isFlat(t) || only_ != Only::all || mark.trouble > explain::PartitionStatus::not_preferred;
  };
  const auto alone = static_cast<std::size_t>(std::ranges::partition_point(marks, is_drawn_alone) - marks.begin());
  const auto columns = static_cast<std::size_t>(t.columns);
  for (std::size_t first = alone, end = 0; first < marks.size(); first = end) {
    end = std::min(marks.size(), (first / columns + 1) * columns);
    const QSizeF row(t.mark.width() * static_cast<double>(end - first), t.mark.height());
    p.fillRect(QRectF(t.markRect(first).topLeft(), row), colourOf(marks[first], t));
  }
  for (std::size_t i = 0; i < alone; ++i) {
    const QRectF rect = t.markRect(i);
    if (rect.bottom() < 0 || rect.top() > height()) continue;
    if (t.look == MarkLook::cells) paintReplica(p, rect, marks[i], t);
    else if (t.look == MarkLook::chips) paintChip(p, rect, marks[i], t);
    else map::paintSquare(p, rect, marks[i].trouble, colourOf(marks[i], t), fill);
  }
  if (!changes_ || changes_->leaders.empty() || isFlat(t)) return;
  for (std::size_t i = 0; i < marks.size(); ++i)
    if (marks[i].leads && changes_->leaders.contains(marks[i].partition->id)) map::paintNewLeader(p, t.markRect(i).adjusted(1, 1, -1, -1), t.mark.height() >= 14);
}

void MapPicture::paintTile(QPainter& p, const TileBox& t) {
  const api::BrokerView& b = *snapshot_->brokers[static_cast<std::size_t>(t.broker)];
  const Ground ground = tileGround(census_, t);
  p.setRenderHint(QPainter::Antialiasing, t.rect.width() > 12);
  // Only a broker whose state is unknown has a plain ground without being up.
  if (ground != Ground::plain) p.setPen(QPen(toneColor(ground == Ground::slab ? Tone::slab_edge : Tone::waiting), 1.6));
  else p.setPen(canvas::brokerIsUp(b) ? QPen(Qt::NoPen) : QPen(toneColor(Tone::quiet), 1.6, Qt::DashLine));
  p.setBrush(tileFill(ground, b));
  p.drawRoundedRect(t.rect.adjusted(0.5, 0.5, -0.5, -0.5), 3, 3);
  paintHead(p, t);
  p.setRenderHint(QPainter::Antialiasing, t.look >= MarkLook::chips);
  if (t.look == MarkLook::bands) return paintBands(p, t);
  paintMarks(p, t);
}

/// Above all else, and on no name.
void MapPicture::paintAlarms(QPainter& p) {
  p.setRenderHint(QPainter::Antialiasing);
  for (const TileBox& t : places().tiles) {
    if (t.look >= MarkLook::chips) continue;
    const std::vector<Mark>& marks = census_.tiles[static_cast<std::size_t>(t.broker)];
    // Signs do not cover each other, so a tile has few, however many of its partitions are offline.
    std::vector<QRectF> painted;
    for (std::size_t i = 0; i < marks.size() && isAlarm(marks[i].trouble); ++i) {
      const QRectF mark = t.markRect(i);
      if (mark.width() >= kLeastAlarm && mark.height() >= kLeastAlarm) continue;
      const double side = kLeastAlarm + 2;
      QRectF box(mark.center().x() - side / 2, mark.center().y() - side / 2, side, side);
      box.moveLeft(std::clamp(box.left(), t.body.left(), std::max(t.body.left(), t.body.right() - side)));
      box.moveTop(std::max(box.top(), t.body.top()));
      if (any_of(painted, [&box](const QRectF& other) { return other.intersects(box); })) continue;
      painted.push_back(box);
      p.setPen(Qt::NoPen);
      p.setBrush(toneColor(Tone::panel));
      p.drawEllipse(box.adjusted(-1, -1, 1, 1));
      canvas::drawIcon(p, Icon::warning, box, toneColor(Tone::loss));
      if (t.look == MarkLook::bands) break;
    }
  }
}

void MapPicture::paintStill(QPainter& p) {
  p.fillRect(rect(), toneColor(Tone::window));
  if (!snapshot_) return;
  const MapLayout& l = places();
  for (const RackBox& r : l.racks) {
    if (r.head.isEmpty() || r.head.top() < 0 || r.head.bottom() > height()) continue;
    const Rack& rack = census_.racks[r.rack];
    // A named rack's title is a RackTitle.
    QStringList facts{CanvasText::tr("%n broker(s)", nullptr, static_cast<int>(rack.brokers.size())), CanvasText::tr("%n leader(s)", nullptr, rack.leads)};
    if (rack.name.empty() && l.racks.size() > 1) facts.prepend(CanvasText::tr("no rack"));
    if (rack.not_up > 0) facts << CanvasText::tr("%n broker(s) unavailable", nullptr, rack.not_up);
    p.setPen(toneColor(rack.not_up > 0 ? Tone::trouble : Tone::text_dim));
    fonts_.draw(p, FontRole::small, {4 + (rack.name.empty() ? 0 : RackTitle::widthOf(rack.name, fonts_)), r.head.top() + 2}, facts.join(QStringLiteral("  ·  ")));
  }
  for (const TileBox& t : l.tiles)
    if (t.rect.intersects(QRectF(rect()))) paintTile(p, t);
  paintAlarms(p);
  // Whose replicas these are is seen also where its head is not.
  for (TileBox t : l.tiles) {
    const double left = std::max(0.0, t.rect.left()), right = std::min<double>(width(), t.rect.right());
    if (t.head.isEmpty() || (t.head.top() >= 0 && t.rect.left() >= 0) || t.rect.bottom() < 2 * t.head.height() || right - left < 60) continue;
    t.head = QRectF(left, std::max(0.0, t.head.top()), right - left, t.head.height());
    p.fillRect(t.head, tileFill(tileGround(census_, t), *snapshot_->brokers[static_cast<std::size_t>(t.broker)]));
    paintHead(p, t);
  }
}

/// A partition's replicas are joined, its leader to each follower.
void MapPicture::paintSelection(QPainter& p) {
  using K = Selection::Kind;
  p.setRenderHint(QPainter::Antialiasing);
  if (outlined_ != kNoBroker) paintBox(p, tileOf(outlined_), 3, QPen(toneColor(Tone::selection), 1.2));
  if (selection_.kind == K::broker) return paintBox(p, canvas::grown(tileOf(selection_.broker), 1), 4, QPen(toneColor(Tone::selection), 2.4));
  if (selection_.kind != K::partition && selection_.kind != K::replica && selection_.kind != K::record) return;
  const api::PartitionView* part = canvas::findPartition(*snapshot_, selection_.partition);
  if (!part) return;
  const auto placeOf = [&](BrokerId id) {
    const QRectF mark = markOf(part->id, id);
    return mark.isEmpty() ? tileOf(id) : mark;
  };
  const BrokerId from = part->leader.v >= 0 ? part->leader : part->replicas.front().broker;
  const QPointF begin = placeOf(from).center();
  p.setBrush(Qt::NoBrush);
  for (const api::ReplicaView& r : part->replicas) {
    const QRectF place = placeOf(r.broker);
    if (r.broker != from) {
      const QPointF end = place.center(), middle = (begin + end) / 2 + QPointF(0, -24);
      QPainterPath way(begin);
      way.quadTo(middle, end);
      p.setPen(QPen(toneColor(Tone::panel), 4));
      p.drawPath(way);
      p.setPen(QPen(toneColor(Tone::selection), 1.8, r.in_isr ? Qt::SolidLine : Qt::DashLine));
      p.drawPath(way);
    }
    paintBox(p, canvas::grown(place, std::max(1.5, (9 - place.width()) / 2)), 2, QPen(toneColor(Tone::selection), 2.2));
  }
  // On no name.
  for (const TileBox& t : places().tiles) {
    const api::BrokerView& b = *snapshot_->brokers[static_cast<std::size_t>(t.broker)];
    if (t.head.isEmpty() || !canvas::findReplica(*part, b.id)) continue;
    p.fillRect(t.head.adjusted(2, 2, -2, -1), tileFill(tileGround(census_, t), b));
    paintHead(p, t);
  }
}

void MapPicture::paintCrowns(QPainter& p) {
  const auto locate = [this](TopicPartition partition, BrokerId broker) {
    // After a reassignment the old leader has no replica, and a crowded tile has no single marks.
    const QRectF place = markOf(partition, broker);
    return place.isEmpty() ? tileOf(broker) : place;
  };
  canvas::Picture picture(fonts_);
  crowns_.addCrowns(picture, locate, fonts_.height(FontRole::small) * (snapshot_->brokers.size() > 12 ? 0.5 : 1));
  canvas::paintPicture(p, picture);
}

void MapPicture::paintEvent(QPaintEvent*) {
  const double dpr = devicePixelRatioF();
  QPainter p(this);
  if (p.paintEngine()->type() == QPaintEngine::User) {  // who asks for texts gets texts, not a picture of them
    paintStill(p);
  } else {
    if (still_.size() != size() * dpr) {
      still_ = QPixmap(size() * dpr);
      still_.setDevicePixelRatio(dpr);
      QPainter still(&still_);
      paintStill(still);
    }
    p.drawPixmap(0, 0, still_);
  }
  if (snapshot_) paintSelection(p);
  if (snapshot_ && crownsTravel()) paintCrowns(p);
  if (snapshot_ && held_at_.x() >= 0) paintHeld(p);
}

void MapPicture::paintHeld(QPainter& p) {
  const api::PartitionView* part = canvas::findPartition(*snapshot_, held_.partition);
  if (!part) return;
  const BrokerId to = dropBroker();
  if (to.v >= 0) paintBox(p, canvas::grown(tileOf(to), 1), 4, QPen(toneColor(Tone::accent), 2.4, Qt::DashLine));
  const QString name = QString::fromStdString(part->name);
  const QString words = to.v >= 0 ? CanvasText::tr("%1: from broker %2 to broker %3").arg(name).arg(held_.broker.v).arg(to.v) : name;
  const double w = fonts_.width(FontRole::small_bold, words) + 14, h = fonts_.height(FontRole::small_bold) + 6;
  const QRectF box(std::clamp(held_at_.x() + 12, 0.0, std::max(0.0, width() - w)), std::clamp(held_at_.y() + 12, 0.0, std::max(0.0, height() - h)), w, h);
  paintBox(p, box, 4, toneColor(Tone::accent), toneColor(Tone::panel));
  p.setPen(toneColor(Tone::text));
  fonts_.draw(p, FontRole::small_bold, box.topLeft() + QPointF(7, 3), words);
}

}  // namespace hw::ui
