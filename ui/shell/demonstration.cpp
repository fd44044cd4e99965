#include "ui/shell/demonstration.h"

#include <algorithm>

#include "core/api/source.h"
#include "ui/bridge/key_moments.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/shared/text.h"
#include "ui/shell/outcome_table.h"

namespace hw::ui {

namespace {

constexpr const char* kAcks[] = {"0", "1", "all"};

/// "acks=1", or with a number behind it where earlier ones have that name: their ledgers stay what they are.
std::array<QString, 3> freeNames(const api::Snapshot& s) {
  const auto taken = [&](const QString& name) {
    return std::any_of(s.producers.begin(), s.producers.end(), [&](const api::ProducerView& p) { return text::qs(p.name) == name; });
  };
  for (int n = 1;; ++n) {
    std::array<QString, 3> out;
    for (std::size_t i = 0; i < 3; ++i) out[i] = QStringLiteral("acks-%1").arg(QLatin1String(kAcks[i])) + (n > 1 ? QStringLiteral("-%1").arg(n) : QString());
    if (std::none_of(out.begin(), out.end(), taken)) return out;
  }
}

}  // namespace

Demonstration::Demonstration(HostBridge& bridge, ClusterCanvas& canvas, OutcomeTable& table, QObject* parent)
    : QObject(parent), bridge_(bridge), canvas_(canvas), table_(table), runner_(bridge) {
  connect(&runner_, &ScenarioRunner::ran, this, &Demonstration::ran);
  connect(&runner_, &ScenarioRunner::finished, this, [this](const QString& sentence, bool ok) {
    KeyMoments::of(bridge_).release(*this);
    table_.finish();
    if (!ok) emit messageRequested(sentence);
  });
}

QString Demonstration::title(Accident accident) {
  switch (accident) {
    case Accident::slow_followers: return tr("Followers lag, then the leader fails");
    case Accident::leader_dies: return tr("The leader fails and restarts");
    case Accident::below_min_isr: return tr("Too few replicas are in sync");
  }
  return {};
}

QString Demonstration::script(const api::Snapshot& s, Accident accident, TopicPartition partition, const std::array<QString, 3>& producers) {
  const auto p = findPartition(s, partition);
  if (!p || p->leader.v < 0) return {};
  const QString name = text::qs(p->name), topic = name.section(QLatin1Char('-'), 0, -2);
  QStringList followers, out;
  for (const api::ReplicaView& r : p->replicas)
    if (!r.leader && r.online) followers << QString::number(r.broker.v);
  if (followers.isEmpty()) return {};
  // Their last record is made when the accident has happened: what became of all stays in the picture.
  const int records = accident == Accident::slow_followers ? 25 : 40;
  for (std::size_t i = 0; i < 3; ++i)
    out << QStringLiteral("producer start %1 topic=%2 partition=%3 rate=10/s key=sequence count=%4 acks=%5")
               .arg(producers[i], topic)
               .arg(partition.partition.v)
               .arg(records)
               .arg(QLatin1String(kAcks[i]));
  out << QStringLiteral("advance 2s");
  // One connection carries all partitions between two real brokers: there the whole broker falls behind.
  const bool real = !api::has(s, api::Capability::simulation_commands);
  const auto eachFollower = [&](bool hold) {
    for (const QString& f : followers)
      out << (real ? QStringLiteral("lag broker %1 %2").arg(f, hold ? QStringLiteral("1m") : QStringLiteral("0ms"))
                   : QStringLiteral("%1 replica %2 %3").arg(hold ? QStringLiteral("freeze") : QStringLiteral("thaw"), name, f));
  };
  switch (accident) {
    case Accident::slow_followers:
      eachFollower(true);
      out << QStringLiteral("advance 500ms") << QStringLiteral("kill leader %1").arg(name);
      eachFollower(false);
      out << QStringLiteral("advance 12s");
      break;
    case Accident::leader_dies:
      out << QStringLiteral("kill leader %1").arg(name) << QStringLiteral("advance 12s") << QStringLiteral("start broker %1").arg(p->leader.v)
          << QStringLiteral("advance 8s");
      break;
    case Accident::below_min_isr:
      if (p->min_isr <= 1) out << QStringLiteral("set topic %1 min.insync.replicas=2").arg(topic);
      out << QStringLiteral("drop-below-min-isr %1").arg(name) << QStringLiteral("advance 4s") << QStringLiteral("bring-back")
          << QStringLiteral("advance 10s");
      break;
  }
  return out.join(QLatin1Char('\n')) + QLatin1Char('\n');
}

void Demonstration::run(Accident accident, TopicPartition partition) {
  const auto s = bridge_.current();
  if (s->time.real_clients && api::has(*s, api::Capability::virtual_time)) return emit messageRequested(tr("Real clients are connected and would time out while the simulation is paused."));
  const std::array<QString, 3> names = freeNames(*s);
  const QString lines = script(*s, accident, partition, names);
  if (lines.isEmpty()) return emit messageRequested(tr("The partition needs a running leader and a running follower."));
  if (bridge_.inSandbox()) bridge_.host().tell(&api::Forecasts::set_stops, true);
  else KeyMoments::of(bridge_).hold(*this);
  canvas_.showRecords(partition);
  table_.begin(title(accident), {names.begin(), names.end()});
  QString error;
  if (runner_.startText(title(accident), lines, &error)) return;
  KeyMoments::of(bridge_).release(*this);
  emit messageRequested(error);
}

}  // namespace hw::ui
