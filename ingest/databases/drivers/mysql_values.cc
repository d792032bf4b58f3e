#include "ingest/databases/drivers/mysql_values.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "common/text/ascii.h"
#include "ingest/databases/drivers/type_mapping.h"

namespace tusk::databases {
namespace {

std::string_view WithoutFinalZeros(std::string_view time) {
  if (time.find('.') == time.npos) return time;
  time = time.substr(0, time.find_last_not_of('0') + 1);
  return time.ends_with('.') ? time.substr(0, time.size() - 1) : time;
}

bool IsZeroDate(std::string_view value) {
  return value.size() >= 10 && (value.substr(5, 2) == "00" || value.substr(8, 2) == "00");
}

}  // namespace

MysqlConversion ChooseMysqlConversion(const Column& column) {
  const std::string mapped = MapMysqlType(column.source_type);
  if (mapped == "bytea" || column.type == "bytea") return MysqlConversion::kBytes;
  if (mapped == "real") return MysqlConversion::kFloat;
  if (column.type == "date") return MysqlConversion::kDate;
  if (column.type == "timestamp without time zone") return MysqlConversion::kTimestamp;
  if (column.type == "timestamp with time zone") return MysqlConversion::kTimestampInUtc;
  if (column.type == "interval") return MysqlConversion::kTime;
  return IsIntegerType(column.type) || column.type.starts_with("numeric") ? MysqlConversion::kNumber : MysqlConversion::kNone;
}

std::string MysqlExpression(const Column& column, const std::string& name) {
  // The server writes a float with only six digits, and rounds a double(m,d) to d decimals.
  if (column.source_type.starts_with("float") || column.source_type.starts_with("double")) return name + " * 1e0";
  if (column.source_type.starts_with("bit")) return "CAST(" + name + " AS UNSIGNED)";
  return column.source_type == "geometry" ? "ST_AsText(" + name + ")" : name;
}

Field ConvertMysqlValue(MysqlConversion conversion, std::string_view value, std::string& buffer) {
  switch (conversion) {
    case MysqlConversion::kNone: return value;
    case MysqlConversion::kNumber:
      // These zeros come from ZEROFILL.
      while (value.size() > 1 && value[0] == '0' && text::IsDigit(value[1])) value.remove_prefix(1);
      return value;
    case MysqlConversion::kFloat: {
      double wide = 0;
      if (std::from_chars(value.data(), value.data() + value.size(), wide).ec != std::errc()) return value;
      std::array<char, 32> digits{};
      return buffer.assign(digits.data(), std::to_chars(digits.begin(), digits.end(), static_cast<float>(wide)).ptr);
    }
    case MysqlConversion::kBytes:
      buffer.clear();
      AppendByteaText(value, buffer);
      return buffer;
    case MysqlConversion::kTime: return WithoutFinalZeros(value);
    case MysqlConversion::kDate:
    case MysqlConversion::kTimestamp:
    case MysqlConversion::kTimestampInUtc: break;
  }
  if (IsZeroDate(value)) return std::nullopt;
  if (conversion != MysqlConversion::kTimestampInUtc) return WithoutFinalZeros(value);
  return buffer.assign(WithoutFinalZeros(value)).append("+00");
}

}  // namespace tusk::databases
