// A list that grows for as long as a run lasts: a log's entries, or the ledger's. A value.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/sole.h"

namespace hw {

/// Items by rising key, in pieces. Copies of the list share a piece until one of them changes it. The newest pieces are plain
/// vectors, and older ones are packed. A packed item exists only while it is read, so readers must copy what they want to keep.
///
/// `Packed` is the packed form of one piece. It has:
/// - `Item`, `key(item)`, and `kItems`, the size of a full piece;
/// - `is_final(item)`, which is false if the item will probably change soon;
/// - `pack(items)`, which may decline, and `unpack(place, item)`, which restores exactly the item that was packed;
/// - `rows`, a PackedRows whose first column is the key.
template <class Packed>
class PackedList {
 public:
  using Item = typename Packed::Item;

  bool empty() const { return pieces_.empty(); }
  std::size_t pieces() const { return pieces_.size(); }
  std::size_t size_of(std::size_t piece) const { return pieces_[piece]->size(); }
  std::int64_t key(std::size_t piece, std::size_t place) const { return pieces_[piece]->key(place); }
  std::int64_t last_key(std::size_t piece) const { return key(piece, size_of(piece) - 1); }
  Item item(std::size_t piece, std::size_t place) const { return pieces_[piece]->item(place); }
  Item last_item(std::size_t piece) const { return item(piece, size_of(piece) - 1); }

  /// The last piece that begins at or before the key, or else the first one.
  std::size_t piece_of(std::int64_t wanted) const {
    return last_up_to(wanted, pieces(), [this](std::size_t piece) { return key(piece, 0); });
  }
  /// The piece's last item at or before the key, or else its first one.
  std::size_t place_in(std::size_t piece, std::int64_t wanted) const {
    const Piece& in = *pieces_[piece];
    return last_up_to(wanted, in.size(), [&in](std::size_t place) { return in.key(place); });
  }

  /// The number of pieces, from the first on, that are still shared with an earlier copy, and so have not changed since.
  std::size_t pieces_shared_with(const PackedList& copy) const {
    if (empty() || copy.empty()) return 0;
    const auto theirs = copy.pieces_.begin() + static_cast<std::ptrdiff_t>(copy.piece_of(key(0, 0)));
    const auto changed = std::mismatch(pieces_.begin(), pieces_.end(), theirs, copy.pieces_.end()).first;
    return static_cast<std::size_t>(changed - pieces_.begin());
  }

  /// Calls visit(item) from that place to the end of the list, until it returns false. Returns whether it reached the end.
  template <class Visit>
  bool visit_from(std::size_t piece, std::size_t place, Visit visit) const {
    Item unpacked;
    for (; piece < pieces(); ++piece, place = 0) {
      const Piece& in = *pieces_[piece];
      for (const std::size_t size = in.size(); place < size; ++place) {
        if (in.packed) in.packed->unpack(place, unpacked);
        if (!visit(in.packed ? std::as_const(unpacked) : in.items[place])) return false;
      }
    }
    return true;
  }

  /// The key must be the largest.
  void push_back(Item item) {
    if (empty() || pieces_.back()->size() >= Packed::kItems) pieces_.emplace_back();
    std::vector<Item>& items = edit(pieces() - 1);
    items.reserve(Packed::kItems);
    items.push_back(std::move(item));
    // Followers, consumers and responses need the newest items, so a full piece waits until the next one has some.
    if (items.size() % (Packed::kItems / 4) == 0) pack_older_pieces();
  }
  /// Unpacks the piece, until the list next grows. The caller must erase a piece that it leaves empty.
  std::vector<Item>& edit(std::size_t piece) {
    considered_ = std::min(considered_, piece);
    std::shared_ptr<Piece>& in = pieces_[piece];
    if (in != nullptr && in->packed) {
      auto plain = std::make_shared<Piece>();
      plain->items.reserve(in->size());
      for (std::size_t place = 0; place < in->size(); ++place) plain->items.push_back(in->item(place));
      in = std::move(plain);
    }
    return unshared(in).items;
  }
  void erase_pieces(std::size_t first, std::size_t count = 1) {
    const auto begin = pieces_.begin() + static_cast<std::ptrdiff_t>(first);
    pieces_.erase(begin, begin + static_cast<std::ptrdiff_t>(count));
    if (considered_ > first) considered_ -= std::min(count, considered_ - first);
  }
  void clear() { erase_pieces(0, pieces()); }

 private:
  /// An item that never becomes final holds up the packing only until this many pieces follow it.
  static constexpr std::size_t kPiecesAwaited = 64;

  struct Piece {
    /// It is empty if the piece is packed.
    std::vector<Item> items;
    std::optional<Packed> packed;

    std::size_t size() const { return packed ? packed->rows.size() : items.size(); }
    std::int64_t key(std::size_t place) const { return packed ? packed->rows.first_cell(place) : Packed::key(items[place]); }
    Item item(std::size_t place) const {
      if (!packed) return items[place];
      Item unpacked;
      packed->unpack(place, unpacked);
      return unpacked;
    }
  };

  template <class KeyAt>
  static std::size_t last_up_to(std::int64_t wanted, std::size_t count, KeyAt key_at) {
    if (count == 0) return 0;
    std::size_t high = count - 1;
    if (key_at(high) <= wanted) return high;  // Most searches are for the newest item.
    std::size_t low = 0;
    while (high - low > 1) {
      const std::size_t middle = low + (high - low) / 2;
      (key_at(middle) <= wanted ? low : high) = middle;
    }
    return low;
  }

  void pack_older_pieces() {
    for (; considered_ + 1 < pieces(); ++considered_) {
      std::shared_ptr<Piece>& piece = pieces_[considered_];
      if (piece->packed) continue;
      const bool is_recent = considered_ + kPiecesAwaited >= pieces();
      if (is_recent && !std::all_of(piece->items.begin(), piece->items.end(), Packed::is_final)) return;
      std::optional<Packed> packed = Packed::pack(piece->items);
      if (packed) piece = std::make_shared<Piece>(Piece{{}, std::move(packed)});
    }
  }

  /// None is empty.
  std::vector<std::shared_ptr<Piece>> pieces_;
  /// The pieces before this one are packed, or cannot be.
  std::size_t considered_ = 0;
};

}  // namespace hw
