#include "core/lab/consumers.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "core/base/words.h"
#include "core/cluster/settings/rules.h"
#include "core/lab/auto_create.h"
#include "core/lab/shared.h"

namespace hw::lab {
namespace {

constexpr std::int32_t kFirstIndex = 1'000'000;  // behind those that coordinators tell of, which are numbered anew each time
constexpr const char* kHere = "/127.0.0.1";      // what a broker adds to the name of a client on this machine

// The lab's consumers are dynamic members of classic groups, and they do no work on their records.
Status check_no_poll_loop(const cmd::Settings& settings) {
  for (const auto& setting : settings)
    if (needs_poll_loop(cmd::Settings{setting})) return refuse(Text::of("lab.error.consumer_setting"_msg, setting.first));
  return Done{};
}

}  // namespace

boost::asio::awaitable<Result<std::string>> Consumers::start(cmd::ConsumerStart command) {
  const Result<ConsumerSettings> settings = read_consumer_settings(*find_preset(cmd::kNewestPreset), command.settings);
  if (!settings.ok()) co_return settings.error();
  if (settings.value().share) co_return refuse(Text::of("lab.error.consumer_setting"_msg, "share"));
  if (const Status fine = check_no_poll_loop(command.settings); !fine) co_return fine.error();
  const auto old = std::find_if(consumers_.begin(), consumers_.end(), [&](const ConsumerRef& c) { return c->options().name == command.name; });
  if (old != consumers_.end() && (*old)->running()) co_return refuse(Text::of("consumer.error.already_running"_msg, command.name));
  const auto fresh = std::make_shared<Consumer>(seen_, ConsumerOptions{command.name, command.group, command.topics, settings.value()});
  if (old != consumers_.end()) *old = fresh;
  else consumers_.push_back(fresh);
  const boost::asio::any_io_executor loop = co_await boost::asio::this_coro::executor;
  for (const std::string& topic : command.topics)
    if (settings.value().allow_auto_create && !seen_.topics.contains(topic)) co_await ask_for_topic(seen_, topic);
  remote::spawn(loop, fresh->run());
  co_return std::string();
}

Result<std::string> Consumers::stop(const cmd::ConsumerStop& command) {
  const auto found = std::find_if(consumers_.begin(), consumers_.end(), [&](const ConsumerRef& c) { return c->options().name == command.name; });
  if (found == consumers_.end()) return refuse(Text::of("consumer.error.not_found"_msg, command.name));
  if (!(*found)->running()) return refuse(Text::of("consumer.error.not_running"_msg, command.name));
  (*found)->stop(command.kill);
  return std::string();
}

void Consumers::add_to(api::Snapshot& picture) const {
  std::map<std::string, TopicIndex> topics;
  for (const auto& t : picture.topics) topics[t->name] = t->index;
  std::int32_t index = kFirstIndex;
  for (const ConsumerRef& c : consumers_) {
    const std::string told = c->options().name + kHere;
    std::erase_if(picture.consumers, [&](const api::ConsumerView& v) { return v.name == told && v.group == c->options().group; });
    for (api::GroupView& g : picture.groups)
      for (auto& member : g.members)
        if (member.first == told) member.first = c->options().name;
    api::ConsumerView view = c->view();
    view.index = ConsumerIndex{index++};
    for (api::AssignedPartition& a : view.assigned)
      if (const auto topic = topics.find(a.name.substr(0, a.name.rfind('-'))); topic != topics.end()) a.partition.topic = topic->second;
    picture.consumers.push_back(std::move(view));
  }
}

}  // namespace hw::lab
