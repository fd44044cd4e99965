// The precompiled header of the core's tests: the headers that most of their units include.
#pragma once

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <thread>

#include "core/attach/host.h"
#include "core/cluster/model/group_record.h"
#include "core/cluster/top/cluster.h"
#include "core/engine/engine.h"
#include "core/protocol/generated/dispatch.h"
#include "core/scenario/play/play.h"
#include "core/scenario/session/session.h"
#include "core/tool_text/transactions_text.h"
#include "tests/core_by_hand.h"
#include "tests/unit/clients_run.h"
#include "tests/unit/remote_fixtures.h"
#include "tests/unit/wire_admin_run.h"
#include "tests/unit/wire_group_classic.h"
