// A scene of one partition's records: the producers stay beside it, the consumers stand at the records they read.
#include <algorithm>

#include "ui/canvas/layout/records_layout.h"
#include "ui/canvas/layout/records_words.h"
#include "ui/canvas/layout/scene.h"

namespace hw::ui::canvas {

namespace {

void addRecordsControls(Scene& s, const api::PartitionView& p) {
  const RecordsLayout& r = *s.records;
  std::vector<Control> own{{QStringLiteral("records/back"), ControlKind::records_back, r.back, Selection::ofPartition(p.id)},
                           {QStringLiteral("records/head"), ControlKind::records_head, QRectF(QPointF(r.back.right() + 4, r.head.top()), QPointF(r.settings.left, r.head.bottom())), Selection::ofPartition(p.id)}};
  own.insert(own.end(), r.settings.controls.begin(), r.settings.controls.end());
  const api::RecordsView* seen = recordsOf(*s.snapshot, p);
  for (const SharesRow& row : r.shares) {
    const QString group = QString::fromStdString(seen->shares[static_cast<std::size_t>(row.index)].group);
    own.push_back({QStringLiteral("records/group/%1").arg(group), ControlKind::records_shares, row.rect, Selection::ofGroup(group)});
  }
  for (const RecordsRow& row : r.rows) {
    own.push_back({QStringLiteral("records/%1").arg(row.broker.v), ControlKind::records_row, row.rect, Selection::ofReplica(p.id, row.broker)});
    const api::BrokerView* b = findBroker(*s.snapshot, row.broker);
    if (!b) continue;
    for (Control& button : brokerButtonControls(*b, row.buttons)) own.push_back(std::move(button));
    if (!row.lag_slider.isEmpty()) own.push_back({QStringLiteral("broker/%1/lag").arg(b->id.v), ControlKind::lag, row.lag_slider, Selection::ofBroker(b->id)});
  }
  for (const RecordsGroupRow& row : r.groups) {
    if (row.tracks.size() > 1) continue;
    const GroupTrack& t = row.tracks.front();
    if (const api::ConsumerView* c = findConsumer(*s.snapshot, t.consumer))
      own.push_back({QStringLiteral("consumer/") + QString::fromStdString(c->name), ControlKind::consumer, row.rect, Selection::ofConsumer(c->index)});
    else own.push_back({QStringLiteral("group/") + t.group, ControlKind::group, row.rect, Selection::ofGroup(t.group)});
  }
  if (!r.gone.isEmpty()) own.push_back({QStringLiteral("records/gone"), ControlKind::records_gone, r.gone, Selection::ofPartition(p.id)});
  std::erase_if(s.controls, [](const Control& c) { return !c.isOnProducerCard() && c.kind != ControlKind::add_producer; });
  s.controls.insert(s.controls.begin(), own.begin(), own.end());
}

}  // namespace

void showRecords(Scene& s, const api::PartitionView& p, const Fonts& f, const Held& held) {
  Layout& l = s.layout;
  const double left = l.view.sides ? l.left.right() + 16 : 12, right = l.view.size.width() - 12;
  const double bottom = l.legend.isEmpty() ? l.view.size.height() - 12 : l.legend.top() - 2;
  const QRectF area(left, 12, std::max(80.0, right - left), std::max(40.0, bottom - 12));
  if (!l.legend.isEmpty()) l.legend = QRectF(left, l.legend.top(), area.width(), l.legend.height());
  s.controllers = {};
  l.heading = l.strip = l.bus = l.scroll_bar = l.scroll_bar_x = QRectF();
  l.headers = l.rows_area = l.gutter = area;
  l.rows.clear();
  l.row_of.clear();
  l.column_of.clear();
  l.topic_of.clear();
  s.headers.clear();
  s.sides.right_clip = area;
  s.records = std::make_shared<const RecordsLayout>(layoutRecords(*s.snapshot, p, l.view, area, f, held));
  s.legend = recordsLegend(s, p, f);
  addRecordsControls(s, p);
}

}  // namespace hw::ui::canvas
