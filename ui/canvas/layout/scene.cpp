#include "ui/canvas/layout/scene.h"

#include <algorithm>
#include <cmath>

#include "core/api/source.h"
#include "ui/canvas/layout/broker_notes.h"
#include "ui/canvas/layout/records_layout.h"
#include "ui/canvas/layout/records_words.h"
#include "ui/shared/coming.h"

namespace hw::ui::canvas {

namespace {

void addHeaderControls(Scene& s, int column) {
  const api::BrokerView& b = *s.snapshot->brokers[static_cast<std::size_t>(column)];
  const HeaderLayout& h = s.headers[static_cast<std::size_t>(column)];
  const QString base = QStringLiteral("broker/%1").arg(b.id.v);
  const Selection target = Selection::ofBroker(b.id);
  s.controls.push_back({base, ControlKind::broker, h.rect, target});
  if (h.buttons.power.isEmpty()) return;
  for (Control& button : brokerButtonControls(b, h.buttons)) s.controls.push_back(std::move(button));
  s.controls.push_back({base + "/lag", ControlKind::lag, h.lag, target});
}

void addProducerControls(Scene& s, const ProducerCard& c) {
  const api::ProducerView& p = s.snapshot->producers[static_cast<std::size_t>(c.index)];
  const QString base = QStringLiteral("producer/") + QString::fromStdString(p.name);
  const Selection target = Selection::ofProducer(p.index);
  s.controls.push_back({base, ControlKind::producer, c.rect, target});
  static constexpr int values[] = {0, 1, -1};
  static const QString names[] = {"/acks/0", "/acks/1", "/acks/all"};
  for (std::size_t i = 0; i < 3; ++i)
    s.controls.push_back({base + names[i], ControlKind::acks, c.acks[i], target, values[i], static_cast<int>(p.acks) == values[i],
                          p.real ? api::WhyNot::real_client : api::WhyNot::possible});
}

void addRowControls(Scene& s, int row) {
  const Layout& l = s.layout;
  const Row& r = l.rows[static_cast<std::size_t>(row)];
  const api::TopicView& topic = *s.snapshot->topics[static_cast<std::size_t>(r.topic)];
  const api::PartitionView* p = partitionOf(*s.snapshot, r);
  if (!p) return;
  const QString name = QString::fromStdString(topic.name) + QLatin1Char('-') + QString::number(p->id.partition.v);
  const QRectF whole = l.rowRect(row);
  s.controls.push_back({QStringLiteral("partition/") + name, ControlKind::partition,
                        QRectF(whole.left(), whole.top() + l.row_gap / 2, l.gutter.width(), whole.height() - l.row_gap),
                        Selection::ofPartition(p->id)});
  const auto [a, b] = l.visibleColumns();
  for (int c = a; c < b; ++c) {
    const BrokerId id = s.snapshot->brokers[static_cast<std::size_t>(c)]->id;
    if (!findReplica(*p, id)) continue;
    s.controls.push_back({QStringLiteral("cell/%1/%2").arg(name).arg(id.v), ControlKind::cell, l.cellRect(row, c),
                          Selection::ofReplica(p->id, id)});
  }
}

QStringList troubleSummary(const api::TopicView& t, Tone& tone) {
  int offline = 0, no_answer = 0, under_min = 0, under = 0, at_min = 0, unknown = 0;
  for (const auto& p : t.partitions) {
    if (rowTrouble(*p) == RowTrouble::no_answer) {
      ++no_answer;
      continue;
    }
    switch (p->trouble) {
      case api::PartitionTrouble::offline: ++offline; break;
      case api::PartitionTrouble::under_min_isr: ++under_min; break;
      case api::PartitionTrouble::under_replicated: ++under; break;
      case api::PartitionTrouble::at_min_isr: ++at_min; break;
      case api::PartitionTrouble::unknown: ++unknown; break;
      case api::PartitionTrouble::none: break;
    }
  }
  QStringList parts;  // the worst first
  if (offline) parts << CanvasText::tr("%1 offline").arg(offline);
  if (no_answer) parts << CanvasText::tr("%n leader(s) unreachable", nullptr, no_answer);
  if (under_min) parts << CanvasText::tr("%1 under min ISR").arg(under_min);
  if (under) parts << CanvasText::tr("%1 under-replicated").arg(under);
  if (at_min) parts << CanvasText::tr("%1 at min ISR").arg(at_min);
  if (unknown) parts << CanvasText::tr("%1 unknown").arg(unknown);
  tone = offline || no_answer || under_min ? Tone::loss : under ? Tone::trouble : Tone::notice;
  return parts;
}

// Two lines at most, broken at a space or after a hyphen; what has neither, where its language allows it.
QStringList wrapTwo(const Fonts& f, const QString& word, double room) {
  if (f.width(FontRole::small_bold, word) <= room) return {word};
  QStringList best{word};
  double best_width = 1e9;
  for (qsizetype i = word.size() - 1; i > 0; --i) {
    const bool space = word[i] == QLatin1Char(' '), hyphen = word[i] == QLatin1Char('-');
    if (!space && !hyphen) continue;
    const QString head = word.left(hyphen ? i + 1 : i), rest = word.mid(i + 1);
    const double wide = std::max(f.width(FontRole::small_bold, head), f.width(FontRole::small_bold, rest));
    if (wide >= best_width) continue;
    best = {head, rest};
    best_width = wide;
  }
  return best.size() > 1 ? best : f.wrap(FontRole::small_bold, word, room, 2);
}

struct LabelLine {
  QString text;
  FontRole role = FontRole::small;
  Tone tone = Tone::text_dim;
  bool marked = false;  // has the trouble's sign beside it
};

/// What stands beside a row, as far as there are lines for it: its name, who is in sync and who is missing, and what is wrong.
std::vector<LabelLine> labelLines(const api::PartitionView& p, const Row& r, RowTrouble trouble, const Fonts& f, double room, int fit) {
  const double sign = f.height(FontRole::small) + 2;
  const bool wide = room > 76 * f.scale(), quiet = trouble == RowTrouble::none;
  const QString number = QString::number(p.id.partition.v);
  QString name = wide ? CanvasText::tr("Partition %1").arg(number) : number;
  // Cut short, every row would have the same name: the number alone tells them apart.
  if (f.width(FontRole::small_bold, name) > room - (quiet ? 0 : sign - 4)) name = number;
  if (r.count > 1) name = wide && fit < 4 ? CanvasText::tr("%1 similar").arg(r.count) : wide ? name : name + QStringLiteral(" ×%1").arg(r.count);
  std::vector<LabelLine> out{{name, FontRole::small_bold, Tone::text, false}};
  if (!wide) {
    out[0].marked = !quiet;
    return out;
  }
  const QString isr = isrText(p), missing = notInIsrText(p);
  const Tone tone = quiet ? Tone::text_dim : rowTroubleTone(trouble);
  const FontRole loud = trouble >= RowTrouble::under_replicated ? FontRole::small_bold : FontRole::small;
  const auto fits = [&](FontRole role, const QString& text, bool marked) { return f.width(role, text) <= room - (marked ? sign : 0); };
  if (fit == 1) {
    const QString both = QStringLiteral("%1 · %2").arg(number, isr);
    // The widest label decides, so that a row does not change its form when its ISR does.
    const QString widest = both + QStringLiteral(",0").repeated(static_cast<qsizetype>(p.replicas.size()) - static_cast<qsizetype>(p.isr.size()));
    if (r.count == 1 && fits(FontRole::small_bold, widest, true)) out[0].text = both;
    out[0].marked = !quiet;
    return out;
  }
  // That replicas are missing says that it is under-replicated.
  QStringList words;
  if (trouble == RowTrouble::under_replicated && !missing.isEmpty()) words = QStringList{missing};
  else if (!quiet) words = wrapTwo(f, rowTroubleWord(trouble), room - sign);
  if (trouble == RowTrouble::not_preferred && !fits(FontRole::small, words.front(), true)) words = wrapTwo(f, CanvasText::tr("not preferred"), room - sign);
  if (r.count > 1 && fit >= 4) out.push_back({CanvasText::tr("+%1 similar").arg(r.count - 1)});
  // The sign stands beside the words, never on them: where several missing brokers leave it no room, it stands at the name.
  const bool crowded = words.contains(missing) && !fits(loud, missing, true);
  const bool told = !crowded && words.size() + 1 + static_cast<qsizetype>(out.size()) <= fit;
  const QString whole = missing.isEmpty() || (told && words.contains(missing)) ? isr : CanvasText::tr("%1, not %2").arg(isr, missingList(p));
  out.push_back({fits(FontRole::small, whole, false) ? whole : isr, FontRole::small, missing.isEmpty() ? Tone::text_dim : Tone::text});
  if (!told) out[0].marked = !quiet;
  else
    for (qsizetype i = 0; i < words.size(); ++i) out.push_back({words[i], loud, tone, i == 0});
  // Of a real cluster: a broker that has not heard the newest, or is cut off.
  if (!p.told_otherwise.empty() && static_cast<qsizetype>(out.size()) < fit)
    out.push_back({CanvasText::tr("broker %1 disagrees").arg(p.told_otherwise.front().by.v), FontRole::small_bold, Tone::notice, quiet});
  return out;
}

}  // namespace

TopicHeading layoutTopicHeading(const api::Snapshot& s, const Layout& l, int row, const Fonts& f) {
  TopicHeading h;
  h.row = row;
  const Row& r = l.rows[static_cast<std::size_t>(row)];
  const api::TopicView& t = *s.topics[static_cast<std::size_t>(r.topic)];
  const double inset = r.h > 24 ? 4 : 1;
  h.rect = QRectF(l.gutter.left(), l.rowY(row) + inset, l.rows_area.right() - l.gutter.left(), r.h - 2 * inset);
  const FontRole strong = r.h > 24 ? FontRole::heading : FontRole::small_bold;
  double x = h.rect.left() + 10;
  double right = h.rect.right() - 10;
  h.texts.push_back(textAt(f, strong, Tone::text, QString::fromStdString(t.name), x, h.rect.top(), (right - x) * 0.6,
      h.rect.height()));
  x = h.texts.back().rect.right() + 14;
  h.settings = layoutTopicControls(s, t, QRectF(x, h.rect.top(), right - x, h.rect.height()), f);
  right = h.settings.left;
  Tone tone{};
  QStringList troubles = troubleSummary(t, tone);
  const auto together = [&] { return troubles.join(QStringLiteral(" · ")); };
  while (troubles.size() > 1 && f.width(FontRole::small_bold, together()) > right - x) troubles.removeLast();
  const QString trouble = together();
  double room_end = right;
  if (!trouble.isEmpty() && right - x >= f.width(FontRole::small_bold, trouble)) {
    h.texts.push_back(textEndingAt(f, FontRole::small_bold, tone, trouble, right, h.rect.top(), right - x, h.rect.height()));
    room_end = h.texts.back().rect.left() - 14;
  }
  QStringList facts{CanvasText::tr("%n partition(s)", nullptr, static_cast<int>(t.partitions.size())),
      CanvasText::tr("replication factor %1").arg(t.replication_factor)};
  const int min_isr = t.partitions.empty() ? 1 : t.partitions.front()->min_isr;
  if (h.settings.controls.empty())
    facts << (min_isr < 0 ? CanvasText::tr("min ISR unknown") : CanvasText::tr("min ISR %1").arg(min_isr));
  if (h.settings.controls.empty() && t.unclean_known)
    facts << (t.unclean_enabled ? CanvasText::tr("unclean election on") : CanvasText::tr("unclean election off"));
  if (t.replication_factor < 0) facts.removeAt(1);
  while (!facts.isEmpty()) {
    const QString text = facts.join(QStringLiteral("  ·  "));
    if (f.width(FontRole::small, text) <= room_end - x) {
      h.texts.push_back(textAt(f, FontRole::small, Tone::text_dim, text, x, h.rect.top(), room_end - x, h.rect.height()));
      break;
    }
    facts.removeFirst();  // the settings that decide about loss stay longest
  }
  return h;
}

RowLabel layoutRowLabel(const api::Snapshot& s, const Layout& l, int row, const Fonts& f) {
  RowLabel out;
  out.row = row;
  const Row& r = l.rows[static_cast<std::size_t>(row)];
  const api::PartitionView* p = partitionOf(s, r);
  if (!p) return out;
  const double top = l.rowY(row) + l.row_gap / 2, h = r.h - l.row_gap;
  out.rect = QRectF(l.gutter.left(), top, l.gutter.width(), h);
  out.trouble = rowTrouble(*p);
  const double line = f.height(FontRole::small), right = out.rect.right() - 4, room = out.rect.width() - 8, glyph = line - 2;
  if (h < line - 4) return out;
  const std::vector<LabelLine> lines = labelLines(*p, r, out.trouble, f, room, std::max(1, static_cast<int>(h / line)));
  double y = top + std::max(0.0, (h - line * static_cast<double>(lines.size())) / 2);
  for (const LabelLine& x : lines) {
    out.texts.push_back(textEndingAt(f, x.role, x.tone, x.text, right, y, room, line));
    if (x.marked) out.glyph = QRectF(std::max(out.rect.left(), out.texts.back().rect.left() - glyph - 4), y + 1, glyph, glyph);
    y += line;
  }
  return out;
}

Scene makeScene(std::shared_ptr<const api::Snapshot> snapshot, const ViewState& view, const Fonts& f, const Selection& selection,
                const Held& held) {
  Scene s;
  s.snapshot = std::move(snapshot);
  const api::Snapshot& snap = *s.snapshot;
  s.layout = makeLayout(snap, view, f);
  const Layout& l = s.layout;
  for (int c = 0; c < l.columns(); ++c) {
    const api::BrokerView& b = *snap.brokers[static_cast<std::size_t>(c)];
    const Duration lag = held.broker == b.id ? held.lag : b.lag;
    s.headers.push_back(layoutHeader(b, l.headerRect(c), l.header_mode, f, lag, c, l.column_w + l.column_gap, coming::untilFenced(snap, b.id), crownOf(snap, b)));
    layoutBrokerNotes(s.headers.back(), b, l.notes_h, f);
    addHeaderControls(s, c);
  }
  const double add_side = 22 * f.scale(), add_left = l.columnX(l.columns()) - l.column_gap + 6;
  if (!snap.source && l.columns() > 0 && l.header_mode != HeaderMode::tiny && add_left + add_side < l.right.left()) {
    s.add_broker = QRectF(add_left, l.headers.top() + 8, add_side, add_side);
    s.controls.push_back({QStringLiteral("add/broker"), ControlKind::add_broker, s.add_broker, {}});
  }
  s.controllers = layoutControllers(snap, l.strip, f);
  for (const ControllerBox& box : s.controllers.boxes)
    s.controls.push_back({QStringLiteral("controller/%1").arg(box.id), ControlKind::controller, box.rect, snap.zookeeper ? Selection::ofZookeeper() : Selection::ofController(box.id)});
  s.countdowns = layoutCountdowns(snap, l, f);
  s.sides = layoutSides(snap, l, f, selection);
  s.layout.view.left_scroll = std::min(s.layout.view.left_scroll, s.sides.max_left_scroll);
  s.layout.view.right_scroll = std::min(s.layout.view.right_scroll, s.sides.max_right_scroll);
  const auto [a, b] = l.visibleRows();
  for (int row = a; row < b; ++row) {
    const Row& r = l.rows[static_cast<std::size_t>(row)];
    if (r.partition < 0) {
      s.topics.push_back(layoutTopicHeading(snap, l, row, f));
      const api::TopicView& t = *snap.topics[static_cast<std::size_t>(r.topic)];
      s.controls.push_back({QStringLiteral("topic/") + QString::fromStdString(t.name), ControlKind::topic, s.topics.back().rect,
                            Selection::ofTopic(t.index)});
      s.controls.insert(s.controls.end(), s.topics.back().settings.controls.begin(), s.topics.back().settings.controls.end());
    } else if (l.level != Level::far) {
      s.labels.push_back(layoutRowLabel(snap, l, row, f));
      addRowControls(s, row);
    }
  }
  for (const ProducerCard& c : s.sides.producers) addProducerControls(s, c);
  s.controls.push_back({QStringLiteral("add/producer"), ControlKind::add_producer, s.sides.add_producer, {}});
  for (const GroupHeading& g : s.sides.groups)
    s.controls.push_back({QStringLiteral("group/") + g.id, ControlKind::group, g.rect, Selection::ofGroup(g.id)});
  for (const ConsumerCard& c : s.sides.consumers) {
    const api::ConsumerView& v = snap.consumers[static_cast<std::size_t>(c.index)];
    s.controls.push_back({QStringLiteral("consumer/") + QString::fromStdString(v.name), ControlKind::consumer, c.rect,
                          Selection::ofConsumer(v.index)});
  }
  s.controls.push_back({QStringLiteral("add/consumer"), ControlKind::add_consumer, s.sides.add_consumer, {}});
  if (!s.sides.died.rect.isEmpty())
    s.controls.push_back({QStringLiteral("died"), ControlKind::died, s.sides.died.rect, Selection::ofBroker(s.sides.died.broker)});
  // Of a real cluster some have no place.
  if (snap.source)
    std::erase_if(s.controls, [](const Control& c) { return c.rect.isEmpty() && (c.kind == ControlKind::add_producer || c.kind == ControlKind::add_consumer); });
  if (const api::PartitionView* close = closePartition(snap, view)) showRecords(s, *close, f);
  else s.legend = tableLegend(l.legend, f, l.level, false);
  return s;
}

void setCompared(Scene& s, Compared compared, const Fonts& f) {
  s.compared = std::move(compared);
  if (!s.records) s.legend = tableLegend(s.layout.legend, f, s.layout.level, s.compared.all != nullptr);
}

const Control* Scene::find(const QString& id) const {
  for (const Control& c : controls)
    if (c.id == id) return &c;
  return nullptr;
}

QRectF Scene::visibleRect(const Control& c) const {
  switch (c.kind) {
    case ControlKind::broker:
    case ControlKind::power:
    case ControlKind::kill:
    case ControlKind::pause:
    case ControlKind::lag: return c.rect.intersected(layout.headers);
    case ControlKind::cell: return c.rect.intersected(layout.rows_area);
    case ControlKind::topic:
    case ControlKind::min_isr:
    case ControlKind::unclean:
    case ControlKind::partition: return c.rect.intersected(layout.rows_area.united(layout.gutter));
    case ControlKind::producer:
    case ControlKind::acks: return c.rect.intersected(sides.left_clip);
    case ControlKind::consumer:
    case ControlKind::group: return c.rect.intersected(sides.right_clip);
    default: return c.rect;
  }
}

const Control* Scene::at(QPointF point) const {
  // Later controls of a header or card lie on top of the header or card itself.
  for (auto it = controls.rbegin(); it != controls.rend(); ++it)
    if (it->rect.contains(point) && visibleRect(*it).contains(point)) return &*it;
  return nullptr;
}

}  // namespace hw::ui::canvas
