#include "sqlgateway/language/analyzer/definitions.h"

#include <utility>

#include "common/text/sql_template.h"
#include "sqlgateway/language/analyzer/analyzer.h"
#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/from_items.h"
#include "sqlgateway/language/analyzer/padding.h"
#include "sqlgateway/language/analyzer/sql_functions.h"

namespace tusk::sql::analyzer {
namespace {

// Returns the type in which a table holds the values.
types::Type StorageTypeOf(types::Type type) {
  if (type.oid == types::oid::kJsonb) type.oid = types::oid::kJson;
  if (HasOwnPadding(type)) type.oid = types::oid::kText;
  if (type.oid == types::oid::kNumeric && type.modifier < 0 && type.engine_type.empty())
    type.modifier = types::NumericModifier(38, 17);
  for (types::Field& field : type.fields) field.type = StorageTypeOf(field.type);
  return type;
}

}  // namespace

Result<Value> AnalyzeRowExpression(Scope& scope, const std::string& text, const std::vector<types::Field>& columns,
                                   const std::optional<types::Type>& target, const std::string& alias) {
  std::vector<Column> values;
  for (const types::Field& column : columns) {
    // Files hold values of these types as strings, and the expression may be evaluated on those.
    const char category = CategoryOf(types::ElementOf(column.type));
    const bool is_stored_as_string = (category == 'U' && column.type.oid != types::oid::kBytea) || category == 'T' ||
                                     column.type.oid == types::oid::kTime || column.type.oid == types::oid::kTimeTz ||
                                     types::EngineTypeOf(StorageTypeOf(column.type)).starts_with("TUSK_NUMERIC");
    const Sql name = alias.empty() ? SqlName(column.name) : SqlName(alias, column.name);
    values.push_back(
        {column.name, ReadStored(is_stored_as_string
                                     ? FormatSql("CAST({} AS {})", name, RawSql(types::EngineTypeOf(StorageTypeOf(column.type))))
                                     : name.sql(),
                                 column.type)});
  }
  const bool allowed_subqueries = std::exchange(scope.analysis.allows_subqueries, false);
  TUSK_ASSIGN(Value value, AnalyzeStoredExpression(scope, text, values));
  scope.analysis.allows_subqueries = allowed_subqueries;
  return target ? CoerceForColumn(scope, std::move(value), {"", *target}) : value;
}

Result<dialect::ColumnDefinition> ColumnDefinitionOf(std::string name, const types::Type& type) {
  types::Type base = types::BaseOf(type);
  base.user = nullptr;
  dialect::ColumnDefinition column{.name = std::move(name), .type = types::EngineTypeOf(StorageTypeOf(base)), .resolved = type};
  const bool is_implied = base.oid == types::oid::kRecord || !base.engine_type.empty() ||
                          (base.oid != types::oid::kOid && !(base.oid == types::oid::kNumeric && base.modifier < 0) &&
                           types::TypeText(types::FromEngineType(column.type)) == types::TypeText(base));
  if (is_implied) return column;
  // Tables spell these two as PostgreSQL shows them.
  column.type_name = types::TypeText(base);
  if (base.oid == types::oid::kChar) column.type_name.replace(0, 4, "\"char\"");
  if (base.oid == types::oid::kBpchar && base.modifier >= 0) column.type_name.erase(0, 2);
  return column;
}

}  // namespace tusk::sql::analyzer
