#include "sqlgateway/execution/warehouse/names/indexed_dependencies.h"

#include <utility>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/warehouse/names/dependencies.h"
#include "sqlgateway/storage/catalog/dependency_index.h"

namespace tusk::sql::warehouse {
namespace {

using catalog::DependencyIndex;
using IndexEntries = std::set<std::string>;

// `table` is the outcome of reading the object's log. Nothing depends on a table that is gone or damaged.
Result<IndexEntries> EntriesOfObject(const catalog::Relation& object, const Result<tables::SnapshotPtr>& table) {
  if (IsReadFailure(table.status()) || table.status().code() == Code::kPermissionDenied) return table.status();
  IndexEntries entries;
  const auto add = [&](std::string_view name) {
    entries.insert(DependencyIndex::EntryOf(std::string(name), {object.schema, object.name}));
  };
  const TextEditor add_text = [&](const StoredText* text) {
    for (const std::string& name : RelationNamesIn(*text)) add(name);
  };
  if (object.definition) {
    catalog::Definition definition = *object.definition;
    EditTexts(&definition, add_text);
  }
  if (object.Is(catalog::Definition::Kind::kTable) || object.Is(catalog::Definition::Kind::kFiles)) {
    for (const std::string_view part : dfs::PathComponents(object.definition->location)) add(part);
  }
  if (table.ok()) {
    tables::Metadata metadata = (*table)->metadata;
    EditTexts(&metadata, add_text);
  }
  return entries;
}

std::shared_ptr<const catalog::Definition> NewDefinitionOf(const Transaction& transaction, const dialect::Name& name) {
  std::shared_ptr<const catalog::Definition> last;
  for (const NameChange& change : transaction.names()) {
    if (change.kind != NameChange::Kind::kDefine || change.schema != name.schema || change.name != name.name) continue;
    if (auto parsed = catalog::ParseDefinition(change.definition); parsed.ok())
      last = std::make_shared<const catalog::Definition>(std::move(*parsed));
  }
  return last;
}

Result<IndexEntries> CommittedEntriesOf(catalog::Catalog& committed, const DependencyIndex::Holder& holder) {
  TUSK_ASSIGN(const auto object, committed.Find(holder.schema, holder.name));
  if (!object) return IndexEntries();
  return EntriesOfObject(*object, object->is_table() ? committed.Snapshot(object->folder) : NotFound(""));
}

Status AddEntriesOfSchema(catalog::Catalog& committed, const std::string& schema, IndexEntries* all) {
  for (const std::string_view prefix :
       {std::string_view(), catalog::kTypeFile, catalog::kFunctionFile, catalog::kDependentFile}) {
    TUSK_ASSIGN(const auto objects, committed.Relations(schema, catalog::Unreadable::kNamed, prefix));
    for (const catalog::Relation& object : objects) {
      if (!object.is_table() && !object.definition) return Status(Code::kPermissionDenied, "cannot read " + object.name);
      TUSK_ASSIGN(IndexEntries entries, prefix == catalog::kDependentFile
                                            ? CommittedEntriesOf(committed, {schema, object.name.substr(prefix.size())})
                                            : EntriesOfObject(object, NotFound("")));
      all->merge(entries);
    }
  }
  return OkStatus();
}

Status RemoveUnlessCommitted(catalog::Catalog& committed, DependencyIndex& index, const std::string& entry) {
  const auto holder = DependencyIndex::HolderOf(entry);
  if (!holder) return OkStatus();
  TUSK_TRY(index.Remove(entry));
  // An object that is committed after this check adds its entries again itself.
  const Result<IndexEntries> needed = CommittedEntriesOf(committed, *holder);
  return needed.ok() && !needed->contains(entry) ? OkStatus() : index.Add(entry);
}

Result<std::set<dialect::Name>> NamesOfMentioningObjects(NameResolver& names, const std::string& name) {
  TUSK_ASSIGN(const auto files, names.FilesOfGateway());
  DependencyIndex index(*files, names.catalog().warehouse());
  TUSK_ASSIGN(const bool is_complete, index.IsComplete(Clock::System().WallMillis()));
  if (!is_complete) return NotFound("there is no complete index");
  TUSK_ASSIGN(const auto holders, index.Find(name));
  if (!holders) return NotFound("an entry has no name");
  std::set<dialect::Name> objects = RedefinedObjects(names.transaction());
  for (const DependencyIndex::Holder& holder : *holders) objects.insert({holder.schema, holder.name});
  for (const std::string_view prefix : {std::string_view(), catalog::kTypeFile, catalog::kFunctionFile}) {
    TUSK_ASSIGN(const auto temporary, names.Stored(std::string(catalog::kTemporary), catalog::Unreadable::kLeftOut, prefix));
    for (const catalog::Relation& object : temporary) objects.insert({object.schema, object.name});
  }
  return objects;
}

}  // namespace

std::optional<std::vector<catalog::Relation>> ObjectsMentioning(NameResolver& names, const std::string& name) {
  const Result<std::set<dialect::Name>> candidates = NamesOfMentioningObjects(names, name);
  if (!candidates.ok()) return std::nullopt;
  std::vector<catalog::Relation> objects;
  for (const dialect::Name& candidate : *candidates) {
    // The resolver notes a failed read.
    auto found = names.FindEvenUnreadable(candidate);
    if (found.ok() && *found) objects.push_back(std::move(**found));
  }
  return objects;
}

std::set<dialect::Name> RedefinedObjects(const Transaction& transaction) {
  std::set<dialect::Name> objects;
  for (const NameChange& change : transaction.names()) {
    if (change.kind == NameChange::Kind::kDefine) objects.insert({change.schema, change.name});
    if (change.kind == NameChange::Kind::kRename) objects.insert({change.new_schema, change.new_name});
  }
  for (const TableChange& change : transaction.tables()) {
    if (change.metadata && RefersToOthers(*change.metadata)) objects.insert({change.schema, change.name});
  }
  return objects;
}

Status IndexObjects(NameResolver& names, const std::set<dialect::Name>& objects) {
  if (objects.empty()) return OkStatus();
  TUSK_ASSIGN(const auto files, names.FilesOfGateway());
  DependencyIndex index(*files, names.catalog().warehouse());
  TUSK_ASSIGN(const bool exists, index.Exists());
  if (!exists) return OkStatus();
  for (const dialect::Name& name : objects) {
    TUSK_ASSIGN(std::optional<catalog::Relation> object, names.FindEvenUnreadable(name));
    if (!object || name.schema == catalog::kTemporary) continue;
    // A new table with a location is found without its definition.
    if (!object->definition) object->definition = NewDefinitionOf(names.transaction(), name);
    TUSK_ASSIGN(const IndexEntries entries,
                EntriesOfObject(*object, object->is_table() ? names.SnapshotEvenUnreadable(*object) : NotFound("")));
    for (const std::string& entry : entries) TUSK_TRY(index.Add(entry));
  }
  return OkStatus();
}

Status CompleteDependencyIndex(NameResolver& names) {
  TUSK_ASSIGN(const auto files, names.FilesOfGateway());
  DependencyIndex index(*files, names.catalog().warehouse());
  TUSK_ASSIGN(const bool is_complete, index.IsComplete(Clock::System().WallMillis()));
  if (is_complete) return OkStatus();
  // From here on, commits add their own entries.
  TUSK_TRY(index.Create());
  TUSK_ASSIGN(IndexEntries unneeded, index.Entries());
  catalog::Catalog committed(names.catalog().warehouse(), names.catalog().format());
  committed.UseFiles(files);
  TUSK_ASSIGN(const std::vector<catalog::Schema> schemas, committed.Schemas());
  IndexEntries needed;
  for (const catalog::Schema& schema : schemas) TUSK_TRY(AddEntriesOfSchema(committed, schema.name, &needed));
  for (const std::string& entry : needed) {
    if (unneeded.erase(entry) == 0) TUSK_TRY(index.Add(entry));
  }
  for (const std::string& entry : unneeded) TUSK_TRY(RemoveUnlessCommitted(committed, index, entry));
  return index.SetComplete(true);
}

Status InvalidateDependencyIndex(NameResolver& names) {
  TUSK_ASSIGN(const auto files, names.FilesOfGateway());
  DependencyIndex index(*files, names.catalog().warehouse());
  TUSK_ASSIGN(const bool exists, index.Exists());
  return exists ? index.SetComplete(false) : OkStatus();
}

Status MarkIfDependent(Context& context, const dialect::Name& table, const tables::Metadata& metadata) {
  if (!RefersToOthers(metadata)) return OkStatus();
  const std::string name = std::string(catalog::kDependentFile) + table.name;
  if (!catalog::IsFileOf(catalog::kDependentFile, name))
    return Refuse("42622", "the name \"" + table.name + "\" is too long for a table that refers to other objects");
  TUSK_ASSIGN(const auto marker, context.names.Find({table.schema, name}));
  if (marker) return OkStatus();
  context.transaction.Add(
      {NameChange::Kind::kDefine, table.schema, name, "", "", catalog::ToJson({.kind = catalog::Definition::Kind::kMarker})});
  // The owner must be able to rename the marker, also if a superuser has altered the table.
  TUSK_ASSIGN(const auto relation, context.names.Find(table));
  if (!relation || relation->owner == context.user) return OkStatus();
  context.transaction.Add(
      {PrivilegeChange::Kind::kOwner, table.schema, name, "", relation->owner, 0, catalog::ObjectType::kDefinition});
  return OkStatus();
}

}  // namespace tusk::sql::warehouse
