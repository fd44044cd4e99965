#include "ui/export/gif_writer.h"

#include <gif_lib.h>

#include <QCoreApplication>
#include <QHash>
#include <QIODevice>
#include <algorithm>
#include <cstring>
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

/// It shares the image's pixels.
QImage viewOf(const QImage& image, const QRect& part) {
  const auto* first = reinterpret_cast<const uchar*>(lineOf(image, part.y()) + part.x());
  return {first, part.width(), part.height(), image.bytesPerLine(), image.format()};
}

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

/// The smallest rectangle around all that differs; all of it where there is nothing to compare with.
QRect changed(const QImage& now, const QImage& before) {
  if (before.isNull()) return now.rect();
  const int width = now.width();
  int left = width, right = -1, top = -1, bottom = -1;
  for (int y = 0; y < now.height(); ++y) {
    const QRgb *a = lineOf(now, y), *b = lineOf(before, y);
    if (std::equal(a, a + width, b)) continue;
    left = nextChange(a, b, 0, left);
    int end = width - 1;
    while (end > right && a[end] == b[end]) --end;
    right = std::max(right, end);
    if (top < 0) top = y;
    bottom = y;
  }
  return right < 0 ? QRect() : QRect(QPoint(left, top), QPoint(right, bottom));
}

}  // namespace

QList<QRgb> paletteOf(const QImage& picture, const QImage& before) {
  QHash<QRgb, int> count;
  for (int y = 0; y < picture.height(); ++y) {
    const QRgb *a = lineOf(picture, y), *b = before.isNull() ? nullptr : lineOf(before, y);
    // Neighbours mostly have one colour, so they share a lookup.
    for (int width = picture.width(), x = nextChange(a, b, 0, width); x < width; x = nextChange(a, b, x, width)) {
      const QRgb rgb = a[x];
      int run = 0;
      for (; x < width && a[x] == rgb && (!b || b[x] != rgb); ++x) ++run;
      count[rgb] += run;
    }
  }
  struct Colour {
    QRgb rgb;
    int count, away;
  };
  std::vector<Colour> all;
  for (auto it = count.cbegin(); it != count.cend(); ++it) all.push_back({it.key(), it.value(), INT_MAX});
  // By value where the count is the same: the same picture gives the same file.
  std::sort(all.begin(), all.end(), [](const Colour& a, const Colour& b) { return a.count != b.count ? a.count > b.count : a.rgb < b.rgb; });
  QList<QRgb> out;
  const auto few = std::min<std::size_t>(all.size(), all.size() <= kColours ? kColours : kByFrequency);
  for (std::size_t i = 0; i < few; ++i) out.append(all[i].rgb);
  if (all.size() <= kColours) return out;
  all.erase(all.begin(), all.begin() + kByFrequency);
  for (Colour& c : all)
    for (const QRgb chosen : out) c.away = std::min(c.away, distance(c.rgb, chosen));
  while (out.size() < kColours) {
    const auto worst = std::max_element(all.begin(), all.end(), [](const Colour& a, const Colour& b) {
      return static_cast<qint64>(a.away) * a.count < static_cast<qint64>(b.away) * b.count;
    });
    out.append(worst->rgb);
    for (Colour& c : all) c.away = std::min(c.away, distance(c.rgb, out.last()));
  }
  return out;
}

namespace {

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
  QRect where = changed(now, before);
  if (where.isEmpty()) where = QRect(0, 0, 1, 1);  // a frame is needed all the same: for its time
  const QImage part = viewOf(now, where), old = before.isNull() ? QImage() : viewOf(before, where);
  const QList<QRgb> palette = paletteOf(part, old);
  // QImage::convertToFormat would also map the unchanged pixels, which are most of them.
  QImage indexed(part.size(), QImage::Format_Indexed8);
  QHash<QRgb, uchar> nearest;
  const auto indexOf = [&](QRgb rgb) {
    if (const auto known = nearest.constFind(rgb); known != nearest.cend()) return *known;
    const auto best = std::ranges::min_element(palette, {}, [rgb](QRgb each) { return distance(rgb, each); });
    return nearest[rgb] = static_cast<uchar>(best - palette.begin());
  };
  for (int y = 0, width = part.width(); y < part.height(); ++y) {
    const QRgb *a = lineOf(part, y), *b = old.isNull() ? nullptr : lineOf(old, y);
    uchar* line = indexed.scanLine(y);
    std::memset(line, kColours, static_cast<std::size_t>(width));
    for (int x = nextChange(a, b, 0, width); x < width; x = nextChange(a, b, x, width))
      for (const int first = x; x < width && (b == nullptr || a[x] != b[x]); ++x)
        line[x] = x > first && a[x] == a[x - 1] ? line[x - 1] : indexOf(a[x]);
  }
  return putImage(gif, indexed, where.topLeft(), palette, hundredths);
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
