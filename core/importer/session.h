// From texts to a cluster that runs, for the window and the command line. One thread at a time.
#pragma once

#include "core/api/imported.h"
#include "core/importer/layout.h"
#include "core/scenario/session/session.h"

namespace hw::importer {

struct Looked {
  Found found;
  Layout layout;
  api::Imported told;
};
/// Reads all of it, and says what a person is to know before it is opened. Any thread; may take seconds.
Looked look(const api::ImportWanted& wanted);
/// The layout as a session that stands at time 0. Errors: the command that the cluster refused, and why.
Result<scenario::Session> session_of(const Layout& layout);

}  // namespace hw::importer
