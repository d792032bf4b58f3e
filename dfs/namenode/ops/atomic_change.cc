#include "dfs/namenode/ops/atomic_change.h"

#include <glog/logging.h>

#include <algorithm>
#include <string>
#include <vector>

#include "common/storage/crc32c.h"
#include "dfs/namenode/namespace/xattrs.h"
#include "dfs/namenode/ops/inherit.h"
#include "dfs/protocol/atomic_change_wire.h"
#include "dfs/protocol/object_record.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {
namespace {

using AttributeKind = AttributeChange::Kind;

Status TooManyAttributes() {
  return ResourceExhausted("cannot change the attributes of so many files in one step; change them in parts");
}

Status CheckAttributeChange(const AttributeChange& change) {
  switch (change.kind) {
    case AttributeKind::kWriteXattr:
    case AttributeKind::kStampXattr:
    case AttributeKind::kVersionXattr:
      TUSK_TRY(CheckXattrName(change.xattr.name));
      return CheckSettableXattr(change.path, change.xattr.name, change.xattr.value.size());
    case AttributeKind::kRemoveXattr: return CheckXattrName(change.xattr.name);
    case AttributeKind::kChangeOwner: return CheckOwnerName("an owner", change.owner);
    default: return OkStatus();
  }
}

Result<bool> ConditionHolds(const View& view, const Identity& who, const PathCondition& condition) {
  const uint8_t access = condition.xattr ? kRead : uint8_t{0};
  const Result<Found> found = FindAllowed(view, who, condition.path, {.target = access, .at_end = AtEnd::kLink});
  if (found.status().code() == Code::kNotFound || found.status().code() == Code::kNotADirectory) return !condition.exists;
  TUSK_TRY(found.status());
  if (!condition.exists || condition.inode.value_or(found->id) != found->id) return false;
  if (condition.children.value_or(found->inode.children) != found->inode.children) return false;
  // A file that is being written has more bytes than its version says.
  if (!condition.version.empty() &&
      (found->inode.under_construction || condition.version != VersionOf(view, found->id, found->inode)))
    return false;
  if (!condition.xattr) return true;
  TUSK_TRY(CheckMayUse(who, condition.xattr->name));
  const Xattrs xattrs = FindXattrs(view, found->id, found->inode);
  const auto set = std::ranges::find(xattrs, condition.xattr->name, &Xattr::name);
  return set == xattrs.end() ? condition.xattr->value.empty() : set->value == condition.xattr->value;
}

Status ChangeAttributeOf(Transaction& tx, const EditContext& context, const std::string& path, const AttributeChange& change) {
  constexpr auto kSet = static_cast<uint8_t>(wire::SetXattrRequest::How::SET);
  constexpr auto kUnset = static_cast<uint8_t>(wire::SetXattrRequest::How::REMOVE);
  const Identity& who = context.who;
  switch (change.kind) {
    case AttributeKind::kModifyAcl: return ApplyAcl(tx, who, path, AclChange::kModify, change.entries);
    case AttributeKind::kRemoveAclEntries: return ApplyAcl(tx, who, path, AclChange::kRemoveEntries, change.entries);
    case AttributeKind::kWriteXattr: return ApplyXattr(tx, who, path, change.xattr, kSet);
    case AttributeKind::kStampXattr:
      return ApplyXattr(tx, who, path, {change.xattr.name, change.xattr.value + std::to_string(context.time_ms)}, kSet);
    case AttributeKind::kVersionXattr: {
      TUSK_ASSIGN(const Found found, FindAllowed(tx, who, path, {}));
      return ApplyXattr(tx, who, path, {change.xattr.name, change.xattr.value + VersionOf(tx, found.id, found.inode)}, kSet);
    }
    case AttributeKind::kRemoveXattr: {
      const Status removed = ApplyXattr(tx, who, path, change.xattr, kUnset);
      return removed.code() == Code::kFailedPrecondition ? OkStatus() : removed;
    }
    case AttributeKind::kChangeMode: return ApplyMode(tx, who, path, change.mode);
    case AttributeKind::kChangeOwner: return ApplyOwner(tx, who, path, change.owner, "");
  }
  return Internal("unreachable");
}

// Inheriting changes the owner, so it takes the right to rename the file. Nobody gets a group by this who is not in it, and could not inherit it beside the replaced file.
Status TakeReplacedPermissions(Transaction& tx, const EditContext& context, const AttributeChange& change) {
  const Identity& who = context.who;
  TUSK_ASSIGN(Found file, FindAllowed(tx, who, change.path, {.parent = kWrite, .removal = true}));
  if (file.inode.is_directory || !file.inode.symlink.empty())
    return InvalidArgument("cannot give " + change.path + " the permissions of " + change.replaces + ": it is not a file");
  const Result<Found> found = FindAllowed(tx, who, change.replaces, {.at_end = AtEnd::kLink});
  if (!found.ok() && found.status().code() != Code::kNotFound) return found.status();
  if (!found.ok() || found->inode.is_directory || !found->inode.symlink.empty())
    return InheritAttributes(tx, context, file.id, static_cast<uint16_t>(~file.inode.mode & 0777));
  const Inode& replaced = found->inode;
  if (file.inode.group == replaced.group && file.inode.mode == replaced.mode && file.inode.acl == replaced.acl) return OkStatus();
  TUSK_TRY(CheckOwner(who, change.path, file.inode));
  if (file.inode.group != replaced.group && GetInode(tx, replaced.parent).group != replaced.group) {
    TUSK_TRY(ApplyOwner(tx, who, change.path, "", replaced.group));
  }
  file.inode.group = replaced.group;
  file.inode.mode = replaced.mode;
  file.inode.acl = replaced.acl;
  PutInode(tx, file.id, file.inode);
  return OkStatus();
}

Status ChangeAttributesInTree(Transaction& tx, const EditContext& context, const AttributeChange& change, size_t* visits) {
  std::vector<std::string> left{change.path};
  const std::string skipped = change.except.empty() ? "" : JoinDfsPath(change.path, change.except);
  while (!left.empty()) {
    const std::string path = std::move(left.back());
    left.pop_back();
    TUSK_ASSIGN(const Found found,
                FindAllowed(tx, context.who, path, {.at_end = path == change.path ? AtEnd::kFollow : AtEnd::kLink}));
    if (path == skipped || !found.inode.symlink.empty()) continue;
    *visits += found.inode.children;
    if (*visits > kMaxAttributeVisits) return TooManyAttributes();
    if (found.inode.children > 0) TUSK_TRY(CheckAllows(context.who, path, found.inode, kRead | kExecute));
    if (change.Covers(found.inode.is_directory)) TUSK_TRY(ChangeAttributeOf(tx, context, path, change));
    if (found.inode.children == 0) continue;
    const std::string prefix = DirentPrefix(found.id);
    tx.Scan(prefix, {}, [&](std::string_view key, std::string_view value) {
      const auto dirent = DecodeDirent(value);
      CHECK(dirent) << "a directory entry of the applied state is broken; remove the NameNode's state folder: it is rebuilt";
      if (dirent->is_directory || change.Covers(false)) left.push_back(JoinDfsPath(path, key.substr(prefix.size())));
      return true;
    });
  }
  return OkStatus();
}

}  // namespace

Status CheckAtomicChange(const Core& core, size_t conditions, size_t attributes) {
  TUSK_ASSIGN(const uint16_t level, core.peer_levels.CommonLevel(core.replication.addresses(), core.replication.own_address()));
  if (level < kAtomicChangeLevel)
    return Status(Code::kUnimplemented, "cannot make an atomic change: a NameNode has an earlier release; upgrade it");
  if (conditions > kMaxConditions)
    return InvalidArgument("cannot check " + std::to_string(conditions) + " conditions in one step; name at most " +
                           std::to_string(kMaxConditions));
  return attributes > kMaxAttributeChanges ? TooManyAttributes() : OkStatus();
}

Status CopyConditions(WireConditions::Reader from, WireConditions::Builder to) {
  for (unsigned i = 0; i < from.size(); ++i) {
    TUSK_ASSIGN(const PathCondition condition, FromWire(from[i]));
    ToWire(condition, to[i]);
  }
  return OkStatus();
}

Status CopyAttributes(const Core& core, WireAttributes::Reader from, WireAttributes::Builder to) {
  TUSK_ASSIGN(const uint16_t level, core.peer_levels.CommonLevel(core.replication.addresses(), core.replication.own_address()));
  for (unsigned i = 0; i < from.size(); ++i) {
    TUSK_ASSIGN(AttributeChange change, FromWire(from[i]));
    // A member that skipped this part would end up with another state.
    if (level < kReplacedPermissionsLevel) change.replaces.clear();
    TUSK_TRY(CheckAttributeChange(change));
    ToWire(change, to[i]);
  }
  return OkStatus();
}

std::string VersionOf(const View& view, InodeId id, const Inode& inode) {
  if (inode.is_directory) {
    const std::string settings = inode.owner + '/' + inode.group + '/' + std::to_string(inode.mode) + '/' +
                                 std::to_string(inode.storage_policy) + (inode.has_quota ? "/quota/" : "//") + inode.acl;
    return "d" + std::to_string(storage::Crc32c(settings.data(), settings.size()));
  }
  const std::optional<BlockRecord> last = inode.block_count == 0 ? std::nullopt : FindBlock(view, id, inode.block_count - 1);
  return FileVersion(inode.length, last ? Block{last->id, last->generation} : Block());
}

Status CheckConditions(const View& view, const Identity& who, WireConditions::Reader conditions) {
  for (const auto logged : conditions) {
    TUSK_ASSIGN(const PathCondition condition, FromWire(logged));
    TUSK_ASSIGN(const bool holds, ConditionHolds(view, who, condition));
    if (!holds) return FailedCondition(condition.path);
  }
  return OkStatus();
}

Status ChangeAttributes(Transaction& tx, const EditContext& context, WireAttributes::Reader attributes) {
  size_t visits = 0;
  for (const auto logged : attributes) {
    TUSK_ASSIGN(const AttributeChange change, FromWire(logged));
    TUSK_TRY(CheckAttributeChange(change));
    TUSK_TRY(change.scope == AttributeChange::Scope::kItself ? ChangeAttributeOf(tx, context, change.path, change)
                                                             : ChangeAttributesInTree(tx, context, change, &visits));
    if (!change.replaces.empty()) TUSK_TRY(TakeReplacedPermissions(tx, context, change));
  }
  return OkStatus();
}

}  // namespace tusk::dfs::namenode
