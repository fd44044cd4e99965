// What stands where inside the cell of one replica. Pure geometry; texts never touch each other.
#pragma once

#include <optional>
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

/// The fill of a cell.
enum class CellGround : std::uint8_t { plain, leader, unreachable_leader, trouble, offline };

struct CellLayout {
  QRectF rect;
  QRectF role;             // The place of the sign and the words that say what the replica is.
  CellGround ground = CellGround::plain;
  bool lagging = false, details = true;
  ReplicaState state = ReplicaState::in_sync;
  std::vector<TextBox> texts;
  std::vector<Glyph> glyphs;
  LogLayout log;
  double hw_x = -1;        // x of the high watermark; -1: it is unknown, or this replica is offline
  std::vector<GroupMark> groups;  // Only in the leader's cell.
};

/// The parts of a cell. The role is left of the log in a wide cell. It is above it in a narrow one, or with the details.
struct CellFrame {
  QRectF role, lane;
  /// A line below the log, for badges. It is empty in a low cell.
  QRectF foot;
  bool is_stacked = false;
  /// Whether `role` has room for a word.
  bool names_role = true;
};
CellFrame cellFrame(const QRectF& cell, Level level, bool details, const Fonts& fonts);

/// Fills `place` with the words, after the sign if there is one. Where no word fits, `fallback` is drawn.
struct Role {
  RoleWords words;
  Tone tone = Tone::text_dim;
  std::optional<Icon> sign;
  Icon fallback = Icon::crown;
};
void layoutRole(const Role& role, const QRectF& place, const Fonts& fonts, std::vector<TextBox>& texts, std::vector<Glyph>& glyphs);

/// The scale at rest for cells of this size.
OffsetScale offsetScale(const api::PartitionView& p, const QRectF& cell, Level level, const Fonts& fonts, std::vector<api::GroupOffsets> groups = {},
                        bool details = true);
/// `differs`: in what the replica is another one on the other side (differences.h).
CellLayout layoutCell(const api::PartitionView& p, const api::ReplicaView& r, const QRectF& cell, Level level,
                      const OffsetScale& scale, const Fonts& fonts, std::uint8_t differs = 0, const CellNote& note = {});

}  // namespace hw::ui::canvas
