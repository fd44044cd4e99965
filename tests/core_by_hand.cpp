#include "core_by_hand.h"

#include <algorithm>

#include "core/language/command_text.h"

namespace hw::tests {

CoreByHand::CoreByHand(scenario::Session session) : CoreByHand(std::move(session), Options{}) {}

CoreByHand::CoreByHand(scenario::Session session, Options options)
    : engine_(std::move(session), mailbox_,
              {.paused = options.paused, .speed = options.speed, .poke = std::move(options.poke), .clock = [this] { return now_; }, .frame = {},
               .foresight = options.foresight}) {
  work();
}

CoreByHand::~CoreByHand() = default;

void CoreByHand::work() {
  do {
    next_ = engine_.work();
  } while (next_ && *next_ <= now_);
}

void CoreByHand::pass(std::chrono::microseconds span) {
  const engine::Clock::time_point end = now_ + span;
  while (next_ && *next_ < end) {
    now_ = std::max(now_, *next_);
    work();
  }
  now_ = end;
  work();
}

bool CoreByHand::pass_until(const std::function<bool()>& holds, std::chrono::seconds limit) {
  const engine::Clock::time_point end = now_ + limit;
  while (!holds()) {
    if (now_ >= end) return false;
    pass(engine::Engine::kFrame);
  }
  return true;
}

api::CommandId CoreByHand::submit(Command command) {
  asked.push_back({last_id_ + 1, command, {}});
  return ask(&engine::Engine::execute, std::move(command));
}

api::CommandId CoreByHand::submit_all(std::vector<Command> commands) {
  for (const Command& command : commands) asked.push_back({last_id_ + 1, command, {}});
  return ask(&engine::Engine::execute_all, std::move(commands), std::string());
}

api::CommandId CoreByHand::submit_line(std::string line) {
  asked.push_back({last_id_ + 1, std::nullopt, line});
  return ask(&engine::Engine::execute_line, line);
}

std::shared_ptr<const api::Snapshot> CoreByHand::latest() {
  bool newer = false;
  auto snapshot = mailbox_.latest(&newer);
  if (!newer) return snapshot;
  work();
  return mailbox_.latest(&newer);
}

void CoreByHand::set_wakeup(std::function<void()> wakeup) {
  mailbox_.set_wakeup(std::move(wakeup));
  work();
}

void CoreByHand::set_detail(std::vector<TopicPartition> partitions) {
  detail = partitions;
  act(&engine::Engine::set_detail, std::move(partitions));
}

void CoreByHand::look_first(BrokerId broker, std::string rack) {
  looked_first.emplace_back(broker, rack);
  act(&engine::Engine::look_first, broker, std::move(rack));
}

}  // namespace hw::tests
