#include "sqlgateway/server/worker/system/view_columns.h"

#include <charconv>

#include "sqlgateway/execution/warehouse/files/file_tables.h"

namespace tusk::sql::worker {
namespace {

std::string ColumnOptionName(const std::string& property, size_t index) { return property + "." + std::to_string(index + 1); }

std::string ColumnOption(const catalog::Definition& definition, const std::string& property, size_t index) {
  if (definition.kind != catalog::Definition::Kind::kView) return "";
  const std::string wanted = ColumnOptionName(property, index);
  for (const auto& [name, value] : definition.options) {
    if (name == wanted) return value;
  }
  return "";
}

}  // namespace

void AddViewColumn(const std::string& name, const types::Type& type, catalog::Definition* view) {
  const size_t index = view->columns.size();
  view->columns.push_back({name, types::EngineTypeOf(type)});
  const std::string text = types::TypeText(type);
  if (text != types::TypeText(DefinedColumnType(*view, index))) view->options.emplace_back(ColumnOptionName("type", index), text);
  if (!type.user) return;
  const bool is_array = type.dimensions > types::TypeOf(type.user).dimensions;
  view->options.emplace_back(ColumnOptionName("user_type", index),
                             std::to_string(is_array ? type.user->array_oid : type.user->oid));
}

types::Type DefinedColumnType(const catalog::Definition& definition, size_t index) {
  if (const auto type = types::ParseTypeText(ColumnOption(definition, "type", index))) return *type;
  return warehouse::TypeOfDefinedColumn(definition, definition.columns[index]);
}

std::optional<uint32_t> DefinedUserTypeOid(const catalog::Definition& definition, size_t index) {
  const std::string text = ColumnOption(definition, "user_type", index);
  uint32_t oid = 0;
  std::from_chars(text.data(), text.data() + text.size(), oid);
  return oid == 0 ? std::nullopt : std::optional(oid);
}

}  // namespace tusk::sql::worker
