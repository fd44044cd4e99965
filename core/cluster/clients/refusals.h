// How producers and consumers refuse what somebody asks of them: in the same order, each kind in its own words.
#pragma once

#include <string>
#include <utility>

#include <fmt/format.h>

#include "core/base/result.h"
#include "core/base/words.h"

namespace hw::client {

inline Error refused(Text text) { return {ErrorCode::INVALID_REQUEST, std::move(text)}; }

/// With a place for the client's name.
struct Refusals {
  TextId missing, at_rest, at_work;
};

/// Whether one of that name may start; `old` has the name now, null: nobody.
template <class Client>
Status check_free(const Client* old, const std::string& name, const Refusals& words) {
  if (old != nullptr && old->real) return refused(Text::of("client.error.name_used_by_real_client"_msg, name));
  if (old != nullptr && old->running) return refused(Text::of(words.at_work, name));
  return Done{};
}
/// Whether it runs here, and can be told what to do. `real`: what is said of one that runs elsewhere.
template <class Client>
Status check_runs(const Client* client, const std::string& name, const Refusals& words, TextId real) {
  if (client == nullptr) return refused(Text::of(words.missing, name));
  if (client->real) return refused(Text::of(real, name));
  if (!client->running) return refused(Text::of(words.at_rest, name));
  return Done{};
}
inline constexpr TextId kStopElsewhere = "client.error.stop_real_client"_msg;

}  // namespace hw::client
