#include "core/log/record_batch.h"

#include <fmt/format.h>

#include "core/base/random.h"

namespace hw {
namespace {

std::string big_endian_int(std::int32_t n) {
  std::string out(4, '\0');
  for (int i = 0; i < 4; ++i) out[static_cast<std::size_t>(i)] = static_cast<char>(static_cast<std::uint32_t>(n) >> (24 - 8 * i));
  return out;
}

std::int64_t key_number(const RecordRecipe& recipe, std::int64_t n) {
  if (recipe.key == RecordRecipe::Key::sequence) return n;
  if (recipe.key == RecordRecipe::Key::by_turns) return n % recipe.key_count;
  return static_cast<std::int64_t>(Random{recipe.seed ^ static_cast<std::uint64_t>(n)}.below(static_cast<std::uint64_t>(recipe.key_count)));
}

}  // namespace

std::shared_ptr<RecordBatch> stored_batch(std::int64_t id, std::int32_t count, Time created, std::string bytes) {
  auto batch = std::make_shared<RecordBatch>(RecordBatch{.id = id, .count = count, .created = created});
  batch->store(std::move(bytes));
  return batch;
}

std::string RecordRecipe::key_shown(std::int64_t n) const {
  switch (key) {
    case Key::none:
      return "";
    case Key::typed:
      return typed_record(n) != nullptr ? typed_record(n)->key.value_or("") : "";
    case Key::fixed:
      return key_text;
    default:
      return (serializer == Serializer::integer ? "" : "k") + fmt::to_string(key_number(*this, n));
  }
}

std::string RecordRecipe::key_bytes(std::int64_t n) const {
  if (key == Key::none) return "";
  if (serializer == Serializer::integer && key != Key::fixed) return big_endian_int(static_cast<std::int32_t>(key_number(*this, n)));
  return key_shown(n);
}

std::string RecordRecipe::value_shown(std::int64_t n) const {
  if (is_tombstone(n)) return "";
  if (const auto* record = typed_record(n)) return record->value.value_or("");
  if (value_text) return *value_text;
  return serializer == Serializer::integer ? fmt::format("{}", n) : fmt::format("v{}", n);
}

}  // namespace hw
