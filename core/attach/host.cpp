#include "core/attach/host.h"

#include <chrono>

#include "core/attach/attachment.h"
#include "core/base/secret_lines.h"
#include "core/base/words.h"
#include "core/language/command_text.h"

namespace hw::attach {
namespace {

constexpr std::chrono::milliseconds kMoment{1};

Error nothing_runs() { return {ErrorCode::INVALID_REQUEST, "attach.error.no_brokers_running"_msg}; }

}  // namespace

AttachedHost::AttachedHost(HostOptions options) : another_(options.another) {
  source_.kind = options.hands ? api::EngineKind::lab : api::EngineKind::attached;
  source_.name = options.name;
  source_.software = options.software;
  mailbox_.publish(std::make_shared<const api::Snapshot>());
  now_ = std::make_shared<Attachment>(std::move(options), mailbox_, cluster_, 0, "");
}

AttachedHost::~AttachedHost() {
  if (maker_.joinable()) maker_.join();
  now_.reset();
}

std::shared_ptr<Attachment> AttachedHost::attachment() {
  const std::lock_guard lock(mutex_);
  return now_;
}

void AttachedHost::refuse(api::CommandId id, std::string text, const Command& command, Error error) {
  const scenario::Answer refused = without_secrets(scenario::refusal(command, std::move(error)), {command});
  mailbox_.add_result({id, false, std::move(text), {}, refused.error.text, {}, {}, {}, {}});
  mailbox_.ring();
}

void AttachedHost::publish(Text trouble) {
  auto out = std::make_shared<api::Snapshot>();
  out->cluster = cluster_;
  out->preset = cmd::kNewestPreset;
  auto view = std::make_shared<api::SourceView>(source_);
  view->trouble = std::move(trouble);
  view->unlocked = true;
  view->began_unix_ms = std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::system_clock::now().time_since_epoch()).count();
  out->source = std::move(view);
  mailbox_.publish(std::move(out));
  mailbox_.ring();
}

void AttachedHost::replace(api::CommandId id, std::string text, const Command& command) {
  Result<ClusterMaker> make = another_(*get_if<cmd::CreateCluster>(&command));
  if (!make.ok()) return refuse(id, std::move(text), command, make.error());
  std::shared_ptr<Attachment> old;
  {
    const std::lock_guard lock(mutex_);
    if (making_) return refuse(id, std::move(text), command, nothing_runs());
    making_ = true;
    old = std::exchange(now_, nullptr);
    ++cluster_;
  }
  if (maker_.joinable()) maker_.join();  // it has ended
  maker_ = std::thread([this, id, text = std::move(text), command, old = std::move(old), make = std::move(make.value())]() mutable {
    // Its ports and its memory are free before there is another. Somebody may just be asking it something.
    while (old.use_count() > 1) std::this_thread::sleep_for(kMoment);
    old.reset();
    mailbox_.forget_events();
    publish("attach.status.brokers_starting"_msg);
    Result<HostOptions> made = make();
    std::shared_ptr<Attachment> next;
    if (made.ok()) next = std::make_shared<Attachment>(std::move(made.value()), mailbox_, cluster_, id, text);
    else publish(without_secrets(made.error().text, {command}));
    {
      const std::lock_guard lock(mutex_);
      now_ = std::move(next);
      making_ = false;
    }
    if (!made.ok()) refuse(id, std::move(text), command, made.error());
  });
}

api::CommandId AttachedHost::take(ConsoleLine line, bool scripted) {
  const api::CommandId id = ++last_id_;
  const std::vector<Command>& commands = line.commands;
  if (!commands.empty() && another_ && holds_alternative<cmd::CreateCluster>(commands.front())) {
    replace(id, std::move(line.text), commands.front());
  } else if (const std::shared_ptr<Attachment> whom = attachment()) {
    if (scripted && !commands.empty()) whom->post(&Attachment::show_now);  // it is watched as it runs
    whom->post(&Attachment::execute, id, std::move(line));
  } else {
    refuse(id, std::move(line.text), commands.empty() ? Command{cmd::Help{}} : commands.front(), nothing_runs());
  }
  return id;
}

template <class... Call>
void AttachedHost::post(Call... call) {
  if (const std::shared_ptr<Attachment> whom = attachment()) whom->post(std::move(call)...);
}

api::HostParts AttachedHost::parts() {
  return {.scenarios = source_.kind == api::EngineKind::lab ? this : nullptr, .records = this, .searches = this};
}

api::CommandId AttachedHost::submit(Command command) { return take(console_line_of({std::move(command)})); }

api::CommandId AttachedHost::submit_line(std::string line) {
  Result<ConsoleLine> read = read_console_line(line);
  if (read.ok()) return take(std::move(read.value()));
  const api::CommandId id = ++last_id_;
  mailbox_.add_result({id, false, redact_line(line), {}, read.error().text, {}, {}, {}, {}});
  mailbox_.ring();
  return id;
}

Result<std::vector<Command>> AttachedHost::read_line(const std::string& line) {
  Result<ConsoleLine> read = read_console_line(line);
  if (!read.ok()) return read.error();
  if (!read.value().options.bootstrap_servers.empty()) {
    const std::shared_ptr<Attachment> whom = attachment();
    if (!whom) return nothing_runs();
    if (const Status here = whom->check_addresses(read.value()); !here.ok()) return here.error();
  }
  return std::move(read.value().commands);
}

api::CommandId AttachedHost::run(std::vector<Command> line, bool) {
  ConsoleLine scripted = console_line_of(std::move(line));
  if (scripted.commands.empty()) scripted.text = "run";
  return take(std::move(scripted), true);
}

std::shared_ptr<const api::Snapshot> AttachedHost::latest() {
  bool poke = false;  // the next picture comes by itself
  return mailbox_.latest(&poke);
}

void AttachedHost::pause() { post(&Attachment::hold); }
void AttachedHost::go_live() { post(&Attachment::show_now); }
void AttachedHost::seek(Time when) { post(&Attachment::show, when); }
void AttachedHost::step() { post(&Attachment::step); }
void AttachedHost::step_back() { post(&Attachment::step_back); }

api::CommandId AttachedHost::save_scenario(std::string path) {
  const api::CommandId id = ++last_id_;
  if (const std::shared_ptr<Attachment> whom = attachment()) whom->post(&Attachment::save, id, std::move(path));
  else refuse(id, "save " + path, Command{cmd::Help{}}, nothing_runs());
  return id;
}

void AttachedHost::set_detail(std::vector<TopicPartition> partitions) { post(&Attachment::look_at, std::move(partitions)); }
void AttachedHost::look_at_records(const api::RecordsWanted& wanted) { post(&Attachment::look_at_records, wanted); }
void AttachedHost::cancel_search() { post(&Attachment::cancel_search); }

Command AttachedHost::redacted(const Command& command) const { return without_secrets(command); }

}  // namespace hw::attach
