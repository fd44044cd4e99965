// All window tests are one program, `test_window NAME [ARGUMENTS]`, because each further program would compile and link the same
// headers again. Several files are compiled as one unit, so each file has a namespace that is named as the file is.
#pragma once

#include <QApplication>
#include <QtTest/QTest>

namespace hw::tests {

/// How long a test waits for another thread. The thread of "what if" has a low priority, so a busy machine slows it tenfold.
/// A QTRY macro that fails waits three times as long, which must stay below Qt Test's five minutes for a function.
inline constexpr int kPatienceMs = 90'000;

/// Adds a name to the program. Define one as a constant at namespace scope.
struct WindowCommand {
  WindowCommand(const char* name, int (*run)(int argc, char** argv));
};

/// Does what QTEST_MAIN does.
int runWindowSuite(QObject* (*create)(), int argc, char** argv);

}  // namespace hw::tests

// Qt's own limit of 5 s is too short on a busy machine or under a sanitizer.
#undef QTRY_VERIFY
#undef QTRY_VERIFY2
#undef QTRY_COMPARE
#define QTRY_VERIFY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, hw::tests::kPatienceMs)
#define QTRY_VERIFY2(condition, message) QTRY_VERIFY2_WITH_TIMEOUT(condition, message, hw::tests::kPatienceMs)
#define QTRY_COMPARE(actual, expected) QTRY_COMPARE_WITH_TIMEOUT(actual, expected, hw::tests::kPatienceMs)

/// Registers a QtTest class. CMake reads these lines, and gives each suite to ctest under its name.
#define HW_WINDOW_SUITE(name, Suite)                                                        \
  const hw::tests::WindowCommand kSuite(name, [](int argc, char** argv) {                   \
    return hw::tests::runWindowSuite([]() -> QObject* { return new (Suite); }, argc, argv); \
  });
