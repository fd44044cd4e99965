// Compares the pictures of one frame with the state of the simulation. It reads neither the snapshot that they were made from, nor
// anything in core/explain.
#pragma once

#include "core/cluster/clients/client_network.h"
#include "core/cluster/world/broker_settings.h"
#include "core/cluster/world/coordinator_topics.h"
#include "core/cluster/world/topic_rules.h"
#include "core/cluster/world/world.h"

#include <QRegularExpression>
#include <map>
#include <set>

#include "tests/ui/shape_search.h"
#include "ui/canvas/layout/records_layout.h"
#include "ui/canvas/layout/traffic_marks.h"

namespace test_motion {

using namespace hw;
using namespace hw::ui;
using namespace hw::ui::canvas;

/// What a canvas would draw at one moment, in both views.
struct Frame {
  Scene matrix;
  Scene close_up;
  std::vector<TrafficMark> marks;
  /// For each partition with unread records: the first of them, the leader, the broker that the owner asks, whether the leader
  /// works, and the owner's generation, with the time since which all these have been so.
  std::map<TopicPartition, std::pair<std::tuple<Offset, BrokerId, BrokerId, bool, std::int32_t>, Time>> unread_since;
};

inline std::vector<TopicPartition> partitionsOf(const World& world) {
  std::vector<TopicPartition> all;
  for (TopicPartition id{TopicIndex{0}, PartitionIndex{0}}; world.meta.live_slot_of(id).v >= 0; ++id.partition.v) all.push_back(id);
  return all;
}

/// What the simulation has of one partition. It has one producer and the group "g".
struct Truth {
  Truth(const World& all, TopicPartition partition)
      : world(all),
        id(partition),
        slot(world.meta.slot_of(id)),
        state(world.meta.state(id)),
        source(world.replica(state.leader.v >= 0 ? state.leader : world.meta.partition(slot).last_leader, slot)),
        producer(world.producers.front()) {
    if (const auto queue = producer.partitions.find(id.partition.v); queue != producer.partitions.end()) {
      for (const auto* batches : {&queue->second.waiting, &queue->second.flying}) {
        for (const ProducerBatch& batch : *batches) {
          waiting += batch.sealed ? batch.sealed->count : std::ssize(batch.numbers);
          longest_wait = std::max(longest_wait, world.now() - batch.created);
        }
      }
    }
    findOwner();
  }

  const PartitionLog& logOf(BrokerId broker) const { return world.replica(broker, slot)->log; }
  bool leaderWorks() const { return state.leader.v >= 0 && world.broker(state.leader)->working(); }
  bool isDark(BrokerId broker) const {
    return !world.broker(broker)->process_alive() || world.broker(broker)->state == ProcessState::paused;
  }
  /// A leader that has not heard of its election knows no followers yet, so only the controller's value applies.
  std::int64_t minIsr() const {
    return source->role == Replica::Role::leader ? broker_settings::min_isr(world, *world.broker(state.leader), *source)
                                                 : effective_min_isr(world, world.meta.topic(id.topic), state.replicas.size());
  }
  bool isUnderMinIsr() const { return state.leader.v >= 0 && std::ssize(state.isr) < minIsr(); }
  BrokerId leaderKnownTo(const ClientNetwork& client) const {
    const auto* known = client::part(client, id);
    return known != nullptr ? known->leader : kNoBroker;
  }

  static std::int64_t commonEnd(const PartitionLog& one, const PartitionLog& other) {
    Offset end = std::min(one.end(), other.end());
    while (end.v > 0 && one.find(end + -1)->epoch != other.find(end + -1)->epoch) end = end + -1;
    return end.v;
  }

  /// Where a replica's divergent records begin, or else its log end offset.
  std::int64_t sharedEnd(BrokerId broker) const {
    const std::int64_t common = commonEnd(logOf(broker), source->log);
    return state.leader.v < 0 && common == source->log.end().v ? logOf(broker).end().v : common;
  }

  std::int64_t leaderEnd() const {
    if (state.leader.v >= 0) return source->log.end().v;
    std::int64_t longest = 0;
    for (const BrokerId broker : state.replicas) longest = std::max(longest, logOf(broker).end().v);
    return longest;
  }

  /// A killed leader has only its checkpoint, but it had committed more.
  std::int64_t highWatermark() const {
    return std::max(source->log.high_watermark(), source->role == Replica::Role::none ? source->hw_at_exit : Offset{}).v;
  }

  /// Without a working leader, a follower or a consumer can prove that more was committed.
  bool isCommittedEnd(std::int64_t shown, std::int64_t own, std::int64_t limit) const {
    std::int64_t most = std::max(own, highWatermark());
    const std::int64_t least = state.leader.v < 0 && source->role != Replica::Role::none ? own : most;
    if (!leaderWorks()) {
      for (const BrokerId broker : state.replicas) most = std::max(most, logOf(broker).high_watermark().v);
      most = std::max(most, position.v);
    }
    return shown >= std::min(least, limit) && shown <= std::min(most, limit);
  }

  bool isLost(BrokerId broker, Offset offset) const {
    return std::ranges::any_of(world.ledger.lost_runs(), [&](const LostRun& run) {
      return run.tp == id && run.first.v >= 0 && offset >= run.still_lost_from() && offset < run.first + run.count &&
             run.epoch == logOf(broker).find(offset)->epoch;
    });
  }

  /// The number of a replica's newest records that no other replica has.
  std::int64_t onlyOn(BrokerId broker) const {
    std::int64_t shared = 0;
    for (const BrokerId other : state.replicas)
      if (other != broker) shared = std::max(shared, commonEnd(logOf(broker), logOf(other)));
    return logOf(broker).end().v - shared;
  }

  const World& world;
  const TopicPartition id;
  const Slot slot;
  const PartitionState& state;
  /// The leader's replica, or that of the last leader.
  const Replica* source;
  const Producer& producer;
  std::int64_t waiting = 0;
  Duration longest_wait;
  const Consumer* owner = nullptr;
  /// The owner's position if it reads, and the offset from which the group goes on. They are -1 if there is none.
  Offset position{-1};
  Offset next{-1};

 private:
  void findOwner() {
    for (const Consumer& consumer : world.consumers) {
      const auto read = std::ranges::find(consumer.assigned, id, &ConsumedPartition::tp);
      if (!consumer.running || read == consumer.assigned.end() || (owner != nullptr && owner->generation >= consumer.generation))
        continue;
      owner = &consumer;
      next = position = read->position;
    }
    const Partition* home = offsets_partition_of(world, "g");
    const Broker* coordinator = home != nullptr ? world.broker(home->now().leader) : nullptr;
    if (coordinator == nullptr || !coordinator->process_alive() || !coordinator->groups.groups.contains("g")) return;
    const auto& group = coordinator->groups.groups.at("g");
    if (!coordinator->groups.loaded.contains(group.partition)) return;
    if (next.v < 0 && group.offsets.contains(id)) next = group.offsets.at(id).offset;
    // A killed member owns its partitions until its session ends.
    for (const auto& member : group.members) {
      const Consumer& consumer = *std::ranges::find(world.consumers, member.client, &Consumer::name);
      if (owner == nullptr && consumer.phase == ConsumerPhase::stopped && is_among(coordinator::assignment_told(member, true), id))
        owner = &consumer;
    }
  }
};

class FrameCheck {
 public:
  FrameCheck(const Frame& frame, const World& world) : frame_(frame), world_(world) {
    for (const TopicPartition id : partitionsOf(world)) {
      const Truth truth(world, id);
      look(frame.matrix, truth);
      checkRoles(truth);
      for (const BrokerId broker : truth.state.replicas) checkCell(truth, broker);
      checkGate(truth);
      checkWrongLeaders(truth);
      checkConsumer(truth);
      if (truth.id != frame.close_up.records->wanted.partition) continue;
      look(frame.close_up, truth);
      checkRoles(truth);
      for (const BrokerId broker : truth.state.replicas) checkTiles(truth, broker);
      checkHighWatermark(truth);
      checkBanner(truth);
      checkReader(truth);
    }
    view_ = "";
    for (const TrafficMark& mark : frame.marks) checkMessage(mark.track);
    for (const auto& [view, kind] : compared_) seen.insert(QString(view) + kind);
  }

  /// The kinds of things that differ, each with the first place where it does.
  std::map<QString, QString> faults;
  /// The kinds of things that were compared while they showed something.
  std::set<QString> seen;

 private:
  using Kind = Shape::Kind;

  void look(const Scene& scene, const Truth& truth) {
    scene_ = &scene;
    view_ = scene.records ? "close-up " : "";
    id_ = truth.id;
    broker_ = kNoBroker;
    shapes_.clear();
    std::ranges::copy_if(scene.picture.shapes, std::back_inserter(shapes_),
                         [this](const Shape& shape) { return shape.subject.partition == id_; });
  }

  void expect(const char* kind, bool holds, bool shows_something = true) {
    if (shows_something) compared_.emplace(view_, kind);
    if (!holds)
      faults.emplace(QString(view_) + kind, QStringLiteral("partition %1, broker %2").arg(id_.partition.v).arg(broker_.v));
  }
  void expectCount(const char* kind, std::int64_t shown, std::int64_t real) {
    if (shown != real)
      faults.emplace(QString(view_) + kind,
                     QStringLiteral("partition %1, broker %2: %3 for %4").arg(id_.partition.v).arg(broker_.v).arg(shown).arg(real));
    if (real > 0) compared_.emplace(view_, kind);
  }

  std::vector<Shape> find(Kind kind, std::initializer_list<Term> terms, std::optional<BrokerId> broker = {}) const {
    return shapesAbout(shapes_, kind, terms, id_, broker);
  }
  std::int64_t marked(std::initializer_list<Term> terms, BrokerId broker) const {
    return recordsMarked(shapes_, terms, id_, broker);
  }
  static std::vector<Shape> cardsOf(const Scene& scene) {
    std::vector<Shape> cards = shapesAbout(scene.picture.shapes, Kind::box, {Term::consumer}, {});
    // The buttons have their card's subject.
    std::erase_if(cards, [&scene](const Shape& box) {
      return std::ranges::none_of(scene.controls, [&box](const Control& control) {
        return control.kind == ControlKind::consumer && grown(box.rect, 1).contains(control.rect);
      });
    });
    return cards;
  }

  void checkRoles(const Truth& truth) {
    const std::vector<Shape> outlines = isrOutlines(shapes_, id_);
    QStringList isr;
    for (const BrokerId broker : truth.state.isr) isr << QString::number(broker.v);
    expect("ISR list", textsAmong(find(Kind::text, {Term::isr}, kNoBroker)).contains(isr.join(',')) || isr.isEmpty());
    for (const BrokerId broker : truth.state.replicas) {
      broker_ = broker;
      const QRectF place = shrunk(scene_->replicaRect(id_, broker), 1);
      const auto around = std::ranges::count_if(outlines, [&place](const Shape& each) { return each.rect.contains(place); });
      const auto touch = std::ranges::count_if(outlines, [&place](const Shape& each) { return each.rect.intersects(place); });
      if (contains(truth.state.isr, broker))
        expect("ISR member", around == 1 && touch == 1);
      else
        expect("outside the ISR", !place.isEmpty() && touch == 0);
      const std::vector<Shape> marks = find(Kind::box, {Term::leader, Term::new_leader}, broker);
      const std::vector<Shape> crowns = find(Kind::icon, {Term::leader, Term::new_leader}, broker);
      const std::size_t wanted = broker == truth.state.leader ? 1 : 0;
      expect("leader", marks.size() == wanted && crowns.size() == wanted);
      for (const Shape& mark : marks)
        expect(truth.leaderWorks() ? "leader" : "dead leader",
               place.contains(mark.rect) && mark.fill == (truth.leaderWorks() ? Tone::healthy : Tone::lost));
      checkOwnWatermark(truth, broker);
    }
    broker_ = kNoBroker;
    if (!truth.leaderWorks() || truth.isUnderMinIsr())
      for (const Shape& outline : outlines) expect("troubled ISR", outline.fill != Tone::healthy_fill);
  }

  void checkOwnWatermark(const Truth& truth, BrokerId broker) {
    static const QRegularExpression kFigure("\\bHW (\\d+)");
    const PartitionLog& log = truth.logOf(broker);
    const auto is_own = [&log](std::int64_t offset) { return offset == log.high_watermark().v && offset <= log.end().v; };
    for (const Shape& line : find(Kind::box, {Term::high_watermark}, broker)) expect("own watermark", is_own(line.subject.offset));
    for (const QString& text : textsAmong(find(Kind::text, {Term::log_end, Term::epoch}, broker)))
      if (const auto figure = kFigure.match(text); figure.hasMatch()) expect("own watermark", is_own(figure.captured(1).toLong()));
  }

  void checkCell(const Truth& truth, BrokerId broker) {
    broker_ = broker;
    const PartitionLog& log = truth.logOf(broker);
    const std::int64_t shared = truth.sharedEnd(broker);
    const std::int64_t uncommitted = marked({Term::uncommitted, Term::above_high_watermark, Term::alone}, broker);
    expect("uncommitted", truth.isCommittedEnd(shared - uncommitted, log.high_watermark().v, shared), uncommitted > 0);
    // A cell has marks only for the newest committed records.
    const std::int64_t committed = marked({Term::committed}, broker);
    expect("committed", committed <= shared - uncommitted && committed >= std::min<std::int64_t>(shared - uncommitted, 2));
    if (const std::int64_t alone = marked({Term::alone}, broker); alone > 0) expect("alone", alone <= truth.onlyOn(broker));
    std::int64_t lost = 0;
    for (Offset offset{shared}; offset < log.end(); offset = offset + 1) lost += truth.isLost(broker, offset) ? 1 : 0;
    expectCount("lost", marked({Term::lost}, broker), lost);
    expectCount("divergent", marked({Term::divergent}, broker), log.end().v - shared - lost);
    const bool has_none = truth.isDark(broker) || shared < log.end().v;
    expectCount("missing", marked({Term::missing}, broker), has_none ? 0 : truth.leaderEnd() - shared);
    const auto records = {Term::committed, Term::uncommitted, Term::alone, Term::lost, Term::divergent, Term::missing};
    for (const Shape& mark : find(Kind::box, records, broker))
      expect("mark in its cell", scene_->replicaRect(id_, broker).contains(mark.rect));
    for (const Shape& figure : find(Kind::text, records, broker)) {
      const QString sign = figure.subject.term == Term::missing ? QStringLiteral("\u2013") : QString();
      expectCount("figure", figure.text.startsWith(sign) ? figure.text.mid(sign.size()).toLong() : -1, figure.subject.count);
    }
  }

  void checkTiles(const Truth& truth, BrokerId broker) {
    broker_ = broker;
    const PartitionLog& log = truth.logOf(broker);
    const std::int64_t shared = truth.sharedEnd(broker);
    const auto records = {Term::committed, Term::replacement, Term::uncommitted,         Term::alone,
                          Term::lost,      Term::divergent,   Term::above_high_watermark};
    std::int64_t next = 0;
    std::int64_t committed = 0;
    for (const Shape& tile : find(Kind::box, records, broker)) {
      const Term look = tile.subject.term;
      expect("tile", tile.subject.offset == next && scene_->replicaRect(id_, broker).contains(tile.rect));
      const bool is_divergent = look == Term::lost || look == Term::divergent;
      expect("divergent", is_divergent ? next >= shared : next + tile.subject.count <= shared, is_divergent);
      if (is_divergent && next < log.end().v)
        expect("lost", (look == Term::lost) == truth.isLost(broker, Offset{next}), look == Term::lost);
      if (look == Term::alone) expect("alone", log.end().v - next <= truth.onlyOn(broker));
      if (look == Term::committed || look == Term::replacement) {
        expect("committed", committed == next);
        committed += tile.subject.count;
      }
      next += tile.subject.count;
    }
    expectCount("tile", next, log.end().v);
    expect("committed", truth.isCommittedEnd(committed, log.high_watermark().v, shared));
    for (const Shape& number : find(Kind::text, records, broker))
      if (number.subject.count == 1 && isFirstText(number)) expectCount("offset", number.text.toLong(), number.subject.offset);
    expectCount("missing", marked({Term::missing}, broker),
                truth.isDark(broker) ? 0 : std::max<std::int64_t>(0, truth.leaderEnd() - log.end().v));
  }

  /// With the details, a tile has its key below its offset.
  bool isFirstText(const Shape& text) const {
    return *std::ranges::find_if(
               shapes_, [&text](const Shape& each) { return each.kind == Kind::text && each.subject == text.subject; }) == text;
  }

  void checkHighWatermark(const Truth& truth) {
    broker_ = kNoBroker;
    const std::vector<Shape> marks = find(Kind::box, {Term::high_watermark}, kNoBroker);
    expect("high watermark", !marks.empty() && truth.isCommittedEnd(marks.front().subject.offset, 0, truth.leaderEnd()));
    if (marks.empty()) return;
    const Shape& line = marks.front();
    for (const Shape& tile : find(Kind::box, {Term::committed, Term::uncommitted, Term::alone})) {
      const bool is_below = tile.subject.offset < line.subject.offset;
      expect("high watermark", is_below == (tile.rect.center().x() < line.rect.center().x()));
      expect("high watermark", line.rect.top() <= tile.rect.top() && line.rect.bottom() >= tile.rect.bottom());
    }
  }

  /// The reason that the partition's state alone gives for a closed gate, or none.
  static QString reasonOfState(const Truth& truth) {
    if (truth.state.leader.v < 0) return "No leader";
    if (!truth.leaderWorks()) return "Leader unreachable";
    if (!truth.isUnderMinIsr() || truth.producer.settings->acks != -1) return {};
    return QStringLiteral("ISR has %1, needs %2").arg(truth.state.isr.size()).arg(truth.minIsr());
  }

  void checkReason(const Truth& truth, const QString& text) {
    static const QRegularExpression kFollowers("aits for brokers? ([\\d, ]+)"), kOther("with P(\\d)"),
        kIsr("ISR has (\\d), needs (\\d)");
    if (text.contains("No leader")) expect("reason: no leader", truth.state.leader.v < 0);
    if (text.contains("unreachable")) expect("reason: dead leader", !truth.leaderWorks());
    if (const auto isr = kIsr.match(text); isr.hasMatch())
      expect("reason: min ISR", truth.isUnderMinIsr() && isr.captured(1).toLong() == std::ssize(truth.state.isr) &&
                                    isr.captured(2).toLong() == truth.minIsr());
    if (text.contains("old leader"))
      expect("reason: old leader", truth.leaderKnownTo(truth.producer.net) != truth.state.leader || hasOldRequest(truth) ||
                                       truth.source->role != Replica::Role::leader);
    if (const auto other = kOther.match(text); other.hasMatch()) {
      const Truth first(world_, {id_.topic, PartitionIndex{other.captured(1).toInt()}});
      const BrokerId broker = truth.leaderKnownTo(truth.producer.net);
      expect("reason: connection", first.id != id_ && !world_.replica(broker, first.slot)->waiting.empty());
    }
    for (const QString& each : kFollowers.match(text).captured(1).split(',', Qt::SkipEmptyParts)) {
      const BrokerId follower{each.toInt()};
      const Broker& broker = *world_.broker(follower);
      const bool is_held = !broker.working() || broker.faults.lag.us > 0 || truth.sharedEnd(follower) < truth.leaderEnd() ||
                           broker.replica(truth.slot)->frozen || !are_linked(world_, node(follower), node(truth.state.leader));
      expect("reason: follower", follower != truth.state.leader && is_held && truth.producer.settings->acks == -1);
    }
  }

  /// With acks=0, a request waits in the socket of a broker that does not read it.
  static bool hasOldRequest(const Truth& truth) {
    for (const ClientConnection& connection : truth.producer.net.connections)
      for (const auto& request : connection.socket.unread)
        if (request.partition == truth.id.partition.v && connection.broker != truth.state.leader) return true;
    const auto queue = truth.producer.partitions.find(truth.id.partition.v);
    return queue != truth.producer.partitions.end() &&
           std::ranges::any_of(queue->second.flying, [&](const ProducerBatch& batch) { return batch.tried != truth.state.leader; });
  }

  void checkGate(const Truth& truth) {
    broker_ = kNoBroker;
    const bool is_closed = marked({Term::gate}, kNoBroker) > 0;
    const bool has_arrow = !find(Kind::polygon, {Term::gate}).empty();
    const QString reason = textsAmong(find(Kind::text, {Term::gate})).join(' ');
    const QString of_state = reasonOfState(truth);
    const bool uses_old_leader = truth.leaderKnownTo(truth.producer.net) != truth.state.leader || hasOldRequest(truth);
    const bool has_cause = !of_state.isEmpty() || truth.longest_wait >= millis(250) || uses_old_leader;
    if (is_closed)
      expect("closed gate", has_cause && !has_arrow && !reason.isEmpty() && (of_state.isEmpty() || reason == of_state));
    else
      expect("open gate", of_state.isEmpty() && truth.longest_wait < millis(600));
    const std::int64_t queue = marked({Term::waiting}, kNoBroker);
    const std::int64_t lost = marked({Term::lost}, kNoBroker);
    if (!is_closed && queue + lost == 0) expect("open gate", has_arrow);
    if (queue > 0 || truth.longest_wait > millis(300)) expectCount("queue", queue, truth.waiting);
    const auto& losses = world_.ledger.lost_now();
    if (lost > 0) expectCount("lost at the gate", lost, losses.contains(id_) ? losses.at(id_) : 0);
    checkReason(truth, reason);
  }

  void checkBanner(const Truth& truth) {
    static const QRegularExpression kQueue("^(\\d+) record\\S* waits?(:|$)");
    const QString text = textsAmong(find(Kind::text, {Term::gate})).join(' ');
    // A loss or a risk is the more important message.
    const bool has_other = scene_->find("records/gone") != nullptr || text.contains("only on broker");
    if (const QString reason = reasonOfState(truth); !has_other && !reason.isEmpty()) expect("closed gate", text.endsWith(reason));
    if (const auto queue = kQueue.match(text); queue.hasMatch() || (!has_other && truth.longest_wait >= millis(600)))
      expectCount("queue", queue.captured(1).toLong(), truth.waiting);
    if (!has_other && !text.startsWith("Uncommitted")) checkReason(truth, text);
  }

  /// A producer's path ends in the cell of the broker that it takes for the leader, and a consumer's path begins there.
  void checkWrongLeaders(const Truth& truth) {
    std::vector<BrokerId> written;
    std::vector<BrokerId> read;
    for (const Shape& head : find(Kind::polygon, {Term::error})) {
      const bool is_in_cell = scene_->replicaRect(id_, head.subject.broker).contains(head.points.front());
      (is_in_cell ? written : read).push_back(head.subject.broker);
    }
    const auto wrong = [&truth](const ClientNetwork& client) {
      const BrokerId known = truth.leaderKnownTo(client);
      return known.v >= 0 && truth.state.leader.v >= 0 && known != truth.state.leader ? std::vector{known}
                                                                                      : std::vector<BrokerId>();
    };
    expect("producer's wrong leader", written == wrong(truth.producer.net), !written.empty());
    const std::vector<BrokerId> of_owner = truth.owner != nullptr ? wrong(truth.owner->net) : std::vector<BrokerId>();
    // An owner that has no position yet already asks that broker for one.
    if (!read.empty() || (truth.position.v >= 0 && hasLongUnread(truth) && !of_owner.empty()))
      expect("consumer's wrong leader", read == of_owner);
  }

  /// The picture leaves out the records of a fetch that is under way.
  bool hasLongUnread(const Truth& truth) const {
    const auto found = frame_.unread_since.find(id_);
    return truth.state.leader.v >= 0 && found != frame_.unread_since.end() && world_.now() - found->second.second > secs(1);
  }

  void checkConsumer(const Truth& truth) {
    const QPointF beside(scene_->layout.consumers.center().x(), scene_->layout.rowRect(scene_->layout.rowOf(id_)).center().y());
    std::vector<std::int64_t> cards;
    for (const Shape& card : cardsOf(*scene_)) {
      // A member without partitions has a dashed card, or a dark one if it was killed.
      const Consumer& consumer = world_.consumers.at(static_cast<std::size_t>(card.subject.offset));
      if (card.rect.contains(beside) && (&consumer == truth.owner || (card.style == Qt::SolidLine && !consumer.assigned.empty())))
        cards.push_back(card.subject.offset);
    }
    if (truth.owner == nullptr)
      expect("no owner", cards.empty());
    else
      expect(truth.owner->running ? "owner" : "killed owner", cards == std::vector<std::int64_t>{truth.owner->index.v});
    const std::int64_t unread = marked({Term::unread}, kNoBroker);
    if ((unread > 0 && truth.next.v >= 0) || hasLongUnread(truth))
      expectCount("unread", unread, truth.highWatermark() - truth.next.v);
    if (!find(Kind::polygon, {Term::consumer}).empty()) expect("reads", truth.owner != nullptr && truth.leaderWorks());
  }

  void checkReader(const Truth& truth) {
    if (truth.owner != nullptr) {
      const auto is_owner = [&truth](const Shape& card) { return card.subject.offset == truth.owner->index.v; };
      expect("owner", std::ranges::any_of(cardsOf(*scene_), is_owner));
    }
    const std::vector<Shape> arrows = find(Kind::polygon, {Term::position});
    // A member that is closing, or that has missed a rebalance, still has its position.
    std::set<std::int64_t> positions;
    for (const Consumer& consumer : world_.consumers)
      for (const ConsumedPartition& read : consumer.assigned)
        if (read.tp == id_ && read.position.v >= 0) positions.insert(read.position.v);
    std::set<std::int64_t> shown;
    for (const Shape& arrow : arrows) shown.insert(arrow.subject.offset);
    expect("position", std::ranges::includes(positions, shown) && (truth.position.v < 0 || shown.contains(truth.position.v)));
    const std::int64_t next = shown.size() == 1 ? *shown.begin() : truth.next.v;
    if (next < 0 || !truth.leaderWorks()) return;
    const std::vector<Shape> bars = find(Kind::box, {Term::unread});
    const auto bar = std::ranges::find(bars, next, [](const Shape& each) { return each.subject.offset; });
    expectCount("unread", bar == bars.end() ? 0 : bar->subject.count, std::max<std::int64_t>(0, truth.highWatermark() - next));
  }

  void checkMessage(const Track& track) {
    const auto message = std::ranges::find(world_.messages, track.packet.id, &msg::Message::id);
    expect("message", message != world_.messages.end() && (message->held || message->arrives >= world_.now()));
    if (message == world_.messages.end() || message->held) return;
    const double passed = (world_.now() - message->sent).seconds() / (message->arrives - message->sent).seconds();
    expect("message", std::abs(track.place - passed) < 1e-6);
  }

  const Frame& frame_;
  const World& world_;
  std::set<std::pair<const char*, const char*>> compared_;
  /// The view and the partition that are being compared, with the partition's shapes.
  const Scene* scene_ = nullptr;
  const char* view_ = "";
  TopicPartition id_;
  BrokerId broker_ = kNoBroker;
  std::vector<Shape> shapes_;
};

}  // namespace test_motion
