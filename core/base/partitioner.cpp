#include "core/base/partitioner.h"

#include <unicode/utf16.h>

#include <cstddef>

#include "core/base/text_lines.h"

namespace hw {

std::int32_t murmur2(std::string_view bytes) {
  constexpr std::uint32_t m = 0x5bd1e995;
  const std::size_t length = bytes.size();
  auto byte = [&](std::size_t i) { return static_cast<std::uint32_t>(static_cast<unsigned char>(bytes[i])); };
  std::uint32_t h = 0x9747b28cU ^ static_cast<std::uint32_t>(length);
  for (std::size_t i = 0; i + 4 <= length; i += 4) {
    std::uint32_t k = byte(i) | byte(i + 1) << 8 | byte(i + 2) << 16 | byte(i + 3) << 24;
    k *= m;
    k ^= k >> 24;
    k *= m;
    h = h * m ^ k;
  }
  const std::size_t tail = length & ~std::size_t{3};
  for (std::size_t i = length % 4; i > 0; --i) h ^= byte(tail + i - 1) << (8 * (i - 1));
  if (length % 4 != 0) h *= m;
  h ^= h >> 13;
  h *= m;
  h ^= h >> 15;
  return static_cast<std::int32_t>(h);
}

std::uint32_t java_hash_code(std::string_view utf8) {
  std::uint32_t hash = 0;
  while (!utf8.empty()) {
    const auto [code_point, length] = first_character(utf8);
    const bool is_surrogate_pair = code_point > 0xffff;
    if (is_surrogate_pair) hash = hash * 31 + U16_LEAD(code_point);
    hash = hash * 31 + (is_surrogate_pair ? U16_TRAIL(code_point) : code_point);
    utf8.remove_prefix(length);
  }
  return hash;
}

std::int32_t partition_for_key(std::string_view key, std::int32_t partitions) { return (murmur2(key) & 0x7fffffff) % partitions; }

}  // namespace hw
