// The window and its core with open ports, worked by lines of standard input, for tests/soak/run.py. Each line is answered by one.
//   drag FROM TO   on the time bar, as parts of its width        live   back to now        view N   matrix, map, tables, records
//   state          bytes in use, whether the past is shown, and where it begins          all else: a line of the console
#include "core/server/core_thread.h"  // before Qt, which makes a macro of `slots`

#include <QApplication>
#include <QSocketNotifier>
#include <QTest>
#include <iostream>

#include "tests/heap.h"
#include "ui/shared/style.h"
#include "ui/shell/main_window.h"
#include "ui/shell/views.h"
#include "ui/timebar/plots.h"
#include "ui/timebar/time_bar.h"

extern "C" __attribute__((weak)) std::size_t __sanitizer_get_current_allocated_bytes();

namespace {

std::size_t bytes_in_use() {
  if (__sanitizer_get_current_allocated_bytes != nullptr) return __sanitizer_get_current_allocated_bytes();
  return static_cast<std::size_t>(hw::tests::heap_bytes());
}

void carry_out(const QString& line, hw::api::Host& host, hw::ui::MainWindow& window) {
  const QStringList words = line.split(QLatin1Char(' '));
  if (words[0] == QLatin1String("drag")) {
    QWidget* track = window.timeBar().track();
    const double from = words[1].toDouble(), to = words[2].toDouble();
    const auto at = [&](double part) { return QPoint(static_cast<int>((from + (to - from) * part) * track->width()), track->height() / 2); };
    QTest::mousePress(track, Qt::LeftButton, {}, at(0));
    for (int i = 1; i <= 5; ++i) QTest::mouseMove(track, at(i / 5.0));
    QTest::mouseRelease(track, Qt::LeftButton, {}, at(1));
  } else if (line == QLatin1String("live")) {
    host.go_live();
  } else if (words[0] == QLatin1String("view")) {
    if (words[1].toInt() == 3) window.views().showRecords(window.focus().targetPartition());
    else window.views().choose(static_cast<hw::ui::Views::View>(words[1].toInt()));
  } else if (line == QLatin1String("state")) {
    const auto shown = window.bridge().current();
    std::cout << bytes_in_use() << ' ' << (shown->now < shown->time.end) << ' ' << shown->time.begin.us;
  } else {
    window.bridge().submitLine(line, &window, [](const hw::api::CommandResult& r) { std::cout << (r.ok ? "" : "refused: " + r.error) << std::endl; });
    return;
  }
  std::cout << std::endl;
}

}  // namespace

int main(int argc, char** argv) {
  hw::server::CoreThread host(hw::scenario::Session::article());
  QApplication app(argc, argv);
  hw::ui::applyStyle(app, {});
  hw::ui::MainWindow window(host);
  window.resize(1280, 720);
  window.show();
  window.plots().setOn(true);
  std::cout << host.listen({.port = 0}).value() << std::endl;
  QSocketNotifier input(0, QSocketNotifier::Read);
  QObject::connect(&input, &QSocketNotifier::activated, &window, [&] {
    if (std::string line; std::getline(std::cin, line)) carry_out(QString::fromStdString(line), host, window);
    else QApplication::exit();
  });
  QApplication::exec();
  return host.failure() ? 1 : 0;
}
