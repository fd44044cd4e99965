#include "core/attach/broker_configs.h"

#include <fmt/format.h>

#include <vector>

#include "core/attach/admin_reads.h"
#include "core/base/secrets.h"

namespace hw::attach {
namespace {

/// kNoBroker stands for the cluster-wide default.
std::string broker_configs_text(BrokerId id, const DynamicConfigs& configs) {
  const bool is_default = id == kNoBroker;
  std::string out =
      is_default ? "Default configs for brokers in the cluster are:" : fmt::format("Dynamic configs for broker {} are:", id.v);
  for (const auto& [key, value] : configs) {
    const bool secret = !value || is_secret_key(key);
    out += fmt::format("\n  {0}={1} sensitive={2} synonyms={{{3}:{0}={1}}}", key, secret ? "null" : *value, secret,
                       is_default ? "DYNAMIC_DEFAULT_BROKER_CONFIG" : "DYNAMIC_BROKER_CONFIG");
  }
  return out;
}

}  // namespace

boost::asio::awaitable<Result<std::string>> describe_broker_configs(Watcher& watcher, const remote::Seen& seen, std::string name) {
  std::vector<BrokerId> ids;
  for (const auto& [id, broker] : seen.brokers) {
    if (name.empty() ? broker.alive : name == std::to_string(id.v)) ids.push_back(id);
  }
  if (name.empty() || name == "default") ids.push_back(kNoBroker);
  if (ids.empty()) co_return Error{ErrorCode::BROKER_ID_NOT_REGISTERED, Text::of("broker.error.no_such_broker"_msg, name)};
  std::string out;
  for (const BrokerId id : ids) {
    const Result<AdminConnection> broker = co_await admin_connection(watcher, id);
    if (!broker.ok()) co_return broker.error();
    ConfigChange resource;
    resource.type = ConfigChange::broker;
    if (id != kNoBroker) resource.name = std::to_string(id.v);
    const Result<DynamicConfigs> configs = co_await read_dynamic_configs(*broker.value(), resource);
    if (!configs.ok()) co_return configs.error();
    if (!out.empty()) out += '\n';
    out += broker_configs_text(id, configs.value());
  }
  co_return out;
}

}  // namespace hw::attach
