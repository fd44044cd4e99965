#include "ui/shell/locator.h"

#include <QAccessible>
#include <QApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QTreeWidget>
#include <algorithm>
#include <utility>

#include "core/base/sort.h"
#include "ui/language/language.h"
#include "ui/shared/style.h"
#include "ui/shell/search_status.h"
#include "ui/theme/theme.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

namespace {

constexpr int kPauseMs = 120, kNowhere = 9;

/// How well it fits: 0 best; kNowhere: one of the words is not in it.
int fit(const Locator::Entry& entry, const QStringList& words) {
  int worst = 0;
  for (const QString& word : words) {
    const auto at = entry.text.indexOf(word, 0, Qt::CaseInsensitive);
    const bool begins = at == 0 || (at > 0 && !entry.text[at - 1].isLetterOrNumber());
    int how = at == 0 ? 0 : begins ? 1 : 2;
    if (at < 0) how = entry.detail.contains(word, Qt::CaseInsensitive) ? 3 : kNowhere;
    worst = std::max(worst, how);
  }
  return worst;
}

}  // namespace

Locator::Locator(QWidget* window) : QFrame(window), window_(window) {
  setObjectName(QStringLiteral("locator"));
  setProperty("role", "card");
  setAutoFillBackground(true);
  auto* box = paddedColumn(this, {8, 8, 8, 8}, 6);
  edit_ = new QLineEdit(this);
  letClear(edit_);
  list_ = new QTreeWidget(this);
  list_->setColumnCount(3);
  list_->setHeaderHidden(true);
  list_->setRootIsDecorated(false);
  list_->setUniformRowHeights(true);
  list_->setFocusPolicy(Qt::NoFocus);
  list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  list_->header()->setStretchLastSection(false);
  list_->header()->setMinimumSectionSize(0);
  list_->header()->setSectionResizeMode(0, QHeaderView::Stretch);
  list_->header()->setSectionResizeMode(1, QHeaderView::Fixed);
  list_->header()->setSectionResizeMode(2, QHeaderView::Fixed);
  box->addWidget(edit_);
  box->addWidget(list_, 1);
  status_ = new SearchStatus(this);
  box->addWidget(status_);
  connect(status_->cancelButton(), &QPushButton::clicked, this, [this] {
    if (cancel_) cancel_();
  });
  pause_.setSingleShot(true);
  pause_.setInterval(kPauseMs);
  connect(&pause_, &QTimer::timeout, this, &Locator::askFurther);
  connect(edit_, &QLineEdit::textChanged, this, [this] {
    endSearch();
    ++asked_;
    further_.clear();
    fill();
    if (look_) pause_.start();
  });
  connect(list_, &QTreeWidget::itemClicked, this, &Locator::choose);
  connect(list_, &QTreeWidget::currentItemChanged, this, &Locator::sayCurrent);
  edit_->installEventFilter(this);
  inEveryLanguage(this, [this] {  // until it is said what
    for (QWidget* w : std::initializer_list<QWidget*>{edit_, list_}) w->setAccessibleName(tr("Find"));
  });
  hide();
}

void Locator::open(const QString& name, std::vector<Entry> entries, Look look) {
  if (!isVisible()) before_ = QApplication::focusWidget();
  endSearch();
  entries_ = std::move(entries);
  further_.clear();
  look_ = std::move(look);
  ++asked_;
  edit_->setPlaceholderText(name);
  edit_->setAccessibleName(name);
  list_->setAccessibleName(name);
  edit_->clear();
  const int width = std::min(scaled(860), window_->width() - scaled(40));
  setGeometry((window_->width() - width) / 2, scaled(46), width, height());
  fill();
  show();
  raise();
  edit_->setFocus();
}

QStringList Locator::shown() const {
  QStringList out;
  for (int i = 0; i < list_->topLevelItemCount(); ++i) out << list_->topLevelItem(i)->text(0);
  return out;
}

void Locator::fill() {
  const QStringList words = edit_->text().split(QLatin1Char(' '), Qt::SkipEmptyParts);
  std::vector<std::pair<int, const Entry*>> fits;
  for (const Entry& e : entries_)
    if (const int how = fit(e, words); how < kNowhere && status_->isHidden()) fits.emplace_back(how, &e);
  // What was looked up fits already, in parts that may not be in sight.
  for (const Entry& e : further_)
    if (!e.search) fits.emplace_back(status_->isHidden() ? std::min(fit(e, words), 4) : 0, &e);
  stable_sort(fits, [](const auto& a, const auto& b) { return a.first < b.first; });
  if (fits.size() > kMost) fits.resize(kMost);
  for (const Entry& e : further_)
    if (e.search) fits.emplace_back(kNowhere, &e);
  const Theme& theme = Theme::instance();
  list_->clear();
  for (const auto& [how, e] : fits) {
    auto* item = new QTreeWidgetItem(list_, {e->text, e->why_not.isEmpty() ? e->detail : e->why_not, e->keys});
    item->setData(0, Qt::UserRole, QVariant::fromValue(static_cast<const void*>(e)));
    item->setForeground(1, theme.color(Tone::text_dim));
    item->setForeground(2, theme.color(Tone::text_dim));
    if (!e->why_not.isEmpty()) item->setForeground(0, theme.color(Tone::quiet));
    item->setToolTip(1, item->text(1));
  }
  if (list_->topLevelItemCount() > 0) list_->setCurrentItem(list_->topLevelItem(0));
  // Keys are whole, then names; a reason may be longer than its room, and is told by the pointer too.
  const auto widest = [this](int column) {
    int width = 0;
    for (int i = 0; i < list_->topLevelItemCount(); ++i) width = std::max(width, list_->fontMetrics().horizontalAdvance(list_->topLevelItem(i)->text(column)));
    return width + scaled(16);
  };
  const int keys = widest(2), room = width() - keys - scaled(40);
  list_->header()->resizeSection(2, keys);
  list_->header()->resizeSection(1, std::min(widest(1), std::max(room - widest(0), room / 2)));
  // As high as what is found, and no higher than there is room.
  const int rows = std::max(1, list_->topLevelItemCount()), line = std::max(list_->sizeHintForRow(0), fontMetrics().height());
  const int wanted = edit_->sizeHint().height() + layout()->spacing() + 2 * scaled(8) + rows * line + 2 * list_->frameWidth() + scaled(4);
  const int status = status_->isHidden() ? 0 : layout()->spacing() + std::max(status_->heightForWidth(width() - 2 * scaled(8)), status_->minimumSizeHint().height());
  resize(width(), std::min({wanted + status, scaled(420), window_->height() - scaled(90)}));
}

void Locator::askFurther() {
  const QString typed = edit_->text().trimmed();
  if (typed.size() < 2 || !look_) return;
  look_(typed, [self = QPointer(this), asked = asked_](std::vector<Entry> found) {
    if (!self || self->asked_ != asked || found.empty()) return;
    // Pointers into the list before are void: all is filled in anew.
    std::move(found.begin(), found.end(), std::back_inserter(self->further_));
    self->fill();
  });
}

Locator::Finish Locator::beginSearch(std::function<void()> cancel) {
  endSearch();
  pause_.stop();
  cancel_ = std::move(cancel);
  further_.clear();
  status_->showProgress({});
  fill();
  return [self = QPointer(this), asked = ++asked_](std::vector<Entry> matches, const QString& summary) {
    if (!self || self->asked_ != asked) return;
    self->cancel_ = nullptr;
    self->further_ = std::move(matches);
    self->status_->showSummary(summary);
    self->fill();
  };
}

void Locator::showProgress(const api::SearchProgress& progress) {
  if (cancel_) status_->showProgress(progress);
}

void Locator::endSearch() {
  if (cancel_) std::exchange(cancel_, nullptr)();
  status_->hide();
}

/// The keyboard is in the line: what the arrows have come to is told as its description.
void Locator::sayCurrent() {
  const QTreeWidgetItem* item = list_->currentItem();
  edit_->setAccessibleDescription(item ? item->text(0) + QStringLiteral(", ") + item->text(1) : QString());
  QAccessibleEvent changed(edit_, QAccessible::DescriptionChanged);
  QAccessible::updateAccessibility(&changed);
}

void Locator::choose() {
  const QTreeWidgetItem* item = list_->currentItem();
  if (!item) return;
  const Entry entry = *static_cast<const Entry*>(item->data(0, Qt::UserRole).value<const void*>());
  if (!entry.why_not.isEmpty()) return;
  if (entry.search) return entry.search(*this);
  leave();
  if (entry.does) entry.does();
}

void Locator::leave() {
  endSearch();
  pause_.stop();
  ++asked_;
  hide();
  if (before_) before_->setFocus();
}

bool Locator::eventFilter(QObject* watched, QEvent* event) {
  if (watched != edit_) return QFrame::eventFilter(watched, event);
  // Somewhere else was clicked.
  if (event->type() == QEvent::FocusOut && isVisible() && static_cast<QFocusEvent*>(event)->reason() != Qt::PopupFocusReason) {
    before_ = nullptr;
    leave();
    return false;
  }
  // Before the window's own keys are asked.
  if (event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Escape) event->accept();
  if (event->type() != QEvent::KeyPress) return QFrame::eventFilter(watched, event);
  switch (static_cast<QKeyEvent*>(event)->key()) {
    case Qt::Key_Escape: leave(); return true;
    case Qt::Key_Return:
    case Qt::Key_Enter: choose(); return true;
    case Qt::Key_Up:
    case Qt::Key_Down:
    case Qt::Key_PageUp:
    case Qt::Key_PageDown: QApplication::sendEvent(list_, event); return true;
    default: return QFrame::eventFilter(watched, event);
  }
}

}  // namespace hw::ui
