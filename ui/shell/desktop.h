// The desktop's settings that Qt 6.4 does not report. Each desktop is asked in its own way. GUI thread.
#pragma once

namespace hw::ui {

bool desktopReducesMotion();
/// GNOME's dark style leaves the palette of a Qt program light.
bool desktopPrefersDark();

}  // namespace hw::ui
