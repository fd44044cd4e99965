// The records view: its head, the rows of brokers and groups, and the high watermark through all of them.
#include <algorithm>
#include <cmath>

#include "ui/canvas/layout/records_layout.h"
#include "ui/canvas/layout/records_words.h"
#include "ui/canvas/paint/icons.h"
#include "ui/canvas/paint/paint.h"

namespace hw::ui::canvas {

namespace {

using Look = RecordBox::Look;

void paintRowFrame(QPainter& p, const QRectF& rect, const QPen& pen, bool offline, bool chosen) {
  paintBox(p, shrunk(rect, 1), 9, chosen ? QPen(toneColor(Tone::selection), 2.2) : pen, toneColor(offline ? Tone::offline_fill : Tone::panel));
}

void paintRecordsFrame(QPainter& p, const RecordsRow& r, bool chosen) {
  QPen pen(toneColor(r.leader && !r.offline ? Tone::leader : Tone::panel_border), r.leader && !r.offline ? 2.2 : 1.2);
  if (r.offline && r.leader) {
    pen = QPen(toneColor(Tone::loss), 2.6);
  } else if (r.offline) {
    pen = dashedPen(toneColor(Tone::quiet), 1.4, {4, 3});
  } else if (r.icon == Icon::crown && !r.leader) {
    pen = QPen(toneColor(r.tone), 2.4, Qt::DashLine);
  } else if (r.tone == Tone::out_of_sync) {
    pen = dashedPen(toneColor(Tone::out_of_sync), 1.4, {6, 2.5});
  } else if (r.tone == Tone::trouble) {
    pen = QPen(toneColor(Tone::trouble), 2.6);
  } else if (r.new_leader) {
    pen = QPen(toneColor(Tone::new_leader), 2.6);
  }
  paintRowFrame(p, r.rect, pen, r.offline, chosen);
}

void paintRecordsLog(QPainter& p, const Fonts& f, const RecordsRow& r, bool details) {
  paintLog(p, f, r.log, {r.offline, details, !r.offline && r.tone != Tone::in_sync ? Tone::trouble : Tone::quiet});
  const QRectF lane = r.log.lane;
  p.setRenderHint(QPainter::Antialiasing, false);
  p.setPen(QPen(toneColor(Tone::text_dim), 1, Qt::DotLine));
  for (const double x : r.epochs) p.drawLine(QLineF(x - 1, std::max(r.rect.top() + 3, lane.top() - 14), x - 1, lane.bottom() + 2));
  if (r.own_hw_x >= 0) p.fillRect(QRectF(r.own_hw_x - 1, lane.top() - 6, 2, lane.height() + 8), withAlpha(toneColor(Tone::high_watermark), 150));
}

void paintRecordsBroker(QPainter& p, const Fonts& f, const Scene& s, const RecordsRow& r, const Control* hovered, const Control* pressed) {
  drawIcon(p, r.icon, r.glyph, toneColor(r.tone));
  for (const TextBox& t : r.texts) {
    if (t.rect.left() < r.log.lane.left()) paintText(p, f, t);
    else paintCoveringText(p, f, t, r.offline);
  }
  const api::BrokerView* b = findBroker(*s.snapshot, r.broker);
  if (!b) return;
  for (const Control& button : brokerButtonControls(*b, r.buttons)) paintBrokerButton(p, f, button, hovered, pressed);
  const auto is_slider = [&](const Control* c) { return c && c->kind == ControlKind::lag && c->target.broker == r.broker; };
  const bool is_hot = is_slider(hovered) || is_slider(pressed);
  if (!r.lag_slider.isEmpty()) paintLagSlider(p, r.lag_slider, r.lag, s.snapshot->lag_time_max, is_hot, s.layout.view.details);
}

/// The track is pale up to the group offset, full up to the position, and dashed over the unread records.
void paintGroupTracks(QPainter& p, const Fonts& f, const RecordsGroupRow& r, const LogScale& scale) {
  for (const TextBox& t : r.texts) paintCoveringText(p, f, t, false);
  const QColor color = toneColor(Tone::packet_consume);
  const double y = r.track_y, start = scale.x(scale.landmarks.start);
  p.setRenderHint(QPainter::Antialiasing);
  for (const GroupTrack& t : r.tracks) {
    const double next = t.position_x >= 0 ? t.position_x : t.group_offset_x;
    if (r.tracks.size() == 1 && next >= 0) {
      p.fillRect(QRectF(start, y - 2, std::max(0.0, next - start), 4), mix(toneColor(Tone::panel), color, 0.28));
      if (t.group_offset_x >= 0 && t.group_offset_x < next) p.fillRect(QRectF(t.group_offset_x, y - 2, next - t.group_offset_x, 4), color);
      p.setPen(QPen(toneColor(Tone::trouble), 2, Qt::DashLine, Qt::FlatCap));
      if (t.unread_end_x >= 0) p.drawLine(QLineF(next, y, t.unread_end_x, y));
    }
    if (t.group_offset_x >= 0) p.fillRect(QRectF(t.group_offset_x - 1, y - 5, 2, 11), color);
    if (t.position_x < 0) continue;
    p.setPen(QPen(toneColor(Tone::panel), 1));
    p.setBrush(color);
    p.drawPolygon(QPolygonF({{t.position_x, y - 7}, {t.position_x + 7, y + 5}, {t.position_x - 7, y + 5}}));
  }
}

void paintSharedBox(QPainter& p, const Fonts& f, const SharedBox& b) {
  const QColor color = toneColor(b.tone), panel = toneColor(Tone::window);
  const bool small = b.rect.width() < 12;
  p.setRenderHint(QPainter::Antialiasing, !small);
  p.setPen(b.full ? QPen(Qt::NoPen) : QPen(mix(panel, color, 0.6), 1));
  p.setBrush(b.full ? color : mix(panel, color, 0.12));
  if (small) p.drawRect(b.rect);
  else p.drawRoundedRect(b.rect.adjusted(0.5, 0.5, -0.5, -0.5), 3.5, 3.5);
  if (!b.sign.isEmpty()) drawIcon(p, b.icon, b.sign, b.full ? toneColor(Tone::text_on_accent) : color);
  if (!b.text.text.isEmpty()) paintText(p, f, b.text);
}

/// Its start offset is a line: what is left of it is done.
void paintShares(QPainter& p, const Fonts& f, const SharesRow& r, bool hot, bool chosen) {
  paintBox(p, shrunk(r.rect, 0.5), 6, chosen ? QPen(toneColor(Tone::selection), 2.2) : QPen(toneColor(hot ? Tone::accent : Tone::panel_border), 1));
  paintTexts(p, f, r.texts);
  for (const SharedBox& b : r.boxes) paintSharedBox(p, f, b);
  if (r.start_x >= 0) p.fillRect(QRectF(r.start_x - 1.2, r.lane.top() - 2, 2.4, r.lane.height() + 4), toneColor(Tone::packet_consume));
}

void paintGone(QPainter& p, const Fonts& f, const RecordsLayout& l, bool hot) {
  if (l.gone.isEmpty()) return;
  const Tone tone = l.loses ? Tone::loss : Tone::good;
  const QColor fill = l.loses ? mix(toneColor(Tone::panel), toneColor(Tone::loss_fill), 0.6) : mix(toneColor(Tone::panel), toneColor(Tone::good), 0.07);
  paintBox(p, shrunk(l.gone, 1), 9, dashedPen(toneColor(tone), hot ? 2 : 1.3, {2, 2.5}), fill);
  drawIcon(p, l.loses ? Icon::cross : Icon::tick, l.gone_glyph, toneColor(tone));
  for (const RecordBox& b : l.gone_boxes) paintRecordBox(p, f, b);
  paintTexts(p, f, l.gone_texts);
}

void paintRecordsHead(QPainter& p, const Fonts& f, const RecordsLayout& l, const Control* hovered) {
  paintIconButton(p, l.back, Icon::arrow_left, hovered && hovered->kind == ControlKind::records_back);
  paintTopicControls(p, f, l.settings, hovered ? hovered->id : QString());
  const auto band = [&](const QRectF& rect, Tone tone, double part) {
    if (!rect.isEmpty()) paintBox(p, rect, 4, Qt::NoPen, mix(toneColor(Tone::panel), toneColor(tone), part));
  };
  band(l.committed, Tone::high_watermark, 0.12);
  band(l.uncommitted, l.uncommitted_tone, 0.12);
  band(l.hw_flag, Tone::high_watermark, 1);
  paintTexts(p, f, l.texts);
  paintStrikes(p, l.strikes);
}

}  // namespace

void paintRecords(QPainter& p, const Fonts& f, const Scene& s, const Control* hovered, const Control* pressed,
                  const std::function<bool(const Selection&)>& chosen) {
  const RecordsLayout& l = *s.records;
  const TopicPartition id = l.wanted.partition;
  paintRecordsHead(p, f, l, hovered);
  paintIndicators(p, l.progress);
  for (const SharesRow& r : l.shares) {
    const QString group = QString::fromStdString(s.snapshot->records->shares[static_cast<std::size_t>(r.index)].group);
    const bool hot = hovered && hovered->kind == ControlKind::records_shares && hovered->target.group == group;
    paintShares(p, f, r, hot, chosen(Selection::ofGroup(group)));
  }
  for (const RecordsRow& r : l.rows) {
    paintRecordsFrame(p, r, chosen(Selection::ofReplica(id, r.broker)));
    paintRecordsLog(p, f, r, s.layout.view.details);
  }
  for (const RecordsGroupRow& r : l.groups) {
    const GroupTrack& first = r.tracks.front();
    const bool selected = chosen(Selection::ofGroup(first.group)) || (first.consumer.v >= 0 && chosen(Selection::ofConsumer(first.consumer)));
    paintRowFrame(p, r.rect, QPen(toneColor(Tone::panel_border), 1.2), false, selected);
  }
  if (!l.hw_line.isNull()) p.fillRect(QRectF(l.hw_line.p1() - QPointF(1.5, 0), l.hw_line.p2() + QPointF(1, 0)), toneColor(Tone::high_watermark));
  for (const RecordsGroupRow& r : l.groups) paintGroupTracks(p, f, r, l.scale);
  for (const RecordsRow& r : l.rows) {
    paintRecordsBroker(p, f, s, r, hovered, pressed);
    for (const RecordBox& b : r.log.boxes) {
      if (b.count > 1 || !chosen(Selection::ofRecord(id, r.broker, Offset{b.offset}))) continue;
      paintBox(p, grown(b.rect, 2), 5, QPen(toneColor(Tone::selection), 2.4));
    }
  }
  paintGone(p, f, l, hovered && hovered->kind == ControlKind::records_gone);
}

void paintRecordTerm(QPainter& p, const Fonts& f, const LegendEntry& e) {
  if (const auto state = sharedOf(e.term)) return paintSharedBox(p, f, sharedSign(*state, e.sign.adjusted(0, -1, 0, 1)));
  const QRectF sign(std::round(e.sign.left()), std::round(e.sign.top()), e.sign.width(), e.sign.height());
  RecordBox box;
  box.rect = e.term == Term::folded ? sign : sign.adjusted(2, -1, -2, 1);
  box.count = e.term == Term::folded ? 2 : 1;
  for (const auto& [term, look] :
       {std::pair(Term::uncommitted, Look::uncommitted), std::pair(Term::alone, Look::alone),
        std::pair(Term::divergent, Look::divergent), std::pair(Term::deleted, Look::deleted),
        std::pair(Term::compacted, Look::compacted), std::pair(Term::above_high_watermark, Look::uncommitted),
        std::pair(Term::missing, Look::missing)})
    if (term == e.term) box.look = look;
  if (e.term == Term::epoch) box.rect = QRectF(sign.topLeft(), QSizeF(8, sign.height()));
  paintRecordBox(p, f, box, {false, e.term == Term::epoch, Tone::trouble});
  if (e.term == Term::alone) p.fillRect(QRectF(box.rect.left(), sign.bottom() + 1, box.rect.width(), 2), toneColor(Tone::loss));
  if (e.term != Term::epoch) return;
  box.rect.translate(10, 0);
  box.epoch = 3;
  paintRecordBox(p, f, box, {.by_epoch = true});
}

}  // namespace hw::ui::canvas
