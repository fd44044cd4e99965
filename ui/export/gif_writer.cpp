#include "ui/export/gif_writer.h"

#include <gif_lib.h>

#include <QCoreApplication>
#include <QHash>
#include <QIODevice>
#include <algorithm>
#include <cstring>
#include <span>
#include <utility>
#include <vector>

namespace hw::ui {

namespace {

constexpr int kColours = 255;  // and one that stands for "as before"
constexpr int kByFrequency = 128;

int putBytes(GifFileType* gif, const GifByteType* bytes, int count) {
  static_cast<QByteArray*>(gif->UserData)->append(reinterpret_cast<const char*>(bytes), count);
  return count;
}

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
  while (!rare.empty() && palette.colours.size() < kColours)
    choose(std::ranges::max_element(rare, {}, [](const Colour& c) { return static_cast<qint64>(c.away) * c.count; })->rgb);
  for (const Colour& c : rare) palette.nearest[c.rgb] = c.nearest;
  return palette;
}

bool putLoop(GifFileType* gif) {
  // Netscape's extension, which every viewer knows: repeat without end.
  const unsigned char loop[3] = {1, 0, 0};
  return EGifPutExtensionLeader(gif, APPLICATION_EXT_FUNC_CODE) == GIF_OK &&
         EGifPutExtensionBlock(gif, 11, "NETSCAPE2.0") == GIF_OK && EGifPutExtensionBlock(gif, 3, loop) == GIF_OK &&
         EGifPutExtensionTrailer(gif) == GIF_OK;
}

/// giflib masks the pixels in place.
bool putImage(GifFileType* gif, QImage& indexed, QPoint at, const QList<QRgb>& palette, int hundredths) {
  GraphicsControlBlock control{};
  control.DisposalMode = DISPOSE_DO_NOT;
  control.DelayTime = hundredths;
  control.TransparentColor = kColours;
  GifByteType bytes[4];
  const auto length = static_cast<int>(EGifGCBToExtension(&control, bytes));
  if (EGifPutExtension(gif, GRAPHICS_EXT_FUNC_CODE, length, bytes) != GIF_OK) return false;
  GifColorType colours[kColours + 1] = {};
  for (int i = 0; i < palette.size(); ++i)
    colours[i] = {static_cast<GifByteType>(qRed(palette[i])), static_cast<GifByteType>(qGreen(palette[i])),
                  static_cast<GifByteType>(qBlue(palette[i]))};
  ColorMapObject* map = GifMakeMapObject(kColours + 1, colours);
  const int put = EGifPutImageDesc(gif, at.x(), at.y(), indexed.width(), indexed.height(), false, map);
  GifFreeMapObject(map);
  if (put != GIF_OK) return false;
  for (int y = 0; y < indexed.height(); ++y)
    if (EGifPutLine(gif, indexed.scanLine(y), indexed.width()) != GIF_OK) return false;
  return true;
}

bool putChanges(GifFileType* gif, const QImage& now, const QImage& before, int hundredths) {
  const std::vector<Stretch> changes = changesOf(now, before);
  QRect where;
  for (const Stretch& change : changes) where |= QRect(change.x, change.y, change.length, 1);
  if (where.isEmpty()) where = QRect(0, 0, 1, 1);  // An unchanged frame still carries its delay.
  const Palette palette = paletteOf(changes);
  // QImage::convertToFormat would also map the unchanged pixels, which are most of them.
  QImage indexed(where.size(), QImage::Format_Indexed8);
  indexed.fill(kColours);
  for (const Stretch& change : changes)
    std::fill_n(indexed.scanLine(change.y - where.y()) + (change.x - where.x()), change.length, palette.nearest[change.rgb]);
  return putImage(gif, indexed, where.topLeft(), palette.colours, hundredths);
}

/// A frame's bytes depend only on its picture and the one before, so each is encoded as a file of its own, and cut out of it. The
/// first frame keeps the file's header.
QByteArray encodedFrame(QSize size, const QImage& now, const QImage& before, int hundredths) {
  QByteArray bytes;
  int code = 0;
  GifFileType* gif = EGifOpen(&bytes, putBytes, &code);
  if (gif == nullptr) return {};
  EGifSetGifVersion(gif, true);
  const bool has_header = EGifPutScreenDesc(gif, size.width(), size.height(), 8, 0, nullptr) == GIF_OK && putLoop(gif);
  if (!before.isNull()) bytes.clear();
  const QByteArray frame = has_header && putChanges(gif, now, before, hundredths) ? bytes : QByteArray();
  EGifCloseFile(gif, &code);
  return frame;
}

}  // namespace

void GifWriter::add(const QImage& frame, int hundredths) {
  writeUntil(kFramesAhead - 1);
  const QImage now = frame.convertToFormat(QImage::Format_RGB32);
  encoding_.push_back(std::async(std::launch::async, encodedFrame, size_, now, std::exchange(before_, now), hundredths));
}

void GifWriter::writeUntil(std::size_t pending) {
  for (; encoding_.size() > pending; encoding_.pop_front()) {
    const QByteArray bytes = encoding_.front().get();
    is_whole_ = is_whole_ && !bytes.isEmpty() && out_.write(bytes) == bytes.size();
  }
}

bool GifWriter::finish() {
  constexpr char kTrailer = ';';
  writeUntil(0);
  return is_whole_ && !before_.isNull() && out_.putChar(kTrailer);
}

}  // namespace hw::ui
