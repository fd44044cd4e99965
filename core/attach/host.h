// A real cluster behind the window's door: the same pictures, events, time bar and console as of a simulation, for what is the same.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "core/api/host.h"
#include "core/attach/hands.h"

namespace hw::attach {

/// One thread looks at the cluster and answers. Nothing changes the cluster until somebody has unlocked it by its name. pause() holds the picture,
/// seek() shows a moment that was seen, resume() and go_live() go on with now. What only a simulation can do is refused in words.
class AttachedHost final : public api::Host, public api::Scenarios, public api::Records, public api::Searches {
 public:
  /// Returns at once; the first picture comes when the cluster answers.
  explicit AttachedHost(HostOptions options);
  /// Ends the thread: what is being asked is given up.
  ~AttachedHost() override;
  AttachedHost(const AttachedHost&) = delete;
  AttachedHost& operator=(const AttachedHost&) = delete;

  /// Only a lab runs scenarios.
  api::HostParts parts() override;
  std::optional<api::Failure> failure() override;
  api::CommandId submit(Command command) override;
  api::CommandId submit_line(std::string line) override;
  Result<std::vector<Command>> read_line(const std::string& line) override;
  api::CommandId run(std::vector<Command> line, bool watched) override;
  std::shared_ptr<const api::Snapshot> latest() override;
  std::vector<Event> take_events(std::size_t max, std::int64_t* dropped) override;
  std::vector<api::CommandResult> take_results() override;
  void set_wakeup(std::function<void()> wakeup) override;
  void pause() override;
  void resume() override;
  void step() override;
  void seek(Time when) override;
  void step_back() override;
  void go_live() override;
  /// The state shown, as a simulation that can be broken.
  api::CommandId save_scenario(std::string path) override;
  void set_detail(std::vector<TopicPartition> partitions) override;
  void look_at_records(const api::RecordsWanted& wanted) override;
  void cancel_search() override;

 private:
  Command redacted(const Command& command) const override;

  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace hw::attach
