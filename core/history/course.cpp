#include "core/history/course.h"

#include <utility>

namespace hw::history {

Cluster unwatched(Cluster cluster) {
  cluster.check_after_every_event(false);
  cluster.world().trace_packets = false;
  return cluster;
}

Course::Course(Cluster start, std::vector<Entry> inputs, Time until) : cluster_(std::move(start)), inputs_(std::move(inputs)), until_(until) {}

bool Course::work(std::int64_t& events, const Look& enough, const std::function<void(const Cluster&)>& took) {
  for (;;) {
    if (took) took(cluster_);
    const bool more = next_ < inputs_.size();
    const Time target = more ? inputs_[next_].before.at : until_;
    while (cluster_.world().timers.next_time() <= target) {
      if (events <= 0) return false;
      --events;
      const bool ran = cluster_.step();
      cluster_.world().touched.clear();  // nobody draws it, and no client waits for its answers
      cluster_.world().external.outbox.clear();
      if (!ran || (enough && enough(cluster_))) return true;
    }
    if (target >= cluster_.now()) cluster_.advance_to(target);
    if (!more) return true;
    const Place before = place_of(cluster_.world());
    const bool continues = inputs_[next_].continues && !taken_.empty() && taken_.back().before.at == before.at;
    const Input& input = inputs_[next_++].input;
    const auto* command = get_if<Command>(&input);
    if (command == nullptr)
      cluster_.take(get<external::Input>(input));
    else if (!cluster_.execute(*command).ok())
      continue;
    taken_.push_back({before, input, continues});
  }
}

Place follow(Cluster& cluster, Way way, const std::function<bool()>& stop) {
  constexpr std::int64_t kBetweenLooks = 1000;
  Course course(std::move(cluster), std::move(way.inputs), way.to.at);
  for (bool there = false; !there && !stop();) {
    std::int64_t events = kBetweenLooks;
    there = course.work(events);
  }
  cluster = std::move(course).take();
  return place_of(cluster.world());
}

}  // namespace hw::history
