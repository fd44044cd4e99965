#include "ui/dialogs/saved_run_dialog.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QTabWidget>
#include <QTableView>
#include <QVBoxLayout>
#include <utility>

#include "ui/language/core_text.h"
#include "ui/models/saved_run_model.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/widgets/builders.h"

namespace hw::ui {
namespace {

QLabel* savedRunNote(const QString& words, QWidget* parent) {
  auto* label = wrappingLabel(words, parent);
  label->setTextFormat(Qt::PlainText);
  label->setTextInteractionFlags(Qt::TextSelectableByMouse);
  return label;
}

QTableView* savedRunTable(SavedRunModel* model, QWidget* parent) {
  auto* table = new QTableView(parent);
  table->setModel(model);
  table->setAccessibleName(model->title());
  table->setSelectionBehavior(QAbstractItemView::SelectRows);
  table->setShowGrid(false);
  table->setWordWrap(false);
  table->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
  table->verticalHeader()->hide();
  table->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
  return table;
}

}  // namespace

SavedRunDialog::SavedRunDialog(std::shared_ptr<const api::SessionWarning> warning, QWidget* parent)
    : QDialog(parent), warning_(std::move(warning)) {
  const api::SavedRun& run = *warning_->saved;
  setObjectName(QStringLiteral("saved_run"));
  setAttribute(Qt::WA_DeleteOnClose);
  setWindowTitle(tr("Saved run"));
  resize(scaled(900), scaled(560));
  auto* box = new QVBoxLayout(this);
  box->addWidget(savedRunNote(coreSaid(warning_->text), this));
  box->addWidget(
      savedRunNote(tr("The tables show the run as it was saved, under the rules of Kafka %1.").arg(text::qs(run.preset)), this));

  auto* branches = new QComboBox(this);
  branches->setAccessibleName(tr("Branch"));
  for (const api::SavedBranch& branch : run.branches) branches->addItem(SavedRunModel::branchTitle(branch), branch.id);
  box->addWidget(branches);
  auto* tabs = new QTabWidget(this);
  for (const SavedRunModel::Table table : SavedRunModel::kTables) {
    if (!run.has_details && table != SavedRunModel::Table::deliveries) continue;
    auto* model = new SavedRunModel(run, table, this);
    tabs->addTab(savedRunTable(model, tabs), model->title());
    connect(branches, &QComboBox::activated, model, [model](int index) { model->showBranch(static_cast<std::size_t>(index)); });
  }
  branches->setCurrentIndex(std::max(0, branches->findData(run.current_branch)));
  emit branches->activated(branches->currentIndex());
  box->addWidget(tabs, 1);

  auto* buttons = new QDialogButtonBox(this);
  buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole)->setDefault(true);
  QPushButton* rerun = buttons->addButton(tr("&Rerun"), QDialogButtonBox::AcceptRole);
  box->addWidget(
      savedRunNote(tr("Rerun replays the session's inputs with the rules of this release. The file stays as it is."), this));
  rerun->setEnabled(warning_->can_rerun);
  connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
  connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
  box->addWidget(buttons);
}

}  // namespace hw::ui
