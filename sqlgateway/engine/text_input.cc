#include "sqlgateway/engine/text_input.h"

#include <utility>

#include "sqlgateway/dialect/bytea_literal.h"
#include "sqlgateway/dialect/literals.h"

namespace tusk::sql::engine {
namespace {

// Quotes the beginning of a text for a message, without cutting a UTF-8 character in two.
std::string QuoteBadInput(std::string_view text) {
  size_t shown = 200;
  while (shown < text.size() && (text[shown] & 0xC0) == 0x80) ++shown;
  return "\"" + std::string(text.substr(0, shown)) + "\"";
}

}  // namespace

Result<std::string> ByteaFromText(std::string_view text) {
  if (auto bytes = dialect::ParseBytea(text)) return std::move(*bytes);
  if (text.starts_with("\\x")) {
    return ToStatus({std::string(sqlstate::kInvalidParameter), "invalid hexadecimal data for type bytea: " + QuoteBadInput(text),
                     "", "Write \\x once, followed by two hexadecimal digits for each byte."});
  }
  return ToStatus({std::string(sqlstate::kInvalidText), "invalid input syntax for type bytea: " + QuoteBadInput(text), "",
                   "A backslash must be followed by another backslash or by three octal digits."});
}

Result<duckdb::interval_t> IntervalFromText(std::string_view text) {
  const auto parts = dialect::ParseInterval(text, -1);
  if (!parts)
    return ToStatus({std::string(sqlstate::kInvalidDatetime), "invalid input syntax for type interval: " + QuoteBadInput(text)});
  duckdb::interval_t interval;
  interval.months = static_cast<int32_t>(parts->months);
  interval.days = static_cast<int32_t>(parts->days);
  interval.micros = parts->microseconds;
  return interval;
}

}  // namespace tusk::sql::engine
