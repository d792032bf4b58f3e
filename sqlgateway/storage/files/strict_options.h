// The options with which declared columns refuse what inferred ones do: `strict_types` and `strict_fields`.
//
// Thread: pure functions.
#pragma once

#include <algorithm>
#include <string>

#include "sqlgateway/storage/files/file_options.h"

namespace tusk::sql::files {

inline constexpr char kStrictTypesOption[] = "strict_types", kStrictFieldsOption[] = "strict_fields";

inline bool IsListOfColumnNumbers(const std::string& value) {
  return !value.empty() && value.find_first_not_of("0123456789, ") == std::string::npos;
}

// These take options that ParseFileOptions has accepted. `column` counts from 0.
inline bool HasStrictType(const OptionList& options, size_t column) {
  const auto option = std::ranges::find(options, kStrictTypesOption, &OptionList::value_type::first);
  if (option == options.end()) return false;
  if (!IsListOfColumnNumbers(option->second)) return ParseBooleanOption(option->first, option->second).value();
  return std::ranges::count(ParseNameList(option->second), std::to_string(column + 1)) > 0;
}

inline bool HasStrictFields(const OptionList& options) {
  const auto option = std::ranges::find(options, kStrictFieldsOption, &OptionList::value_type::first);
  return option != options.end() && ParseBooleanOption(option->first, option->second).value();
}

}  // namespace tusk::sql::files
