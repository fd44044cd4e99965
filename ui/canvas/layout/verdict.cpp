#include "ui/canvas/layout/verdict.h"

#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

// An answer takes that long without anything being wrong.
constexpr Duration kUsualWait = secs(1);
constexpr Duration kLongTransaction = secs(3);  // others come and go too fast for the eye

/// NOT_ENOUGH_REPLICAS as words: that fits a card, and can be broken.
QString errorWords(const std::string& error) { return QString::fromStdString(error).toLower().replace(QLatin1Char('_'), QLatin1Char(' ')); }

}  // namespace

Verdict verdictOf(const api::Snapshot& s, const api::ProducerView& p) {
  // Who was told yes since then has got over it.
  const bool open = !p.last_error.empty() && (!p.acked_at || *p.acked_at <= p.last_error_at);
  const bool news = open && s.now - p.last_error_at < kRefusalIsNews;
  if (news || (!p.running && open)) return {{errorWords(p.last_error)}, Icon::cross, news ? Tone::loss : Tone::text_dim};
  if (!p.running) return {};
  if (p.acks == api::Acks::none) return {{CanvasText::tr("asks for no answer"), CanvasText::tr("no answer asked"), CanvasText::tr("no answer")}, Icon::ring, Tone::text_dim};
  if (p.waits_since && s.now - *p.waits_since > kUsualWait + millis(p.linger_ms)) {
    const QString seconds = QString::number((s.now - *p.waits_since).us / 1000000), count = countText(p.unanswered);
    if (p.unanswered == 0) return {{CanvasText::tr("no answer for %1 s").arg(seconds), CanvasText::tr("no answer yet")}, Icon::hourglass, Tone::notice};
    return {{CanvasText::tr("%1 waiting for %2 s").arg(count, seconds), CanvasText::tr("%1 waiting").arg(count), CanvasText::tr("no answer yet")}, Icon::hourglass, Tone::notice};
  }
  if (p.ledger.acked == 0) return {{CanvasText::tr("no answer yet")}, Icon::ring, Tone::text_dim};
  // Written, and worth nothing yet to who reads committed records.
  if (p.transaction_since && s.now - *p.transaction_since > kLongTransaction)
    return {{CanvasText::tr("yes, but not committed"), CanvasText::tr("not committed")}, Icon::hourglass, Tone::notice};
  if (p.acks == api::Acks::leader) return {{CanvasText::tr("yes: the leader has them"), CanvasText::tr("yes: leader has them"), CanvasText::tr("leader has them")}, Icon::tick, Tone::good};
  return {{CanvasText::tr("yes: the ISR has them"), CanvasText::tr("yes: ISR has them"), CanvasText::tr("ISR has them")}, Icon::tick, Tone::good};
}

}  // namespace hw::ui::canvas
