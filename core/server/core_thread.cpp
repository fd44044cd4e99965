#include "core/server/core_thread.h"

#include <atomic>
#include <deque>
#include <filesystem>
#include <future>
#include <thread>
#include <utility>

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>
#include <fmt/format.h>

#include "core/base/checks_throw.h"
#include "core/base/words.h"
#include "core/engine/engine.h"
#include "core/engine/mailbox.h"
#include "core/language/command_text.h"
#include "core/server/address.h"
#include "core/server/listeners.h"
#include "core/server/session_files.h"
#include "core/server/turn_timer.h"
#include "core/system/memory_guard.h"
#include "core/system/system.h"

namespace hw::server {

namespace asio = boost::asio;
using engine::Clock;
using engine::Engine;
using engine::Mailbox;

struct CoreThread::Impl {
  Mailbox mailbox;
  std::atomic<api::CommandId> last_id{0};
  asio::io_context io{1};
  // From here on the core thread's alone.
  Engine engine;
  asio::steady_timer timer{io};
  Listeners listeners{io, [this](external::Input input) {
                        if (failed) return;
                        engine.outside(std::move(input));
                        request_work();
                      }};
  std::uint64_t listened_cluster = 0, listened_course = 0;
  std::optional<ListenOptions> listened, rested;  // how ports were opened last; and how those are to be that are closed for a while
  TurnTimer turns;
  bool work_posted = false;
  bool failed = false;        // whatever the engine holds may be half done: it is not touched any more
  std::string failure_path;   // where the session is saved then; empty: in the folder for temporary files
  asio::thread_pool aside{1};  // reads texts and other clusters, which may take seconds
  SessionFiles session_files;
  bool opening = false;  // While a session is being opened, later calls wait, because they are meant for its cluster.
  std::deque<std::function<void()>> waiting;
  std::thread thread;  // last: it uses all of the above

  Impl(scenario::Session session, Options options)
      : engine(std::move(session), mailbox,
               {options.paused, options.speed, options.packets, options.record,
                [this] { asio::post(io, [this] { request_work(); }); }, [this] { return io.stopped(); }, &Clock::now, options.frame,
                options.analyses}) {
    engine.set_listen([this](std::int32_t port) {
      ListenOptions how;
      how.port = port;
      if (listened) how.tls = listened->tls, how.logins = listened->logins;
      return listen(how);
    });
    thread = std::thread([this] { run(); });
  }

  ~Impl() {
    io.stop();
    thread.join();
    aside.stop();
  }

  void import(api::CommandId id, const api::ImportWanted& wanted) {
    asio::post(aside, [this, id, wanted] {
      const ChecksThrow throwing;
      auto looked = std::make_shared<importer::Looked>();
      try {
        *looked = importer::look(wanted);
      } catch (const std::exception& fault) {  // of a text that nobody thought of: it is refused, and all else goes on
        looked->told = {};
        looked->told.remarks.push_back({api::Imported::Remark::Kind::error, "", fault.what()});
      }
      asio::post(io, [this, id, looked, open = wanted.open] {
        if (failed) return;
        engine.import(id, std::move(*looked), open);
        request_work();
      });
    });
  }

  api::CommandId save_session(std::string path) {
    return ask_files([this, path = std::move(path)](api::CommandId id) {
      std::optional<scenario::SessionContents> contents = engine.begin_saving(id);
      if (!contents) return session_files.forget(id);
      const Text omitted = scenario::cut_at_history_limit(*contents);
      session_files.start_saving(id, path, std::move(*contents), [this, id, omitted](const Status& saved) {
        asio::post(io, [this, id, saved, omitted] {
          if (failed) refuse(id);
          else engine.end_saving(id, saved, omitted);
          request_work();
        });
      });
    });
  }

  api::CommandId open_session(std::string path, bool rerun) {
    return ask_files([this, path = std::move(path), rerun](api::CommandId id) {
      opening = engine.begin_opening(id);
      if (!opening) return session_files.forget(id);
      session_files.start_opening(id, path, {.todays = rerun}, [this, id, rerun](Result<scenario::OpenedSession> opened) {
        asio::post(io, [this, id, rerun, opened = std::make_shared<Result<scenario::OpenedSession>>(std::move(opened))] {
          opening = false;
          asio::post(io, [this] { run_waiting(); });
          if (failed) refuse(id);
          else engine.end_opening(id, std::move(*opened), rerun);
        });
      });
    });
  }

  api::CommandId ask_files(std::function<void(api::CommandId)> start) {
    const api::CommandId id = ++last_id;
    session_files.expect(id);
    in_order([this, id, start = std::move(start)] {
      if (!failed) return start(id);
      session_files.forget(id);
      refuse(id);
    });
    return id;
  }

  void in_order(std::function<void()> call) {
    asio::post(io, [this, call = std::move(call)]() mutable {
      waiting.push_back(std::move(call));
      run_waiting();
    });
  }

  void run_waiting() {
    while (!opening && !waiting.empty()) {
      const std::function<void()> call = std::move(waiting.front());
      waiting.pop_front();
      call();
    }
    request_work();
  }

  void refuse(api::CommandId id) { mailbox.add_result(api::CommandResult{id, false, "", "", refusal().text, {}, {}, {}}); }

  void run() {
    const ChecksThrow throwing;
    auto guard = asio::make_work_guard(io);
    request_work();
    while (!io.stopped()) {
      try {
        io.run();
      } catch (const std::exception& e) {
        fail(os::fault_text(e).english());
      } catch (...) {
        fail(wording_of("console.server.error.unknown_exception"_msg));
      }
    }
  }

  /// A half done change must not be shown as a cluster's state, so this is the end; but nothing that was recorded is lost.
  void fail(const std::string& what) {
    if (std::exchange(failed, true)) return;
    api::Failure out;
    out.what = what;
    if (engine.records()) {
      try {
        std::string path = failure_path;
        if (path.empty()) path = (std::filesystem::temp_directory_path() / fmt::format("highwater-{}.hwsession", os::own_process())).string();
        const Status saved = engine.rescue_session(path);
        if (saved) out.saved_to = path;
      else out.not_saved = saved.error().text;
      } catch (const std::exception& again) {
        out.not_saved = os::fault_text(again);
      }
    }
    mailbox.fail(std::move(out));
    mailbox.ring();
    timer.cancel();
    listeners.close();
    asio::post(io, [this] { run_waiting(); });
  }

  static Error refusal() { return Error{ErrorCode::UNKNOWN_SERVER_ERROR, "server.error.internal"_msg}; }

  /// Any thread: calls `f(engine, arguments...)` on the core thread, and then does what follows from it. `f` may be a member of Engine.
  template <class F, class... Arguments>
  void post(F f, Arguments... arguments) {
    in_order([this, f = std::move(f), ... arguments = std::move(arguments)]() mutable {
      if (!failed) std::invoke(f, engine, std::move(arguments)...);
    });
  }

  /// Any thread: the same for what is answered. The number of the answer is returned, and is passed before the arguments.
  template <class F, class... Arguments>
  api::CommandId ask(F f, Arguments... arguments) {
    const api::CommandId id = ++last_id;
    in_order([this, id, f = std::move(f), ... arguments = std::move(arguments)]() mutable {
      if (failed)
        refuse(id);
      else
        std::invoke(f, engine, id, std::move(arguments)...);
    });
    return id;
  }

  // Core thread. What was posted before goes first, so commands never wait for more than one slice.
  void request_work() {
    if (std::exchange(work_posted, true)) return;
    asio::post(io, [this] { work(); });
  }

  void work() {
    work_posted = false;
    if (failed) return mailbox.ring();
    const Clock::time_point began = Clock::now();
    follow_clients();
    const std::optional<Clock::time_point> next = engine.work();
    follow_clients();
    timer.cancel();
    if (!next) return;
    if (*next <= Clock::now()) return request_work();
    timer.expires_at(turns.next(*next, began, listeners.has_connections()));
    timer.async_wait([this](const boost::system::error_code& error) {
      if (!error) request_work();
    });
  }
  void follow_clients() {
    World* world = engine.cluster_world();
    if (!listeners.is_open() || world == nullptr) return;
    if (listened_cluster != engine.cluster_number()) {
      listened_cluster = engine.cluster_number();
      listened_course = engine.course_number();
      if (const Status reopened = listeners.reopen(*world)) {
        tell_ports();
      } else {
        engine.outside(external::Warned{reopened.error().text});
      }
    }
    if (listened_course != engine.course_number()) {
      // Another moment or branch: what it knows of ports and connections is of its own time.
      listened_course = engine.course_number();
      forget_connections(*world);
      tell_ports();
    }
    if (listeners.follow(*world)) engine.outside(external::Ports{listeners.endpoints(), world->external.epoch_ms});
    engine.set_precise(listeners.has_connections());
    engine.set_paced(listeners.has_connections() || (listened && listened->expects_clients));
    if (auto pictures = listeners.new_pictures()) engine.set_listeners(std::move(*pictures));
  }

  // Records of real clients carry wall-clock times; virtual ones are told on the same scale.
  void tell_ports() {
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    const std::int64_t now_ms = std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
    engine.outside(external::Ports{listeners.endpoints(), now_ms - engine.cluster_world()->now().us / 1000});
  }

  void forget_connections(const World& world) {
    std::vector<std::int32_t> gone;
    for (const auto& [id, connection] : world.external.connections) gone.push_back(id);
    for (const std::int32_t id : gone) engine.outside(external::Closed{id, ""});
  }

  void rest_ports(bool rest) {
    if (!rest) {
      if (!rested) return;
      if (const Result<std::string> opened = listen(*std::exchange(rested, std::nullopt)); !opened.ok()) engine.outside(external::Warned{opened.error().text});
      return;
    }
    World* world = engine.cluster_world();
    if (!listeners.is_open() || world == nullptr) return;
    rested = listened;
    listeners.close();
    forget_connections(*world);
    engine.outside(external::Ports{{}, world->external.epoch_ms});
    engine.set_precise(false);
    engine.set_paced(false);
    if (auto pictures = listeners.new_pictures()) engine.set_listeners(std::move(*pictures));
  }

  Result<std::string> listen(const ListenOptions& options) {
    if (failed) return refusal();
    World* world = engine.cluster_world();
    if (world == nullptr) return Error{ErrorCode::INVALID_REQUEST, "server.error.no_cluster"_msg};
    if (Status opened = listeners.open(*world, options); !opened) return opened.error();
    tell_ports();
    listened = options;
    rested.reset();
    listened_cluster = engine.cluster_number();
    listened_course = engine.course_number();
    engine.set_paced(options.expects_clients);
    std::string bootstrap;
    for (const auto& [id, endpoint] : listeners.endpoints()) {
      if (!bootstrap.empty()) bootstrap += ',';
      bootstrap += host_and_port(endpoint.host, endpoint.port);
    }
    return bootstrap;
  }
};

CoreThread::CoreThread(scenario::Session session) : CoreThread(std::move(session), Options{}) {}

CoreThread::CoreThread(scenario::Session session, Options options)
    : impl_(std::make_unique<Impl>(std::move(session), options)) {}

CoreThread::~CoreThread() = default;

Result<std::string> CoreThread::listen(const ListenOptions& options) {
  auto done = std::make_shared<std::promise<Result<std::string>>>();
  std::future<Result<std::string>> answer = done->get_future();
  asio::post(impl_->io, [impl = impl_.get(), options, done] {
    try {
      done->set_value(impl->listen(options));
    } catch (...) {
      done->set_value(Impl::refusal());
      throw;
    }
    impl->request_work();
  });
  return answer.get();
}

void CoreThread::run_there(std::function<void()> what) { asio::post(impl_->io, std::move(what)); }

void CoreThread::post(std::function<void(Engine&)> work) { impl_->post(std::move(work)); }

std::optional<api::Failure> CoreThread::failure() { return impl_->mailbox.failure(); }

void CoreThread::save_at_failure(std::string path) {
  asio::post(impl_->io, [impl = impl_.get(), path = std::move(path)] { impl->failure_path = path; });
}

void CoreThread::rest_ports(bool rest) {
  impl_->post([impl = impl_.get(), rest](Engine&) { impl->rest_ports(rest); });
}

void CoreThread::save_when_left(std::string path) { impl_->post(&Engine::save_when_left, std::move(path)); }

api::CommandId CoreThread::submit(Command command) { return impl_->ask(&Engine::execute, std::move(command)); }

api::CommandId CoreThread::submit_all(std::vector<Command> commands) {
  return impl_->ask(&Engine::execute_all, std::move(commands), std::string());
}

api::CommandId CoreThread::submit_line(std::string line) { return impl_->ask(&Engine::execute_line, std::move(line)); }

api::CommandId CoreThread::run(std::vector<Command> line, bool watched) { return impl_->ask(&Engine::run, std::move(line), watched); }

std::shared_ptr<const api::Snapshot> CoreThread::latest() {
  bool poke = false;
  auto snapshot = impl_->mailbox.latest(&poke);
  if (poke) impl_->post([](Engine&) {});
  return snapshot;
}

std::vector<Event> CoreThread::take_events(std::size_t max, std::int64_t* dropped) {
  return impl_->mailbox.take_events(max, dropped);
}

std::vector<api::CommandResult> CoreThread::take_results() { return impl_->mailbox.take_results(); }

void CoreThread::set_wakeup(std::function<void()> wakeup) {
  impl_->mailbox.set_wakeup(std::move(wakeup));
  // There may be news that nobody could be told of.
  impl_->post([](Engine&) {});
}

void CoreThread::pause() { impl_->post(&Engine::pause); }

void CoreThread::resume() { impl_->post(&Engine::resume); }

void CoreThread::step() { impl_->post(&Engine::step); }

void CoreThread::stop_following() { impl_->post(&Engine::stop_following); }

void CoreThread::go_to_before(Time when) { impl_->post(&Engine::go_to_before, when); }

void CoreThread::skip_to(Time when) { impl_->post(&Engine::skip_to, when); }

void CoreThread::set_speed(double factor) { impl_->post(&Engine::set_speed, factor); }

void CoreThread::set_pacing(api::Pacing pacing) { impl_->post(&Engine::set_pacing, pacing); }

void CoreThread::set_beats(bool on) { impl_->post(&Engine::set_beats, on); }

void CoreThread::set_stops(bool on) { impl_->post(&Engine::set_stops, on); }

void CoreThread::seek(Time when) { impl_->post(&Engine::seek, when); }

void CoreThread::seek_to(api::Moment moment) { impl_->post(&Engine::seek_to, moment); }

void CoreThread::go_on_here() { impl_->post(&Engine::go_on_here); }

void CoreThread::step_back() { impl_->post(&Engine::step_back); }

void CoreThread::go_live() { impl_->post(&Engine::go_live); }

void CoreThread::undo() { impl_->post(&Engine::undo); }

void CoreThread::redo() { impl_->post(&Engine::redo); }

api::CommandId CoreThread::start_over(std::int32_t controllers) { return impl_->ask(&Engine::start_over, controllers); }

void CoreThread::switch_branch(BranchId branch) { impl_->post(&Engine::switch_branch, branch); }

void CoreThread::compare_with(BranchId branch) { impl_->post(&Engine::compare_with, branch); }

void CoreThread::rename_branch(BranchId branch, std::string name) { impl_->post(&Engine::rename_branch, branch, std::move(name)); }

api::CommandId CoreThread::remove_branch(BranchId branch) { return impl_->ask(&Engine::remove_branch, branch); }

api::CommandId CoreThread::play(std::shared_ptr<const api::Script> script, std::string name, Time from) {
  return impl_->ask(&Engine::play, std::move(script), std::move(name), from);
}

api::CommandId CoreThread::replay_without(EventSeq action) { return impl_->ask(&Engine::replay_without, action); }

api::CommandId CoreThread::compare(api::CompareWanted wanted) { return impl_->ask(&Engine::compare, std::move(wanted)); }

api::CommandId CoreThread::import(api::ImportWanted wanted) {
  return impl_->ask([impl = impl_.get(), wanted = std::move(wanted)](Engine&, api::CommandId id) { impl->import(id, wanted); });
}

api::CommandId CoreThread::save_session(std::string path) { return impl_->save_session(std::move(path)); }

api::CommandId CoreThread::open_session(std::string path) { return impl_->open_session(std::move(path), false); }

api::CommandId CoreThread::rerun_session(std::string path) { return impl_->open_session(std::move(path), true); }

std::optional<double> CoreThread::session_progress(api::CommandId id) { return impl_->session_files.progress(id); }

void CoreThread::cancel_session(api::CommandId id) { impl_->session_files.cancel(id); }

api::CommandId CoreThread::save_scenario(std::string path) { return impl_->ask(&Engine::save_scenario, std::move(path)); }

void CoreThread::set_detail(std::vector<TopicPartition> partitions) { impl_->post(&Engine::set_detail, std::move(partitions)); }

void CoreThread::look_at_records(const api::RecordsWanted& wanted) { impl_->post(&Engine::look_at_records, wanted); }

void CoreThread::choose_analyses(api::Analyses wanted) { impl_->post(&Engine::choose_analyses, wanted); }

void CoreThread::look_first(BrokerId broker, std::string rack) { impl_->post(&Engine::look_first, broker, std::move(rack)); }

}  // namespace hw::server
