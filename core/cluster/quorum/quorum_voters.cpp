// Which controllers vote, and how that changes while they run: one at a time, by a record of the metadata log that holds for whoever has it, in force or
// not (AddVoterHandler, RemoveVoterHandler; KIP-853). Errors in Kafka's words; tests/data/recorded-quorum/h-add-remove-controller.txt.
#include <algorithm>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/quorum/quorum.h"
#include "core/cluster/quorum/quorum_parts.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/ports.h"

namespace hw::quorum {
namespace {

constexpr std::size_t kControllersMax = 9;

std::string key_text(std::int32_t id, const protocol::Uuid& directory) { return fmt::format("ReplicaKey(id={}, directoryId={})", id, directory.text()); }

// A set of Java has no order; as recorded.
std::string keys_text(const World& world, std::vector<std::int32_t> ids) {
  std::sort(ids.rbegin(), ids.rend());
  std::string out;
  for (const std::int32_t id : ids) out += (out.empty() ? "" : ", ") + key_text(id, controllers::directory_id(world, id));
  return '[' + out + ']';
}

Error timed_out(Text text) { return {ErrorCode::REQUEST_TIMED_OUT, std::move(text)}; }
Error refused(Text text) { return {ErrorCode::INVALID_REQUEST, std::move(text)}; }
Error unreachable_voter() { return timed_out("Aborted add voter operation for since API_VERSIONS returned an error BROKER_NOT_AVAILABLE"); }
Error duplicate_voter(const World& world, std::int32_t id, const protocol::Uuid& directory, const std::vector<std::int32_t>& voters) {
  return {ErrorCode::DUPLICATE_VOTER, fmt::format("The voter id for {} is already part of the set of voters {}.", key_text(id, directory), keys_text(world, voters))};
}

Status can_join(World& world, const ControllerNode& leader, const VoterChange& how) {
  const ControllerNode* c = find(world, how.id);
  const bool answers = c != nullptr && runs(*c) && are_linked(world, node(leader), node(*c));
  if (!answers) return unreachable_voter();
  const auto f = std::find_if(leader.followers.begin(), leader.followers.end(), [&](const QuorumFollower& one) { return one.id == how.id; });
  const bool has_all = f != leader.followers.end() && f->caught_up.us >= 0 && how.directory == controllers::directory_id(world, how.id);
  if (!has_all) return timed_out(fmt::format("Aborted add voter operation for {} since it is lagging behind", key_text(how.id, how.directory)));
  return Done{};
}

/// The voters after the change, or why it cannot be.
Result<std::vector<std::int32_t>> changed(World& world, const ControllerNode& leader, const VoterChange& how) {
  const msg::QuorumLog& log = leader.log;
  const bool is_written = any_of(leader.writing, [](const auto& w) { return w.second && w.second->what == msg::Decision::What::voters; });
  if (log.voters_from >= leader.high_watermark || is_written) return timed_out("Request timed out waiting for leader to handle previous voter change request");
  if (!world.preset.has(Rule::voters_change))
    return Error{ErrorCode::UNSUPPORTED_VERSION, fmt::format("Cluster doesn't support {} voter because the kraft.version feature is 0", how.add ? "adding" : "removing")};
  std::vector<std::int32_t> voters = log.voters;
  const auto at = std::find(voters.begin(), voters.end(), how.id);
  if (how.add) {
    if (at != voters.end()) return duplicate_voter(world, how.id, how.directory, voters);
    if (const Status fine = can_join(world, leader, how); !fine) return fine.error();
    voters.push_back(how.id);
    return voters;
  }
  if (at == voters.end() || voters.size() == 1 || how.directory != controllers::directory_id(world, how.id))
    return Error{ErrorCode::VOTER_NOT_FOUND, fmt::format("Cannot remove voter {} from the set of voters {}", key_text(how.id, how.directory), keys_text(world, voters))};
  voters.erase(at);
  return voters;
}

ControllerNode& place_for(World& world, std::int32_t id) {
  ControllerNode* old = find(world, id);
  ControllerNode& c = old != nullptr ? *old : world.quorum.controllers.emplace_back();
  const Time wake = c.wake;  // a turn that it still has
  c = ControllerNode{};
  c.wake = wake;
  c.id = id;
  c.epoch = 0;
  return c;
}

}  // namespace

Status change_voters(World& world, const VoterChange& how, std::shared_ptr<const msg::Message> request) {
  ControllerNode* leader = leading(world);
  if (leader == nullptr) return can_decide(world);
  Result<std::vector<std::int32_t>> voters = changed(world, *leader, how);
  if (!voters) return voters.error();
  append(world, *leader, msg::Decision{msg::Decision::What::voters, std::move(request), std::move(voters.value())});
  return Done{};
}

void voters_changed(World& world, ControllerNode& leader, const msg::Decision& d) {
  const msg::QuorumLog& log = leader.log;
  CauseScope scope(world, d.request != nullptr ? causes::request(world, *d.request) : world.cause);
  const std::vector<std::string> counts{std::to_string(log.voters.size()), std::to_string(majority(log))};
  for (const std::int32_t id : log.voters) {
    if (is_among(log.voters_before, id)) continue;
    ControllerNode* c = find(world, id);
    if (c != nullptr) c->joins = false;
    CauseScope joined(world, world.cause.v == 0 && !world.outside && c != nullptr ? c->state_event : world.cause);
    world.quorum.event = tell(world, EventTone::good, "quorum.voter_added"_msg, "quorum.voters_changed.majority"_msg, {std::to_string(id), counts[0], counts[1]});
  }
  for (const std::int32_t id : log.voters_before) {
    if (votes(log, id)) continue;
    if (ControllerNode* c = find(world, id)) c->next_join = world.now() + world.config.quorum.fetch_timeout;
    world.quorum.event = tell(world, EventTone::notice, "quorum.voter_removed"_msg, "quorum.voters_changed.majority"_msg, {std::to_string(id), counts[0], counts[1]});
  }
  if (d.request != nullptr) ports::on_voters_changed(world, *d.request);
}

void ask_to_vote(World& world, ControllerNode& c) {
  const bool by_itself = world.config.quorum.auto_join && world.preset.has(Rule::controllers_join) && world.preset.has(Rule::voters_change);
  if (votes(c) || (!c.joins && !by_itself) || world.now() < c.next_join) return;
  c.next_join = world.now() + (c.joins ? kFetchWait : world.config.quorum.fetch_timeout);
  send(world, node(c), controller_node(c.leader), 0, false, msg::JoinVoters{c.epoch});
}

void on_join(World& world, ControllerNode& leader, std::int32_t who) {
  if (world.quorum.active == leader.id) (void)change_voters(world, {true, who, controllers::directory_id(world, who)}, nullptr);
}

Status add(World& world, std::int32_t id, bool votes_too) {
  if (world.quorum.controllers.empty()) return only_one();
  if (!world.preset.has(Rule::voters_change)) return Error{ErrorCode::UNSUPPORTED_VERSION, "Cluster doesn't support adding voter because the kraft.version feature is 0"};
  ControllerNode* old = find(world, id);
  if (old == nullptr || old->left) {
    if (id < 0) return refused(Text::of("quorum.error.negative_controller_id"_msg, id));
    if (world.broker(BrokerId{id}) != nullptr) return refused(Text::of("quorum.error.id_used_by_broker"_msg, id));
    const auto all = count_if(world.quorum.controllers, [](const ControllerNode& c) { return !c.left; });
    if (static_cast<std::size_t>(all) >= kControllersMax) return refused(Text::of("quorum.error.too_many_controllers"_msg, kControllersMax));
    ControllerNode& c = place_for(world, id);
    c.joins = votes_too;
    c.state_event = tell(world, EventTone::notice, "quorum.controller.starting"_msg, "quorum.controller_starting.new"_msg, {std::to_string(id)});
    begin_start(world, c);
    return Done{};
  }
  if (const msg::QuorumLog& log = controllers::newest_log(world); votes(log, id))
    return duplicate_voter(world, id, controllers::directory_id(world, id), log.voters);
  if (!votes_too) return refused(Text::of("quorum.error.already_observer"_msg, id));
  if (!runs(*old)) return unreachable_voter();
  old->joins = true;
  old->next_join = world.now();
  return Done{};
}

Result<std::string> remove(World& world, std::int32_t id) {
  const Result<ControllerNode*> member = find_member(world, id);
  if (!member) return member.error();
  ControllerNode* c = member.value();
  const msg::QuorumLog& log = controllers::newest_log(world);
  const protocol::Uuid directory = controllers::directory_id(world, id);
  const bool is_gone = c->state == ProcessState::stopped || c->state == ProcessState::killed;
  ControllerNode* leader = leading(world);  // what is no more than written may yet be undone
  if (leader != nullptr && log.voters_from < leader->high_watermark && !votes(log, id) && is_gone && !c->combined) {
    c->left = true;
    c->joins = false;
    world.quorum.event = tell(world, EventTone::notice, "quorum.controller_left"_msg, "quorum.controller_left.not_voter_not_running"_msg, {std::to_string(id)});
    return std::string();
  }
  if (leader == nullptr) return can_decide(world).error();
  const Result<std::vector<std::int32_t>> voters = changed(world, *leader, {false, id, directory});
  if (!voters) return voters.error();
  // Those who are left decide it, also without who is dead and shall go.
  const auto heard = count_if(voters.value(), [&](std::int32_t one) {
    const ControllerNode* other = find(world, one);
    return one == leader->id || (runs(*other) && are_linked(world, node(*other), node(*leader)));
  });
  if (static_cast<std::size_t>(heard) < voters.value().size() / 2 + 1)
    return timed_out(Text::of("quorum.error.remaining_voters_no_majority"_msg, voters.value().size(), heard, voters.value().size() / 2 + 1));
  c->joins = false;
  write(world, *leader, msg::Decision{msg::Decision::What::voters, nullptr, voters.value()});
  decided(world);
  return fmt::format("Removed  KRaft controller {} with directory id {}", id, directory.text());
}

void bring_back(World& world) {
  for (const ControllerNode& c : world.quorum.controllers) {
    if (c.disk_delay.us > 0) (void)slow_disk(world, c.id, Duration{});
    if (!c.combined && !c.left && c.state != ProcessState::running)
      (void)act(world, c.id, c.state == ProcessState::paused ? cmd::BrokerVerb::resume : cmd::BrokerVerb::start);
  }
}

Status slow_disk(World& world, std::int32_t id, Duration delay) {
  if (world.quorum.controllers.empty()) return only_one();
  if (delay.us < 0 || delay > secs(3600)) return refused("fault.error.disk_delay_range"_msg);
  const Result<ControllerNode*> member = find_member(world, id);
  if (!member) return member.error();
  ControllerNode* c = member.value();
  c->disk_delay = delay;
  c->fault_event = tell(world, EventTone::notice, delay.us > 0 ? "fault.controller_disk_delayed"_msg : "fault.controller_disk_delay_cleared"_msg, {},
                        {std::to_string(id), shown(delay)});
  if (delay.us > 0) return Done{};
  for (auto& [end, decision] : c->writing) end = std::min(end, world.now());
  c->disk_free = std::min(c->disk_free, world.now());
  if (runs(*c)) wake_at(world, *c, world.now());
  return Done{};
}

}  // namespace hw::quorum
