#include "ui/shell/panel_bar.h"

#include <QToolButton>
#include <algorithm>

#include "ui/docks/dock.h"
#include "ui/language/language.h"
#include "ui/shell/panels.h"
#include "ui/widgets/builders.h"

namespace hw::ui {

PanelBar::PanelBar(Panels& panels, QWidget* parent) : QWidget(parent) {
  flushRow(this, 0);
  // The buttons that come with the details are at the left, so that the others stay in place.
  for (const QString& name : {QStringLiteral("events"), QStringLiteral("inspector"), QStringLiteral("console")}) {
    Dock* dock = *std::ranges::find(panels.docks(), name, &Dock::objectName);
    QToolButton* button = addButton();
    button->setObjectName(QStringLiteral("open.") + dock->objectName());
    button->setCheckable(true);
    if (name != QLatin1String("console")) with_details_.push_back(button);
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
  details_ = addButton();
  details_->setObjectName(QStringLiteral("details"));
  details_->setCheckable(true);
  inEveryLanguage(this, [this] {
    setButtonText(more_, tr("Panels"));
    setButtonText(details_, tr("Details"));
    details_->setToolTip(tr("Show or hide figures, timers, epochs and the timeline's lanes (O)"));
  });
}

void PanelBar::setShowsDetails(bool on) {
  details_->setChecked(on);
  for (QToolButton* button : with_details_) button->setVisible(on);
}

QToolButton* PanelBar::addButton() {
  auto* button = new QToolButton(this);
  button->setProperty("role", "panel");
  button->setFocusPolicy(Qt::TabFocus);
  layout()->addWidget(button);
  return button;
}

}  // namespace hw::ui
