// Consumer lag for display, where a real cluster may not have returned every offset. Any thread.
#pragma once

#include <QCoreApplication>
#include <QString>
#include <cstdint>

namespace hw::ui {

/// `formatted` is `lag` as the caller shows numbers. Lag that is not known is a lower bound: "≥ 120", or "unknown" for 0.
inline QString lagText(const QString& formatted, std::int64_t lag, bool known) {
  if (known) return formatted;
  return lag > 0 ? QStringLiteral("≥ ") + formatted : QCoreApplication::translate("ConsumerLag", "unknown");
}

}  // namespace hw::ui
