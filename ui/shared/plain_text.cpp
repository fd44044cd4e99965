#include "ui/shared/plain_text.h"

#include <QCoreApplication>
#include <QEvent>
#include <QLabel>
#include <QPointer>
#include <QToolTip>

namespace hw::ui {
namespace {

/// Qt polishes a widget before it first measures or paints it, and that includes the labels of its own dialogs and tooltips.
class PlainTextFilter : public QObject {
 public:
  using QObject::QObject;

  void showRich(QPoint global, const QString& markup, QWidget* widget) {
    if (tip_ && tip_->textFormat() != Qt::RichText) tip_->hide();
    rich_owner_ = widget;
    next_tip_format_ = Qt::RichText;
    QToolTip::showText(global, markup, widget);
    next_tip_format_ = Qt::PlainText;
  }

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override {
    if (event->type() == QEvent::Polish) {
      if (auto* label = qobject_cast<QLabel*>(watched)) chooseFormat(*label);
    } else if (event->type() == QEvent::ToolTip && watched->isWidgetType() && watched != rich_owner_) {
      // Qt reuses the label of a visible tooltip for the next one, which would inherit its format.
      if (tip_ && tip_->textFormat() == Qt::RichText) tip_->hide();
    }
    return false;
  }

 private:
  void chooseFormat(QLabel& label) {
    if (label.textFormat() != Qt::AutoText) return;
    const bool is_tip = label.windowType() == Qt::ToolTip;
    if (is_tip) tip_ = &label;
    label.setTextFormat(is_tip ? next_tip_format_ : Qt::PlainText);
  }

  QPointer<QLabel> tip_;
  QPointer<QObject> rich_owner_;
  Qt::TextFormat next_tip_format_ = Qt::PlainText;
};

PlainTextFilter* g_plain_text_filter = nullptr;  // The application owns it.

void installPlainTextFilter() {
  g_plain_text_filter = new PlainTextFilter(QCoreApplication::instance());
  QCoreApplication::instance()->installEventFilter(g_plain_text_filter);
}

}  // namespace

// It runs in the application's constructor, so no entry point can leave it out.
Q_COREAPP_STARTUP_FUNCTION(installPlainTextFilter)

void showRichToolTip(QPoint global, const Html& tip, QWidget* widget) {
  if (tip.isEmpty()) {
    QToolTip::hideText();
  } else {
    g_plain_text_filter->showRich(global, tip.toString(), widget);
  }
}

QString escapeMnemonics(QString text) { return text.replace(QLatin1Char('&'), QLatin1String("&&")); }

}  // namespace hw::ui
