#include "ui/shell/views.h"

#include <QApplication>
#include <QScreen>
#include <QStackedWidget>
#include <algorithm>
#include <utility>

#include "core/api/source.h"
#include "core/explain/client_cost.h"
#include "core/explain/partition_flow.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/docks/table_panel.h"
#include "ui/docks/tables_view.h"
#include "ui/map/cluster_map.h"
#include "ui/shared/selected.h"
#include "ui/shared/text.h"

namespace hw::ui {
namespace {

/// The partition of a simulation whose matrix would have one row, or {-1,-1}.
TopicPartition solePartitionOf(const api::Snapshot& s) {
  if (!api::has(s, api::Capability::internals) || std::ranges::count(s.topics, false, &api::TopicView::internal) != 1) return {};
  const auto topic = firstUserTopic(s);
  return topic->partitions.size() == 1 && !map::suits(s) && explain::blocking_offsets_partitions(s).empty() ? topic->partitions.front()->id : TopicPartition{};
}

}  // namespace

Views::Views(QStackedWidget& stack, ClusterCanvas& canvas, ClusterMap& map, Selected& selected, QObject* parent)
    : QObject(parent), stack_(stack), canvas_(canvas), map_(map), tables_(new TablesView(&stack)), selected_(selected) {
  stack.addWidget(tables_);
  tables_->share(selected);
  // Only the inspector shows the newest records of a replica.
  connect(&selected, &Selected::changed, this, [this](const Selection& thing) {
    emit detailWanted(thing.partition.partition.v >= 0 ? std::vector{thing.partition} : std::vector<TopicPartition>());
  });
  connect(&map, &ClusterMap::matrixWanted, this, [this] { choose(View::matrix); });
  connect(&map, &ClusterMap::activated, this, [this](const Selection& thing) {
    if (thing.partition.topic.v < 0) emit canvas_.activated(thing);
    else showRecords(thing.partition);
  });
}

void Views::show(View view) {
  shown_ = view;
  applyShown();
  const QWidget* focus = QApplication::focusWidget();
  const bool ours = !focus || stack_.isAncestorOf(focus);
  stack_.setCurrentIndex(static_cast<int>(view));
  if (ours) setFocus();
}

void Views::applyShown() {
  if (!snapshot_) return;
  if (shown_ == View::map) map_.apply(snapshot_);
  if (shown_ == View::tables) tables_->apply(snapshot_);
}

void Views::setFocus() {
  if (shown_ == View::map) return map_.picture().setFocus();
  shown_ == View::tables ? tables_->partitions().focusTarget()->setFocus() : canvas_.setFocus();
}

void Views::choose(View view) {
  chosen_ = view;
  before_records_.reset();
  if ((view != View::matrix || canvas_.recordsShown() == sole_partition_) && canvas_.recordsShown().topic.v >= 0) canvas_.showRecords({});
  show(view);
}

void Views::toggleTables() {
  const bool there = shown_ == View::tables;
  if (!there) before_tables_ = shown_;
  choose(there ? before_tables_ : View::tables);
}

void Views::showRecords(TopicPartition partition) {
  if (partition.topic.v >= 0 && shown_ != View::matrix) {
    before_records_ = shown_;
    show(View::matrix);
  }
  canvas_.showRecords(partition);
}

void Views::apply(const std::shared_ptr<const api::Snapshot>& s) {
  if (!snapshot_ || snapshot_->cluster != s->cluster) chosen_.reset(), before_records_.reset(), followed_ = sole_partition_ = {};
  snapshot_ = s;
  // A lesson or a demo chooses its own view. A second partition brings the matrix back.
  const TopicPartition before = std::exchange(sole_partition_, solePartitionOf(*s));
  if (before != sole_partition_ && !chosen_ && !kept_ && canvas_.recordsShown() == before) canvas_.showRecords(sole_partition_);
  followRecord(*s);
  const bool records = canvas_.recordsShown().topic.v >= 0;
  // Two branches stand beside each other as matrices.
  const bool beside = s->time.beside.v >= 0;
  const View usual = chosen_.value_or(map::suits(*s) ? View::map : View::matrix);
  const View wanted = records || beside ? View::matrix : before_records_.value_or(usual);
  if (!records) before_records_.reset();
  wanted != shown_ ? show(wanted) : applyShown();
  restoreIfShown();
  fade(api::is_last_known(*s));
}

/// A followed record opens its close-up, and the view before it returns afterwards, unless the user has chosen another one.
void Views::followRecord(const api::Snapshot& s) {
  const api::Caption* step = explain::followed_record(s);
  const TopicPartition wanted = step != nullptr && !step->is_scripted ? step->what.partition : TopicPartition{};
  const TopicPartition before = std::exchange(followed_, wanted);
  if (before == wanted) return;
  if (before.topic.v < 0) before_followed_ = canvas_.recordsShown();
  if (wanted.topic.v < 0) {
    if (canvas_.recordsShown() == before) canvas_.showRecords(before_followed_);
    return;
  }
  shown_ == View::matrix ? canvas_.zoomInto(wanted) : showRecords(wanted);
}

/// At full strength, the last known state of an unreachable cluster would look healthy.
void Views::fade(bool is_faded) {
  if (!is_faded) return delete std::exchange(veil_, nullptr);
  if (veil_ == nullptr) {
    veil_ = new QWidget(&stack_);
    veil_->setAttribute(Qt::WA_TransparentForMouseEvents);
    veil_->setAutoFillBackground(true);
  }
  QColor wash = Theme::instance().color(Tone::panel);
  wash.setAlphaF(0.55F);
  veil_->setPalette(QPalette(wash, wash));
  veil_->resize(stack_.screen()->size().expandedTo(stack_.size()));
  veil_->raise();
  veil_->show();
}

void Views::keep() {
  // The user's cluster may not have come back from the previous lesson yet.
  if (kept_) kept_->cluster.reset();
  else kept_ = Kept{chosen_, canvas_.recordsShown(), canvas_.zoom(), selected_.thing(), std::nullopt};
}

void Views::restore(quint64 cluster) {
  if (kept_) kept_->cluster = cluster;
  restoreIfShown();
}

void Views::dropKept() {
  if (kept_ && !kept_->cluster) kept_.reset();
}

void Views::restoreIfShown() {
  if (!kept_ || !snapshot_ || kept_->cluster != snapshot_->cluster) return;
  const Kept kept = *std::exchange(kept_, std::nullopt);
  if (kept.chosen) choose(*kept.chosen);
  showRecords(kept.records);
  canvas_.setZoom(kept.zoom);
  selected_.choose(kept.selection);
}

void Views::nextTrouble(int by) {
  if (!snapshot_) return;
  const std::vector<TopicPartition> all = map::troubled(*snapshot_, canvas_.showInternal());
  if (all.empty()) return emit messageRequested(tr("All partitions are healthy."));
  const auto at = std::find(all.begin(), all.end(), selected_.thing().partition);
  const auto n = static_cast<std::ptrdiff_t>(all.size());
  const std::ptrdiff_t next = at == all.end() ? (by > 0 ? 0 : n - 1) : ((at - all.begin()) + by + n) % n;
  const Selection thing = Selection::ofPartition(all[static_cast<std::size_t>(next)]);
  selected_.choose(thing);
  canvas_.reveal(thing);
  emit messageRequested(tr("Unhealthy partition %1 of %2").arg(next + 1).arg(n));
}

void Views::setShowInternal(bool on) {
  map_.setShowInternal(on);
  tables_->setShowInternal(on);
}

void Views::zoom(int by) {
  if (shown_ == View::tables) return;
  if (shown_ == View::matrix) return by > 0 ? canvas_.zoomIn() : by < 0 ? canvas_.zoomOut() : canvas_.zoomFit();
  MapPicture& picture = map_.picture();
  picture.setZoom(by == 0 ? 1 : picture.zoom() * (by > 0 ? 1.5 : 1 / 1.5));
}

}  // namespace hw::ui
