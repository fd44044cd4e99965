// Connects the parts of the main window to each other.
#include <QAccessible>
#include <QPushButton>
#include <QToolButton>
#include <algorithm>
#include <utility>

#include "core/api/source.h"
#include "ui/demos/demos.h"
#include "ui/dialogs/dialogs.h"
#include "ui/docks/console_panel.h"
#include "ui/docks/inspector/inspector_panel.h"
#include "ui/docks/records_panel.h"
#include "ui/docks/table_panel.h"
#include "ui/language/core_text.h"
#include "ui/lessons/lessons_panel.h"
#include "ui/map/cluster_map.h"
#include "ui/shared/text.h"
#include "ui/shell/actions.h"
#include "ui/shell/captions.h"
#include "ui/shell/client_faults.h"
#include "ui/shell/main_window.h"
#include "ui/shell/narrator.h"
#include "ui/shell/real_change.h"
#include "ui/shell/reruns.h"
#include "ui/shell/source_bar.h"
#include "ui/shell/stage.h"
#include "ui/shell/top_bar.h"
#include "ui/shell/views.h"
#include "ui/shell/work.h"
#include "ui/timebar/plots.h"
#include "ui/timebar/side_by_side.h"
#include "ui/timebar/time_bar.h"

namespace hw::ui {

void MainWindow::connectAll() {
  connect(&bridge_, &HostBridge::snapshot, this, &MainWindow::onSnapshot);
  connect(&bridge_, &HostBridge::unanswered, this, &MainWindow::onAnswer);
  connect(&bridge_, &HostBridge::result, this, [this](const api::CommandResult& result) {
    if (!result.warning.empty() && !narrator_->speaks()) showMessage(coreSaid(result.warning));
  });
  connect(&bridge_, &HostBridge::submitted, this, &MainWindow::onSubmitted);
  connect(&bridge_, &HostBridge::failed, files_, &Files::tellFailure);
  connect(&bridge_, &HostBridge::events, this, [this](const std::vector<Event>& events) {
    // Each announcement interrupts the previous one, so only the newest is made.
    const auto loud = std::find_if(events.rbegin(), events.rend(),
                                   [](const Event& e) { return e.kind == EventKind::broker_state || row_of(e.kind).decisive; });
    if (loud != events.rend() && QAccessible::isActive()) canvas_->announce(text::title(*loud));
  });

  bridge_.setGate([this](const std::vector<Command>& line) { return confirmRealChange(*this, bridge_, line); });
  connect(source_->lockButton(), &QPushButton::clicked, files_, &Files::toggleLock);
  connect(source_->cancelSearchButton(), &QPushButton::clicked, this,
          [this] { bridge_.ownHost().tell(&api::Searches::cancel_search); });
  connect(source_->copyButton(), &QPushButton::clicked, files_, &Files::breakCopy);
  connect(source_->addressesButton(), &QPushButton::clicked, files_, [this] { files_->askAttach(settings_); });
  connect(canvas_, &ClusterCanvas::commandRequested, this, &MainWindow::run);
  connect(canvas_, &ClusterCanvas::commandsRequested, &bridge_, &HostBridge::submitAll);
  connect(views_, &Views::detailWanted, this, [this](std::vector<TopicPartition> partitions) {
    bridge_.host().tell(&api::Records::set_detail, std::move(partitions));
  });
  connect(canvas_, &ClusterCanvas::recordsWanted, this, [this](const api::RecordsWanted& wanted) {
    canvas_records_ = wanted;
    requestRecords();
  });
  connect(&panels_->records(), &RecordsPanel::wantedChanged, this, &MainWindow::requestRecords);
  connect(canvas_, &ClusterCanvas::sendRecordRequested, this, [this] { actions_->run("cluster.send_record"); });
  connect(canvas_, &ClusterCanvas::createTopicRequested, this, [this] { actions_->run("cluster.create_topic"); });
  connect(canvas_, &ClusterCanvas::quorumRequested, this, [this] { actions_->run("time.start_over_with_quorum"); });
  connect(canvas_, &ClusterCanvas::faultRequested, new ClientFaults(bridge_, *panels_, this), &ClientFaults::start);
  connect(canvas_, &ClusterCanvas::wordsRequested, this, [this] { actions_->run("help.words"); });
  connect(map_, &ClusterMap::commandsRequested, &bridge_, &HostBridge::submitAll);
  connect(map_, &ClusterMap::moveWanted, this, [this](TopicPartition partition, BrokerId from, BrokerId to) {
    auto* dialog = new ReassignDialog(partition, bridge_, this);
    dialog->propose(from, to);
    dialog->open();
  });
  connect(map_, &ClusterMap::menuWanted, canvas_, &ClusterCanvas::openMenu);
  connect(views_, &Views::messageRequested, this, &MainWindow::showMessage);
  canvas_->setClientFaults(bridge_.ownHost().part<api::ClientFaults>());
  canvas_->setToolLine([this](const Command& command) { return bridge_.toolLine(command); });
  TimeTrack* track = time_->track();
  track->setSettings(settings_);
  connect(selected_, &Selected::changed, track, &TimeTrack::setSelection);
  connect(canvas_, &ClusterCanvas::recordsWanted, track,
          [track](const api::RecordsWanted& wanted) { track->setRecordsPartition(wanted.partition); });
  connect(track, &TimeTrack::expandedChanged, actions_, &Actions::update);

  connect(top_->rerunButton(), &QToolButton::clicked, files_, &Files::rerunWithTodaysRules);
  connect(top_, &TopBar::speedChosen, &bridge_, &HostBridge::setSpeed);

  connect(selected_, &Selected::changed, actions_, &Actions::update);
  connect(presenter_, &Presenter::largeTextChanged, this, [this] {
    restyle();
    panels_->inspector().rebuild();
    actions_->update();
  });
  connect(&Theme::instance(), &Theme::changed, this, &MainWindow::restyle);

  connect(canvas_, &ClusterCanvas::messageRequested, this, &MainWindow::showMessage);
  connect(time_, &TimeBar::messageRequested, this, &MainWindow::showMessage);
  connect(reruns_, &Reruns::messageRequested, this, &MainWindow::showMessage);
  connect(&reruns_->view(), &ComparisonView::newClusterRequested, this, [this] { actions_->run("file.new_cluster"); });
  connect(time_->chart(), &ClientChart::whyRequested, focus_, &Focus::askWhy);
  connect(plots_, &Plots::messageRequested, this, &MainWindow::showMessage);
  connect(plots_, &Plots::seekRequested, this, [this](Time when) { bridge_.host().seek(when); });
  connect(beside_, &SideBySide::messageRequested, this, &MainWindow::showMessage);
  connect(focus_, &Focus::messageRequested, this, &MainWindow::showMessage);
  connect(files_, &Files::messageRequested, this, &MainWindow::showMessage);
  connect(files_, &Files::selectionRequested, selected_, &Selected::choose);
  connect(work_, &Work::messageRequested, this, &MainWindow::showMessage);
  connect(actions_, &Actions::messageRequested, this, &MainWindow::showMessage);
  const auto makeRoom = [this] { panels_->setLookedAt(plots_->isOn() || demos_->caption()); };
  // A panel that is opened during a demo stays.
  connect(demos_, &Demos::changed, panels_, [this, makeRoom, was_playing = false]() mutable {
    if (const bool plays = demos_->caption().has_value(); std::exchange(was_playing, plays) != plays) makeRoom();
  });
  const auto followComparisons = [this] { panels_->setComparing(beside_->bothShown() || reruns_->showsView()); };
  connect(beside_, &SideBySide::sidesChanged, panels_, followComparisons);
  // The cells of the grid are other runs than the one that Why explains.
  connect(reruns_, &Reruns::changed, panels_, [this] {
    if (reruns_->showsView()) panels_->closeWhy();
  });
  connect(reruns_, &Reruns::changed, panels_, followComparisons);
  connect(plots_, &Plots::turned, panels_, makeRoom);
}

void MainWindow::connectPanels() {
  connect(&panels_->inspector(), &InspectorPanel::commandRequested, this, &MainWindow::run);
  connect(&panels_->inspector(), &InspectorPanel::commandsRequested, &bridge_, &HostBridge::submitAll);
  connect(&panels_->inspector(), &InspectorPanel::reassignRequested, this,
          [this](TopicPartition partition) { (new ReassignDialog(partition, bridge_, this))->open(); });
  connect(&panels_->console(), &ConsolePanel::ranLine, this, &MainWindow::dropHint);
  connect(&panels_->topics(), &TablePanel::addRequested, this, [this] { actions_->run("cluster.create_topic"); });
  connect(&panels_->groups(), &TablePanel::addRequested, this, [this] { actions_->run("cluster.start_consumer"); });
  connect(&panels_->ledger(), &TablePanel::addRequested, this, [this] { actions_->run("cluster.start_producer"); });
  const auto* lessons = &panels_->lessons();
  connect(lessons, &LessonsPanel::ran, this, [this](const QString& line) {
    dropHint();
    showLastCommand(line, {});
  });
  connect(&panels_->lessons().player(), &LessonPlayer::answerHiddenChanged, this, [this] {
    told_.reset();
    showAll();
  });
  connect(lessons, &LessonsPanel::left, this, [this] { showLastCommand({}, {}); });
  connect(lessons, &LessonsPanel::aboutToOpen, views_, &Views::keep);
  connect(lessons, &LessonsPanel::broughtBack, views_, &Views::restore);
  connect(lessons, &LessonsPanel::returned, views_, &Views::dropKept);
  connect(&bridge_, &HostBridge::sandboxEntered, views_, &Views::keep);
  connect(&bridge_, &HostBridge::sandboxLeft, views_, [this, lessons] {
    if (!lessons->away()) views_->restore(bridge_.current()->cluster);
  });
  connect(lessons, &LessonsPanel::markRequested, canvas_, &ClusterCanvas::mark);
  connect(lessons, &LessonsPanel::recordsRequested, canvas_, &ClusterCanvas::showRecords);
  connect(lessons, &LessonsPanel::lanesRequested, time_->track(), &TimeTrack::setLanesLarge);
  connect(lessons, &LessonsPanel::exportRequested, this, [this] { actions_->run("file.export"); });
  connect(lessons, &LessonsPanel::complained, this, &MainWindow::showMessage);
}

void MainWindow::connectCaptions() {
  connect(captions_, &Captions::recentChangesChanged, canvas_, &ClusterCanvas::setRecentChanges);
  connect(captions_, &Captions::recentChangesChanged, this, [this](std::shared_ptr<const explain::RecentChanges> changes) {
    map_->picture().setRecentChanges(std::move(changes), !canvas_->reducedMotion());
  });
  connect(captions_, &Captions::countdownChanged, time_->nextLine(), &NextLine::setCountdown);
  connect(captions_, &Captions::predictionsHiddenChanged, canvas_, &ClusterCanvas::setHidesPredictions);
  connect(&bridge_, &HostBridge::events, this, &MainWindow::wordLastCommand);
  connect(captions_, &Captions::whyRequested, this, [this](EventSeq event, const QString& client) {
    if (client.isEmpty()) return focus_->explainEvent(event);
    focus_->askWhy({.about = cmd::Why::About::error, .client = client.toStdString()});
  });
  connect(reruns_, &Reruns::changed, captions_, [this] { captions_->setComparison(reruns_->caption()); });
  reruns_->follow(*demos_);
  connect(strip_->button(CaptionStrip::Button::exit_presentation), &QPushButton::clicked, stage_, &Stage::leave);
  connect(stage_, &Stage::presentingChanged, this, [this](bool on) {
    panels_->setPresenting(on);
    captions_->setPresenting(on);
    demos_->setWaitsAtSteps(on);
    dropHint();
    time_->track()->setLanesHidden(on);
    panels_->makeRoom();
    restyle();
  });
  connect(demos_, &Demos::recordsRequested, views_, &Views::showRecords);
  connect(reruns_, &Reruns::recordsRequested, views_, &Views::showRecords);
  connect(demos_, &Demos::ran, panels_, &Panels::echo);
  connect(&panels_->lessons(), &LessonsPanel::aboutToOpen, demos_, [this] { demos_->stop(); });
  connect(demos_, &Demos::failed, this, &MainWindow::showMessage);
  connect(demos_, &Demos::changed, actions_, &Actions::update);
  connect(&bridge_, &HostBridge::sandboxEntered, this, &MainWindow::dropHint);
  connect(&bridge_, &HostBridge::sandboxEntered, this, [this] { showLastCommand({}, {}); });
}

}  // namespace hw::ui
