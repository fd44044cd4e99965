#include "ui/models/event_folds.h"

#include <QCoreApplication>
#include <QStringList>

namespace hw::ui {

namespace {
struct Folds {
  Q_DECLARE_TR_FUNCTIONS(hw::ui::EventFolds)
};
}  // namespace

/// What befalls partitions by the hundred when a broker goes or comes.
bool EventFolds::folds(const Event& e) const {
  if (hidden_.contains(e.partition.topic.v)) return false;
  switch (e.kind) {
    case EventKind::leader_changed:
    case EventKind::leader_none:
    case EventKind::isr_shrunk:
    case EventKind::isr_expanded:
    case EventKind::elr_changed:
    case EventKind::truncated: return e.cause.v > 0 && e.cause < e.seq;
    default: return false;
  }
}

int& EventFolds::countOf(Under& under, EventKind kind) {
  switch (kind) {
    case EventKind::leader_changed: return under.moved;
    case EventKind::leader_none: return under.offline;
    case EventKind::isr_shrunk:
    case EventKind::isr_expanded: return under.isr;
    default: return under.others;
  }
}

bool EventFolds::add(const Event& e) {
  if (!folds(e)) return false;
  Under& under = under_[e.cause.v];
  ++countOf(under, e.kind);
  return under.all() == kFolded;
}

bool EventFolds::remove(const Event& e) {
  const auto under = folds(e) ? under_.find(e.cause.v) : under_.end();
  if (under == under_.end()) return false;
  const bool had = under->second.all() == kFolded;
  --countOf(under->second, e.kind);
  if (under->second.all() <= 0) under_.erase(under);
  return had;
}

bool EventFolds::setHidden(const QSet<int>& topics) {
  if (topics == hidden_) return false;
  hidden_ = topics;
  under_.clear();
  return true;
}

void EventFolds::clear() {
  under_.clear();
  open_.clear();
}

bool EventFolds::has(EventSeq cause) const {
  const auto under = under_.find(cause.v);
  return under != under_.end() && under->second.all() >= kFolded;
}

bool EventFolds::hides(const Event& e) const { return folds(e) && has(e.cause) && !isOpen(e.cause); }

QString EventFolds::sum(EventSeq cause) const {
  const auto found = under_.find(cause.v);
  if (found == under_.end()) return {};
  const Under& u = found->second;
  QStringList out;
  if (u.offline > 0) out << Folds::tr("%n partition(s) offline", nullptr, u.offline);
  if (u.moved > 0) out << Folds::tr("%n leader(s) moved", nullptr, u.moved);
  if (u.isr > 0) out << Folds::tr("%n ISR change(s)", nullptr, u.isr);
  if (u.others > 0) out << Folds::tr("%n other event(s)", nullptr, u.others);
  return out.join(QStringLiteral(", "));
}

}  // namespace hw::ui
