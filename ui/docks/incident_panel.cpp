#include "ui/docks/incident_panel.h"

#include <QAbstractTextDocumentLayout>
#include <QHBoxLayout>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollBar>
#include <QTextBlock>
#include <QTextBrowser>
#include <QVBoxLayout>

#include "ui/language/core_text.h"
#include "ui/language/language.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/theme/theme.h"

namespace hw::ui {
namespace {

QString incidentColour(Tone tone) { return Theme::instance().color(tone).name(); }

QString statementLink(int index, const QString& label, Tone tone) {
  return QStringLiteral("<a href=\"#%1\" style=\"color:%2\">%3</a>")
      .arg(QString::number(index), incidentColour(tone), label.toHtmlEscaped());
}

/// The end of a place, such as "metadata offset 36" or "broker-1/server.log:412". The picked statement shows its places in full.
QString shortPlace(const QString& place) {
  const qsizetype offset = place.lastIndexOf(QLatin1String(", offset "));
  return offset >= 0 ? QStringLiteral("metadata") + place.mid(offset + 1) : place.section(QLatin1Char('/'), -2);
}

QString statementHtml(const api::Statement& statement, int index, bool with_quotes) {
  const Tone tone = statement.tone == EventTone::loss ? Tone::loss : Tone::text;
  QString html = QStringLiteral("<p style=\"margin-top:0; margin-bottom:7px; color:%1\">").arg(incidentColour(tone));
  if (statement.at) html += statementLink(index, text::clock(*statement.at), Tone::accent) + QLatin1Char(' ');
  html += coreSaid(statement.text).toHtmlEscaped();
  for (const api::Evidence& evidence : statement.evidence) {
    const QString place = text::qs(evidence.place);
    html += with_quotes ? QStringLiteral("<br>") : QStringLiteral(" ");
    html += QStringLiteral("<small>%1</small>").arg(statementLink(index, with_quotes ? place : shortPlace(place), Tone::text_dim));
    if (with_quotes && !evidence.quote.empty())
      html += QStringLiteral("<br><small><code style=\"color:%1\">%2</code></small>")
                  .arg(incidentColour(Tone::text), text::qs(evidence.quote).toHtmlEscaped());
  }
  return html + QStringLiteral("</p>");
}

}  // namespace

IncidentPanel::IncidentPanel(QWidget* parent)
    : QWidget(parent),
      progress_(new QProgressBar(this)),
      cancel_(new QPushButton(this)),
      save_(new QPushButton(this)),
      report_(new QPushButton(this)),
      summary_(new QTextBrowser(this)) {
  setObjectName(QStringLiteral("IncidentPanel"));
  cancel_->setObjectName(QStringLiteral("cancel"));
  summary_->setOpenLinks(false);
  summary_->setFrameShape(QFrame::NoFrame);
  summary_->setWordWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
  auto* buttons = new QHBoxLayout;
  for (QWidget* widget : std::initializer_list<QWidget*>{progress_, cancel_, save_, report_}) buttons->addWidget(widget);
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(scaled(6), scaled(4), scaled(6), scaled(6));
  column->addWidget(summary_, 1);
  column->addLayout(buttons);

  connect(summary_, &QTextBrowser::anchorClicked, this, [this](const QUrl& url) { pick(url.fragment().toInt()); });
  connect(cancel_, &QPushButton::clicked, this, &IncidentPanel::cancelRequested);
  connect(save_, &QPushButton::clicked, this, &IncidentPanel::saveRequested);
  connect(report_, &QPushButton::clicked, this, &IncidentPanel::reportRequested);
  connect(&Theme::instance(), &Theme::changed, this, &IncidentPanel::showSummary);
  inEveryLanguage(this, [this] {
    cancel_->setText(tr("Cancel"));
    save_->setText(tr("Save replay…"));
    report_->setText(tr("Export report…"));
    progress_->setAccessibleName(tr("Reading the logs…"));
    summary_->setAccessibleName(tr("Summary of the incident"));
    showSummary();
  });
}

void IncidentPanel::apply(const std::shared_ptr<const api::ReplayView>& replay) {
  if (std::exchange(replay_, replay) == replay) return;
  progress_->setValue(static_cast<int>(100 * replay->progress.value_or(1)));
  progress_->setVisible(replay->progress.has_value());
  cancel_->setVisible(replay->progress.has_value());
  save_->setVisible(replay->has_history);
  report_->setVisible(replay->has_history);
  showSummary();
}

void IncidentPanel::showSummary() {
  if (!replay_) return;
  QString html = replay_->progress ? tr("Reading the logs…") : QString();
  std::optional<api::SummarySection> section;
  int index = 0;
  for (const api::Statement& statement : replay_->summary) {
    if (std::exchange(section, statement.section) != statement.section)
      html += QStringLiteral("<p style=\"margin-top:10px; margin-bottom:3px\"><b>%1</b></p>")
                  .arg(coreSaid(api::heading_of(statement.section)).toHtmlEscaped());
    html += statementHtml(statement, index, index == picked_);
    ++index;
  }
  const int scrolled = summary_->verticalScrollBar()->value();
  summary_->setHtml(html);
  summary_->verticalScrollBar()->setValue(scrolled);
}

void IncidentPanel::scrollToPicked() {
  const QString link = QStringLiteral("#%1").arg(picked_);
  for (QTextBlock block = summary_->document()->begin(); block.isValid(); block = block.next()) {
    const auto formats = block.textFormats();
    if (std::none_of(formats.begin(), formats.end(), [&link](const auto& range) { return range.format.anchorHref() == link; }))
      continue;
    const QRect rect = summary_->document()->documentLayout()->blockBoundingRect(block).toAlignedRect();
    QScrollBar* bar = summary_->verticalScrollBar();
    bar->setValue(std::min(rect.top(), std::max(bar->value(), rect.bottom() - summary_->viewport()->height())));
    return;
  }
}

void IncidentPanel::pick(int index) {
  if (index < 0 || index >= std::ssize(replay_->summary)) return;
  picked_ = index;
  showSummary();
  scrollToPicked();
  emit statementPicked(replay_->summary[static_cast<std::size_t>(index)]);
}

}  // namespace hw::ui
