// Takes the lines of a Kafka log out of what a log service or a JSON layout has put around them. One thread.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/replay/input_stream.h"

namespace hw::replay {

/// The views are valid until the next line is read.
struct ExportedLine {
  std::string_view text;
  /// The host, pod or log stream that the export names. It is empty if there is none.
  std::string_view stream;
  /// The line of the file.
  std::int64_t number = 0;
  bool was_wrapped = false;
};

/// Reads JSON with one event per line, indented JSON, and CSV with a header. Any other line passes unchanged.
class LogExport {
 public:
  /// Gets the number of a line that begins an event but is unreadable, and a message that takes the file and that number.
  using ReportDamage = std::function<void(std::int64_t, TextId)>;
  LogExport(InputStream& in, ReportDamage report_damage) : in_(in), report_damage_(std::move(report_damage)) {}

  std::optional<ExportedLine> next();

  /// The fields of one event. Nested JSON keys are joined with a full stop, and all are in lower case.
  using Fields = std::map<std::string, std::string, std::less<>>;

 private:
  struct Pending {
    std::string text;
    std::string stream;
    std::int64_t number = 0;
  };

  /// Finds the format. Returns whether the line is the header of a CSV file.
  bool read_first_line(std::string_view& line);
  /// Each returns whether the line is whole now, and keeps it otherwise.
  bool join_parts(std::string& text, bool is_part);
  bool join_runtime_parts(std::string_view& line);
  /// Reads the rest of a line that the stream returns in pieces. Returns false if it is too long.
  bool join_pieces(std::string_view& line);
  /// Each returns whether the line was of its format.
  bool take_part_of_document(std::string_view& line);
  bool take_json(std::string_view line, std::string_view prefix, int depth);
  bool take_indented_json(std::string_view line);
  bool take_csv(std::string_view line);
  void add_event(const Fields& fields, std::string_view outer_stream, std::int64_t number, int depth);

  InputStream& in_;
  ReportDamage report_damage_;
  std::deque<Pending> pending_;
  Pending current_;
  std::string scratch_;
  bool has_begun_ = false;
  /// The events hold lines in Kafka's layout, and not only their messages.
  bool has_whole_lines_ = false;
  std::vector<std::string> columns_;
  char separator_ = ',';
  bool is_indented_ = false;
  Fields open_event_;
  /// The key of the object within that event whose members are being read.
  std::string open_object_;
  std::string parts_;
  std::string joined_;
  std::int64_t message_line_ = 0;
};

}  // namespace hw::replay
