#include "ui/lessons/goal_button.h"

#include <QMenu>
#include <algorithm>
#include <utility>

#include "core/base/search.h"
#include "ui/language/language.h"
#include "ui/lessons/goal_list.h"
#include "ui/shared/plain_text.h"

namespace hw::ui {
namespace {

bool isSameGoal(const api::GoalCondition& a, const api::GoalCondition& b) {
  return a.kind == b.kind && a.number == b.number && a.name == b.name;
}

/// Those to reach come first, because an exercise needs one of them.
std::vector<api::GoalCondition> offeredGoals(const api::Snapshot& snapshot) {
  using enum api::GoalKind;
  constexpr std::size_t kNamedMax = 6;
  std::vector<api::GoalCondition> all{{online}, {in_sync}, {restarted}, {durable}, {spare_replica}, {replicas, 3}};
  for (std::size_t i = 0; i < std::min(kNamedMax, snapshot.producers.size()); ++i)
    if (!snapshot.producers[i].one_shot) all.push_back({writing, 0, snapshot.producers[i].name});
  for (std::size_t i = 0; i < std::min(kNamedMax, snapshot.brokers.size()); ++i)
    all.push_back({retired, snapshot.brokers[i]->id.v});
  all.insert(all.end(), {{no_loss}, {no_rejection}, {no_offline}, {no_unclean}, {isr, 2}});
  return all;
}

}  // namespace

GoalButton::GoalButton(QWidget* parent) : QPushButton(parent) {
  setMenu(new QMenu(this));
  inEveryLanguage(this, [this] {
    setAccessibleName(tr("Goals of the exercise"));
    setToolTip(tr("Makes this step an exercise. Its actions become the solution."));
    showCount();
  });
}

void GoalButton::showCount() {
  setText(goals_.empty() ? tr("Add a goal") : tr("Exercise with %n goal(s)", nullptr, static_cast<int>(goals_.size())));
}

void GoalButton::setGoals(std::vector<api::LessonGoal> goals, const api::Snapshot& snapshot) {
  goals_ = std::move(goals);
  showCount();
  std::vector<api::GoalCondition> offered = offeredGoals(snapshot);
  for (const api::LessonGoal& goal : goals_)
    if (none_of(offered, [&goal](const api::GoalCondition& each) { return isSameGoal(each, goal.condition); }))
      offered.push_back(goal.condition);
  menu()->clear();
  for (const api::GoalCondition& condition : offered) {
    const auto is_it = [condition](const api::LessonGoal& goal) { return isSameGoal(goal.condition, condition); };
    QAction* entry = menu()->addAction(escapeMnemonics(GoalList::conditionText(condition)));
    entry->setCheckable(true);
    entry->setChecked(any_of(goals_, is_it));
    connect(entry, &QAction::triggered, this, [this, condition, is_it] {
      if (std::erase_if(goals_, is_it) == 0) goals_.push_back({.condition = condition});
      showCount();
      emit edited();
    });
  }
}

}  // namespace hw::ui
