#include "sqlgateway/execution/warehouse/transactions/catalog_conflicts.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/warehouse/names/dependencies.h"
#include "sqlgateway/storage/catalog/file_names.h"

namespace tusk::sql::warehouse {
namespace {

using catalog::CatalogPart;
// The references of texts, as their kinds, schemas and names. A name may lack its schema.
using ReferredNames = std::set<std::pair<dialect::Reference::Kind, dialect::Name>>;

// The files of open transactions have no names yet, and are left out.
uint64_t HashOfContents(const std::vector<dfs::FileStatus>& entries) {
  ByteWriter out;
  for (const dfs::FileStatus& entry : entries) {
    if (!catalog::NameOfFile(dfs::PathName(entry.path)).empty()) out.Number(entry.inode.value());
  }
  return std::hash<std::string>()(out.Take());
}

Status CheckDroppedSchemas(Context& context, dfs::AtomicChange* step) {
  for (const auto& [schema, hash] : context.transaction.reads().schema_contents) {
    const std::string folder = context.catalog.FolderOf(schema);
    TUSK_ASSIGN(const std::vector<dfs::FileStatus> entries, context.catalog.files().List(folder));
    if (HashOfContents(entries) != hash)
      return ConcurrentUpdate("Somebody has created or dropped something in " + folder + ", which this transaction drops.");
    // A relation gets its name by a rename within the directory, which leaves the number of entries as it is.
    step->conditions.push_back({.path = folder, .children = static_cast<uint32_t>(entries.size())});
    for (const dfs::FileStatus& entry : entries) {
      if (IsHiddenPath(entry.path)) step->conditions.push_back({.path = entry.path, .inode = entry.inode});
    }
  }
  return OkStatus();
}

bool IsChangedBy(const Transaction& transaction, const catalog::Relation& holder) {
  const auto is_of_holder = [&holder](const auto& change) {
    return change.schema == holder.schema && change.name == holder.name;
  };
  return transaction.HasSchema(holder.schema).has_value() || std::ranges::any_of(transaction.names(), is_of_holder) ||
         std::ranges::any_of(transaction.tables(),
                             [&](const TableChange& table) { return table.metadata && is_of_holder(table); });
}

// The search sees the catalog as it is committed, because names that the transaction has taken away lead nowhere in its own view.
Status CheckNoNewDependents(Context& context) {
  Transaction own = std::exchange(context.transaction, Transaction());
  Status conflict;
  for (const auto& [object, known] : own.reads().dependents) {
    for (const Dependent& dependent : DependentsOf(context.names, object)) {
      if (known.contains(dependent.holder.oid) || IsChangedBy(own, dependent.holder)) continue;
      conflict =
          ConcurrentUpdate("Somebody has made an object depend on " +
                           context.catalog.FolderOf(object.name.schema, object.name.name) + ", which this transaction changes.");
    }
  }
  context.transaction = std::move(own);
  TUSK_TRY(context.names.TakeReadFailure());
  return conflict;
}

template <class Stored>
ReferredNames ReferredNamesOf(engine::Engine& engine, Stored stored) {
  ReferredNames names;
  EditTexts(&stored, [&](const StoredText* text) {
    for (const dialect::Reference& reference : ReferencesOf(*text)) {
      if (reference.kind == dialect::Reference::Kind::kType || reference.kind == dialect::Reference::Kind::kFunction)
        names.emplace(reference.kind, reference.name);
    }
    for (std::string& name : RelationNamesIn(engine, *text))
      names.emplace(dialect::Reference::Kind::kRelation, dialect::Name{"", std::move(name)});
  });
  return names;
}

std::string FileNameOfReferred(const ReferredNames::value_type& referred) {
  const std::string_view prefix = referred.first == dialect::Reference::Kind::kType       ? catalog::kTypeFile
                                  : referred.first == dialect::Reference::Kind::kFunction ? catalog::kFunctionFile
                                                                                          : std::string_view();
  return std::string(prefix) + referred.second.name;
}

struct NewReferences {
  // The names of the objects, with the prefixes of catalog/user_objects.h and without their schemas.
  std::set<std::string> targets{};
  bool has_any = false, has_any_of_table = false;
};

NewReferences NewReferencesOf(Context& context, const std::vector<tables::Change>& changes) {
  NewReferences added;
  for (const NameChange& change : context.transaction.names()) {
    if (change.schema == catalog::kTemporary) continue;
    // A dependent under a new name is not among those that others have found.
    added.has_any |= change.kind == NameChange::Kind::kRename;
    const auto definition = change.kind == NameChange::Kind::kDefine ? catalog::ParseDefinition(change.definition) : NotFound("");
    if (!definition.ok()) continue;
    const ReferredNames names = ReferredNamesOf(context.engine, *definition);
    added.has_any |= !names.empty();
    // A view that only follows a rename is put on top of the renames of others (renamed_references.h).
    if (change.new_name.empty())
      std::ranges::transform(names, std::inserter(added.targets, added.targets.end()), FileNameOfReferred);
  }
  for (const tables::Change& change : changes) {
    if (!change.metadata || !RefersToOthers(*change.metadata)) continue;
    const ReferredNames before = change.base ? ReferredNamesOf(context.engine, change.base->metadata) : ReferredNames();
    // A foreign key or a column may be new although its table or type is not.
    added.has_any = true;
    for (const auto& name : ReferredNamesOf(context.engine, *change.metadata)) {
      if (before.contains(name)) continue;
      added.targets.insert(FileNameOfReferred(name));
      added.has_any_of_table |= change.base != nullptr;
    }
  }
  return added;
}

// A definition gets another file whenever it changes, so it only has to be there.
Status CheckBinding(Context& context, const dialect::Name& name, const NameBinding& binding, bool needs_columns,
                    dfs::AtomicChange* step) {
  const std::string place = context.catalog.FolderOf(name.schema, name.name);
  const auto conflict = [&] {
    return ConcurrentUpdate("Somebody has dropped, renamed or altered " + place + ", which this transaction needs.");
  };
  const Result<dfs::FileStatus> file = context.catalog.files().StatLink(place);
  if (file.status().code() == Code::kPermissionDenied) return OkStatus();
  if (file.status().code() == Code::kNotFound) return conflict();
  TUSK_TRY(file.status());
  if (!file->symlink.empty()) return OkStatus();
  if (file->is_directory != binding.is_directory || (binding.is_directory && file->inode != binding.inode)) return conflict();
  step->conditions.push_back({.path = place, .inode = file->inode});
  if (!needs_columns || !binding.is_directory || binding.shape == 0) return OkStatus();
  const auto table = context.catalog.Snapshot(place);
  if (!table.ok()) return IsReadFailure(table.status()) ? table.status() : OkStatus();
  if (GenerationOfTable(**table) != binding.shape) return conflict();
  std::ranges::move(tables::IsNewestVersion(place, (*table)->version, (*table)->log_inode), std::back_inserter(step->conditions));
  return OkStatus();
}

Status CheckBindings(Context& context, const std::set<std::string>& targets, dfs::AtomicChange* step) {
  std::set<dialect::Name> needed;
  for (const PrivilegeChange& change : context.transaction.rights()) needed.insert({change.schema, change.name});
  for (const TableChange& table : context.transaction.tables()) {
    if (table.base < 0) needed.insert({table.schema, ""});
  }
  for (const auto& [name, binding] : context.transaction.reads().bindings) {
    const bool is_target = targets.contains(name.name);
    if (is_target || needed.contains(name)) TUSK_TRY(CheckBinding(context, name, binding, is_target, step));
  }
  return OkStatus();
}

bool ChangesShapes(const Transaction& transaction) {
  const auto takes_name = [](const NameChange& change) {
    return change.schema != catalog::kTemporary && change.kind != NameChange::Kind::kDefine &&
           change.kind != NameChange::Kind::kCreateSchema;
  };
  const auto alters = [](const TableChange& table) {
    return table.schema != catalog::kTemporary && table.base >= 0 && (table.metadata || table.replaces_rows);
  };
  return std::ranges::any_of(transaction.names(), takes_name) || std::ranges::any_of(transaction.tables(), alters);
}

}  // namespace

Status NoteSchemaContents(Context& context, const std::string& schema) {
  if (context.transaction.HasSchema(schema)) return OkStatus();
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> entries, context.catalog.files().List(context.catalog.FolderOf(schema)));
  context.transaction.reads().schema_contents.try_emplace(schema, HashOfContents(entries));
  return OkStatus();
}

Status NoteSchemaOfNewObject(NameResolver& names, const std::string& schema) {
  if (names.transaction().HasSchema(schema)) return OkStatus();
  if (std::ranges::count(names.transaction().tables(), schema, &TableChange::schema) > 0)
    TUSK_TRY(CheckSchemaOfNewObject(names, schema));
  TUSK_ASSIGN(const dfs::FileStatus directory, names.catalog().files().Stat(names.catalog().FolderOf(schema)));
  names.reads().bindings[{schema, ""}] = {.inode = directory.inode, .is_directory = true};
  return OkStatus();
}

Status CheckSchemaOfNewObject(NameResolver& names, const std::string& schema) {
  const auto bound = names.reads().bindings.find({schema, ""});
  if (bound == names.reads().bindings.end()) return OkStatus();
  const std::string folder = names.catalog().FolderOf(schema);
  const Result<dfs::FileStatus> directory = names.catalog().files().Stat(folder);
  if (directory.status().code() != Code::kNotFound) TUSK_TRY(directory.status());
  if (directory.ok() && directory->inode == bound->second.inode) return OkStatus();
  return ConcurrentUpdate("Somebody has dropped or renamed " + folder + ", in which this transaction creates a table.");
}

uint64_t ShapeOfType(const catalog::Relation& relation) {
  if (!relation.definition || !catalog::IsFileOf(catalog::kTypeFile, relation.name)) return 0;
  const catalog::UserType& type = relation.definition->type;
  ByteWriter out;
  out.Number(type.not_null ? 1 : 0);
  for (const std::string& label : type.labels) out.Text(label);
  for (const catalog::DomainCheck& check : type.checks) out.Text(check.text);
  return std::hash<std::string>()(out.Take()) | 1;
}

// An enum that a table uses only gains labels, so it matters only to a commit that gives a table its columns.
Status CheckTypesInStep(Context& context, const std::vector<tables::Change>& changes, dfs::AtomicChange* step) {
  const bool sets_columns =
      std::ranges::any_of(changes, [](const tables::Change& change) { return change.metadata.has_value(); });
  if (!sets_columns && std::ranges::all_of(changes, [](const tables::Change& change) { return change.added.empty(); }))
    return OkStatus();
  for (const auto& [name, binding] : context.transaction.reads().bindings) {
    if (!catalog::IsFileOf(catalog::kTypeFile, name.name)) continue;
    const auto type = context.catalog.Find(name.schema, name.name);
    if (IsReadFailure(type.status())) return type.status();
    if (!type.ok() || !*type || !(*type)->definition || ((*type)->definition->type.is_enum && !sets_columns)) continue;
    const std::string place = context.catalog.FolderOf(name.schema, name.name);
    if (ShapeOfType(**type) != binding.shape)
      return ConcurrentUpdate("Somebody has altered " + place + ", which this transaction has used.");
    step->conditions.push_back({.path = place, .inode = (*type)->inode});
  }
  return OkStatus();
}

bool ChangesCatalog(const Transaction& transaction) {
  const auto is_lasting = [](const auto& change) { return change.schema != catalog::kTemporary; };
  const auto changes_shape = [&](const TableChange& table) {
    return is_lasting(table) && (table.metadata || table.replaces_rows);
  };
  return std::ranges::any_of(transaction.names(), is_lasting) || std::ranges::any_of(transaction.rights(), is_lasting) ||
         std::ranges::any_of(transaction.tables(), changes_shape);
}

Status CheckCatalogInStep(Context& context, const catalog::CatalogVersions& versions, const std::vector<tables::Change>& changes,
                          dfs::AtomicChange* step) {
  TUSK_TRY(CheckDroppedSchemas(context, step));
  if (!context.transaction.reads().dependents.empty()) {
    if (!versions.IsStill(CatalogPart::kReferences, context.transaction.reads().references_version))
      TUSK_TRY(CheckNoNewDependents(context));
    context.transaction.reads().references_version = versions.Of(CatalogPart::kReferences);
    versions.RequireUnchanged(CatalogPart::kReferences, step);
  }
  const NewReferences added = NewReferencesOf(context, changes);
  TUSK_TRY(CheckBindings(context, added.targets, step));
  if (added.has_any) versions.Advance(CatalogPart::kReferences, step);
  if (added.has_any_of_table) versions.Advance(CatalogPart::kReferencesOfTables, step);
  if (ChangesShapes(context.transaction)) versions.Advance(CatalogPart::kShapes, step);
  return OkStatus();
}

}  // namespace tusk::sql::warehouse
