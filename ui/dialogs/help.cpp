#include <QCoreApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QGridLayout>
#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

#include "ui/dialogs/dialogs.h"
#include "ui/language/language.h"
#include "ui/shared/signs.h"
#include "ui/shared/style.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

namespace {

/// The translation context of these dialogs.
class Help {
  Q_DECLARE_TR_FUNCTIONS(Help)
};

/// `again` shows it anew, in another language.
QDialog* frame(const QString& title, QWidget* body, QWidget* parent, std::function<void()> again) {
  auto* dialog = new QDialog(parent);
  dialog->setAttribute(Qt::WA_DeleteOnClose);
  dialog->setWindowTitle(title);
  auto* box = paddedColumn(dialog, {18, 16, 18, 14});
  box->addWidget(body, 1);
  auto* buttons = makeDialogButtons(dialog, QDialogButtonBox::Close, Help::tr("Close"));
  buttons->button(QDialogButtonBox::Close)->setAccessibleName(Help::tr("Close"));
  box->addWidget(buttons);
  QObject::connect(&Language::instance(), &Language::changed, dialog, [dialog, again = std::move(again)] {
    dialog->close();
    again();
  });
  return dialog;
}

}  // namespace

void showKeys(QWidget* parent, const std::function<std::vector<KeyLine>()>& lines) {
  auto* body = new QWidget;
  auto* grid = new QGridLayout(body);
  grid->setHorizontalSpacing(scaled(24));
  grid->setVerticalSpacing(scaled(6));
  int row = 0;
  for (const auto& [keys_text, meaning] : lines()) {
    auto* key = new QLabel(keys_text, body);
    key->setFont(boldFont(key->font()));
    grid->addWidget(key, row, 0);
    grid->addWidget(new QLabel(meaning, body), row++, 1);
  }
  auto* note = wrappingLabel(
      Help::tr("Shortcuts without Ctrl are disabled while you type text. Page Down and Page Up scroll tables and text, except "
               "in full screen, where they always control the presentation."),
      "dim", body);
  // A grid asks such a label for its height before it knows the width; with taller letters the last line would be cut off.
  note->setMinimumWidth(scaled(520));
  note->setMinimumHeight(note->heightForWidth(scaled(520)));
  grid->addWidget(note, row, 0, 1, 2);
  frame(Help::tr("Keyboard shortcuts"), body, parent, [parent, lines] { showKeys(parent, lines); })->show();
}

void showWords(QWidget* parent, const std::function<std::vector<WordLine>()>& lines) {
  auto* body = new QWidget;
  auto* grid = new QGridLayout(body);
  grid->setHorizontalSpacing(scaled(12));
  grid->setVerticalSpacing(scaled(8));
  int row = 0;
  for (const auto& [mark, word, meaning] : lines()) {
    auto* sign = new QLabel(body);
    sign->setPixmap(mark);
    grid->addWidget(sign, row, 0, Qt::AlignTop);
    auto* name = new QLabel(word, body);
    name->setFont(boldFont(name->font()));
    grid->addWidget(name, row, 1, Qt::AlignTop);
    auto* text = wrappingLabel(meaning, body);
    text->setMinimumWidth(scaled(460));
    text->setMinimumHeight(text->heightForWidth(scaled(460)));
    grid->addWidget(text, row++, 2, Qt::AlignTop);
  }
  auto* area = new QScrollArea;
  area->setWidget(body);
  area->setWidgetResizable(true);
  area->setFrameShape(QFrame::NoFrame);
  area->setMinimumSize(body->sizeHint().width() + scaled(20), std::min(body->sizeHint().height() + 4, scaled(560)));
  frame(Help::tr("Legend"), area, parent, [parent, lines] { showWords(parent, lines); })->show();
}

void showAbout(QWidget* parent) {
  auto* body = new QWidget;
  auto* box = new QVBoxLayout(body);
  auto* sign = new QLabel(body);
  sign->setPixmap(signIcon(Sign::app, Tone::accent).pixmap(scaled(48), scaled(48)));
  box->addWidget(sign);
  box->addWidget(roleLabel(Help::tr("Highwater"), "name", body));
  auto* text = wrappingLabel(
      Help::tr("A Kafka cluster in a window. Highwater draws brokers, partitions, leaders and in-sync replicas live. Click to "
               "inject a failure and see what happens to each record.\n\n"
               "It simulates Apache Kafka 4.4 (KRaft) unless you choose another preset. Apache Kafka is a trademark of the "
               "Apache Software Foundation. Highwater is not part of Apache Kafka."),
      body);
  text->setMinimumWidth(scaled(420));
  box->addWidget(text);
  box->addWidget(roleLabel(Help::tr("Version %1").arg(QCoreApplication::applicationVersion()), "dim", body));
  frame(Help::tr("About Highwater"), body, parent, [parent] { showAbout(parent); })->show();
}

}  // namespace hw::ui
