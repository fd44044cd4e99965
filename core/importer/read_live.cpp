#include "core/importer/read_live.h"

#include <fmt/format.h>

#include "core/base/words.h"
#include "core/remote/client.h"
#include "core/remote/survey.h"

namespace hw::importer {

Account account_of(const remote::Seen& seen, const std::string& source) {
  Account out;
  out.source = "running cluster";
  out.line = {source, 0};
  out.live_brokers_known = true;
  for (const auto& [id, b] : seen.brokers) {
    if (!b.alive) continue;
    BrokerAccount broker;
    broker.id = id;
    broker.host = shown(b.told);
    if (!b.rack.empty()) broker.rack = b.rack;
    out.brokers.push_back(std::move(broker));
  }
  for (const auto& [name, t] : seen.topics) {
    TopicAccount topic;
    topic.name = name;
    topic.line = out.line;
    topic.settings = t->settings;
    for (std::size_t i = 0; i < t->partitions.size(); ++i) {
      const remote::SeenPartition& p = t->partitions[i];
      if (!p.replicas.empty())
        topic.partitions.push_back({static_cast<std::int32_t>(i), p.replicas, p.leader, p.isr, p.elr, p.last_known_elr, p.adding, p.removing, out.line});
    }
    out.topics.push_back(std::move(topic));
  }
  return out;
}

Status read_cluster(const std::string& bootstrap, const std::string& config, Found& found) {
  remote::SecurityRef security;
  if (!config.empty()) {
    const Result<remote::ClientProperties> properties = remote::load_client_properties(config);
    if (!properties.ok()) return properties.error();
    security = properties.value().security;
  }
  const Result<std::vector<remote::Address>> addresses = remote::read_addresses(bootstrap);
  if (!addresses.ok()) return addresses.error();
  Result<remote::Client> client = remote::Client::connect(addresses.value(), {.security = security});
  if (!client.ok()) return client.error();
  remote::Connection& broker = client.value().connection();
  remote::Seen seen;
  if (const Status fine = client.value().wait(see_cluster(broker, std::nullopt, seen)); !fine.ok()) return fine;
  const std::string source = shown(client.value().address());
  const auto missing = [&](TextId what, const Status& asked) {
    if (!asked.ok()) found.remarks.push_back({Remark::Kind::missing, {source, 0}, hw::Text::of("import.live.not_returned"_msg, what, asked.error().text)});
  };
  missing("import.live.topic_settings"_msg, client.value().wait(see_settings(broker, names_in(seen), seen)));
  missing("import.live.eligible_leader_replicas"_msg, client.value().wait(see_eligible(broker, seen)));
  missing("import.live.reassignments"_msg, client.value().wait(see_moving(broker, seen)));
  found.accounts.push_back(account_of(seen, source));
  return Done{};
}

}  // namespace hw::importer
