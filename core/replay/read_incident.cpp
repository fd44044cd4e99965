#include "core/replay/read_incident.h"

#include <algorithm>
#include <filesystem>

#include "core/base/embedded.h"
#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/cluster/settings/rules.h"
#include "core/replay/bundle.h"
#include "core/replay/joining.h"
#include "core/replay/log_line.h"
#include "core/replay/readers.h"
#include "core/replay/replay_file.h"
#include "core/replay/text_scan.h"

namespace hw::replay {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kHeadBytes = std::size_t{64} << 10;
constexpr std::size_t kDescribeBytesMax = std::size_t{128} << 20;
constexpr std::size_t kFilesMax = 20000;
// Compression counts as a level. A bundle can hold itself, so there must be a limit.
constexpr int kBundleDepthMax = 12;

/// A log directory also holds data partitions. A copy of the metadata log can have a folder that is named like one of them.
bool may_be_data_segment(const fs::path& path) {
  const std::string name = path.filename().string();
  const std::string folder = path.parent_path().filename().string();
  const bool is_segment = name.size() > 20 && std::all_of(name.begin(), name.begin() + 20, is_digit);
  return is_segment && !name.contains(".checkpoint") && folder.contains('-') &&
         (is_digit(folder.back()) || folder.ends_with("-delete") || folder.ends_with("-future")) &&
         folder != "__cluster_metadata-0";
}

bool is_data_segment_on_disk(const fs::path& path) {
  std::error_code ignored;
  if (!may_be_data_segment(path) || !fs::exists(path.parent_path() / "leader-epoch-checkpoint", ignored)) return false;
  ReadProgress uncounted;
  Result<InputStream> in = InputStream::open(path.string(), uncounted);
  return in && !begins_with_metadata(in.value().peek(kHeadBytes));
}

/// A log directory also holds indexes and small files of Kafka's own.
bool may_be_input(const fs::path& path) {
  const std::string name = path.filename().string();
  for (const std::string_view ending : {"index", ".snapshot", "-checkpoint", "bootstrap.checkpoint", "partition.metadata",
                                        "quorum-state", ".properties", ".part", ".hwreplay", ".html", ".hw", ".md"})
    if (name.ends_with(ending)) return false;
  return !name.starts_with('.');
}

std::vector<std::string> files_below(const std::string& folder) {
  std::vector<std::string> files;
  std::error_code error;
  for (fs::recursive_directory_iterator it(folder, error), end; !error && it != end && files.size() <= kFilesMax;
       it.increment(error))
    if (std::error_code ignored; it->is_regular_file(ignored) && may_be_input(it->path()) && !is_data_segment_on_disk(it->path()))
      files.push_back(it->path().string());
  std::sort(files.begin(), files.end());
  // Opening the folder as a file reports that it was not listed in full.
  if (error || files.size() > kFilesMax) files.push_back(folder);
  return files;
}

std::string cluster_id_in(InputStream& properties) {
  return std::string(leading_name(text_after(properties.peek(kHeadBytes), "cluster.id=")).substr(0, 22));
}

/// logrotate's copytruncate leaves zero bytes before the text.
void skip_leading_zeros(InputStream& in) {
  for (std::string_view head; (head = in.peek(kHeadBytes)).starts_with('\0');)
    in.skip(std::min(head.find_first_not_of('\0'), head.size()));
}

/// meta.properties lies in the log directory, beside the folder of the metadata log.
std::string cluster_id_near(const fs::path& segment, ReadProgress& progress) {
  for (const fs::path& folder : {segment.parent_path(), segment.parent_path().parent_path()}) {
    if (std::error_code ignored; !fs::is_regular_file(folder / "meta.properties", ignored)) continue;
    Result<InputStream> in = InputStream::open((folder / "meta.properties").string(), progress);
    if (in) return cluster_id_in(in.value());
  }
  return {};
}

bool has_log_line(std::string_view head) {
  for (std::string_view rest = head; !rest.empty(); rest = text_after(rest, "\n"))
    if (read_log_line(rest.substr(0, rest.find('\n')))) return true;
  return false;
}

std::string preset_for_log(const FileFacts& file) {
  if (file.has_zookeeper) return "2.8";
  const std::int32_t generation = leading_int(file.kafka_version).value_or(0);
  // The oldest KRaft preset also stands for the 3.x releases before it. Confluent's versions, from 6 on, have numbers of their own.
  if (generation == 3) return "3.9";
  if (generation == 4) return preset_beside(file.kafka_version.starts_with("4.0") ? "4.1" : file.kafka_version);
  return {};
}

class IncidentReader {
 public:
  /// Reads one file or bundle. A file that the user did not name may be anything.
  void read(InputStream& in, const std::string& name, const std::string& folder, bool was_named, int depth = 0) {
    if (is_packed(in.peek(kHeadBytes))) {
      if (depth < kBundleDepthMax) return read_bundle(in, name, folder, was_named, depth);
      const Text cause = Text::of("replay.input.nested_too_deep"_msg, kBundleDepthMax);
      return collected_.add_damage(Text::of("replay.input.cannot_open"_msg, printable(name), cause));
    }
    const std::int32_t file = collected_.add_file(printable(name), InputKind::metadata_log);
    collected_.file(file).folder = folder;
    const bool is_known = read_by_content(in, file);
    if (is_known) in.skip_to_end();
    if (!in.failure().empty())
      collected_.add_damage(Text::of("replay.input.ends_early"_msg, collected_.file_name(file), in.position(), in.failure()));
    if (!is_known && in.failure().empty()) {
      const Text text = Text::of("replay.input.unknown_format"_msg, collected_.file_name(file));
      was_named ? collected_.add_damage(text) : skipped_.push_back(file);
      ++collected_.file(file).problems;
    }
  }

  Collected& collected() { return collected_; }

  Incident finish() {
    if (saved_ && collected_.files.size() == 1 && !collected_.incident.is_damaged()) return std::move(*saved_);
    if (saved_) collected_.add_damage("replay.input.saved_with_others"_msg);
    add_bundled_cluster_ids();
    resolve_writers(collected_);
    choose_among_successive_clusters(collected_);
    reject_other_clusters(collected_);
    set_preset();
    const MetadataCoverage metadata = apply_metadata(collected_);
    remove_clock_steps(collected_);
    align_clocks(collected_, metadata);
    separate_failed_starts(collected_);
    add_coverage(collected_, metadata);
    join_broker_lines(collected_, metadata);
    add_controller_gaps(collected_, metadata);
    join_partition_lines(collected_, metadata);
    for (const auto& [file, text] : described_) read_describe(text, file, collected_);
    complete_brokers();
    report_files();
    return std::move(collected_.incident);
  }

 private:
  void read_bundle(InputStream& in, const std::string& name, const std::string& folder, bool was_named, int depth) {
    const std::string failure = unpack(in, [&](const std::string& entry_name, InputStream& entry) {
      if (entry_name.empty()) return read(entry, name, folder, was_named, depth + 1);
      const fs::path path = (fs::path(name) / fs::path(entry_name).relative_path()).lexically_normal();
      const std::string entry_folder = (fs::path(folder) / path.parent_path()).string();
      if (path.filename() == "meta.properties") bundled_cluster_ids_[entry_folder] = cluster_id_in(entry);
      if (may_be_data_segment(path) && !begins_with_metadata(entry.peek(kHeadBytes))) return;
      if (may_be_input(path) && collected_.files.size() <= kFilesMax)
        read(entry, path.generic_string(), entry_folder, false, depth + 1);
    });
    if (failure.empty()) in.skip_to_end();
    const Text cause = !in.failure().empty()                 ? Text(in.failure())
                       : collected_.files.size() > kFilesMax ? Text("replay.input.folder_not_listed"_msg)
                                                             : Text(failure);
    if (!cause.empty()) collected_.add_damage(Text::of("replay.input.ends_early"_msg, printable(name), in.position(), cause));
  }

  void add_bundled_cluster_ids() {
    for (FileFacts& file : collected_.files)
      for (const std::string& folder : {file.folder, fs::path(file.folder).parent_path().string()})
        if (!file.ranges.empty() && bundled_cluster_ids_.contains(folder)) file.cluster_id = bundled_cluster_ids_[folder];
  }

  /// A metadata log replaces it.
  void set_preset() {
    for (const FileFacts& file : collected_.files) {
      const std::string preset = file.rejected ? std::string() : preset_for_log(file);
      if (!preset.empty() && (collected_.incident.preset.empty() || file.has_zookeeper)) collected_.incident.preset = preset;
    }
  }

  bool read_by_content(InputStream& in, std::int32_t file) {
    const auto set_kind = [&](InputKind kind) { collected_.incident.files[static_cast<std::size_t>(file)].kind = kind; };
    if (looks_like_segment(in.peek(kHeadBytes))) {
      read_metadata_log(in, file, collected_);
      return true;
    }
    skip_leading_zeros(in);
    in.begin_text();
    const std::string_view head = in.peek(kHeadBytes);
    // A segment that was just rolled, and a log that was just rotated, are empty.
    if (head.empty()) return in.position() == 0;
    if (is_replay_file(head)) {
      saved_ = read_replay_file(in, collected_.file_name(file));
      return true;
    }
    if (head.contains("baseOffset: ") || head.contains("payload: {\"type\":")) {
      set_kind(InputKind::metadata_dump);
      read_metadata_dump(in, file, collected_);
      return true;
    }
    if (head.contains("Replicas:") && head.contains("Topic:") && !has_log_line(head)) {
      set_kind(InputKind::describe);
      described_.emplace_back(file, in.peek(kDescribeBytesMax));
      return true;
    }
    if (head.substr(0, 512).contains('\0') && !has_log_line(head.substr(0, 512))) return false;
    set_kind(InputKind::broker_log);
    return read_broker_log(in, file, collected_);
  }

  /// A broker can appear only in an ISR or an assignment.
  void complete_brokers() {
    Incident& incident = collected_.incident;
    std::set<ListId> lists;
    for (const TopicHistory& topic : incident.topics)
      for (const std::vector<PartitionState>& states : topic.partitions)
        for (const PartitionState& state : states) lists.insert(state.replicas);
    for (const ListId list : lists)
      for (const BrokerId broker : incident.lists[list]) incident.brokers.try_emplace(broker.v);
  }

  void report_files() {
    std::vector<std::int32_t> irrelevant;
    for (std::int32_t index = 0; index < std::ssize(collected_.files); ++index) {
      const FileFacts& file = collected_.file(index);
      if (file.facts == 0 && file.problems == 0) irrelevant.push_back(index);
    }
    if (std::ranges::any_of(collected_.files, &FileFacts::is_before_1_0)) collected_.add_damage("replay.input.before_1_0"_msg);
    if (!irrelevant.empty()) collected_.add_note(Text::of("replay.input.nothing_relevant"_msg, some_names(irrelevant)));
    if (!skipped_.empty()) collected_.add_note(Text::of("replay.input.skipped"_msg, some_names(skipped_)));
    if (!collected_.incident.has_findings()) collected_.add_damage("replay.input.nothing_to_replay"_msg);
  }

  Text some_names(const std::vector<std::int32_t>& files) const {
    constexpr std::size_t kNamed = 3;
    std::string names;
    for (std::size_t i = 0; i < std::min(files.size(), kNamed); ++i)
      names.append(i == 0 ? "" : ", ").append(collected_.file_name(files[i]));
    return files.size() <= kNamed ? Text(names) : Text::of("replay.input.and_more_files"_msg, names, files.size() - kNamed);
  }

  Collected collected_;
  std::optional<Incident> saved_;
  std::vector<std::pair<std::int32_t, std::string>> described_;
  std::vector<std::int32_t> skipped_;
  /// By folder.
  std::map<std::string, std::string> bundled_cluster_ids_;
};

bool is_folder(const std::string& path) {
  std::error_code ignored;
  return fs::is_directory(path, ignored);
}

/// The part of the paths that is the same for all. It is left out of the names, which makes them short and keeps the user's folders
/// out of a report.
std::size_t common_folder_length(const std::vector<std::string>& files) {
  std::string_view common = files.empty() ? std::string_view() : files.front();
  for (const std::string& file : files)
    common = common.substr(0, static_cast<std::size_t>(std::ranges::mismatch(common, file).in1 - common.begin()));
  return common.find_last_of("/\\") + 1;
}

}  // namespace

std::vector<std::string> input_files(const std::vector<std::string>& paths) {
  std::vector<std::string> files;
  std::set<fs::path> seen;
  for (const std::string& path : paths)
    for (std::string& file : is_folder(path) ? files_below(path) : std::vector{path}) {
      std::error_code error;
      const fs::path real = fs::canonical(file, error);
      if (error || seen.insert(real).second) files.push_back(std::move(file));
    }
  return files;
}

Incident read_incident(const std::vector<std::string>& paths, ReadProgress& progress) {
  const std::vector<std::string> files = input_files(paths);
  for (const std::string& file : files) {
    std::error_code error;
    const std::uintmax_t size = fs::file_size(file, error);
    if (!error) progress.bytes += static_cast<std::int64_t>(size);
  }
  const std::size_t common = common_folder_length(files);
  IncidentReader reader;
  for (const std::string& file : files) {
    Result<InputStream> in = InputStream::open(file, progress);
    if (!in || is_folder(file)) {
      const Text cause = in ? Text("replay.input.folder_not_listed"_msg) : in.error().text;
      reader.collected().add_damage(Text::of("replay.input.cannot_open"_msg, printable(file), cause));
      continue;
    }
    const bool was_named = is_among(paths, file);
    const std::string folder = fs::path(file).parent_path().string();
    std::vector<FileFacts>& facts = reader.collected().files;
    const std::size_t count = facts.size();
    reader.read(in.value(), file.substr(common), folder, was_named);
    if (facts.size() == count + 1 && facts.back().folder == folder &&
        reader.collected().incident.files.back().kind == InputKind::metadata_log)
      facts.back().cluster_id = cluster_id_near(file, progress);
    if (progress.cancelled) break;
  }
  if (!progress.cancelled) return reader.finish();
  Incident cancelled;
  cancelled.notes.push_back({true, "replay.input.cancelled"_msg});
  return cancelled;
}

Incident read_incident(std::vector<NamedBytes> files) {
  IncidentReader reader;
  for (NamedBytes& file : files) {
    InputStream in(std::move(file.bytes));
    reader.read(in, file.name, fs::path(file.name).parent_path().string(), true);
  }
  return reader.finish();
}

Incident example_incident() { return read_incident({{"example.hwreplay", std::string(embedded_example_incident())}}); }

}  // namespace hw::replay
