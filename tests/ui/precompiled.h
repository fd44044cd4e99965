// The precompiled header of the window tests. The core comes before Qt, which defines `slots` as a macro.
// QtTest is left out: it depends on macros that differ from folder to folder.
#pragma once

// clang-format off
#include "core/attach/host.h"
#include "core/attach/tool.h"
#include "core/history/why.h"
#include "core/lab/tool.h"
#include "core/scenario/run/play.h"
#include "core/scenario/run/session.h"
#include "core/server/core_thread.h"
#include "tests/core_by_hand.h"
#include "tests/lines.h"

#include <QtWidgets/QtWidgets>
// clang-format on
