#include "core/cluster/model/lineage.h"

#include <algorithm>

#include "core/base/sole.h"

namespace hw {
namespace {

bool before(const Lineage::Entry& e, ProducerIndex producer) { return e.producer < producer; }

void note_newest(std::vector<Lineage::Entry>& newest, const Lineage::Entry& entry) {
  const auto at = std::lower_bound(newest.begin(), newest.end(), entry.producer, before);
  if (at == newest.end() || at->producer != entry.producer)
    newest.insert(at, entry);
  else if (at->batch < entry.batch)
    *at = entry;
}

}  // namespace

/// The last piece that begins at or before the offset; the first one if none does.
std::size_t Lineage::piece_of(Offset offset) const {
  auto after = std::partition_point(pieces_.begin(), pieces_.end(), [offset](const auto& piece) { return piece->front().base <= offset; });
  return after == pieces_.begin() ? 0 : static_cast<std::size_t>(after - pieces_.begin()) - 1;
}

Offset Lineage::parts_from(const PartitionLog& log) const {
  // Two logs that agree on (offset, epoch) agree on all before it, so only what lies past the last common epoch's end differs.
  return std::max(epochs_agree_until(epochs_, log.epochs(), log.start(), log.end()), log.start());
}

std::vector<Lineage::Entry> Lineage::take_over(const PartitionLog& log, Offset common, EventSeq why) {
  std::vector<Entry> gone;
  while (!pieces_.empty() && pieces_.back()->back().base >= common) {
    const Piece& piece = *pieces_.back();
    const auto from = std::partition_point(piece.begin(), piece.end(), [common](const Entry& e) { return e.base < common; });
    gone.insert(gone.begin(), from, piece.end());
    if (from == piece.begin())
      pieces_.pop_back();
    else
      pieces_.back() = std::make_shared<Piece>(piece.begin(), from);
  }
  if (!gone.empty()) {
    newest_.clear();
    for (const auto& piece : pieces_)
      for (const Entry& e : *piece) note_newest(newest_, e);
  }
  std::erase_if(epochs_, [&](const EpochEntry& e) { return e.start >= log.start(); });
  for (const EpochEntry& e : log.epochs())
    if (epochs_.empty() || epochs_.back().epoch != e.epoch) epochs_.push_back(e);
  since_ = why;
  return gone;
}

void Lineage::append(const Entry& entry) {
  if (pieces_.empty() || pieces_.back()->size() >= kPiece) pieces_.emplace_back();
  Piece& piece = unshared(pieces_.back());
  piece.reserve(kPiece);
  piece.push_back(entry);
  note_newest(newest_, entry);
}

const Lineage::Entry* Lineage::newest_of(ProducerIndex producer) const {
  const auto at = std::lower_bound(newest_.begin(), newest_.end(), producer, before);
  return at == newest_.end() || at->producer != producer ? nullptr : &*at;
}

}  // namespace hw
