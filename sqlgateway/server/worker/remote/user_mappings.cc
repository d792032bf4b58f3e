// A user mapping has the login with which one user, or everybody, reaches a server.
#include "common/base/try.h"
#include "sqlgateway/server/worker/remote/foreign_tables.h"
#include "sqlgateway/server/worker/remote/statements.h"

namespace tusk::sql::worker {
namespace {

// Users with USAGE manage their own mappings, and the server's owner manages all.
Status RequireMayMap(RemoteChange& change, const remote::Server& server, const std::string& user) {
  return user == change.work.user && user != remote::kEverybody
             ? change.context.RequireUsage(server, user)
             : change.context.RequireOwner(server.owner, "foreign server " + server.name);
}

std::string MappingMessage(const remote::Server& server, const std::string& user, const std::string& fact) {
  return "user mapping for \"" + user + "\" " + fact + " for server \"" + server.name + "\"";
}

Status ChangeMappingOptions(RemoteChange& change, const remote::Server& server, dialect::Nodes changes,
                            remote::OptionList* options) {
  TUSK_TRY(ChangeOptions(changes, options));
  TUSK_ASSIGN(const bool is_superuser, change.context.IsSuperuser(change.work.user));
  const remote::ForeignLogin login{server.wrapper, server.options, *options, change.work.user, is_superuser};
  return change.context.Ask({remote::ForeignRequest::Action::kCheckMapping, login}).status();
}

}  // namespace

Status CreateUserMapping(RemoteChange& change, const PgQuery__CreateUserMappingStmt& statement) {
  const std::string user = UserOfRole(change.work, *statement.user);
  TUSK_ASSIGN(remote::Server* const server, GetServer(change.catalog, statement.servername));
  TUSK_TRY(RefuseForSortedTables(*server, "a user mapping", "Sorted tables are read as the user of the session."));
  TUSK_TRY(RequireMayMap(change, *server, user));
  if (std::ranges::count(server->mappings, user, &remote::UserMapping::user) > 0)
    return SkipOrRefuse(change.work, statement.if_not_exists, sqlstate::kDuplicateObject,
                        MappingMessage(*server, user, "already exists"));
  server->mappings.push_back({change.catalog.NewOid(), user});
  return ChangeMappingOptions(change, *server, dialect::List(statement.n_options, statement.options),
                              &server->mappings.back().options);
}

Status AlterUserMapping(RemoteChange& change, const PgQuery__AlterUserMappingStmt& statement) {
  const std::string user = UserOfRole(change.work, *statement.user);
  TUSK_ASSIGN(remote::Server* const server, GetServer(change.catalog, statement.servername));
  const auto mapping = std::ranges::find(server->mappings, user, &remote::UserMapping::user);
  if (mapping == server->mappings.end())
    return Refuse(sqlstate::kUndefinedObject, MappingMessage(*server, user, "does not exist"));
  TUSK_TRY(RequireMayMap(change, *server, user));
  return ChangeMappingOptions(change, *server, dialect::List(statement.n_options, statement.options), &mapping->options);
}

Status DropUserMapping(RemoteChange& change, const PgQuery__DropUserMappingStmt& statement) {
  const std::string user = UserOfRole(change.work, *statement.user);
  const Result<remote::Server*> found = GetServer(change.catalog, statement.servername);
  if (!found.ok()) {
    const SqlError error = FromStatus(found.status());
    return SkipOrRefuse(change.work, statement.missing_ok, error.code, error.message);
  }
  remote::Server& server = **found;
  const auto mapping = std::ranges::find(server.mappings, user, &remote::UserMapping::user);
  if (mapping == server.mappings.end())
    return SkipOrRefuse(change.work, statement.missing_ok, sqlstate::kUndefinedObject,
                        MappingMessage(server, user, "does not exist"));
  TUSK_TRY(RequireMayMap(change, server, user));
  server.mappings.erase(mapping);
  return OkStatus();
}

}  // namespace tusk::sql::worker
