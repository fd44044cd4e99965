// The words of a lesson in the window's language. GUI thread.
#pragma once

#include <QStringList>

#include "core/scenario/play/lesson_file.h"
#include "core/api/snapshot.h"

namespace hw::ui {

/// The text as it is in the file.
QString wordsOf(const api::LessonText& text);
/// Rich text of the same: `code` in the fixed-width font, *stressed* words in bold, paragraphs.
QString richWords(const api::LessonText& text);
/// Its numbers filled in, as they are now: see api::kLessonNumbers.
QString withNumbers(QString words, const api::Snapshot& now, const api::Snapshot* at_pause = nullptr);
/// With its numbers and without marks.
QStringList plainParagraphs(const api::LessonText& text, const api::Snapshot& now, const api::Snapshot* at_pause);
/// Without the marks, for names that a screen reader says.
QString plainWords(const api::LessonText& text);

}  // namespace hw::ui
