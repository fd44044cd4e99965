// Paints the map of made-up clusters, from 12 brokers to 1,000, and says how long counting, placing and painting take. Not a test: for eyes.
#include <QApplication>
#include <QDir>
#include <QElapsedTimer>
#include <cstdio>

#include "core/explain/recovery.h"
#include "fake_snapshot.h"
#include "painted_texts.h"
#include "tests/ui/window_program.h"
#include "ui/language/language.h"
#include "ui/map/cluster_map.h"
#include "ui/shared/style.h"
#include "ui/theme/theme.h"

namespace map_pictures_tool {

using namespace hw::ui;

namespace {

/// Of several turns the middle one, in milliseconds.
template <class Fn>
double took(Fn fn) {
  std::vector<double> all;
  for (int i = 0; i < 7; ++i) {
    QElapsedTimer timer;
    timer.start();
    fn();
    all.push_back(static_cast<double>(timer.nsecsElapsed()) / 1e6);
  }
  std::sort(all.begin(), all.end());
  return all[all.size() / 2];
}

}  // namespace

int run(int argc, char** argv) {
  if (!qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) qputenv("QT_QPA_PLATFORM", "offscreen");
  QApplication app(argc, argv);
  const QString folder = argc > 1 ? QString::fromLocal8Bit(argv[1]) : QStringLiteral(".");
  QDir().mkpath(folder);
  Language::instance().choose(QStringLiteral("en"));
  const struct {
    int brokers, partitions;
  } sizes[] = {{12, 36}, {100, 10000}, {1000, 10000}, {1000, 200000}};
  for (const auto& [brokers, partitions] : sizes) {
    const auto snapshot = fake::big(brokers, partitions);
    const double counting = took([&] { map::census(*snapshot); }), finding = took([&] { hw::explain::recoveries_of(*snapshot); });
    for (const bool dark : {false, true}) {
      Theme::instance().setMode(dark ? ThemeMode::dark : ThemeMode::light);
      applyStyle(app, {});
      ClusterMap view;
      for (const QSize size : {QSize(1280, 420), QSize(1440, 560), QSize(2560, 1100)}) {
        view.resize(size);
        view.apply(snapshot);
        view.show();
        QApplication::processEvents();
        QImage image(size, QImage::Format_ARGB32_Premultiplied);
        const double whole = took([&] {
          view.picture().setZoom(1.001);
          view.picture().setZoom(1);
          view.render(&image);
        });
        const double again = took([&] { view.render(&image); });
        image.save(QStringLiteral("%1/%2x%3-%4-%5.png").arg(folder).arg(brokers).arg(partitions).arg(size.width()).arg(dark ? QStringLiteral("dark") : QStringLiteral("light")));
        std::printf("%4d brokers, %6d partitions, %dx%d: counted %.1f ms, causes %.1f ms, painted anew %.1f ms, again %.1f ms\n", brokers, partitions, size.width(), size.height(),
                    counting, finding, whole, again);
        for (const QString& fault : textFaults(view)) std::printf("  %s\n", qPrintable(fault));
      }
    }
  }
  return 0;
}

const hw::tests::WindowCommand kTool("map_pictures", run);

}  // namespace map_pictures_tool
