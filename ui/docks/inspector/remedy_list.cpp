#include "ui/docks/inspector/remedy_list.h"

#include <QPushButton>

#include "ui/language/core_text.h"
#include "ui/shared/plain_text.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/widgets/builders.h"

namespace hw::ui {

namespace {

// More would be read by nobody while a cluster burns.
constexpr std::size_t kMost = 4;

QString inWords(const std::vector<api::Coming::Phrase>& phrases) {
  QStringList out;
  for (const auto& p : phrases) out << coreFilled(p.text, p.args);
  return out.join(QStringLiteral(", "));
}

}  // namespace

RemedyList::RemedyList(QWidget* parent) : QWidget(parent) {
  box_ = flushColumn(this, scaled(3));
  box_->addWidget(wrappingLabel(tr("Suggested fixes (simulated)"), "section", this));
  none_ = wrappingLabel(tr("None of the simulated fixes helps."), "small", this);
  box_->addWidget(none_);
  hide();
}

std::vector<QPushButton*> RemedyList::buttons() const {
  std::vector<QPushButton*> out;
  for (std::size_t i = 0; i < shown_.size(); ++i) out.push_back(rows_[i].act);
  return out;
}

void RemedyList::apply(const api::Snapshot& s) {
  const bool done = s.remedies != nullptr;
  std::vector<api::Remedy> next;
  if (done) next.assign(s.remedies->found.begin(), s.remedies->found.begin() + static_cast<std::ptrdiff_t>(std::min(kMost, s.remedies->found.size())));
  setVisible(done);
  none_->setVisible(next.empty());
  if (next == shown_) return;
  shown_ = std::move(next);
  rebuild();
}

void RemedyList::rebuild() {
  while (rows_.size() < shown_.size()) {
    Row row{new QWidget(this), nullptr, nullptr};
    auto* column = flushColumn(row.box, 0);
    row.act = new QPushButton(row.box);
    row.tried = wrappingLabel({}, "small", row.box);
    column->addWidget(row.act);
    column->addWidget(row.tried);
    box_->addWidget(row.box);
    connect(row.act, &QPushButton::clicked, this, [this, act = row.act] {
      for (const QString& line : act->property("lines").toStringList()) emit lineRequested(line);
    });
    rows_.push_back(row);
  }
  for (std::size_t i = 0; i < rows_.size(); ++i) {
    rows_[i].box->setVisible(i < shown_.size());
    if (i >= shown_.size()) continue;
    const api::Remedy& r = shown_[i];
    QStringList lines, labels;
    for (const api::Remedy::Step& step : r.commands) {
      lines << text::qs(step.line);
      labels << coreSaid(step.label);
    }
    const QString saves = inWords(r.saves), costs = inWords(r.costs);
    rows_[i].act->setText(escapeMnemonics(labels.join(QLatin1Char('\n'))));
    rows_[i].act->setToolTip(lines.join(QLatin1Char('\n')));
    rows_[i].act->setProperty("lines", lines);
    rows_[i].act->setAccessibleName(labels.join(QStringLiteral(", ")));
    const QString told = costs.isEmpty() ? tr("Result: %1").arg(saves) : tr("Result: %1, but %2").arg(saves, costs);
    rows_[i].tried->setText(told);
    rows_[i].act->setAccessibleDescription(told);
  }
}

}  // namespace hw::ui
