#include "ui/dialogs/layout_preview.h"

#include <QCoreApplication>
#include <QLabel>
#include <QPainter>
#include <QResizeEvent>

#include "core/engine/rack_layout.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/language/core_text.h"
#include "ui/shared/html.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/widgets/builders.h"

namespace hw::ui {
namespace {

/// The preview runs on the GUI thread, and its time grows with the square of the brokers.
constexpr std::size_t kPreviewBrokersMax = 30;
constexpr QSize kLayoutPictureSize(560, 300);

QString outcomeText(const api::RackOutcome& outcome) {
  if (!outcome.known) return LayoutPreview::tr("Unknown");
  QStringList parts;
  if (outcome.quorum_lost) parts << LayoutPreview::tr("Quorum lost");
  if (outcome.offline > 0) parts << LayoutPreview::tr("%n partition(s) offline", nullptr, outcome.offline);
  if (outcome.without_writes > 0) parts << LayoutPreview::tr("acks=all stops on %n partition(s)", nullptr, outcome.without_writes);
  if (outcome.only_inside > 0)
    parts << LayoutPreview::tr("%n partition(s) writable only inside the rack", nullptr, outcome.only_inside);
  return parts.isEmpty() ? QStringLiteral("✓ ") + LayoutPreview::tr("Survives")
                         : QStringLiteral("✗ ") + parts.join(QStringLiteral(" · "));
}

Html survivalText(const api::ClusterPreview& preview) {
  if (!preview.snapshot) return coreSaid(preview.error);
  if (preview.racks.empty()) return LayoutPreview::tr("All brokers are in one rack, so its loss stops the cluster.");
  const auto cell = [](const Html& content) { return element("td", content + QStringLiteral("  ")); };
  Html rows = element("tr", cell(element("b", LayoutPreview::tr("Rack"))) + cell(element("b", LayoutPreview::tr("If it is lost"))) +
                                cell(element("b", LayoutPreview::tr("If it is isolated"))));
  for (const api::RackSurvival& rack : preview.racks)
    rows += element("tr", cell(text::qs(rack.rack)) + cell(outcomeText(rack.killed)) + cell(outcomeText(rack.isolated)));
  Html out = element("table", rows);
  if (!preview.rack_meeting_min_isr.empty())
    out += element(
        "p", LayoutPreview::tr("One rack alone, such as %1, satisfies min ISR, so an acknowledged record may exist only there.")
                 .arg(text::qs(preview.rack_meeting_min_isr)));
  return out;
}

QPixmap pictureOf(const std::shared_ptr<const api::Snapshot>& snapshot, QSize size, double pixel_ratio) {
  ClusterCanvas canvas;
  canvas.setReducedMotion(true);
  canvas.setShowButtons(false);
  canvas.setShowSides(false);
  canvas.resize(size * 1.6);
  // A widget that is never shown gets no such event.
  QResizeEvent resized(canvas.size(), {});
  QCoreApplication::sendEvent(&canvas, &resized);
  canvas.apply(snapshot);
  QPixmap pixmap(size * pixel_ratio);
  pixmap.setDevicePixelRatio(pixel_ratio);
  QPainter painter(&pixmap);
  canvas.paintScene(painter, QRectF(QPointF(), size));
  return pixmap;
}

}  // namespace

LayoutPreview::LayoutPreview(QWidget* parent) : QWidget(parent), picture_(new QLabel(this)), survival_(new QLabel(this)) {
  picture_->setFixedSize(kLayoutPictureSize);
  picture_->setAccessibleName(tr("Preview"));
  survival_->setTextFormat(Qt::RichText);
  survival_->setWordWrap(true);
  survival_->setAlignment(Qt::AlignTop);
  survival_->setAccessibleName(tr("What the layout survives"));
  survival_->setMinimumHeight(7 * survival_->fontMetrics().lineSpacing());
  auto* rows = flushColumn(this);
  rows->addWidget(picture_);
  rows->addWidget(survival_, 1);
  setFixedWidth(kLayoutPictureSize.width());
  pause_.setSingleShot(true);
  pause_.setInterval(100);
  connect(&pause_, &QTimer::timeout, this, &LayoutPreview::refresh);
}

void LayoutPreview::preview(std::vector<Command> commands) {
  commands_ = std::move(commands);
  pause_.start();
}

void LayoutPreview::refresh() {
  picture_->clear();
  survival_->clear();
  if (commands_.empty()) return;
  if (get<cmd::CreateCluster>(commands_.front()).ids.size() > kPreviewBrokersMax)
    return survival_->setText(tr("There is no preview for more than %1 brokers.").arg(kPreviewBrokersMax));
  const api::ClusterPreview preview = api::preview_of(commands_);
  if (preview.snapshot) picture_->setPixmap(pictureOf(preview.snapshot, kLayoutPictureSize, devicePixelRatioF()));
  survival_->setText(survivalText(preview).toString());
}

}  // namespace hw::ui
