// Makes the plain Qt widgets and layouts that panels and dialogs set up in the same way. GUI thread.
#pragma once

#include <QBoxLayout>
#include <QDialogButtonBox>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QSpinBox>
#include <QSplitter>

#include "ui/language/language.h"

namespace hw::ui {

/// A layout without margins. A spacing of -1 is that of the style.
QVBoxLayout* flushColumn(QWidget* parent, int spacing = -1);
QHBoxLayout* flushRow(QWidget* parent, int spacing = -1);
/// The margins and the spacing are at scale 1, and go through scaled().
QVBoxLayout* paddedColumn(QWidget* parent, QMargins margins, int spacing = -1);
/// Its content is as wide as the area, and scrolls only up and down.
QScrollArea* makeScrollArea(QWidget* parent);
/// Its parts cannot be collapsed.
QSplitter* makeSplitter(Qt::Orientation orientation, std::initializer_list<QWidget*> parts, QWidget* parent);
void keepRoomWhenHidden(QWidget* widget);

QLabel* wrappingLabel(const QString& text, QWidget* parent);
/// `role` is one of the style sheet, as for roleLabel().
QLabel* wrappingLabel(const QString& text, const char* role, QWidget* parent);
/// The mnemonic in `text` gives the focus to `field`.
QLabel* labelFor(QWidget* field, const QString& text, QWidget* parent);
/// Sets the text, and hides the label while that is empty.
void showOrHide(QLabel* label, const QString& text);
QFont boldFont(QFont font);

/// Sets the accessible name and the tooltip.
void setNameAndTip(QWidget* widget, const QString& name, const QString& tip);
/// Sets the text and the accessible name.
void setButtonText(QAbstractButton* button, const QString& text);
/// Its text and accessible name follow the language.
QPushButton* makeButton(QWidget* parent, const Words& text);
/// A row with Cancel or Close, which rejects the dialog.
QDialogButtonBox* makeDialogButtons(QDialog* dialog, QDialogButtonBox::StandardButton reject, const QString& text);

QSpinBox* makeSpinBox(int least, int most, int value, QWidget* parent,
                      QAbstractSpinBox::ButtonSymbols buttons = QAbstractSpinBox::NoButtons);
/// Read-only text in the fixed-width font.
QPlainTextEdit* makeOutputView(QPlainTextEdit::LineWrapMode wrap, QWidget* parent);

}  // namespace hw::ui
