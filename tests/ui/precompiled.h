// The precompiled header of the window tests. The core comes before Qt, which defines `slots` as a macro.
#pragma once

// clang-format off
#include "core/attach/host.h"
#include "core/attach/tool.h"
#include "core/analysis/why.h"
#include "core/lab/tool.h"
#include "core/scenario/play/play.h"
#include "core/scenario/session/session.h"
#include "core/server/core_thread.h"
#include "tests/core_by_hand.h"
#include "tests/lines.h"

#include <QtWidgets/QtWidgets>
#include <QtTest/QtTest>

#include "tests/ui/hand_window.h"
// clang-format on
