#include "core/attach/host.h"

#include <atomic>
#include <chrono>
#include <mutex>
#include <thread>

#include "core/attach/attachment.h"
#include "core/base/secret_lines.h"
#include "core/base/words.h"
#include "core/engine/mailbox.h"
#include "core/scenario/words/command_text.h"

namespace hw::attach {
namespace {

constexpr std::chrono::milliseconds kMoment{1};

Error nothing_runs() { return {ErrorCode::INVALID_REQUEST, "attach.error.no_brokers_running"_msg}; }

}  // namespace

struct AttachedHost::Impl {
  engine::Mailbox mailbox;
  std::atomic<api::CommandId> last_id{0};
  std::mutex mutex;
  // Under the mutex: what is looked at; null while another cluster is made, or if that failed.
  std::shared_ptr<Attachment> now;
  std::uint64_t cluster = 1;
  bool making = false;
  // What the next one takes over.
  std::function<Result<ClusterMaker>(const cmd::CreateCluster&)> another;
  api::SourceView source;
  std::thread maker;

  explicit Impl(HostOptions options) : another(options.another) {
    source.kind = options.hands ? api::EngineKind::lab : api::EngineKind::attached;
    source.name = options.name;
    source.software = options.software;
    mailbox.publish(std::make_shared<const api::Snapshot>());
    now = std::make_shared<Attachment>(std::move(options), mailbox, cluster, 0, "");
  }
  ~Impl() {
    if (maker.joinable()) maker.join();
    now.reset();
  }

  std::shared_ptr<Attachment> attachment() {
    const std::lock_guard lock(mutex);
    return now;
  }
  void answer(api::CommandId id, std::string text, const Command& command, Error error) {
    const scenario::Answer refused = without_secrets(scenario::refusal(command, std::move(error)), {command});
    mailbox.add_result({id, false, std::move(text), {}, refused.error.text, {}, {}, {}, {}});
    mailbox.ring();
  }

  /// What there is to see of a cluster that does not run: why.
  void publish(Text trouble) {
    auto out = std::make_shared<api::Snapshot>();
    out->cluster = cluster;
    out->preset = cmd::kNewestPreset;
    auto view = std::make_shared<api::SourceView>(source);
    view->trouble = std::move(trouble);
    view->unlocked = true;
    view->began_unix_ms = std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::system_clock::now().time_since_epoch()).count();
    out->source = std::move(view);
    mailbox.publish(std::move(out));
    mailbox.ring();
  }

  void replace(api::CommandId id, std::string text, const Command& command) {
    Result<ClusterMaker> make = another(*get_if<cmd::CreateCluster>(&command));
    if (!make.ok()) return answer(id, std::move(text), command, make.error());
    std::shared_ptr<Attachment> old;
    {
      const std::lock_guard lock(mutex);
      if (making) return answer(id, std::move(text), command, nothing_runs());
      making = true;
      old = std::exchange(now, nullptr);
      ++cluster;
    }
    if (maker.joinable()) maker.join();  // it has ended
    maker = std::thread([this, id, text = std::move(text), command, old = std::move(old), make = std::move(make.value())]() mutable {
      // Its ports and its memory are free before there is another. Somebody may just be asking it something.
      while (old.use_count() > 1) std::this_thread::sleep_for(kMoment);
      old.reset();
      mailbox.forget_events();
      publish("attach.status.brokers_starting"_msg);
      Result<HostOptions> made = make();
      std::shared_ptr<Attachment> next;
      if (made.ok()) next = std::make_shared<Attachment>(std::move(made.value()), mailbox, cluster, id, text);
      else publish(without_secrets(made.error().text, {command}));
      {
        const std::lock_guard lock(mutex);
        now = std::move(next);
        making = false;
      }
      if (!made.ok()) answer(id, std::move(text), command, made.error());
    });
  }

  api::CommandId take(ConsoleLine line, bool scripted = false) {
    const api::CommandId id = ++last_id;
    const std::vector<Command>& commands = line.commands;
    if (!commands.empty() && another && holds_alternative<cmd::CreateCluster>(commands.front())) {
      replace(id, std::move(line.text), commands.front());
    } else if (const std::shared_ptr<Attachment> whom = attachment()) {
      if (scripted && !commands.empty()) whom->show_now();  // it is watched as it runs
      whom->execute(id, std::move(line));
    } else {
      answer(id, std::move(line.text), commands.empty() ? Command{cmd::Help{}} : commands.front(), nothing_runs());
    }
    return id;
  }

  template <class F>
  void tell(F f) {
    if (const std::shared_ptr<Attachment> whom = attachment()) f(*whom);
  }
};

AttachedHost::AttachedHost(HostOptions options) : impl_(std::make_unique<Impl>(std::move(options))) {}
AttachedHost::~AttachedHost() = default;

api::HostParts AttachedHost::parts() {
  return {.scenarios = impl_->source.kind == api::EngineKind::lab ? this : nullptr, .records = this, .searches = this};
}

std::optional<api::Failure> AttachedHost::failure() { return impl_->mailbox.failure(); }

api::CommandId AttachedHost::submit(Command command) { return impl_->take(console_line_of({std::move(command)})); }

api::CommandId AttachedHost::submit_line(std::string line) {
  Result<ConsoleLine> read = read_console_line(line);
  if (read.ok()) return impl_->take(std::move(read.value()));
  const api::CommandId id = ++impl_->last_id;
  impl_->mailbox.add_result({id, false, redact_line(line), {}, read.error().text, {}, {}, {}, {}});
  impl_->mailbox.ring();
  return id;
}

Result<std::vector<Command>> AttachedHost::read_line(const std::string& line) {
  Result<ConsoleLine> read = read_console_line(line);
  if (!read.ok()) return read.error();
  if (!read.value().options.bootstrap_servers.empty()) {
    const std::shared_ptr<Attachment> whom = impl_->attachment();
    if (!whom) return nothing_runs();
    if (const Status here = whom->check_addresses(read.value()); !here.ok()) return here.error();
  }
  return std::move(read.value().commands);
}

api::CommandId AttachedHost::run(std::vector<Command> line, bool) {
  ConsoleLine scripted = console_line_of(std::move(line));
  if (scripted.commands.empty()) scripted.text = "run";
  return impl_->take(std::move(scripted), true);
}

std::shared_ptr<const api::Snapshot> AttachedHost::latest() {
  bool poke = false;  // the next picture comes by itself
  return impl_->mailbox.latest(&poke);
}
std::vector<Event> AttachedHost::take_events(std::size_t max, std::int64_t* dropped) { return impl_->mailbox.take_events(max, dropped); }
std::vector<api::CommandResult> AttachedHost::take_results() { return impl_->mailbox.take_results(); }
void AttachedHost::set_wakeup(std::function<void()> wakeup) { impl_->mailbox.set_wakeup(std::move(wakeup)); }

void AttachedHost::pause() {
  impl_->tell([](Attachment& a) { a.hold(); });
}
void AttachedHost::resume() { go_live(); }
void AttachedHost::go_live() {
  impl_->tell([](Attachment& a) { a.show_now(); });
}
void AttachedHost::seek(Time when) {
  impl_->tell([&](Attachment& a) { a.show(when); });
}
void AttachedHost::step() {
  impl_->tell([](Attachment& a) { a.step(false); });
}
void AttachedHost::step_back() {
  impl_->tell([](Attachment& a) { a.step(true); });
}

api::CommandId AttachedHost::save_scenario(std::string path) {
  const api::CommandId id = ++impl_->last_id;
  if (const std::shared_ptr<Attachment> whom = impl_->attachment()) whom->save(id, std::move(path));
  else impl_->answer(id, "save " + path, Command{cmd::Help{}}, nothing_runs());
  return id;
}

void AttachedHost::set_detail(std::vector<TopicPartition> partitions) {
  impl_->tell([&](Attachment& a) { a.look_at(std::move(partitions)); });
}
void AttachedHost::look_at_records(const api::RecordsWanted& wanted) {
  impl_->tell([&](Attachment& a) { a.look_at_records(wanted); });
}
void AttachedHost::cancel_search() {
  impl_->tell([](Attachment& a) { a.cancel_search(); });
}

Command AttachedHost::redacted(const Command& command) const { return without_secrets(command); }

}  // namespace hw::attach
