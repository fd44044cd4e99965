// Commands, and whose turn it is. Moments, branches and files are in asked.cpp.
#include "core/engine/engine.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/clients/producer.h"
#include "core/console/lines/parse_line.h"
#include "core/console/terminal/terminal.h"
#include "core/language/command_text.h"

namespace hw::engine {
namespace {

bool takes_time(const Command& command) {
  return scenario::is_time(command) || holds_alternative<cmd::Terminal>(command) || holds_alternative<cmd::Produce>(command) || holds_alternative<cmd::ProducerSend>(command);
}

}  // namespace

Engine::~Engine() = default;

Engine::Engine(scenario::Session session, Mailbox& mailbox, Options options)
    : session_(std::move(session)),
      pace_(options.paused, options.speed),
      travel_(session_, pace_, {options.packets, options.record, std::move(options.clock)}),
      aside_({.future = options.packets && options.record && (options.poke || options.foresight),
              .deaths = options.packets && options.record && options.poke,
              .wanted = options.analyses,
              .poke = options.packets && options.record ? options.poke : nullptr}),
      publisher_(mailbox, aside_, guide_, options.frame),
      has_window_(options.packets),
      ends_(std::move(options.ends)) {
  session_.show_topic_ids(true);
  begin_cluster();
  publisher_.publish(travel_, pace_, wall());
  if (travel_.has_cluster()) publisher_.collect_events(*cluster_world());
}

void Engine::publish_now() {
  if (travel_.has_cluster()) publisher_.collect_events(*cluster_world());
  publisher_.publish(travel_, pace_, wall());
}

void Engine::begin_cluster() {
  passed_.reset();
  guide_.forget_failovers();
  drop_rerun("session.cancelled.run_replaced"_msg);
  travel_.begin();
  aside_.follow(travel_, pace_.paused(), wall());
  publisher_.begin(travel_);
}

// --- asked from outside -------------------------------------------------------------------------------------------------

void Engine::execute_line(api::CommandId id, const std::string& line) {
  Result<std::vector<Command>> commands = scenario::parse_line(line);
  if (!commands) return answer(id, line, scenario::Answer{false, "", commands.error()});
  execute_all(id, std::move(commands.value()), line);
}

void Engine::execute_all(api::CommandId id, std::vector<Command> commands, std::string text) {
  if (commands.size() == 1) {
    arrive();
    return carry_out(id, commands.front(), As::asked);
  }
  if (text.empty())
    for (const Command& command : commands) text += (text.empty() ? "" : ", ") + scenario::format_command(command);
  if (any_of(commands, takes_time))
    return answer(id, std::move(text), scenario::Answer{false, "", refused("command.error.timed_command_not_alone"_msg)});
  arrive();
  const scenario::Answer given = act([&] { return session_.execute(commands); });
  if (given.ok) travel_.count_act();
  answer(id, std::move(text), given);
}

void Engine::execute(api::CommandId id, Command command) {
  arrive();
  carry_out(id, command, As::asked, true);
}

scenario::Answer Engine::perform(const Command& command) {
  // A command in the past would start a branch, or be refused while real clients are connected.
  go_live();
  arrive();
  return act([&] { return session_.begin(command, nullptr); });
}

void Engine::run(api::CommandId id, std::vector<Command> line, bool watched) {
  end_watched("session.cancelled.run_replaced"_msg);
  arrive();
  if (!paced_) pace_.pause();  // with ports open only a person stops it
  publisher_.touch();
  const bool changes = any_of(line, [](const Command& c) { return !scenario::is_question(c) && !scenario::is_time(c); });
  // A wait that is skipped passes the remaining steps of a record.
  if (!watched && guide_.shows_way() && any_of(line, scenario::is_time)) guide_.acted(wall());
  if (line.size() == 1) {
    carry_out(id, line.front(), watched ? As::watched : As::scenario);
  } else {
    std::string text;
    for (const Command& command : line) text += (text.empty() ? "" : ", ") + scenario::format_command(command);
    answer(id, std::move(text), line.empty() ? scenario::Answer{} : act([&] { return session_.execute(line); }, As::scenario));
  }
  if (!travel_.has_cluster()) return;
  UndoState& undo = travel_.undo_state();
  undo.scripted_until = history::place_of(travel_.live().world());
  if (changes) undo.setup_inputs = undo.scripted_until.inputs;  // Undo removes only the user's own actions.
}

void Engine::carry_out(api::CommandId id, const Command& command, As as, bool is_click) {
  std::string text = scenario::format_command(command);
  const bool there = travel_.has_cluster(), own_time = as != As::asked && pace_.paused();
  if (there && scenario::is_question(command)) {
    session_.show_topic_ids(as == As::asked);  // a scenario's answers are compared with those of other runs
    const scenario::Answer given = session_.ask(travel_.shown(), command);
    session_.show_topic_ids(true);
    return answer(id, std::move(text), given);
  }
  if (const auto* line = get_if<cmd::Terminal>(&command); line != nullptr && there) {
    using scenario::terminal::Output;
    terminal_lines_[id] = {std::make_shared<scenario::terminal::Run>(line->line, has_window_ && as == As::asked ? Output::streamed : Output::in_answer), as};
    return resume_terminal(id, line->line);
  }
  if (there && scenario::is_time(command)) {
    if (as != As::watched) guide_.end_beats();
    if (as != As::watched || !own_time || !holds_alternative<cmd::Advance>(command)) return jobs_.add(id, std::move(text), command, own_time);
    return watch(id, std::move(text), scenario::Wait(command, travel_.shown()));
  }
  if (const auto* listen = get_if<cmd::Listen>(&command); listen != nullptr && listen_ && there) {
    const Result<std::string> opened = listen_(listen->port);
    publisher_.touch();
    if (opened && as != As::asked) resume();  // the clients' time is the clock's
    return answer(id, std::move(text), opened ? scenario::Answer{true, "bootstrap.servers=" + opened.value(), {}}
                                              : scenario::Answer{false, "", opened.error()});
  }
  const bool fresh = holds_alternative<cmd::CreateCluster>(command);
  const auto* produce = get_if<cmd::Produce>(&command);
  const bool typed = produce != nullptr && produce->count == 1 && produce->settings.contains("value");
  if (fresh || typed || holds_alternative<cmd::ProducerSend>(command) || holds_alternative<cmd::ProducerQueue>(command)) stop_following();
  std::optional<ProducerIndex> waits;
  const auto begin = [&] { return session_.begin(command, &waits); };
  const scenario::Answer given = fresh ? replace_cluster(command) : act(begin, as);
  publisher_.touch();
  if (given.ok && !fresh && as == As::asked) travel_.count_act();
  // Of one record, whose way somebody wants to see, each step is shown.
  std::optional<ProducerIndex> followed = typed || holds_alternative<cmd::ProducerSend>(command) ? waits : std::nullopt;
  if (const auto* queue = get_if<cmd::ProducerQueue>(&command); queue != nullptr && given.ok)
    followed = producer::find(travel_.live().world(), queue->name)->index;
  Guide::Way way;
  if (followed && as != As::scenario && aside_.looks_ahead() && !travel_.clients())
    way.steps = record_way_.emplace(travel_.live(), *followed).steps();
  way.is_scripted = as == As::watched;
  // A typed line may come from a program, which would wait for ever.
  way.by_hand = is_click && !waits;
  way.stood = pace_.paused() && (waits || !way.is_scripted);
  if (!waits)
    answer(id, std::move(text), given);
  else if (!own_time)
    jobs_.wait_for(id, std::move(text), scenario::Wait(command, *waits));
  else if (as == As::watched)
    watch(id, std::move(text), scenario::Wait(command, *waits));
  else
    jobs_.add(id, std::move(text), scenario::Wait(command, *waits), true);
  if (way.steps.empty()) return;
  // A script's queued record travels during the waits that follow, so the script keeps its times.
  if (way.is_scripted && !waits) return guide_.show(std::move(way), wall());
  go_along(std::move(way));
}

scenario::Answer Engine::replace_cluster(const Command& command) {
  std::optional<scenario::SessionContents> left = what_is_left();
  scenario::Answer given = session_.begin(command, nullptr);
  publisher_.touch();
  if (!given.ok) return given;
  keep(std::move(left));
  answer(jobs_.end_all("command.cancelled.cluster_replaced"_msg));
  guide_.acted(wall());  // A key moment of the previous cluster would mark a broker of this one.
  begin_cluster();
  publisher_.publish(travel_, pace_, wall());
  return given;
}

void Engine::resume_terminal(api::CommandId id, std::string text) {
  const auto run = terminal_lines_.at(id).first;
  const As as = terminal_lines_.at(id).second;
  const auto execute = [&](const std::vector<Command>& line) {
    if (holds_alternative<cmd::CreateCluster>(line.front())) return replace_cluster(line.front());
    session_.show_topic_ids(as == As::asked);
    const bool asks = scenario::is_question(line.front());
    const scenario::Answer given =
        asks ? session_.ask(travel_.shown(), line.front()) : act([&] { return session_.execute(line); }, as);
    session_.show_topic_ids(true);
    if (!asks && given.ok && as == As::asked) travel_.count_act();
    return given;
  };
  std::optional<scenario::Wait> wait = run->resume({session_.terminal(), [this]() -> const World& { return travel_.shown().world(); }, execute});
  if (!wait) {
    terminal_lines_.erase(id);
    // The console must have what the line has printed before it submits the next one.
    if (has_window_) publisher_.publish(travel_, pace_, wall());
    return answer(id, std::move(text), run->answer());
  }
  // While the clock stands, a line takes the time that it needs, as `advance` does.
  if (!pace_.paused() && !travel_.in_past()) jobs_.wait_for(id, std::move(text), std::move(*wait));
  else if (as == As::watched) watch(id, std::move(text), std::move(*wait));
  else jobs_.add(id, std::move(text), std::move(*wait), pace_.paused());
}

scenario::Answer Engine::act(const std::function<scenario::Answer()>& do_it, As as) {
  publisher_.touch();
  if (as != As::asked || !is_way_unsettled()) stop_following();
  Guide::Way way = guide_.way();
  guide_.acted(wall());
  if (as == As::asked) guide_.forget_failovers();
  const EventSeq first = travel_.next_event();
  const std::int64_t inputs = travel_.has_cluster() ? history::place_of(travel_.shown().world()).inputs : 0;
  scenario::Answer given = travel_.act(do_it);
  if (given.ok) {
    UndoState& undo = travel_.undo_state();
    undo.undone.clear();
    undo.setup_inputs = std::min(undo.setup_inputs, inputs);  // An action in the past leaves the later lines of a script behind.
  }
  follow_turn();
  if (!way.steps.empty()) revise_way(std::move(way));
  if (plays_beats()) begins_beat(travel_.shown().world(), first);
  follow_guide(wall());  // what follows at once may matter
  return given;
}

void Engine::outside(external::Input input) {
  if (!travel_.has_cluster() || hold_.keeps(*cluster_world(), input)) return;
  catch_up();
  travel_.take(std::move(input));
  publisher_.touch();
}

void Engine::release_requests(bool drop) {
  for (external::Input& input : hold_.end(drop)) outside(std::move(input));
}

void Engine::pause() {
  catch_up();
  // Whoever presses pause wants things to stand still, also when they were running ahead.
  answer(jobs_.end("command.cancelled.paused"_msg));
  pace_.pause();
  guide_.end_beats();
  travel_.anchor();  // A run that was behind the clock would go on asking for turns.
  publisher_.touch();
}

void Engine::resume() {
  if (!pace_.paused()) return;
  pace_.resume();
  guide_.resumed(wall());
  publisher_.touch();
  travel_.anchor();
  follow_guide(wall());
}

void Engine::step() {
  if (guide_.shows_way()) return step_along_way();
  if (!pace_.paused()) pause();
  if (travel_.has_cluster()) jobs_.add_notice();
}

void Engine::go_to_before(Time when) {
  arrive();
  if (!travel_.has_cluster() || travel_.clients()) return;
  const Time last = when - micros(1);
  if (last <= travel_.shown().now()) return;
  // What is asked for is what comes if nobody acts; what was done after a moment of the past is not that.
  go_on_here();
  jobs_.add(0, {}, Command{cmd::Advance{last - travel_.shown().now()}}, true);
}

void Engine::skip_to(Time when) {
  arrive();
  if (!travel_.has_cluster() || travel_.clients() || jobs_.any()) return;
  const Duration skipped = when - travel_.shown().now() - secs(1);
  if (skipped.us <= 0) return;
  go_on_here();
  resume();
  jobs_.add(0, {}, Command{cmd::Advance{skipped}}, false);
}

void Engine::set_speed(double factor) {
  if (!std::isfinite(factor)) return;
  catch_up();
  if (factor < 0 && !travel_.turn_back()) return;
  pace_.set_speed(factor);
  guide_.end_beats();
  publisher_.touch();
  travel_.anchor();
}

// --- answers --------------------------------------------------------------------------------------------------------------

void Engine::answer(api::CommandId id, std::string text, const scenario::Answer& given) {
  if (given.ok && terminal_lines_.contains(id)) return resume_terminal(id, std::move(text));
  terminal_lines_.erase(id);
  publisher_.answer(id, std::move(text), given, travel_.moment());
}

void Engine::answer(std::vector<Jobs::Finished> finished) {
  for (Jobs::Finished& f : finished) {
    if (f.stands) pace_.pause();
    if (f.id != 0) answer(f.id, std::move(f.text), f.answer);
  }
}

void Engine::say(api::CommandId id, std::string text, const Status& status, const Text& remark) {
  answer(id, std::move(text), status ? scenario::Answer{.output = remark, .remark = remark} : scenario::Answer{false, "", status.error()});
}

void Engine::follow_turn() {
  const std::optional<Travel::Turn> turn = travel_.take_turn();
  if (!turn) return;
  guide_.acted(wall());
  guide_.forget_failovers();
  answer(jobs_.end_all(turn->because));
  publisher_.follow(*turn, travel_.branch());
}

// --- turns ----------------------------------------------------------------------------------------------------------------

/// Brings virtual time up to the clock, where it follows it.
void Engine::catch_up() {
  const Clock::time_point now = wall();
  if (travel_.in_past()) return travel_.follow_live(now);
  if (!travel_.has_cluster() || pace_.paused() || runs_ahead() || pace_.behind()) return;
  follow_clock(now);
  publisher_.touch();
}

void Engine::arrive() {
  catch_up();
  if (!travel_.seeking()) return;
  travel_.arrive();
  publisher_.touch();
}

void Engine::run_jobs(Clock::time_point deadline) {
  publisher_.touch();
  guide_.end_beats();
  while (jobs_.any()) {
    const std::optional<Jobs::Finished> done = jobs_.run(travel_, deadline);
    if (!done) return;
    answer({*done});
    if (done->noticed) guide_.stepped(*done->noticed, travel_.shown().now());
    if (done->id != 0 && guide_.shows_way()) pass_way();
  }
  travel_.anchor();
}

/// What mattered and has passed is said: a refusal, an election, a loss.
void Engine::tell_passed(Clock::time_point now) {
  if (!aside_.looks_ahead() || !travel_.has_cluster()) return;
  const World& world = travel_.shown().world();
  if (!passed_ || std::exchange(passed_view_, travel_.view_number()) != travel_.view_number()) {
    passed_.emplace(world);
    return;
  }
  passed_->take(world);
  const std::vector<history::Coming>& found = passed_->found();
  const auto last = std::find_if(found.rbegin(), found.rend(), [](const history::Coming& c) { return c.decisive; });
  if (last != found.rend()) guide_.happened(*last, now);
  passed_->forget_before(world.now() + micros(1));
}

/// How time goes until the next turn. Real clients would time out while it stands still; what is recorded of the past is not what comes if
/// nobody acts.
void Engine::follow_guide(Clock::time_point now) {
  if (pace_.halted()) guide_.halted();
  if (pace_.paused() || !travel_.has_cluster()) return;
  pace_.halt_at.reset();
  if (!plays_beats()) guide_.end_beats();
  if (!guide_.active() || !aside_.looks_ahead() || travel_.clients() || travel_.in_past() || pace_.back())
    return pace_.guide(guide_.in_beat({}, now), now, travel_.shown().now());
  if (const auto* wait = guide_.way().wait(); wait != nullptr && wait->is_endless && is_way_unsettled() && travel_.shown().now() >= *wait->until)
    return revise_way(guide_.way());
  const Guide::Advice advice = guide_.advise({travel_.shown().now(), watched_ ? pace_.stop_at : std::nullopt, pace_.speed(), aside_.future_of(travel_), now});
  pace_.guide(guide_.in_beat(advice.how, now), now, travel_.shown().now());
  pace_.halt_at = advice.halt;
  if (advice.ends) pace_.pause();
}

void Engine::guard_memory() {
  const bool grows = travel_.in_past() ? travel_.clients() && !travel_.live_paused() : !pace_.paused() || jobs_.any();
  if (!travel_.has_cluster() || !grows) return;
  if (!has_window_ || !records()) return os::require_memory();
  paused_for_memory_ = memory_.is_short(travel_.timeline()->bytes_to_save(travel_.live()));
  if (!paused_for_memory_) return;
  aside_.release_copies();
  const Text because = "memory.paused"_msg;
  go_live();
  answer(jobs_.end(because));
  pause();
  say(0, "pause", refused(because));
}

void Engine::run_what_is_due(Clock::time_point now) {
  end_comparison();
  aim_watched();
  travel_.follow_live(now);
  if (rerun_) {
    // It begins where time stands now.
    if (std::optional<EndedRerun> ended = aside_.reruns().take()) end_rerun(std::move(*ended));
  } else if (travel_.seeking()) {
    if (travel_.go_on_seeking(now, publisher_.last_built())) publisher_.touch();
  } else if (runs_ahead()) {
    run_jobs(now + kSlice);
  } else if (!pace_.paused() && travel_.has_cluster()) {
    follow_clock(now);
    tell_passed(now);
    follow_guide(now);
    publisher_.touch();
  }
  if (travel_.has_cluster() && guide_.look(travel_.shown().now(), now)) publisher_.touch();
  while (keeps_pace()) {
    const std::optional<Jobs::Finished> done = jobs_.watch(travel_.live());
    if (!done) break;
    answer({*done});
  }
  follow_watched();
  if (!travel_.beside().behind()) return;
  travel_.follow_beside();
  publisher_.touch();
}

std::optional<Clock::time_point> Engine::next_turn(Clock::time_point now) {
  if (rerun_) return std::nullopt;  // its end calls
  if (runs_ahead() || pace_.behind() || travel_.under_way_since()) return now;
  if (travel_.seeking()) return now + kTick;
  const bool goes_on = !pace_.paused() || (travel_.in_past() && travel_.clients() && !travel_.live_paused());
  if (!travel_.has_cluster() || !goes_on) return std::nullopt;
  return travel_.clients() ? std::min(now + kTick, travel_.real_time_of(cluster_world()->timers.next_time(), now)) : now + kTick;
}

std::optional<Clock::time_point> Engine::work() {
  if (hold_.is_abandoned()) release_requests();
  guard_memory();
  run_what_is_due(wall());
  const Clock::time_point now = wall();
  if (travel_.has_cluster()) {
    pace_.measure(now, travel_.shown().now());
    answer(jobs_.arrived(session_));
    publisher_.collect_events(*cluster_world());
  }
  std::optional<Clock::time_point> next = next_turn(now);
  if (!travel_.seeking() && !paused_for_memory_) aside_.follow(travel_, pace_.paused(), now);
  if (aside_.survey(travel_)) publisher_.touch();
  if (aside_.work_here([&] { return wall() < now + kSlice; }) || (rerun_ && !aside_.has_thread())) next = now;
  publisher_.look_aside();
  // A moment is shown when it is found; a far one is shown on the way, now and then.
  const std::optional<Clock::time_point> since = travel_.under_way_since();
  if (!since || (now - *since >= Travel::kSeekShown && now - publisher_.last_built() >= Travel::kSeekShown))
    if (const auto picture = publisher_.publish_when_due(travel_, pace_, now)) next = next ? std::min(*next, *picture) : picture;
  if (travel_.beside().behind()) next = now;
  publisher_.ring();
  return next;
}

}  // namespace hw::engine
