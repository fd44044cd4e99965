// Runs the window's core without the window, and prints its bootstrap servers. For each line of standard input, it prints one JSON
// value: the clients' cards for "cards", and otherwise the error of a scenario command or of "save FILE".
#include <iostream>
#include <nlohmann/json.hpp>
#include <string>
#include <thread>

#include "core/api/client_views.h"
#include "core/api/experience.h"
#include "core/server/core_thread.h"
#include "core/server/listeners.h"
#include "lines.h"

namespace {

using Json = nlohmann::json;

Json card_of(const hw::api::ProducerView& producer, hw::Time now) {
  return {{"name", producer.name},
          {"running", producer.running},
          {"acked", producer.ledger.acked},
          {"failed", producer.ledger.failed},
          {"lost", producer.ledger.acked_then_lost},
          {"latency", producer.ack_latency.seconds()},
          {"is_lower_bound", producer.record->real.latency_is_lower_bound},
          {"waiting", (now - producer.waits_since.value_or(now)).seconds()},
          {"slowest", producer.longest_ack_wait.seconds()},
          {"blocked", producer.record->real.blocker.blocks}};
}

Json card_of(const hw::api::ConsumerView& consumer) {
  Json partitions = Json::array();
  for (const auto& each : consumer.lingering ? consumer.lingering->partitions : consumer.assigned)
    partitions.push_back(each.partition.partition.v);
  return {{"name", consumer.name},
          {"group", consumer.group},
          {"running", consumer.running},
          {"partitions", partitions},
          {"lag", consumer.lag_known ? Json(consumer.lag) : Json()}};
}

Json cards_of(const hw::api::Snapshot& snapshot) {
  Json cards{
      {"now", snapshot.now.seconds()}, {"producers", Json::array()}, {"consumers", Json::array()}, {"stalls", Json::array()}};
  for (const auto& producer : snapshot.producers) cards["producers"].push_back(card_of(producer, snapshot.now));
  for (const auto& consumer : snapshot.consumers) cards["consumers"].push_back(card_of(consumer));
  if (snapshot.experience == nullptr) return cards;
  for (const auto& stall : snapshot.experience->writes.stalls)
    cards["stalls"].push_back({stall.start.seconds(), stall.end.seconds()});
  return cards;
}

std::string error_of(hw::server::CoreThread& core, hw::api::CommandId id) {
  while (!core.failure()) {
    for (const hw::api::CommandResult& result : core.take_results())
      if (result.id == id) return result.error.english();
    std::this_thread::yield();
  }
  return core.failure()->what;
}

}  // namespace

int main(int argc, char** argv) try {
  hw::server::CoreThread core(hw::tests::session({argv + 1, argv + argc}));
  std::cout << Json(core.listen({.port = 0}).value()) << '\n' << std::flush;
  for (std::string line; std::getline(std::cin, line); std::cout << '\n' << std::flush) {
    if (line == "cards")
      std::cout << cards_of(*core.latest());
    else
      std::cout << Json(error_of(core, line.starts_with("save ") ? core.save_session(line.substr(5)) : core.submit_line(line)));
  }
  return 0;
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 2;
}
