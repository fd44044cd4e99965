// The timers of a broker.
#include "core/base/overloaded.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/broker/broker_parts.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/groups/coordinator.h"
#include "core/cluster/replica/cleaner.h"
#include "core/cluster/replica/delete_records.h"
#include "core/cluster/replica/fetcher.h"
#include "core/cluster/replica/replica.h"
#include "core/cluster/replica/retention.h"
#include "core/cluster/shares/shares.h"
#include "core/cluster/txn/transactions.h"
#include "core/cluster/world/bandwidth.h"

namespace hw::broker {
namespace {

/// A periodic task schedules its next run itself.
void on_task(World& world, Broker& b, const timer::OfProcess& t) {
  using timer::Task;
  const auto again = [&](Duration after) { schedule(world, after, timer::of_process(t.broker, t.generation, t.task)); };
  switch (t.task) {
    case Task::start:
      return on_started(world, b);
    case Task::heartbeat:
      again(b.config.heartbeat_interval);
      return on_heartbeat_timer(world, b);
    case Task::isr_check:
      again(replica::isr_check_interval(world, b));
      return replica::check_isr(world, b);
    case Task::hw_checkpoint:
      again(b.config.hw_checkpoint);
      for (Replica& r : b.replicas) r.hw_checkpoint = r.log.high_watermark();
      return;
    case Task::shutdown_limit:
      if (b.state == ProcessState::shutting_down) {
        CauseScope scope(world, b.state_event);
        finish_stop(world, b, ProcessState::stopped, true, EventReason::stopped,
                    controller::leads_something(world, b.id) ? "broker.stopped.controlled_shutdown_timed_out"_msg
                                                             : "broker.stopped.controlled_shutdown_unconfirmed"_msg);
      }
      return;
    case Task::retention:
      again(b.config.retention_check);
      return retention::on_timer(world, b);
    case Task::producer_expiry:
      again(b.config.producer_expiration_check);
      for (Replica& r : b.replicas) r.log.forget_producers(world.now(), b.config.producer_expiration_ms);
      return;
    case Task::compaction:
      return cleaner::on_timer(world, b);
    case Task::log_dir_failure:
      return on_log_dir_failure(world, b);
    case Task::transfer:
      return bandwidth::on_timer(world, b);
  }
}

struct OnTimer {
  World& world;
  Broker& b;

  void operator()(const timer::OfProcess& t) const { on_task(world, b, t); }
  void operator()(const timer::FetchWait& t) const { replica::on_fetch_wait_over(world, b, t.wait); }
  void operator()(const timer::FetcherWake& t) const { fetcher::on_wake(world, b, t.leader); }
  void operator()(const timer::FetcherTimeout& t) const { fetcher::on_timeout(world, b, t.leader); }
  void operator()(const timer::ProduceTimeout&) const { replica::on_produce_timeout(world, b); }
  void operator()(const timer::AlterTimeout& t) const { replica::on_alter_timeout(world, b, t.slot); }
  void operator()(const timer::DeleteTimeout& t) const { replica::on_delete_timeout(world, b, t.request); }
  void operator()(const timer::OfTransactions& t) const { txn::on_timer(world, b, t.tag); }
  void operator()(const timer::OfShares& t) const { share::on_timer(world, b, t.tag); }
  void operator()(const timer::OfGroups& t) const { coordinator::on_timer(world, b, t.tag); }
  void operator()(const timer::OfCluster&) const {}
};

/// Whether the timer belongs to a process that has ended.
bool is_void(const Broker& b, const Timer& timer) {
  bool out = false;
  visit(Overloaded{[&](const timer::OfProcess& t) { out = t.generation != b.generation; }, [](const timer::OfBroker&) {},
                   [](const timer::OfCluster&) {}},
        timer);
  return out;
}

}  // namespace

void on_timer(World& world, Broker& b, const Timer& timer) {
  if (is_void(b, timer)) return;
  if (b.state == ProcessState::paused)
    b.deferred.push_back(timer);
  else
    visit(OnTimer{world, b}, timer);
}

}  // namespace hw::broker
