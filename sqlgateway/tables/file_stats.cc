#include "sqlgateway/tables/file_stats.h"

#include <algorithm>
#include <boost/json.hpp>
#include <boost/json/basic_parser_impl.hpp>
#include <charconv>

#include "common/base/json_writer.h"
#include "sqlgateway/tables/schema_text.h"

namespace tusk::sql::tables {

namespace {

// Other readers understand only the form 2026-05-01, and neither infinity nor BC.
constexpr size_t kDateLength = 10;

// Takes the values as they are written: a decimal has more digits than a double.
class StatsHandler {
 public:
  using Error = boost::json::error_code;
  static constexpr size_t max_object_size = SIZE_MAX, max_array_size = SIZE_MAX, max_key_size = SIZE_MAX,
                          max_string_size = SIZE_MAX;

  StatsHandler(const std::vector<std::string>* names, FileStats* stats) : names_(*names), stats_(*stats) {}
  bool tight() const { return tight_; }

  bool on_document_begin(Error&) { return true; }
  bool on_document_end(Error&) { return true; }
  bool on_object_begin(Error&) { return Enter(); }
  bool on_object_end(size_t, Error&) { return Leave(); }
  bool on_array_begin(Error&) { return Enter(); }
  bool on_array_end(size_t, Error&) { return Leave(); }
  bool on_key_part(std::string_view part, size_t, Error&) { return Add(part); }
  bool on_key(std::string_view part, size_t, Error&) {
    text_.append(part);
    if (depth_ == 1) group_ = text_;
    if (depth_ == 2) column_ = text_;
    text_.clear();
    return true;
  }
  bool on_string_part(std::string_view part, size_t, Error&) { return Add(part); }
  bool on_string(std::string_view part, size_t, Error&) { return Take(part); }
  bool on_number_part(std::string_view part, Error&) { return Add(part); }
  bool on_int64(int64_t, std::string_view part, Error&) { return Take(part); }
  bool on_uint64(uint64_t, std::string_view part, Error&) { return Take(part); }
  bool on_double(double, std::string_view part, Error&) { return Take(part); }
  bool on_bool(bool value, Error&) { return Take(value ? "true" : "false"); }
  bool on_null(Error&) { return true; }
  bool on_comment_part(std::string_view, Error&) { return true; }
  bool on_comment(std::string_view, Error&) { return true; }

 private:
  bool Enter() { return ++depth_ > 0; }
  bool Leave() { return --depth_ >= 0; }
  bool Add(std::string_view part) {
    text_.append(part);
    return true;
  }
  bool Take(std::string_view part) {
    text_.append(part);
    if (depth_ == 1 && group_ == "numRecords") stats_.rows = Count();
    if (depth_ == 1 && group_ == "tightBounds") tight_ = text_ == "true";
    if (depth_ == 2) {
      for (size_t i = 0; i < names_.size(); ++i) {
        if (names_[i] != column_) continue;
        if (group_ == "minValues") stats_.columns[i].low = text_;
        if (group_ == "maxValues") stats_.columns[i].high = text_;
        if (group_ == "nullCount") stats_.columns[i].nulls = Count();
      }
    }
    text_.clear();
    return true;
  }
  std::optional<uint64_t> Count() const {
    uint64_t count = 0;
    const auto [end, error] = std::from_chars(text_.data(), text_.data() + text_.size(), count);
    return error == std::errc() && end == text_.data() + text_.size() ? std::optional(count) : std::nullopt;
  }

  const std::vector<std::string>& names_;
  FileStats& stats_;
  int depth_ = 0;
  std::string text_, group_, column_;
  bool tight_ = true;
};

// Times are cut off, at milliseconds by most writers, so that later ones may be in the file.
void WidenTime(std::string* high) {
  const size_t minutes = high->find(':'), seconds = minutes == high->npos ? minutes : high->find(':', minutes + 1);
  if (seconds == high->npos) return;
  const size_t end = std::min(high->find_first_not_of("0123456789.", seconds + 1), high->size());
  const size_t point = high->find('.', seconds);
  if (point == high->npos) {
    high->insert(end, ".999999");
  } else if (end - point < 7) {
    high->insert(end, 7 - (end - point), '9');
  }
}

bool IsNumber(const Field& column, const std::string& text) {
  constexpr std::string_view kNumbers[] = {"long", "integer", "short", "byte", "double", "float"};
  if (!column.type.starts_with("decimal") && std::ranges::find(kNumbers, column.type) == std::end(kNumbers)) return false;
  boost::json::error_code error;
  return boost::json::parse(text, error).is_number() && !error;
}

}  // namespace

std::string StatsText(const FileStats& stats, const std::vector<Field>& columns) {
  std::string text;
  JsonWriter json(&text);
  const auto add_bounds = [&](std::string_view group, std::optional<std::string> ColumnStats::*bound) {
    json.Object(group, [&] {
      for (size_t i = 0; i < columns.size(); ++i) {
        const std::optional<std::string>& value = stats.columns[i].*bound;
        if (!value) continue;
        if (IsNumber(columns[i], *value)) {
          json.Add(PhysicalName(columns[i]), RawJson{*value});  // with all its digits
        } else if (columns[i].type == "string" || (columns[i].type == "date" && value->size() == kDateLength)) {
          json.Add(PhysicalName(columns[i]), *value);
        }
      }
    });
  };
  json.Object([&] {
    json.Add("numRecords", stats.rows.value_or(0));
    if (stats.has_wide_bounds) json.Add("tightBounds", false);
    add_bounds("minValues", &ColumnStats::low);
    add_bounds("maxValues", &ColumnStats::high);
    json.Object("nullCount", [&] {
      for (size_t i = 0; i < columns.size(); ++i) {
        if (stats.columns[i].nulls) json.Add(PhysicalName(columns[i]), *stats.columns[i].nulls);
      }
    });
  });
  return text;
}

FileStats ReadStats(const DataFile& file, const std::vector<Field>& columns) {
  FileStats stats{.rows = std::nullopt, .columns = std::vector<ColumnStats>(columns.size())};
  if (file.stats.empty()) return stats;
  std::vector<std::string> names;
  for (const Field& column : columns) names.push_back(PhysicalName(column));
  boost::json::basic_parser<StatsHandler> parser(boost::json::parse_options(), &names, &stats);
  boost::json::error_code error;
  const size_t used = parser.write_some(false, file.stats.data(), file.stats.size(), error);
  if (error || used != file.stats.size()) return {.rows = std::nullopt, .columns = std::vector<ColumnStats>(columns.size())};

  const bool tight = parser.handler().tight();
  for (size_t i = 0; i < columns.size(); ++i) {
    ColumnStats& column = stats.columns[i];
    const std::string& type = columns[i].type;
    if (type.starts_with("timestamp") && column.high) WidenTime(&*column.high);
    // Some writers leave NaN out of the highest value, others write it as a text.
    if (type == "float" || type == "double") column.high.reset();
    // With hidden rows only "none" and "all" say something.
    if (!tight && column.nulls && *column.nulls != 0 && column.nulls != stats.rows) column.nulls.reset();
  }
  return stats;
}

}  // namespace tusk::sql::tables
