#include "ui/export/indexed_image.h"

#include <QHash>
#include <algorithm>
#include <cstring>
#include <span>
#include <utility>
#include <vector>

namespace hw::ui {
namespace {

constexpr std::size_t kColours = kUnchangedColour;
constexpr std::size_t kByFrequency = 128;

const QRgb* lineOf(const QImage& image, int y) { return reinterpret_cast<const QRgb*>(image.constScanLine(y)); }

int distance(QRgb a, QRgb b) {
  const int r = qRed(a) - qRed(b), g = qGreen(a) - qGreen(b), u = qBlue(a) - qBlue(b);
  return 2 * r * r + 4 * g * g + 3 * u * u;  // an eye sees green best
}

/// Few pixels change between two frames, so equal ones are skipped in blocks.
int nextChange(const QRgb* now, const QRgb* before, int x, int width) {
  constexpr int kBlock = 32;
  if (before == nullptr) return x;
  while (x + kBlock <= width && std::memcmp(now + x, before + x, kBlock * sizeof(QRgb)) == 0) x += kBlock;
  while (x < width && now[x] == before[x]) ++x;
  return x;
}

/// Changed pixels of one colour, side by side.
struct Stretch {
  int x, y, length;
  QRgb rgb;
};

/// All pixels have changed if `before` is null.
std::vector<Stretch> changesOf(const QImage& now, const QImage& before) {
  std::vector<Stretch> changes;
  for (int y = 0, width = now.width(); y < now.height(); ++y) {
    const QRgb *a = lineOf(now, y), *b = before.isNull() ? nullptr : lineOf(before, y);
    if (b != nullptr && std::equal(a, a + width, b)) continue;
    for (int x = nextChange(a, b, 0, width); x < width; x = nextChange(a, b, x, width)) {
      const int first = x;
      while (x < width && a[x] == a[first] && (b == nullptr || b[x] != a[x])) ++x;
      changes.push_back({first, y, x - first, a[first]});
    }
  }
  return changes;
}

struct Palette {
  QList<QRgb> colours;
  /// For each colour of the picture, the place of the nearest one.
  QHash<QRgb, uchar> nearest;
};

/// At most 255 colours, those that serve best: the most frequent ones, then those that others are farthest from.
Palette paletteOf(const std::vector<Stretch>& changes) {
  QHash<QRgb, int> count;
  for (const Stretch& change : changes) count[change.rgb] += change.length;
  struct Colour {
    QRgb rgb;
    int count;
    int away = INT_MAX;
    uchar nearest = 0;
  };
  std::vector<Colour> all;
  for (auto it = count.cbegin(); it != count.cend(); ++it) all.push_back({it.key(), it.value()});
  // By value where the count is the same: the same picture gives the same file.
  std::ranges::sort(all, {}, [](const Colour& c) { return std::pair(-c.count, c.rgb); });
  const std::size_t few = all.size() <= kColours ? all.size() : kByFrequency;
  const std::span rare = std::span(all).subspan(few);
  Palette palette;
  const auto choose = [&](QRgb rgb) {
    const auto place = static_cast<uchar>(palette.colours.size());
    palette.colours.append(rgb);
    palette.nearest[rgb] = place;
    for (Colour& c : rare)
      if (const int away = distance(c.rgb, rgb); away < c.away) c.away = away, c.nearest = place;
  };
  for (std::size_t i = 0; i < few; ++i) choose(all[i].rgb);
  while (!rare.empty() && std::cmp_less(palette.colours.size(), kColours))
    choose(std::ranges::max_element(rare, {}, [](const Colour& c) { return static_cast<qint64>(c.away) * c.count; })->rgb);
  for (const Colour& c : rare) palette.nearest[c.rgb] = c.nearest;
  return palette;
}

}  // namespace

QImage indexedImage(const QImage& now, const QImage& before) {
  const std::vector<Stretch> changes = changesOf(now, before);
  QRect where;
  for (const Stretch& change : changes) where |= QRect(change.x, change.y, change.length, 1);
  if (where.isEmpty()) where = QRect(0, 0, 1, 1);  // An unchanged frame still carries its delay.
  const Palette palette = paletteOf(changes);
  // QImage::convertToFormat would also map the unchanged pixels, which are most of them.
  QImage indexed(where.size(), QImage::Format_Indexed8);
  indexed.setColorTable(palette.colours);
  indexed.fill(kUnchangedColour);
  for (const Stretch& change : changes)
    std::fill_n(indexed.scanLine(change.y - where.y()) + (change.x - where.x()), change.length, palette.nearest[change.rgb]);
  indexed.setOffset(where.topLeft());
  return indexed;
}

}  // namespace hw::ui
