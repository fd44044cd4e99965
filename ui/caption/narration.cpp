#include "ui/caption/narration.h"

#include <algorithm>

#include "core/api/source.h"
#include "ui/caption/cause_words.h"
#include "ui/caption/claim_words.h"
#include "ui/caption/word_limit.h"
#include "ui/language/core_text.h"
#include "ui/language/sentences.h"
#include "ui/shared/coming.h"

namespace hw::ui {
namespace {

// An export has no countdown, and must have the same words as the window.
constexpr int kTextWordsMax = kCaptionWordsMax - kCountdownWordsMax;
// A loss or a missing controller matters more than a full list of its causes.
constexpr explain::ClaimKind kLastKeptClaim = explain::ClaimKind::no_controller;

QString inOneLine(const QStringList& sentences) { return withNumbersApart(joinedSentences(sentences)); }

/// Its index in the result of lineForms().
constexpr qsizetype kShortestFormOfBoth = 2;

/// The line in shorter and shorter forms. Those that mention both claims come first.
QStringList lineForms(const explain::Situation& situation, const ClaimWords& words) {
  if (situation.line.empty()) return {situation.headline ? words.detail(*situation.headline) : QString(), QString()};
  QStringList first = words.forms(situation.line.front());
  if (situation.line.size() == 1) return first;
  if (situation.line.back().kind == explain::ClaimKind::error && situation.line.back().clients == situation.line.front().clients) {
    const QString error = QString::fromStdString(situation.line.back().as<explain::claim::Error>().name);
    const auto with_error = [&error](const QString& form) { return CaptionWords::tr("%1: %2.").arg(form.chopped(1), error); };
    return {with_error(first.front()), with_error(first.back()), first.back()};
  }
  const QStringList second = words.forms(situation.line.back(), &situation.line.front());
  return QStringList{inOneLine({first.front(), second.front()}), inOneLine({first.front(), second.back()}),
                     inOneLine({first.back(), second.back()})} +
         first;
}

/// The headline in shorter and shorter forms. It loses its claim before it loses a cause, because the canvas shows the claim too.
QStringList headlineForms(const explain::Situation& situation, const ClaimWords& words, const QStringList& causes) {
  const QString claim = situation.headline ? words.headline(*situation.headline, kNoBroker) : QString();
  const bool keeps_claim =
      situation.headline && situation.headline->kind <= std::max(situation.claims.front().kind, kLastKeptClaim);
  const bool has_subject =
      situation.headline && situation.causes.size() == 1 && causes.size() == 1 &&
      causes.front().startsWith(brokersInCaption({situation.causes.front().event->broker}), Qt::CaseInsensitive);
  QStringList forms{inOneLine(
      causes + QStringList{has_subject ? words.headline(*situation.headline, situation.causes.front().event->broker) : claim})};
  if (!keeps_claim) forms << inOneLine(causes);
  // Some of the causes would claim more than they did, so the last form has none.
  return forms << claim;
}

/// The first headline that leaves room for a line, with the first line that fits beside it.
CaptionText withinLimit(QStringList headline, QStringList line, const explain::Situation& situation) {
  // Failed records are worth more than the end of the headline.
  const bool keeps_both = situation.line.size() > 1 && situation.line.back().kind == explain::ClaimKind::failed;
  const int reserved = wordCount(keeps_both ? line.value(kShortestFormOfBoth, line.back()) : line.back());
  headline.removeDuplicates();
  line.removeDuplicates();
  headline = formsWithin(headline, kTextWordsMax - reserved);
  line = formsWithin(line, kTextWordsMax - wordCount(headline.front()));
  headline.removeAll(QString());
  line.removeAll(QString());
  if (headline.isEmpty()) headline.swap(line);
  if (!headline.isEmpty()) headline.front() = cutToWords(headline.front(), kTextWordsMax - wordCount(line.value(0)));
  return {headline, line, situation.mood};
}

}  // namespace

CaptionText narrate(const api::Snapshot& snapshot, const explain::RecentEvents& recent) {
  return narrate(snapshot, recent, explain::situation_of(snapshot, recent));
}

CaptionText narrate(const api::Snapshot& snapshot, const explain::RecentEvents& recent, const explain::Situation& situation) {
  if (snapshot.brokers.empty()) return {{CaptionWords::tr("No brokers are known yet.")}, {}};
  if (api::is_last_known(snapshot)) {
    return {{CaptionWords::tr("The cluster is unreachable.")},
            {CaptionWords::tr("The canvas shows its last known state.")},
            CaptionText::Mood::alarm};
  }
  const ClaimWords words(snapshot, recent);
  std::vector<explain::NamedCause> causes = situation.causes;
  // An incident that is its own cause is worded once.
  std::erase_if(causes, [&situation](const explain::NamedCause& cause) {
    return situation.headline && situation.headline->kind == explain::ClaimKind::incident &&
           cause.event->seq == situation.headline->event;
  });
  const QStringList headline = headlineForms(situation, words, causeSentences(causes, recent, snapshot));
  if (!headline.front().isEmpty()) return withinLimit(headline, lineForms(situation, words), situation);
  // Without a cause or a change, the first claim of the line is the headline.
  if (situation.line.empty()) return {{words.clusterSize()}, {}};
  const explain::Claim& first = situation.line.front();
  const QStringList rest =
      situation.line.size() > 1 ? words.forms(situation.line.back(), &first) : QStringList{words.detail(first)};
  return withinLimit(words.forms(first), rest + QStringList{QString()}, situation);
}

CaptionText narrate(const api::Caption& caption, const api::Snapshot& snapshot) {
  const QString what = coming::sentence(caption.what);
  QString headline = caption.waits ? CaptionWords::tr("About to happen: %1").arg(what) : startOfLine(what, snapshot);
  if (caption.step > 0) headline = CaptionWords::tr("Step %1 of %2: %3").arg(caption.step).arg(caption.steps).arg(what);
  const api::Coming::Phrase& because = caption.what.because;
  QStringList line;

  if (!because.text.empty()) line << CaptionWords::tr("Cause: %1.").arg(coreFilled(because.text, because.args));
  // These captions have no countdown. A wait must name its cause.
  if (!caption.until && wordCount(headline) + wordCount(line.value(0)) > kCaptionWordsMax) line.clear();
  return {{headline}, line, caption.what.tone >= EventTone::trouble ? CaptionText::Mood::alarm : CaptionText::Mood::notice};
}

}  // namespace hw::ui
