#include "ingest/databases/capture/history.h"

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/changed_rows.h"
#include "sqlgateway/execution/warehouse/data_files.h"

namespace tusk::databases::capture {
namespace {

constexpr size_t kHistoryTimeColumns = 2;

std::string OpenVersions(Workspace& workspace, const warehouse::Target& history) {
  return "(SELECT * FROM " + warehouse::StoredRows(workspace.context(), history, history.snapshot->files) +
         " WHERE valid_to IS NULL)";
}

// The query returns the columns of warehouse::ChangedRows, by position.
Status StoreVersions(Workspace& workspace, const warehouse::Target& history, const std::string& select) {
  const std::string names = std::string(warehouse::kOldFileColumn) + ", " + std::string(warehouse::kOldRowColumn) + ", " +
                            std::string(warehouse::kKindColumn) + ", " + warehouse::ColumnList(history.snapshot->metadata);
  TUSK_ASSIGN(const std::string rows, workspace.Keep("versions", "SELECT * FROM (" + select + ") AS v(" + names + ")"));
  // A version that ends differs from before only in its last column.
  std::string old_values = warehouse::ColumnList(history.snapshot->metadata);
  old_values.insert(old_values.rfind(' '), " CAST(NULL AS TIMESTAMPTZ) AS");
  return workspace.StoreChangedRows(history, rows, old_values);
}

Status StoreChangedVersions(Workspace& workspace, const warehouse::Target& history, const StagedChanges& staged) {
  TUSK_ASSIGN(const std::string old_rows, staged.FindOldRows(true, ", r.valid_from AS began"));
  // An update that leaves all values as they are begins no version.
  std::string old_values, new_values, is_same = "s.role = 'c' AND s.began = s.closed AND o.tusk_file IS NOT NULL";
  for (size_t i = 0; i + kHistoryTimeColumns < history.snapshot->metadata.fields.size(); ++i) {
    old_values += ", o.c" + std::to_string(i);
    new_values += ", " + staged.NewValue(i);
    const tables::Field& field = history.snapshot->metadata.fields[i];
    is_same +=
        " AND " + IdentityOf(field, staged.NewValue(i)) + " IS NOT DISTINCT FROM " + IdentityOf(field, "o.c" + std::to_string(i));
  }
  const std::string from =
      " FROM " + staged.rows() + " AS s LEFT JOIN " + old_rows + " AS o USING (entry) WHERE (" + is_same + ") IS NOT TRUE AND ";
  return StoreVersions(workspace, history,
                       "SELECT o.tusk_file, o.file_row_number, CASE WHEN o.began < s.closed THEN 'u' ELSE 'd' END" + old_values +
                           ", o.began, s.closed" + from +
                           "s.role <> 'v' AND o.tusk_file IS NOT NULL UNION ALL SELECT NULL, NULL, 'i'" + new_values +
                           ", s.began, s.ended" + from + "s.role <> 'd'");
}

}  // namespace

TableName HistoryNameOf(const TableName& table) { return {table.schema, table.name + "_history"}; }

std::vector<SourceColumn> HistoryColumnsOf(std::vector<SourceColumn> columns) {
  for (const char* name : {"valid_from", "valid_to"}) columns.push_back({name, "timestamp with time zone"});
  return columns;
}

Status ApplyToHistory(Workspace& workspace, const warehouse::Target& history, const StagedChanges& staged) {
  return staged.ApplyTo(history, "valid_to IS NULL", [&workspace](const warehouse::Target& now, const StagedChanges& part) {
    return StoreChangedVersions(workspace, now, part);
  });
}

Status AlignHistory(Workspace& workspace, const warehouse::Target& history, const warehouse::Target& table, int64_t time_us) {
  const std::string time = "CAST('" + TimestampText(time_us) + "' AS TIMESTAMPTZ)",
                    columns = warehouse::ColumnList(table.snapshot->metadata),
                    rows = warehouse::StoredRows(workspace.context(), table, table.snapshot->files);
  if (history.snapshot->files.empty()) {
    TUSK_ASSIGN(warehouse::Written written,
                warehouse::WriteDataFiles(
                    workspace.context(), history,
                    "SELECT " + columns + ", " + time + " AS valid_from, CAST(NULL AS TIMESTAMPTZ) AS valid_to FROM " + rows));
    warehouse::AddChange(workspace.context(), history, std::move(written), {}, kSubscriptionOperation);
    return OkStatus();
  }
  std::string values, identities, same_row = "o.\"tusk copy\" = n.\"tusk copy\"";
  for (const tables::Field& field : table.snapshot->metadata.fields) {
    const SqlArgument name = SqlName(field.name);
    values += FormatSql(", CASE WHEN o.tusk_file IS NULL THEN n.{} ELSE o.{} END", name, name);
    identities += (identities.empty() ? "" : ", ") + IdentityOf(field, name.sql());
    same_row += " AND " + IdentityOf(field, FormatSql("o.{}", name)) + " IS NOT DISTINCT FROM " +
                IdentityOf(field, FormatSql("n.{}", name));
  }
  const std::string numbered = "(SELECT *, row_number() OVER (PARTITION BY " + identities + ") AS \"tusk copy\" FROM ";
  return StoreVersions(workspace, history,
                       "SELECT o.tusk_file, o.file_row_number, CASE WHEN o.tusk_file IS NULL THEN 'i' WHEN o.valid_from < " +
                           time + " THEN 'u' ELSE 'd' END" + values + ", coalesce(o.valid_from, " + time +
                           "), CASE WHEN o.tusk_file IS NOT NULL THEN " + time + " END FROM " + numbered +
                           OpenVersions(workspace, history) + ") AS o FULL JOIN " + numbered + rows + ") AS n ON " + same_row +
                           " WHERE o.tusk_file IS NULL OR n.tusk_file IS NULL");
}

}  // namespace tusk::databases::capture
