#include "ui/shell/panel_bar.h"

#include <QToolButton>

#include "ui/docks/dock.h"
#include "ui/language/language.h"
#include "ui/shell/panels.h"
#include "ui/widgets/builders.h"

namespace hw::ui {

PanelBar::PanelBar(Panels& panels, QWidget* parent) : QWidget(parent) {
  flushRow(this, 0);
  // The first screen has room for three. The others are in the menu.
  const QStringList with_button{QStringLiteral("events"), QStringLiteral("console"), QStringLiteral("inspector")};
  for (Dock* dock : panels.docks()) {
    if (!with_button.contains(dock->objectName())) continue;
    QToolButton* button = addButton();
    button->setObjectName(QStringLiteral("open.") + dock->objectName());
    button->setCheckable(true);
    const auto show_title = [button](const QString& title) {
      button->setText(title);
      button->setAccessibleName(tr("Show or hide the %1 panel").arg(title));
    };
    show_title(dock->windowTitle());
    connect(dock, &QWidget::windowTitleChanged, button, show_title);
    connect(dock, &QDockWidget::visibilityChanged, button, &QToolButton::setChecked);
    connect(button, &QToolButton::clicked, dock, [&panels, dock](bool open) {
      if (open) return panels.goTo(*dock->widget());
      dock->close();
    });
  }
  more_ = addButton();
  more_->setPopupMode(QToolButton::InstantPopup);
  inEveryLanguage(this, [this] { setButtonText(more_, tr("All panels")); });
}

QToolButton* PanelBar::addButton() {
  auto* button = new QToolButton(this);
  button->setProperty("role", "panel");
  button->setFocusPolicy(Qt::TabFocus);
  layout()->addWidget(button);
  return button;
}

}  // namespace hw::ui
