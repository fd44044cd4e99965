#include "ui/shared/other_failures.h"

#include "ui/shared/words.h"

namespace hw::ui {

QStringList otherFailures(const api::IfDiedNow& died) {
  QStringList out;
  if (died.quorum_lost) out << canvas::CanvasText::tr("controller quorum lost");
  if (!died.possible_loss.empty()) out << canvas::CanvasText::tr("possible data loss");
  if (died.internal_offline > 0) out << canvas::CanvasText::tr("internal topic offline");
  return out;
}

}  // namespace hw::ui
