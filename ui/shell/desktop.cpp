#include "ui/shell/desktop.h"

#include <QProcess>
#include <QSettings>
#include <QStandardPaths>

#include "core/system/system.h"

namespace hw::ui {
namespace {

/// Returns a key of org.gnome.desktop.interface as gsettings prints it, or nothing.
QByteArray gnomeSetting(const QString& key) {
  if (qEnvironmentVariable("XDG_CURRENT_DESKTOP").isEmpty()) return {};
  os::keep_descriptors_from_children();
  QProcess gsettings;
  gsettings.start(QStringLiteral("gsettings"), {QStringLiteral("get"), QStringLiteral("org.gnome.desktop.interface"), key});
  return gsettings.waitForFinished(500) ? gsettings.readAllStandardOutput().trimmed() : QByteArray();
}

bool isKde() { return qEnvironmentVariable("XDG_CURRENT_DESKTOP").contains(QLatin1String("KDE")); }

}  // namespace

bool desktopReducesMotion() {
#ifdef Q_OS_MACOS
  return QSettings(QStringLiteral("apple.com"), QStringLiteral("universalaccess")).value("reduceMotion").toBool();
#elif defined(Q_OS_WIN)
  return os::are_animations_off();
#else
  const auto setting = [](const char* file, const char* key) {
    const QString path = QStandardPaths::locate(QStandardPaths::GenericConfigLocation, QLatin1String(file));
    return QSettings(path, QSettings::IniFormat).value(key, 1);
  };
  if (isKde()) return setting("kdeglobals", "KDE/AnimationDurationFactor").toDouble() == 0;
  return !setting("gtk-3.0/settings.ini", "Settings/gtk-enable-animations").toBool() ||
         gnomeSetting(QStringLiteral("enable-animations")) == "false";
#endif
}

bool desktopPrefersDark() { return !isKde() && gnomeSetting(QStringLiteral("color-scheme")) == "'prefer-dark'"; }

}  // namespace hw::ui
