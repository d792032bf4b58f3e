#include "ingest/databases/capture/replica.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "ingest/databases/capture/history.h"
#include "sqlgateway/execution/warehouse/changed_rows.h"
#include "sqlgateway/execution/warehouse/data_files.h"
#include "sqlgateway/execution/warehouse/delta_properties.h"
#include "sqlgateway/execution/warehouse/field_properties.h"
#include "sqlgateway/storage/tables/keys.h"
#include "sqlgateway/storage/tables/protocol_rules.h"

namespace tusk::databases::capture {
namespace {

constexpr const char* kSubscriptionProperty = "tusk.subscription";
constexpr const char* kRefreshHint = "Copy the table again with ALTER SUBSCRIPTION ... REFRESH PUBLICATION.";

bool HaveSameType(const tables::Field& a, const tables::Field& b) {
  return a.type == b.type && warehouse::TypeName(a) == warehouse::TypeName(b) &&
         warehouse::ShownType(a) == warehouse::ShownType(b);
}

bool HaveSameFields(const std::vector<tables::Field>& a, const std::vector<tables::Field>& b) {
  return std::ranges::equal(a, b, [](const auto& x, const auto& y) { return x.name == y.name && HaveSameType(x, y); });
}

// A table gets two versions a second, so it keeps the old ones only for an hour.
tables::Metadata NewTableMetadata(const SubscriptionOptions& options, const std::string& mark) {
  tables::Metadata metadata;
  metadata.configuration = {{kSubscriptionProperty, mark},
                            {"delta.checkpointInterval", "100"},
                            {"delta.deletedFileRetentionDuration", "interval 1 hours"},
                            {"delta.logRetentionDuration", "interval 1 hours"}};
  if (options.deletion_vectors) metadata.configuration["delta.enableDeletionVectors"] = "true";
  if (options.change_data_feed) metadata.configuration[kChangeDataFeedProperty] = "true";
  return metadata;
}

// The source enforces the key, so the table only declares it.
void DeclareKey(const SourceTable& source, tables::Metadata* metadata) {
  tables::Index key{.name = source.name.name + "_pkey", .kind = tables::Index::Kind::kPrimaryKey};
  for (const size_t column : source.key) key.elements.push_back({.column = source.columns[column].name});
  tables::EraseIndex(key.name, metadata);
  if (!source.key.empty()) tables::PutIndex(key, metadata);
}

Status CheckOwnColumnNames(const tables::Metadata& metadata) {
  std::set<std::string> names{std::string(warehouse::kOldFileColumn), std::string(warehouse::kOldRowColumn),
                              std::string(warehouse::kKindColumn)};
  const tables::Field* reserved = warehouse::ColumnHidingRowPlaces(metadata);
  for (const tables::Field& field : metadata.fields) {
    if (!names.insert(field.name).second) reserved = &field;
  }
  if (metadata.fields.empty()) return sql::Refuse(sql::sqlstate::kNotSupported, "a table without columns is not supported");
  if (reserved == nullptr) return OkStatus();
  return sql::Refuse(sql::sqlstate::kDuplicateColumn,
                     "the subscription needs the name of column \"" + reserved->name + "\" itself",
                     "Rename the column at the source, or leave it out of the publication.");
}

// Fails instead of rounding. Text holds every value, so only the other conversions are tried backward.
std::string ConvertedValue(const std::string& value, const tables::Field& from, const tables::Field& to) {
  std::string converted = warehouse::FitCall(value, warehouse::ColumnType(to));
  if (to.type == "string" && from.type != "string") return converted;
  return FormatSql("CASE WHEN {} IS NOT DISTINCT FROM {} THEN {} ELSE error({} || CAST({} AS VARCHAR)) END",
                   RawSql(warehouse::FitCall(converted, warehouse::ColumnType(from))),
                   RawSql(warehouse::FitCall(value, warehouse::ColumnType(from))), RawSql(converted),
                   SqlString("the new type of column \"" + to.name + "\" would change the value "), RawSql(value));
}

// Returns for each new column its value in an old row `r`. `before` tells the names that columns with an id had.
std::vector<std::string> CarriedValues(const std::vector<SourceColumn>& before, const std::vector<tables::Field>& old_fields,
                                       const std::vector<SourceColumn>& after, const std::vector<tables::Field>& new_fields) {
  std::vector<std::string> values;
  for (size_t i = 0; i < after.size(); ++i) {
    const auto same_id = std::ranges::find(before, after[i].id, &SourceColumn::id);
    const bool goes_by_name = after[i].id == 0 || before.empty();
    const std::string name = goes_by_name ? after[i].name : same_id != before.end() ? same_id->name : "";
    const auto field = std::ranges::find(old_fields, name, &tables::Field::name);
    const std::string value = FormatSql("r.{}", SqlName(name));
    values.push_back(field == old_fields.end()             ? "NULL"
                     : HaveSameType(*field, new_fields[i]) ? value
                                                           : ConvertedValue(value, *field, new_fields[i]));
  }
  return values;
}

}  // namespace

Replica::Replica(Workspace& workspace, const std::string& subscription_id, const SubscriptionOptions& options, SourceTable source,
                 std::set<std::string> text_columns)
    : workspace_(workspace),
      options_(options),
      source_(std::move(source)),
      text_columns_(std::move(text_columns)),
      mark_(subscription_id + " " + source_.name.Text()) {}

std::vector<SourceColumn> Replica::StoredColumns(const SourceTable& source, bool of_history) const {
  std::vector<SourceColumn> columns = source.columns;
  for (SourceColumn& column : columns) {
    if (text_columns_.contains(column.name)) column.type = "text";
  }
  return of_history ? HistoryColumnsOf(std::move(columns)) : columns;
}

TableName Replica::NameOf(bool of_history) const {
  return of_history ? HistoryNameOf(options_.TargetOf(source_.name)) : options_.TargetOf(source_.name);
}

Result<std::optional<warehouse::Target>> Replica::FindOwn(bool of_history) {
  TUSK_ASSIGN(std::optional<warehouse::Target> table, workspace_.Find(NameOf(of_history)));
  if (!table) return table;
  const auto& properties = table->snapshot->metadata.configuration;
  if (const auto mark = properties.find(kSubscriptionProperty); mark != properties.end() && mark->second == mark_) return table;
  return sql::Refuse(sql::sqlstate::kDuplicateTable,
                     "the table " + NameOf(of_history).Text() + " exists, and the subscription has not created it for this one",
                     "Drop or rename it, and run ALTER SUBSCRIPTION ... REFRESH PUBLICATION.");
}

Result<warehouse::Target> Replica::Open(bool of_history) {
  TUSK_ASSIGN(std::optional<warehouse::Target> table, FindOwn(of_history));
  TUSK_ASSIGN(const std::vector<tables::Field> fields, workspace_.FieldsOf(StoredColumns(source_, of_history)));
  if (table && HaveSameFields(table->snapshot->metadata.fields, fields)) return std::move(*table);
  return sql::Refuse(sql::sqlstate::kInvalidTableDefinition,
                     "the table " + NameOf(of_history).Text() + (table ? " has been altered" : " has been dropped or renamed"),
                     kRefreshHint);
}

Status Replica::RedefineTable(const SourceTable& source, bool of_history, bool keeps_rows) {
  warehouse::Context& context = workspace_.context();
  const std::vector<SourceColumn> columns = StoredColumns(source, of_history);
  TUSK_ASSIGN(const std::vector<tables::Field> fields, workspace_.FieldsOf(columns));
  TUSK_ASSIGN(const std::optional<warehouse::Target> old, FindOwn(of_history));
  tables::Metadata metadata = old ? old->snapshot->metadata : NewTableMetadata(options_, mark_);
  const bool has_other_fields = !HaveSameFields(metadata.fields, fields);
  if (has_other_fields) metadata.fields = fields;
  TUSK_TRY(CheckOwnColumnNames(metadata));
  if (!of_history) DeclareKey(source, &metadata);
  if (!old) return workspace_.Create(NameOf(of_history), std::move(metadata)).status();

  if (!keeps_rows || has_other_fields) workspace_.RemoveAllRows(*old);
  if (metadata == old->snapshot->metadata) return OkStatus();
  TUSK_TRY(warehouse::CompleteMetadata(&old->snapshot->metadata, &metadata));
  warehouse::ChangeMetadata(context, *old, std::move(metadata), kSubscriptionOperation);
  if (!keeps_rows || !has_other_fields) return OkStatus();
  TUSK_ASSIGN(const warehouse::Target table, workspace_.Reload(*old));
  const std::vector<std::string> values = CarriedValues(source_.columns, old->snapshot->metadata.fields, columns, fields);
  Result<warehouse::Written> written = warehouse::WriteRows(
      context, table,
      "SELECT " + warehouse::FittedColumns(table, values) + " FROM " + warehouse::RowSource(context, *old) + " AS r");
  if (IsErrorOfTable(written.status())) {
    const sql::SqlError cause = sql::FromStatus(written.status());
    return sql::Refuse(cause.code, "the rows of " + NameOf(of_history).Text() + " do not fit the new columns: " + cause.message,
                       "Rename that table, and run ALTER SUBSCRIPTION ... REFRESH PUBLICATION.");
  }
  if (!written.ok()) return written.status();
  warehouse::AddChange(context, table, std::move(*written), {}, kSubscriptionOperation);
  return OkStatus();
}

Status Replica::Redefine(const SourceTable& source, bool keeps_rows) {
  TUSK_TRY(RedefineTable(source, false, keeps_rows));
  if (options_.history) TUSK_TRY(RedefineTable(source, true, true));
  source_ = source;
  workspace_.DeleteReplacedFiles();
  return OkStatus();
}

Status Replica::CheckHasNoArchivedRows() {
  TUSK_ASSIGN(const std::optional<warehouse::Target> table, FindOwn(false));
  if (!table || table->snapshot->files.empty()) return OkStatus();
  return sql::Refuse(
      sql::sqlstate::kNotSupported,
      "the table " + NameOf(false).Text() + " needs a new copy, but is an archive whose rows the source may no longer have",
      "Rename it to keep its rows, and run ALTER SUBSCRIPTION ... REFRESH PUBLICATION.");
}

Status Replica::Append(std::string_view lines) {
  if (lines.empty()) return OkStatus();
  TUSK_ASSIGN(const warehouse::Target table, Open(false));
  const Status written = workspace_.WithTextRows(table, lines, [&](const std::string& select) -> Status {
    TUSK_ASSIGN(warehouse::Written files, warehouse::WriteRows(workspace_.context(), table, select, warehouse::kLoadOptions));
    warehouse::AddChange(workspace_.context(), table, std::move(files), {}, kSubscriptionOperation);
    return OkStatus();
  });
  return written.ok() ? written : ExplainMisfit(workspace_, table, source_, lines, written);
}

Status Replica::AlignHistoryAt(int64_t time_us) {
  if (!options_.history) return OkStatus();
  TUSK_ASSIGN(const warehouse::Target table, Open(false));
  TUSK_ASSIGN(const warehouse::Target history, Open(true));
  TUSK_TRY(AlignHistory(workspace_, history, table, time_us));
  workspace_.DeleteReplacedFiles();
  return OkStatus();
}

Status Replica::Apply(const NetChanges& changes) {
  const auto is_insertion = [](const NetChanges::Entry& entry) { return entry.old == NetChanges::Old::kNone; };
  if (!options_.history && std::ranges::all_of(changes.entries(), is_insertion)) {
    std::string lines;
    for (const NetChanges::Entry& entry : changes.entries()) {
      if (entry.row) lines.append(*entry.row) += '\n';
    }
    return Append(lines);
  }
  warehouse::Context& context = workspace_.context();
  TUSK_ASSIGN(const warehouse::Target table, Open(false));
  TUSK_ASSIGN(const StagedChanges staged, StagedChanges::Load(workspace_, table, changes, options_.history));
  const bool has_feed = tables::HasChangeDataFeed(table.snapshot->protocol, table.snapshot->metadata);
  TUSK_ASSIGN(const std::string old_rows,
              staged.FindOldRows(warehouse::StoredRows(context, table, table.snapshot->files), has_feed));
  std::string select = "SELECT o.tusk_file AS " + std::string(warehouse::kOldFileColumn) + ", o.file_row_number AS " +
                       std::string(warehouse::kOldRowColumn) +
                       ", CASE WHEN o.tusk_file IS NULL THEN 'i' WHEN s.role = 'c' THEN 'u' ELSE 'd' END AS " +
                       std::string(warehouse::kKindColumn);
  std::string old_values;
  for (size_t i = 0; i < source_.columns.size(); ++i) {
    const SqlArgument name = SqlName(source_.columns[i].name);
    const std::string before = "\"tusk old " + std::to_string(i) + "\"";
    select += FormatSql(", {} AS {}{}", RawSql(staged.NewValue(i)), name,
                        RawSql(has_feed ? ", o.c" + std::to_string(i) + " AS " + before : ""));
    old_values += (i == 0 ? "" : ", ") + FormatSql("{} AS {}", RawSql(before), name);
  }
  TUSK_ASSIGN(
      const std::string rows,
      workspace_.Keep("changed", select + " FROM " + staged.rows() + " AS s LEFT JOIN " + old_rows +
                                     " AS o USING (entry) WHERE s.role = 'c' OR (s.role = 'd' AND o.tusk_file IS NOT NULL)"));
  TUSK_TRY(workspace_.StoreChangedRows(table, rows, old_values));
  if (options_.history) {
    TUSK_ASSIGN(const warehouse::Target history, Open(true));
    TUSK_TRY(ApplyToHistory(workspace_, history, staged));
  }
  workspace_.DeleteReplacedFiles();
  return OkStatus();
}

Status Replica::Truncate(int64_t time_us) {
  TUSK_ASSIGN(const warehouse::Target table, Open(false));
  workspace_.DeleteReplacedFiles();
  workspace_.RemoveAllRows(table);
  return AlignHistoryAt(time_us);
}

void Replica::Discard() {
  // Another table of the source may have the same name in Tusk.
  for (const bool of_history : {false, true}) {
    for (const warehouse::TableChange& change : workspace_.context().transaction.tables()) {
      if (NameOf(of_history) != TableName{change.schema, change.name}) continue;
      const auto& properties = (change.metadata ? *change.metadata : change.base_snapshot->metadata).configuration;
      if (properties.at(kSubscriptionProperty) == mark_) workspace_.Discard(NameOf(of_history));
      break;
    }
  }
}

}  // namespace tusk::databases::capture
