#include "core/verify/fixes.h"

#include <fmt/format.h>

#include <array>
#include <optional>

#include "core/base/search.h"
#include "core/base/strings.h"

namespace hw::verify {
namespace {

struct ClientLibrary {
  /// A part of the software name or of the client id.
  std::array<std::string_view, 2> signs;
  std::string_view acks = "Set acks=all.";
  std::string_view idempotence = "Set enable.idempotence=true.";
  std::string_view send_result = "the result of every send";
  std::string_view manual_commit = "enable.auto.commit=false";
  std::string_view poll_interval = "Lower max.poll.records, or raise max.poll.interval.ms.";
  /// Empty if it has no transactions.
  std::string_view transactional_id = "transactional.id";
  std::string_view earliest = "auto.offset.reset=earliest";
  /// Its transactions do not turn idempotence on by themselves.
  bool needs_idempotence = false;
  std::string_view await_delivery = "call flush()";
};

constexpr auto kClientLibraries = std::to_array<ClientLibrary>({
    {.signs = {"rdkafka", "confluent-kafka"},
     .send_result = "the error in every delivery report",
     .poll_interval = "Consume fewer records per call, or raise max.poll.interval.ms."},
    {.signs = {"apache-kafka-java", "apache-kafka-java"}, .send_result = "the Future or the Callback of every send()"},
    {.signs = {"sarama", "watermill"},
     .acks = "Set Producer.RequiredAcks = sarama.WaitForAll.",
     .idempotence = "Set Producer.Idempotent = true, Producer.RequiredAcks = sarama.WaitForAll and Net.MaxOpenRequests = 1.",
     .send_result = "the error of every SendMessage or Publish, or the Errors() channel",
     .manual_commit = "MarkMessage only after processing",
     .poll_interval = "Process less per claim loop, or raise Consumer.Group.Rebalance.Timeout.",
     .transactional_id = "Producer.Transaction.ID",
     .earliest = "Consumer.Offsets.Initial = sarama.OffsetOldest",
     .needs_idempotence = true,
     .await_delivery = "use a SyncProducer"},
    {.signs = {"kgo", "franz-go"},
     .acks = "Use kgo.RequiredAcks(kgo.AllISRAcks()).",
     .idempotence = "Remove kgo.DisableIdempotentWrite(), and use kgo.RequiredAcks(kgo.AllISRAcks()).",
     .send_result = "the error in the promise of every Produce",
     .manual_commit = "kgo.DisableAutoCommit()",
     .poll_interval = "Poll fewer records with PollRecords, or raise kgo.RebalanceTimeout.",
     .transactional_id = "kgo.TransactionalID",
     .earliest = "kgo.ConsumeStartOffset(kgo.NewOffset().AtStart()), or ConsumeResetOffset in older versions",
     .await_delivery = "call Flush"},
    {.signs = {"segmentio", "kafka-go"},
     .acks = "Set RequiredAcks: kafka.RequireAll.",
     .idempotence = "kafka-go's Writer is not idempotent, so consumers must tolerate this.",
     .send_result = "the error of every WriteMessages",
     .manual_commit = "FetchMessage and CommitMessages instead of ReadMessage",
     .poll_interval = "Process less at a time, or raise RebalanceTimeout.",
     .transactional_id = "",
     .earliest = "StartOffset: kafka.FirstOffset",
     .await_delivery = "set Async: false"},
    {.signs = {"aiokafka", "faststream"},
     .acks = "Set acks=\"all\".",
     .idempotence = "Set enable_idempotence=True.",
     .send_result = "the future of every send(), or use send_and_wait()",
     .manual_commit = "enable_auto_commit=False",
     .poll_interval = "Lower max_poll_records, or raise max_poll_interval_ms.",
     .transactional_id = "transactional_id",
     .earliest = "auto_offset_reset=\"earliest\""},
    {.signs = {"kafka-python", "kafka-python"},
     .acks = "Set acks=\"all\".",
     .idempotence = "Set enable_idempotence=True.",
     .send_result = "the future of every send()",
     .manual_commit = "enable_auto_commit=False",
     .poll_interval = "Lower max_poll_records, or raise max_poll_interval_ms.",
     .transactional_id = "transactional_id",
     .earliest = "auto_offset_reset=\"earliest\""},
    {.signs = {"kafkajs", "kafkajs"},
     .acks = "Pass acks: -1 to send().",
     .idempotence = "Create the producer with idempotent: true.",
     .send_result = "the promise of every send()",
     .manual_commit = "autoCommit: false, and commitOffsets() after processing",
     .poll_interval = "Call heartbeat() while processing, or raise sessionTimeout and rebalanceTimeout.",
     .transactional_id = "transactionalId",
     .earliest = "fromBeginning: true",
     .await_delivery = "await every send()"},
});

std::optional<ClientLibrary> library_of(const std::string& software, const std::string& client_id) {
  for (const std::string& name : {to_lower(software), to_lower(client_id)}) {
    for (const ClientLibrary& library : kClientLibraries) {
      if (name.contains(library.signs[0]) || name.contains(library.signs[1])) return library;
    }
  }
  return std::nullopt;
}

std::string fix_in(const ClientLibrary& library, Cause cause) {
  switch (cause) {
    case Cause::unknown:
      break;
    case Cause::weak_acks:
      return std::string(library.acks);
    case Cause::ignored_errors:
      return fmt::format("Check {}, and send a failed record again.", library.send_result);
    case Cause::confirmed_before_ack:
      return fmt::format("Check {} before you treat a record as written.", library.send_result);
    case Cause::retries_without_idempotence:
      return std::string(library.idempotence);
    case Cause::application_retries:
      return "Leave retries to the library with a longer delivery timeout, or use transactions.";
    case Cause::resent_after_restart:
      return "Store the application's progress in the same transaction as the records, or let consumers drop repeated ids.";
    case Cause::commit_before_processing:
      return fmt::format("Commit offsets only after their records are processed ({}).", library.manual_commit);
    case Cause::commit_before_delivery:
      return fmt::format(
          "Commit offsets only after their output is delivered ({}). Before each commit, {} and check {}. "
          "If a write has failed, send it again or exit without committing.",
          library.manual_commit, library.await_delivery, library.send_result);
    case Cause::offset_reset:
      return fmt::format("Start at the earliest offset ({}).", library.earliest);
    case Cause::uncommitted_offsets:
      return "Make the processing idempotent, or store offsets together with its results.";
    case Cause::poll_interval_exceeded:
      return std::string(library.poll_interval);
    case Cause::no_transactions:
      if (library.transactional_id.empty()) return "The library has no transactions, so consumers must drop repeated ids.";
      return fmt::format("Set a stable {}, and commit the offsets in the transaction that writes the output.{}{}",
                         library.transactional_id, library.needs_idempotence ? " " : "",
                         library.needs_idempotence ? library.idempotence : "");
    case Cause::replication_factor:
      return "Create the topic with a replication factor of 3, or with -1 for the brokers' default.";
    case Cause::crashed:
      return "Handle the error that ends the process.";
  }
  return {};
}

/// Kafka Streams sets up its own clients, and rejects or ignores their settings for commits and transactions.
std::optional<std::string> streams_fix(Cause cause) {
  switch (cause) {
    case Cause::no_transactions:
    case Cause::uncommitted_offsets:
    case Cause::resent_after_restart:
    case Cause::application_retries:
      return "Set processing.guarantee=exactly_once_v2.";
    case Cause::ignored_errors:
      return "Leave retries and delivery.timeout.ms at their defaults, and do not let the ProductionExceptionHandler continue "
             "after a failed write.";
    case Cause::commit_before_processing:
    case Cause::commit_before_delivery:
      return "Finish the work on a record before its processor returns.";
    case Cause::poll_interval_exceeded:
      return "Raise max.poll.interval.ms, or spend less time on one record.";
    case Cause::replication_factor:
      return "Set replication.factor=3, and create the output topics with 3 replicas.";
    default:
      return std::nullopt;
  }
}

bool names_a_setting(Cause cause) {
  constexpr std::array kCauses{Cause::weak_acks,
                               Cause::retries_without_idempotence,
                               Cause::commit_before_processing,
                               Cause::offset_reset,
                               Cause::poll_interval_exceeded,
                               Cause::no_transactions,
                               Cause::commit_before_delivery};
  return is_among(kCauses, cause);
}

}  // namespace

std::string fix_for(Cause cause, const std::string& software, const std::string& client_id) {
  if (const std::optional<std::string> fix = streams_fix(cause); fix && client_id.contains("-StreamThread-")) return *fix;
  // A client without an id is named after its address.
  if (software.empty() && !client_id.empty() && client_id.find_first_not_of("0123456789.:[]") == std::string::npos &&
      cause != Cause::unknown)
    return fix_in(library_of("kafka-go", "").value_or(ClientLibrary{}), cause) +
           " This assumes kafka-go, whose Writer sends no client id.";
  const std::optional<ClientLibrary> library = library_of(software, client_id);
  const std::string fix = fix_in(library.value_or(ClientLibrary{}), cause);
  return library || !names_a_setting(cause) ? fix : fix + std::string(kUnknownLibrary);
}

}  // namespace hw::verify
