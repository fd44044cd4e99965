#include "ui/demos/demo_results.h"

#include <QGridLayout>
#include <QLabel>

#include "ui/demos/demos.h"
#include "ui/language/language.h"
#include "ui/shared/style.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

DemoResults::DemoResults(const Demos& demos, QWidget* parent) : QWidget(parent), demos_(demos) {
  setProperty("role", "caption");
  setAttribute(Qt::WA_StyledBackground);
  auto* grid = new QGridLayout(this);
  grid->setContentsMargins(scaled(16), scaled(3), scaled(10), scaled(5));
  grid->setVerticalSpacing(0);
  grid->setHorizontalSpacing(scaled(24));
  for (int column = 0; column < 2; ++column) {
    QLabel* setting = settings_.at(static_cast<std::size_t>(column)) = roleLabel({}, "dim", this);
    QLabel* sentence = sentences_.at(static_cast<std::size_t>(column)) = wrappingLabel({}, "title", this);
    setting->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    grid->addWidget(setting, 0, column);
    grid->addWidget(sentence, 1, column, Qt::AlignTop);
    grid->setColumnStretch(column, 1);
  }
  connect(&demos, &Demos::changed, this, &DemoResults::refresh);
  inEveryLanguage(this, [this] { refresh(); });
}

void DemoResults::refresh() {
  const std::vector<Demos::RunResult> results = demos_.results();
  for (std::size_t i = 0; i < results.size(); ++i) {
    settings_.at(i)->setText((results[i].is_shown ? tr("Now: %1") : tr("Before: %1")).arg(results[i].setting));
    sentences_.at(i)->setText(results[i].sentence);
  }
  setVisible(!results.empty());
}

}  // namespace hw::ui
