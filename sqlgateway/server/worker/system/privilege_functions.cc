// What has_table_privilege() and its relatives, the ACL columns of pg_catalog and the privilege views of information_schema
// are built on.
#include <algorithm>
#include <cctype>
#include <map>
#include <set>
#include <sstream>
#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_quoting.h"
#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/execution/warehouse/privileges/column_grants.h"
#include "sqlgateway/execution/warehouse/privileges/initial_privileges.h"
#include "sqlgateway/language/dialect/system_names.h"
#include "sqlgateway/server/worker/system/catalog_registry.h"
#include "sqlgateway/storage/catalog/stored_privileges.h"

namespace tusk::sql::worker {
namespace {

// Nothing stands for NULL, the answer for an oid that does not exist.
using Verdict = std::optional<bool>;

// The names that each function accepts, with a space before and after each.
const std::map<std::string, std::string_view> kAcceptedPrivileges = {
    {"table", " select insert update delete truncate references trigger "},
    {"column", " select insert update references "},
    {"sequence", " select update usage "},
    {"schema", " usage create "},
    {"database", " connect create temp temporary "},
    {"function", " execute "},
    {"tablespace", " create "},
    {"role", " member usage "},
    {"builtin", " usage "}};

struct PrivilegeQuestion {
  catalog::Privileges plain = 0;
  // A name has WITH GRANT OPTION, which only owners and superusers hold.
  bool grant_option = false;
  std::vector<std::string> plain_names{};
};

Result<PrivilegeQuestion> ParsePrivilegeQuestion(const std::string& kind, const std::string& text) {
  const auto accepted = kAcceptedPrivileges.find(kind);
  PrivilegeQuestion question;
  std::istringstream parts(text + ",");
  for (std::string part; std::getline(parts, part, ',');) {
    std::string name = text::ToLower(text::TrimSpaces(part));
    const bool option = name.ends_with(" with grant option") || (kind == "role" && name.ends_with(" with admin option"));
    if (option) name.resize(name.rfind(" with "));
    if (accepted == kAcceptedPrivileges.end() || name.find(' ') != name.npos ||
        accepted->second.find(" " + name + " ") == std::string_view::npos)
      return Refuse(sqlstate::kInvalidParameter, "unrecognized privilege type: \"" + part + "\"");
    question.grant_option |= option;
    if (option) continue;
    question.plain |= catalog::ParsePrivilege(name).value_or(0);
    question.plain_names.push_back(std::move(name));
  }
  return question;
}

bool IsOidText(const std::string& text) { return !text.empty() && text.find_first_not_of("0123456789") == text.npos; }

// Writes a list of aclitems as the engine reads a list of texts.
engine::Cell AclItems(const std::string& owner, const std::vector<std::pair<std::string, catalog::Privileges>>& grants) {
  const auto quoted = [](const std::string& name) {
    const bool plain = std::ranges::all_of(name, [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; });
    return plain ? name : text::QuoteSqlName(name);
  };
  std::vector<std::string> items;
  for (const auto& [grantee, privileges] : grants) {
    items.push_back((grantee == catalog::kPublicGrantee ? "" : quoted(grantee)) + "=" + catalog::PrivilegeLetters(privileges) +
                    "/" + quoted(owner));
  }
  return items.empty() ? engine::Cell() : ToCell(items);
}

class PrivilegeInquiry {
 public:
  PrivilegeInquiry(SystemCatalog& system, warehouse::FilesOfUser connect)
      : system_(system),
        catalog_(system.catalog()),
        names_(system.names()),
        state_(system.state()),
        connect_(std::move(connect)) {}

  // `column` is empty for any column, and a number or a name otherwise.
  Result<Verdict> Has(const std::string& kind, const std::string& user_or_oid, const std::string& object,
                      const std::string& column, const std::string& privileges) {
    TUSK_ASSIGN(const PrivilegeQuestion question, ParsePrivilegeQuestion(kind, privileges));
    const std::string user = UserNamed(user_or_oid);
    if (kind == "table" || kind == "column" || kind == "sequence") return HasOnRelation(kind, user, object, column, question);
    if (kind == "schema") return HasOnSchema(user, object, question);
    if (kind == "role") return OrSuperuser(user, !question.plain_names.empty() && user == UserNamed(object));
    if (kind == "database" && question.plain_names == std::vector<std::string>{"create"}) {
      const warehouse::Securable warehouse{catalog::ObjectType::kSchema, "", "", catalog_.warehouse()};
      return Decide(warehouse, user, question);
    }
    // Everybody may connect, and may use the built-in functions, types, languages, server and tablespace.
    return OrSuperuser(user, !question.plain_names.empty());
  }

  engine::Cell AclOf(uint32_t oid, const std::string& column) {
    const std::string schema = column.empty() && oid >= warehouse::kFirstUserOid ? system_.SchemaName(oid) : "";
    const RelationPtr relation = schema.empty() ? system_.Find(oid) : nullptr;
    if (schema.empty() && (!relation || relation->source.oid != oid)) return {};
    if (!column.empty()) return ColumnAcl(*relation, column);
    const auto list =
        names_.access().ListOn(relation ? names_.access().Of(relation->source) : names_.access().OfSchema(schema), state_.user);
    // NULL stands for the owner's privileges alone.
    names_.NoteIfReadFailure(list.status());
    if (!list.ok() || list->granted.empty()) return {};
    std::vector<std::pair<std::string, catalog::Privileges>> grants{{list->owner, catalog::AllPrivileges(list->type)}};
    grants.insert(grants.end(), list->granted.begin(), list->granted.end());
    return AclItems(list->owner, grants);
  }

  // Returns a row for each relation, grantee and privilege that concerns the user.
  CatalogRows Grants(const engine::VirtualScan& scan) {
    CatalogRows rows;
    const auto superuser = catalog::IsSuperuser(catalog_.files());
    for (const catalog::Relation& relation : system_.Listed()) {
      if (!scan.Wants("schema_name", relation.schema) || !scan.Wants("relation_name", relation.name)) continue;
      auto list = names_.access().ListOn(names_.access().Of(relation), state_.user);
      names_.NoteIfReadFailure(list.status());
      if (!list.ok()) continue;
      list->granted[list->owner] = catalog::AllPrivileges(list->type);
      const bool sees_all = list->owner == state_.user || (superuser.ok() && *superuser);
      for (const auto& [grantee, privileges] : list->granted) {
        const bool is_public = grantee == catalog::kPublicGrantee;
        if (!sees_all && !is_public && grantee != state_.user) continue;
        for (const std::string_view name : catalog::PrivilegeNames(privileges)) {
          rows.push_back({std::to_string(relation.oid), relation.schema, relation.name,
                          list->type == catalog::ObjectType::kSequence ? "true" : "false", list->owner,
                          is_public ? "PUBLIC" : grantee, std::string(name), grantee == list->owner ? "YES" : "NO"});
        }
      }
    }
    return rows;
  }

 private:
  std::string UserNamed(const std::string& text) {
    return IsOidText(text) ? system_.UserName(ParseOid(text)).value_or(text) : text;
  }

  Result<std::shared_ptr<dfs::FileSystem>> FilesOf(const std::string& user) {
    if (user == state_.user) return catalog_.shared_files();
    if (user != other_user_ || !other_files_) {
      TUSK_ASSIGN(other_files_, connect_(user));
      other_user_ = user;
    }
    return other_files_;
  }

  Result<Verdict> OrSuperuser(const std::string& user, bool holds) {
    if (holds || user == catalog::kPublicGrantee) return Verdict(holds);
    TUSK_ASSIGN(const auto files, FilesOf(user));
    TUSK_ASSIGN(const bool superuser, catalog::IsSuperuser(*files));
    return Verdict(superuser);
  }

  Result<Verdict> Decide(const warehouse::Securable& object, const std::string& user, const PrivilegeQuestion& question) {
    TUSK_ASSIGN(const catalog::AccessList list, names_.access().ListOn(object, state_.user));
    if ((catalog::PrivilegesOf(list, user) & question.plain) != 0 || (question.grant_option && user == list.owner))
      return Verdict(true);
    if (user == catalog::kPublicGrantee) return Verdict(false);
    TUSK_ASSIGN(const auto files, FilesOf(user));
    TUSK_ASSIGN(const bool holds, catalog::HoldsAny(*files, object.path, list, user, question.plain));
    return Verdict(holds);
  }

  Result<Verdict> HasOnSchema(const std::string& user, const std::string& object, const PrivilegeQuestion& question) {
    const bool by_oid = IsOidText(object);
    if (object == "pg_catalog" || object == "information_schema" || object == "11" || object == "13207")
      return OrSuperuser(user, (question.plain & catalog::privilege::kUsage) != 0);
    const std::string schema = by_oid ? system_.SchemaName(ParseOid(object)) : object;
    if (by_oid && schema.empty()) return Verdict();
    TUSK_ASSIGN(const bool exists, names_.SchemaExists(schema));
    if (!exists) return Refuse(sqlstate::kUndefinedSchema, "schema \"" + schema + "\" does not exist");
    return Decide(names_.access().OfSchema(schema), user, question);
  }

  Result<Verdict> HasOnRelation(const std::string& kind, const std::string& user, const std::string& object,
                                const std::string& column, const PrivilegeQuestion& question) {
    const dialect::Name name = warehouse::ParseQualifiedName(object);
    const bool by_oid = IsOidText(object), asks_select = (question.plain & catalog::privilege::kSelect) != 0;
    const bool is_system =
        by_oid ? ParseOid(object) < warehouse::kFirstUserOid : !dialect::SystemRelation(name.schema, name.name).empty();
    if (is_system) return OrSuperuser(user, asks_select);
    std::optional<catalog::Relation> relation;
    if (by_oid) {
      relation = system_.Locate(ParseOid(object));
      if (!relation) return Verdict();
    } else {
      TUSK_ASSIGN(relation, names_.FindEvenUnreadable(name));
      if (!relation) return warehouse::NoRelation(name);
    }
    if (kind == "sequence" && !relation->Is(catalog::Definition::Kind::kSequence))
      return Refuse(sqlstate::kWrongObjectType, "\"" + relation->name + "\" is not a sequence");
    TUSK_ASSIGN(const Verdict on_all, Decide(names_.access().Of(*relation), user, question));
    if (kind != "column") return on_all;

    TUSK_ASSIGN(const tables::Metadata metadata, ColumnsOf(*relation));
    const std::set<std::string> granted = asks_select ? warehouse::ColumnsFor(user, metadata) : std::set<std::string>();
    if (column.empty()) return Verdict(*on_all || !granted.empty());
    const bool by_number = IsOidText(column.starts_with('-') ? column.substr(1) : column);
    for (size_t i = 0; i < metadata.fields.size(); ++i) {
      if (column == (by_number ? std::to_string(i + 1) : metadata.fields[i].name))
        return Verdict(*on_all || granted.contains(metadata.fields[i].name));
    }
    if (by_number) return Verdict();
    return Refuse(sqlstate::kUndefinedColumn, "column \"" + column + "\" of relation \"" + relation->name + "\" does not exist");
  }

  // Returns the column names and the grants on them, which are no secret from a user who can reach the relation.
  Result<tables::Metadata> ColumnsOf(const catalog::Relation& relation) {
    if (relation.is_table()) {
      TUSK_ASSIGN(const auto snapshot, names_.SnapshotEvenUnreadable(relation));
      return snapshot->metadata;
    }
    tables::Metadata metadata;
    for (const catalog::DefinedColumn& column : relation.definition->columns) metadata.fields.emplace_back().name = column.name;
    return metadata;
  }

  static engine::Cell ColumnAcl(const RelationDescription& table, const std::string& column) {
    if (!table.snapshot) return {};
    std::vector<std::pair<std::string, catalog::Privileges>> grants;
    for (const warehouse::ColumnGrant& grant : warehouse::ColumnGrantsOf(table.snapshot->metadata)) {
      if (grant.column == column) grants.emplace_back(grant.user, catalog::privilege::kSelect);
    }
    return AclItems(table.source.owner, grants);
  }

  SystemCatalog& system_;
  catalog::Catalog& catalog_;
  warehouse::NameResolver& names_;
  const SessionState& state_;
  const warehouse::FilesOfUser connect_;
  std::string other_user_;
  std::shared_ptr<dfs::FileSystem> other_files_;
};

// As in PostgreSQL, a row that applies in all schemas has the role's own privileges, and is missing while nothing is altered.
void AddDefaultPrivilegeRows(SystemCatalog& system, const std::string& schema, const std::string& role,
                             catalog::DefaultPrivileges defaults, CatalogRows* rows) {
  using catalog::ObjectType;
  for (const auto& [type, letter] :
       {std::pair(ObjectType::kTable, "r"), std::pair(ObjectType::kSequence, "S"), std::pair(ObjectType::kSchema, "n")}) {
    catalog::Grants granted = defaults.On(type);
    if (granted == catalog::BuiltInDefaults(!schema.empty()).On(type)) continue;
    if (schema.empty()) granted[role] = catalog::AllPrivileges(type);
    std::vector<std::pair<std::string, catalog::Privileges>> grants(granted.begin(), granted.end());
    std::ranges::stable_partition(grants, [](const auto& grant) { return grant.first == catalog::kPublicGrantee; });
    rows->push_back(MakeRow(warehouse::OidOfName("defaults", role, letter + schema), system.UserOid(role), role,
                            schema.empty() ? uint32_t{0} : system.SchemaOid(schema), std::string(letter),
                            AclItems(role, grants)));
  }
}

CatalogRows DefaultPrivilegeRows(SystemCatalog& system, const engine::VirtualScan& /*scan*/) {
  const catalog::Catalog& stored = system.catalog();
  const warehouse::Transaction& transaction = system.names().transaction();
  const auto files = system.names().FilesToSearchWith();
  std::vector<std::string> schemas(1);
  for (const catalog::Schema& schema : system.Schemas()) schemas.push_back(schema.name);
  CatalogRows rows;
  for (const std::string& schema : schemas) {
    const auto listed = catalog::RolesWithDefaults(*files, schema.empty() ? stored.warehouse() : stored.FolderOf(schema));
    system.names().NoteIfReadFailure(listed.status());
    std::set<std::string> roles;
    if (listed.ok()) roles.insert(listed->begin(), listed->end());
    for (const warehouse::PrivilegeChange& change : transaction.rights()) {
      if (change.schema == schema && !change.defaults_of.empty()) roles.insert(change.defaults_of);
    }
    for (const std::string& role : roles) {
      // A user who damages their own default privileges must not break pg_roles for everybody.
      const auto defaults = warehouse::DefaultsOf(*files, stored, transaction, schema, role);
      if (defaults.status().code() != Code::kCorruption) system.names().NoteIfReadFailure(defaults.status());
      if (defaults.ok()) AddDefaultPrivilegeRows(system, schema, role, *defaults, &rows);
    }
  }
  return rows;
}

CatalogRows ColumnGrantRows(SystemCatalog& catalog, const engine::VirtualScan& scan) {
  CatalogRows rows;
  for (const RelationPtr& table : RelationsOfScan(catalog, scan, {"relation_oid"})) {
    if (!table->snapshot) continue;
    for (const warehouse::ColumnGrant& grant : warehouse::ColumnGrantsOf(table->snapshot->metadata))
      rows.push_back(MakeRow(table->source.oid, grant.user, grant.column));
  }
  return rows;
}

}  // namespace

void AddPrivilegeFunctions(CatalogRegistry& registry, SystemCatalog& catalog, warehouse::FilesOfUser connect) {
  using PrivilegeArguments = std::vector<std::string>;
  const auto inquiry = std::make_shared<PrivilegeInquiry>(catalog, std::move(connect));
  // The arguments are the kind of object, the user, the object, the column and the privileges.
  registry.AddFunction("tusk_has_privilege", {"VARCHAR", "VARCHAR", "VARCHAR", "VARCHAR", "VARCHAR"}, "BOOLEAN",
                       [inquiry](SystemCatalog&, const PrivilegeArguments& given) {
                         return ToCell(warehouse::OrThrow(inquiry->Has(given[0], given[1], given[2], given[3], given[4])));
                       });
  // The arguments are the oid of a schema or relation, and a column's name or ''.
  registry.AddFunction(
      "tusk_acl", {"UINTEGER", "VARCHAR"}, "VARCHAR[]",
      [inquiry](SystemCatalog&, const PrivilegeArguments& given) { return inquiry->AclOf(ParseOid(given[0]), given[1]); });
  registry.AddTable("tusk_grants",
                    "relation_oid UINTEGER, schema_name VARCHAR, relation_name VARCHAR, is_sequence BOOLEAN, grantor VARCHAR, "
                    "grantee VARCHAR, privilege_type VARCHAR, is_grantable VARCHAR",
                    {"relation_name"},
                    [inquiry](SystemCatalog&, const engine::VirtualScan& scan) { return inquiry->Grants(scan); });
  registry.AddTable("tusk_default_privileges",
                    "oid UINTEGER, role_oid UINTEGER, role_name VARCHAR, schema_oid UINTEGER, object_type VARCHAR, acl VARCHAR[]",
                    {}, DefaultPrivilegeRows);
  registry.AddTable("tusk_column_grants", "relation_oid UINTEGER, user_name VARCHAR, column_name VARCHAR", {"relation_oid"},
                    ColumnGrantRows);
}

}  // namespace tusk::sql::worker
