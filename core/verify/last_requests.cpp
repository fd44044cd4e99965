#include "core/verify/last_requests.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <array>
#include <vector>

#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/verify/traffic.h"

namespace hw::verify {
namespace {

using protocol::ApiKey;

constexpr std::size_t kClientsNamed = 3;

/// EndTxn must follow these.
bool continues_transaction(const Exchange& exchange) {
  const auto api = static_cast<ApiKey>(exchange.api);
  return api == ApiKey::add_partitions_to_txn || api == ApiKey::add_offsets_to_txn || api == ApiKey::txn_offset_commit;
}

bool has_failed(const Exchange& exchange) { return exchange.error != 0 || exchange.end == Exchange::End::closed; }

std::vector<std::string> open_transactions(const World& world) {
  std::vector<std::string> ids;
  for (const Broker& broker : world.brokers) {
    for (const auto& [partition, home] : broker.transactions.homes) {
      for (const auto& [id, transaction] : home.transactions) {
        if (broker.working() && transaction.now.state == TransactionState::ongoing) ids.push_back(printable(id));
      }
    }
  }
  return ids;
}

std::string outcome_text(const World& world, const Exchange& exchange) {
  if (exchange.end == Exchange::End::no_answer) return "expects no response";
  if (exchange.end == Exchange::End::closed) return "ended with a closed connection";
  if (exchange.end == Exchange::End::answered)
    return exchange.error == 0 ? "succeeded" : fmt::format("returned {}", error_name(static_cast<ErrorCode>(exchange.error)));
  // The request may have left the transcript before its response came.
  const auto connection = world.external.connections.find(exchange.connection);
  const bool waits = connection != world.external.connections.end() && connection->second.requests.corr > 0;
  return waits ? "has no response yet" : "has an unknown result";
}

std::string exchange_text(const World& world, const Exchange& exchange) {
  return fmt::format("{} to broker {}, {} earlier, which {}", protocol::api_name(exchange.api), exchange.broker.v,
                     shown(millis((world.now() - exchange.asked).ms())), outcome_text(world, exchange));
}

}  // namespace

std::optional<LastRequests::Sender> LastRequests::sender_of(const Exchange& exchange) {
  if (continues_transaction(exchange)) return Sender::producer;
  switch (static_cast<ApiKey>(exchange.api)) {
    case ApiKey::produce:
    case ApiKey::init_producer_id:
    case ApiKey::end_txn:
      return Sender::producer;
    case ApiKey::join_group:
    case ApiKey::sync_group:
    case ApiKey::leave_group:
    case ApiKey::offset_fetch:
    case ApiKey::offset_commit:
      return Sender::group_member;
    case ApiKey::fetch:
    case ApiKey::list_offsets:
      return Sender::fetcher;
    default:
      // A client's background thread sends heartbeats whatever the application does.
      return protocol::api_name(exchange.api).ends_with("Heartbeat") ? std::nullopt : std::optional(Sender::shared);
  }
}

void LastRequests::update(const World& world) {
  Time unseen = world.now();
  for (const auto& [client, transcript] : world.transcripts) {
    if (!Subject{}.includes(client)) continue;
    for (const Exchange& exchange : transcript->last) {
      if (exchange.asked < since_) continue;
      if (exchange.end == Exchange::End::waits) unseen = std::min(unseen, exchange.asked);
      const std::optional<Sender> sender = sender_of(exchange);
      if (!sender) continue;
      last_[{client, *sender}] = exchange;
      if (exchange.error != 0) last_failed_[{client, *sender}] = exchange;
    }
  }
  since_ = std::max(since_, unseen);
}

std::string LastRequests::sentences_on(const World& world, const Source& source, Time errors_since) const {
  constexpr auto kNouns = std::to_array<std::string_view>({"producer", "consumer", "consumer", "client"});
  const Exchange& last = last_.at(source);
  std::string text = fmt::format("The last request of {} {} was {}.", kNouns.at(static_cast<std::size_t>(source.second)),
                                 printable(source.first), exchange_text(world, last));
  const Exchange* failed = nullptr;
  for (const Sender sender : {source.second, Sender::shared}) {
    const auto found = last_failed_.find({source.first, sender});
    if (found != last_failed_.end() && found->second.asked >= (failed == nullptr ? errors_since : failed->asked))
      failed = &found->second;
  }
  if (failed == nullptr || (last.error != 0 && failed->asked <= last.asked)) return text;
  return fmt::format("{} The last failed request with that client id was {}.", text, exchange_text(world, *failed));
}

std::string LastRequests::text(const World& world, Time errors_since) const {
  const std::vector<std::string> transactions = open_transactions(world);
  std::vector<Source> unfinished;
  std::vector<Source> others;
  std::vector<Source> unknown;
  for (const auto& [source, last] : last_) {
    const auto& [client, sender] = source;
    const bool is_in_transaction = sender == Sender::producer && (continues_transaction(last) || !transactions.empty());
    // A healthy consumer always has a Fetch that waits for records.
    const bool waits = last.end == Exchange::End::waits && sender != Sender::fetcher;
    if (sender == Sender::shared) {
      unknown.push_back(source);
    } else if (is_in_transaction || waits || (has_failed(last) && last.asked >= errors_since)) {
      unfinished.push_back(source);
    } else {
      // A consumer is named once, with the newer of its two requests.
      const auto twin = last_.find({client, sender == Sender::fetcher ? Sender::group_member : Sender::fetcher});
      if (sender == Sender::producer || twin == last_.end() || twin->second.asked <= last.asked) others.push_back(source);
    }
  }
  std::vector<Source> named = !unfinished.empty() ? unfinished : !others.empty() ? others : unknown;
  stable_sort(named, [this](const Source& a, const Source& b) { return last_.at(a).asked > last_.at(b).asked; });
  if (named.size() > kClientsNamed) named.resize(kClientsNamed);
  std::vector<std::string> sentences;
  if (!transactions.empty()) sentences.push_back(fmt::format("A transaction of {} is open.", fmt::join(transactions, " and ")));
  if (unfinished.empty() && named.size() > 1) sentences.emplace_back("The requests do not show which client is stuck.");
  for (const Source& source : named) sentences.push_back(sentences_on(world, source, errors_since));
  return fmt::format("{}", fmt::join(sentences, " "));
}

}  // namespace hw::verify
