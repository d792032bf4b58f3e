#include "sqlgateway/dialect/literals.h"

#include <algorithm>
#include <vector>

#include "common/text/ascii.h"
#include "sqlgateway/dialect/bytea_literal.h"
#include "sqlgateway/dialect/writer.h"

namespace tusk::sql::dialect {
namespace {

std::string LowerTrimmed(std::string_view text) { return text::ToLower(text::Trim(text)); }

std::optional<std::string> BooleanLiteral(const std::string& word) {
  if (word.empty()) return std::nullopt;
  const auto begins = [&](std::string_view full) { return full.starts_with(word); };
  if (begins("true") || begins("yes") || word == "on" || word == "1") return "true";
  if (begins("false") || begins("no") || word == "off" || word == "of" || word == "0") return "false";
  return std::nullopt;
}

std::optional<std::string> ByteaLiteral(std::string_view text) {
  constexpr std::string_view kHex = "0123456789abcdef";
  const std::optional<std::string> bytes = ParseBytea(text);
  if (!bytes) return std::nullopt;
  std::string digits;
  for (const char byte : *bytes) digits.append({kHex[static_cast<uint8_t>(byte) >> 4], kHex[byte & 15]});
  return "unhex('" + digits + "')";
}

}  // namespace

bool IsDecimal(std::string_view text) {
  if (text.starts_with('-') || text.starts_with('+')) text.remove_prefix(1);
  const auto digits = std::count_if(text.begin(), text.end(), [](char c) { return c >= '0' && c <= '9'; });
  const auto points = std::count(text.begin(), text.end(), '.');
  constexpr int kMaxDigits = 38;
  return digits > 0 && digits <= kMaxDigits && points <= 1 && static_cast<size_t>(digits + points) == text.size();
}

std::optional<std::string> LiteralForDuck(std::string_view type, std::string_view text, int modifier) {
  const std::string word = LowerTrimmed(text);
  if (type == "bool") return BooleanLiteral(word);
  if (type == "bytea") return ByteaLiteral(text);
  if (type == "numeric" && modifier < 0 && IsDecimal(word)) return word.starts_with('+') ? word.substr(1) : word;
  if (type == "int2vector" || type == "oidvector") {
    std::string numbers = word;
    std::replace(numbers.begin(), numbers.end(), ' ', ',');
    if (numbers.find_first_not_of("0123456789,") != std::string::npos) return std::nullopt;
    return "CAST([" + numbers + "] AS " + (type == "int2vector" ? "SMALLINT[])" : "UINTEGER[])");
  }
  if (type == "interval") {
    const std::optional<IntervalParts> parts = ParseInterval(text, modifier);
    if (!parts) return std::nullopt;
    std::string units;
    const auto add = [&units](int64_t count, std::string_view unit) {
      if (count != 0) units += (units.empty() ? "" : " ") + std::to_string(count) + std::string(unit);
    };
    add(parts->months, " months");
    add(parts->days, " days");
    add(parts->microseconds, " microseconds");
    return "INTERVAL '" + (units.empty() ? "0 days" : units) + "'";
  }
  if (type == "date" || type == "timestamp" || type == "timestamptz") {
    const std::string duck = type == "date" ? "DATE" : type == "timestamp" ? "TIMESTAMP" : "TIMESTAMP WITH TIME ZONE";
    if (word == "now") return "CAST(now() AS " + duck + ")";
    if (word == "today") return "CAST(current_date AS " + duck + ")";
    if (word == "yesterday") return "CAST(current_date - 1 AS " + duck + ")";
    if (word == "tomorrow") return "CAST(current_date + 1 AS " + duck + ")";
    const std::optional<std::string> iso = IsoDate(text);
    if (iso) return "CAST('" + *iso + "' AS " + duck + ")";
  }
  return std::nullopt;
}

}  // namespace tusk::sql::dialect
