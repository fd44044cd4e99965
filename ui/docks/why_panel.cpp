#include "ui/docks/why_panel.h"

#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>

#include "core/explain/ancestry.h"
#include "ui/bridge/host_bridge.h"
#include "ui/language/core_text.h"
#include "ui/language/language.h"
#include "ui/shared/signs.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

namespace {

/// The sign of a step, with a line down to the next.
class Knot : public QWidget {
 public:
  Knot(const api::WhyStep& step, bool last, QWidget* parent) : QWidget(parent), step_(step.kind), tone_(WhyPanel::toneOf(step)), last_(last) {
    setFixedWidth(scaled(16));
    setMinimumHeight(scaled(18));
  }

 protected:
  void paintEvent(QPaintEvent*) override {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const double side = scaled(11), middle = width() / 2.0, top = scaled(4);
    if (!last_) {
      painter.setPen(QPen(Theme::instance().color(Tone::text_dim), 1.2));
      painter.drawLine(QPointF(middle, top + side + 2), QPointF(middle, height()));
    }
    paintEventGlyph(painter, QRectF(middle - side / 2, top, side, side), step_, tone_);
  }

 private:
  EventKind step_;
  EventTone tone_;
  bool last_;
};

}  // namespace

WhyPanel::WhyPanel(QWidget* parent) : QWidget(parent) {
  setProperty("role", "panel");
  setAttribute(Qt::WA_StyledBackground);
  auto* box = flushColumn(this);
  scroll_ = makeScrollArea(this);
  scroll_->setFrameShape(QFrame::NoFrame);
  return_ = makeButton(this, [] { return tr("Back to the original run"); });
  return_->hide();
  connect(return_, &QPushButton::clicked, this, &WhyPanel::returnRequested);
  box->addWidget(return_, 0, Qt::AlignLeft);
  box->addWidget(scroll_);
  inEveryLanguage(this, [this] { build(); });
}

void WhyPanel::offerReturn(bool offers) { return_->setVisible(offers); }

void WhyPanel::showChain(const std::vector<Event>& chain) {
  std::vector<api::WhyStep> steps;
  for (auto e = chain.rbegin(); e != chain.rend(); ++e) steps.push_back(explain::step_of(*e));
  ++asked_;  // an answer that is on its way is to another question
  showSteps(std::move(steps));
}

void WhyPanel::showSteps(std::vector<api::WhyStep> steps) {
  steps_ = std::move(steps);
  build();
  const auto last = std::find_if(steps_.rbegin(), steps_.rend(), [](const api::WhyStep& step) { return step.partition.partition.v >= 0; });
  if (last != steps_.rend()) emit explained(last->partition);
}

void WhyPanel::ask(HostBridge& bridge, const cmd::Why& question) {
  const quint64 mine = ++asked_;
  bridge.ask(question, this, [this, mine](const api::CommandResult& result) {
    if (mine != asked_) return;
    if (!result.ok)
      emit refused(coreSaid(result.error));
    else if (!result.why.empty())
      showSteps(result.why);
  });
}

QString WhyPanel::roleOf(const api::WhyStep& step) {
  switch (step.role) {
    case api::WhyRole::event: break;
    case api::WhyRole::told: return tr("client");
    case api::WhyRole::rule: return tr("rule");
    case api::WhyRole::copy: return tr("replica");
    case api::WhyRole::remedy: return tr("fix");
  }
  return {};
}

EventTone WhyPanel::toneOf(const api::WhyStep& step) {
  if (step.role == api::WhyRole::remedy) return EventTone::good;
  return step.role == api::WhyRole::rule ? EventTone::notice : step.tone;
}

QWidget* WhyPanel::rowOf(const api::WhyStep& step, QWidget* body) {
  auto* row = new QWidget(body);
  auto* words = paddedColumn(row, {0, 0, 0, 5}, 0);
  const QString role = roleOf(step);
  const QString sentence = coreFilled(step.text, step.args);
  QString when = text::clock(step.at);
  if (step.until > step.at) when += QStringLiteral(" \u2013 ") + text::clock(step.until);
  if (step.event.v > 0) when += QStringLiteral("  ·  ") + tr("event %1").arg(step.event.v);
  if (step.role == api::WhyRole::remedy) when.clear();
  auto* button = new QPushButton(role.isEmpty() ? when : when.isEmpty() ? role : when + QStringLiteral("  ·  ") + role, row);
  button->setProperty("role", "link");
  button->setAccessibleName(sentence);
  button->setToolTip(tr("Go to this moment"));
  QObject::connect(button, &QPushButton::clicked, this, [this, at = step.at, event = step.event] { emit stepPicked(at, event); });
  words->addWidget(button, 0, Qt::AlignLeft);
  auto* label = wrappingLabel(breakable(sentence), row);
  label->setContentsMargins(scaled(5), 0, 0, 0);
  letCopy(label);
  QFont font = label->font();
  font.setBold(step.role == api::WhyRole::event || step.role == api::WhyRole::told);
  label->setFont(font);
  if (step.role == api::WhyRole::remedy) setTone(label, Tone::good);
  words->addWidget(label);
  if (const QString why = coreFilled(step.because, step.args); !why.isEmpty()) {
    auto* because = wrappingLabel(breakable(why), "dim", row);
    because->setContentsMargins(scaled(5), 0, 0, 0);
    words->addWidget(because);
  }
  if (step.is_action && offers_branches_) {
    auto* without = new QPushButton(tr("Without this action"), row);
    without->setToolTip(tr("Repeat the run without this action in a new branch, shown side by side"));
    without->setAccessibleDescription(sentence);
    QObject::connect(without, &QPushButton::clicked, this, [this, event = step.event, sentence] { emit omissionRequested(event, sentence); });
    words->addSpacing(scaled(3));
    words->addWidget(without, 0, Qt::AlignLeft);
  }
  return row;
}

void WhyPanel::build() {
  auto* body = new QWidget;
  auto* list = paddedColumn(body, {10, 8, 10, 8}, 0);
  if (steps_.empty()) {
    auto* hint = wrappingLabel(tr("To see a chain of causes here, click an event, a range of lost records in the Ledger table, "
                                  "or \"Why?\" next to a client's error."),
                           "dim", body);
    list->addWidget(hint);
  }
  // The chain is in the order of time, so its outcome can be far below.
  if (const auto loss = std::ranges::find(steps_, EventKind::records_lost, &api::WhyStep::kind); loss != steps_.end() && loss - steps_.begin() > 2) {
    auto* outcome = wrappingLabel(breakable(coreFilled(loss->text, loss->args)), body);
    setTone(outcome, Tone::loss);
    list->addWidget(outcome);
    list->addSpacing(scaled(8));
  }
  for (std::size_t i = 0; i < steps_.size(); ++i) {
    auto* line = new QHBoxLayout;
    line->setSpacing(scaled(4));
    line->addWidget(new Knot(steps_[i], i + 1 == steps_.size(), body));
    line->addWidget(rowOf(steps_[i], body), 1);
    list->addLayout(line);
  }
  list->addStretch(1);
  // The old list may hold the very button whose click asked for the new one.
  if (auto* old = scroll_->takeWidget()) old->deleteLater();
  scroll_->setWidget(body);
  scroll_->setAccessibleName(tr("Chain of causes"));
}

}  // namespace hw::ui
