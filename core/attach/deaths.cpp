#include "core/attach/deaths.h"

#include <map>

#include <boost/asio/post.hpp>

#include "core/attach/questions.h"
#include "core/base/checks_throw.h"
#include "core/base/sort.h"
#include "core/analysis/what_if.h"

namespace hw::attach {
namespace {

constexpr std::int64_t kAtOnce = 20000;  // events of copies, between two looks whether somebody still wants to know

/// The copy numbers its topics anew: the table speaks of those that the window knows.
history::WhatIfTable renamed(history::WhatIfTable table, const World& copy, const std::map<std::string, TopicIndex>& indices, Time as_of) {
  const auto known = [&](TopicPartition tp) {
    const auto found = indices.find(copy.meta.topic(tp.topic).name);
    return TopicPartition{found == indices.end() ? TopicIndex{-1} : found->second, tp.partition};
  };
  for (history::IfDiedRow& row : table.rows) {
    row.as_of = as_of;
    for (history::IfDied* died : {&row.as_set, &row.clean, &row.unclean}) {
      std::vector<history::IfDiedPartition> list(died->partitions.begin(), died->partitions.end());
      for (history::IfDiedPartition& p : list) p.partition = known(p.partition);
      died->partitions = std::move(list);
    }
    std::vector<history::Heir> heirs(row.heirs.begin(), row.heirs.end());
    for (history::Heir& h : heirs) h.partition = known(h.partition);
    stable_sort(heirs, [](const history::Heir& a, const history::Heir& b) { return a.partition < b.partition; });
    row.heirs = std::move(heirs);
  }
  return table;
}

}  // namespace

bool Deaths::find_out(const remote::Seen& seen, const Course& course, Time now) {
  if (partition_count(seen) > kPartitionsMost) return true;
  if (busy_->exchange(true)) return false;
  std::map<std::string, TopicIndex> indices;
  for (const auto& [name, t] : seen.topics) indices[name] = course.index_of(name);
  boost::asio::post(thread_, [news = news_, busy = busy_, over = over_, seen, indices = std::move(indices), now] {
    const ChecksThrow throwing;
    history::WhatIfTableRef out;
    try {
      Result<scenario::Session> copy = copy_of(seen);
      if (copy.ok()) {
        Cluster& cluster = copy.value().cluster();
        cluster.advance_to(cluster.now() + secs(2));  // every broker has its replicas
        history::WhatIf search;
        while (!*over && !search.up_to_date(cluster)) search.work(cluster, kAtOnce);
        out = std::make_shared<const history::WhatIfTable>(renamed(*search.table(), cluster.world(), indices, now));
      }
    } catch (const std::exception&) {  // a state that the simulation does not take: nothing is said of it
    }
    *busy = false;
    news(out);
  });
  return true;
}

}  // namespace hw::attach
