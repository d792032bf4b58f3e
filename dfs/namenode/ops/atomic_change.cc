#include "dfs/namenode/ops/atomic_change.h"

#include <glog/logging.h>

#include <algorithm>
#include <string>
#include <vector>

#include "dfs/namenode/namespace/xattrs.h"
#include "dfs/protocol/atomic_change_wire.h"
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
    case AttributeKind::kRemoveXattr: {
      const Status removed = ApplyXattr(tx, who, path, change.xattr, kUnset);
      return removed.code() == Code::kFailedPrecondition ? OkStatus() : removed;
    }
    case AttributeKind::kChangeMode: return ApplyMode(tx, who, path, change.mode);
    case AttributeKind::kChangeOwner: return ApplyOwner(tx, who, path, change.owner, "");
  }
  return Internal("unreachable");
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

Status FillAtomicChange(const Core& core, wire::AtomicChangeRequest::Reader request, edit::RenameAll::Builder edit) {
  TUSK_ASSIGN(const uint16_t level, core.peer_levels.CommonLevel(core.replication.addresses(), core.replication.own_address()));
  if (level < kAtomicChangeLevel)
    return Status(Code::kUnimplemented, "cannot make an atomic change: a NameNode has an earlier release; upgrade it");
  const auto conditions = request.getConditions();
  const auto attributes = request.getAttributes();
  if (conditions.size() > kMaxConditions)
    return InvalidArgument("cannot check " + std::to_string(conditions.size()) + " conditions in one step; name at most " +
                           std::to_string(kMaxConditions));
  if (attributes.size() > kMaxAttributeChanges) return TooManyAttributes();
  auto logged_conditions = edit.initConditions(conditions.size());
  for (unsigned i = 0; i < conditions.size(); ++i) {
    TUSK_ASSIGN(const PathCondition condition, FromWire(conditions[i]));
    ToWire(condition, logged_conditions[i]);
  }
  auto logged_attributes = edit.initAttributes(attributes.size());
  for (unsigned i = 0; i < attributes.size(); ++i) {
    TUSK_ASSIGN(const AttributeChange change, FromWire(attributes[i]));
    TUSK_TRY(CheckAttributeChange(change));
    ToWire(change, logged_attributes[i]);
  }
  edit.setTouchedSteps(request.getTouchedSteps());
  return OkStatus();
}

Status CheckConditions(const View& view, const Identity& who, edit::RenameAll::Reader edit) {
  for (const auto logged : edit.getConditions()) {
    TUSK_ASSIGN(const PathCondition condition, FromWire(logged));
    TUSK_ASSIGN(const bool holds, ConditionHolds(view, who, condition));
    if (!holds) return FailedCondition(condition.path);
  }
  return OkStatus();
}

Status ChangeAttributes(Transaction& tx, const EditContext& context, edit::RenameAll::Reader edit) {
  size_t visits = 0;
  for (const auto logged : edit.getAttributes()) {
    TUSK_ASSIGN(const AttributeChange change, FromWire(logged));
    TUSK_TRY(CheckAttributeChange(change));
    TUSK_TRY(change.scope == AttributeChange::Scope::kItself ? ChangeAttributeOf(tx, context, change.path, change)
                                                             : ChangeAttributesInTree(tx, context, change, &visits));
  }
  return OkStatus();
}

}  // namespace tusk::dfs::namenode
