#include "ui/caption/caption_strip.h"

#include <QBoxLayout>
#include <QEvent>
#include <QLabel>
#include <QPushButton>
#include <QStyle>

#include "ui/language/language.h"
#include "ui/shared/style.h"
#include "ui/widgets/controls.h"

namespace hw::ui {
namespace {

constexpr int kStripHeight = 70;

/// Shows the first form that fits. The tooltip has the longest form if that is not the one shown.
void showLongestForm(QLabel& label, const QStringList& forms) {
  const int width = label.width();
  const QFontMetrics metrics = label.fontMetrics();
  const auto fits = [&](const QString& form) {
    if (!label.wordWrap()) return metrics.horizontalAdvance(form) <= width;
    return metrics.boundingRect(label.rect(), Qt::TextWordWrap, form).height() <= label.height();
  };
  const auto found = std::find_if(forms.begin(), forms.end(), fits);
  const int room = label.wordWrap() ? width * 7 / 4 : width;
  const QString shown = found != forms.end() ? *found : metrics.elidedText(forms.value(forms.size() - 1), Qt::ElideRight, room);
  label.setText(shown);
  label.setToolTip(shown == forms.value(0) ? QString() : forms.value(0));
}

}  // namespace

CaptionStrip::CaptionStrip(QWidget* outlook, QWidget* parent)
    : QWidget(parent),
      headline_(roleLabel({}, "headline", this)),
      explanation_(new QLabel(this)),
      damage_(new DamageLine(this)),
      outlook_(outlook),
      lower_(new QHBoxLayout) {
  setProperty("role", "caption");
  setAttribute(Qt::WA_StyledBackground);
  for (QLabel* label : {headline_, explanation_}) {
    label->setTextFormat(Qt::PlainText);
    label->installEventFilter(this);
  }
  // No text may change the size of the strip or of the window.
  headline_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  explanation_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
  outlook_->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);

  lower_->setSpacing(scaled(6));
  lower_->addWidget(explanation_, 1);
  lower_->addWidget(outlook_);
  for (QPushButton*& each : buttons_) {
    each = new QPushButton(this);
    each->setAutoDefault(false);
    each->setFocusPolicy(Qt::TabFocus);
    each->hide();
    lower_->addWidget(each);
  }
  setRole(button(Button::proceed), "primary");
  setRole(button(Button::balance), "primary");
  setRole(button(Button::next_step), "primary");
  auto* rows = new QVBoxLayout(this);
  rows->setContentsMargins(scaled(16), scaled(3), scaled(10), scaled(3));
  rows->setSpacing(0);
  auto* upper = new QHBoxLayout;
  upper->addWidget(headline_, 1);
  upper->addWidget(damage_);
  rows->addLayout(upper);
  rows->addLayout(lower_, 1);

  inEveryLanguage(this, [this] {
    setAccessibleName(tr("Caption"));
    button(Button::proceed)->setText(tr("Continue"));
    button(Button::proceed)->setToolTip(tr("Continue (Space)"));
    button(Button::skip)->setText(tr("Skip ahead"));
    button(Button::skip)->setToolTip(tr("Runs the simulation to the end of this wait"));
    button(Button::elect)->setText(tr("Elect now"));
    button(Button::elect)->setToolTip(tr("Runs the election at once, as kafka-leader-election does"));
    button(Button::balance)->setText(tr("Balance"));
    button(Button::balance)->setToolTip(tr("Spreads replicas and leaders evenly, with the fewest moves"));
    button(Button::throttle)->setText(tr("Throttle"));
    button(Button::cancel_operation)->setText(tr("Cancel"));
    button(Button::why)->setText(tr("Why?"));
    button(Button::forecast)->setText(tr("Show the forecast"));
    button(Button::previous_step)->setText(tr("Back"));
    button(Button::previous_step)->setToolTip(tr("Previous step (Left)"));
    button(Button::next_step)->setText(tr("Next"));
    button(Button::next_step)->setToolTip(tr("Next step (Right). Space plays the rest."));
    button(Button::stop_following)->setText(tr("Close"));
    button(Button::replay)->setText(tr("Replay"));
    button(Button::back)->setText(tr("Back to my cluster"));
    button(Button::exit_presentation)->setText(tr("Exit presentation"));
    for (QPushButton* each : buttons_) each->setAccessibleName(each->text().isEmpty() ? tr("Try another setting") : each->text());
  });
  restyle();
}

void CaptionStrip::nameOtherSetting(const QString& label) const {
  QPushButton* other = button(Button::other_setting);
  if (other->text() == label) return;
  other->setText(label);
  if (!label.isEmpty()) other->setAccessibleName(label);
}

void CaptionStrip::restyle() {
  damage_->restyle();
  explanation_->ensurePolished();
  setFixedHeight(std::max(scaled(kStripHeight), kStripHeight * QFontInfo(explanation_->font()).pixelSize() / 13));
  fitTexts();
}

/// In a demo, Continue has a place of its own beside the last buttons, so that those of the result never appear where it was.
void CaptionStrip::placeContinue(bool in_demo) {
  QPushButton* proceed = button(Button::proceed);
  QSizePolicy policy = proceed->sizePolicy();
  if (policy.retainSizeWhenHidden() == in_demo) return;
  policy.setRetainSizeWhenHidden(in_demo);
  proceed->setSizePolicy(policy);
  lower_->removeWidget(proceed);
  lower_->insertWidget(lower_->indexOf(button(in_demo ? Button::back : Button::balance)), proceed);
}

void CaptionStrip::present(const CaptionText& text, bool with_outlook, const std::set<Button>& buttons) {
  const auto has_any = [&buttons](Button first, Button last) { return buttons.lower_bound(first) != buttons.upper_bound(last); };
  for (const Button kept : {Button::skip, Button::why}) {
    QSizePolicy policy = button(kept)->sizePolicy();
    policy.setRetainSizeWhenHidden(has_any(Button::balance, kept) && !buttons.contains(Button::stop_following));
    button(kept)->setSizePolicy(policy);
  }
  for (const Button kept : {Button::previous_step, Button::next_step}) {
    QSizePolicy policy = button(kept)->sizePolicy();
    policy.setRetainSizeWhenHidden(buttons.contains(Button::stop_following));
    button(kept)->setSizePolicy(policy);
  }
  placeContinue(buttons.contains(Button::back));
  for (std::size_t i = 0; i < buttons_.size(); ++i) buttons_.at(i)->setVisible(buttons.contains(static_cast<Button>(i)));
  if (text == text_ && with_outlook == !outlook_->isHidden()) return;
  if (text.mood != text_.mood) {
    static const std::array<const char*, 3> names{"calm", "notice", "alarm"};
    setProperty("mood", QLatin1String(names.at(static_cast<std::size_t>(text.mood))));
    style()->unpolish(this);
    style()->polish(this);
    update();
  }
  text_ = text;
  outlook_->setVisible(with_outlook);
  explanation_->setWordWrap(!with_outlook);
  fitTexts();
}

bool CaptionStrip::eventFilter(QObject* watched, QEvent* event) {
  if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange) fitTexts();
  return QWidget::eventFilter(watched, event);
}

void CaptionStrip::fitTexts() {
  showLongestForm(*headline_, text_.headline);
  showLongestForm(*explanation_, text_.explanation);
}

}  // namespace hw::ui
