// The precompiled header of the core's tests: the headers that most of their units include.
#pragma once

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <thread>

#include "core/cluster/top/cluster.h"
#include "core/engine/engine.h"
#include "core/protocol/generated/dispatch.h"
#include "core/scenario/run/play.h"
#include "core/scenario/run/session.h"
