// The questions to a cluster, as a part of command.h: what is asked of it and changes nothing. Values.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/api/command_parts.h"
#include "core/base/types.h"

namespace hw::cmd {

enum class DescribeFilter : std::uint8_t { all, under_replicated, under_min_isr, at_min_isr, unavailable };
struct Describe {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"describe [TOPIC] [under-replicated|under-min-isr|at-min-isr|unavailable]",
                                  "Prints what kafka-topics --describe would."}};
  std::optional<std::string> topic;
  DescribeFilter filter = DescribeFilter::all;
};
struct Topics {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"topics", "The topics' names.", "kafka-topics.sh --bootstrap-server localhost:9092 --list"}};
};
struct Offsets {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"offsets TOPIC", "What kafka-get-offsets would print: the high watermark of each partition.",
                                  "kafka-get-offsets.sh --bootstrap-server localhost:9092 --topic {}"}};
  std::string topic;
};
struct Log {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"log TOPIC-N", "Each replica's log end offset, high watermark and leader epochs."}};
  PartitionName partition;
};
struct Groups {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"groups\ngroups G [members|state]\ngroups * [members|state]", "What kafka-consumer-groups would print."}};
  std::optional<std::string> group;
  std::string view;  // "", "members" or "state"
};
struct Ledger {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"ledger [PRODUCER]", "What became of each producer's records."}};
  std::optional<std::string> producer;
};
struct Events {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"events [since=12s] [kind=leader_changed,isr_shrunk]", "What happened, and why."}};
  std::optional<Time> since;
  std::vector<std::string> kinds;
};
struct Why {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"why event N\nwhy lost TOPIC-N [OFFSET]\nwhy error CLIENT",
                                  "What led to it, oldest first; for lost records and errors also the rule, and what would change it."}};
  enum class About : std::uint8_t { event, lost, error } about = About::event;
  EventSeq event{0};
  PartitionName partition;        // lost
  std::optional<Offset> offset;   // lost: the run of records that holds it; absent: the newest
  std::string client;             // error: of this producer or consumer
};
struct WhatIf {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"what-if\nwhat-if broker N\nwhat-if rack NAME\nwhat-if controller N",
                                  "What would go offline or be lost if it died now, found by letting it die in a copy of the cluster."}};
  std::optional<BrokerId> broker;  // neither: all of them
  std::optional<std::string> rack;
  std::optional<std::int32_t> controller;
};
struct Future {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"future [60s]",
                                  "What comes if nobody acts, found by letting a copy of the cluster run ahead: for 60 s or, where nothing "
                                  "happens, for up to 5 minutes; or for the time given."}};
  std::optional<Duration> span;
};
struct Brokers {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"brokers", "The brokers: process, registration, leaders, replicas, faults."}};
};
struct Health {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"health", "One line: whether all brokers serve, a controller decides, and every replica is in sync. If not, it counts as refused, for scripts."}};
};
struct Quorum {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"quorum", "The controllers: which one leads, how far their copies of the metadata log go, and the brokers that follow it.",
                                  "kafka-metadata-quorum.sh --bootstrap-server localhost:9092 describe --replication --human-readable"}};
};
struct Configs {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"configs topic [NAME]\nconfigs broker [N|default]",
                                  "Settings that differ from the defaults, as kafka-configs prints them."}};
  std::string entity;  // "topic" or "broker"
  std::string name;
};
struct Packet {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"packet N", "The fields of a message that is on its way."}};
  MessageId message;
};
struct Transcript {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"transcript CLIENT", "What a real client asked, of which broker, and what it was told."}};
  std::string client;
};
struct Record {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"record TOPIC-N OFFSET", "One record whole: when it was written, its headers, its key and its value as text, as JSON where it is that, and byte by byte."}};
  PartitionName partition;
  std::int64_t offset = 0;
};
struct Transactions {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"transactions", "The transactional ids, their producers and what is open, as their coordinators know them.",
                                  "kafka-transactions.sh --bootstrap-server localhost:9092 list"}};
};
struct Find {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"find TEXT", "The newest records that have this text in their key, value or headers, or in the time of their timestamp, like 2026-12-24 14:05."}};
  std::string text;
};

}  // namespace hw::cmd
