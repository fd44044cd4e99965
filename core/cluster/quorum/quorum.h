// Several controllers: their processes, and what is asked of them. Functions over World; core thread.
// Sources: KafkaRaftClient and QuorumController of Kafka 4.1; tests/data/recorded-quorum.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "core/api/command.h"
#include "core/base/result.h"
#include "core/cluster/world/world.h"
#include "core/protocol/wire_types.h"

namespace hw::quorum {

/// At the beginning of a cluster that has its brokers: the first controller that is not `down` leads. A controller with a broker's id is
/// part of that broker. The others take `racks` in turn.
void begin(World& world, const std::vector<std::int32_t>& ids, const std::vector<std::string>& racks, const std::vector<BrokerId>& down);
/// False: the message's place must be kept, since the process is paused.
bool on_message(World& world, const msg::Message& message, MessagePlace place);
void on_timer(World& world, timer::ControllerTurn turn);
/// A periodic task of a single controller is here something that the leading one wants to decide.
void propose(World& world, msg::Decision::What task);

/// Whether something could be decided now. Errors say why not.
Status can_decide(const World& world);
/// Whether enough voters are running and connected to elect a leader. The voters in `without` count as down.
bool can_elect(const World& world, const std::vector<std::int32_t>& without = {});
/// Whether the controller runs and can exchange messages with a majority of the voters.
bool reaches_majority(const World& world, const ControllerNode& controller);
/// The largest number of voters of which any can fail while can_elect() stays true. It is -1 if that is false already.
std::int32_t failures_tolerated(const World& world);
/// What was asked by hand has been carried out: its record is with all who hear the leader.
void decided(World& world);

/// A change of who votes, as a client asks for it.
struct VoterChange {
  bool add = true;
  std::int32_t id = -1;
  protocol::Uuid directory;
};
/// Has it written, to be in force once a majority has it; who asked is told then (ports::on_voters_changed). Errors: in Kafka's words, and nothing is written.
Status change_voters(World& world, const VoterChange& how, std::shared_ptr<const msg::Message> request);
/// A new controller starts, and votes once it has caught up, or only observes; an observer is to vote.
Status add(World& world, std::int32_t id, bool votes);
/// A voter becomes an observer, at once; an observer that does not run leaves. Gives what Kafka's tool says.
Result<std::string> remove(World& world, std::int32_t id);
/// All run, and their disks are as fast as ever.
void bring_back(World& world);
/// Each append to its log takes so much longer; 0: no more. Errors: no such controller, or longer than an hour.
Status slow_disk(World& world, std::int32_t id, Duration delay);

/// Stops, kills, ... one controller, or without an id the one that leads. Errors say why it would do nothing.
Status act(World& world, std::optional<std::int32_t> id, cmd::BrokerVerb verb);
/// Controllers inside brokers do what became of those.
void follow_brokers(World& world);

}  // namespace hw::quorum
