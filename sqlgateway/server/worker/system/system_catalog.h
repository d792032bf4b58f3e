// Finds the objects that the system catalog shows, by name or by oid, as the session's open transaction sees them.
//
// What it has read is kept until the next statement. The names of oids are kept longer, as hints that are checked when they are
// used, because the DFS cannot find an inode by its number. Without a hint, a look-up by oid lists the schemas' directories.
//
// Errors: as in the functions that the engine calls, they are thrown (warehouse/engine_calls.h).
// Thread: any, while holding mutex().
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/names/name_resolver.h"
#include "sqlgateway/execution/warehouse/names/object_oids.h"
#include "sqlgateway/server/worker/system/relation_description.h"
#include "sqlgateway/values/protocol/session_state.h"

namespace tusk::sql::worker {

struct TypeDescription {
  uint32_t oid = 0;
  catalog::Relation file{};
  const catalog::UserType& stored() const { return file.definition->type; }
  uint32_t CheckOid(const std::string& name) const { return warehouse::OidOfName("check", std::to_string(oid), name); }
};

struct FunctionDescription {
  uint32_t oid = 0;
  catalog::Relation file{};
  size_t overload = 0;
  const catalog::UserFunction& stored() const { return file.definition->functions[overload]; }
};

// Large because all kinds of objects share one cache, which ends with the statement.
class SystemCatalog {
 public:
  SystemCatalog(catalog::Catalog& catalog, warehouse::NameResolver& names, const SessionState& state)
      : catalog_(catalog), names_(names), state_(state) {}

  std::mutex& mutex() { return mutex_; }
  catalog::Catalog& catalog() { return catalog_; }
  warehouse::NameResolver& names() { return names_; }
  const SessionState& state() const { return state_; }
  // Whether the client is pg_dump, for which the catalog shows only what PostgreSQL can restore.
  bool IsDumping() const;

  // These leave out pg_catalog and information_schema.
  const std::vector<catalog::Schema>& Schemas();
  // These return 0 and "" if there is no such schema.
  uint32_t SchemaOid(const std::string& name);
  std::string SchemaName(uint32_t oid);
  // Returns the existing schemas of the search path.
  std::vector<std::string> SearchedSchemas(bool with_implicit);

  uint32_t UserOid(const std::string& name);
  std::optional<std::string> UserName(uint32_t oid);
  // Returns the session's user, the superuser and all owners.
  std::vector<std::string> Users();

  // Returns the relations' names, owners and oids without reading any table's log.
  const std::vector<catalog::Relation>& Listed();
  // Returns the relation of this name or oid, also if the user may not read it. A name without a schema uses the search path.
  std::optional<catalog::Relation> Locate(const dialect::Name& name);
  std::optional<catalog::Relation> Locate(uint32_t oid);
  // These return null if there is no such relation, or if the user may read nothing of it.
  RelationPtr Describe(const catalog::Relation& relation);
  RelationPtr Find(const dialect::Name& name);
  // The oid may also be that of one of the relation's indexes, constraints, defaults or rules.
  RelationPtr Find(uint32_t oid);
  // Returns the relations of one schema, or of all if `schema` is empty.
  std::vector<RelationPtr> Relations(const std::string& schema = {});
  // Returns the tables that may refer to other objects, such as to their partitions.
  const std::vector<RelationPtr>& DependentTables();
  // Returns the table that this one is a partition of, or null.
  RelationPtr ParentOf(const RelationDescription& table);

  const std::vector<TypeDescription>& Types();
  // The oid may also be that of the array type. This returns null for a built-in type.
  const TypeDescription* FindType(uint32_t oid);
  const std::vector<FunctionDescription>& Functions();
  const FunctionDescription* FindFunction(uint32_t oid);

 private:
  struct StatementCache {
    uint64_t statement = 0;
    std::string user{};
    std::optional<std::string> superuser{};
    std::optional<std::vector<catalog::Schema>> schemas{};
    std::optional<std::vector<catalog::Relation>> listed{};
    std::optional<std::vector<RelationPtr>> dependents{};
    std::optional<std::vector<TypeDescription>> types{};
    std::optional<std::vector<FunctionDescription>> functions{};
    std::map<dialect::Name, catalog::Relation> located{};
    std::map<dialect::Name, RelationPtr> described{};
    bool has_described_all = false;
  };

  StatementCache& Cache();
  // Gives an uncommitted relation its oid, and remembers the name of the oid.
  const catalog::Relation& Remember(catalog::Relation relation);
  void RememberParts(const RelationDescription& relation);
  RelationPtr FindByPart(uint32_t oid);

  catalog::Catalog& catalog_;
  warehouse::NameResolver& names_;
  const SessionState& state_;
  std::mutex mutex_;
  StatementCache cache_;
  std::map<uint32_t, dialect::Name> relation_hints_, part_hints_;
  std::map<uint32_t, std::string> user_names_;
};

}  // namespace tusk::sql::worker
