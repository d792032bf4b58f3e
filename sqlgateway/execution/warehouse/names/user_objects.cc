#include "sqlgateway/execution/warehouse/names/user_objects.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/names/indexed_dependencies.h"
#include "sqlgateway/execution/warehouse/names/object_oids.h"
#include "sqlgateway/execution/warehouse/names/search_path.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/storage/tables/keys.h"

namespace tusk::sql::warehouse {
namespace {

Result<std::vector<catalog::Relation>> FindObjectFiles(NameResolver& names, std::string_view prefix, const dialect::Name& name,
                                                       const std::vector<std::string>* path, bool only_first) {
  std::vector<catalog::Relation> files;
  for (const std::string& schema : !name.schema.empty() ? std::vector{name.schema} : path != nullptr ? *path : names.Path()) {
    auto found = names.Find({schema, std::string(prefix) + name.name});
    // The search path skips schemas that the user may not use.
    if (!found.ok() && name.schema.empty() && FromStatus(found.status()).code == sqlstate::kNoPermission) continue;
    TUSK_TRY(found.status());
    if (!*found || !(*found)->definition) continue;
    files.push_back(std::move(**found));
    files.back().name = name.name;
    if (only_first) break;
  }
  return files;
}

}  // namespace

Result<std::optional<catalog::Relation>> FindUserType(NameResolver& names, const dialect::Name& name,
                                                      const std::vector<std::string>* path) {
  TUSK_ASSIGN(auto files, FindObjectFiles(names, catalog::kTypeFile, name, path, true));
  return files.empty() ? std::nullopt : std::optional(std::move(files.front()));
}

Result<std::vector<catalog::Relation>> FindUserFunctions(NameResolver& names, const dialect::Name& name,
                                                         const std::vector<std::string>* path) {
  return FindObjectFiles(names, catalog::kFunctionFile, name, path, false);
}

Result<std::shared_ptr<const types::UserType>> LoadUserType(NameResolver& names, const dialect::Name& name,
                                                            const ResolveType& resolve) {
  TUSK_ASSIGN(const auto file, FindUserType(names, name));
  if (!file) return std::shared_ptr<const types::UserType>();
  const catalog::UserType& stored = file->definition->type;
  types::UserType type{.kind = stored.is_enum ? types::UserType::Kind::kEnum : types::UserType::Kind::kDomain,
                       .schema = file->schema,
                       .name = file->name,
                       .oid = TypeOid(file->schema, file->name),
                       .array_oid = TypeOid(file->schema, file->name) + 1,
                       .labels = stored.labels,
                       .not_null = stored.not_null,
                       .default_text = stored.default_text};
  for (const catalog::DomainCheck& check : stored.checks) type.checks.push_back({check.name, check.text});
  if (!stored.is_enum) {
    // No statement makes a domain its own base type, but anybody can write a definition.
    constexpr int kMaxDomainDepth = 32;
    static thread_local int depth = 0;
    if (depth == kMaxDomainDepth) return Refuse(sqlstate::kTooComplex, "domain \"" + file->name + "\" is nested too deeply");
    ++depth;
    auto base = resolve(stored.base_type);
    --depth;
    TUSK_ASSIGN(type.base, std::move(base));
  }
  return std::make_shared<const types::UserType>(std::move(type));
}

std::vector<catalog::Relation> AllUserObjects(NameResolver& names, std::string_view prefix) {
  std::vector<catalog::Relation> files = names.All(prefix);
  std::erase_if(files, [](const catalog::Relation& file) { return !file.definition; });
  for (catalog::Relation& file : files) file.name.erase(0, prefix.size());
  return files;
}

std::vector<DependentTable> DependentTables(NameResolver& names) {
  std::vector<DependentTable> dependents;
  for (const catalog::Relation& marker : AllUserObjects(names, catalog::kDependentFile)) {
    auto table = names.FindEvenUnreadable({marker.schema, marker.name});
    if (!table.ok() || !*table || !(*table)->is_table()) continue;
    auto snapshot = names.SnapshotEvenUnreadable(**table);
    if (snapshot.ok()) dependents.push_back({std::move(**table), std::move(*snapshot)});
  }
  return dependents;
}

std::vector<DependentTable> TablesReferringTo(NameResolver& names, const catalog::Relation& table,
                                              const tables::Metadata& metadata) {
  if (!metadata.configuration.contains(kReferencedProperty)) return {};
  const auto refers = [&table](const tables::ForeignKey& key) {
    return key.referenced_schema == table.schema && key.referenced_table == table.name;
  };
  const SearchRights rights(names);
  std::vector<DependentTable> referring = DependentTables(names);
  std::erase_if(referring, [&refers](const DependentTable& other) {
    return std::ranges::none_of(tables::ForeignKeysOf(other.snapshot->metadata), refers);
  });
  return referring;
}

std::vector<std::string> PathOfStoredQuery(const catalog::Relation& view, const std::string& search_path) {
  std::vector<std::string> path = ParseSearchPath(search_path, view.owner);
  if (view.schema == catalog::kTemporary) path.insert(path.begin(), view.schema);
  return path;
}

std::optional<catalog::Relation> FindInPath(NameResolver& names, const dialect::Name& name,
                                            const std::vector<std::string>& path) {
  for (const std::string& schema : name.schema.empty() ? path : std::vector{name.schema}) {
    auto found = names.Find({schema, name.name});
    if (found.ok() && *found) return std::move(*found);
  }
  return std::nullopt;
}

}  // namespace tusk::sql::warehouse
