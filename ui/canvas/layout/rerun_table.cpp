#include "ui/canvas/layout/rerun_table.h"

#include <cmath>
#include <set>

#include "core/base/search.h"
#include "ui/language/core_text.h"
#include "ui/shared/cost_words.h"

namespace hw::ui::canvas {
namespace {

class RerunTableLayout {
  Q_DECLARE_TR_FUNCTIONS(RerunTableLayout)

 public:
  RerunTableLayout(const RerunTable& table, ProducerIndex producer, const QRectF& button, const Fonts& fonts, ProducerCard& card)
      : table_(table), target_(Selection::ofProducer(producer)), button_(button), fonts_(fonts), card_(card), y_(button.top()) {}

  double place() {
    if (!table_.is_open) {
      addButton(RerunTable::kToggle, tr("Compare settings"), tr("Reruns your actions with each acks value and each min ISR."), 0,
                1);
      return button_.bottom() + 1;
    }
    const bool is_ready = table_.progress.isEmpty();
    const QString until = wholeSeconds(table_.until);
    const double room = button_.width() * 0.55;
    const QString title = fonts_.first(FontRole::small_bold, {tr("Your actions up to %1").arg(until), until}, room);
    if (is_ready)
      card_.texts.push_back(textAt(fonts_, FontRole::small_bold, Tone::text, title, button_.left(), y_, room, button_.height()));
    if (table_.playing < 0 && is_ready)
      addButton(RerunTable::kUpdate, tr("Update"), tr("Compares again, up to the moment shown."), 0.56, 0.78);
    addButton(RerunTable::kToggle, is_ready ? tr("Close") : tr("Cancel"), tr("Closes the table, and returns to your run."), 0.8, 1);
    y_ += button_.height() + 2;
    if (!is_ready) addText(table_.progress, FontRole::small_bold, Tone::text);
    if (!table_.rows.empty()) addRows();
    if (table_.playing >= 0) {
      addText(tr("This is a rerun. Click its row again to return."), FontRole::small, Tone::accent);
    } else if (table_.was_lucky) {
      const bool has_failed = any_of(table_.rows, [](const auto& row) { return row.acks == "1" && row.result.no_writes_s > 0; });
      addText(has_failed ? tr("acks=1 was lucky so far. It loses records if a leader fails while its followers lag.")
                         : tr("acks=1 loses records if a leader fails while its followers lag."),
              FontRole::small, Tone::notice);
    } else if (is_ready) {
      addText(tr("Click a row to play that run."), FontRole::small, Tone::text_dim);
    }
    if (table_.playing >= 0 || !table_.offers_failure) return y_;
    y_ += 3;
    addButton(RerunTable::kFailure, tr("Try that failure"),
              tr("Acts on your cluster: starts stopped brokers, delays the followers, and kills a leader. Then compares again."), 0,
              1);
    return y_ + button_.height() + 1;
  }

 private:
  enum Column : std::uint8_t { kAcks, kMinIsr, kLatency, kWrites, kReads, kLost };

  void addButton(int value, const QString& label, const QString& help, double from, double to) {
    const QString id = QLatin1String(value == RerunTable::kToggle   ? "reruns"
                                     : value == RerunTable::kUpdate ? "reruns/update"
                                                                    : "reruns/failure");
    const QRectF rect(std::round(button_.left() + from * button_.width()), y_, std::round((to - from) * button_.width()),
                      button_.height());
    addCardButton(card_, {id, ControlKind::rerun, rect, target_, value, false, api::WhyNot::possible, label, help}, label, fonts_);
  }

  void addText(const QString& text, FontRole role, Tone tone) {
    for (const QString& part : fonts_.wrap(role, text, button_.width(), 3)) {
      card_.texts.push_back(textAt(fonts_, role, tone, part, button_.left(), y_, button_.width()));
      y_ = card_.texts.back().rect.bottom();
    }
  }

  void addCell(Column first, Column last, const QStringList& forms, FontRole role, Tone tone) {
    constexpr std::array kEdges{0.0, 0.11, 0.2, 0.46, 0.64, 0.8, 1.0};
    const double left = button_.left() + kEdges.at(first) * button_.width();
    const double room = (kEdges.at(last + 1U) - kEdges.at(first)) * button_.width() - (first <= kMinIsr ? 2 : 4);
    if (fonts_.fitting(role, forms, room).isEmpty()) role = FontRole::tiny;
    const QString text = fonts_.first(role, forms, room);
    card_.texts.push_back(first <= kMinIsr ? textAt(fonts_, role, tone, text, left, y_, room)
                                           : textEndingAt(fonts_, role, tone, text, left + room + 4, y_, room));
  }

  /// Without writes, a consumer has nothing to wait for, so its stalls would look too short.
  bool showsReads(const api::Fared& result) const {
    return table_.has_consumers && (result.reads_end_stalled || !result.ends_stalled);
  }

  void addRows() {
    if (table_.has_several_producers) addText(tr("Rows apply to all producers together."), FontRole::small_bold, Tone::text);
    const QStringList headings{QStringLiteral("\nacks"), QStringLiteral("min\nISR"), tr("Latency\np50 / p99"),
                               tr("Without\nwrites"),    tr("Stalled\nreads"),       tr("Lost\nrecords")};
    for (const int line : {0, 1}) {
      for (const Column column : {kAcks, kMinIsr, kLatency, kWrites, kReads, kLost})
        addCell(column, column, {headings[column].section(QLatin1Char('\n'), line, line)}, FontRole::tiny, Tone::text_dim);
      y_ += fonts_.height(FontRole::tiny) - 1;
    }
    y_ = std::ceil(y_) + 2;
    for (int index = 0; const explain::RerunRow& row : table_.rows) addRow(row, index++);
    addText(tr("• current settings   > still stalled   – not comparable"), FontRole::tiny, Tone::text_dim);
    if (any_of(table_.rows, [](const auto& row) { return row.refused.empty() && row.result.refused > 0; }))
      addText(tr("† Some sends failed with an error."), FontRole::tiny, Tone::notice);
    if (any_of(table_.rows, [](const auto& row) { return row.refused.empty() && row.result.undelivered > 0; }))
      addText(tr("‡ Includes sent records that no broker has yet."), FontRole::tiny, Tone::notice);
    if (table_.has_several_stalls)
      addText(tr("Each time is the sum of all stalls, partial ones too."), FontRole::tiny, Tone::text_dim);
    std::set<std::size_t> stalled;
    bool has_partial_reads = false;
    for (const explain::RerunRow& row : table_.rows) {
      if (row.result.stalls_are_partial) stalled.insert(row.result.stalled_partitions);
      has_partial_reads = has_partial_reads || (showsReads(row.result) && row.result.read_stalls_are_partial);
    }
    if (stalled.size() == 1 && !stalled.contains(0) && !has_partial_reads)
      addText(tr("* Not all writes: at most %n partition(s) at a time.", nullptr, static_cast<int>(*stalled.begin())),
              FontRole::small_bold, Tone::text);
    else if (!stalled.empty() || has_partial_reads)
      addText(tr("* Not all partitions, or not all of that time."), FontRole::small_bold, Tone::text);
    y_ += 2;
  }

  void addRow(const explain::RerunRow& row, int index) {
    const QRectF rect(button_.left() - 5, y_, button_.width() + 10, std::ceil(fonts_.height(FontRole::small)) + 1);
    if (table_.playing < 0 ? row.is_own_run : table_.playing == index)
      card_.indicators.chips.push_back({.rect = rect, .tone = Tone::accent});
    const QString acks = QString::fromStdString(row.acks);
    QString min_isr = QString::number(row.first_min_isr);
    if (row.last_min_isr > row.first_min_isr) min_isr += QStringLiteral("\u2013%1").arg(row.last_min_isr);
    QString name = acks.isEmpty() ? tr("Your run") : tr("acks=%1, min ISR %2").arg(acks, min_isr);
    const Tone tone = row.has_current_settings ? Tone::accent : Tone::text;
    if (acks.isEmpty()) {
      addCell(kAcks, kMinIsr, {name}, FontRole::small_bold, tone);
    } else {
      addCell(kAcks, kAcks, {row.has_current_settings ? acks + QStringLiteral(" \u2022") : acks}, FontRole::small_bold, tone);
      addCell(kMinIsr, kMinIsr, {min_isr}, FontRole::small_bold, tone);
    }
    if (row.has_current_settings) name = tr("%1 (current settings)").arg(name);
    if (row.refused.empty())
      addResult(row.result);
    else
      addCell(kLatency, kLost, {tr("An action was rejected")}, FontRole::small, Tone::text_dim);
    const QString id =
        acks.isEmpty() ? QStringLiteral("reruns/own") : QStringLiteral("reruns/%1/%2").arg(acks).arg(row.first_min_isr);
    card_.buttons.push_back({id, ControlKind::rerun, rect, target_, index, false, api::WhyNot::possible, name,
                             row.refused.empty() ? details(row.result) : coreSaid(row.refused)});
    y_ = rect.bottom();
  }

  static Duration ofMillis(double value) { return micros(std::llround(value * 1000)); }
  static QString count(double records) { return countText(std::llround(records)); }

  void addStall(Column column, double seconds, bool continues, bool is_partial) {
    const QString form = QLatin1String(continues ? ">%1" : "%1") + QLatin1String(is_partial ? "*" : "");
    const QString whole = form.arg(CostWords::seconds(secs(static_cast<std::int64_t>(seconds))));
    addCell(column, column,
            {form.arg(CostWords::seconds(ofMillis(seconds * 1000))), whole, QString(whole).remove(QLatin1Char(' '))},
            continues ? FontRole::small_bold : FontRole::small, continues ? Tone::loss : Tone::text);
  }

  void addResult(const api::Fared& result) {
    const QString median = CostWords::latency(ofMillis(result.p50_ms));
    const QString both = median + QStringLiteral(" / ") +
                         (explain::has_p99(result) ? CostWords::latency(ofMillis(result.p99_ms)) : QStringLiteral("\u2013"));
    const QString tight = QString(both).replace(QLatin1String(" / "), QLatin1String("/"));
    const QStringList latency{
        both, tight,
        QString(tight).replace(QLatin1String(" ms/"), QLatin1String(tight.endsWith(QLatin1String(" ms")) ? "/" : " ms/")),
        QStringLiteral("p50 ") + median, median};
    const QString other = result.acked > 0 ? QStringLiteral("\u2013 / \u2013") : CanvasText::tr("no acks");
    addCell(kLatency, kLatency, explain::has_median(result) ? latency : QStringList{other}, FontRole::small, Tone::text);
    addStall(kWrites, result.no_writes_s, result.ends_stalled, result.stalls_are_partial);
    if (showsReads(result))
      addStall(kReads, result.no_reads_s, result.reads_end_stalled, result.read_stalls_are_partial);
    else
      addCell(kReads, kReads, {QStringLiteral("\u2013")}, FontRole::small, Tone::text);
    const QString lost = count(result.lost + result.lost_unconfirmed);
    const QString mark = result.refused > 0 ? QStringLiteral("\u2020") : QString();
    if (result.undelivered > 0) {
      const QString missing = count(result.lost + result.lost_unconfirmed + result.undelivered);
      return addCell(kLost, kLost, {missing + mark + QStringLiteral("\u2021")}, FontRole::small_bold, Tone::notice);
    }
    if (result.lost + result.lost_unconfirmed == 0)
      return addCell(kLost, kLost, {lost + mark}, FontRole::small, mark.isEmpty() ? Tone::text : Tone::notice);
    const QString named = result.lost == 0               ? tr("%1 sent").arg(lost)
                          : result.lost_unconfirmed == 0 ? tr("%1 acked").arg(lost)
                                                         : lost;
    addCell(kLost, kLost, {named + mark, lost + mark}, FontRole::small_bold, Tone::loss);
  }

  static QString details(const api::Fared& result) {
    const QString counts = tr("%1 acked but lost, %2 sent with acks=0 but lost, %3 failed, %4 duplicated, %5 waiting.")
                               .arg(count(result.lost), count(result.lost_unconfirmed), count(result.refused), count(result.twice),
                                    count(result.waiting));
    const QString stall = result.ends_stalled ? tr("Stalls of one or more partitions cover %1, and the last one continues.")
                                              : tr("Stalls of one or more partitions cover %1.");
    return result.no_writes_s > 0 ? counts + QLatin1Char(' ') + stall.arg(CostWords::seconds(ofMillis(result.no_writes_s * 1000)))
                                  : counts;
  }

  const RerunTable& table_;
  const Selection target_;
  const QRectF button_;
  const Fonts& fonts_;
  ProducerCard& card_;
  double y_;
};

}  // namespace

double layoutRerunTable(const RerunTable& table, ProducerIndex producer, const QRectF& button, const Fonts& fonts,
                        ProducerCard& card) {
  return RerunTableLayout(table, producer, button, fonts, card).place();
}

}  // namespace hw::ui::canvas
