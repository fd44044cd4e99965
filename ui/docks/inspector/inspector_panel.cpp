#include "ui/docks/inspector/inspector_panel.h"

#include <QScrollBar>

#include "ui/docks/inspector/page.h"
#include "ui/language/language.h"
#include "ui/shared/style.h"
#include "ui/widgets/builders.h"

namespace hw::ui {

namespace {
constexpr int kWidth = 265;
}  // namespace

InspectorPanel::InspectorPanel(HostBridge& bridge, QWidget* parent) : LivePanel(100, parent), bridge_(bridge) {
  auto* box = flushColumn(this);
  scroll_ = makeScrollArea(this);
  scroll_->setFrameShape(QFrame::NoFrame);
  box->addWidget(scroll_);
  inEveryLanguage(this, [this] {
    scroll_->setAccessibleName(tr("Inspector"));
    rebuild();
  });
}

QWidget* InspectorPanel::focusTarget() {
  for (auto* child : page_->findChildren<QWidget*>())
    if (child->isEnabled() && child->isVisibleTo(page_) && (child->focusPolicy() & Qt::TabFocus)) return child;
  return scroll_;
}

void InspectorPanel::follow(const Selection& selection) {
  if (selection == selection_) return;
  selection_ = selection;
  rebuild();
}

void InspectorPanel::setEvents(const EventModel* events) {
  events_ = events;
  page_->setEvents(events_);
}

void InspectorPanel::rebuild() {
  auto* next = makePage(selection_, bridge_, scroll_->viewport());
  next->setEvents(events_);
  connect(next, &InspectorPage::commandRequested, this, &InspectorPanel::commandRequested);
  connect(next, &InspectorPage::commandsRequested, this, &InspectorPanel::commandsRequested);
  connect(next, &InspectorPage::reassignRequested, this, &InspectorPanel::reassignRequested);
  connect(next, &InspectorPage::consoleRequested, this, &InspectorPanel::consoleRequested);
  connect(next, &InspectorPage::whyRequested, this, &InspectorPanel::whyRequested);
  connect(next, &InspectorPage::selectRequested, this, &LivePanel::selectRequested);
  connect(next, &InspectorPage::titleChanged, this, [this, next] { emit titleChanged(next->title()); });
  // The old page may hold the button whose click chose the new selection.
  if (auto* old = scroll_->takeWidget()) {
    old->disconnect(this);
    old->deleteLater();
  }
  page_ = next;
  if (snapshot()) page_->refresh(*snapshot());
  scroll_->setWidget(page_);
  fitWidth();
  emit titleChanged(page_->title());
}

void InspectorPanel::fitWidth() {
  // Nothing scrolls sideways, so nothing may be wider than the panel; and it is the same for all pages, or the picture would move under the hand.
  const int wanted = std::max(scaled(kWidth), page_->minimumSizeHint().width() + scroll_->verticalScrollBar()->sizeHint().width());
  if (minimumWidth() != wanted) setMinimumWidth(wanted);
}

void InspectorPanel::refresh(const api::Snapshot& snapshot) {
  page_->refresh(snapshot);
  fitWidth();
}

}  // namespace hw::ui
