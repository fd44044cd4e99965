#include "ui/bridge/without_forecasts.h"

#include <memory>
#include <utility>

namespace hw::ui {

void removeForecasts(api::Snapshot& snapshot) {
  snapshot.future = nullptr;
  snapshot.what_if = nullptr;
  snapshot.remedies = nullptr;
  for (auto& broker : snapshot.brokers) {
    auto copy = std::make_shared<api::BrokerView>(*broker);
    copy->if_died = {};
    copy->if_died.settled = false;
    broker = std::move(copy);
  }
  for (auto& topic : snapshot.topics) {
    auto topic_copy = std::make_shared<api::TopicView>(*topic);
    for (auto& partition : topic_copy->partitions) {
      if (!partition->heir_known) continue;
      auto copy = std::make_shared<api::PartitionView>(*partition);
      copy->heir_known = false;
      partition = std::move(copy);
    }
    topic = std::move(topic_copy);
  }
}

}  // namespace hw::ui
