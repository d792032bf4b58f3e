// The options with which declared columns refuse what inferred ones do: `strict_types` and `strict_fields`.
//
// Thread: pure functions.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "sqlgateway/storage/files/file_options.h"
#include "sqlgateway/values/protocol/sql_error.h"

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

inline Status CheckStrictColumns(const OptionList& options, size_t columns) {
  const auto option = std::ranges::find(options, kStrictTypesOption, &OptionList::value_type::first);
  if (option == options.end() || !IsListOfColumnNumbers(option->second)) return OkStatus();
  std::vector<std::string> unknown = ParseNameList(option->second);
  for (size_t number = 1; number <= columns; ++number) std::erase(unknown, std::to_string(number));
  if (unknown.empty()) return OkStatus();
  return Refuse(sqlstate::kInvalidParameter,
                "strict_types names the column " + unknown.front() + ", which the table does not have",
                "Write true, false, or column numbers from 1 to " + std::to_string(columns) + ".");
}

// The user counts the declared columns. A scan counts only those whose values are stored in the files.
template <class Column>
void RenumberStrictColumns(const std::vector<Column>& declared, const std::vector<Column>& stored, OptionList* options) {
  const auto option = std::ranges::find(*options, kStrictTypesOption, &OptionList::value_type::first);
  if (option == options->end() || !IsListOfColumnNumbers(option->second)) return;
  std::string numbers;
  for (size_t i = 0; i < stored.size(); ++i) {
    const auto column = std::ranges::find(declared, stored[i].name, &Column::name);
    if (HasStrictType(*options, static_cast<size_t>(column - declared.begin())))
      numbers += (numbers.empty() ? "" : ",") + std::to_string(i + 1);
  }
  option->second = numbers.empty() ? "false" : numbers;
}

inline bool HasStrictFields(const OptionList& options) {
  const auto option = std::ranges::find(options, kStrictFieldsOption, &OptionList::value_type::first);
  return option != options.end() && ParseBooleanOption(option->first, option->second).value();
}

}  // namespace tusk::sql::files
