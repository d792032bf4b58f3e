// The calls of HBase's master for namespaces. Each is a znode of the catalog that holds its descriptor.
#include <set>

#include "tablets/catalog/transaction.h"
#include "tablets/hbase/rpc/schemas.h"
#include "tablets/hbase/rpc/services.h"

namespace tusk::tablets::hbase {
namespace {

constexpr size_t kMaxNamespaceBytes = 16 << 10;

// These exist without a znode. A table can outlast its namespace's znode if it is undeleted.
Result<std::set<std::string>> NamespacesInUse(Services& services) {
  TUSK_ASSIGN(const auto tables, services.server.admin().List());
  std::set<std::string> names{kDefaultNamespace, kSystemNamespace};
  for (const std::shared_ptr<const Table>& table : tables) names.insert(ToTableName(table->name()).space());
  return names;
}

Status CheckMayChangeNamespaces(const Caller& caller) {
  if (caller.is_administrator) return OkStatus();
  return {Code::kPermissionDenied, caller.user + " may not change namespaces; ask the user who runs the tablet servers"};
}

template <bool kIsNew>
Result<pb::Number> ServePutNamespace(Services& services, const RpcCall& call, const pb::Text& request) {
  TUSK_TRY(CheckMayChangeNamespaces(call.caller));
  if (request.text().size() > kMaxNamespaceBytes) return InvalidArgument("the namespace's descriptor has more than 16 KiB");
  TUSK_ASSIGN(const auto space, Decode<pb::Namespace>(request.text()));
  for (const pb::Pair& setting : space.configuration()) {
    if (setting.name().starts_with("hbase.namespace.quota.") || setting.name() == "hbase.rsgroup.name")
      return NotSupported(QuoteKey(setting.name()));
  }
  const Status exists = AlreadyExists("NamespaceExistException: the namespace " + space.name() + " exists already");
  const Status found = FindNamespace(services, space.name()).status();
  if (kIsNew && found.ok()) return exists;
  if (!found.ok() && !(kIsNew && found.code() == Code::kNotFound)) return found;
  coordination::NativeClient& client = services.server.coordination();
  const std::string &server = services.server.context().id(), path = Below(kNamespacesPath, space.name());
  Status stored = Transaction(server).Create(kNamespacesPath, pb::Empty()).Run(client);
  if (stored.ok() || stored.code() == Code::kAlreadyExists) stored = Transaction(server).Create(path, space).Run(client);
  if (stored.code() == Code::kAlreadyExists) stored = kIsNew ? exists : Transaction(server).Set(path, space).Run(client);
  TUSK_TRY(stored);
  return FinishedProcedure();
}

Result<pb::Number> ServeDeleteNamespace(Services& services, const RpcCall& call, const pb::Text& name) {
  TUSK_TRY(CheckMayChangeNamespaces(call.caller));
  TUSK_TRY(FindNamespace(services, name.text()));
  TUSK_ASSIGN(const std::set<std::string> in_use, NamespacesInUse(services));
  if (in_use.contains(name.text()))
    return FailedPrecondition("ConstraintException: the namespace " + name.text() + " is reserved or has tables");
  TUSK_TRY(Transaction(services.server.context().id())
               .Delete(Below(kNamespacesPath, name.text()))
               .Run(services.server.coordination()));
  return FinishedProcedure();
}

Result<pb::Text> ServeGetNamespace(Services& services, const RpcCall&, const pb::Text& name) {
  TUSK_ASSIGN(const pb::Namespace space, FindNamespace(services, name.text()));
  return Enclosed(space);
}

Result<pb::Texts> ServeListNamespaces(Services& services, const RpcCall&, const pb::Empty&) {
  const Result<coordination::Listing> listing = services.server.coordination().Children(kNamespacesPath);
  if (listing.status().code() != Code::kNotFound) TUSK_TRY(listing.status());
  // This also fails if the listing has found nothing because the server's session has ended.
  TUSK_ASSIGN(std::set<std::string> names, NamespacesInUse(services));
  for (size_t i = 0; listing.ok() && i < listing->children.size(); ++i) names.insert(listing->children[i].name);
  pb::Texts list;
  for (const std::string& name : names) list.add_texts(name);
  return list;
}

Result<pb::Texts> ServeListNamespaceDescriptors(Services& services, const RpcCall& call, const pb::Empty& request) {
  TUSK_ASSIGN(const pb::Texts names, ServeListNamespaces(services, call, request));
  pb::Texts list;
  for (const std::string& name : names.texts()) {
    const Result<pb::Namespace> space = FindNamespace(services, name);
    if (space.status().code() == Code::kNotFound) continue;
    TUSK_TRY(space.status());
    list.add_texts(space->SerializeAsString());
  }
  return list;
}

}  // namespace

Result<pb::Namespace> FindNamespace(Services& services, const std::string& name) {
  TUSK_TRY(CheckNamespaceName(name));
  auto stored =
      ReadRecord<pb::Namespace>(services.server.coordination(), services.server.context().id(), Below(kNamespacesPath, name));
  if (stored.status().code() != Code::kNotFound) return stored;
  TUSK_ASSIGN(const std::set<std::string> in_use, NamespacesInUse(services));
  if (!in_use.contains(name))
    return NotFound("NamespaceNotFoundException: the namespace " + name + " does not exist; create it first");
  pb::Namespace space;
  space.set_name(name);
  return space;
}

void AddNamespaceCalls(Services& services) {
  services.Add("CreateNamespace", ServePutNamespace<true>);
  services.Add("ModifyNamespace", ServePutNamespace<false>);
  services.Add("DeleteNamespace", ServeDeleteNamespace);
  services.Add("GetNamespaceDescriptor", ServeGetNamespace);
  services.Add("ListNamespaces", ServeListNamespaces);
  services.Add("ListNamespaceDescriptors", ServeListNamespaceDescriptors);
}

}  // namespace tusk::tablets::hbase
