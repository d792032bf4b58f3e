#include "ingest/databases/drivers/type_mapping.h"

#include <algorithm>
#include <charconv>
#include <chrono>

#include "common/base/utf8.h"
#include "common/text/ascii.h"

namespace tusk::databases {
namespace {

constexpr std::string_view kSharedTypes[] = {"boolean",
                                             "smallint",
                                             "integer",
                                             "bigint",
                                             "real",
                                             "double precision",
                                             "numeric",
                                             "text",
                                             "character varying",
                                             "character",
                                             "bytea",
                                             "uuid",
                                             "json",
                                             "jsonb",
                                             "date",
                                             "time without time zone",
                                             "timestamp without time zone",
                                             "timestamp with time zone",
                                             "interval"};

struct MysqlType {
  std::string_view name, mapped, mapped_if_unsigned = mapped;
};

constexpr MysqlType kMysqlTypes[] = {
    {"tinyint", "smallint"},
    {"year", "smallint"},
    {"smallint", "smallint", "integer"},
    {"mediumint", "integer"},
    {"int", "integer", "bigint"},
    {"bigint", "bigint", "numeric(20,0)"},
    {"bit", "numeric(20,0)"},
    {"float", "real"},
    {"double", "double precision"},
    {"date", "date"},
    {"datetime", "timestamp without time zone"},
    {"timestamp", "timestamp with time zone"},
    {"time", "interval"},
    {"json", "json"},
    {"uuid", "uuid"},
};

// A column of plain numeric is decimal(38,17).
constexpr Digits kPlainNumeric{.precision = 38, .scale = 17};

bool FitsNumeric(Digits digits, std::string_view value) {
  // Such columns are stored as strings.
  const bool takes_nan = digits.precision > 38 || digits.scale < 0 || digits.scale > digits.precision;
  if (value.find_first_not_of("-+.0123456789") != value.npos) return takes_nan && value == "NaN";
  const size_t point = std::min(value.find('.'), value.size()), first = std::min(value.find_first_not_of("-+0"), point);
  const size_t decimals = point == value.size() ? 0 : value.find_last_not_of('0') - point;
  return static_cast<int>(decimals) <= std::max(digits.scale, 0) &&
         static_cast<int>(point - first) <= std::max(digits.precision - digits.scale, 0);
}

// MySQL has a year 0 and may have a February 31. Other databases have more than six decimals.
bool FitsTime(const std::string& base, std::string_view value) {
  if (const size_t point = value.find('.'); point != value.npos) {
    const std::string_view decimals = value.substr(point, value.find_first_not_of("0123456789", point + 1) - point);
    if (decimals.find_last_not_of('0') > 6) return false;
  }
  if (base.starts_with("time ") || value.ends_with("infinity") || value.ends_with("BC")) return true;
  int year = 0;
  unsigned month = 0, day = 0;
  const char* const end = value.data() + value.size();
  const char* at = std::from_chars(value.data(), end, year).ptr;
  if (at != end) at = std::from_chars(at + 1, end, month).ptr;
  if (at != end) std::from_chars(at + 1, end, day);
  // The calendar repeats after 400 years.
  const std::chrono::year_month_day date{std::chrono::year(year % 400), std::chrono::month(month), std::chrono::day(day)};
  return year > 0 && date.ok() && (base == "date" || std::tuple(year, month, day) < std::tuple(294247, 1U, 10U));
}

bool FitsScalar(const std::string& type, const std::string& base, std::string_view value) {
  if (base == "numeric") return FitsNumeric(NumericDigits(type).value_or(kPlainNumeric), value);
  if (base == "interval") return !value.ends_with("infinity");
  if (base == "date" || base.starts_with("time")) return FitsTime(base, value);
  return value.find('\0') == value.npos && IsUtf8(value);
}

}  // namespace

std::string MapPostgresType(const std::string& source_type) {
  return std::ranges::count(kSharedTypes, BaseType(source_type)) > 0 ? source_type : "text";
}

std::string MapMysqlType(const std::string& source_type) {
  const std::string name = source_type.substr(0, source_type.find_first_of("( "));
  if (name == "decimal") return "numeric" + source_type.substr(name.size(), source_type.find(')') + 1 - name.size());
  if (name.ends_with("blob") || name.ends_with("binary") || name == "vector") return "bytea";
  const auto* const known = std::ranges::find(kMysqlTypes, name, &MysqlType::name);
  if (known == std::end(kMysqlTypes)) return "text";
  return std::string(source_type.find(" unsigned") == source_type.npos ? known->mapped : known->mapped_if_unsigned);
}

bool FitsColumn(const std::string& type, std::string_view value) {
  const std::string base = BaseType(type);
  if (!type.ends_with("[]")) return FitsScalar(type, base, value);
  // The text of an array begins with its bounds if they do not start at 1.
  if (!value.starts_with('{') || value.starts_with("{{")) return false;
  if (base != "numeric" && !base.starts_with("timestamp")) return true;
  // Elements of these types contain no comma.
  for (value.remove_prefix(1); value.size() > 1;) {
    const std::string_view element = value.substr(0, value.find_first_of(",}"));
    if (element != "NULL" && !FitsScalar(type, base, text::Trim(element, "\""))) return false;
    value.remove_prefix(std::min(element.size() + 1, value.size()));
  }
  return true;
}

}  // namespace tusk::databases
