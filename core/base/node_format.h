// A node as commands name it. Any thread.
#pragma once

#include <string>

#include "core/base/types.h"

namespace hw {

/// "controller", "1", "producer:0"
inline std::string format_node(NodeId node) {
  switch (node.kind) {
    case NodeKind::broker:
      return std::to_string(node.id);
    case NodeKind::controller:
      return node == kControllerNode ? "controller" : "controller-" + std::to_string(controller_id_of(node));
    case NodeKind::producer:
      return "producer:" + std::to_string(node.id);
    case NodeKind::consumer:
      return "consumer:" + std::to_string(node.id);
    case NodeKind::external:
      return "external:" + std::to_string(node.id);
    case NodeKind::zookeeper:
      return "zookeeper";
  }
  return "?";
}

}  // namespace hw
