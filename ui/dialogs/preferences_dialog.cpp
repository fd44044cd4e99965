#include "ui/dialogs/preferences_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QPushButton>

#include "ui/language/language.h"
#include "ui/widgets/builders.h"

namespace hw::ui {
namespace {

void addPreference(QFormLayout& form, const Preference& preference) {
  if (preference.label.isEmpty()) {
    for (const Preference::Choice& choice : preference.choices) {
      auto* box = new QCheckBox(choice.text);
      box->setAccessibleName(choice.text);
      box->setChecked(choice.is_chosen);
      QObject::connect(box, &QCheckBox::clicked, box, choice.choose);
      form.addRow(QString(), box);
    }
    return;
  }
  auto* list = new QComboBox;
  list->setAccessibleName(preference.label);
  for (const Preference::Choice& choice : preference.choices) {
    list->addItem(choice.text);
    if (choice.is_chosen) list->setCurrentIndex(list->count() - 1);
  }
  QObject::connect(list, &QComboBox::currentIndexChanged, list,
                   [choices = preference.choices](int index) { choices.at(static_cast<std::size_t>(index)).choose(); });
  form.addRow(preference.label, list);
}

}  // namespace

QDialog* showPreferences(QWidget* parent, const std::function<std::vector<Preference>()>& preferences) {
  auto* dialog = new QDialog(parent);
  dialog->setObjectName(QStringLiteral("Preferences"));
  dialog->setAttribute(Qt::WA_DeleteOnClose);
  auto* form = new QFormLayout(dialog);
  inEveryLanguage(dialog, [dialog, form, preferences] {
    dialog->setWindowTitle(QCoreApplication::translate("Preferences", "Preferences"));
    while (form->rowCount() > 0) form->removeRow(0);
    for (const Preference& preference : preferences()) addPreference(*form, preference);
    auto* buttons = makeDialogButtons(dialog, QDialogButtonBox::Close, QCoreApplication::translate("Preferences", "Close"));
    buttons->button(QDialogButtonBox::Close)->setIcon({});
    form->addRow(buttons);
  });
  dialog->open();
  return dialog;
}

}  // namespace hw::ui
