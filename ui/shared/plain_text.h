// Names come from clients and files, and Qt renders any label or tooltip that looks like HTML as HTML. So every QApplication that
// links this file shows labels, message boxes and tooltips as plain text. A label opts in to markup with
// setTextFormat(Qt::RichText), and takes its text from Html. GUI thread.
#pragma once

#include <QPoint>
#include <QString>

#include "ui/shared/html.h"

class QWidget;

namespace hw::ui {

/// The only way to show a tooltip with markup. An empty one hides the tooltip.
void showRichToolTip(QPoint global, const Html& tip, QWidget* widget);

/// For a name in the text of a button, menu or tab, where a single ampersand would mark a mnemonic.
QString escapeMnemonics(QString text);

}  // namespace hw::ui
