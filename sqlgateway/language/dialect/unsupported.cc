#include "sqlgateway/language/dialect/unsupported.h"

#include <algorithm>
#include <utility>

namespace tusk::sql::dialect {
namespace {

struct ObjectTypeName {
  PgQuery__ObjectType type;
  const char* keywords;
  ObjectKind kind = ObjectKind::kOther;
};
constexpr ObjectTypeName kObjectTypeNames[] = {
    {PG_QUERY__OBJECT_TYPE__OBJECT_ACCESS_METHOD, "ACCESS METHOD"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_AGGREGATE, "AGGREGATE"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_ATTRIBUTE, "TYPE ... ATTRIBUTE"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_CAST, "CAST"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_COLUMN, "COLUMN", ObjectKind::kColumn},
    {PG_QUERY__OBJECT_TYPE__OBJECT_COLLATION, "COLLATION"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_CONVERSION, "CONVERSION"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_DATABASE, "DATABASE", ObjectKind::kDatabase},
    {PG_QUERY__OBJECT_TYPE__OBJECT_DOMAIN, "DOMAIN", ObjectKind::kDomain},
    {PG_QUERY__OBJECT_TYPE__OBJECT_DOMCONSTRAINT, "CONSTRAINT ... ON DOMAIN"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_EVENT_TRIGGER, "EVENT TRIGGER"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_EXTENSION, "EXTENSION"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_FDW, "FOREIGN DATA WRAPPER"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_FOREIGN_SERVER, "SERVER"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_FOREIGN_TABLE, "FOREIGN TABLE", ObjectKind::kTable},
    {PG_QUERY__OBJECT_TYPE__OBJECT_FUNCTION, "FUNCTION", ObjectKind::kFunction},
    {PG_QUERY__OBJECT_TYPE__OBJECT_INDEX, "INDEX", ObjectKind::kIndex},
    {PG_QUERY__OBJECT_TYPE__OBJECT_LANGUAGE, "LANGUAGE"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_LARGEOBJECT, "LARGE OBJECT"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_MATVIEW, "MATERIALIZED VIEW", ObjectKind::kMaterializedView},
    {PG_QUERY__OBJECT_TYPE__OBJECT_OPCLASS, "OPERATOR CLASS"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_OPERATOR, "OPERATOR"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_OPFAMILY, "OPERATOR FAMILY"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_PARAMETER_ACL, "PARAMETER"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_POLICY, "POLICY"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_PROCEDURE, "PROCEDURE"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_PUBLICATION, "PUBLICATION"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_ROLE, "ROLE"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_ROUTINE, "ROUTINE", ObjectKind::kFunction},
    {PG_QUERY__OBJECT_TYPE__OBJECT_RULE, "RULE"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_SCHEMA, "SCHEMA", ObjectKind::kSchema},
    {PG_QUERY__OBJECT_TYPE__OBJECT_SEQUENCE, "SEQUENCE", ObjectKind::kSequence},
    {PG_QUERY__OBJECT_TYPE__OBJECT_SUBSCRIPTION, "SUBSCRIPTION"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_STATISTIC_EXT, "STATISTICS"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_TABCONSTRAINT, "CONSTRAINT", ObjectKind::kConstraint},
    {PG_QUERY__OBJECT_TYPE__OBJECT_TABLE, "TABLE", ObjectKind::kTable},
    {PG_QUERY__OBJECT_TYPE__OBJECT_TABLESPACE, "TABLESPACE"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_TRANSFORM, "TRANSFORM"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_TRIGGER, "TRIGGER"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_TSCONFIGURATION, "TEXT SEARCH CONFIGURATION"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_TSDICTIONARY, "TEXT SEARCH DICTIONARY"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_TSPARSER, "TEXT SEARCH PARSER"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_TSTEMPLATE, "TEXT SEARCH TEMPLATE"},
    {PG_QUERY__OBJECT_TYPE__OBJECT_TYPE, "TYPE", ObjectKind::kType},
    {PG_QUERY__OBJECT_TYPE__OBJECT_VIEW, "VIEW", ObjectKind::kView},
};

constexpr const char* kUsersHint = "Users are not made in SQL. See docs/sql/privileges.md for users and passwords.";
constexpr const char* kPolicyHint = "There is no row-level security. Grant SELECT on a view that has the permitted rows.";
constexpr const char* kWrapperHint = "CREATE EXTENSION makes the wrappers postgres_fdw, mysql_fdw, odbc_fdw and tablets_fdw.";
constexpr const char* kCodeHint = "Send the statements one by one.";

struct MissingStatement {
  PgQuery__Node__NodeCase node;
  const char* name;
  const char* hint = "";
};
constexpr MissingStatement kMissingStatements[] = {
    {PG_QUERY__NODE__NODE_ALTER_COLLATION_STMT, "ALTER COLLATION"},
    {PG_QUERY__NODE__NODE_ALTER_DATABASE_STMT, "ALTER DATABASE"},
    {PG_QUERY__NODE__NODE_ALTER_DATABASE_REFRESH_COLL_STMT, "ALTER DATABASE"},
    {PG_QUERY__NODE__NODE_ALTER_DATABASE_SET_STMT, "ALTER DATABASE"},
    {PG_QUERY__NODE__NODE_ALTER_EVENT_TRIG_STMT, "ALTER EVENT TRIGGER"},
    {PG_QUERY__NODE__NODE_ALTER_EXTENSION_STMT, "ALTER EXTENSION"},
    {PG_QUERY__NODE__NODE_ALTER_EXTENSION_CONTENTS_STMT, "ALTER EXTENSION"},
    {PG_QUERY__NODE__NODE_ALTER_FDW_STMT, "ALTER FOREIGN DATA WRAPPER"},
    {PG_QUERY__NODE__NODE_ALTER_FUNCTION_STMT, "ALTER FUNCTION with attributes", "Use CREATE OR REPLACE FUNCTION."},
    {PG_QUERY__NODE__NODE_ALTER_OBJECT_DEPENDS_STMT, "DEPENDS ON EXTENSION"},
    {PG_QUERY__NODE__NODE_ALTER_OPERATOR_STMT, "ALTER OPERATOR"},
    {PG_QUERY__NODE__NODE_ALTER_OP_FAMILY_STMT, "ALTER OPERATOR FAMILY"},
    {PG_QUERY__NODE__NODE_ALTER_POLICY_STMT, "ALTER POLICY", kPolicyHint},
    {PG_QUERY__NODE__NODE_ALTER_PUBLICATION_STMT, "ALTER PUBLICATION"},
    {PG_QUERY__NODE__NODE_ALTER_ROLE_STMT, "ALTER ROLE", kUsersHint},
    {PG_QUERY__NODE__NODE_ALTER_ROLE_SET_STMT, "ALTER ROLE", kUsersHint},
    {PG_QUERY__NODE__NODE_ALTER_STATS_STMT, "ALTER STATISTICS"},
    {PG_QUERY__NODE__NODE_ALTER_SYSTEM_STMT, "ALTER SYSTEM"},
    {PG_QUERY__NODE__NODE_ALTER_TABLE_MOVE_ALL_STMT, "ALL IN TABLESPACE"},
    {PG_QUERY__NODE__NODE_ALTER_TABLE_SPACE_OPTIONS_STMT, "ALTER TABLESPACE"},
    {PG_QUERY__NODE__NODE_ALTER_TSCONFIGURATION_STMT, "ALTER TEXT SEARCH CONFIGURATION"},
    {PG_QUERY__NODE__NODE_ALTER_TSDICTIONARY_STMT, "ALTER TEXT SEARCH DICTIONARY"},
    {PG_QUERY__NODE__NODE_ALTER_TYPE_STMT, "ALTER TYPE ... SET"},
    {PG_QUERY__NODE__NODE_CALL_STMT, "CALL", kCodeHint},
    {PG_QUERY__NODE__NODE_CLUSTER_STMT, "CLUSTER"},
    {PG_QUERY__NODE__NODE_COMPOSITE_TYPE_STMT, "CREATE TYPE of a composite type"},
    {PG_QUERY__NODE__NODE_CREATEDB_STMT, "CREATE DATABASE", "Use CREATE SCHEMA."},
    {PG_QUERY__NODE__NODE_CREATE_AM_STMT, "CREATE ACCESS METHOD"},
    {PG_QUERY__NODE__NODE_CREATE_CAST_STMT, "CREATE CAST"},
    {PG_QUERY__NODE__NODE_CREATE_CONVERSION_STMT, "CREATE CONVERSION"},
    {PG_QUERY__NODE__NODE_CREATE_EVENT_TRIG_STMT, "CREATE EVENT TRIGGER"},
    {PG_QUERY__NODE__NODE_CREATE_FDW_STMT, "CREATE FOREIGN DATA WRAPPER", kWrapperHint},
    {PG_QUERY__NODE__NODE_CREATE_OP_CLASS_STMT, "CREATE OPERATOR CLASS"},
    {PG_QUERY__NODE__NODE_CREATE_OP_FAMILY_STMT, "CREATE OPERATOR FAMILY"},
    {PG_QUERY__NODE__NODE_CREATE_PLANG_STMT, "CREATE LANGUAGE"},
    {PG_QUERY__NODE__NODE_CREATE_POLICY_STMT, "CREATE POLICY", kPolicyHint},
    {PG_QUERY__NODE__NODE_CREATE_PUBLICATION_STMT, "CREATE PUBLICATION"},
    {PG_QUERY__NODE__NODE_CREATE_RANGE_STMT, "CREATE TYPE ... AS RANGE"},
    {PG_QUERY__NODE__NODE_CREATE_ROLE_STMT, "CREATE ROLE", kUsersHint},
    {PG_QUERY__NODE__NODE_CREATE_STATS_STMT, "CREATE STATISTICS"},
    {PG_QUERY__NODE__NODE_CREATE_TABLE_SPACE_STMT, "CREATE TABLESPACE"},
    {PG_QUERY__NODE__NODE_CREATE_TRANSFORM_STMT, "CREATE TRANSFORM"},
    {PG_QUERY__NODE__NODE_CREATE_TRIG_STMT, "CREATE TRIGGER"},
    {PG_QUERY__NODE__NODE_DO_STMT, "DO", kCodeHint},
    {PG_QUERY__NODE__NODE_DROPDB_STMT, "DROP DATABASE", "Use DROP SCHEMA."},
    {PG_QUERY__NODE__NODE_DROP_OWNED_STMT, "DROP OWNED", "Drop each object."},
    {PG_QUERY__NODE__NODE_DROP_ROLE_STMT, "DROP ROLE", kUsersHint},
    {PG_QUERY__NODE__NODE_DROP_TABLE_SPACE_STMT, "DROP TABLESPACE"},
    {PG_QUERY__NODE__NODE_GRANT_ROLE_STMT, "GRANT or REVOKE of a role", "Grant the privileges to each user, or to PUBLIC."},
    {PG_QUERY__NODE__NODE_LISTEN_STMT, "LISTEN"},
    {PG_QUERY__NODE__NODE_LOAD_STMT, "LOAD"},
    {PG_QUERY__NODE__NODE_NOTIFY_STMT, "NOTIFY"},
    {PG_QUERY__NODE__NODE_REASSIGN_OWNED_STMT, "REASSIGN OWNED", "Alter each object."},
    {PG_QUERY__NODE__NODE_RULE_STMT, "CREATE RULE"},
};

}  // namespace

std::string KeywordsOf(PgQuery__ObjectType type) {
  const auto* const found = std::ranges::find(kObjectTypeNames, type, &ObjectTypeName::type);
  return found == std::end(kObjectTypeNames) ? "OBJECT" : found->keywords;
}

ObjectKind KindOfObject(PgQuery__ObjectType type) {
  const auto* const found = std::ranges::find(kObjectTypeNames, type, &ObjectTypeName::type);
  return found == std::end(kObjectTypeNames) ? ObjectKind::kOther : found->kind;
}

TranslatedStatement Unsupported(const std::string& what, TranslationContext* context, std::string hint) {
  context->RefuseFeature(what + " is not supported", -1, std::move(hint));
  return {};
}

TranslatedStatement UnsupportedStatement(const Node& statement, TranslationContext* context) {
  if (statement.node_case == PG_QUERY__NODE__NODE_DEFINE_STMT) {
    const PgQuery__ObjectType type = statement.define_stmt->kind;
    return Unsupported("CREATE " + KeywordsOf(type) + (KindOfObject(type) == ObjectKind::kType ? " of a base type" : ""),
                       context);
  }
  const auto* const found = std::ranges::find(kMissingStatements, statement.node_case, &MissingStatement::node);
  if (found == std::end(kMissingStatements)) return Unsupported("this statement", context);
  return Unsupported(found->name, context, found->hint);
}

void CheckCollation(Nodes name, TranslationContext* context) {
  const std::string_view collation = SystemNameOf(name).name;
  if (name.empty() || collation == "default" || collation == "C" || collation == "POSIX" || collation == "ucs_basic") return;
  Unsupported("the collation " + std::string(collation), context, "Strings are compared by their bytes, as with COLLATE \"C\".");
}

void CheckTablespace(std::string_view name, TranslationContext* context) {
  if (name.empty() || name == "pg_default") return;
  context->Refuse(sqlstate::kUndefinedObject, "tablespace \"" + std::string(name) + "\" does not exist", -1,
                  "To store a table in another directory, write WITH (location = 'dfs:///path').");
}

}  // namespace tusk::sql::dialect
