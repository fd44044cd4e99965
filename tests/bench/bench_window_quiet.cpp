// What the window costs the machine while nobody acts: the first cluster at 1x, 1440x900, painted by software. Prints the processor time of the
// whole program and how often the picture and everything around it is painted; asserts nothing.
//   bench_window_quiet [SECONDS]    each state for so long (5)
// Core before Qt, whose keywords (slots, signals) are ordinary names in core.
#include "core/scenario/session/session.h"
#include "core/server/core_thread.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QTimer>
#include <cstdio>
#include <cstdlib>
#include <ctime>

#include "ui/shared/style.h"
#include "ui/shell/frames.h"
#include "ui/shell/main_window.h"
#include "ui/shell/presenter.h"

namespace {

using namespace hw;
using namespace hw::ui;

class Paints : public QObject {
 public:
  int picture = 0, others = 0;
  bool eventFilter(QObject* watched, QEvent* event) override {
    if (event->type() == QEvent::Paint) ++(qobject_cast<ClusterCanvas*>(watched) ? picture : others);
    return false;
  }
};

double cpuMs(clockid_t which) {
  timespec t{};
  clock_gettime(which, &t);
  return static_cast<double>(t.tv_sec) * 1e3 + static_cast<double>(t.tv_nsec) / 1e6;
}

}  // namespace

int main(int argc, char** argv) {
  if (!qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) qputenv("QT_QPA_PLATFORM", "offscreen");
  QApplication application(argc, argv);
  const int seconds = argc > 1 && std::atoi(argv[1]) > 0 ? std::atoi(argv[1]) : 5;
  applyStyle(application, {});
  server::CoreThread core(scenario::Session::article(), server::CoreThread::Options{});
  MainWindow window(core);
  window.resize(1440, 900);
  window.show();
  Paints paints;
  application.installEventFilter(&paints);
  const auto measure = [&](const char* what) {
    QTimer::singleShot(1000, &application, [] { QCoreApplication::exit(); });  // what the change itself costs is over
    QApplication::exec();
    paints.picture = paints.others = 0;
    QElapsedTimer clock;
    clock.start();
    const double program = cpuMs(CLOCK_PROCESS_CPUTIME_ID), own = cpuMs(CLOCK_THREAD_CPUTIME_ID);
    QTimer::singleShot(seconds * 1000, &application, [] { QCoreApplication::exit(); });
    QApplication::exec();
    const double took = static_cast<double>(clock.nsecsElapsed()) / 1e6;
    std::printf("%-24s %5.1f %% of a core, %5.1f %% of it the window; paints a second: picture %5.1f, all else %6.1f\n", what,
                (cpuMs(CLOCK_PROCESS_CPUTIME_ID) - program) / took * 100, (cpuMs(CLOCK_THREAD_CPUTIME_ID) - own) / took * 100, paints.picture * 1e3 / took,
                paints.others * 1e3 / took);
    std::fflush(stdout);
  };
  // The consumer group forms in the first three seconds, which are not the quiet state.
  while (window.bridge().current()->now < Time{} + secs(4)) QApplication::processEvents(QEventLoop::WaitForMoreEvents);
  for (const int frames : Frames::kChoices) {
    window.frames().choose(frames);
    char name[40];
    std::snprintf(name, sizeof name, "%d frames a second", frames);
    measure(name);
  }
  window.frames().choose(Frames::kChoices[0]);
  window.canvas().showRecords({TopicIndex{0}, PartitionIndex{0}});
  measure("records");
  window.canvas().showRecords({});
  window.showFirstHint();
  measure("with the first hint");
  window.hide();
  measure("hidden");
  window.show();
  core.pause();
  measure("paused");
  return 0;
}
