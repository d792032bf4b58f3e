// What the statements about other databases share: the catalog as the open transaction sees it, privileges, and options.
//
// Errors, thread: as in work.h.
#pragma once

#include <algorithm>
#include <functional>
#include <memory>
#include <set>
#include <string>

#include "sqlgateway/language/dialect/syntax_tree.h"
#include "sqlgateway/server/worker/control.h"
#include "sqlgateway/server/worker/work.h"
#include "sqlgateway/storage/remote/connector_link.h"
#include "sqlgateway/storage/remote/foreign_requests.h"

namespace tusk::sql::worker {

struct RemoteContext {
  catalog::Catalog& catalog;
  warehouse::NameResolver& names;
  warehouse::Transaction& transaction;
  Control& control;
  // The first keeps its connections to the DFS, and the second does not.
  warehouse::FilesOfUser files_of, connect;

  Result<std::shared_ptr<dfs::FileSystem>> GatewayFiles() const { return files_of(""); }
  Result<remote::RemoteCatalog> Load() const;
  // The change takes effect when the transaction commits.
  void Stage(const remote::RemoteCatalog& changed) const { transaction.remote_catalog() = remote::ToJson(changed); }
  // The change takes effect now. Errors: 40001.
  Status Store(const remote::RemoteCatalog& changed) const;

  Result<bool> IsSuperuser(const std::string& user) const;
  // Whether the user has USAGE on a wrapper or a server.
  template <class Object>
  Result<bool> MayUse(const Object& object, const std::string& user) const {
    if (object.owner == user || object.grantees.contains(user) || object.grantees.contains(remote::kEverybody)) return true;
    return IsSuperuser(user);
  }
  Status RequireUsage(const remote::Server& server, const std::string& user) const;
  // `what` is such as "foreign server shop".
  Status RequireOwner(const std::string& owner, const std::string& what) const;

  // Returns the login of the user's mapping, or else of that for PUBLIC.
  Result<remote::ForeignLogin> LoginOf(const remote::Server& server, const std::string& user) const;
  std::function<bool()> StopCheck() const;
  Result<std::unique_ptr<remote::ConnectorLink>> StartConnector() const;
  // Sends one request to a new connector, and returns the answer.
  Result<std::vector<std::string>> Ask(const remote::ForeignRequest& request) const;
};

// Returns null if the list has no wrapper, server or subscription of this name.
template <class Objects>
auto FindNamed(Objects& objects, std::string_view name) -> decltype(&objects[0]) {
  const auto found = std::ranges::find_if(objects, [name](const auto& object) { return object.name == name; });
  return found == objects.end() ? nullptr : &*found;
}
Result<remote::Server*> GetServer(remote::RemoteCatalog& catalog, const std::string& name);

// With IF EXISTS or IF NOT EXISTS, this makes a notice of the message. Otherwise it returns the error.
Status SkipOrRefuse(Work& work, bool may_skip, std::string_view code, const std::string& message);

// Resolves CURRENT_USER.
std::string UserOfRole(const Work& work, const PgQuery__RoleSpec& role);

// Applies OPTIONS (ADD ..., SET ..., DROP ...).
Status ChangeOptions(dialect::Nodes changes, remote::OptionList* options);
Result<bool> BooleanOption(const std::string& name, const std::string& value);
// Returns true unless the list has the option `updatable` with a false value.
Result<bool> IsUpdatable(const remote::OptionList& options);

}  // namespace tusk::sql::worker
