// What goes out to the window, by the mailbox: answers, events, pictures, marks on the time bar, and what was found out aside. Core thread.
#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/engine/aside.h"
#include "core/engine/guide.h"
#include "core/engine/mailbox.h"
#include "core/engine/travel.h"
#include "core/picture/snapshot_builder.h"

namespace hw::engine {

class Publisher {
 public:
  /// Pictures are made no more often than each `frame`, except after an action. The others outlive this.
  Publisher(Mailbox& mailbox, const Aside& aside, const Guide& guide, std::chrono::milliseconds frame);

  /// Another cluster is shown.
  void begin(const Travel& travel);
  /// Something is not in the newest picture.
  void touch() { dirty_ = true; }
  void set_detail(std::vector<TopicPartition> partitions);
  void look_at_records(const api::RecordsWanted& wanted);
  void set_listeners(std::vector<api::ListenerView> listeners);
  /// Snapshots of that time have the caption, until another cluster is shown.
  void set_opening(Time at, std::optional<api::OpeningCaption> caption) { opening_ = {at, std::move(caption)}; }
  /// An earlier state of the course that `view` showed is shown now.
  void return_from(std::uint64_t view, const Travel& travel);
  /// Events that were handed out, and marks that were made, are other ones now.
  void follow(const Travel::Turn& turn, BranchId current);

  void answer(api::CommandId id, std::string text, const scenario::Answer& given, const api::Moment& moment,
              std::shared_ptr<const api::SessionWarning> session_warning = nullptr);
  /// Those that the cluster that goes on had since the last call.
  void collect_events(const World& live);
  /// Something new may have been found out aside.
  void look_aside();
  /// Makes a picture if there is news, the last one was taken, and it is time; else says when it will be.
  std::optional<Clock::time_point> publish_when_due(Travel& travel, const Pace& pace, Clock::time_point now);
  void publish(Travel& travel, const Pace& pace, Clock::time_point now);
  /// Wakes the window if something is new.
  void ring() { mailbox_.ring(); }
  Clock::time_point last_built() const { return last_built_; }

 private:
  void look_at(const Travel& travel);
  api::TimeView time_view(Travel& travel);
  api::BranchView branch_view(Travel& travel, const history::Timeline::Branch& branch);
  void collect_marks(const history::Timeline::Branch& branch, const World& world);

  Mailbox& mailbox_;
  const Aside& aside_;
  const Guide& guide_;
  std::chrono::milliseconds frame_;
  std::unique_ptr<api::SnapshotBuilder> builder_ = std::make_unique<api::SnapshotBuilder>();
  std::uint64_t view_ = 0;                 // of the last picture
  /// The course of the last picture of the live cluster, and while the past is shown, its builder. A return needs no full rebuild.
  std::optional<std::uint64_t> live_course_;
  std::optional<api::SnapshotBuilder> live_builder_;
  std::int64_t acts_ = 0;                  // The user's actions up to it.
  api::Detail detail_;
  std::vector<api::ListenerView> listeners_;
  std::pair<Time, std::optional<api::OpeningCaption>> opening_;
  bool dirty_ = true;
  Clock::time_point last_built_;
  std::int64_t next_event_ = 1;
  history::WhatIfTableRef deaths_;         // in the newest picture,
  history::FutureRef future_;              // and so are these
  history::RemediesRef remedies_;
  CompareGridRef compared_;
  /// The text of the newest action. Writing it costs more than the rest of a snapshot's time view.
  struct UndoText {
    api::Moment moment;  // Without its time.
    std::int64_t acts = -1;
    std::string text;
  } undo_;
  struct Marks {
    std::int64_t seen = 0;                 // events up to this number are in
    std::shared_ptr<const std::vector<api::Mark>> list;
  };
  std::map<BranchId, Marks> marks_;
};

}  // namespace hw::engine
