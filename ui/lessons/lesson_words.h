// The words of a lesson in one language. Pure functions; any thread.
#pragma once

#include <QStringList>

#include "core/scenario/run/lesson_file.h"
#include "core/api/snapshot.h"

namespace hw::ui {

/// The text in a language ("zh_TW", "zh_CN", "en"; see Language::name), as it stands in the file.
QString wordsOf(const api::LessonText& text, const QString& language);
/// Rich text of the same: `code` in the fixed-width font, *stressed* words in bold, paragraphs.
QString richWords(const api::LessonText& text, const QString& language);
/// Its numbers filled in, as they are now: see api::kLessonNumbers.
QString withNumbers(QString words, const api::Snapshot& now, const api::Snapshot* at_pause = nullptr);
/// In the window's language, with its numbers and without marks. GUI thread.
QStringList plainParagraphs(const api::LessonText& text, const api::Snapshot& now, const api::Snapshot* at_pause);
/// Without the marks, for names that a screen reader says.
QString plainWords(const api::LessonText& text, const QString& language);

}  // namespace hw::ui
