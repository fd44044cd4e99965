// One cluster, looked at by a thread of its own as long as this lives. What is asked of it from any thread is answered in the mailbox.
#pragma once

#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include "core/api/metrics.h"
#include "core/attach/console_line.h"
#include "core/attach/deaths.h"
#include "core/attach/hands.h"
#include "core/attach/records.h"
#include "core/engine/mailbox.h"
#include "core/scenario/session/session.h"

namespace hw::attach {

class Attachment {
 public:
  /// `mailbox` outlives it. `cluster`: as Snapshot::cluster. `beginning`: what is answered once the cluster has; id 0: nothing.
  Attachment(HostOptions options, engine::Mailbox& mailbox, std::uint64_t cluster, api::CommandId beginning, std::string text);
  /// Ends the thread: what is being asked is given up.
  ~Attachment();
  Attachment(const Attachment&) = delete;
  Attachment& operator=(const Attachment&) = delete;

  /// Any thread. Fails if `line` names a broker address that is not one of this cluster's. execute() makes the same check.
  Status check_addresses(const ConsoleLine& line) const;
  /// Any thread. Calls one of the functions below on the attachment's thread, and returns at once.
  template <class Function, class... Arguments>
  void post(Function function, Arguments... arguments) {
    boost::asio::post(loop_, [this, function, ... arguments = std::move(arguments)]() mutable {
      (this->*function)(std::move(arguments)...);
      tell_news();
    });
  }

  // Only through post().
  /// A line may be several commands, all of one kind; none: an answer alone.
  void execute(api::CommandId id, ConsoleLine line);
  /// The state shown, as a scenario.
  void save(api::CommandId id, const std::string& path);
  /// The picture stays as it is now.
  void hold() { shown_ = shown_.value_or(watcher_->now()); }
  void show_now() { shown_.reset(); }
  void show(Time when);
  /// The next event, or the one before the moment shown.
  void step();
  void step_back();
  void look_at(const std::vector<TopicPartition>& partitions) { watcher_->look_at(partitions); }
  void look_at_records(const api::RecordsWanted& wanted);
  void cancel_search() { search_.cancelled = search_.progress.has_value(); }

 private:
  void run();
  void begin();
  void frame();
  void tell_events();
  void tell_news();
  void update_addresses();
  bool is_painted() const { return painted_ && painted_at_ == shown_ && (shown_ || painted_version_ == watcher_->version()); }
  void publish();
  std::shared_ptr<const api::SourceView> source() const;
  void sample(const api::Snapshot& now);
  void fill_time(api::Snapshot& out) const;
  void fill_story(api::Snapshot& out);

  void spawn(boost::asio::awaitable<void> what);
  void answer(api::CommandId id, std::string text, const scenario::Answer& given);
  scenario::Answer unlock_by(const std::string& name);
  bool by_hand(const Command& command) const;
  Error refusal(const Command& command, api::WhyNot why) const;

  boost::asio::awaitable<void> answer_beginning(api::CommandId id, std::string text);
  boost::asio::awaitable<void> carry_out_first();
  boost::asio::awaitable<void> take(api::CommandId id, ConsoleLine line);
  boost::asio::awaitable<scenario::Answer> answer_to(ConsoleLine line);
  boost::asio::awaitable<scenario::Answer> answer_question(Command question);
  boost::asio::awaitable<scenario::Answer> change(ConsoleLine line);
  boost::asio::awaitable<Result<std::string>> transactions();
  boost::asio::awaitable<scenario::Answer> change_by_hand(const ConsoleLine& line);
  boost::asio::awaitable<scenario::Answer> administer(const ConsoleLine& line);
  void log_change(const ConsoleLine& line, const scenario::Answer& given);
  void log_outcome(const ConsoleLine& line, const Text& outcome);

  HostOptions options_;
  engine::Mailbox& mailbox_;
  const std::uint64_t cluster_;
  mutable std::mutex addresses_mutex_;
  std::vector<remote::Address> addresses_ = options_.watch.bootstrap;  // What a pasted line may name.
  boost::asio::io_context loop_{1};
  // From here on the thread's alone.
  Course course_;
  std::unique_ptr<Watcher> watcher_;
  Pictures pictures_, past_pictures_;
  boost::asio::steady_timer timer_{loop_};
  std::int64_t next_event_ = 1;
  std::int64_t inputs_ = 0;  // acts that were carried out
  bool unlocked_ = false;
  std::optional<Time> shown_;  // a moment of the past; nothing: now
  std::shared_ptr<const api::Snapshot> painted_;
  std::uint64_t painted_version_ = 0, number_ = 0;
  std::uint64_t story_numbers_ = 0;  // Numbers::changes, when the story last took the groups
  std::optional<Time> painted_at_;
  int frames_since_ = 0;
  std::shared_ptr<std::vector<api::Sample>> samples_ = std::make_shared<std::vector<api::Sample>>();
  Records records_;
  SearchState search_;
  std::shared_ptr<const api::WhatIfTable> what_if_;  // of the state that was looked at last
  std::int64_t what_if_event_ = -1;                  // events then
  std::thread thread_;                               // it uses all of the above
  Deaths deaths_;                                    // first to go: it may have news for the loop
};

}  // namespace hw::attach
