#include "sqlgateway/language/hive/field_text.h"

#include <algorithm>

#include "common/text/ascii.h"
#include "sqlgateway/language/hive/number_functions.h"
#include "sqlgateway/values/strings/binary_strings.h"

namespace tusk::sql::hive {

std::optional<int64_t> IntegerOfField(std::string_view field) {
  return text::Trim(field).size() == field.size() ? ParseInteger(field) : std::nullopt;
}

std::optional<bool> BooleanOfField(std::string_view field) {
  if (text::EqualsIgnoreCase(field, "true")) return true;
  return text::EqualsIgnoreCase(field, "false") ? std::optional(false) : std::nullopt;
}

std::string BytesOfField(std::string_view field) {
  const auto is_digit = [](char c) { return text::IsDigit(c) || text::ToLower(c) != text::ToUpper(c) || c == '+' || c == '/'; };
  const std::string_view digits = field.substr(0, field.find('='));
  const std::string padded = std::string(digits).append((4 - digits.size() % 4) % 4, '=');
  if (digits.size() % 4 == 1 || !std::ranges::all_of(digits, is_digit) || (field != digits && field != padded))
    return std::string(field);
  auto bytes = strings::Decode(padded, "base64");
  return bytes.ok() ? std::move(*bytes) : std::string(field);
}

}  // namespace tusk::sql::hive
