// What a colleague would remark about a layout. Any thread.
#pragma once

#include <string>
#include <vector>

#include "core/importer/layout.h"

namespace hw::importer {

struct Advice {
  hw::Text text;          // with its reason
  Place place;            // an example; nothing: about the whole
  std::size_t count = 1;  // partitions that it is true of
};

/// About the cluster after its plan, and about the way there. Worst first.
std::vector<Advice> advice_on(const Layout& layout);

}  // namespace hw::importer
