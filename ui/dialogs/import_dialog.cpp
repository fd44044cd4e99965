#include "ui/dialogs/import_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QDragEnterEvent>
#include <QFileDialog>
#include <QFileInfo>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QPointer>
#include <QPushButton>
#include <QTabWidget>
#include <QTreeWidget>
#include <QUrl>
#include <QVBoxLayout>
#include <algorithm>
#include <initializer_list>

#include "ui/dialogs/import_plan.h"
#include "ui/dialogs/wrapping_delegate.h"
#include "ui/language/core_text.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/theme/theme.h"
#include "ui/widgets/builders.h"

namespace hw::ui {
namespace {

using Kind = api::Imported::Remark::Kind;
constexpr int kRemarksMax = 500;

}  // namespace

ImportDialog::ImportDialog(HostBridge& bridge, QWidget* parent) : QDialog(parent), bridge_(bridge) {
  setAttribute(Qt::WA_DeleteOnClose);
  setAcceptDrops(true);
  setWindowTitle(tr("Import a real cluster"));
  resize(scaled(860), scaled(700));
  new QVBoxLayout(this);
  buildInput();
  buildFound();
  soon_.setSingleShot(true);
  soon_.setInterval(300);
  connect(&soon_, &QTimer::timeout, this, &ImportDialog::look);
  connect(text_, &QPlainTextEdit::textChanged, this, &ImportDialog::lookSoon);
  connect(meant_, &QCheckBox::toggled, this, &ImportDialog::look);
  connect(choice_, &QComboBox::activated, this, &ImportDialog::look);
  text_->setFocus();
}

void ImportDialog::buildInput() {
  auto* box = static_cast<QVBoxLayout*>(layout());
  text_ = new QPlainTextEdit(this);
  text_->setFont(Theme::instance().mono());
  text_->setLineWrapMode(QPlainTextEdit::NoWrap);
  text_->setAccessibleName(tr("Cluster description"));
  text_->setPlaceholderText(tr("Paste the output or contents of one of these, or drop a file here:\n"
                               "kafka-topics --describe, kcat -L, kafka-reassign-partitions --generate,\n"
                               "kafka-configs, kafka-metadata-quorum, rpk, server.properties, Docker Compose, Strimzi"));
  text_->setAcceptDrops(false);  // a file that is dropped is read, not named
  auto* row = new QHBoxLayout;
  auto* add = new QPushButton(tr("&Add files…"), this);
  names_ = wrappingLabel({}, this);
  row->addWidget(add);
  row->addWidget(names_, 1);
  auto* live = new QHBoxLayout;
  address_ = new QLineEdit(this);
  address_->setPlaceholderText(QStringLiteral("localhost:9092"));
  auto* label = labelFor(address_, tr("Or query a running &cluster:"), this);
  auto* ask = new QPushButton(tr("&Query"), this);
  ask->setToolTip(tr("Reads the cluster's metadata and settings without SASL authentication. The cluster is not modified."));
  live->addWidget(label);
  live->addWidget(address_, 1);
  live->addWidget(ask);
  const auto begin = [this] {
    from_ = address_->text().trimmed();
    look();
  };
  connect(ask, &QPushButton::clicked, this, begin);
  connect(address_, &QLineEdit::returnPressed, this, begin);
  for (QPushButton* button : {add, ask}) button->setAutoDefault(false);
  box->addWidget(text_, 2);
  box->addLayout(row);
  box->addLayout(live);
  connect(add, &QPushButton::clicked, this, &ImportDialog::askForFiles);
}

void ImportDialog::buildFound() {
  auto* box = static_cast<QVBoxLayout*>(layout());
  sum_ = wrappingLabel({}, this);
  remarks_ = new QTreeWidget(this);
  remarks_->setAccessibleName(tr("Findings"));
  remarks_->setHeaderLabels({tr("Type"), tr("Finding"), tr("Location")});
  remarks_->setRootIsDecorated(false);
  new WrappingDelegate(*remarks_, 1);
  remarks_->header()->setSectionResizeMode(1, QHeaderView::Stretch);
  remarks_->header()->setStretchLastSection(false);
  remarks_->header()->setMinimumSectionSize(scaled(64));
  remarks_->setToolTip(tr("Double-click a finding to open the cluster and select the affected item"));
  connect(remarks_, &QTreeWidget::itemActivated, this, [this](QTreeWidgetItem* item) {
    const auto row = static_cast<std::size_t>(remarks_->indexOfTopLevelItem(item));
    if (open_->isEnabled() && row < places_.size() && places_[row].is_any()) openIt(false, places_[row]);
  });
  plan_ = new ImportPlan(this);
  connect(plan_, &ImportPlan::changed, this, &ImportDialog::lookSoon);
  connect(plan_, &ImportPlan::runRequested, this, [this] { openIt(true); });
  auto* pages = new QTabWidget(this);
  pages->addTab(remarks_, tr("Fin&dings"));
  pages->addTab(plan_, tr("&Plan a reassignment"));
  which_ = new QLabel(tr("The inputs conflict. S&ource to use:"), this);
  choice_ = new QComboBox(this);
  which_->setBuddy(choice_);
  meant_ = new QCheckBox(tr("Strip t&railing comments from broker.rack"), this);
  which_->hide();
  choice_->hide();
  meant_->hide();
  auto* buttons = makeDialogButtons(this, QDialogButtonBox::Cancel, tr("Cancel"));
  open_ = buttons->addButton(tr("&Open"), QDialogButtonBox::AcceptRole);
  open_->setEnabled(false);
  for (QWidget* w : std::initializer_list<QWidget*>{sum_, pages, which_, choice_, meant_, buttons}) box->addWidget(w, w == pages ? 3 : 0);
  connect(open_, &QPushButton::clicked, this, [this] { openIt(); });
}

void ImportDialog::addFiles(const QStringList& paths) {
  files_ += paths;
  files_.removeDuplicates();
  QStringList names;
  for (const QString& path : files_) names << QFileInfo(path).fileName();
  names_->setText(names.join(QStringLiteral(", ")));
  look();
}

void ImportDialog::askForFiles() {
  const QStringList paths = QFileDialog::getOpenFileNames(this, tr("Cluster description to import"));
  if (!paths.isEmpty()) addFiles(paths);
}

void ImportDialog::dragEnterEvent(QDragEnterEvent* event) {
  if (event->mimeData()->hasUrls() || event->mimeData()->hasText()) event->acceptProposedAction();
}

void ImportDialog::dropEvent(QDropEvent* event) {
  QStringList paths;
  for (const QUrl& url : event->mimeData()->urls())
    if (url.isLocalFile()) paths << url.toLocalFile();
  if (!paths.isEmpty()) addFiles(paths);
  else text_->appendPlainText(event->mimeData()->text());
  event->acceptProposedAction();
}

api::ImportWanted ImportDialog::wanted() const {
  api::ImportWanted out;
  out.text = text_->toPlainText().toStdString();
  for (const QString& path : files_) out.files.push_back(path.toStdString());
  out.take = static_cast<std::size_t>(std::max(0, choice_->currentData().toInt()));
  out.as_meant = meant_->isChecked();
  out.from = from_.toStdString();
  plan_->ask(out);
  return out;
}

void ImportDialog::look() {
  soon_.stop();
  const quint64 number = ++asked_;
  if (text_->document()->isEmpty() && files_.isEmpty() && from_.isEmpty()) return tell({});
  if (!from_.isEmpty()) sum_->setText(tr("Querying %1…").arg(from_));
  bridge_.await(bridge_.request(&api::Sessions::import, wanted()), this, [this, number](const api::CommandResult& answer) {
    if (number == asked_ && answer.imported) tell(*answer.imported);
  });
}

void ImportDialog::tellRemarks(const api::Imported& found) {
  const auto kind = [](Kind k) {
    switch (k) {
      case Kind::error: return tr("Error");
      case Kind::differs: return tr("Conflict");
      case Kind::problem: return tr("Problem");
      case Kind::warning: return tr("Warning");
      case Kind::assumption: return tr("Assumption");
      case Kind::missing: return tr("Missing");
      case Kind::advice: return tr("Advice");
      case Kind::plan: return tr("Plan");
      case Kind::ignored: break;
    }
    return tr("Ignored");
  };
  remarks_->clear();
  places_.clear();
  QList<QTreeWidgetItem*> rows;
  for (const auto* list : {&found.plan.impossible, &found.remarks})
    for (const api::Imported::Remark& r : *list) {
      if (rows.size() >= kRemarksMax) break;
      rows << new QTreeWidgetItem({kind(r.kind), coreSaid(r.text), text::qs(r.where)});
      rows.back()->setToolTip(1, coreSaid(r.text));
      places_.push_back(r.about);
    }
  remarks_->addTopLevelItems(rows);
  remarks_->resizeColumnToContents(0);
  remarks_->resizeColumnToContents(2);
}

void ImportDialog::tell(const api::Imported& found) {
  QStringList counts{tr("%n broker(s)", nullptr, static_cast<int>(found.brokers))};
  if (found.down > 0) counts << tr("%n broker(s) down", nullptr, static_cast<int>(found.down));
  // An input without topics, such as a Compose file, does not show that the cluster has none.
  if (found.topics > 0)
    counts << tr("%n topic(s)", nullptr, static_cast<int>(found.topics))
           << tr("%n partition(s)", nullptr, static_cast<int>(found.partitions));
  QString summary = counts.join(QStringLiteral("  ·  "));
  if (!found.complete)
    summary += QLatin1Char('\n') + tr("Part of the input is damaged or was not read. What-if results may miss a failure.");
  sum_->setText(found.brokers == 0 ? QString() : summary);
  tellRemarks(found);
  plan_->tell(found);
  QStringList sources;
  for (const api::Imported::Choice& c : found.choices) sources << text::qs(c.source);
  if (sources != sources_ || choice_->count() == 0) {
    sources_ = sources;
    choice_->clear();
    choice_->addItem(tr("Choose one"), 0);
    for (const api::Imported::Choice& c : found.choices) choice_->addItem(text::qs(c.source), static_cast<int>(c.number));
  }
  which_->setVisible(!found.choices.empty());
  choice_->setVisible(!found.choices.empty());
  meant_->setVisible(meant_->isChecked() || text_->toPlainText().contains(QStringLiteral("broker.rack")) || !files_.isEmpty());
  open_->setEnabled(found.can_be_opened);
  layout()->activate();  // what has come to light has its room at once
}

void ImportDialog::openIt(bool under_way, const api::Imported::Place& place) {
  const QPointer<ImportDialog> here(this);  // who is asked whether to save may take long, and this may be closed meanwhile
  const auto go = [this, here, under_way, place] {
    if (!here) return;
    api::ImportWanted how = wanted();
    how.open = true;
    how.under_way = under_way;
    bridge_.await(bridge_.request(&api::Sessions::import, std::move(how)), this, [this, place](const api::CommandResult& answer) {
      if (!answer.ok) {
        sum_->setText(coreSaid(answer.error));
        return;
      }
      emit opened(answer.imported && !answer.imported->complete ? tr("Part of the input is damaged or was not read. What-if results may miss a failure.")
                                                                : tr("Cluster imported. Click a broker to stop it, or press Play."));
      if (place.is_any()) emit placeWanted(place, answer.moment.cluster);
      accept();
    });
  };
  if (gate_) gate_(go);
  else go();
}

}  // namespace hw::ui
