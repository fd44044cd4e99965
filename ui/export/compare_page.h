// A comparison as one HTML file: its table, and availability against loss as a picture. GUI thread.
#pragma once

#include <QString>
#include <string>

#include "core/api/compare.h"

namespace hw::ui {

/// Returns why the file was not written, or an empty string.
QString writeComparePage(const api::CompareTable& table, const QString& path);
/// The same without a window, for app/. Non-zero on failure, with the sentence in `error`.
int runComparePage(const api::CompareTable& table, int& argc, char** argv, const std::string& path, std::string* error);

}  // namespace hw::ui
