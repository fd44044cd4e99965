#include "core/replay/bundle.h"

#include <archive.h>
#include <archive_entry.h>

#include <algorithm>
#include <array>
#include <memory>

#include "core/base/printable.h"

namespace hw::replay {
namespace {

constexpr std::size_t kBundlePieceBytes = std::size_t{64} << 10;
constexpr std::size_t kTarMagicAt = 257;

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

}  // namespace

bool is_packed(std::string_view head) {
  constexpr auto kMagics = std::to_array<std::string_view>({"PK\x03\x04", "\x1f\x8b", "BZh9", "\xfd\x37zXZ", "\x28\xb5\x2f\xfd"});
  return std::ranges::any_of(kMagics, [head](std::string_view magic) { return head.starts_with(magic); }) ||
         (head.size() > kTarMagicAt && head.substr(kTarMagicAt).starts_with("ustar"));
}

std::string unpack(InputStream& in, const EntryReader& read) {
  const std::unique_ptr<archive, int (*)(archive*)> owner(archive_read_new(), archive_read_free);
  archive* const bundle = owner.get();
  for (const auto enable : {archive_read_support_filter_gzip, archive_read_support_filter_bzip2, archive_read_support_filter_xz,
                            archive_read_support_filter_zstd, archive_read_support_format_tar,
                            archive_read_support_format_zip_streamable, archive_read_support_format_raw})
    enable(bundle);
  if (archive_read_open(bundle, &in, nullptr, next_piece, nullptr) != ARCHIVE_OK) return error_of(bundle);
  for (archive_entry* entry = nullptr;;) {
    const int status = archive_read_next_header(bundle, &entry);
    if (status == ARCHIVE_EOF) return {};
    // A name that the locale cannot show is only a warning.
    if (status < ARCHIVE_WARN) return error_of(bundle);
    if (archive_entry_filetype(entry) != AE_IFREG) continue;
    InputStream file([bundle](char* buffer, std::size_t size, std::string& failure) -> std::size_t {
      const la_ssize_t count = archive_read_data(bundle, buffer, size);
      if (count < 0) failure = error_of(bundle);
      return static_cast<std::size_t>(std::max<la_ssize_t>(count, 0));
    });
    const char* name = archive_entry_pathname(entry);
    read(archive_format(bundle) == ARCHIVE_FORMAT_RAW ? "" : name == nullptr ? "unnamed" : name, file);
  }
}

}  // namespace hw::replay
