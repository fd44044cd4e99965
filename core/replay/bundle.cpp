#include "core/replay/bundle.h"

#define ZLIB_CONST
#include <archive.h>
#include <archive_entry.h>
#include <zlib.h>

#include <algorithm>
#include <array>
#include <clocale>
#include <memory>

#include "core/base/printable.h"
#include "core/base/search.h"

namespace hw::replay {
namespace {

constexpr std::size_t kBundlePieceBytes = std::size_t{64} << 10;
constexpr std::size_t kTarMagicAt = 257;
constexpr const char* kDamagedHeader = "a header of the bundle is damaged";
constexpr std::string_view kGzipMagic = "\x1f\x8b";

la_ssize_t next_piece(archive* /*bundle*/, void* stream, const void** buffer) {
  InputStream& in = *static_cast<InputStream*>(stream);
  // The bytes stay where they are until the next call.
  const std::string_view piece = in.peek(kBundlePieceBytes);
  in.skip(piece.size());
  *buffer = piece.data();
  return static_cast<la_ssize_t>(piece.size());
}

std::string error_of(archive* bundle) {
  const char* text = archive_error_string(bundle);
  return printable(text == nullptr ? "the bundle is damaged" : text);
}

/// libarchive converts names to the thread's locale, and the program runs in the C locale, which has only ASCII.
class Utf8Locale {
 public:
#ifdef _WIN32
  Utf8Locale() {}  // NOLINT(modernize-use-equals-default): Windows converts through UTF-16, without a locale.
#else
  Utf8Locale() {
    for (const char* name : {"C.UTF-8", "en_US.UTF-8"})
      if (own_ == nullptr) own_ = newlocale(LC_CTYPE_MASK, name, nullptr);
    if (own_ != nullptr) former_ = uselocale(own_);
  }
  Utf8Locale(const Utf8Locale&) = delete;
  Utf8Locale& operator=(const Utf8Locale&) = delete;
  ~Utf8Locale() {
    if (own_ == nullptr) return;
    uselocale(former_);
    freelocale(own_);
  }

 private:
  locale_t own_ = nullptr;
  locale_t former_ = nullptr;
#endif
};

/// libarchive does not verify gzip's checksum, and zlib's gzread() ignores whatever follows the last member.
class Inflater {
 public:
  explicit Inflater(InputStream& in) : in_(in) { inflateInit2(&stream_, kGzipWindowBits); }
  Inflater(const Inflater&) = delete;
  Inflater& operator=(const Inflater&) = delete;
  ~Inflater() { inflateEnd(&stream_); }

  std::size_t read(char* buffer, std::size_t size, std::string& failure) {
    stream_.next_out = static_cast<Bytef*>(static_cast<void*>(buffer));
    stream_.avail_out = static_cast<uInt>(size);
    while (stream_.avail_out == size && failure_.empty() && (!is_between_members_ || begin_member())) {
      const std::string_view piece = in_.peek(kBundlePieceBytes);
      stream_.next_in = static_cast<const Bytef*>(static_cast<const void*>(piece.data()));
      stream_.avail_in = static_cast<uInt>(piece.size());
      const int status = inflate(&stream_, Z_NO_FLUSH);
      in_.skip(piece.size() - stream_.avail_in);
      is_between_members_ = status == Z_STREAM_END;
      if (status != Z_OK && status != Z_STREAM_END) failure_ = stream_.msg == nullptr ? "unexpected end of file" : stream_.msg;
    }
    if (stream_.avail_out == size) failure = failure_;
    return size - stream_.avail_out;
  }

 private:
  static constexpr int kGzipWindowBits = MAX_WBITS + 16;

  bool begin_member() {
    // tar pads its output with zeros.
    while (in_.peek(1) == std::string_view("\0", 1)) in_.skip(1);
    if (in_.peek(1).empty()) return false;
    if (!in_.peek(kGzipMagic.size()).starts_with(kGzipMagic)) failure_ = "other data follows the gzip stream";
    return failure_.empty() && inflateReset(&stream_) == Z_OK;
  }

  InputStream& in_;
  z_stream stream_{};
  bool is_between_members_ = false;
  std::string failure_;
};

std::string unpack_gzip(InputStream& in, const EntryReader& read) {
  Inflater inflater(in);
  InputStream content(
      [&inflater](char* buffer, std::size_t size, std::string& failure) { return inflater.read(buffer, size, failure); });
  read("", content);
  return {};
}

}  // namespace

bool is_packed(std::string_view head) {
  constexpr auto kMagics =
      std::to_array<std::string_view>({"PK\x03\x04", "PK\x05\x06", kGzipMagic, "\xfd\x37zXZ", "\x28\xb5\x2f\xfd"});
  return any_of(kMagics, [head](std::string_view magic) { return head.starts_with(magic); }) ||
         (head.size() > 3 && head.starts_with("BZh") && head[3] >= '1' && head[3] <= '9') ||
         (head.size() > kTarMagicAt && head.substr(kTarMagicAt).starts_with("ustar"));
}

std::string unpack(InputStream& in, const EntryReader& read) {
  if (in.peek(kGzipMagic.size()) == kGzipMagic) return unpack_gzip(in, read);
  const Utf8Locale locale;
  const std::unique_ptr<archive, int (*)(archive*)> owner(archive_read_new(), archive_read_free);
  archive* const bundle = owner.get();
  for (const auto enable : {archive_read_support_filter_bzip2, archive_read_support_filter_xz, archive_read_support_filter_zstd,
                            archive_read_support_format_tar, archive_read_support_format_zip_streamable,
                            archive_read_support_format_raw, archive_read_support_format_empty})
    enable(bundle);
  archive_read_set_format_option(bundle, "tar", "read_concatenated_archives", "1");
  std::string failure;
  if (archive_read_open(bundle, &in, nullptr, next_piece, nullptr) != ARCHIVE_OK) return error_of(bundle);
  for (archive_entry* entry = nullptr;;) {
    const int status = archive_read_next_header(bundle, &entry);
    if (status == ARCHIVE_EOF) return failure;
    // It searches for the next header, and the file of the damaged one is lost.
    if (status == ARCHIVE_RETRY) {
      failure = kDamagedHeader;
      continue;
    }
    if (archive_format(bundle) == ARCHIVE_FORMAT_RAW && archive_filter_count(bundle) < 2) return kDamagedHeader;
    // A name that the locale cannot show is only a warning.
    if (status < ARCHIVE_WARN) return error_of(bundle);
    if (archive_entry_filetype(entry) != AE_IFREG) continue;
    InputStream file([bundle](char* buffer, std::size_t size, std::string& cause) -> std::size_t {
      const la_ssize_t count = archive_read_data(bundle, buffer, size);
      if (count < 0) cause = error_of(bundle);
      return static_cast<std::size_t>(std::max<la_ssize_t>(count, 0));
    });
    const char* name = archive_entry_pathname(entry);
    read(archive_format(bundle) == ARCHIVE_FORMAT_RAW ? "" : name == nullptr ? "unnamed" : name, file);
  }
}

}  // namespace hw::replay
