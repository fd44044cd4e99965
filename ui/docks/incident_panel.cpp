#include "ui/docks/incident_panel.h"

#include <QAbstractTextDocumentLayout>
#include <QComboBox>
#include <QHBoxLayout>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollBar>
#include <QTextBlock>
#include <QTextBrowser>

#include "core/base/search.h"
#include "ui/language/core_text.h"
#include "ui/language/language.h"
#include "ui/shared/text.h"
#include "ui/theme/theme.h"
#include "ui/widgets/builders.h"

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
  if (statement.at)
    html += statementLink(index, statement.date.empty() ? text::clock(*statement.at) : text::qs(statement.date), Tone::accent) +
            QLatin1Char(' ');
  html += coreSaid(statement.text).toHtmlEscaped();
  for (const api::Evidence& evidence : statement.evidence) {
    // The sections below cite the same lines.
    if (!with_quotes && statement.section <= api::SummarySection::incidents) break;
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
      incidents_(new QComboBox(this)),
      summary_(new QTextBrowser(this)) {
  setObjectName(QStringLiteral("IncidentPanel"));
  cancel_->setObjectName(QStringLiteral("cancel"));
  summary_->setOpenLinks(false);
  summary_->setFrameShape(QFrame::NoFrame);
  summary_->setWordWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
  auto* buttons = new QHBoxLayout;
  for (QWidget* widget : std::initializer_list<QWidget*>{progress_, cancel_, save_, report_}) buttons->addWidget(widget);
  auto* column = paddedColumn(this, {6, 4, 6, 6});
  incidents_->hide();
  column->addWidget(incidents_);
  column->addWidget(summary_, 1);
  column->addLayout(buttons);

  connect(summary_, &QTextBrowser::anchorClicked, this, [this](const QUrl& url) { pick(url.fragment().toInt()); });
  connect(incidents_, &QComboBox::activated, this, &IncidentPanel::showChosenIncident);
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
    incidents_->setAccessibleName(tr("Incident"));
    listIncidents();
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
  listIncidents();
  showSummary();
}

void IncidentPanel::listIncidents() {
  if (!replay_) return;
  const int chosen = std::max(incidents_->currentIndex(), 0);
  incidents_->clear();
  incidents_->addItem(tr("All incidents"));
  for (const api::IncidentChoice& incident : replay_->incidents)
    incidents_->addItem(tr("Incident %1: %2").arg(incident.number).arg(text::qs(incident.date)));
  incidents_->setCurrentIndex(chosen < incidents_->count() ? chosen : 0);
  incidents_->setVisible(!replay_->incidents.empty());
}

const std::vector<api::Statement>& IncidentPanel::statements() const {
  const int chosen = incidents_->currentIndex();
  return chosen > 0 ? replay_->incidents[static_cast<std::size_t>(chosen) - 1].summary : replay_->summary;
}

void IncidentPanel::showChosenIncident() {
  picked_ = -1;
  showSummary();
  summary_->verticalScrollBar()->setValue(0);
  const auto first = std::ranges::find_if(statements(), [](const api::Statement& statement) { return statement.at.has_value(); });
  if (first != statements().end()) emit statementPicked(*first);
}

void IncidentPanel::showSummary() {
  if (!replay_) return;
  QString html = replay_->progress ? tr("Reading the logs…") : QString();
  std::optional<api::SummarySection> section;
  int index = 0;
  for (const api::Statement& statement : statements()) {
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
    if (none_of(formats, [&link](const auto& range) { return range.format.anchorHref() == link; })) continue;
    const QRect rect = summary_->document()->documentLayout()->blockBoundingRect(block).toAlignedRect();
    QScrollBar* bar = summary_->verticalScrollBar();
    bar->setValue(std::min(rect.top(), std::max(bar->value(), rect.bottom() - summary_->viewport()->height())));
    return;
  }
}

void IncidentPanel::pick(int index) {
  if (index < 0 || index >= std::ssize(statements())) return;
  picked_ = index;
  showSummary();
  scrollToPicked();
  emit statementPicked(statements()[static_cast<std::size_t>(index)]);
}

}  // namespace hw::ui
