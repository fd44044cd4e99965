// The rules of `inject`, and the requests that they affect. Values; changed by core/cluster/apis/gate.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/api/command_injections.h"
#include "core/base/random.h"
#include "core/protocol/api_table.h"

namespace hw {

struct InjectionRule {
  std::int64_t id = 0;
  cmd::Inject command;
  protocol::ApiKey api{};
  std::int64_t hits = 0;
  /// The events that added the rule and that reported its latest hit.
  EventSeq added{0}, hit{0};
  /// Each rule has its own generator, so that it changes no other random choice of the run.
  Random random;

  bool active() const { return !command.count || hits < *command.count; }
};

/// A request that hit a rule and whose response has not reached the client yet.
struct InjectedRequest {
  /// A copy, because the rule may be removed in the meantime.
  InjectionRule rule;
  Time at;
  bool response_delayed = false;
};

/// What becomes of a request after the rules were applied to it.
enum class RequestFate : std::uint8_t { handle, answered, delayed };

struct InjectionState {
  std::vector<InjectionRule> rules;
  std::int64_t next_id = 1;
  /// By client and correlation number.
  std::map<std::pair<NodeId, std::int64_t>, InjectedRequest> requests;
  /// By client id: when it last received an injected failure, and the event of that hit.
  std::map<std::string, std::pair<Time, EventSeq>> last_failures;
  /// The client ids that link faults name. See injected::node_of_client.
  std::vector<std::string> linked_clients;
};

}  // namespace hw
