#include "tests/ui/window_program.h"

#include <QMetaMethod>
#include <cstdio>
#include <map>
#include <memory>
#include <string>

namespace hw::tests {
namespace {

std::map<std::string, int (*)(int, char**)>& windowCommands() {
  static std::map<std::string, int (*)(int, char**)> commands;
  return commands;
}

}  // namespace

WindowCommand::WindowCommand(const char* name, int (*run)(int, char**)) {
  if (!windowCommands().emplace(name, run).second) qFatal("Two window tests are named %s.", name);
}

int runWindowSuite(QObject* (*create)(), int argc, char** argv) {
  const QApplication application(argc, argv);
  QApplication::setAttribute(Qt::AA_Use96Dpi, true);
  const std::unique_ptr<QObject> suite(create());
  QStringList arguments = QApplication::arguments();
  // `--except FUNCTION...` runs all other test functions.
  if (arguments.value(1) == "--except") {
    const QStringList omitted = arguments.mid(2) + QStringList{"initTestCase", "cleanupTestCase", "init", "cleanup"};
    arguments.resize(1);
    const QMetaObject& type = *suite->metaObject();
    for (int index = QObject::staticMetaObject.methodCount(); index < type.methodCount(); ++index) {
      const QString name = type.method(index).name();
      if (!omitted.contains(name) && !name.endsWith("_data")) arguments << name;
    }
  }
  return QTest::qExec(suite.get(), arguments);
}

}  // namespace hw::tests

int main(int argc, char** argv) {
  const auto& commands = hw::tests::windowCommands();
  const auto found = argc < 2 ? commands.end() : commands.find(argv[1]);
  if (found == commands.end()) {
    std::fputs("Usage: test_window NAME [ARGUMENTS], with one of these names:\n", stderr);
    for (const auto& command : commands) std::fprintf(stderr, "  %s\n", command.first.c_str());
    return 2;
  }
  // The name takes the place of the program, so each suite has an application name, and with it settings, of its own.
  return found->second(argc - 1, argv + 1);
}
