#include "core/console/lines/wait.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "core/base/overloaded.h"
#include "core/base/words.h"
#include "core/cluster/top/settled.h"
#include "core/console/lines/wait_for.h"
#include "core/language/command_text.h"

namespace hw::scenario {

Wait::Wait(Command command, const Cluster& cluster) : command_(std::move(command)) {
  visit(Overloaded{
                 [&](const cmd::Advance& c) { until_ = cluster.now() + c.span; },
                 [&](const cmd::Settle& c) {
                   until_ = cluster.now() + c.limit;
                   // Looking at every partition costs time of its own: big clusters are looked at less often.
                   between_looks_ = millis(1 + static_cast<std::int64_t>(cluster.world().meta.partitions().size()) / 100);
                 },
                 [&](const cmd::WaitFor& c) { until_ = cluster.now() + c.timeout, between_looks_ = millis(1); },
                 [&](const cmd::Step& c) { steps_ = cluster.world().steps + c.count; },
                 // What moves time and is not above does not compile.
                 []<class Other>(const Other&) requires(Other::sort != cmd::Sort::time) {},
             },
             command_);
}

Wait::Wait(Command command, ProducerIndex client) : command_(std::move(command)), client_(client) {}

std::optional<Answer> Wait::over(const Cluster& cluster) const {
  const auto gone_by = [&](ErrorCode code, Text text) { return refusal(command_, Error{code, std::move(text)}); };
  if (is_over_) return is_over_(cluster.world()) || cluster.world().timers.empty() ? std::optional(Answer{}) : std::nullopt;
  if (client_) {
    if (std::optional<std::string> output = cluster.produce_output(*client_)) return Answer{true, std::move(*output), {}};
    if (cluster.world().timers.empty())
      return gone_by(ErrorCode::REQUEST_TIMED_OUT, "scenario.wait.no_response"_msg);
    return std::nullopt;
  }
  if (holds_alternative<cmd::Advance>(command_)) return ran_ && cluster.now() >= until_ ? std::optional(Answer{}) : std::nullopt;
  if (const auto* settle = get_if<cmd::Settle>(&command_)) {
    // What was on its way when the wait began has arrived a second later; what comes after that is a stream.
    if (is_settled(cluster.world(), until_ + (secs(1) - settle->limit))) return Answer{};
    if (cluster.now() < until_) return std::nullopt;
    return gone_by(ErrorCode::REQUEST_TIMED_OUT,
                   Text::of("scenario.wait.not_settled"_msg, format_duration(settle->limit)));
  }
  if (const auto* wait = get_if<cmd::WaitFor>(&command_)) {
    Result<WaitProgress> progress = progress_of(cluster.world(), *wait);
    if (!progress) return refusal(command_, progress.error());
    if (progress.value().reached) return Answer{true, std::move(progress.value().state), {}};
    if (cluster.now() < until_) return std::nullopt;
    return gone_by(ErrorCode::REQUEST_TIMED_OUT, english("console.wait.timed_out"_msg, format_duration(wait->timeout), progress.value().state));
  }
  if (cluster.world().steps >= steps_) return Answer{};
  if (cluster.world().timers.empty()) return gone_by(ErrorCode::INVALID_REQUEST, "scenario.wait.no_pending_events"_msg);
  return std::nullopt;
}

std::optional<Time> Wait::stretch(Time now) {
  if (holds_alternative<cmd::Advance>(command_)) return until_;
  if (between_looks_.us > 0 && !stretch_) stretch_ = std::min(until_, now + between_looks_);
  return stretch_;
}

void Wait::ran() {
  ran_ = true;
  stretch_.reset();
}

}  // namespace hw::scenario
