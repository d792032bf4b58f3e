#include "sqlgateway/language/hive/partition_value.h"

#include "common/java/float_text.h"
#include "common/text/ascii.h"
#include "common/text/calendar.h"
#include "sqlgateway/language/hive/number_functions.h"
#include "sqlgateway/language/hive/storage.h"
#include "sqlgateway/language/hive/time_text.h"
#include "sqlgateway/values/types/number_text.h"

namespace tusk::sql::hive {

std::optional<std::string> CanonicalPartitionText(const Type& type, std::string_view text) {
  if (type.IsFloating()) {
    const auto number = ParseDouble(text);
    if (!number) return std::nullopt;
    return type.Is(kFloat) && std::abs(*number) < 3e38 ? java::FloatText(static_cast<float>(*number)) : java::FloatText(*number);
  }
  if (type.IsNumber()) {
    const auto number = ParseDecimal(text);
    if (!number || types::TrimScale(*number).scale() > type.scale) return std::nullopt;
    return types::NumericToText(types::TrimScale(*number));
  }
  if (type.IsTime()) {
    const auto micros = ParseTimestamp(text);
    if (!micros) return std::nullopt;
    if (type.Is(kDate)) return text::FormatDate(text::DayOf(*micros));
    std::string written = text::FormatDatetime(*micros, ' ');
    written.resize(written.find_last_not_of('0') + 1);
    if (written.ends_with('.')) written.pop_back();
    return written;
  }
  if (type.Is(kBoolean)) {
    const std::string word = text::ToLower(text);
    return word == "true" || word == "false" ? std::optional(word) : std::nullopt;
  }
  return std::string(type.Is(kChar) ? text.substr(0, text.find_last_not_of(' ') + 1) : text);
}

bool PartitionValueMatches(const Type& type, const std::optional<std::string>& value, std::string_view comparison,
                           const std::optional<std::string>& wanted) {
  if (comparison == "=") return value == wanted;
  if (comparison == "<>") return value != wanted && (value || type.IsText());
  if (!wanted || (!value && !type.IsText())) return false;
  int order = value.value_or(std::string(kDefaultPartition)).compare(*wanted);
  if (type.IsNumber()) {
    const auto left = ParseDecimal(*value), right = ParseDecimal(*wanted);
    if (!left || !right) return false;
    order = types::Compare(*left, *right);
  }
  return order == 0 ? comparison.ends_with('=') : comparison.starts_with(order < 0 ? '<' : '>');
}

}  // namespace tusk::sql::hive
