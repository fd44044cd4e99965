#include "core/replay/questions.h"

#include <deque>

#include <fmt/format.h>

#include "core/attach/event_line.h"
#include "core/attach/questions.h"
#include "core/base/search.h"
#include "core/explain/ancestry.h"
#include "core/language/command_text.h"
#include "core/replay/moments.h"

namespace hw::replay {
namespace {

constexpr std::size_t kEventLinesMax = 10000;

scenario::Answer rejection(Text text) { return {false, {}, {ErrorCode::INVALID_REQUEST, std::move(text)}}; }

scenario::Answer list_events(const Timeline& timeline, UnixMs ms, const cmd::Events& wanted) {
  scenario::Answer answer;
  std::size_t lines = 0;
  for (std::size_t i = wanted.since ? timeline.steps_until(timeline.ms_of(*wanted.since) - 1) : 0; i < timeline.steps_until(ms);
       ++i) {
    const std::string_view kind = row_of(timeline.steps()[i].event_kind).name;
    if (!wanted.kinds.empty() && !is_among(wanted.kinds, kind)) continue;
    if (++lines > kEventLinesMax) return rejection(Text::of("replay.error.too_many_events"_msg, kEventLinesMax));
    answer.output += fmt::format("{}{}", lines == 1 ? "" : "\n", attach::event_line(timeline.event(i)));
  }
  return answer;
}

/// The chain of causes, oldest first. Each link names its source line.
scenario::Answer explain(const Timeline& timeline, const cmd::Why& why) {
  if (why.about != cmd::Why::About::event) return rejection("replay.error.not_in_logs"_msg);
  if (why.event.v < 1 || why.event.v > std::ssize(timeline.steps()))
    return rejection(Text::of("attach.error.event_not_found"_msg, why.event.v));
  scenario::Answer answer;
  std::deque<Event> made;
  const auto find = [&](EventSeq seq) { return &made.emplace_back(timeline.event(static_cast<std::size_t>(seq.v - 1))); };
  const explain::Ancestry ancestry = explain::ancestry_of({why.event}, find);
  if (const auto& step = ancestry.omission) {
    answer.why.push_back(*step);
    answer.output = Text(step->text, step->args).english();
  }
  for (const Event* event : ancestry.events) {
    const Source source = timeline.source_of(timeline.steps()[static_cast<std::size_t>(event->seq.v - 1)]);
    const std::string quote = timeline.incident().quote_of(source);
    const std::string evidence = fmt::format("{}{}{}", timeline.incident().place_of(source), quote.empty() ? "" : ": ", quote);
    history::WhyStep& step = answer.why.emplace_back(explain::step_of(*event));
    step.text = "{0}"_msg;
    step.because = "{1}"_msg;
    step.args = {Text(event->title, event->args), evidence};
    answer.output += fmt::format("{}{}\n           {}", answer.output.empty() ? "" : "\n", attach::event_line(*event), evidence);
  }
  return answer;
}

/// The answers come from a simulated copy, which would fill in what is unknown.
bool is_known_at(const Timeline& timeline, UnixMs ms, const std::optional<std::string>& only_topic) {
  for (const TopicHistory& topic : timeline.incident().topics) {
    if (!exists_at(topic, ms) || (only_topic && *only_topic != topic.name)) continue;
    for (std::size_t p = 0; p < partition_count_at(topic, ms); ++p) {
      const PartitionState* state = state_at(topic.partitions[p], ms);
      if (state == nullptr || state->leader == kUnknownLeader || state->isr == kUnknownList || state->partial_replicas)
        return false;
    }
  }
  return true;
}

}  // namespace

scenario::Answer answer_at(const Timeline& timeline, UnixMs ms, const Command& command) {
  if (const auto* help = get_if<cmd::Help>(&command)) return {true, scenario::help_text(help->topic), {}};
  if (const auto* events = get_if<cmd::Events>(&command)) return list_events(timeline, ms, *events);
  if (const auto* why = get_if<cmd::Why>(&command)) return explain(timeline, *why);
  const auto* describe = get_if<cmd::Describe>(&command);
  if (describe == nullptr && !holds_alternative<cmd::Topics>(command))
    return rejection(scenario::is_question(command) ? "replay.error.not_in_logs"_msg : "replay.error.read_only"_msg);
  if (!is_known_at(timeline, ms, describe != nullptr ? describe->topic : std::nullopt))
    return rejection("replay.error.state_unknown"_msg);
  return attach::answer(command, seen_at(timeline, ms), attach::Course(0), {});
}

}  // namespace hw::replay
