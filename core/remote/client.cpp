#include "core/remote/client.h"

#include <fmt/format.h>

#include "core/base/words.h"

namespace hw::remote {

Result<Client> Client::connect(const std::vector<Address>& any_of, const Options& options) {
  std::string why;
  for (const Address& address : any_of) {
    Client out;
    out.link_ = std::make_unique<Connection>(out.loop_->get_executor(), address, options);
    const Status opened = out.wait(out.link_->open());
    if (opened.ok()) return out;
    why += (why.empty() ? "" : "; ") + fmt::format("{}: {}", shown(address), opened.error().text);
    // The other brokers would reject the same credentials, and repeated attempts can lock an account.
    if (opened.error().code == ErrorCode::SASL_AUTHENTICATION_FAILED) return Error{opened.error().code, why};
  }
  return Error{ErrorCode::NETWORK_EXCEPTION, why.empty() ? Text("attach.error.no_address"_msg) : Text(why)};
}

}  // namespace hw::remote
