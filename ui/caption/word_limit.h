// Keeps a caption short enough to be read at a glance, and its numbers apart.
#pragma once

#include <QStringList>

namespace hw::ui {

/// For the headline, the explanation and the next event together.
inline constexpr int kCaptionWordsMax = 45;

/// Two Chinese characters count as one word.
int wordCount(const QString& text);
/// The forms with at most that many words. The last form always stays.
QStringList formsWithin(QStringList forms, int words);
/// Puts a word between a sentence that ends with a number and one that starts with a number.
QString withNumbersApart(QString text);

}  // namespace hw::ui
