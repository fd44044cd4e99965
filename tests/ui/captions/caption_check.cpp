#include "tests/ui/captions/caption_check.h"

#include <QRegularExpression>
#include <algorithm>
#include <functional>
#include <set>

#include "ui/shared/text.h"

namespace hw::tests {
namespace {

using Words = QStringList;
using Ids = std::set<BrokerId>;
using PartitionTest = std::function<bool(const api::PartitionView&)>;

std::vector<BrokerId> idListOf(const QString& text) {
  std::vector<BrokerId> ids;
  for (const QString& id : text.split(", ")) ids.emplace_back(id.toInt());
  return ids;
}

Ids idSetOf(const QString& text) {
  const std::vector<BrokerId> ids = idListOf(text);
  return {ids.begin(), ids.end()};
}

bool among(const std::vector<BrokerId>& ids, BrokerId id) { return std::ranges::find(ids, id) != ids.end(); }

bool isOffline(const api::PartitionView& partition) { return partition.leader == kNoBroker; }
bool isUnreachable(const api::PartitionView& partition) {
  return !isOffline(partition) && !ui::findReplica(partition, partition.leader)->online;
}
bool isServed(const api::PartitionView& partition) { return !isOffline(partition) && !isUnreachable(partition); }
bool rejectsWrites(const api::PartitionView& partition) { return isServed(partition) && partition.under_min_isr; }
bool lacksReplicas(const api::PartitionView& partition) { return partition.under_replicated; }

class CaptionChecker {
 public:
  CaptionChecker(const CaptionEvidence& evidence, std::map<QString, int>& uses)
      : evidence_(evidence), now_(evidence.now), uses_(uses) {
    for (const auto& topic : now_.topics)
      for (const auto& partition : topic->partitions)
        if (!topic->internal) partitions_[partition->id] = partition.get();
    addSummaryRules();
    addCauseRules();
    addNewLeaderRule();
    addIsrRule();
    addLossRules();
    addDivergenceRule();
    addElectionRules();
    addOutageRules();
    addOutageDetailRules();
    addWaitRules();
    addFollowerRules();
    addStallRules();
  }

  bool holds(const QString& sentence) {
    // Compiling a pattern takes longer than everything else here.
    static std::map<QString, QRegularExpression> compiled;
    for (const Rule& rule : rules_) {
      auto [pattern, is_new] = compiled.try_emplace(rule.pattern);
      if (is_new)
        pattern->second.setPattern(
            "^(?:" + QString(rule.pattern).replace("IDS", R"([Bb]rokers? (\d+(?:, \d+)*))").replace("#", R"((\d+))") + ")\\.$");
      const QRegularExpressionMatch match = pattern->second.match(sentence);
      if (!match.hasMatch()) continue;
      ++uses_[rule.name];
      return rule.check(match.capturedTexts().mid(1));
    }
    return false;
  }

  /// A cause that stands before effects must have led to a change of a partition.
  bool everyCauseHadEffects() const {
    const auto silences_leader = [this](EventSeq cause) {
      const BrokerId broker = evidence_.events.at(static_cast<std::size_t>(cause.v - 1)).broker;
      return count([broker](const api::PartitionView& partition) {
               return isUnreachable(partition) && partition.leader == broker;
             }) > 0;
    };
    return !names_effects_ ||
           std::ranges::all_of(causes_, [&](EventSeq cause) { return hasEffects(cause) || silences_leader(cause); });
  }

  void beginExplanation() { in_headline_ = false; }

 private:
  struct Rule {
    const char* name;
    QString pattern;
    std::function<bool(const Words&)> check;
  };

  void rule(const char* name, const char* pattern, std::function<bool(const Words&)> check) {
    rules_.push_back({name, QString::fromLatin1(pattern), std::move(check)});
  }

  static bool isAutomatic(const Event& event) { return event.because == "election.cause.auto_preferred"_msg; }

  const Event& firstCause(const Event& event) const {
    if (event.cause.v == 0 || isAutomatic(event)) return event;
    const Event& cause = evidence_.events.at(static_cast<std::size_t>(event.cause.v - 1));
    if (event.kind != EventKind::broker_fenced || cause.kind != EventKind::broker_state) return firstCause(cause);
    // A session ends because the broker went down, never because it came back.
    const Event* down = newest([&](const Event& e) {
      return e.seq < event.seq && e.kind == cause.kind && e.broker == event.broker && e.title != "broker.starting"_msg &&
             e.title != "broker.resumed"_msg;
    });
    return down == nullptr || down->title == "broker.up"_msg ? event : firstCause(*down);
  }

  bool hasEffects(EventSeq cause) const {
    return newest([&](const Event& event) {
             return event.seq > cause && partitions_.contains(event.partition) && event.kind != EventKind::produce_error &&
                    firstCause(event).seq == cause;
           }) != nullptr;
  }

  const Event* newest(const std::function<bool(const Event&)>& fits) const {
    const auto found = std::find_if(evidence_.events.rbegin(), evidence_.events.rend(), fits);
    return found == evidence_.events.rend() ? nullptr : &*found;
  }

  /// A headline without a cause describes the latest elections that were requested or automatic.
  bool inChain(const Event& event) const {
    const Event& first = firstCause(event);
    if (!causes_.empty()) return causes_.contains(first.seq);
    // An election that lost records stays the subject, even if a harmless one follows it.
    const Event* effect = newest([this](const Event& e) {
      if (tells_loss_) return e.kind == EventKind::records_lost && firstCause(e).knows<fact::Election>() != nullptr;
      return e.knows<fact::Election>() != nullptr && &firstCause(e) == &e;
    });
    const Event* own = effect != nullptr ? &firstCause(*effect) : nullptr;
    return own && first.because == own->because && first.time == own->time;
  }

  /// Finds the action that the words name, and adds it to the causes of the headline.
  bool isAction(const QString& time, const std::function<bool(const Event&)>& fits) {
    const Event* action = newest([&](const Event& event) { return ui::text::clock(event.time).startsWith(time) && fits(event); });
    // The same action may have been taken twice within the second that the words name. Only the first then has effects.
    const Event* effective = newest([&](const Event& event) {
      const bool same_time = time.isEmpty() ? action && event.time == action->time : ui::text::clock(event.time).startsWith(time);
      return same_time && fits(event) && hasEffects(event.seq);
    });
    if (action && in_headline_) causes_.insert(firstCause(effective ? *effective : *action).seq);
    return action != nullptr;
  }

  int count(const PartitionTest& test) const {
    return static_cast<int>(std::ranges::count_if(partitions_, [&](const auto& entry) { return test(*entry.second); }));
  }

  const api::PartitionView* named(const QString& name) const {
    for (const auto& [id, partition] : partitions_)
      if (partition->name == name.toStdString()) return partition;
    return nullptr;
  }

  const Event* electionInChain(const api::PartitionView& partition) const {
    const Event* last =
        newest([&](const Event& e) { return e.partition == partition.id && e.knows<fact::Election>() && inChain(e); });
    return last && !isOffline(partition) && last->knows<fact::Election>()->to == partition.leader ? last : nullptr;
  }

  bool chainHas(EventKind kind, const api::PartitionView& partition) const {
    return newest([&](const Event& event) { return event.kind == kind && event.partition == partition.id && inChain(event); }) !=
           nullptr;
  }

  Ids replicasWhere(const PartitionTest& test, const std::function<bool(const api::ReplicaView&)>& holds) const {
    Ids ids;
    for (const auto& [id, partition] : partitions_)
      for (const api::ReplicaView& replica : partition->replicas)
        if (test(*partition) && holds(replica)) ids.insert(replica.broker);
    return ids;
  }

  void addCauseRules() {
    rule(
        "broker action",
        R"(IDS (killed|paused|resumed|stopped|shutting down|began to shut down|restarted|starting|started|running)(?: \(SIG\w+\))?(?: at ([\d:]+))?)",
        [this](const Words& w) {
          const QString& verb = w[1];
          const bool starts = verb.startsWith("start") || verb == "running";
          const bool stops = verb == "stopped" || verb.contains("shut") || verb == "restarted";
          const std::string title = starts ? "broker.starting" : "broker." + verb.toStdString();
          const std::map<QString, api::BrokerState> states{
              {"killed", api::BrokerState::killed},     {"paused", api::BrokerState::paused},
              {"stopped", api::BrokerState::stopped},   {"running", api::BrokerState::running},
              {"starting", api::BrokerState::starting}, {"shutting down", api::BrokerState::shutting_down}};
          return std::ranges::all_of(idSetOf(w[0]), [&](BrokerId id) {
            if (w.value(2).isEmpty() && states.contains(verb) && ui::findBroker(now_, id)->state != states.at(verb)) return false;
            return isAction(w.value(2), [&](const Event& event) {
              const bool is_stop = event.title == "broker.shutting_down"_msg || event.title == "broker.stopped"_msg;
              return event.broker == id && (event.outside || !in_headline_) && (stops ? is_stop : event.title.name() == title);
            });
          });
        });
    rule("automatic rebalance", "Automatic leader rebalance", [this](const Words&) { return newest(isAutomatic) != nullptr; });
    rule("session", "(?:The sessions of )?IDS(?:'s session)? timed out # s after (?:its|their) last heartbeats?",
         [this](const Words& w) {
           Ids fenced;
           for (const Event& event : evidence_.events)
             if (event.kind == EventKind::broker_fenced && inChain(event)) fenced.insert(event.broker);
           return fenced == idSetOf(w[0]) && secs(w[1].toInt()) == now_.brokers.front()->session_timeout;
         });
    rule("session", "Every ISR with broker # waited until its session timed out", [this](const Words& w) {
      return newest([&](const Event& event) { return event.kind == EventKind::broker_fenced && event.broker.v == w[0].toInt(); }) !=
             nullptr;
    });
    rule("new controller", R"((Broker \d+ elected controller, epoch \d+))", [this](const Words& w) {
      return newest([&](const Event& event) { return inChain(event) && ui::text::title(event) == w[0]; }) != nullptr;
    });
    rule("recorded reason", "Cause: (.*)", [this](const Words& w) {
      return newest([&](const Event& event) { return inChain(event) && ui::text::because(event) == w[0]; }) != nullptr;
    });
  }

  void addSummaryRules() {
    const auto sum = [this](std::int64_t api::LedgerView::*field) {
      std::int64_t records = 0;
      for (const api::ProducerView& producer : now_.producers) records += producer.ledger.*field;
      return records;
    };
    rule("totals",
         "Nothing was lost or duplicated|Records so far: # lost, # duplicated(?:, [0-9,]+ sent but not delivered)?(?:, # failed)?",
         [sum](const Words& w) {
           using Ledger = api::LedgerView;
           return w.value(0).toInt() == sum(&Ledger::acked_then_lost) + sum(&Ledger::unconfirmed_lost) &&
                  w.value(1).toInt() == sum(&Ledger::duplicated) && w.value(2).toInt() == sum(&Ledger::failed);
         });
    rule("loss by acks", "Without acks=all, those writes did not wait for followers", [this](const Words&) {
      return std::ranges::any_of(now_.producers,
                                 [](const auto& each) { return each.acks != api::Acks::all && !each.lost.empty(); });
    });
    rule("loss by election", "Unclean election: the new leader does not have them", [this](const Words&) {
      return newest([this](const Event& e) { return e.kind == EventKind::leader_unclean && inChain(e); }) != nullptr;
    });
    rule("loss by last known leader",
         "Kafka elects the last known leader regardless of the unclean setting|The last known leader lacks them, and Kafka elects "
         "it even with unclean elections "
         "off",
         [this](const Words&) {
           return newest([this](const Event& e) {
                    return e.kind == EventKind::leader_unclean && e.knows<fact::Election>()->last_known_leader && inChain(e);
                  }) != nullptr;
         });
    rule(
        "past stall",
        R"((?:Some writes|Writes|Writes mostly|Writes to \d+ partitions?) (?:stopped|had overlapping stalls) for (?:up to )?[\d.]+ s \(.*\))",
        [this](const Words&) {
          return std::ranges::any_of(now_.producers,
                                     [](const auto& each) { return each.longest_ack_wait > secs(1) || each.ledger.failed > 0; });
        });
    rule("no stall", R"(Writes did not stop|Consumers were (?:partly )?stalled for [\d.]+ s \(.*\))", [this](const Words&) {
      return std::ranges::none_of(now_.producers,
                                  [this](const auto& each) { return now_.now - each.waits_since.value_or(now_.now) > secs(2); });
    });
  }

  void addNewLeaderRule() {
    rule("elections", "# (?:new leaders?: |leaders elected)(.*)", [this](const Words& w) {
      names_effects_ = true;
      for (const QString& part : w[1].split(", ", Qt::SkipEmptyParts)) {
        if (part.endsWith(" more")) continue;
        const api::PartitionView* partition = named(part.section(' ', 0, 0));
        if (!partition || !electionInChain(*partition) || partition->leader.v != part.section(' ', -1).toInt()) return false;
      }
      return w[0].toInt() == count([this](const api::PartitionView& partition) { return electionInChain(partition) != nullptr; });
    });
  }

  void addIsrRule() {
    rule("ISR change", "(Replicas on |)IDS (left|joined) the ISR of # partitions?", [this](const Words& w) {
      names_effects_ = true;
      std::map<std::pair<TopicPartition, BrokerId>, bool> joined;
      for (const Event& event : evidence_.events) {
        const auto* isr = event.knows<fact::Isr>();
        if (!isr || !partitions_.contains(event.partition) || !inChain(event)) continue;
        for (const auto& broker : now_.brokers)
          if (among(isr->from, broker->id) != among(isr->to, broker->id))
            joined[{event.partition, broker->id}] = among(isr->to, broker->id);
      }
      Ids brokers;
      std::set<TopicPartition> partitions;
      std::size_t replicas = 0;
      for (const auto& [replica, has_joined] : joined) {
        if (has_joined != (w[2] == "joined")) continue;
        ++replicas;
        partitions.insert(replica.first);
        brokers.insert(replica.second);
      }
      return brokers == idSetOf(w[1]) && std::ssize(partitions) == w[3].toInt() &&
             (!w[0].isEmpty() || replicas == brokers.size() * partitions.size());
    });
  }

  void addDivergenceRule() {
    rule("divergent records", "Of # divergent records?: # acknowledged and lost, # that the old leader had not acknowledged",
         [this](const Words& w) {
           std::int64_t divergent = 0;
           for (const auto& [id, partition] : partitions_)
             for (const api::ReplicaView& replica : partition->replicas)
               if (replica.divergent_from.v >= 0) divergent += replica.leo - replica.divergent_from;
           return w[0].toInt() == w[1].toInt() + w[2].toInt() && w[0].toInt() <= divergent;
         });
  }

  void addLossRules() {
    const auto total = [this] {
      std::int64_t lost = 0;
      for (const api::ProducerView& producer : now_.producers)
        lost += producer.ledger.acked_then_lost + producer.ledger.unconfirmed_lost;
      return lost;
    };
    rule("earlier loss", "In total, # records? lost", [total](const Words& w) { return w[0].toInt() == total(); });
    rule("loss", R"(# records? lost(?:, # recovered|, \d+ others? recovered)?(?: \(# lost in this run\))?)",
         [this, total](const Words& w) {
           names_effects_ = tells_loss_ = true;
           const int recovered = w.value(1).toInt();
           const int still_lost = w[0].toInt() - recovered;
           if ((w.size() > 2 ? w[2].toInt() : still_lost) != total()) return false;
           std::int64_t lost = 0;
           std::int64_t back = 0;
           for (const Event& event : evidence_.events) {
             if (event.kind == EventKind::records_lost && inChain(event)) lost += event.count;
             if (event.kind == EventKind::records_back && lost > 0) back += event.count;
           }
           // Only the snapshot counts what a deposed leader acknowledges after the first such record.
           std::int64_t missing = 0;
           for (const api::LostCount& partition : now_.lost)
             if (chainHas(EventKind::records_lost, *partitions_.at(partition.partition))) missing += partition.records;
           return still_lost <= missing && recovered <= back && w[0].toInt() >= lost;
         });
  }

  /// The words are the broker, the partition and, if it is named, the replica list.
  bool electionHolds(const QString& broker, const QString& name, const QString& list,
                     const std::function<bool(const Event&, const fact::Election&)>& reason) const {
    const api::PartitionView* partition = named(name);
    const Event* event = partition ? electionInChain(*partition) : nullptr;
    if (!event) return false;
    const fact::Election& election = *event->knows<fact::Election>();
    return election.to.v == broker.toInt() && (list.isEmpty() || idListOf(list) == election.replicas) && reason(*event, election);
  }

  void addElectionRules() {
    rule("replica list",
         R"(Broker # was the first (remaining in-sync replica|in-sync replica that was available) in the list ([\d, ]+) of (\S+))",
         [this](const Words& w) {
           return electionHolds(w[0], w[3], w[2], [&w](const Event&, const fact::Election& e) {
             const auto first = std::ranges::find_if(e.replicas, [&e](BrokerId id) { return id != e.from && among(e.isr, id); });
             return among(e.isr, e.to) && (*first == e.to) == w[1].startsWith("remaining");
           });
         });
    rule("preferred leader", R"(Broker # is the preferred leader of (\S+), because it is first in the list ([\d, ]+))",
         [this](const Words& w) {
           return electionHolds(w[0], w[1], w[2], [this](const Event& event, const fact::Election& e) {
             return e.replicas.front() == e.to && &firstCause(event) == &event;
           });
         });
    rule("unclean",
         R"(Unclean election: broker # was out of sync, but is the first available replica in the list ([\d, ]+) of (\S+))",
         [this](const Words& w) {
           return electionHolds(w[0], w[2], w[1],
                                [](const Event& event, const fact::Election&) { return event.kind == EventKind::leader_unclean; });
         });
    rule("ELR", R"(The ISR of (\S+) was empty, so broker #, an eligible leader replica \(ELR\), was elected)",
         [this](const Words& w) {
           return electionHolds(w[1], w[0], {},
                                [](const Event&, const fact::Election& e) { return !among(e.isr, e.to) && among(e.elr, e.to); });
         });
    rule(
        "last known leader",
        R"(The ISR and the ELR of (\S+) were empty, so broker #, the last known leader, was elected regardless of the unclean setting)",
        [this](const Words& w) {
          return electionHolds(w[1], w[0], {}, [](const Event&, const fact::Election& e) { return e.last_known_leader; });
        });
    rule("return", R"(Broker # was still in the ISR of (\S+), so it was elected when it returned)", [this](const Words& w) {
      return electionHolds(w[0], w[1], {},
                           [](const Event&, const fact::Election& e) { return e.from == kNoBroker && among(e.isr, e.to); });
    });
  }

  void addOutageRules() {
    const auto outage = [this](const Words& w) {
      const PartitionTest state = w[2] == "offline" ? isOffline : w[2] == "unreachable" ? isUnreachable : rejectsWrites;
      const int caused = count([&](const api::PartitionView& partition) {
        if (!state(partition)) return false;
        if (w[2] == "offline") return chainHas(EventKind::leader_none, partition);
        if (w[2] == "unreachable")
          return newest([&](const Event& e) {
                   return e.broker == partition.leader && e.tone != EventTone::good && e.title != "broker.starting"_msg &&
                          (e.kind == EventKind::broker_state || e.kind == EventKind::broker_fenced) && inChain(e);
                 }) != nullptr;
        return chainHas(EventKind::isr_shrunk, partition) ||
               newest([&](const Event& e) {
                 return inChain(e) && e.partition.topic == partition.id.topic &&
                        (e.kind == EventKind::topic_created || ui::text::title(e).contains("min.insync.replicas"));
               }) != nullptr;
      });
      other_outages_ = count(state) - caused;
      if (!w[1].isEmpty()) return caused == 0 && w[0].toInt() == other_outages_;
      return w[0].toInt() == caused || (causes_.empty() && w[0].toInt() == count(state));
    };
    rule("outage", "# (?:partition|leader)s? ()(offline|unreachable|under min ISR)", outage);
    rule("earlier outage", "(Still) (offline|unreachable|under min ISR): # (?:partition|leader)s?", [outage](const Words& w) {
      return outage({w[2], w[0], w[1]});
    });
  }

  void addOutageDetailRules() {
    rule("other outages", "# more from other causes", [this](const Words& w) { return w[0].toInt() == other_outages_; });
    rule("no replica", "No in-sync replica is available", [this](const Words&) { return count(isOffline) > 0; });
    // sim.Promises carries out these three. Here it is enough that the words name replicas that can matter.
    const auto is_eligible = [](const api::ReplicaView& replica) { return replica.in_isr || replica.in_elr; };
    rule("awaited brokers", "A clean election waits for (?:an eligible replica on )?IDS", [this, is_eligible](const Words& w) {
      return std::ranges::includes(replicasWhere(isOffline, is_eligible), idSetOf(w[0]));
    });
    rule("awaited crashed brokers",
         "After an unclean shutdown, Kafka waits for IDS, and then elects the last known leader of # partitions?",
         [this](const Words& w) {
           const auto is_down = [](const api::ReplicaView& replica) { return !replica.online; };
           return w[1].toInt() <= count(isOffline) && std::ranges::includes(replicasWhere(isOffline, is_down), idSetOf(w[0]));
         });
    rule("any replica", "Unclean election is enabled, so any replica that returns first is elected", [this](const Words&) {
      return std::ranges::any_of(now_.topics, [](const auto& topic) { return topic->unclean_enabled; });
    });
    rule("general fact",
         "No replica is eligible, so only an unclean election helps|Changing min ISR makes Kafka forget the eligible replicas",
         [this](const Words&) { return count([](const api::PartitionView& p) { return p.isr.empty() && p.elr.empty(); }) > 0; });
    const auto leads_unreachably = [this](const Words& w) {
      return std::ranges::includes(replicasWhere(isUnreachable, [](const api::ReplicaView& replica) { return replica.leader; }),
                                   idSetOf(w[0]));
    };
    rule("awaited session", "No leader is elected until the session of IDS times out", leads_unreachably);
    rule("awaited sessions", "Each leader on IDS is replaced only when its session times out", leads_unreachably);
    rule("awaited registration", "The old sessions? of IDS must end before (?:it|they) can register again", [this](const Words& w) {
      return std::ranges::all_of(idSetOf(w[0]), [this](const auto id) {
        const auto broker = ui::findBroker(now_, BrokerId{id});
        return broker->state == api::BrokerState::starting && now_.now - broker->last_heartbeat <= broker->session_timeout;
      });
    });
    rule("rejection",
         "(?:Producers with acks=all|New acks=all writes) get NOT_ENOUGH_REPLICAS|Those already in the log wait until "
         "REQUEST_TIMED_OUT",
         [this](const Words&) { return count(rejectsWrites) > 0; });
    const auto is_out = [](const api::ReplicaView& replica) { return !replica.in_isr; };
    rule("small ISR", "The ISR lacks IDS",
         [this, is_out](const Words& w) { return idSetOf(w[0]) == replicasWhere(rejectsWrites, is_out); });
    rule("under-replicated", "# partitions? under-replicated", [this](const Words& w) {
      return w[0].toInt() == count(lacksReplicas) && w[0].toInt() == count([this](const api::PartitionView& p) {
                                                       return lacksReplicas(p) && chainHas(EventKind::isr_shrunk, p);
                                                     });
    });
    rule("incomplete ISR", "The ISRs? of # partitions? lacks? (?:replicas on )?IDS", [this, is_out](const Words& w) {
      return w[0].toInt() == count(lacksReplicas) && idSetOf(w[1]) == replicasWhere(lacksReplicas, is_out);
    });
  }

  const api::ProducerView* producerNamed(const api::Snapshot& snapshot, const std::string& name) const {
    const auto found = std::ranges::find(snapshot.producers, name, &api::ProducerView::name);
    return found == snapshot.producers.end() ? nullptr : &*found;
  }

  /// Whether a record that was waiting a moment ago still waits, for a response or for a follower.
  bool somethingIsStuck() const {
    for (const api::ProducerView& producer : now_.producers)
      if (producer.waits_since && *producer.waits_since <= evidence_.before.now) return true;
    return count([this](const api::PartitionView& partition) {
             const auto earlier = ui::findPartition(evidence_.before, partition.id);
             if (!isServed(partition) || partition.under_replicated) return true;
             if (!earlier || earlier->leader != partition.leader) return false;
             const Offset end = ui::findReplica(*earlier, earlier->leader)->leo;
             return std::ranges::any_of(partition.replicas, [end](const api::ReplicaView& replica) { return replica.leo < end; });
           }) > 0;
  }

  void addWaitRules() {
    rule("preferred check", R"(Preferred leaders wait for the controller's check, in # s \(every 300 s\))", [this](const Words& w) {
      return w[0].toInt() <= 300 &&
             count([](const api::PartitionView& p) { return !p.replicas[0].leader && p.replicas[0].in_isr; }) > 0;
    });
    rule("unclean check", R"(The unclean election waits for the controller's check, in # s \(every 300 s\))",
         [this](const Words& w) {
           return w[0].toInt() <= 300 && count([](const api::PartitionView& p) {
                                           return p.leader == kNoBroker &&
                                                  std::ranges::any_of(p.replicas, &api::ReplicaView::online);
                                         }) > 0;
         });
    rule("idle member", "The ISR keeps IDS on # partitions? where no record is missing", [this](const Words& w) {
      const auto is_idle = [&](const api::ReplicaView& r) { return idSetOf(w[0]).contains(r.broker) && r.in_isr && r.behind == 0; };
      return w[1].toInt() <= count([&](const api::PartitionView& p) { return std::ranges::any_of(p.replicas, is_idle); });
    });
    rule("stale high watermark", "Min ISR is met, but the high watermark of # partitions? moves only with .*",
         [this](const Words& w) {
           const auto waits = [](const api::ReplicaView& r) { return r.leader && r.hw < r.leo; };
           return w[0].toInt() <=
                  count([&](const api::PartitionView& p) { return !p.under_min_isr && std::ranges::any_of(p.replicas, waits); });
         });
    rule("reassignment wait", "The reassignment waits for IDS to join the ISR", [this](const Words& w) {
      const auto is_moving = [](const api::PartitionView& p) { return !p.adding.empty() || !p.removing.empty(); };
      return std::ranges::includes(replicasWhere(is_moving, [](const api::ReplicaView& r) { return !r.in_isr; }), idSetOf(w[0]));
    });
    rule("other acks", "Producers with acks=0 or acks=1 still write(, but consumers cannot read those records yet|)",
         [this](const Words& w) { return w.value(0).isEmpty() == (now_.preset == "2.8"); });
    rule("lagging joiner", "A follower joins the ISR when it reaches the high watermark, even if it still lags",
         [this](const Words&) {
           return !replicasWhere(isServed, [](const api::ReplicaView& r) { return r.in_isr && r.behind > 0; }).empty();
         });
  }

  void addFollowerRules() {
    const auto lags = [](const api::ReplicaView& replica) {
      return (replica.in_isr || replica.awaited_outside_isr) && !replica.leader && replica.behind > 0;
    };
    rule("outside the ISR", "Outside the ISR, a recently caught-up follower still holds back commits", [this](const Words&) {
      const auto waits = [](const api::ReplicaView& r) { return r.leader && r.hw < r.leo; };
      return count([&](const api::PartitionView& p) {
               return p.isr.size() < p.replicas.size() && std::ranges::any_of(p.replicas, waits);
             }) > 0;
    });
    rule("two fetches", "Catching up takes two fetches, so # s each uses up the # s limit", [this](const Words& w) {
      return secs(w[1].toInt()) == now_.lag_time_max && w[0].toInt() * 2 >= w[1].toInt() && count(lacksReplicas) > 0;
    });
    rule("one follower", R"(Broker # is # records? behind, so (\S+) cannot commit (?:them|it))", [this, lags](const Words& w) {
      const api::PartitionView* partition = named(w[2]);
      const api::ReplicaView* replica = partition ? ui::findReplica(*partition, BrokerId{w[0].toInt()}) : nullptr;
      return replica && lags(*replica) && replica->behind == w[1].toInt();
    });
    const auto followers = [this, lags](const Words& w) {
      const Ids ids = idSetOf(w[0]);
      return std::ranges::includes(replicasWhere(isServed, lags), ids) &&
             w[1].toInt() == count([&](const api::PartitionView& partition) {
               return isServed(partition) && std::ranges::any_of(partition.replicas, [&](const api::ReplicaView& replica) {
                        const bool cell_shows_it = replica.status() == api::ReplicaStatus::lagging ||
                                                   replica.status() == api::ReplicaStatus::offline_in_isr;
                        return (cell_shows_it || replica.awaited_outside_isr) && ids.contains(replica.broker);
                      });
             });
    };
    rule("followers", "IDS lags?, so new records are not committed on # partitions?", followers);
    rule("followers", "Commits on # (?:partitions? are delayed by|other partitions? wait for) IDS(?:, still in the ISR)?",
         [followers](const Words& w) {
           return followers({w[1], w[0]});
         });
  }

  void addStallRules() {
    rule("sole copies", "# acknowledged records? exists? (?:only on broker #|on one broker only)", [this](const Words& w) {
      std::int64_t most = 0;
      for (const auto& [id, partition] : partitions_) {
        std::vector<std::int64_t> behind;
        for (const api::ReplicaView& replica : partition->replicas)
          if (replica.behind > 0 || (!w.value(1).isEmpty() && replica.broker.v != w[1].toInt())) behind.push_back(replica.behind);
        if (behind.size() + 1 == partition->replicas.size()) most += std::ranges::min(behind);
      }
      return w[0].toInt() <= most;
    });
    rule("stalled producer", R"(Producer (\S+) is (?:stalled|slow): # records? waiting, for up to .*)",
         [this](const Words& w) { return producerNamed(now_, w[0].toStdString())->unanswered == w[1].toInt(); });
    rule("slow producer", R"(Producer (\S+) is slow: an acknowledgement takes .*)", [this](const Words& w) {
      return now_.now - producerNamed(now_, w[0].toStdString())->acked_at.value_or(Time{}) < secs(1);
    });
    rule("producer error", R"(Producer (\S+) got (\w+))",
         [this](const Words& w) { return producerNamed(now_, w[0].toStdString())->last_error == w[1].toStdString(); });
    rule("slow member", "Each commit waits for IDS, which the ISR still includes", [this](const Words& w) {
      return std::ranges::includes(replicasWhere(isServed, [](const api::ReplicaView& r) { return r.in_isr && !r.leader; }),
                                   idSetOf(w[0]));
    });
    rule("general fact", "Produce requests queue, so their delays add up", [this](const Words&) {
      return std::ranges::any_of(now_.producers,
                                 [](const auto& each) { return each.acks == api::Acks::all && each.unanswered > 1; });
    });
    rule("general fact", "Some acks=all writes have timed out", [this](const Words&) {
      return std::ranges::any_of(now_.producers, [](const auto& each) { return each.retried + each.ledger.failed > 0; });
    });
    rule("reassurance", "All replicas (?:of your topics )?are in sync", [this](const Words&) { return !somethingIsStuck(); });
    rule("general fact",
         "(?:The high watermark waits for every ISR member|acks=all (?:is blocked(?: on the stalled partitions)?|is delayed|gets "
         "REQUEST_TIMED_OUT)|acks=1 continues|A broker can fetch before it registers|"
         "Consumers see (?:nothing new(?: on the stalled partitions)?|those records late)|A follower joins the ISR when it has "
         "caught up with the leader)",
         [](const Words&) { return true; });
    rule("frozen", "The replica on broker # is frozen", [this](const Words& w) {
      return replicasWhere(isServed, [](const api::ReplicaView& replica) { return replica.frozen; })
          .contains(BrokerId{w[0].toInt()});
    });
    rule("other action", R"((?:At ([\d:]+): |)(.*))", [this](const Words& w) {
      return isAction(w[0], [&](const Event& event) {
        const QString title = ui::text::title(event);
        return &firstCause(event) == &event && (w[1] == title || w[1] == "Topic " + title);
      });
    });
  }

  const CaptionEvidence& evidence_;
  const api::Snapshot& now_;
  std::map<QString, int>& uses_;
  std::map<TopicPartition, const api::PartitionView*> partitions_;
  std::vector<Rule> rules_;
  std::set<EventSeq> causes_;
  int other_outages_ = 0;
  bool in_headline_ = true;
  bool names_effects_ = false;
  bool tells_loss_ = false;
};

}  // namespace

QStringList falseSentences(const QString& headline, const QString& explanation, const CaptionEvidence& evidence,
                           std::map<QString, int>& uses) {
  static const QRegularExpression between_sentences("(?<=\\.) ");
  CaptionChecker checker(evidence, uses);
  QStringList wrong;
  for (const QString& line : {headline, explanation}) {
    if (!line.isEmpty() && line.front().isLower()) wrong << "starts in lower case: " + line;
    // The line with the size of the cluster is no sentence.
    for (const QString& sentence : line.split(between_sentences, Qt::SkipEmptyParts))
      if (!sentence.contains(QStringLiteral(" · ")) && !checker.holds(sentence)) wrong << sentence;
    checker.beginExplanation();
  }
  if (!checker.everyCauseHadEffects()) wrong << "a cause had no effect: " + headline;
  return wrong;
}

}  // namespace hw::tests
