#include "ui/shell/presenter.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAbstractSlider>
#include <QApplication>
#include <QComboBox>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMainWindow>
#include <QPainter>
#include <QPlainTextEdit>
#include <QSpinBox>
#include <QTextEdit>

#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/theme/theme.h"
#include "ui/map/map_picture.h"
#include "ui/timebar/track.h"

namespace hw::ui {

namespace {

constexpr double kStageScale = 1.3;

/// Covers the window with its own colour until a key or a click.
class Blank : public QWidget {
 public:
  Blank(QWidget* window, Presenter* presenter) : QWidget(window), presenter_(presenter) {
    setAutoFillBackground(true);
    setFocusPolicy(Qt::StrongFocus);
    hide();
  }

 protected:
  void paintEvent(QPaintEvent*) override {
    QPainter painter(this);
    painter.fillRect(rect(), Theme::instance().color(Tone::window));
  }
  void mousePressEvent(QMouseEvent*) override { presenter_->setBlank(false); }

 private:
  Presenter* presenter_;
};

bool takesText(const QWidget* w) {
  if (qobject_cast<const QLineEdit*>(w) || qobject_cast<const QAbstractSpinBox*>(w)) return true;
  if (const auto* box = qobject_cast<const QComboBox*>(w)) return box->isEditable();
  if (const auto* plain = qobject_cast<const QPlainTextEdit*>(w)) return !plain->isReadOnly();
  if (const auto* rich = qobject_cast<const QTextEdit*>(w)) return !rich->isReadOnly();
  return false;
}

/// The widget has a use for the key itself. In full screen page keys are the speaker's wherever the keyboard is.
bool isForWidget(int key, const QWidget* at, bool full_screen) {
  // It scrolls or moves by the page and arrow keys.
  const bool scrolls = qobject_cast<const QAbstractItemView*>(at) || qobject_cast<const QAbstractScrollArea*>(at);
  const bool slides = qobject_cast<const QAbstractSlider*>(at) || qobject_cast<const QComboBox*>(at);
  const bool track = qobject_cast<const TimeTrack*>(at);
  switch (key) {
    case Qt::Key_Space: return qobject_cast<const QAbstractButton*>(at);  // presses that button
    case Qt::Key_PageDown:
    case Qt::Key_PageUp: return !full_screen && (scrolls || slides);
    case Qt::Key_Left:
    case Qt::Key_Right: return scrolls || slides || track || qobject_cast<const MapPicture*>(at);
    case Qt::Key_Plus:
    case Qt::Key_Equal:
    case Qt::Key_Minus: return track;
    default: return false;
  }
}

}  // namespace

Presenter::Presenter(QMainWindow& window, ClusterCanvas& canvas) : QObject(&window), window_(window), canvas_(canvas) {
  qApp->installEventFilter(this);
}

Presenter::~Presenter() { qApp->removeEventFilter(this); }

// --- looks ----------------------------------------------------------------------------------------------------------------

bool Presenter::isBlank() const { return blank_ && blank_->isVisible(); }

void Presenter::setBlank(bool blank) {
  if (!blank_) blank_ = new Blank(&window_, this);
  blank_->setAccessibleName(tr("Window blanked. Press any key to restore it."));
  blank_->setGeometry(window_.rect());
  blank_->setVisible(blank);
  if (blank) {
    blank_->raise();
    blank_->setFocus();
  } else {
    canvas_.setFocus();
  }
}

void Presenter::toggleFullScreen() { window_.setWindowState(window_.windowState() ^ Qt::WindowFullScreen); }

double Presenter::scale() const { return large_ ? kStageScale : 1.0; }

void Presenter::setLargeText(bool large) {
  large_ = large;
  emit largeTextChanged();
}

// --- keys -----------------------------------------------------------------------------------------------------------------

bool Presenter::eventFilter(QObject* watched, QEvent* event) {
  if (event->type() == QEvent::Resize && watched == &window_ && blank_) blank_->setGeometry(window_.rect());
  if (event->type() == QEvent::FocusIn) {
    // Returning to the window, or closing a menu, does not change how its control was reached.
    const Qt::FocusReason reason = static_cast<QFocusEvent*>(event)->reason();
    if (reason != Qt::ActiveWindowFocusReason && reason != Qt::PopupFocusReason && reason != Qt::MenuBarFocusReason)
      is_keyboard_focus_ = reason == Qt::TabFocusReason || reason == Qt::BacktabFocusReason || reason == Qt::ShortcutFocusReason;
  }
  if (event->type() == QEvent::MouseButtonPress) is_keyboard_focus_ = false;
  if (event->type() != QEvent::KeyPress) return false;
  auto* widget = qobject_cast<QWidget*>(watched);
  // Only keys that go to a widget of this window, and only once: not again for each parent they are handed up to.
  if (!widget || widget->window() != &window_ || QApplication::activePopupWidget() || QApplication::activeModalWidget()) return false;
  const auto* focus = QApplication::focusWidget();
  if (focus && focus != widget) return false;
  const auto* key = static_cast<QKeyEvent*>(event);
  // The canvas uses these itself while it shows a keyboard mark; what it leaves comes to takeLeftKey.
  if (widget == &canvas_ && !isBlank() && !window_.isFullScreen())
    for (const int own : {Qt::Key_Left, Qt::Key_Right, Qt::Key_Space, Qt::Key_Escape})
      if (key->key() == own) return false;
  return take(*key, widget);
}

bool Presenter::takeLeftKey(const QKeyEvent& key) {
  // Only what the canvas left; a table's or line edit's own keys stay without effect where those had no use for them.
  const auto* focus = QApplication::focusWidget();
  return (!focus || focus == &canvas_ || focus == &window_) && take(key, &window_);
}

bool Presenter::take(const QKeyEvent& key, const QWidget* at) {
  const auto modifiers = key.modifiers() & ~(Qt::KeypadModifier | Qt::GroupSwitchModifier);  // AltGr types [ and ] on many layouts.
  if (isBlank() && modifiers == Qt::NoModifier) {
    setBlank(false);
    return true;
  }
  if (modifiers != Qt::NoModifier && modifiers != Qt::ShiftModifier) return false;
  // Space presses only a button that was reached by keyboard, and not while time stands still for something.
  const bool urgent = key.key() == Qt::Key_Space && (canvas_.waits() || !is_keyboard_focus_);
  if (takesText(at) || (!urgent && isForWidget(key.key(), at, window_.isFullScreen()))) return false;
  return press_ && press_(key);
}

}  // namespace hw::ui
