#include "core/cluster/world/reply.h"

#include "core/cluster/world/world.h"

namespace hw::wire {
namespace {

void send_answer(World& world, const Caller& caller, Answer answer) {
  hw::answer(world, caller.self, caller.from, caller.corr, msg::WireAnswer{std::make_shared<const Answer>(std::move(answer))});
}

}  // namespace

void reply_with(World& world, const Caller& caller, std::shared_ptr<const void> body) {
  send_answer(world, caller, Answer{caller.request, std::move(body), false, {}});
}
void reply_nothing(World& world, const Caller& caller) { send_answer(world, caller, Answer{caller.request, nullptr, false, {}}); }
void reply_close(World& world, const Caller& caller, Text why) {
  send_answer(world, caller, Answer{caller.request, nullptr, true, std::move(why)});
}

}  // namespace hw::wire
