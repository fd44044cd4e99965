#include "ui/docks/events_panel.h"

#include <QApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QScrollBar>
#include <QStyledItemDelegate>
#include <QToolButton>
#include <QVBoxLayout>

#include "ui/docks/table_panel.h"
#include "ui/shared/signs.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

namespace {

/// Draws the event's sign in the narrow column.
class GlyphDelegate : public QStyledItemDelegate {
 public:
  GlyphDelegate(const EventModel* model, const EventProxy* proxy, QObject* parent)
      : QStyledItemDelegate(parent), model_(model), proxy_(proxy) {}
  void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
    QStyledItemDelegate::paint(painter, option, index);
    const auto& e = model_->event(proxy_->mapToSource(index).row());
    if (model_->folds().has(e.seq)) {
      const QPointF at(option.rect.left() + scaled(3), option.rect.center().y() + 0.5);
      const double r = scaled(3);
      const bool open = model_->folds().isOpen(e.seq);
      painter->save();
      painter->setRenderHint(QPainter::Antialiasing);
      painter->setPen(Qt::NoPen);
      painter->setBrush(Theme::instance().color(Tone::text_dim));
      painter->drawPolygon(open ? QPolygonF({at + QPointF(-r, -r / 2), at + QPointF(r, -r / 2), at + QPointF(0, r)})
                                : QPolygonF({at + QPointF(-r / 2, -r), at + QPointF(r, 0), at + QPointF(-r / 2, r)}));
      painter->restore();
    }
    const double side = scaled(11);
    paintEventGlyph(*painter, QRectF(option.rect.center().x() - side / 2 + 0.5, option.rect.center().y() - side / 2 + 0.5, side, side),
                    e.kind, e.tone);
  }

 private:
  const EventModel* model_;
  const EventProxy* proxy_;
};

}  // namespace

EventsPanel::EventsPanel(EventModel* model, QWidget* parent) : QWidget(parent), model_(model) {
  setProperty("role", "panel");
  setAttribute(Qt::WA_StyledBackground);
  proxy_ = new EventProxy(this);
  table_ = makeTable(model_, [] { return tr("Events"); }, this, proxy_);
  // The log is in order of time by itself; sorting 20,000 rows again with each batch would only cost.
  table_->setSortingEnabled(false);
  table_->horizontalHeader()->hide();
  table_->setItemDelegateForColumn(EventModel::glyph, new GlyphDelegate(model_, proxy_, table_));

  auto* box = panelLayout(this);
  auto* head = new QHBoxLayout;
  auto* filter = makeFilter(proxy_, [] { return tr("Filter events"); }, this);
  auto* kinds = signButton(Sign::filter, this, Tone::text_dim);
  kinds->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
  kinds->setPopupMode(QToolButton::InstantPopup);
  buildKinds(kinds);
  dropped_label_ = roleLabel({}, "small", this);
  inEveryLanguage(this, [this, kinds] {
    kinds->setText(tr("Types"));
    kinds->setAccessibleName(tr("Event types to show"));
    if (dropped_ > 0) addDropped(0);
  });
  head->addWidget(filter, 1);
  head->addWidget(kinds);
  head->addStretch(1);
  head->addWidget(dropped_label_);
  box->addLayout(head);
  box->addWidget(table_, 1);

  onRowOpened(table_, [this](const QModelIndex& index) { pick(index); });
  connect(table_, &QTableView::doubleClicked, this, &EventsPanel::pick);
  // Many lines of one cause: by a double click, a click on the triangle, or the menu.
  const auto toggle = [this](const QModelIndex& index) { model_->toggle(EventSeq{index.data(SubjectRole).toLongLong()}); };
  connect(table_, &QTableView::doubleClicked, this, toggle);
  connect(table_, &QTableView::clicked, this, [toggle](const QModelIndex& index) {
    if (index.column() == EventModel::glyph) toggle(index);
  });
  connect(model_, &EventModel::foldsChanged, proxy_, &QSortFilterProxyModel::invalidate);
  table_->setContextMenuPolicy(Qt::CustomContextMenu);
  connect(table_, &QTableView::customContextMenuRequested, this, &EventsPanel::openMenu);
  connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this, [this](const QModelIndex& now) {
    // Qt makes the first row current, without selecting it, when the table gets the focus. That is not a choice of the user.
    if (table_->hasFocus() && table_->selectionModel()->isSelected(now) && !(QApplication::mouseButtons() & Qt::LeftButton)) pick(now);
  });
  auto* bar = table_->verticalScrollBar();
  connect(bar, &QScrollBar::actionTriggered, this, [this, bar] { following_ = bar->sliderPosition() >= bar->maximum(); });
  connect(bar, &QScrollBar::sliderReleased, this, [this, bar] { following_ = bar->value() >= bar->maximum(); });
  connect(bar, &QScrollBar::rangeChanged, this, [this, bar](int, int max) {
    if (following_) bar->setValue(max);
  });
  // The event that the user looked back at is gone with its cluster.
  connect(model_, &EventModel::rowsRemoved, this, [this] {
    if (model_->rowCount() == 0) following_ = true;
  });
}

void EventsPanel::buildKinds(QToolButton* button) {
  auto* menu = new QMenu(button);
  const auto add = [menu](const Words& text) {
    auto* action = menu->addAction(QString());
    inEveryLanguage(action, [action, text] { action->setText(text()); });
    return action;
  };
  auto* quiet = add([] { return tr("Hide routine events"); });
  quiet->setCheckable(true);
  connect(quiet, &QAction::toggled, proxy_, &EventProxy::setHideQuiet);
  menu->addSeparator();
  auto* all = add([] { return tr("Select all"); });
  auto* none = add([] { return tr("Select none"); });
  menu->addSeparator();
  for (const EventKindRow& row : kEventKinds) {
    const EventKind kind = row.kind;
    auto* action = add([kind] { return text::kindLabel(kind); });
    action->setCheckable(true);
    action->setChecked(true);
    connect(action, &QAction::toggled, proxy_, [this, kind](bool on) { proxy_->setHidden(kind, !on); });
    connect(all, &QAction::triggered, action, [action] { action->setChecked(true); });
    connect(none, &QAction::triggered, action, [action] { action->setChecked(false); });
  }
  button->setMenu(menu);
}

void EventsPanel::pick(const QModelIndex& index) {
  if (!index.isValid() || showing_) return;
  following_ = index.row() == proxy_->rowCount() - 1;
  emit eventPicked(EventSeq{index.data(SubjectRole).toLongLong()});
}

void EventsPanel::openMenu(const QPoint& at) {
  const auto index = table_->indexAt(at);
  if (!index.isValid()) return;
  const Event event = model_->event(proxy_->mapToSource(index).row());
  auto* menu = new QMenu(this);
  menu->setAttribute(Qt::WA_DeleteOnClose);
  menu->addAction(tr("&Why?"), this, [this, event] { emit eventPicked(event.seq); });
  menu->addAction(tr("Go to this &moment"), this, [this, event] { emit momentPicked(event.time, event.seq); });
  if (model_->folds().has(event.seq))
    menu->addAction(model_->folds().isOpen(event.seq) ? tr("Collapse e&ffects") : tr("Exp&and effects"), this, [this, event] { model_->toggle(event.seq); });
  menu->popup(table_->viewport()->mapToGlobal(at));
}

void EventsPanel::reveal(EventSeq seq) {
  const int row = model_->rowOf(seq);
  if (row < 0) return;
  auto index = proxy_->mapFromSource(model_->index(row, 0));
  // Only what is not seen: else rows would move under a click.
  if (const Event& event = model_->event(row); !index.isValid() && model_->folds().hides(event)) {
    model_->toggle(event.cause);
    index = proxy_->mapFromSource(model_->index(row, 0));
  }
  if (!index.isValid()) return;  // filtered away
  following_ = false;
  showing_ = true;
  // Where it is in sight nothing moves: the pointer may stand on it.
  const bool seen = table_->viewport()->rect().contains(table_->visualRect(index).center());
  table_->setCurrentIndex(index);
  if (!seen) table_->scrollTo(index, QAbstractItemView::PositionAtCenter);
  showing_ = false;
}

void EventsPanel::showMoment(EventSeq newest, bool live) {
  const bool moved = live != moment_live_ || (!live && newest != moment_);
  moment_ = newest;
  moment_live_ = live;
  if (!moved || !following_) return;
  if (live) return table_->scrollToBottom();
  const int row = model_->rowOf(newest);
  const auto index = row < 0 ? QModelIndex() : proxy_->mapFromSource(model_->index(row, 0));
  if (index.isValid()) table_->scrollTo(index, QAbstractItemView::PositionAtCenter);
}

void EventsPanel::addDropped(qint64 count) {
  dropped_ += count;
  const QString said = tr("%1 older event(s) not shown: too many at once", nullptr, text::plural(dropped_));
  dropped_label_->setText(said.arg(text::number(dropped_)));
}

void EventsPanel::showEvent(QShowEvent* event) {
  QWidget::showEvent(event);
  if (following_) table_->scrollToBottom();
}

void EventsPanel::resizeEvent(QResizeEvent* event) {
  QWidget::resizeEvent(event);
  const int rest = width() - table_->columnWidth(EventModel::time) - table_->columnWidth(EventModel::glyph) - scaled(24);
  table_->setColumnWidth(EventModel::title, std::max(scaled(180), rest * 58 / 100));
}

}  // namespace hw::ui
