#include "core/importer/read_live.h"

#include "core/importer/pieces.h"
#include "core/remote/client.h"
#include "core/remote/survey.h"

namespace hw::importer {

Account account_of(const remote::Seen& seen, const std::string& source) {
  Account out;
  out.format = Format::running_cluster;
  for (const std::int32_t id : seen.voters) out.voters.emplace_back(id);
  for (const std::int32_t id : seen.silent_voters) out.silent.emplace_back(id);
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
    TopicAccount& topic = add_topic(out, name, out.line);
    topic.settings = t->settings;
    topic.settings_known = t->settings_known;
    topic.shows_inherited = true;
    topic.partition_count = std::ssize(t->partitions);
    for (std::size_t i = 0; i < t->partitions.size(); ++i) {
      const remote::SeenPartition& p = t->partitions[i];
      if (!p.replicas.empty())
        topic.partitions.push_back({static_cast<std::int32_t>(i), p.replicas, p.leader, p.isr, p.elr, p.last_known_elr, p.adding, p.removing, out.line});
    }
  }
  return out;
}

Status read_cluster(const std::string& bootstrap, const std::string& config, Found& found, const std::string& token_command) {
  const Result<remote::ClientProperties> properties = remote::load_client_properties(config, token_command);
  if (!properties.ok()) return properties.error();
  const remote::SecurityRef security = properties.value().security;
  const Result<std::vector<remote::Address>> addresses = remote::read_addresses(bootstrap);
  if (!addresses.ok()) return addresses.error();
  Result<remote::Client> client = remote::Client::connect(addresses.value(), {.security = security});
  // A setting without effect is a likely cause of a failure.
  const auto failed = [&](const Error& error) {
    return !security || security->warnings.empty() ? error : Error{error.code, hw::Text::of("{0}; {1}"_msg, error.text, security->warnings.front())};
  };
  if (!client.ok()) return failed(client.error());
  for (const hw::Text& warning : security ? security->warnings : Texts()) found.remarks.push_back({Remark::Kind::warning, {config, 0}, warning});
  remote::Connection& broker = client.value().connection();
  remote::Seen seen;
  if (const Status fine = client.value().wait(see_cluster(broker, std::nullopt, seen)); !fine.ok()) return failed(fine.error());
  const std::string source = shown(client.value().address());
  const auto missing = [&](TextId what, const Status& asked) {
    if (asked.ok()) return;
    // What this Kafka version or these credentials never show is a limit of the input. A request that failed is damage.
    const ErrorCode code = asked.error().code;
    const bool withheld = code == ErrorCode::UNSUPPORTED_VERSION || code == ErrorCode::CLUSTER_AUTHORIZATION_FAILED || code == ErrorCode::TOPIC_AUTHORIZATION_FAILED;
    found.remarks.push_back({withheld ? Remark::Kind::assumption : Remark::Kind::missing, {source, 0}, hw::Text::of("import.live.not_returned"_msg, what, asked.error().text)});
  };
  missing("import.live.topic_settings"_msg, client.value().wait(see_settings(broker, names_in(seen), seen)));
  missing("import.live.eligible_leader_replicas"_msg, client.value().wait(see_eligible(broker, seen)));
  Status moving = client.value().wait(see_moving(broker, seen));
  // With ZooKeeper only the controller knows of reassignments.
  if (const auto controller = seen.brokers.find(seen.changes_by); !moving.ok() && moving.error().code == ErrorCode::NOT_CONTROLLER && controller != seen.brokers.end()) {
    Result<remote::Client> other = remote::Client::connect({controller->second.told}, {.security = security});
    moving = other.ok() ? other.value().wait(see_moving(other.value().connection(), seen)) : Status(other.error());
  }
  missing("import.live.reassignments"_msg, moving);
  if (const Result<remote::QuorumPulse> quorum = client.value().wait(see_quorum(broker, seen)); !quorum.ok() && quorum.error().code != ErrorCode::UNSUPPORTED_VERSION)
    missing("import.live.quorum"_msg, quorum.error());
  for (const auto& [id, count] : seen.offline_replicas)
    found.remarks.push_back({Remark::Kind::problem, {source, 0}, hw::Text::of("import.problem.broker_has_offline_replicas"_msg, id.v, count), place_of(id)});
  found.accounts.push_back(account_of(seen, source));
  for (const TopicAccount& topic : found.accounts.back().topics) check_row_count(topic, found);
  return Done{};
}

}  // namespace hw::importer
