#include "sqlgateway/server/worker/system/system_catalog.h"

#include <algorithm>
#include <set>
#include <utility>

#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/execution/warehouse/names/object_oids.h"
#include "sqlgateway/execution/warehouse/names/user_objects.h"
#include "sqlgateway/server/worker/settings.h"
#include "sqlgateway/server/worker/system/built_in_objects.h"

namespace tusk::sql::worker {
namespace {

constexpr size_t kMaxOidHints = 1'000'000;

bool HasSqlState(const Status& status, std::string_view code) { return !status.ok() && FromStatus(status).code == code; }

std::vector<uint32_t> PartOidsOf(const RelationDescription& relation) {
  std::vector<uint32_t> oids;
  for (const tables::Index& index : relation.indexes) {
    oids.push_back(relation.PartOid(class_oid::kRelation, index.name));
    if (index.IsConstraint()) oids.push_back(relation.PartOid(class_oid::kConstraint, index.name));
  }
  for (const tables::ForeignKey& key : relation.foreign_keys) oids.push_back(relation.PartOid(class_oid::kConstraint, key.name));
  for (const warehouse::Check& check : relation.checks) oids.push_back(relation.PartOid(class_oid::kConstraint, check.name));
  for (const ColumnDescription& column : relation.columns) {
    if (!column.default_text.empty()) oids.push_back(relation.PartOid(class_oid::kDefault, column.name));
  }
  if (!relation.query.empty()) oids.push_back(relation.PartOid(class_oid::kRule, kViewRule));
  return oids;
}

}  // namespace

// pg_dump always turns this setting off, whereas its user can choose its application_name.
bool SystemCatalog::IsDumping() const { return SettingOf(state_, "synchronize_seqscans") == "off"; }

SystemCatalog::StatementCache& SystemCatalog::Cache() {
  if (cache_.statement != names_.statement_number() || cache_.user != state_.user) {
    cache_ = {.statement = names_.statement_number(), .user = state_.user};
    if (relation_hints_.size() + part_hints_.size() > kMaxOidHints) relation_hints_.clear(), part_hints_.clear();
  }
  return cache_;
}

const std::vector<catalog::Schema>& SystemCatalog::Schemas() {
  auto& schemas = Cache().schemas;
  if (schemas) return *schemas;
  // The resolver takes a failed listing for an empty one, which would make an empty dump.
  if (IsDumping()) warehouse::OrThrow(catalog_.Schemas());
  schemas = names_.Schemas();
  std::erase_if(*schemas, [](const auto& schema) { return schema.name == kPgCatalog || schema.name == kInformationSchema; });
  for (catalog::Schema& schema : *schemas) {
    if (schema.oid < warehouse::kFirstUserOid) schema.oid = warehouse::OidOfName("schema", "", schema.name);
  }
  return *schemas;
}

uint32_t SystemCatalog::SchemaOid(const std::string& name) {
  if (name == kPgCatalog || name == kInformationSchema) return name == kPgCatalog ? kPgCatalogOid : kInformationSchemaOid;
  const auto found = std::ranges::find(Schemas(), name, &catalog::Schema::name);
  return found == Schemas().end() ? 0 : found->oid;
}

std::string SystemCatalog::SchemaName(uint32_t oid) {
  if (oid == kPgCatalogOid || oid == kInformationSchemaOid) return oid == kPgCatalogOid ? kPgCatalog : kInformationSchema;
  const auto found = std::ranges::find(Schemas(), oid, &catalog::Schema::oid);
  return found == Schemas().end() ? "" : found->name;
}

std::vector<std::string> SystemCatalog::SearchedSchemas(bool with_implicit) {
  const std::vector<std::string> named = SearchPath(state_);
  std::vector<std::string> schemas;
  if (with_implicit && !state_.temporary.empty()) schemas.emplace_back(catalog::kTemporary);
  if (with_implicit && std::ranges::count(named, kPgCatalog) == 0) schemas.emplace_back(kPgCatalog);
  for (const std::string& schema : named) {
    if (schema != catalog::kTemporary && SchemaOid(schema) != 0 && std::ranges::count(schemas, schema) == 0)
      schemas.push_back(schema);
  }
  return schemas;
}

uint32_t SystemCatalog::UserOid(const std::string& name) {
  auto& superuser = Cache().superuser;
  if (!superuser) {
    const auto warehouse = catalog_.files().Stat(catalog_.warehouse());
    names_.NoteIfReadFailure(warehouse.status());
    superuser = warehouse.ok() ? warehouse->owner : state_.user;
    user_names_[kSuperuserOid] = *superuser;
  }
  const uint32_t oid =
      name == *superuser ? kSuperuserOid : warehouse::kFirstUserOid + warehouse::HashOfName(name) % 1'000'000'000u;
  user_names_[oid] = name;
  return oid;
}

std::optional<std::string> SystemCatalog::UserName(uint32_t oid) {
  UserOid(state_.user);
  if (oid >= warehouse::kFirstUserOid && !user_names_.contains(oid)) {
    for (const std::string& user : Users()) UserOid(user);
  }
  const auto found = user_names_.find(oid);
  return found == user_names_.end() ? std::nullopt : std::optional(found->second);
}

std::vector<std::string> SystemCatalog::Users() {
  UserOid(state_.user);
  std::set<std::string> users{state_.user, *Cache().superuser};
  for (const catalog::Schema& schema : Schemas()) users.insert(schema.owner);
  for (const catalog::Relation& relation : Listed()) users.insert(relation.owner);
  for (const TypeDescription& type : Types()) users.insert(type.file.owner);
  for (const FunctionDescription& function : Functions()) users.insert(function.file.owner);
  return {users.begin(), users.end()};
}

const catalog::Relation& SystemCatalog::Remember(catalog::Relation relation) {
  if (relation.oid < warehouse::kFirstUserOid) relation.oid = warehouse::OidOfName("relation", relation.schema, relation.name);
  const dialect::Name name{relation.schema, relation.name};
  relation_hints_[relation.oid] = name;
  return Cache().located.insert_or_assign(name, std::move(relation)).first->second;
}

const std::vector<catalog::Relation>& SystemCatalog::Listed() {
  auto& listed = Cache().listed;
  if (listed) return *listed;
  std::vector<catalog::Relation> relations = IsDumping() ? std::vector<catalog::Relation>() : names_.All();
  // A dump must not silently lack a relation that cannot be read. It is listed, and pg_dump then fails to lock it.
  for (const catalog::Schema& schema : IsDumping() ? Schemas() : std::vector<catalog::Schema>()) {
    auto stored = names_.Stored(schema.name, catalog::Unreadable::kNamed);
    if (HasSqlState(stored.status(), sqlstate::kNoPermission)) continue;
    for (catalog::Relation& relation : warehouse::OrThrow(std::move(stored))) relations.push_back(std::move(relation));
  }
  for (catalog::Relation& relation : relations) relation = Remember(std::move(relation));
  return listed.emplace(std::move(relations));
}

std::optional<catalog::Relation> SystemCatalog::Locate(const dialect::Name& name) {
  if (name.schema.empty()) {
    for (const std::string& schema : SearchedSchemas(true)) {
      if (auto found = Locate({schema, name.name})) return found;
    }
    return std::nullopt;
  }
  if (name.schema == kPgCatalog || name.schema == kInformationSchema || name.name.starts_with('.')) return std::nullopt;
  if (const auto known = Cache().located.find(name); known != Cache().located.end()) return known->second;
  auto found = names_.FindEvenUnreadable(name);
  if (HasSqlState(found.status(), sqlstate::kNoPermission)) return std::nullopt;
  std::optional<catalog::Relation> relation = warehouse::OrThrow(std::move(found));
  return relation ? std::optional(Remember(std::move(*relation))) : std::nullopt;
}

std::optional<catalog::Relation> SystemCatalog::Locate(uint32_t oid) {
  if (oid < warehouse::kFirstUserOid) return std::nullopt;
  for (const bool lists : {false, true}) {
    if (lists) Listed();
    const auto hint = relation_hints_.find(oid);
    auto found = hint == relation_hints_.end() ? std::nullopt : Locate(dialect::Name(hint->second));
    if (found && found->oid == oid) return found;
  }
  return std::nullopt;
}

RelationPtr SystemCatalog::Describe(const catalog::Relation& relation) {
  const auto [known, is_new] = Cache().described.try_emplace({relation.schema, relation.name});
  if (!is_new) return known->second;
  tables::SnapshotPtr snapshot;
  if (relation.is_table()) {
    auto read = names_.Described(relation);
    // A directory without a log is no table, but one whose log is damaged or too new is.
    if (HasSqlState(read.status(), sqlstate::kUndefinedTable)) return nullptr;
    const bool has_unusable_log = read.status().code() == Code::kCorruption || read.status().code() == Code::kUnimplemented;
    if (!read.ok() && !has_unusable_log && !IsDumping()) return nullptr;
    if (read.ok()) snapshot = std::move(*read);
  } else if (relation.owner != state_.user && !IsDumping() && !names_.Find({relation.schema, relation.name}).ok()) {
    return nullptr;
  }
  known->second = std::make_shared<const RelationDescription>(DescribeRelation(relation, std::move(snapshot), IsDumping()));
  RememberParts(*known->second);
  return known->second;
}

void SystemCatalog::RememberParts(const RelationDescription& relation) {
  for (const uint32_t oid : PartOidsOf(relation)) part_hints_[oid] = {relation.source.schema, relation.source.name};
}

RelationPtr SystemCatalog::Find(const dialect::Name& name) {
  const auto relation = Locate(name);
  return relation ? Describe(*relation) : nullptr;
}

RelationPtr SystemCatalog::FindByPart(uint32_t oid) {
  const auto hint = part_hints_.find(oid);
  RelationPtr relation = hint == part_hints_.end() ? nullptr : Find(dialect::Name(hint->second));
  return relation && std::ranges::count(PartOidsOf(*relation), oid) > 0 ? relation : nullptr;
}

RelationPtr SystemCatalog::Find(uint32_t oid) {
  if (oid < warehouse::kFirstUserOid) return nullptr;
  if (RelationPtr owner = FindByPart(oid)) return owner;
  if (const auto relation = Locate(oid)) return Describe(*relation);
  if (!warehouse::IsOidOfName(oid) || std::exchange(Cache().has_described_all, true)) return nullptr;
  Relations();
  return FindByPart(oid);
}

std::vector<RelationPtr> SystemCatalog::Relations(const std::string& schema) {
  std::vector<RelationPtr> relations;
  for (const catalog::Relation& relation : Listed()) {
    RelationPtr described = schema.empty() || relation.schema == schema ? Describe(relation) : nullptr;
    if (described) relations.push_back(std::move(described));
  }
  return relations;
}

const std::vector<RelationPtr>& SystemCatalog::DependentTables() {
  auto& dependents = Cache().dependents;
  if (dependents) return *dependents;
  std::vector<RelationPtr> found;
  for (const catalog::Relation& marker : warehouse::AllUserObjects(names_, catalog::kDependentFile)) {
    if (RelationPtr table = Find({marker.schema, marker.name})) found.push_back(std::move(table));
  }
  return dependents.emplace(std::move(found));
}

RelationPtr SystemCatalog::ParentOf(const RelationDescription& table) {
  RelationPtr parent = table.parent_hint ? Find(*table.parent_hint) : nullptr;
  return parent && parent->FindPartition(table) != nullptr ? parent : nullptr;
}

const std::vector<TypeDescription>& SystemCatalog::Types() {
  auto& types = Cache().types;
  if (types) return *types;
  types.emplace();
  for (catalog::Relation& file : warehouse::AllUserObjects(names_, catalog::kTypeFile)) {
    const uint32_t oid = warehouse::TypeOid(file.schema, file.name);
    types->push_back({oid, std::move(file)});
  }
  return *types;
}

const TypeDescription* SystemCatalog::FindType(uint32_t oid) {
  if (oid < warehouse::kFirstUserOid) return nullptr;
  const auto found = std::ranges::find(Types(), oid & ~1u, &TypeDescription::oid);
  return found == Types().end() ? nullptr : &*found;
}

const std::vector<FunctionDescription>& SystemCatalog::Functions() {
  auto& functions = Cache().functions;
  if (functions) return *functions;
  functions.emplace();
  for (const catalog::Relation& file : warehouse::AllUserObjects(names_, catalog::kFunctionFile)) {
    for (size_t i = 0; i < file.definition->functions.size(); ++i) {
      std::string signature = file.name;
      for (const catalog::FunctionParameter& parameter : file.definition->functions[i].parameters)
        signature += "," + parameter.type;
      functions->push_back({warehouse::OidOfName("function", file.schema, signature), file, i});
    }
  }
  return *functions;
}

const FunctionDescription* SystemCatalog::FindFunction(uint32_t oid) {
  if (oid < warehouse::kFirstUserOid) return nullptr;
  const auto found = std::ranges::find(Functions(), oid, &FunctionDescription::oid);
  return found == Functions().end() ? nullptr : &*found;
}

}  // namespace tusk::sql::worker
