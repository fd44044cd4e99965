// What stands where inside the cell of one replica. Pure geometry; texts never touch each other.
#pragma once

#include <vector>

#include "ui/canvas/layout/cell_note.h"
#include "ui/canvas/layout/icon_names.h"
#include "ui/canvas/layout/layout.h"
#include "ui/canvas/layout/log_layout.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

struct Glyph {
  Icon icon;
  QRectF rect;
  Tone tone;
};

/// The x of a group's position and of its committed offset. Each is -1 if it is not known.
struct GroupMark {
  double position = -1, group_offset = -1;
};

struct CellLayout {
  QRectF rect;
  QRectF band;             // The filled part of a leader's cell, and of a follower's that does not keep up.
  Tone band_tone = Tone::leader;  // Tone::loss fills the band fully, and the other tones only tint it.
  bool lagging = false, details = true;
  ReplicaState state = ReplicaState::in_sync;
  std::vector<TextBox> texts;  // The state comes first.
  std::vector<Glyph> glyphs;
  LogLayout log;
  TextBox gap_label;       // The label of the gap, or of the high watermark in a narrow cell. Its text can be empty.
  double hw_x = -1;        // x of the high watermark; -1: it is unknown, or this replica is offline
  std::vector<GroupMark> groups;  // Only in the leader's cell.
};

/// Where the log goes in a cell of this size.
QRectF barRect(const QRectF& cell, Level level, const Fonts& fonts);
/// The scale at rest for cells of this size.
OffsetScale offsetScale(const api::PartitionView& p, const QRectF& cell, Level level, const Fonts& fonts, std::vector<api::GroupOffsets> groups = {},
                        bool details = true);
/// `differs`: in what the replica is another one on the other side (differences.h).
CellLayout layoutCell(const api::PartitionView& p, const api::ReplicaView& r, const QRectF& cell, Level level,
                      const OffsetScale& scale, const Fonts& fonts, std::uint8_t differs = 0, const CellNote& note = {});

}  // namespace hw::ui::canvas
