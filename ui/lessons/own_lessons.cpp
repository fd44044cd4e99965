#include "ui/lessons/own_lessons.h"

#include <QDir>
#include <QStandardPaths>

namespace hw::ui {

QString ownLessonsFolder() {
  return QStandardPaths::writableLocation(QStandardPaths::AppDataLocation) + QStringLiteral("/lessons");
}

std::vector<Course> ownCourses() {
  const QDir folder(ownLessonsFolder());
  std::vector<Course> courses;
  for (const QString& name : QStringList{QString()} + folder.entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name)) {
    Course course{name, LessonLibrary(QDir::cleanPath(folder.filePath(name)))};
    if (!course.library.lessons().empty() || !course.library.faults().isEmpty()) courses.push_back(std::move(course));
  }
  return courses;
}

QString newLessonPath() {
  // The list is in the order of the names, so the number has a fixed width.
  for (int number = 1;; ++number) {
    QString path = ownLessonsFolder() + QStringLiteral("/lesson-%1.hw").arg(number, 2, 10, QLatin1Char('0'));
    if (!QFileInfo::exists(path)) return path;
  }
}

}  // namespace hw::ui
