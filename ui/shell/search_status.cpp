#include "ui/shell/search_status.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

#include "ui/language/language.h"
#include "ui/shared/text.h"

namespace hw::ui {

SearchStatus::SearchStatus(QWidget* parent) : QWidget(parent), label_(new QLabel(this)), cancel_(new QPushButton(this)) {
  label_->setTextFormat(Qt::PlainText);
  label_->setWordWrap(true);
  cancel_->setAutoDefault(false);
  // The search box closes when it loses the focus, which would discard the matches so far.
  cancel_->setFocusPolicy(Qt::TabFocus);
  auto* row = new QHBoxLayout(this);
  row->setContentsMargins(0, 0, 0, 0);
  row->addWidget(label_, 1);
  row->addWidget(cancel_);
  inEveryLanguage(this, [this] {
    cancel_->setText(tr("Cancel search"));
    cancel_->setAccessibleName(cancel_->text());
  });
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

QString SearchStatus::text() const { return label_->text(); }

}  // namespace hw::ui
