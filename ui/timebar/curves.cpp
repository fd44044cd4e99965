#include "ui/timebar/curves.h"

#include <QPainter>
#include <algorithm>

#include "ui/shared/text.h"
#include "ui/shared/words.h"
#include "ui/timebar/bar_marks.h"

namespace hw::ui {

using api::Metric;

std::vector<Curve> Curves::all() {
  using Unit = Curve::Unit;
  return {
      {Metric::under_replicated, "UnderReplicatedPartitions", Unit::number, Tone::notice, true, tr("Partitions whose ISR is smaller than the replication factor. The value is 0 in a healthy cluster.")},
      {Metric::under_min_isr, "UnderMinIsrPartitionCount", Unit::number, Tone::loss, true, tr("Partitions that reject acks=all writes.")},
      {Metric::offline, "OfflinePartitionsCount", Unit::number, Tone::loss, true, tr("Partitions without a leader. Clients cannot read from or write to them.")},
      {Metric::isr_shrinks, "IsrShrinksPerSec", Unit::per_second, Tone::notice, false, tr("Replicas removed from an ISR. A high rate without a broker failure means that followers cannot keep up.")},
      {Metric::elections, "LeaderElectionRateAndTimeMs", Unit::per_second, Tone::leader, false, tr("Leader elections. Each one briefly interrupts the partition's clients.")},
      {Metric::failed_produce, "FailedProduceRequestsPerSec", Unit::per_second, Tone::loss, true, tr("Writes that a broker failed to append to its log. Each attempt counts. Pending writes do not count.")},
      {Metric::produce_p50, "request latency p50", Unit::duration, Tone::acks_all, false, tr("Median time from a batch's first record to the response.")},
      {Metric::produce_p99, "request latency p99", Unit::duration, Tone::acks_all, true, tr("99th percentile of the time from a batch's first record to the response.")},
      {Metric::consumer_lag, "records-lag", Unit::number, Tone::packet_consume, true, tr("Total lag of all groups, in records after the committed offsets.")},
      {Metric::follower_lag, "MaxLag", Unit::number, Tone::in_sync, false, tr("Largest follower lag, in records.")},
  };
}

double Curves::valueOf(const api::Sample& s, const Curve& curve) {
  const auto value = static_cast<double>(s[curve.metric]);
  if (curve.unit == Curve::Unit::duration) return value < 0 ? -1 : value / 1000;
  return curve.unit == Curve::Unit::per_second ? value / std::max(0.001, s.span.seconds()) : value;
}

QString Curves::shown(double value, const Curve& curve) {
  if (value < 0) return QStringLiteral("–");
  if (curve.unit == Curve::Unit::number) return text::number(static_cast<qint64>(value));
  if (curve.unit == Curve::Unit::duration) return canvas::durationText(micros(static_cast<std::int64_t>(value * 1000)));
  return tr("%1/s").arg(QString::number(value, 'f', value == 0 || value >= 100 ? 0 : 1));
}

std::vector<api::Sample> samplesOf(const api::TimeView& time) {
  // From the branch shown back to the first: each gives what came after its own beginning and before the next one left it.
  std::vector<api::Sample> out;
  BranchId id = time.branch;
  Time until{INT64_MAX};
  for (std::size_t guard = 0; guard <= time.branches.size(); ++guard) {
    const api::BranchView* branch = api::branch_in(time, id);
    if (branch == nullptr) break;
    std::vector<api::Sample> own;
    if (branch->metrics) std::copy_if(branch->metrics->begin(), branch->metrics->end(), std::back_inserter(own), [until](const api::Sample& s) { return s.at <= until; });
    out.insert(out.begin(), own.begin(), own.end());
    until = std::min(until, branch->fork);
    id = branch->parent;
  }
  return out;
}

const api::Sample* sampleAt(const std::vector<api::Sample>& samples, Time at) {
  const auto after = std::upper_bound(samples.begin(), samples.end(), at, [](Time t, const api::Sample& s) { return t < s.at; });
  return after == samples.begin() ? nullptr : &*(after - 1);
}

void paintSteps(QPainter& painter, const QPolygonF& points, const QRectF& clip, double base, Tone tone) {
  const QColor fill = toned(tone, 0.16), line = toned(tone);
  for (qsizetype i = 1; i < points.size(); ++i) {
    const QPointF from = points[i - 1].toPoint(), to = points[i].toPoint();
    painter.fillRect(QRectF(from, QPointF(to.x(), base)) & clip, fill);
    painter.fillRect(QRectF(from.x(), from.y() - 1, to.x() - from.x(), 2) & clip, line);
    painter.fillRect(QRectF(to.x(), std::min(from.y(), to.y()), 1, std::abs(to.y() - from.y())) & clip, line);
  }
}

QString csvOf(const std::vector<api::Sample>& samples) {
  const std::vector<Curve> all = Curves::all();
  QString out = QStringLiteral("seconds");
  for (const Curve& c : all) out += QLatin1Char(',') + QLatin1String(c.name);
  out += QLatin1Char('\n');
  for (const api::Sample& s : samples) {
    out += QString::number(static_cast<double>(s.at.us) / 1e6, 'f', 3);
    for (const Curve& c : all) {
      const double value = Curves::valueOf(s, c);
      out += QLatin1Char(',') + (value < 0 ? QString() : QString::number(value, 'g', 6));
    }
    out += QLatin1Char('\n');
  }
  return out;
}

}  // namespace hw::ui
