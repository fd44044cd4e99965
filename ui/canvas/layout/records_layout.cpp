#include "ui/canvas/layout/records_layout.h"

#include <algorithm>
#include <cmath>

#include "core/base/sort.h"
#include "ui/canvas/layout/cell_layout.h"
#include "ui/canvas/layout/records_words.h"

namespace hw::ui::canvas {

namespace {

constexpr double kInset = 8;
constexpr double kBoxLeast = 5;  // narrower records become bars

class RecordsBuilder {
 public:
  RecordsBuilder(const api::Snapshot& s, const api::PartitionView& p, const ViewState& view, const QRectF& area, const Fonts& f)
      : s_(s), p_(p), view_(view), f_(f), seen_(recordsOf(s, p)), line_(f.height(FontRole::small)) {
    l_.area = area;
  }

  RecordsLayout make() {
    double y = placeHead();
    placeScale();
    y = placeReaders(y + 6);
    const double foot = placeScrollBar();
    if (seen_ != nullptr) l_.shares = layoutShares(*seen_, Offset{committed_}, l_.scale, l_.area, y, (foot - y) / 4, f_);
    if (!l_.shares.empty()) y = l_.shares.back().rect.bottom();
    plan();
    placeRows(y, foot);
    return std::move(l_);
  }

 private:
  /// What a row needs before it has its place.
  struct Plan {
    const api::ReplicaView* replica = nullptr;
    const api::CloseReplica* close = nullptr;
    ReplicaWords words;
    QString alone;
    QStringList why;
    bool flat = false;  // one line: its name, its records
    bool calm() const { return alone.isEmpty() && (words.tone == Tone::in_sync || words.tone == Tone::leader); }
  };

  // --- head ---------------------------------------------------------------------------------------------------------------

  double placeHead() {
    const double h = std::max(24 * f_.scale(), f_.height(FontRole::heading) + 4);
    l_.head = QRectF(l_.area.left(), l_.area.top(), l_.area.width(), h);
    l_.back = QRectF(l_.area.left(), l_.area.top(), h, h);
    struct Item {
      FontRole font;
      Tone tone;
      QString text;
      int drop;  // the highest goes first where there is no room
    };
    const QString missing = notInIsrText(p_);
    const api::BrokerView* leader = findBroker(s_, p_.leader);
    // One that is dead and still in the ISR is no good sign.
    l_.isr_tone = p_.under_min_isr ? Tone::loss : missing.isEmpty() && leader && !brokerIsDown(*leader) ? Tone::good : Tone::trouble;
    const QString leads = !leader ? CanvasText::tr("no leader") : brokerIsDown(*leader)
        ? CanvasText::tr("leader %1 (%2)").arg(p_.leader.v).arg(brokerStateWord(*leader).toLower()) : CanvasText::tr("leader %1").arg(p_.leader.v);
    std::vector<BrokerId> replicas;
    for (const api::ReplicaView& r : p_.replicas) replicas.push_back(r.broker);
    std::vector<Item> items{{FontRole::heading, Tone::text, QString::fromStdString(p_.name), 0},
                            {FontRole::small_bold, l_.isr_tone, missing.isEmpty() ? isrText(p_) : isrText(p_) + QStringLiteral(" · ") + missing, 0},
                            {FontRole::small, Tone::text, CanvasText::tr("Replicas %1").arg(brokerList(replicas)), 1},
                            {FontRole::small_bold, !leader || brokerIsDown(*leader) ? Tone::loss : Tone::leader, leads, 2},
                            {FontRole::small, Tone::text_dim, CanvasText::tr("min ISR %1").arg(p_.min_isr), 3},
                            {FontRole::small, Tone::text_dim, CanvasText::tr("epoch %1").arg(p_.leader_epoch.v), 4}};
    const double gap = 14, room = l_.head.right() - l_.back.right() - 8;
    const auto need = [&] {
      double w = 0;
      for (const Item& i : items) w += f_.width(i.font, i.text) + gap + (i.tone == l_.isr_tone ? 8 : 0);
      return w;
    };
    for (int drop = 4; drop > 0 && need() > room; --drop) std::erase_if(items, [drop](const Item& i) { return i.drop == drop; });
    double x = l_.back.right() + 8;
    for (std::size_t i = 0; i < items.size(); ++i) {
      if (i == 1) x += 4;
      l_.texts.push_back(textAt(f_, items[i].font, items[i].tone, items[i].text, x, l_.head.top(), std::max(20.0, l_.head.right() - x), h));
      x = l_.texts.back().rect.right() + gap;
      if (i == 1) l_.isr = l_.texts.back().rect.adjusted(-7, 2, 7, -2);
    }
    return l_.head.bottom();
  }

  // --- offsets ------------------------------------------------------------------------------------------------------------

  void placeScale() {
    start_ = INT64_MAX;
    for (const api::ReplicaView& r : p_.replicas) {
      end_ = std::max(end_, r.leo.v);
      start_ = std::min(start_, r.log_start.v);
    }
    findCommitted();
    if (seen_ && seen_->left_out) end_ = std::max(end_, seen_->left_out->end.v);
    start_ = std::min(start_, end_);
    l_.start = start_;
    l_.end = end_;
    LogScale& k = l_.scale;
    gutter_ = std::clamp(l_.area.width() * 0.25, 186 * f_.scale(), 232 * f_.scale()) * std::max(1.0, f_.height(FontRole::body) / f_.scale() / 18);
    k.left = std::floor(l_.area.left() + gutter_ + kInset);
    k.right = l_.area.right() - kInset;
    const double room = std::max(40.0, k.right - k.left);
    const double base = std::max(26 * f_.scale(), std::ceil(f_.width(FontRole::mono_tiny, QString::number(end_)) + 7));
    // The whole log is the smallest picture of it.
    const double least = std::min(base, room / (static_cast<double>(end_ - start_) * 1.03 + 1));
    k.whole = base;
    k.slot = std::max(base * view_.records_zoom, least);
    if (k.slot > kBoxLeast) k.slot = std::floor(k.slot);
    const double places = room / k.slot;
    l_.wanted = {p_.id, Offset{view_.records_from}, k.slot >= kBoxLeast ? std::min(static_cast<std::int32_t>(places), api::kPlacesMax) : 0};
    if (l_.wanted.places > 0) k.right = k.left + l_.wanted.places * k.slot;
    if (view_.records_from >= 0) k.from = static_cast<double>(view_.records_from);
    else if (l_.wanted.places > 0 && seen_ && seen_->follows && seen_->places > 0) k.from = static_cast<double>(seen_->from.v + std::max(0, seen_->places - l_.wanted.places));
    else k.from = std::max(static_cast<double>(start_), static_cast<double>(end_) - places * 0.985);
  }

  /// By the leader's high watermark. Where none is alive, by the highest that a replica has heard of and by what consumers have read: on its disk a
  /// dead leader has only that of its last checkpoint.
  void findCommitted() {
    const auto leads = [](const api::ReplicaView& r) { return r.leader && r.online; };
    const auto most = std::max_element(p_.replicas.begin(), p_.replicas.end(), [&](const api::ReplicaView& a, const api::ReplicaView& b) {
      return std::pair(leads(a), a.hw) < std::pair(leads(b), b.hw);
    });
    if (most == p_.replicas.end()) return;
    named_ = static_cast<std::size_t>(most - p_.replicas.begin());
    committed_ = most->hw.v;
    led_ = leads(*most);
    if (led_) return;
    for (const api::ConsumerView& c : s_.consumers)
      for (const api::AssignedPartition& a : c.assigned)
        if (a.partition == p_.id) committed_ = std::max(committed_, a.position.v);
  }

  double placeScrollBar() {
    if (l_.scale.from <= static_cast<double>(start_) && l_.scale.end() >= static_cast<double>(end_)) return l_.area.bottom();
    l_.scroll_bar = QRectF(l_.scale.left, l_.area.bottom() - 7, l_.scale.right - l_.scale.left, 7);
    return l_.scroll_bar.top() - 4;
  }

  // --- consumers ----------------------------------------------------------------------------------------------------------

  double placeReaders(double y) {
    const LogScale& k = l_.scale;
    const auto add = [&](const api::ConsumerView& c, Offset at, bool committed, const QString& words) {
      ReadingMark m{c.index, k.x(static_cast<double>(at.v)), 0, committed, {}};
      m.beyond = m.x < k.left - 1 ? -1 : m.x > k.right + 1 ? 1 : 0;
      m.x = std::clamp(m.x, k.left, k.right);
      if (!words.isEmpty()) m.text = textAt(f_, FontRole::small, Tone::packet_consume, words, 0, y, 1e9, line_);
      l_.marks.push_back(std::move(m));
    };
    for (const api::ConsumerView& c : s_.consumers)
      for (const api::AssignedPartition& a : c.assigned) {
        if (a.partition != p_.id || a.position.v < 0) continue;
        // Above the row of a share group it would be taken for one of its members.
        const bool with_group = seen_ != nullptr && !seen_->shares.empty() && !c.group.empty();
        const QString name = QString::fromStdString(with_group ? c.name + " (" + c.group + ")" : c.name), reads = offsetText(a.position.v);
        const bool lags = a.committed.v >= 0 && a.committed < a.position;
        // Both are told at the left one, where there is room.
        if (lags) add(c, a.committed, true, CanvasText::tr("%1: committed offset %2, position %3").arg(name, offsetText(a.committed.v), reads));
        add(c, a.position, false, lags ? QString() : CanvasText::tr("%1: position %2").arg(name, reads));
      }
    if (l_.marks.empty()) return y;
    l_.readers = QRectF(l_.area.left(), y, l_.area.width(), line_ + 5);
    stable_sort(l_.marks, [](const ReadingMark& a, const ReadingMark& b) { return a.x < b.x; });
    double taken = l_.area.left();
    for (std::size_t i = 0; i < l_.marks.size(); ++i) {
      ReadingMark& m = l_.marks[i];
      if (m.text.text.isEmpty()) {
        taken = std::max(taken, m.x + 8);
        continue;
      }
      const double next = i + 1 < l_.marks.size() ? l_.marks[i + 1].x - 8 : l_.area.right(), w = m.text.rect.width();
      if (m.x - 8 - w >= taken) m.text.rect.moveLeft(m.x - 8 - w);
      else if (m.x + 8 + w <= next) m.text.rect.moveLeft(m.x + 8);
      else m.text = {};
      taken = std::max(taken, std::max(m.x + 8, m.text.text.isEmpty() ? 0.0 : m.text.rect.right() + 10));
    }
    return l_.readers.bottom();
  }

  // --- rows ---------------------------------------------------------------------------------------------------------------

  void plan() {
    for (std::size_t i = 0; i < p_.replicas.size(); ++i) {
      Plan plan;
      plan.replica = &p_.replicas[i];
      if (seen_ && i < seen_->replicas.size() && seen_->replicas[i].broker == plan.replica->broker) plan.close = &seen_->replicas[i];
      plan.words = replicaWords(s_, p_, *plan.replica, plan.close);
      if (plan.close && hasAlone(s_, *plan.replica, *plan.close)) plan.alone = aloneText(p_, *plan.replica, *plan.close);
      plan.why = f_.wrap(FontRole::small, plan.words.why, gutter_ - 2 * kInset, 4);
      plans_.push_back(std::move(plan));
    }
  }

  double nameHeight() const { return 22 * f_.scale(); }
  double heightOf(std::size_t i, double box) const {
    const Plan& plan = plans_[i];
    if (plan.flat) return flat_h_;
    const double text = nameHeight() + line_ * static_cast<double>(1 + plan.why.size());
    const double lane = (i == named_ ? line_ + 2 : 0) + box + (plan.alone.isEmpty() ? 0 : 6 + line_);
    return std::max(text, lane) + 2 * 5;
  }

  void placeRows(double top, double bottom) {
    const double gap = 6, box = 26 * f_.scale(), n = static_cast<double>(plans_.size());
    const double least = 17 * f_.scale();
    double gone = goneHeight(true);
    // The brokers come first: what is gone says its sum alone, or nothing as long as there is no room.
    for (int i = 0; i < 2 && gone > 0 && n * (least + gap) + gone > bottom - top - gap; ++i) gone = i == 0 ? goneHeight(false) : 0;
    const double room = bottom - top - gap - (gone > 0 ? gone + gap : 0);
    const auto need = [&] {
      double h = 0;
      for (std::size_t i = 0; i < plans_.size(); ++i) h += heightOf(i, box) + gap;
      return h - gap;
    };
    flat_h_ = std::max(nameHeight(), box) + 4;
    // Where room is short the calm ones say less first, the leader last of them.
    const auto shorten = [&](bool calm, const auto& say_less) {
      for (std::size_t i = plans_.size(); i-- > 0;)
        if (i != named_ && (plans_[i].calm() || !calm) && need() > room) say_less(plans_[i]);
      if ((plans_[named_].calm() || !calm) && need() > room) say_less(plans_[named_]);
    };
    shorten(true, [](Plan& plan) { plan.why.clear(); });
    shorten(true, [](Plan& plan) { plan.flat = true; });
    shorten(false, [](Plan& plan) { plan.flat = true; });
    if (need() > room) flat_h_ = std::max(least, std::floor((room + gap) / n) - gap);
    const double spare = std::max(0.0, room - need()) / std::max(1.0, n);
    const double taller = std::min(12.0, spare), air = std::min(50.0, spare - taller);
    l_.max_scroll_y = std::max(0.0, need() - room);
    double y = top + gap - std::clamp(view_.scroll_y, 0.0, l_.max_scroll_y);
    for (std::size_t i = 0; i < plans_.size(); ++i) {
      const double h = heightOf(i, box + taller) + air;
      placeRow(i, QRectF(l_.area.left(), y, l_.area.width(), h), plans_[i].flat ? std::min(box, flat_h_ - 4) : box + taller);
      y += h + gap;
    }
    if (gone > 0) placeGone(std::min(y, bottom - gone), gone);
  }

  void placeRow(std::size_t i, const QRectF& rect, double box) {
    const Plan& plan = plans_[i];
    const api::ReplicaView& r = *plan.replica;
    RecordsRow row;
    row.broker = r.broker;
    row.rect = rect;
    row.icon = plan.words.icon;
    row.tone = plan.words.tone;
    row.leader = r.leader;
    const api::BrokerView* b = findBroker(s_, r.broker);
    row.offline = !r.online || (b && brokerIsDown(*b));
    placeName(row, plan);
    const double strip = !plan.flat && i == named_ ? line_ + 2 : 0, below = plan.alone.isEmpty() || plan.flat ? 0 : 6 + line_;
    const double y = std::floor(rect.top() + (rect.height() - strip - box - below) / 2 + strip);
    row.lane = QRectF(l_.scale.left, y, l_.scale.right - l_.scale.left, std::floor(box));
    if (l_.wanted.places > 0) placeBoxes(row, plan);
    else placeBars(row, plan);
    placeMarks(row, r, strip > 0);
    placeBrace(row, plan);
    if (static_cast<double>(r.leo.v) <= l_.scale.from && r.leo.v < l_.end)
      row.texts.push_back(textAt(f_, FontRole::small, Tone::text_dim, CanvasText::tr("log ends at %1").arg(offsetText(r.leo.v)), row.lane.left() + 12,
                                 row.lane.center().y() - line_ / 2, row.lane.width() - 12, line_));
    l_.rows.push_back(std::move(row));
  }

  void placeName(RecordsRow& row, const Plan& plan) {
    const double left = row.rect.left() + kInset, right = row.rect.left() + gutter_ - kInset, h = std::min(nameHeight(), row.rect.height());
    const double text_h = plan.flat ? h : h + line_ * static_cast<double>(1 + plan.why.size());
    double y = row.rect.top() + (row.rect.height() - text_h) / 2;
    const double button = std::min(20 * f_.scale(), row.rect.height() - 2);
    const double side = line_ - 2;
    const QString name = CanvasText::tr("Broker %1").arg(row.broker.v);
    const double name_end = left + (plan.flat ? side + 5 : 0) + f_.width(FontRole::body_bold, name) + 7;
    if (const api::BrokerView* broker = findBroker(s_, row.broker))
      row.buttons = placeBrokerButtons(*broker, QRectF(name_end, y + (h - button) / 2, right - name_end, button), f_);
    const double room = (row.buttons.power.isEmpty() ? right : row.buttons.power.left() - 6) - left;
    if (plan.flat) {
      row.glyph = QRectF(left, y + (h - side) / 2, side, side);
      row.texts.push_back(textAt(f_, FontRole::body_bold, Tone::text, name, row.glyph.right() + 5, y, room - side - 5, h));
      return;
    }
    row.texts.push_back(textAt(f_, FontRole::body_bold, Tone::text, name, left, y, room, h));
    y += h;
    row.glyph = QRectF(left, y + 1, side, side);
    row.texts.push_back(textAt(f_, FontRole::small_bold, row.tone, plan.words.state, row.glyph.right() + 5, y, right - row.glyph.right() - 5, line_));
    for (const QString& why : plan.why) {
      y += line_;
      row.texts.push_back(textAt(f_, FontRole::small, plan.calm() ? Tone::text_dim : Tone::text, why, left, y, right - left + 2, line_));
    }
  }

  QRectF boxRect(const QRectF& lane, std::int64_t offset) const {
    const double gap = l_.scale.slot >= 16 ? 3 : 1;
    return {l_.scale.x(static_cast<double>(offset)) + gap / 2, lane.top(), l_.scale.slot - gap, lane.height()};
  }

  QString fitting(const QString& text) const { return f_.width(FontRole::mono_tiny, text) <= l_.scale.slot - 4 ? text : QString(); }
  QString numberOf(std::int64_t offset) const { return fitting(QString::number(offset)); }

  void placeBoxes(RecordsRow& row, const Plan& plan) {
    const api::ReplicaView& r = *plan.replica;
    const auto from = static_cast<std::int64_t>(l_.scale.from);
    for (std::int64_t o = std::max(from, r.log_start.v); o < std::min(from + l_.wanted.places, r.leo.v); ++o) {
      RecordBox box{boxRect(row.lane, o), o, -1, ProducerIndex{-1}, RecordBox::Look::uncommitted, numberOf(o), false};
      const std::int64_t place = seen_ ? o - seen_->from.v : -1;
      if (plan.close && place >= 0 && place < static_cast<std::int64_t>(plan.close->places.size())) {
        box.index = plan.close->places[static_cast<std::size_t>(place)];
      }
      const api::RecordCell* cell = box.index < 0 ? nullptr : &seen_->records[static_cast<std::size_t>(box.index)].cell;
      if (cell) box.producer = cell->producer, box.key = fitting(QString::fromStdString(cell->key));
      const bool alone = !plan.alone.isEmpty() && o >= plan.close->only_from.v;
      // Where somebody else leads, what is committed at that offset is another record.
      box.committed = o < (alone && led_ ? r.hw.v : std::max(committed_, r.hw.v));
      if (alone) box.look = RecordBox::Look::alone;
      else if (cell && cell->compacted) box.look = RecordBox::Look::compacted;
      else if (box.committed) box.look = RecordBox::Look::committed;
      row.boxes.push_back(std::move(box));
    }
  }

  void placeBars(RecordsRow& row, const Plan& plan) {
    const api::ReplicaView& r = *plan.replica;
    std::vector<std::int64_t> cuts{r.log_start.v, r.leo.v};
    for (const api::EpochStart& e : r.epochs) cuts.push_back(std::clamp(e.start.v, r.log_start.v, r.leo.v));
    const std::int64_t alone = plan.alone.isEmpty() ? r.leo.v : plan.close->only_from.v;
    cuts.push_back(std::clamp(alone, r.log_start.v, r.leo.v));
    std::sort(cuts.begin(), cuts.end());
    for (std::size_t i = 1; i < cuts.size(); ++i) {
      const double a = std::max(l_.scale.left, l_.scale.x(static_cast<double>(cuts[i - 1]))), b = std::min(l_.scale.right, l_.scale.x(static_cast<double>(cuts[i])));
      if (b - a > 0.5) row.bars.push_back({QRectF(a, row.lane.top(), b - a, row.lane.height()), epochAt(r, cuts[i - 1]), cuts[i - 1] >= alone});
    }
  }

  bool inSight(double x) const { return x >= l_.scale.left - 0.5 && x <= l_.scale.right + 0.5; }

  /// The high watermark and where leader epochs begin; `named`: with their names, above the records.
  void placeMarks(RecordsRow& row, const api::ReplicaView& r, bool named) {
    const double hw = l_.scale.x(static_cast<double>(r.hw.v)), y = row.lane.top() - line_ - 2;
    std::vector<QRectF> taken;
    if (inSight(hw)) row.hw_x = hw;
    QStringList names{CanvasText::tr("high watermark %1")};
    if (knowsItsHighWatermarkLate(r)) names = {CanvasText::tr("high watermark %1, last known to the new leader: advances after the followers fetch"),
                                               CanvasText::tr("high watermark %1, last known to the new leader"), names.back()};
    else if (!r.online) names.prepend(CanvasText::tr("high watermark %1 (last checkpoint)"));
    else if (r.hw.v >= committed_) names.prepend(CanvasText::tr("high watermark %1: consumers read up to here"));
    if (named && row.hw_x >= 0)
      for (const QString& words : names) {
        const QString text = words.arg(offsetText(r.hw.v));
        const double w = f_.width(FontRole::small, text);
        const bool before = hw - 5 - w >= l_.scale.left;
        if (!before && hw + 5 + w > l_.area.right()) continue;
        row.texts.push_back(textAt(f_, FontRole::small, Tone::high_watermark, text, before ? hw - 5 - std::ceil(w) : hw + 5, y, w + 2, line_));
        taken.push_back(row.texts.back().rect);
        break;
      }
    for (const api::EpochStart& e : r.epochs) {
      const double x = l_.scale.x(static_cast<double>(e.start.v));
      if (e.start <= r.log_start || !inSight(x) || e.start > r.leo) continue;
      row.epochs.push_back(x);
      const TextBox text = textAt(f_, FontRole::small, Tone::text_dim, CanvasText::tr("epoch %1").arg(e.epoch.v), x + 4, y, 1e9, line_);
      const bool free = std::none_of(taken.begin(), taken.end(), [&](const QRectF& t) { return t.adjusted(-6, 0, 6, 0).intersects(text.rect); });
      if (!named || !free || text.rect.right() > l_.area.right()) continue;
      taken.push_back(text.rect);
      row.texts.push_back(text);
    }
  }

  void placeBrace(RecordsRow& row, const Plan& plan) {
    if (plan.alone.isEmpty()) return;
    const double a = std::max(l_.scale.left, l_.scale.x(static_cast<double>(plan.close->only_from.v)));
    const double b = std::min(l_.scale.right, l_.scale.x(static_cast<double>(plan.replica->leo.v)));
    if (b > a) row.brace = QRectF(a, row.lane.bottom() + 2, b - a, 4);
    if (plan.flat) return;
    const double right = l_.area.right() - kInset;
    const std::int64_t n = plan.replica->leo - plan.close->only_from;
    const QString words = f_.first(FontRole::small_bold, {plan.alone, CanvasText::tr("%n record(s) only on broker %1", nullptr, pluralOf(n)).arg(plan.replica->broker.v),
                                                          CanvasText::tr("%n only here", nullptr, pluralOf(n))}, right - l_.scale.left);
    const double x = std::max(l_.scale.left, std::min(a, right - std::ceil(f_.width(FontRole::small_bold, words))));
    row.texts.push_back(textAt(f_, FontRole::small_bold, Tone::loss, words, x, row.lane.bottom() + 7, right - x, line_));
  }

  // --- what is gone -------------------------------------------------------------------------------------------------------

  /// `whole`: with its records, and why.
  double goneHeight(bool whole) {
    if (!seen_ || !seen_->left_out) return 0;
    gone_whole_ = whole;
    const LeftOutWords words = leftOutWords(*seen_->left_out);
    const double width = l_.area.width() - 2 * kInset - line_ - 4;
    gone_lost_ = f_.wrap(FontRole::small_bold, words.lost, width, 2);
    gone_safe_ = f_.wrap(FontRole::small, words.safe, width, 1);
    gone_cause_ = f_.wrap(FontRole::small, leftOutCause(*seen_->left_out), gutter_ - 2 * kInset, 3);
    const double said = 10 + line_ * static_cast<double>(gone_lost_.size() + gone_safe_.size());
    return !whole ? said : said + 4 + std::max(22 * f_.scale(), line_ * static_cast<double>(gone_cause_.size()));
  }

  void placeGone(double top, double height) {
    const api::LeftOutView& left = *seen_->left_out;
    l_.gone = QRectF(l_.area.left(), top, l_.area.width(), height);
    l_.loses = !gone_lost_.isEmpty() && !gone_lost_.front().isEmpty();
    const double x = l_.area.left() + kInset, side = line_ - 2;
    double y = top + 5;
    l_.gone_glyph = QRectF(x, y + 1, side, side);
    const auto say = [&](const QStringList& lines, FontRole role, Tone tone) {
      for (const QString& text : lines) {
        l_.gone_texts.push_back(textAt(f_, role, tone, text, x + side + 6, y, l_.area.right() - x - side - 6, line_));
        y += line_;
      }
    };
    say(gone_lost_, FontRole::small_bold, Tone::loss);
    say(gone_safe_, FontRole::small, Tone::text);  // a loss in red is not to be read where there was none
    if (!gone_whole_) return;
    y += 4;
    const QRectF lane(l_.scale.left, y, l_.scale.right - l_.scale.left, 22 * f_.scale());
    for (const QString& text : gone_cause_) {
      l_.gone_texts.push_back(textAt(f_, FontRole::small, Tone::text, text, x, y, gutter_ - 2 * kInset + 2, line_));
      y += line_;
    }
    if (l_.wanted.places == 0) {
      const double a = std::max(lane.left(), l_.scale.x(static_cast<double>(left.first.v))), b = std::min(lane.right(), l_.scale.x(static_cast<double>(left.end.v)));
      if (b > a) l_.gone_boxes.push_back({QRectF(a, lane.top(), std::max(2.0, b - a), lane.height()), left.first.v, -1, ProducerIndex{-1}, RecordBox::Look::lost, {}});
      return;
    }
    // Under the records of the same offsets; where those have gone out of sight these stay all the same.
    const bool in_place = static_cast<double>(left.first.v) >= l_.scale.from && static_cast<double>(left.end.v) <= l_.scale.end() + 0.01;
    const std::int64_t shift = in_place ? 0 : static_cast<std::int64_t>(l_.scale.from) - left.first.v;
    for (std::size_t i = 0; i < left.seen.size(); ++i) {
      const api::GoneRecord& g = left.seen[i];
      const QRectF rect = boxRect(lane, g.offset.v + shift);
      if (rect.right() > lane.right() + 1) break;
      const bool again = g.held || g.told == api::Told::waiting;
      l_.gone_boxes.push_back({rect, g.offset.v, static_cast<int>(i), g.producer, again ? RecordBox::Look::again : RecordBox::Look::lost, numberOf(g.offset.v)});
    }
  }

  const api::Snapshot& s_;
  const api::PartitionView& p_;
  const ViewState& view_;
  const Fonts& f_;
  const api::RecordsView* seen_;
  const double line_;
  RecordsLayout l_;
  double gutter_ = 0;
  std::int64_t start_ = 0, end_ = 0;  // of all its logs
  std::int64_t committed_ = 0;        // a follower hears of the high watermark a fetch later, and has the same records
  std::vector<Plan> plans_;
  bool led_ = false;                  // by a leader that is alive
  std::size_t named_ = 0;             // whose marks have their names beside them
  double flat_h_ = 0;
  QStringList gone_lost_, gone_safe_, gone_cause_;
  bool gone_whole_ = true;
};

}  // namespace

const api::PartitionView* closePartition(const api::Snapshot& s, const ViewState& view) {
  return view.records.topic.v < 0 ? nullptr : findPartition(s, view.records);
}

const RecordsRow* RecordsLayout::row(BrokerId broker) const {
  for (const RecordsRow& r : rows)
    if (r.broker == broker) return &r;
  return nullptr;
}

const RecordBox* RecordsLayout::boxAt(QPointF at, BrokerId* broker) const {
  const auto in = [&](const std::vector<RecordBox>& boxes) -> const RecordBox* {
    for (const RecordBox& b : boxes)
      if (b.rect.contains(at)) return &b;
    return nullptr;
  };
  for (const RecordsRow& r : rows) {
    if (!r.rect.contains(at)) continue;
    if (broker) *broker = r.broker;
    return in(r.boxes);
  }
  return in(gone_boxes);
}

RecordsLayout layoutRecords(const api::Snapshot& s, const api::PartitionView& p, const ViewState& view, const QRectF& area, const Fonts& f) {
  return RecordsBuilder(s, p, view, area, f).make();
}

}  // namespace hw::ui::canvas
