// Writes pictures one after the other as an animated GIF (giflib does the format). Any one thread.
#pragma once

#include <QImage>
#include <deque>
#include <future>

class QIODevice;

namespace hw::ui {

/// Each frame holds only the rectangle that changed, in it only the pixels that changed, and a palette of its own: a picture of flat
/// colours keeps them exactly, and a still scene costs next to nothing.
class GifWriter {
 public:
  /// At most this many frames are encoded at a time, on other threads. The writer shares their pixels, and those of one more.
  static constexpr std::size_t kFramesAhead = 8;

  /// `out` must be open and outlive the writer. The animation runs for ever.
  GifWriter(QIODevice& out, QSize size) : out_(out), size_(size) {}

  /// The delay is in hundredths of a second.
  void add(const QImage& frame, int hundredths);
  /// False if a part of the file could not be encoded or written.
  bool finish();

 private:
  /// Writes the oldest frames, until at most that many are still being encoded.
  void writeUntil(std::size_t pending);

  QIODevice& out_;
  QSize size_;
  QImage before_;
  bool is_whole_ = true;
  /// A result is empty if the encoding failed.
  std::deque<std::future<QByteArray>> encoding_;
};

}  // namespace hw::ui
