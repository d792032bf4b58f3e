#include "sqlgateway/storage/tables/added_columns.h"

#include <algorithm>

#include "common/text/ascii.h"

namespace tusk::sql::tables {

std::string UnusedSuffix(const Metadata& table, std::initializer_list<std::string_view> names) {
  std::string suffix;
  const auto is_taken = [&](std::string_view name) {
    const std::string whole = std::string(name) + suffix;
    return std::ranges::any_of(table.fields, [&whole](const Field& field) { return text::EqualsIgnoreCase(field.name, whole); });
  };
  while (std::ranges::any_of(names, is_taken)) suffix += '_';
  return suffix;
}

PlaceColumns PlaceColumnsOf(const Metadata& table) {
  const PlaceColumns usual;
  const std::string suffix = UnusedSuffix(table, {usual.file, usual.row});
  return {usual.file + suffix, usual.row + suffix};
}

}  // namespace tusk::sql::tables
