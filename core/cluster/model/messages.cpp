// Compiles the copy, move and destructor of each message once for the whole program.
#include "core/cluster/model/messages.h"

template struct hw::choice::Table<hw::msg::Bodies>;
