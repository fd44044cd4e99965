#include "import_formats.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

namespace hw::importer::import_formats {
namespace {

std::string list(const std::vector<int>& ids, const char* separator = ",") { return fmt::format("{}", fmt::join(ids, separator)); }
bool has(const std::vector<int>& ids, int id) { return std::find(ids.begin(), ids.end(), id) != ids.end(); }
std::string host(int id) { return fmt::format("kafka-{}.kafka-brokers.example.internal", id); }

template <class F>
std::string each(const std::vector<int>& ids, const char* separator, F print) {
  std::string out;
  for (const int id : ids) out += (out.empty() ? "" : separator) + print(id);
  return out;
}

std::vector<int> nodes(const Model& model) {
  std::vector<int> out = model.brokers;
  std::copy_if(model.voters.begin(), model.voters.end(), std::back_inserter(out), [&](int id) { return !has(model.brokers, id); });
  return out;
}

std::string rack(const Model& model, int id) { return model.racks[static_cast<std::size_t>(id) % model.racks.size()]; }
std::string roles(const Model& model, int id) {
  return !has(model.brokers, id) ? "controller" : has(model.voters, id) ? "broker,controller" : "broker";
}
std::string voters(const Model& model) {
  return each(model.voters, ",", [](int id) { return fmt::format("{}@{}:9093", id, host(id)); });
}

Printed kcat(const Model& model) {
  Printed out{.format = "kcat -L", .cuts = {.tail = true, .head = true}, .is_rejoined = true};
  out.text = fmt::format("Metadata for all topics (from broker 1: {}:9092/1):\n {} brokers:\n", host(1), model.brokers.size());
  for (const int id : model.brokers) out.text += fmt::format("  broker {} at {}:9092 (controller)\n", id, host(id));
  out.text += fmt::format(" {} topics:\n", model.topics.size());
  for (const Model::Topic& topic : model.topics) {
    out.text += fmt::format("  topic \"{}\" with {} partitions:\n", topic.name, topic.partitions.size());
    for (std::size_t i = 0; i < topic.partitions.size(); ++i) {
      const Model::Partition& p = topic.partitions[i];
      out.text +=
          fmt::format("    partition {}, leader {}, replicas: {}, isrs: {}\n", i, p.isr.front(), list(p.replicas), list(p.isr));
    }
  }
  return out;
}

Printed kcat_json(const Model& model) {
  const auto objects = [](const std::vector<int>& ids) {
    return each(ids, ",", [](int id) { return fmt::format(R"({{"id":{}}})", id); });
  };
  std::string topics;
  for (const Model::Topic& topic : model.topics) {
    topics += fmt::format(R"({}{{"topic":"{}","partitions":[)", topics.empty() ? "" : ",", topic.name);
    for (std::size_t i = 0; i < topic.partitions.size(); ++i) {
      const Model::Partition& p = topic.partitions[i];
      topics += fmt::format(R"({}{{"partition":{},"leader":{},"replicas":[{}],"isrs":[{}]}})", i == 0 ? "" : ",", i, p.isr.front(),
                            objects(p.replicas), objects(p.isr));
    }
    topics += "]}";
  }
  return {.format = "kcat -L -J",
          .text = fmt::format(R"({{"brokers":[{}],"topics":[{}]}})", objects(model.brokers), topics) + '\n',
          .cuts = {.tail = true, .head = true},
          .is_rejoined = true};
}

Printed assignment(const Model& model) {
  std::string rows;
  for (const Model::Topic& topic : model.topics) {
    for (std::size_t i = 0; i < topic.partitions.size(); ++i) {
      rows += fmt::format(R"({}{{"topic":"{}","partition":{},"replicas":[{}]}})", rows.empty() ? "" : ",", topic.name, i,
                          list(topic.partitions[i].replicas));
    }
  }
  return {.format = "assignment",
          .text = "Current partition replica assignment\n{\"version\":1,\"partitions\":[" + rows + "]}\n",
          .cuts = {.tail = true, .head = true},
          .is_rejoined = true};
}

Printed rpk(const Model& model) {
  Printed out{
      .format = "rpk", .text = "BROKERS\n=======\nID    HOST         PORT  RACK\n", .cuts = {.tail = true}, .has_racks = true};
  for (const int id : model.brokers) out.text += fmt::format("{:<6}10.0.0.{:<6}9092  {}\n", id, id % 256, rack(model, id));
  out.text += "\nTOPICS\n======\nNAME  PARTITIONS  REPLICAS\n";
  for (const Model::Topic& t : model.topics)
    out.text += fmt::format("{}  {}  {}\n", t.name, t.partitions.size(), t.partitions[0].replicas.size());
  for (const Model::Topic& topic : model.topics) {
    out.text += fmt::format("\nSUMMARY\n=======\nNAME        {}\nPARTITIONS  {}\n\nPARTITIONS\n==========\n", topic.name,
                            topic.partitions.size());
    out.text += "PARTITION  LEADER  EPOCH  REPLICAS          LOG-START-OFFSET  HIGH-WATERMARK\n";
    for (std::size_t i = 0; i < topic.partitions.size(); ++i) {
      const Model::Partition& p = topic.partitions[i];
      out.text +=
          fmt::format("{:<11}{:<8}3      {:<18}0                 1200\n", i, p.isr.front(), '[' + list(p.replicas, " ") + ']');
    }
  }
  return out;
}

Printed configs(const Model& model) {
  Printed out{.format = "kafka-configs", .cuts = {.tail = true}, .needs_describe = true, .has_racks = true};
  for (const int id : model.brokers) {
    out.text += fmt::format("All configs for broker {} are:\n", id);
    out.mark_boundary();
    for (const std::string& setting :
         {"broker.rack=" + rack(model, id), "controller.quorum.voters=" + voters(model), "process.roles=" + roles(model, id)}) {
      out.text += fmt::format("  {0} sensitive=false synonyms={{STATIC_BROKER_CONFIG:{0}}}\n", setting);
      out.mark_boundary();
    }
  }
  return out;
}

Printed quorum_replication(const Model& model) {
  Printed out{.format = "quorum --replication", .cuts = {.tail = true}, .needs_describe = true};
  out.text = "NodeId\tDirectoryId           \tLogEndOffset\tLag\tLastFetchTimestamp\tLastCaughtUpTimestamp\tStatus  \t\n";
  std::vector<int> ids = model.voters;
  std::copy_if(model.brokers.begin(), model.brokers.end(), std::back_inserter(ids), [&](int id) { return !has(model.voters, id); });
  for (const int id : ids) {
    const std::string status = id == ids.front() ? "Leader" : has(model.voters, id) ? "Follower" : "Observer";
    out.text += fmt::format(
        "{:<6}\tpbvuBlaTTwKRxS5NLJwRFQ\t1234        \t0  \t1767322800000     \t1767322800000        \t{:<8}\t\n", id, status);
    out.mark_boundary(10 - status.size());
  }
  return out;
}

Printed properties(const Model& model) {
  const auto file = [&](int id) {
    return fmt::format("node.id={}\nprocess.roles={}\ncontroller.quorum.voters={}\nbroker.rack={}\n", id, roles(model, id),
                       voters(model), rack(model, id));
  };
  return {.format = "server.properties", .text = each(nodes(model), "\n", file), .needs_describe = true, .has_racks = true};
}

Printed compose(const Model& model) {
  const auto service = [&](int id) {
    return fmt::format(
        "  kafka-{0}:\n    environment:\n      KAFKA_NODE_ID: {0}\n      KAFKA_PROCESS_ROLES: {1}\n      KAFKA_BROKER_RACK: {2}\n"
        "      KAFKA_CONTROLLER_QUORUM_VOTERS: {3}\n",
        id, roles(model, id), rack(model, id), voters(model));
  };
  return {.format = "Compose", .text = "services:\n" + each(nodes(model), "", service), .needs_describe = true, .has_racks = true};
}

Printed strimzi(const Model& model) {
  const auto pool = [&](int id) {
    return fmt::format(
        "kind: KafkaNodePool\nmetadata:\n  name: pool-{0}\nspec:\n  replicas: 1\n  roles: [{1}]\nstatus:\n  nodeIds: [{0}]\n", id,
        roles(model, id));
  };
  const std::string rest =
      "kind: Kafka\nmetadata:\n  name: shop\nspec:\n  kafka:\n    config:\n      min.insync.replicas: 2\n---\n"
      "kind: KafkaTopic\nmetadata:\n  name: wanted\nspec:\n  partitions: 3\n  replicas: 2\n---\n";
  return {.format = "Strimzi", .text = rest + each(nodes(model), "---\n", pool), .needs_describe = true};
}

Printed rack_table(const Model& model) {
  const auto row = [&](int id) { return fmt::format("| {} | {} |\n", id, rack(model, id)); };
  return {.format = "broker table",
          .text = "| broker | rack |\n|---|---|\n" + each(model.brokers, "", row),
          .needs_describe = true,
          .has_racks = true};
}

}  // namespace

bool Printed::leaves_complete_text(std::size_t cut, bool head) const {
  if (!cuts.tail) return true;
  // A cut in the indentation after a boundary leaves the same text.
  const std::size_t end = head ? cut : text.find_last_not_of(" \t", cut - 1) + 1;
  return std::any_of(cuts.boundaries.begin(), cuts.boundaries.end(), [&](const auto& range) {
    return (cut >= range.first && cut <= range.second) || (end >= range.first && end <= range.second);
  });
}

Model random_model(Random& random) {
  const auto pick = [&](int least, int most) {
    return least + static_cast<int>(random.below(static_cast<std::uint64_t>(most) - static_cast<std::uint64_t>(least) + 1));
  };
  Model model;
  // With ids such as 1, 11 and 12, the beginning of one id is another.
  const std::vector<std::vector<int>> id_sets = {{0, 1, 2, 3, 4, 5}, {1, 11, 12, 2, 21, 112}, {1001, 1002, 1003, 1004, 1005, 1006}};
  model.brokers = id_sets[random.below(id_sets.size())];
  model.brokers.resize(static_cast<std::size_t>(pick(3, 6)));
  model.voters =
      random.chance(0.5) ? std::vector<int>(model.brokers.end() - 3, model.brokers.end()) : std::vector<int>{9001, 9002, 9003};
  model.racks = {"zone-a", "zone-b", "zone-c"};
  if (std::none_of(model.brokers.begin(), model.brokers.end(), [](int id) { return id % 3 == 0; })) model.racks.pop_back();
  const bool healthy = random.chance(0.4);
  for (int t = pick(1, 3); t > 0; --t) {
    Model::Topic& topic = model.topics.emplace_back();
    topic.name = fmt::format("{}-{}", random.chance(0.5) ? "orders" : "com.example.payments.settlement-requests.retry", t);
    topic.min_isr = pick(1, 2);
    topic.unclean = random.chance(0.4);
    const auto replicas = static_cast<std::size_t>(healthy ? 3 : pick(1, 3));
    // In the first topic every broker leads a partition, so that each is known to run.
    const std::size_t count = model.topics.size() == 1 ? model.brokers.size() : static_cast<std::size_t>(pick(1, 4));
    for (std::size_t i = 0; i < count; ++i) {
      Model::Partition& p = topic.partitions.emplace_back();
      p.replicas = p.isr = {model.brokers[i % model.brokers.size()]};
      while (p.replicas.size() < replicas) {
        const int id = model.brokers[random.below(model.brokers.size())];
        if (has(p.replicas, id)) continue;
        p.replicas.push_back(id);
        if (healthy || random.chance(0.7)) p.isr.push_back(id);
      }
    }
  }
  return model;
}

Printed describe(const Model& model, bool with_elr) {
  Printed out{.format = "describe", .cuts = {.tail = true, .head = true}, .is_rejoined = true};
  for (const Model::Topic& topic : model.topics) {
    out.text += fmt::format("Topic: {}\tTopicId: xs78ypabQ--XJ1QWIhkiAw\tPartitionCount: {}\tReplicationFactor: {}\t", topic.name,
                            topic.partitions.size(), topic.partitions[0].replicas.size());
    out.text += fmt::format("Configs: cleanup.policy=compact,delete,min.insync.replicas={},unclean.leader.election.enable={}\n",
                            topic.min_isr, topic.unclean);
    for (std::size_t i = 0; i < topic.partitions.size(); ++i) {
      const Model::Partition& p = topic.partitions[i];
      out.text += fmt::format("\tTopic: {}\tPartition: {}\tLeader: {}\tReplicas: {}\tIsr: {}{}\n", topic.name, i, p.isr.front(),
                              list(p.replicas), list(p.isr), with_elr ? "\tElr: \tLastKnownElr: " : "");
    }
    // Nothing says how many topics there are.
    out.mark_boundary(with_elr ? 2 : 1);
  }
  return out;
}

Printed quorum_status(const Model& model) {
  Printed out{.format = "quorum --status", .cuts = {.tail = true}, .needs_describe = true};
  const auto voter = [](int id) { return fmt::format(R"({{"id": {}, "endpoints": ["CONTROLLER://{}:9093"]}})", id, host(id)); };
  std::vector<int> observers;
  std::copy_if(model.brokers.begin(), model.brokers.end(), std::back_inserter(observers),
               [&](int id) { return !has(model.voters, id); });
  out.text = fmt::format(
      "ClusterId:              4L6g3nShT-eMCtK--X86sw\nLeaderId:               {}\nCurrentVoters:          [{}]\nCurrentObservers: "
      "      [{}]\n",
      model.voters[0], each(model.voters, ", ", voter),
      each(observers, ", ", [](int id) { return fmt::format(R"({{"id": {}}})", id); }));
  return out;
}

std::vector<Printed> in_every_format(const Model& model, Random& random) {
  return {describe(model, random.chance(0.5)),
          kcat(model),
          kcat_json(model),
          assignment(model),
          rpk(model),
          configs(model),
          quorum_status(model),
          properties(model),
          compose(model),
          strimzi(model),
          rack_table(model),
          quorum_replication(model)};
}

TemporaryFile::TemporaryFile(const std::string& text) : path_((std::filesystem::temp_directory_path() / "import-XXXXXX").string()) {
  close(mkstemp(path_.data()));
  std::ofstream(path_) << text;
}

TemporaryFile::~TemporaryFile() { unlink(path_.c_str()); }

}  // namespace hw::importer::import_formats
