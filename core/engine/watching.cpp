// A line that takes time is watched: the clock runs at its usual speed until the line is over.
#include <utility>

#include "core/engine/engine.h"

namespace hw::engine {

/// Time passes by the clock until that is over. A person may pause it, and change the speed.
void Engine::watch(api::CommandId id, std::string text, scenario::Wait wait) {
  if (const std::optional<scenario::Answer> given = wait.over(travel_.shown())) return answer(id, std::move(text), *given);
  if (!wait.stretch(travel_.shown().now()))
    travel_.stop_when([wait](const Cluster& cluster) { return wait.over(cluster).has_value(); });
  watched_.emplace(Watched{id, std::move(text), std::move(wait), travel_.cluster_number()});
  aim_watched();
  pace_.turn_forward();
  resume();
}

/// Whoever went to another moment meanwhile took the end of the wait away.
void Engine::aim_watched() {
  if (watched_ && !pace_.stop_at && travel_.has_cluster()) pace_.stop_at = watched_->wait.stretch(travel_.shown().now());
}

void Engine::follow_watched() {
  if (!watched_) return;
  if (watched_->cluster != travel_.cluster_number()) return end_watched("command.cancelled.cluster_replaced"_msg);
  if (travel_.seeking() || runs_ahead() || pace_.behind()) return;
  if (guide_.shows_way() && !watched_->wait.stretch(travel_.shown().now())) return;
  watched_->wait.ran();
  const std::optional<scenario::Answer> given = watched_->wait.over(travel_.shown());
  if (!given) return;
  const Watched done = std::move(*watched_);
  watched_.reset();
  pace_.pause();
  publisher_.touch();
  answer(done.id, done.text, *given);
}

void Engine::end_watched(const Text& because) {
  if (!watched_) return;
  const Watched ended = std::move(*watched_);
  watched_.reset();
  pace_.stop_at.reset();
  travel_.stop_when(nullptr);
  answer(ended.id, ended.text, scenario::Answer{false, "", refused(because)});
}

}  // namespace hw::engine
