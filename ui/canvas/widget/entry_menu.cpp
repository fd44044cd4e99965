#include "ui/canvas/widget/entry_menu.h"

#include <QApplication>
#include <QMenu>
#include <QScreen>
#include <algorithm>

#include "ui/shared/plain_text.h"
#include "ui/shared/style.h"

namespace hw::ui::canvas {

namespace {

/// Shortens a row that would make the menu wider than the screen, as a long reason does in large text.
QString fittedToScreen(const QMenu& menu, const QString& text) {
  constexpr int kNarrowestScreen = 1280;
  constexpr int kMenuPadding = 120;
  const int room = std::max(kNarrowestScreen, menu.screen()->availableGeometry().width()) - scaled(kMenuPadding);
  return QFontMetrics(QApplication::font()).elidedText(text, Qt::ElideRight, room);
}

}  // namespace

void fillMenu(QMenu* menu, const std::vector<MenuEntry>& entries, const std::function<void(const std::vector<Command>&)>& send) {
  menu->setToolTipsVisible(true);
  for (const MenuEntry& entry : entries) {
    const QString text = escapeMnemonics(entry.text);
    if (text.isEmpty()) {
      menu->addSeparator();
    } else if (!entry.why_not.isEmpty()) {
      // The reason is part of the text, because a disabled entry often shows no tooltip.
      QAction* action =
          menu->addAction(escapeMnemonics(fittedToScreen(*menu, entry.text + QStringLiteral("  —  ") + entry.why_not)));
      action->setEnabled(false);
      action->setToolTip(entry.why_not);
    } else if (!entry.children.empty()) {
      fillMenu(menu->addMenu(text), entry.children, send);
    } else if (entry.command) {
      QAction* action = menu->addAction(text);
      action->setCheckable(entry.checked);
      action->setChecked(entry.checked);
      std::vector<Command> commands{*entry.command};
      commands.insert(commands.end(), entry.further.begin(), entry.further.end());
      QObject::connect(action, &QAction::triggered, menu, [send, commands] { send(commands); });
    }
  }
}

}  // namespace hw::ui::canvas
