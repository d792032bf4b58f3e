#include "sqlgateway/server/worker/operations/dependents.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/names/indexed_dependencies.h"
#include "sqlgateway/execution/warehouse/names/renamed_references.h"
#include "sqlgateway/execution/warehouse/names/user_objects.h"
#include "sqlgateway/execution/warehouse/privileges/views_of_others.h"
#include "sqlgateway/execution/warehouse/properties/delta_properties.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/table_parts.h"
#include "sqlgateway/storage/catalog/file_names.h"
#include "sqlgateway/storage/tables/keys.h"

namespace tusk::sql::worker {
namespace {

using dialect::Identifier;
using dialect::Reference;
using DependentRole = warehouse::StoredText::Role;

// Another transaction may have replaced, renamed or dropped a definition since the search found it.
Result<catalog::Relation> CurrentDefinition(Work& work, const dialect::Name& name, const catalog::Relation& found) {
  const warehouse::SearchRights rights(work.names);
  if (work.names.IsChangedHere(name)) return work.names.Get(name);
  TUSK_ASSIGN(std::optional<catalog::Relation> stored, work.names.Find(name));
  if (!stored || stored->oid != found.oid) return work.names.NoteMovedDefinition();
  return std::move(*stored);
}

bool HasForeignText(Work& work, const catalog::Relation& holder) {
  const warehouse::SearchRights rights(work.names);
  return holder.Is(catalog::Definition::Kind::kView) && !work.names.IsChangedHere({holder.schema, holder.name}) &&
         !work.catalog.IsSigned(holder);
}

// Whether the gateway rewrites the holder for the user, who does not own it.
Result<bool> FollowsThroughGateway(Work& work, const catalog::Relation& holder) {
  return holder.is_table() ? warehouse::IsMaterializedViewOfOther(work.names, holder)
                           : warehouse::NeedsGateway(work.names, holder);
}

// Returns nothing unless the dependent, which has this name by now, is another user's materialized view.
Result<std::optional<warehouse::Target>> BorrowMaterializedView(Work& work, const dialect::Name& name,
                                                                const warehouse::Dependent& dependent) {
  if (dependent.holder.owner == work.state.user) return std::optional<warehouse::Target>();
  TUSK_ASSIGN(catalog::Relation view, CurrentDefinition(work, name, dependent.holder));
  TUSK_ASSIGN(const bool is_of_other, warehouse::IsMaterializedViewOfOther(work.names, view));
  if (!is_of_other) return std::optional<warehouse::Target>();
  TUSK_TRY(work.names.borrowed().BorrowFrom({view.owner, view.inode}, view.folder));
  TUSK_ASSIGN(tables::SnapshotPtr snapshot, work.names.Snapshot(view));
  // The search has read by path, so the text that it has found may not be the owner's.
  tables::Metadata metadata = snapshot->metadata;
  size_t index = 0;
  bool has_found_text = false;
  warehouse::EditTexts(&metadata, [&](const warehouse::StoredText* stored) {
    if (index++ == dependent.index) has_found_text = stored->text == dependent.text.text;
  });
  if (!has_found_text || !warehouse::MaterializedViewOf(metadata)) return work.names.NoteMovedDefinition();
  return std::optional(warehouse::Target{std::move(view), std::move(snapshot)});
}

// `followed` is the new name of a relation, if that is the only reason for the change.
Status ReplaceText(Work& work, const dialect::Name& holder, const warehouse::Dependent& dependent, const std::string& text,
                   const dialect::Name& followed = {}) {
  size_t index = 0;
  const auto replace = [&](warehouse::StoredText* stored) {
    if (index++ == dependent.index) stored->text = text;
  };
  if (dependent.holder.is_table()) {
    TUSK_ASSIGN(const std::optional<warehouse::Target> of_other, BorrowMaterializedView(work, holder, dependent));
    if (of_other) {
      tables::Metadata edited = of_other->snapshot->metadata;
      warehouse::EditTexts(&edited, replace);
      warehouse::ChangeMetadata(work, *of_other, std::move(edited), "ALTER TABLE");
      return OkStatus();
    }
    return EditTable(work, holder, "ALTER TABLE", [&](tables::Metadata* metadata) {
      warehouse::EditTexts(metadata, replace);
      return OkStatus();
    });
  }
  TUSK_ASSIGN(const catalog::Relation file, CurrentDefinition(work, holder, dependent.holder));
  catalog::Definition definition = *file.definition;
  warehouse::EditTexts(&definition, replace);
  work.transaction.Add(warehouse::Redefinition(file, definition, followed));
  return OkStatus();
}

std::optional<tables::ForeignKey> ForeignKeyOf(Work& work, const warehouse::Dependent& dependent) {
  const auto snapshot = work.names.SnapshotEvenUnreadable(dependent.holder);
  if (!snapshot.ok()) return std::nullopt;
  for (tables::ForeignKey& key : tables::ForeignKeysOf((*snapshot)->metadata)) {
    if (key.name == dependent.text.part) return std::move(key);
  }
  return std::nullopt;
}

Status FollowColumnsInQuery(Work& work, const warehouse::Dependent& dependent, const std::vector<std::string>& before,
                            const std::vector<std::string>& after, const std::string& change) {
  bool differs = false;
  const std::string text = warehouse::WithReplacements(dependent, [&](const Reference& reference) {
    std::optional<std::string> subquery = warehouse::FormerColumns(reference, before, after);
    differs |= subquery.has_value();
    return subquery;
  });
  if (!differs) return OkStatus();
  const Status allowed = RequireMayRewrite(work, {dependent}, change);
  TUSK_ASSIGN(const bool is_of_other, FollowsThroughGateway(work, dependent.holder));
  if (!allowed.ok() || (is_of_other && !dependent.holder.is_table())) {
    // The columns that a star gains at the end of a query on one relation are left out when the view is read.
    const bool only_gains = std::equal(before.begin(), before.end(), after.begin());
    const auto relations =
        std::ranges::count(warehouse::ReferencesOf(dependent.text), Reference::Kind::kRelation, &Reference::kind);
    const bool is_plain = text.starts_with("SELECT * FROM (") &&
                          text.find("SELECT", text.find(" FROM ")) == text.rfind("SELECT") && text.find(" JOIN ") == text.npos;
    if (only_gains && relations == 1 && is_plain) return OkStatus();
    TUSK_TRY(allowed);
  }
  if (dependent.text.role == DependentRole::kQuery) {
    // ONLY, TABLESAMPLE and grouping by a primary key need the table itself.
    const ScopedSearchPath path(work, warehouse::PathOfStoredQuery(dependent.holder, dependent.text.search_path));
    const Status analyzed = warehouse::AnalyzeText(work, text).status();
    const std::string code = analyzed.ok() ? "" : FromStatus(analyzed).code;
    if (code == sqlstate::kSyntaxError || code == sqlstate::kGroupingError || (is_of_other && code == sqlstate::kNoPermission)) {
      return Refuse(sqlstate::kNotSupported,
                    "cannot " + change + ", because " + DescribeDependent(work, dependent) + " cannot follow",
                    "Drop the view, and create it again afterwards.");
    }
  }
  return ReplaceText(work, {dependent.holder.schema, dependent.holder.name}, dependent, text);
}

}  // namespace

ScopedSearchPath::ScopedSearchPath(Work& work, const std::vector<std::string>& path) : state_(work.state) {
  if (const auto found = state_.settings.find("search_path"); found != state_.settings.end()) before_ = found->second;
  std::string list;
  for (const std::string& schema : path) list += (list.empty() ? "" : ", ") + Identifier(schema);
  state_.settings["search_path"] = list;
}

ScopedSearchPath::~ScopedSearchPath() {
  state_.settings.erase("search_path");
  if (before_) state_.settings["search_path"] = *before_;
}

void ReplaceDefinition(Work& work, const catalog::Relation& file, const catalog::Definition& definition) {
  work.transaction.Add(warehouse::Redefinition(file, definition, {}));
}

Status EditTable(Work& work, const dialect::Name& table, const char* operation,
                 const std::function<Status(tables::Metadata*)>& edit) {
  TUSK_ASSIGN(const warehouse::Target target, OpenAsOwner(work, table));
  tables::Metadata metadata = target.snapshot->metadata;
  TUSK_TRY(edit(&metadata));
  if (metadata == target.snapshot->metadata) return OkStatus();
  TUSK_TRY(warehouse::CompleteMetadata(&target.snapshot->metadata, &metadata));
  TUSK_TRY(warehouse::MarkIfDependent(work, {target.relation.schema, target.relation.name}, metadata));
  warehouse::ChangeMetadata(work, target, std::move(metadata), operation);
  return OkStatus();
}

std::optional<catalog::Relation> MarkerOf(Work& work, const catalog::Relation& table) {
  if (!table.is_table()) return std::nullopt;
  auto marker = work.names.Find({table.schema, std::string(catalog::kDependentFile) + table.name});
  if (!marker.ok() || !*marker) return std::nullopt;
  // A marker without a table, or with a table that needs none, does no harm.
  return (*marker)->owner == table.owner || (*marker)->owner == work.state.user ? std::move(*marker) : std::nullopt;
}

std::string DescribeDependent(Work& work, const warehouse::Dependent& dependent) {
  const std::string& part = dependent.text.part;
  std::string name = dependent.holder.name;
  name.erase(0, catalog::ObjectPrefixOf(name).size());
  if (std::ranges::count(work.names.Path(), dependent.holder.schema) == 0) name.insert(0, dependent.holder.schema + ".");
  switch (dependent.text.role) {
    case DependentRole::kQuery: return (dependent.holder.is_table() ? "materialized view " : "view ") + name;
    case DependentRole::kForeignKey:
    case DependentRole::kCheck: return "constraint " + part + " on table " + name;
    case DependentRole::kPartition:
    case DependentRole::kPartitionParent: return "table " + name;
    case DependentRole::kColumnType: return "column " + part + " of table " + name;
    case DependentRole::kDefault: return "default value for column " + part + " of table " + name;
    case DependentRole::kIndex: return "index " + part;
    case DependentRole::kDomainBase:
    case DependentRole::kDomainDefault: return "type " + name;
    case DependentRole::kDomainCheck: return "constraint " + part;
    default: return "function " + name + "(" + part + ")";
  }
}

Status RequireMayRewrite(Work& work, const Dependents& dependents, const std::string& change) {
  for (const warehouse::Dependent& dependent : dependents) {
    const catalog::Relation& holder = dependent.holder;
    if (warehouse::HasEngineSyntax(dependent)) {
      return Refuse(
          sqlstate::kDependentObjects,
          "cannot " + change + ", because " + DescribeDependent(work, dependent) + " has DuckDB's syntax and cannot follow",
          "Drop the view, and create it again afterwards.");
    }
    TUSK_ASSIGN(const bool needs_gateway, FollowsThroughGateway(work, holder));
    const Status as_owner = needs_gateway && !dependent.references.empty() ? OkStatus() : RequireOwner(work, holder);
    if (!as_owner.ok() && FromStatus(as_owner).code != sqlstate::kNoPermission) return as_owner;
    // Writing a view anew would vouch for a text that somebody else has put under its owner's name.
    const bool is_foreign_text = HasForeignText(work, holder);
    if (as_owner.ok() && !is_foreign_text) continue;
    if (as_owner.ok()) TUSK_TRY(CurrentDefinition(work, {holder.schema, holder.name}, holder));
    return ToStatus({std::string(sqlstate::kNoPermission),
                     "cannot " + change + ", because " + DescribeDependent(work, dependent) + " would have to change, too",
                     as_owner.ok() ? "Its file was not written by CREATE VIEW." : "It belongs to " + holder.owner + ".",
                     as_owner.ok() ? "Drop it first." : "Let its owner drop it first, or run the statement as a superuser."});
  }
  return OkStatus();
}

Status FollowRename(Work& work, const Dependents& dependents, const warehouse::ObjectId& object, const dialect::Name& new_name) {
  const bool is_schema = object.kind == warehouse::ObjectId::Kind::kSchema;
  const auto renamed = [&](const dialect::Name& name) {
    return is_schema ? dialect::Name{new_name.schema, name.name} : new_name;
  };
  std::vector<dialect::Name> tables;
  for (const warehouse::Dependent& dependent : dependents) {
    dialect::Name holder{dependent.holder.schema, dependent.holder.name};
    if (is_schema ? holder.schema == object.name.schema
                  : object.kind == warehouse::ObjectId::Kind::kRelation && holder == object.name)
      holder = renamed(holder);
    const auto replacement = [&](const Reference& reference) {
      return std::optional(warehouse::WrittenName(reference, renamed(reference.name)));
    };
    TUSK_TRY(ReplaceText(work, holder, dependent, warehouse::WithReplacements(dependent, replacement),
                         object.kind == warehouse::ObjectId::Kind::kRelation ? new_name : dialect::Name()));
    if (dependent.text.role == DependentRole::kDefault || dependent.text.role == DependentRole::kCheck) tables.push_back(holder);
  }
  // The engine's texts name sequences, too. They can be translated only when all domains and functions have followed.
  for (const dialect::Name& table : tables)
    TUSK_TRY(EditTable(work, table, "ALTER TABLE",
                       [&work](tables::Metadata* metadata) { return TranslateExpressions(work, metadata); }));
  return OkStatus();
}

Dependents DependentsOfColumn(Work& work, const catalog::Relation& relation, const std::string& column) {
  Dependents dependents =
      warehouse::DependentsOf(work.names, {warehouse::ObjectId::Kind::kRelation, {relation.schema, relation.name}});
  std::erase_if(dependents, [&](const warehouse::Dependent& dependent) {
    if (dependent.holder.schema == relation.schema && dependent.holder.name == relation.name) return true;
    if (dependent.text.role != DependentRole::kForeignKey)
      return std::ranges::none_of(dependent.references,
                                  [&column](const Reference& reference) { return warehouse::ReadsColumn(reference, column); });
    const auto key = ForeignKeyOf(work, dependent);
    return !key || std::ranges::count(key->referenced_columns, column) == 0;
  });
  return dependents;
}

Status FollowColumns(Work& work, const catalog::Relation& relation, const std::vector<std::string>& before,
                     const std::vector<std::string>& after) {
  if (before == after) return OkStatus();
  const std::string change = "change the columns of " + relation.name;
  for (const warehouse::Dependent& dependent :
       warehouse::DependentsOf(work.names, {warehouse::ObjectId::Kind::kRelation, {relation.schema, relation.name}})) {
    if (dependent.text.role != DependentRole::kForeignKey) {
      TUSK_TRY(FollowColumnsInQuery(work, dependent, before, after, change));
      continue;
    }
    const std::optional<tables::ForeignKey> key = ForeignKeyOf(work, dependent);
    if (!key) continue;
    tables::ForeignKey followed = *key;
    for (std::string& column : followed.referenced_columns) {
      if (const auto found = std::ranges::find(before, column); found != before.end())
        column = after[static_cast<size_t>(found - before.begin())];
    }
    if (followed == *key) continue;
    TUSK_TRY(RequireMayRewrite(work, {dependent}, change));
    TUSK_TRY(
        EditTable(work, {dependent.holder.schema, dependent.holder.name}, "ALTER TABLE", [&followed](tables::Metadata* metadata) {
          tables::PutForeignKey(followed, metadata);
          return OkStatus();
        }));
  }
  return OkStatus();
}

Status RetranslateTables(Work& work) {
  for (const warehouse::DependentTable& table : warehouse::DependentTables(work.names)) {
    tables::Metadata metadata = table.snapshot->metadata;
    bool uses_user_objects = false;
    warehouse::EditTexts(&metadata, [&uses_user_objects](const warehouse::StoredText* text) {
      if (text->role != DependentRole::kColumnType && text->role != DependentRole::kDefault &&
          text->role != DependentRole::kCheck)
        return;
      for (const Reference& reference : warehouse::ReferencesOf(*text))
        uses_user_objects |= reference.kind != Reference::Kind::kColumn && !reference.name.schema.empty();
    });
    if (!uses_user_objects) continue;
    const Status translated = TranslateExpressions(work, &metadata);
    // Its types may be in a schema that this user cannot use, and then they are not what the user has changed.
    if (!translated.ok() && FromStatus(translated).code == sqlstate::kNoPermission) continue;
    TUSK_TRY(translated);
    if (metadata == table.snapshot->metadata) continue;
    TUSK_TRY(EditTable(work, {table.relation.schema, table.relation.name}, "ALTER TABLE",
                       [&work](tables::Metadata* edited) { return TranslateExpressions(work, edited); }));
  }
  return OkStatus();
}

}  // namespace tusk::sql::worker
