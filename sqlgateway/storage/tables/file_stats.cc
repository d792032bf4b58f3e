#include "sqlgateway/storage/tables/file_stats.h"

#include <algorithm>
#include <boost/json.hpp>
#include <boost/json/basic_parser_impl.hpp>
#include <charconv>
#include <chrono>
#include <cstdio>

#include "common/base/json_writer.h"
#include "sqlgateway/storage/tables/file_bounds.h"
#include "sqlgateway/storage/tables/schema_text.h"

namespace tusk::sql::tables {

namespace {

// Other readers understand only the form 2026-05-01, and neither infinity nor BC.
constexpr size_t kDateLength = 10;
// The number of bytes after which the bound of a text is truncated.
constexpr size_t kTextBoundBytes = 64;

enum class BoundSide { kLow, kHigh };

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

// A prefix is a lower bound. Followed by the last code point, in place of a smaller one, it is an upper bound.
std::string TextBound(const std::string& text, BoundSide side) {
  constexpr std::string_view kLastCodePoint = "\xF4\x8F\xBF\xBF";
  if (text.size() <= kTextBoundBytes) return text;
  size_t end = kTextBoundBytes;
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U) --end;
  if (side == BoundSide::kLow) return text.substr(0, end);
  while (std::string_view(text).substr(end).starts_with(kLastCodePoint)) end += kLastCodePoint.size();
  return end == text.size() ? text : text.substr(0, end) + std::string(kLastCodePoint);
}

// The log has milliseconds. The upper bound is rounded up, because not every reader allows for its truncation.
std::optional<std::string> TimeBound(std::string_view text, bool has_zone, BoundSide side) {
  namespace chrono = std::chrono;
  constexpr chrono::sys_days kFirstDay = chrono::year(1) / 1 / 1, kEndDay = chrono::year(10000) / 1 / 1;
  const auto exact = ParseTimeBound(text, has_zone);
  if (!exact || *exact < kFirstDay || *exact >= kEndDay) return std::nullopt;
  const std::string zone = has_zone ? "Z" : "";
  const auto time =
      side == BoundSide::kLow ? chrono::floor<chrono::milliseconds>(*exact) : chrono::ceil<chrono::milliseconds>(*exact);
  if (time == kEndDay) return "9999-12-31T23:59:59.999999" + zone;
  const chrono::sys_days day = chrono::floor<chrono::days>(time);
  const chrono::year_month_day date(day);
  const auto millis = static_cast<int>((time - day).count());
  char printed[96];
  (void)std::snprintf(printed, sizeof(printed), "%04d-%02u-%02uT%02d:%02d:%02d.%03d", static_cast<int>(date.year()),
                      static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()), millis / 3'600'000,
                      millis / 60'000 % 60, millis / 1000 % 60, millis % 1000);
  return printed + zone;
}

// Adds nothing if the log has no form for the value.
void AddBound(const Field& column, const std::string& value, BoundSide side, JsonWriter* json) {
  const std::string name = PhysicalName(column);
  if (IsNumber(column, value)) {
    json->Add(name, RawJson{value});  // with all its digits
  } else if (column.type == "string") {
    json->Add(name, TextBound(value, side));
  } else if (column.type == "date") {
    if (value.size() == kDateLength) json->Add(name, value);
  } else if (column.type == "boolean") {
    if (value == "true" || value == "1") json->Add(name, true);
    if (value == "false" || value == "0") json->Add(name, false);
  } else if (column.type == "timestamp" || column.type == "timestamp_ntz") {
    if (const auto time = TimeBound(value, column.type == "timestamp", side)) json->Add(name, *time);
  }
}

}  // namespace

std::string StatsText(const FileStats& stats, const std::vector<Field>& columns) {
  std::string text;
  JsonWriter json(&text);
  const auto add_bounds = [&](std::string_view group, BoundSide side) {
    json.Object(group, [&] {
      for (size_t i = 0; i < columns.size(); ++i) {
        const std::optional<std::string>& value = side == BoundSide::kLow ? stats.columns[i].low : stats.columns[i].high;
        if (value) AddBound(columns[i], *value, side, &json);
      }
    });
  };
  json.Object([&] {
    json.Add("numRecords", stats.rows.value_or(0));
    if (stats.has_wide_bounds) json.Add("tightBounds", false);
    add_bounds("minValues", BoundSide::kLow);
    add_bounds("maxValues", BoundSide::kHigh);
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
