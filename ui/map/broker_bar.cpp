#include "ui/map/broker_bar.h"

#include <QAbstractButton>
#include <QApplication>
#include <QKeyEvent>
#include <QPainter>
#include <QSlider>
#include <algorithm>
#include <cmath>
#include <utility>

#include "core/api/source.h"
#include "ui/canvas/layout/broker_buttons.h"
#include "ui/canvas/layout/buttons.h"
#include "ui/canvas/layout/lag_scale.h"
#include "ui/canvas/layout/layout.h"
#include "ui/canvas/paint/paint.h"
#include "ui/language/language.h"
#include "ui/shared/plain_text.h"
#include "ui/shared/style.h"
#include "ui/shared/words.h"

namespace hw::ui {

using canvas::CanvasText;
using canvas::ControlKind;
using canvas::FontRole;

namespace {

void paintFocusFrame(QPainter& painter, const QWidget& widget) {
  canvas::paintBox(painter, canvas::shrunk(widget.rect(), 1), 6, QPen(canvas::toneColor(Tone::focus), 2));
}

}  // namespace

class BrokerBar::Button : public QAbstractButton {
 public:
  explicit Button(BrokerBar* bar) : QAbstractButton(bar), bar_(*bar) {
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
  }

  canvas::Control control;

 protected:
  void paintEvent(QPaintEvent* /*event*/) override {
    QPainter painter(this);
    canvas::Control painted = control;
    painted.rect = rect();
    const canvas::Touch touch = isDown() ? canvas::Touch::pressed : underMouse() ? canvas::Touch::hovered : canvas::Touch::none;
    canvas::Picture picture(bar_.fonts_);
    canvas::drawButton(picture, painted, canvas::brokerButtonWord(painted), isEnabled() ? touch : canvas::Touch::none);
    canvas::paintPicture(painter, picture);
    if (hasFocus()) paintFocusFrame(painter, *this);
  }

  void keyPressEvent(QKeyEvent* event) override {
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) return click();
    QAbstractButton::keyPressEvent(event);
  }

 private:
  const BrokerBar& bar_;
};

class BrokerBar::Slider : public QSlider {
 public:
  explicit Slider(BrokerBar* bar) : QSlider(Qt::Horizontal, bar), bar_(*bar) {
    setRange(0, static_cast<int>(canvas::lagAt(1).ms()));
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
  }

 protected:
  void paintEvent(QPaintEvent* /*event*/) override {
    QPainter painter(this);
    canvas::Picture picture(bar_.fonts_);
    canvas::drawLagSlider(picture, rect(), millis(value()), bar_.snapshot_->lag_time_max, underMouse() || isSliderDown());
    canvas::paintPicture(painter, picture);
    if (hasFocus()) paintFocusFrame(painter, *this);
  }

  void mousePressEvent(QMouseEvent* event) override {
    setSliderDown(event->button() == Qt::LeftButton);
    mouseMoveEvent(event);
  }

  void mouseMoveEvent(QMouseEvent* event) override {
    if (isSliderDown()) setValue(static_cast<int>(canvas::lagFromX(rect(), event->position().x()).ms()));
  }

  void mouseReleaseEvent(QMouseEvent* /*event*/) override { setSliderDown(false); }

  /// The wheel zooms the map.
  void wheelEvent(QWheelEvent* event) override { event->ignore(); }

  void keyPressEvent(QKeyEvent* event) override {
    const bool more = event->key() == Qt::Key_Right || event->key() == Qt::Key_Up;
    if (!more && event->key() != Qt::Key_Left && event->key() != Qt::Key_Down) return QSlider::keyPressEvent(event);
    setValue(static_cast<int>(canvas::lagStep(millis(value()), more ? 1 : -1).ms()));
  }

 private:
  const BrokerBar& bar_;
};

BrokerBar::BrokerBar(QWidget* parent)
    : QWidget(parent), fonts_(font()), power_(new Button(this)), kill_(new Button(this)), lag_(new Slider(this)) {
  hide();
  setTabOrder(parent, power_);
  setTabOrder(power_, kill_);
  setTabOrder(kill_, lag_);
  for (Button* button : {power_, kill_})
    connect(button, &QAbstractButton::clicked, this,
            [this, button] { emit commandRequested(canvas::brokerAction(button->control)); });
  lag_held_.setSingleShot(true);
  lag_held_.setInterval(500);
  // display() replaces these names with ones that include the broker.
  inEveryLanguage(this, [this] {
    if (!isHidden()) return;
    power_->setAccessibleName(CanvasText::tr("Stop"));
    kill_->setAccessibleName(CanvasText::tr("Kill"));
    lag_->setAccessibleName(CanvasText::tr("Lag"));
  });
  connect(&lag_held_, &QTimer::timeout, this, &BrokerBar::showLag);
  // A drag is one command, so that Undo takes it back in one step.
  connect(lag_, &QSlider::sliderReleased, this, &BrokerBar::sendLag);
  connect(lag_, &QSlider::valueChanged, this, [this] { lag_->isSliderDown() ? update() : sendLag(); });
}

QAbstractButton* BrokerBar::powerButton() const { return power_; }

QAbstractButton* BrokerBar::killButton() const { return kill_; }

QSlider* BrokerBar::lagSlider() const { return lag_; }

void BrokerBar::sendLag() {
  lag_held_.start();
  update();
  emit commandRequested(cmd::LagBroker{broker_, millis(lag_->value())});
}

void BrokerBar::showLag() {
  const api::BrokerView* broker = canvas::findBroker(*snapshot_, broker_);
  if (broker == nullptr || lag_->isSliderDown() || lag_held_.isActive()) return;
  const QSignalBlocker blocker(lag_);
  lag_->setValue(static_cast<int>(std::min<std::int64_t>(broker->lag.ms(), lag_->maximum())));
  update();
}

void BrokerBar::describe(QWidget* widget, const canvas::Control& control) {
  // Without this, the focus would leave the map when its button is disabled.
  if (!control.enabled() && widget->hasFocus()) parentWidget()->setFocus();
  widget->setEnabled(control.enabled());
  const QString name = canvas::controlName(*snapshot_, control);
  const QString description = canvas::controlTip(*snapshot_, control).words();
  if (widget->accessibleName() != name) widget->setAccessibleName(name);
  if (widget->accessibleDescription() != description) widget->setAccessibleDescription(description);
}

void BrokerBar::display(std::shared_ptr<const api::Snapshot> snapshot, BrokerId broker, const QRectF& tile) {
  snapshot_ = std::move(snapshot);
  const api::BrokerView* view = canvas::findBroker(*snapshot_, broker);
  const bool visible = view != nullptr && tile.intersects(parentWidget()->rect());
  if (broker != broker_ || !visible) {
    // A key must not act on a broker that the pointer happens to pass.
    if (isAncestorOf(QApplication::focusWidget())) parentWidget()->setFocus();
    lag_held_.stop();
  }
  broker_ = broker;
  if (!visible) return hide();
  const bool paused = view->state == api::BrokerState::paused;
  power_->control = canvas::brokerButton(*view, paused ? ControlKind::pause : ControlKind::power, {});
  kill_->control = canvas::brokerButton(*view, ControlKind::kill, {});
  lag_control_ = {.kind = ControlKind::lag,
                  .target = Selection::ofBroker(broker),
                  .why = api::can_do(snapshot_->source.get(), cmd::LagBroker{broker, {}})};
  for (Button* button : {power_, kill_}) {
    if (const api::WhyNot why = api::can_do(snapshot_->source.get(), canvas::brokerAction(button->control));
        why != api::WhyNot::possible)
      button->control.why = why;
    describe(button, button->control);
  }
  describe(lag_, lag_control_);
  lag_->setVisible(lag_control_.enabled());
  showLag();
  place(*view, tile & QRectF(parentWidget()->rect()));
  show();
  raise();
  update();
}

/// In a wide tile, the buttons are in the header and the slider is above them, so no replica is covered. Otherwise all are in one
/// row at the bottom of the tile, where the healthy replicas are.
void BrokerBar::place(const api::BrokerView& broker, const QRectF& tile) {
  const double row = std::ceil(fonts_.height(FontRole::small)) + 4;
  const double pad = 3;
  const double buttons = canvas::brokerButtonsWidth(broker, fonts_);
  const QString name = CanvasText::tr("Broker %1").arg(broker.id.v);
  const double name_width = std::ceil(fonts_.width(FontRole::small_bold, name)) + 12;
  const double stacked_width = std::min<double>(std::floor(tile.width() - name_width), scaled(230));
  const bool stacked = stacked_width >= scaled(150) && tile.top() >= row + 1 && tile.height() >= 2 * row;
  QRectF frame;
  if (stacked) {
    frame = QRectF(tile.right() - stacked_width, tile.top() - row - 1, stacked_width, 2 * row + pad + 1);
    lag_row_ = QRectF(2 * pad, 1, frame.width() - 4 * pad, row);
  } else {
    frame = QRectF(0, 0, name_width + scaled(170) + buttons + 5 * pad, row + 2 * pad);
    frame.moveBottom(std::max(frame.height(), tile.bottom()));
    frame.moveLeft(std::max(0.0, std::min(tile.left(), parentWidget()->width() - frame.width())));
    lag_row_ = QRectF(name_width + buttons + 3 * pad, pad, scaled(170), row);
  }
  setGeometry(frame.toRect());
  const QRectF last_row(2 * pad, height() - row - pad, stacked ? width() - 3 * pad : name_width + buttons - pad, row);
  const canvas::BrokerButtons placed = canvas::placeBrokerButtons(broker, last_row, fonts_);
  power_->setGeometry(placed.power.toRect());
  kill_->setGeometry(placed.kill.toRect());
  const double label = fonts_.width(FontRole::small, CanvasText::tr("Lag")) + 2;
  const double value = fonts_.width(FontRole::small_bold, QLatin1Char('+') + canvas::durationText(millis(800)));
  lag_->setGeometry(lag_row_.adjusted(label, 0, -value, 0).toRect());
  // The stacked bar covers the state in the tile's header, so it repeats it.
  const QString state =
      canvas::brokerIsUp(broker) ? CanvasText::tr("%n leader(s)", nullptr, broker.leads) : canvas::brokerStateWord(broker);
  const QString caption = stacked ? state : name;
  const double room = placed.power.left() - last_row.left() - pad;
  caption_ =
      textAt(fonts_, FontRole::small_bold, stacked ? canvas::brokerStateTone(broker) : Tone::text,
             fonts_.width(FontRole::small_bold, caption) <= room ? caption : QString(), last_row.left(), last_row.top(), room, row);
}

void BrokerBar::paintEvent(QPaintEvent* /*event*/) {
  QPainter painter(this);
  canvas::paintBox(painter, canvas::shrunk(rect(), 0.5), 6, canvas::toneColor(Tone::selection), canvas::toneColor(Tone::panel));
  canvas::paintText(painter, fonts_, caption_);
  const QString refusal =
      !api::has(*snapshot_, api::Capability::live) ? tr("Not available in a replay") : tr("Only in a simulation");
  const QString label = lag_control_.enabled() ? CanvasText::tr("Lag") : refusal;
  const QRectF& row = lag_row_;
  canvas::paintText(painter, fonts_,
                    textAt(fonts_, FontRole::small, Tone::text_dim, label, row.left(), row.top(), row.width(), row.height()));
  const api::BrokerView* broker = canvas::findBroker(*snapshot_, broker_);
  // The console can set more lag than the slider's maximum.
  const Duration lag = lag_->isSliderDown() || lag_held_.isActive() || broker == nullptr ? millis(lag_->value()) : broker->lag;
  if (!lag_control_.enabled() || lag.us == 0) return;
  canvas::paintText(painter, fonts_,
                    textEndingAt(fonts_, FontRole::small_bold, Tone::trouble, QLatin1Char('+') + canvas::durationText(lag),
                                 row.right(), row.top(), row.width(), row.height()));
}

bool BrokerBar::event(QEvent* event) {
  if (event->type() == QEvent::FontChange) fonts_ = canvas::Fonts(font());
  if (event->type() != QEvent::ToolTip) return QWidget::event(event);
  const auto* help = static_cast<QHelpEvent*>(event);
  const QWidget* child = childAt(help->pos());
  const canvas::Control& control = child == power_ ? power_->control : child == kill_ ? kill_->control : lag_control_;
  showRichToolTip(help->globalPos(), canvas::controlTip(*snapshot_, control), this);
  return true;
}

void BrokerBar::mousePressEvent(QMouseEvent* /*event*/) {
  parentWidget()->setFocus();
  emit selectRequested(Selection::ofBroker(broker_));
}

/// The pointer does not reach the tiles under the bar.
void BrokerBar::mouseMoveEvent(QMouseEvent* event) { event->accept(); }

}  // namespace hw::ui
