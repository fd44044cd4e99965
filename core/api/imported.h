// What was found in texts about a real cluster, for whoever decides whether to open it. Values.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/text.h"
#include "core/base/types.h"

namespace hw::api {

/// Whether the window opens a file of that name as a Compose file.
inline bool is_compose_path(const std::string& path) { return path.ends_with(".yml") || path.ends_with(".yaml"); }

struct ImportWanted {
  std::string text;                // pasted
  std::vector<std::string> files;  // and these
  std::string from;                // and a running cluster that is asked: "host:9092"; that changes nothing of it
  std::string config;              // path of the client.properties that it takes; empty: no login, plain text
  std::string token_command;       // A shell command that prints an OAUTHBEARER token. It never comes from a file.
  std::size_t take = 0;            // of texts that differ the one that counts: Imported::Choice::number; 0: nobody chose
  bool as_meant = false;           // racks without a comment or a blank that became a part of them
  std::vector<std::string> goals;  // of a reassignment, planned together: "balance", "drain=3,4", "racks", "rf=3"
  std::size_t batch = 0;           // partitions in each file of it; 0: one file
  std::int64_t throttle_bytes_per_s = 0;  // what the reassignment may copy; 0: as much as it can
  bool open = false;               // the cluster takes the place of what is there
  bool under_way = false;          // and its reassignment has begun
};

struct Imported {
  /// What a remark speaks of: a broker, a topic, or one of its partitions. Nothing: the whole, or a text.
  struct Place {
    BrokerId broker{-1};
    std::string topic;
    std::int32_t partition = -1;
    bool is_any() const { return broker.v >= 0 || !topic.empty(); }
    bool operator==(const Place&) const = default;
  };
  struct Remark {
    enum class Kind : std::uint8_t { error, differs, problem, missing, warning, assumption, advice, plan, ignored } kind = Kind::ignored;
    std::string where;  // "file:12", "t-1"; empty: about the whole
    Text text;
    Place about{};
  };
  struct Choice {
    std::size_t number = 0;
    std::string source;
  };
  struct Count {
    std::int64_t leaders = 0, replicas = 0;
    bool operator==(const Count&) const = default;
  };
  struct Broker {
    BrokerId id;
    std::string rack;
    bool down = false;
    Count now, then;  // then: after the reassignment
  };
  /// One file for kafka-reassign-partitions, and what a shell is told to write it and carry it out.
  struct Part {
    std::string json, commands;
  };
  struct Plan {
    std::size_t partitions = 0;          // that move
    std::int64_t copies = 0;             // replicas that are copied to a broker
    std::optional<std::int64_t> bytes;   // of those; absent: the texts do not say how large the partitions are
    std::vector<Remark> impossible;      // partitions that stay as they are, each with why; or what is wrong with a goal
    std::vector<Part> parts;             // one after the other
  };
  std::size_t brokers = 0, down = 0, topics = 0, partitions = 0;
  std::vector<Broker> each;     // rising
  std::vector<Remark> remarks;  // worst first
  std::vector<Choice> choices;  // texts that differ; until one is chosen nothing can be opened
  Plan plan;                    // what the texts have of one, and what the goals take
  bool can_be_opened = false;
  bool complete = true;         // False if part of the input is damaged or unread. No what-if result is then an all-clear.
};

}  // namespace hw::api
