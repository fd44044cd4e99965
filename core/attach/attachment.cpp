#include "core/attach/attachment.h"

#include <algorithm>
#include <chrono>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/api/metrics.h"
#include "core/attach/acts.h"
#include "core/attach/broker_configs.h"
#include "core/attach/outcome.h"
#include "core/attach/questions.h"
#include "core/base/checks_throw.h"
#include "core/base/secret_lines.h"
#include "core/base/words.h"
#include "core/remote/coroutines.h"
#include "core/language/command_text.h"
#include "core/system/output_file.h"

namespace hw::attach {
namespace {

namespace asio = boost::asio;
using asio::awaitable;

constexpr std::chrono::milliseconds kFrame{100};
constexpr int kIdleFrames = 5;  // only the clock has moved: so seldom is enough
constexpr Duration kSampleEvery = secs(5);
constexpr std::size_t kSamplesMost = 20000;

std::int64_t unix_ms() { return std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::system_clock::now().time_since_epoch()).count(); }

/// "prod:9092" as the name of a file.
std::string file_name(const std::string& name) {
  std::string out;
  for (const char c : name) out += std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '.' ? c : '_';
  return out + ".jsonl";
}

scenario::Answer in_words(const Command& question, const Result<std::string>& said) {
  return said.ok() ? scenario::Answer{true, said.value(), {}} : scenario::refusal(question, said.error());
}

/// Kafka's tool repeats its arguments in an error. Those of the first command alone would blame the wrong setting.
scenario::Answer refusal_of_line(const ConsoleLine& line, const Error& error) {
  if (line.commands.size() > 1) return {false, error.text, error};
  return scenario::refusal(without_secrets(line.commands.front()), error);
}

}  // namespace

Attachment::Attachment(HostOptions options, engine::Mailbox& mailbox, std::uint64_t cluster, api::CommandId beginning, std::string text)
    : options_(std::move(options)), mailbox_(mailbox), cluster_(cluster), course_(unix_ms()), unlocked_(options_.hands != nullptr), deaths_([this](history::WhatIfTableRef table) {
        asio::post(loop_, [this, table = std::move(table)] {
          what_if_ = table;
          painted_.reset();
        });
      }) {
  if (beginning != 0) spawn(answer_beginning(beginning, std::move(text)));
  thread_ = std::thread([this] { run(); });
}

Attachment::~Attachment() {
  loop_.stop();
  thread_.join();
  options_.hands.reset();  // its connections are the loop's, too
}

void Attachment::run() {
  const ChecksThrow throwing;
  try {
    begin();
    loop_.run();
  } catch (const std::exception& fault) {
    mailbox_.fail({fault.what(), {}, {}});
    mailbox_.ring();
  }
}

void Attachment::begin() {
  // An event reports a failure, and the cluster can be watched without the file.
  if (!options_.folder.empty()) (void)course_.keep_in(options_.folder + "/" + file_name(options_.name));
  watcher_ = std::make_unique<Watcher>(loop_, options_.watch, course_);
  watcher_->start();
  if (!options_.first.empty()) spawn(carry_out_first());
  frame();
}

void Attachment::frame() {
  tell_events();
  if (const Numbers& numbers = watcher_->numbers(); std::exchange(story_numbers_, numbers.changes) != numbers.changes)
    course_.story().take_groups(watcher_->now(), numbers.groups, numbers.consumers);
  // The copy would elect leaders, which this cluster cannot do now.
  if (watcher_->quorum_unreachable()) {
    what_if_event_ = -1;
    if (std::exchange(what_if_, nullptr)) painted_.reset();
  } else if (what_if_event_ != next_event_ && !course_.seen().brokers.empty() && deaths_.find_out(course_.seen(), course_, watcher_->now())) what_if_event_ = next_event_;
  const bool news = !is_painted() || !watcher_->source().trouble.empty();
  if (++frames_since_ >= (news ? 1 : kIdleFrames) && mailbox_.wants_snapshot()) publish();
  mailbox_.ring();
  timer_.expires_after(kFrame);
  timer_.async_wait([this](const boost::system::error_code& error) {
    if (!error) frame();
  });
}

void Attachment::tell_events() {
  const std::int64_t first = course_.first_event(), end = first + static_cast<std::int64_t>(course_.events().size());
  if (next_event_ >= end) return;
  const std::int64_t from = std::max(next_event_, first);
  mailbox_.add_events({course_.events().begin() + static_cast<std::ptrdiff_t>(from - first), course_.events().end()}, from - next_event_);
  next_event_ = end;
}

void Attachment::tell_news() {
  tell_events();
  if (mailbox_.wants_snapshot()) publish();
  mailbox_.ring();
}

void Attachment::update_addresses() {
  std::vector<remote::Address> all = options_.watch.bootstrap;
  // Scenario files and the copyable lines of a simulation name Kafka's default address.
  if (options_.hands) all.push_back({"localhost", 9092});
  // Until the cluster responds, the brokers come from the history file, which may be of another cluster with this name.
  if (watcher_->source().answered)
    for (const auto& [id, b] : course_.seen().brokers)
      if (!b.told.host.empty()) all.insert(all.end(), {b.told, options_.watch.map(b.told)});
  const std::lock_guard lock(addresses_mutex_);
  addresses_ = std::move(all);
}

Status Attachment::check_addresses(const ConsoleLine& line) const {
  const std::lock_guard lock(addresses_mutex_);
  return check_bootstrap_servers(line, addresses_, options_.name);
}

void Attachment::publish() {
  update_addresses();
  frames_since_ = 0;
  if (!is_painted()) {
    painted_ = shown_ ? past_pictures_.paint(course_.at(*shown_), course_, nullptr, false, nullptr) : pictures_.paint(course_.seen(), course_, &watcher_->numbers(), unlocked_, what_if_);
    painted_version_ = watcher_->version();
    painted_at_ = shown_;
  }
  auto out = std::make_shared<api::Snapshot>(*painted_);
  out->now = shown_.value_or(watcher_->now());
  out->paused = shown_.has_value();
  out->can_bring_back = api::WhyNot::simulation_only;
  out->preset = cmd::kNewestPreset;
  out->events = course_.first_event() + static_cast<std::int64_t>(course_.events().size()) - 1;
  out->cluster = cluster_;
  out->number = ++number_;
  out->source = source();
  for (const auto& [id, b] : course_.seen().brokers)
    if (!b.told.host.empty()) out->listeners.push_back({id, remote::shown(options_.watch.map(b.told)), b.alive});
  if (!shown_ && options_.hands) options_.hands->add_to(*out);
  if (!shown_) sample(*out);
  fill_time(*out);
  fill_story(*out);
  out->records = records_.view();
  mailbox_.publish(std::move(out));
}

std::shared_ptr<const api::SourceView> Attachment::source() const {
  auto out = std::make_shared<api::SourceView>(watcher_->source());
  out->kind = options_.hands ? api::EngineKind::lab : api::EngineKind::attached;
  out->name = options_.name;
  out->software = options_.software;
  out->began_unix_ms = course_.began_unix_ms();
  out->unlocked = unlocked_;
  out->search = search_.progress;
  if (partition_count(course_.seen()) > Deaths::kPartitionsMost) out->untold.push_back(Text::of("attach.unavailable.what_if"_msg, Deaths::kPartitionsMost));
  return out;
}

void Attachment::sample(const api::Snapshot& now) {
  if (now.brokers.empty() || (!samples_->empty() && now.now - samples_->back().at < kSampleEvery)) return;
  api::Sample next = sample_of(now);
  next.span = samples_->empty() ? Duration{} : next.at - samples_->back().at;
  // Pictures hold the old list.
  auto list = std::make_shared<std::vector<api::Sample>>(*samples_);
  for (auto e = course_.events().rbegin(); e != course_.events().rend() && !list->empty() && (*e)->time > list->back().at; ++e) {
    next[api::Metric::elections] += row_of((*e)->kind).election;
    next[api::Metric::isr_shrinks] += (*e)->kind == EventKind::isr_shrunk;
  }
  if (list->size() >= kSamplesMost) list->erase(list->begin(), list->begin() + kSamplesMost / 10);
  list->push_back(next);
  samples_ = std::move(list);
}

void Attachment::fill_story(api::Snapshot& out) {
  std::map<BrokerId, api::BrokerState> processes;
  if (!shown_ && options_.hands)
    for (const auto& broker : out.brokers) processes[broker->id] = broker->state;
  course_.story().take_processes(watcher_->now(), std::move(processes), course_.seen());
  out.time.story = course_.story().story();
}

void Attachment::fill_time(api::Snapshot& out) const {
  api::TimeView& time = out.time;
  time.recorded = true;
  time.live = !shown_;
  time.real_clients = true;  // the cluster goes on, whatever is looked at
  time.begin = course_.begin();
  time.end = std::max(watcher_->now(), time.begin);
  time.moment = {cluster_, BranchId{0}, out.now, inputs_};
  api::BranchView branch;
  branch.id = BranchId{0};
  branch.begin = branch.fork = time.begin;
  branch.end = time.end;
  branch.marks = course_.marks();
  branch.metrics = samples_;
  time.branches.push_back(std::move(branch));
}

// --- what is asked ---------------------------------------------------------------------------------------------------------

void Attachment::answer(api::CommandId id, std::string text, const scenario::Answer& given) {
  const api::Moment moment{cluster_, BranchId{0}, shown_.value_or(watcher_->now()), inputs_};
  mailbox_.add_result({id, given.ok, std::move(text), given.output, given.ok ? Text() : given.error.text, given.why, given.found, given.imported, moment, given.remark, {}, given.warning});
}

/// The part of a command that only a simulation can carry out, or null. Scenarios that have one still run on real brokers.
static const char* ignored_word(const std::vector<Command>& commands) {
  for (const Command& command : commands) {
    if (const auto* create = get_if<cmd::TopicCreate>(&command); create != nullptr && !create->state.empty()) return "state=";
    if (const auto* action = get_if<cmd::BrokerAction>(&command); action != nullptr && action->empty_disk) return "disk=empty";
  }
  return nullptr;
}

/// The one place that answers a line, whoever gave it.
awaitable<void> Attachment::take(api::CommandId id, ConsoleLine line) {
  scenario::Answer given = co_await answer_to(line);
  if (given.ok && !line.options.unused.empty())
    given.warning = english("console.tool.no_effect"_msg, "--" + fmt::to_string(fmt::join(line.options.unused, ", --")));
  if (const char* word = ignored_word(line.commands); given.ok && word != nullptr) given.warning = english("console.attach.word_ignored"_msg, word);
  answer(id, line.text, without_secrets(given, line.commands));
  tell_news();
}

/// A line may be several commands, all of one kind.
awaitable<scenario::Answer> Attachment::answer_to(ConsoleLine line) {
  const Command command = line.commands.front();
  if (!line.options.bootstrap_servers.empty() && !watcher_->source().answered) co_await watcher_->look_anew();
  update_addresses();
  if (const Status here = check_addresses(line); !here.ok()) co_return scenario::Answer{false, "", here.error()};
  if (const auto* unlock = get_if<cmd::Unlock>(&command)) co_return unlock_by(unlock->cluster);
  if (holds_alternative<cmd::Lock>(command)) {
    unlocked_ = false;
    painted_.reset();
    co_return scenario::Answer();
  }
  if (const auto* help = get_if<cmd::Help>(&command)) co_return in_words(command, scenario::help_text(help->topic));
  if (const auto* find = get_if<cmd::Find>(&command)) co_return co_await find_records(*watcher_, course_, *find, search_);
  if (const auto* record = get_if<cmd::Record>(&command)) {
    const Result<std::string> said = co_await show_record(*watcher_, course_, *record);
    co_return in_words(command, said);
  }
  if (holds_alternative<cmd::Transactions>(command)) {
    const Result<std::string> said = co_await transactions();
    co_return in_words(command, said);
  }
  if (const auto* preview = get_if<cmd::PreviewOffsets>(&command)) {
    const Result<std::string> said = co_await preview_offsets(*watcher_, *preview);
    co_return in_words(command, said);
  }
  if (const auto* configs = get_if<cmd::Configs>(&command); configs != nullptr && configs->entity == "broker") {
    const Result<std::string> said = co_await describe_broker_configs(*watcher_, course_.seen(), configs->name);
    co_return in_words(command, said);
  }
  for (const Command& one : line.commands) {
    const Status allowed = options_.hands ? options_.hands->allows(one) : Status(Done{});
    if (!allowed.ok()) co_return scenario::refusal(without_secrets(one), allowed.error());
  }
  if (scenario::is_question(command) && !by_hand(command)) co_return co_await answer_question(command);
  const std::shared_ptr<const api::SourceView> from = source();
  const api::WhyNot why = api::can_do(from.get(), command);
  if (why == api::WhyNot::simulation_only && options_.hands) {
    line.commands = options_.hands->instead_of(command, course_.seen());
    if (!line.commands.empty()) co_return co_await change(std::move(line));
  }
  if (why != api::WhyNot::possible || (sort_of(command) != cmd::Sort::act && !by_hand(command))) co_return scenario::refusal(without_secrets(command), refusal(command, why));
  co_return co_await change(std::move(line));
}

Error Attachment::refusal(const Command& command, api::WhyNot why) const {
  if (why == api::WhyNot::read_only && options_.read_only) return {ErrorCode::INVALID_REQUEST, "attach.error.opened_read_only"_msg};
  if (why == api::WhyNot::read_only)
    return {ErrorCode::INVALID_REQUEST, Text::of("attach.error.locked"_msg, options_.name)};
  if (options_.hands) return {ErrorCode::INVALID_REQUEST, options_.hands->refusal(command)};
  return {ErrorCode::INVALID_REQUEST, "attach.error.simulation_only"_msg};
}

/// Whoever asked for the cluster hears of it when it can be seen.
awaitable<void> Attachment::answer_beginning(api::CommandId id, std::string text) {
  while (!watcher_ || course_.seen().brokers.empty()) co_await remote::pause(millis(20));
  answer(id, std::move(text), {});
  mailbox_.ring();
}

awaitable<void> Attachment::carry_out_first() {
  while (course_.seen().brokers.empty()) co_await watcher_->look_anew();
  for (const std::string& text : options_.first) {
    Result<ConsoleLine> line = read_console_line(text);
    if (line.ok()) co_await take(0, std::move(line.value()));
    else answer(0, redact_line(text), {false, "", line.error()});
  }
}

awaitable<scenario::Answer> Attachment::answer_question(Command question) {
  if (holds_alternative<cmd::WhatIf>(question) && watcher_->quorum_unreachable())
    co_return scenario::refusal(question, {ErrorCode::INVALID_REQUEST, "attach.error.what_if_without_quorum"_msg});
  const auto* offsets = get_if<cmd::Offsets>(&question);
  const auto* log = get_if<cmd::Log>(&question);
  if (offsets != nullptr || log != nullptr) watcher_->ask_for(offsets != nullptr ? offsets->topic : log->partition.topic);
  // Whoever runs the brokers asks what has come of the command before; and of a large cluster not all numbers are known.
  if ((options_.hands || offsets != nullptr || log != nullptr) && !shown_) co_await watcher_->look_anew();
  Status groups = Done{};
  if (holds_alternative<cmd::Groups>(question) && !shown_) groups = co_await watcher_->refresh_groups();
  scenario::Answer out = attach::answer(question, shown_ ? course_.at(*shown_) : course_.seen(), course_, watcher_->numbers());
  if (groups.ok()) co_return out;
  // "Not found" and an empty list are no answers while a coordinator is missing.
  const Text warning = Text::of("console.attach.groups_incomplete"_msg, groups.error().text);
  if (!out.ok || out.output.empty()) co_return scenario::refusal(question, {groups.error().code, warning});
  out.output += "\n" + warning;
  co_return out;
}

bool Attachment::by_hand(const Command& command) const { return options_.hands && api::is_by_hand(command); }

scenario::Answer Attachment::unlock_by(const std::string& name) {
  const Command command = cmd::Unlock{name};
  if (options_.read_only) return scenario::refusal(command, {ErrorCode::INVALID_REQUEST, "attach.error.opened_read_only"_msg});
  if (name != options_.name && (name.empty() || name != course_.seen().cluster_id))
    return scenario::refusal(command, {ErrorCode::INVALID_REQUEST, Text::of("attach.error.wrong_cluster_name"_msg, options_.name)});
  unlocked_ = true;
  painted_.reset();
  return {};
}

void Attachment::spawn(awaitable<void> what) { remote::spawn(loop_.get_executor(), std::move(what)); }

awaitable<scenario::Answer> Attachment::change(ConsoleLine line) {
  scenario::Answer given;
  if (by_hand(line.commands.front())) given = co_await change_by_hand(line);
  else given = co_await administer(line);
  watcher_->hurry(holds_alternative<cmd::SetTopic>(line.commands.front()));
  co_return given;
}

awaitable<scenario::Answer> Attachment::change_by_hand(const ConsoleLine& line) {
  scenario::Answer given;
  for (const Command& command : line.commands) {
    // Who leads now, not who did when the picture was painted.
    const bool of_now = sort_of(command) == cmd::Sort::question || holds_alternative<cmd::KillLeader>(command) || holds_alternative<cmd::DropBelowMinIsr>(command);
    if (of_now) co_await watcher_->look_anew();
    const Result<std::string> said = co_await options_.hands->carry_out(command, course_.seen());
    if (!said.ok()) given = scenario::refusal(command, said.error());
    if (!said.ok()) break;
    inputs_ += sort_of(command) == cmd::Sort::act;
    if (!given.output.empty() && !said.value().empty()) given.output += '\n';
    given.output += said.value();
  }
  if (sort_of(line.commands.front()) != cmd::Sort::act) co_return given;
  if (given.ok) log_change(line, given);
  else log_outcome(line, Text::of("attach.outcome.failed"_msg, given.error.text));
  co_return given;
}

awaitable<scenario::Answer> Attachment::administer(const ConsoleLine& line) {
  const SafeguardOptions safeguards{line.options, options_.hands != nullptr};
  for (bool is_retry = false;; is_retry = true) {
    const Result<AdminChange> prepared = co_await prepare_change(*watcher_, line.commands, safeguards);
    Result<std::string> said = std::string();
    if (prepared.ok()) said = co_await send_change(prepared.value());
    else said = prepared.error();
    const ErrorCode code = said.ok() ? ErrorCode::NONE : said.error().code;
    if (prepared.ok() && code == ErrorCode::REQUEST_TIMED_OUT) {
      // Logged before the check, which may take long enough for the user to quit.
      const Text unknown = Text::of("attach.outcome.unknown"_msg, said.error().text);
      log_outcome(line, unknown);
      const CheckedOutcome checked = co_await check_outcome(*watcher_, prepared.value());
      log_outcome(line, checked.finding);
      inputs_ += checked.applied;
      const Text both = Text::of("{0}; {1}"_msg, unknown, checked.finding);
      if (checked.applied) co_return scenario::Answer{true, both, {}};
      co_return scenario::Answer{false, "", {code, both}};
    }
    // Another has become the controller; with ZooKeeper nobody else takes changes.
    if (code == ErrorCode::NOT_CONTROLLER && !is_retry) {
      co_await watcher_->look_anew();
      continue;
    }
    if (said.ok()) inputs_ += static_cast<std::int64_t>(line.commands.size());
    const scenario::Answer given = said.ok() ? scenario::Answer{true, said.value(), {}} : refusal_of_line(line, said.error());
    if (prepared.ok()) log_change(line, given);
    else log_outcome(line, Text::of("attach.outcome.not_sent"_msg, given.error.text));
    co_return given;
  }
}

/// The journal: what was asked, and what came of it.
void Attachment::log_change(const ConsoleLine& line, const scenario::Answer& given) {
  course_.note(watcher_->now(), Asked{line.text, given.ok ? Text() : without_secrets(given.error.text, line.commands)});
}

/// Asked::answer is shown as a rejection by the cluster, so any other outcome is logged as part of the command.
void Attachment::log_outcome(const ConsoleLine& line, const Text& outcome) {
  course_.note(watcher_->now(), Asked{line.text + ": " + without_secrets(outcome, line.commands), {}});
}

awaitable<Result<std::string>> Attachment::transactions() {
  std::vector<api::TransactionLine> all;
  const std::vector<BrokerId> brokers = live_brokers(course_.seen());
  for (const BrokerId id : brokers) {
    const Result<std::shared_ptr<remote::Connection>> broker = co_await watcher_->connection(id);
    if (!broker.ok()) co_return broker.error();
    Result<std::vector<api::TransactionLine>> some = co_await ask_transactions(*broker.value(), id, unix_ms());
    if (!some.ok()) co_return some.error();
    all.insert(all.end(), some.value().begin(), some.value().end());
  }
  co_return transactions_text(std::move(all));
}

// --- through post() --------------------------------------------------------------------------------------------------------

void Attachment::execute(api::CommandId id, ConsoleLine line) {
  if (line.commands.empty()) answer(id, std::move(line.text), {});
  else spawn(take(id, std::move(line)));
}

void Attachment::save(api::CommandId id, const std::string& path) {
  const Status written = os::replace_file(path, scenario_of(shown_ ? course_.at(*shown_) : course_.seen()));
  scenario::Answer out;
  if (!written) out = {false, "", written.error()};
  answer(id, "save " + path, out);
}

void Attachment::show(Time when) { shown_ = std::clamp(when, course_.begin(), std::max(course_.begin(), watcher_->now())); }

void Attachment::step() {
  if (!shown_) return;
  const auto& events = course_.events();
  const auto next = std::find_if(events.begin(), events.end(), [&](const auto& e) { return e->time > *shown_; });
  if (next == events.end()) shown_.reset();
  else shown_ = (*next)->time;
}

void Attachment::step_back() {
  const auto& events = course_.events();
  const Time from = shown_.value_or(watcher_->now());
  const auto before = std::find_if(events.rbegin(), events.rend(), [&](const auto& e) { return e->time < from; });
  shown_ = before == events.rend() ? course_.begin() : (*before)->time;
}

void Attachment::look_at_records(const api::RecordsWanted& wanted) {
  if (records_.want(wanted)) spawn(records_.follow(*watcher_, course_));
}

}  // namespace hw::attach
