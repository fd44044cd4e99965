#include "ui/map/client_list.h"

#include <QContextMenuEvent>
#include <QPainter>
#include <QScopedValueRollback>
#include <QStyledItemDelegate>
#include <algorithm>
#include <utility>

#include "core/explain/client_targets.h"
#include "ui/canvas/layout/control.h"
#include "ui/canvas/layout/menu.h"
#include "ui/canvas/layout/verdict.h"
#include "ui/canvas/paint/paint.h"
#include "ui/language/core_text.h"
#include "ui/shared/client_words.h"
#include "ui/shared/plain_text.h"
#include "ui/shared/style.h"

namespace hw::ui {
namespace {

int clientRowHeight() { return scaled(38); }

class ClientDelegate : public QStyledItemDelegate {
 public:
  explicit ClientDelegate(ClientList* list) : QStyledItemDelegate(list), list_(*list), fonts_(list->font()) {}

  QSize sizeHint(const QStyleOptionViewItem& /*option*/, const QModelIndex& /*index*/) const override {
    return {scaled(100), clientRowHeight()};
  }

  void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
    using canvas::FontRole;
    if (std::cmp_greater_equal(index.row(), list_.rows().size())) return;
    if (font_ != list_.font()) {
      font_ = list_.font();
      fonts_ = canvas::Fonts(font_);
    }
    const ClientList::Row& row = list_.rows()[static_cast<std::size_t>(index.row())];
    const QRectF rect = option.rect;
    painter->save();
    if (row.linked || option.state.testAnyFlags(QStyle::State_Selected | QStyle::State_MouseOver))
      painter->fillRect(rect.adjusted(0, 1, 0, -1), canvas::toneColor(Tone::accent_soft));
    const double line = fonts_.height(FontRole::small);
    const double top = rect.center().y() - line;
    const QColor color = canvas::toneColor(row.running ? row.color : Tone::quiet);
    const QRectF sign(rect.left() + 4, top + 3, line - 6, line - 6);
    canvas::drawIcon(*painter, row.client.kind == Selection::Kind::producer ? canvas::Icon::circle : canvas::Icon::ring, sign,
                     color);
    const double left = rect.left() + line + 4;
    const double room = rect.right() - 4 - left;
    const Tone ink = row.faded || !row.running ? Tone::text_dim : Tone::text;
    const canvas::TextBox name = textAt(fonts_, row.faded ? FontRole::small : FontRole::small_bold, ink, row.name, left, top, room);
    canvas::paintText(*painter, fonts_, name);
    if (fonts_.width(FontRole::small, row.setting) <= room - name.rect.width() - 8)
      canvas::paintText(*painter, fonts_,
                        textEndingAt(fonts_, FontRole::small, Tone::text_dim, row.setting, left + room, top, room));
    canvas::paintText(*painter, fonts_, textAt(fonts_, FontRole::small, row.tone, row.detail, left, top + line, room));
    painter->restore();
  }

 private:
  const ClientList& list_;
  mutable QFont font_;
  mutable canvas::Fonts fonts_;
};

ClientList::Row producerRow(const api::Snapshot& snapshot, const api::ProducerView& producer) {
  ClientList::Row row{.client = Selection::ofProducer(producer.index),
                      .name = QString::fromStdString(producer.name),
                      .setting = QStringLiteral("acks=") + canvas::acksWord(producer.acks),
                      .detail = ClientList::tr("Not running"),
                      .color = canvas::acksTone(producer.acks),
                      .running = producer.running};
  const canvas::Verdict verdict = canvas::verdictOf(snapshot, producer);
  if (verdict.words.isEmpty()) return row;
  // The verdict comes in several lengths, longest first.
  constexpr int kLetters = 28;
  const auto fitting = std::ranges::find_if(verdict.words, [](const QString& words) { return words.size() <= kLetters; });
  row.detail = fitting == verdict.words.end() ? verdict.words.back() : *fitting;
  row.tone = verdict.tone;
  return row;
}

ClientList::Row consumerRow(const api::Snapshot& snapshot, const api::ConsumerView& consumer) {
  ClientList::Row row{
      .client = Selection::ofConsumer(consumer.index), .name = QString::fromStdString(consumer.name), .running = consumer.running};
  if (!consumer.group.empty()) row.setting = canvas::CanvasText::tr("group %1").arg(QString::fromStdString(consumer.group));
  if (!consumer.running) {
    row.detail = ClientList::tr("Not running");
  } else if (consumer.assigned.empty() || consumer.share || consumer.standing != api::ConsumerState::stable) {
    row.detail = coreSaid(consumer.state);
    if (consumer.standing == api::ConsumerState::no_coordinator) row.tone = Tone::notice;
  } else if (consumer.stalled) {
    row.detail = ClientList::tr("Stalled at the high watermark");
    row.tone = Tone::notice;
  } else {
    row.detail = canvas::CanvasText::tr("Lag: %1").arg(canvas::lagRecordsText(canvas::consumerLag(snapshot, consumer)));
  }
  return row;
}

void describeUse(std::vector<ClientList::Row>& rows, const api::Snapshot& snapshot, BrokerId broker) {
  const std::vector<int> served = explain::partitions_served_by(snapshot, broker);
  for (std::size_t i = 0; i < rows.size(); ++i) {
    ClientList::Row& row = rows[i];
    row.linked = served[i] > 0;
    row.faded = !row.linked;
    // A failing producer keeps its warning.
    if (!row.linked || (row.tone != Tone::text_dim && row.tone != Tone::good)) continue;
    row.detail = ClientList::tr("%n partition(s) on broker %1", nullptr, served[i]).arg(broker.v);
    row.tone = Tone::text;
  }
}

}  // namespace

ClientList::ClientList(QWidget* parent) : QListWidget(parent) {
  setItemDelegate(new ClientDelegate(this));
  setUniformItemSizes(true);
  setMouseTracking(true);
  setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  connect(this, &QListWidget::itemSelectionChanged, this, [this] {
    if (!following_ && !selectedItems().isEmpty()) emit chosen(clientAt(row(selectedItems().front())));
  });
  connect(this, &QListWidget::activated, this, [this](const QModelIndex& index) { emit opened(clientAt(index.row())); });
}

void ClientList::apply(std::shared_ptr<const api::Snapshot> snapshot, BrokerId broker) {
  snapshot_ = std::move(snapshot);
  std::vector<Row> next;
  for (const api::ProducerView& producer : snapshot_->producers) next.push_back(producerRow(*snapshot_, producer));
  for (const api::ConsumerView& consumer : snapshot_->consumers) next.push_back(consumerRow(*snapshot_, consumer));
  if (broker != kNoBroker) describeUse(next, *snapshot_, broker);
  if (next == rows_) return;
  const QScopedValueRollback following(following_, true);
  if (next.size() != rows_.size()) updateGeometry();
  rows_ = std::move(next);
  while (std::cmp_greater(count(), rows_.size())) delete takeItem(count() - 1);
  while (std::cmp_less(count(), rows_.size())) addItem(QString());
  for (int i = 0; i < count(); ++i) {
    const Row& shown = rows_[static_cast<std::size_t>(i)];
    // Only screen readers use this text.
    item(i)->setText(
        QStringList{canvas::selectionTitle(*snapshot_, shown.client), shown.setting, shown.detail}.join(QStringLiteral(", ")));
    item(i)->setSelected(shown.client == selection_);
  }
  viewport()->update();
}

void ClientList::select(const Selection& selection) {
  selection_ = selection;
  const QScopedValueRollback following(following_, true);
  const auto found = std::find_if(rows_.begin(), rows_.end(), [&](const Row& shown) { return shown.client == selection; });
  if (found == rows_.end()) return clearSelection();
  setCurrentRow(static_cast<int>(found - rows_.begin()), QItemSelectionModel::ClearAndSelect);
}

int ClientList::rowCenter(std::size_t row) const {
  return viewport()->y() + std::clamp(visualItemRect(item(static_cast<int>(row))).center().y(), 0, viewport()->height());
}

QSize ClientList::sizeHint() const { return {scaled(100), count() * clientRowHeight() + 2}; }

QSize ClientList::minimumSizeHint() const { return {scaled(100), clientRowHeight()}; }

Selection ClientList::clientAt(int row) const {
  return row >= 0 && std::cmp_less(row, rows_.size()) ? rows_[static_cast<std::size_t>(row)].client : Selection();
}

bool ClientList::viewportEvent(QEvent* event) {
  if (event->type() == QEvent::Leave) emit pointedAt({});
  if (event->type() == QEvent::MouseMove) emit pointedAt(clientAt(indexAt(static_cast<QMouseEvent*>(event)->pos()).row()));
  if (event->type() != QEvent::ToolTip) return QListWidget::viewportEvent(event);
  const auto* help = static_cast<QHelpEvent*>(event);
  canvas::Control control{.target = clientAt(indexAt(help->pos()).row())};
  control.kind = control.target.kind == Selection::Kind::producer ? canvas::ControlKind::producer : canvas::ControlKind::consumer;
  if (control.target.kind != Selection::Kind::none)
    showRichToolTip(help->globalPos(), canvas::controlTip(*snapshot_, control), this);
  return true;
}

void ClientList::contextMenuEvent(QContextMenuEvent* event) {
  const bool by_key = event->reason() == QContextMenuEvent::Keyboard;
  const Selection client = clientAt(by_key ? currentRow() : indexAt(event->pos()).row());
  if (client.kind != Selection::Kind::none) emit menuWanted(client, event->globalPos());
}

void ClientList::keyPressEvent(QKeyEvent* event) {
  // The first arrow key selects the current row, which the focus only marks.
  if (selectedItems().isEmpty() && currentItem() != nullptr && (event->key() == Qt::Key_Down || event->key() == Qt::Key_Up))
    return currentItem()->setSelected(true);
  QListWidget::keyPressEvent(event);
}

}  // namespace hw::ui
