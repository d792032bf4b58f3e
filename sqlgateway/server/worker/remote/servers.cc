// Extensions, which make the wrappers available, and servers.
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/language/dialect/statements.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/remote/foreign_tables.h"
#include "sqlgateway/server/worker/remote/statements.h"

namespace tusk::sql::worker {
namespace {

Status RefuseDropOf(const std::string& what, const std::string& dependent) {
  return ToStatus({std::string(sqlstate::kDependentObjects), "cannot drop " + what + " because other objects depend on it",
                   dependent + " depends on " + what, "Use DROP ... CASCADE to drop the dependent objects too."});
}

Result<remote::Wrapper*> GetWrapper(remote::RemoteCatalog& catalog, const std::string& name) {
  if (remote::Wrapper* const wrapper = FindNamed(catalog.wrappers, name)) return wrapper;
  return Refuse(sqlstate::kUndefinedObject, "foreign-data wrapper \"" + name + "\" does not exist",
                "CREATE EXTENSION makes the wrappers postgres_fdw, mysql_fdw, odbc_fdw and tablets_fdw.");
}

Result<remote::Server*> GetOwnServer(RemoteChange& change, const std::string& name) {
  TUSK_ASSIGN(remote::Server* const server, GetServer(change.catalog, name));
  TUSK_TRY(change.context.RequireOwner(server->owner, "foreign server " + name));
  return server;
}

bool IsServerName(const remote::RemoteCatalog& catalog, const std::string& name) {
  return name == "dfs" || FindNamed(catalog.servers, name) != nullptr;
}

Status CheckServerOptions(RemoteChange& change, const remote::Server& server) {
  if (server.wrapper == remote::kTabletsWrapper) {
    if (server.options.empty()) return OkStatus();
    return Refuse("HV00D", "invalid option \"" + server.options[0].first + "\"",
                  "A server of tablets_fdw has no options. The gateway's setting tablets.servers names the tablet servers.");
  }
  TUSK_TRY(IsUpdatable(server.options).status());
  TUSK_ASSIGN(const std::vector<std::string> notices,
              change.context.Ask({remote::ForeignRequest::Action::kCheckServer, {server.wrapper, server.options}}));
  for (const std::string& notice : notices) change.work.Notice(notice);
  return OkStatus();
}

// The user may be unable to read the tables of others.
Result<std::vector<dialect::Name>> TablesOfServer(RemoteChange& change, const remote::Server& server) {
  TUSK_ASSIGN(const auto files, change.context.GatewayFiles());
  const auto own_files = change.work.catalog.shared_files();
  change.work.catalog.UseFiles(files);
  const std::vector<catalog::Relation> relations = change.work.names.All();
  change.work.catalog.UseFiles(own_files);
  std::vector<dialect::Name> tables;
  for (const catalog::Relation& relation : relations) {
    if (ServerOidOf(relation) == server.oid) tables.push_back({relation.schema, relation.name});
  }
  return tables;
}

Status DropServer(RemoteChange& change, const std::string& name, bool cascade) {
  TUSK_ASSIGN(const remote::Server* const server, GetOwnServer(change, name));
  TUSK_ASSIGN(const std::vector<dialect::Name> tables, TablesOfServer(change, *server));
  std::vector<std::string> dependents;
  for (const remote::UserMapping& mapping : server->mappings)
    dependents.push_back("user mapping for " + mapping.user + " on server " + name);
  for (const dialect::Name& table : tables) dependents.push_back("foreign table " + table.schema + "." + table.name);
  if (!cascade && !dependents.empty()) return RefuseDropOf("server " + name, dependents.front());
  for (const std::string& dependent : dependents) change.work.Notice("drop cascades to " + dependent);
  TUSK_TRY(Run(change.work, dialect::Drop{dialect::ObjectKind::kTable, tables, false, true}).status());
  std::erase_if(change.catalog.servers, [&name](const remote::Server& other) { return other.name == name; });
  return OkStatus();
}

Status DropExtension(RemoteChange& change, const std::string& name, bool cascade) {
  TUSK_TRY(change.context.RequireOwner(FindNamed(change.catalog.wrappers, name)->owner, "extension " + name));
  for (const remote::Server& server : std::vector(change.catalog.servers)) {
    if (server.wrapper != name) continue;
    if (!cascade) return RefuseDropOf("extension " + name, "server " + server.name);
    change.work.Notice("drop cascades to server " + server.name);
    TUSK_TRY(DropServer(change, server.name, true));
  }
  std::erase_if(change.catalog.wrappers, [&name](const remote::Wrapper& wrapper) { return wrapper.name == name; });
  return OkStatus();
}

template <class Object>
Status ChangeGrantees(RemoteChange& change, const PgQuery__GrantStmt& statement, const std::string& noun, Result<Object*> found) {
  TUSK_ASSIGN(Object* const object, std::move(found));
  TUSK_TRY(change.context.RequireOwner(object->owner, noun + " " + object->name));
  for (const dialect::Node* grantee : dialect::List(statement.n_grantees, statement.grantees)) {
    const std::string user = UserOfRole(change.work, *grantee->role_spec);
    if (!statement.is_grant) object->grantees.erase(user);
    if (statement.is_grant && user != object->owner) object->grantees.insert(user);
  }
  return OkStatus();
}

}  // namespace

Status CreateExtension(RemoteChange& change, const PgQuery__CreateExtensionStmt& statement) {
  const std::string name = statement.extname;
  if (std::ranges::count(remote::kWrappers, name) == 0) {
    return Refuse(sqlstate::kNotSupported, "CREATE EXTENSION " + name + " is not supported",
                  "The only extensions are postgres_fdw, mysql_fdw, odbc_fdw and tablets_fdw.");
  }
  if (FindNamed(change.catalog.wrappers, name) != nullptr)
    return SkipOrRefuse(change.work, statement.if_not_exists, sqlstate::kDuplicateObject,
                        "extension \"" + name + "\" already exists");
  TUSK_ASSIGN(const bool is_superuser, change.context.IsSuperuser(change.work.user));
  if (!is_superuser) {
    return Refuse(sqlstate::kNoPermission, "permission denied to create extension \"" + name + "\"",
                  "Must be superuser to create this extension.");
  }
  // The extension puts nothing into a schema, and needs no other one, so SCHEMA and CASCADE have nothing to do.
  if (remote::FindOption(dialect::OptionsOf(dialect::List(statement.n_options, statement.options)), "new_version") != nullptr)
    return Refuse(sqlstate::kNotSupported, "CREATE EXTENSION with a VERSION is not supported");
  change.catalog.wrappers.push_back({change.catalog.NewOid(), name, change.work.user});
  change.catalog.NewOid();  // This one is the extension's.
  return OkStatus();
}

Status CreateServer(RemoteChange& change, const PgQuery__CreateForeignServerStmt& statement) {
  const std::string name = statement.servername;
  if (IsServerName(change.catalog, name))
    return SkipOrRefuse(change.work, statement.if_not_exists, sqlstate::kDuplicateObject,
                        "server \"" + name + "\" already exists");
  TUSK_ASSIGN(const remote::Wrapper* const wrapper, GetWrapper(change.catalog, statement.fdwname));
  TUSK_ASSIGN(const bool may_use, change.context.MayUse(*wrapper, change.work.user));
  if (!may_use) return Refuse(sqlstate::kNoPermission, "permission denied for foreign-data wrapper " + wrapper->name);
  remote::Server server{change.catalog.NewOid(), name, change.work.user, {}, wrapper->name, statement.servertype,
                        statement.version};
  TUSK_TRY(ChangeOptions(dialect::List(statement.n_options, statement.options), &server.options));
  TUSK_TRY(CheckServerOptions(change, server));
  change.catalog.servers.push_back(std::move(server));
  return OkStatus();
}

Status AlterServer(RemoteChange& change, const PgQuery__AlterForeignServerStmt& statement) {
  TUSK_ASSIGN(remote::Server* const server, GetOwnServer(change, statement.servername));
  if (statement.has_version) server->version = statement.version;
  TUSK_TRY(ChangeOptions(dialect::List(statement.n_options, statement.options), &server->options));
  return CheckServerOptions(change, *server);
}

Status RenameServer(RemoteChange& change, const std::string& name, const std::string& new_name) {
  TUSK_ASSIGN(remote::Server* const server, GetOwnServer(change, name));
  if (IsServerName(change.catalog, new_name))
    return Refuse(sqlstate::kDuplicateObject, "server \"" + new_name + "\" already exists");
  server->name = new_name;
  return OkStatus();
}

Status ChangeServerOwner(RemoteChange& change, const std::string& name, const std::string& owner) {
  TUSK_ASSIGN(remote::Server* const server, GetOwnServer(change, name));
  TUSK_ASSIGN(const bool is_superuser, change.context.IsSuperuser(change.work.user));
  if (!is_superuser && owner != server->owner) {
    return Refuse(sqlstate::kNoPermission, "must be member of role \"" + owner + "\"",
                  "Only a superuser can give an object to another user.");
  }
  server->owner = owner;
  server->grantees.erase(owner);
  return OkStatus();
}

Status DropServersOrExtensions(RemoteChange& change, const PgQuery__DropStmt& statement) {
  const bool is_server = statement.remove_type == PG_QUERY__OBJECT_TYPE__OBJECT_FOREIGN_SERVER;
  const bool cascade = statement.behavior == PG_QUERY__DROP_BEHAVIOR__DROP_CASCADE;
  for (const std::string& name : dialect::StringsOf(dialect::List(statement.n_objects, statement.objects))) {
    if (is_server ? IsServerName(change.catalog, name) : FindNamed(change.catalog.wrappers, name) != nullptr) {
      TUSK_TRY((is_server ? DropServer : DropExtension)(change, name, cascade));
    } else {
      TUSK_TRY(SkipOrRefuse(change.work, statement.missing_ok, sqlstate::kUndefinedObject,
                            (is_server ? "server \"" : "extension \"") + name + "\" does not exist"));
    }
  }
  return OkStatus();
}

Status GrantUsage(RemoteChange& change, const PgQuery__GrantStmt& statement) {
  if (statement.grant_option || statement.grantor != nullptr)
    return Refuse(sqlstate::kNotSupported,
                  "WITH GRANT OPTION and GRANTED BY are not supported; the owner grants every privilege");
  const bool is_server = statement.objtype == PG_QUERY__OBJECT_TYPE__OBJECT_FOREIGN_SERVER;
  const std::string noun = is_server ? "foreign server" : "foreign-data wrapper";
  for (const dialect::Node* node : dialect::List(statement.n_privileges, statement.privileges)) {
    const std::string privilege = node->access_priv->priv_name;
    if (privilege != "usage" || node->access_priv->n_cols > 0)
      return Refuse("0LP01", "invalid privilege type " + privilege + " for " + noun);
  }
  for (const std::string& name : dialect::StringsOf(dialect::List(statement.n_objects, statement.objects))) {
    TUSK_TRY(is_server ? ChangeGrantees(change, statement, noun, GetServer(change.catalog, name))
                       : ChangeGrantees(change, statement, noun, GetWrapper(change.catalog, name)));
  }
  return OkStatus();
}

}  // namespace tusk::sql::worker
