#include "ui/timebar/side_by_side.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QToolButton>
#include <QVBoxLayout>
#include <algorithm>

#include "ui/bridge/rerun_branch.h"
#include "ui/language/language.h"
#include "ui/shared/cost_words.h"
#include "ui/shared/signs.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/timebar/bar_marks.h"
#include "ui/timebar/difference_model.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

namespace {
constexpr int kRoomForSides = 700;  // narrower pictures leave clients out: the brokers are what is compared
constexpr int kRoomForList = 560;   // In a lower view, the partitions need its room.
constexpr int kRowsShown = 3;       // of the list; it scrolls
}  // namespace

SideBySide::SideBySide(ClusterCanvas* canvas, HostBridge& bridge, QWidget* parent) : QWidget(parent), canvas_(canvas), bridge_(bridge) {
  auto* rows = flushColumn(this, 0);
  split_ = makeSplitter(Qt::Horizontal, {}, this);
  rows->addWidget(split_, 1);
  auto* left = new QWidget(split_);
  auto* box = flushColumn(left, 0);
  left_name_ = roleLabel({}, "section", left);
  left_name_->setContentsMargins(scaled(10), scaled(2), 0, scaled(2));
  left_name_->hide();
  box->addWidget(left_name_);
  box->addWidget(canvas_, 1);
  split_->addWidget(left);
}

void SideBySide::build() {
  right_ = new QWidget(split_);
  auto* box = flushColumn(right_, 0);
  auto* head = new QHBoxLayout;
  right_name_ = roleLabel({}, "section", right_);
  right_name_->setContentsMargins(scaled(10), scaled(2), 0, scaled(2));
  head->addWidget(right_name_, 1);
  auto* back = makeButton(right_, [] { return tr("Return to this run"); });
  setRole(back, "link");
  head->addWidget(back);
  connect(back, &QPushButton::clicked, this, [this] { bridge_.host().tell(&api::Branches::switch_branch, shown_->time.beside); });
  auto* close = new QToolButton(right_);
  close->setIcon(signIcon(Sign::close));
  head->addWidget(close);
  box->addLayout(head);
  other_ = new ClusterCanvas(right_);
  other_->setFrameMs(canvas_->frameMs());
  box->addWidget(other_, 1);
  split_->addWidget(right_);
  what_ = wrappingLabel({}, "notice", this);
  what_->setContentsMargins(scaled(10), scaled(2), scaled(10), scaled(2));
  layout()->addWidget(what_);
  verdict_ = wrappingLabel({}, "headline", this);
  verdict_->setContentsMargins(scaled(10), scaled(2), scaled(10), 0);
  static_cast<QVBoxLayout*>(layout())->insertWidget(0, verdict_);
  model_ = new DifferenceModel(this);
  list_ = new QListView(this);
  list_->setModel(model_);
  list_->setUniformItemSizes(true);
  list_->setFrameShape(QFrame::NoFrame);
  list_->setTextElideMode(Qt::ElideRight);
  list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  layout()->addWidget(list_);
  connect(close, &QToolButton::clicked, this, [this] { RerunBranch::of(bridge_).closeSideBySide(); });
  connectSides();
  inEveryLanguage(this, [this, close] {
    close->setAccessibleName(tr("Close the side-by-side view"));
    close->setToolTip(close->accessibleName());
    other_->setAccessibleName(tr("Cluster in the other branch"));
    what_->setAccessibleName(tr("Summary of differences"));
    verdict_->setAccessibleName(tr("Record outcomes in both branches"));
    list_->setAccessibleName(tr("Differences"));
    list_->setToolTip(tr("Click or press Enter to select the item in both branches"));
  });
}

void SideBySide::connectSides() {
  connect(list_, &QListView::clicked, this, [this](const QModelIndex& index) { pick(index.row()); });
  connect(list_, &QListView::activated, this, [this](const QModelIndex& index) { pick(index.row()); });
  connect(canvas_, &ClusterCanvas::selectionShown, this, &SideBySide::followSelection);
  connect(other_, &ClusterCanvas::selectionChanged, this, &SideBySide::pickedBeside);
  connect(other_, &ClusterCanvas::messageRequested, this, &SideBySide::messageRequested);
  const auto refuse = [this] {
    emit messageRequested(tr("This side is read-only. To make changes, right-click its lane in the timeline and switch to that branch."));
  };
  connect(other_, &ClusterCanvas::commandRequested, this, refuse);
  connect(other_, &ClusterCanvas::commandsRequested, this, refuse);
  const auto inStep = [this](ClusterCanvas* from, ClusterCanvas* to) {
    connect(from, &ClusterCanvas::viewChanged, this, [this, from, to] {
      if (following_ || !right_->isVisible()) return;
      const QScopedValueRollback following(following_, true);
      to->lookAs(*from);
    });
  };
  inStep(canvas_, other_);
  inStep(other_, canvas_);
}

void SideBySide::followSelection(const Selection& here) {
  if (following_ || !shown_ || !shown_->beside) return;
  const QScopedValueRollback following(following_, true);
  other_->select(canvas::onOtherSide(here, *shown_, *shown_->beside));
}

void SideBySide::pickedBeside(const Selection& beside) {
  if (following_ || !shown_ || !shown_->beside) return;
  const QScopedValueRollback following(following_, true);
  const Selection here = canvas::onOtherSide(beside, *shown_->beside, *shown_);
  if (here.kind == Selection::Kind::none && beside.kind != Selection::Kind::none) emit messageRequested(tr("This item does not exist in the other branch."));
  emit selectRequested(here);
}

void SideBySide::pick(int row) {
  if (row < 0 || row >= model_->rowCount()) return;
  const DifferenceRow picked = model_->row(row);
  {
    const QScopedValueRollback following(following_, true);
    emit selectRequested(picked.here);
    other_->select(picked.beside);
  }
  // The other side follows this one, where it has it.
  if (picked.beside.kind != Selection::Kind::none) other_->reveal(picked.beside);
  if (picked.here.kind != Selection::Kind::none) canvas_->reveal(picked.here);
}

QString SideBySide::nameOf(const api::Snapshot& s, BranchId id) const {
  const api::BranchView* branch = api::branch_in(s.time, id);
  return branch ? branchName(*branch) : QString();
}

void SideBySide::fitList() {
  const int rows = std::min(model_->rowCount(), height() < scaled(kRoomForList) ? 0 : kRowsShown);
  list_->setVisible(rows > 0);
  if (rows > 0) list_->setFixedHeight(rows * std::max(list_->sizeHintForRow(0), fontMetrics().height()) + scaled(4));
}

void SideBySide::apply(const std::shared_ptr<const api::Snapshot>& s) {
  if (s->beside && right_ == nullptr) build();
  const bool two = s->beside != nullptr, had = shown_ && shown_->beside;
  shown_ = s;
  if (two != had) emit sidesChanged();
  left_name_->setVisible(two);
  const bool sides = !two || split_->width() / 2 >= scaled(kRoomForSides);
  canvas_->setShowSides(sides);
  if (right_ == nullptr) return;
  right_->setVisible(two);
  what_->setVisible(two);
  showOrHide(verdict_, two ? CostWords::verdict(*s, *s->beside) : QString());
  if (!two) {
    list_->hide();
    if (had) {
      canvas_->setCompared({});
      comparer_ = {};
    }
    return;
  }
  other_->setShowSides(sides);
  other_->setShowInternal(canvas_->showInternal());
  other_->setShowControl(canvas_->showControl());
  other_->setFoldIdentical(canvas_->foldIdentical());
  other_->setReducedMotion(canvas_->reducedMotion());
  other_->apply(s->beside);
  const auto differences = comparer_.compare(s, s->beside);
  canvas_->setCompared({differences, canvas::Side::here});
  other_->setCompared({differences, canvas::Side::beside});
  if (!had) {
    other_->lookAs(*canvas_);
    followSelection(canvas_->selection());
  }
  left_name_->setText(nameOf(*s, s->time.branch));
  right_name_->setText(s->beside->now < s->now ? tr("%1 (at %2)").arg(nameOf(*s, s->time.beside), text::clock(s->beside->now))
                                               : nameOf(*s, s->time.beside));
  model_->apply(*differences);
  if (what_->text() != model_->summary()) what_->setText(model_->summary());
  fitList();
}

}  // namespace hw::ui
