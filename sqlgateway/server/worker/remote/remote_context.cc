#include "sqlgateway/server/worker/remote/remote_context.h"

#include "common/base/try.h"
#include "sqlgateway/language/dialect/statements.h"
#include "sqlgateway/storage/catalog/stored_privileges.h"
#include "sqlgateway/storage/remote/catalog_store.h"
#include "sqlgateway/values/protocol/worker_link.h"
#include "sqlgateway/values/types/number_text.h"

namespace tusk::sql::worker {

Result<remote::RemoteCatalog> RemoteContext::Load() const {
  if (!transaction.remote_catalog().empty()) return remote::ParseRemoteCatalog(transaction.remote_catalog());
  TUSK_ASSIGN(const auto files, GatewayFiles());
  return remote::LoadRemoteCatalog(*files, catalog.warehouse());
}

Status RemoteContext::Store(const remote::RemoteCatalog& changed) const {
  TUSK_ASSIGN(const auto files, GatewayFiles());
  const Status stored = remote::StoreRemoteCatalog(*files, catalog.warehouse(), changed);
  if (stored.code() == Code::kAborted) {
    return ToStatus({std::string(sqlstate::kSerialization), "could not serialize access due to concurrent update",
                     stored.message(), "Run the transaction again."});
  }
  if (stored.ok() && std::ranges::any_of(changed.subscriptions, &remote::Subscription::enabled))
    control.Ask(link::kAskSubscriptions, "");
  return stored;
}

Result<bool> RemoteContext::IsSuperuser(const std::string& user) const {
  TUSK_ASSIGN(const auto files, user == names.user() ? files_of(user) : connect(user));
  return catalog::IsSuperuser(*files);
}

Status RemoteContext::RequireUsage(const remote::Server& server, const std::string& user) const {
  TUSK_ASSIGN(const bool may_use, MayUse(server, user));
  return may_use ? OkStatus() : Refuse(sqlstate::kNoPermission, "permission denied for foreign server " + server.name);
}

Status RemoteContext::RequireOwner(const std::string& owner, const std::string& what) const {
  if (owner == names.user()) return OkStatus();
  TUSK_ASSIGN(const bool is_superuser, IsSuperuser(names.user()));
  return is_superuser ? OkStatus() : Refuse(sqlstate::kNoPermission, "must be owner of " + what);
}

Result<remote::ForeignLogin> RemoteContext::LoginOf(const remote::Server& server, const std::string& user) const {
  auto mapping = std::ranges::find(server.mappings, user, &remote::UserMapping::user);
  if (mapping == server.mappings.end())
    mapping = std::ranges::find(server.mappings, remote::kEverybody, &remote::UserMapping::user);
  if (mapping == server.mappings.end()) {
    return Refuse(sqlstate::kUndefinedObject, "user mapping not found for \"" + user + "\"",
                  "Run CREATE USER MAPPING for the server " + server.name + ".");
  }
  TUSK_ASSIGN(const bool is_superuser, IsSuperuser(user));
  return remote::ForeignLogin{server.wrapper, server.options, mapping->options, user, is_superuser};
}

std::function<bool()> RemoteContext::StopCheck() const {
  return [this] { return control.stop() != Stop::kNone; };
}

Result<std::unique_ptr<remote::ConnectorLink>> RemoteContext::StartConnector() const {
  return remote::ConnectorLink::Start(remote::kForeignProgram, {}, StopCheck());
}

Result<std::vector<std::string>> RemoteContext::Ask(const remote::ForeignRequest& request) const {
  TUSK_ASSIGN(const auto connector, StartConnector());
  TUSK_TRY(connector->Send(remote::ConnectorMessage::kRequest, remote::EncodeForeignRequest(request)));
  return connector->ReceiveAnswer();
}

Result<remote::Server*> GetServer(remote::RemoteCatalog& catalog, const std::string& name) {
  if (remote::Server* const server = FindNamed(catalog.servers, name)) return server;
  if (name == "dfs") return Refuse(sqlstate::kNotSupported, "the server dfs is built in, and serves only CREATE FOREIGN TABLE");
  return Refuse(sqlstate::kUndefinedObject, "server \"" + name + "\" does not exist");
}

Status SkipOrRefuse(Work& work, bool may_skip, std::string_view code, const std::string& message) {
  if (!may_skip) return Refuse(code, message);
  work.Notice(message + ", skipping");
  return OkStatus();
}

std::string UserOfRole(const Work& work, const PgQuery__RoleSpec& role) {
  const bool is_named =
      role.roletype == PG_QUERY__ROLE_SPEC_TYPE__ROLESPEC_CSTRING || role.roletype == PG_QUERY__ROLE_SPEC_TYPE__ROLESPEC_PUBLIC;
  return is_named ? dialect::RoleName(role) : work.user;
}

Status ChangeOptions(dialect::Nodes changes, remote::OptionList* options) {
  for (const dialect::Node* node : changes) {
    const PgQuery__DefElem& change = *node->def_elem;
    const std::string name = change.defname;
    const auto found = std::ranges::find(*options, name, &remote::OptionList::value_type::first);
    const bool drops = change.defaction == PG_QUERY__DEF_ELEM_ACTION__DEFELEM_DROP;
    if (!drops && change.defaction != PG_QUERY__DEF_ELEM_ACTION__DEFELEM_SET) {
      if (found != options->end()) return Refuse(sqlstate::kDuplicateObject, "option \"" + name + "\" provided more than once");
      options->emplace_back(name, dialect::OptionValue(change.arg));
    } else if (found == options->end()) {
      return Refuse(sqlstate::kUndefinedObject, "option \"" + name + "\" not found");
    } else if (drops) {
      options->erase(found);
    } else {
      found->second = dialect::OptionValue(change.arg);
    }
  }
  return OkStatus();
}

Result<bool> BooleanOption(const std::string& name, const std::string& value) {
  const Result<bool> parsed = types::ParseBool(value);
  return parsed.ok() ? parsed : Refuse(sqlstate::kSyntaxError, name + " requires a Boolean value");
}

Result<bool> IsUpdatable(const remote::OptionList& options) {
  const std::string* const value = remote::FindOption(options, "updatable");
  if (value == nullptr) return true;
  return BooleanOption("updatable", *value);
}

}  // namespace tusk::sql::worker
