#include "sqlgateway/execution/warehouse/names/name_resolver.h"
#include "sqlgateway/execution/warehouse/files/foreign_tables.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include <span>
#include <tuple>
#include "common/base/nearest.h"
#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/names/indexed_dependencies.h"
#include "sqlgateway/execution/warehouse/names/search_path.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/sequences.h"
#include "sqlgateway/execution/warehouse/transactions/catalog_conflicts.h"
#include "sqlgateway/execution/warehouse/transactions/table_locks.h"
#include "sqlgateway/language/dialect/parse.h"
#include "sqlgateway/storage/catalog/stored_privileges.h"
#include "sqlgateway/storage/files/hive_table.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::warehouse {
namespace {

std::string Shown(const dialect::Name& name) { return name.schema.empty() ? name.name : name.schema + "." + name.name; }

// An object has no inode before its transaction commits.
uint32_t UncommittedOid(const std::string& identity) {
  return 4'100'000'000u + static_cast<uint32_t>(std::hash<std::string>()(identity) % 100'000'000u);
}

// Returns what the last of the changes that concern the name has put there. `dropped` is set if what was committed has left it.
std::optional<catalog::Relation> AfterNameChanges(NameResolver& names, catalog::Catalog& catalog,
                                                  std::span<const NameChange> changes, const dialect::Name& name, bool* dropped) {
  using Kind = NameChange::Kind;
  const auto is_from = [&name](const NameChange& change) {
    return change.schema == name.schema && (change.kind == Kind::kDropSchema || change.name == name.name);
  };
  *dropped =
      std::ranges::any_of(changes, [&](const NameChange& change) { return change.kind != Kind::kDefine && is_from(change); });
  for (size_t i = changes.size(); i-- > 0;) {
    const NameChange& change = changes[i];
    const bool arrives = change.kind == Kind::kRename && change.new_schema == name.schema && change.new_name == name.name;
    if (!arrives && !is_from(change)) continue;
    if (!arrives && change.kind != Kind::kDefine) return std::nullopt;
    std::optional<catalog::Relation> found;
    if (arrives || change.replace) {
      bool is_gone = false;
      found = AfterNameChanges(names, catalog, changes.first(i), {change.schema, change.name}, &is_gone);
      if (!found && !is_gone) {
        auto stored = catalog.Find(change.schema, change.name);
        if (stored.status().code() == Code::kPermissionDenied) {
          // A view of another user that follows a rename stays that user's.
          const SearchRights rights(names);
          stored = catalog.Find(change.schema, change.name);
        }
        names.NoteIfReadFailure(stored.status());
        if (stored.ok()) found = std::move(*stored);
      }
    }
    if (change.kind == Kind::kDefine) {
      auto definition = catalog::ParseDefinition(change.definition);
      if (!definition.ok()) return std::nullopt;
      if (!found) found = catalog::Relation{"", "", UncommittedOid(name.schema + "/" + name.name), names.user()};
      if (definition->kind == catalog::Definition::Kind::kTable) found->folder = definition->location;
      found->definition = std::make_shared<const catalog::Definition>(std::move(*definition));
    }
    if (found) std::tie(found->schema, found->name) = std::tie(name.schema, name.name);
    return found;
  }
  return std::nullopt;
}

// A transaction has the texts of the views that follow its renames, also of those that its user may not read.
bool IsForbiddenView(catalog::Catalog& catalog, const catalog::Relation& relation, const std::string& user) {
  constexpr uint8_t kReadAccess = 4;
  return relation.Is(catalog::Definition::Kind::kView) && relation.owner != user &&
         catalog.files().CheckAccess(catalog.FolderOf(relation.schema, relation.name), kReadAccess).code() ==
             Code::kPermissionDenied;
}

bool HasLeftItsFolder(dfs::FileSystem& files, const catalog::Relation& table) {
  const Result<dfs::FileStatus> folder = files.StatLink(table.folder);
  return folder.ok() ? folder->is_directory && folder->inode != table.inode : folder.status().code() == Code::kNotFound;
}

}  // namespace

Status NoRelation(const dialect::Name& name) {
  return Refuse(sqlstate::kUndefinedTable, "relation \"" + Shown(name) + "\" does not exist");
}

std::optional<catalog::Relation> NameResolver::InTransaction(const std::string& schema, const std::string& name, bool* dropped) {
  std::optional<catalog::Relation> found = AfterNameChanges(*this, catalog_, transaction_.names(), {schema, name}, dropped);
  for (const TableChange& change : transaction_.tables()) {
    if (change.base < 0 && change.schema == schema && change.name == name)
      found = catalog::Relation{schema, name, UncommittedOid(change.folder), caller_.user, 0755, change.folder};
  }
  return found;
}

Result<std::optional<catalog::Relation>> NameResolver::Find(const dialect::Name& name) {
  std::vector<std::string> schemas = name.schema.empty() ? Path() : std::vector{name.schema};
  if (name.schema.empty()) schemas.insert(schemas.end(), view_path_.begin(), view_path_.end());
  for (const std::string& schema : schemas) {
    if (name.schema.empty() && hidden_ == dialect::Name{schema, name.name}) continue;
    bool dropped = false;
    if (auto own = InTransaction(schema, name.name, &dropped); own && !IsForbiddenView(catalog_, *own, caller_.user)) return own;
    if (dropped || transaction_.HasSchema(schema)) continue;
    auto found = catalog_.Find(schema, name.name);
    NoteIfReadFailure(found.status());
    if (found.status().code() == Code::kPermissionDenied) {
      if (!LacksUsage(schema)) return PermissionDenied({.name = name.name, .noun = "relation"});
      // The search path skips such schemas, but a view's names must mean what they mean to its owner.
      if (name.schema.empty() && view_ == nullptr) continue;
      return PermissionDenied(access_.OfSchema(schema));
    }
    if (found.ok()) found = Bind({schema, name.name}, std::move(*found));
    if (!found.ok() || *found) return found;
  }
  return std::optional<catalog::Relation>();
}

std::shared_ptr<dfs::FileSystem> NameResolver::FilesToSearchWith() {
  const auto gateways = FilesOfGateway();
  if (!gateways.ok()) return catalog_.shared_files();
  if (!is_gateway_superuser_) {
    const Result<bool> is_superuser = catalog::IsSuperuser(**gateways);
    NoteIfReadFailure(is_superuser.status());
    if (is_superuser.ok()) is_gateway_superuser_ = *is_superuser;
  }
  return is_gateway_superuser_ == true ? *gateways : catalog_.shared_files();
}

bool NameResolver::LacksUsage(const std::string& schema) {
  const uint8_t enter = 1;
  return !transaction_.HasSchema(schema) &&
         catalog_.files().CheckAccess(catalog_.FolderOf(schema), enter).code() == Code::kPermissionDenied;
}

Result<std::optional<catalog::Relation>> NameResolver::FindEvenUnreadable(const dialect::Name& name) {
  auto found = Find(name);
  if (found.ok() || FromStatus(found.status()).code != sqlstate::kNoPermission) return found;
  for (const std::string& schema : name.schema.empty() ? Path() : std::vector{name.schema}) {
    const auto file = catalog_.files().StatLink(catalog_.FolderOf(schema, name.name));
    NoteIfReadFailure(file.status());
    if (!file.ok() || !file->symlink.empty()) continue;
    TUSK_ASSIGN(auto owners, files_of_(file->owner));
    const auto own = catalog_.shared_files();
    catalog_.UseFiles(std::move(owners));
    found = catalog_.Find(schema, name.name);
    NoteIfReadFailure(found.status());
    catalog_.UseFiles(own);
    break;
  }
  return found;
}

Result<tables::SnapshotPtr> NameResolver::SnapshotEvenUnreadable(const catalog::Relation& table) {
  auto snapshot = Snapshot(table);
  if (snapshot.ok() || FromStatus(snapshot.status()).code != sqlstate::kNoPermission) return snapshot;
  TUSK_ASSIGN(auto owners, files_of_(table.owner));
  const auto own = catalog_.shared_files();
  catalog_.UseFiles(std::move(owners));
  snapshot = Snapshot(table);
  catalog_.UseFiles(own);
  return snapshot;
}

Result<catalog::Relation> NameResolver::Get(const dialect::Name& name) {
  TUSK_ASSIGN(auto found, Find(name));
  if (found) return std::move(*found);
  if (!name.schema.empty()) {
    TUSK_ASSIGN(const bool exists, SchemaExists(name.schema));
    if (!exists) return ToStatus({std::string(sqlstate::kUndefinedSchema), "schema \"" + name.schema + "\" does not exist"});
  }
  std::vector<std::string> others;
  for (const catalog::Relation& relation : All()) others.push_back(relation.name);
  const auto nearest = Nearest(name.name, others);
  return ToStatus({std::string(sqlstate::kUndefinedTable), "relation \"" + Shown(name) + "\" does not exist", "",
                   nearest ? "Perhaps you meant to reference the relation \"" + *nearest + "\"." : ""});
}

Result<catalog::Relation> NameResolver::GetTable(const dialect::Name& name) {
  auto named = Find(name);
  if (!named.ok()) {
    // No privilege would make a view a table, so a holder of one is not told that another is missing.
    auto view = FindEvenUnreadable(name);
    if (view.ok() && *view && (*view)->Is(catalog::Definition::Kind::kView) &&
        access_.Require(access_.Of(**view), caller_.user, catalog::AllPrivileges(catalog::ObjectType::kDefinition)).ok())
      named = std::move(view);
  }
  TUSK_ASSIGN(auto found, std::move(named));
  if (!found && !name.schema.empty()) return NoRelation(name);
  TUSK_ASSIGN(auto relation, found ? std::move(*found) : Get(name));
  if (IsForeignTable(relation)) return RefuseForeignTable(relation, "this statement");
  if (relation.definition && files::IsHiveTable(relation.definition->options)) {
    return Refuse(sqlstate::kWrongObjectType,
                  "\"" + relation.name + "\" is a Hive table of plain files, which this statement cannot change",
                  "Use tusk hive, or the engine that created it.");
  }
  if (!relation.is_table())
    return ToStatus({std::string(sqlstate::kWrongObjectType), "\"" + relation.name + "\" is not a table"});
  return relation;
}

std::string NameResolver::PathForNew(const std::string& schema) const {
  return NewHiddenPath(transaction_.HasSchema(schema) ? catalog_.warehouse() : catalog_.FolderOf(schema));
}

Result<bool> NameResolver::SchemaExists(const std::string& name) {
  if (const auto own = transaction_.HasSchema(name)) return *own;
  if (!catalog::CheckName(name).ok()) return false;
  return catalog_.files().Exists(catalog_.FolderOf(name));
}

std::vector<std::string> NameResolver::CallerPath() const { return ParseSearchPath(caller_.search_path(), caller_.user); }

std::vector<std::string> NameResolver::Path() const {
  if (view_ != nullptr) return view_->path;
  std::vector<std::string> path = CallerPath();
  const std::string temporary(catalog::kTemporary);
  if (!caller_.temporary_directory.empty() && std::find(path.begin(), path.end(), temporary) == path.end())
    path.insert(path.begin(), temporary);
  return path;
}

Result<std::string> NameResolver::SchemaForNew(const dialect::Name& name, bool temporary) {
  if (temporary && !name.schema.empty() && name.schema != catalog::kTemporary)
    return Refuse(sqlstate::kInvalidTableDefinition, "cannot create temporary relation in non-temporary schema");
  if (temporary || name.schema == catalog::kTemporary) {
    if (caller_.temporary_directory.empty()) {
      TUSK_ASSIGN(caller_.temporary_directory, catalog_.MakeTemporary());
    }
    return std::string(catalog::kTemporary);
  }
  const std::vector<std::string> candidates = name.schema.empty() ? CallerPath() : std::vector{name.schema};
  for (const std::string& schema : candidates) {
    TUSK_ASSIGN(const bool exists, SchemaExists(schema));
    if (!exists || (name.schema.empty() && LacksUsage(schema))) continue;
    TUSK_TRY(access_.Require(access_.OfSchema(schema), caller_.user, catalog::privilege::kCreate));
    TUSK_TRY(NoteSchemaOfNewObject(*this, schema));
    return schema;
  }
  if (name.schema.empty()) return ToStatus({std::string(sqlstate::kUndefinedSchema), "no schema has been selected to create in"});
  return ToStatus({std::string(sqlstate::kUndefinedSchema), "schema \"" + name.schema + "\" does not exist"});
}

void NameResolver::NoteShape(const catalog::Relation& relation, const tables::Snapshot& committed, Ingested ingested) {
  if (ingested == Ingested::kAll) transaction_.NoteGeneration(relation.folder, committed);
  const auto bound = transaction_.reads().bindings.find({relation.schema, relation.name});
  if (bound != transaction_.reads().bindings.end() && bound->second.inode == relation.inode)
    bound->second.shape = GenerationOfTable(committed);
}

Status NameResolver::NoteMovedDefinition() {
  moved_ = true;
  mentions().Invalidate();
  return Refuse(sqlstate::kSerialization, "a dependent object has changed while the statement began");
}

Result<tables::SnapshotPtr> NameResolver::Committed(const catalog::Relation& relation, Ingested ingested) {
  auto committed = transaction_.state().snapshot_ms != 0 ? AtTransactionSnapshot(relation.folder, ingested)
                   : ingested == Ingested::kAll          ? catalog_.CaughtUp(relation.folder)
                                                         : catalog_.Snapshot(relation.folder);
  // The log is read by its path, which a swap may have given to another table since the name was looked up.
  if (in_statement_ && relation.inode != dfs::InodeId() && !relation.definition &&
      (transaction_.state().has_queried || !committed.ok()) && HasLeftItsFolder(catalog_.files(), relation)) {
    moved_ = true;
    return Refuse(sqlstate::kSerialization, "a table has changed while the statement began");
  }
  NoteIfReadFailure(committed.status());
  if (committed.ok()) NoteShape(relation, **committed, ingested);
  if (!committed.ok() && committed.status().code() == Code::kNotFound) {
    return ToStatus({std::string(sqlstate::kUndefinedTable),
                     "\"" + relation.name + "\" is a folder without a table: " + relation.folder + " has no _delta_log"});
  }
  return committed;
}

Result<tables::SnapshotPtr> NameResolver::Snapshot(const catalog::Relation& relation) {
  return InTransaction(relation, Ingested::kFlushedOnly);
}

Result<tables::SnapshotPtr> NameResolver::InTransaction(const catalog::Relation& relation, Ingested ingested) {
  const TableChange* change = transaction_.Find(relation.folder);
  if (change != nullptr && change->base < 0) return transaction_.See(relation.folder, nullptr);
  TUSK_ASSIGN(auto committed, Committed(relation, ingested));
  return WithOwnChanges(relation.folder, committed);
}

Result<tables::SnapshotPtr> NameResolver::WithOwnChanges(const std::string& folder, const tables::SnapshotPtr& committed) {
  Result<tables::SnapshotPtr> seen = transaction_.See(folder, committed);
  TableChange* const change = transaction_.Find(folder);
  if (seen.ok() && change != nullptr && committed->version > change->base) {
    if (const Status fits = CheckLogAllowsRebase(*catalog_.FilesOfTable(folder), *change, committed); fits.ok()) {
      change->Rebase(committed);
    } else {
      seen = fits;
    }
  }
  // A conflict must not make a listing skip the table either.
  if (read_failure_.ok()) read_failure_ = seen.status();
  return seen;
}

void NameResolver::NoteIfReadFailure(const Status& status) {
  if (read_failure_.ok() && IsReadFailure(status)) read_failure_ = status;
}

std::string NameResolver::CommentOf(const catalog::Schema& schema) {
  const Result<std::string> comment = catalog_.CommentOf(schema);
  NoteIfReadFailure(comment.status());
  return comment.ok() ? *comment : "";
}

void NameResolver::BeginStatement() {
  ++statement_number_;
  read_failure_ = OkStatus();
  read_.clear();
  views_.clear();
  lent_.clear();
  borrowed_.EndLoans();
  read_relations_.clear();
  view_path_.clear();
  seen_.clear();
  if (!moved_) {
    together_.clear();
    unflushed_ends_.clear();
  }
  moved_ = false;
  in_statement_ = true;
}

uint64_t NameResolver::bytes() const {
  return std::accumulate(read_.begin(), read_.end(), uint64_t{0},
                         [](uint64_t sum, const auto& table) { return sum + table.second; });
}

void NameResolver::ForgetMarks() {
  marks_.clear();
  borrowed_.EndLoans();
  hidden_.reset();
  in_statement_ = keeps_ = false;
}

Result<tables::SnapshotPtr> NameResolver::ConsistentSnapshot(const catalog::Relation& relation) {
  TUSK_ASSIGN(auto snapshot, ReadConsistently(relation));
  tables::SnapshotPtr& seen = seen_[relation.folder];
  if (!keeps_ || !seen) seen = std::move(snapshot);
  transaction_.NoteRead(relation.folder, *seen);
  return seen;
}

Result<tables::SnapshotPtr> NameResolver::ReadConsistently(const catalog::Relation& relation, Ingested ingested) {
  const TableChange* change = transaction_.Find(relation.folder);
  if (change != nullptr && change->base < 0 && !seen_.contains(relation.folder))
    TUSK_TRY(CheckSchemaOfNewObject(*this, relation.schema));
  if (!in_statement_ || (change != nullptr && change->base < 0) || transaction_.state().snapshot_ms != 0)
    return InTransaction(relation, ingested);
  if (ingested == Ingested::kAll && unflushed_ends_.contains(relation.folder))
    return Refuse(sqlstate::kDiskFull, "there is no space to flush the ingested rows of " + relation.folder);
  const std::pair key(relation.folder, reader());
  if (!together_.contains(key)) {
    TUSK_ASSIGN(auto newest, Committed(relation, ingested));
    const auto files = catalog_.shared_files();
    together_[key] = {std::move(newest), files};
    // If none of the others has changed since it was read, this is what there was at one moment.
    for (bool again = together_.size() > 1; std::exchange(again, false);) {
      for (auto& [other, seen] : together_) {
        if (other == key && !moved_) continue;
        catalog_.UseFiles(seen.files);
        auto now = catalog_.Snapshot(other.first);
        catalog_.UseFiles(files);
        TUSK_TRY(now.status());
        if (*now == seen.snapshot) continue;
        seen.snapshot = std::move(*now);
        again = moved_ = true;
      }
    }
    if (moved_) return Refuse(sqlstate::kSerialization, "a table has changed while the statement began");
  }
  // A statement that runs again keeps its tables, but not what the transaction has noted of them.
  if (!seen_.contains(relation.folder)) {
    NoteShape(relation, *together_[key].snapshot, ingested);
    TUSK_TRY(FreezeIfOvertaken());
  }
  return WithOwnChanges(relation.folder, together_[key].snapshot);
}

std::vector<catalog::Schema> NameResolver::Schemas() {
  auto committed = catalog_.Schemas();
  NoteIfReadFailure(committed.status());
  std::vector<catalog::Schema> schemas = committed.ok() ? std::move(*committed) : std::vector<catalog::Schema>();
  std::erase_if(schemas, [this](const catalog::Schema& schema) { return transaction_.HasSchema(schema.name).has_value(); });
  std::set<std::string> made;
  for (const NameChange& change : transaction_.names()) {
    if (change.kind == NameChange::Kind::kCreateSchema && transaction_.HasSchema(change.schema) == true &&
        made.insert(change.schema).second)
      schemas.push_back({change.schema, UncommittedOid(change.schema), caller_.user});
  }
  return schemas;
}

Result<std::vector<catalog::Relation>> NameResolver::Stored(const std::string& schema, catalog::Unreadable unreadable,
                                                            std::string_view prefix) {
  if (transaction_.HasSchema(schema)) return std::vector<catalog::Relation>();  // what lies there now is another's
  TUSK_ASSIGN(auto relations, catalog_.Relations(schema, unreadable, prefix));
  std::erase_if(relations, [&](const catalog::Relation& relation) {
    bool dropped = false;
    InTransaction(relation.schema, relation.name, &dropped);
    return dropped;
  });
  return relations;
}

std::vector<catalog::Relation> NameResolver::All(std::string_view prefix) {
  std::vector<catalog::Relation> all;
  for (const catalog::Schema& schema : Schemas()) {
    const auto relations = Stored(schema.name, catalog::Unreadable::kLeftOut, prefix);
    NoteIfReadFailure(relations.status());
    if (relations.ok()) all.insert(all.end(), relations->begin(), relations->end());
  }
  std::set<std::pair<std::string, std::string>> made;
  for (const NameChange& change : transaction_.names()) {
    const std::pair name = change.kind == NameChange::Kind::kRename ? std::pair(change.new_schema, change.new_name)
                                                                    : std::pair(change.schema, change.name);
    const bool gives_name = change.kind == NameChange::Kind::kDefine || change.kind == NameChange::Kind::kRename;
    if (!gives_name || !catalog::IsFileOf(prefix, name.second) || !made.insert(name).second) continue;
    bool dropped = false;
    auto own = InTransaction(name.first, name.second, &dropped);
    const TableChange* const table = own ? transaction_.Find(own->folder) : nullptr;
    if (!own || (table != nullptr && table->base < 0) || IsForbiddenView(catalog_, *own, caller_.user)) continue;
    std::erase_if(all, [&](const auto& other) { return other.schema == name.first && other.name == name.second; });
    all.push_back(std::move(*own));
  }
  for (const TableChange& change : transaction_.tables()) {
    if (change.base < 0 && prefix.empty())
      all.push_back({change.schema, change.name, UncommittedOid(change.folder), caller_.user, 0755, change.folder});
  }
  return all;
}

}  // namespace tusk::sql::warehouse
