#include "ui/shell/top_bar.h"

#include <QClipboard>
#include <QEvent>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QMenuBar>
#include <QToolTip>
#include <cmath>
#include <utility>

#include "core/api/source.h"
#include "ui/language/language.h"
#include "ui/shared/signs.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

namespace {
// 0.01 to 1000 are five decades, 40 ticks each.
constexpr int kTicksPerDecade = 40;
constexpr int kLastTick = 5 * kTicksPerDecade;

}  // namespace

int TopBar::speedToTick(double factor) {
  const double f = std::clamp(factor, 0.01, 1000.0);
  return static_cast<int>(std::lround((std::log10(f) + 2) * kTicksPerDecade));
}

double TopBar::tickToSpeed(int tick) {
  const double raw = std::pow(10.0, static_cast<double>(std::clamp(tick, 0, kLastTick)) / kTicksPerDecade - 2);
  // Two digits that count: 0.25, 2.5, 250.
  const double unit = std::pow(10.0, std::floor(std::log10(raw) + 1e-9) - 1);
  return std::round(raw / unit) * unit;
}

TopBar::TopBar(QWidget* parent) : QWidget(parent) {
  setProperty("role", "topbar");
  setAttribute(Qt::WA_StyledBackground);
  auto* rows = paddedColumn(this, {6, 0, 10, 4}, 0);
  menu_row_ = new QWidget(this);
  auto* first = flushRow(menu_row_, scaled(8));
  menu_bar_ = new QMenuBar(this);
  first->addWidget(menu_bar_, 1, Qt::AlignVCenter);
  rows->addWidget(menu_row_);
  auto* box = controls_ = new QHBoxLayout;
  box->setSpacing(scaled(6));
  rows->addLayout(box);

  play_ = signButton(Sign::pause, this, Tone::accent);
  play_->setProperty("role", "play");
  step_ = signButton(Sign::step, this);
  box->addWidget(play_);
  // It appears in a pause, and must not move its neighbors then.
  keepRoomWhenHidden(step_);
  box->addWidget(step_);
  speed_ = new QSlider(Qt::Horizontal, this);
  speed_->setRange(0, kLastTick);
  speed_->setSingleStep(4);
  speed_->setPageStep(kTicksPerDecade);
  speed_text_ = new QLabel(this);
  speed_text_->setAlignment(Qt::AlignLeft | Qt::AlignVCenter);
  box->addWidget(speed_);
  box->addWidget(speed_text_);
  clock_ = new QLabel(this);
  box->addWidget(clock_);
  start_over_ = addButton();
  box->addStretch(1);

  demos_label_ = roleLabel({}, "dim", this);
  box->addWidget(demos_label_);
  for (QPushButton*& button : demos_) {
    button = addButton();
    button->setProperty("role", "demo");
    button->setCheckable(true);
  }
  box->addStretch(1);
  lessons_ = addButton();
  present_ = addButton();

  listeners_ = new QWidget(this);
  auto* listen = flushRow(listeners_, scaled(2));
  listen_text_ = roleLabel({}, "dim", listeners_);
  copy_ = signButton(Sign::copy, listeners_, Tone::text_dim);
  listen->addWidget(listen_text_);
  listen->addWidget(copy_);
  // The listeners come and go with demos and lessons; the bar keeps its height.
  keepRoomWhenHidden(listeners_);
  listeners_->hide();
  first->addWidget(listeners_);
  preset_ = roleLabel({}, "dim", this);
  first->addWidget(preset_);
  rerun_ = new QToolButton(this);
  rerun_->setObjectName(QStringLiteral("rerun_with_todays_rules"));
  rerun_->setProperty("role", "link");
  rerun_->hide();
  first->addWidget(rerun_);

  connect(speed_, &QSlider::valueChanged, this, [this](int tick) {
    touched_.restart();
    const double factor = (backwards_ ? -1 : 1) * tickToSpeed(tick);
    showSpeed(factor);
    emit speedChosen(factor);
  });
  connect(copy_, &QToolButton::clicked, this,
          [this] {
            QGuiApplication::clipboard()->setText(copy_->property("servers").toString());
            QToolTip::showText(copy_->mapToGlobal(copy_->rect().bottomLeft()), tr("Copied"), copy_);
          });
  inEveryLanguage(this, [this] { retranslate(); });
  restyle();
}

void TopBar::retranslate() {
  sayPlay();
  setNameAndTip(step_, tr("Step"), tr("Step to the next notable event and pause (Right)"));
  setNameAndTip(speed_, tr("Speed"), tr("Virtual seconds per second: [ slower, ] faster, \\ back to 1×"));
  setNameAndTip(clock_, tr("Virtual time"), real_ ? tr("Wall-clock time") : tr("Virtual time since the cluster started"));
  demos_label_->setText(tr("Demos"));
  for (const Demo demo : kDemos) setNameAndTip(demoButton(demo), demoTitle(demo), demoSummary(demo));
  start_over_->setText(tr("Start over"));
  setNameAndTip(start_over_, start_over_->text(), tr("Start a healthy cluster with the same layout and settings. Undo restores this run."));
  lessons_->setText(tr("Lessons"));
  setNameAndTip(lessons_, tr("Lessons"), tr("Show or hide the lessons (F2)"));
  showPresent();
  setNameAndTip(copy_, tr("Copy the bootstrap servers"), tr("Copy the bootstrap servers"));
  preset_->setAccessibleName(tr("Preset"));
  rerun_->setText(tr("Rerun with today's rules"));
  setNameAndTip(rerun_, rerun_->text(), tr("This run keeps the rules of the release that saved it. Later releases corrected some of them. The file stays as it is."));
  if (auto* overflow = menu_bar_->findChild<QToolButton*>()) overflow->setAccessibleName(tr("Menu"));
  fitTexts();
}

void TopBar::sayPlay() {
  setNameAndTip(play_, paused_ ? tr("Play") : tr("Pause"), paused_ ? tr("Play (Space)") : tr("Pause (Space)"));
}

void TopBar::showPresent() {
  present_->setText(presenting_ ? tr("Exit presentation") : tr("Present"));
  setNameAndTip(present_, present_->text(), tr("Presentation mode: full screen with large text (F5)"));
  present_->setHidden(presenting_ && !narrates_);
}

void TopBar::setInLesson(bool in_lesson, bool narrates) {
  if (in_lesson == in_lesson_ && narrates == narrates_) return;
  in_lesson_ = in_lesson;
  narrates_ = narrates;
  for (QPushButton* demo : demos_) demo->setHidden(narrates);
  showPresent();
  fitTexts();
}

QPushButton* TopBar::addButton() {
  auto* button = new QPushButton(this);
  button->setFocusPolicy(Qt::TabFocus);
  controls_->addWidget(button);
  return button;
}

void TopBar::setPresenting(bool presenting) {
  presenting_ = presenting;
  for (QWidget* widget : std::initializer_list<QWidget*>{menu_row_, lessons_}) widget->setHidden(presenting);
  showPresent();
  step_->setHidden(presenting || !paused_);
  QMargins margins = layout()->contentsMargins();
  margins.setTop(presenting ? margins.bottom() : 0);
  layout()->setContentsMargins(margins);
  fitTexts();
}

void TopBar::showDemo(std::optional<Demo> demo) {
  for (const Demo each : kDemos) demoButton(each)->setChecked(each == demo);
}

void TopBar::restyle() {
  const int side = scaled(16);
  for (auto* b : {play_, step_, copy_}) b->setIconSize(QSize(side, side));
  QFont mono = Theme::instance().mono();
  mono.setPixelSize(scaled(15));
  mono.setBold(true);
  clock_->setFont(mono);
  fitClock();
  speed_text_->setFixedWidth(QFontMetrics(font()).horizontalAdvance(QStringLiteral("0.025×")) + scaled(10));
  fitTexts();
}

/// A label without a fixed size has the whole window laid out again for each new text.
void TopBar::fitClock() {
  const QFontMetrics metrics(clock_->font());
  const int width = std::max(metrics.horizontalAdvance(QStringLiteral("00:00.000")), metrics.horizontalAdvance(clock_->text()));
  clock_->setFixedSize(width + scaled(6), metrics.height() + 2);
}

void TopBar::showSpeed(double factor) {
  speed_text_->setText(text::speed(factor));
  speed_->setAccessibleDescription(text::speed(factor));
}

void TopBar::slower() { speed_->setValue(speed_->value() - kTicksPerDecade / 4); }
void TopBar::faster() { speed_->setValue(speed_->value() + kTicksPerDecade / 4); }
void TopBar::normalSpeed() { speed_->setValue(speedToTick(1)); }

void TopBar::apply(const api::Snapshot& s) {
  if (const bool real = !api::has(s, api::Capability::virtual_time); real != real_) {
    real_ = real;
    replay_ = api::has(s, api::Capability::incident);
    setNameAndTip(clock_, tr("Time"), real_ ? tr("Wall-clock time") : tr("Virtual time since the cluster started"));
    fitTexts();
  }
  // The first screen has nothing to start over from.
  const bool is_untouched = s.cluster == 1 && s.time.acts + s.time.client_writes == 0 && s.time.undo.empty() && s.can_bring_back != api::WhyNot::possible;
  if (std::exchange(is_untouched_, is_untouched) != is_untouched) fitTexts();
  const QString time = text::clock(s.now);
  const bool other_length = time.size() != clock_->text().size();
  clock_->setText(time);
  if (other_length) fitClock();
  // Said where time stands, not with every picture.
  const QString said = real_ ? tr("Time") : s.paused ? tr("Virtual time %1").arg(text::clock(s.now)) : tr("Virtual time");
  if (clock_->accessibleName() != said) clock_->setAccessibleName(said);
  backwards_ = s.speed < 0 && !s.paused;
  if (paused_ != s.paused || play_->property("shown").isNull()) {
    paused_ = s.paused;
    step_->setHidden(menu_row_->isHidden() || !paused_);
    play_->setProperty("shown", true);
    play_->setIcon(signIcon(paused_ ? Sign::play : Sign::pause, Tone::accent));
    sayPlay();
  }
  // A snapshot made before the last change would pull the handle back.
  if (!speed_->isSliderDown() && (!touched_.isValid() || touched_.elapsed() > 400)) {
    const QSignalBlocker blocker(speed_);
    if (tickToSpeed(speed_->value()) != std::abs(s.speed)) speed_->setValue(speedToTick(std::abs(s.speed)));
    showSpeed(s.speed);
  }
  preset_->setText(s.rules.empty() ? tr("Kafka %1").arg(text::qs(s.preset))
                                   : tr("Kafka %1, rules of Highwater %2").arg(text::qs(s.preset), text::qs(s.rules)));
  rerun_->setVisible(!s.rules.empty());
  preset_->setToolTip(tr("Simulates Kafka %1 with seed %2.").arg(text::qs(s.preset)).arg(s.seed));
  const bool had = listeners_->isHidden();
  listeners_->setVisible(!s.listeners.empty());
  // A longer clock or speed may need the room that a button has.
  const auto fit = [&](bool changed) {
    if (changed || layout()->minimumSize().width() > width()) fitTexts();
  };
  if (s.listeners.empty()) return fit(!had);
  QStringList servers, listening;
  for (const auto& l : s.listeners) {
    if (!findBroker(s, l.broker)) continue;
    servers << text::qs(l.address);
    if (l.listening) listening << servers.last();
  }
  if (servers.isEmpty()) servers << text::qs(s.listeners.front().address);
  if (listening.isEmpty()) listening = servers;
  copy_->setProperty("servers", servers.join(QLatin1Char(',')));
  // People type what they see, so a list that leaves brokers out has only those that run.
  constexpr int kShown = 3;
  const auto label = [](const QStringList& list) {
    return (list.size() == 1 ? tr("Bootstrap server: %1") : tr("Bootstrap servers: %1")).arg(list.join(QLatin1Char(',')));
  };
  const QStringList addresses{label(servers.size() <= kShown ? servers : listening.mid(0, kShown)), label(listening.mid(0, 1))};
  fit(std::exchange(addresses_, addresses) != addresses || had);
}

void TopBar::fitTexts() {
  for (const QString& address : std::as_const(addresses_)) {
    listen_text_->setText(address);
    listeners_->updateGeometry();  // else the bar would measure it as it was before it had this text
    menu_row_->layout()->invalidate();
    if (menu_row_->sizeHint().width() + scaled(16) <= width()) break;
  }
  // From roomy to tight; the first that fits is taken.
  for (int tier = 0; tier < 6; ++tier) {
    const bool is_wide = tier < 2 && width() >= scaled(1500);
    for (const Demo demo : kDemos) demoButton(demo)->setText(is_wide ? demoTitle(demo) : demoShortTitle(demo));
    speed_->setFixedWidth(scaled(tier < 1 ? 110 : tier < 4 ? 60 : 30));
    for (QWidget* w : std::initializer_list<QWidget*>{speed_, speed_text_}) w->setVisible((tier < 3 || presenting_) && (!real_ || replay_));
    if (tier == 4) speed_text_->hide();
    demos_label_->setVisible(tier < 3 && !narrates_);
    preset_->setVisible(!real_);
    const bool has_room = !real_ && !in_lesson_ && (tier < 4 || !presenting_) && tier < 5;
    QSizePolicy policy = start_over_->sizePolicy();
    policy.setRetainSizeWhenHidden(has_room);
    start_over_->setSizePolicy(policy);
    start_over_->setVisible(has_room && !is_untouched_);
    controls_->invalidate();
    layout()->invalidate();
    layout()->activate();
    if (width() < 100 || layout()->minimumSize().width() <= width()) return;
  }
}

void TopBar::resizeEvent(QResizeEvent* event) {
  QWidget::resizeEvent(event);
  fitTexts();
}

}  // namespace hw::ui
