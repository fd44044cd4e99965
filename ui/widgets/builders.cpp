#include "ui/widgets/builders.h"

#include <QDialog>

#include "ui/shared/style.h"
#include "ui/theme/theme.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

QVBoxLayout* flushColumn(QWidget* parent, int spacing) {
  auto* column = new QVBoxLayout(parent);
  column->setContentsMargins({});
  column->setSpacing(spacing);
  return column;
}

QHBoxLayout* flushRow(QWidget* parent, int spacing) {
  auto* row = new QHBoxLayout(parent);
  row->setContentsMargins({});
  row->setSpacing(spacing);
  return row;
}

QVBoxLayout* paddedColumn(QWidget* parent, QMargins margins, int spacing) {
  auto* column = flushColumn(parent, spacing < 0 ? -1 : scaled(spacing));
  column->setContentsMargins(scaled(margins.left()), scaled(margins.top()), scaled(margins.right()), scaled(margins.bottom()));
  return column;
}

QScrollArea* makeScrollArea(QWidget* parent) {
  auto* area = new QScrollArea(parent);
  area->setWidgetResizable(true);
  area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  return area;
}

QSplitter* makeSplitter(Qt::Orientation orientation, std::initializer_list<QWidget*> parts, QWidget* parent) {
  auto* splitter = new QSplitter(orientation, parent);
  for (QWidget* part : parts) splitter->addWidget(part);
  splitter->setChildrenCollapsible(false);
  return splitter;
}

void keepRoomWhenHidden(QWidget* widget) {
  QSizePolicy policy = widget->sizePolicy();
  policy.setRetainSizeWhenHidden(true);
  widget->setSizePolicy(policy);
}

QLabel* wrappingLabel(const QString& text, QWidget* parent) {
  auto* label = new QLabel(text, parent);
  label->setWordWrap(true);
  return label;
}

QLabel* wrappingLabel(const QString& text, const char* role, QWidget* parent) {
  QLabel* label = roleLabel(text, role, parent);
  label->setWordWrap(true);
  return label;
}

QLabel* labelFor(QWidget* field, const QString& text, QWidget* parent) {
  auto* label = new QLabel(text, parent);
  label->setBuddy(field);
  return label;
}

void showOrHide(QLabel* label, const QString& text) {
  label->setText(text);
  label->setVisible(!text.isEmpty());
}

QFont boldFont(QFont font) {
  font.setBold(true);
  return font;
}

void setNameAndTip(QWidget* widget, const QString& name, const QString& tip) {
  widget->setAccessibleName(name);
  widget->setToolTip(tip);
}

void setButtonText(QAbstractButton* button, const QString& text) {
  button->setText(text);
  button->setAccessibleName(withoutMark(text));
}

QPushButton* makeButton(QWidget* parent, const Words& text) {
  auto* button = new QPushButton(parent);
  inEveryLanguage(button, [button, text] { setButtonText(button, text()); });
  return button;
}

QDialogButtonBox* makeDialogButtons(QDialog* dialog, QDialogButtonBox::StandardButton reject, const QString& text) {
  auto* buttons = new QDialogButtonBox(reject, dialog);
  buttons->button(reject)->setText(text);
  QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
  return buttons;
}

QSpinBox* makeSpinBox(int least, int most, int value, QWidget* parent, QAbstractSpinBox::ButtonSymbols buttons) {
  auto* box = new QSpinBox(parent);
  box->setRange(least, most);
  box->setButtonSymbols(buttons);
  box->setValue(value);
  return box;
}

QPlainTextEdit* makeOutputView(QPlainTextEdit::LineWrapMode wrap, QWidget* parent) {
  auto* view = new QPlainTextEdit(parent);
  view->setReadOnly(true);
  view->setFont(Theme::instance().mono());
  view->setLineWrapMode(wrap);
  return view;
}

}  // namespace hw::ui
