#include "ui/shell/outcome_table.h"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QToolButton>
#include <QVBoxLayout>

#include "ui/language/language.h"
#include "ui/shared/signs.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

namespace {

struct Sum {
  std::int64_t api::LedgerView::*field;
  Tone loud;   // where it is not 0
  Tone quiet;  // where it is
};
// By column, behind the producer's name.
constexpr Sum kSums[] = {{&api::LedgerView::sent, Tone::text, Tone::text_dim},
                         {&api::LedgerView::acked, Tone::good, Tone::text_dim},
                         {&api::LedgerView::acked_then_lost, Tone::loss, Tone::text_dim},
                         {&api::LedgerView::unconfirmed_lost, Tone::loss, Tone::text_dim},
                         {&api::LedgerView::failed, Tone::trouble, Tone::text_dim},
                         {&api::LedgerView::in_flight, Tone::notice, Tone::text_dim}};
constexpr std::size_t kColumns = std::size(kSums) + 1;

}  // namespace

OutcomeTable::OutcomeTable(QWidget* parent) : QFrame(parent) {
  setProperty("role", "timebar");
  setAttribute(Qt::WA_StyledBackground);
  auto* box = new QVBoxLayout(this);
  box->setContentsMargins(scaled(16), scaled(6), scaled(8), scaled(8));
  box->setSpacing(scaled(2));
  auto* head = new QHBoxLayout;
  title_ = roleLabel({}, "title", this);
  auto* close = signButton(Sign::close, this, Tone::text_dim);
  head->addWidget(title_, 1);
  head->addWidget(close);
  grid_ = new QGridLayout;
  grid_->setHorizontalSpacing(scaled(22));
  grid_->setVerticalSpacing(scaled(2));
  lesson_ = roleLabel({}, "outcome", this);
  lesson_->setWordWrap(true);
  box->addLayout(head);
  box->addLayout(grid_);
  box->addWidget(lesson_);
  connect(close, &QToolButton::clicked, this, &OutcomeTable::end);
  inEveryLanguage(this, [this, close] {
    close->setAccessibleName(tr("Close"));
    setAccessibleName(tr("Record outcomes"));
    say();
  });
  hide();
}

void OutcomeTable::begin(const QString& title, const QStringList& producers) {
  accident_ = title;
  cluster_.reset();
  over_ = false;
  rows_.clear();
  for (const QString& name : producers) rows_.push_back({name, api::Acks::all, {}, false});
  say();
  show();
  emit opened();
}

void OutcomeTable::end() {
  hide();
  emit closed();
}

void OutcomeTable::apply(const api::Snapshot& s) {
  if (isHidden()) return;
  if (!cluster_) cluster_ = s.cluster;
  if (*cluster_ != s.cluster) return end();
  bool news = false;
  for (Fared& row : rows_)
    for (const api::ProducerView& p : s.producers) {
      if (text::qs(p.name) != row.name) continue;
      news = news || !row.known || row.ledger.sent != p.ledger.sent || row.ledger.acked != p.ledger.acked || row.ledger.in_flight != p.ledger.in_flight ||
             row.ledger.failed != p.ledger.failed || row.ledger.acked_then_lost != p.ledger.acked_then_lost ||
             row.ledger.unconfirmed_lost != p.ledger.unconfirmed_lost;
      row.acks = p.acks;
      row.ledger = p.ledger;
      row.known = true;
    }
  if (news) say();
}

void OutcomeTable::finish() {
  over_ = true;
  say();
}

QString OutcomeTable::lesson() const {
  std::int64_t none = 0, one = 0, all = 0, refused = 0;
  for (const Fared& r : rows_) {
    (r.acks == api::Acks::none ? none : r.acks == api::Acks::leader ? one : all) += r.ledger.acked_then_lost + r.ledger.unconfirmed_lost;
    if (r.acks == api::Acks::all) refused += r.ledger.failed;
  }
  if (all > 0) return tr("Even acks=all lost acknowledged records, because no replica that had them survived.");
  if (none + one > 0) return tr("All three producers saw the same failure. Only acks=all lost no records.");
  if (refused > 0) return tr("Writes with acks=all were rejected while too few replicas were in sync. The other two producers got no warning.");
  return tr("No records were lost this time.");
}

void OutcomeTable::say() {
  title_->setText(tr("One failure, three producers: %1").arg(accident_));
  const QString heads[] = {QString(), tr("sent"), tr("acknowledged"), tr("acked but lost"), tr("unacked and lost"), tr("rejected"), tr("waiting")};
  while (cells_.size() <= rows_.size()) {
    std::vector<QLabel*> line;
    for (std::size_t i = 0; i < kColumns; ++i) {
      line.push_back(roleLabel({}, cells_.empty() ? "dim" : "outcome", this));
      grid_->addWidget(line.back(), static_cast<int>(cells_.size()), static_cast<int>(i), i == 0 ? Qt::AlignLeft : Qt::AlignRight);
    }
    cells_.push_back(std::move(line));
  }
  for (std::size_t i = 0; i < kColumns; ++i) cells_[0][i]->setText(heads[i]);
  for (std::size_t r = 0; r < rows_.size(); ++r) {
    const Fared& row = rows_[r];
    cells_[r + 1][0]->setText(QStringLiteral("acks=%1").arg(text::acks(row.acks)));
    if (!row.known) cells_[r + 1][0]->setText(row.name);
    for (std::size_t i = 1; i < kColumns; ++i) {
      const Sum& sum = kSums[i - 1];
      const std::int64_t n = row.ledger.*sum.field;
      const bool asks = sum.field != &api::LedgerView::acked || row.acks != api::Acks::none;
      cells_[r + 1][i]->setText(asks ? text::number(n) : tr("no acks"));
      setTone(cells_[r + 1][i], asks && n != 0 ? sum.loud : sum.quiet);
    }
  }
  lesson_->setText(over_ ? lesson() : QString());
  lesson_->setVisible(over_);
}

void OutcomeTable::restyle() { say(); }

QStringList OutcomeTable::lines() const {
  QStringList out;
  for (const auto& line : cells_) {
    QStringList words;
    for (const QLabel* cell : line) words << cell->text();
    out << words.join(QLatin1Char('|'));
  }
  return out;
}

}  // namespace hw::ui
