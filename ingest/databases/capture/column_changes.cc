#include "ingest/databases/capture/column_changes.h"

#include <algorithm>

#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::databases::capture {

namespace tables = sql::tables;
namespace warehouse = sql::warehouse;

namespace {

// Fails instead of rounding. Text holds every value, so only the other conversions are tried backward.
std::string ConvertedValue(const std::string& value, const tables::Field& from, const tables::Field& to) {
  std::string converted = warehouse::FitCall(value, warehouse::ColumnType(to));
  if (to.type == "string" && from.type != "string") return converted;
  return FormatSql("CASE WHEN {} IS NOT DISTINCT FROM {} THEN {} ELSE error({} || CAST({} AS VARCHAR)) END",
                   RawSql(warehouse::FitCall(converted, warehouse::ColumnType(from))),
                   RawSql(warehouse::FitCall(value, warehouse::ColumnType(from))), RawSql(converted),
                   SqlString("the new type of column \"" + to.name + "\" would change the value "), RawSql(value));
}

// Returns null for a new column.
const tables::Field* OriginOf(const SourceColumn& column, TableColumns before) {
  const auto same_id = std::ranges::find(before.of_source, column.id, &SourceColumn::id);
  const bool goes_by_name = column.id == 0 || before.of_source.empty();
  if (!goes_by_name && same_id == before.of_source.end()) return nullptr;
  const auto field = std::ranges::find(before.fields, goes_by_name ? column.name : same_id->name, &tables::Field::name);
  return field == before.fields.end() ? nullptr : &*field;
}

std::string InitialValueOf(const tables::Field& field, const InitialValues& initial, const std::string& is_current) {
  if (!initial.contains(field.name)) return "NULL";
  return FormatSql("CASE WHEN {} THEN tusk_input({}, {}) END", RawSql(is_current), SqlString(initial.at(field.name)),
                   SqlString(sql::types::TypeText(warehouse::ColumnType(field))));
}

}  // namespace

bool HaveSameType(const tables::Field& a, const tables::Field& b) {
  return a.type == b.type && warehouse::TypeName(a) == warehouse::TypeName(b) &&
         warehouse::ShownType(a) == warehouse::ShownType(b);
}

ColumnChanges PlanColumnChanges(TableColumns before, TableColumns after, const InitialValues& initial,
                                const std::string& is_current) {
  ColumnChanges changes{.fields = after.fields};
  for (size_t i = 0; i < after.fields.size(); ++i) {
    const tables::Field& field = after.fields[i];
    const tables::Field* const origin = OriginOf(after.of_source.at(i), before);
    changes.changes_enum_type.push_back(origin != nullptr && warehouse::UserTypeOf(*origin) != warehouse::UserTypeOf(field));
    if (origin == nullptr) {
      changes.values.push_back(InitialValueOf(field, initial, is_current));
      changes.needs_rewrite |= initial.contains(field.name);
      continue;
    }
    const bool keeps_type = HaveSameType(*origin, field);
    const std::string value = FormatSql("r.{}", SqlName(origin->name));
    // In MySQL, whose columns have no ids, a text that becomes binary keeps its bytes.
    const bool is_encoded = after.of_source[i].id == 0 && origin->type == "string" && field.type == "binary";
    changes.values.push_back(keeps_type   ? value
                             : is_encoded ? "encode(CAST(" + value + " AS VARCHAR))"
                                          : ConvertedValue(value, *origin, field));
    changes.new_names[origin->name] = field.name;
    changes.needs_rewrite |= !keeps_type || origin->name != field.name;
    if (!keeps_type) continue;
    changes.fields[i].metadata = origin->metadata;
    warehouse::SetUserType(warehouse::UserTypeOf(field), &changes.fields[i]);
  }
  changes.needs_rewrite |= changes.new_names.size() < before.fields.size();
  return changes;
}

}  // namespace tusk::databases::capture
