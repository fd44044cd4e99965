// A real cluster behind the window's door: the same pictures, events, time bar and console as of a simulation, for what is the same.
#pragma once

#include <atomic>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "core/api/host.h"
#include "core/attach/hands.h"
#include "core/engine/mailbox.h"

namespace hw::attach {

class Attachment;
struct ConsoleLine;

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
  std::optional<api::Failure> failure() override { return mailbox_.failure(); }
  api::CommandId submit(Command command) override;
  api::CommandId submit_line(std::string line) override;
  Result<std::vector<Command>> read_line(const std::string& line) override;
  api::CommandId run(std::vector<Command> line, bool watched) override;
  std::shared_ptr<const api::Snapshot> latest() override;
  std::vector<Event> take_events(std::size_t max, std::int64_t* dropped) override { return mailbox_.take_events(max, dropped); }
  std::vector<api::CommandResult> take_results() override { return mailbox_.take_results(); }
  void set_wakeup(std::function<void()> wakeup) override { mailbox_.set_wakeup(std::move(wakeup)); }
  void pause() override;
  void resume() override { go_live(); }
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
  std::shared_ptr<Attachment> attachment();
  /// As Attachment::post. It does nothing while there is no cluster.
  template <class... Call>
  void post(Call... call);
  api::CommandId take(ConsoleLine line, bool scripted = false);
  void replace(api::CommandId id, std::string text, const Command& command);
  void refuse(api::CommandId id, std::string text, const Command& command, Error error);
  /// What there is to see of a cluster that does not run: why.
  void publish(Text trouble);

  engine::Mailbox mailbox_;
  std::atomic<api::CommandId> last_id_{0};
  std::mutex mutex_;
  // Under the mutex: what is looked at; null while another cluster is made, or if that failed.
  std::shared_ptr<Attachment> now_;
  std::uint64_t cluster_ = 1;
  bool making_ = false;
  // What the next one takes over.
  std::function<Result<ClusterMaker>(const cmd::CreateCluster&)> another_;
  api::SourceView source_;
  std::thread maker_;
};

}  // namespace hw::attach
