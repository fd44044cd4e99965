// Kafka's default partitioner for records with a key.
#pragma once

#include <cstdint>
#include <string_view>

namespace hw {

/// Java's murmur2 as Kafka's default partitioner uses it (golden/murmur2.tsv).
std::int32_t murmur2(std::string_view bytes);
/// Java's String.hashCode, which is over UTF-16 units.
std::uint32_t java_hash_code(std::string_view utf8);
/// toPositive(murmur2(key)) mod partitions.
std::int32_t partition_for_key(std::string_view key, std::int32_t partitions);

}  // namespace hw
