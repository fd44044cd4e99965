// Made by core/protocol/schema/generate.py from *.schema. Change that, not this.
#include "core/protocol/generated/dispatch.h"
#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

const ApiMessages* find_api_messages(std::int16_t api_key) {
  const ApiMessages* found = nullptr;
  with_api(api_key, [&found]<class Request, class Response>() {
    static constexpr ApiMessages kMessages{message_type<Request>(), message_type<Response>()};
    found = &kMessages;
  });
  return found;
}

}  // namespace hw::protocol
