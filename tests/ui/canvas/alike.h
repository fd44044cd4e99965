// Whether two pictures look the same.
#pragma once

#include <QImage>
#include <cstdlib>
#include <cstring>

/// Antialiasing can round a colour differently at the edge of a clip.
inline bool alike(const QImage& a, const QImage& b) {
  if (a.size() != b.size()) return false;
  const auto bytes = static_cast<std::size_t>(a.bytesPerLine());
  for (int y = 0; y < a.height(); ++y) {
    if (a.format() == b.format() && std::memcmp(a.constScanLine(y), b.constScanLine(y), bytes) == 0) continue;
    for (int x = 0; x < a.width(); ++x) {
      const QRgb p = a.pixel(x, y), q = b.pixel(x, y);
      if (std::abs(qRed(p) - qRed(q)) > 6 || std::abs(qGreen(p) - qGreen(q)) > 6 || std::abs(qBlue(p) - qBlue(q)) > 6) return false;
    }
  }
  return true;
}
