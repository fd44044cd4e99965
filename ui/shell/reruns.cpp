#include "ui/shell/reruns.h"

#include <QClipboard>
#include <QGuiApplication>
#include <algorithm>

#include "core/api/settings.h"
#include "ui/bridge/host_bridge.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/demos/demos.h"
#include "ui/export/grid_export.h"
#include "ui/language/core_text.h"
#include "ui/language/sentences.h"
#include "ui/shared/file_error.h"
#include "ui/shared/save_path.h"
#include "ui/shared/style.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

Reruns::Reruns(HostBridge& bridge, ClusterCanvas& canvas, QWidget& usual, QWidget* window)
    : QObject(window),
      bridge_(bridge),
      canvas_(canvas),
      pages_(new QStackedWidget(window)),
      view_(new ComparisonView(pages_)),
      bar_(new QWidget(&usual)),
      bar_text_(roleLabel({}, "title", bar_)),
      bar_button_(new QPushButton(bar_)) {
  pages_->addWidget(&usual);
  pages_->addWidget(view_);
  canvas.installEventFilter(this);
  bar_->setProperty("role", "caption");
  bar_->setProperty("mood", "notice");
  bar_->setAttribute(Qt::WA_StyledBackground);
  auto* line = new QHBoxLayout(bar_);
  line->setContentsMargins(scaled(16), scaled(3), scaled(10), scaled(3));
  line->addWidget(bar_text_);
  line->addSpacing(scaled(12));
  line->addWidget(bar_button_);
  line->addStretch(1);
  connect(&canvas, &ClusterCanvas::comparisonRequested, this, &Reruns::open);
  connect(bar_button_, &QPushButton::clicked, this, &Reruns::open);
  connect(view_, &ComparisonView::changed, this, &Reruns::changed);
  connect(view_, &ComparisonView::watchRequested, this, &Reruns::watch);
  connect(view_, &ComparisonView::copyRequested, this, &Reruns::copy);
  connect(view_, &ComparisonView::saveRequested, this, &Reruns::save);
  connect(view_, &ComparisonView::closeRequested, this, &Reruns::requestClose);
  connect(&view_->table(), &GridTable::applyRequested, this, &Reruns::applyRow, Qt::QueuedConnection);
  connect(&view_->addedSettings(), &AddedSettings::changed, this, [this](const std::vector<std::string>& vary) {
    vary_ = vary;
    compare();
  });
  inEveryLanguage(bar_, [this] { show(); });
}

/// The second half of a double click on a cell or on Close would press the control that has appeared below the pointer.
bool Reruns::eventFilter(QObject* /*watched*/, QEvent* event) {
  if (event->type() == QEvent::MouseButtonPress) has_just_uncovered_ = false;
  return event->type() == QEvent::MouseButtonDblClick && has_just_uncovered_;
}

void Reruns::follow(Demos& demos) {
  connect(&demos, &Demos::changed, this, [this, &demos] {
    if (demos.state() == Demos::State::playing) apply(*bridge_.current(), true);
  });
  connect(&demos, &Demos::comparisonRequested, this, [this] {
    apply(*bridge_.current(), false);
    open();
  });
}

void Reruns::setIncident(std::uint64_t cluster, std::string scenario) {
  incident_cluster_ = cluster;
  incident_ = std::move(scenario);
}

void Reruns::show() {
  view_->present(grid_, vary_, !bridge_.inSandbox());
  bar_text_->setText(playing_);
  setButtonText(bar_button_, tr("Back to the comparison"));
  bar_->setVisible(is_open_ && !showsView());
  const bool opens_view = showsView() && pages_->currentWidget() != view_;
  if (!showsView() && pages_->currentWidget() == view_) has_just_uncovered_ = true;
  pages_->setCurrentIndex(showsView() ? 1 : 0);
  // Otherwise Space would press the first button, and not pause the clock.
  if (opens_view) view_->setFocus();
  emit changed();
}

std::optional<CaptionText> Reruns::caption() const {
  if (!showsView()) return std::nullopt;
  QStringList sentences;
  for (const Text& sentence : view_->table().sheet().summary) sentences << coreSaid(sentence);
  if (sentences.isEmpty()) sentences << tr("Preparing the comparison");
  return CaptionText{{sentences.front()}, {joinedSentences(sentences.mid(1))}, CaptionText::Mood::notice};
}

void Reruns::apply(const api::Snapshot& snapshot, bool is_scripted) {
  is_offered_ = !is_scripted && bridge_.host().parts().branches != nullptr && snapshot.time.recorded && !snapshot.beside;
  canvas_.setOffersComparison(is_offered_);
  if (is_open_ && (!is_offered_ || own_->cluster != snapshot.cluster)) close();
  if (!is_open_) return;
  if (request_ != 0 && snapshot.compared && snapshot.compared->request == request_ && snapshot.compared != grid_) {
    grid_ = snapshot.compared;
    accepted_vary_ = vary_;
    if (grid_->is_finished()) request_ = 0;
    show();
  }
  followBranch(snapshot);
  const bool shows_own_run =
      is_open_ && playing_.isEmpty() && snapshot.time.branch == compared_->time.branch && !snapshot.time.seeking;
  if (!shows_own_run || snapshot.time.acts == compared_->time.acts) return;
  // After an action or an undo, the grid would describe another run. Watching a cell counts as an action too, but changes nothing.
  if (snapshot.time.moment.inputs != compared_->time.moment.inputs) return compare();
  compared_ = bridge_.current();
}

void Reruns::followBranch(const api::Snapshot& snapshot) {
  const BranchId shown = snapshot.time.branch;
  if (shown == left_) return;
  if (!playing_.isEmpty() && !rerun_ && shown != own_->time.branch) {
    rerun_ = bridge_.current();
    if (is_closing_) return requestClose();
    emit recordsRequested(watched_);
    show();
  }
  // Whatever the user does in a rerun, the bar leads back, until they switch to their own run by hand.
  if ((shown == own_->time.branch) == (rerun_ != nullptr)) close();
}

void Reruns::open() {
  if (!is_offered_) return;
  if (is_open_) {
    returnToOwnRun();
    return show();
  }
  vary_.clear();
  accepted_vary_.clear();
  if (bridge_.current()->cluster == incident_cluster_) vary_ = {std::string(setting::kUncleanElection) + "=true,false"};
  compare();
}

void Reruns::compare() {
  is_open_ = true;
  grid_ = nullptr;
  own_ = compared_ = bridge_.current();
  api::CompareWanted wanted{.vary = vary_, .scenario = own_->cluster == incident_cluster_ ? incident_ : std::string()};
  request_ = bridge_.request(&api::Branches::compare, std::move(wanted));
  bridge_.await(request_, this, [this](const api::CommandResult& result) {
    if (result.ok || result.id != request_) return;
    request_ = 0;
    // A mistyped setting must not cost the user the grid that they had.
    std::exchange(vary_, accepted_vary_) == accepted_vary_ ? close() : compare();
    emit messageRequested(coreSaid(result.error));
  });
  show();
}

QString Reruns::nameOf(std::size_t row) const { return coreSaid(explain::full_name(view_->table().sheet().rows.at(row))); }

void Reruns::watch(GridTable::Place place) {
  if (!playing_.isEmpty()) return;
  if (bridge_.current()->time.branch != left_) own_ = bridge_.current();
  const api::GridCell& cell = *grid_->rows.at(place.row).cells.at(place.column);
  playing_ = coreSaid(
      Text::of("grid.assumed.column"_msg, nameOf(place.row).toStdString(), explain::words_of(grid_->columns[place.column]).title));
  watched_ = cell.partition;
  shown_before_ = canvas_.recordsShown();
  const Time from = cell.actions.empty() ? Time{} : std::max(Time{}, cell.actions.front().first - secs(2));
  bridge_.await(bridge_.request(&api::Branches::play, cell.script, playing_.toStdString(), from), this,
                [this](const api::CommandResult& result) {
                  if (result.ok) return;
                  playing_.clear();
                  if (is_closing_) return close();
                  emit messageRequested(coreSaid(result.error));
                });
}

void Reruns::applyRow(std::size_t row) {
  if (!grid_ || !playing_.isEmpty()) return;
  const api::GridRow settings = grid_->rows.at(row);
  const QString name = nameOf(row);
  if (!settings.apply) return restartWith(settings, name);
  bridge_.await(bridge_.request(&api::Branches::submit_all, *settings.apply), this, [this, name](const api::CommandResult& result) {
    if (result.ok) close();
    emit messageRequested(result.ok ? tr("Applied %1").arg(name) : coreSaid(result.error));
  });
}

void Reruns::restartWith(const api::GridRow& row, const QString& name) {
  const api::GridCell* healthy = grid_->cell(row, api::GridColumn::no_failure);
  if (healthy == nullptr || !healthy->script) return;
  const std::shared_ptr<const api::Script> script = healthy->script;
  close();
  bridge_.await(bridge_.request(&api::Branches::play, script, name.toStdString(), script->end), this,
                [this, name](const api::CommandResult& result) {
                  emit messageRequested(
                      result.ok ? tr("The brokers started over with %1. Your earlier run is a branch in the timeline.").arg(name)
                                : coreSaid(result.error));
                });
}

void Reruns::copy() {
  QGuiApplication::clipboard()->setText(gridMarkdown(view_->table().sheet()));
  emit messageRequested(tr("Copied the grid with its assumptions"));
}

void Reruns::save() {
  const explain::GridSheet sheet = view_->table().sheet();
  const QString path =
      askSavePath(view_, tr("Save comparison"), QStringLiteral("compared.html"), tr("HTML files (*.html);;PNG pictures (*.png)"));
  if (path.isEmpty()) return;
  if (const QString error = writeGrid(sheet, path); !error.isEmpty()) return showFileError(*view_, error);
  emit messageRequested(tr("Saved %1").arg(path));
}

void Reruns::returnToOwnRun() {
  if (!rerun_) return;
  const api::TimeView& shown = bridge_.current()->time;
  const bool is_untouched = shown.branch == rerun_->time.branch && shown.acts == rerun_->time.acts &&
                            shown.branches.size() == rerun_->time.branches.size();
  left_ = shown.branch;
  rerun_ = nullptr;
  playing_.clear();
  bridge_.host().tell(&api::Branches::switch_branch, own_->time.branch);
  if (is_untouched) bridge_.request(&api::Branches::remove_branch, left_);
  if (!own_->time.live) bridge_.host().seek(own_->now);
  bridge_.setPaused(own_->paused);
  emit recordsRequested(shown_before_);
}

void Reruns::cancel() {
  if (std::exchange(request_, 0) != 0) bridge_.request(&api::Branches::compare, api::CompareWanted{.only_cancels = true});
}

/// A cell that is about to play may already have replaced the user's run, so the core's response decides what is left to undo.
void Reruns::requestClose() {
  returnToOwnRun();
  if (playing_.isEmpty()) return close();
  is_closing_ = true;
  bridge_.request(&api::Branches::compare, api::CompareWanted{.only_cancels = true});
}

void Reruns::close() {
  cancel();
  is_open_ = is_closing_ = false;
  grid_ = nullptr;
  playing_.clear();
  own_ = rerun_ = compared_ = nullptr;
  left_ = BranchId{-1};
  show();
}

}  // namespace hw::ui
