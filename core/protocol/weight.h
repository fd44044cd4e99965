// What a message, or a part of one, takes in memory; so that an answer can be held to a limit while it is made.
#pragma once

#include <cstddef>

#include "core/protocol/type_table.h"

namespace hw::protocol {

/// The bytes that a value holds outside its own struct. Records are shared with logs and count nothing.
std::size_t heap_bytes(const TypeInfo& type, const void* value);

/// Of a generated struct, in bytes; the allocator's own needs are left out.
template <class S>
std::size_t memory_of(const S& value) {
  return sizeof(S) + heap_bytes(S::kType, &value);
}

}  // namespace hw::protocol
