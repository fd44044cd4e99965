#include "ui/dialogs/keys_dialog.h"

#include <QDialogButtonBox>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QKeySequenceEdit>
#include <QLabel>
#include <QPushButton>
#include <QTreeWidget>
#include <QVBoxLayout>
#include <utility>

#include "ui/shared/style.h"
#include "ui/widgets/builders.h"

namespace hw::ui {

KeysDialog::KeysDialog(Rows rows, Change change, QWidget* parent) : QDialog(parent), rows_(std::move(rows)), change_(std::move(change)) {
  setAttribute(Qt::WA_DeleteOnClose);
  setWindowTitle(tr("Customize shortcuts"));
  resize(scaled(620), scaled(520));
  auto* box = new QVBoxLayout(this);
  list_ = new QTreeWidget(this);
  list_->setColumnCount(2);
  list_->setHeaderLabels({tr("Action"), tr("Shortcut")});
  list_->setRootIsDecorated(false);
  list_->setUniformRowHeights(true);
  list_->header()->setSectionResizeMode(0, QHeaderView::Stretch);
  list_->header()->setSectionResizeMode(1, QHeaderView::ResizeToContents);
  list_->header()->setStretchLastSection(false);
  list_->setAccessibleName(windowTitle());
  box->addWidget(list_, 1);
  auto* line = new QHBoxLayout;
  auto* name = new QLabel(tr("&New shortcut:"), this);
  edit_ = new QKeySequenceEdit(this);
  edit_->setAccessibleName(tr("New shortcut"));
  name->setBuddy(edit_);
  auto* take = new QPushButton(tr("Ass&ign"), this);
  auto* standard = new QPushButton(tr("&Reset"), this);
  standard->setToolTip(tr("Restore the default shortcut"));
  line->addWidget(name);
  line->addWidget(edit_, 1);
  line->addWidget(take);
  line->addWidget(standard);
  box->addLayout(line);
  said_ = wrappingLabel({}, "dim", this);
  box->addWidget(said_);
  auto* buttons = makeDialogButtons(this, QDialogButtonBox::Close, tr("Close"));
  box->addWidget(buttons);
  connect(take, &QPushButton::clicked, this, [this] {
    if (!edit_->keySequence().isEmpty()) this->change(edit_->keySequence());
  });
  connect(standard, &QPushButton::clicked, this, [this] { this->change({}); });
  connect(list_, &QTreeWidget::currentItemChanged, edit_, &QKeySequenceEdit::clear);
  fill();
}

QString KeysDialog::said() const { return said_->text(); }

void KeysDialog::fill() {
  const int at = std::max(0, list_->indexOfTopLevelItem(list_->currentItem()));
  list_->clear();
  for (const KeyRow& row : rows_()) {
    auto* item = new QTreeWidgetItem(list_, {row.text, row.keys});
    item->setData(0, Qt::UserRole, QString::fromStdString(row.id));
    QFont font = item->font(1);
    font.setBold(row.own);
    item->setFont(1, font);
  }
  list_->setCurrentItem(list_->topLevelItem(at));
}

void KeysDialog::change(const QKeySequence& keys) {
  const QTreeWidgetItem* item = list_->currentItem();
  if (!item) return;
  const QString why_not = change_(item->data(0, Qt::UserRole).toString().toStdString(), keys);
  said_->setText(why_not);
  if (why_not.isEmpty()) fill();
}

}  // namespace hw::ui
