#include "ui/demos/demo_scripts.h"

#include <QCoreApplication>

#include "ui/caption/stalls.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"

namespace hw::ui {
namespace {

using Then = DemoStep::Then;

/// The producer with these acks. A demo has at most one of each kind.
api::ProducerView producerWith(const api::Snapshot& snapshot, api::Acks acks) {
  for (const api::ProducerView& producer : snapshot.producers)
    if (producer.acks == acks) return producer;
  return {};
}

std::int64_t lostWith(const api::Snapshot& snapshot, api::Acks acks) {
  const api::LedgerView ledger = producerWith(snapshot, acks).ledger;
  return ledger.acked_then_lost + ledger.unconfirmed_lost;
}

/// How long the oldest unacknowledged record of the acks=all producer has waited.
QString longestWait(const api::Snapshot& snapshot) {
  const Duration wait = snapshot.now - producerWith(snapshot, api::Acks::all).waits_since.value_or(snapshot.now);
  return wait < millis(100) ? QStringLiteral("0 s") : canvas::durationText(millis(wait.ms() / 100 * 100));
}

/// How many records of the demo's first partition the broker lacks.
int recordsBehind(const api::Snapshot& snapshot, BrokerId broker) {
  const auto topic = firstUserTopic(snapshot);
  const api::ReplicaView* replica = topic ? findReplica(*topic->partitions.front(), broker) : nullptr;
  return replica ? text::plural(replica->behind) : 0;
}

int leadersMoved(const DemoRun& run) {
  int moved = 0;
  if (const auto topic = firstUserTopic(run.at_pause))
    for (const auto& before : topic->partitions)
      if (const auto after = findPartition(run.now, before->id)) moved += after->leader != before->leader;
  return moved;
}

CaptionText demoCaption(const QString& headline, const QString& explanation, bool alarm = false) {
  return {{headline}, {explanation}, alarm ? CaptionText::Mood::alarm : CaptionText::Mood::notice};
}

class DemoScripts {
  Q_DECLARE_TR_FUNCTIONS(DemoScripts)

 public:
  static DemoScript leaderFailover(bool controlled) {
    DemoScript script;
    script.setup = QStringLiteral(
        "cluster brokers=3\n"
        "topic create orders partitions=6 replication=3 min.insync.replicas=2\n"
        "producer start checkout topic=orders rate=10/s key=sequence acks=all\n"
        "advance 2s\n");
    script.steps.push_back(
        {"", Then::play, secs(4), 4, [](const DemoRun&) {
           return demoCaption(
               tr("Leader failover: each broker leads two partitions."),
               tr("Demo cluster: 3 brokers, replication factor 3, one producer with acks=all. Your cluster is kept."));
         }});
    if (controlled) {
      script.steps.push_back({"stop broker 2", Then::play_to_decisive_event, {}, 3, [](const DemoRun&) {
                                return demoCaption(tr("Broker 2 begins a controlled shutdown."),
                                                   tr("It asks the controller to move its leaders before it stops."));
                              }});
    } else {
      script.steps.push_back(
          {"kill broker 2", Then::play_to_decisive_event, {}, 5, [](const DemoRun&) {
             return demoCaption(
                 tr("Broker 2 killed (SIGKILL). Its leaders are unreachable."),
                 tr("The controller notices only when the session times out (broker.session.timeout.ms). Writes wait."));
           }});
    }
    script.steps.push_back({"", Then::pause, {}, 0, [](const DemoRun&) {
                              return demoCaption(
                                  tr("Paused: the controller is about to replace broker 2's leaders."),
                                  tr("It elects the first remaining in-sync replica in each replica list. Watch the crowns."));
                            }});
    script.steps.push_back({"", Then::play, secs(3), 3, [](const DemoRun& run) {
                              return demoCaption(tr("%n leader(s) moved.", nullptr, leadersMoved(run)),
                                                 tr("The producer refreshes its metadata and sends to the new leaders."));
                            }});
    script.steps.push_back(
        {"", Then::finish, {}, 0, [controlled](const DemoRun& run) {
           return demoCaption(
               tr("Result: %n leader(s) moved. Writes waited %1. Acked records lost: %2.", nullptr, leadersMoved(run))
                   .arg(longestWait(run.at_pause))
                   .arg(lostWith(run.now, api::Acks::all)),
               controlled ? tr("A controlled shutdown moves the leaders first, so producers do not wait for a timeout.")
                          : tr("An in-sync replica replaces a dead leader, but only after the session timeout."));
         }});
    return script;
  }

  static DemoScript followerLag(bool short_limit) {
    DemoScript script;
    script.shows_records = true;
    const int limit_s = short_limit ? 10 : 30;
    script.setup = QStringLiteral(
                       "cluster brokers=3 replica.lag.time.max.ms=%1\n"
                       "topic create orders assignment=0:1:2 min.insync.replicas=2\n"
                       "producer start checkout topic=orders rate=1/s key=sequence acks=all\n"
                       "producer start logs topic=orders rate=2/s key=sequence acks=1\n"
                       "consumer start billing group=billing topic=orders\n"
                       "advance 2s\n")
                       .arg(limit_s * 1000);
    script.steps = {
        {"", Then::play, secs(4), 4,
         [limit_s](const DemoRun&) {
           return demoCaption(
               tr("Follower lag: a record is committed when all three in-sync replicas have it."),
               tr("Demo cluster: 3 brokers, replica.lag.time.max.ms=%1, producers with acks=all and acks=1. Your cluster is kept.")
                   .arg(limit_s * 1000));
         }},
        {"lag broker 2 60s",
         Then::play_to_decisive_event,
         {},
         8,
         [](const DemoRun& run) {
           return demoCaption(
               tr("Broker 2 is %n record(s) behind, but it is still in the ISR.", nullptr, recordsBehind(run.now, BrokerId{2})),
               tr("The high watermark waits for every ISR member. acks=all is blocked, and the consumer sees nothing new. acks=1 "
                  "continues."));
         }},
        {"",
         Then::pause,
         {},
         0,
         [](const DemoRun& run) {
           return demoCaption(
               tr("Paused: broker 2 is about to leave the ISR."),
               tr("It has lagged for more than %1 (replica.lag.time.max.ms), which the leader checks every %2. "
                  "Watch the high watermark.")
                   .arg(canvas::durationText(run.now.lag_time_max), canvas::durationText(run.now.isr_check_interval)));
         }},
        {"", Then::play, secs(4), 4,
         [](const DemoRun&) {
           return demoCaption(
               tr("Broker 2 left the ISR."),
               tr("The high watermark no longer waits for it. The blocked writes are acknowledged, and the consumer catches up."));
         }},
        {"lag broker 2 0",
         Then::play_to_decisive_event,
         {},
         3,
         [](const DemoRun&) {
           return demoCaption(tr("The lag is removed."), tr("Broker 2 joins the ISR when it has caught up with the leader."));
         }},
        {"", Then::play, secs(2), 1,
         [](const DemoRun&) {
           return demoCaption(tr("The lag is removed."), tr("Broker 2 joins the ISR when it has caught up with the leader."));
         }},
        {"", Then::finish, {}, 0, [](const DemoRun& run) {
           return demoCaption(tr("Result: acks=all writes waited %1 for broker 2. Acked records lost: %2.")
                                  .arg(longestWait(run.at_pause))
                                  .arg(lostWith(run.now, api::Acks::all)),
                              tr("A slow follower delays acks=all until it is removed from the ISR."));
         }}};
    return script;
  }

  static DemoScript acks(bool followers_keep_up) {
    DemoScript script;
    script.shows_records = true;
    script.setup = QStringLiteral("cluster brokers=3\ntopic create orders assignment=0:1:2 min.insync.replicas=2\nadvance 1s\n");
    script.steps.push_back(
        {"producer start acks-0 topic=orders rate=2/s key=sequence count=10 acks=0\n"
         "producer start acks-1 topic=orders rate=2/s key=sequence count=10 acks=1\n"
         "producer start acks-all topic=orders rate=2/s key=sequence count=10 acks=all",
         Then::play, millis(2400), 4, [](const DemoRun&) {
           return demoCaption(tr("acks 0 / 1 / all: three producers write to one partition."),
                              tr("Demo cluster: 3 brokers, replication factor 3. Broker 0 is the leader. Your cluster is kept."));
         }});
    if (followers_keep_up) {
      script.steps.push_back({"", Then::play, millis(2400), 4, [](const DemoRun&) {
                                return demoCaption(tr("The followers keep up."),
                                                   tr("Every record is replicated within milliseconds."));
                              }});
    } else {
      script.steps.push_back(
          {"freeze replica orders-0 1\nfreeze replica orders-0 2", Then::play, millis(2400), 5, [](const DemoRun&) {
             return demoCaption(tr("The followers stop fetching."),
                                tr("New records exist only on the leader. acks=1 is acknowledged, and acks=all waits."));
           }});
    }
    script.steps.push_back({followers_keep_up ? "kill broker 0" : "kill broker 0\nthaw replica orders-0 1\nthaw replica orders-0 2",
                            Then::play_to_decisive_event,
                            {},
                            3,
                            [](const DemoRun&) {
                              return demoCaption(tr("The leader is killed."),
                                                 tr("The controller waits for its session to time out."));
                            }});
    script.steps.push_back({"", Then::pause, {}, 0, [](const DemoRun&) {
                              return demoCaption(
                                  tr("Paused: a follower is about to become the leader."),
                                  tr("Any record that only broker 0 has will be missing from the new leader's log."));
                            }});
    script.steps.push_back({"", Then::play, secs(3), 3, [](const DemoRun&) {
                              return demoCaption(tr("The new leader takes over."),
                                                 tr("A producer retries only records that were not acknowledged."));
                            }});
    script.steps.push_back(
        {"", Then::finish, {}, 0, [](const DemoRun& run) {
           const std::int64_t none = lostWith(run.now, api::Acks::none);
           const std::int64_t leader = lostWith(run.now, api::Acks::leader);
           const std::int64_t all = lostWith(run.now, api::Acks::all);
           const std::int64_t lost = none + leader + all;
           const auto lacked = recordsBehind(run.at_pause, BrokerId{1});
           return demoCaption(
               tr("Result: %n record(s) lost: %1 with acks=0, %2 with acks=1, %3 with acks=all.", nullptr, text::plural(lost))
                   .arg(none)
                   .arg(leader)
                   .arg(all),
               lost > 0 ? tr("The new leader lacked %n record(s), %1 of them with acks=all. That producer had no acknowledgement "
                             "yet, so it sent its records again.",
                             nullptr, lacked)
                              .arg(lacked - lost)
                        : tr("acks=0 and acks=1 lose nothing only if the followers happen to be caught up."),
               lost > 0);
         }});
    return script;
  }

  static DemoScript minIsr(bool minimum_of_one) {
    DemoScript script;
    script.shows_records = true;
    const int minimum = minimum_of_one ? 1 : 2;
    script.setup = QStringLiteral(
                       "cluster brokers=3\n"
                       "topic create orders assignment=0:1:2 min.insync.replicas=%1\n"
                       "producer start acks-all topic=orders rate=5/s key=sequence acks=all retries=0 enable.idempotence=false\n"
                       "producer start acks-1 topic=orders rate=5/s key=sequence acks=1\n"
                       "consumer start billing group=billing topic=orders\n"
                       "advance 2s\n")
                       .arg(minimum);
    script.steps = {
        {"", Then::play, millis(4100), 4,
         [minimum](const DemoRun&) {
           return demoCaption(
               tr("Min ISR: three replicas are in sync, and min.insync.replicas=%1.").arg(minimum),
               tr("Demo cluster: 3 brokers, producers with acks=all (no retries) and acks=1, one consumer. Your cluster is kept."));
         }},
        {"stop broker 2", Then::play, secs(4), 4,
         [](const DemoRun&) {
           return demoCaption(tr("Broker 2 shuts down. Two replicas are in sync."), tr("That is enough for both producers."));
         }},
        {"stop broker 1",
         Then::play_to_decisive_event,
         {},
         0.5,
         [](const DemoRun&) { return demoCaption(tr("Broker 1 is stopping."), {}); }},
        {"",
         Then::pause,
         {},
         0,
         [minimum](const DemoRun&) {
           return demoCaption(
               tr("Paused: broker 1 is about to leave the ISR."),
               tr("Only the leader will be in sync, and min.insync.replicas=%1. Watch the producers and the consumer.")
                   .arg(minimum));
         }},
        {"", Then::play, secs(4), 4,
         [minimum_of_one](const DemoRun&) {
           return demoCaption(tr("Only the leader is in sync."),
                              minimum_of_one ? tr("That meets min.insync.replicas, so both producers and the consumer continue.")
                                             : tr("acks=all is rejected. acks=1 is accepted, but the high watermark stops, so the "
                                                  "consumer does not see those records."));
         }},
        {"", Then::finish, {}, 0, [](const DemoRun& run) {
           const auto since_pause = [&run](api::Acks acks, std::int64_t api::LedgerView::*field) {
             return producerWith(run.now, acks).ledger.*field - producerWith(run.at_pause, acks).ledger.*field;
           };
           const std::int64_t rejected = since_pause(api::Acks::all, &api::LedgerView::failed);
           return demoCaption(
               tr("Result: acks=all had %1 writes rejected and %2 accepted. acks=1 had %3 accepted.")
                   .arg(rejected)
                   .arg(since_pause(api::Acks::all, &api::LedgerView::acked))
                   .arg(since_pause(api::Acks::leader, &api::LedgerView::acked)),
               (rejected > 0 ? tr("Under min ISR, acks=all gets NOT_ENOUGH_REPLICAS. acks=1 keeps writing, but consumers wait.")
                             : tr("With min.insync.replicas=1, acks=all can be acknowledged by a single replica.")) +
                   QLatin1Char(' ') + soleCopySentence(run.now),
               rejected > 0);
         }}};
    return script;
  }

  static DemoScript uncleanElection(bool wait_for_leader) {
    DemoScript script;
    script.shows_records = true;
    script.setup = QStringLiteral(
        "cluster brokers=3\n"
        "topic create orders assignment=0:1:2\n"
        "producer start checkout topic=orders rate=2/s key=sequence acks=all\n"
        "advance 1s\n");
    script.steps = {
        {"", Then::play, millis(3200), 3.2,
         [](const DemoRun&) {
           return demoCaption(
               tr("Unclean election: three replicas are in sync."),
               tr("Demo cluster: 3 brokers, min.insync.replicas=1, one producer with acks=all. Your cluster is kept."));
         }},
        // Broker 1 stops last, so that the records it lacks are exactly those that only broker 0 has.
        {"stop broker 2", Then::play, secs(2), 2,
         [](const DemoRun&) { return demoCaption(tr("Broker 2 shuts down. Two replicas are in sync."), {}); }},
        {"stop broker 1", Then::play, secs(4), 4,
         [](const DemoRun&) {
           return demoCaption(tr("Both followers stop."),
                              tr("Broker 0 is the whole ISR, so it acknowledges records that no other broker has."));
         }},
        {"kill broker 0\nstart broker 1",
         Then::play_to_decisive_event,
         {},
         4,
         [](const DemoRun&) {
           return demoCaption(tr("Broker 0 is killed, and broker 1 starts."),
                              tr("Broker 1 is out of sync: it does not have the latest records."));
         }},
        {"", Then::play, secs(1), 1, [](const DemoRun&) { return demoCaption(tr("The partition is offline."), {}, true); }},
        {"", Then::pause, {}, 0, [wait_for_leader](const DemoRun& run) {
           return demoCaption(
               tr("Choice 1, stay offline: %n write(s) waiting, acked records lost: %1.", nullptr,
                  text::plural(producerWith(run.now, api::Acks::all).unanswered))
                   .arg(lostWith(run.now, api::Acks::all)),
               wait_for_leader
                   ? tr("Choice 2 is an unclean election. This time, continue to wait for broker 0 instead.")
                   : tr("Choice 2 is an unclean election: broker 1 leads without the latest records. Continue to see it."),
               true);
         }}};
    if (wait_for_leader) {
      script.steps.push_back({"start broker 0", Then::play, secs(6), 4, [](const DemoRun&) {
                                return demoCaption(tr("Broker 0 returns."),
                                                   tr("It has every acknowledged record, and leads again."));
                              }});
    } else {
      script.steps.push_back({"elect unclean orders-0", Then::play, secs(2), 4, [](const DemoRun&) {
                                return demoCaption(tr("Choice 2: an operator requests the election of broker 1."),
                                                   tr("Writes resume, on a log without the records that only broker 0 has."), true);
                              }});
    }
    script.steps.push_back({"", Then::finish, {}, 0, [wait_for_leader](const DemoRun& run) {
                              const std::int64_t lost = lostWith(run.now, api::Acks::all);
                              const QString headline =
                                  wait_for_leader
                                      ? tr("Result: waiting for broker 0 lost %n acked record(s).", nullptr, text::plural(lost))
                                      : tr("Result: staying offline lost %1 records. The unclean election lost %n acked record(s).",
                                           nullptr, text::plural(lost))
                                            .arg(lostWith(run.at_pause, api::Acks::all));
                              return demoCaption(headline,
                                                 tr("When no in-sync replica is left, you choose between an outage and data loss."),
                                                 lost > 0);
                            }});
    return script;
  }

  struct Names {
    const char* id = "";
    QString title;
    QString short_title;
    QString summary;
    QString usual_setting;
    QString other_setting;
  };

  static Names names(Demo demo) {
    switch (demo) {
      case Demo::leader_failover:
        return {"demo.leader_failover",
                tr("Leader failover"),
                tr("Failover"),
                tr("Demo: a broker dies, and its leaders move"),
                tr("Try a kill (SIGKILL)"),
                tr("Try a controlled shutdown")};
      case Demo::follower_lag:
        return {"demo.follower_lag",
                tr("Follower lag"),
                tr("Lag"),
                tr("Demo: a slow follower leaves the ISR and joins it again"),
                tr("Try %1").arg(QLatin1String("replica.lag.time.max.ms=30000")),
                tr("Try %1").arg(QLatin1String("replica.lag.time.max.ms=10000"))};
      case Demo::acks:
        return {"demo.acks",
                QStringLiteral("acks 0 / 1 / all"),
                QStringLiteral("acks"),
                tr("Demo: which producers lose records when the leader dies"),
                tr("Try followers that lag"),
                tr("Try followers that keep up")};
      case Demo::min_isr:
        return {"demo.min_isr",
                tr("Min ISR"),
                tr("Min ISR"),
                tr("Demo: acks=all is rejected while acks=1 is accepted"),
                tr("Try %1").arg(QLatin1String("min.insync.replicas=2")),
                tr("Try %1").arg(QLatin1String("min.insync.replicas=1"))};
      case Demo::unclean_election:
        return {
            "demo.unclean_election",       tr("Unclean election"),        tr("Unclean"), tr("Demo: stay offline, or lose records"),
            tr("Try an unclean election"), tr("Try waiting for broker 0")};
    }
    return {};
  }
};

}  // namespace

const char* demoId(Demo demo) { return DemoScripts::names(demo).id; }
QString demoTitle(Demo demo) { return DemoScripts::names(demo).title; }
QString demoShortTitle(Demo demo) { return DemoScripts::names(demo).short_title; }
QString demoSummary(Demo demo) { return DemoScripts::names(demo).summary; }
QString demoVariantLabel(Demo demo, bool variant) {
  return variant ? DemoScripts::names(demo).other_setting : DemoScripts::names(demo).usual_setting;
}

DemoScript demoScript(Demo demo, bool variant) {
  switch (demo) {
    case Demo::leader_failover:
      return DemoScripts::leaderFailover(variant);
    case Demo::follower_lag:
      return DemoScripts::followerLag(variant);
    case Demo::acks:
      return DemoScripts::acks(variant);
    case Demo::min_isr:
      return DemoScripts::minIsr(variant);
    case Demo::unclean_election:
      return DemoScripts::uncleanElection(variant);
  }
  return {};
}

}  // namespace hw::ui
