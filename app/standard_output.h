// Notices when standard output cannot be written, for every command. Main thread.
#pragma once

namespace hw::app {

/// From now on, the first write to std::cout that fails prints its cause on standard error. A closed pipe prints nothing.
void watch_standard_output();

/// For a server, whose work does not depend on a reader: a closed pipe does not change the exit status.
void allow_closed_standard_output();

/// Flushes standard output. Returns the exit status of a command that ended with `status`.
int finish_standard_output(int status);

}  // namespace hw::app
