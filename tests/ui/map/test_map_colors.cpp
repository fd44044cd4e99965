// A new leader and an under-replicated partition must be told apart, also with a colour vision deficiency and in greyscale.
#include <QPainter>
#include <array>
#include <cmath>

#include "tests/ui/window_program.h"
#include "ui/map/map_picture.h"
#include "ui/theme/theme.h"

namespace test_map_colors {

using namespace hw::ui;

using Triple = std::array<double, 3>;
using Matrix = std::array<Triple, 3>;

// Normal vision, then protanopia, deuteranopia and tritanopia on linear RGB (Machado, Oliveira and Fernandes 2009, severity 1).
constexpr std::array<Matrix, 4> kVisions{{{{{1, 0, 0}, {0, 1, 0}, {0, 0, 1}}},
                                          {{{0.152, 1.053, -0.205}, {0.115, 0.786, 0.099}, {-0.004, -0.048, 1.052}}},
                                          {{{0.367, 0.861, -0.228}, {0.280, 0.673, 0.047}, {-0.012, 0.043, 0.969}}},
                                          {{{1.256, -0.077, -0.179}, {-0.078, 0.931, 0.148}, {0.005, 0.691, 0.304}}}}};
// From linear RGB to XYZ, divided by the D65 white point.
constexpr Matrix kToXyz{{{0.4339, 0.3762, 0.1899}, {0.2126, 0.7152, 0.0722}, {0.0177, 0.1095, 0.8728}}};

Triple times(const Matrix& matrix, const Triple& vector) {
  Triple out{};
  for (std::size_t row = 0; row < 3; ++row)
    out[row] = std::clamp(matrix[row][0] * vector[0] + matrix[row][1] * vector[1] + matrix[row][2] * vector[2], 0.0, 1.0);
  return out;
}

Triple cielab(const QColor& color, const Matrix& vision) {
  const auto linear = [](double value) { return value <= 0.04045 ? value / 12.92 : std::pow((value + 0.055) / 1.055, 2.4); };
  const auto curve = [](double value) { return value > 0.008856 ? std::cbrt(value) : 7.787 * value + 16.0 / 116; };
  const auto [x, y, z] = times(kToXyz, times(vision, {linear(color.redF()), linear(color.greenF()), linear(color.blueF())}));
  return {116 * curve(y) - 16, 500 * (curve(x) - curve(y)), 200 * (curve(y) - curve(z))};
}

class TestMapColors : public QObject {
  Q_OBJECT

 private slots:
  void cleanupTestCase() {
    Theme::instance().setHighContrast(false);
    Theme::instance().setMode(ThemeMode::light);
  }

  void aNewLeaderDiffersFromUnderReplicatedInEveryVision() {
    Theme& theme = Theme::instance();
    for (int variant = 0; variant < 4; ++variant) {
      theme.setMode(variant % 2 == 0 ? ThemeMode::light : ThemeMode::dark);
      theme.setHighContrast(variant >= 2);
      // The map uses the first tone for under-replicated partitions, and texts use the others.
      for (const Tone warning : {Tone::slow, Tone::notice, Tone::trouble})
        for (const Matrix& vision : kVisions) {
          const Triple ring = cielab(theme.color(Tone::new_leader), vision);
          const Triple other = cielab(theme.color(warning), vision);
          const double lightness = std::abs(ring[0] - other[0]);
          const double distance = std::hypot(lightness, ring[1] - other[1], ring[2] - other[2]);
          const QString measured = QStringLiteral("theme %1: distance %2, lightness %3").arg(variant).arg(distance).arg(lightness);
          // High contrast moves every tone towards black or white, which leaves less room for lightness.
          QVERIFY2(distance >= 50 && lightness >= (theme.highContrast() ? 5 : 10), qPrintable(measured));
        }
    }
  }

  void aNewLeaderHasAShapeOfItsOwn() {
    const auto inked = [](bool star) {
      QImage image(120, 50, QImage::Format_ARGB32);
      image.fill(Qt::transparent);
      QPainter painter(&image);
      map::paintNewLeader(painter, QRectF(10, 15, 90, 20), star);
      painter.end();
      // This pixel is above the ring's top right corner.
      return image.pixelColor(99, 9).alpha() > 0;
    };
    QVERIFY(inked(true));
    QVERIFY(!inked(false));
  }
};

HW_WINDOW_SUITE("ui.map.colors", TestMapColors)

}  // namespace test_map_colors

#include "test_map_colors.moc"
