#include "ui/shell/narrator.h"

#include <QStatusBar>
#include <utility>

#include "ui/caption/caption_strip.h"
#include "ui/demos/demos.h"
#include "ui/lessons/lessons_panel.h"
#include "ui/lessons/step_spotlight.h"
#include "ui/shell/main_window.h"
#include "ui/shell/top_bar.h"
#include "ui/timebar/time_bar.h"

namespace hw::ui {

Narrator::Narrator(MainWindow& window) : QObject(&window), window_(window) {
  connect(&window.lessons().player(), &LessonPlayer::changed, this, &Narrator::refresh);
  connect(&window.lessons(), &LessonsPanel::pageChanged, this, &Narrator::refresh);
  connect(&window.demos(), &Demos::changed, this, &Narrator::refresh);
}

std::shared_ptr<const api::Snapshot> Narrator::withoutStory(const api::Snapshot& snapshot) {
  auto copy = std::make_shared<api::Snapshot>(snapshot);
  copy->time.story = nullptr;
  copy->time.experience = copy->experience = nullptr;
  copy->future = nullptr;
  return copy;
}

void Narrator::refresh() {
  const bool in_lesson = window_.lessons().narrates();
  const bool in_demo = window_.demos().demo() && window_.demos().player().lesson() != nullptr;
  // A demo's text is in the strip.
  window_.captionStrip().setHidden(in_lesson);
  window_.topBar().setInLesson(window_.lessons().active(), in_lesson);
  const LessonPlayer* player = in_lesson ? &window_.lessons().player() : in_demo ? &window_.demos().player() : nullptr;
  decltype(shown_) wanted{};
  if (player != nullptr) wanted = {player, player->opened(), player->step(), player->phase() == LessonPlayer::Phase::turn};
  if (std::exchange(shown_, wanted) == wanted) return;
  window_.canvas().setSpotlight(player != nullptr ? spotlightOf(*player) : nullptr);
  window_.timeBar().setShowsLabels(player == nullptr);
  if (player != nullptr) window_.statusBar()->clearMessage();
}

}  // namespace hw::ui
