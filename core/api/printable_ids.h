// Makes the ids in the table of a group safe to print, because clients choose them. Values; any thread.
#pragma once

#include "core/base/printable.h"

namespace hw::api {

/// For GroupTable and ShareGroupTable. Column widths must be measured on the result.
template <class Table>
Table with_printable_ids(Table group) {
  group.id = printable(group.id);
  for (auto& member : group.members) {
    member.id = printable(member.id);
    member.client = printable(member.client);
    member.host = printable(member.host);
  }
  return group;
}

}  // namespace hw::api
