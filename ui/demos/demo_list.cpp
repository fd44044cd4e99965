#include "ui/demos/demo_list.h"

#include <QCoreApplication>

namespace hw::ui {
namespace {

class DemoList {
  Q_DECLARE_TR_FUNCTIONS(DemoList)

 public:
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
                QStringLiteral("acks 1 / all"),
                QStringLiteral("acks"),
                tr("Demo: acks=1 loses acknowledged records"),
                tr("Try %1").arg(QLatin1String("acks=1")),
                tr("Try %1").arg(QLatin1String("acks=all"))};
      case Demo::min_isr:
        return {"demo.min_isr",
                tr("Min ISR"),
                tr("Min ISR"),
                tr("Demo: rejected writes cannot be lost"),
                tr("Try %1").arg(QLatin1String("min.insync.replicas=2")),
                tr("Try %1").arg(QLatin1String("min.insync.replicas=1"))};
      case Demo::unclean_election:
        return {
            "demo.unclean_election",       tr("Unclean election"),        tr("Unclean"), tr("Demo: stay offline, or lose records"),
            tr("Try an unclean election"), tr("Try waiting for broker 0")};
      case Demo::rebalance:
        return {"demo.rebalance",
                tr("Rebalance"),
                tr("Rebalance"),
                tr("Demo: a consumer dies, and the others take its partitions"),
                tr("Try a kill (SIGKILL)"),
                tr("Try a clean stop")};
    }
    return {};
  }
};

}  // namespace

const char* demoId(Demo demo) { return DemoList::names(demo).id; }
QString demoTitle(Demo demo) { return DemoList::names(demo).title; }
QString demoShortTitle(Demo demo) { return DemoList::names(demo).short_title; }
QString demoSummary(Demo demo) { return DemoList::names(demo).summary; }
QString demoVariantLabel(Demo demo, bool variant) {
  return variant ? DemoList::names(demo).other_setting : DemoList::names(demo).usual_setting;
}

QString demoPath(Demo demo, bool variant) {
  constexpr std::array<std::array<const char*, 2>, kDemos.size()> kFiles{{{"leader-failover", "leader-failover-controlled"},
                                                                          {"follower-lag", "follower-lag-short-limit"},
                                                                          {"acks", "acks-all"},
                                                                          {"min-isr", "min-isr-1"},
                                                                          {"unclean-election", "unclean-election-wait"},
                                                                          {"rebalance", "rebalance-clean-stop"}}};
  return QStringLiteral(":/demos/%1.hw").arg(QLatin1String(kFiles.at(static_cast<std::size_t>(demo)).at(variant ? 1 : 0)));
}

std::array<FailureScenario, 3> failureScenarios() {
  return {{{"accident.slow_followers", DemoList::tr("Followers lag, then the leader fails"), ":/failures/slow-followers.hw"},
           {"accident.leader_dies", DemoList::tr("The leader fails and restarts"), ":/failures/leader-dies.hw"},
           {"accident.below_min_isr", DemoList::tr("Too few replicas are in sync"), ":/failures/below-min-isr.hw"}}};
}

}  // namespace hw::ui
