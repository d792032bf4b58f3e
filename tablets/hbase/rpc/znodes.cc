#include "tablets/hbase/rpc/znodes.h"

#include "coordination/client/session_acl.h"
#include "tablets/catalog/transaction.h"
#include "tablets/protocol/hbase_settings.h"

namespace tusk::tablets::hbase {
namespace {

std::string ZnodeData(const google::protobuf::MessageLite& message) { return "PBUF" + message.SerializeAsString(); }

std::string ClusterIdZnode() {
  pb::Text id;
  id.set_text(kHbaseClusterId);
  return ZnodeData(id);
}

}  // namespace

Status CheckZnodesAreFree(coordination::NativeClient& client, const std::string& parent) {
  const Result<coordination::Znode> id = client.Get(parent + "/hbaseid");
  if (id.status().code() == Code::kNotFound) return OkStatus();
  TUSK_TRY(id.status());
  if (id->data == ClusterIdZnode()) return OkStatus();
  return FailedPrecondition("the znode " + parent +
                            " belongs to an HBase cluster; name another, or delete it if that cluster is gone");
}

Status PublishZnodes(coordination::NativeClient& client, const std::string& parent, const std::string& server_id,
                     const pb::ServerName& server, bool is_secured) {
  constexpr uint32_t kOpen = 3;
  TUSK_TRY(CheckZnodesAreFree(client, parent));
  pb::ServerZnode master;
  *master.mutable_server() = server;
  pb::ServerZnode meta = master;
  meta.set_state(kOpen);
  const std::string alive = Below(kServersPath, server_id);
  const std::string acl = coordination::ReadableAclOfSession();
  const std::pair<std::string, std::string> nodes[] = {{parent, ""},
                                                       {parent + "/hbaseid", ClusterIdZnode()},
                                                       {parent + "/master", ZnodeData(master)},
                                                       {parent + "/meta-region-server", ZnodeData(meta)}};
  for (const auto& [path, data] : nodes) {
    std::vector<coordination::Operation> change{coordination::IfVersion(alive), coordination::ToSet(path, data)};
    if (client.Get(path).status().code() == Code::kNotFound) change.back() = coordination::ToCreate(path, data);
    TUSK_TRY(client.Change(change).status());
    coordination::Operation open;
    open.kind = coordination::OperationKind::kSetAcl;
    open.path = path;
    open.acl = acl;
    if (is_secured) TUSK_TRY(client.Change(open).status());
  }
  return OkStatus();
}

}  // namespace tusk::tablets::hbase
