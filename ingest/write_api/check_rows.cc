#include "ingest/write_api/check_rows.h"

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/files/packed_files.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/storage/rowlog/packed_row.h"
#include "sqlgateway/storage/tables/protocol_rules.h"

namespace tusk::sql::ingest {
namespace {

// A number is taken from a sequence only for a row that is moved.
bool TakesNumbers(const tables::Field& field) {
  return warehouse::FieldProperty(field, warehouse::field_property::kDefault).find("nextval") != std::string::npos;
}

// An error in one row would end the query for all, so each verdict is asked within try().
std::string CheckQuery(const tables::Metadata& table) {
  std::string columns, misfits, broken;
  for (size_t i = 0; i < table.fields.size(); ++i) {
    tables::Field field = table.fields[i];
    if (TakesNumbers(field)) warehouse::SetFieldProperty(warehouse::field_property::kDefault, "", &field);
    const std::string shown = warehouse::ShownType(field), sent = "v" + std::to_string(i);
    const Sql name = SqlName(field.name);
    const auto as_stored = [&](const std::string& value) {
      const types::Type type = warehouse::ColumnType(field);
      const std::string typed = "CAST(" + value + " AS " + shown + ")";
      return "try(CAST(" + (type.modifier < 0 ? typed : warehouse::FitCall(typed, type)) + " AS " +
             engine::EngineType(field.type) + "))";
    };
    std::string stored = warehouse::PackedValue(field, i);
    if (!shown.empty())
      stored = field.metadata.contains(std::string(warehouse::field_property::kDefault))
                   ? "CASE WHEN d" + std::to_string(i) + " THEN " + stored + " ELSE " + as_stored(sent) + " END"
                   : as_stored(sent);
    if (warehouse::SecondDigits(field) < 6) stored = warehouse::FitCall(stored, warehouse::ColumnType(field));
    columns += FormatSql(", {} AS {}", RawSql(stored), name);
    if (shown.empty()) continue;
    misfits += FormatSql(
        " WHEN {} IS NOT NULL AND {} IS NULL THEN {}", RawSql(sent), RawSql(as_stored(sent)),
        SqlString("The field " + field.name + " is " + (shown.starts_with("TUSK_") ? warehouse::TypeName(field) : shown) +
                  ", and the row has a value that is none."));
  }
  for (const tables::Constraint& check : tables::Constraints(table)) {
    broken += FormatSql(" WHEN try(({}{}) IS NOT TRUE THEN {}", RawSql(check.sql),
                        RawSql(check.refuses_null ? ") IS TRUE" : ") IS NOT FALSE"),
                        SqlString("The row violates the check " + check.name + ": " + check.sql + "."));
  }
  const auto first_of = [](const std::string& cases) {
    return cases.empty() ? "CAST(NULL AS VARCHAR)" : "CASE" + cases + " END";
  };
  return "SELECT * FROM (SELECT tusk_entry, coalesce(tusk_misfit, CASE WHEN NOT tusk_deletes THEN " + first_of(broken) +
         " END) AS problem FROM (SELECT n AS tusk_entry, change = " +
         std::to_string(static_cast<int>(rowlog::RowChange::kDelete)) + " AS tusk_deletes, " + first_of(misfits) +
         " AS tusk_misfit" + columns + " FROM tusk_packed_rows())) WHERE problem IS NOT NULL";
}

Result<RowErrors> ReadProblems(engine::Engine& engine, const std::string& query) {
  TUSK_ASSIGN(const auto rows, engine.Run(query));
  RowErrors errors;
  while (true) {
    TUSK_ASSIGN(const size_t count, rows->Next());
    if (count == 0) return errors;
    for (size_t row = 0; row < count; ++row)
      errors[std::stoull(rows->Text(row, 0).value_or("0"))] = rows->Text(row, 1).value_or("");
  }
}

}  // namespace

Status TryDefaults(engine::Engine& engine, Schema* schema) {
  TUSK_TRY(warehouse::CheckExpressions(engine, schema->metadata));
  for (size_t i = 0; i < schema->row.children.size(); ++i) {
    Column& column = schema->row.children[i];
    if (column.default_sql.empty() || TakesNumbers(schema->metadata.fields[i])) continue;
    const auto alone = std::make_shared<tables::Snapshot>();
    alone->metadata.fields = {schema->metadata.fields[i]};
    alone->metadata.partition_columns = schema->metadata.partition_columns;
    const Status tried = engine.Execute("SELECT " + warehouse::FittedColumns({{"", schema->metadata.name, 1, ""}, alone}, {""}));
    if (!tried.ok())
      column.default_problem =
          "The row has no value for " + column.path + ", and the default fails: " + FromStatus(tried).message + ".";
  }
  return OkStatus();
}

Result<RowErrors> CheckRows(engine::Engine& engine, const tables::Metadata& table, std::string_view entries) {
  TUSK_TRY(warehouse::CheckExpressions(engine, table));
  engine::PackedRows rows{.next = [&entries] { return std::exchange(entries, {}); }};
  for (const tables::Field& field : table.fields) rows.types.push_back(warehouse::PackedType(field));
  engine.UseRows(std::move(rows));
  auto errors = ReadProblems(engine, CheckQuery(table));
  engine.UseRows({});
  return errors;
}

}  // namespace tusk::sql::ingest
