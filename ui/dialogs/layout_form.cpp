#include "ui/dialogs/layout_form.h"

#include <QButtonGroup>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QSpinBox>
#include <algorithm>
#include <set>

#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {
namespace {

constexpr int kFirstDelayColumn = 3;

}  // namespace

LayoutForm::LayoutForm(QWidget* parent) : QWidget(parent), presets_(new QButtonGroup(this)) {
  auto* presets = new QGridLayout;
  // In the order of api::LayoutPreset.
  for (const QString& name :
       {tr("One rack"), tr("Three zones"), tr("Two sites"), tr("Two sites with a witness"), tr("Three regions")}) {
    auto* button = new QRadioButton(name, this);
    button->setAccessibleName(name);
    const int id = presets->count();
    presets_->addButton(button, id);
    presets->addWidget(button, id / 3, id % 3);
  }
  auto* rows = flushColumn(this);
  rows->addLayout(presets);
  presets_->button(0)->setChecked(true);
  connect(presets_, &QButtonGroup::idClicked, this, [this](int id) { choose(static_cast<api::LayoutPreset>(id)); });
  choose(api::LayoutPreset::one_rack);
}

void LayoutForm::choose(api::LayoutPreset preset) {
  const int brokers = brokerCount();
  layout_ = api::layout_of(preset);
  if (has_chosen_brokers_) spread(brokers);
  rebuildTable();
}

void LayoutForm::spread(int brokers) {
  const bool has_none = zoneCount() == 0;
  int zones = has_none ? static_cast<int>(layout_.racks.size()) : zoneCount();
  for (api::RackLayout::Rack& rack : layout_.racks) {
    if (rack.brokers == 0 && !has_none) continue;
    // Every zone keeps a broker.
    rack.brokers = layout_.racks.size() == 1 ? brokers : std::max(1, (brokers + zones - 1) / zones);
    brokers -= rack.brokers;
    --zones;
  }
}

void LayoutForm::addRack() {
  const auto free_name = [this] {
    std::string name = "a";
    while (std::ranges::count(layout_.racks, name, &api::RackLayout::Rack::name) > 0) ++name.front();
    return name;
  };
  if (layout_.racks.front().name.empty()) layout_.racks.front().name = free_name();
  layout_.racks.push_back({free_name(), 1, 0});
  rebuildTable();
}

QSpinBox* LayoutForm::countBox(int& value, int least, int most, const QString& name) {
  auto* box = makeSpinBox(least, most, value, table_, QAbstractSpinBox::PlusMinus);
  box->setAccessibleName(name);
  connect(box, &QSpinBox::valueChanged, this, [this, &value](int now) {
    value = now;
    emit changed();
  });
  return box;
}

void LayoutForm::addRackRow(QGridLayout& grid, std::size_t rack) {
  const int row = static_cast<int>(rack) + 1;
  auto* name = new QLineEdit(text::qs(layout_.racks[rack].name), table_);
  name->setPlaceholderText(tr("no name"));
  name->setAccessibleName(tr("Name of rack %1").arg(row));
  name->setFixedWidth(scaled(110));
  grid.addWidget(name, row, 0);
  QSpinBox* brokers = countBox(layout_.racks[rack].brokers, 0, 1000, tr("Brokers in rack %1").arg(row));
  connect(brokers, &QSpinBox::valueChanged, this, [this] { has_chosen_brokers_ = true; });
  grid.addWidget(brokers, row, 1);
  QSpinBox* controllers = countBox(layout_.racks[rack].controllers, 0, 9, tr("Controllers in rack %1").arg(row));
  controllers->setToolTip(tr("Without any, the cluster has one controller that never fails."));
  grid.addWidget(controllers, row, 2);
  for (std::size_t other = 0; other < rack; ++other) {
    auto* delay = makeSpinBox(0, 999, static_cast<int>(layout_.delays[{other, rack}].ms()), table_, QAbstractSpinBox::PlusMinus);
    delay->setSuffix(QStringLiteral(" ms"));
    delay->setAccessibleName(tr("One-way delay between racks %1 and %2").arg(other + 1).arg(row));
    delay->setToolTip(delay->accessibleName());
    connect(delay, &QSpinBox::valueChanged, this, [this, other, rack](int ms) {
      layout_.delays[{other, rack}] = millis(ms);
      emit changed();
    });
    grid.addWidget(delay, row, kFirstDelayColumn + static_cast<int>(other));
  }
  QLabel* heading = nullptr;
  if (rack + 1 < layout_.racks.size()) {
    heading = roleLabel(tr("Delay to %1").arg(name->text()), "dim", table_);
    grid.addWidget(heading, 0, kFirstDelayColumn + static_cast<int>(rack));
  }
  connect(name, &QLineEdit::textChanged, this, [this, rack, heading](const QString& typed) {
    layout_.racks[rack].name = typed.trimmed().toStdString();
    if (heading != nullptr) heading->setText(tr("Delay to %1").arg(typed));
    emit changed();
  });
}

void LayoutForm::rebuildTable() {
  if (table_ != nullptr) {
    // Its boxes refer to the racks as they were, and its button may be what was clicked.
    for (QObject* child : table_->children()) child->blockSignals(true);
    table_->setParent(nullptr);
    table_->deleteLater();
  }
  table_ = new QWidget(this);
  auto* grid = new QGridLayout(table_);
  grid->setContentsMargins({});
  grid->setVerticalSpacing(scaled(4));
  for (int column = 0; const QString& heading : {tr("Rack"), tr("Brokers"), tr("Controllers")})
    grid->addWidget(roleLabel(heading, "dim", table_), 0, column++);
  for (std::size_t rack = 0; rack < layout_.racks.size(); ++rack) addRackRow(*grid, rack);
  const int columns = grid->columnCount();
  grid->setColumnStretch(columns, 1);

  auto* add = new QPushButton(tr("Add a rack"), table_);
  add->setAccessibleName(add->text());
  add->setAutoDefault(false);
  add->setEnabled(std::ssize(layout_.racks) < kLayoutRacksMax);
  connect(add, &QPushButton::clicked, this, &LayoutForm::addRack);
  auto* last = new QHBoxLayout;
  last->setSpacing(scaled(6));
  last->addWidget(add);
  last->addStretch(1);
  last->addWidget(new QLabel(tr("Min ISR"), table_));
  last->addWidget(countBox(layout_.min_isr, 1, kLayoutReplicasMax, tr("Min ISR")));
  grid->addLayout(last, grid->rowCount(), 0, 1, columns + 1);
  layout()->addWidget(table_);
  emit changed();
}

int LayoutForm::brokerCount() const {
  int brokers = 0;
  for (const api::RackLayout::Rack& rack : layout_.racks) brokers += rack.brokers;
  return brokers;
}

void LayoutForm::setBrokerCount(int brokers) {
  has_chosen_brokers_ = true;
  spread(brokers);
  rebuildTable();
}

int LayoutForm::zoneCount() const {
  return static_cast<int>(std::ranges::count_if(layout_.racks, [](const api::RackLayout::Rack& rack) { return rack.brokers > 0; }));
}

void LayoutForm::setZoneCount(int zones) {
  const int brokers = brokerCount();
  const int replicas = layout_.replication_factor;
  layout_ = api::zone_layout(zones);
  layout_.replication_factor = replicas;
  layout_.min_isr = std::min(layout_.min_isr, replicas);
  spread(brokers);
  presets_->setExclusive(false);
  for (QAbstractButton* button : presets_->buttons()) {
    const auto preset = static_cast<api::LayoutPreset>(presets_->id(button));
    button->setChecked((zones == 1 && preset == api::LayoutPreset::one_rack) ||
                       (zones == 3 && preset == api::LayoutPreset::three_zones));
  }
  presets_->setExclusive(true);
  rebuildTable();
}

QString LayoutForm::problem() const {
  std::set<std::string> names;
  for (const api::RackLayout::Rack& rack : layout_.racks) {
    if (rack.name.empty() && layout_.racks.size() > 1) return tr("Each rack needs a name.");
    if (rack.name.find_first_of(",<>") != std::string::npos) return tr("A rack's name cannot contain a comma, < or >.");
    if (!names.insert(rack.name).second) return tr("Two racks have the name %1.").arg(text::qs(rack.name));
  }
  return brokerCount() == 0 ? tr("A cluster needs at least one broker.") : QString();
}

}  // namespace hw::ui
