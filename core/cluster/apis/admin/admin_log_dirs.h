// The handlers of DescribeLogDirs and AlterReplicaLogDirs. Their rows are in admin_describe.cpp. Core thread.
#pragma once

#include "core/cluster/apis/admin/admin.h"

namespace hw::wire {

void alter_replica_log_dirs(World& world, Broker& broker, const Caller& caller);
void describe_log_dirs(World& world, Broker& broker, const Caller& caller);

}  // namespace hw::wire
