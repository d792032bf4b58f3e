#include "sqlgateway/language/dialect/remote_statements.h"

#include "sqlgateway/language/dialect/unsupported.h"

namespace tusk::sql::dialect {
namespace {

std::string TagOfAlteredRemoteObject(PgQuery__ObjectType type) {
  const bool is_remote =
      type == PG_QUERY__OBJECT_TYPE__OBJECT_FOREIGN_SERVER || type == PG_QUERY__OBJECT_TYPE__OBJECT_SUBSCRIPTION;
  return is_remote ? "ALTER " + KeywordsOf(type) : "";
}

}  // namespace

std::string RemoteStatementTag(const Node& statement) {
  switch (statement.node_case) {
    case PG_QUERY__NODE__NODE_CREATE_EXTENSION_STMT: return "CREATE EXTENSION";
    case PG_QUERY__NODE__NODE_CREATE_FOREIGN_SERVER_STMT: return "CREATE SERVER";
    case PG_QUERY__NODE__NODE_ALTER_FOREIGN_SERVER_STMT: return "ALTER SERVER";
    case PG_QUERY__NODE__NODE_CREATE_USER_MAPPING_STMT: return "CREATE USER MAPPING";
    case PG_QUERY__NODE__NODE_ALTER_USER_MAPPING_STMT: return "ALTER USER MAPPING";
    case PG_QUERY__NODE__NODE_DROP_USER_MAPPING_STMT: return "DROP USER MAPPING";
    case PG_QUERY__NODE__NODE_IMPORT_FOREIGN_SCHEMA_STMT: return "IMPORT FOREIGN SCHEMA";
    case PG_QUERY__NODE__NODE_CREATE_SUBSCRIPTION_STMT: return "CREATE SUBSCRIPTION";
    case PG_QUERY__NODE__NODE_ALTER_SUBSCRIPTION_STMT: return "ALTER SUBSCRIPTION";
    case PG_QUERY__NODE__NODE_DROP_SUBSCRIPTION_STMT: return "DROP SUBSCRIPTION";
    case PG_QUERY__NODE__NODE_RENAME_STMT: return TagOfAlteredRemoteObject(statement.rename_stmt->rename_type);
    case PG_QUERY__NODE__NODE_ALTER_OWNER_STMT: return TagOfAlteredRemoteObject(statement.alter_owner_stmt->object_type);
    case PG_QUERY__NODE__NODE_DROP_STMT: {
      const PgQuery__ObjectType type = statement.drop_stmt->remove_type;
      const bool is_remote =
          type == PG_QUERY__OBJECT_TYPE__OBJECT_FOREIGN_SERVER || type == PG_QUERY__OBJECT_TYPE__OBJECT_EXTENSION;
      return is_remote ? "DROP " + KeywordsOf(type) : "";
    }
    case PG_QUERY__NODE__NODE_GRANT_STMT: {
      const PgQuery__ObjectType type = statement.grant_stmt->objtype;
      if (type != PG_QUERY__OBJECT_TYPE__OBJECT_FOREIGN_SERVER && type != PG_QUERY__OBJECT_TYPE__OBJECT_FDW) return "";
      return statement.grant_stmt->is_grant ? "GRANT" : "REVOKE";
    }
    default: return "";
  }
}

}  // namespace tusk::sql::dialect
