#include "ui/canvas/layout/records_shares.h"

#include <algorithm>

#include "ui/canvas/layout/buttons.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

using api::Shared;

struct SharedWords {
  Term term;
  Icon icon;
  Tone tone;
  QStringList forms;  // longest first
};

QString memberOf(const api::SharedRun& run) { return run.member.empty() ? CanvasText::tr("a member") : QString::fromStdString(run.member); }

SharedWords wordsOfRun(const api::SharedRun& run) {
  switch (run.state) {
    case Shared::held: {
      // The first time is nothing to tell.
      const QString member = memberOf(run), times = run.deliveries > 1 ? QStringLiteral(" ×%1").arg(run.deliveries) : QString();
      return {Term::shared_held, Icon::hourglass, Tone::on_waiting,
              {CanvasText::tr("acquired by %1").arg(member) + times, member + times}};
    }
    case Shared::acknowledged: return {Term::shared_done, Icon::tick, Tone::good, {CanvasText::tr("acknowledged"), CanvasText::tr("done")}};
    case Shared::archiving:
      return {Term::shared_archiving, Icon::swap, Tone::trouble, {CanvasText::tr("dead letter pending"), CanvasText::tr("archiving")}};
    case Shared::archived: return {Term::shared_archived, Icon::cross, Tone::loss, {CanvasText::tr("archived")}};
    case Shared::available: break;
  }
  if (run.deliveries == 0) return {Term::shared_available, Icon::ring, Tone::text_dim, {CanvasText::tr("available")}};
  return {Term::shared_available, Icon::ring, Tone::text,
          {CanvasText::tr("available again, delivered ×%1").arg(run.deliveries), CanvasText::tr("retry")}};
}

void addSharedBox(Picture& picture, const SharedWords& words, const QRectF& rect) {
  const Picture::Scope scope(picture, {words.term});
  const Tone fill = words.term == Term::shared_held       ? Tone::waiting
                    : words.term == Term::shared_done     ? Tone::healthy_fill
                    : words.term == Term::shared_archived ? Tone::loss_fill
                                                          : Tone::panel;
  picture.box(rect, 4, fill).edged(Tone::quiet, 1);
  if (picture.words(words.forms, {FontRole::control}, words.tone, rect.adjusted(2, 0, -2, 0), Qt::AlignHCenter).isEmpty())
    picture.icon(words.icon, centered(rect.center(), std::min(11.0, rect.width()), 11), words.tone);
}

void addShareGroup(Scene& scene, const api::ShareGroupView& g, const LogScale& scale, const QRectF& line) {
  Picture& picture = scene.picture;
  const QString id = QString::fromStdString(g.group), name = CanvasText::tr("group %1").arg(id);
  picture.words({CanvasText::tr("%1: %2").arg(name, CanvasText::tr("start offset %1").arg(offsetText(g.start.v))), name, id},
                {FontRole::body, FontRole::control}, Tone::text, QRectF(line.topLeft(), QPointF(scale.left - 8, line.bottom())),
                Qt::AlignRight);
  const auto add = [&](const api::SharedRun& run, std::int64_t first, std::int64_t end) {
    if (end > first) addSharedBox(picture, wordsOfRun(run), scale.rectOf(first, end, line));
  };
  add({.state = Shared::acknowledged}, std::max<std::int64_t>(0, scale.landmarks.start), g.start.v);
  for (const api::SharedRun& run : g.runs) add(run, run.first.v, run.last.v + 1);
  add({}, g.next.v, scale.landmarks.high_watermark);
  scene.add({QStringLiteral("records/group/") + id, ControlKind::records_shares, line, Selection::ofGroup(id)});
  scene.terms.insert({Term::shared_available, Term::shared_held, Term::shared_done, Term::shared_archived});
  if (!g.letters_topic.empty()) scene.terms.insert(Term::shared_archiving);
}

QString deliveriesText(const api::ShareGroupView& g, const api::SharedRun& run) {
  return run.deliveries == 0 ? QString() : CanvasText::tr("delivery %1 of %2").arg(run.deliveries).arg(g.deliveries_max);
}

QString stateText(const api::ShareGroupView& g, const api::SharedRun& run) {
  const QString times = deliveriesText(g, run);
  switch (run.state) {
    case Shared::held: return CanvasText::tr("acquired by %1, %2").arg(memberOf(run), times);
    case Shared::acknowledged: return CanvasText::tr("acknowledged");
    case Shared::archiving: return CanvasText::tr("archiving: waiting for the dead letter to be written to %1").arg(QString::fromStdString(g.letters_topic));
    case Shared::archived: return CanvasText::tr("archived: will not be redelivered");
    case Shared::available: break;
  }
  return times.isEmpty() ? CanvasText::tr("available") : CanvasText::tr("available again after %1").arg(times);
}

}  // namespace

void addShares(Scene& scene, const api::RecordsView& seen, const LogScale& scale, QRectF& room) {
  const double step = controlLine(scene.fonts());
  const auto most = std::max<std::size_t>(1, static_cast<std::size_t>(std::max(0.0, room.height() / 4 / step)));
  for (std::size_t i = 0; i < std::min(most, seen.shares.size()); ++i)
    addShareGroup(scene, seen.shares[i], scale, takeTop(room, step).adjusted(0, 0, 0, -5));
}

void addSharedSign(Picture& picture, Term term, const QRectF& rect) {
  for (const Shared state : {Shared::available, Shared::held, Shared::acknowledged, Shared::archiving, Shared::archived})
    if (const SharedWords words = wordsOfRun({.state = state}); words.term == term) addSharedBox(picture, words, rect);
}

QString sharesSentence(const api::ShareGroupView& g) {
  QString out = CanvasText::tr("Share group %1: start offset %2").arg(QString::fromStdString(g.group), offsetText(g.start.v));
  for (const api::SharedRun& run : g.runs) {
    const QString which = run.first == run.last ? offsetText(run.first.v) : CanvasText::tr("%1 to %2").arg(offsetText(run.first.v), offsetText(run.last.v));
    out = CanvasText::tr("%1; %2").arg(out, CanvasText::tr("%1 %2").arg(which, stateText(g, run)));
  }
  return out;
}

QString sharedLine(const api::ShareGroupView& g, Offset record) {
  QString state;
  if (record < g.start) state = CanvasText::tr("done (below the start offset)");
  else if (record >= g.next) state = CanvasText::tr("not delivered yet");
  for (const api::SharedRun& run : g.runs)
    if (run.first <= record && record <= run.last) state = stateText(g, run);
  return state.isEmpty() ? QString() : CanvasText::tr("group %1: %2").arg(QString::fromStdString(g.group), state);
}

}  // namespace hw::ui::canvas
