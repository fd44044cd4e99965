#include "ui/bridge/host_bridge.h"

#include <algorithm>

#include "core/api/source.h"
#include "core/base/secret_lines.h"
#include "core/base/words.h"
#include "core/explain/outlook.h"
#include "core/console/lines/host_words.h"

namespace hw::ui {

namespace {
// Bounds the work of one frame; what is left is taken with the next.
constexpr std::size_t kEventsPerFrame = 1000;
}  // namespace

HostBridge::HostBridge(api::Host& host, QObject* parent, int frame_ms)
    : QObject(parent), own_host_(host), frame_ms_(frame_ms) {
  frame_.setSingleShot(true);
  frame_.setTimerType(Qt::PreciseTimer);
  connect(&frame_, &QTimer::timeout, this, &HostBridge::poll);
  since_.start();
  listenTo(host);
  current_ = latest_ = host.latest();
}

HostBridge::~HostBridge() {
  own_host_.set_wakeup({});
  if (sandbox_) sandbox_->set_wakeup({});
}

void HostBridge::listenTo(api::Host& source) {
  source.set_wakeup([this] { QMetaObject::invokeMethod(this, [this] { wake(); }, Qt::QueuedConnection); });
}

void HostBridge::enterSandbox(std::unique_ptr<api::Host> sandbox) {
  const bool first = !sandbox_;
  if (first) {
    const auto own = own_host_.latest();
    resume_own_ = !own->paused && !own->time.real_clients && api::has(*own, api::Capability::virtual_time);
    if (resume_own_) own_host_.pause();
    own_snapshot_ = current_;
    own_waiting_ = waiting_;
  } else {
    sandbox_->set_wakeup({});
  }
  waiting_.clear();
  sandbox_ = std::move(sandbox);
  ++host_switches_;
  listenTo(*sandbox_);
  sandbox_->tell(&api::Forecasts::set_beats, beats_);
  if (first) emit sandboxEntered();
}

void HostBridge::leaveSandbox() {
  if (!sandbox_) return;
  sandbox_->set_wakeup({});
  sandbox_.reset();
  ++host_switches_;
  waiting_ = std::exchange(own_waiting_, {});
  if (resume_own_) own_host_.resume();
  latest_.reset();
  if (takeSnapshot()) emit snapshot(current_);
  emit sandboxLeft();
  poll();
}

bool HostBridge::takeSnapshot() {
  auto next = host().latest();
  // A new sandbox has no cluster for a moment; the canvas should not flash empty.
  if (!next || next == latest_ || (sandbox_ && next->brokers.empty())) return false;
  current_ = latest_ = std::move(next);
  const bool hide_future = future_hidden_ && !sandbox_;
  if (!hide_future && !sandbox_ && future_limit_ == kNever) return true;
  auto changed = std::make_shared<api::Snapshot>(*current_);
  if (hide_future) explain::remove_forecasts(*changed);
  if (!sandbox_) explain::limit_forecast(*changed, future_limit_);
  // Every host numbers its clusters from 1, and the views reset when this number changes.
  if (sandbox_) changed->cluster += host_switches_ << 32;
  current_ = std::move(changed);
  return true;
}

void HostBridge::wake() {
  if (frame_.isActive()) return;
  const qint64 passed = since_.elapsed();
  if (passed >= frame_ms_)
    poll();
  else
    frame_.start(static_cast<int>(frame_ms_ - passed));
}

std::string HostBridge::bootstrap() const {
  for (const auto& listener : current_->listeners)
    if (listener.listening) return listener.address;
  // Kafka's default address could belong to another cluster.
  return current_->source ? current_->source->bootstrap : std::string();
}

QString HostBridge::toolLines(const std::vector<Command>& line) const { return QString::fromStdString(scenario::tool_lines(host(), line, bootstrap())); }

void HostBridge::setBeats(bool on) {
  beats_ = on;
  own_host_.tell(&api::Forecasts::set_beats, on);
  if (sandbox_) sandbox_->tell(&api::Forecasts::set_beats, on);
}

void HostBridge::hideFuture(bool hidden) {
  if (std::exchange(future_hidden_, hidden) == hidden) return;
  latest_.reset();  // is shown anew
  QMetaObject::invokeMethod(this, [this] { poll(); }, Qt::QueuedConnection);
}

void HostBridge::poll() {
  since_.restart();
  const bool changed = takeSnapshot();
  const std::uint64_t switches = host_switches_;
  std::int64_t dropped = 0;
  const auto news = host().take_events(kEventsPerFrame, &dropped);
  const auto answers = host().take_results();
  // The picture first: an event's subject is found in it.
  if (changed) emit snapshot(current_);
  if (dropped > 0) emit eventsDropped(dropped);
  if (!news.empty()) emit events(news);
  // Command ids belong to one host, and a callback may switch to another.
  for (const auto& answer : answers)
    if (switches == host_switches_) deliver(answer);
  if (const auto failure = failed_ ? std::nullopt : host().failure()) {
    failed_ = true;
    emit failed(*failure);
  }
  if (news.size() >= kEventsPerFrame && !frame_.isActive()) frame_.start(frame_ms_);
}

void HostBridge::deliver(const api::CommandResult& answer) {
  emit result(answer);
  const Waiting waiting = waiting_.take(answer.id);
  if (!waiting.answer)
    emit unanswered(answer);
  else if (!waiting.bound || waiting.context)
    waiting.answer(answer);
}

api::CommandId HostBridge::await(api::CommandId id, QObject* context, Answer answer) {
  waiting_.insert(id, Waiting{context, context != nullptr, std::move(answer)});
  return id;
}

Status HostBridge::passGate(const std::vector<Command>& line) {
  const auto source = current_->source;
  const auto change = std::find_if(line.begin(), line.end(), [](const Command& c) { return sort_of(c) == cmd::Sort::act; });
  // A sandbox is a simulation, also while the real cluster's snapshot is still shown.
  if (sandbox_ || !source || change == line.end()) return Done{};
  // The snapshot may be older than an `unlock`, and the host would then make the change without a confirmation.
  if (api::can_do(source.get(), *change) == api::WhyNot::read_only)
    return Error{ErrorCode::INVALID_REQUEST, Text::of("attach.error.locked"_msg, source->name)};
  if (gate_ && !gate_(line)) return Error{ErrorCode::INVALID_REQUEST, "attach.change_cancelled"_msg};
  return Done{};
}

api::CommandId HostBridge::refuse(std::string command, Text error, QObject* context, Answer answer) {
  api::CommandResult refused;
  refused.id = --last_refusal_;
  refused.ok = false;
  refused.command = std::move(command);
  refused.error = std::move(error);
  await(refused.id, context, std::move(answer));
  QMetaObject::invokeMethod(this, [this, refused] { deliver(refused); }, Qt::QueuedConnection);
  return refused.id;
}

api::CommandId HostBridge::submit(const Command& command, QObject* context, Answer answer) {
  if (const Status passed = passGate({command}); !passed.ok()) return refuse(scenario::command_text(host(), command), passed.error().text, context, std::move(answer));
  const auto id = await(host().submit(command), context, std::move(answer));
  emit submitted(command, id);
  return id;
}

void HostBridge::submitAll(const std::vector<Command>& commands) {
  // Outside a simulation there is no Undo, and each command is confirmed and answered on its own.
  if (host().parts().branches == nullptr || commands.size() < 2) {
    for (const Command& command : commands) submit(command);
    return;
  }
  const auto id = await(request(&api::Branches::submit_all, commands), nullptr, {});
  for (const Command& command : commands) emit submitted(command, id);
}

api::CommandId HostBridge::submitLine(const QString& line, QObject* context, Answer answer) {
  const std::string typed = line.toStdString();
  const Result<std::vector<Command>> commands = host().read_line(typed);
  const Status passed = commands.ok() ? passGate(commands.value()) : Status(commands.error());
  if (!passed.ok()) return refuse(redact_line(typed), passed.error().text, context, std::move(answer));
  return await(host().submit_line(typed), context, std::move(answer));
}

api::CommandId HostBridge::run(std::vector<Command> line, bool watched, QObject* context, Answer answer) {
  if (const Status passed = passGate(line); !passed.ok()) return refuse(scenario::command_text(host(), line.front()), passed.error().text, context, std::move(answer));
  return await(request(&api::Scenarios::run, std::move(line), watched), context, std::move(answer));
}

api::CommandId HostBridge::ask(const Command& command, QObject* context, Answer answer) {
  if (const Status passed = passGate({command}); !passed.ok()) return refuse(scenario::command_text(host(), command), passed.error().text, context, std::move(answer));
  return await(host().submit(command), context, std::move(answer));
}

api::CommandId HostBridge::saveSession(const QString& path, QObject* context, Answer answer) {
  return await(request(&api::Sessions::save_session, path.toStdString()), context, std::move(answer));
}

api::CommandId HostBridge::openSession(const QString& path, bool rerun, QObject* context, Answer answer) {
  return await(request(rerun ? &api::Sessions::rerun_session : &api::Sessions::open_session, path.toStdString()), context, std::move(answer));
}

void HostBridge::saveScenario(const QString& path, QObject* context, Answer answer) {
  await(host().save_scenario(path.toStdString()), context, std::move(answer));
}

void HostBridge::setPaused(bool paused) {
  if (paused) return host().pause();
  // Play is forward, also after a look backwards.
  if (current_->speed < 0) host().tell(&api::Playback::set_speed, -current_->speed);
  host().resume();
}

void HostBridge::togglePaused() { setPaused(!current_->paused); }

void HostBridge::step() { host().step(); }

void HostBridge::setSpeed(double factor) { host().tell(&api::Playback::set_speed, factor); }

void HostBridge::lookFirst(BrokerId broker, const QString& rack) { host().tell(&api::Forecasts::look_first, broker, rack.toStdString()); }

}  // namespace hw::ui
