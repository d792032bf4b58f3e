// The calls for permissions, times, replication, quotas, ACLs, extended attributes and storage policies.
#include <algorithm>
#include <array>

#include "dfs/hadoop_rpc/block_messages.h"
#include "dfs/hadoop_rpc/namenode/file_status.h"
#include "dfs/hadoop_rpc/namenode/handlers.h"
#include "dfs/protocol/convert.h"
#include "dfs/protocol/storage_policy.h"

namespace tusk::dfs::hadoop {
namespace {

using WireAclChange = wire::SetAclRequest::Change;
using XattrHow = wire::SetXattrRequest::How;

// In the order of HDFS's enumeration.
constexpr std::array<std::string_view, 5> kXattrPrefixes = {"user.", "trusted.", "security.", "system.", "raw."};

Task<Status> SetPermission(Call& call, const proto::SetPermissionRequest& request, proto::Empty&) {
  auto set = call.Begin(kSetPermission);
  set.setPath(call.Path(request.src()));
  set.setMode(ModeOf(request.permission()));
  return call.Run();
}

Task<Status> SetOwner(Call& call, const proto::TextTriple& request, proto::Empty&) {
  auto set = call.Begin(kSetOwner);
  set.setPath(call.Path(request.first()));
  set.setOwner(TextOf(request.second()));
  set.setGroup(TextOf(request.third()));
  return call.Run();
}

Task<Status> SetTimes(Call& call, const proto::SetTimesRequest& request, proto::Empty&) {
  auto set = call.Begin(kSetTimes);
  set.setPath(call.Path(request.src()));
  set.setModifiedMs(request.mtime());
  set.setAccessedMs(request.atime());
  return call.Run();
}

Task<Status> SetReplication(Call& call, const proto::PathAndNumber& request, proto::BoolResponse& response) {
  auto set = call.Begin(kSetReplication);
  set.setPath(call.Path(request.src()));
  set.setReplication(static_cast<uint16_t>(std::min<uint64_t>(request.number(), UINT16_MAX)));
  const Status changed = co_await call.Run();
  response.set_result(changed.ok());
  co_return changed.code() == Code::kNotFound || changed.code() == Code::kIsADirectory ? OkStatus() : changed;
}

Task<Status> SetQuota(Call& call, const proto::SetQuotaRequest& request, proto::Empty&) {
  if (request.has_storage_type()) {
    return Finished(Status(Code::kUnimplemented, "Tusk has no quotas by storage type; set a space quota without a type"));
  }
  auto set = call.Begin(kSetQuota);
  set.setPath(call.Path(request.path()));
  set.setNames(request.namespace_quota());
  set.setSpace(request.storagespace_quota());
  return call.Run();
}

// Scopes, types and permissions have the same numbers in both protocols.
template <WireAclChange change>
Task<Status> ChangeAcl(Call& call, const proto::AclRequest& request, proto::Empty&) {
  auto set = call.Begin(kSetAcl);
  set.setPath(call.Path(request.src()));
  set.setChange(change);
  auto entries = set.initEntries(static_cast<unsigned>(request.acl_spec_size()));
  for (unsigned i = 0; i < entries.size(); ++i) {
    const proto::AclEntry& entry = request.acl_spec(static_cast<int>(i));
    if (entry.scope() > 1 || entry.type() > 3 || entry.permissions() > 7) {
      return Finished(InvalidArgument("an entry of the ACL has an unknown scope, type or permission"));
    }
    entries[i].setScope(static_cast<uint8_t>(entry.scope()));
    entries[i].setType(static_cast<uint8_t>(entry.type()));
    entries[i].setName(TextOf(entry.name()));
    entries[i].setPermission(static_cast<uint8_t>(entry.permissions()));
  }
  return call.Run();
}

Task<Status> GetAclStatus(Call& call, const proto::TextMessage& request, proto::GetAclStatusResponse& response) {
  auto get = call.Begin(kGetAcl);
  get.setPath(call.Path(request.text()));
  TUSK_CO_TRY(co_await call.Run());
  const auto reply = call.Reply(kGetAcl);
  proto::AclStatus& out = *response.mutable_result();
  out.set_owner(StringOf(reply.getOwner()));
  out.set_group(StringOf(reply.getGroup()));
  out.set_sticky((reply.getMode() & 01000) != 0);
  out.mutable_permission()->set_perm(reply.getMode() & kHdfsModeBits);
  for (const auto entry : reply.getEntries()) {
    proto::AclEntry& added = *out.add_entries();
    added.set_scope(entry.getScope());
    added.set_type(entry.getType());
    added.set_permissions(entry.getPermission());
    if (entry.getName().size() > 0) added.set_name(StringOf(entry.getName()));
  }
  co_return OkStatus();
}

// An unknown namespace gives a name that the operation refuses.
std::string FullName(const proto::XAttr& xattr) {
  return std::string(xattr.name_space() < kXattrPrefixes.size() ? kXattrPrefixes[xattr.name_space()] : "unknown.") + xattr.name();
}

Task<Status> ChangeXattr(Call& call, const proto::SetXAttrRequest& request, XattrHow how) {
  auto set = call.BeginOnce(kSetXattr);
  set.setPath(call.Path(request.src()));
  set.setName(TextOf(FullName(request.xattr())));
  set.setValue(AsData(request.xattr().value()));
  set.setHow(how);
  return call.Run();
}

// The flag is a sum: 1 allows creating the attribute, and 2 replacing it.
Task<Status> SetXAttr(Call& call, const proto::SetXAttrRequest& request, proto::Empty&) {
  if (request.flag() < 1 || request.flag() > 3)
    return Finished(InvalidArgument("A flag must be specified: CREATE, REPLACE or both"));
  return ChangeXattr(call, request, std::array{XattrHow::CREATE, XattrHow::REPLACE, XattrHow::SET}[request.flag() - 1]);
}

Task<Status> RemoveXAttr(Call& call, const proto::SetXAttrRequest& request, proto::Empty&) {
  return ChangeXattr(call, request, XattrHow::REMOVE);
}

template <bool names_only>
Task<Status> GetXAttrs(Call& call, const proto::GetXAttrsRequest& request, proto::GetXAttrsResponse& response) {
  // A name may be repeated, and each time its value would be copied.
  if (static_cast<size_t>(request.xattrs_size()) > 4 * kMaxXattrs) {
    co_return InvalidArgument("the request names " + std::to_string(request.xattrs_size()) + " attributes; a file has at most " +
                              std::to_string(kMaxXattrs));
  }
  auto get = call.Begin(kGetXattrs);
  get.setPath(call.Path(request.src()));
  get.setNamesOnly(names_only);
  auto names = get.initNames(static_cast<unsigned>(request.xattrs_size()));
  for (unsigned i = 0; i < names.size(); ++i) names.set(i, TextOf(FullName(request.xattrs(static_cast<int>(i)))));
  TUSK_CO_TRY(co_await call.Run());
  for (const auto xattr : call.Reply(kGetXattrs).getXattrs()) {
    const std::string name = StringOf(xattr.getName());
    for (uint32_t space = 0; space < kXattrPrefixes.size(); ++space) {
      if (!name.starts_with(kXattrPrefixes[space])) continue;
      proto::XAttr& added = *response.add_xattrs();
      added.set_name_space(space);
      added.set_name(name.substr(kXattrPrefixes[space].size()));
      if (!names_only) added.set_value(std::string(AsView(xattr.getValue())));
    }
  }
  co_return OkStatus();
}

void FillPolicy(const StoragePolicy& policy, proto::BlockStoragePolicy& out) {
  out.set_policy_id(policy.id);
  out.set_name(std::string(policy.name));
  for (const StorageType type : policy.types) out.mutable_creation_policy()->add_storage_types(ToProto(type));
  for (const StorageType type : policy.creation_fallbacks)
    out.mutable_creation_fallback_policy()->add_storage_types(ToProto(type));
  for (const StorageType type : policy.replication_fallbacks) {
    out.mutable_replication_fallback_policy()->add_storage_types(ToProto(type));
  }
}

Task<Status> GetStoragePolicies(Call&, const proto::Empty&, proto::GetStoragePoliciesResponse& response) {
  for (const StoragePolicy& policy : StoragePolicies()) FillPolicy(policy, *response.add_policies());
  return Finished(OkStatus());
}

Task<Status> GetStoragePolicy(Call& call, const proto::TextMessage& request, proto::GetStoragePoliciesResponse& response) {
  auto stat = call.Begin(kStat);
  stat.setPath(call.Path(request.text()));
  TUSK_CO_TRY(co_await call.Run());
  FillPolicy(StoragePolicyOrHot(call.Reply(kStat).getStatus().getStoragePolicy()), *response.add_policies());
  co_return OkStatus();
}

Task<Status> ChangeStoragePolicy(Call& call, const std::string& path, uint8_t policy) {
  auto set = call.Begin(kSetStoragePolicy);
  set.setPath(call.Path(path));
  set.setPolicy(policy);
  return call.Run();
}

Task<Status> SetStoragePolicy(Call& call, const proto::TextPair& request, proto::Empty&) {
  const StoragePolicy* const policy = FindStoragePolicy(request.second());
  if (policy == nullptr) return Finished(InvalidArgument("Cannot find a block policy with the name " + request.second()));
  return ChangeStoragePolicy(call, request.first(), policy->id);
}

Task<Status> UnsetStoragePolicy(Call& call, const proto::TextMessage& request, proto::Empty&) {
  return ChangeStoragePolicy(call, request.text(), kNoStoragePolicy);
}

Task<Status> SatisfyStoragePolicy(Call& call, const proto::TextMessage& request, proto::Empty&) {
  auto satisfy = call.BeginOnce(kSatisfyStoragePolicy);
  satisfy.setPath(call.Path(request.text()));
  return call.Run();
}

}  // namespace

Handlers AttributeHandlers() {
  return {{"setPermission", Handle<SetPermission>()},
          {"setOwner", Handle<SetOwner>()},
          {"setTimes", Handle<SetTimes>()},
          {"setReplication", Handle<SetReplication>()},
          {"setQuota", Handle<SetQuota>(CallKind::kQuota)},
          {"modifyAclEntries", Handle<ChangeAcl<WireAclChange::MODIFY>>(CallKind::kAcl)},
          {"removeAclEntries", Handle<ChangeAcl<WireAclChange::REMOVE_ENTRIES>>(CallKind::kAcl)},
          {"removeDefaultAcl", Handle<ChangeAcl<WireAclChange::REMOVE_DEFAULT>>(CallKind::kAcl)},
          {"removeAcl", Handle<ChangeAcl<WireAclChange::REMOVE_ALL>>(CallKind::kAcl)},
          {"setAcl", Handle<ChangeAcl<WireAclChange::REPLACE>>(CallKind::kAcl)},
          {"getAclStatus", Handle<GetAclStatus>()},
          {"setXAttr", Handle<SetXAttr>()},
          {"removeXAttr", Handle<RemoveXAttr>()},
          {"getXAttrs", Handle<GetXAttrs<false>>()},
          {"listXAttrs", Handle<GetXAttrs<true>>()},
          {"getStoragePolicies", Handle<GetStoragePolicies>()},
          {"getStoragePolicy", Handle<GetStoragePolicy>()},
          {"setStoragePolicy", Handle<SetStoragePolicy>()},
          {"unsetStoragePolicy", Handle<UnsetStoragePolicy>()},
          {"satisfyStoragePolicy", Handle<SatisfyStoragePolicy>()}};
}

}  // namespace tusk::dfs::hadoop
