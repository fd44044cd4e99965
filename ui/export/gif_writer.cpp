#include "ui/export/gif_writer.h"

#include <gif_lib.h>

#include <QCoreApplication>
#include <QIODevice>
#include <utility>

#include "ui/export/indexed_image.h"

namespace hw::ui {

namespace {

int putBytes(GifFileType* gif, const GifByteType* bytes, int count) {
  static_cast<QByteArray*>(gif->UserData)->append(reinterpret_cast<const char*>(bytes), count);
  return count;
}

bool putLoop(GifFileType* gif) {
  // Netscape's extension, which every viewer knows: repeat without end.
  const unsigned char loop[3] = {1, 0, 0};
  return EGifPutExtensionLeader(gif, APPLICATION_EXT_FUNC_CODE) == GIF_OK &&
         EGifPutExtensionBlock(gif, 11, "NETSCAPE2.0") == GIF_OK && EGifPutExtensionBlock(gif, 3, loop) == GIF_OK &&
         EGifPutExtensionTrailer(gif) == GIF_OK;
}

/// giflib masks the pixels in place.
bool putImage(GifFileType* gif, QImage indexed, int hundredths) {
  const QList<QRgb> palette = indexed.colorTable();
  const QPoint at = indexed.offset();
  GraphicsControlBlock control{};
  control.DisposalMode = DISPOSE_DO_NOT;
  control.DelayTime = hundredths;
  control.TransparentColor = kUnchangedColour;
  GifByteType bytes[4];
  const auto length = static_cast<int>(EGifGCBToExtension(&control, bytes));
  if (EGifPutExtension(gif, GRAPHICS_EXT_FUNC_CODE, length, bytes) != GIF_OK) return false;
  GifColorType colours[kUnchangedColour + 1] = {};
  for (int i = 0; i < palette.size(); ++i)
    colours[i] = {static_cast<GifByteType>(qRed(palette[i])), static_cast<GifByteType>(qGreen(palette[i])),
                  static_cast<GifByteType>(qBlue(palette[i]))};
  ColorMapObject* map = GifMakeMapObject(kUnchangedColour + 1, colours);
  const int put = EGifPutImageDesc(gif, at.x(), at.y(), indexed.width(), indexed.height(), false, map);
  GifFreeMapObject(map);
  if (put != GIF_OK) return false;
  for (int y = 0; y < indexed.height(); ++y)
    if (EGifPutLine(gif, indexed.scanLine(y), indexed.width()) != GIF_OK) return false;
  return true;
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
  const QByteArray frame = has_header && putImage(gif, indexedImage(now, before), hundredths) ? bytes : QByteArray();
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
