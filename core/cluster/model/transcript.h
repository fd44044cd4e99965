// What real clients asked, of whom, and what they were told. Watches the run; nothing goes by it.
#pragma once

#include <cstdint>
#include <deque>

#include "core/base/types.h"

namespace hw {

struct Exchange {
  enum class End : std::uint8_t { waits, answered, no_answer, closed };  // no_answer: acks=0 wants none
  Time asked, told;
  std::int32_t connection = 0;
  BrokerId broker{-1};
  std::int16_t api = 0, version = 0;
  std::int64_t size_bytes = 0;  // of the request
  End end = End::waits;
  std::int16_t error = 0;       // the first in the answer
  bool injected = false;        // An injection rule affected the request.
};

struct Transcript {
  static constexpr std::size_t kExchangesMax = 300, kClientsMax = 100;
  std::deque<Exchange> last;    // oldest first
  std::int64_t forgotten = 0;   // so many older ones are gone
};

}  // namespace hw
