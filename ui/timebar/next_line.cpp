#include "ui/timebar/next_line.h"

#include <QFontMetrics>

#include "core/explain/outlook.h"
#include "ui/caption/next_event.h"
#include "ui/caption/word_limit.h"
#include "ui/language/core_text.h"
#include "ui/shared/coming.h"
#include "ui/shared/plain_text.h"
#include "ui/shared/style.h"

namespace hw::ui {

NextLine::NextLine(QWidget* parent) : QPushButton(parent) {
  setProperty("role", "next");
  setAutoDefault(false);
  setFocusPolicy(Qt::TabFocus);
  setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  connect(this, &QPushButton::clicked, this, [this] {
    if (!snapshot_) return;
    const auto ahead = explain::expected_events(*snapshot_);
    if (!ahead.empty()) emit goToBeforeRequested(ahead.front()->at);
  });
}

QSize NextLine::sizeHint() const { return {scaled(300), std::max(scaled(19), fontInfo().pixelSize() * 19 / 13)}; }
QSize NextLine::minimumSizeHint() const { return {scaled(80), sizeHint().height()}; }

void NextLine::apply(const std::shared_ptr<const api::Snapshot>& snapshot) {
  snapshot_ = snapshot;
  const api::Snapshot& s = *snapshot;
  const auto ahead = explain::expected_events(s);
  QString words, tip;
  QStringList shorter;
  if (s.future && !s.future->unknown.empty()) {
    words = tr("No forecast: %1").arg(coreFilled(s.future->unknown, {}));
  } else if (!ahead.empty()) {
    shorter = nextEventForms(s);
    words = shorter.takeFirst();
    tip = coming::all(s);
  }
  setEnabled(!ahead.empty());
  if (tip != toolTip()) setToolTip(tip);
  const QString name = words.isEmpty() ? tr("Next expected event") : words;
  if (name != accessibleName()) setAccessibleName(name);
  if (words == words_) return;
  words_ = words;
  shorter_ = shorter;
  fit();
}

void NextLine::resizeEvent(QResizeEvent* event) {
  QPushButton::resizeEvent(event);
  fit();
}

// The blank rest of the line reaches up to the caption's buttons, and a click that misses one must not move the clock.
bool NextLine::hitButton(const QPoint& position) const {
  return QPushButton::hitButton(position) && position.x() <= fontMetrics().horizontalAdvance(text()) + scaled(12);
}

void NextLine::fit() {
  const int room = width() - scaled(12);
  QString form = words_;
  for (const QString& shorter : std::as_const(shorter_))
    if (fontMetrics().horizontalAdvance(form) > room || wordCount(form) > kCaptionWordsMax / 2) form = shorter;
  const QString shown = fontMetrics().elidedText(escapeMnemonics(form), Qt::ElideRight, room);
  if (shown != text()) setText(shown);
  emit wordsShown(wordCount(shown));
}

}  // namespace hw::ui
