#include "ui/timebar/next_line.h"

#include <QFontMetrics>
#include <utility>

#include "ui/caption/claim_words.h"
#include "ui/language/core_text.h"
#include "ui/shared/coming.h"
#include "ui/shared/style.h"
#include "ui/shared/words.h"

namespace hw::ui {

NextLine::NextLine(QWidget* parent) : QPushButton(parent) {
  setProperty("role", "next");
  setAutoDefault(false);
  setFocusPolicy(Qt::TabFocus);
  setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
  connect(this, &QPushButton::clicked, this, [this] {
    if (countdown_) emit goToBeforeRequested(countdown_->at);
  });
}

QSize NextLine::sizeHint() const {
  const int width = widest_.isEmpty() ? 0 : fontMetrics().horizontalAdvance(widest_) + scaled(12);
  return {width, std::max(scaled(19), fontInfo().pixelSize() * 19 / 13)};
}

QSize NextLine::minimumSizeHint() const { return {0, sizeHint().height()}; }

void NextLine::apply(const std::shared_ptr<const api::Snapshot>& snapshot) {
  snapshot_ = snapshot;
  showCountdown();
}

void NextLine::setCountdown(const std::optional<explain::Countdown>& countdown) {
  if (std::exchange(countdown_, countdown) != countdown) showCountdown();
}

void NextLine::showCountdown() {
  if (!snapshot_) return;
  const api::Snapshot& s = *snapshot_;
  const bool counts = countdown_ && countdown_->at > s.now, is_unknown = !counts && s.future && !s.future->unknown.empty();
  QString words = is_unknown ? tr("No forecast") : QString();
  if (counts) words = countdownWords(countdown_->until, countdown_->at - s.now);
  QString tip = is_unknown ? tr("No forecast: %1").arg(coreFilled(s.future->unknown, {})) : coming::all(s);
  if (counts && countdown_->until == explain::Countdown::Until::isr_shrink && s.isr_check_interval.us > 0)
    tip += QLatin1Char('\n') + tr("The limit is %1 (replica.lag.time.max.ms), and the leader checks it only every %2.")
                                   .arg(canvas::durationText(s.lag_time_max), canvas::durationText(s.isr_check_interval));
  setEnabled(counts);
  if (tip != toolTip()) setToolTip(tip);
  if (words != text()) setText(words);
  const QString name = words.isEmpty() ? tr("Next expected event") : words;
  if (name != accessibleName()) setAccessibleName(name);
  const QString widest = counts ? countdownWords(countdown_->until, millis(800)) : words;
  if (std::exchange(widest_, widest) != widest) updateGeometry();
}

}  // namespace hw::ui
