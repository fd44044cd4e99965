#include "core/attach/event_line.h"

#include <fmt/format.h>

#include "core/base/printable.h"

namespace hw::attach {

std::string event_line(const Event& event) {
  const std::string because = render(event.because, event.args);
  return printable(fmt::format("{:10.3f} {:16} {}{}", event.time.seconds(), row_of(event.kind).name,
                               render(event.title, event.args), because.empty() ? "" : " (" + because + ")"));
}

}  // namespace hw::attach
