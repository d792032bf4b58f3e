#include "sqlgateway/execution/warehouse/rows/row_conditions.h"

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/names/dependencies.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/partitions.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::warehouse {

Result<types::Type> DeclaredColumnType(Context& context, const tables::Field& field) {
  tables::Metadata alone;
  alone.fields = {field};
  TUSK_ASSIGN(const std::vector<types::Field> columns, ColumnsOf(context, alone));
  return columns.front().type;
}

Result<std::string> AnalyzeCondition(Context& context, const std::string& text, const std::vector<types::Field>& columns) {
  TUSK_ASSIGN(analyzer::Expression condition, AnalyzeExpression(context, text, columns));
  if (condition.type.Is(types::oid::kBool)) return condition.sql;
  if (!condition.type.Is(types::oid::kUnknown) && !context.has_loose_types) {
    const std::string refusal = "argument of CHECK must be type boolean, not type " + types::DisplayName(condition.type);
    if (!context.falls_back_to_loose_types) return Refuse(sqlstate::kDatatypeMismatch, refusal);
    WarnOfLooseTypes(context, refusal);
  }
  TUSK_ASSIGN(condition, AnalyzeExpression(context, text, columns, types::Type{types::oid::kBool}));
  return condition.sql;
}

Result<std::string> UserTypeCondition(Context& context, const tables::Field& field) {
  const UserTypeUse use = UserTypeOf(field).value();
  const Sql column = dialect::ShortSqlName(field.name);
  const std::string cast =
      FormatSql("CAST({} AS {}{})", column, RawSql(QualifiedName(use.name)), RawSql(use.is_array ? "[]" : ""));
  TUSK_ASSIGN(const analyzer::Expression checked, AnalyzeExpression(context, cast, {{field.name, ColumnType(field)}}));
  return FormatSql("(({}) IS NULL) = ({} IS NULL)", RawSql(checked.sql), SqlName(field.name));
}

Result<std::vector<std::string>> RowConditionsOf(Context& context, const Target& target) {
  std::vector<std::string> conditions;
  for (const tables::Field& field : target.snapshot->metadata.fields) {
    if (!UserTypeOf(field)) continue;
    TUSK_ASSIGN(conditions.emplace_back(), UserTypeCondition(context, field));
  }
  const std::optional<dialect::Name> parent_name = PartitionParentOf(target.snapshot->metadata);
  if (!parent_name) return conditions;
  TUSK_ASSIGN(const auto parent, context.names.FindEvenUnreadable(*parent_name));
  if (!parent || !parent->is_table()) return conditions;
  TUSK_ASSIGN(const auto snapshot, context.names.SnapshotEvenUnreadable(*parent));
  if (!HasAttachedPartitions(snapshot->metadata)) return conditions;
  TUSK_ASSIGN(const std::string fits,
              PartitionCondition(context, snapshot->metadata, {target.relation.schema, target.relation.name}));
  const SqlError error{std::string(sqlstate::kCheck),
                       "new row for relation \"" + target.relation.name + "\" violates partition constraint"};
  if (!fits.empty())
    conditions.push_back(
        FormatSql("CASE WHEN {} THEN true ELSE CAST(error({}) AS BOOLEAN) END", RawSql(fits), SqlString(EncodeSqlError(error))));
  return conditions;
}

}  // namespace tusk::sql::warehouse
