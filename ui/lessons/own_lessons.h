// The user's own lessons: the files in one folder, and a course for each folder inside it. GUI thread.
#pragma once

#include <QString>
#include <vector>

#include "ui/lessons/lesson_library.h"

namespace hw::ui {

struct Course {
  /// The folder's name. It is empty for the lessons that are in no course.
  QString title;
  LessonLibrary library;
};

/// It need not exist yet.
QString ownLessonsFolder();
/// Empty folders are left out.
std::vector<Course> ownCourses();
/// A path in that folder that no file has.
QString newLessonPath();

}  // namespace hw::ui
