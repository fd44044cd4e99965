#include "core/engine/jobs.h"

#include <utility>

#include "core/base/words.h"
#include "core/language/command_text.h"

namespace hw::engine {

void Jobs::add(api::CommandId id, std::string text, Command command, bool stands) {
  jobs_.push_back(Job{id, std::move(text), std::move(command), std::nullopt, 0, stands});
}

void Jobs::add(api::CommandId id, std::string text, scenario::Wait wait, bool stands) {
  jobs_.push_back(Job{id, std::move(text), wait.command(), std::move(wait), 0, stands});
}

void Jobs::add_notice() { jobs_.push_back(Job{.events = kStepEventsMax}); }

bool Jobs::may_keep_pace() const {
  // A job without an id skips a wait.
  if (!any() || !jobs_.front().command || jobs_.front().id == 0) return false;
  const Command& command = *jobs_.front().command;
  return holds_alternative<cmd::Advance>(command) || holds_alternative<cmd::Settle>(command) || holds_alternative<cmd::WaitFor>(command);
}

Jobs::Finished Jobs::take_first(scenario::Answer answer) {
  const Job job = std::move(jobs_.front());
  jobs_.pop_front();
  return {job.id, job.text, std::move(answer), job.stands, std::nullopt};
}

std::optional<Jobs::Finished> Jobs::run(Travel& travel, Clock::time_point deadline) {
  Job& job = jobs_.front();
  if (job.command && !job.wait) job.wait.emplace(*job.command, travel.shown());
  std::optional<history::Coming> noticed;
  std::optional<scenario::Answer> answer = job.wait ? run_wait(*job.wait, travel, deadline) : run_notice(job.events, travel, deadline, noticed);
  if (!answer) return std::nullopt;
  travel.moved();
  Finished out = take_first(std::move(*answer));
  out.noticed = std::move(noticed);
  return out;
}

std::optional<scenario::Answer> Jobs::run_wait(scenario::Wait& wait, Travel& travel, Clock::time_point deadline) {
  for (int stretches = 0;; ++stretches) {
    if (std::optional<scenario::Answer> answer = wait.over(travel.shown())) return answer;
    const std::optional<Time> until = wait.stretch(travel.shown().now());
    if (stretches > 0 && (until || stretches % kStepsBetweenLooks == 0) && travel.wall() >= deadline) return std::nullopt;
    if (!until)
      travel.step();
    else if (!travel.run_until(*until, deadline))
      return std::nullopt;
    wait.ran();
  }
}

std::optional<scenario::Answer> Jobs::run_notice(std::int64_t& events, Travel& travel, Clock::time_point deadline, std::optional<history::Coming>& noticed) {
  for (int steps = 1; events > 0 && !travel.shown().world().timers.empty(); ++steps) {
    if (steps % kStepsBetweenLooks == 0 && travel.wall() >= deadline) return std::nullopt;
    --events;
    noticed = travel.step_noticed();
    if (noticed) break;
  }
  return scenario::Answer{};
}

std::optional<Jobs::Finished> Jobs::watch(const Cluster& cluster) {
  Job& job = jobs_.front();
  if (!job.wait) job.wait.emplace(*job.command, cluster);
  job.wait->ran();
  std::optional<scenario::Answer> answer = job.wait->over(cluster);
  return answer ? std::optional(take_first(std::move(*answer))) : std::nullopt;
}

std::vector<Jobs::Finished> Jobs::arrived(const scenario::Session& session) {
  std::vector<Finished> out;
  std::erase_if(waiting_, [&](Waiting& w) {
    w.wait.ran();
    const std::optional<scenario::Answer> answer = w.wait.over(session.cluster());
    if (answer) out.push_back({w.id, std::move(w.text), *answer});
    return answer.has_value();
  });
  return out;
}

std::vector<Jobs::Finished> Jobs::end(const Text& because) {
  std::vector<Finished> out;
  while (any()) out.push_back(take_first(scenario::Answer{false, "", Error{ErrorCode::REQUEST_TIMED_OUT, because}}));
  return out;
}

std::vector<Jobs::Finished> Jobs::end_all(const Text& because) {
  std::vector<Finished> out = end(because);
  for (Waiting& w : std::exchange(waiting_, {}))
    out.push_back({w.id, std::move(w.text), scenario::Answer{false, "", Error{ErrorCode::UNKNOWN_SERVER_ERROR, because}}});
  return out;
}

}  // namespace hw::engine
