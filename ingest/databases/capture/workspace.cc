#include "ingest/databases/capture/workspace.h"

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"
#include "ingest/databases/capture/numeric_width.h"
#include "sqlgateway/execution/engine/scans/copy_source.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/files/deletion_vectors.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/privileges/initial_privileges.h"
#include "sqlgateway/execution/warehouse/properties/delta_properties.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/changed_rows.h"
#include "sqlgateway/execution/warehouse/rows/copy_rows.h"
#include "sqlgateway/execution/warehouse/transactions/commit.h"
#include "sqlgateway/storage/tables/protocol_rules.h"

namespace tusk::databases::capture {
namespace {

constexpr size_t kTextPieceBytes = 1 << 20, kMaxRowsOfGroup = 128;

Result<tables::Field> FieldOfType(warehouse::Context& context, const std::string& type_name) {
  const bool is_long = type_name == kLongNumericType;
  TUSK_ASSIGN(sql::types::Type type, warehouse::ResolveTypeName(context, is_long ? "numeric" : type_name));
  // With the engine's own type, the column is not stored as a decimal.
  if (is_long) type.engine_type = sql::types::EngineTypeOf(type);
  TUSK_ASSIGN(const sql::dialect::ColumnDefinition column, sql::analyzer::ColumnDefinitionOf("", type));
  TUSK_ASSIGN(const engine::TypeFacts facts, context.engine.Facts(column.type));
  if (facts.delta.empty()) return sql::Refuse(sql::sqlstate::kNotSupported, "tables cannot keep the type " + type_name);
  tables::Field field{"", facts.delta};
  if (engine::EngineType(facts.delta) != facts.name)
    warehouse::SetFieldProperty(warehouse::field_property::kType, facts.name, &field);
  warehouse::DeclareTypeName(column.type_name, &field);
  return field;
}

}  // namespace

std::vector<std::vector<tables::DataFile>> GroupsOfFewRows(const std::vector<tables::DataFile>& files,
                                                           const std::function<uint64_t(const tables::DataFile&)>& rows_of) {
  std::vector<std::vector<tables::DataFile>> groups;
  size_t rows_of_group = 0;
  for (const tables::DataFile& file : files) {
    const size_t rows = rows_of(file);
    if (groups.empty() || rows_of_group + rows > kMaxRowsOfGroup) {
      groups.emplace_back();
      rows_of_group = 0;
    }
    groups.back().push_back(file);
    rows_of_group += rows;
  }
  return groups;
}

warehouse::Target WithFields(const warehouse::Target& table, std::vector<tables::Field> fields) {
  auto shape = std::make_shared<tables::Snapshot>();
  shape->metadata.fields = std::move(fields);
  return {table.relation, std::move(shape)};
}

bool IsErrorOfTable(const Status& status) {
  constexpr auto kClasses = std::to_array<std::string_view>({"0A", "22", "23", "42", "54"});
  const std::optional<sql::SqlError> error = sql::DecodeSqlError(status.message());
  return error && std::ranges::count(kClasses, error->code.substr(0, 2)) > 0;
}

Workspace::Workspace(warehouse::Warehouse& warehouse, FieldsByType& known_types, KeyIndexes& indexes)
    : context_(warehouse.NewContext(std::to_string(SecureRandom64()))), known_types_(known_types), indexes_(indexes) {}

Workspace::~Workspace() {
  DeleteReplacedFiles();
  while (!context_.transaction.tables().empty()) {
    const warehouse::TableChange& change = context_.transaction.tables().front();
    Discard({change.schema, change.name});
  }
  context_.transaction.Clear();
  context_.names.ForgetMarks();
  // If this fails, the engine is of no further use.
  for (const std::string& table : temporary_tables_) (void)context_.engine.Execute("DROP TABLE IF EXISTS " + table).ok();
}

Result<std::vector<tables::Field>> Workspace::FieldsOf(const std::vector<SourceColumn>& columns) {
  std::vector<tables::Field> fields;
  for (const SourceColumn& column : columns) {
    if (!known_types_.contains(column.type)) {
      const Result<tables::Field> field = FieldOfType(context_, column.type);
      if (!field.ok()) {
        sql::SqlError error = sql::FromStatus(field.status());
        return sql::Refuse(error.code, "column \"" + column.name + "\": " + error.message,
                           "Store the column as text with the subscription's option text_columns.");
      }
      known_types_[column.type] = *field;
    }
    fields.push_back(known_types_.at(column.type));
    fields.back().name = column.name;
    if (!column.enum_type.name.empty())
      warehouse::SetUserType(warehouse::UserTypeUse{{column.enum_type.schema, column.enum_type.name}}, &fields.back());
  }
  return fields;
}

Result<std::optional<warehouse::Target>> Workspace::Find(const TableName& name) {
  for (const std::string& part : {name.schema, name.name}) {
    if (const Status valid = sql::catalog::CheckName(part); !valid.ok())
      return sql::Refuse(sql::sqlstate::kInvalidTableDefinition, sql::FromStatus(valid).message);
  }
  TUSK_ASSIGN(std::optional<sql::catalog::Relation> relation, context_.names.Find({name.schema, name.name}));
  if (!relation) return std::optional<warehouse::Target>();
  if (!relation->is_table()) return sql::Refuse(sql::sqlstate::kWrongObjectType, name.Text() + " exists, and is not a table");
  TUSK_ASSIGN(warehouse::Target table, Reload({std::move(*relation), nullptr}));
  return std::optional(std::move(table));
}

Result<warehouse::Target> Workspace::Reload(const warehouse::Target& table) {
  TUSK_ASSIGN(tables::SnapshotPtr snapshot, context_.names.Snapshot(table.relation));
  return warehouse::Target{table.relation, std::move(snapshot)};
}

Result<warehouse::Target> Workspace::Create(const TableName& name, tables::Metadata metadata) {
  metadata.name = name.name;
  TUSK_TRY(warehouse::CompleteMetadata(nullptr, &metadata));
  TUSK_TRY(CreateSchemaIfMissing(name.schema));
  const std::string folder = context_.names.PathForNew(name.schema);
  warehouse::TableChange& change = context_.transaction.Change(name.schema, name.name, folder, nullptr);
  change.protocol = tables::NeededProtocol(metadata, {});
  change.metadata = std::move(metadata);
  change.operation = "CREATE TABLE";
  TUSK_TRY(warehouse::SetInitialPrivileges(context_, {name.schema, name.name, sql::catalog::ObjectType::kTable, folder}));
  return Reload({{name.schema, name.name, 1, context_.user, 0755, folder}, nullptr});
}

Status Workspace::CreateSchemaIfMissing(const std::string& schema) {
  TUSK_ASSIGN(const bool exists, context_.names.SchemaExists(schema));
  if (exists) return OkStatus();
  context_.transaction.Add({warehouse::NameChange::Kind::kCreateSchema, schema, ""});
  return warehouse::SetInitialPrivilegesOfSchema(context_, schema, context_.user);
}

void Workspace::NoteColumnNames(const warehouse::Target& table, const std::map<std::string, std::string>& new_names) {
  column_names_.try_emplace({table.relation.schema, table.relation.name}, table.snapshot->metadata)
      .first->second.Rename(new_names);
}

void Workspace::RemoveAllRows(const warehouse::Target& table) {
  std::vector<std::string> paths;
  for (const tables::DataFile& file : table.snapshot->files) paths.push_back(file.path);
  warehouse::AddChange(context_, table, {}, std::move(paths), kSubscriptionOperation);
}

// The rows of a commit's feed have no order, so it must not change a row twice.
Result<bool> Workspace::ExtendsFeed(const warehouse::Target& table, const std::string& rows) {
  if (!tables::HasChangeDataFeed(table.snapshot->protocol, table.snapshot->metadata)) return false;
  const warehouse::TableChange* const change = context_.transaction.Find(table.relation.folder);
  if (change == nullptr) return true;
  if (change->change_files.empty() || change->metadata) return false;
  TUSK_ASSIGN(const auto urls,
              warehouse::ReadAllRows(context_, "SELECT DISTINCT " + std::string(warehouse::kOldFileColumn) + " FROM " + rows));
  return std::ranges::none_of(change->added, [&](const tables::DataFile& file) {
    return std::ranges::count(urls, std::vector<engine::Cell>{warehouse::UrlOfFile(table, file)}) > 0;
  });
}

// The warehouse would scan the table once more for the old values of the change data feed, so the feed is written here.
Status Workspace::StoreChangedRows(const warehouse::Target& table, const std::string& rows, const std::string& old_values) {
  const warehouse::ChangedRows changes{.rows = rows, .operation = kSubscriptionOperation, .expects_more = expects_more_};
  const sql::catalog::Relation& relation = table.relation;
  TUSK_ASSIGN(const bool extends_feed, ExtendsFeed(table, rows));
  // Otherwise the commit finds the overall difference.
  if (!extends_feed) return warehouse::StoreChangedRows(context_, table, changes).status();
  auto without_feed = std::make_shared<tables::Snapshot>(*table.snapshot);
  without_feed->metadata.configuration.erase(kChangeDataFeedProperty);
  const std::vector<tables::DataFile> earlier =
      context_.transaction.Change(relation.schema, relation.name, relation.folder, table.snapshot).change_files;
  TUSK_ASSIGN(const uint64_t count, warehouse::StoreChangedRows(context_, {relation, std::move(without_feed)}, changes));
  warehouse::TableChange* const change = context_.transaction.Find(relation.folder);
  if (count == 0 && earlier.empty()) context_.transaction.Forget(relation.folder);
  if (count == 0 || change->removed.empty()) return OkStatus();
  const std::string kind(warehouse::kKindColumn);
  const auto select = [&](const std::string& values, const std::string& of_update, const std::string& otherwise,
                          char other_kind) {
    return "SELECT " + values + ", CASE " + kind + " WHEN 'u' THEN '" + of_update + "' ELSE '" + otherwise + "' END AS " +
           warehouse::kChangeTypeColumn + " FROM " + rows + " WHERE " + kind + " <> '" + other_kind + "'";
  };
  TUSK_ASSIGN(change->change_files,
              warehouse::WriteChangeFiles(
                  context_, table,
                  select(old_values, "update_preimage", "delete", 'i') + " UNION ALL " +
                      select(warehouse::ColumnList(table.snapshot->metadata), "update_postimage", "insert", 'd')));
  change->change_files.insert(change->change_files.end(), earlier.begin(), earlier.end());
  return OkStatus();
}

Status Workspace::WithTextRows(const warehouse::Target& table, std::string_view lines,
                               const std::function<Status(const std::string& select)>& use) {
  TUSK_ASSIGN(const std::vector<size_t> columns, warehouse::PlacesOf(table, {}));
  auto source = std::make_shared<engine::CopySource>();
  source->table = table.relation.name;
  TUSK_ASSIGN(source->format, warehouse::CopyFormatFor(table, columns, {}));
  for (const tables::Field& field : table.snapshot->metadata.fields) source->types.push_back(warehouse::ColumnType(field));
  source->next = [&lines] {
    std::string piece(lines.substr(0, kTextPieceBytes));
    lines.remove_prefix(piece.size());
    return piece;
  };
  context_.engine.UseCopySource(std::move(source));
  Status used = use(warehouse::PlanLoad(context_, table, columns, warehouse::kCopyRows).select);
  context_.engine.UseCopySource(nullptr);
  return used;
}

Result<std::string> Workspace::Keep(const std::string& name, const std::string& select) {
  const std::string table = "temp.main.tusk_" + name;
  temporary_tables_.insert(table);
  TUSK_TRY(context_.engine.Execute("CREATE OR REPLACE TEMP TABLE " + table + " AS " + select));
  return table;
}

void Workspace::DeleteReplacedFiles() {
  std::set<std::string> needed;
  for (const warehouse::TableChange& change : context_.transaction.tables()) {
    for (const auto* files : {&change.added, &change.change_files}) {
      for (const tables::DataFile& file : *files) needed.insert(change.folder + "/" + file.path);
    }
  }
  // No log has ever named these files. If one stays, VACUUM deletes it.
  for (const std::string& path : written_files_) {
    if (!needed.contains(path)) (void)context_.catalog.files().Delete(path, false, dfs::Trash::kSkip).ok();
  }
  written_files_ = std::move(needed);
}

void Workspace::Discard(const TableName& name) {
  column_names_.erase(name);
  const auto& changes = context_.transaction.tables();
  const auto change = std::ranges::find_if(changes, [&name](const auto& one) { return name == TableName{one.schema, one.name}; });
  if (change == changes.end()) return;
  const std::string folder = change->folder;
  const bool is_new = change->base < 0;
  DeleteReplacedFiles();
  context_.transaction.Forget(folder);
  DeleteReplacedFiles();
  if (is_new) (void)context_.catalog.files().Delete(folder, true, dfs::Trash::kSkip).ok();
}

Result<std::vector<std::string>> Workspace::Commit(const std::vector<dfs::RenameStep>& state_moves) {
  std::vector<std::string> folders;
  for (const warehouse::TableChange& change : context_.transaction.tables()) {
    if (change.base >= 0) folders.push_back(change.folder);
  }
  for (const auto& [name, columns] : column_names_) {
    TUSK_ASSIGN(const std::optional<warehouse::Target> table, Find(name));
    if (table) TUSK_TRY(columns.RewriteViews(context_, *table));
  }
  bool may_have_committed = false;
  context_.committing = [&may_have_committed] { may_have_committed = true; };
  const Status committed = warehouse::Commit(context_, state_moves);
  context_.committing = nullptr;
  if (may_have_committed) {
    written_files_.clear();
    context_.transaction.Clear();
  }
  if (!committed.ok()) return committed;
  return folders;
}

}  // namespace tusk::databases::capture
