#include "ui/lessons/lesson_words.h"

#include <QRegularExpression>
#include <QStringList>

#include "core/explain/lesson_numbers.h"
#include "ui/language/language.h"
#include "ui/shared/html.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"
#include "ui/theme/theme.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

namespace {

/// Names of settings are long. A little smaller they fit the panel; only the longest are broken (what is copied is whole all the same).
constexpr int kCodePixels = 12;
constexpr qsizetype kWhole = 34;

/// What a text left open ends with it, so that a slip of a writer cannot set the rest of the page in code.
Html marked(const QString& plain) {
  const QString mono = QStringLiteral("font-family:'%1'; font-size:%2px").arg(Theme::instance().mono().family()).arg(scaled(kCodePixels));
  Html out;
  QString run;
  bool code = false, bold = false;
  const auto put = [&] {
    if (run.isEmpty()) return;
    Html piece = code && run.size() > kWhole ? breakable(run) : run;
    if (code) piece = tag("span", {{"style", mono}}, piece);
    out += bold ? element("b", piece) : piece;
    run.clear();
  };
  for (qsizetype i = 0; i < plain.size(); ++i) {
    const QChar c = plain[i];
    bool* const turned = c == QLatin1Char('`')                                                                    ? &code
                         : c == QLatin1Char('*') && !code && (bold || plain.indexOf(QLatin1Char('*'), i + 1) > i) ? &bold
                                                                                                                  : nullptr;
    if (turned == nullptr) {
      run += c;
      continue;
    }
    put();
    *turned = !*turned;
  }
  put();
  return out;
}

}  // namespace

QString wordsOf(const api::LessonText& text, const QString& language) {
  return QString::fromStdString(text.of(language.toStdString()));
}

QString richWords(const api::LessonText& text, const QString& language) {
  Html out;
  const QStringList paragraphs = wordsOf(text, language).split(QStringLiteral("\n\n"));
  for (qsizetype i = 0; i < paragraphs.size(); ++i)
    out += tag("p", {{"style", QStringLiteral("margin:%1px 0 0 0; line-height:130%").arg(i == 0 ? 0 : 8)}}, marked(paragraphs[i]));
  return out.toString();
}

QString plainWords(const api::LessonText& text, const QString& language) {
  QString out = wordsOf(text, language);
  out.remove(QLatin1Char('`'));
  out.remove(QLatin1Char('*'));
  out.replace(QStringLiteral("\n\n"), QStringLiteral(" "));
  return out;
}

QString withNumbers(QString words, const api::Snapshot& now, const api::Snapshot* at_pause) {
  static const QRegularExpression place(QStringLiteral("\\{(\\w+) ([^{}]+)\\}(?=( (?:acked |acknowledged )?(?:record|write|leader)s\\b)?)"));
  for (auto found = place.match(words); found.hasMatch(); found = place.match(words)) {
    const auto number = explain::lesson_number(found.captured(1).toStdString(), found.captured(2).toStdString(), now, at_pause);
    QString value = number ? text::number(*number) : QStringLiteral("…");
    if (number && found.captured(1) == QLatin1String("wait")) {
      const std::int64_t tenths = micros(*number).ms() / 100;
      value = tenths == 0 ? QStringLiteral("0 s") : canvas::durationText(millis(tenths * 100));
    }
    // "1 records" loses its s.
    if (number == 1 && found.capturedLength(3) > 0) words.remove(found.capturedEnd(3) - 1, 1);
    words.replace(found.capturedStart(), found.capturedLength(), value);
  }
  return words;
}

QStringList plainParagraphs(const api::LessonText& text, const api::Snapshot& now, const api::Snapshot* at_pause) {
  const QString words = wordsOf(text, Language::instance().name()).remove(QLatin1Char('`')).remove(QLatin1Char('*'));
  return withNumbers(words, now, at_pause).split(QStringLiteral("\n\n"));
}

}  // namespace hw::ui
