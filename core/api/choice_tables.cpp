// Compiles the copy, move and destructor of each command and each fact once for the whole program.
#include "core/api/command.h"
#include "core/api/event.h"

template struct hw::choice::Table<hw::cmd::Commands>;
template struct hw::choice::Table<hw::fact::Kinds>;
