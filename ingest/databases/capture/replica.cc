#include "ingest/databases/capture/replica.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "ingest/databases/capture/column_changes.h"
#include "ingest/databases/capture/enum_types.h"
#include "ingest/databases/capture/history.h"
#include "ingest/databases/capture/history_rules.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/names/indexed_dependencies.h"
#include "sqlgateway/execution/warehouse/properties/delta_properties.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/changed_rows.h"
#include "sqlgateway/storage/tables/keys.h"
#include "sqlgateway/storage/tables/protocol_rules.h"
#include "sqlgateway/storage/tables/row_count.h"

namespace tusk::databases::capture {
namespace {

constexpr const char* kSubscriptionProperty = "tusk.subscription";
constexpr const char* kRefreshHint = "Copy the table again with ALTER SUBSCRIPTION ... REFRESH PUBLICATION.";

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
                     "Rename the column at the source, or leave it out of a PostgreSQL publication, and run ALTER SUBSCRIPTION "
                     "... REFRESH PUBLICATION.");
}

}  // namespace

Replica::Replica(Workspace& workspace, const std::string& subscription_id, const SubscriptionOptions& options, SourceTable source,
                 std::set<std::string> text_columns)
    : workspace_(workspace),
      subscription_id_(subscription_id),
      options_(options),
      source_(std::move(source)),
      text_columns_(std::move(text_columns)),
      mark_(subscription_id + " " + source_.name.Text()) {}

std::vector<SourceColumn> Replica::StoredColumns(const SourceTable& source, bool of_history) const {
  std::vector<SourceColumn> columns = source.columns;
  for (SourceColumn& column : columns) {
    for (const auto& [index, width] : widths_) {
      const SourceColumn& old = source_.columns[index];
      if (column.type == "numeric" && (column.id == 0 ? column.name == old.name : column.id == old.id))
        column.type = width.Type();
    }
    if (text_columns_.contains(column.name)) column = {column.name, "text", column.id};
    if (!column.enum_type.name.empty()) column.enum_type = options_.TargetOf(column.enum_type);
  }
  return of_history ? HistoryColumnsOf(std::move(columns)) : columns;
}

TableName Replica::NameOf(bool of_history) const {
  return of_history ? HistoryNameOf(options_.TargetOf(source_.name)) : options_.TargetOf(source_.name);
}

Result<std::optional<warehouse::Target>> Replica::FindOwn(const TableName& name) {
  TUSK_ASSIGN(std::optional<warehouse::Target> table, workspace_.Find(name));
  if (!table) return table;
  const auto& properties = table->snapshot->metadata.configuration;
  if (const auto mark = properties.find(kSubscriptionProperty); mark != properties.end() && mark->second == mark_) return table;
  return sql::Refuse(sql::sqlstate::kDuplicateTable,
                     "the table " + name.Text() + " exists, and the subscription has not created it for this one",
                     "Drop or rename it, and run ALTER SUBSCRIPTION ... REFRESH PUBLICATION.");
}

Status Replica::ReadNumericWidths() {
  if (!widths_.empty()) return OkStatus();
  for (size_t i = 0; i < source_.columns.size(); ++i) {
    if (IsPlainNumeric(source_.columns[i])) widths_[i] = {};
  }
  for (const bool of_history : {false, true}) {
    if (widths_.empty() || (of_history && !options_.history)) break;
    TUSK_ASSIGN(const std::optional<warehouse::Target> table, FindOwn(NameOf(of_history)));
    if (!table) continue;
    const std::vector<tables::Field>& fields = table->snapshot->metadata.fields;
    for (auto& [index, width] : widths_) {
      const auto field = std::ranges::find(fields, source_.columns[index].name, &tables::Field::name);
      if (field == fields.end()) continue;
      const sql::types::Type type = warehouse::ColumnType(*field);
      const bool is_long = field->type == "string" && type.Is(sql::types::oid::kNumeric) && type.modifier < 0;
      width.IncludeType(is_long ? kLongNumericType : warehouse::TypeName(*field));
    }
  }
  return OkStatus();
}

Status Replica::WidenNumerics(const std::function<std::vector<std::string_view>()>& rows) {
  TUSK_TRY(ReadNumericWidths());
  if (widths_.empty()) return OkStatus();
  std::map<size_t, NumericWidth> needed = widths_;
  for (const std::string_view row : rows()) {
    const std::vector<std::string_view> fields = SplitCopyFields(row);
    for (auto& [index, width] : needed) width.IncludeValue(fields.at(index));
  }
  if (needed == widths_) return OkStatus();
  TUSK_TRY(Open(false).status());
  if (options_.history) TUSK_TRY(Open(true).status());
  widths_ = std::move(needed);
  return Redefine(source_, true);
}

Result<warehouse::Target> Replica::Open(bool of_history) {
  TUSK_TRY(ReadNumericWidths());
  TUSK_ASSIGN(std::optional<warehouse::Target> table, FindOwn(NameOf(of_history)));
  TUSK_ASSIGN(const std::vector<tables::Field> fields, workspace_.FieldsOf(StoredColumns(source_, of_history)));
  if (table && HaveSameFields(table->snapshot->metadata.fields, fields)) return std::move(*table);
  return sql::Refuse(sql::sqlstate::kInvalidTableDefinition,
                     "the table " + NameOf(of_history).Text() + (table ? " has been altered" : " has been dropped or renamed"),
                     kRefreshHint);
}

Status Replica::RedefineTable(const SourceTable& source, bool of_history, bool keeps_rows, const InitialValues& initial) {
  warehouse::Context& context = workspace_.context();
  const std::vector<SourceColumn> columns = StoredColumns(source, of_history);
  TUSK_ASSIGN(const std::vector<tables::Field> fields, workspace_.FieldsOf(columns));
  TUSK_ASSIGN(const std::optional<warehouse::Target> old, FindOwn(NameOf(of_history)));
  tables::Metadata metadata = old ? old->snapshot->metadata : NewTableMetadata(options_, mark_);
  const ColumnChanges changes = PlanColumnChanges({source_.columns, metadata.fields}, {columns, fields}, initial,
                                                  of_history ? "r.valid_to IS NULL" : "true");
  metadata.fields = changes.fields;
  TUSK_TRY(CheckOwnColumnNames(metadata));
  if (!of_history) DeclareKey(source, &metadata);
  for (size_t i = 0; i < columns.size(); ++i) {
    if (columns[i].enum_type.name.empty()) continue;
    const bool has_values = old && keeps_rows && changes.changes_enum_type[i];
    TUSK_TRY(DefineEnumType(
        workspace_, subscription_id_, columns[i],
        has_values ? "SELECT " + changes.values[i] + " FROM " + warehouse::RowSource(context, *old) + " AS r" : ""));
  }
  const TableName name = NameOf(of_history);
  if (!old) TUSK_TRY(workspace_.Create(name, metadata).status());
  TUSK_TRY(warehouse::MarkIfDependent(context, {name.schema, name.name}, metadata));
  if (!old) return OkStatus();

  if (!keeps_rows || changes.needs_rewrite) workspace_.RemoveAllRows(*old);
  if (metadata != old->snapshot->metadata || changes.needs_rewrite) {
    TUSK_TRY(warehouse::CompleteMetadata(&old->snapshot->metadata, &metadata));
    workspace_.NoteColumnNames(*old, changes.new_names);
    warehouse::ChangeMetadata(context, *old, std::move(metadata), kSubscriptionOperation);
  }
  return keeps_rows && changes.needs_rewrite ? RewriteRows(*old, changes.values) : OkStatus();
}

Status Replica::RewriteRows(const warehouse::Target& old, const std::vector<std::string>& values) {
  warehouse::Context& context = workspace_.context();
  TUSK_ASSIGN(const warehouse::Target table, workspace_.Reload(old));
  for (const std::vector<tables::DataFile>& files : GroupsOfFewRows(old.snapshot->files, tables::RowsOf)) {
    Result<warehouse::Written> written = warehouse::WriteRows(
        context, table,
        "SELECT " + warehouse::FittedColumns(table, values) + " FROM " + warehouse::RowSource(context, old, &files) + " AS r");
    if (IsErrorOfTable(written.status())) {
      const sql::SqlError cause = sql::FromStatus(written.status());
      return sql::Refuse(
          cause.code,
          "the rows of " + old.relation.schema + "." + old.relation.name + " do not fit the new columns: " + cause.message,
          "Rename that table, and run ALTER SUBSCRIPTION ... REFRESH PUBLICATION.");
    }
    if (!written.ok()) return written.status();
    warehouse::AddChange(context, table, std::move(*written), {}, kSubscriptionOperation);
  }
  return OkStatus();
}

Status Replica::Alter(const SourceTable& source, const InitialValues& initial) {
  TUSK_TRY(Open(false).status());
  if (options_.history) TUSK_TRY(Open(true).status());
  return Redefine(source, true, initial);
}

Status Replica::Redefine(const SourceTable& source, bool keeps_rows, const InitialValues& initial) {
  TUSK_TRY(ReadNumericWidths());
  TUSK_TRY(RedefineTable(source, false, keeps_rows, initial));
  if (options_.history) TUSK_TRY(RedefineTable(source, true, true, initial));
  source_ = source;
  widths_.clear();
  workspace_.DeleteReplacedFiles();
  return OkStatus();
}

Status Replica::CheckHasNoArchivedRows() {
  TUSK_ASSIGN(const std::optional<warehouse::Target> table, FindOwn(NameOf(false)));
  if (!table || table->snapshot->files.empty()) return OkStatus();
  return sql::Refuse(
      sql::sqlstate::kNotSupported,
      "the table " + NameOf(false).Text() + " needs a new copy, but is an archive whose rows the source may no longer have",
      "Rename it to keep its rows, and run ALTER SUBSCRIPTION ... REFRESH PUBLICATION.");
}

Status Replica::Append(std::string_view lines) {
  if (lines.empty()) return OkStatus();
  TUSK_TRY(WidenNumerics([lines] { return text::Split(lines.substr(0, lines.size() - 1), '\n'); }));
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

bool Replica::MayHaveHistory() {
  if (!options_.history) return false;
  const auto history = workspace_.Find(NameOf(true));
  return !history.ok() || history->has_value();
}

Result<bool> Replica::RecordGap(int64_t from_us, int64_t to_us) {
  if (!options_.history) return false;
  TUSK_ASSIGN(const std::optional<warehouse::Target> history, FindOwn(NameOf(true)));
  if (!history) return false;
  const TableName name = HistoryGapsNameOf(NameOf(false));
  tables::Metadata metadata = NewTableMetadata(options_, mark_);
  TUSK_ASSIGN(metadata.fields,
              workspace_.FieldsOf({{"gap_from", "timestamp with time zone"}, {"gap_to", "timestamp with time zone"}}));
  TUSK_ASSIGN(std::optional<warehouse::Target> gaps, FindOwn(name));
  if (!gaps) {
    TUSK_ASSIGN(gaps, workspace_.Create(name, metadata));
  }
  if (!HaveSameFields(gaps->snapshot->metadata.fields, metadata.fields))
    return sql::Refuse(sql::sqlstate::kInvalidTableDefinition, "the table " + name.Text() + " has been altered",
                       "Rename it, and run ALTER SUBSCRIPTION ... REFRESH PUBLICATION.");
  TUSK_TRY(AddHistoryGap(workspace_, *gaps, *history, from_us, to_us));
  return true;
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
  TUSK_TRY(WidenNumerics([&changes] { return changes.AllRows(); }));
  TUSK_ASSIGN(const warehouse::Target table, Open(false));
  TUSK_ASSIGN(const StagedChanges staged, StagedChanges::Load(workspace_, table, changes, options_.history));
  TUSK_TRY(staged.ApplyTo(table, "true",
                          [this](const warehouse::Target& now, const StagedChanges& part) { return StoreChanges(now, part); }));
  if (options_.history) {
    TUSK_ASSIGN(const warehouse::Target history, Open(true));
    TUSK_TRY(ApplyToHistory(workspace_, history, staged));
  }
  workspace_.DeleteReplacedFiles();
  return OkStatus();
}

Status Replica::StoreChanges(const warehouse::Target& table, const StagedChanges& staged) {
  const bool has_feed = tables::HasChangeDataFeed(table.snapshot->protocol, table.snapshot->metadata);
  TUSK_ASSIGN(const std::string old_rows, staged.FindOldRows(has_feed));
  std::string select = "SELECT o.tusk_file AS " + std::string(warehouse::kOldFileColumn) + ", o.file_row_number AS " +
                       std::string(warehouse::kOldRowColumn) +
                       ", CASE WHEN o.tusk_file IS NULL THEN 'i' WHEN s.role = 'c' THEN 'u' ELSE 'd' END AS " +
                       std::string(warehouse::kKindColumn);
  std::string old_values;
  for (size_t i = 0; i < source_.columns.size(); ++i) {
    const Sql name = SqlName(source_.columns[i].name);
    const std::string before = "\"tusk old " + std::to_string(i) + "\"";
    select += FormatSql(", {} AS {}{}", RawSql(staged.NewValue(i)), name,
                        RawSql(has_feed ? ", o.c" + std::to_string(i) + " AS " + before : ""));
    old_values += (i == 0 ? "" : ", ") + FormatSql("{} AS {}", RawSql(before), name);
  }
  TUSK_ASSIGN(
      const std::string rows,
      workspace_.Keep("changed", select + " FROM " + staged.rows() + " AS s LEFT JOIN " + old_rows +
                                     " AS o USING (entry) WHERE s.role = 'c' OR (s.role = 'd' AND o.tusk_file IS NOT NULL)"));
  return workspace_.StoreChangedRows(table, rows, old_values);
}

Status Replica::Truncate(int64_t time_us) {
  TUSK_ASSIGN(const warehouse::Target table, Open(false));
  workspace_.DeleteReplacedFiles();
  workspace_.RemoveAllRows(table);
  return AlignHistoryAt(time_us);
}

void Replica::Discard() {
  // Another table of the source may have the same name in Tusk.
  for (const TableName& name : {NameOf(false), NameOf(true), HistoryGapsNameOf(NameOf(false))}) {
    for (const warehouse::TableChange& change : workspace_.context().transaction.tables()) {
      if (name != TableName{change.schema, change.name}) continue;
      const auto& properties = (change.metadata ? *change.metadata : change.base_snapshot->metadata).configuration;
      if (properties.at(kSubscriptionProperty) == mark_) workspace_.Discard(name);
      break;
    }
  }
}

}  // namespace tusk::databases::capture
