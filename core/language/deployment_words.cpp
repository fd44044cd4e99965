#include "core/language/deployment_words.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/strings.h"
#include "core/language/reader.h"

namespace hw::scenario {
namespace {

using NamedNodes = std::vector<std::pair<std::string, BrokerId>>;

NamedNodes read_named_nodes(const Word& word) {
  NamedNodes nodes;
  for (const std::string& item : word.list()) {
    const std::size_t colon = item.rfind(':');
    if (colon == std::string::npos) throw ParseFault{fmt::format("{}: '{}' is not NAME:ID", word.key(), item)};
    nodes.emplace_back(item.substr(0, colon), read_broker(item.substr(colon + 1)));
  }
  return nodes;
}

std::vector<std::string> format_named_nodes(const NamedNodes& nodes) {
  std::vector<std::string> items;
  for (const auto& [name, id] : nodes) items.push_back(fmt::format("{}:{}", name, id.v));
  return items;
}

void read_service_property(std::string_view property, cmd::Service& service) {
  const std::string_view key = property.substr(0, property.find('='));
  const std::string value(property.substr(std::min(key.size() + 1, property.size())));
  if (property == "zookeeper" || property == "other") {
    service.kind = property == "other" ? cmd::Service::Kind::other : cmd::Service::Kind::zookeeper;
  } else if (property == "data=container" || property == "data=host") {
    service.data = value == "host" ? cmd::Service::Data::host : cmd::Service::Data::container;
  } else if (property == "restart") {
    service.restarts = true;
  } else if (property == "signal=KILL") {
    service.stops_by_kill = true;
  } else if (key == "grace") {
    service.grace = read_duration(value, "services: grace");
  } else if (key == "alias" && !value.empty()) {
    service.aliases.push_back(value);
  } else if (key == "needs" && !value.empty()) {
    service.needs.push_back(value);
  } else if (key == "profile" && !value.empty()) {
    service.profiles.push_back(value);
  } else {
    throw ParseFault{english("console.error.service_property"_msg, service.name, std::string(property))};
  }
}

/// NAME:PROPERTY:PROPERTY. A rack may contain a colon, so it is the last property.
cmd::Service read_service(std::string item) {
  cmd::Service service;
  constexpr std::string_view kRack = ":rack=";
  if (const std::size_t at = item.find(kRack); at != std::string::npos) {
    service.rack = item.substr(at + kRack.size());
    item.resize(at);
  }
  const std::vector<std::string_view> parts = split_at(item, ':');
  service.name = parts.front();
  if (service.name.empty()) throw ParseFault{english("console.error.service_name"_msg)};
  for (std::size_t i = 1; i < parts.size(); ++i) read_service_property(parts[i], service);
  return service;
}

std::string format_service(const cmd::Service& service) {
  std::string out = service.name;
  if (service.kind != cmd::Service::Kind::node) out += service.kind == cmd::Service::Kind::other ? ":other" : ":zookeeper";
  for (const std::string& alias : service.aliases) out += ":alias=" + alias;
  for (const std::string& needed : service.needs) out += ":needs=" + needed;
  for (const std::string& profile : service.profiles) out += ":profile=" + profile;
  if (service.data != cmd::Service::Data::volume)
    out += service.data == cmd::Service::Data::host ? ":data=host" : ":data=container";
  if (const auto ms = service.grace.us / 1000; service.grace != cmd::Service{}.grace)
    out += ms % 1000 == 0 ? fmt::format(":grace={}s", ms / 1000) : fmt::format(":grace={}ms", ms);
  if (service.stops_by_kill) out += ":signal=KILL";
  if (service.restarts) out += ":restart";
  return service.rack.empty() ? out : out + ":rack=" + service.rack;
}

}  // namespace

bool read_deployment(const Word& word, cmd::CreateCluster& cluster) {
  const std::string key = word.key();
  if (key == "names") {
    cluster.names = read_named_nodes(word);
  } else if (key == "files") {
    cluster.files = read_named_nodes(word);
  } else if (key == "services") {
    for (const std::string& item : word.list()) cluster.services.push_back(read_service(item));
  } else if (key == "compose-topics") {
    cluster.compose_topics = word.list();
  } else if (key == "tools") {
    cluster.tools = word.value();
    if (!RE2::FullMatch(cluster.tools, R"(\d{1,2}(\.\d{1,2}){1,2})"))
      throw ParseFault{english("console.error.tools_version"_msg, cluster.tools)};
  } else {
    return false;
  }
  return true;
}

std::string format_deployment(const cmd::CreateCluster& cluster) {
  std::vector<std::string> services;
  services.reserve(cluster.services.size());
  for (const cmd::Service& service : cluster.services) services.push_back(format_service(service));
  std::string out;
  const auto add = [&out](const char* key, const std::vector<std::string>& items) {
    if (!items.empty()) out += ' ' + quoted_list(key, items);
  };
  add("names", format_named_nodes(cluster.names));
  add("files", format_named_nodes(cluster.files));
  add("services", services);
  add("compose-topics", cluster.compose_topics);
  return cluster.tools.empty() ? out : out + ' ' + quoted_setting("tools", cluster.tools);
}

}  // namespace hw::scenario
