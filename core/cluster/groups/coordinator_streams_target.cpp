// Which tasks the members of a streams group are to have (StickyTaskAssignor), and how they get there (CurrentAssignmentBuilder).
#include <algorithm>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/cluster/groups/coordinator_streams.h"
#include "core/cluster/world/group_settings.h"
#include "core/cluster/world/world.h"

namespace hw::coordinator {
namespace {

constexpr const char* kStandbys = "num.standby.replicas";

// --- who is to have what --------------------------------------------------------------------------------------------------

/// Shares even numbers out as long as there is room: who has reached its part leaves the rest to fewer.
struct Quota {
  std::int32_t tasks = 0, members = 0, each = 0;
  void divide() { each = members == 0 ? 0 : (tasks + members - 1) / members; }
  void filled(std::int32_t count) {
    if (count != each) return;
    --members;
    tasks -= count;
    divide();
  }
};

class Sticky {
 public:
  explicit Sticky(Group& group) : group_(group) {
    standbys_ = group.streams->configs.contains(kStandbys) ? std::stoi(group.streams->configs.at(kStandbys)) : 0;
    for (const auto& [id, part] : group.streams->configured->parts)
      for (std::int32_t p = 0; p < part.tasks; ++p) {
        active_.push_back({id, p});
        if (part.stateful) stateful_.push_back({id, p});
      }
    for (std::size_t i = 0; i < group.members.size(); ++i) add_member(i);
    const auto n = static_cast<std::int32_t>(active_.size());
    actives_ = {n, static_cast<std::int32_t>(members_.size())};
    all_ = {n + static_cast<std::int32_t>(stateful_.size()) * standbys_, actives_.members};
    actives_.divide();
    all_.divide();
  }

  void assign() {
    assign_active();
    if (standbys_ > 0) assign_standbys();
    for (std::size_t i = 0; i < members_.size(); ++i) edit(group_.members[i].streams).target = std::move(members_[i].target);
  }

 private:
  struct Process {
    std::vector<std::size_t> members;
    std::set<TaskId> tasks;
    double load() const { return static_cast<double>(tasks.size()) / static_cast<double>(members.size()); }
  };
  struct Share {
    std::size_t process = 0;
    std::int32_t count = 0;
    Tasks target;
  };
  /// Who has kept a copy of a task's state: best those that still do, then those who know most of it.
  struct Copy {
    std::size_t member = 0;
    bool standby = false;
    std::int64_t offset = 0;
  };

  void add_member(std::size_t i) {
    const StreamsMember& m = *group_.members[i].streams;
    std::size_t process = 0;
    while (process < names_.size() && names_[process] != m.process) ++process;
    if (process == names_.size()) names_.push_back(m.process), processes_.emplace_back();
    processes_[process].members.push_back(i);
    members_.push_back({process, 0, {}});
    const auto known = [&](const TaskId& task) {
      const auto at = m.offsets.find(task);
      return at == m.offsets.end() ? 0 : at->second;
    };
    for (const auto& [task, epoch] : m.assigned.active) had_[task] = i;
    for (const TaskId& task : m.assigned.standby) copies_[task].push_back({i, true, known(task)});
    for (const auto& [task, offset] : m.offsets)
      if (!m.assigned.standby.contains(task)) copies_[task].push_back({i, false, offset});
  }

  std::int32_t give(std::size_t member, const TaskId& task, bool active) {
    Share& share = members_[member];
    processes_[share.process].tasks.insert(task);
    if (active)
      share.target.active.emplace(task, 0);
    else
      share.target.standby.insert(task);
    return ++share.count;
  }
  void give_active(std::size_t member, const TaskId& task) {
    const std::int32_t count = give(member, task, true);
    actives_.filled(count);
    all_.filled(count);
  }

  /// The member with a copy that has least to do; with `apart` none in whose process the task is already.
  std::optional<std::size_t> with_copy(const TaskId& task, bool apart) {
    auto at = copies_.find(task);
    if (at == copies_.end()) return std::nullopt;
    std::vector<Copy>& copies = at->second;
    stable_sort(copies, [](const Copy& a, const Copy& b) {
      return a.standby != b.standby ? a.standby : a.offset > b.offset;
    });
    std::optional<std::size_t> best;
    for (const Copy& copy : copies) {
      const Process& process = processes_[members_[copy.member].process];
      if (apart && process.tasks.contains(task)) continue;
      if (best && !(process.load() < processes_[members_[*best].process].load() && members_[copy.member].count < members_[*best].count)) continue;
      best = copy.member;
    }
    return best;
  }

  /// Of the process with least to do the member with least to do; nothing where the task is in all of them.
  std::optional<std::size_t> idlest(const TaskId& task, bool apart) const {
    const Process* best = nullptr;
    for (const Process& process : processes_)
      if (!(apart && process.tasks.contains(task)) && (best == nullptr || process.load() < best->load())) best = &process;
    if (best == nullptr) return std::nullopt;
    return *std::min_element(best->members.begin(), best->members.end(),
                             [&](std::size_t a, std::size_t b) { return members_[a].count < members_[b].count; });
  }

  void assign_active() {
    stable_sort(active_, [](const TaskId& a, const TaskId& b) {
      return a.partition != b.partition ? a.partition < b.partition : a.subtopology < b.subtopology;
    });
    std::erase_if(active_, [&](const TaskId& task) {
      const auto had = had_.find(task);
      if (had == had_.end() || members_[had->second].count >= actives_.each) return false;
      give_active(had->second, task);
      return true;
    });
    std::erase_if(active_, [&](const TaskId& task) {
      const auto member = with_copy(task, false);
      if (!member || members_[*member].count >= actives_.each) return false;
      give_active(*member, task);
      return true;
    });
    std::sort(active_.begin(), active_.end());
    for (const TaskId& task : active_)
      if (const auto member = idlest(task, false)) give_active(*member, task);
  }

  void assign_standbys() {
    stable_sort(stateful_, [](const TaskId& a, const TaskId& b) {
      return a.partition != b.partition ? a.partition > b.partition : a.subtopology > b.subtopology;
    });
    std::vector<std::pair<TaskId, std::int32_t>> rest;
    for (const TaskId& task : stateful_)
      for (std::int32_t i = 0; i < standbys_; ++i) {
        const auto member = who_knows(task);
        if (!member) {
          rest.emplace_back(task, standbys_ - i);
          break;
        }
        all_.filled(give(*member, task, false));
      }
    std::sort(rest.rbegin(), rest.rend());
    for (const auto& [task, copies] : rest)
      for (std::int32_t i = 0; i < copies; ++i) {
        const auto member = idlest(task, true);
        if (!member) break;  // there are fewer processes than copies
        all_.filled(give(*member, task, false));
      }
  }

  /// Who worked on it before, or had a copy, and has room.
  std::optional<std::size_t> who_knows(const TaskId& task) {
    const auto has_room = [&](std::size_t member) { return members_[member].count < all_.each; };
    const auto had = had_.find(task);
    if (had != had_.end() && !processes_[members_[had->second].process].tasks.contains(task) && has_room(had->second)) return had->second;
    const auto copy = with_copy(task, true);
    return copy && has_room(*copy) ? copy : std::nullopt;
  }

  Group& group_;
  std::int32_t standbys_ = 0;
  std::vector<TaskId> active_, stateful_;
  std::vector<std::string> names_;   // of the processes
  std::vector<Process> processes_;
  std::vector<Share> members_;
  std::map<TaskId, std::size_t> had_;
  std::map<TaskId, std::vector<Copy>> copies_;
  Quota actives_, all_;
};

// --- how they get there -----------------------------------------------------------------------------------------------------

/// In which processes tasks are now, also those that are being given back.
struct Owners {
  std::set<TaskId> active;
  std::set<TaskId> active_here, standby_here, warmup_here;  // in the member's own process
};

Owners owners_of(const Group& group, const std::string& process) {
  Owners out;
  for (const Member& m : group.members)
    for (const Tasks* tasks : {&m.streams->assigned, &m.streams->revoking}) {
      const std::set<TaskId> active = active_of(*tasks);
      out.active.insert(active.begin(), active.end());
      if (m.streams->process != process) continue;
      out.active_here.insert(active.begin(), active.end());
      out.standby_here.insert(tasks->standby.begin(), tasks->standby.end());
      out.warmup_here.insert(tasks->warmup.begin(), tasks->warmup.end());
    }
  return out;
}

bool still_has(const std::optional<Tasks>& owned, const Tasks& revoking) {
  if (!owned) return true;
  const auto meets = [](const auto& a, const auto& b) { return any_of(a, [&](const TaskId& t) { return b.contains(t); }); };
  return meets(active_of(revoking), owned->active) || meets(revoking.standby, owned->standby) || meets(revoking.warmup, owned->warmup);
}

/// The way from what a member has to what it is to have.
class Way {
 public:
  Way(const Group& group, const StreamsMember& m, std::int32_t epoch) : has_(m.assigned), target_(m.target), owners_(owners_of(group, m.process)) {
    for (const auto& [task, since] : has_.active) (target_.active.contains(task) ? keep : revoke).active.emplace(task, since);
    for (const auto& [task, unused] : target_.active)
      if (!keep.active.contains(task)) want(is_active_taken(task), [&, &wanted = task] { take.active.emplace(wanted, epoch); });
    differ(has_.standby, target_.standby, keep.standby, revoke.standby, take.standby, [&](const TaskId& t) { return is_standby_taken(t); });
    differ(has_.warmup, target_.warmup, keep.warmup, revoke.warmup, take.warmup, [&](const TaskId& t) { return is_warmup_taken(t); });
    change_roles();
  }

  /// A copy that is to become the task itself stays until it does.
  void keep_promoted(bool revokes) {
    for (auto& [mine, kept] : {std::pair(&has_.standby, &keep.standby), std::pair(&has_.warmup, &keep.warmup)})
      for (const TaskId& task : *mine)
        if (target_.active.contains(task) && (revokes || !take.active.contains(task))) kept->insert(task);
  }

  Tasks keep, revoke, take;
  bool waits = false;  // for tasks that others have not given back

 private:
  template <class Take>
  void want(bool taken, Take then) {
    if (taken)
      waits = true;
    else
      then();
  }
  template <class Taken>
  void differ(const std::set<TaskId>& has, const std::set<TaskId>& target, std::set<TaskId>& kept, std::set<TaskId>& back, std::set<TaskId>& taken,
              Taken is_taken) {
    for (const TaskId& task : has) (target.contains(task) ? kept : back).insert(task);
    for (const TaskId& task : target)
      if (!kept.contains(task)) want(is_taken(task), [&] { taken.insert(task); });
  }

  // A process has the state of a task once: not as a copy beside the task.
  bool standby_of_neighbour(const TaskId& t) const { return owners_.standby_here.contains(t) && !has_.standby.contains(t); }
  bool warmup_of_neighbour(const TaskId& t) const { return owners_.warmup_here.contains(t) && !has_.warmup.contains(t); }
  bool is_active_taken(const TaskId& t) const { return owners_.active.contains(t) || standby_of_neighbour(t) || warmup_of_neighbour(t); }
  bool is_standby_taken(const TaskId& t) const {
    return (owners_.active_here.contains(t) && !has_.active.contains(t)) || owners_.standby_here.contains(t) || warmup_of_neighbour(t);
  }
  bool is_warmup_taken(const TaskId& t) const {
    return owners_.active_here.contains(t) || standby_of_neighbour(t) || owners_.warmup_here.contains(t);
  }

  /// What a member has as a task, it may have as a copy at once, and the other way round.
  void change_roles() {
    for (const auto& [task, since] : has_.active)
      if (take.standby.erase(task) > 0) keep.standby.insert(task);
    for (const TaskId& task : has_.standby)
      if (take.warmup.erase(task) > 0) keep.warmup.insert(task), revoke.standby.erase(task);
    for (const TaskId& task : has_.warmup)
      if (take.standby.erase(task) > 0) keep.standby.insert(task), revoke.warmup.erase(task);
    for (const auto& [task, unused] : target_.active) revoke.standby.erase(task), revoke.warmup.erase(task);
  }

  const Tasks &has_, &target_;
  Owners owners_;
};

void next_tasks(const Group& group, Member& m, std::int32_t epoch, const std::optional<Tasks>& owned) {
  Way way(group, *m.streams, group.assignment_epoch);
  const bool revokes = !way.revoke.empty() && still_has(owned, way.revoke);
  way.keep_promoted(revokes);
  StreamsMember& s = edit(m.streams);
  s.assigned = std::move(way.keep);
  s.revoking = {};
  m.consumer.previous_epoch = m.consumer.epoch;
  if (revokes) {
    m.consumer.epoch = epoch;
    m.consumer.step = MemberStep::unrevoked;
    s.revoking = std::move(way.revoke);
    return;
  }
  m.consumer.epoch = group.assignment_epoch;
  m.consumer.step = way.waits ? MemberStep::unreleased : MemberStep::stable;
  s.assigned.active.merge(way.take.active);
  s.assigned.standby.merge(way.take.standby);
  s.assigned.warmup.merge(way.take.warmup);
}

}  // namespace

std::map<std::string, std::string> assignment_configs(const World& world, const Broker& broker, const std::string& group) {
  return {{kStandbys, std::to_string(group_number(world, group, "streams.num.standby.replicas", broker.config.streams_standbys))}};
}

void make_streams_target(Group& group) {
  group.assignment_epoch = group.generation;
  for (Member& m : group.members) edit(m.streams).target = {};
  if (!group.members.empty() && group.streams->configured && !group.streams->configured->fault) Sticky(group).assign();
}

bool reconcile_tasks(const Group& group, Member& m, const std::optional<Tasks>& owned) {
  ConsumerMember& c = m.consumer;
  if (c.step == MemberStep::stable && c.epoch == group.assignment_epoch) return false;
  if (c.step == MemberStep::unrevoked && still_has(owned, m.streams->revoking)) return false;
  const ConsumerMember before = c;
  const std::shared_ptr<const StreamsMember> had = m.streams;
  // Who has given back what it had to has done one epoch.
  next_tasks(group, m, c.step == MemberStep::unrevoked ? c.epoch + 1 : c.epoch, owned);
  const bool moved = c.epoch != before.epoch || c.step != before.step || m.streams->assigned != had->assigned || m.streams->revoking != had->revoking;
  if (!moved) c.previous_epoch = before.previous_epoch;
  return moved;
}

}  // namespace hw::coordinator
