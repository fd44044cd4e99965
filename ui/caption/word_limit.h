// Keeps a caption short enough to be read at a glance, and its numbers apart.
#pragma once

#include <QStringList>

namespace hw::ui {

/// For the headline, the line and the countdown together.
inline constexpr int kCaptionWordsMax = 25;
inline constexpr int kCountdownWordsMax = 5;

/// Two Chinese characters count as one word.
int wordCount(const QString& text);
/// The forms with at most that many words. The last form always stays.
QStringList formsWithin(QStringList forms, int words);
/// Ends a longer text with an ellipsis.
QString cutToWords(QString text, int words);
/// Puts a word between a sentence that ends with a number and one that starts with a number.
QString withNumbersApart(QString text);

}  // namespace hw::ui
