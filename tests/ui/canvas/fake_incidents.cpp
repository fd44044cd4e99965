// Made-up snapshots with slow consumers, log directories and injections.
#include "fake_snapshot.h"

namespace hw::ui::fake {

std::shared_ptr<api::Snapshot> withOwners(const std::vector<int>& owners) {
  auto snapshot = article();
  api::GroupView& group = snapshot->groups[0];
  group.processing = api::ProcessingView{.processed_once = 7000};
  for (api::ConsumerView& consumer : snapshot->consumers) {
    consumer.assigned.clear();
    consumer.poll_loop = api::PollLoopView{.max_poll_records = 500, .max_poll_interval = secs(300)};
  }
  for (std::size_t i = 0; i < owners.size(); ++i) {
    const api::PartitionView& partition = *snapshot->topics[0]->partitions[i];
    const ConsumerIndex owner{owners[i]};
    group.partitions.push_back({.partition = partition.id, .name = partition.name, .owner = owner, .lag = 1});
    for (api::ConsumerView& consumer : snapshot->consumers)
      if (consumer.index == owner)
        consumer.assigned.push_back({partition.id, partition.name, Offset{1191}, Offset{1190}, Offset{1192}, 1});
  }
  return snapshot;
}

std::shared_ptr<api::Snapshot> incidents() {
  auto snapshot = withOwners({2, 2, 2, 3, 3, -1});
  const auto broker = [&snapshot](std::size_t index) -> api::BrokerView& {
    const auto copy = std::make_shared<api::BrokerView>(*snapshot->brokers[index]);
    snapshot->brokers[index] = copy;
    return *copy;
  };
  api::BrokerView& filling = broker(0);
  filling.disk_size = ByteCount{2 << 20};
  filling.bandwidth = ByteCount{128 << 10};
  filling.log_dirs = {{.path = "/var/lib/kafka", .used_bytes = 1800 << 10, .capacity_bytes = 2 << 20, .replicas = 6}};
  broker(1).disk_delay = millis(20);
  api::BrokerView& failed = broker(2);
  failed.failed_disks = 2;
  failed.log_dirs = {{.path = "/data/a", .used_bytes = 600 << 10, .capacity_bytes = 2 << 20, .replicas = 5},
                     {.path = "/data/b", .capacity_bytes = 2 << 20, .replicas = 1, .offline = true}};

  auto topic = std::make_shared<api::TopicView>(*snapshot->topics[0]);
  for (const std::size_t index : {0U, 1U}) {
    auto partition = std::make_shared<api::PartitionView>(*topic->partitions[index]);
    for (api::ReplicaView& replica : partition->replicas) {
      if (replica.broker != failed.id) continue;
      replica.in_isr = false;
      replica.behind = 340;
      replica.dir_offline = index == 0;
      replica.throttled = index == 1;
    }
    std::erase(partition->isr, failed.id);
    partition->under_replicated = true;
    partition->trouble = api::PartitionTrouble::under_replicated;
    topic->partitions[index] = partition;
  }
  snapshot->topics[0] = topic;

  api::GroupView& group = snapshot->groups[0];
  group.processing = api::ProcessingView{.processed_once = 7000, .processed_twice = 120, .skipped = 3};
  const std::vector<std::int64_t> lags{240, 1204, 0, 860, 410, 95};
  for (std::size_t i = 0; i < lags.size(); ++i) group.partitions[i].lag = lags[i];
  group.partitions[0].lag_clears_at = snapshot->now + secs(12);
  group.partitions[1].retention_overtakes_at = snapshot->now + secs(40);
  group.partitions[3].blocked_at = Offset{332};
  snapshot->consumers[0].lag = 1444;
  snapshot->consumers[0].poll_loop->work = millis(50);
  snapshot->consumers[1].lag = 1270;
  snapshot->consumers[1].poll_loop->overran = true;

  const std::string& producer = snapshot->producers[0].name;
  snapshot->injections = {{.id = 1, .command = "inject Produce disconnect count=3", .client = producer, .hits = 2},
                          {.id = 2, .command = "inject Fetch delay=2s count=3", .client = "c1", .hits = 3, .active = false}};
  return snapshot;
}

}  // namespace hw::ui::fake
