#include "sqlgateway/server/worker/operations/unnamed_schema.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/warehouse/properties/delta_properties.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/server/worker/operations/undo.h"
#include "sqlgateway/storage/catalog/file_names.h"
#include "sqlgateway/storage/files/hive_table.h"

namespace tusk::sql::worker {

Result<std::optional<UnnamedObject>> ReadUnnamedObject(dfs::FileSystem& files, const tables::CheckpointFormat& format,
                                                       const std::string& schema, const dfs::FileStatus& file) {
  constexpr uint64_t kMaxBytes = 16 << 20;
  const std::optional<UnnamedObject> none;
  UnnamedObject object{{schema, catalog::NameOfFile(dfs::PathName(file.path))}, file};
  if (object.name.name.empty() || object.name.name.starts_with(catalog::kDependentFile) || !file.symlink.empty()) return none;
  if (file.is_directory) {
    object.folder = file.path;
  } else {
    if (file.length > kMaxBytes) return none;
    TUSK_ASSIGN(const std::string text, dfs::ReadWholeFile(files, file.path, kMaxBytes));
    auto definition = catalog::ParseDefinition(text);
    if (!definition.ok()) return none;
    object.definition = std::move(*definition);
    if (!object.Is(catalog::Definition::Kind::kTable)) return std::optional(std::move(object));
    object.folder = object.definition->location;
  }
  const auto table = tables::Latest(files, object.folder, format);
  if (table.status().code() == Code::kNotFound) return object.definition ? std::optional(std::move(object)) : none;
  TUSK_ASSIGN(object.table, table);
  return std::optional(std::move(object));
}

Status CommitUnnamedTable(Work& work, const UnnamedObject& object, tables::Metadata metadata, const char* operation) {
  if (metadata == object.table->metadata) return OkStatus();
  TUSK_TRY(warehouse::CompleteMetadata(&object.table->metadata, &metadata));
  catalog::Relation relation{object.name.schema, object.name.name, 1, object.file.owner, object.file.mode, object.folder};
  relation.inode = object.file.inode;
  if (!object.definition) TUSK_TRY(work.names.access().PrepareForWriter(relation, work.user));
  // A checkpoint in the background would not find the directory.
  tables::CheckpointFormat format = work.catalog.format();
  format.later = nullptr;
  const tables::Change change{.folder = object.folder,
                              .base = object.table,
                              .added = {},
                              .removed = {},
                              .metadata = std::move(metadata),
                              .operation = operation};
  return tables::Commit(work.catalog.files(), {change}, std::to_string(SecureRandom64()), work.user, format).status();
}

ProposedSchema::ProposedSchema(Work& work, const std::string& name) : work_(work), before_(work.transaction) {
  work_.transaction.Add({warehouse::NameChange::Kind::kCreateSchema, name, ""});
}

ProposedSchema::~ProposedSchema() { work_.transaction = std::move(before_); }

void ProposedSchema::Add(const UnnamedObject& object) {
  const auto& [schema, name] = object.name;
  if (!object.table) {
    work_.transaction.Add({warehouse::NameChange::Kind::kDefine, schema, name, "", "", catalog::ToJson(*object.definition)});
    return;
  }
  // Earlier versions are read from the directory, but the transaction can have only one name for it.
  const std::string folder = work_.transaction.Find(object.folder) == nullptr ? object.folder : work_.names.PathForNew(schema);
  warehouse::TableChange& table = work_.transaction.Change(schema, name, folder, nullptr);
  table.metadata = object.table->metadata;
  table.protocol = object.table->protocol;
}

void ProposedSchema::RemoveView(const dialect::Name& name) {
  work_.transaction.Add({warehouse::NameChange::Kind::kDrop, name.schema, name.name});
}

Status CheckQueryStillFits(Work& work, const UnnamedObject& object) {
  catalog::Definition view;
  if (object.Is(catalog::Definition::Kind::kView)) {
    view = *object.definition;
    if (std::ranges::any_of(view.options, [](const auto& option) { return option.first == files::kUnreadableOption; }))
      return OkStatus();
  } else if (const auto materialized = object.table ? warehouse::MaterializedViewOf(object.table->metadata) : std::nullopt) {
    view.text = materialized->text;
    view.search_path = materialized->search_path;
    for (const tables::Field& field : object.table->metadata.fields) view.columns.push_back({field.name, ""});
  } else {
    return OkStatus();
  }
  return CheckViewStillFits(work, {.schema = object.name.schema,
                                   .name = object.name.name,
                                   .owner = object.file.owner,
                                   .definition = std::make_shared<catalog::Definition>(std::move(view))});
}

bool IsUnreadable(const Status& checked) { return !checked.ok() && FromStatus(checked).code == sqlstate::kNoPermission; }

bool IsMisfit(const Status& checked) {
  if (checked.ok() || IsReadFailure(checked) || IsUnreadable(checked)) return false;
  // These are the classes of unsupported features, wrong values, violated constraints, missing schemas and wrong statements.
  const std::string error_class = FromStatus(checked).code.substr(0, 2);
  return error_class == "0A" || error_class == "22" || error_class == "23" || error_class == "3F" || error_class == "42";
}

void WarnOfUnchecked(Work& work, const std::string& name, const Status& reason) {
  work.notices.push_back(
      {"01000", "cannot check whether " + name + " still fits what it depends on: " + FromStatus(reason).message});
}

}  // namespace tusk::sql::worker
