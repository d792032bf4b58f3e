#include "tablets/hbase/rpc/znodes.h"

#include <map>
#include <optional>

#include "common/base/byte_codec.h"
#include "coordination/client/session_acl.h"
#include "tablets/catalog/transaction.h"
#include "tablets/hbase/names.h"
#include "tablets/hbase/rpc/regions.h"
#include "tablets/protocol/hbase_settings.h"

namespace tusk::tablets::hbase {
namespace {

// Data by path.
using ZnodeContents = std::map<std::string, std::string>;

std::string ZnodeData(const google::protobuf::MessageLite& message) { return "PBUF" + message.SerializeAsString(); }

// HBase's ZKMetadata: a magic byte, and the writer's ID with its length. Only the Java client can do without it.
std::string WithZnodeMetadata(const google::protobuf::MessageLite& message) {
  std::string data = "\xff";
  AppendBigEndian32(std::string_view(kHbaseClusterId).size(), &data);
  return data + kHbaseClusterId + ZnodeData(message);
}

// It has no metadata, because servers of earlier releases recognize their cluster by these bytes.
std::string ClusterIdZnode() {
  pb::Text id;
  id.set_text(kHbaseClusterId);
  return ZnodeData(id);
}

ZnodeContents MirrorOf(const CatalogView& view, const std::string& parent) {
  ZnodeContents wanted;
  for (const auto& [id, table] : view.tables()) {
    if (view.TableByName(table->name()) != table || !TableNameParts::Of(table->name()).Check().ok()) continue;
    pb::Number state;
    state.set_number(table->record().is_disabled() ? 1 : 0);
    wanted[parent + "/table/" + table->name()] = WithZnodeMetadata(state);
  }
  for (const auto& [id, record] : view.servers()) {
    if (const std::optional<pb::ServerName> name = RegionServerOf(view, id))
      wanted[parent + "/rs/" + name->host() + "," + std::to_string(name->port()) + "," + std::to_string(name->start_code())];
  }
  return wanted;
}

Status ReadChildZnodes(coordination::NativeClient& client, const std::string& path, ZnodeContents* found) {
  TUSK_ASSIGN(const coordination::Listing listing, client.Children(path));
  std::vector<std::string> paths;
  for (const coordination::Listing::Child& child : listing.children) paths.push_back(Below(path, child.name));
  for (size_t next = 0; next < paths.size();) {
    TUSK_ASSIGN(const coordination::Moment moment, client.Get(std::span(paths).subspan(next)));
    for (const Result<coordination::Znode>& node : moment.nodes) {
      if (node.status().code() != Code::kNotFound) TUSK_TRY(node.status());
      if (node.ok()) (*found)[paths[next]] = node->data;
      ++next;
    }
  }
  return OkStatus();
}

// The catalog's client creates each znode with an ACL that admits only the tablet servers.
coordination::Operation ToSetAcl(std::string_view path, std::string_view acl) {
  coordination::Operation operation;
  operation.kind = coordination::OperationKind::kSetAcl;
  operation.path = path;
  operation.acl = acl;
  return operation;
}

// Without `data`, a znode that exists keeps its data and its version.
Status PutZnode(const Znodes& znodes, const std::string& path, const std::optional<std::string>& data, const std::string& acl) {
  const std::string alive = Below(kServersPath, znodes.context.id()), bytes = data.value_or("");
  std::vector<coordination::Operation> change{coordination::IfVersion(alive), coordination::ToCreate(path, bytes)};
  Status put = znodes.client.Change(change).status();
  change.back() = coordination::ToSet(path, bytes);
  if (put.code() == Code::kAlreadyExists) put = data ? znodes.client.Change(change).status() : OkStatus();
  if (!put.ok() || !znodes.is_secured) return put;
  return znodes.client.Change(ToSetAcl(path, acl)).status();
}

Status PutParentZnodes(const Znodes& znodes) {
  const std::string readable = coordination::ReadableAclOfSession();
  TUSK_TRY(PutZnode(znodes, znodes.parent, std::nullopt, readable));
  TUSK_TRY(PutZnode(znodes, znodes.parent + "/hbaseid", ClusterIdZnode(), readable));
  TUSK_TRY(PutZnode(znodes, znodes.parent + "/rs", std::nullopt, readable));
  return PutZnode(znodes, znodes.parent + "/table", std::nullopt, coordination::AclOfSession());
}

// Each attempt raises the version of `table`, which it has read before the catalog. So none undoes one that has seen more.
// Errors: kAborted if another attempt is needed.
Status TryMirror(const Znodes& znodes) {
  constexpr size_t kMaxOperations = 1000;
  const std::string tables = znodes.parent + "/table", alive = Below(kServersPath, znodes.context.id());
  if (znodes.client.Get(tables).status().code() == Code::kNotFound) TUSK_TRY(PutParentZnodes(znodes));
  TUSK_ASSIGN(const coordination::Znode fence, znodes.client.Get(tables));
  TUSK_ASSIGN(const auto view, znodes.context.follower.Refresh());
  const ZnodeContents wanted = MirrorOf(*view, znodes.parent);
  ZnodeContents found;
  TUSK_TRY(ReadChildZnodes(znodes.client, tables, &found));
  TUSK_TRY(ReadChildZnodes(znodes.client, znodes.parent + "/rs", &found));
  const std::string readable = coordination::ReadableAclOfSession();
  std::vector<coordination::Operation> change{coordination::IfVersion(alive),
                                              coordination::ToSet(tables, "", fence.stat.version)};
  for (const auto& [path, data] : wanted) {
    if (change.size() >= kMaxOperations) break;
    const auto old = found.find(path);
    if (old != found.end() && old->second == data) continue;
    change.push_back(old == found.end() ? coordination::ToCreate(path, data) : coordination::ToSet(path, data));
    if (old == found.end() && znodes.is_secured) change.push_back(ToSetAcl(path, readable));
  }
  for (const auto& [path, data] : found) {
    if (change.size() < kMaxOperations && !wanted.contains(path)) change.push_back(coordination::ToDelete(path));
  }
  TUSK_TRY(znodes.client.Change(change).status());
  return change.size() < kMaxOperations ? OkStatus() : Aborted("more znodes must change");
}

}  // namespace

Status Znodes::CheckAreFree() const {
  const Result<coordination::Znode> id = client.Get(parent + "/hbaseid");
  if (id.status().code() == Code::kNotFound) return OkStatus();
  TUSK_TRY(id.status());
  if (id->data == ClusterIdZnode()) return OkStatus();
  return FailedPrecondition("the znode " + parent +
                            " belongs to an HBase cluster; name another, or delete it if that cluster is gone");
}

Status Znodes::Publish(const pb::ServerName& own) const {
  constexpr uint32_t kOpen = 3;
  TUSK_TRY(CheckAreFree());
  TUSK_TRY(PutParentZnodes(*this));
  pb::ServerZnode znode;
  *znode.mutable_server() = own;
  TUSK_TRY(PutZnode(*this, parent + "/master", WithZnodeMetadata(znode), coordination::ReadableAclOfSession()));
  znode.set_state(kOpen);
  return PutZnode(*this, parent + "/meta-region-server", WithZnodeMetadata(znode), coordination::ReadableAclOfSession());
}

Status Znodes::Mirror() const {
  TUSK_TRY(CheckAreFree());
  for (;;) {
    if (Status mirrored = TryMirror(*this); mirrored.code() != Code::kAborted) return mirrored;
  }
}

}  // namespace tusk::tablets::hbase
