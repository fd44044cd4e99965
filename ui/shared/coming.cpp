#include "ui/shared/coming.h"

#include <QCoreApplication>
#include <QStringList>

#include "core/base/duration_text.h"
#include "core/explain/outlook.h"
#include "ui/language/core_text.h"

namespace hw::ui::coming {

namespace {

/// The translation context.
class ComingText {
  Q_DECLARE_TR_FUNCTIONS(Coming)
};

// More would not fit on a screen.
constexpr std::size_t kLines = 14;

}  // namespace

QString sentence(const api::Coming& c) {
  if (!c.client_effect.empty() && c.phrases.size() == 1) return coreSaid(c.client_effect);
  QString out;
  for (const api::Coming::Phrase& phrase : c.phrases) {
    const QString words = coreFilled(phrase.text, phrase.args);
    out = out.isEmpty() ? words : ComingText::tr("%1, %2").arg(out, words);
  }
  return out;
}

QString begun(QString sentence) {
  if (!sentence.isEmpty() && !sentence.section(QLatin1Char(' '), 0, 0).contains(QLatin1Char('='))) sentence[0] = sentence[0].toUpper();
  return sentence;
}

QString left(Duration span) {
  // A pause just before an event would otherwise read "in 0 ms".
  const std::int64_t step = span < millis(100) ? 1000 : 100'000;
  return coreSaid(duration_text(span < secs(1) ? micros((span.us + step - 1) / step * step) : span, Precision::measured));
}

QString line(const api::Coming& c, Time now) { return ComingText::tr("in %1: %2").arg(left(c.at - now), sentence(c)); }

QString all(const api::Snapshot& s) {
  const std::vector<const api::Coming*> found = explain::expected_events(s);
  if (found.empty()) return {};
  QStringList out{ComingText::tr("Expected without further actions (click to jump to just before the event):")};
  for (std::size_t i = 0; i < found.size() && i < kLines; ++i) out << line(*found[i], s.now);
  if (found.size() > kLines) out << QStringLiteral("…");
  return out.join(QLatin1Char('\n'));
}

}  // namespace hw::ui::coming
