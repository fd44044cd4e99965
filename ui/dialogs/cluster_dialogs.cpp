#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QPlainTextEdit>
#include <QSpinBox>
#include <QTabWidget>

#include "core/api/settings.h"
#include "core/base/search.h"
#include "core/cluster/settings/setting_views.h"
#include "core/explain/replication_factor.h"
#include "ui/canvas/layout/menu.h"
#include "ui/dialogs/dialogs.h"
#include "ui/dialogs/layout_form.h"
#include "ui/dialogs/layout_preview.h"
#include "ui/language/core_text.h"
#include "ui/shared/broker_words.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/producer_form.h"
#include "ui/widgets/settings_edit.h"

namespace hw::ui {

namespace {

void fillTopics(QComboBox* box, const api::Snapshot& s) {
  box->setEditable(true);
  for (const auto& t : s.topics)
    if (!t->internal) box->addItem(text::qs(t->name));
}

/// The first of base1, base2, ... that is not taken.
QString freeName(const QString& base, const QStringList& taken) {
  for (int i = 1;; ++i)
    if (const QString name = base + QString::number(i); !taken.contains(name)) return name;
}

/// It is empty if there are enough brokers.
QString tooManyReplicasText(int replicas, const explain::ReplicaLimit& limit) {
  if (replicas <= limit.brokers) return {};
  QString sentence = CreateTopicDialog::tr("Each replica needs its own broker, so the replication factor (%1) "
                                           "cannot exceed the number of brokers (%2).");
  if (limit.down_but_counted > 0)
    sentence = CreateTopicDialog::tr("Each replica needs its own broker, so the replication factor (%1) "
                                     "cannot exceed the number of brokers (%2, including those that are down).");
  if (limit.down_and_not_counted > 0)
    sentence = CreateTopicDialog::tr("Each replica needs its own broker, so the replication factor (%1) "
                                     "cannot exceed the number of running brokers (%2).");
  return sentence.arg(replicas).arg(limit.brokers);
}

}  // namespace

// --- a new cluster ----------------------------------------------------------------------------------------------------

NewClusterDialog::NewClusterDialog(HostBridge& b, QWidget* parent) : CommandDialog(tr("New cluster"), tr("Create"), b, parent) {
  brokers_ = makeSpinBox(0, 5000, 3, this, QAbstractSpinBox::PlusMinus);
  addField(tr("&Brokers"), brokers_);
  zones_ = makeSpinBox(1, kLayoutRacksMax, 1, this, QAbstractSpinBox::PlusMinus);
  addField(tr("&Zones"), zones_);
  partitions_ = makeSpinBox(1, 1000, 6, this, QAbstractSpinBox::PlusMinus);
  addField(tr("&Partitions"), partitions_);
  replication_ = makeSpinBox(1, kLayoutReplicasMax, 3, this, QAbstractSpinBox::PlusMinus);
  addField(tr("&Replication factor"), replication_);
  rate_ = makeSpinBox(1, 1000000, 10, this, QAbstractSpinBox::PlusMinus);
  rate_->setStepType(QAbstractSpinBox::AdaptiveDecimalStepType);
  addField(tr("Rec&ords per second"), rate_);
  preset_ = new QComboBox(this);
  preset_->addItem(tr("4.4: KRaft, ELR, acks=all by default"), QStringLiteral("4.4"));
  preset_->addItem(tr("4.1: a reassignment waits for all its replicas"), QStringLiteral("4.1"));
  preset_->addItem(tr("3.9: KRaft without ELR"), QStringLiteral("3.9"));
  preset_->addItem(tr("2.8: ZooKeeper, with a broker as controller"), QStringLiteral("2.8"));
  preset_->addItem(tr("0.11: leader epochs, unclean election off"), QStringLiteral("0.11"));
  preset_->addItem(tr("0.8: replica.lag.max.messages, unclean election on"), QStringLiteral("0.8"));
  addField(tr("Kafka &version"), preset_);
  auto* more = new QCheckBox(tr("More options"), this);
  more->setAccessibleName(more->text());
  addWide(more);
  QWidget* options = makeMoreOptions();
  addWide(options);
  picture_ = new LayoutPreview(this);
  addBeside(picture_);
  const auto show_more = [this, options](bool shown) {
    showField(options, shown);
    showField(zones_, !shown);  // The table of racks takes its place.
    picture_->setVisible(shown);
    showCommand(false);
    layout()->activate();
    adjustSize();
    showCommand(shown);  // It also brings the resized dialog back onto the screen.
  };
  show_more(false);
  connect(more, &QCheckBox::toggled, this, show_more);
  connect(brokers_, &QSpinBox::valueChanged, racks_, &LayoutForm::setBrokerCount);
  connect(zones_, &QSpinBox::valueChanged, racks_, &LayoutForm::setZoneCount);
  connect(rate_, &QSpinBox::valueChanged, this, &NewClusterDialog::preview);
  connect(replication_, &QSpinBox::valueChanged, racks_, &LayoutForm::setReplicationFactor);
  connect(racks_, &LayoutForm::changed, this, &NewClusterDialog::followLayout);
  connect(preset_, &QComboBox::currentIndexChanged, this, &NewClusterDialog::showLayout);
  for (QSpinBox* box : {partitions_, replication_, first_id_, seed_})
    connect(box, &QSpinBox::valueChanged, this, &NewClusterDialog::showLayout);
  followLayout();
}

QWidget* NewClusterDialog::makeMoreOptions() {
  auto* tabs = new QTabWidget(this);
  tabs->setAccessibleName(tr("More options"));
  const auto add_page = [tabs](const QString& title) {
    auto* page = new QWidget(tabs);
    tabs->addTab(page, title);
    return new QFormLayout(page);
  };
  QFormLayout* nodes = add_page(tr("Racks and controllers"));
  racks_ = new LayoutForm(this);
  nodes->addRow(racks_);
  combined_ = new QCheckBox(tr("Combined nodes: each controller is also a broker"), this);
  combined_->setAccessibleName(combined_->text());
  combined_->setToolTip(tr("If the table has no controllers, the first three brokers vote."));
  nodes->addRow(combined_);
  first_id_ = makeSpinBox(0, 1000000, 0, this);
  addField(tr("First broker &id"), first_id_, {}, nodes);
  connect(combined_, &QCheckBox::toggled, this, &NewClusterDialog::showLayout);

  QFormLayout* rest = add_page(tr("Clients and settings"));
  article_ = new QCheckBox(tr("Include topic test_repli, a producer and a consumer"), this);
  article_->setChecked(true);
  article_->setAccessibleName(article_->text());
  rest->addRow(article_);
  key_ = new QComboBox(this);
  key_->addItem(tr("sequential: spread over all partitions"), QStringLiteral("sequence"));
  key_->addItem(tr("none: each batch goes to one partition"), QStringLiteral("none"));
  key_->addItem(tr("10 random keys: uneven distribution"), QStringLiteral("random:10"));
  key_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);  // its long lines would squeeze the names of the fields
  key_->setMinimumContentsLength(24);
  addField(tr("Record &keys"), key_, tr("A record's key determines its partition"), rest);
  seed_ = makeSpinBox(0, 2147483647, 1, this);
  addField(tr("&Seed"), seed_, tr("The same seed and the same commands give the same run"), rest);
  auto* settings = new SettingsEdit(api::SettingOf::broker,
                                    QStringLiteral("broker.session.timeout.ms=9000\nreplica.lag.time.max.ms=30000"), this);
  settings_ = settings->lines();
  addField(tr("S&ettings"), settings, tr("Settings for all brokers, one key=value per line"), rest);
  connect(article_, &QCheckBox::toggled, key_, &QWidget::setEnabled);
  for (QSpinBox* box : {partitions_, rate_}) connect(article_, &QCheckBox::toggled, box, &QWidget::setEnabled);
  connect(article_, &QCheckBox::toggled, this, &NewClusterDialog::preview);
  connect(key_, &QComboBox::currentIndexChanged, this, &NewClusterDialog::preview);
  connect(preset_, &QComboBox::currentIndexChanged, settings,
          [this, settings] { settings->setPreset(preset_->currentData().toString().toStdString()); });
  connect(settings_, &QPlainTextEdit::textChanged, this, &NewClusterDialog::showLayout);
  return tabs;
}

void NewClusterDialog::followLayout() {
  const QSignalBlocker keeps_racks(brokers_);
  const QSignalBlocker keeps_choice(replication_);
  // Setting the same value would disturb what is being typed.
  brokers_->setMinimum(racks_->racks().racks.size() > 1 ? racks_->zoneCount() : 0);
  if (brokers_->value() != racks_->brokerCount()) brokers_->setValue(racks_->brokerCount());
  const QSignalBlocker keeps_layout(zones_);
  zones_->setValue(racks_->zoneCount());
  replication_->setValue(std::min(racks_->racks().replication_factor, racks_->brokerCount()));
  showLayout();
}

void NewClusterDialog::showLayout() {
  preview();
  // What a layout survives depends on a topic, so the preview always has one.
  picture_->preview(problem().isEmpty() ? commands(true) : std::vector<Command>());
}

QString NewClusterDialog::problem() const {
  cmd::Settings settings;
  QString error = racks_->problem();
  if (error.isEmpty()) error = parseSettings(settings_->toPlainText(), &settings);
  if (!error.isEmpty()) return error;
  // The topic is created in a preview, so that its failure does not replace the user's cluster with an empty one.
  error = tooManyReplicasText(replication_->value(), {.brokers = racks_->brokerCount()});
  return error.isEmpty() ? error : error + QLatin1Char('\n') + coreSaid(api::preview_of(commands(true)).error);
}

std::vector<Command> NewClusterDialog::commands() const { return commands(article_->isChecked()); }

std::vector<Command> NewClusterDialog::commands(bool with_topic) const {
  api::RackLayout layout = racks_->racks();
  layout.is_combined = combined_->isChecked();
  cmd::CreateCluster c;
  c.preset = preset_->currentData().toString().toStdString();
  c.seed = static_cast<std::uint64_t>(seed_->value());
  parseSettings(settings_->toPlainText(), &c.settings);
  if (!with_topic) {
    // Without a topic to apply them to, the form's values are the defaults for later topics.
    if (replication_->value() > 1) c.settings.emplace("default.replication.factor", std::to_string(replication_->value()));
    if (layout.min_isr > 1) c.settings.emplace(setting::kMinIsr, std::to_string(layout.min_isr));
  }
  std::vector<Command> out = api::commands_of(layout, c, BrokerId{first_id_->value()});
  if (!with_topic) return out;
  c = get<cmd::CreateCluster>(out.front());
  cmd::TopicCreate t;
  t.name = "test_repli";
  t.partitions = partitions_->value();
  t.replication = replication_->value();
  if (layout.min_isr > 1) t.settings[setting::kMinIsr] = std::to_string(layout.min_isr);
  out.emplace_back(t);
  const cmd::Settings in_rack = c.racks.empty() ? cmd::Settings() : cmd::Settings{{"client.rack", c.racks.front()}};
  cmd::ProducerStart producer{"orders", t.name, in_rack};
  producer.settings.insert({{"rate", std::to_string(rate_->value()) + "/s"}, {"key", key_->currentData().toString().toStdString()}});
  out.emplace_back(producer);
  out.emplace_back(cmd::ConsumerStart{"c1", "g1", {t.name}, in_rack});
  return out;
}

// --- a topic ----------------------------------------------------------------------------------------------------------

CreateTopicDialog::CreateTopicDialog(HostBridge& b, QWidget* parent) : CommandDialog(tr("Create topic"), tr("Create"), b, parent) {
  const auto brokers = static_cast<int>(b.current()->brokers.size());
  QStringList taken;
  for (const auto& t : b.current()->topics) taken << text::qs(t->name);
  name_ = new QLineEdit(freeName(QStringLiteral("topic"), taken), this);
  name_->selectAll();
  addField(tr("&Name"), name_);
  partitions_ = makeSpinBox(0, 100000, 3, this, QAbstractSpinBox::PlusMinus);
  addField(tr("&Partitions"), partitions_);
  replication_ = makeSpinBox(0, 32767, std::clamp(brokers, 1, 3), this, QAbstractSpinBox::PlusMinus);
  addField(tr("&Replication factor"), replication_, tr("The cluster has %n broker(s)", nullptr, brokers));
  down_brokers_ = wrappingLabel(
      tr("With KRaft, a broker that is down still counts, so some of these replicas will start offline."), "dim", this);
  down_brokers_->setAccessibleName(tr("Brokers that are down"));
  addWide(down_brokers_);
  min_isr_ = makeSpinBox(0, 32767, 1, this, QAbstractSpinBox::PlusMinus);
  addField(tr("&min.insync.replicas"), min_isr_, tr("Applies only to acks=all"));
  assignment_ = new QLineEdit(this);
  assignment_->setPlaceholderText(tr("automatic, or 1:2:3,2:3:1"));
  addField(tr("&Assignment"), assignment_, tr("Broker ids for each partition. Overrides the partition count and replication factor"));
  auto* settings = new SettingsEdit(api::SettingOf::topic, QStringLiteral("unclean.leader.election.enable=true"), this);
  settings->setPreset(b.current()->preset);
  settings_ = settings->lines();
  addField(tr("&Settings"), settings, tr("One key=value per line"));
  for (auto* e : {name_, assignment_}) connect(e, &QLineEdit::textChanged, this, &CreateTopicDialog::preview);
  for (auto* s : {partitions_, replication_, min_isr_}) connect(s, &QSpinBox::valueChanged, this, &CreateTopicDialog::preview);
  connect(settings_, &QPlainTextEdit::textChanged, this, &CreateTopicDialog::preview);
  connect(replication_, &QSpinBox::valueChanged, this, &CreateTopicDialog::showDownBrokers);
  connect(assignment_, &QLineEdit::textChanged, this, &CreateTopicDialog::showDownBrokers);
  connect(&b, &HostBridge::snapshot, this, &CreateTopicDialog::showDownBrokers);
  showDownBrokers();
  preview();
}

void CreateTopicDialog::showDownBrokers() {
  const auto limit = explain::replica_limit_of(*bridge().current());
  const int replicas = replication_->value();
  const int running = limit ? limit->brokers - limit->down_but_counted : 0;
  // Without any running broker, Kafka rejects every topic.
  showField(down_brokers_, assignment_->text().isEmpty() && running > 0 && replicas > running && replicas <= limit->brokers);
}

QString CreateTopicDialog::whyRejected() const {
  const auto limit = explain::replica_limit_of(*bridge().current());
  return limit && assignment_->text().isEmpty() ? tooManyReplicasText(replication_->value(), *limit) : QString();
}

QString CreateTopicDialog::problem() const {
  for (const auto& part : assignment_->text().split(QLatin1Char(','), Qt::SkipEmptyParts)) {
    std::vector<BrokerId> ids;
    QString list = part;
    if (!parseIds(list.replace(QLatin1Char(':'), QLatin1Char(',')), &ids))
      return tr("Assignment: '%1' is not a list of broker ids like 1:2:3.").arg(part);
  }
  cmd::Settings settings;
  return parseSettings(settings_->toPlainText(), &settings);
}

std::vector<Command> CreateTopicDialog::commands() const {
  cmd::TopicCreate t;
  t.name = name_->text().toStdString();
  for (auto part : assignment_->text().split(QLatin1Char(','), Qt::SkipEmptyParts)) {
    std::vector<BrokerId> ids;
    parseIds(part.replace(QLatin1Char(':'), QLatin1Char(',')), &ids);
    t.assignment.push_back(std::move(ids));
  }
  if (t.assignment.empty()) {
    t.partitions = partitions_->value();
    t.replication = replication_->value();
  }
  parseSettings(settings_->toPlainText(), &t.settings);
  if (min_isr_->value() != 1) t.settings.emplace(setting::kMinIsr, std::to_string(min_isr_->value()));
  return {t};
}

// --- clients ----------------------------------------------------------------------------------------------------------

StartProducerDialog::StartProducerDialog(HostBridge& b, QWidget* parent) : CommandDialog(tr("Start producer"), tr("Start"), b, parent) {
  QStringList taken;
  for (const auto& p : b.current()->producers) taken << text::qs(p.name);
  name_ = new QLineEdit(freeName(QStringLiteral("p"), taken), this);
  addField(tr("&Name"), name_);
  topic_ = new QComboBox(this);
  fillTopics(topic_, *b.current());
  addField(tr("&Topic"), topic_);
  topic_->lineEdit()->setAccessibleName(tr("Topic"));
  form_ = new ProducerForm(this);
  addWide(form_);
  connect(name_, &QLineEdit::textChanged, this, &StartProducerDialog::preview);
  connect(topic_, &QComboBox::currentTextChanged, this, &StartProducerDialog::preview);
  connect(form_, &ProducerForm::changed, this, &StartProducerDialog::preview);
  form_->accept();  // what stands in the fields now are Kafka's defaults; only differences are sent
  preview();
}

std::vector<Command> StartProducerDialog::commands() const {
  cmd::ProducerStart p;
  p.name = name_->text().toStdString();
  p.topic = topic_->currentText().toStdString();
  p.settings = form_->changes();
  p.settings.emplace("rate", "10/s");
  return {p};
}

StartConsumerDialog::StartConsumerDialog(HostBridge& b, QWidget* parent) : CommandDialog(tr("Start consumer"), tr("Start"), b, parent) {
  QStringList taken;
  QString group = QStringLiteral("g1");
  for (const auto& c : b.current()->consumers) taken << text::qs(c.name);
  if (!b.current()->groups.empty()) group = text::qs(b.current()->groups.front().id);
  name_ = new QLineEdit(freeName(QStringLiteral("c"), taken), this);
  addField(tr("&Name"), name_);
  group_ = new QLineEdit(group, this);
  addField(tr("&Group"), group_);
  topic_ = new QComboBox(this);
  fillTopics(topic_, *b.current());
  addField(tr("&Topic"), topic_);
  topic_->lineEdit()->setAccessibleName(tr("Topic"));
  protocol_ = new QComboBox(this);
  protocol_->addItems({QStringLiteral("classic"), QStringLiteral("consumer (KIP-848)")});
  addField(tr("&Protocol"), protocol_, QStringLiteral("group.protocol"));
  assignor_ = new QComboBox(this);
  assignor_->addItems({QStringLiteral("range"), QStringLiteral("roundrobin"), QStringLiteral("cooperative-sticky")});
  addField(tr("&Assignor"), assignor_, QStringLiteral("partition.assignment.strategy"));
  reset_ = new QComboBox(this);
  reset_->addItems({QStringLiteral("latest"), QStringLiteral("earliest")});
  addField(tr("Auto &offset reset"), reset_, QStringLiteral("auto.offset.reset"));
  static_member_ = new QCheckBox(this);
  addField(tr("&Static member"), static_member_, QStringLiteral("group.instance.id"));
  connect(static_member_, &QCheckBox::toggled, this, &StartConsumerDialog::preview);
  // With KIP-848, the coordinator assigns the partitions.
  connect(protocol_, &QComboBox::currentIndexChanged, this, [this](int index) { assignor_->setEnabled(index == 0); });
  for (auto* e : {name_, group_}) connect(e, &QLineEdit::textChanged, this, &StartConsumerDialog::preview);
  for (auto* c : {topic_, protocol_, assignor_, reset_}) connect(c, &QComboBox::currentTextChanged, this, &StartConsumerDialog::preview);
  preview();
}

std::vector<Command> StartConsumerDialog::commands() const {
  cmd::ConsumerStart c;
  c.name = name_->text().toStdString();
  c.group = group_->text().toStdString();
  c.topics = {topic_->currentText().toStdString()};
  if (protocol_->currentIndex() == 0) c.settings["partition.assignment.strategy"] = assignor_->currentText().toStdString();
  else c.settings["group.protocol"] = "consumer";
  if (static_member_->isChecked()) c.settings["group.instance.id"] = c.name;
  if (reset_->currentIndex() != 0) c.settings["auto.offset.reset"] = reset_->currentText().toStdString();
  return {c};
}

// --- reassignment -----------------------------------------------------------------------------------------------------

ReassignDialog::ReassignDialog(TopicPartition partition, HostBridge& b, QWidget* parent)
    : CommandDialog(tr("Reassign"), tr("Reassign"), b, parent), partition_(partition) {
  const auto& s = *b.current();
  if (const auto topic = findTopic(s, partition.topic)) name_ = {topic->name, partition.partition.v};
  if (const auto p = findPartition(s, partition)) {
    setWindowTitle(tr("Reassign %1").arg(text::qs(p->name)));
    for (const auto& r : p->replicas)
      if (!r.adding) now_.push_back(r.broker);
  }
  QStringList all;
  for (const auto& broker : s.brokers) all << QString::number(broker->id.v);
  replicas_ = new QLineEdit(canvas::brokerList(now_), this);
  addField(tr("&Replicas"), replicas_, tr("The first replica is the preferred leader. Brokers: %1").arg(all.join(QLatin1Char(','))));
  throttle_ = makeSpinBox(0, 2000000000, 0, this);
  throttle_->setSpecialValueText(tr("none"));
  throttle_->setSuffix(tr(" bytes/s"));
  addField(tr("&Throttle"), throttle_);
  preview_label_ = wrappingLabel({}, "dim", this);
  preview_label_->setMinimumHeight(scaled(58));
  preview_label_->setAlignment(Qt::AlignTop | Qt::AlignLeft);
  addWide(preview_label_);
  const auto again = [this] {
    preview();
    showPreview();
  };
  connect(replicas_, &QLineEdit::textChanged, this, again);
  connect(throttle_, &QSpinBox::valueChanged, this, again);
  again();
}

void ReassignDialog::propose(BrokerId from, BrokerId to) {
  if (const auto p = findPartition(*bridge().current(), partition_)) replicas_->setText(canvas::brokerList(canvas::movedReplicas(*p, from, to)));
}

std::vector<BrokerId> ReassignDialog::wanted() const {
  std::vector<BrokerId> ids;
  parseIds(replicas_->text(), &ids);
  return ids;
}

QString ReassignDialog::problem() const {
  std::vector<BrokerId> ids;
  if (!parseIds(replicas_->text(), &ids) || ids.empty()) return tr("Replicas must be broker ids separated by commas, such as 2,3,1.");
  return {};
}

QString ReassignDialog::previewText() const { return preview_label_->text(); }

void ReassignDialog::showPreview() {
  const auto next = wanted();
  const auto without = [](std::vector<BrokerId> a, const std::vector<BrokerId>& b) {
    std::erase_if(a, [&](BrokerId id) { return is_among(b, id); });
    return a;
  };
  const auto adding = without(next, now_), removing = without(now_, next);
  QStringList lines{tr("Current replicas: %1").arg(brokersPhrase(now_))};
  if (adding.empty() && removing.empty())
    lines << (next == now_ ? tr("Nothing would change.") : tr("Only the order changes: broker %1 becomes the preferred leader.")
                                                               .arg(next.empty() ? -1 : next.front().v));
  else
    lines << tr("Adding replicas: %1. Removing once the new replicas are in sync: %2.")
                 .arg(adding.empty() ? tr("none") : brokersPhrase(adding), removing.empty() ? tr("none") : brokersPhrase(removing));
  if (next.size() != now_.size()) lines << tr("The replication factor of this partition changes from %1 to %2.").arg(now_.size()).arg(next.size());
  preview_label_->setText(lines.join(QLatin1Char('\n')));
}

std::vector<Command> ReassignDialog::commands() const {
  cmd::Reassign r;
  r.partition = name_;
  r.replicas = wanted();
  if (throttle_->value() > 0) r.throttle_bytes_per_s = throttle_->value();
  return {r};
}

namespace {

bool confirmChange(QWidget& parent, const QString& why, const QString& yes, const QString& no) {
  QMessageBox box(QMessageBox::Warning, ReassignDialog::tr("Replication factor"), why, QMessageBox::NoButton, &parent);
  const QPushButton* confirm = box.addButton(yes, QMessageBox::AcceptRole);
  box.setDefaultButton(box.addButton(no, QMessageBox::RejectRole));
  box.exec();
  return box.clickedButton() == confirm;
}

}  // namespace

std::vector<Command> confirmReplicationFactor(QWidget& parent, const api::Snapshot& snapshot, const cmd::TopicReplication& change) {
  using explain::RejectedWrites;
  const auto topic = std::ranges::find(snapshot.topics, change.name, &api::TopicView::name);
  if (topic == snapshot.topics.end()) return {change};
  std::vector<Command> cancels;
  for (const auto& partition : (*topic)->partitions)
    if (!partition->adding.empty() || !partition->removing.empty()) cancels.emplace_back(cmd::Reassign{{change.name, partition->id.partition.v}});
  if (!cancels.empty()) {
    const QString why = ReassignDialog::tr("The reassignment of %n partition(s) must end first. It waits until the new replica list is in sync.", nullptr, static_cast<int>(cancels.size()));
    if (!confirmChange(parent, why, ReassignDialog::tr("Cancel the reassignment"), ReassignDialog::tr("Wait"))) return {};
    return cancels;
  }
  const RejectedWrites rejected = explain::rejected_writes_with(snapshot, **topic, text::plural(change.replication));
  if (rejected == RejectedWrites::never) return {change};
  const QString why = rejected == RejectedWrites::during_copy
                          ? ReassignDialog::tr("%1 will reject acks=all writes until the new replicas are in sync, because min.insync.replicas is %2.")
                          : ReassignDialog::tr("%1 will reject all acks=all writes, because min.insync.replicas is %2.");
  const QString min_isr = QString::number((*topic)->partitions.front()->min_isr);
  if (!confirmChange(parent, why.arg(text::qs(change.name), min_isr), ReassignDialog::tr("Change anyway"), ReassignDialog::tr("Cancel"))) return {};
  return {change};
}

}  // namespace hw::ui
