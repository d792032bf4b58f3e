#include "ingest/databases/capture/history.h"

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/files/deletion_vectors.h"
#include "sqlgateway/execution/warehouse/rows/changed_rows.h"

namespace tusk::databases::capture {
namespace {

constexpr size_t kHistoryTimeColumns = 2;

std::string HistoryTime(int64_t time_us) { return FormatSql("CAST({} AS TIMESTAMPTZ)", SqlString(TimestampText(time_us))); }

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

// Rows are compared by a digest, because joining wide rows themselves needs much memory. Equal rows are numbered.
std::string RowDigests(const tables::Metadata& metadata, const std::string& from) {
  std::string texts;
  for (const tables::Field& field : metadata.fields) {
    const Sql name = SqlName(field.name);
    texts += FormatSql("strlen(CAST({} AS VARCHAR)), ':', CAST({} AS VARCHAR), ", name, name);
  }
  return FormatSql(
      "(SELECT *, row_number() OVER (PARTITION BY digest) AS number FROM (SELECT tusk_file, file_row_number, "
      "unhex(sha256(concat({}''))) AS digest FROM {}))",
      RawSql(texts), RawSql(from));
}

// Returns the table's files that have rows among `places`.
Result<std::vector<std::vector<tables::DataFile>>> FileGroups(Workspace& workspace, const warehouse::Target& table,
                                                              const std::string& places) {
  TUSK_ASSIGN(const auto counts,
              warehouse::ReadAllRows(workspace.context(), "SELECT tusk_file, count(*) FROM " + places + " GROUP BY 1"));
  std::map<std::string, size_t> rows_by_url;
  for (const auto& row : counts) rows_by_url[row.at(0).value_or("")] = std::stoull(row.at(1).value_or("0"));
  const auto rows_of = [&](const tables::DataFile& file) { return rows_by_url[warehouse::UrlOfFile(table, file)]; };
  std::vector<tables::DataFile> files = table.snapshot->files;
  std::erase_if(files, [&](const tables::DataFile& file) { return rows_of(file) == 0; });
  return GroupsOfFewRows(files, rows_of);
}

// `list` selects the columns for StoreVersions from those rows of `table` that are among `places`.
Status StoreVersionsOf(Workspace& workspace, const warehouse::Target& history, const warehouse::Target& table,
                       const std::string& places, const std::string& list) {
  TUSK_ASSIGN(const auto groups, FileGroups(workspace, table, places));
  for (const std::vector<tables::DataFile>& files : groups) {
    std::vector<std::string> urls;
    urls.reserve(files.size());
    for (const tables::DataFile& file : files) urls.push_back(SqlString(warehouse::UrlOfFile(table, file)).sql());
    TUSK_ASSIGN(const warehouse::Target now, workspace.Reload(history));
    TUSK_TRY(StoreVersions(
        workspace, now,
        FormatSql("SELECT {} FROM {} SEMI JOIN (FROM {} WHERE tusk_file IN ({})) USING (tusk_file, file_row_number)",
                  RawSql(list), RawSql(warehouse::StoredRows(workspace.context(), table, files)), RawSql(places),
                  RawSql(text::Join(urls)))));
  }
  return OkStatus();
}

Status BeginHistory(warehouse::Context& context, const warehouse::Target& history, const warehouse::Target& table,
                    const std::string& list) {
  for (const tables::DataFile& file : table.snapshot->files) {
    TUSK_ASSIGN(
        warehouse::Written written,
        warehouse::WriteDataFiles(context, history, "SELECT " + list + " FROM " + warehouse::StoredRows(context, table, {file})));
    warehouse::AddChange(context, history, std::move(written), {}, kSubscriptionOperation);
  }
  return OkStatus();
}

}  // namespace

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
  warehouse::Context& context = workspace.context();
  const tables::Metadata& metadata = table.snapshot->metadata;
  const std::string time = HistoryTime(time_us), columns = warehouse::ColumnList(metadata);
  const std::string begun = columns + ", " + time + " AS valid_from, CAST(NULL AS TIMESTAMPTZ) AS valid_to";
  if (history.snapshot->files.empty()) return BeginHistory(context, history, table, begun);
  const std::string open = warehouse::StoredRows(context, history, history.snapshot->files) + " WHERE valid_to IS NULL";
  const std::string differing = FormatSql(
      "SELECT coalesce(o.tusk_file, n.tusk_file) AS tusk_file, coalesce(o.file_row_number, n.file_row_number) AS file_row_number "
      "FROM {} AS o FULL JOIN {} AS n USING (digest, number) WHERE o.tusk_file IS NULL OR n.tusk_file IS NULL",
      RawSql(RowDigests(metadata, open)),
      RawSql(RowDigests(metadata, warehouse::StoredRows(context, table, table.snapshot->files))));
  TUSK_ASSIGN(const std::string places, workspace.Keep("places", differing));
  TUSK_TRY(StoreVersionsOf(workspace, history, history, places,
                           "tusk_file, file_row_number, CASE WHEN valid_from < " + time + " THEN 'u' ELSE 'd' END, " + columns +
                               ", valid_from, " + time));
  return StoreVersionsOf(workspace, history, table, places, "CAST(NULL AS VARCHAR), CAST(NULL AS BIGINT), 'i', " + begun);
}

Status AddHistoryGap(Workspace& workspace, const warehouse::Target& gaps, const warehouse::Target& history, int64_t from_us,
                     int64_t to_us) {
  warehouse::Context& context = workspace.context();
  std::string from = HistoryTime(from_us);
  if (from_us == 0)
    from = FormatSql("(SELECT coalesce(max(coalesce(valid_to, valid_from)), {}) FROM {})", RawSql(from),
                     RawSql(warehouse::RowSource(context, history)));
  TUSK_ASSIGN(warehouse::Written written,
              warehouse::WriteDataFiles(
                  context, gaps, FormatSql("SELECT {} AS gap_from, {} AS gap_to", RawSql(from), RawSql(HistoryTime(to_us)))));
  warehouse::AddChange(context, gaps, std::move(written), {}, kSubscriptionOperation);
  return OkStatus();
}

}  // namespace tusk::databases::capture
