// Where the brokers of a real cluster are, as people and brokers write it. Values; any thread.
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "core/base/result.h"

namespace hw::remote {

struct Address {
  std::string host;
  std::uint16_t port = 9092;
  auto operator<=>(const Address&) const = default;
};

/// "host:9092", "[::1]:9092", "SASL_SSL://host:9092". Errors: a sentence that names the text.
Result<Address> read_address(const std::string& text);
/// "a:9092,b:9092", with or without spaces.
Result<std::vector<Address>> read_addresses(const std::string& text);
std::string shown(const Address& address);

/// Brokers tell clients addresses that may not lead to them from here: through a tunnel, or out of a container.
class AddressMap {
 public:
  /// "broker1:9092=localhost:19092", several by commas; "*=localhost" sends each port to that host. Errors: a sentence that names the part.
  static Result<AddressMap> read(const std::string& text);
  /// Where a broker that calls itself `told` is to be found.
  Address operator()(const Address& told) const;
  /// The advertised address that an explicit mapping sends to `reached`, or null.
  const Address* advertised_for(const Address& reached) const {
    for (const auto& [from, to] : pairs_)
      if (to == reached) return &from;
    return nullptr;
  }

 private:
  std::vector<std::pair<Address, Address>> pairs_;
  std::string host_;  // of all that no pair names; empty: their own
};

}  // namespace hw::remote
