// What the marks and the short words of the picture mean: one table for the legend, the tooltips and the list in the help menu.
#pragma once

#include <QRectF>
#include <QString>
#include <vector>

#include "ui/canvas/layout/picture.h"

namespace hw::ui::canvas {

/// Beside its mark: "high watermark".
QString termText(Term term);
/// One or two sentences.
QString termMeaning(Term term);
/// In the order in which one would learn them.
std::vector<Term> termsToLearn();

/// The mark alone. A word without a mark has none.
void addTermSign(Picture& picture, Term term, const QRectF& rect);
/// The frame around what is not the same in the other run. What changes with every record is not loud.
void addDifferenceMark(Picture& picture, const QRectF& rect, bool is_loud);

struct Scene;

/// The marks of Scene::terms, as many as fit.
void addLegend(Scene& scene, QRectF line);

}  // namespace hw::ui::canvas
