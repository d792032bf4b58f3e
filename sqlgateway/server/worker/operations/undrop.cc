// Gives a name again to an object in the trash, or to a table from a backup.
#include <algorithm>
#include <set>
#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/names/dropped_objects.h"
#include "sqlgateway/execution/warehouse/names/indexed_dependencies.h"
#include "sqlgateway/execution/warehouse/names/user_objects.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/row_conditions.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/marked_commit.h"
#include "sqlgateway/server/worker/operations/dependents.h"
#include "sqlgateway/server/worker/operations/undo.h"
#include "sqlgateway/server/worker/operations/unnamed_schema.h"
#include "sqlgateway/server/worker/system/view_columns.h"
#include "sqlgateway/server/worker/table_parts.h"
#include "sqlgateway/storage/catalog/file_names.h"
#include "sqlgateway/storage/rowlog/dead_letters.h"
#include "sqlgateway/storage/tables/keys.h"
#include "sqlgateway/views/view_options.h"

namespace tusk::sql::worker {
namespace {

constexpr uint64_t kMaxDroppedDefinitionBytes = 64 << 20;

Status NotInTrash(const std::string& noun, const std::string& name) {
  return Refuse(noun == "schema" ? sqlstate::kUndefinedSchema : sqlstate::kUndefinedTable,
                "your trash has no " + noun + " \"" + name + "\"",
                "Only the user who has dropped it can bring it back, for as long as undo.keep or dfs.trash_interval says. What "
                "was dropped with its schema returns with UNDROP SCHEMA.");
}

Status CheckNameIsFree(Work& work, const dialect::Name& name) {
  TUSK_TRY(catalog::CheckName(name.name));
  if (name.schema == catalog::kTemporary) return Refuse(sqlstate::kNotSupported, "cannot bring back a temporary object");
  TUSK_TRY(RequireCreate(work, name.schema));
  TUSK_ASSIGN(const auto taken, work.names.Find(name));
  return taken ? Refuse(sqlstate::kDuplicateTable, "relation \"" + name.name + "\" already exists", "Rename it first.")
               : OkStatus();
}

// Collects an object with all that belongs to it, and checks what they refer to.
class Undropper {
 public:
  Undropper(Work& work, int64_t time_ms) : work_(work), files_(work.catalog.files()), time_ms_(time_ms) {}

  // Returns the noun of the object.
  Result<std::string> Add(const dialect::Name& name, const dfs::FileStatus& file) {
    TUSK_TRY(CheckNameIsFree(work_, name));
    names_.insert(name);
    moves_.push_back({file.path, work_.catalog.FolderOf(name.schema, name.name)});
    if (file.is_directory) return AddTable(name, file.path);
    TUSK_ASSIGN(const std::string text, dfs::ReadWholeFile(files_, file.path, kMaxDroppedDefinitionBytes));
    TUSK_ASSIGN(catalog::Definition definition, catalog::ParseDefinition(text));
    warehouse::EditTexts(&definition, [this](const warehouse::StoredText* stored) { texts_.push_back(*stored); });
    switch (definition.kind) {
      case catalog::Definition::Kind::kTable: return AddTable(name, definition.location);
      case catalog::Definition::Kind::kView: AddView(name, std::move(definition)); return std::string("view");
      case catalog::Definition::Kind::kSequence:
        TUSK_TRY(files_.Stat(definition.location).status().WithContext("the position of the sequence " + name.name + " is gone"));
        return std::string("sequence");
      default:
        // DROP may have deleted its files, and it would then seem to be empty.
        return Refuse(sqlstate::kNotSupported, "cannot undrop " + name.name + ", which is an external table", "Create it again.");
    }
  }

  Status Commit() {
    TUSK_TRY(CheckReferences());
    for (const catalog::Relation& view : views_) TUSK_TRY(CheckViewStillFits(work_, view));
    for (const warehouse::Target& table : tables_) TUSK_TRY(CheckRowsStillFit(work_, table));
    return CommitWithMarker(work_, moves_);
  }

  Status CommitSchema(const std::string& schema, const std::string& directory) {
    moves_.push_back({directory, work_.catalog.FolderOf(schema)});
    TUSK_ASSIGN(const std::vector<UnnamedObject> objects, ReadObjectsOfSchema(schema, directory));
    for (const UnnamedObject& object : objects) names_.insert(object.name);
    for (const UnnamedObject& object : objects) {
      if (object.table) tables_.push_back({Named(object.name, object.folder), object.table});
    }
    for (const warehouse::Target& table : std::vector(tables_)) {
      for (const auto& partition : warehouse::AttachedPartitionsOf(table.snapshot->metadata)) {
        const Status added = AddPartitionOf({schema, table.relation.name}, partition.table);
        if (!added.ok()) return IsMisfit(added) ? KeepsSchemaAway(table.relation.name, added) : added;
      }
    }
    TUSK_TRY(CheckSchema(schema, objects));
    for (const UnnamedObject& object : objects) {
      const auto parent = object.table ? warehouse::PartitionParentOf(object.table->metadata) : std::nullopt;
      if (!parent || names_.contains(*parent)) continue;
      // The table above has lost this partition, unless its schema was dropped, too.
      TUSK_ASSIGN(const bool has_schema, work_.names.SchemaExists(parent->schema));
      if (!has_schema) continue;
      tables::Metadata metadata = object.table->metadata;
      warehouse::SetPartitionParent(std::nullopt, &metadata);
      TUSK_TRY(CommitUnnamedTable(work_, object, std::move(metadata), "UNDROP"));
      work_.Notice(object.name.name + " is no longer a partition of " + warehouse::QualifiedName(*parent));
    }
    return CommitWithMarker(work_, moves_);
  }

 private:
  // The owner of a schema may drop it with objects of others, and need not be able to read those.
  Result<std::vector<UnnamedObject>> ReadObjectsOfSchema(const std::string& schema, const std::string& directory) {
    std::vector<UnnamedObject> objects;
    TUSK_ASSIGN(const auto entries, files_.List(directory));
    for (const dfs::FileStatus& entry : entries) {
      auto object = ReadUnnamedObject(files_, work_.catalog.format(), schema, entry);
      const Code code = object.status().code();
      // A damaged table must not keep the others in the trash.
      if (code == Code::kPermissionDenied || code == Code::kCorruption || code == Code::kUnimplemented) {
        const std::string name = catalog::NameOfFile(dfs::PathName(entry.path));
        names_.insert({schema, name});
        WarnOfUnchecked(work_, name, object.status());
        has_unread_ = true;
        continue;
      }
      TUSK_TRY(object.status());
      if (*object) objects.push_back(std::move(**object));
    }
    return objects;
  }

  // A partition in another schema was dropped with its table, or has returned with that schema.
  Status AddPartitionOf(const dialect::Name& table, const dialect::Name& partition) {
    if (names_.contains(partition)) return OkStatus();
    TUSK_ASSIGN(const auto found, work_.names.FindEvenUnreadable(partition));
    if (!found || !found->is_table()) return AddPart(partition, true);
    TUSK_ASSIGN(const tables::SnapshotPtr snapshot, work_.names.SnapshotEvenUnreadable(*found));
    return warehouse::PartitionParentOf(snapshot->metadata) == table ? OkStatus() : AddPart(partition, true);
  }

  Status KeepsSchemaAway(const std::string& object, const Status& misfit) const {
    SqlError error = FromStatus(misfit);
    error.detail = "The schema cannot return because of its object " + object + ".";
    error.hint = "Undo that change first. Or move " + moves_.front().from + " to " + work_.catalog.warehouse() +
                 "/.restored-1 and use RESTORE SCHEMA, which leaves out the views and ties that no longer fit.";
    return ToStatus(error);
  }

  Status CheckSchema(const std::string& schema, const std::vector<UnnamedObject>& objects) {
    ProposedSchema proposed(work_, schema);
    for (const UnnamedObject& object : objects) {
      if (!object.table) proposed.Add(object);
    }
    for (const warehouse::Target& table : tables_)
      proposed.Add(
          {.name = {table.relation.schema, table.relation.name}, .table = table.snapshot, .folder = table.relation.folder});
    TUSK_TRY(CheckReferences());
    for (const UnnamedObject& object : objects) {
      const Status fits = CheckObjectOfSchema(object);
      if (fits.ok()) continue;
      if (!IsMisfit(fits) && !IsUnreadable(fits)) return fits;
      const bool may_need_unread = has_unread_ && FromStatus(fits).code == sqlstate::kUndefinedTable;
      if (!IsUnreadable(fits) && !may_need_unread) return KeepsSchemaAway(object.name.name, fits);
      WarnOfUnchecked(work_, object.name.name, fits);
    }
    for (const warehouse::Target& table : tables_) {
      if (table.relation.schema != schema) TUSK_TRY(CheckRowsStillFit(work_, table));
    }
    return OkStatus();
  }

  Status CheckObjectOfSchema(UnnamedObject object) {
    const auto collect = [this](const warehouse::StoredText* stored) {
      if (stored->role != warehouse::StoredText::Role::kPartitionParent) texts_.push_back(*stored);
    };
    texts_.clear();
    if (object.definition) warehouse::EditTexts(&*object.definition, collect);
    if (object.table) {
      tables::Metadata metadata = object.table->metadata;
      warehouse::EditTexts(&metadata, collect);
    }
    TUSK_TRY(CheckReferences());
    if (object.Is(catalog::Definition::Kind::kSequence)) {
      TUSK_ASSIGN(const bool has_position, files_.Exists(object.definition->location));
      if (!has_position)
        return Refuse(sqlstate::kUndefinedTable, "the position of the sequence " + object.name.name + " is gone");
    }
    TUSK_TRY(CheckQueryStillFits(work_, object));
    return object.table ? CheckRowsStillFit(work_, {Named(object.name, object.folder), object.table}) : OkStatus();
  }

  Status CheckReferences() {
    for (const warehouse::StoredText& text : texts_) {
      for (const dialect::Reference& reference : warehouse::ReferencesOf(text)) TUSK_TRY(CheckReference(text, reference));
    }
    return OkStatus();
  }

  catalog::Relation Named(const dialect::Name& name, const std::string& folder = {}) const {
    return {.schema = name.schema, .name = name.name, .owner = work_.state.user, .folder = folder};
  }

  void AddView(const dialect::Name& name, catalog::Definition definition) {
    views_.push_back(Named(name));
    views_.back().definition = std::make_shared<catalog::Definition>(std::move(definition));
  }

  Result<std::string> AddTable(const dialect::Name& name, const std::string& folder) {
    TUSK_ASSIGN(const tables::SnapshotPtr table, tables::Latest(files_, folder, work_.catalog.format()));
    tables::Metadata metadata = table->metadata;
    if (warehouse::PartitionParentOf(metadata) && tables_.empty())
      return Refuse(sqlstate::kNotSupported, "cannot undrop " + name.name + ", because a partition returns only with its table",
                    FromDirectoryHint());
    tables_.push_back({Named(name, folder), table});
    warehouse::EditTexts(&metadata, [&](const warehouse::StoredText* stored) {
      texts_.push_back(*stored);
      if (stored->role != warehouse::StoredText::Role::kQuery) return;
      catalog::Definition view{.text = stored->text, .search_path = stored->search_path};
      for (const tables::Field& field : table->metadata.fields) view.columns.push_back({field.name, ""});
      AddView(name, std::move(view));
    });
    TUSK_TRY(warehouse::MarkIfDependent(work_, name, metadata));
    for (const tables::Field& field : metadata.fields) {
      for (const std::string& sequence : warehouse::OwnedSequencesOf(field)) TUSK_TRY(AddPart({name.schema, sequence}, true));
    }
    for (const auto& partition : warehouse::AttachedPartitionsOf(metadata)) TUSK_TRY(AddPart(partition.table, true));
    TUSK_TRY(AddPart({name.schema, name.name + std::string(rowlog::kDeadLetterSuffix)}, false));
    return std::string(warehouse::MaterializedViewOf(metadata) ? "materialized view" : "table");
  }

  Status AddPart(const dialect::Name& name, bool is_required) {
    if (names_.contains(name)) return OkStatus();
    TUSK_ASSIGN(const auto found, warehouse::FindDropped(files_, work_.catalog.FolderOf(name.schema, name.name)));
    const auto part = std::ranges::find(found, time_ms_, &warehouse::DroppedObject::time_ms);
    if (part != found.end()) return Add(name, part->file).status();
    return is_required ? Refuse(sqlstate::kUndefinedTable, name.name + " belongs to it, but is not in the trash with it",
                                FromDirectoryHint())
                       : OkStatus();
  }

  Status CheckReference(const warehouse::StoredText& text, const dialect::Reference& reference) {
    using Role = warehouse::StoredText::Role;
    dialect::Name name = reference.name;
    if (text.role == Role::kColumnType || (text.role == Role::kDomainBase && reference.kind == dialect::Reference::Kind::kType)) {
      name.name.insert(0, catalog::kTypeFile);
    } else if (reference.kind != dialect::Reference::Kind::kRelation) {
      return OkStatus();
    }
    if (names_.contains(name) || name.schema.empty() || name.schema == "pg_catalog" || name.schema == "information_schema")
      return OkStatus();
    TUSK_ASSIGN(auto found, work_.names.Find(name));
    // Such a name stands for an earlier version of a table.
    if (const size_t at = name.name.rfind('@'); !found && at != std::string::npos) {
      TUSK_ASSIGN(found, work_.names.Find({name.schema, name.name.substr(0, at)}));
    }
    if (!found)
      return Refuse(sqlstate::kUndefinedTable,
                    "it depends on " + warehouse::QualifiedName(reference.name) + ", which does not exist",
                    "Undrop or create that first.");
    if (text.role == Role::kForeignKey)
      work_.notices.push_back({"01000", "the rows have not been checked against the foreign key " + text.part + " again"});
    return OkStatus();
  }

  std::string FromDirectoryHint() const {
    return "RESTORE TABLE ... FROM makes a table of its own of " + moves_.front().from + ".";
  }

  Work& work_;
  dfs::FileSystem& files_;
  const int64_t time_ms_;
  std::set<dialect::Name> names_;
  std::vector<dfs::RenameStep> moves_;
  std::vector<warehouse::StoredText> texts_;
  std::vector<catalog::Relation> views_;
  std::vector<warehouse::Target> tables_;
  bool has_unread_ = false;
};

Status UndropSchema(Work& work, const dialect::Name& name) {
  if (!name.schema.empty()) return Refuse(sqlstate::kSyntaxError, "the name of a schema has no dot");
  TUSK_TRY(catalog::CheckName(name.name));
  TUSK_ASSIGN(const bool is_taken, work.names.SchemaExists(name.name));
  if (is_taken) return Refuse(sqlstate::kDuplicateSchema, "schema \"" + name.name + "\" already exists", "Rename it first.");
  const std::string place = work.catalog.FolderOf(name.name);
  TUSK_ASSIGN(const auto found, warehouse::FindDropped(work.catalog.files(), place));
  // A directory without a mark only holds the schema's dropped tables.
  if (found.empty() || found.front().time_ms == 0) return NotInTrash("schema", name.name);
  return Undropper(work, found.front().time_ms).CommitSchema(name.name, found.front().file.path);
}

// The original may still exist, and its sequences and its place among partitions are not the copy's.
Status DetachCopy(Work& work, tables::Metadata* metadata) {
  for (tables::Field& field : metadata->fields) {
    for (const std::string& sequence : warehouse::OwnedSequencesOf(field)) {
      work.Notice("column \"" + field.name + "\" is no longer numbered by the sequence " + sequence);
      warehouse::SetIdentity('\0', &field);
      TUSK_TRY(SetColumnDefault(work, "", &field));
      warehouse::SetOwnedBy(sequence, false, &field);
    }
  }
  for (const tables::ForeignKey& key : tables::ForeignKeysOf(*metadata)) {
    work.Notice("the foreign key " + key.name + " is left out");
    tables::EraseForeignKey(key.name, metadata);
  }
  if (views::EraseViewOptions(metadata)) work.Notice("the view is no longer continuous, and keeps these rows until a REFRESH");
  if (warehouse::PartitionParentOf(*metadata)) work.Notice("the table is no longer a partition");
  warehouse::SetPartitionParent(std::nullopt, metadata);
  return OkStatus();
}

}  // namespace

// A view's columns are matched with those of its query by position, and a dropped view has not followed changes of its tables.
Status CheckViewStillFits(Work& work, const catalog::Relation& view) {
  const catalog::Definition& stored = *view.definition;
  const ScopedSearchPath path(work, warehouse::PathOfStoredQuery(view, stored.search_path));
  TUSK_ASSIGN(const std::vector<types::Field> fields, warehouse::ColumnsOfView(work, stored.text));
  catalog::Definition today;
  for (const types::Field& field : fields) AddViewColumn(field.name, field.type, &today);
  const bool has_star = std::ranges::any_of(dialect::ReferencesIn(stored.text), &dialect::Reference::all_columns);
  const auto fits = [has_star](const catalog::DefinedColumn& then, const catalog::DefinedColumn& now) {
    return (then.type.empty() || then.type == now.type) && (!has_star || then.name == now.name);
  };
  if (std::ranges::equal(stored.columns, today.columns, fits)) return OkStatus();
  return Refuse(sqlstate::kInvalidTableDefinition, "cannot undrop " + view.name + ", because its query now returns other columns",
                "Create it again. Its query was: " + stored.text);
}

// Enum types and domains may have changed while the table was in the trash.
Status CheckRowsStillFit(Work& work, const warehouse::Target& table) {
  for (const tables::Field& field : table.snapshot->metadata.fields) {
    if (!warehouse::UserTypeOf(field) || table.snapshot->files.empty()) continue;
    TUSK_ASSIGN(const std::string condition, warehouse::UserTypeCondition(work, field));
    const std::string rows = warehouse::StoredRows(work, table, table.snapshot->files);
    TUSK_TRY(
        warehouse::ReadAllRows(work, FormatSql("SELECT count(*) FROM {} WHERE {}", RawSql(rows), RawSql(condition))).status());
  }
  return OkStatus();
}

Status Undrop(Work& work, const std::string& noun, const dialect::Name& name) {
  if (noun == "schema") return UndropSchema(work, name);
  if (!name.schema.empty()) TUSK_TRY(work.names.SchemaForNew(name).status());
  for (const std::string& schema : name.schema.empty() ? work.names.Path() : std::vector{name.schema}) {
    TUSK_ASSIGN(const auto found, warehouse::FindDropped(work.catalog.files(), work.catalog.FolderOf(schema, name.name)));
    if (found.empty()) continue;
    if (found.size() > 1 && found.back().time_ms == 0)
      return Refuse(sqlstate::kNotSupported, "cannot tell whether " + found.back().file.path + " was dropped last",
                    "Move the right one back with `tusk dfs -mv`.");
    Undropper undropper(work, found.front().time_ms);
    TUSK_ASSIGN(const std::string actual, undropper.Add({schema, name.name}, found.front().file));
    if (actual == noun) return undropper.Commit();
    return Refuse(sqlstate::kWrongObjectType, "\"" + name.name + "\" was not a " + noun,
                  "Use UNDROP " + text::ToUpper(actual) + ".");
  }
  return NotInTrash(noun, name.name);
}

Status RestoreFromDirectory(Work& work, const dialect::Name& name, const std::string& directory) {
  TUSK_ASSIGN(const std::string schema, work.names.SchemaForNew(name));
  TUSK_TRY(CheckNameIsFree(work, {schema, name.name}));
  TUSK_ASSIGN(const std::string path, dfs::NormalizePath(directory));
  TUSK_ASSIGN(const dfs::FileStatus file, work.catalog.files().StatLink(path));
  // Any other directory may be that of a table with a name.
  if (!file.is_directory || !(dfs::IsInTrash(path) || dfs::PathName(path).starts_with(".restored-")))
    return Refuse("22023", path + " is neither a directory in a trash nor one whose name begins with .restored-");
  // A transaction takes a directory with the hidden name of a dropped table for a new table of its own.
  const std::string folder = warehouse::IsHiddenPath(path)
                                 ? dfs::JoinDfsPath(dfs::PathParent(path), ".restored-" + std::string(dfs::PathName(path)))
                                 : path;
  TUSK_ASSIGN(const tables::SnapshotPtr found, tables::Latest(work.catalog.files(), path, work.catalog.format()));
  if (!warehouse::AttachedPartitionsOf(found->metadata).empty())
    return Refuse(sqlstate::kNotSupported, path + " is a table with attached partitions, which has no rows of its own",
                  "Restore each partition.");
  tables::Metadata metadata = found->metadata;
  TUSK_TRY(CheckRowsStillFit(work, {{schema, name.name, 0, file.owner, file.mode, path}, found}));
  TUSK_TRY(DetachCopy(work, &metadata));
  TUSK_TRY(warehouse::MarkIfDependent(work, {schema, name.name}, metadata));
  if (folder != path) TUSK_TRY(work.catalog.files().Rename(path, folder, dfs::Existing::kRefuse));
  if (metadata != found->metadata) {
    const catalog::Relation relation{schema, name.name, 1, file.owner, file.mode, folder};
    TUSK_ASSIGN(const tables::SnapshotPtr table, work.names.Snapshot(relation));
    warehouse::ChangeMetadata(work, {relation, table}, std::move(metadata), "RESTORE");
  }
  return CommitWithMarker(work, {{folder, work.catalog.FolderOf(schema, name.name)}});
}

}  // namespace tusk::sql::worker
