// Commands for client tests: faults on single requests, and waiting for a state. Part of command.h. Values.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/api/command_parts.h"
#include "core/base/error_code.h"
#include "core/base/types.h"

namespace hw::cmd {

struct Inject {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {
      {"inject API error=NAME | delay=500ms | disconnect [topic=T] [partition=N] [group=G] [client=ID] [broker=N] "
       "[count=N | rate=10%] [when=before|after]",
       "help.inject"_msg}};
  enum class Effect : std::uint8_t { error, delay, disconnect };

  /// Kafka's name of the API, such as "Produce".
  std::string api;
  Effect effect = Effect::error;
  ErrorCode error = ErrorCode::NONE;
  Duration delay;
  /// A request must match each filter that is set.
  std::optional<std::string> topic, group, client;
  std::optional<std::int32_t> partition;
  std::optional<BrokerId> broker;
  /// Without either, the rule applies to every matching request.
  std::optional<std::int64_t> count;
  std::optional<double> rate;
  /// The broker handles the request, and only the response is affected.
  bool after = false;
};

struct Uninject {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"uninject N\nuninject all", "help.uninject"_msg}};
  /// Absent means all rules.
  std::optional<std::int64_t> rule;
};

struct Injections {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"injections", "help.injections"_msg}};
};

/// `delay`, `jitter`, `loss`, `cut` or `heal` on the link between a broker and a client that is named by its client id.
struct ClientLink {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"delay CLIENT->1 500ms", ""},
                                 {"jitter CLIENT->1 50ms", ""},
                                 {"loss CLIENT->1 10%", ""},
                                 {"cut CLIENT->1", ""},
                                 {"heal CLIENT->1", ""}};
  /// In the order of `rows`.
  enum class Change : std::uint8_t { delay, jitter, loss, cut, heal };

  Change change = Change::delay;
  std::string client;
  BrokerId broker;
  bool from_client = true;
  Duration span;
  double fraction = 0;
};

struct WaitFor {
  static constexpr Sort sort = Sort::time;
  static constexpr Row rows[] = {
      {"wait injection N [hits=1] [timeout=30s]\n"
       "wait group G [members=N] [timeout=30s]\n"
       "wait leader TOPIC-N [not=BROKER] [timeout=30s]\n"
       "wait offset TOPIC-N OFFSET [group=G] [timeout=30s]",
       "help.wait"_msg}};
  enum class State : std::uint8_t { injection, group, leader, offset };

  State state = State::injection;
  std::int64_t rule = 0;
  std::int64_t hits = 1;
  /// With `offset`, the group's committed offset counts in place of the high watermark.
  std::string group;
  std::optional<std::int64_t> members;
  PartitionName partition;
  std::optional<BrokerId> former_leader;
  Offset offset;
  Duration timeout = secs(30);
};

}  // namespace hw::cmd
