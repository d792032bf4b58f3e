#include "sqlgateway/execution/warehouse/names/mention_index.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/warehouse/names/dependencies.h"
#include "sqlgateway/storage/catalog/catalog_versions.h"

namespace tusk::sql::warehouse {
namespace {

constexpr std::chrono::milliseconds kWellAfter{50};

template <class Stored>
void AddMentions(engine::Engine& engine, Stored stored, std::set<std::string>* mentions) {
  EditTexts(&stored, [&](const StoredText* text) {
    for (std::string& name : RelationNamesIn(engine, *text)) mentions->insert(std::move(name));
  });
}

std::set<std::string> MentionsOfDefinition(engine::Engine& engine, const catalog::Definition& definition) {
  std::set<std::string> mentions;
  AddMentions(engine, definition, &mentions);
  if (definition.kind == catalog::Definition::Kind::kTable || definition.kind == catalog::Definition::Kind::kFiles) {
    for (const std::string_view part : dfs::PathComponents(definition.location)) mentions.emplace(part);
  }
  return mentions;
}

// Nothing depends on a table that is gone or damaged.
Result<std::set<std::string>> MentionsOfTable(engine::Engine& engine, catalog::Catalog& catalog, const dialect::Name& name) {
  std::set<std::string> mentions;
  const auto table = catalog.Find(name.schema, name.name);
  if (IsReadFailure(table.status())) return table.status();
  if (!table.ok() || !*table || !(*table)->is_table()) return mentions;
  const auto snapshot = catalog.Snapshot((*table)->folder);
  if (IsReadFailure(snapshot.status())) return snapshot.status();
  if (snapshot.ok()) AddMentions(engine, (*snapshot)->metadata, &mentions);
  return mentions;
}

}  // namespace

Status MentionIndex::RefreshSchema(engine::Engine& engine, catalog::Catalog& catalog, const catalog::Schema& stored,
                                   bool have_tables_changed) {
  Schema& schema = schemas_[stored.name];
  const bool is_same = schema.oid == stored.oid && schema.modified_ms == stored.modified_ms;
  const auto is_marker = [](const auto& entry) { return entry.second.definition->kind == catalog::Definition::Kind::kMarker; };
  if (is_same && schema.is_complete && !(have_tables_changed && std::ranges::any_of(schema.objects, is_marker)))
    return OkStatus();
  const auto now = std::chrono::steady_clock::now();
  Schema fresh{stored.oid, stored.modified_ms, is_same ? schema.first_listed : now};
  fresh.is_complete = now - fresh.first_listed > kWellAfter;
  schema.is_complete = false;
  std::map<std::string, dfs::InodeId> relations;
  for (const std::string_view prefix :
       {std::string_view(), catalog::kTypeFile, catalog::kFunctionFile, catalog::kDependentFile}) {
    const auto files = catalog.Relations(stored.name, catalog::Unreadable::kLeftOut, prefix);
    if (files.status().code() == Code::kPermissionDenied) break;
    TUSK_TRY(files.status());
    const bool are_markers = prefix == catalog::kDependentFile;
    for (const catalog::Relation& file : *files) {
      if (prefix.empty()) relations.emplace(file.name, file.inode);
      if (!file.definition) continue;
      Object object{are_markers ? file.name.substr(prefix.size()) : file.name, file.definition, {}};
      if (are_markers) object.table = relations[object.name];
      const auto known = schema.objects.find(file.inode);
      const bool is_known =
          known != schema.objects.end() && known->second.definition == file.definition && known->second.table == object.table;
      if (is_known && !(are_markers && have_tables_changed)) {
        object.mentions = std::move(known->second.mentions);
        schema.objects.erase(known);
      } else if (are_markers) {
        TUSK_ASSIGN(object.mentions, MentionsOfTable(engine, catalog, {stored.name, object.name}));
      } else {
        object.mentions = MentionsOfDefinition(engine, *file.definition);
      }
      fresh.objects.emplace(file.inode, std::move(object));
    }
  }
  schema = std::move(fresh);
  return OkStatus();
}

Status MentionIndex::Refresh(engine::Engine& engine, catalog::Catalog& catalog, uint64_t statement_number) {
  if (std::exchange(home_, catalog.files().HomeDirectory()) != catalog.files().HomeDirectory()) schemas_.clear();
  if (statement_number_ == statement_number && !schemas_.empty()) return OkStatus();
  TUSK_ASSIGN(const auto versions, catalog::CatalogVersions::Read(catalog.files(), catalog.warehouse()));
  const bool have_tables_changed = !versions.IsStill(catalog::CatalogPart::kReferencesOfTables, tables_version_);
  TUSK_ASSIGN(const std::vector<catalog::Schema> stored, catalog.Schemas());
  std::set<std::string> names;
  for (const catalog::Schema& schema : stored) names.insert(schema.name);
  std::erase_if(schemas_, [&names](const auto& schema) { return !names.contains(schema.first); });
  for (const catalog::Schema& schema : stored) TUSK_TRY(RefreshSchema(engine, catalog, schema, have_tables_changed));
  tables_version_ = versions.Of(catalog::CatalogPart::kReferencesOfTables);
  // Outside a session, one statement does not end and another begin.
  if (statement_number != 0) statement_number_ = statement_number;
  return OkStatus();
}

std::set<dialect::Name> MentionIndex::ObjectsMentioning(const std::string& name) const {
  std::set<dialect::Name> found;
  for (const auto& [schema_name, schema] : schemas_) {
    for (const auto& [inode, object] : schema.objects) {
      if (object.mentions.contains(name)) found.insert({schema_name, object.name});
    }
  }
  return found;
}

}  // namespace tusk::sql::warehouse
