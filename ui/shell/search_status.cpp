#include "ui/shell/search_status.h"

#include "ui/language/language.h"
#include "ui/shared/text.h"
#include "ui/widgets/builders.h"

namespace hw::ui {

SearchStatus::SearchStatus(QWidget* parent)
    : QWidget(parent), label_(wrappingLabel({}, this)), cancel_(makeButton(this, [] { return tr("Cancel search"); })) {
  label_->setTextFormat(Qt::PlainText);
  // The search box closes when it loses the focus, which would discard the matches so far.
  cancel_->setFocusPolicy(Qt::TabFocus);
  auto* row = flushRow(this);
  row->addWidget(label_, 1);
  row->addWidget(cancel_);
  hide();
}

void SearchStatus::showProgress(const api::SearchProgress& progress) {
  label_->setText(progress.partitions == 0
                      ? tr("Searching…")
                      : tr("Searching: %1 of up to %2 records, %3 of %4 partitions complete")
                            .arg(text::number(progress.records_searched), text::number(progress.records),
                                 text::number(progress.partitions_searched), text::number(progress.partitions)));
  cancel_->show();
  show();
}

void SearchStatus::showSummary(const QString& summary) {
  label_->setText(summary);
  cancel_->hide();
  show();
}

}  // namespace hw::ui
